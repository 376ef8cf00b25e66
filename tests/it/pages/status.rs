//! A request that awaits approval is called so on every page that lists it.

use serde_json::json;

use super::{admin::admin, calendar::browser};
use crate::api::club::Club;

#[tokio::test]
async fn a_request_is_never_called_booked() {
    let club = Club::new(&["anna"]).await;
    club.rules(json!({"approval": true})).await;
    let id = club.book("anna", &club.room, "03-03", (9, 10)).await;
    let user = club.booking("anna", &id).await["user"].as_str().expect("an id").to_owned();
    let mut root = admin(&club.app).await;
    let mut anna = browser(&club, "anna").await;

    for page in [
        root.open("/admin/bookings").await,
        root.open(&format!("/admin/users/{user}")).await,
        root.open(&format!("/bookings/{id}")).await,
        anna.open("/").await,
        anna.open("/bookings").await,
    ] {
        assert!(page.text.contains(">Awaiting approval<"), "{}", page.words());
        assert!(!page.text.contains(">Booked<"), "{}", page.words());
    }
}
