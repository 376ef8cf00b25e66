//! One account cannot hold up or fill the cluster.

mod budget;
mod turns;

use mesto_service::shared::Limits;
use serde_json::{Value, json};

use super::{
    club::{Club, email, local},
    fixture::{Call, Fixture, Response, post},
    memberships::berlin,
};

fn with_budget(writes_per_account: u32) -> Limits {
    Limits { writes_per_account, ..Limits::default() }
}

async fn club(app: Fixture) -> Club {
    let (desk, room) = berlin(&app).await;
    for name in ["anna", "boris"] {
        app.register(&email(name)).await;
    }

    let club = Club { app, desk, room };
    club.edit_space(|space| space["closures"] = json!([])).await;
    club
}

/// A daily series in the room, from 3 March.
fn series(club: &Club, hour: i64, dates: usize, mut details: Value) -> Call {
    details["desk"] = club.room.clone().into();
    details["starts_at"] = local("03-03", hour).into();
    details["rrule"] = format!("FREQ=DAILY;COUNT={dates}").into();
    post("/api/v1/bookings/series").json(&details)
}

/// A booking of the room on 3 March.
fn single(club: &Club, hour: i64, mut details: Value) -> Call {
    details["desk"] = club.room.clone().into();
    details["starts_at"] = local("03-03", hour).into();
    post("/api/v1/bookings").json(&details)
}

fn plain(club: &Club, hour: i64) -> Call {
    single(club, hour, json!({}))
}

/// The path of what a call has made.
#[track_caller]
fn created(response: &Response) -> String {
    assert_eq!(response.status, 201, "{response:?}");
    response.header("location").to_owned()
}

/// Checks that a call was refused for this limit, and returns the seconds to wait.
#[track_caller]
fn limited(response: &Response, limit: &str) -> u64 {
    response.is_problem(429, "too_many_attempts");
    assert_eq!(response.body["account_limit"], limit);
    assert_eq!(response.body["outcome"], "not_applied");
    response.header("retry-after").parse().expect("seconds")
}
