//! A booking costs nothing while the door would refuse its holder.

use serde_json::{Value, json};

use super::id;
use super::priced_club::{PricedClub, place};
use crate::api::club::{local, succeeded};
use crate::api::fixture::post;

#[derive(Clone, Copy, Debug)]
enum Cause {
    End,
    Pause,
    Suspension,
}

const CAUSES: [Cause; 3] = [Cause::End, Cause::Pause, Cause::Suspension];

fn pause() -> Value {
    json!({"from": "2026-03-24", "until": "2026-03-28", "cancel_bookings": false})
}

impl PricedClub {
    /// Keeps Anna out on the 25th, and cancels nothing of hers.
    async fn shut_out(&self, cause: Cause) {
        match cause {
            Cause::End => succeeded(self.club.end("anna", "03-23", false).await),
            Cause::Pause => self.membership("pause", pause()).await,
            Cause::Suspension => self.club.set("anna", json!({"status": "disabled"})).await,
        };
    }

    async fn let_in(&self, cause: Cause) {
        match cause {
            Cause::End | Cause::Pause => succeeded(self.club.undo_dates("anna").await),
            Cause::Suspension => self.club.set("anna", json!({"status": "active"})).await,
        };
    }
}

#[tokio::test]
async fn a_booking_behind_a_shut_door_costs_nothing_and_used_time_stays_charged() {
    for cause in CAUSES {
        let priced = PricedClub::new().await;
        let club = &priced.club;
        club.book("anna", &club.room, "03-09", (9, 10)).await;
        let booking = club.book("anna", &club.room, "03-25", (9, 11)).await;
        club.go_to("03-20", 9).await;

        priced.shut_out(cause).await;
        club.go_to("03-26", 9).await;

        assert_eq!(priced.amount(&booking).await, "0.00", "{cause:?}");
        assert_eq!(priced.total().await, 2_000, "{cause:?}");
    }
}

#[tokio::test]
async fn lifting_the_cause_brings_the_former_charges_back() {
    for cause in CAUSES {
        let (priced, [included, paid]) = PricedClub::with_flex_used_up().await;
        priced.club.go_to("03-20", 9).await;

        priced.shut_out(cause).await;
        priced.let_in(cause).await;

        assert_eq!(priced.amount(&included).await, "0.00", "{cause:?}");
        assert_eq!(priced.amount(&paid).await, "80.00", "{cause:?}");
    }
}

#[tokio::test]
async fn lifting_the_cause_charges_only_what_is_still_to_come() {
    let priced = PricedClub::new().await;
    let club = &priced.club;
    club.book("anna", &club.room, "03-09", (9, 10)).await;
    club.book("anna", &club.room, "03-25", (9, 11)).await;
    priced.shut_out(Cause::Suspension).await;
    club.price("ROOM", "30").await;
    club.go_to("03-20", 9).await;

    priced.let_in(Cause::Suspension).await;

    assert_eq!(priced.total().await, 4_000);
}

#[tokio::test]
async fn a_booking_that_has_begun_stays_charged() {
    let priced = PricedClub::new().await;
    priced.club.book("anna", &priced.club.room, "03-09", (9, 12)).await;
    priced.club.go_to("03-09", 10).await;

    priced.shut_out(Cause::Suspension).await;

    assert_eq!(priced.total().await, 6_000);
}

#[tokio::test]
async fn the_guest_of_a_paused_host_costs_nothing() {
    let priced = PricedClub::new().await;
    let club = &priced.club;
    club.rules(json!({"guests_per_member": 1})).await;
    let mut body = place(&club.room, "03-25", (9, 11));
    body["guest"] = json!({"name": "Gil"});
    let booking = succeeded(club.call("anna", post("/api/v1/bookings").json(&body)).await);

    priced.shut_out(Cause::Pause).await;

    assert_eq!(priced.amount(id(&booking)).await, "0.00");
}

#[tokio::test]
async fn a_booking_is_charged_again_when_it_moves_out_of_a_pause() {
    let priced = PricedClub::new().await;
    let club = &priced.club;
    let booking = club.book("anna", &club.room, "03-25", (9, 12)).await;
    priced.shut_out(Cause::Pause).await;

    let shorter = json!({"ends_at": local("03-25", 11), "max_amount": "0.00"});
    assert_eq!(succeeded(priced.change(&booking, &shorter).await)["amount"], "0.00");

    let moved = succeeded(club.try_move("anna", &booking, "03-30", (9, 11)).await);
    assert_eq!(moved["amount"], "40.00");
}

#[tokio::test]
async fn a_booking_after_a_plan_has_run_out_costs_nothing_until_there_is_a_default_plan() {
    let priced = PricedClub::with_flex().await;
    let club = &priced.club;
    let booking = club.book("anna", &club.room, "03-25", (9, 15)).await;

    club.set("anna", json!({"plan_until": "2026-03-20"})).await;
    assert_eq!(priced.amount(&booking).await, "0.00");

    club.change("settings", json!({"default_plan": "Lite"})).await;
    assert_eq!(priced.amount(&booking).await, "120.00");
}

#[tokio::test]
async fn the_review_of_a_pause_shows_the_amount_that_is_dropped() {
    let priced = PricedClub::new().await;
    priced.club.book("anna", &priced.club.room, "03-25", (9, 11)).await;

    let review = priced.membership("pause?dry_run=true", pause()).await;

    let march = &review["months"][0];
    assert!(march["before"].to_string().contains(r#""amount":"40.00""#), "{march}");
    assert!(!march["after"].to_string().contains("40.00"), "{march}");
}

#[tokio::test]
async fn a_running_booking_is_charged_from_the_hour_in_which_the_door_opens_again() {
    let priced = PricedClub::new().await;
    let club = &priced.club;
    club.book("anna", &club.room, "03-09", (9, 17)).await;
    priced.shut_out(Cause::Suspension).await;
    club.go_to("03-09", 11).await;

    priced.let_in(Cause::Suspension).await;

    assert_eq!(priced.total().await, 12_000);
}

#[tokio::test]
async fn lifting_a_suspension_days_later_spends_no_later_pass() {
    let priced = PricedClub::new().await;
    let club = &priced.club;
    let earlier = club.book("anna", &club.room, "03-25", (9, 11)).await;
    priced.give_three_hours().await;
    club.book("anna", &club.room, "03-26", (9, 10)).await;
    priced.shut_out(Cause::Suspension).await;
    club.go_to("03-20", 9).await;

    priced.let_in(Cause::Suspension).await;

    assert_eq!(priced.amount(&earlier).await, "40.00");
}
