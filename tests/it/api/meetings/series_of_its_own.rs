//! A series apart from its bookings: listing it, and changing its rhythm, weekday and end.

use serde_json::{Value, json};

use super::{
    calendar_of, path, people,
    rolling::days,
    weekly::{club, series_path, starts},
};
use crate::api::{
    club::{Club, local, succeeded},
    fixture::{get, patch, post},
};

async fn listed(club: &Club, name: &str) -> Vec<Value> {
    let page = succeeded(club.call(name, get("/api/v1/bookings/series")).await);
    page["items"].as_array().expect("items").clone()
}

#[tokio::test]
async fn a_series_without_a_booked_date_is_listed_and_changed() {
    let club = club().await;
    club.two_weeks_ahead(json!({})).await;
    let body = json!({
        "desk": club.room, "starts_at": local("03-03", 9), "every": "month", "rolling": true,
        "title": "Board", "attendees": people(&["out1"]),
    });
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);
    club.roll_to("03-05").await;
    assert_eq!((club.active("anna").await.len(), listed(&club, "m1").await.len()), (0, 0));

    succeeded(
        club.change_series(&series, json!({"title": "Council", "start_time": "11:00"})).await,
    );
    let own = listed(&club, "anna").await;
    assert_eq!((&own[0]["id"], &own[0]["title"]), (&series["id"], &json!("Council")));

    club.roll_to("03-25").await;
    assert_eq!(starts(&club.series_now(&series).await)[1], "04-03 11:00");
    succeeded(club.call("anna", post(&series_path(&series, "/cancel"))).await);
    assert_eq!(listed(&club, "anna").await.len(), 0);
}

#[tokio::test]
async fn a_series_changes_its_rhythm_from_a_date_on() {
    for (change, later) in [
        (json!({"interval": 2}), &["03-17", "03-31", "04-14"][..]),
        (json!({"interval": 2, "weekdays": ["thu"]}), &["03-19", "04-02", "04-16"]),
        (json!({"every": "month"}), &["03-17", "04-17"]),
        (json!({"every": "month", "weekdays": ["tue"]}), &["03-17", "04-21"]),
    ] {
        let club = club().await;
        let mut inbox = Vec::new();
        let series = club.weekly("2026-04-21", json!({"attendees": people(&["out1"])})).await;
        club.deliver(&mut inbox).await;

        let mut change = change;
        change["from"] = "2026-03-16".into();
        let changed = succeeded(club.change_series(&series, change.clone()).await);
        assert_eq!(days(&changed), [&["03-03", "03-10"], later].concat(), "{change}");
        club.deliver(&mut inbox).await;
        assert_eq!(calendar_of(&inbox, "out1"), starts(&changed), "{change}");

        let weekly =
            json!({"from": "2026-03-16", "every": "week", "interval": 1, "weekdays": ["tue"]});
        let back = succeeded(club.change_series(&series, weekly).await);
        assert_eq!(starts(&back), starts(&series), "{change}");
    }
}

#[tokio::test]
async fn the_last_booked_date_keeps_its_agenda_on_a_weekday_beyond_the_window() {
    let club = club().await;
    club.two_weeks_ahead(json!({})).await;
    let series = club.rolling(json!({})).await;
    club.roll_to("03-03").await;
    let last = club.series_now(&series).await["bookings"][2].clone();
    let own = json!({"description": "Budget", "attendees": people(&["out1"])});
    succeeded(club.call("anna", patch(&path(&last, "")).json(&own)).await);

    succeeded(club.change_series(&series, json!({"weekdays": ["thu"]})).await);
    club.roll_to("03-12").await;
    let now = club.series_now(&series).await;
    assert_eq!(days(&now), ["03-05", "03-12", "03-19", "03-26"]);
    let moved = &now["bookings"][2];
    assert_eq!((&moved["id"], &moved["description"]), (&last["id"], &json!("Budget")));
    assert_eq!(moved["attendees"].as_array().map(Vec::len), Some(1));
}

#[tokio::test]
async fn a_new_end_refills_a_cancelled_rest_but_no_holiday() {
    for (cancelled, count) in [
        (json!({"from": "2026-03-17"}), 6),
        (json!({"from": "2026-03-17", "until": "2026-03-24"}), 4),
    ] {
        let club = club().await;
        let series = club.weekly("2026-03-24", json!({})).await;
        succeeded(club.call("anna", post(&series_path(&series, "/cancel")).json(&cancelled)).await);

        let longer = succeeded(club.change_series(&series, json!({"until": "2026-04-07"})).await);
        assert_eq!(days(&longer).len(), count, "{cancelled}");
    }
}

#[tokio::test]
async fn a_shorter_series_stays_approved() {
    let club = club().await;
    club.two_weeks_ahead(json!({"approval": true})).await;
    let series = club.rolling(json!({"ends_at": local("03-03", 12)})).await;
    succeeded(club.call("desk", post(&series_path(&series, "/approve"))).await);

    succeeded(club.change_series(&series, json!({"end_time": "11:00"})).await);
    club.roll_to("03-03").await;
    assert_eq!(club.series_now(&series).await["bookings"][2]["approval"], "approved");
}
