//! Tests of `mesto cluster status`.

use serde_json::json;

use super::*;

fn node(id: u64, view: Value) -> NodeStatus {
    NodeStatus {
        id,
        http: format!("127.0.0.1:{}", 8100 + id),
        state: view["state"].as_str().unwrap_or("unreachable").to_owned(),
        up: !view.is_null(),
        ready: Some(!view.is_null()),
        member: None,
        lag: None,
        troubles: if view.is_null() { vec!["connection refused".to_owned()] } else { Vec::new() },
        note: None,
        build: None,
        entry: Value::Null,
        view,
        diagnosis: Value::Null,
        waiting: None,
        cause: None,
    }
}

fn view(
    id: u64,
    state: &str,
    term: u64,
    leader: Option<u64>,
    applied: u64,
    digest: &str,
) -> NodeStatus {
    node(
        id,
        json!({
            "cluster": "c-1", "node": id, "state": state, "term": term, "leader": leader,
            "applied": applied, "commit": applied, "digest": digest,
        }),
    )
}

fn status(nodes: Vec<NodeStatus>) -> Status {
    let mut digests = Digests::default();
    for node in &nodes {
        digests.note(node.id, &node.view);
    }
    let mut nodes = nodes;
    unreported::identify(&mut nodes);
    nodes.extend(unlisted_members(&nodes));
    assemble(nodes, &digests)
}

#[test]
fn complete_cluster_is_healthy_and_has_the_documented_fields() {
    let status = status(vec![
        view(1, "follower", 5, Some(2), 812, "aa"),
        view(2, "leader", 5, Some(2), 812, "aa"),
        view(3, "follower", 5, Some(2), 811, "bb"),
    ]);
    assert!(status.is_healthy());
    let json = status.to_json();
    assert_eq!((json["leader"].as_u64(), json["term"].as_u64()), (Some(2), Some(5)));
    assert_eq!(json["nodes"][0]["id"], 1);
    assert_eq!(json["nodes"][0]["http"], "127.0.0.1:8101");
    assert_eq!(json["nodes"][0]["state"], "follower");
    assert_eq!(json["nodes"][0]["up"], true);
    assert_eq!(json["nodes"][0]["applied"], 812);
    assert_eq!(json["digests"], json!({ "verdict": "equal", "index": 812, "nodes": 2 }));
}

#[test]
fn different_digests_at_one_index_are_reported() {
    let status = status(vec![
        view(1, "follower", 5, Some(2), 812, "aa"),
        view(2, "leader", 5, Some(2), 812, "bb"),
    ]);
    assert!(!status.is_healthy());
    assert_eq!(status.digests, Agreement::Differ { index: 812 });
    assert!(status.to_lines().join("\n").contains("THE STATES DIFFER at index 812"));
}

#[test]
fn different_indexes_are_no_disagreement() {
    let status = status(vec![
        view(1, "follower", 5, Some(2), 811, "aa"),
        view(2, "leader", 5, Some(2), 812, "bb"),
    ]);
    assert_eq!(status.digests, Agreement::NotCompared);
    assert!(status.is_healthy());
}

#[test]
fn a_deposed_leader_is_not_believed() {
    let status = status(vec![
        view(1, "leader", 4, Some(1), 700, "aa"),
        view(2, "leader", 5, Some(2), 812, "bb"),
        node(3, Value::Null),
    ]);
    assert_eq!((status.leader, status.term), (Some(2), Some(5)));
    assert!(!status.is_healthy(), "node 3 is down");
    let json = status.to_json();
    assert_eq!(json["nodes"][2]["state"], "unreachable");
    assert_eq!(json["nodes"][2]["up"], false);
    // Documented fields are present even if their value is unknown.
    assert_eq!(json["nodes"][2].get("applied"), Some(&Value::Null));
}

#[test]
fn unreachable_leader_is_not_named() {
    let status = status(vec![
        view(1, "follower", 5, Some(2), 812, "aa"),
        node(2, Value::Null),
        view(3, "follower", 5, Some(2), 812, "aa"),
    ]);
    assert!(!status.is_healthy());
    assert_eq!(status.to_json()["leader"], Value::Null);
    let headline = &status.to_lines()[0];
    assert!(headline.contains("node 2 was the leader"), "{headline}");
}

#[test]
fn cluster_with_no_node_up_is_reported() {
    let status = status(vec![node(1, Value::Null), node(2, Value::Null)]);
    assert!(!status.is_healthy());
    assert_eq!(status.to_json()["leader"], Value::Null);
    let headline = &status.to_lines()[0];
    assert!(headline.contains("no node reports its state"), "{headline}");
    assert!(!headline.contains("not initialized") && !headline.contains("term"));
}

#[test]
fn a_member_that_the_configuration_does_not_name_is_shown() {
    let mut first = view(1, "leader", 5, Some(1), 812, "aa");
    first.view["nodes"] = json!([
        { "id": 1, "http": "127.0.0.1:8101", "state": "leader", "up": true },
        { "id": 4, "http": "127.0.0.1:8104", "state": "learner", "up": true, "applied": 800 },
    ]);
    let json = status(vec![first]).to_json();
    assert_eq!(json["nodes"][1]["id"], 4);
    assert_eq!(json["nodes"][1]["state"], "learner");
    let trouble = json["nodes"][1]["trouble"].as_str().unwrap_or_default();
    assert!(trouble.contains("not in the configuration"), "{trouble}");
}

/// Three nodes of which the third is changed; it must make the whole unhealthy, for this reason.
fn third_is_out(change: impl FnOnce(&mut NodeStatus), reason: &str) {
    let nodes = json!([{ "id": 1 }, { "id": 2 }, { "id": 3 }]);
    let mut three: Vec<NodeStatus> = vec![
        view(1, "follower", 5, Some(2), 812, "aa"),
        view(2, "leader", 5, Some(2), 812, "aa"),
        view(3, "follower", 5, Some(2), 812, "aa"),
    ];
    for node in &mut three {
        node.view["nodes"] = nodes.clone();
    }
    assert!(status(three.clone()).is_healthy());
    change(&mut three[2]);
    let status = status(three);
    assert!(!status.is_healthy(), "{reason}");
    assert_eq!(status.leader, Some(2));
    let json = status.to_json();
    let trouble = json["nodes"][2]["trouble"].as_str().unwrap_or_default();
    assert!(trouble.contains(reason), "{trouble}");
}

#[test]
fn responding_node_that_cannot_serve_is_unhealthy() {
    third_is_out(|node| node.ready = Some(false), "not ready");
    third_is_out(
        |node| {
            // The node knows of no later entries, so its own commit index shows no lag. It has
            // since failed to win an election.
            node.ready = Some(false);
            node.view["applied"] = json!(800);
            node.view["commit"] = json!(800);
            node.view["term"] = json!(9);
            node.view["leader"] = Value::Null;
        },
        "12 entries behind",
    );
    third_is_out(
        |node| {
            node.view["cluster"] = Value::Null;
            node.view["applied"] = json!(0);
            node.view["nodes"] = json!([]);
        },
        "is a member, but has no data",
    );
    third_is_out(|node| node.view["cluster"] = json!("c-2"), "another cluster, c-2");
}

#[test]
fn large_lag_is_unhealthy_and_small_lag_is_healthy() {
    let with_lag = |lag: u64| {
        status(vec![
            view(1, "leader", 5, Some(1), 5_000, "aa"),
            view(2, "follower", 5, Some(1), 5_000 - lag, "bb"),
        ])
    };
    assert!(with_lag(MAX_LAG).is_healthy());
    let far = with_lag(MAX_LAG + 1);
    assert!(!far.is_healthy());
    assert_eq!(far.to_json()["nodes"][1]["lag"], MAX_LAG + 1);
}

#[test]
fn a_removed_node_is_no_member() {
    let mut leader = view(1, "leader", 5, Some(1), 812, "aa");
    leader.view["nodes"] = json!([{ "id": 1 }]);
    let status = status(vec![leader, view(2, "follower", 4, Some(1), 700, "bb")]);
    assert!(!status.is_healthy());
    let json = status.to_json();
    assert_eq!(json["nodes"][1]["member"], false);
    assert!(status.to_lines().join("\n").contains("not a member"));
}

#[test]
fn a_leader_without_a_quorum_does_not_lead() {
    let mut alone = view(3, "leader", 5, Some(3), 812, "aa");
    alone.ready = Some(false);
    let status = status(vec![node(1, Value::Null), node(2, Value::Null), alone]);
    assert!(!status.is_healthy());
    assert_eq!(status.to_json()["leader"], Value::Null);
    assert!(status.to_lines()[0].contains("no quorum confirms it"));
}

#[test]
fn versions_are_shown_and_so_is_an_upgrade() {
    let cluster = |new_builds: u64, format: u32| {
        let node = |id| {
            let mut node = view(id, "follower", 5, Some(1), 812, "aa");
            if id <= new_builds {
                node.view["version"] = json!("0.2.0");
                node.view["formats"] = json!([6, 7]);
                node.view["format"] = json!(format);
            }
            node
        };
        status((1..=3).map(node).collect())
    };
    let mixed = cluster(2, 6).to_json();
    assert_eq!((&mixed["format"], &mixed["upgrade"]), (&json!(6), &json!("rolling")));
    assert_eq!(mixed["nodes"][1]["formats"], json!([6, 7]));
    assert_eq!(mixed["nodes"][2]["formats"], json!([6, 6]));
    assert_eq!(mixed["nodes"][2]["version"], "0.1.0");
    let waiting = cluster(3, 6);
    assert!(waiting.is_healthy());
    assert!(waiting.to_lines().join("\n").contains("an upgrade is waiting"));
    assert_eq!(cluster(3, 7).to_json()["upgrade"], Value::Null);
}

#[test]
fn a_problem_that_a_node_reports_is_shown_with_its_cause() {
    let problems = json!([{ "kind": "clock_skew", "message": "the clock is ahead" }]);
    third_is_out(|node| node.view["problems"] = problems.clone(), "clock_skew");
    let mut alone = view(1, "leader", 5, Some(1), 812, "aa");
    alone.view["problems"] = problems;
    assert!(status(vec![alone]).to_lines().contains(&"node 1: the clock is ahead".to_owned()));
}

#[test]
fn a_silent_node_is_known_by_its_address_and_not_by_its_number_in_the_file() {
    // The first machine has rejoined as node 4, and the fourth is down.
    let findings_with = |members: Value| {
        let mut first = view(4, "leader", 5, Some(4), 812, "aa");
        first.http = "127.0.0.1:8101".to_owned();
        first.view["nodes"] = members;
        first.diagnosis = json!({"findings": []});
        status(vec![first, node(4, Value::Null)]).findings()
    };
    let first = json!({"id": 4, "http": "127.0.0.1:8101"});
    let fourth = json!({"id": 5, "http": "127.0.0.1:8104"});

    let findings = findings_with(json!([first, fourth]));
    assert_eq!(findings.len(), 1, "{findings:?}");
    assert_eq!(
        findings[0]["detail"],
        "node 5 does not answer at 127.0.0.1:8104: connection refused"
    );
    assert!(findings_with(json!([first])).is_empty(), "it is no member");
}

#[test]
fn the_last_line_says_healthy_only_if_no_finding_is_a_problem() {
    use mesto_service::use_cases::{Severity, doctor::KINDS};

    for (kind, severity, _) in KINDS {
        for about in [None, Some(1)] {
            let mut alone = view(1, "leader", 5, Some(1), 812, "aa");
            alone.diagnosis = json!({"findings": [Finding::new(kind, about, "a detail")]});
            let verdict = status(vec![alone]).to_lines().pop().expect("a line");
            assert_eq!(verdict.contains("healthy"), severity == Severity::Advice, "{kind}");
        }
    }
}

#[test]
fn advice_about_a_member_that_was_not_asked_is_no_trouble() {
    let mut asked = view(1, "leader", 5, Some(1), 812, "aa");
    asked.view["nodes"] = json!([{ "id": 1 }, { "id": 2, "up": true }]);
    asked.diagnosis = json!({ "findings": [Finding::new("untrusted_proxy", Some(2), "")] });

    let mut status = status(vec![asked]);
    status.note_troubles_of_unlisted();
    assert!(status.nodes[1].troubles.is_empty(), "{:?}", status.nodes[1]);
}
