//! Monitoring of a real node: `packaging/monitoring/`, the disk alarm and the metrics token.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use super::processes::{Cluster, OPERATOR};

fn read(path: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).expect(path)
}

async fn scrape(cluster: &Cluster, path: &str, token: Option<&str>) -> (u16, String) {
    let mut request = cluster.http.get(cluster.url(1, path));
    if let Some(token) = token {
        request = request.bearer_auth(token);
    }
    let response = request.send().await.expect("the node lives");
    let status = response.status().as_u16();
    (status, response.text().await.expect("a body"))
}

/// Appends to the configuration, and returns what it was before.
fn configure(cluster: &Cluster, settings: &str) -> String {
    let before = fs::read_to_string(cluster.config()).expect("it was written");
    fs::write(cluster.config(), format!("{before}{settings}")).expect("our own file");
    before
}

pub(super) fn metric_names(text: &str) -> BTreeSet<&str> {
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
    words.filter(|word| word.starts_with("mesto_")).collect()
}

/// The values that a text gives to the label `kind`, or compares it with.
fn kinds(text: &str) -> BTreeSet<&str> {
    let matchers = ["kind=", "kind!"].into_iter();
    let after = matchers.flat_map(|matcher| text.split(matcher).skip(1));
    let values = after.filter_map(|rest| rest.split('"').nth(1));
    let values = values.flat_map(|values| values.trim_end_matches('\\').split('|'));
    values.collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_exports_all_that_the_rules_and_the_dashboard_name() {
    let cluster = Cluster::prepare(1, "").begin().await;
    let (_, exposition) = scrape(&cluster, "/metrics", None).await;
    let samples: Vec<&str> = exposition.lines().filter(|line| !line.starts_with('#')).collect();
    let samples = samples.join("\n");
    for file in ["alerts.yml", "alerts.test.yml", "dashboard.json"] {
        let text = read(&format!("packaging/monitoring/{file}"));
        for select in [metric_names, kinds] {
            let named = select(&text);
            let exported = select(&samples);
            assert!(!named.is_empty(), "{file}");
            // Only a node with a certificate has these; `https.rs` checks them.
            let unknown = named.difference(&exported);
            let unknown: Vec<_> = unknown.filter(|it| !it.starts_with("mesto_tls_")).collect();
            assert!(unknown.is_empty(), "{file} names {unknown:?}");
        }
    }
}

#[test]
fn every_problem_has_a_remedy_and_a_tested_alert() {
    let remedies = read("docs/operating/troubleshooting.md");
    let tests = read("packaging/monitoring/alerts.test.yml");
    for (_, kind) in mesto_raft::ProblemKind::ALL {
        assert!(remedies.contains(&format!("| `{kind}` |")), "{kind}");
        assert!(kinds(&tests).contains(kind), "{kind}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_nearly_full_disk_raises_an_alarm_and_the_node_serves_on() {
    let cluster = Cluster::prepare(1, "[storage]\nlow_disk_mb = 1_000_000_000\n");
    let cluster = cluster.begin().await;
    let alarm = "mesto_problem{kind=\"disk_low\"} 1\n";
    let is_raised = || async { scrape(&cluster, "/metrics", None).await.1.contains(alarm) };
    cluster.until(alarm, is_raised).await;
    let warnings = || {
        let is_warning = |line: &&str| line.contains(" WARN ") && line.contains("nearly full");
        cluster.logged(1).lines().filter(is_warning).count()
    };
    cluster.until("a warning", || async { warnings() > 0 }).await;
    let (status, body) = scrape(&cluster, "/readyz", None).await;
    assert!(status == 200 && body.contains("disk_low"), "{body}");
    let status = cluster.done(&["cluster", "status"]);
    assert!(status.contains("the disk is nearly full"), "{status}");
    assert_eq!(warnings(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_metrics_token_closes_the_metrics_and_opens_nothing_else() {
    // Without its peers, because metrics must not depend on a majority.
    let mut cluster = Cluster::prepare(3, "");
    let open = configure(&cluster, "[security]\nmetrics_token_file = \"metrics.token\"\n");
    let refused = cluster.mesto(&["serve", "--node", "1"]).output();
    let error = String::from_utf8(refused.expect("mesto runs").stderr).expect("UTF-8");
    assert!(error.contains("metrics.token"), "{error}");

    let file = cluster.folder().join("metrics.token");
    let create_token = |cluster: &Cluster| {
        cluster.done(&["cluster", "secrets"]);
        let text = fs::read_to_string(&file).expect("it was created");
        text.trim_end().to_owned()
    };
    let first = create_token(&cluster);
    cluster.spawn(1);
    cluster.done(&["cluster", "wait", "--live", "--node", "1"]);
    let status = async |path, token: Option<&str>| scrape(&cluster, path, token).await.0;
    for path in ["/metrics", "/api/v1/metrics"] {
        assert_eq!(status(path, None).await, 401);
        assert_eq!(status(path, Some("wrong")).await, 401);
        assert_eq!(status(path, Some(&first)).await, 200);
        assert_eq!(status(path, Some(OPERATOR)).await, 200);
    }
    assert_ne!(status("/api/v1/cluster", Some(&first)).await, 200);
    assert_eq!(status("/livez", None).await, 200);

    fs::remove_file(&file).expect("our own file");
    let second = create_token(&cluster);
    Cluster::signal_pid(cluster.pid(1), "HUP");
    let is_accepted = || async { status("/metrics", Some(&second)).await == 200 };
    cluster.until("the new token works", is_accepted).await;
    assert_eq!(status("/metrics", Some(&first)).await, 401);

    fs::write(cluster.config(), open).expect("our own file");
    Cluster::signal_pid(cluster.pid(1), "HUP");
    let is_open = || async { status("/metrics", None).await == 200 };
    cluster.until("the metrics are open", is_open).await;
    let logged = cluster.logged(1);
    for absent in [&first, &second, "need a restart"] {
        assert!(!logged.contains(absent), "{logged}");
    }
}
