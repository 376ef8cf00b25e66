//! Tests of backup, and of restoring a cluster from a backup or a surviving node.

use std::fs;
use std::io::Write as _;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::{Output, Stdio};

use serde_json::{Value, json};

use super::processes::{Cluster, OPERATOR};

fn run(cluster: &Cluster, words: &[&str]) -> Output {
    cluster.mesto(words).output().expect("mesto runs")
}

/// Runs a command that must fail, and returns its output.
fn refused(cluster: &Cluster, words: &[&str]) -> String {
    let output = run(cluster, words);
    assert!(!output.status.success(), "{words:?} was done");
    [output.stdout, output.stderr]
        .iter()
        .map(|text| String::from_utf8_lossy(text).into_owned())
        .collect()
}

fn text(path: &Path) -> &str {
    path.to_str().expect("a path of ours is text")
}

/// Returns the text after `name` in a command's output.
fn said<'a>(printed: &'a str, name: &str) -> &'a str {
    let line = printed.lines().find_map(|line| line.strip_prefix(name));
    line.unwrap_or_else(|| panic!("no {name} in {printed}")).trim()
}

fn part(view: &Value, name: &str) -> String {
    view[name].as_str().expect("a text").to_owned()
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_backup_that_is_taken_under_load_becomes_a_new_cluster() {
    let mut cluster = Cluster::start(
        "snapshot_every_entries = 200\nkeep_log_entries = 20\n[mail]\ntransport = \"off\"",
    )
    .await;
    cluster.space("house", 30).await;
    let people = cluster.people("crowd", 10).await;
    let booked = cluster.book_day(1, &people, 1).await;
    assert!(booked > 0, "there is something to be kept");
    let kept = cluster.active(2, &people[0]).await.len();
    let old = part(&cluster.view(1).await.expect("a response"), "cluster");

    // An administrator is not trusted with the signing keys.
    let admin = cluster.person("admin").await;
    cluster.done(&["admin", "grant", &admin.email]);
    let path = "/api/v1/cluster/backup";
    for (token, status) in [(admin.token.as_str(), 403), (OPERATOR, 200)] {
        let response = cluster.http.get(cluster.url(3, path));
        let response = response.bearer_auth(token).send().await.expect("a response");
        assert_eq!(response.status(), status);
    }

    // Writes go on while it is taken.
    let file = cluster.folder().join("mesto.backup");
    let (printed, written) = tokio::join!(
        async { tokio::task::block_in_place(|| cluster.done(&["backup", text(&file)])) },
        cluster.book_day(2, &people, 2)
    );
    assert!(written > 0, "nobody waits for a backup");
    let mode = fs::metadata(&file).expect("the backup").permissions().mode();
    assert_eq!(mode & 0o777, 0o600, "it holds secrets");
    assert_eq!(said(&printed, "cluster"), old);
    let verified = cluster.done(&["verify", text(&file)]);
    assert_eq!(said(&verified, "digest"), said(&printed, "digest"));

    // Everything that was acknowledged before it began is in it; what comes after it is not.
    let last = cluster.book_day(1, &people, 3).await;
    assert!(last > 0);
    let refusal = refused(&cluster, &["restore", text(&file)]);
    assert!(refusal.contains("is not empty"), "{refusal}");
    // Two of three that serve are a cluster, whatever one directory looks like.
    cluster.terminate(3);
    fs::remove_dir_all(cluster.data(3)).expect("its folder");
    let beside = refused(&cluster, &["restore", text(&file), "--node", "3"]);
    assert!(beside.contains("serves: nothing was done"), "{beside}");
    for id in [1, 2] {
        cluster.terminate(id);
        fs::remove_dir_all(cluster.data(id)).expect("its folder");
    }
    let restored = cluster.done(&["restore", text(&file)]);
    for id in cluster.ids() {
        cluster.spawn(id);
    }
    cluster.ready().await;
    cluster.converge().await;
    let view = cluster.view(2).await.expect("a response");
    assert_eq!(part(&view, "cluster"), said(&restored, "new cluster"));
    assert_ne!(part(&view, "cluster"), old);
    assert_eq!(part(&view, "digest"), said(&printed, "digest"), "the same state");
    let nodes = view["nodes"].as_array().expect("nodes");
    assert!(nodes.len() == 3 && nodes.iter().all(|node| node["voter"] == true));
    // Sessions and bookings survive, and new bookings succeed.
    let seen = cluster.active(3, &people[0]).await.len();
    assert!(seen >= kept, "{seen} of {kept}");
    assert!(cluster.book_day(3, &people, 4).await > 0);
    for id in cluster.ids() {
        cluster.terminate(id);
        cluster.done(&["verify", text(&cluster.data(id))]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_client_that_follows_changes_begins_again_after_a_restore() {
    let mut cluster = Cluster::prepare(1, "").begin().await;
    cluster.space("house", 2).await;
    let newest = cluster.get(1, "/admin/audit", OPERATOR).await.body;
    let follow = format!("/admin/audit?order=oldest&cursor={}", part(&newest, "resume_cursor"));
    let file = cluster.folder().join("mesto.backup");
    cluster.done(&["backup", text(&file)]);

    cluster.terminate(1);
    cluster.spawn(1);
    cluster.ready().await;
    assert_eq!(cluster.get(1, &follow, OPERATOR).await.status, 200, "a restart is no restore");

    // The backup has the cursor's record, but the client may have read later data.
    cluster.terminate(1);
    fs::remove_dir_all(cluster.data(1)).expect("its folder");
    cluster.done(&["restore", text(&file)]);
    cluster.spawn(1);
    cluster.ready().await;
    assert_eq!(cluster.get(1, &follow, OPERATOR).await.code(), "cursor_expired");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_container_restores_its_own_node_from_a_pipe() {
    let source = Cluster::prepare(1, "").begin().await;
    let file = source.folder().join("mesto.backup");
    source.done(&["backup", text(&file)]);
    let backup = fs::read(file).expect("the backup");
    for name in ["-", "/dev/stdin"] {
        let target = Cluster::prepare(3, "");
        let mut command = target.mesto(&["restore", name]);
        command.env("MESTO_NODE", "2").stdin(Stdio::piped());
        let mut child = command.stdout(Stdio::null()).spawn().expect("mesto runs");
        let written = child.stdin.take().expect("a pipe").write_all(&backup);
        assert!(child.wait().expect("it ends").success() && written.is_ok());
        assert_eq!([1, 2, 3].map(|id| target.data(id).exists()), [false, true, false]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_backup_that_is_damaged_or_cut_off_is_refused() {
    let mut cluster = Cluster::start("").await;
    cluster.space("house", 2).await;
    let file = cluster.folder().join("mesto.backup");
    cluster.done(&["backup", text(&file), "--local"]);
    let whole = fs::read(&file).expect("the backup");
    for id in cluster.ids() {
        cluster.terminate(id);
    }
    let unreachable = refused(&cluster, &["backup", text(&file), "--timeout-s", "1"]);
    assert!(unreachable.contains("no node answered"), "{unreachable}");
    assert_eq!(fs::read(&file).expect("the backup"), whole, "the old one stays");
    fs::remove_dir_all(cluster.data(1)).expect("its folder");
    let mut flipped = whole.clone();
    flipped[whole.len() / 2] ^= 4;
    for bytes in [&flipped[..], &whole[..whole.len() - 1], &whole[..100], b"else"] {
        fs::write(&file, bytes).expect("the folder is writable");
        for words in [&["restore", text(&file), "--node", "1"][..], &["verify", text(&file)]] {
            let refusal = refused(&cluster, words);
            assert!(refusal.contains("is not a valid backup"), "{refusal}");
        }
        assert!(!cluster.data(1).exists(), "nothing was begun");
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn the_survivor_of_a_lost_majority_is_restored_into_a_cluster_that_grows_again() {
    // Digests are compared over some seconds, in which nothing may be written; how far the mail has
    // come would be.
    let mut cluster = Cluster::start("[mail]\ntransport = \"off\"").await;
    cluster.space("house", 30).await;
    let people = cluster.people("crowd", 5).await;
    assert!(cluster.book_day(1, &people, 1).await > 0);
    cluster.converge().await;
    let before = cluster.view(2).await.expect("a response");
    let kept = cluster.active(2, &people[0]).await.len();
    let survivor = cluster.data(2);
    let aside = cluster.folder().join("survivor");
    // The node is killed, so its latest changes are only in its log.
    cluster.kill(2);
    fs::rename(&survivor, &aside).expect("its folder");
    let words = ["recover", text(&aside), "--node", "2"];
    let alive = refused(&cluster, &words);
    assert!(alive.contains("the cluster has a majority"), "{alive}");
    cluster.kill(1);
    let told = refused(&cluster, &words);
    assert!(told.contains("nothing was done"), "{told}");
    assert!(!survivor.exists());

    // A lone node can back up its own state, but does not claim that it includes every acknowledged
    // write.
    let file = cluster.folder().join("last.backup");
    let fresh = refused(&cluster, &["backup", text(&file), "--timeout-s", "4"]);
    assert!(fresh.contains("no_leader") && !file.exists(), "{fresh}");
    let local = cluster.done(&["backup", text(&file), "--local"]);
    assert_eq!(said(&local, "digest"), part(&before, "digest"));
    let says_so = async || cluster.logged(3).contains("this node reaches no majority");
    cluster.until("who is alone logs that", says_so).await;
    cluster.kill(3);

    let sure = [&words[..], &["--yes-i-accept-data-loss"]].concat();
    let printed = cluster.done(&sure);
    assert!(printed.contains(&part(&before, "digest")), "{printed}");
    let again = refused(&cluster, &sure);
    assert!(again.contains("is not empty"), "{again}");
    cluster.done(&["verify", text(&aside)]);
    cluster.spawn(2);
    cluster.ready().await;
    // The new cluster now serves at an address of the old one, and its responses say nothing about
    // the old cluster.
    let first = cluster.data(1);
    let away = cluster.folder().join("first");
    fs::rename(&first, &away).expect("its folder");
    let other = refused(&cluster, &["recover", text(&aside), "--node", "1"]);
    assert!(other.contains("is another cluster"), "{other}");
    assert!(other.contains("Compare all nodes"), "{other}");
    fs::rename(&away, &first).expect("its folder");
    let after = cluster.view(2).await.expect("a response");
    assert_eq!(after["digest"], before["digest"]);
    assert_eq!(part(&after, "cluster"), said(&printed, "new cluster"));
    assert!(after["applied"].as_u64() > before["applied"].as_u64());
    assert_eq!(cluster.active(2, &people[0]).await.len(), kept);

    assert!(cluster.book_day(2, &people, 2).await > 0);

    // The old ones come back, with a majority of their own: they ask first, and give way to the one
    // that serves.
    for id in [1, 3] {
        cluster.spawn(id);
        cluster.done(&["cluster", "wait", "--live", "--node", &id.to_string()]);
        let user = json!({"email": "anna@example.com", "password": "a-long-password"});
        let refusal = cluster.post(id, "/users", &people[0].token, &user).await;
        assert!(refusal.status == 503, "{refusal:?}");
        let problems = cluster.view(id).await.expect("a response")["problems"].to_string();
        assert!(problems.contains("took its place"), "{problems}");
    }
    let old = cluster.view(1).await.expect("a response");
    assert_eq!(old["cluster"], before["cluster"]);
    let mut problems = old["problems"].as_array().expect("a list").iter();
    assert!(problems.any(|problem| problem["kind"] == "held"), "{old}");
    assert_eq!(cluster.get(2, "/spaces", &people[0].token).await.status, 200);
    let new = cluster.view(2).await.expect("a response");
    assert_ne!(new["digest"], old["digest"]);
    assert_eq!(new["nodes"].as_array().map(Vec::len), Some(1));

    // Emptied, they join the new one, under their old numbers.
    for id in [1, 3] {
        cluster.kill(id);
        fs::remove_dir_all(cluster.data(id)).expect("its folder");
    }
    for id in [1, 3] {
        cluster.spawn(id);
        let lives = format!("node {id} lives");
        cluster.until(&lives, || async { cluster.view(id).await.is_some() }).await;
    }
    for id in [1, 3] {
        cluster.add(id, 2);
    }
    cluster.ready().await;
    cluster.converge().await;
    assert!(cluster.book_day(3, &people, 3).await > 0);
    cluster.converge().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_picture_and_the_logo_survive_the_loss_of_a_node_and_a_restore() {
    const PICTURE: &str = "/api/v1/spaces/house/halls/Hall/image";
    const LOGO: &str = "/api/v1/branding/logo";
    async fn served(cluster: &Cluster, node: u64) -> [Vec<u8>; 2] {
        let mut files = [Vec::new(), Vec::new()];
        for (file, path) in files.iter_mut().zip([PICTURE, LOGO]) {
            let response = cluster.http.get(cluster.url(node, path)).send().await;
            let response = response.expect("a response");
            assert_eq!(response.status(), 200, "{path}");
            *file = response.bytes().await.expect("a body").to_vec();
        }
        files
    }
    let mut cluster = Cluster::start("").await;
    cluster.space("house", 1).await;
    let leader = cluster.leader().await;
    // The picture takes three commands.
    let picture = crate::api::branding::png(1, 300);
    for (path, file) in [
        ("/api/v1/admin/spaces/house/halls/Hall/image", picture.clone()),
        ("/api/v1/admin/branding/logo", crate::api::branding::png(2, 8)),
    ] {
        let put = cluster.http.put(cluster.url(leader % 3 + 1, path));
        let response = put.bearer_auth(OPERATOR).body(file).send().await;
        assert_eq!(response.expect("a response").status(), 200);
    }
    let before = served(&cluster, leader).await;
    let pixels = |file: &[u8]| image::load_from_memory(file).expect("an image");
    assert!(pixels(&before[0]) == pixels(&picture));
    let file = cluster.folder().join("mesto.backup");
    cluster.done(&["backup", text(&file)]);

    cluster.kill(leader);
    let next = cluster.leader_but(Some(leader)).await;
    assert!(served(&cluster, next).await == before);

    for id in cluster.running() {
        cluster.kill(id);
    }
    for id in cluster.ids() {
        fs::remove_dir_all(cluster.data(id)).expect("its folder");
    }
    cluster.done(&["restore", text(&file)]);
    for id in cluster.ids() {
        cluster.spawn(id);
    }
    cluster.ready().await;
    assert!(served(&cluster, leader).await == before);
}
