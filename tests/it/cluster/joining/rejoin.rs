//! `mesto rejoin`, and the self-repair of a node whose store is damaged.

use std::fs;
use std::os::unix::fs::FileExt as _;
use std::path::Path;
use std::process::Stdio;

use mesto_storage::{DataDir, DataDirOptions, Order, Tree};
use serde_json::Value;

use super::super::machine::{Machine, first_machine, joined, three_machines, until};
use super::super::processes::Cluster;

/// The names and sizes of all files below a folder.
fn listing(folder: &Path) -> Vec<(String, u64)> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).expect("our own folder") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            found.extend(listing(&path));
        }
        let bytes = fs::read(&path).map_or(0, |bytes| bytes.len() as u64);
        found.push((path.display().to_string(), bytes));
    }
    found.sort();
    found
}

/// Flips one byte in the first records of the log.
fn flip_a_byte(data: &Path) {
    let mut segments = listing(&data.join("db/journal")).into_iter();
    let (path, _) = segments.find(|(_, bytes)| *bytes > 4_096).expect("a segment");
    let file = fs::File::options().read(true).write(true).open(path);
    let file = file.expect("our own file");
    let mut byte = [0];
    file.read_exact_at(&mut byte, 300).expect("it is long enough");
    file.write_all_at(&[byte[0] ^ 1], 300).expect("it is writable");
}

/// Flips one byte in the first block of the state's newest table. The store still opens, and the
/// running node's scrub finds it.
fn flip_a_byte_of_a_table(data: &Path) {
    let store = DataDir::open(data, &DataDirOptions::default()).expect("the node is stopped");
    let engine = store.engine();
    let entries = engine.scan(Tree::State, &[], &[], Order::Ascending, usize::MAX);
    let entries = entries.expect("it is sound");
    // A key holds the table's id, the number of a blob, and that of a piece. The blob with the
    // highest number is a table's filter.
    let is_filter = |key: &[u8]| key.len() == 17 && key[9..13] == [0xff; 4];
    let (filter, _) = entries.iter().rfind(|(key, _)| is_filter(key)).expect("a table");
    let key = [&filter[..9], &[0_u8; 8][..]].concat();
    let block = engine.get(Tree::State, &key).expect("it is sound");
    let mut block = block.expect("a table has a block");
    block[8] ^= 1;
    let block = mesto_storage::Value::try_from(block).expect("it is as long as before");
    engine.insert(Tree::State, &key, block).expect("it is writable");
}

#[test]
#[ignore = "long; scripts/verify runs it"]
fn a_rejoin_needs_a_stopped_node_and_a_majority_and_can_be_repeated() {
    let [first, mut second, mut third] = three_machines();
    first.run("demo", 0);
    assert!(third.run("rejoin", 1).contains("stop the node first"));
    third.kill();
    second.kill();
    let before = listing(&third.path(""));
    let refusal = third.run("rejoin --timeout-s 2", 1);
    assert!(refusal.contains("majority") && refusal.contains("nothing was changed"), "{refusal}");
    assert_eq!(listing(&third.path("")), before);

    // The secrets are gone, and the first run is cut short after the cluster has admitted it.
    second.serve();
    let rejoin = format!("rejoin {} --timeout-s 60", first.token("--timeout-s 60"));
    for name in ["cluster.secret", "operator.token", "data.key"] {
        fs::remove_file(third.path(name)).expect("our own file");
    }
    assert!(third.run("rejoin", 1).contains("give a token"));
    fs::create_dir(third.path("operator.token.partial")).expect("our own folder");
    assert!(third.run(&rejoin, 1).contains("run the same command again"));
    fs::remove_dir(third.path("operator.token.partial")).expect("our own folder");
    for _ in 0..2 {
        assert!(third.run(&rejoin, 0).contains("node 4"));
    }
    third.run("verify mesto/data.old-1", 0);
    assert!(!third.path("data.old-2").exists());
    assert!(third.read("cluster.toml").contains("id = 4"));
    third.serve();
    third.await_members(&[1, 2, 4], &[]);
    third.run("admin grant member@example.com", 0);
}

#[test]
fn a_read_only_member_that_was_wiped_and_removed_stays_read_only() {
    let first = first_machine();
    let mut second = joined(&first.token("--read-only"));
    second.await_members(&[1], &[2]);
    until("it notes its role", || {
        fs::read_to_string(second.path("data.members"))
            .is_ok_and(|it| it.contains("\"read_only\":true"))
    });
    second.kill();
    second.wipe();
    first.run("cluster remove-node --id 2", 0);
    assert!(second.run("rejoin", 0).contains("read-only member"));

    // As if the command had been killed while it moved the new store into place.
    fs::create_dir(second.path("data/rejoined")).expect("our own folder");
    fs::rename(second.path("data/db"), second.path("data/rejoined/db")).expect("our own folder");
    second.serve();
    second.await_members(&[1], &[3]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_of_a_file_that_lists_all_rejoins_and_starts_under_its_old_number() {
    let mut cluster = Cluster::start("").await;
    cluster.space("house", 2).await;
    let people = cluster.people("crowd", 1).await;
    let config = fs::read(cluster.config()).ok();
    for new_id in [4, 5] {
        cluster.kill(2);
        cluster.done(&["rejoin", "--node", "2", "--timeout-s", "60"]);
        cluster.spawn(2);
        let check = ["cluster", "status", "--check"];
        let is_healthy =
            async || cluster.mesto(&check).output().is_ok_and(|it| it.status.success());
        cluster.until("three vote", is_healthy).await;
        assert_eq!(cluster.view(2).await.expect("a response")["node"], new_id);
    }
    assert_eq!(fs::read(cluster.config()).ok(), config);
    cluster.kill(1);
    cluster.ready().await;
    assert!(cluster.book_day(2, &people, 1).await > 0);
}

#[test]
#[ignore = "long; scripts/verify runs it"]
fn a_store_that_is_damaged_at_the_start_is_repaired_once_the_others_have_a_majority_and_only_once()
{
    let [first, mut second, mut third] = three_machines();
    first.run("demo", 0);
    third.stop();
    second.kill();
    flip_a_byte(&third.path("data"));
    third.serve();
    third.await_log("as soon as the others have a majority");
    until("it is alive", || third.get("/livez").starts_with("HTTP/1.1 200"));
    assert!(third.readiness().contains("repairs itself"));
    assert!(first.doctor().contains("(waiting_to_repair, node 3)"));
    assert!(!third.path("data.old-1").exists());
    second.serve();
    first.await_members(&[1, 2, 4], &[]);
    assert!(third.run("doctor", 0).contains("advice (repaired, node 4)"));
    third.run("verify mesto/data.old-1", 1);

    // A node writes this list a moment after it has joined, and tries no repair without it.
    let member_list = third.path("data/cluster.members");
    until("it has noted the members", || member_list.exists());
    third.stop();
    flip_a_byte(&third.path("data"));
    let refusal = third.run("serve", 1);
    assert!(refusal.contains("does not repair itself"), "{refusal}");
    assert!(!third.path("data.old-2").exists());
    third.run("rejoin", 0);
    third.serve();
    first.await_members(&[1, 2, 5], &[]);

    // The operator's removal stands.
    until("it has noted the members", || member_list.exists());
    third.stop();
    first.run("cluster remove-node --id 5", 0);
    flip_a_byte(&third.path("data"));
    let refusal = third.run("serve", 1);
    assert!(refusal.contains("was removed"), "{refusal}");
}

#[test]
#[ignore = "long; scripts/verify runs it"]
fn a_follower_that_is_damaged_under_load_votes_again_and_no_request_fails() {
    let [first, _second, mut third] = three_machines();
    first.run("cluster transfer-leader --to 1", 0);
    let load =
        "load --users 4 --desks 20 --rate 20 --warmup-s 0 --timeout-s 60 --json --quiet --seconds";
    first.run(&format!("{load} 2"), 0);
    third.stop();
    flip_a_byte_of_a_table(&third.path("data"));
    let mut loading = first.mesto(&format!("{load} 20"));
    let loading = loading.stdout(Stdio::piped()).stderr(Stdio::piped());
    let loading = loading.spawn().expect("mesto runs");
    third.serve();
    third.await_log("consensus has failed");
    third.await_log("has repaired itself");
    first.await_members(&[1, 2, 4], &[]);

    let output = loading.wait_with_output().expect("our own child");
    let report: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert!(output.status.success(), "{report}");
}

#[test]
fn a_finished_init_or_join_is_repeated_and_changes_nothing() {
    let mut first = first_machine();
    let join = format!("join {}", first.token(""));
    let second = Machine::new();
    second.set_up(&join, 0);
    first.kill();
    first.wipe();
    for (machine, verb) in [(&first, "init"), (&second, &join)] {
        assert!(machine.read("cluster.toml").contains("self_repair = true"));
        let before = listing(&machine.path(""));
        assert!(machine.set_up(verb, 0).contains("nothing was changed"));
        assert_eq!(listing(&machine.path("")), before);
    }
    assert!(second.set_up("init", 1).contains("mesto rejoin"));
    assert!(first.set_up("init --acme-domain example.com", 1).contains("exists already"));
}
