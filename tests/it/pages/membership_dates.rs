//! The pages for dates, leaving, corrections, weights and itemised lines, without scripts.

use serde_json::json;

use super::{
    admin::admin,
    browser::Browser,
    review::undo_of,
    statements::{id_of, page_of},
};
use crate::api::club::{Club, days, email, hours, local, succeeded, with_overage};

/// Anna has 2 room hours, and had the room for 8 yesterday. It is 4 March.
async fn with_anna() -> (Club, String) {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.plan("anna", &[with_overage(hours(2, "room")), days(5, "desk")]).await;
    let booking = club.book("anna", &club.room, "03-03", (9, 17)).await;
    club.go_to("03-04", 9).await;
    (club, booking)
}

async fn statements(club: &Club) -> [Vec<String>; 2] {
    [club.lines("03").await, club.lines("04").await]
}

#[tokio::test]
async fn ending_a_membership_shows_what_it_takes_and_can_be_undone() {
    let (club, _) = with_anna().await;
    club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
    let later = club.book("anna", &club.room, "04-07", (9, 10)).await;
    let before = statements(&club).await;

    let mut root = admin(&club.app).await;
    let anna = page_of(&club, "anna").await;
    let path = root.open(&anna).await.links(&format!("{anna}/membership/end")).remove(0);
    let form = root.open(&path).await.form(&path);
    assert_eq!(form.value("until"), "2026-03-31");
    let preview = root.submit(&form.fill("cancel_bookings", "yes")).await;
    assert!(
        preview.links("/bookings/").contains(&format!("/bookings/{later}")),
        "{}",
        preview.text
    );
    assert_eq!(statements(&club).await, before);

    let sent = root.confirm(&preview).await;
    assert_eq!(club.lines("04").await, [""; 0]);
    let mut member = Browser::signed_in_as(&club.app, &email("anna")).await;
    assert!(member.open("/membership").await.text.contains("Last day of the membership"));

    let undo = undo_of(&mut root, &sent).await;
    root.submit(&undo).await;
    assert_eq!(statements(&club).await, before);
}

#[tokio::test]
async fn a_later_plan_shows_the_bookings_that_it_does_not_cover_first() {
    let (club, _) = with_anna().await;
    club.add_plan("Passes only", &[days(0, "desk")]).await;
    club.book("anna", &club.desk, "04-07", (9, 17)).await;
    let before = statements(&club).await;

    let mut root = admin(&club.app).await;
    let anna = page_of(&club, "anna").await;
    let passes_only = id_of(&club, "plans/Passes%20only").await;
    for (plan, warning) in [(&passes_only[..], "allows no more"), ("", "without any limit")] {
        let path = format!("{anna}/membership/plan");
        let form = root.open(&path).await.form(&path);
        let asked = root.submit(&form.fill("plan", plan).fill("plan_from", "2026-04-01")).await;
        assert!(asked.text.contains(warning), "{}", asked.text);
        assert_eq!(statements(&club).await, before);

        let sent = root.confirm(&asked).await;
        assert_ne!(club.lines("04").await, before[1]);
        let undo = undo_of(&mut root, &sent).await;
        root.submit(&undo).await;
        assert_eq!(statements(&club).await, before);
    }
}

#[tokio::test]
async fn a_refused_date_is_explained_and_kept_in_its_field() {
    let (club, _) = with_anna().await;
    club.add_plan("Flex", &[]).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    let mut root = admin(&club.app).await;
    let anna = page_of(&club, "anna").await + "/membership/plan";
    let flex = id_of(&club, "plans/Flex").await;
    for (from, until, why) in [
        ("2026-03-20", "", "reaches into a closed month"),
        ("2026-05-10", "2026-05-09", "The last day is before the first"),
    ] {
        let form = root.open(&anna).await.form_with(&anna, "plan_from").fill("plan", &flex);
        let refused = root.submit(&form.fill("plan_from", from).fill("plan_until", until)).await;
        assert!(refused.status.is_client_error() && refused.text.contains(why), "{}", refused.text);

        let kept = refused.form_with(&anna, "plan_from");
        assert_eq!(
            ["plan", "plan_from", "plan_until"].map(|name| kept.value(name)),
            [&flex, from, until]
        );
    }
}

#[tokio::test]
async fn suspending_offers_to_end_the_membership() {
    let (club, _) = with_anna().await;
    let mut root = admin(&club.app).await;
    let anna = page_of(&club, "anna").await;
    let page = root.open(&format!("{anna}?tab=details")).await;
    assert!(page.text.contains("name=\"end_membership\""));

    root.save(&page.form_with(&anna, "status").fill("end_membership", "yes")).await;
    assert_eq!(club.lines_with("03", "anna plan ").await, ["anna plan 1 03-02..03-04 suspended"]);
    assert_eq!(club.lines("04").await, [""; 0]);
}

#[tokio::test]
async fn a_desk_is_assigned_and_given_back_on_dates_with_an_undo_of_each() {
    let (club, _) = with_anna().await;
    let mut root = admin(&club.app).await;
    let path = "/admin/spaces/berlin/assignments";
    let assign = async |root: &mut Browser<'_>| {
        let form = root.open(path).await.form_with(path, "assigned_from").fill("desk", &club.desk);
        root.save(&form.fill("assigned_to", &email("boris")).fill("assigned_from", "2026-04-01"))
            .await
    };

    let sent = assign(&mut root).await;
    assert_eq!(club.lines_with("03", "boris").await, [""; 0]);
    assert_eq!(club.lines_with("04", "boris").await, ["boris assigned_desk 1 04-01.. D"]);
    let undo = undo_of(&mut root, &sent).await;
    root.submit(&undo).await;
    assert_eq!(club.lines_with("04", "boris").await, [""; 0]);

    assign(&mut root).await;
    let form = root.open(path).await.form_with(path, "ending_until");
    let sent = root.save(&form.fill("ending_until", "2026-04-30")).await;
    assert_eq!(club.lines_with("05", "boris").await, [""; 0]);
    let undo = undo_of(&mut root, &sent).await;
    root.submit(&undo).await;
    assert_eq!(club.lines_with("05", "boris").await, ["boris assigned_desk 1 D"]);
}

#[tokio::test]
async fn the_front_desk_corrects_a_past_booking_from_its_page_and_can_undo_that() {
    let (club, booking) = with_anna().await;
    let before = statements(&club).await;
    let path = format!("/admin/bookings/{booking}/correct");
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    assert_eq!(anna.open(&format!("/bookings/{booking}")).await.links(&path), [""; 0]);

    let mut desk = Browser::signed_in_as(&club.app, &email("desk")).await;
    assert_eq!(desk.open(&format!("/bookings/{booking}")).await.links(&path), [&path[..]]);
    let form = desk.open(&path).await.form(&path).fill("ends_at", "11:00");
    let ahead = desk.submit(&form.clone().fill("date", "2026-03-09")).await;
    assert!(ahead.status.is_client_error(), "{}", ahead.text);
    assert_eq!(ahead.form(&path).value("ends_at"), "11:00");

    let sent = desk
        .submit(&ahead.form(&path).fill("date", "2026-03-03").fill("user", &email("boris")))
        .await;
    assert_eq!(club.lines_with("03", "boris").await, ["boris unlimited 2"]);
    let undo = undo_of(&mut desk, &sent).await;
    desk.submit(&undo).await;
    assert_eq!(statements(&club).await, before);
}

#[tokio::test]
async fn the_sheet_says_how_much_a_weighted_room_counts() {
    let (club, _) = with_anna().await;
    let sheet = format!(
        "/spaces/berlin/book?desk={}&starts_at={}&ends_at={}",
        club.room,
        local("04-07", 9),
        local("04-07", 11)
    );
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    assert!(!anna.open(&sheet).await.text.contains("This room counts"));

    club.set_desk(&club.room, json!({"charge_percent": 150})).await;
    let text = anna.open(&sheet).await.text;
    assert!(text.contains("This room counts 150 % of its hours: 3\u{a0}h"), "{text}");
}

#[tokio::test]
async fn a_line_opens_to_its_bookings_and_a_teams_page_exports_only_that_team() {
    let (club, _) = with_anna().await;
    club.team(&["boris"], &[]).await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let mut root = admin(&club.app).await;
    let of_anna = page_of(&club, "anna").await.replace("users", "statement");
    for page in [anna.open("/membership").await, root.open(&of_anna).await] {
        let (_, rows) = page.text.split_once("class=\"itemised\"").expect("a line that opens");
        assert!(rows.contains("09:00") && rows.contains(">R<"), "{rows}");
    }

    let team = id_of(&club, "teams/Acme").await;
    let page = root.open(&format!("/admin/statement?month=2026-03&team={team}")).await;
    let links = page.links("/admin/exports/");
    assert!(links.len() >= 2, "{}", page.text);
    for link in links.iter().filter(|link| !link.contains("xlsx")) {
        let file = root.open(link).await.text;
        assert!(file.contains("Acme") && !file.contains("anna"), "{link}: {file}");
    }
}

#[tokio::test]
async fn a_pause_is_told_apart_from_leaving() {
    let (club, _) = with_anna().await;
    club.add_plan("Flex", &[]).await;
    succeeded(club.end("anna", "03-31", true).await);
    club.go_to("04-02", 9).await;

    let mut root = admin(&club.app).await;
    let people = root.open("/admin/users").await.text;
    assert!(people.contains("Has left") && !people.contains("Paused"), "{people}");

    club.set("anna", json!({"plan": "Flex", "plan_from": "2026-06-01"})).await;
    let people = root.open("/admin/users").await.text;
    assert!(people.contains("Paused") && !people.contains("Has left"), "{people}");
}

#[tokio::test]
async fn closing_warns_of_missing_codes_and_customer_numbers_once_some_are_used() {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    for (member, plan) in [("anna", "Lite"), ("boris", "Flex")] {
        club.add_plan(plan, &[]).await;
        club.set(member, json!({"plan": plan})).await;
    }
    club.go_to("04-02", 9).await;

    let mut root = admin(&club.app).await;
    let mut warnings = async || {
        let page = root.open("/admin/statement?month=2026-03").await.text;
        ["<li>Flex has no fee", "<li>boris@example.com has no customer number"]
            .map(|warning| page.contains(warning))
    };
    assert_eq!(warnings().await, [false, false]);

    club.change("plans/Lite", json!({"code": "LITE-1"})).await;
    club.set("anna", json!({"customer_ref": "C-17"})).await;
    assert_eq!(warnings().await, [true, false]);

    club.change("plans/Flex", json!({"code": "FLEX-1"})).await;
    assert_eq!(warnings().await, [false, true]);
    club.set("boris", json!({"customer_ref": "C-18"})).await;
    assert_eq!(warnings().await, [false, false]);

    let of_anna = page_of(&club, "anna").await.replace("users", "statement");
    let page = root.open(&format!("{of_anna}?month=2026-03")).await.text;
    assert!(page.contains("LITE-1") && page.contains("C-17"), "{page}");
}
