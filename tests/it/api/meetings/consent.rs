//! A group, a public request and the waitlist spend nothing that their payer has not agreed to.
//!
//! The plans and prices are those of [`Club::with_price_list`].

use serde_json::{Value, json};

use super::customer_links::{page, press};
use super::path;
use crate::api::club::{Club, email, hours, local, succeeded};
use crate::api::fixture::{Response, post};
use crate::pages::browser::Browser;

const CONFIRM: &str = "/requests/confirm";

/// Books the room for `name` on 9 March from 9:00 to 13:00, as a group's seat.
async fn seat(club: &Club, organiser: &str, name: &str) -> Response {
    let seats = [json!({"desk": club.room, "email": email(name)})];
    let group =
        json!({"starts_at": local("03-09", 9), "ends_at": local("03-09", 13), "seats": seats});
    club.call(organiser, post("/api/v1/bookings/group").json(&group)).await
}

/// What an organiser learns from a refusal.
fn answer(refused: &Response) -> (u16, &Value, &Value) {
    (refused.status.as_u16(), &refused.body["code"], &refused.body["conflicts"])
}

#[tokio::test]
async fn a_seat_that_would_cost_its_member_is_refused_like_an_unknown_address() {
    let club = Club::with_price_list(&["ada", "bob", "payer", "holder"]).await;
    club.set("ada", json!({"plan": "Flex"})).await;
    club.pass("holder", hours(5, "room")).await;

    for is_taken in [false, true] {
        if is_taken {
            club.book("bob", &club.room, "03-09", (9, 10)).await;
        }
        let unknown = seat(&club, "bob", "nobody").await;
        assert_eq!(unknown.body["conflicts"][0]["code"], "not_found", "{unknown:?}");

        for name in ["ada", "payer", "holder"] {
            assert_eq!(answer(&seat(&club, "bob", name).await), answer(&unknown), "{name}");
        }
    }
}

#[tokio::test]
async fn a_member_may_give_a_seat_that_an_unlimited_plan_includes() {
    let club = Club::with_price_list(&["ada", "bob"]).await;
    club.plan("ada", &[json!({"unit": "hours", "amount": null, "kinds": ["room"]})]).await;

    succeeded(seat(&club, "bob", "ada").await);
}

#[tokio::test]
async fn of_others_only_staff_and_her_manager_spend_a_members_hours() {
    for (organiser, status) in [("desk", 201), ("boss", 201), ("mate", 409)] {
        let club = Club::with_price_list(&["ada", "boss", "mate"]).await;
        club.set("ada", json!({"plan": "Flex", "team": "Acme"})).await;
        club.set("mate", json!({"team": "Acme"})).await;
        club.set("boss", json!({"team": "Acme", "manages_team": true})).await;

        assert_eq!(seat(&club, organiser, "ada").await.status, status, "{organiser}");
    }
}

#[tokio::test]
async fn a_teammate_may_give_a_seat_that_only_their_team_pays_for() {
    let club = Club::with_price_list(&["ada", "mate"]).await;
    for name in ["ada", "mate"] {
        club.set(name, json!({"team": "Acme"})).await;
    }

    succeeded(seat(&club, "mate", "ada").await);
}

/// Karin asks for the room for two hours. Returns the club and her link's token.
async fn public_request() -> (Club, String) {
    let club = Club::with_price_list(&[]).await;
    club.rules(json!({"public_requests": true})).await;
    let request = json!({
        "desk": club.room, "starts_at": local("03-09", 9), "ends_at": local("03-09", 11),
        "name": "Karin", "email": email("karin"),
    });
    club.app.send(post("/api/v1/spaces/berlin/requests").json(&request)).await;

    let (_, token) = club.app.take_email().expect("an email");
    (club, token)
}

async fn confirm(club: &Club, body: Value) -> Response {
    club.app.send(post("/api/v1/requests/confirm").json(&body)).await
}

#[tokio::test]
async fn a_request_is_not_confirmed_for_more_than_its_page_has_shown() {
    let (club, token) = public_request().await;
    let mut karin = Browser::new(&club.app);
    let shown = karin.open(&format!("{CONFIRM}?token={token}")).await;
    club.price("ROOM", "30").await;

    let sent = karin.submit(&shown.form(CONFIRM)).await;

    let again = karin.follow(&sent).await;
    assert_eq!(again.forms(CONFIRM).len(), 1, "{}", again.words());
    assert!(shown.words().contains("€40.00"), "{}", shown.words());
    assert!(again.words().contains("has risen") && again.words().contains("€60.00"));
}

#[tokio::test]
async fn a_confirmed_request_keeps_its_amount_through_approval() {
    let (club, token) = public_request().await;
    press(&club, &token, CONFIRM).await;
    club.price("ROOM", "30").await;

    let booking = succeeded(confirm(&club, json!({"token": token})).await);
    succeeded(club.call("desk", post(&path(&booking, "/approve"))).await);

    assert!(page(&club, &token).await.words().contains("€40.00"));
    assert_eq!(club.invoices("03").await, ["Karin ROOM 2 20.00"]);
}

#[tokio::test]
async fn a_program_confirms_a_request_up_to_its_max_amount() {
    let (club, token) = public_request().await;

    let refused = confirm(&club, json!({"token": token, "max_amount": "39.99"})).await;
    refused.is_problem(409, "amount_exceeded");
    succeeded(confirm(&club, json!({"token": token, "max_amount": "40.00"})).await);
}

#[tokio::test]
async fn the_waitlist_only_offers_what_would_spend_a_pass_that_was_not_shown() {
    for is_shown in [true, false] {
        let club = Club::with_price_list(&["anna", "boris"]).await;
        if !is_shown {
            club.set("anna", json!({"plan": "Flex"})).await;
        }
        club.pass("anna", hours(5, "room")).await;
        let taken = club.book("boris", &club.room, "03-09", (9, 12)).await;
        club.wait("anna", &club.room, "03-09", false).await;
        if !is_shown {
            club.book("anna", &club.room, "03-10", (9, 13)).await;
        }

        club.cancel("boris", &taken).await;

        let bookings = club.active("anna").await;
        let offers = bookings.iter().filter(|booking| !booking["hold"].is_null());
        assert_eq!((bookings.len(), offers.count()), if is_shown { (1, 0) } else { (2, 1) });
    }
}

#[tokio::test]
async fn an_entry_from_before_the_first_price_books_nothing_that_costs() {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.plan("anna", &[crate::api::statements::price_list::room_hours(0, Some("HOUR"))]).await;
    let taken = club.book("boris", &club.room, "03-09", (9, 12)).await;
    club.wait("anna", &club.room, "03-09", false).await;
    club.price("HOUR", "20").await;

    club.cancel("boris", &taken).await;

    assert_eq!(club.active("anna").await.len(), 0);
}
