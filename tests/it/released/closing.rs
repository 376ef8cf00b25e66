//! A month that a release has half closed is finished with that release's statement and invoices.

use std::path::Path;

use mesto_booking::model::ClosedMonths;
use mesto_booking::{MemoryStore, StoreMut as _};
use reqwest::Method;

use super::data::{assert_digest, assert_responses, assert_sound, quiet_cluster, wait_for_reads};
use super::{FORMAT_12, Release, releases};
use crate::cluster::processes::OPERATOR;

/// The first byte of the key of an invoice's number.
const INVOICE_NUMBER: u8 = 0x5f;

fn releases_with_closing() -> impl Iterator<Item = Release> {
    releases().filter(|release| release.format >= FORMAT_12.format)
}

fn state_of(data: &Path) -> MemoryStore {
    let mut store = MemoryStore::new();
    let report = mesto_storage::verify_with(data, &mut |key, value| store.put(key, value.to_vec()));
    report.expect("a data directory");
    store
}

fn recorded_state(release: Release, name: &str) -> MemoryStore {
    let folder = tempfile::tempdir().expect("a temporary directory");
    release.unpack(name, folder.path());
    state_of(&folder.path().join("node-1"))
}

fn numbered_invoices(store: &MemoryStore) -> usize {
    store.iter().filter(|(key, _)| key[0] == INVOICE_NUMBER).count()
}

/// The disk `closing` is a later state of the disk `stopped`.
#[test]
fn the_recorded_closing_has_begun_and_has_not_ended() {
    for release in releases_with_closing() {
        let before = recorded_state(release, "stopped");
        let during = recorded_state(release, "closing");

        let months = ClosedMonths::get(&during);
        let february = "2090-02".parse().expect("a month");
        assert_eq!(months.closing.map(|closing| closing.until), Some(february));
        assert_eq!(months.first_open(), february);
        assert!(numbered_invoices(&during) > numbered_invoices(&before));
    }
}

#[tokio::test]
async fn the_leader_finishes_the_closing_as_the_release_did() {
    for release in releases_with_closing() {
        let mut cluster = quiet_cluster(release);
        release.unpack("closing", cluster.folder());
        assert_digest(&cluster.data(1), release, "closing");

        cluster.spawn(1);
        wait_for_reads(&cluster).await;
        let is_closed = || async {
            let path = "/admin/statements/2090-02";
            let statement = cluster.call(1, Method::GET, path, Some(OPERATOR), None, None).await;
            statement.is_ok_and(|statement| statement.body["closed_at"].is_string())
        };
        cluster.until("February is closed", is_closed).await;
        assert_ne!(assert_responses(&cluster, release, "closing").await, 0);

        cluster.done(&["cluster", "upgrade"]);
        assert_responses(&cluster, release, "closing").await;
        cluster.terminate(1);
        assert_sound(&cluster, &cluster.data(1));
    }
}
