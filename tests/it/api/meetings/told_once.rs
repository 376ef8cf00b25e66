//! One action sends each person one email, whose amounts and numbers of dates are those of the API.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use mesto_booking::model::MailFailure;
use mesto_service::use_cases::{Email, SendError};
use serde_json::{Value, json};

use super::{path, people, to};
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{Call, get, patch, post},
    mail::{Leader, MockTransport, settled},
    statements::price_list::hundredths,
};
use crate::rng::Rng;

const MEMBERS: [&str; 2] = ["anna", "boris"];
const SEEDS: u64 = 6;
const STEPS: usize = 30;

/// A member's bookings as the API shows them, by id.
type Bookings = BTreeMap<String, Value>;

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

async fn bookings_of(club: &Club, name: &str) -> Bookings {
    let page = succeeded(club.call(name, get("/api/v1/bookings?limit=100")).await);
    let items = page["items"].as_array().expect("items").iter();
    items.map(|booking| (text(&booking["id"]).to_owned(), booking.clone())).collect()
}

fn is_active(booking: &Value) -> bool {
    booking["status"] != "cancelled"
}

/// A random call, and who makes it.
fn draw(rng: &mut Rng, club: &Club, name: &'static str, own: &Bookings) -> (&'static str, Call) {
    let day = rng.between(3, 20);
    let date = format!("03-{day:02}");
    let hour = rng.between(8, 18).cast_signed();
    let place = json!({"desk": club.room, "starts_at": local(&date, hour), "ends_at": local(&date, hour + 2)});
    let period = json!({"starts_at": local(&date, 0), "ends_at": local(&date, 24 * 9)});
    let with = |mut body: Value, more: Value| {
        body.as_object_mut().expect("a body").extend(more.as_object().expect("more").clone());
        body
    };

    let active: Vec<_> = own.values().filter(|booking| is_active(booking)).collect();
    let kind = if active.is_empty() { rng.below(4) } else { rng.below(12) };
    if kind < 2 {
        let guests = json!({"attendees": people(&["out1"])});
        return (name, post("/api/v1/bookings").json(&with(place, guests)));
    }
    if kind < 4 {
        let rule = json!({"every": "week", "until": "2026-04-08", "attendees": people(&["out1"])});
        return (name, post("/api/v1/bookings/series").json(&with(place, rule)));
    }

    let booking = *rng.pick(&active);
    let series = format!("/api/v1/bookings/series/{}", text(&booking["series"]));
    let from = &text(&booking["starts_at"])[..10];
    match kind {
        4 | 5 => (name, patch(&path(booking, "")).json(&place)),
        6 => (name, post(&path(booking, "/cancel"))),
        7 => {
            let change = json!({"from": from, "start_time": format!("{hour:02}:00")});
            (name, patch(&series).json(&change))
        }
        8 => (name, post(&format!("{series}/cancel"))),
        9 => {
            let all = json!({"space": "berlin", "notice": "Repairs"});
            ("root", post("/api/v1/admin/bookings/cancel").json(&with(period, all)))
        }
        10 => {
            let block =
                json!({"desks": [club.room], "cancel_bookings": true, "ends_at": local(&date, 48)});
            ("root", post("/api/v1/admin/spaces/berlin/blocks").json(&with(period, block)))
        }
        _ => {
            let end = json!({"until": "2026-03-31", "cancel_bookings": true});
            let uri = format!("/api/v1/admin/users/{}/membership/end", email(name));
            ("root", post(&uri).json(&end))
        }
    }
}

/// The amount that a row names, in cents.
fn cents(value: &str) -> i64 {
    value.strip_prefix('€').map_or(0, |rest| hundredths(rest.split(' ').next().unwrap_or_default()))
}

fn total(bookings: &[&Value]) -> i64 {
    bookings.iter().map(|booking| hundredths(text(&booking["amount"]))).sum()
}

/// The first number of a text, or one if it speaks of "this date".
fn count(words: &str) -> usize {
    words.split(' ').find_map(|word| word.parse().ok()).unwrap_or(1)
}

/// Compares the rows above each link with the API, and returns the bookings whose amount they name.
fn check_rows(sent: &Email, after: &Bookings, changed: &[&Value]) -> BTreeSet<String> {
    let mut priced = BTreeSet::new();
    let mut rows = Vec::new();
    for (label, value) in sent.text.lines().filter_map(|line| line.split_once(": ")) {
        if label != "View booking" {
            rows.push((label, value));
            continue;
        }

        let id = value.rsplit('/').next().expect("a link");
        let linked = after.get(id);
        let series = linked.map_or(id, |booking| text(&booking["series"]));
        let mut dates = changed.to_vec();
        dates.retain(|date| date["series"] == series);
        dates.retain(|date| Some(is_active(date)) == linked.map(is_active));
        let to_come = after.values().filter(|date| date["series"] == series && is_active(date));
        let to_come: Vec<_> = to_come.collect();

        for (label, value) in rows.drain(..) {
            let (number, meant) = match label {
                "Applies to" => {
                    assert_eq!(count(value), dates.len(), "{}", sent.text);
                    continue;
                }
                "Amount" => (1, vec![linked.expect("a booking")]),
                _ if label.ends_with("to come") => (count(label), to_come.clone()),
                _ if label.starts_with("Amount for") => (count(label), dates.clone()),
                _ => continue,
            };
            assert_eq!((number, cents(value)), (meant.len(), total(&meant)), "{}", sent.text);
            priced.extend(meant.iter().map(|booking| text(&booking["id"]).to_owned()));
        }
    }
    priced
}

/// Checks the emails of one action for a member. Returns how many bookings it has changed.
fn check_member(emails: &[&Email], before: &Bookings, after: &Bookings) -> usize {
    let place =
        |booking: &Value| ["status", "starts_at", "ends_at"].map(|key| booking[key].clone());
    let changed = after.iter().filter(|(id, now)| before.get(*id).map(place) != Some(place(now)));
    let changed: Vec<_> = changed.map(|(_, booking)| booking).collect();
    if changed.is_empty() {
        return 0;
    }

    let sent = emails.first().expect("whoever has a changed booking is told");
    let priced = check_rows(sent, after, &changed);
    for booking in &changed {
        assert!(priced.contains(text(&booking["id"])), "no amount of {booking}: {}", sent.text);
    }
    changed.len()
}

async fn priced_club() -> Club {
    let club = Club::with_price_list(&MEMBERS).await;
    club.app.admin(&email("root")).await;
    club.close_on(&[]).await;
    club.set("anna", json!({"plan": "Flex", "plan_from": "2026-03-01"})).await;
    for name in MEMBERS {
        club.verify(name).await;
    }
    club.emails().await;
    club
}

#[tokio::test]
async fn each_action_of_a_seeded_history_sends_each_person_one_true_email() {
    let mut most_changed_by_staff = 0;
    for seed in 1..=SEEDS {
        eprintln!("seed {seed}");
        let mut rng = Rng::new(seed, "told once");
        let club = priced_club().await;
        let mut known = [Bookings::new(), Bookings::new()];

        for _ in 0..STEPS {
            let member = rng.index(MEMBERS.len());
            let (caller, call) = draw(&mut rng, &club, MEMBERS[member], &known[member]);
            club.call(caller, call).await;
            let mut sent = Vec::new();
            club.deliver(&mut sent).await;

            let recipients: BTreeSet<_> = sent.iter().map(|email| &email.to).collect();
            let subjects: Vec<_> = sent.iter().map(|email| (&email.to, &email.subject)).collect();
            assert_eq!(recipients.len(), sent.len(), "{subjects:#?}");

            for (name, before) in MEMBERS.into_iter().zip(&mut known) {
                let after = bookings_of(&club, name).await;
                let changed = check_member(&to(&sent, name), before, &after);
                if caller == "root" {
                    most_changed_by_staff = most_changed_by_staff.max(changed);
                }
                *before = after;
            }
        }
    }
    assert!(most_changed_by_staff >= 3, "no action of staff met several bookings");
}

/// The only email that is due for a person.
async fn only_email(club: &Club, name: &str) -> Email {
    let sent = club.emails().await;
    let [only] = to(&sent, name)[..] else { panic!("not one email for {name}: {sent:?}") };
    only.clone()
}

#[tokio::test]
async fn a_leaver_gets_one_email_that_names_the_end_of_the_membership() {
    let club = priced_club().await;
    for date in ["04-01", "04-02"] {
        club.book("anna", &club.room, date, (9, 10)).await;
    }
    club.emails().await;

    let end = json!({"until": "2026-03-31", "cancel_bookings": true});
    succeeded(club.admin_post(&format!("users/{}/membership/end", email("anna")), &end).await);

    let sent = only_email(&club, "anna").await;
    for said in ["1 April", "2 April", "Reason: The membership ends on 31 March 2026."] {
        assert_eq!(sent.text.matches(said).count(), 1, "{said} in {}", sent.text);
    }
}

#[tokio::test]
async fn the_bookings_that_a_resumed_membership_gets_back_are_one_email() {
    let club = priced_club().await;
    for date in ["04-01", "04-02"] {
        club.book("anna", &club.room, date, (9, 10)).await;
    }
    let membership = format!("users/{}/membership", email("anna"));
    let pause = json!({"from": "2026-04-01", "until": "2026-04-30", "cancel_bookings": true});
    succeeded(club.admin_post(&format!("{membership}/pause"), &pause).await);
    club.emails().await;

    let resume = json!({"from": "2026-04-01"});
    succeeded(club.admin_post(&format!("{membership}/resume"), &resume).await);

    let text = only_email(&club, "anna").await.text;
    assert!(text.contains("1 April") && text.contains("2 April"), "{text}");
}

#[tokio::test]
async fn a_leavers_series_names_its_lost_date_once_and_does_not_seem_to_go_on() {
    let club = priced_club().await;
    club.two_weeks_ahead(json!({})).await;
    club.rolling(json!({})).await;
    club.emails().await;

    let end = json!({"until": "2026-03-05", "cancel_bookings": true});
    succeeded(club.admin_post(&format!("users/{}/membership/end", email("anna")), &end).await);

    let sent = only_email(&club, "anna").await;
    assert!(sent.text.matches("Not on: 10 March").count() <= 1, "{}", sent.text);
    assert!(sent.text.contains("10 March") && !sent.text.contains("date only"), "{}", sent.text);
}

#[tokio::test]
async fn an_attendee_is_told_that_a_meeting_is_cancelled_and_why_but_not_the_staffs_words() {
    let club = priced_club().await;
    club.meeting("anna", ("03-04", 9, 10), json!({"attendees": people(&["out1"])})).await;
    club.emails().await;

    let block = json!({
        "desks": [club.room], "starts_at": local("03-04", 0), "ends_at": local("03-04", 24),
        "cancel_bookings": true, "reason": "Mice",
    });
    succeeded(club.admin_post("spaces/berlin/blocks", &block).await);

    let text = only_email(&club, "out1").await.text;
    for said in ["This meeting is cancelled.", "Reason: This place is out of service."] {
        assert!(text.contains(said), "{said} in {text}");
    }
    assert!(!text.contains("Mice") && !text.contains("Accept"), "{text}");
}

/// The email of an attendee after one change of a series on three Tuesdays from 3 March.
async fn attendees_email_after(change: Value) -> Email {
    let club = priced_club().await;
    let series = club.weekly("2026-03-17", json!({"attendees": people(&["out1"])})).await;
    club.emails().await;
    succeeded(club.change_series(&series, change).await);
    only_email(&club, "out1").await
}

#[tokio::test]
async fn an_attendee_who_is_removed_as_one_date_is_cancelled_is_not_told_that_all_are() {
    let sent = attendees_email_after(json!({"attendees": [], "except": ["2026-03-03"]})).await;
    assert!(sent.text.contains("You are no longer expected"), "{}", sent.text);
}

#[tokio::test]
async fn a_series_that_moves_to_another_weekday_is_named_by_a_date_that_takes_place() {
    let sent = attendees_email_after(json!({"weekdays": ["fri"]})).await;
    assert!(sent.subject.contains(" 6 March") && sent.text.contains("Time: 6 March"), "{sent:#?}");
    assert!(!sent.text.contains("Time: 3 March"), "{}", sent.text);
}

#[tokio::test]
async fn a_closed_day_is_named_and_asks_for_no_check_in() {
    let club = priced_club().await;
    club.book("anna", &club.room, "03-04", (9, 10)).await;
    club.emails().await;

    let closures = json!([{"date": "2026-03-04", "reason": "Founders' Day"}]);
    club.change("spaces/berlin", json!({"closures": closures})).await;

    let sent = only_email(&club, "anna").await;
    assert!(sent.text.contains("Reason: Founders' Day"), "{}", sent.text);
    assert!(!sent.text.contains("Check in"), "{}", sent.text);
}

#[tokio::test]
async fn the_charge_for_a_no_show_is_announced_before_and_after() {
    let club = priced_club().await;
    let check_in = json!({"opens_minutes_before": 10, "release_minutes_after": 10});
    club.rules(json!({"charge_no_shows": true, "check_in": check_in})).await;
    club.book("boris", &club.room, "03-03", (9, 11)).await;
    let before = only_email(&club, "boris").await;
    assert!(before.text.contains("will be released and still be charged"), "{}", before.text);

    let deadline: jiff::Timestamp = local("03-03", 9).parse().expect("a time");
    club.app.clock.set_ms(deadline.as_millisecond().unsigned_abs() + 10 * 60_000);
    club.fire_all_timers().await;

    let after = only_email(&club, "boris").await;
    assert!(after.subject.starts_with("Room released"), "{}", after.subject);
    assert!(after.text.contains("Amount: €40.00 net"), "{}", after.text);
}

#[tokio::test]
async fn a_customer_is_told_the_deadline_for_cancelling_and_its_cost() {
    let club = priced_club().await;
    club.rules(json!({"cancel_notice_minutes": 24 * 60})).await;
    club.walk_in("quokka", "03-10", (9, 11)).await;

    let sent = only_email(&club, "quokka").await;
    let row = "Cancel by: 9 March 2026, 09:00 (Europe/Berlin). After that, you cannot cancel, and the whole amount is owed.";
    assert!(sent.text.contains(row), "{}", sent.text);
}

/// Anna waits for the room, and then books three hours of another one, before the first is freed.
async fn pass_anna_over(club: &Club) -> Email {
    let other = club.add_room("Birch", "20").await;
    let taken = club.book("boris", &club.room, "03-03", (9, 12)).await;
    club.wait("anna", &club.room, "03-03", false).await;
    club.book("anna", &other, "03-03", (13, 16)).await;
    club.emails().await;

    club.cancel("boris", &taken).await;
    only_email(club, "anna").await
}

#[tokio::test]
async fn whoever_is_passed_over_for_the_price_is_told_it() {
    let sent = pass_anna_over(&priced_club().await).await;

    // One of her four included hours is left, and the other two cost 20 each.
    assert!(sent.subject.starts_with("Free now: R"), "{}", sent.subject);
    assert!(sent.text.contains("Amount: €40.00 net"), "{}", sent.text);
}

#[tokio::test]
async fn whoever_is_passed_over_for_a_limit_is_told_so() {
    let club = priced_club().await;
    club.rules(json!({"hours_per_day": 3})).await;

    let sent = pass_anna_over(&club).await;
    assert!(sent.text.contains("Reason: over your limit or allowance"), "{}", sent.text);
}

#[tokio::test]
async fn a_bulk_cancel_of_hundreds_of_bookings_is_one_email_for_each_person() {
    let club = priced_club().await;
    for (name, hour) in [("anna", 9), ("boris", 11)] {
        let daily = json!({"desk": club.desk, "starts_at": local("03-03", hour), "ends_at": local("03-03", hour + 1), "every": "day", "until": "2026-05-31"});
        succeeded(club.call(name, post("/api/v1/bookings/series").json(&daily)).await);
    }
    club.emails().await;

    let all =
        json!({"space": "berlin", "starts_at": local("03-03", 0), "ends_at": local("06-01", 0)});
    succeeded(club.call("root", post("/api/v1/admin/bookings/cancel").json(&all)).await);

    let sent = only_email(&club, "anna").await;
    assert!(sent.subject.ends_with("90 dates"), "{}", sent.subject);
}

#[tokio::test]
async fn a_desk_out_of_service_is_one_email_however_many_dates_it_has() {
    let club = priced_club().await;
    let daily = json!({"desk": club.desk, "starts_at": local("03-03", 9), "ends_at": local("03-03", 10), "every": "day", "until": "2026-05-31"});
    succeeded(club.call("anna", post("/api/v1/bookings/series").json(&daily)).await);
    club.emails().await;

    club.edit_desk("active", false.into()).await;
    club.app.service.recheck_bookings().await;

    let sent = only_email(&club, "anna").await;
    assert!(sent.subject.ends_with("90 dates"), "{}", sent.subject);
}

#[tokio::test]
async fn a_closing_of_several_blocks_is_one_email() {
    let club = priced_club().await;
    let desks = club.add_desks(70).await;
    for (desk, date) in desks.iter().step_by(23).zip(["03-03", "03-04", "03-05", "03-06"]) {
        club.book("anna", desk, date, (9, 10)).await;
    }
    club.emails().await;

    let all = json!({"space": "berlin", "starts_at": local("03-03", 0), "ends_at": local("03-07", 0), "block": true, "notice": "Repairs"});
    succeeded(club.call("root", post("/api/v1/admin/bookings/cancel").json(&all)).await);

    let sent = only_email(&club, "anna").await;
    assert_eq!(club.read("spaces/berlin/blocks").await["items"].as_array().map(Vec::len), Some(2));
    assert!(sent.subject.ends_with(", and 3 more"), "{}", sent.subject);
    assert_eq!((sent.calendars.len(), sent.text.matches("Reason: Repairs").count()), (4, 1));
}

/// The mail server puts off the only email that is due.
async fn let_email_wait(club: &Club) {
    let busy = Arc::new(MockTransport::default());
    busy.responses.lock().push_back(SendError::Rejected(MailFailure::Postponed { code: 452 }));
    let leader = Leader::begin(&club.app, Arc::clone(&busy) as _);
    settled(&club.app, 1, 0).await;
    leader.end().await;
}

/// Anna's series in the room, at 9 on each day from 10 to 19 March.
async fn ten_days(club: &Club) -> Value {
    let daily = json!({"desk": club.room, "starts_at": local("03-10", 9), "every": "day", "until": "2026-03-19"});
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&daily)).await);
    club.emails().await;
    series
}

async fn block_room(club: &Club, from: &str, until: &str) {
    let block = json!({"desks": [club.room], "starts_at": local(from, 0), "ends_at": local(until, 24), "cancel_bookings": true});
    succeeded(club.admin_post("spaces/berlin/blocks", &block).await);
}

#[tokio::test]
async fn an_email_that_waits_keeps_a_booking_when_its_series_is_handed_over() {
    let club = priced_club().await;
    let single = club.book("anna", &club.room, "03-10", (14, 15)).await;
    let series = ten_days(&club).await;
    block_room(&club, "03-10", "03-10").await;
    let_email_wait(&club).await;

    let uri = format!("/api/v1/bookings/series/{}", text(&series["id"]));
    succeeded(club.call("root", patch(&uri).json(&json!({"user": email("boris")}))).await);
    club.app.clock.advance_ms(120_000);

    let sent = club.emails().await;
    let told: Vec<_> = sent.iter().filter(|sent| sent.text.contains(&single)).collect();
    assert!(matches!(told[..], [only] if only.to == email("anna")), "{told:?}");
}

#[tokio::test]
async fn a_series_that_two_blocks_of_a_closing_share_is_counted_whole() {
    let club = priced_club().await;
    ten_days(&club).await;

    block_room(&club, "03-16", "03-19").await;
    block_room(&club, "03-11", "03-15").await;

    let sent = only_email(&club, "anna").await;
    assert!(
        sent.subject.contains("11 March") && sent.subject.ends_with("9 dates"),
        "{}",
        sent.subject
    );
}

#[tokio::test]
async fn cancelled_dates_name_the_extras_that_stay_owed() {
    let club = priced_club().await;
    let series = ten_days(&club).await;
    let cake =
        json!({"booking": series["bookings"][3]["id"], "description": "Cake", "unit_amount": "15"});
    club.sell(cake).await;
    club.emails().await;

    let uri = format!("/api/v1/bookings/series/{}/cancel", text(&series["id"]));
    succeeded(club.call("anna", post(&uri)).await);

    let sent = only_email(&club, "anna").await;
    assert!(sent.text.contains("Total: €15.00 net"), "{}", sent.text);
}

#[tokio::test]
async fn an_email_that_waits_keeps_its_bookings_when_the_last_one_has_other_news() {
    let club = priced_club().await;
    let first = club.book("anna", &club.room, "03-03", (9, 10)).await;
    let last = club.book("anna", &club.room, "03-04", (9, 10)).await;
    club.emails().await;
    let closures = json!([{"date": "2026-03-03"}, {"date": "2026-03-04"}]);
    club.change("spaces/berlin", json!({"closures": closures})).await;

    let_email_wait(&club).await;
    club.cancel("anna", &last).await;
    club.app.clock.advance_ms(120_000);

    let sent = club.emails().await;
    let mut subjects: Vec<_> = sent.iter().map(|email| &email.subject[..17]).collect();
    subjects.sort_unstable();
    assert_eq!(subjects, ["Booking cancelled", "Your booking cann"]);
    assert_eq!(sent.iter().filter(|email| email.text.contains(&first)).count(), 1);
}

#[tokio::test]
async fn each_cancelled_date_of_a_series_has_its_own_reason() {
    let club = priced_club().await;
    ten_days(&club).await;

    for (date, reason) in [("03-12", "Painting"), ("03-19", "Flooring")] {
        let block = json!({"desks": [club.room], "starts_at": local(date, 0), "ends_at": local(date, 24), "cancel_bookings": true, "reason": reason});
        succeeded(club.admin_post("spaces/berlin/blocks", &block).await);
    }

    let sent = only_email(&club, "anna").await;
    for said in ["Reason: Painting", "19 March 2026, 09:00–10:00 (Europe/Berlin) (Flooring)"] {
        assert!(sent.text.contains(said), "{said} in {}", sent.text);
    }
}
