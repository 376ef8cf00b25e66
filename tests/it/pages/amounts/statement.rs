//! The owner's pages about a month say what its invoices have.

use serde_json::json;

use super::{priced_club, says};
use crate::api::club::email;
use crate::pages::calendar::browser;

#[tokio::test]
async fn a_day_for_a_desk_and_a_room_is_shown_once() {
    let club = priced_club().await;
    club.plan("boris", &[json!({"unit": "days", "amount": 0, "overage": true})]).await;
    club.book("boris", &club.desk, "03-03", (9, 11)).await;
    club.book("boris", &club.desk, "03-03", (13, 14)).await;
    club.book("boris", &club.room, "03-03", (11, 12)).await;

    club.app.admin(&email("root")).await;
    let page = format!("/admin/statement/{}", club.id_of("boris").await.as_str().expect("an id"));
    says(&browser(&club, "root").await.open(&page).await, "Desks + Rooms: 1 day");
}
