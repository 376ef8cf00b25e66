//! What bookings cost: terms by day, standard rates, and prices as booked.
//!
//! The plans and prices are those of [`Club::with_price_list`].

use mesto_booking::values::format::NEWEST;
use serde_json::{Value, json};

use super::price_list::room_hours;
use crate::api::club::{Club, email, local, succeeded};
use crate::api::fixture::{Response, delete, get, patch, post};
use crate::api::memberships::id;

impl Club {
    /// Gives a member terms from the first of March.
    pub(super) async fn start(&self, name: &str, plan: &str, team: Option<&str>) {
        self.set(name, json!({"plan": plan, "plan_from": "2026-03-01"})).await;
        if let Some(team) = team {
            self.set(name, json!({"team": team, "team_from": "2026-03-01"})).await;
        }
    }

    /// The invoices of a month of 2026, such as `anna 220.00`.
    pub(crate) async fn owed(&self, month: &str) -> Vec<String> {
        let totals = self.totals(&format!("2026-{month}")).await;
        let show =
            |(name, cents): (String, i64)| format!("{name} {}.{:02}", cents / 100, cents % 100);
        totals.into_iter().map(show).collect()
    }

    async fn amount(&self, name: &str, booking: &str) -> Value {
        self.booking(name, booking).await["amount"].take()
    }

    /// A member gives another one the room for an hour, as a group's seat.
    async fn seat(&self, organiser: &str, name: &str) -> Response {
        let seats = [json!({"desk": self.room, "email": email(name)})];
        let group =
            json!({"starts_at": local("03-09", 9), "ends_at": local("03-09", 10), "seats": seats});
        self.call(organiser, post("/api/v1/bookings/group").json(&group)).await
    }

    /// A member books the room from 9:00 to 11:00, with more fields.
    pub(super) async fn request(
        &self,
        name: &str,
        path: &str,
        date: &str,
        mut body: Value,
    ) -> Response {
        body["desk"] = self.room.clone().into();
        body["starts_at"] = local(date, 9).into();
        body["ends_at"] = local(date, 11).into();
        self.call(name, post(&format!("/api/v1/{path}")).json(&body)).await
    }
}

#[tokio::test]
async fn a_downgrade_leaves_earlier_hours_included() {
    let club = Club::with_price_list(&["anna"]).await;
    club.start("anna", "Resident", None).await;
    club.book("anna", &club.room, "03-02", (9, 14)).await;

    club.go_to("03-22", 9).await;
    club.set("anna", json!({"plan": "Lite"})).await;

    assert_eq!(club.owed("03").await, ["anna 220.00"]);
}

#[tokio::test]
async fn an_upgrade_leaves_earlier_hours_paid_for() {
    let club = Club::with_price_list(&["anna"]).await;
    club.start("anna", "Lite", None).await;
    club.book("anna", &club.room, "03-02", (9, 15)).await;

    club.go_to("03-22", 9).await;
    club.set("anna", json!({"plan": "Resident"})).await;

    assert_eq!(club.owed("03").await, ["anna 241.00"]);
}

#[tokio::test]
async fn a_company_pays_its_days_of_somebody_whom_its_manager_removes() {
    let club = Club::with_price_list(&["anna", "boss"]).await;
    club.start("anna", "Lite", Some("Acme")).await;
    club.set("boss", json!({"team": "Acme", "manages_team": true})).await;
    club.book("anna", &club.room, "03-09", (9, 15)).await;

    club.go_to("03-25", 9).await;
    let removal = delete(&format!("/api/v1/me/team/members/{}", email("anna")));
    succeeded(club.call("boss", removal).await);

    assert_eq!(club.owed("03").await, ["Acme 49.00", "anna 6.00"]);
}

#[tokio::test]
async fn a_manager_cannot_take_back_the_days_that_staff_have_just_entered() {
    let club = Club::with_price_list(&["anna", "boss"]).await;
    club.set("boss", json!({"team": "Acme", "manages_team": true})).await;
    club.go_to("03-25", 9).await;
    club.start("anna", "Lite", Some("Acme")).await;

    let removal = delete(&format!("/api/v1/me/team/members/{}", email("anna")));
    succeeded(club.call("boss", removal).await);

    assert_eq!(club.owed("03").await, ["Acme 25.00", "anna 6.00"]);
}

#[tokio::test]
async fn a_company_pays_from_the_day_on_which_somebody_joins_it() {
    let club = Club::with_price_list(&["anna"]).await;
    club.start("anna", "Lite", None).await;
    club.book("anna", &club.room, "03-09", (9, 11)).await;

    club.go_to("03-26", 9).await;
    club.set("anna", json!({"team": "Acme"})).await;

    assert_eq!(club.owed("03").await, ["Acme 6.00", "anna 65.00"]);
}

#[tokio::test]
async fn a_booking_keeps_its_price_and_takes_hours_that_become_free() {
    let club = Club::with_price_list(&["anna"]).await;
    club.start("anna", "Flex", None).await;
    let first = club.book("anna", &club.room, "03-09", (9, 12)).await;
    let second = club.book("anna", &club.room, "03-10", (9, 12)).await;
    assert_eq!(club.amount("anna", &second).await, "40.00");

    club.price("ROOM", "25").await;
    assert_eq!(club.amount("anna", &second).await, "40.00");

    club.cancel("anna", &first).await;
    assert_eq!(club.amount("anna", &second).await, "0.00");
}

#[tokio::test]
async fn a_moved_booking_keeps_its_price() {
    let club = Club::with_price_list(&["anna"]).await;
    let booking = club.book("anna", &club.room, "03-09", (9, 11)).await;
    club.price("ROOM", "25").await;

    let moved = succeeded(club.try_move("anna", &booking, "04-07", (9, 11)).await);

    assert_eq!(moved["amount"], "40.00");
    assert_eq!(club.owed("04").await, ["anna 40.00"]);
}

#[tokio::test]
async fn the_used_part_of_a_booking_that_changes_rooms_keeps_its_price() {
    let club = Club::with_price_list(&["anna"]).await;
    let boardroom = club.add_boardroom().await;
    let booking = club.book("anna", &club.room, "03-09", (9, 12)).await;
    club.price("ROOM", "25").await;
    club.go_to("03-09", 11).await;

    let change = patch(&format!("/api/v1/bookings/{booking}")).json(&json!({"desk": boardroom}));
    succeeded(club.call("anna", change).await);

    // Two hours at 20, and one in the boardroom.
    assert_eq!(club.owed("03").await, ["anna 90.00"]);
}

#[tokio::test]
async fn a_weight_does_not_multiply_a_rooms_own_price() {
    let club = Club::with_price_list(&["anna"]).await;
    let boardroom = club.add_boardroom().await;
    club.start("anna", "Flex", None).await;

    let booking = club.book("anna", &boardroom, "03-09", (9, 12)).await;

    assert_eq!(club.amount("anna", &booking).await, "50.00");
}

#[tokio::test]
async fn the_price_of_the_company_that_pays_comes_before_the_plans() {
    let club = Club::with_price_list(&["anna"]).await;
    club.price("LITE-HOUR", "25").await;
    club.start("anna", "Lite", Some("Acme")).await;

    let booking = club.book("anna", &club.room, "03-09", (9, 15)).await;

    let booking = club.booking("anna", &booking).await;
    assert_eq!(booking["amount"], "24.00");
    assert_eq!(booking["paid_by"], club.read("teams/Acme").await["id"]);
}

#[tokio::test]
async fn a_guest_costs_the_rate_on_the_hosts_invoice() {
    let club = Club::with_price_list(&["anna"]).await;
    club.start("anna", "Resident", None).await;

    club.edit_space(|space| space["rules"]["guests_per_member"] = 1.into()).await;
    let guest = json!({"guest": {"name": "Gil"}});
    succeeded(club.request("anna", "bookings", "03-09", guest).await);

    assert_eq!(club.owed("03").await, ["anna 350.00"]);
}

#[tokio::test]
async fn a_member_does_not_see_the_amount_of_a_colleagues_seat() {
    let club = Club::with_price_list(&["anna", "boris"]).await;
    club.change("teams/Acme", json!({"allowances": [room_hours(0, None)]})).await;
    for name in ["anna", "boris"] {
        club.set(name, json!({"team": "Acme"})).await;
    }

    let group = succeeded(club.seat("anna", "boris").await);

    assert_eq!(group["bookings"][0].get("amount"), None, "{group}");
    assert_eq!(club.owed("03").await, ["Acme 12.00"]);
}

#[tokio::test]
async fn only_the_holder_and_staff_see_an_amount() {
    let club = Club::with_price_list(&["anna", "boris"]).await;
    let attendees = json!({"attendees": [{"email": email("boris")}]});
    let booking = succeeded(club.request("anna", "bookings", "03-09", attendees).await);

    assert_eq!(club.amount("desk", id(&booking)).await, "40.00");
    let as_attendee = club.booking("boris", id(&booking)).await;
    assert_eq!((as_attendee.get("amount"), as_attendee.get("paid_by")), (None, None));
}

#[tokio::test]
async fn a_space_without_prices_has_no_amounts() {
    let club = Club::new(&["anna"]).await;

    let booking = succeeded(club.request("anna", "bookings", "03-09", json!({})).await);

    assert_eq!((booking.get("amount"), booking.get("paid_by")), (None, None));
}

#[tokio::test]
async fn nothing_is_booked_for_more_than_was_shown() {
    let club = Club::with_price_list(&["anna"]).await;
    club.price("ROOM", "25").await;

    let refused = club.request("anna", "bookings", "03-09", json!({"max_amount": "40.00"})).await;

    refused.is_problem(409, "amount_exceeded");
    assert_eq!(refused.body["amount"], "50.00");
    assert_eq!(club.active("anna").await.len(), 0);
}

#[tokio::test]
async fn the_waitlist_books_at_most_at_the_price_that_was_agreed() {
    for (price, amount) in [("15", "45.00"), ("25", "60.00")] {
        let club = Club::with_price_list(&["anna", "boris"]).await;
        let taken = club.book("boris", &club.room, "03-09", (9, 12)).await;
        club.wait("anna", &club.room, "03-09", false).await;
        club.price("ROOM", price).await;

        club.cancel("boris", &taken).await;

        assert_eq!(club.active("anna").await[0]["amount"], amount);
    }
}

#[tokio::test]
async fn the_waitlist_does_not_book_what_is_no_longer_included() {
    let club = Club::with_price_list(&["anna", "boris"]).await;
    club.start("anna", "Flex", None).await;
    let taken = club.book("boris", &club.room, "03-09", (9, 12)).await;
    club.wait("anna", &club.room, "03-09", false).await;
    club.book("anna", &club.room, "03-10", (9, 13)).await;

    club.cancel("boris", &taken).await;

    assert_eq!(club.active("anna").await.len(), 1);
}

#[tokio::test]
async fn a_series_books_no_date_at_a_higher_price() {
    for (price, booked, skipped) in [("15", 3, Value::Null), ("25", 2, json!("amount_exceeded"))] {
        let club = Club::with_price_list(&["anna"]).await;
        club.edit_space(|space| space["rules"]["days_ahead"] = 10.into()).await;
        let series = json!({"every": "week", "rolling": true, "allow_overage": true});
        let series = succeeded(club.request("anna", "bookings/series", "03-03", series).await);
        club.price("ROOM", price).await;

        club.go_to("03-09", 9).await;
        while club.app.service.roll_series().await {}

        let path = format!("/api/v1/bookings/series/{}", id(&series));
        let series = succeeded(club.call("anna", get(&path)).await);
        assert_eq!(series["bookings"].as_array().map(Vec::len), Some(booked), "{series}");
        assert_eq!(series["skipped"][0]["code"], skipped);
    }
}

#[tokio::test]
async fn a_sale_keeps_its_price() {
    let club = Club::with_price_list(&["anna"]).await;
    club.price("LUNCH", "18").await;
    club.go_to("03-06", 9).await;
    club.sell(json!({"code": "LUNCH", "user": email("anna"), "quantity": 5})).await;

    club.go_to("03-20", 9).await;
    club.price("LUNCH", "20").await;

    assert_eq!(club.owed("03").await, ["anna 90.00"]);
}

#[tokio::test]
async fn a_price_for_a_month_that_has_begun_is_a_correction() {
    let club = Club::with_price_list(&["anna"]).await;
    let booking = club.book("anna", &club.room, "03-09", (9, 11)).await;

    succeeded(club.try_price("ROOM", json!({"amount": "18", "from": "2026-03"})).await);

    assert_eq!(club.amount("anna", &booking).await, "36.00");
}

#[tokio::test]
async fn an_extra_follows_its_booking_into_another_month() {
    let club = Club::with_price_list(&["anna"]).await;
    club.price("LUNCH", "18").await;
    let booking = club.book("anna", &club.room, "03-30", (9, 10)).await;
    club.sell(json!({"code": "LUNCH", "booking": booking, "quantity": 6})).await;

    succeeded(club.try_move("anna", &booking, "04-02", (9, 10)).await);

    assert_eq!(club.owed("03").await, [""; 0]);
    assert_eq!(club.owed("04").await, ["anna 128.00"]);
}

#[tokio::test]
async fn a_pass_from_the_price_list_is_sold_and_spent_without_a_plan() {
    let club = Club::with_price_list(&["anna"]).await;
    let pass = json!({"unit": "hours", "amount": 10, "kinds": ["room"], "valid_days": 30});
    succeeded(club.try_price("TEN", json!({"amount": "150", "pass": pass})).await);

    let given = club.pass("anna", json!({"code": "TEN"})).await;
    club.book("anna", &club.room, "03-09", (8, 19)).await;

    assert_eq!(given["expires_on"], "2026-03-31");
    assert_eq!(club.owed("03").await, ["anna 170.00"]);
}

#[tokio::test]
async fn a_notice_stands_when_the_member_deletes_the_account() {
    let club = Club::with_price_list(&["anna"]).await;
    club.start("anna", "Resident", None).await;
    succeeded(club.end("anna", "03-31", false).await);

    club.go_to("03-04", 9).await;
    succeeded(club.call("anna", delete("/api/v1/me")).await);

    let totals: Vec<i64> = club.totals("2026-03").await.into_values().collect();
    assert_eq!(totals, [31_000]);
    assert_eq!(club.owed("04").await, [""; 0]);
}

#[tokio::test]
async fn an_imported_booking_brings_no_fee_for_a_month_before_joining() {
    let club = Club::with_price_list(&["anna"]).await;
    club.set("anna", json!({"plan": "Resident"})).await;

    club.import("anna", "R", &["02-09"]).await;

    assert_eq!(club.owed("02").await, [""; 0]);
}

#[tokio::test]
async fn an_upgraded_cluster_has_rates_from_the_next_month_and_for_new_bookings() {
    let club = Club::in_format(11, &["anna"]).await;
    let earlier = club.book("anna", &club.room, "04-06", (9, 11)).await;
    club.app.replica.set_format(NEWEST);
    club.app.service.continue_statements().await;
    club.enter_price_list().await;

    let this_month = club.book("anna", &club.room, "03-09", (9, 11)).await;
    let next_month = club.book("anna", &club.room, "04-07", (9, 11)).await;

    assert_eq!(club.amount("anna", &this_month).await, Value::Null);
    assert_eq!(club.amount("anna", &earlier).await, "0.00");
    assert_eq!(club.amount("anna", &next_month).await, "40.00");
    assert_eq!(club.owed("03").await, [""; 0]);
}

#[tokio::test]
async fn an_invoice_writes_minutes_that_have_no_exact_decimals() {
    let club = Club::with_price_list(&["anna"]).await;
    club.price("ROOM", "100").await;
    club.edit_space(|space| space["slot_minutes"] = 20.into()).await;
    let time = json!({
        "desk": club.room, "starts_at": "2026-03-09T09:00:00+01:00", "ends_at": "2026-03-09T09:40:00+01:00",
    });
    succeeded(club.call("anna", post("/api/v1/bookings").json(&time)).await);

    let file = club.file("invoices?month=2026-03").await;

    assert!(file.contains("40 min × 100.00,1,66.67"), "{file}");
}
