//! A bucket that is absent, full or silent, played by a server of the test's own.

use std::process::Command;
use std::sync::Arc;

use axum::http::{Method, StatusCode};
use parking_lot::Mutex;

use crate::cluster::processes::Cluster;

const TOKEN: &str = "the-session-token-of-a-test";

#[derive(Clone, Copy, Default)]
enum Mood {
    #[default]
    Absent,
    Full,
    Silent,
}

#[derive(Default)]
struct Server {
    mood: Mood,
    requests: usize,
}

async fn respond(mood: Mood, method: Method) -> (StatusCode, String) {
    let error = |code| format!("<Error><Code>{code}</Code><Request>{TOKEN}</Request></Error>");
    match mood {
        Mood::Absent => (StatusCode::NOT_FOUND, error("NoSuchBucket")),
        Mood::Full if method == Method::GET => (StatusCode::OK, "<ListBucketResult/>".to_owned()),
        Mood::Full => (StatusCode::INSUFFICIENT_STORAGE, error("QuotaExceeded")),
        Mood::Silent => std::future::pending().await,
    }
}

async fn serve() -> (String, Arc<Mutex<Server>>) {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await;
    let listener = listener.expect("a free port");
    let url = format!("http://{}", listener.local_addr().expect("it is bound"));
    let server = Arc::new(Mutex::new(Server::default()));
    let shared = Arc::clone(&server);
    let router = axum::Router::new().fallback(move |method: Method| {
        let mut server = shared.lock();
        server.requests += 1;
        respond(server.mood, method)
    });
    tokio::spawn(async { axum::serve(listener, router).await });
    (url, server)
}

/// A command that knows of no server but the test's, and has no credentials.
fn mesto(cluster: &Cluster, words: &[&str], url: &str) -> Command {
    let mut command = cluster.mesto(words);
    for (name, _) in std::env::vars_os() {
        if name.to_string_lossy().starts_with("AWS_") {
            command.env_remove(name);
        }
    }
    command.env("AWS_ENDPOINT_URL", url);
    command
}

fn with_credentials(mut command: Command) -> Command {
    command.envs([
        ("AWS_ACCESS_KEY_ID", "key"),
        ("AWS_SECRET_ACCESS_KEY", "secret"),
        ("AWS_SESSION_TOKEN", TOKEN),
    ]);
    command
}

fn error_of(mut command: Command) -> String {
    let output = command.output().expect("mesto runs");
    assert_eq!(output.status.code(), Some(1));
    String::from_utf8_lossy(&output.stderr).into_owned()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_bucket_that_is_absent_full_or_silent_raises_the_alarm_and_holds_up_no_booking() {
    let (url, server) = serve().await;
    let mut cluster = Cluster::prepare(1, "[backup]\nto = \"s3://bucket/mesto\"\n");
    let node = mesto(&cluster, &["serve", "--node", "1"], &url);
    cluster.spawn_as(1, with_credentials(node));
    cluster.done(&["cluster", "wait", "--live", "--node", "1"]);
    cluster.done(&["cluster", "init"]);
    cluster.ready().await;
    cluster.space("house", 1).await;
    let people = cluster.people("crowd", 1).await;
    cluster.hurried(cluster.alarm(1, Some("NoSuchBucket: create the bucket"))).await;
    for verb in ["restore", "verify"] {
        let command = with_credentials(mesto(&cluster, &[verb, "s3://bucket/mesto"], &url));
        let error = tokio::task::block_in_place(|| error_of(command));
        assert!(error.contains("NoSuchBucket") && !error.contains(TOKEN), "{error}");
    }
    server.lock().mood = Mood::Full;
    cluster.hurried(cluster.alarm(1, Some("QuotaExceeded"))).await;
    assert_eq!(cluster.book_day(1, &people, 1).await, 24);

    *server.lock() = Server { mood: Mood::Silent, requests: 0 };
    let hangs = || async { server.lock().requests > 0 };
    cluster.hurried(cluster.until("a request hangs", hangs)).await;
    assert_eq!(cluster.book_day(1, &people, 2).await, 24);
    assert!(cluster.series(1, "mesto_backup_age_seconds").await > 0);
    cluster.terminate(1);
    assert!(!cluster.logged(1).contains(TOKEN));
}

#[tokio::test(flavor = "multi_thread")]
async fn without_credentials_nobody_is_asked_for_any() {
    let (url, server) = serve().await;
    let cluster = Cluster::prepare(1, "");
    let mut command = mesto(&cluster, &["verify", "s3://bucket"], &url);
    command.env("AWS_METADATA_ENDPOINT", &url);
    let error = tokio::task::block_in_place(|| error_of(command));
    assert!(error.contains("set AWS_ACCESS_KEY_ID"), "{error}");
    assert_eq!(server.lock().requests, 0);
}
