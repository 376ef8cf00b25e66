//! Ending frees the place at once, and the running slot is charged.

use serde_json::json;

use super::{DAY, browser, club_with, rules, says, span};
use crate::api::{
    club::{local, succeeded},
    fixture::{OPERATOR, get, patch, post},
    imports,
};

#[tokio::test]
async fn a_whole_day_desk_is_given_back_and_booked_again() {
    let club = club_with(1440).await;
    let id = club.sit("anna", &club.desk, (8, 18)).await;
    club.pass_until(8, 10).await;

    let mut anna = browser(&club, "anna").await;
    let page = anna.open(&format!("/bookings/{id}")).await;
    says(&page, "counts until 18:00: 10");
    let end = format!("/bookings/{id}/end");
    let old_form = anna.open("/").await.form(&end);
    let ended = anna.submit(&page.form(&end)).await;
    says(&anna.follow(&ended).await, "Booking ended");

    let again = anna.submit(&old_form).await;
    says(&anna.follow(&again).await, "already ended");
    club.end_at_once("anna", &id).await.is_problem(409, "not_running");

    let free = format!("/api/v1/spaces/berlin/availability?date=2026-{DAY}");
    says(&club.call("boris", get(&free)).await, &club.desk);
    let next = succeeded(club.try_book("boris", &club.desk, DAY, (8, 18)).await);
    assert_eq!([span(&next), span(&next["charged"])], ["08:10-18:00", "08:00-18:00"]);
    assert_eq!(span(&club.booking("anna", &id).await), "08:00-08:10");
    for name in ["anna", "boris"] {
        assert_eq!(club.balances(name, "03").await, "plan 10/100");
    }
    club.try_book("carl", &club.desk, DAY, (8, 18)).await.is_problem(409, "slot_taken");
}

#[tokio::test]
async fn undo_gives_an_ended_booking_its_time_and_its_charge_back() {
    let club = club_with(60).await;
    club.rules(json!({"cancel_notice_minutes": 60, "check_in": rules()["check_in"]})).await;
    let id = club.sit("anna", &club.desk, (9, 17)).await;
    club.pass_until(10, 20).await;
    let before = club.booking("anna", &id).await;

    let mut anna = browser(&club, "anna").await;
    let end = anna.open("/").await.form(&format!("/bookings/{id}/end"));
    let ended = anna.submit(&end).await;
    let undo = anna.follow(&ended).await.form(&format!("/bookings/{id}/undo-move"));
    club.pass_until(10, 21).await;
    let undone = anna.submit(&undo).await;
    says(&anna.follow(&undone).await, "The booking goes on");

    let mut after = club.booking("anna", &id).await;
    for field in ["version", "index"] {
        after[field] = before[field].clone();
    }
    assert_eq!(after, before);
    assert_eq!(club.balances("anna", "03").await, "plan 8/100");
    club.try_book("boris", &club.desk, DAY, (12, 13)).await.is_problem(409, "slot_taken");
}

#[tokio::test]
async fn an_end_stays_once_its_time_is_taken_or_two_minutes_have_passed() {
    for (taker, code) in [
        (Some("boris"), "slot_taken"),
        (Some("anna"), "user_already_booked"),
        (None, "too_late_to_undo"),
    ] {
        let club = club_with(60).await;
        let other = club.add_desks(1).await.remove(0);
        let id = club.sit("anna", &club.desk, (9, 17)).await;
        club.pass_until(10, 20).await;
        succeeded(club.end_at_once("anna", &id).await);

        match taker {
            Some("anna") => drop(club.book("anna", &other, DAY, (15, 16)).await),
            Some(name) => drop(club.book(name, &club.desk, DAY, (15, 16)).await),
            None => club.pass_until(10, 23).await,
        }
        club.call("anna", post(&format!("/api/v1/bookings/{id}/undo"))).await.is_problem(409, code);
        assert_eq!(span(&club.booking("anna", &id).await), "09:00-10:20");
    }
}

#[tokio::test]
async fn a_member_who_comes_back_pays_for_the_shared_slot_once() {
    let club = club_with(60).await;
    let id = club.sit("anna", &club.desk, (9, 17)).await;
    club.pass_until(10, 20).await;
    succeeded(club.end_at_once("anna", &id).await);
    assert_eq!(club.balances("anna", "03").await, "plan 2/100");

    let other = club.add_desks(1).await.remove(0);
    let next = succeeded(club.try_book("anna", &other, DAY, (10, 12)).await);
    assert_eq!(span(&next), "10:20-12:00");
    assert_eq!(club.balances("anna", "03").await, "plan 3/100");

    // A client may send the start back as it was shown.
    let path = format!("/api/v1/bookings/{}", next["id"].as_str().expect("an id"));
    let longer = json!({"starts_at": next["starts_at"], "ends_at": local(DAY, 13)});
    let longer = succeeded(club.call("anna", patch(&path).json(&longer)).await);
    assert_eq!((span(&longer).as_str(), &longer["slots"]), ("10:20-13:00", &json!(3)));

    succeeded(club.call("anna", post(&format!("{path}/check-in"))).await);
    club.pass_until(11, 30).await;
    let moved = succeeded(club.call("anna", patch(&path).json(&json!({"desk": club.desk}))).await);
    assert_eq!(span(&moved), "11:00-13:00");
    assert_eq!(club.balances("anna", "03").await, "plan 4/100");
}

#[tokio::test]
async fn the_next_person_starts_after_the_buffer() {
    let club = club_with(1440).await;
    let mut with_buffer = rules();
    with_buffer["buffer_minutes"] = 30.into();
    club.rules(with_buffer).await;
    let id = club.sit("anna", &club.desk, (8, 18)).await;
    club.pass_until(12, 0).await;
    succeeded(club.end_at_once("anna", &id).await);

    let next = succeeded(club.try_book("boris", &club.desk, DAY, (8, 18)).await);
    assert_eq!(span(&next), "12:30-18:00");
    says(&club.call("boris", get("/api/v1/bookings")).await, "T12:45:00");
}

#[tokio::test]
async fn the_front_desk_ends_a_booking_from_today() {
    let club = club_with(60).await;
    let id = club.sit("anna", &club.room, (9, 10)).await;
    club.pass_until(9, 20).await;

    let mut staff = club.staff().await;
    let today = staff.open("/admin/today?space=berlin&tab=arrived").await;
    let ended = staff.submit(&today.form(&format!("/bookings/{id}/end"))).await;
    assert!(ended.header("location").starts_with("/admin/today"), "{ended:?}");
    assert_eq!(span(&club.booking("anna", &id).await), "09:00-09:20");
}

#[tokio::test]
async fn a_desk_takes_only_so_many_bookings_of_a_few_seconds() {
    let club = club_with(1440).await;
    club.pass_until(9, 0).await;

    let mut made = 0;
    while club.try_book("anna", &club.desk, DAY, (8, 18)).await.status == 201 {
        made += 1;
        club.app.clock.advance_ms(5_000);
        let id = club.active("anna").await[0]["id"].as_str().expect("an id").to_owned();
        succeeded(club.end_at_once("anna", &id).await);
    }
    assert_eq!(made, 49, "the first is an hour long");
    assert_eq!(club.balances("anna", "03").await, "plan 10/100");
}

#[tokio::test]
async fn an_export_with_parts_of_slots_can_be_imported() {
    let club = club_with(60).await;
    let id = club.sit("anna", &club.desk, (9, 12)).await;
    club.app.clock.advance_ms(20_000);
    succeeded(club.end_at_once("anna", &id).await);
    let id = club.book("boris", &club.desk, DAY, (9, 12)).await;
    club.pass_until(9, 10).await;
    succeeded(club.end_at_once("boris", &id).await);
    let export = get("/api/v1/admin/exports/bookings?space=berlin").token(OPERATOR);
    let file = club.app.send(export).await.text;

    let again = imports::send(&club.app, OPERATOR, "bookings", file.as_bytes()).await;
    assert_eq!(again.body["unchanged"], 2, "{file} {again:?}");

    let other = club_with(60).await;
    other.pass_until(12, 0).await;

    // The later part of the slot is there before the earlier one.
    let last_row = file.lines().last().expect("a row");
    let part = format!("{}\n{last_row}", file.lines().next().expect("a header"));
    for file in [&part, &file] {
        let moved = imports::send(&other.app, OPERATOR, "bookings", file.as_bytes()).await;
        assert_eq!(moved.body["created"], 1, "{moved:?}");
    }
    assert_eq!(other.balances("boris", "03").await, "plan 1/100");
}
