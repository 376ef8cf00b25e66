//! Tests of a member's Home: today's cards and the planner. It is Monday, 2 March, at 07:30.

use serde_json::json;

use super::browser::{Browser, Form};
use crate::api::{
    club::{Club, days, email, with_overage},
    fixture::{OPERATOR, Response, nevsky, put},
};

async fn browser_of<'a>(club: &'a Club, name: &str) -> Browser<'a> {
    Browser::signed_in_as(&club.app, &email(name)).await
}

/// The planner of a page, with these days of March ticked.
fn ticked(page: &Response, days: &[u8]) -> Form {
    let mut form = page.form("/");
    form.fields.extend(days.iter().map(|day| ("day".to_owned(), format!("2026-03-{day:02}"))));
    form
}

/// The page that answers the ticks on Home, and its form.
async fn plan(browser: &mut Browser<'_>, days: &[u8]) -> (Response, Form) {
    let home = browser.open("/").await;
    let page = browser.submit(&ticked(&home, days).fill("apply", "yes")).await;
    let form = ticked(&page, days);
    (page, form)
}

async fn send(browser: &mut Browser<'_>, form: &Form) -> Response {
    let sent = browser.submit(form).await;
    browser.follow(&sent).await
}

/// A member's bookings in order, such as `03 D 09-17`.
async fn booked(club: &Club, name: &str) -> Vec<String> {
    let mut all = Vec::new();
    for booking in club.active(name).await {
        let text = |field: &str| booking[field].as_str().expect("a text");
        let starts = text("starts_at");
        let hours = format!("{}-{}", &starts[11..13], &text("ends_at")[11..13]);
        assert!(booking["series"].is_null() && booking["group"].is_null(), "{booking}");
        all.push(format!("{} {} {hours}", &starts[8..10], text("desk_label")));
    }
    all.sort();
    all
}

#[track_caller]
fn says(page: &Response, words: &str) {
    let text = page.text.replace('\u{a0}', " ").replace('\u{2060}', "");
    assert!(text.contains(words), "{words}: {text}");
}

/// The days of March that can be ticked.
fn free_days(page: &Response) -> Vec<u8> {
    let boxes = page.text.split("type=\"checkbox\" name=\"day\" value=\"2026-03-").skip(1);
    boxes.map(|rest| rest[..2].parse().expect("a day")).collect()
}

#[tokio::test]
async fn the_button_books_its_days_once_and_undo_takes_them_all_back() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[days(10, "desk")]).await;
    let mut anna = browser_of(&club, "anna").await;

    let (page, form) = plan(&mut anna, &[3, 4, 9]).await;
    for words in ["Book 3, 4 and 9 March", "D is free on all 3 days.", "which leaves 7 days"] {
        says(&page, words);
    }
    assert!(booked(&club, "anna").await.is_empty());

    // The first response is lost.
    anna.submit(&form).await;
    let home = send(&mut anna, &form).await;
    says(&home, "Booked: D on 3, 4 and 9 March.");
    assert_eq!(booked(&club, "anna").await, ["03 D 09-17", "04 D 09-17", "09 D 09-17"]);

    says(&send(&mut anna, &home.form("/undo-days")).await, "undone");
    assert!(booked(&club, "anna").await.is_empty());
}

#[tokio::test]
async fn the_days_of_one_press_are_one_email_and_so_is_their_undo() {
    let club = Club::new(&["anna"]).await;
    let mut anna = browser_of(&club, "anna").await;
    let (_, form) = plan(&mut anna, &[3, 4, 9]).await;
    let home = send(&mut anna, &form).await;
    let booked = club.emails().await;
    send(&mut anna, &home.form("/undo-days")).await;
    let undone = club.emails().await;

    for sent in [booked, undone] {
        let [only] = &sent[..] else { panic!("not one email: {sent:#?}") };
        for day in ["3 March", "4 March", "9 March"] {
            assert!(only.text.contains(day), "{day} in {}", only.text);
        }
    }
}

#[tokio::test]
async fn a_late_undo_names_the_days_that_stay() {
    let club = Club::new(&["anna"]).await;
    let mut anna = browser_of(&club, "anna").await;
    let (_, form) = plan(&mut anna, &[3, 4]).await;
    let home = send(&mut anna, &form).await;

    club.app.clock.advance_ms(3 * 60_000);
    says(&send(&mut anna, &home.form("/undo-days")).await, "Still booked: 3 and 4 March.");
    assert_eq!(booked(&club, "anna").await.len(), 2);
}

#[tokio::test]
async fn ticks_that_no_page_has_answered_are_booked_only_as_chosen() {
    let club = Club::new(&["anna", "boris"]).await;
    club.add_desks(1).await;
    let mut anna = browser_of(&club, "anna").await;

    // The page has answered the 3rd and the 4th, but the 4th has been swapped since.
    let (page, _) = plan(&mut anna, &[3, 4]).await;
    let form = ticked(&page, &[3, 5]);
    anna.submit(&form).await;
    let home = send(&mut anna, &form).await;
    assert_eq!(booked(&club, "anna").await, ["03 D 09-17", "05 D 09-17"]);

    club.book("boris", &club.desk, "03-10", (12, 13)).await;
    let review = anna.submit(&ticked(&home, &[9, 10])).await;
    says(&review, "Not booked yet.");
    says(&review, "Tue, 10 Mar: D is not available, so you get N-0.");
    assert_eq!(booked(&club, "anna").await.len(), 2);

    let home = send(&mut anna, &ticked(&review, &[9, 10])).await;
    says(&home, "Booked: D on 9 March; N-0 on 10 March.");
    says(&anna.submit(&ticked(&home, &[])).await, "Choose at least one day.");
}

#[tokio::test]
async fn a_lost_race_is_told_and_no_other_desk_is_booked_unseen() {
    let club = Club::new(&["anna", "boris"]).await;
    club.add_desks(1).await;
    let mut anna = browser_of(&club, "anna").await;
    let (_, form) = plan(&mut anna, &[3, 4, 5]).await;
    club.book("boris", &club.desk, "03-04", (9, 10)).await;

    for _ in 0..2 {
        let home = send(&mut anna, &form).await;
        says(&home, "Booked: D on 3 and 5 March. Not booked: 4 March.");
        says(&home, "so you get N-0");
        assert_eq!(booked(&club, "anna").await, ["03 D 09-17", "05 D 09-17"]);
    }
}

#[tokio::test]
async fn only_days_that_can_be_booked_are_offered() {
    let club = Club::new(&["anna", "boris"]).await;
    let closures = json!([{"date": "2026-03-05", "reason": "Painting"}]);
    club.change("spaces/berlin", json!({"closures": closures, "rules": {"days_ahead": 9}})).await;
    club.book("boris", &club.desk, "03-06", (9, 10)).await;
    let own = club.book("anna", &club.desk, "03-09", (9, 17)).await;
    club.go_to("03-03", 10).await;

    let mut anna = browser_of(&club, "anna").await;
    let (page, _) = plan(&mut anna, &[3]).await;
    assert_eq!(free_days(&page), [3, 4, 7, 8, 10, 11, 12]);
    for words in ["(5 March: Painting)", "until 12 March", ">Full<", "you get 11:00–17:00"] {
        says(&page, words);
    }
    says(&page, &format!("class=\"mine\" href=\"/bookings/{own}\""));
    assert!(!page.text.contains("name=\"turn_to\" value"), "the window ends in these weeks");
}

#[tokio::test]
async fn the_last_free_desk_of_many_is_found() {
    let club = Club::new(&["anna"]).await;
    let mut desks = club.add_desks(9).await;
    desks[0].clone_from(&club.desk);
    let block = json!({
        "desks": desks,
        "starts_at": "2026-03-04T00:00:00+01:00",
        "ends_at": "2026-03-05T00:00:00+01:00",
    });
    assert!(club.admin_post("spaces/berlin/blocks", &block).await.status.is_success());

    says(&plan(&mut browser_of(&club, "anna").await, &[4]).await.0, "so you get N-0.");
}

#[tokio::test]
async fn an_arrow_keeps_the_ticks() {
    let club = Club::new(&["anna"]).await;
    let mut anna = browser_of(&club, "anna").await;
    let home = anna.open("/").await;

    let later = send(&mut anna, &ticked(&home, &[3]).fill("turn_to", "2026-03-16")).await;
    assert_eq!(free_days(&later), Vec::from_iter(16..=29));
    send(&mut anna, &ticked(&later, &[17])).await;
    assert_eq!(booked(&club, "anna").await, ["03 D 09-17", "17 D 09-17"]);

    let odd = anna.open("/?from=9999-12-31&day=9999-12-31&day=x&time=24:00-01:00&desk=x").await;
    assert_eq!(odd.status, 200);
}

#[tokio::test]
async fn days_that_exceed_a_limit_together_are_skipped_beforehand() {
    let club = Club::new(&["anna", "boris"]).await;
    club.plan("anna", &[days(1, "desk")]).await;
    let (page, _) = plan(&mut browser_of(&club, "anna").await, &[3, 4]).await;
    says(&page, "Skips 4 March.");

    club.rules(json!({"hours_per_week": 16})).await;
    let mut boris = browser_of(&club, "boris").await;
    let (page, form) = plan(&mut boris, &[3, 4, 5, 9]).await;
    says(&page, "Skips 5 March. You can book up to 16 hours a week");
    says(&page, "Book 3, 4 and 9 March");
    says(&send(&mut boris, &form).await, "Booked: D on 3, 4 and 9 March.<");
}

#[tokio::test]
async fn overage_is_booked_only_as_far_as_it_was_shown() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[with_overage(days(1, "desk"))]).await;
    let mut anna = browser_of(&club, "anna").await;

    let (page, form) = plan(&mut anna, &[3, 4]).await;
    says(&page, "1 day in Mar 2026 would be over the allowance");
    says(
        &anna.submit(&ticked(&page, &[3, 4, 5])).await,
        "2 days in Mar 2026 would be over the allowance",
    );

    club.book("anna", &club.desk, "03-20", (9, 17)).await;
    let review = anna.submit(&form).await;
    says(&review, "Not booked yet.");
    assert_eq!(club.balances("anna", "03").await, "plan 1/1");

    send(&mut anna, &ticked(&review, &[3, 4])).await;
    assert_eq!(club.balances("anna", "03").await, "plan 1/1+2");
}

#[tokio::test]
async fn a_question_is_asked_once_and_approval_makes_requests() {
    let club = Club::new(&["anna"]).await;
    let question = json!({"key": "team", "label": "Team", "type": "text", "required": true});
    club.rules(json!({"approval": true, "questions": [question]})).await;
    let mut anna = browser_of(&club, "anna").await;

    let (page, form) = plan(&mut anna, &[3, 4]).await;
    says(&page, "Request 3 and 4 March");
    let asked = anna.submit(&form).await.form("/");
    let home = send(&mut anna, &asked.fill("answers/team", "Blue")).await;
    says(&home, "Requested: D on 3 and 4 March.");

    let bookings = club.active("anna").await;
    assert_eq!(bookings.iter().filter(|one| one.to_string().contains("Blue")).count(), 2);
}

#[tokio::test]
async fn the_hours_follow_the_shortest_and_the_longest_booking() {
    let club = Club::new(&["anna"]).await;
    club.rules(json!({"shortest_slots": 5, "longest_slots": 6})).await;
    let home = browser_of(&club, "anna").await.open("/").await;

    assert_eq!(home.form("/").value("time"), "09:00-15:00");
    assert!(!home.text.contains("09:00-13:00"), "{}", home.text);
}

#[tokio::test]
async fn the_usual_space_comes_first_and_a_desk_elsewhere_takes_the_day() {
    let club = Club::new(&["anna"]).await;
    let call = put("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    let other = club.app.succeeds(call.json(&nevsky())).await;
    let desk = other["halls"][0]["desks"][1]["id"].as_str().expect("an id");
    club.book("anna", desk, "03-04", (9, 12)).await;

    let mut anna = browser_of(&club, "anna").await;
    let form = anna.open("/").await.form("/");
    let chosen = ["space", "desk", "time"].map(|name| form.value(name));
    assert_eq!(chosen, ["nevsky", desk, "11:00-14:00"]);

    let berlin = anna.open("/?space=berlin").await;
    assert_eq!(berlin.form("/").value("desk"), club.desk);
    assert_eq!(free_days(&berlin)[..3], [2, 3, 5]);
}

#[tokio::test]
async fn an_assigned_desk_is_not_offered_for_booking() {
    let club = Club::new(&["anna"]).await;
    club.add_desks(1).await;
    club.change(&format!("desks/{}", club.desk), json!({"assigned_to": email("anna")})).await;

    let home = browser_of(&club, "anna").await.open("/").await;
    says(&home, "D is yours, with no need to book.");
    assert!(free_days(&home).is_empty() && !home.text.contains("id=\"offer\""), "{}", home.text);
}

#[tokio::test]
async fn of_two_assigned_desks_the_one_in_the_chosen_space_is_shown() {
    let club = Club::new(&["anna"]).await;
    let call = put("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    let other = club.app.succeeds(call.json(&nevsky())).await;
    let desk = &other["halls"][0]["desks"][1];
    for id in [club.desk.as_str(), desk["id"].as_str().expect("an id")] {
        club.change(&format!("desks/{id}"), json!({"assigned_to": email("anna")})).await;
    }

    let mut anna = browser_of(&club, "anna").await;
    let label = desk["label"].as_str().expect("a label");
    says(&anna.open("/?space=nevsky").await, &format!("{label} is yours, with no need to book."));
    says(&anna.open("/?space=berlin").await, "D is yours, with no need to book.");
}

#[tokio::test]
async fn a_hold_shows_behind_any_number_of_bookings() {
    let club = Club::new(&["anna", "boris"]).await;
    for date in ["03-03", "03-04", "03-05"] {
        club.book("anna", &club.desk, date, (9, 12)).await;
    }
    let taken = club.book("boris", &club.desk, "03-10", (9, 12)).await;
    let wait = club.wait("anna", &club.desk, "03-10", true).await;
    club.cancel("boris", &taken).await;

    let home = browser_of(&club, "anna").await.open("/").await;
    assert_eq!(home.forms(&format!("/waitlist/{wait}/confirm")).len(), 1, "{}", home.text);
}

#[tokio::test]
async fn shortly_before_closing_tomorrow_is_suggested() {
    let club = Club::new(&["anna"]).await;
    club.open_daily("09:00", "18:00").await;
    club.rules(json!({"book_running_slot": true})).await;
    club.book("anna", &club.desk, "03-02", (9, 18)).await;

    club.go_to("03-03", 17).await;
    says(&browser_of(&club, "anna").await.open("/").await, "Book for today");

    // At 17:57, and after closing.
    for minutes in [57, 60] {
        club.app.clock.advance_ms(minutes * 60_000);
        let home = browser_of(&club, "anna").await.open("/").await;
        says(&home, "Book for tomorrow");
        let offers = home.links("/spaces/berlin/book?desk=");
        assert!(offers[0].contains("starts_at=2026-03-04T08"), "{offers:?}");
    }
}
