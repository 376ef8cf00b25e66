//! The data key on machines with their own files.
//!
//! This covers what disks and backups hold, members that lack the key, and restores without it.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

use mesto_booking::model::{PrivateKey, Wrappable, Wrapped};
use mesto_service::shared::{Clock as _, DataKeys, SystemClock};
use mesto_service::use_cases::accounts::tokens;
use serde_json::{Value, json};

use crate::api::accounts::credentials::code_at;
use crate::cluster::api::PASSWORD;
use crate::cluster::machine::{Machine, first_machine, joined};

/// A GET, or a POST of `body`, that must succeed.
async fn call(machine: &Machine, path: &str, token: &str, body: Option<Value>) -> Value {
    let client = mesto_raft::http_client_builder().build().expect("a client");
    let url = format!("http://{}/api/v1{path}", machine.http);
    let request = match body {
        Some(body) => client.post(url).json(&body),
        None => client.get(url),
    };
    let response = request.bearer_auth(token).send().await;
    let response = response.expect("the node answers");
    let status = response.status();
    let body = response.json().await.expect("JSON");
    assert!(status.is_success(), "{path}: {body}");
    body
}

fn account() -> Value {
    json!({"email": "anna@example.org", "password": PASSWORD})
}

/// Registers a user with two-factor authentication. Returns the access token and the TOTP secret.
async fn user_with_totp(machine: &Machine) -> (String, String) {
    let text = |value: &Value| value.as_str().expect("a text").to_owned();
    machine.run("cluster wait", 0);
    call(machine, "/users", "", Some(account())).await;
    let token = text(&call(machine, "/sessions", "", Some(account())).await["access_token"]);
    let secret = text(&call(machine, "/me/totp", &token, Some(json!({}))).await["secret"]);
    let code = json!({"code": code_at(SystemClock.now_ms(), &secret)});
    call(machine, "/me/totp/confirm", &token, Some(code)).await;
    (token, secret)
}

/// The bytes of a file, or of all files below a directory, without the blocks that are all zero.
fn content(path: &Path) -> Vec<u8> {
    if let Ok(entries) = fs::read_dir(path) {
        let paths = entries.map(|entry| entry.expect("an entry").path());
        return paths.map(|path| content(&path)).collect::<Vec<_>>().concat();
    }
    let bytes = fs::read(path).expect("a file");
    let blocks = bytes.chunks(4_096).filter(|block| **block != [0; 4_096]);
    blocks.collect::<Vec<_>>().concat()
}

fn positions<'a>(bytes: &'a [u8], part: &'a [u8]) -> impl Iterator<Item = usize> + 'a {
    (0..bytes.len()).filter(move |at| bytes[*at] == part[0] && bytes[*at..].starts_with(part))
}

/// Every key that a data key of `file` wraps anywhere in `bytes`.
fn unwrap_all(bytes: &[u8], file: &str) -> BTreeSet<Vec<u8>> {
    let data_keys = DataKeys::default();
    let mut found = BTreeSet::new();
    for key in file.lines().map(|line| data_keys.add(line)) {
        for at in positions(bytes, &key.0) {
            let value = bytes[at + 8..].split_first();
            let value = value.and_then(|(length, rest)| rest.get(..usize::from(*length)));
            let bytes = value.unwrap_or_default().to_vec();
            let opened = data_keys.open::<PrivateKey>(&Wrappable::Wrapped(Wrapped { key, bytes }));
            found.extend(opened.map(|key| key.expose().to_vec()));
        }
    }
    found
}

#[tokio::test]
async fn a_data_directory_and_a_backup_hold_no_key() {
    let mut first = first_machine();
    let (token, totp) = user_with_totp(&first).await;
    for verb in ["data-key", "webhook-key", "signing-key"] {
        first.run(&format!("cluster rotate {verb}"), 0);
    }
    let mut signing_in = account();
    signing_in["code"] = code_at(SystemClock.now_ms() + 30_000, &totp).into();
    call(&first, "/sessions", "", Some(signing_in)).await;
    first.run("cluster snapshot", 0);
    first.run("backup mesto/backup", 0);
    first.kill();

    let file = first.read("data.key");
    for place in ["data", "backup"] {
        let bytes = content(&first.path(place));
        let keys = unwrap_all(&bytes, &file);
        // Three signing keys, the webhook key and the TOTP secret at least.
        assert!(keys.len() >= 5, "{place}: {}", keys.len());
        assert!(keys.iter().any(|key| key.len() == 20), "{place}");
        assert!(keys.iter().any(|key| tokens::verify(&token, key, 0).is_ok()));
        let texts = file.lines().chain([&*totp]).map(str::as_bytes);
        for key in keys.iter().map(Vec::as_slice).chain(texts) {
            assert_eq!(positions(&bytes, key).next(), None, "{place}");
        }
    }
    assert!(file.lines().all(|key| !first.read("log").contains(key)));
}

#[tokio::test]
async fn every_member_stores_a_new_key_and_gets_a_missing_one_from_the_others() {
    let first = first_machine();
    let (token, _) = user_with_totp(&first).await;
    let mut second = joined(&first.token("--read-only"));
    first.await_members(&[1], &[2]);
    assert_eq!(second.read("data.key"), first.read("data.key"));
    second.run("cluster rotate data-key", 0);
    assert_eq!(first.read("data.key").lines().count(), 2);
    assert_eq!(second.read("data.key"), first.read("data.key"));

    second.kill();
    let refused = first.run("cluster rotate data-key", 1);
    assert!(refused.contains("node 2"), "{refused}");
    fs::remove_file(second.path("data.key")).expect("our own file");
    second.serve();
    let deadline = Instant::now() + Duration::from_secs(40);
    while !second.path("data.key").exists() {
        assert!(Instant::now() < deadline, "the keys never came");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    second.run("cluster wait", 0);
    call(&second, "/me", &token, None).await;
}

#[tokio::test]
#[ignore = "long; scripts/verify runs it"]
async fn a_lost_key_is_reported_and_a_restore_without_it_must_be_asked_for() {
    let mut old = first_machine();
    user_with_totp(&old).await;
    let backup = old.path("backup").display().to_string();
    old.run(&format!("backup {backup}"), 0);
    old.kill();
    fs::rename(old.path("data.key"), old.path("kept")).expect("our own file");
    old.serve();
    old.await_log("is missing");
    for command in ["cluster wait --timeout-s 1", "cluster rotate data-key --timeout-s 1"] {
        let refused = old.run(command, 1);
        assert!(refused.contains("data key"), "{refused}");
    }
    fs::rename(old.path("kept"), old.path("data.key")).expect("our own file");
    old.run("cluster wait", 0);
    old.kill();

    // This machine has another data key.
    let mut new = Machine::new();
    new.set_up("init", 0);
    let refused = new.run(&format!("restore {backup}"), 1);
    assert!(
        refused.contains("users affected: 1") && refused.contains("--without-data-key"),
        "{refused}"
    );
    new.run(&format!("restore {backup} --without-data-key"), 0);
    new.serve();
    new.run("cluster wait", 0);
    call(&new, "/sessions", "", Some(account())).await;
}

#[test]
fn a_key_file_that_is_deleted_or_outdated_under_a_node_is_refilled() {
    let first = first_machine();
    let second = joined(&first.token(""));
    first.await_members(&[1, 2], &[]);
    let oldest = first.read("data.key");
    first.run("cluster rotate data-key", 0);
    let two_keys = first.read("data.key");

    fs::remove_file(first.path("data.key")).expect("our own file");
    fs::write(second.path("data.key"), &oldest).expect("our own file");
    first.run("cluster rotate data-key", 0);
    let three_keys = first.read("data.key");
    assert!(three_keys.starts_with(&two_keys) && three_keys.lines().count() == 3);
    assert_eq!(second.read("data.key"), three_keys);
    let third = joined(&first.token(""));
    first.await_members(&[1, 2, 3], &[]);
    assert_eq!(third.read("data.key"), three_keys);

    // A node does not wait for a rotation, because it may hold the last copy.
    fs::remove_file(third.path("data.key")).expect("our own file");
    third.await_log("has been written again");
    assert_eq!(third.read("data.key"), three_keys);

    // First lines that the operator removes stay away.
    for machine in [&first, &second, &third] {
        fs::write(machine.path("data.key"), &three_keys[oldest.len()..]).expect("our own file");
    }
    first.run("cluster rotate data-key", 0);
    assert!(!second.read("data.key").contains(&oldest));
}

#[tokio::test]
async fn a_deleted_key_file_that_cannot_be_written_again_is_a_problem() {
    use crate::cluster::machine::until;

    let machine = first_machine();
    user_with_totp(&machine).await;
    assert!(!machine.run("doctor", 0).contains("data_key"));

    fs::create_dir(machine.path("data.key.partial")).expect("our own folder");
    fs::rename(machine.path("data.key"), machine.path("kept")).expect("our own file");
    until("it is reported", || machine.readiness().contains("data_key"));
    assert!(machine.doctor().contains("key file is gone"));
    assert!(machine.is_ready());

    fs::rename(machine.path("kept"), machine.path("data.key")).expect("our own file");
    until("it is over", || !machine.readiness().contains("data_key"));
}
