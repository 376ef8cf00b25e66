//! `mesto init`, `mesto cluster token` and `mesto join` with real processes.
//!
//! Each machine has a directory of its own.

mod addresses;
mod auto_join;
mod one_cluster;
mod rejoin;
mod shrinking;

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::time::{Duration, Instant};

use serde_json::json;

use super::encryption::Recorder;
use super::machine::{Machine, first_machine, joined};
use super::processes::Cluster;

#[test]
fn machines_join_with_tokens_and_a_dead_one_is_replaced() {
    let mut first = first_machine();
    let written = first.read("cluster.toml");
    let used = first.token("");
    let another = first.token("");
    let second = joined(&used);
    let third = joined(&another);
    first.await_members(&[1, 2, 3], &[]);
    third.run("demo", 0);
    first.run("cluster snapshot --node 3", 0);
    assert_eq!(first.read("cluster.toml"), written);
    for name in ["cluster.secret", "operator.token", "data.key"] {
        assert_eq!(second.read(name), first.read(name));
        let mode = second.path(name).metadata().expect("it exists").permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
    }

    // The token outlives the leader that made it, and commands on the dead machine reach the
    // others.
    first.run("cluster transfer-leader --to 1", 0);
    let token = first.token("");
    let read_only = first.token("--read-only");
    let mut fourth = Machine::new();
    fourth.assert_refused(&used, "has been used");
    first.kill();
    (fourth.http, fourth.peer) = (first.http.clone(), first.peer.clone());
    fourth.assert_refused(&token, "belongs to node 1");
    first.run("cluster remove-node --id 1", 0);
    fourth.set_up(&format!("join {token}"), 0);
    fourth.serve();
    let fifth = joined(&read_only);
    second.await_members(&[2, 3, 4], &[5]);
    fifth.run("admin grant member@example.com", 0);
    for machine in [&first, &second, &fourth] {
        let log = machine.read("log");
        assert!(!log.contains(&token) && !log.contains(first.read("cluster.secret").trim()));
    }
}

#[test]
fn a_wrong_or_expired_token_is_refused_and_leaves_nothing() {
    let mut first = first_machine();
    let token = first.token("");
    let expired = first.token("--ttl-s 1");
    let new = Machine::new();
    new.assert_refused("nonsense", "not a join token");
    new.assert_refused(&token[..token.len() - 3], "damaged or incomplete");
    std::thread::sleep(Duration::from_millis(1_100));
    new.assert_refused(&expired, "has expired");
    first.assert_refused(&token, "exists already");
    let mistaken = Machine::new();
    mistaken.set_up("init", 0);
    for name in ["cluster.toml", "cluster.secret", "operator.token"] {
        fs::remove_file(mistaken.path(name)).expect("our own file");
    }
    mistaken.assert_refused(&token, "is left from `mesto init`");
    first.await_members(&[1], &[]);

    first.kill();
    let said = new.set_up(&format!("join {token} --timeout-s 1"), 1);
    assert!(said.contains("cannot connect"), "{said}");

    // Another cluster has taken over the address.
    let mut other = Machine::new();
    (other.http, other.peer) = (first.http.clone(), first.peer.clone());
    other.set_up("init", 0);
    other.serve();
    other.run("cluster wait", 0);
    new.assert_refused(&token, "the token was not sent");
    assert!(!new.path("").exists());
}

#[test]
fn an_interrupted_join_is_repeated_or_undone() {
    let first = first_machine();
    let token = first.token("");
    let abandoned = first.token("");
    let mut second = Machine::new();
    let gone = Machine::new();
    for (machine, token) in [(&gone, &abandoned), (&second, &token)] {
        // The last file cannot be written.
        fs::create_dir_all(machine.path("cluster.toml.partial")).expect("our own folder");
        machine.assert_refused(token, "Run the same command again");
        fs::remove_dir(machine.path("cluster.toml.partial")).expect("our own folder");
    }
    first.run("cluster remove-node --id 2", 0);
    gone.assert_refused(&abandoned, "was removed");
    second.set_up(&format!("join {token}"), 0);
    second.serve();
    first.await_members(&[1, 3], &[]);
}

#[test]
fn a_first_node_bootstraps_once_and_takes_a_restore_instead() {
    let mut first = first_machine();
    first.run("demo", 0);
    let backup = first.path("backup").display().to_string();
    first.run(&format!("backup {backup}"), 0);
    first.kill();
    fs::remove_dir_all(first.path("data")).expect("our own folder");
    first.serve();
    first.run("cluster wait --live", 0);
    assert!(first.run("cluster status", 0).contains("not initialized"));

    let mut new = Machine::new();
    new.set_up("init", 0);
    fs::copy(first.path("data.key"), new.path("data.key")).expect("our own files");
    new.run(&format!("restore {backup}"), 0);
    new.serve();
    new.run("admin grant member@example.com", 0);
}

// The proxy runs on the worker threads while this test blocks on processes.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_join_shows_no_secret_on_the_network() {
    let mut first = Machine::new();
    let recorder = Recorder::default();
    let proxy = recorder.proxy(first.peer.clone()).await;
    let listen = std::mem::replace(&mut first.peer, proxy);
    first.set_up(&format!("init --peer-listen {listen}"), 0);
    first.serve();
    let second = joined(&first.token(""));
    second.await_members(&[1, 2], &[]);
    assert!(recorder.tls_streams() > 0);
    let secret = first.read("cluster.secret");
    let token = first.read("operator.token");
    for text in [secret.trim(), token.trim(), "secret", &second.http] {
        assert!(!recorder.has_seen(text), "{text} crossed the peer port in clear");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cluster_of_the_first_format_takes_a_newcomer_after_its_upgrade() {
    let mut cluster = Cluster::prepare(1, "heartbeat_ms = 40");
    cluster.restore_first_format();
    let mut serve = cluster.mesto(&["serve"]);
    let metrics_token = "m".repeat(32);
    serve.env("MESTO_METRICS_TOKEN", &metrics_token);
    cluster.spawn_as(1, serve);
    cluster.ready().await;
    let refused = cluster.mesto(&["cluster", "token"]).output().expect("mesto runs");
    assert!(refused.stdout.is_empty() && refused.status.code() == Some(1));
    let said = String::from_utf8_lossy(&refused.stderr);
    assert!(said.contains("upgrade_pending") && said.contains("mesto cluster upgrade"));
    assert!(said.contains("join tokens") && !said.contains("Chinese"), "{said}");
    cluster.done(&["cluster", "upgrade"]);
    let second = joined(cluster.done(&["cluster", "token"]).trim());
    second.await_members(&[1, 2], &[]);
    assert!(second.read("cluster.toml").contains("heartbeat_ms = 40"));
    let metrics = || cluster.http.get(format!("http://{}/metrics", second.http));
    for (request, status) in [(metrics(), 401), (metrics().bearer_auth(&metrics_token), 200)] {
        assert_eq!(request.send().await.expect("a response").status(), status);
    }

    // A file with several nodes still needs --node.
    cluster.extend();
    let output = cluster.mesto(&["serve"]).output().expect("mesto runs");
    assert_eq!(output.status.code(), Some(2), "{output:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_first_start_alone_prints_a_link_that_makes_one_administrator() {
    let mut first = first_machine();
    let start = format!("http://{}/register?invite=", first.http);
    let deadline = Instant::now() + Duration::from_secs(40);
    let token = loop {
        let printed = first.read("log");
        if let Some(token) = printed.lines().find_map(|line| line.strip_prefix(&start)) {
            break token.to_owned();
        }
        assert!(Instant::now() < deadline, "no link was printed");
        tokio::time::sleep(Duration::from_millis(20)).await;
    };

    // The link outlives a restart, which prints no other.
    first.kill();
    first.serve();
    first.run("cluster wait", 0);
    let node = first.http.parse().expect("an address");
    let client = mesto::cli::Client::new(vec![node], Duration::from_secs(30)).expect("a client");
    let register = async |email: &str| {
        let body = json!({"email": email, "password": super::api::PASSWORD, "invite": token});
        let sent = client.send(reqwest::Method::POST, "/api/v1/users", Some(&body));
        sent.await.expect("a response").body
    };
    assert_eq!(register("anna@example.org").await["role"], "admin");
    assert_eq!(register("boris@example.org").await["code"], "invite_invalid");
    let printed = first.read("log");
    assert_eq!(printed.matches(&start).count(), 1);
    assert_eq!(printed.matches(&token).count(), 1);
}
