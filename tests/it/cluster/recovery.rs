//! Tests of restarting nodes, catching up, and checking their stored data.

use std::assert_matches;
use std::fs;
use std::time::Duration;

use mesto_testing::folders::files;
use reqwest::Method;
use serde_json::json;

use super::processes::{Cluster, OPERATOR};

#[tokio::test(flavor = "multi_thread")]
async fn all_nodes_are_killed_at_once_and_have_everything_again() {
    let mut cluster = Cluster::start("").await;
    cluster.space("house", 4).await;
    let people = cluster.people("crowd", 4).await;
    let cells = cluster.cells("house", 1, &people[0].token).await;
    let mut ids = Vec::new();
    for (number, cell) in cells.iter().take(40).enumerate() {
        let person = &people[number / 24];
        let response =
            cluster.book(number as u64 % 3 + 1, person, cell, None).await.expect("a response");
        assert_eq!(response.status, 201, "{response:?}");
        ids.push((number / 24, response.body["id"].clone()));
    }
    for id in cluster.ids() {
        cluster.kill(id);
    }
    for id in cluster.ids() {
        cluster.spawn(id);
    }
    cluster.ready().await;
    for (person, id) in ids {
        let path = format!("/bookings/{}", id.as_str().expect("an id"));
        let seen = cluster.get(2, &path, &people[person].token).await;
        assert_eq!(seen.body["status"], "active", "{seen:?}");
    }
    cluster.converge().await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_node_that_was_down_catches_up_by_log_and_by_snapshot() {
    let mut cluster = Cluster::start("snapshot_every_entries = 100\nkeep_log_entries = 20").await;
    cluster.space("house", 30).await;
    let people = cluster.people("crowd", 10).await;
    let leader = cluster.leader().await;
    let down = cluster.ids().into_iter().find(|id| *id != leader).expect("a follower");
    let up = cluster.ids().into_iter().find(|id| *id != down).expect("another");
    // So few entries that there has been no snapshot yet: the log alone brings it up.
    let cells = cluster.cells("house", 1, &people[0].token).await;
    cluster.kill(down);
    for cell in &cells[..10] {
        let booked = cluster.book(up, &people[0], cell, None).await;
        assert_eq!(booked.expect("a response").status, 201);
    }
    let view = cluster.view(leader).await.expect("a response");
    assert!(view["purged"].is_null(), "{view}");
    cluster.spawn(down);
    cluster.ready().await;
    cluster.converge().await;

    // Book enough that the entries which the node needs are purged before it returns, so only a
    // snapshot can bring it up to date.
    let had = cluster.view(down).await.expect("a response")["applied"].as_u64();
    cluster.kill(down);
    for day in 2..4 {
        assert!(cluster.book_day(up, &people, day).await >= 200);
    }
    let purged = async || {
        let view = cluster.view(leader).await;
        view.is_some_and(|view| view["purged"].as_u64() > had)
    };
    cluster.until("the leader has purged what the node lacks", purged).await;
    cluster.spawn(down);
    for step in ["sending", "receiving", "installed", "sent"] {
        let line = format!("{step} a snapshot");
        let is_logged = async || cluster.ids().iter().any(|id| cluster.logged(*id).contains(&line));
        cluster.until(&line, is_logged).await;
    }
    cluster.ready().await;
    cluster.converge().await;
    let view = cluster.view(down).await.expect("a response");
    assert!(view["snapshot"].as_u64().expect("it was sent a snapshot") > 200, "{view}");
    assert!(view["purged"].as_u64().is_some(), "{view}");
    // Each node's data directory passes the offline check.
    for id in cluster.ids() {
        cluster.terminate(id);
        let folder = cluster.data(id);
        let verified = cluster
            .mesto(&["verify", folder.to_str().expect("text")])
            .output()
            .expect("mesto runs");
        assert!(verified.status.success(), "{}", String::from_utf8_lossy(&verified.stdout));
    }
    for id in cluster.ids() {
        cluster.spawn(id);
    }
    cluster.ready().await;
    assert_eq!(
        cluster.active(down, &people[0]).await.len(),
        cluster.active(up, &people[0]).await.len()
    );
}

/// A crowd uses up the files that may be open, and without one neither a snapshot nor the next
/// piece of the log can be begun.
#[tokio::test(flavor = "multi_thread")]
#[cfg_attr(target_os = "linux", ignore = "long; scripts/verify runs it")]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: /proc")]
async fn a_crowd_of_connections_leaves_a_node_its_files() {
    let mut cluster = Cluster::start("snapshot_every_entries = 100\nkeep_log_entries = 20").await;
    cluster.space("house", 30).await;
    let people = cluster.people("crowd", 10).await;
    let leader = cluster.leader().await;
    // The first one is asked what is free.
    let mut others = cluster.ids().into_iter().skip(1);
    let node = others.rfind(|id| *id != leader).expect("another");
    cluster.terminate(node);
    cluster.spawn_with_files(node, 200);
    cluster.ready().await;
    let before = cluster.pid(node);

    let mut crowd = Vec::new();
    // A hundred are taken, and as many wait in the queue of the system.
    for _ in 0..210 {
        let connection = tokio::net::TcpStream::connect(cluster.address(node)).await;
        crowd.push(connection.expect("it is taken, or waits to be"));
    }
    let files = format!("/proc/{before}/fd");
    let open = || std::fs::read_dir(&files).map_or(0, Iterator::count);
    cluster.until("the node has taken what it takes", async || open() > 120).await;
    tokio::time::sleep(Duration::from_millis(200)).await;
    assert!(cluster.book_day(leader, &people, 2).await >= 200);
    let built = cluster.http.post(cluster.url(node, "/api/v1/cluster/snapshot"));
    let built = built.bearer_auth(OPERATOR).json(&json!({}));
    // On the connection that was open before the crowd came.
    let built = built.send().await.expect("a response");
    assert!(built.status().is_success(), "{built:?}");
    let files = std::fs::read_dir(cluster.data(node).join("snapshots"));
    assert_eq!(files.expect("the folder is there").count(), 1);
    drop(crowd);
    cluster.ready().await;
    cluster.converge().await;
    assert_eq!(cluster.pid(node), before);
    assert!(cluster.logged(node).contains("fewer client connections"));
}

/// As docs/operating/nodes.md has it.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_dead_machine_is_replaced_by_a_new_one() {
    let mut cluster = Cluster::start("").await;
    cluster.space("house", 2).await;
    let people = cluster.people("crowd", 2).await;
    assert!(cluster.book_day(1, &people, 1).await > 0);
    cluster.kill(2);
    let new = cluster.extend();
    cluster.spawn(new);
    let lives = async || cluster.view(new).await.is_some();
    cluster.until("the new machine lives", lives).await;
    let unasked = cluster.view(new).await.expect("a response");
    assert!(unasked["leader"].is_null(), "it waits to be told: {unasked}");
    cluster.add(new, 1);
    let through = cluster.address(1);
    cluster.done(&["cluster", "remove-node", "--id", "2", "--server", &through]);
    cluster.ready().await;
    cluster.converge().await;
    // Of three members one may die again.
    cluster.kill(1);
    assert!(cluster.book_day(new, &people, 2).await > 0);
    assert_eq!(cluster.active(new, &people[0]).await.len(), 48);
    // If the old machine is started again, its log explains why it does not serve.
    cluster.spawn(2);
    let told = async || cluster.logged(2).contains("was removed from its cluster");
    cluster.until("the removal is logged", told).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_wiped_disk_is_refused_under_its_old_id() {
    let mut cluster = Cluster::start("").await;
    cluster.space("house", 1).await;
    let anna = cluster.person("anna").await;
    let cells = cluster.cells("house", 1, &anna.token).await;
    let leader = cluster.leader().await;
    let wiped = cluster.ids().into_iter().find(|id| *id != leader).expect("a follower");
    cluster.kill(wiped);
    fs::remove_dir_all(cluster.data(wiped)).expect("its folder");
    cluster.spawn(wiped);
    let booked = cluster.book_surely(&anna, &cells[0], "two-of-three", leader).await;
    assert_eq!(booked.status, 201, "{booked:?}");
    cluster
        .until("the refusal is logged", || async { cluster.logged(wiped).contains("wiped") })
        .await;
    let ready = cluster.http.get(cluster.url(wiped, "/readyz")).send().await.expect("a response");
    assert_eq!(ready.status(), 503);
    let write = cluster.book(wiped, &anna, &cells[1], None).await.expect("a response");
    assert_matches!(write.status.as_u16(), 401 | 503, "{write:?}");
    // Nor does it help to add it once more: it is a member, which has forgotten what it promised.
    let (http, peer) = cluster.addresses(wiped);
    let id = wiped.to_string();
    let words = ["cluster", "add-node", "--id", &id, "--http", &http, "--peer", &peer];
    let mut again = cluster.mesto(&words);
    let again = again.args(["--server", &cluster.address(leader)]).output();
    let again = again.expect("mesto runs");
    let said = String::from_utf8_lossy(&again.stderr);
    assert!(!again.status.success() && said.contains("has lost its data"), "{said}");
}

#[tokio::test(flavor = "multi_thread")]
async fn an_account_with_its_sessions_lives_on_every_node() {
    let cluster = Cluster::start("").await;
    let anna = cluster.person("anna").await;
    for id in cluster.ids() {
        let me = cluster.get(id, "/me", &anna.token).await;
        assert_eq!(me.body["email"], anna.email.as_str(), "{me:?}");
    }
    let granted = cluster.mesto(&["admin", "grant", &anna.email]).output().expect("mesto runs");
    assert!(granted.status.success(), "{}", String::from_utf8_lossy(&granted.stderr));
    assert_eq!(cluster.get(3, "/me", &anna.token).await.body["role"], "admin");
    let out = cluster
        .call(2, Method::DELETE, "/sessions", Some(&anna.token), None, None)
        .await
        .expect("a response");
    assert_eq!(out.status, 204, "{out:?}");
    for id in cluster.ids() {
        let me = cluster.get(id, "/me", &anna.token).await;
        assert_eq!(me.status, 401, "node {id}: {me:?}");
    }
    let none = cluster
        .call(1, Method::GET, "/cluster", None, None, Some(&json!({})))
        .await
        .expect("a response");
    assert_eq!(none.status, 401, "{none:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn compacting_each_node_in_turn_keeps_every_booking_and_no_removed_title() {
    const TITLE: &str = "Zyzzyva";
    let mut cluster = Cluster::start("[mail]\ntransport = \"off\"").await;
    cluster.space("house", 1).await;
    let people = cluster.people("crowd", 1).await;
    let anna = &people[0];
    let token = &people[0].token;
    let cell = cluster.cells("house", 5, token).await.remove(0);
    let wish = json!({"desk": cell.desk, "starts_at": cell.starts_at, "title": TITLE});
    let booking = cluster.post(1, "/bookings", token, &wish).await.body;
    let path = format!("/bookings/{}", booking["id"].as_str().expect("an id"));
    cluster.post(1, "/cluster/snapshot", OPERATOR, &json!({})).await;
    let removed = cluster
        .call(1, Method::PATCH, &path, Some(token), None, Some(&json!({"title": null})))
        .await;
    assert_eq!(removed.expect("a response").status, 200);

    let mut count = 1;
    for id in cluster.ids() {
        cluster.converge().await;
        let data = cluster.data(id);
        let words = ["compact", "--node", &id.to_string()];
        let has_title = || {
            let mut contents = files(&data).into_iter().map(|it| fs::read(it).expect("a file"));
            contents.any(|it| String::from_utf8_lossy(&it).contains(TITLE))
        };
        let refused = cluster.try_done(&words).expect_err("the node runs");
        assert!(refused.to_string().contains("stop the node"), "{refused}");
        cluster.terminate(id);
        assert!(has_title());
        cluster.done(&words);
        assert!(!has_title());
        let leader = cluster.leader_but(Some(id)).await;
        count += cluster.book_day(leader, &people, id.cast_signed()).await;
        cluster.spawn(id);
        cluster.ready().await;
    }
    cluster.converge().await;
    assert_eq!(cluster.active(3, anna).await.len(), count);
}

#[tokio::test(flavor = "multi_thread")]
async fn compact_deletes_emails_and_old_data_only_with_purge_and_nothing_else() {
    let mut cluster = Cluster::prepare(1, "");
    let refused = cluster.try_done(&["compact", "--node", "1"]);
    let refused = refused.expect_err("there is no store").to_string();
    assert!(refused.contains("not a node's data directory"), "{refused}");
    cluster.spawn(1);
    cluster.try_answering(1, "/livez").await.expect("it starts");
    cluster.terminate(1);
    let only_copy = cluster.data(1).with_added_extension("old-1");
    fs::create_dir(&only_copy).expect("our own folder");
    let refused = cluster.try_done(&["compact", "--node", "1", "--purge"]);
    let refused = refused.expect_err("the store is empty").to_string();
    assert!(refused.contains("catch up") && only_copy.exists(), "{refused}");

    cluster.spawn(1);
    cluster.try_initialize().await.expect("it starts");
    cluster.space("house", 1).await;
    let people = cluster.people("crowd", 1).await;
    let cell = cluster.cells("house", 5, &people[0].token).await.remove(0);
    cluster.book(1, &people[0], &cell, None).await.expect("a response");
    let data = cluster.data(1);
    let has_email = || {
        let all = files(&data.join("mail"));
        all.iter().any(|it| it.extension().is_some_and(|it| it == "eml"))
    };
    cluster.until("the confirmation is written", || async { has_email() }).await;
    cluster.terminate(1);
    let old = [data.with_added_extension("old-1"), data.join("old-2")];
    let foreign = [data.with_added_extension("old-20260301"), data.join("mail")];
    for folder in old.iter().chain(&foreign) {
        fs::create_dir_all(folder).expect("our own folder");
        fs::write(folder.join("file"), "text").expect("our own folder");
    }
    let kept = |folders: &[_]| {
        let is_kept = |folder: &&std::path::PathBuf| folder.join("file").exists();
        folders.iter().filter(is_kept).count()
    };

    let said = cluster.done(&["compact", "--node", "1"]);
    assert_eq!(said.matches("--purge").count(), 3, "{said}");
    assert_eq!((has_email(), kept(&old)), (true, 2));
    let said = cluster.done(&["compact", "--node", "1", "--purge"]);
    assert!(said.contains("last two days"), "{said}");
    assert_eq!((has_email(), kept(&old), kept(&foreign)), (false, 0, 2));
    cluster.spawn(1);
    cluster.ready().await;
    assert_eq!(cluster.active(1, &people[0]).await.len(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_removed_node_serves_no_local_read() {
    let cluster = Cluster::start("").await;
    let anna = cluster.person("anna").await;
    let leader = cluster.leader().await;
    let removed = leader % 3 + 1;
    let read = async || cluster.get(removed, "/me?consistency=local", &anna.token).await.status;
    cluster.until("the member serves", async || read().await == 200).await;

    let through = cluster.address(leader);
    cluster.done(&["cluster", "remove-node", "--id", &removed.to_string(), "--server", &through]);

    cluster.until("the removed node refuses", async || read().await == 503).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_node_without_a_majority_ends_its_event_streams() {
    let mut cluster = Cluster::start("").await;
    cluster.space("house", 1).await;
    let request = cluster.http.get(cluster.url(1, "/api/v1/spaces/house/events"));
    let stream = request.timeout(Duration::from_secs(60)).send().await.expect("a response");

    cluster.kill(2);
    cluster.kill(3);

    let events = stream.text().await.expect("the stream ends");
    assert!(events.contains("event: ready"), "{events}");
}
