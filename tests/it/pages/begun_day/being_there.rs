//! A check-in counts for the adjoining booking, and a latecomer gets a free desk back.

use serde_json::json;

use super::{DAY, browser, club_with, rules, says, span};
use crate::api::{
    club::{email, local, succeeded},
    fixture::post,
};

#[tokio::test]
async fn a_member_who_came_early_keeps_her_desk() {
    let club = club_with(60).await;
    let day = club.book("anna", &club.desk, DAY, (9, 16)).await;
    let next = club.book("boris", &club.desk, DAY, (16, 17)).await;
    club.sit("anna", &club.desk, (8, 9)).await;

    club.pass_until(8, 45).await;
    let home = browser(&club, "anna").await.open("/").await;
    assert!(!home.text.contains("Check in by"), "{}", home.text);

    club.pass_until(16, 30).await;
    assert!(club.booking("anna", &day).await["checked_in_at"].is_string());
    assert_eq!(club.booking("boris", &next).await["no_show"], true);
}

#[tokio::test]
async fn a_check_in_is_not_carried_into_closed_time() {
    let club = club_with(60).await;
    let later = club.book("anna", &club.desk, DAY, (11, 13)).await;
    club.sit("anna", &club.desk, (10, 11)).await;
    club.open_daily("08:00", "11:00").await;

    club.pass_until(14, 0).await;
    assert_eq!(club.booking("anna", &later).await["status"], "cancelled");
    assert_eq!(club.balances("anna", "03").await, "plan 1/100");
}

#[tokio::test]
async fn one_check_in_lasts_over_midnight_but_keeps_no_row_of_days() {
    let club = club_with(60).await;
    club.open_daily("00:00", "24:00").await;
    let night = club.book("anna", &club.desk, "03-04", (0, 24)).await;
    let next = club.book("anna", &club.desk, "03-05", (0, 24)).await;
    club.sit("anna", &club.desk, (22, 24)).await;

    club.pass_until(24, 25 * 60).await;
    assert_eq!(club.booking("anna", &night).await["no_show"], false);
    assert_eq!(club.booking("anna", &next).await["no_show"], true);
}

#[tokio::test]
async fn a_late_guest_counts_towards_the_hosts_limit() {
    let club = club_with(60).await;
    let mut with_guests = rules();
    with_guests["guests_per_member"] = 1.into();
    club.rules(with_guests).await;
    let other = club.add_desks(1).await.remove(0);
    let invite = async |desk: &str, hour| {
        let body = json!({"desk": desk, "starts_at": local(DAY, hour), "guest": {"name": "Kim"}});
        succeeded(club.call("anna", post("/api/v1/bookings").json(&body)).await)["id"].take()
    };

    let late = invite(&club.desk, 9).await;
    let late = late.as_str().expect("an id");
    club.pass_until(9, 10).await;
    let mut anna = browser(&club, "anna").await;
    let page = anna.open(&format!("/bookings/{late}")).await;
    let form = page.form(&format!("/bookings/{late}/check-in"));

    club.pass_until(9, 20).await;
    invite(&other, 12).await;
    anna.submit(&form).await;
    assert_eq!(club.booking("anna", late).await["no_show"], true);
}

#[tokio::test]
async fn one_guest_does_not_check_in_for_another() {
    let club = club_with(60).await;
    club.app.admin(&email("ada")).await;
    let mut ids = Vec::new();
    for (name, hour) in [("Kim", 9), ("Kim", 10), ("Sam", 11)] {
        let body =
            json!({"desk": club.desk, "starts_at": local(DAY, hour), "guest": {"name": name}});
        let booked = succeeded(club.call("ada", post("/api/v1/bookings").json(&body)).await);
        ids.push(booked["id"].as_str().expect("an id").to_owned());
    }

    club.pass_until(9, 0).await;
    succeeded(club.call("ada", post(&format!("/api/v1/bookings/{}/arrival", ids[0]))).await);
    club.pass_until(11, 30).await;
    assert_eq!(club.booking("ada", &ids[1]).await["no_show"], false);
    assert_eq!(club.booking("ada", &ids[2]).await["no_show"], true);
}

#[tokio::test]
async fn a_latecomer_has_the_desk_back_in_one_press_and_pays_once() {
    for (hour, minute, rest) in [(9, 16, "09:00-17:00"), (11, 20, "11:00-17:00")] {
        let club = club_with(60).await;
        let id = club.book("anna", &club.desk, DAY, (9, 17)).await;
        club.pass_until(9, 10).await;
        let mut anna = browser(&club, "anna").await;
        let form = anna.open("/").await.form(&format!("/bookings/{id}/check-in"));

        club.pass_until(hour, minute).await;
        says(&anna.open("/").await, "Book again and check in");
        for _ in 0..2 {
            assert_eq!(anna.submit(&form).await.status, 303);
        }

        let booking = club.booking("anna", &id).await;
        assert!(booking["checked_in_at"].is_string() && booking["no_show"] == false, "{booking}");
        assert_eq!(span(&booking), rest);
        assert_eq!(club.balances("anna", "03").await, "plan 8/100");

        club.pass_until(12, 30).await;
        succeeded(club.end_at_once("anna", &id).await);
        assert_eq!(club.balances("anna", "03").await, "plan 4/100");
    }
}

#[tokio::test]
async fn a_latecomer_whose_desk_is_taken_is_told_so() {
    let club = club_with(60).await;
    let id = club.book("anna", &club.desk, DAY, (9, 17)).await;
    club.pass_until(9, 10).await;
    let mut anna = browser(&club, "anna").await;
    let form = anna.open("/").await.form(&format!("/bookings/{id}/check-in"));
    club.pass_until(9, 20).await;
    club.book("boris", &club.desk, DAY, (9, 12)).await;

    let refused = anna.submit(&form).await;
    says(&anna.follow(&refused).await, "somebody else has the place");
    assert!(!anna.open("/").await.text.contains("Book again"));

    // Nobody else can take a booking back for its member.
    let mut carl = browser(&club, "carl").await;
    let mut foreign = carl.open("/profile").await.form("/sign-out");
    foreign.action = form.action;
    assert_eq!(carl.submit(&foreign).await.status, 404);
}

#[tokio::test]
async fn the_front_desk_checks_a_latecomer_in() {
    let club = club_with(1440).await;
    let id = club.book("anna", &club.desk, DAY, (8, 18)).await;
    club.pass_until(10, 0).await;

    let mut staff = club.staff().await;
    let today = staff.open("/admin/today?space=berlin&tab=ended").await;
    staff.submit(&today.form(&format!("/admin/bookings/{id}/arrival"))).await;
    assert!(club.booking("anna", &id).await["checked_in_at"].is_string());
    assert_eq!(club.balances("anna", "03").await, "plan 10/100");
}
