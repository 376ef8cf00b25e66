//! Tests of following the audit log from a cursor.
//!
//! `cluster/restore.rs` has the cursor from before a restore.

use serde_json::{Value, json};

use super::each;
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, get, post};

fn resume(page: &Value) -> &str {
    page["resume_cursor"].as_str().expect("a cursor")
}

/// The hashes of all records of a query, page by page.
async fn all_pages(club: &Club, query: &str) -> Vec<String> {
    let mut hashes = Vec::new();
    let mut cursor = Some(String::new());
    while let Some(next) = cursor {
        let page = club.read(&format!("audit?{query}&limit=2&cursor={next}")).await;
        hashes.extend(each(&page, "chain"));
        cursor = page["next_cursor"].as_str().map(str::to_owned);
    }
    hashes
}

#[tokio::test]
async fn oldest_first_has_the_same_records_in_reverse() {
    let club = Club::new(&["anna", "boris"]).await;
    club.book("anna", &club.room, "03-10", (9, 10)).await;

    for filter in ["", "&kind=registered", "&from=3&to=5"] {
        let mut newest = all_pages(&club, &format!("order=newest{filter}")).await;
        newest.reverse();
        assert!(newest.len() > 1, "{filter}");
        assert_eq!(all_pages(&club, &format!("order=oldest{filter}")).await, newest, "{filter}");
    }
}

#[tokio::test]
async fn a_stored_cursor_gets_each_later_change_once() {
    let club = Club::new(&["anna"]).await;
    let after = async |page: &Value| {
        club.read(&format!("audit?order=oldest&cursor={}", resume(page))).await
    };
    let idle = after(&club.read("audit?limit=1").await).await;
    assert_eq!((each(&idle, "kind").len(), &idle["next_cursor"]), (0, &Value::Null));

    club.sell(json!({"code": "TEA", "user": email("anna")})).await;
    let sold = after(&idle).await;
    assert_eq!(each(&sold, "kind"), ["extra_saved"]);

    club.erase("anna").await;
    assert_eq!(each(&after(&sold).await, "kind"), ["erased"]);
}

#[tokio::test]
async fn a_cursor_of_another_history_has_expired() {
    let club = Club::new(&["anna"]).await;
    let set_back = club.app.fork();
    club.app.register(&email("boris")).await;
    let cursor = resume(&club.read("audit").await).to_owned();
    let follow =
        || get(&format!("/api/v1/admin/audit?order=oldest&cursor={cursor}")).token(OPERATOR);

    set_back.send(follow()).await.is_problem(410, "cursor_expired");

    // Later, its log index is in use again, for another change.
    for name in ["Flex", "Lite"] {
        let plan = post("/api/v1/admin/plans").json(&json!({"name": name}));
        set_back.succeeds(plan.token(OPERATOR)).await;
    }
    set_back.send(follow()).await.is_problem(410, "cursor_expired");
}

#[tokio::test]
async fn a_resume_cursor_without_its_order_is_told_what_it_lacks() {
    let club = Club::new(&["anna"]).await;
    let page = club.read("audit").await;

    let path = format!("/api/v1/admin/audit?cursor={}", resume(&page));
    let refused = club.app.send(get(&path).token(OPERATOR)).await;
    refused.is_problem(400, "invalid_cursor");
    assert!(refused.text.contains("order=oldest"), "{refused:?}");
}

#[tokio::test]
async fn a_pause_that_begins_and_ends_by_itself_is_in_the_log() {
    let club = Club::new(&["anna"]).await;
    club.add_priced_plan("Flex", "310").await;
    club.set("anna", json!({"plan": "Flex"})).await;
    let pause = json!({"from": "2026-03-10", "until": "2026-03-20"});
    let path = format!("users/{}/membership/pause", email("anna"));
    succeeded(club.admin_post(&path, &pause).await);

    let anna = club.id_of("anna").await;
    for date in ["03-11", "03-22"] {
        let before = club.read("audit").await;
        club.go_to(date, 9).await;

        let since = club.read(&format!("audit?order=oldest&cursor={}", resume(&before))).await;
        let records = since["items"].as_array().expect("records");
        assert!(records.iter().any(|record| record["account"] == anna), "{date}: {since}");
    }
}
