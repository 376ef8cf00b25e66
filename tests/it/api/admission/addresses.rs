//! What staff give to an address does not go to a stranger who has only typed that address.

use serde_json::{Value, json};

use super::{club, is_admitted, register};
use crate::api::club::{Club, days, email, local, succeeded};
use crate::api::fixture::{Response, patch, post, put};
use crate::api::memberships::id;

#[derive(Clone, Copy, Debug)]
enum Gift {
    Role,
    RoleInChange,
    Plan,
    Team,
    Desk,
    Pass,
    Booking,
    Series,
    Wait,
    Seat,
    Handover,
}

const GIFTS: [Gift; 11] = [
    Gift::Role,
    Gift::RoleInChange,
    Gift::Plan,
    Gift::Team,
    Gift::Desk,
    Gift::Pass,
    Gift::Booking,
    Gift::Series,
    Gift::Wait,
    Gift::Seat,
    Gift::Handover,
];

impl Gift {
    /// Olga gives it to the person with this address or id.
    async fn give(self, club: &Club, to: &str) -> Response {
        let account = format!("/api/v1/admin/users/{to}");
        let starts_at = local("03-04", 9);
        let ends_at = local("03-04", 11);
        let mut booking = json!({"desk": club.room, "starts_at": starts_at, "ends_at": ends_at});
        let mut series = booking.clone();
        (series["every"], series["until"]) = ("week".into(), "2026-03-11".into());

        let call = match self {
            Gift::Role => put(&format!("{account}/role")).json(&json!({"role": "admin"})),
            Gift::RoleInChange => patch(&account).json(&json!({"role": "admin"})),
            Gift::Plan => patch(&account).json(&json!({"plan": "Lite"})),
            Gift::Team => patch(&account).json(&json!({"team": "Acme"})),
            Gift::Desk => {
                let desk = format!("/api/v1/admin/desks/{}", club.desk);
                patch(&desk).json(&json!({"assigned_to": to}))
            }
            Gift::Pass => post(&format!("{account}/passes")).json(&days(1, "desk")),
            Gift::Booking => post("/api/v1/bookings").json(&for_user(booking, to)),
            Gift::Series => post("/api/v1/bookings/series").json(&for_user(series, to)),
            Gift::Wait => {
                club.book("desk", &club.room, "03-04", (9, 11)).await;
                post("/api/v1/waitlist").json(&for_user(booking, to))
            }
            Gift::Seat => {
                booking.as_object_mut().expect("an object").remove("desk");
                booking["seats"] = json!([{"desk": club.desk, "email": to}]);
                post("/api/v1/bookings/group").json(&booking)
            }
            Gift::Handover => {
                let made = club.call("desk", post("/api/v1/bookings/series").json(&series)).await;
                let path = format!("/api/v1/bookings/series/{}", id(&succeeded(made)));
                patch(&path).json(&json!({"user": to}))
            }
        };
        club.call("olga", call).await
    }
}

fn for_user(mut body: Value, user: &str) -> Value {
    body["user"] = user.into();
    body
}

#[tokio::test]
async fn a_stranger_gets_nothing_by_an_address_that_is_not_verified() {
    for gift in GIFTS {
        let club = club().await;
        register(&club, "eve").await;

        let refused = gift.give(&club, &email("eve")).await;

        assert!(refused.text.contains("email_unverified"), "{gift:?}: {refused:?}");
        assert!(!is_admitted(&club, "eve").await, "{gift:?}");
    }
}

#[tokio::test]
async fn a_stranger_who_has_verified_the_address_gets_it_and_is_admitted() {
    for gift in GIFTS {
        let club = club().await;
        register(&club, "eve").await;
        club.verify("eve").await;

        succeeded(gift.give(&club, &email("eve")).await);

        assert!(is_admitted(&club, "eve").await, "{gift:?}");
    }
}

#[tokio::test]
async fn an_admitted_member_gets_it_without_verifying() {
    for gift in GIFTS {
        let club = club().await;
        register(&club, "eve").await;
        club.set("eve", json!({"admitted": true})).await;

        succeeded(gift.give(&club, &email("eve")).await);
    }
}

#[tokio::test]
async fn staff_vouch_for_an_account_that_they_name_by_its_id() {
    // A seat always names an address.
    for gift in GIFTS.into_iter().filter(|gift| !matches!(gift, Gift::Seat)) {
        let club = club().await;
        let eve = register(&club, "eve").await;

        succeeded(gift.give(&club, id(&eve)).await);

        assert!(is_admitted(&club, "eve").await, "{gift:?}");
    }
}

#[tokio::test]
async fn one_request_can_admit_an_address_and_give_it_a_plan() {
    let club = club().await;
    register(&club, "eve").await;

    let eve = club.set("eve", json!({"admitted": true, "plan": "Lite"})).await;

    assert!(eve["admitted"] == true && !eve["plan"].is_null(), "{eve}");
}

#[tokio::test]
async fn an_extra_billing_details_and_a_visitor_do_not_go_to_such_an_address_either() {
    let club = club().await;
    register(&club, "eve").await;
    club.price("LOCKER", "12").await;
    let eve = email("eve");

    let sale = json!({"user": eve, "code": "LOCKER"});
    let billing = json!({"billing": {"name": "Real Co"}});
    let visitor = json!({"name": "Vis", "expected_at": local("03-04", 9), "host": eve});
    for call in [
        post("/api/v1/admin/sales").json(&sale),
        patch(&format!("/api/v1/admin/users/{eve}")).json(&billing),
        post("/api/v1/spaces/berlin/visitors").json(&visitor),
    ] {
        club.call("olga", call).await.is_problem(403, "email_unverified");
    }
}

#[tokio::test]
async fn whoever_has_typed_an_address_into_a_link_to_join_gets_no_role_by_it() {
    for gift in [Gift::Role, Gift::RoleInChange] {
        let club = club().await;
        super::join_by_link(&club, "eve").await;

        gift.give(&club, &email("eve")).await.is_problem(403, "email_unverified");
    }
}
