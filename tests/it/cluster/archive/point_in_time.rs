//! Restoring an archive to a moment, and the archives of restored clusters.

use std::time::Duration;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::{TO_DIRECTORY, files, first_index, text};
use crate::cluster::processes::{Cluster, OPERATOR};

impl Cluster {
    /// Checks that the first and the last moment of each listed stretch are restored from its
    /// folder, and that the moments just outside are refused unless they are listed too. Returns the
    /// listing.
    fn assert_listed_moments_restore(&self) -> Value {
        let archive = self.archive();
        let listing = self.done(&["archive", &archive, "--json"]);
        let listing: Value = serde_json::from_str(&listing).expect("JSON");

        // Each range has its folder, and whether it is one of times.
        let mut ranges = Vec::new();
        for folder in listing["folders"].as_array().expect("folders") {
            let name = folder["folder"].as_str().expect("a name");
            for moments in folder["moments"].as_array().expect("moments") {
                let index = |key: &str| moments[key].as_i64().expect("an index");
                let time_ms = |key: &str| {
                    let time: Timestamp = moments[key].as_str()?.parse().expect("a time");
                    Some(time.as_millisecond())
                };
                ranges.push((name, false, index("first_index")..=index("last_index")));
                if let Some(from_ms) = time_ms("from") {
                    ranges.push((name, true, from_ms..=time_ms("to").unwrap_or(i64::MAX)));
                }
            }
        }

        for (folder, is_time, range) in &ranges {
            let until = |moment: i64| {
                if !is_time {
                    return moment.to_string();
                }
                Timestamp::from_millisecond(moment).unwrap_or(Timestamp::MAX).to_string()
            };
            for moment in [*range.start(), *range.end()] {
                let printed = self.done(&["restore", &archive, "--until", &until(moment)]);
                assert!(printed.contains(&format!("archive      {folder}\n")), "{printed}");
                std::fs::remove_dir_all(self.data(1)).expect("its folder");
            }
            for moment in [range.start() - 1, range.end().saturating_add(1)] {
                let mut alike = ranges.iter().filter(|(_, other, _)| other == is_time);
                if moment >= 0 && !alike.any(|(_, _, range)| range.contains(&moment)) {
                    self.fails(&["restore", &archive, "--until", &until(moment)], "moments can:");
                }
            }
        }
        listing
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_pruned_moment_of_a_restored_cluster_is_refused() {
    let settings = format!("{TO_DIRECTORY}full_every_s = 1\n");
    let mut cluster = Cluster::prepare(1, &settings).begin().await;
    cluster.person("anna").await;
    cluster.shipped().await;
    let old = cluster.own_archive().await;
    let own = cluster.replace_by_restore("boris").await;
    let moment = Timestamp::now().to_string();

    cluster.person("clara").await;
    let end = cluster.shipped().await;
    let has_base =
        || async { files(&own.join("bases")).iter().any(|base| first_index(base) >= end) };
    cluster.until("a base has the last write", has_base).await;

    cluster.destroy_disks();
    for base in files(&own.join("bases")).iter().filter(|base| first_index(base) < end) {
        std::fs::remove_file(base).expect("our own file");
    }
    let archive = cluster.archive();
    cluster.fails(&["restore", &archive, "--until", &moment], "does not reach back");

    let listing = cluster.assert_listed_moments_restore();
    let all =
        ["bases", "log"].map(|kind| [files(&old.join(kind)), files(&own.join(kind))].concat());
    let bytes: u64 = all.concat().iter().map(|file| file.metadata().expect("a file").len()).sum();
    assert_eq!(listing["bytes"], bytes);

    // The same holds without a notice, which earlier releases did not always leave.
    std::fs::remove_dir_all(own.join("notice")).expect("our own folder");
    cluster.fails(&["restore", &archive, "--until", &moment], "does not reach back");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_bulk_cancellation_is_undone_and_the_two_histories_stay_apart() {
    let settings = format!("{TO_DIRECTORY}full_every_s = 2\n");
    let mut cluster = Cluster::prepare(1, &settings).begin().await;
    cluster.space("house", 2).await;
    let people = cluster.people("crowd", 2).await;
    cluster.book_day(1, &people, 1).await;
    let booked = cluster.active(1, &people[0]).await;
    assert_eq!(booked.len(), 24);
    tokio::time::sleep(Duration::from_millis(1_100)).await;
    let now_s = Timestamp::now().as_second();
    let day =
        |days: i64| Timestamp::from_second(now_s + days * 86_400).expect("a time").to_string();
    let all = json!({"space": "house", "starts_at": day(0), "ends_at": day(4)});
    let cancelled = cluster.post(1, "/admin/bookings/cancel", OPERATOR, &all).await;
    assert_eq!(cancelled.status, 200, "{cancelled:?}");
    assert!(cluster.active(1, &people[0]).await.is_empty());
    // The audit log tells the operator when it happened.
    let audit = cluster.get(1, "/admin/audit?limit=1", OPERATOR).await.body;
    let record = &audit["items"][0];
    let at: Timestamp = record["at"].as_str().and_then(|at| at.parse().ok()).expect("a time");
    let index = record["index"].as_u64().expect("an index");
    let end = cluster.shipped().await;
    let old = cluster.own_archive().await;

    // A base can be written before the log that leads to it. A restore to an earlier moment needs
    // that log.
    let reaches_the_end = |segment: &std::path::PathBuf| {
        let name = segment.file_name().and_then(|name| name.to_str()).expect("a name");
        let last = name.split('-').nth(1).and_then(|last| last.parse::<u64>().ok());
        name.ends_with(".log") && last >= Some(end)
    };
    let is_log_shipped = || async { files(&old.join("log")).iter().any(reaches_the_end) };
    cluster.until("the log is shipped", is_log_shipped).await;
    cluster.destroy_disks();
    let old_files = files(&old);

    let archive = cluster.archive();
    for (until, cause) in [
        ("2026-11-30T14:05:00", "offset from UTC"),
        ("0", "does not reach back"),
        ("2020-01-01T00:00:00Z", "does not reach back"),
        (&(end + 1).to_string(), "has no index"),
    ] {
        cluster.fails(&["restore", &archive, "--until", until], cause);
    }
    let base = files(&old.join("bases")).remove(0);
    cluster.fails(&["restore", text(&base), "--until", "5"], "single backup");
    assert!(!cluster.data(1).exists());

    let second_before = (at - jiff::SignedDuration::from_secs(1)).to_string();
    cluster.restore_archive(&["--until", &second_before]).await;
    assert_eq!(cluster.active(1, &people[0]).await, booked);
    cluster.book_day(1, &people, 2).await;
    cluster.shipped().await;
    assert_ne!(cluster.own_archive().await, old);
    assert_eq!(files(&old), old_files);

    for (flags, active) in [
        (&[][..], 48),
        (&["--until", &(index - 1).to_string()], 24),
        (&["--until", &index.to_string()], 0),
    ] {
        cluster.destroy_disks();
        let printed = cluster.restore_archive(flags).await;
        // The others are listed unless the head names the folder.
        assert_eq!(printed.contains("several clusters"), !flags.is_empty(), "{printed}");
        assert_eq!(cluster.active(1, &people[0]).await.len(), active);
    }
    cluster.terminate(1);
    let verified = cluster.done(&["verify", &archive]);
    assert!(verified.matches("archive  ").count() >= 2, "{verified}");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_moments_between_the_log_and_a_later_base_are_refused() {
    let mut cluster = Cluster::prepare(1, TO_DIRECTORY).begin().await;
    cluster.shipped().await;
    cluster.space("first", 1).await;
    cluster.shipped().await;
    cluster.space("early", 1).await;
    let log_end = cluster.shipped().await;
    let moment = Timestamp::now() + jiff::SignedDuration::from_mins(1);

    // Two days later a base is due. The node dies before its log has caught up with that.
    cluster.terminate(1);
    cluster.set_wall_clock(1, jiff::SignedDuration::from_hours(48));
    cluster.change_settings("[backup]\n", "[backup]\nfull_every_s = 1\n");
    cluster.spawn(1);
    cluster.ready().await;
    cluster.space("late", 1).await;
    let end = cluster.shipped().await;
    let own = cluster.own_archive().await;
    let has_base =
        || async { files(&own.join("bases")).iter().any(|base| first_index(base) >= end) };
    cluster.until("a base has the last write", has_base).await;
    cluster.destroy_disks();
    for file in files(&own.join("log")).into_iter().chain(files(&own.join("bases"))) {
        let is_newest_base = text(&file).ends_with(".base") && first_index(&file) >= end;
        if first_index(&file) > log_end && !is_newest_base {
            std::fs::remove_file(file).expect("our own file");
        }
    }

    let archive = cluster.archive();
    let between = (log_end + 1).to_string();
    cluster.fails(&["restore", &archive, "--until", &between], "only in a full copy");
    cluster.fails(&["restore", &archive, "--until", &moment.to_string()], "only in a full copy");

    let listing = cluster.assert_listed_moments_restore();
    assert_eq!(listing["folders"][0]["gaps"][0]["first_index"], log_end + 1);
}
