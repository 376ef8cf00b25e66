//! Outside customers: guests without a host, whom staff book for.

use serde_json::json;

use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{get, post},
};

#[tokio::test]
async fn a_customer_is_on_the_statement_and_is_not_the_receptionists_guest() {
    let club = Club::with_front_desk(&[]).await;
    let body = json!({"guest": {"name": "Quokka Ltd"}, "without_host": true});

    succeeded(club.staff_books(&club.room, "03-10", (9, 11), body).await);

    assert!(club.active("desk").await.is_empty());
    club.go_to("03-11", 9).await;
    let line = &club.read("statements/2026-03").await["lines"][0];
    assert_eq!((&line["name"], &line["quantity"]), (&json!("Quokka Ltd"), &json!(2)));
}

#[tokio::test]
async fn a_customer_needs_a_name_and_has_no_user() {
    let club = Club::with_front_desk(&["anna"]).await;
    let with_user = json!({"guest": {"name": "Q"}, "user": email("anna"), "without_host": true});

    for (body, field) in [(json!({"without_host": true}), "/guest"), (with_user, "/user")] {
        let refused = club.staff_books(&club.room, "03-10", (9, 11), body).await;
        assert_eq!(refused.body["errors"][0]["pointer"], field, "{}", refused.body);
    }
}

#[tokio::test]
async fn a_member_cannot_book_without_a_host() {
    let club = Club::new(&["anna"]).await;
    club.rules(json!({"guests_per_member": 5})).await;
    let body = json!({
        "desk": club.room, "starts_at": local("03-10", 9), "guest": {"name": "Q"}, "without_host": true,
    });

    club.call("anna", post("/api/v1/bookings").json(&body)).await.is_problem(403, "forbidden");
}

#[tokio::test]
async fn the_front_desk_is_not_given_customers_as_the_bookings_of_an_unknown_user() {
    let club = Club::with_front_desk(&[]).await;
    let body = json!({"guest": {"name": "Quokka Ltd"}, "without_host": true});
    succeeded(club.staff_books(&club.room, "03-10", (9, 11), body).await);

    for order in ["newest", "start"] {
        let path = format!("/api/v1/admin/bookings?space=berlin&user={}&order={order}", email("x"));
        let listed = succeeded(club.call("desk", get(&path)).await);
        assert_eq!(listed["items"], json!([]), "{order}");
    }
}
