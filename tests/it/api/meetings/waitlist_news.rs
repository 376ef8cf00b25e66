//! What the waitlist does when a desk is freed only in part, or together with another.

use serde_json::json;

use super::{to, weekly::club};
use crate::api::{
    club::{email, local, succeeded},
    fixture::post,
};

#[tokio::test]
async fn a_member_hears_once_of_a_room_that_is_free_for_most_of_their_time() {
    let club = club().await;
    let morning = club.book("m1", &club.room, "03-03", (9, 10)).await;
    let noon = club.book("m1", &club.room, "03-03", (10, 11)).await;
    club.book("m2", &club.room, "03-03", (11, 13)).await;
    club.wait("anna", &club.room, "03-03", false).await;
    club.emails().await;

    club.cancel("m1", &morning).await;
    assert_eq!(to(&club.emails().await, "anna").len(), 0, "a third is not most");

    club.cancel("m1", &noon).await;
    let sent = club.emails().await;
    let told = to(&sent, "anna");
    assert!(told[0].subject.starts_with("Free for most of your time"), "{}", told[0].subject);
    assert!(told[0].text.contains("09:00–11:00"), "{}", told[0].text);

    let again = club.book("m1", &club.room, "03-03", (9, 10)).await;
    club.cancel("m1", &again).await;
    assert_eq!(to(&club.emails().await, "anna").len(), 0);
}

#[tokio::test]
async fn a_room_with_approval_becomes_a_request_when_a_plain_one_is_freed_with_it() {
    let club = club().await;
    let space = club
        .edit_space(|space| {
            let desks = space["halls"][0]["desks"].as_array_mut().expect("desks");
            let mut guarded = desks.iter().find(|desk| desk["label"] == "R").expect("R").clone();
            guarded.as_object_mut().expect("a desk").remove("id");
            guarded["label"] = "G".into();
            guarded["approval"] = true.into();
            guarded["y"] = 0.into();
            guarded["x"] = 0.into();
            desks.push(guarded);
        })
        .await;
    let desks = space["halls"][0]["desks"].as_array().expect("desks");
    let guarded = desks.iter().find(|desk| desk["label"] == "G").expect("G")["id"].clone();
    let guarded = guarded.as_str().expect("an id");

    let seats = json!([{"desk": club.room}, {"desk": guarded, "email": email("m2")}]);
    let group =
        json!({"starts_at": local("03-03", 9), "ends_at": local("03-03", 12), "seats": seats});
    let group = succeeded(club.call("m1", post("/api/v1/bookings/group").json(&group)).await);
    club.wait("anna", guarded, "03-03", false).await;

    let cancel = format!("/api/v1/bookings/groups/{}/cancel", group["id"].as_str().expect("an id"));
    succeeded(club.call("m1", post(&cancel)).await);
    assert_eq!(club.active("anna").await[0]["approval"], "pending");
}
