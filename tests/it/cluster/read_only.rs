//! Read-only members as real processes.

use serde_json::{Value, json};

use super::api::PASSWORD;
use super::processes::Cluster;
use crate::pages::browser::forms_in;

/// Signs in on the pages of node `id`, and opens the cluster page there.
async fn cluster_page(cluster: &Cluster, id: u64, email: &str) -> String {
    let browser = mesto_raft::http_client_builder().redirect(reqwest::redirect::Policy::none());
    let browser = browser.build().expect("a client");
    let cookies = |response: &reqwest::Response| {
        let lines = response.headers().get_all("set-cookie").iter();
        let pairs = lines.filter_map(|line| line.to_str().ok()?.split(';').next());
        pairs.collect::<Vec<_>>().join("; ")
    };
    let url = cluster.url(id, "/sign-in");
    let page = browser.get(&url).send().await.expect("a response");
    let visitor = cookies(&page);
    let page = page.text().await.expect("a page");
    let form = forms_in(&page, "/sign-in").remove(0);
    let form = form.fill("email", email).fill("password", PASSWORD);
    let request = browser.post(&url).header("cookie", &visitor);
    let request = request
        .header("origin", cluster.url(id, ""))
        .header("content-type", "application/x-www-form-urlencoded");
    let signed_in = request.body(form.body()).send().await.expect("a response");
    assert_eq!(signed_in.status(), 303);
    let request = browser.get(cluster.url(id, "/admin/cluster"));
    let page = request.header("cookie", cookies(&signed_in)).send().await;
    page.expect("a response").text().await.expect("a page")
}

#[tokio::test(flavor = "multi_thread")]
async fn a_read_only_member_serves_clients_and_shows_as_such() {
    let mut cluster = Cluster::prepare(1, "").begin().await;
    cluster.space("house", 2).await;
    let id = cluster.extend();
    cluster.spawn(id);
    let (http, peer) = cluster.addresses(id);
    let add = ["cluster", "add-node", "--id", "2", "--http", &http, "--peer", &peer];
    cluster.done(&["cluster", "wait", "--live"]);
    cluster.done(&[&add[..], &["--read-only"]].concat());
    cluster.ready().await;

    let anna = cluster.person("anna").await;
    let cells = cluster.cells("house", 0, &anna.token).await;
    for (through, cell) in [2, 1].into_iter().zip(&cells) {
        let booked = cluster.book(through, &anna, cell, None).await;
        assert_eq!(booked.expect("a response").status, 201);
    }
    assert_eq!(cluster.active(2, &anna).await.len(), 2);

    for (words, cause) in [
        (&add[..], "node 2 is a read-only member"),
        (&["cluster", "transfer-leader", "--to", "2"], "not a voter"),
        (&["cluster", "transfer-leader"], "no other voter"),
        (&["cluster", "remove-node", "--id", "1"], "the last voter"),
    ] {
        let output = cluster.mesto(words).output().expect("mesto runs");
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(1) && said.contains(cause), "{said}");
    }
    assert!(cluster.done(&["cluster", "status", "--check"]).contains("read-only"));
    let status = cluster.done(&["cluster", "status", "--json"]);
    let status: Value = serde_json::from_str(&status).expect("JSON");
    let role = |node: &Value| json!([node["voter"], node["read_only"]]);
    assert_eq!(role(&status["nodes"][0]), json!([true, false]));
    assert_eq!(role(&status["nodes"][1]), json!([false, true]));

    cluster.done(&["admin", "grant", &anna.email]);
    assert!(cluster_page(&cluster, 2, &anna.email).await.contains(">Read-only<"));

    // No commit waits for it.
    cluster.kill(2);
    let booked = cluster.book(1, &anna, &cells[2], None).await;
    assert_eq!(booked.expect("a response").status, 201);

    let doctor = cluster.mesto(&["doctor"]).output().expect("mesto runs");
    let said = String::from_utf8_lossy(&doctor.stdout);
    assert!(said.contains("(read_only_down, node 2)") && !said.contains("member_down"), "{said}");
}
