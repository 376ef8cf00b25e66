//! The waitlist as the front desk sees and manages it.

use serde_json::json;

use super::browser::Browser;
use crate::api::{
    club::{Club, email, succeeded},
    fixture::get,
};

const TODAY: &str = "/admin/today?space=berlin&date=2026-03-03";
const FORM: &str = "/admin/spaces/berlin/wait";

#[tokio::test]
async fn the_front_desk_sees_adds_and_removes_those_who_wait() {
    let club = Club::with_front_desk(&["anna", "boris", "carl"]).await;
    let taken = club.book("anna", &club.room, "03-03", (9, 12)).await;
    let first = club.wait("boris", &club.room, "03-03", false).await;
    let mut desk = Browser::signed_in_as(&club.app, &email("desk")).await;

    let link = desk.open(TODAY).await.links(FORM).pop().expect("a link");
    let form = desk.open(&link).await.form(FORM).fill("where", &club.room);
    let form = form.fill("starts_at", "09:00").fill("ends_at", "11:00");
    let refused = desk.submit(&form.fill("user", "nobody@example.com")).await;
    assert_eq!(refused.form(FORM).value("ends_at"), "11:00");
    let added = desk.submit(&refused.form(FORM).fill("user", &email("carl"))).await;

    let today = desk.follow(&added).await;
    assert!(today.text.contains("Waitlist · 2"), "{}", today.text);
    let list =
        succeeded(club.call("desk", get("/api/v1/admin/spaces/berlin/waitlist?limit=1")).await);
    assert_eq!((&list["items"][0]["id"], &list["next_cursor"]), (&json!(first), &json!(first)));

    desk.submit(&today.form(&format!("/admin/waitlist/{first}/remove"))).await;
    club.cancel("anna", &taken).await;
    assert_eq!((club.active("boris").await.len(), club.active("carl").await.len()), (0, 1));
}
