//! The waitlist serves the rest of the day, and knows of a member's other booking.

use serde_json::{Value, json};

use super::{DAY, browser, club_with, rules, says, span};
use crate::api::{club::succeeded, fixture::post};

#[tokio::test]
async fn a_no_shows_desk_is_offered_and_an_unanswered_offer_costs_nothing() {
    let club = club_with(60).await;
    club.book("anna", &club.desk, DAY, (9, 17)).await;
    let first = club.wait_for_desk("boris", (9, 17), json!({})).await;
    let second = club.wait_for_desk("carl", (9, 17), json!({})).await;

    club.pass_until(9, 20).await;
    let news = club.news_for("boris").await;
    assert!(news.iter().any(|email| email.starts_with("Confirm your desk")), "{news:?}");
    let mut boris = browser(&club, "boris").await;
    let confirm = boris.open("/").await.form(&format!("/waitlist/{first}/confirm"));

    club.pass_until(9, 44).await;
    let too_late = boris.submit(&confirm).await;
    says(&boris.follow(&too_late).await, "This offer has ended");
    assert_eq!(club.balances("boris", "03").await, "plan 0/100");

    // Carl confirms at the last minute, and still has the usual time to come.
    let confirm = post(&format!("/api/v1/waitlist/{second}/confirm"));
    let booking = succeeded(club.call("carl", confirm).await);
    club.pass_until(9, 59).await;
    let check_in = format!("/api/v1/bookings/{}/check-in", booking["id"].as_str().expect("an id"));
    succeeded(club.call("carl", post(&check_in)).await);
}

#[tokio::test]
async fn a_desk_is_offered_when_its_booking_is_over_and_never_after_the_day() {
    let club = club_with(60).await;
    club.book("carl", &club.room, DAY, (9, 10)).await;
    club.book("anna", &club.desk, DAY, (9, 12)).await;
    club.wait_for_desk("boris", (9, 17), json!({})).await;
    club.wait_for_desk("carl", (9, 12), json!({})).await;
    club.pass_until(9, 0).await;
    let id = club.active("anna").await[0]["id"].as_str().expect("an id").to_owned();
    succeeded(club.call("anna", post(&format!("/api/v1/bookings/{id}/check-in"))).await);

    club.pass_until(12, 0).await;
    let offer = club.active("boris").await.remove(0);
    assert!(offer["hold"].is_object() && span(&offer) == "12:00-17:00", "{offer}");
    assert_eq!(club.waits("carl").await, [] as [Value; 0]);
}

#[tokio::test]
async fn an_offer_of_begun_time_outlasts_an_outage_unconfirmed() {
    let club = club_with(60).await;
    club.book("anna", &club.desk, DAY, (9, 17)).await;
    club.wait_for_desk("boris", (9, 17), json!({})).await;
    club.pass_until(9, 20).await;

    club.go_to(DAY, 11).await;
    assert!(club.active("boris").await[0]["hold"].is_object());
    club.go_to(DAY, 20).await;
    assert_eq!(club.balances("boris", "03").await, "plan 0/100");
}

#[tokio::test]
async fn a_member_can_begin_to_wait_for_a_whole_day_that_is_running() {
    let club = club_with(1440).await;
    let id = club.sit("anna", &club.desk, (8, 18)).await;
    club.pass_until(9, 5).await;
    club.wait_for_desk("boris", (8, 18), json!({})).await;

    club.pass_until(13, 7).await;
    succeeded(club.end_at_once("anna", &id).await);
    assert_eq!(span(&club.active("boris").await[0]), "13:07-18:00");
}

#[tokio::test]
async fn a_late_hold_lasts_its_fifteen_minutes_and_then_goes_on() {
    let club = club_with(60).await;
    let id = club.book("anna", &club.desk, DAY, (9, 12)).await;
    club.wait_for_desk("boris", (9, 12), json!({"hold": true})).await;
    club.wait_for_desk("carl", (9, 12), json!({})).await;
    club.pass_until(8, 58).await;
    club.cancel("anna", &id).await;

    club.pass_until(9, 12).await;
    assert_eq!(club.active("boris").await.len(), 1);
    club.pass_until(9, 13).await;
    assert!(club.active("carl").await[0]["hold"].is_object());
}

#[tokio::test]
async fn a_fallback_moves_past_the_deadline_and_its_desk_goes_on() {
    let club = club_with(60).await;
    let other = club.add_desks(1).await.remove(0);
    let id = club.book("anna", &club.desk, DAY, (9, 17)).await;
    let fallback = club.book("boris", &other, DAY, (9, 17)).await;
    club.wait_for_desk("boris", (9, 17), json!({"move_booking": true})).await;
    club.wait("carl", &other, DAY, false).await;
    says(&browser(&club, "boris").await.open("/waitlist").await, "will be moved here");

    let mut strict = rules();
    strict["cancel_notice_minutes"] = 2_880.into();
    club.rules(strict).await;
    club.app.service.resolve_waitlists().await;
    club.emails().await;
    club.staff().await;
    club.cancel("ada", &id).await;

    let moved = club.booking("boris", &fallback).await;
    assert!(moved["desk"] == club.desk && span(&moved) == "09:00-17:00", "{moved}");
    assert_eq!(club.active("carl").await[0]["desk"], other);
    let news = club.news_for("boris").await;
    assert!(news.len() == 1 && news[0].starts_with("Booked from waitlist"), "{news:?}");
}

#[tokio::test]
async fn a_fallback_grows_only_while_it_can_be_cancelled() {
    for (notice_minutes, time) in [(60, "09:00-17:00"), (2_880, "09:00-10:00")] {
        let club = club_with(60).await;
        let mut strict = rules();
        strict["cancel_notice_minutes"] = notice_minutes.into();
        club.rules(strict).await;
        let other = club.add_desks(1).await.remove(0);
        let id = club.book("anna", &club.desk, DAY, (9, 17)).await;
        let fallback = club.book("boris", &other, DAY, (9, 10)).await;
        club.wait_for_desk("boris", (9, 17), json!({"move_booking": true})).await;

        club.staff().await;
        club.cancel("ada", &id).await;
        assert_eq!(span(&club.booking("boris", &fallback).await), time);
    }
}

#[tokio::test]
async fn an_offer_of_begun_time_says_what_it_would_charge() {
    let club = club_with(1440).await;
    let id = club.sit("anna", &club.desk, (8, 18)).await;
    club.wait_for_desk("boris", (8, 18), json!({})).await;
    club.pass_until(17, 30).await;
    succeeded(club.end_at_once("anna", &id).await);

    let mut boris = browser(&club, "boris").await;
    for path in ["/", "/waitlist"] {
        says(&boris.open(path).await, "Counts as 08:00");
    }
}

#[tokio::test]
async fn a_member_whose_fallback_cannot_move_is_told_once() {
    for (options, hours) in [(json!({}), (9, 12)), (json!({"move_booking": true}), (9, 15))] {
        let club = club_with(60).await;
        let other = club.add_desks(1).await.remove(0);
        let id = club.book("anna", &club.desk, DAY, (9, 12)).await;
        club.wait_for_desk("boris", (9, 12), options).await;
        let fallback = club.book("boris", &other, DAY, hours).await;
        says(&browser(&club, "boris").await.open("/waitlist").await, "not be booked for you");
        club.emails().await;

        club.cancel("anna", &id).await;
        let again = club.book("anna", &club.desk, DAY, (9, 12)).await;
        club.cancel("anna", &again).await;

        let news = club.news_for("boris").await;
        assert!(news.len() == 1 && news[0].starts_with("Free now: D,"), "{news:?}");
        assert!(news[0].contains(&format!("/bookings/{fallback}/move")), "{news:?}");
        assert_eq!(club.booking("boris", &fallback).await["desk"], other);
    }
}

#[tokio::test]
async fn an_entry_for_a_whole_day_follows_new_opening_hours() {
    let club = club_with(1440).await;
    let id = club.book("anna", &club.desk, DAY, (8, 18)).await;
    club.wait_for_desk("boris", (8, 18), json!({})).await;
    club.open_daily("07:00", "20:00").await;
    club.app.service.resolve_waitlists().await;
    assert_eq!(span(&club.waits("boris").await[0]), "07:00-20:00");

    club.cancel("anna", &id).await;
    assert_eq!(span(&club.active("boris").await[0]), "07:00-20:00");
}

#[tokio::test]
async fn home_shows_a_hold_behind_other_bookings() {
    let club = club_with(60).await;
    for date in ["03-10", "03-11", "03-12"] {
        club.book("boris", &club.desk, date, (9, 10)).await;
    }
    let id = club.book("anna", &club.desk, "03-20", (9, 12)).await;
    let entry = club.wait("boris", &club.desk, "03-20", true).await;
    club.cancel("anna", &id).await;

    let home = browser(&club, "boris").await.open("/").await;
    says(&home, &format!("/waitlist/{entry}/confirm"));
}
