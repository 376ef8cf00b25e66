//! A booking's page shows its usual actions, and folds the others away.

use serde_json::json;

use crate::{
    api::{
        club::{Club, local, succeeded},
        fixture::post,
    },
    pages::calendar::browser,
};

#[tokio::test]
async fn a_date_of_a_weekly_meeting_has_two_actions_and_the_rest_under_more() {
    let club = Club::new(&["anna"]).await;
    club.rules(json!({"guests_per_member": 1})).await;
    let body = json!({
        "desk": club.room, "starts_at": local("03-03", 9), "every": "week", "until": "2026-03-17",
    });
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);
    let id = series["bookings"][0]["id"].as_str().expect("an id");

    let page = browser(&club, "anna").await.open(&format!("/bookings/{id}")).await.text;

    let (_, actions) = page.split_once("<div class=\"actions\">").expect("the actions");
    let (shown, rest) = actions.split_once("<details id=\"booking-more\">").expect("More");
    assert_eq!(shown.matches("<a ").count() + shown.matches("<button").count(), 2, "{shown}");
    assert!(shown.contains("/edit\">Change booking<"), "{shown}");
    let (folded, _) = rest.split_once("</details>").expect("its end");
    for action in ["Add to calendar", "Subscribe to", "Book for a guest", "action=\"/series/"] {
        assert!(folded.contains(action), "{action}: {folded}");
        assert_eq!(page.matches(action).count(), 1, "{action}");
    }
}
