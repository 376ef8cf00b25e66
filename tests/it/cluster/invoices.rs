//! Each payer gets one invoice and no number is left out, whichever node issues it or dies.

use std::collections::BTreeSet;
use std::time::Duration;

use futures_util::future::join_all;
use jiff::{Timestamp, ToSpan, tz::TimeZone};
use reqwest::Method;
use serde_json::{Value, json};

use super::api::Response;
use super::processes::{Cluster, OPERATOR};

/// So many that closing and issuing each take several entries.
const MEMBERS: usize = 200;

/// Such as `2026-03`.
fn months_ago(count: i32) -> String {
    let first_day =
        TimeZone::UTC.to_datetime(Timestamp::now()).date().first_of_month() - count.months();
    first_day.strftime("%Y-%m").to_string()
}

impl Cluster {
    async fn as_owner(&self, node: u64, method: Method, path: &str, body: Value) -> Response {
        let path = format!("/admin/{path}");
        let body = Some(&body).filter(|body| !body.is_null());
        self.call(node, method, &path, Some(OPERATOR), None, body).await.expect("the node answers")
    }

    /// Adds members who have paid 100 a month since three months ago, and returns their ids.
    async fn add_payers(&self, count: usize) -> Vec<Value> {
        self.space("house", 1).await;
        let since = months_ago(3);
        for (method, path, body) in [
            (Method::PATCH, "invoicing", json!({"currency": "EUR", "next_number": 1})),
            (Method::POST, "plans", json!({"name": "Flex", "code": "FLEX"})),
            (Method::PUT, "prices/FLEX", json!({"amount": "100", "from": since})),
        ] {
            let response = self.as_owner(1, method, path, body).await;
            assert!(response.status.is_success(), "{response:?}");
        }

        let mut ids = Vec::new();
        for number in 0..count {
            let email = format!("member{number}@example.com");
            let member =
                json!({"email": email, "plan": "Flex", "plan_from": format!("{since}-01")});
            let mut added = self.as_owner(1, Method::POST, "users", member).await;
            assert_eq!(added.status, 201, "{added:?}");
            ids.push(added.body["id"].take());
        }
        ids
    }

    async fn next_number(&self, node: u64) -> u64 {
        let path = "invoicing?consistency=local";
        let settings = self.as_owner(node, Method::GET, path, Value::Null).await;
        settings.body["next_number"].as_u64().expect("a sequence")
    }

    async fn issued(&self, node: u64, month: &str) -> Vec<Value> {
        let mut all = Vec::new();
        let mut path = Some(format!("invoices?month={month}"));
        while let Some(page) = path {
            let list = self.as_owner(node, Method::GET, &page, Value::Null).await;
            all.extend_from_slice(list.body["items"].as_array().expect("invoices"));
            let next = list.body["next_cursor"].as_str();
            path = next.map(|cursor| format!("invoices?month={month}&cursor={cursor}"));
        }
        all.retain(|invoice| invoice["issued"] == true);
        all
    }
}

fn distinct(invoices: &[Value], field: &str) -> BTreeSet<String> {
    invoices.iter().filter_map(|invoice| invoice[field].as_str().map(str::to_owned)).collect()
}

fn numbers(first: usize, count: usize) -> BTreeSet<String> {
    (first..first + count).map(|number| format!("{number:04}")).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn of_three_nodes_that_issue_a_payers_invoice_at_once_one_does() {
    let cluster = Cluster::start("").await;
    let payers = cluster.add_payers(10).await;

    let mut issued = Vec::new();
    for payer in &payers {
        let issue =
            |node| cluster.as_owner(node, Method::POST, "invoices", json!({"payer": payer}));
        let responses = join_all(cluster.ids().into_iter().map(issue)).await;

        let (made, refused): (Vec<_>, Vec<_>) =
            responses.into_iter().partition(|response| response.status == 201);
        assert_eq!(made.len(), 1, "{made:?} {refused:?}");
        assert!(refused.iter().all(|it| it.code() == "nothing_to_invoice"), "{refused:?}");
        issued.extend(made.into_iter().map(|response| response.body));
    }
    assert_eq!(distinct(&issued, "number"), numbers(1, payers.len()));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_leader_that_dies_in_a_closing_leaves_one_invoice_for_each_and_no_gap() {
    let mut cluster = Cluster::start("").await;
    cluster.add_payers(MEMBERS).await;

    // It dies once while it stores the lines, and once after the first invoices.
    for (round, waits_for_invoices) in [false, true].into_iter().enumerate() {
        let month = months_ago(if waits_for_invoices { 2 } else { 3 });
        let leader = cluster.leader().await;
        let follower = cluster.ids().into_iter().find(|id| *id != leader).expect("three nodes");
        let path = format!("/admin/statements/{month}/close");
        let first_number = cluster.next_number(leader).await;

        let kill = async {
            tokio::time::sleep(Duration::from_millis(30)).await;
            while waits_for_invoices && cluster.next_number(leader).await == first_number {}
            Cluster::kill_pid(cluster.pid(leader));
        };
        let close = |node| cluster.call(node, Method::POST, &path, Some(OPERATOR), None, None);
        let (_interrupted, ()) = tokio::join!(close(leader), kill);

        let is_closed = async || close(follower).await.is_ok_and(|it| it.status.is_success());
        cluster.until("the month is closed", is_closed).await;
        cluster.reap(leader);
        cluster.spawn(leader);
        cluster.ready().await;

        let issued = cluster.issued(leader, &month).await;
        assert_eq!((issued.len(), distinct(&issued, "payer").len()), (MEMBERS, MEMBERS));
        assert_eq!(distinct(&issued, "number"), numbers(round * MEMBERS + 1, MEMBERS));
    }
    assert_eq!(cluster.next_number(1).await, 2 * MEMBERS as u64 + 1);
    cluster.converge().await;
}
