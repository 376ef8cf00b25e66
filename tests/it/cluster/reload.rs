//! SIGHUP: a node reloads its configuration and keeps running.

use std::fs;
use std::io::Write as _;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;

use super::processes::{Cluster, OPERATOR};

const NEW_TOKEN: &str = "the-new-operator-token-of-a-test-0123456789";
const RELOADED: &str = "reloaded the configuration";
const REFUSED: &str = "cannot reload the configuration";

fn write_token(cluster: &Cluster, token: &str) {
    let path = cluster.folder().join("data/operator.token");
    fs::create_dir_all(cluster.folder().join("data")).expect("the folder is writable");
    fs::write(&path, token).expect("the folder is writable");
    fs::set_permissions(path, fs::Permissions::from_mode(0o600)).expect("our own file");
}

async fn await_log(cluster: &Cluster, from: usize, wanted: &str) -> String {
    let logged = || cluster.logged(1).split_off(from);
    cluster.until(wanted, || async { logged().contains(wanted) }).await;
    logged()
}

/// Writes the configuration, sends SIGHUP, and returns what was logged once that contains `wanted`.
async fn reload(cluster: &Cluster, config: &str, wanted: &str) -> String {
    let from = cluster.logged(1).len();
    fs::write(cluster.config(), config).expect("the folder is writable");
    Cluster::signal_pid(cluster.pid(1), "HUP");
    await_log(cluster, from, wanted).await
}

async fn accepts(cluster: &Cluster, token: &str) -> bool {
    let request = cluster.http.get(cluster.url(1, "/api/v1/cluster"));
    let response = request.bearer_auth(token).send().await;
    response.expect("the node lives").status() == 200
}

#[tokio::test(flavor = "multi_thread")]
async fn sighup_applies_log_level_and_token_or_nothing() {
    let mut cluster = Cluster::prepare(1, "");
    write_token(&cluster, OPERATOR);
    let mut serve = cluster.mesto(&["serve", "--node", "1"]);
    serve.env_remove("MESTO_OPERATOR_TOKEN");
    cluster.spawn_as(1, serve);
    await_log(&cluster, 0, "serving").await;
    cluster.done(&["cluster", "init"]);
    cluster.ready().await;
    let original = fs::read_to_string(cluster.config()).expect("it was written");
    let quiet = format!("{original}[http]\nread_ms = 2000\n[log]\nlevel = \"warn\"\n");

    // A bad configuration holds back a good token, and a bad token a good configuration.
    write_token(&cluster, NEW_TOKEN);
    let misplaced = format!("{quiet}token = \"{NEW_TOKEN}\"\n");
    let logged = reload(&cluster, &misplaced, REFUSED).await;
    assert!(logged.contains("unknown field `token`"), "{logged}");
    write_token(&cluster, "too-short");
    reload(&cluster, &quiet, REFUSED).await;
    let from = cluster.logged(1).len();
    assert!(accepts(&cluster, OPERATOR).await);
    await_log(&cluster, from, "status=200").await;

    write_token(&cluster, NEW_TOKEN);
    let logged = reload(&cluster, &quiet, "need a restart keys=\"http.read_ms\"").await;
    let applied = "applied=\"log.level, security.operator_token_file\"";
    assert!(logged.contains(applied), "{logged}");
    let from = cluster.logged(1).len();
    assert!(accepts(&cluster, NEW_TOKEN).await);
    assert!(!accepts(&cluster, OPERATOR).await);
    let logged = cluster.logged(1).split_off(from);
    assert!(!logged.contains("status="), "{logged}");

    let logged = reload(&cluster, &original, RELOADED).await;
    assert!(logged.contains("applied=\"log.level\""), "{logged}");
    assert!(accepts(&cluster, NEW_TOKEN).await);
    await_log(&cluster, from, "status=200").await;
    cluster.terminate(1);
    let logged = cluster.logged(1);
    assert_eq!(logged.matches("need a restart").count(), 1, "{logged}");
    for secret in [OPERATOR, NEW_TOKEN, "too-short"] {
        assert!(!logged.contains(secret), "{logged}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn sighup_during_start_up_is_handled_afterwards() {
    let mut cluster = Cluster::prepare(1, "");
    // A named pipe in place of the configuration holds the node at its first read.
    let config = cluster.config();
    let aside = cluster.folder().join("aside.toml");
    fs::rename(&config, &aside).expect("our own file");
    let made = Command::new("mkfifo").arg(&config).status();
    assert!(made.expect("mkfifo runs").success());
    cluster.spawn(1);
    let pipe = fs::File::options().write(true).open(&config);
    let mut pipe = pipe.expect("the node reads it");
    Cluster::signal_pid(cluster.pid(1), "HUP");
    fs::rename(&aside, &config).expect("our own file");
    let text = fs::read(&config).expect("our own file");
    pipe.write_all(&text).expect("the node still reads");
    drop(pipe);
    await_log(&cluster, 0, RELOADED).await;
    cluster.terminate(1);
}
