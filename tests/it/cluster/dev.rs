//! `mesto dev`: start, failover, stop, a second run, and its refusals.

use std::fs::{self, File};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::time::{Duration, Instant};

use mesto::cli::demo::MEMBER;
use mesto::cli::{Client, Method};
use serde_json::json;

use super::processes::Cluster;

fn is_free(port: u16) -> bool {
    TcpListener::bind(("127.0.0.1", port)).is_ok()
}

/// The first of three free ports in a row. They and the peers' ports lie below those of all other
/// tests and scripts.
fn free_ports(test: u16) -> u16 {
    let run = u16::try_from(std::process::id() % 20).expect("it is small");
    let mut candidates = (3_000 + run * 200 + test * 30..8_000).step_by(3);
    let found = candidates.find(|first| (*first..first + 3).all(is_free));
    found.expect("three free ports")
}

fn command(dir: &Path, words: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_mesto"));
    command.arg("dev").arg("--dir").arg(dir).args(words);
    // It must not reach the nodes.
    command.env("MESTO_DATA_DIR", dir.join("shared"));
    command
}

/// The error of a run that must fail at once.
fn refusal(dir: &Path, words: &[&str]) -> String {
    let output = command(dir, words).output().expect("mesto runs");
    assert_eq!(output.status.code(), Some(1), "{output:?}");
    String::from_utf8(output.stderr).expect("UTF-8")
}

fn until(condition: impl Fn() -> bool, describe: impl Fn() -> String) {
    let deadline = Instant::now() + Duration::from_secs(60);
    while !condition() {
        assert!(Instant::now() < deadline, "{}", describe());
        std::thread::sleep(Duration::from_millis(20));
    }
}

/// A running `mesto dev`, which is killed when this is dropped.
struct Dev {
    child: Child,
    output: PathBuf,
}

impl Dev {
    fn start(dir: &Path, words: &[&str]) -> Self {
        let output = dir.with_extension("output");
        let file = File::create(&output).expect("the folder is writable");
        let mut command = command(dir, words);
        command.stdout(file.try_clone().expect("a second handle"));
        let child = command.stderr(file).spawn().expect("mesto runs");
        let dev = Self { child, output };
        dev.wait_for(|printed| printed.contains(" leads\n"));
        dev
    }

    fn printed(&self) -> String {
        fs::read_to_string(&self.output).expect("it was created")
    }

    fn wait_for(&self, condition: impl Fn(&str) -> bool) {
        until(|| condition(&self.printed()), || self.printed());
    }

    fn pid_of(&self, node: u16) -> u32 {
        let printed = self.printed();
        let line = printed.split(&format!("  node {node} ")).nth(1);
        let pid = line.and_then(|line| line.split_whitespace().nth(2)?.parse().ok());
        pid.expect("the greeting has each node's pid")
    }

    fn stop(mut self, signal: &str) {
        Cluster::signal_pid(self.child.id(), signal);
        let status = self.child.wait().expect("our own child");
        assert!(status.success(), "{status}: {}", self.printed());
    }
}

impl Drop for Dev {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

fn last_leader(printed: &str) -> u16 {
    let leader = |line: &str| line.strip_circumfix("node ", " leads")?.parse().ok();
    printed.lines().rev().find_map(leader).expect("a leader")
}

/// A client of the example member.
async fn member(port: u16) -> Client {
    let node = format!("127.0.0.1:{port}").parse().expect("an address");
    let client = Client::new(vec![node], Duration::from_secs(30)).expect("a client");
    let body = json!({"email": MEMBER.0, "password": MEMBER.1});
    let session = client.expect(Method::POST, "/api/v1/sessions", Some(&body));
    let session = session.await.expect("the member signs in");
    client.with_token(session["access_token"].as_str().expect("a token"))
}

#[tokio::test(flavor = "multi_thread")]
async fn the_cluster_fails_over_stops_whole_and_keeps_its_data() {
    let folder = tempfile::tempdir().expect("a temporary directory");
    let dir = folder.path().join("a trial");
    let port = free_ports(0);
    let dev = Dev::start(&dir, &["--port", &port.to_string()]);
    assert!(dev.printed().contains(MEMBER.1));
    let warns = dev.printed().contains("not optimised");
    assert_eq!(warns, env!("MESTO_OPT_LEVEL") == "0");
    assert!(refusal(&dir, &[]).contains("another `mesto dev` is running"));

    let leader = last_leader(&dev.printed());
    Cluster::kill_pid(dev.pid_of(leader));
    dev.wait_for(|printed| last_leader(printed) != leader);
    dev.wait_for(|printed| printed.contains(&format!("node {leader} has exited")));
    let client = member(port + leader % 3).await;
    let rename = json!({"display_name": "Renamed"});
    let renamed = client.expect(Method::PATCH, "/api/v1/me", Some(&rename));
    renamed.await.expect("the others serve");
    dev.stop("INT");
    assert!((port..port + 3).all(is_free));

    for other in [["--nodes", "1"], ["--port", "8101"]] {
        let error = refusal(&dir, &other);
        assert!(error.contains(&format!("--nodes 3 --port {port}")), "{error}");
    }
    let dev = Dev::start(&dir, &[]);
    let client = member(port + leader - 1).await;
    let me = client.expect(Method::GET, "/api/v1/me", None).await;
    assert_eq!(me.expect("a profile")["display_name"], "Renamed");
    let space = client.expect(Method::GET, "/api/v1/spaces/nevsky", None);
    space.await.expect("the example space");
    dev.stop("TERM");
    assert!((port..port + 3).all(is_free));
}

#[test]
fn only_its_own_emails_are_marked_as_an_example() {
    let folder = tempfile::tempdir().expect("a temporary directory");
    let dir = folder.path().join("dev");
    let dev_emails = dir.join("node-1/mail");
    Dev::start(&dir, &["--nodes", "1", "--port", &free_ports(4).to_string()]).stop("TERM");
    fs::remove_file(dev_emails.join(".example")).expect("the first run has marked them");
    Dev::start(&dir, &[]).stop("TERM");
    assert!(!dev_emails.join(".example").exists(), "only a new example is marked");

    // The example is made anew, while `MESTO_DATA_DIR` names the directory of another node.
    fs::remove_dir_all(dir.join("node-1")).expect("the node's directory");
    let other_emails = dir.join("shared/mail");
    fs::create_dir_all(&other_emails).expect("the folder is writable");
    Dev::start(&dir, &[]).stop("TERM");
    assert!(dev_emails.join(".example").exists());
    assert!(!other_emails.join(".example").exists());
}

#[test]
fn no_node_outlives_a_killed_dev() {
    let folder = tempfile::tempdir().expect("a temporary directory");
    let port = free_ports(1);
    let words = ["--nodes", "1", "--port", &port.to_string()];
    let dev = Dev::start(&folder.path().join("trial"), &words);
    assert!(!is_free(port));
    drop(dev);
    until(|| is_free(port), || "the node still listens".to_owned());
}

#[test]
fn a_refused_run_names_the_cause_and_changes_nothing() {
    let folder = tempfile::tempdir().expect("a temporary directory");
    let dir = folder.path();
    let port = free_ports(2);
    let words = ["--port", &port.to_string()];
    let entries = || fs::read_dir(dir).expect("a directory").count();

    let taken = TcpListener::bind(("127.0.0.1", port + 1)).expect("it is free");
    let error = refusal(dir, &words);
    assert!(error.contains(&format!("127.0.0.1:{}", port + 1)), "{error}");
    drop(taken);
    assert!(refusal(dir, &["--port", "65535"]).contains("lower --port"));
    assert_eq!(entries(), 0);

    fs::create_dir(dir.join("node-2")).expect("the folder is writable");
    assert!(refusal(dir, &words).contains("has node-2"));
    assert_eq!(entries(), 1);

    let real = Cluster::prepare(1, "");
    assert!(refusal(real.folder(), &[]).contains("not written by `mesto dev`"));
    assert!(!real.data(1).exists());
}

#[test]
fn it_starts_and_stops_while_nobody_reads_its_output() {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let port = free_ports(3).to_string();
    let mut command = command(&folder.path().join("dev"), &["--nodes", "1", "--port", &port]);
    let _reader = super::output::stall_output(&mut command);

    let mut machine = super::machine::Machine::new();
    machine.http = format!("127.0.0.1:{port}");
    machine.spawn(command);
    until(|| machine.is_ready(), || machine.readiness());

    Cluster::signal_pid(machine.pid(), "TERM");
    assert_eq!(machine.await_exit(), Some(0));
}
