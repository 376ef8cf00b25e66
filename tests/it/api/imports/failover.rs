//! `mesto import` against real nodes, with the leader killed in the middle.

use std::fmt::Write as _;
use std::fs;
use std::process::Stdio;

use crate::cluster::processes::{Cluster, OPERATOR};

const DESKS: usize = 20;
const ROWS: usize = 8_000;

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn an_import_outlives_its_leader_and_books_each_row_once() {
    let mut cluster = Cluster::start("").await;
    cluster.space("house", DESKS).await;
    let mut members = "email\n".to_owned();
    let mut bookings = "email,desk,start,end\n".to_owned();
    for number in 0..DESKS {
        writeln!(members, "m{number}@example.org").expect("a string");
    }
    let days = jiff::civil::date(2024, 1, 1).series(jiff::Span::new().days(1));
    for day in days.take(ROWS / DESKS) {
        for n in 0..DESKS {
            writeln!(bookings, "m{n}@example.org,D-{n},{day} 09:00,{day} 17:00").expect("a string");
        }
    }
    let [members, bookings] =
        [("members", members + "nobody\n"), ("bookings", bookings)].map(|(name, text)| {
            let path = cluster.folder().join(format!("{name}.csv"));
            fs::write(&path, text).expect("the folder is writable");
            path.to_str().expect("a path").to_owned()
        });
    let output = cluster.mesto(&["import", "members", &members]).output();
    let output = output.expect("mesto runs");
    let text = String::from_utf8_lossy(&output.stdout);
    assert_eq!(output.status.code(), Some(3), "{output:?}");
    assert!(text.starts_with("row 22, email: "), "{text}");
    assert!(text.ends_with("21 rows: 20 created, 0 updated, 0 unchanged, 1 refused\n"));

    // The leader has the file, so the command must send it to another node.
    let leader = cluster.leader().await;
    let other = cluster.ids().into_iter().find(|id| *id != leader);
    let first = cluster.address(leader);
    let second = cluster.address(other.expect("a node"));
    let words = ["import", "bookings", &bookings, "--space", "house"];
    let mut command = cluster.mesto(&words);
    command.args(["--server", &first, "--server", &second, "--timeout-s", "120"]);
    let child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
    let has_begun = || async {
        let progress = cluster.get(leader, "/admin/imports", OPERATOR).await;
        progress.body["done"].as_u64() > Some(0)
    };
    cluster.until("the first batch", has_begun).await;
    cluster.kill(leader);
    let output = child.and_then(std::process::Child::wait_with_output);
    let output = output.expect("mesto runs");
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{output:?}");
    let is_in_the_middle = !text.contains(" 0 created") && !text.contains(" 0 unchanged");
    assert!(is_in_the_middle, "{text}");

    cluster.spawn(leader);
    cluster.ready().await;
    let again = format!("{ROWS} rows: 0 created, 0 updated, {ROWS} unchanged, 0 refused");
    assert_eq!(cluster.done(&words).trim(), again);
    cluster.converge().await;
}
