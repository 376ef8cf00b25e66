//! Changing a series, cancelling a range of it, and monthly series.

use serde_json::{Value, json};

use crate::api::{
    club::{Club, hours, local, succeeded},
    fixture::{get, patch, post},
};

/// Books the room from 9 to 10 on the Mondays from 16 March to 6 April, across a clock change. Returns the series' path.
async fn weekly(club: &Club) -> String {
    let body = json!({"desk": club.room, "starts_at": local("03-16", 9), "every": "week", "until": "2026-04-06"});
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);
    format!("/api/v1/bookings/series/{}", series["id"].as_str().expect("an id"))
}

/// Each booking that is not cancelled, as `03-16 09-10 R`.
fn times(series: &Value) -> Vec<String> {
    let bookings = series["bookings"].as_array().expect("bookings").iter();
    let show = |it: &Value| {
        let [starts, ends, label] =
            ["starts_at", "ends_at", "desk_label"].map(|name| it[name].as_str().expect("a text"));
        format!("{} {}-{} {label}", &starts[5..10], &starts[11..13], &ends[11..13])
    };
    bookings.filter(|it| it["status"] != "cancelled").map(show).collect()
}

#[tokio::test]
async fn a_series_changes_from_a_date_on_and_keeps_its_local_time() {
    let club = Club::new(&["anna", "boris"]).await;
    let path = weekly(&club).await;
    let change = json!({"from": "2026-03-23", "start_time": "14:00", "title": "Stand-up"});
    club.call("boris", patch(&path).json(&change)).await.is_problem(404, "not_found");
    let series = succeeded(club.call("anna", patch(&path).json(&change)).await);
    assert_eq!(
        times(&series),
        ["03-16 09-10 R", "03-23 14-15 R", "03-30 14-15 R", "04-06 14-15 R"]
    );
    assert_eq!(
        [&series["bookings"][0]["title"], &series["bookings"][3]["title"]],
        [&Value::Null, &json!("Stand-up")]
    );

    club.go_to("03-17", 0).await;
    let change = json!({"desk": club.desk, "end_time": "24:00"});
    let series = succeeded(club.call("anna", patch(&path).json(&change)).await);
    assert_eq!(
        times(&series),
        ["03-16 09-10 R", "03-23 14-00 D", "03-30 14-00 D", "04-06 14-00 D"]
    );
}

#[tokio::test]
async fn one_conflict_leaves_the_whole_series_as_it_was() {
    let club = Club::new(&["anna", "boris"]).await;
    club.plan("anna", &[hours(5, "room")]).await;
    let path = weekly(&club).await;
    let before = succeeded(club.call("anna", get(&path)).await);
    club.book("boris", &club.room, "04-06", (10, 11)).await;
    let refused =
        club.call("anna", patch(&path).json(&json!({"end_time": "11:00", "title": "Long"}))).await;
    refused.is_problem(409, "conflicts");
    let conflicts = refused.body["conflicts"].as_array().expect("conflicts");
    let found =
        Vec::from_iter(conflicts.iter().map(|it| format!("{} {}", it["occurrence"], it["code"])));
    // The first two dates use up March's hours.
    assert_eq!(found, ["2 \"quota_exceeded\"", "3 \"slot_taken\""]);
    assert_eq!(succeeded(club.call("anna", get(&path)).await), before);
    assert_eq!(club.balances("anna", "03").await, "plan 3/5");
}

#[tokio::test]
async fn bad_changes_name_their_field() {
    let club = Club::new(&["anna"]).await;
    let path = weekly(&club).await;
    for (call, pointer) in [
        (patch(&path).json(&json!({"from": "2026-03-23"})), ""),
        (patch(&path).json(&json!({"start_time": "9am"})), "/start_time"),
        (patch(&path).json(&json!({"end_time": "08:00"})), "/end_time"),
        (patch(&path).json(&json!({"from": "2026-05-01", "title": "Late"})), "/from"),
        (
            post(&format!("{path}/cancel"))
                .json(&json!({"from": "2026-03-23", "until": "2026-03-22"})),
            "/until",
        ),
    ] {
        let refused = club.call("anna", call).await;
        refused.is_problem(422, "invalid_fields");
        assert_eq!(refused.body["errors"][0]["pointer"], pointer);
    }
}

#[tokio::test]
async fn a_holiday_cancels_its_first_and_last_date() {
    let club = Club::new(&["anna"]).await;
    let path = weekly(&club).await;
    let holiday =
        post(&format!("{path}/cancel")).json(&json!({"from": "2026-03-23", "until": "2026-03-30"}));
    assert_eq!(
        times(&succeeded(club.call("anna", holiday).await)),
        ["03-16 09-10 R", "04-06 09-10 R"]
    );
}

#[tokio::test]
async fn a_monthly_series_repeats_a_date_or_a_weekday() {
    let club = Club::new(&["anna"]).await;
    for (hour, weekdays, rule, dates) in [
        (9, Value::Null, "BYMONTHDAY=31", ["03-31", "05-31"].as_slice()),
        (11, json!(["tue"]), "BYDAY=-1TU", &["03-31", "04-28", "05-26"]),
    ] {
        let body = json!({"desk": club.room, "starts_at": local("03-31", hour), "every": "month", "weekdays": weekdays, "until": "2026-06-15"});
        let series =
            succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);
        assert!(
            series["rrule"]
                .as_str()
                .is_some_and(|it| it.starts_with(&format!("FREQ=MONTHLY;{rule};"))),
            "{series}"
        );
        assert_eq!(Vec::from_iter(times(&series).iter().map(|it| it[..5].to_owned())), dates);
    }
}

#[tokio::test]
async fn an_overnight_series_that_moves_to_the_morning_ends_on_the_same_day() {
    let club = Club::new(&["anna"]).await;
    let path = weekly(&club).await;
    let mut series = Value::Null;
    for change in [
        json!({"end_time": "13:00"}),
        json!({"start_time": "22:00"}),
        json!({"start_time": "09:00", "end_time": "11:00"}),
    ] {
        series = succeeded(club.call("anna", patch(&path).json(&change)).await);
    }
    assert_eq!(series["bookings"][0]["ends_at"], "2026-03-16T11:00:00+01:00");
}

#[tokio::test]
async fn the_page_says_when_a_holiday_has_no_date() {
    let club = Club::new(&["anna"]).await;
    let page = weekly(&club).await.replace("/api/v1/bookings", "");
    let mut anna =
        crate::pages::browser::Browser::signed_in_as(&club.app, "anna@example.com").await;
    for (until, status) in [("2026-03-22", 422), ("2026-03-23", 303)] {
        let form = anna.open(&page).await.form_with(&format!("{page}/cancel"), "until");
        let response = anna.submit(&form.fill("from", "2026-03-17").fill("until", until)).await;
        assert_eq!(response.status, status);
        assert_eq!(response.text.contains("no date on these days"), status == 422);
    }
}
