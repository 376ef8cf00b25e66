//! Correcting the past: a booking's time, place or person, and passes.

use serde_json::{Value, json};

use crate::api::{
    club::{Club, days, email, hours, local, succeeded, with_overage},
    fixture::{OPERATOR, get, patch, post},
    statements::cells,
};

fn time(date: &str, (from, to): (i64, i64)) -> Value {
    json!({"starts_at": local(date, from), "ends_at": local(date, to)})
}

/// Anna and Boris have 2 room hours each. Yesterday, on 3 March, she had the room from 9 to 17.
async fn with_past_booking() -> (Club, String) {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    for name in ["anna", "boris"] {
        club.plan(name, &[with_overage(hours(2, "room"))]).await;
    }
    let details = json!({"title": "Zyzzyva", "attendees": [{"email": "quokka@example.org"}]});
    let booking = club.meeting("anna", ("03-03", 9, 17), details).await;

    club.go_to("03-04", 9).await;
    (club, booking["id"].as_str().expect("an id").to_owned())
}

#[tokio::test]
async fn staff_correct_the_time_of_a_past_booking_and_its_member_cannot() {
    let (club, booking) = with_past_booking().await;
    assert_eq!(club.try_move("anna", &booking, "03-03", (9, 11)).await.status, 409);
    assert_eq!(club.balances("anna", "03").await, "plan 2/2+6");
    club.emails().await;

    succeeded(club.correct(&booking, time("03-03", (9, 11))).await);
    assert_eq!(club.balances("anna", "03").await, "plan 2/2");
    assert_eq!(club.booking("anna", &booking).await["title"], "Zyzzyva");
    assert_eq!(club.emails().await.len(), 0);

    // The freed time can be given to another visit, which then stands in the way.
    let visit = json!({"user": email("boris"), "record_visit": true});
    succeeded(club.staff_books(&club.room, "03-03", (12, 13), visit).await);
    club.correct(&booking, time("03-03", (9, 13))).await.is_problem(409, "slot_taken");
    assert!(club.correct(&booking, time("03-05", (9, 11))).await.status.is_client_error());
    assert_eq!(club.balances("anna", "03").await, "plan 2/2");
}

#[tokio::test]
async fn a_booking_that_was_somebody_elses_is_charged_to_them_without_its_private_text() {
    let (club, booking) = with_past_booking().await;
    let body = json!({"user": club.id_of("boris").await});
    let path = format!("/api/v1/bookings/{booking}");
    let by_member = club.call("anna", patch(&path).json(&body)).await;
    by_member.is_problem(403, "forbidden");

    succeeded(club.correct(&booking, body).await);
    assert_eq!(club.balances("anna", "03").await, "plan 0/2");
    assert_eq!(club.balances("boris", "03").await, "plan 2/2+6");
    let shown = club.booking("boris", &booking).await.to_string();
    assert!(!shown.contains("Zyzzyva") && !shown.contains("quokka"), "{shown}");
    club.call("anna", get(&path)).await.is_problem(404, "not_found");
}

#[tokio::test]
async fn a_date_of_a_series_that_gets_another_person_leaves_the_series() {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.two_weeks_ahead(json!({})).await;
    let series = club.rolling(json!({"title": "Zyzzyva"})).await;
    club.roll_to("03-04").await;

    let first = series["bookings"][0]["id"].as_str().expect("an id");
    let new = succeeded(club.correct(first, json!({"user": club.id_of("boris").await})).await);
    assert_eq!([&new["series"], &new["title"]], [&json!(null); 2]);
    assert_eq!(club.lines_with("03", "boris").await, ["boris unlimited 1"]);
    assert_eq!(club.booking("anna", first).await["status"], "cancelled");
}

#[tokio::test]
async fn a_date_that_gets_another_person_within_its_slot_does_not_become_a_no_show() {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    let check_in = json!({"opens_minutes_before": 30, "release_minutes_after": 20});
    club.two_weeks_ahead(json!({"check_in": check_in})).await;
    let series = club.rolling(json!({})).await;
    let first = series["bookings"][0]["id"].as_str().expect("an id");

    club.go_to("03-03", 9).await;
    club.app.clock.advance_ms(60_000);
    let end = post(&format!("/api/v1/bookings/{first}/end")).json(&json!({"at_once": true}));
    succeeded(club.call("anna", end).await);
    club.app.clock.advance_ms(60_000);
    let new = succeeded(club.correct(first, json!({"user": club.id_of("boris").await})).await);

    club.go_to("03-03", 12).await;
    let id = new["id"].as_str().expect("an id");
    assert_eq!(club.booking("boris", id).await["no_show"], false);
}

#[tokio::test]
async fn a_correction_in_a_closed_month_names_that_months_plan_and_code() {
    let (club, booking) = with_past_booking().await;
    let mut allowance = with_overage(hours(2, "room"));
    allowance["code"] = "ROOM-LITE".into();
    club.change("plans/anna", json!({"name": "Lite", "allowances": [allowance]})).await;
    club.go_to("04-02", 9).await;
    club.set("anna", json!({"plan": "boris", "plan_from": "2026-04-01"})).await;
    succeeded(club.close("03").await);
    let march =
        [club.file("statement?month=2026-03").await, club.file("charges?month=2026-03").await];

    succeeded(club.correct(&booking, time("03-03", (9, 12))).await);
    let columns = ["item", "plan", "quantity", "code", "corrects"];
    for file in ["statement", "charges"] {
        let columns = Vec::from_iter(
            columns.into_iter().filter(|name| file == "statement" || *name != "plan"),
        );
        let mut april = cells(&club.file(&format!("{file}?month=2026-04")).await, &columns);
        april.retain(|line| line.starts_with("correction"));
        let plan = if file == "statement" { " Lite" } else { "" };
        assert_eq!(april, [format!("correction{plan} -5 ROOM-LITE 2026-03")]);
    }
    assert_eq!(
        [club.file("statement?month=2026-03").await, club.file("charges?month=2026-03").await],
        march
    );
}

#[tokio::test]
async fn a_visit_can_be_recorded_to_the_minute() {
    let (club, _) = with_past_booking().await;
    let body = json!({"user": email("boris"), "record_visit": true, "desk": club.room,
        "starts_at": "2026-03-02T09:10:00+01:00", "ends_at": "2026-03-02T11:40:00+01:00"});
    let visit = succeeded(club.call("desk", post("/api/v1/bookings").json(&body)).await);

    assert_eq!([&visit["starts_at"], &visit["ends_at"]], [&body["starts_at"], &body["ends_at"]]);
    assert_eq!(club.balances("boris", "03").await, "plan 2/2+1");
}

#[tokio::test]
async fn a_day_ticket_that_is_sold_after_the_visit_covers_it() {
    let club = Club::with_front_desk(&["anna"]).await;
    club.plan("anna", &[days(0, "desk")]).await;
    club.go_to("03-04", 18).await;
    for date in ["03-03", "03-04"] {
        let visit = json!({"user": email("anna"), "record_visit": true});
        succeeded(club.staff_books(&club.desk, date, (9, 17), visit).await);
    }

    let mut ticket = days(2, "desk");
    ticket["covers_from"] = "2026-03-04".into();
    club.pass("anna", ticket).await;
    assert_eq!(club.balances("anna", "03").await, "plan 0/0+1, pass 1/2");
}

#[tokio::test]
async fn the_plan_pays_for_the_dates_that_no_ticket_can_in_any_order_of_booking() {
    for dates in [["03-05", "03-21", "03-22"], ["03-22", "03-21", "03-05"]] {
        let club = Club::new(&["anna"]).await;
        club.plan("anna", &[days(1, "desk")]).await;
        for (from, until) in [("2026-03-02", "2026-03-10"), ("2026-03-20", "2026-03-30")] {
            let mut ticket = days(1, "desk");
            ticket["covers_from"] = from.into();
            ticket["expires_on"] = until.into();
            club.pass("anna", ticket).await;
        }

        for date in dates {
            club.book("anna", &club.desk, date, (9, 17)).await;
        }
        assert_eq!(club.balances("anna", "03").await, "plan 1/1, pass 1/1, pass 1/1");
    }
}

#[tokio::test]
async fn a_mistyped_pass_that_was_used_can_be_taken_back() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[days(0, "desk")]).await;
    let wrong = club.pass("anna", days(100, "desk")).await;
    club.book("anna", &club.desk, "03-03", (9, 17)).await;
    club.go_to("03-05", 9).await;

    let id = wrong["id"].as_str().expect("an id");
    let path = format!("/api/v1/admin/users/{}/passes/{id}/take-back", email("anna"));
    assert_eq!(club.app.send(post(&path).token(OPERATOR)).await.status, 204);
    assert_eq!(club.lines("03").await[1..], ["anna plan_allowance 0/0 over 1"]);

    let mut right = days(10, "desk");
    right["covers_from"] = "2026-03-02".into();
    club.pass("anna", right).await;
    assert_eq!(club.balances("anna", "03").await, "plan 0/0, pass 1/10");
}

#[tokio::test]
async fn leaving_early_does_not_evade_the_cancellation_deadline() {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.rules(json!({"cancel_notice_minutes": 180})).await;
    club.plan("anna", &[hours(20, "room")]).await;
    let booking = club.book("anna", &club.room, "03-03", (9, 17)).await;

    club.go_to("03-03", 10).await;
    succeeded(club.call("anna", post(&format!("/api/v1/bookings/{booking}/end"))).await);
    assert_eq!(club.balances("anna", "03").await, "plan 4/20");
    club.book("boris", &club.room, "03-03", (11, 17)).await;
}

#[tokio::test]
async fn times_with_seconds_do_not_shorten_the_charge_of_a_running_slot() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[hours(20, "room")]).await;
    let booking = club.book("anna", &club.room, "03-03", (11, 14)).await;
    let path = format!("/api/v1/bookings/{booking}");
    club.go_to("03-03", 11).await;

    let off_grid = json!({"ends_at": "2026-03-03T11:00:01+01:00"});
    assert_eq!(club.call("anna", patch(&path).json(&off_grid)).await.status, 422);

    let end = post(&format!("{path}/end")).json(&json!({"at_once": true}));
    let ended = succeeded(club.call("anna", end).await);
    let as_shown = json!({"starts_at": ended["starts_at"], "ends_at": ended["ends_at"]});
    assert_eq!(succeeded(club.call("anna", patch(&path).json(&as_shown)).await), ended);
    assert_eq!(club.balances("anna", "03").await, "plan 1/20");
}
