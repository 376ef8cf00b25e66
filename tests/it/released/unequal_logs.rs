//! Three nodes of format 8 that were killed one after another serve all that they acknowledged.
//!
//! Node 3 is far behind. Node 2 has every acknowledged booking. Node 1 led, and also has a booking
//! that no other node has. Whether that one survives depends on who is elected.

use mesto_booking::values::format::NEWEST;
use serde::Deserialize;
use serde_json::Value;

use super::data::assert_sound;
use super::three_nodes::Nodes;
use super::{FORMAT_8, json};
use crate::cluster::processes::OPERATOR;

/// The bookings that were sent to the release.
#[derive(Deserialize)]
struct Bookings {
    /// From its responses.
    acknowledged: Vec<Value>,
    /// The request that got no response.
    unacknowledged: Value,
}

impl Nodes {
    /// Asserts that the nodes have equal digests, and that each has every acknowledged booking
    /// once, and no stranger. Returns whether they have the unacknowledged one.
    async fn assert_bookings(&self, format: u32) -> bool {
        let recorded = FORMAT_8.read("unequal-logs.bookings.json");
        let recorded: Bookings = serde_json::from_slice(&recorded).expect("the recorded bookings");
        self.cluster.converge().await;

        let mut lists = Vec::new();
        for id in self.cluster.ids() {
            assert_eq!(self.cluster.view(id).await.expect("a view")["format"], format);
            let path = "/admin/bookings?space=nevsky&limit=100&consistency=local";
            lists.push(self.cluster.get(id, path, OPERATOR).await.body["items"].take());
        }
        assert!(lists.iter().all(|list| *list == lists[0]), "{lists:?}");

        let stored = lists[0].as_array().expect("a list");
        for booking in &recorded.acknowledged {
            assert_eq!(count(stored, booking), 1, "{booking}");
        }
        let unacknowledged = count(stored, &recorded.unacknowledged);
        assert!(unacknowledged <= 1, "{stored:?}");
        assert_eq!(stored.len(), recorded.acknowledged.len() + unacknowledged);
        unacknowledged == 1
    }

    /// As [`Nodes::assert_bookings`], before and after the format is raised.
    async fn assert_bookings_across_upgrade(mut self) -> bool {
        let has_unacknowledged = self.assert_bookings(FORMAT_8.format).await;
        self.cluster.done(&["cluster", "upgrade"]);
        assert_eq!(self.assert_bookings(NEWEST).await, has_unacknowledged);

        for id in self.cluster.ids() {
            self.cluster.kill(id);
            assert_sound(&self.cluster, &self.cluster.data(id));
        }
        has_unacknowledged
    }
}

/// How many of the `stored` bookings have all the fields of `wanted`.
fn count(stored: &[Value], wanted: &Value) -> usize {
    stored.iter().filter(|booking| json::differences("", wanted, booking).is_empty()).count()
}

#[test]
fn the_recorded_logs_have_three_lengths() {
    let folder = tempfile::tempdir().expect("a temporary directory");
    FORMAT_8.unpack("unequal-logs", folder.path());

    let [leader, follower, straggler] = ["node-1", "node-2", "node-3"].map(|name| {
        let report = mesto_storage::verify(&folder.path().join(name)).expect("a data directory");
        assert!(report.is_sound(), "{report}");
        let (_, last) = report.log.expect("a log");
        assert!(report.applied_index < last, "{report}");
        last
    });
    assert!(leader > follower && follower > straggler + 20, "{leader}, {follower}, {straggler}");
}

#[tokio::test]
async fn nodes_that_start_together_have_each_acknowledged_booking_once() {
    let mut nodes = Nodes::unpack(FORMAT_8, "unequal-logs").await;
    nodes.start(&[1, 2, 3]).await;
    nodes.assert_bookings_across_upgrade().await;
}

#[tokio::test]
async fn the_former_leader_commits_the_entry_that_only_it_has() {
    let mut nodes = Nodes::unpack(FORMAT_8, "unequal-logs").await;
    nodes.start(&[1, 3]).await;
    nodes.start(&[2]).await;
    assert!(nodes.assert_bookings_across_upgrade().await);
}

#[tokio::test]
async fn another_leader_replaces_the_entry_that_only_the_former_has() {
    let mut nodes = Nodes::unpack(FORMAT_8, "unequal-logs").await;
    nodes.start(&[2, 3]).await;
    nodes.start(&[1]).await;
    assert!(!nodes.assert_bookings_across_upgrade().await);
}
