//! Putting things right: waivers, recorded visits, and bookings beyond a hard limit.

use serde_json::{Value, json};

use crate::api::{
    club::{Club, days, email, hours, local, succeeded, with_overage},
    fixture::{OPERATOR, delete, get, post},
};

async fn audited(club: &Club, kind: &str) -> usize {
    club.read(&format!("audit?kind={kind}")).await["items"].as_array().expect("items").len()
}

/// Lets a booking that began at this hour be released.
pub(super) async fn be_late(club: &Club, date: &str, hour: i64) {
    let starts: jiff::Timestamp = local(date, hour).parse().expect("a time");
    club.app.clock.set_ms(starts.as_millisecond().unsigned_abs() + 600_000);
    club.app.service.fire_due_timers().await;
}

#[tokio::test]
async fn a_waiver_needs_staff_and_a_reason_and_frees_only_the_time_that_it_was_for() {
    let club = Club::with_front_desk(&["anna"]).await;
    club.plan("anna", &[with_overage(hours(2, "room"))]).await;
    let booking = club.book("anna", &club.room, "03-09", (9, 12)).await;
    let path = format!("/api/v1/bookings/{booking}/waive");
    let waive = |body: Value| post(&path).json(&body);
    club.call("anna", waive(json!({"reason": "Please"}))).await.is_problem(403, "forbidden");
    for body in [json!({}), json!({"reason": ""}), json!({"reason": "  "}), json!({"reason": null})]
    {
        assert_eq!(club.call("desk", waive(body)).await.status, 422);
    }
    assert_eq!(club.balances("anna", "03").await, "plan 2/2+1");
    for reason in ["Noise", "Again"] {
        let waived = succeeded(club.call("desk", waive(json!({"reason": reason}))).await);
        assert_eq!((&waived["waived"], &waived["status"]), (&json!(true), &json!("active")));
    }
    assert_eq!(club.booking("anna", &booking).await["waiver_reason"], "Noise");
    assert_eq!(club.balances("anna", "03").await, "plan 0/2");
    succeeded(club.try_move("anna", &booking, "03-10", (9, 13)).await);
    assert_eq!(club.balances("anna", "03").await, "plan 1/2");
    assert_eq!(club.app.succeeds(delete(&path).token(OPERATOR)).await["waived"], false);
    assert_eq!(club.balances("anna", "03").await, "plan 2/2+2");
    assert_eq!([audited(&club, "waived").await, audited(&club, "waiver_removed").await], [1, 1]);
    club.cancel("anna", &booking).await;
    club.call("desk", waive(json!({"reason": "Late"}))).await.is_problem(409, "booking_cancelled");
}

#[tokio::test]
async fn a_latecomer_pays_once_even_at_a_hard_limit_and_a_no_show_can_be_waived() {
    let club = Club::new(&["anna"]).await;
    let check_in = json!({"opens_minutes_before": 10, "release_minutes_after": 10});
    club.rules(json!({"charge_no_shows": true, "book_running_slot": true, "check_in": check_in}))
        .await;
    club.plan("anna", &[hours(3, "room")]).await;
    let no_show = club.book("anna", &club.room, "03-02", (9, 12)).await;
    be_late(&club, "03-02", 9).await;
    let again = club.book("anna", &club.room, "03-02", (9, 12)).await;
    assert_eq!(club.balances("anna", "03").await, "plan 3/3");
    succeeded(club.try_move("anna", &again, "03-02", (9, 10)).await);
    assert_eq!(club.balances("anna", "03").await, "plan 3/3");
    club.waive(&no_show).await;
    assert_eq!(club.lines_with("03", "allowance").await, ["anna plan_allowance 1/3"]);
}

#[tokio::test]
async fn staff_book_beyond_a_hard_limit_and_record_a_visit() {
    let club = Club::with_front_desk(&["anna"]).await;
    club.plan("anna", &[hours(1, "room"), days(0, "desk")]).await;
    let for_anna = |flag: &str| json!({"user": email("anna"), flag: true});
    let plain = json!({"user": email("anna"), "allow_overage": false});
    club.staff_books(&club.room, "03-09", (9, 12), plain).await.is_problem(409, "quota_exceeded");
    for flag in ["allow_overage", "record_visit"] {
        let own = json!({"desk": club.room, "starts_at": local("03-01", 9), flag: true});
        club.call("anna", post("/api/v1/bookings").json(&own)).await.is_problem(403, "forbidden");
    }
    succeeded(club.staff_books(&club.room, "03-09", (9, 12), for_anna("allow_overage")).await);
    assert_eq!(club.balances("anna", "03").await, "plan 1/1+2, plan 0/0");
    club.is_refused("anna", &club.room, "03-10", (9, 10)).await;

    let visit = |date| club.staff_books(&club.desk, date, (9, 17), for_anna("record_visit"));
    visit("03-11").await.is_problem(422, "invalid_fields");
    club.go_to("04-02", 12).await;
    succeeded(club.close("03").await);
    club.pass("anna", days(1, "desk")).await;
    for date in ["03-11", "03-12"] {
        assert_eq!(succeeded(visit(date).await)["status"], "past");
    }
    visit("03-12").await.is_problem(409, "slot_taken");
    assert!(succeeded(visit("04-02").await)["checked_in_at"].is_string());
    assert_eq!(
        club.lines_with("04", "correction").await,
        ["anna correction 0 over 1 plan_allowance 03", "anna correction 1 pass_used 03"]
    );
    assert_eq!(
        [audited(&club, "overage_allowed").await, audited(&club, "visit_recorded").await],
        [1, 3]
    );
    let past = succeeded(club.call("anna", get("/api/v1/bookings?status=past")).await);
    assert_eq!(past["items"].as_array().map(Vec::len), Some(3));
}
