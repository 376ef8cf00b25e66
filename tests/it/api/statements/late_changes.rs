//! Changes that come days after the time that they concern.

use serde_json::{Value, json};

use crate::api::{
    club::{Club, days, email, hours, succeeded, with_overage},
    fixture::{OPERATOR, Response, delete, get, post},
    imports,
};

impl Club {
    async fn remove_waiver(&self, booking: &str) {
        let call = delete(&format!("/api/v1/bookings/{booking}/waive"));
        self.app.succeeds(call.token(OPERATOR)).await;
    }

    async fn visit(&self, place: &str, date: &str, hours: (i64, i64)) -> Response {
        let body = json!({"user": email("anna"), "record_visit": true});
        self.staff_books(place, date, hours, body).await
    }
}

fn assert_refused(response: &Response, why: &str) {
    assert_eq!(response.status, 422, "{}", response.text);
    assert!(response.text.contains(why), "{}", response.text);
}

/// Anna's team pays for her 4 room hours on 4 March, and she leaves it on the 10th.
async fn with_leaver() -> (Club, String) {
    let club = Club::with_front_desk(&["anna"]).await;
    club.team(&["anna"], &[with_overage(hours(5, "room"))]).await;
    let booking = club.book("anna", &club.room, "03-04", (9, 13)).await;
    club.go_to("03-10", 9).await;
    club.set("anna", json!({"team": null})).await;
    (club, booking)
}

#[tokio::test]
async fn a_team_pays_for_a_leavers_time_that_is_added_afterwards() {
    let (club, booking) = with_leaver().await;
    club.waive(&booking).await;
    club.go_to("03-20", 9).await;
    club.remove_waiver(&booking).await;
    succeeded(club.visit(&club.room, "03-09", (9, 11)).await);
    club.import("anna", "R", &["03-05"]).await;
    succeeded(club.visit(&club.room, "03-11", (9, 12)).await);
    assert_eq!(club.lines("03").await[1..], ["Acme team_allowance 5/5 over 3", "anna unlimited 3"]);
}

#[tokio::test]
async fn a_wrong_team_that_is_corrected_leaves_an_earlier_membership_alone() {
    let (club, _) = with_leaver().await;
    let beta = json!({"name": "Beta", "allowances": [hours(9, "room")]});
    succeeded(club.admin_post("teams", &beta).await);
    club.go_to("03-20", 9).await;
    for team in ["Acme", "Beta"] {
        club.set("anna", json!({"team": team})).await;
    }
    assert_eq!(
        club.lines_with("03", "allowance").await,
        ["Acme team_allowance 4/5", "Beta team_allowance 0/9"]
    );
}

#[tokio::test]
async fn a_waiver_that_is_removed_spends_no_later_pass() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[days(0, "desk")]).await;
    club.pass("anna", days(10, "desk")).await;
    let booking = club.book("anna", &club.desk, "03-05", (9, 10)).await;
    club.go_to("03-08", 9).await;
    let mut later = days(1, "desk");
    later["expires_on"] = "2026-03-20".into();
    club.pass("anna", later).await;
    let before = club.lines("03").await;
    club.waive(&booking).await;
    club.go_to("03-10", 9).await;
    club.remove_waiver(&booking).await;
    assert_eq!(club.lines("03").await, before);
}

#[tokio::test]
async fn an_undone_waiver_returns_to_a_removed_pass_unless_that_was_refunded() {
    for is_removed_first in [true, false] {
        let club = Club::new(&["anna"]).await;
        club.plan("anna", &[with_overage(hours(0, "room"))]).await;
        club.pass("anna", hours(4, "room")).await;
        let booking = club.book("anna", &club.room, "03-05", (9, 11)).await;
        let remove_pass = async || {
            let path = "/api/v1/admin/users/anna@example.com/passes";
            let passes = club.app.succeeds(get(path).token(OPERATOR)).await;
            let id = passes["items"][0]["id"].as_str().expect("a pass");
            let call = delete(&format!("{path}/{id}"));
            club.app.succeeds(call.token(OPERATOR)).await;
        };
        if is_removed_first {
            remove_pass().await;
        }
        let before = club.lines("03").await;
        club.waive(&booking).await;
        if !is_removed_first {
            remove_pass().await;
        }
        club.remove_waiver(&booking).await;
        let after = club.lines("03").await;
        if is_removed_first {
            assert_eq!(after, before);
        } else {
            assert_eq!(after[1..], ["anna plan_allowance 0/0 over 2"]);
        }
    }
}

#[tokio::test]
async fn a_visit_is_refused_where_it_would_be_invoiced_wrongly() {
    let club = Club::with_front_desk(&["anna"]).await;
    club.plan("anna", &[with_overage(days(1, "desk"))]).await;
    let booking = club.book("anna", &club.desk, "03-04", (9, 10)).await;
    assert_refused(&club.visit(&club.desk, "02-26", (9, 10)).await, "no account");
    club.change("settings", json!({"anonymize_after_days": 32})).await;
    club.go_to("04-10", 9).await;
    assert_refused(&club.visit(&club.desk, "03-04", (14, 15)).await, "anonymous");
    let waiver =
        post(&format!("/api/v1/bookings/{booking}/waive")).json(&json!({"reason": "Noise"}));
    assert_refused(&club.call("desk", waiver).await, "anonymous");
    club.go_to("12-10", 9).await;
    assert_refused(&club.visit(&club.desk, "04-09", (9, 10)).await, "check the year");
}

#[tokio::test]
async fn an_import_does_not_charge_a_date_of_an_anonymous_month_again() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[with_overage(days(1, "desk"))]).await;
    club.book("anna", &club.desk, "03-04", (9, 10)).await;
    club.change("settings", json!({"anonymize_after_days": 32})).await;
    club.go_to("04-10", 9).await;
    let file = "email,desk,start,end\n\
        anna@example.com,D,2026-03-04 14:00,2026-03-04 15:00\n\
        anna@example.com,R,2026-03-04 14:00,2026-03-04 15:00\n";
    let report = imports::send(&club.app, OPERATOR, "bookings", file.as_bytes()).await;
    assert!(report.text.contains("anonymous_month"), "{}", report.text);
    assert_eq!(club.lines("03").await[1..], ["anna plan_allowance 1/1", "anna unlimited 1"]);
}

#[tokio::test]
async fn a_new_time_zone_leaves_past_bookings_in_their_month() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[with_overage(hours(1, "room"))]).await;
    club.book("anna", &club.room, "03-31", (16, 18)).await;
    club.go_to("04-05", 9).await;
    succeeded(club.close("03").await);
    let before = [club.lines("03").await, club.lines("04").await];
    club.change("spaces/berlin", json!({"time_zone": "Pacific/Auckland"})).await;
    assert_eq!([club.lines("03").await, club.lines("04").await], before);
}

#[tokio::test]
async fn an_erased_members_correction_keeps_its_name_and_its_reason_for_a_time() {
    let club = Club::with_front_desk(&["anna"]).await;
    club.plan("anna", &[with_overage(hours(0, "room"))]).await;
    let booking = club.book("anna", &club.room, "03-04", (9, 11)).await;
    club.go_to("03-20", 9).await;
    club.erase("anna").await;
    club.go_to("05-02", 9).await;
    succeeded(club.close("04").await);
    assert_eq!(club.waive(&booking).await["waiver_reason"], "The projector was broken");
    for (date, name) in [("06-20", "anna"), ("08-02", "?")] {
        club.go_to(date, 9).await;
        let lines = club.lines("05").await;
        assert!(lines[0].starts_with(&format!("{name} correction")), "{lines:?}");
    }
    let shown = club.booking("desk", &booking).await;
    assert_eq!((&shown["waived"], &shown["waiver_reason"]), (&json!(true), &Value::Null));
}

#[tokio::test]
async fn an_assigned_desk_counts_once_a_month_and_not_while_it_is_archived() {
    let club = Club::new(&["anna"]).await;
    // A desk with a past is archived, and not deleted.
    club.import("anna", "D", &["02-09"]).await;
    let path = format!("desks/{}", club.desk);
    for (date, owner) in [("03-03", Some("anna")), ("04-04", None), ("04-10", Some("anna"))] {
        club.go_to(date, 9).await;
        club.change(&path, json!({"assigned_to": owner.map(email)})).await;
    }
    // It is still 30 April in UTC.
    club.go_to("05-01", 1).await;
    club.app.succeeds(delete(&format!("/api/v1/admin/{path}")).token(OPERATOR)).await;
    club.go_to("07-05", 9).await;
    succeeded(club.admin_post(&format!("{path}/restore"), &json!({})).await);
    let mut lines = Vec::new();
    for month in ["04", "05", "06", "07"] {
        lines.extend(club.lines(month).await);
    }
    assert_eq!(
        lines,
        [
            "anna assigned_desk 0 ..04-04 D",
            "anna assigned_desk 1 04-10.. D",
            "anna assigned_desk 1 ..05-01 D",
            "anna assigned_desk 1 07-05.. D",
        ]
    );
}

#[tokio::test]
async fn the_usage_of_a_past_month_has_that_months_plan() {
    let club = Club::new(&["anna", "boris"]).await;
    club.plan("anna", &[]).await;
    club.plan("boris", &[]).await;
    club.book("anna", &club.desk, "03-04", (9, 10)).await;
    club.go_to("04-10", 9).await;
    club.set("anna", json!({"plan": "boris"})).await;
    assert_eq!(club.read("usage?month=2026-03").await["members"][0]["plan"], "anna");
}

#[tokio::test]
async fn an_erased_members_month_keeps_its_terms_through_a_waiver() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[with_overage(hours(2, "room"))]).await;
    let booking = club.book("anna", &club.room, "03-04", (9, 11)).await;
    club.go_to("03-20", 9).await;
    club.erase("anna").await;
    let smaller = json!({"allowances": [with_overage(hours(0, "room"))]});
    club.change("plans/anna", smaller).await;
    club.waive(&booking).await;
    club.remove_waiver(&booking).await;
    let lines = club.lines_with("03", "allowance").await;
    assert_eq!(lines, ["anna plan_allowance 2/2"]);
}
