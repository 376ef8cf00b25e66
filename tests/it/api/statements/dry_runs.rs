//! The bookings and warnings of a review. The laws compare its lines with the statement.

use serde_json::{Value, json};

use super::leaving::with_member;
use crate::api::club::{Club, email, hours, succeeded, with_overage};

fn column(review: &Value, list: &str, field: &str) -> Value {
    review[list].as_array().expect("a list").iter().map(|item| item[field].clone()).collect()
}

async fn review_anna(club: &Club, body: Value) -> Value {
    club.change(&format!("users/{}?dry_run=true", email("anna")), body).await
}

async fn review_end(club: &Club, body: Value) -> Value {
    let path = format!("users/{}/membership/end?dry_run=true", email("anna"));
    succeeded(club.admin_post(&path, &body).await)
}

#[tokio::test]
async fn an_end_lists_its_bookings_series_and_desks_and_stores_nothing() {
    let (club, series) = with_member().await;
    let state = club.app.replica.digest();

    for (cancels, effect) in [(true, "cancelled"), (false, "uncovered")] {
        let review =
            review_end(&club, json!({"until": "2026-03-31", "cancel_bookings": cancels})).await;
        assert_eq!(column(&review, "months", "month"), json!(["2026-03", "2026-04", "2026-05"]));
        assert_eq!(column(&review, "bookings", "effect"), json!([effect, effect]));
        assert_eq!(column(&review, "series", "id"), json!([series["id"]]));
        assert_eq!(column(&review, "series", "ends"), json!([true]));
        assert_eq!(
            review["desks"][0]["after"],
            json!([{"from": "2026-03-02", "until": "2026-03-31"}])
        );
    }
    assert_eq!(club.app.replica.digest(), state);
}

#[tokio::test]
async fn a_later_last_day_lists_the_bookings_that_come_back() {
    let (club, _) = with_member().await;
    succeeded(club.end("anna", "03-31", true).await);

    let review = review_end(&club, json!({"until": "2026-04-03", "cancel_bookings": true})).await;
    assert_eq!(column(&review, "bookings", "effect"), json!(["restored"]));
}

#[tokio::test]
async fn an_end_in_the_past_shows_the_hours_that_become_free() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[with_overage(hours(0, "room"))]).await;
    let booking = club.book("anna", &club.room, "04-02", (9, 15)).await;
    club.go_to("04-04", 9).await;

    let review = review_end(&club, json!({"until": "2026-03-31", "cancel_bookings": true})).await;
    assert_eq!(column(&review, "bookings", "id"), json!([booking]));
    assert_eq!(column(&review["months"][1], "before", "quantity"), json!([1, 6]));
    assert_eq!(column(&review["months"][1], "after", "quantity"), json!([0]));
}

#[tokio::test]
async fn days_without_limits_and_forbidden_overage_are_warnings() {
    let club = Club::new(&["anna"]).await;
    club.add_plan("Lite", &[hours(1, "room")]).await;
    club.book("anna", &club.room, "04-02", (9, 15)).await;
    let change = json!({"plan": "Lite", "plan_from": "2026-04-01"});

    let review = review_anna(&club, change.clone()).await;
    assert_eq!(column(&review, "warnings", "code"), json!(["unlimited", "over_limit"]));
    assert_eq!(
        review["warnings"][0]["dates"],
        json!({"from": "2026-03-02", "until": "2026-03-31"})
    );

    club.change("settings", json!({"default_plan": "Lite"})).await;
    assert_eq!(review_anna(&club, change).await["warnings"], json!([]));
}

#[tokio::test]
async fn a_new_owner_leaves_other_peoples_bookings_without_cover() {
    let club = Club::new(&["anna", "boris"]).await;
    club.book("boris", &club.desk, "03-05", (9, 15)).await;
    let later = club.book("boris", &club.desk, "03-12", (9, 15)).await;

    let body = json!({"assigned_to": email("anna"), "assigned_from": "2026-03-10"});
    let review = club.change(&format!("desks/{}?dry_run=true", club.desk), body).await;
    assert_eq!(column(&review, "bookings", "id"), json!([later]));
}

#[tokio::test]
async fn a_misspelt_parameter_saves_nothing() {
    let (club, _) = with_member().await;
    let state = club.app.replica.digest();

    for query in
        ["dryrun=true", "dry_run=1", "dry_run", "dry_run=true&dry_run=false", "consistency=local"]
    {
        let path = format!("users/{}?{query}", email("anna"));
        assert_eq!(club.admin_patch(&path, &json!({"plan": null})).await.status, 400, "{query}");
    }
    assert_eq!(club.app.replica.digest(), state);
}
