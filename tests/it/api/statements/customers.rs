//! The lines of outside customers, and the codes of corrections.

use mesto_booking::values::UserId;
use mesto_service::shared::MailRoute;
use serde_json::json;

use super::cells;
use crate::api::club::{Club, email, hours, succeeded, with_overage};
use crate::api::fixture::post;
use crate::pages::mail::configure;

async fn rent(club: &Club, name: &str, desk: &str, date: &str, hours: (i64, i64)) -> String {
    let body = json!({"user": UserId::NOBODY.to_string(), "guest": {"name": name}});
    let booking = succeeded(club.staff_books(desk, date, hours, body).await);
    booking["id"].as_str().expect("an id").to_owned()
}

/// Books the room for a customer who is sent a link, and can thus be released.
async fn rent_with_link(club: &Club, date: &str, hours: (i64, i64)) -> String {
    configure(&club.app, "", |report| report.mail = MailRoute::Smtp);
    let booking = club.walk_in("quokka", date, hours).await;
    club.emails().await;
    booking
}

async fn lines(club: &Club, month: &str) -> Vec<String> {
    let file = club.file(&format!("statement?month=2026-{month}")).await;
    let mut lines = cells(&file, &["item", "quantity", "code"]);
    lines.retain(|line| line.starts_with("outside_guest") || line.starts_with("correction"));
    lines
}

#[tokio::test]
async fn a_rooms_weight_counts_only_while_it_has_no_code() {
    for (room, line) in [
        (json!({"charge_percent": 200, "code": "OAK"}), "outside_guest 2 OAK"),
        (json!({"charge_percent": 0, "code": "OAK"}), "outside_guest 2 OAK"),
        (json!({"charge_percent": 200}), "outside_guest 4"),
    ] {
        let club = Club::with_front_desk(&[]).await;
        club.set_desk(&club.room, room).await;
        rent(&club, "Quokka", &club.room, "03-03", (9, 11)).await;
        assert_eq!(lines(&club, "03").await, [line]);
    }
}

#[tokio::test]
async fn each_code_has_a_line_with_its_own_bookings() {
    let club = Club::with_front_desk(&[]).await;
    let desks = club.add_desks(2).await;
    club.set_desk(&desks[0], json!({"code": "4400"})).await;
    club.set_desk(&desks[1], json!({"code": "FLEX-10"})).await;
    rent(&club, "Quokka", &desks[0], "03-03", (9, 11)).await;
    rent(&club, "Quokka", &desks[1], "03-04", (9, 12)).await;
    rent(&club, "Quokka", &club.desk, "03-05", (9, 10)).await;

    let wanted = ["outside_guest 1", "outside_guest 2 4400", "outside_guest 3 FLEX-10"];
    assert_eq!(lines(&club, "03").await, wanted);
    assert_eq!(
        cells(&club.file("charges?month=2026-03").await, &["date", "quantity", "code"]),
        ["2026-03-05 1", "2026-03-03 2 4400", "2026-03-04 3 FLEX-10"]
    );
}

#[tokio::test]
async fn a_correction_has_the_code_of_the_month_that_it_corrects() {
    let club = Club::with_front_desk(&[]).await;
    club.set_desk(&club.room, json!({"code": "OLD"})).await;
    let first = rent(&club, "Quokka", &club.room, "03-03", (9, 11)).await;
    rent(&club, "Quokka", &club.room, "03-04", (9, 12)).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    club.set_desk(&club.room, json!({"code": "NEW"})).await;
    club.set_desk(&club.room, json!({"code": "NEWER"})).await;
    club.waive(&first).await;
    rent(&club, "Quokka", &club.room, "04-03", (9, 10)).await;
    assert_eq!(lines(&club, "04").await, ["outside_guest 1 NEWER", "correction -2 OLD"]);

    // This customer had no line in March, from which the code could be taken.
    let guest = json!({"name": "Wombat"});
    let visit = json!({"user": UserId::NOBODY.to_string(), "guest": guest, "record_visit": true});
    succeeded(club.staff_books(&club.room, "03-10", (9, 13), visit).await);
    assert_eq!(lines(&club, "04").await[2], "correction 4 OLD");
}

#[tokio::test]
async fn a_correction_of_overage_keeps_its_code_too() {
    let club = Club::new(&["anna"]).await;
    let mut allowance = with_overage(hours(0, "room"));
    allowance["code"] = json!("OLD");
    club.plan("anna", &[allowance.clone()]).await;
    let booking = club.book("anna", &club.room, "03-03", (9, 11)).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    allowance["code"] = json!("NEW");
    club.change("plans/anna", json!({"allowances": [allowance]})).await;
    club.waive(&booking).await;
    assert_eq!(lines(&club, "04").await, ["correction -2 OLD"]);
}

#[tokio::test]
async fn a_month_that_format_10_closed_is_corrected_by_its_own_rules() {
    let club = Club::in_format(10, &[]).await;
    club.app.front_desk(&email("desk"), "berlin").await;
    club.set_desk(&club.room, json!({"charge_percent": 200, "code": "OLD"})).await;
    let first = rent(&club, "Quokka", &club.room, "03-03", (9, 10)).await;
    rent(&club, "Quokka", &club.room, "03-04", (9, 12)).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    club.app.replica.set_format(11);
    club.set_desk(&club.room, json!({"code": "NEW"})).await;
    club.go_to("05-02", 9).await;
    succeeded(club.close("04").await);
    club.waive(&first).await;

    assert_eq!(lines(&club, "03").await, ["outside_guest 8 OLD"]);
    assert_eq!(lines(&club, "05").await, ["correction -2 OLD"]);
}

#[tokio::test]
async fn hours_at_another_desk_do_not_get_the_code_of_an_older_months_line() {
    let club = Club::in_format(10, &[]).await;
    club.app.front_desk(&email("desk"), "berlin").await;
    let desks = club.add_desks(2).await;
    club.set_desk(&desks[0], json!({"code": "CHEAP"})).await;
    club.set_desk(&desks[1], json!({"code": "COSTLY"})).await;
    rent(&club, "Quokka", &desks[0], "03-03", (9, 11)).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    club.app.replica.set_format(11);
    let guest = json!({"name": "Quokka"});
    let visit = json!({"user": UserId::NOBODY.to_string(), "guest": guest, "record_visit": true});
    succeeded(club.staff_books(&desks[1], "03-10", (9, 14), visit).await);
    assert_eq!(lines(&club, "04").await, ["correction 5"]);
}

#[tokio::test]
async fn a_no_show_is_invoiced_whether_or_not_a_members_is_and_can_be_waived() {
    for is_charged in [true, false] {
        let club = Club::with_front_desk(&[]).await;
        let check_in = json!({"opens_minutes_before": 10, "release_minutes_after": 10});
        club.rules(json!({"charge_no_shows": is_charged, "check_in": check_in})).await;
        let booking = rent_with_link(&club, "03-03", (9, 11)).await;

        super::exceptions::be_late(&club, "03-03", 9).await;
        assert_eq!(lines(&club, "03").await, ["outside_guest 2"]);
        club.waive(&booking).await;
        assert_eq!(lines(&club, "03").await, [""; 0]);
    }
}

#[tokio::test]
async fn a_customer_who_comes_late_pays_for_the_whole_booking_once() {
    let club = Club::with_front_desk(&[]).await;
    let check_in = json!({"opens_minutes_before": 10, "release_minutes_after": 10});
    let rules = json!({"charge_no_shows": true, "book_running_slot": true, "check_in": check_in});
    club.rules(rules).await;
    let booking = rent_with_link(&club, "03-03", (9, 12)).await;

    super::exceptions::be_late(&club, "03-03", 10).await;
    let arrival = post(&format!("/api/v1/bookings/{booking}/arrival"));
    succeeded(club.call("desk", arrival).await);
    assert_eq!(lines(&club, "03").await, ["outside_guest 3"]);
}

#[tokio::test]
async fn a_doubled_space_makes_no_second_customer() {
    let club = Club::with_front_desk(&[]).await;
    rent(&club, "Quokka Ltd", &club.room, "03-03", (9, 11)).await;
    rent(&club, "quokka  Ltd", &club.room, "03-04", (9, 10)).await;
    assert_eq!(lines(&club, "03").await, ["outside_guest 3"]);
}

#[tokio::test]
async fn the_export_of_bookings_marks_a_waiver() {
    let club = Club::with_front_desk(&[]).await;
    let waived = rent(&club, "Quokka", &club.room, "03-03", (9, 11)).await;
    rent(&club, "Wombat", &club.room, "03-04", (9, 10)).await;
    club.waive(&waived).await;
    assert_eq!(cells(&club.file("bookings").await, &["guest", "waived"]), ["Quokka yes", "Wombat"]);
}
