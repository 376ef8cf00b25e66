//! Tests of retention in other folders, with a base a day that is kept for ten days.

use std::fs;
use std::path::PathBuf;

use serde_json::json;

use super::*;
use crate::archive::catalog::hour_folder;
use crate::archive::inspect::tests::settings;

const DAY_MS: u64 = 24 * 3_600_000;
const GRANDPARENT: u8 = 1;
const PARENT: u8 = 2;
const OWN: u8 = 3;
const STRANGER: u8 = 4;

fn id(cluster: u8) -> String {
    format!("{cluster:032x}")
}

struct Place {
    root: tempfile::TempDir,
    pruner: Pruner,
    earlier: Vec<String>,
}

impl Place {
    /// The parent has shipped from day 100 to 105, and was replaced on day 106.
    fn new() -> Self {
        let root = tempfile::tempdir().expect("a temporary folder");
        let settings = ArchiveSettings {
            full_every_ms: DAY_MS,
            keep_ms: 10 * DAY_MS,
            ..settings(root.path())
        };
        let restored_at_ms = 106 * DAY_MS;
        let ancestor = Ancestor { cluster: id(PARENT), index: 105, restored_at_ms, is_copy: false };
        let pruner = Pruner { settings, ancestor: Some(ancestor), has_rival: false, now_ms: 0 };

        let place = Self { root, pruner, earlier: Vec::new() };
        place.ship(&id(PARENT), 100..=105);
        place
    }

    fn path(&self, folder: &str) -> PathBuf {
        self.root.path().join(folder)
    }

    fn write(&self, folder: &str, name: &str, text: &str) {
        let file = self.path(folder).join(name);
        fs::create_dir_all(file.parent().expect("it has one")).expect("it is writable");
        fs::write(file, text).expect("it is writable");
    }

    /// Writes a base and a segment for each day, with the day as their index.
    fn ship(&self, folder: &str, days: impl IntoIterator<Item = u64>) {
        for day in days {
            let ms = day * DAY_MS;
            self.write(folder, &format!("bases/{day}-{ms}-{ms}.base"), "base");
            self.write(folder, &format!("{}/{day}-{day}-{ms}.log", hour_folder(ms)), "log");
        }
    }

    fn leave_notice(&self, cluster: u8, predecessors: &[u8], day: u64) {
        let announcement = json!({
            "cluster": cluster, "predecessors": predecessors, "standing": "serving",
            "used_at_ms": 0, "nodes": 1, "has_most_addresses": true, "gives_way": false,
            "insists": false,
        });
        let notice = json!({"announcement": announcement, "at_ms": day * DAY_MS});
        self.write(&id(cluster), "notice/notice.json", &notice.to_string());
    }

    fn open(&self, folder: &str) -> Archive {
        let ArchiveSettings { location, s3, .. } = &self.pruner.settings;
        Archive::open(location.join(folder), s3).expect("a directory needs no settings")
    }

    fn prune_on(&mut self, day: u64) -> Outcome {
        fs::create_dir_all(self.path(&id(OWN))).expect("it is writable");
        let mut names = self.open("").store.folders("").expect("a listing");
        names.retain(|name| *name != id(OWN));
        let others = OtherFolders { names, earlier: self.earlier.clone() };

        self.pruner.now_ms = day * DAY_MS;
        self.pruner.prune(&self.open(&id(OWN)), &others, || true).expect("it can be listed")
    }

    /// Lets the cluster ship from its restore until `day`, and prunes.
    fn run_until(&mut self, day: u64) -> Outcome {
        self.ship(&id(OWN), 106..=day);
        self.prune_on(day)
    }

    fn days(&self, folder: &str) -> Vec<u64> {
        let bases = self.open(folder).bases().unwrap_or_default();
        bases.iter().map(|base| base.index).collect()
    }
}

#[track_caller]
fn assert_names(outcome: &Outcome, folder: &str, reason: &str) {
    let advice = outcome.advice.as_deref().unwrap_or_default();
    assert!(advice.contains(&format!("{folder} ({reason}")), "{advice:?}");
}

#[test]
fn an_ancestor_loses_its_chains_day_by_day_and_then_its_folder() {
    let mut place = Place::new();
    let waiting = Outcome { advice: None, has_waiting: true };
    assert_eq!(place.run_until(113), waiting);
    assert_eq!(place.days(&id(PARENT)), [103, 104, 105]);

    // Its last state held until the restore.
    assert_eq!(place.run_until(115), waiting);
    assert_eq!(place.days(&id(PARENT)), [105]);

    assert_eq!(place.run_until(116), Outcome::default());
    assert!(!place.path(&id(PARENT)).exists());
}

#[test]
fn a_notice_leads_to_the_grandparent_and_outlasts_its_folder() {
    let mut place = Place::new();
    place.leave_notice(PARENT, &[GRANDPARENT, STRANGER], 100);
    place.ship(&id(STRANGER), [99]);
    place.run_until(116);
    assert!(place.days(&id(PARENT)).is_empty());

    place.ship(&id(GRANDPARENT), [99]);
    let outcome = place.prune_on(116);
    assert!(!place.path(&id(GRANDPARENT)).exists());
    assert_eq!(place.days(&id(STRANGER)), [99], "it only ran at the same addresses");
    assert_names(&outcome, &id(STRANGER), "this cluster is not known");
}

#[test]
fn a_grandparent_that_was_kept_in_place_of_the_parent_keeps_its_folder() {
    let mut place = Place::new();
    place.leave_notice(PARENT, &[GRANDPARENT], 100);
    place.ship(&id(GRANDPARENT), [99, 101]);
    place.leave_notice(GRANDPARENT, &[], 101);

    let file = place.path(&id(GRANDPARENT)).join("notice/notice.json");
    let text = fs::read(&file).expect("it was just written");
    let mut notice: serde_json::Value = serde_json::from_slice(&text).expect("it is JSON");
    notice["announcement"]["overruled"] =
        json!([{"cluster": PARENT, "accepts_double_bookings": false, "at_ms": 101 * DAY_MS}]);
    fs::write(file, notice.to_string()).expect("it is writable");

    let outcome = place.run_until(130);

    assert_eq!(place.days(&id(GRANDPARENT)), [99, 101]);
    assert_names(&outcome, &id(GRANDPARENT), "this cluster is not known");
}

#[test]
fn the_bases_of_a_short_lived_parent_count_for_the_grandparents_age() {
    let mut place = Place::new();
    place.leave_notice(PARENT, &[GRANDPARENT], 100);
    place.ship(&id(GRANDPARENT), [99]);
    place.run_until(109);
    assert_eq!(place.days(&id(GRANDPARENT)), [99]);
    place.run_until(110);
    assert!(!place.path(&id(GRANDPARENT)).exists());
}

#[test]
fn nothing_is_removed_until_the_cluster_has_a_base() {
    let mut place = Place::new();
    place.prune_on(200);
    assert_eq!(place.days(&id(PARENT)).len(), 6);
}

#[test]
fn a_jump_of_the_clock_counts_as_one_day() {
    let mut place = Place::new();
    place.ship(&id(OWN), [106, 107, 500]);
    place.prune_on(500);
    assert_eq!(place.days(&id(PARENT)).len(), 6);
}

#[test]
fn an_ancestor_that_ships_on_keeps_every_chain() {
    let mut place = Place::new();
    place.ship(&id(PARENT), [112]);
    let outcome = place.run_until(120);
    assert_eq!(place.days(&id(PARENT)).len(), 7);
    assert_names(&outcome, &id(PARENT), "its cluster has run");

    place.run_until(122);
    assert!(!place.path(&id(PARENT)).exists(), "it has been silent for ten days");
}

#[test]
fn an_idle_rival_keeps_its_folder() {
    for is_heard in [false, true] {
        let mut place = Place::new();
        place.pruner.has_rival = is_heard;
        if !is_heard {
            place.leave_notice(PARENT, &[], 130);
        }
        let outcome = place.run_until(130);
        assert_eq!(place.days(&id(PARENT)).len(), 6);
        assert_names(&outcome, &id(PARENT), "its cluster has run");
    }
}

#[test]
fn a_copy_leaves_its_original_alone() {
    let mut place = Place::new();
    place.pruner.ancestor.as_mut().expect("it has one").is_copy = true;
    place.run_until(130);
    assert_eq!(place.days(&id(PARENT)).len(), 6);
}

#[test]
fn only_the_own_folders_that_the_cluster_has_left_are_removed() {
    let mut place = Place::new();
    let [moved, fork] = ["moved-7-aa", "fork-bb"].map(|kind| format!("{}-{kind}", id(OWN)));
    place.ship(&moved, [107]);
    place.ship(&fork, [107]);
    place.earlier.push(moved.clone());

    let outcome = place.run_until(117);
    assert!(!place.path(&moved).exists());
    assert_eq!(place.days(&fork), [107]);
    assert_names(&outcome, &fork, "this cluster is not known");
}

#[test]
fn an_unrelated_cluster_that_ships_is_not_named() {
    let mut place = Place::new();
    place.ship(&id(STRANGER), 50..=130);
    assert_eq!(place.run_until(130), Outcome::default());
    assert_eq!(place.days(&id(STRANGER)).len(), 81);
}

#[test]
fn a_folder_with_a_wrong_date_is_named() {
    let mut place = Place::new();
    place.ship(&id(PARENT), [9_000]);
    assert_names(&place.run_until(130), &id(PARENT), "it is dated in the future");
}

#[test]
fn an_interrupted_removal_is_finished() {
    let mut place = Place::new();
    fs::remove_dir_all(place.path(&id(PARENT)).join("bases")).expect("our own folder");
    place.run_until(116);
    assert!(!place.path(&id(PARENT)).exists());
}
