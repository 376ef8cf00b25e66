//! The review in the dry run of an import.

use std::fmt::Write as _;

use mesto_service::use_cases::imports::MAX_REVIEWED_ROWS;
use serde_json::{Value, json};

use super::member_dates::with_plans;
use super::{counts, send};
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{Fixture, OPERATOR};

/// The first month of a dry run's review.
async fn first_change(club: &Club, what: &str, file: &str) -> Value {
    let before = club.app.state();
    let path = format!("{what}?dry_run=true");
    let mut report = succeeded(send(&club.app, OPERATOR, &path, file.as_bytes()).await);
    assert_eq!(club.app.state(), before);
    report["review"]["months"][0].take()
}

#[tokio::test]
async fn a_past_month_that_an_import_would_change_is_shown_first() {
    let club = with_plans(&["anna"]).await;
    club.set("anna", json!({"plan": "Lite"})).await;
    club.go_to("04-05", 9).await;
    club.set("anna", json!({"plan": "Flex", "plan_from": "2026-04-01"})).await;

    let file = "Email,Plan,Contract start,Customer number\nanna@example.com,Flex,2026-03-01,17\n";
    let shown = first_change(&club, "members", file).await;
    assert_eq!(shown["month"], "2026-03");
    assert_eq!([&shown["before"][0]["plan"], &shown["after"][0]["plan"]], ["Lite", "Flex"]);

    assert_eq!(shown["before"], club.read("statements/2026-03").await["lines"]);
    succeeded(send(&club.app, OPERATOR, "members", file.as_bytes()).await);
    assert_eq!(shown["after"], club.read("statements/2026-03").await["lines"]);
}

#[tokio::test]
async fn a_file_of_desks_shows_what_it_does_to_an_owners_line() {
    let club = with_plans(&["anna"]).await;
    club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;

    let file = "label,kind\nD,parking\n";
    let shown = first_change(&club, "desks", file).await;
    assert_ne!(shown["before"], shown["after"]);

    succeeded(send(&club.app, OPERATOR, "desks", file.as_bytes()).await);
    assert_eq!(shown["after"], club.read("statements/2026-03").await["lines"]);
}

#[tokio::test]
async fn a_file_that_is_too_long_for_a_review_still_has_a_dry_run() {
    let app = Fixture::new();
    let mut file = "email\n".to_owned();
    for number in 0..=MAX_REVIEWED_ROWS {
        writeln!(file, "m{}@example.com", number % 100).expect("a string");
    }

    let before = app.state();
    let report = succeeded(send(&app, OPERATOR, "members?dry_run=true", file.as_bytes()).await);
    assert_eq!(counts(&report)[..3], [100, 0, 0]);
    assert_eq!(report.get("review"), None);
    assert_eq!(app.state(), before);
}
