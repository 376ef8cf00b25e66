//! The limits on an account's rolling series.

use serde_json::{Value, json};

use super::{path, weekly::series_path};
use crate::api::{
    club::{Club, local, succeeded},
    fixture::{Response, post},
};

async fn club_in(format: u32) -> Club {
    let club = Club::in_format(format, &["anna"]).await;
    let rules = json!({"days_ahead": 6, "open_bookings_per_user": 200});
    club.change("spaces/berlin", json!({"rules": rules, "closures": []})).await;
    club
}

/// A weekly series, so many hours after the start of 3 March. Only its first date is booked.
async fn roll_at(club: &Club, hour: i64) -> Response {
    let starts_at = local("03-03", hour);
    let body = json!({"desk": club.room, "starts_at": starts_at, "every": "week", "rolling": true});
    club.call("anna", post("/api/v1/bookings/series").json(&body)).await
}

/// A series at nine whose booked date is cancelled, which makes room for another.
async fn stack(club: &Club) -> Value {
    let series = succeeded(roll_at(club, 9).await);
    succeeded(club.call("anna", post(&path(&series["bookings"][0], "/cancel"))).await);
    series
}

#[track_caller]
fn assert_full(response: &Response, limit: &str) {
    response.is_problem(409, "full");
    assert_eq!(response.body["limit"], limit);
}

#[tokio::test]
async fn a_third_series_cannot_be_made_moved_or_restored_onto_one_slot() {
    let club = club_in(11).await;
    let first = stack(&club).await;
    stack(&club).await;
    assert_full(&roll_at(&club, 9).await, "stacked_series");

    let later = succeeded(roll_at(&club, 10).await);
    let to_nine = json!({"from": "2026-04-01", "start_time": "09:00", "skip_conflicts": true});
    assert_full(&club.change_series(&later, to_nine.clone()).await, "stacked_series");

    succeeded(club.call("anna", post(&series_path(&first, "/cancel"))).await);
    succeeded(club.change_series(&later, to_nine).await);
    assert_full(&club.call("anna", post(&series_path(&first, "/restore"))).await, "stacked_series");
}

#[tokio::test]
async fn series_that_format_10_has_stacked_can_be_edited_and_count() {
    let club = club_in(10).await;
    let stacked = [stack(&club).await, stack(&club).await, stack(&club).await];

    club.app.replica.set_format(11);
    for series in &stacked {
        succeeded(club.change_series(series, json!({"from": "2026-04-01", "title": "New"})).await);
    }
    assert_full(&roll_at(&club, 9).await, "stacked_series");
}

#[tokio::test]
async fn an_account_has_a_hundred_rolling_series() {
    let club = club_in(11).await;
    let first = succeeded(roll_at(&club, 0).await);
    for hour in 1..100 {
        succeeded(roll_at(&club, hour).await);
    }
    assert_full(&roll_at(&club, 100).await, "rolling_series");

    succeeded(club.call("anna", post(&series_path(&first, "/cancel"))).await);
    succeeded(roll_at(&club, 100).await);
}
