//! `mesto doctor`, the same findings in `mesto cluster status`, and alerts by email.

use std::fs;
use std::time::Duration;

use serde_json::{Value, json};

use super::{Cluster, MockServer, count, mail_to};
use crate::api::mail::mock_server::HOLD;

const BEGAN: &str = "Subject: Your booking system needs attention";
const ENDED: &str = "Subject: Resolved";

/// Leaves out `stalling`, which depends on the machine that runs the test.
fn kinds(diagnosis: &Value) -> Vec<&str> {
    let findings = diagnosis["findings"].as_array().expect("findings").iter();
    findings
        .map(|it| it["kind"].as_str().expect("a kind"))
        .filter(|kind| *kind != "stalling")
        .collect()
}

/// Waits until the node has saved that a `member_down` alert was sent.
async fn await_noted_alert(cluster: &Cluster, node: u64) {
    let notes = cluster.data(node).join("notes.json");
    let has_heard =
        || async { fs::read_to_string(&notes).is_ok_and(|it| it.contains("member_down")) };
    cluster.until("the node has heard of the alert", has_heard).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_doctor_answers_with_all_some_or_no_nodes_up() {
    let mut cluster = Cluster::start("").await;
    let bears_one = || async { cluster.json("doctor --json")["failures_tolerated"] == 1 };
    cluster.until("one failure is tolerated", bears_one).await;
    assert_eq!(kinds(&cluster.json("doctor --json")), ["mail_not_sent", "no_backup"]);
    assert!(cluster.typed("doctor", "", 0).contains("mesto config set backup.to"));
    assert!(cluster.typed("cluster status --check", "", 0).contains("no_backup"));

    cluster.kill(1);
    assert_eq!(cluster.finding("member_down").await["node"], 1);
    cluster.finding("no_fault_tolerance").await;
    assert!(cluster.typed("doctor", "", 1).contains("voters that can fail now: 0"));

    cluster.kill(2);
    cluster.finding("no_majority").await;
    let ready = cluster.http.get(cluster.url(3, "/readyz")).send().await;
    let ready = ready.expect("a response").text().await.expect("a body");
    assert!(ready.contains("no majority") && !ready.contains("127.0.0.1"), "{ready}");

    cluster.kill(3);
    assert_eq!(kinds(&cluster.json("doctor --json")), ["member_down"; 3]);
}

#[tokio::test(flavor = "multi_thread")]
async fn the_alarm_of_a_member_that_the_file_does_not_list_fails_the_check() {
    let mut cluster = Cluster::start("").await;
    let listed = fs::read_to_string(cluster.config()).expect("it exists");
    let id = cluster.extend();
    cluster.spawn(id);
    cluster.typed(&format!("cluster wait --live --node {id}"), "", 0);
    cluster.add(id, 1);
    cluster.remove_storage_table();
    cluster.restart_with(id, "[storage]\nlow_disk_mb = 1_000_000_000\n").await;
    fs::write(cluster.config(), listed).expect("it is writable");
    assert_eq!(cluster.finding("disk_low").await["node"], id);
    assert!(cluster.typed("cluster status --check", "", 1).contains("disk_low"));
    let one = format!("cluster status --server {}", cluster.address(1));
    let is_passed_on =
        || async { cluster.json(&format!("{one} --json"))["healthy"] == json!(false) };
    cluster.until("node 1 passes the alarm on", is_passed_on).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_unfinished_rotation_is_a_problem_until_it_is_repeated() {
    let machine = crate::cluster::machine::Machine::new();
    machine.set_up("init", 0);
    let accepted = machine.read("cluster.secret") + &"a".repeat(40);
    mesto::config::write_private_file(&machine.path("cluster.secret.rotating"), &accepted)
        .expect("it is writable");
    let mut machine = machine;
    machine.serve();
    machine.run("cluster wait", 0);
    let output = machine.mesto("doctor").output().expect("mesto runs");
    assert!(String::from_utf8_lossy(&output.stdout).contains("unfinished_rotation"), "{output:?}");
    machine.run("cluster status --check", 1);
    machine.run("cluster rotate secret", 0);
    machine.run("doctor", 0);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_lasting_problem_and_a_lost_majority_are_emailed_once_and_so_is_their_end() {
    let mut cluster = Cluster::start("").await;
    let server = MockServer::start().await;
    cluster.person("boris").await;
    cluster.person("vera").await;
    cluster.typed("admin grant vera@example.org", "", 0);
    cluster.typed(&format!("config set {} mail.alert_after_s=4", mail_to(&server)), "", 0);
    cluster.converge().await;

    cluster.kill(3);
    cluster.await_emails(&server, &format!("{BEGAN}: member_down"), 1).await;
    // The node that has sent it goes too, and the last one does not repeat it.
    await_noted_alert(&cluster, 2).await;
    cluster.kill(1);
    cluster.await_emails(&server, "no_majority", 1).await;
    cluster.await_emails(&server, "member_down (node 1):", 1).await;
    assert_eq!(count(&server, "Booking has probably stopped"), count(&server, "no_majority"));
    cluster.spawn(1);
    cluster.spawn(3);
    let has_ended = |problem: &str| {
        let accepted = server.accepted.lock();
        let ends = accepted.iter().filter(|email| email.contains(ENDED));
        ends.filter(|email| email.contains(problem)).count()
    };
    let problems = ["no_majority", "member_down (node 1)", "member_down (node 3)"];
    cluster.until("all ends are told", || async { problems.map(has_ended) == [1; 3] }).await;
    for problem in ["member_down (node 3):", "member_down (node 1):"] {
        assert_eq!(count(&server, problem), 1, "{problem}");
    }
    assert_eq!(count(&server, "To: vera@"), count(&server, BEGAN) + count(&server, ENDED));
    assert_eq!(count(&server, "To: boris@"), 0);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_slow_mail_server_gets_an_alert_once() {
    let mut cluster = Cluster::start("").await;
    let server = MockServer::start().await;
    cluster.with_administrator().await;
    cluster.typed(&format!("config set {} mail.alert_after_s=1", mail_to(&server)), "", 0);
    cluster.converge().await;

    // The server takes six seconds to accept the email, in which node 2 must not send its own.
    server.always("DOT", &format!("{HOLD}250 ok"));
    cluster.kill(3);
    let is_sending = || async { server.commands.lock().iter().any(|line| line == "DATA") };
    cluster.until("node 1 sends the alert", is_sending).await;
    tokio::time::sleep(Duration::from_secs(6)).await;
    server.script(|_, _| None);
    server.release.notify_waiters();

    await_noted_alert(&cluster, 2).await;
    assert_eq!(count(&server, "member_down (node 3):"), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn an_archive_on_the_disk_of_the_data_is_advice_that_fails_no_check() {
    let cluster = Cluster::prepare(1, "").begin().await;
    let archive = cluster.folder().join("archive");
    cluster.typed(&format!("config set backup.to={}", archive.display()), "", 0);
    cluster.finding("backup_on_data_disk").await;
    cluster.typed("doctor", "", 0);
    cluster.typed("cluster status --check", "", 0);

    cluster.typed("config unset backup.to", "", 0);
    cluster.no_finding("backup_on_data_disk").await;
}
