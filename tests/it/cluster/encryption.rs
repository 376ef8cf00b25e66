//! TLS between real nodes, checked on the bytes that cross their peer ports.

use std::assert_matches;
use std::fs;
use std::sync::Arc;

use parking_lot::Mutex;
use reqwest::Method;
use serde_json::json;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};

use super::processes::{Cluster, OPERATOR};

/// The bytes that went through the proxies, one recording for each direction of each connection.
#[derive(Clone, Default)]
pub(super) struct Recorder(Arc<Mutex<Vec<Vec<u8>>>>);

impl Recorder {
    /// Starts a proxy in front of `target`, and returns its address.
    pub(super) async fn proxy(&self, target: String) -> String {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let address = listener.local_addr().expect("it is bound").to_string();
        let recorder = self.clone();
        tokio::spawn(async move {
            while let Ok((near, _)) = listener.accept().await {
                if let Ok(far) = TcpStream::connect(&target).await {
                    let near = near.into_split();
                    let far = far.into_split();
                    tokio::spawn(recorder.clone().pass(near.0, far.1));
                    tokio::spawn(recorder.clone().pass(far.0, near.1));
                }
            }
        });
        address
    }

    async fn pass(self, mut from: OwnedReadHalf, mut to: OwnedWriteHalf) {
        to.as_ref().set_nodelay(true).ok();
        let number = {
            let mut recordings = self.0.lock();
            recordings.push(Vec::new());
            recordings.len() - 1
        };
        let mut piece = vec![0; 16 << 10];
        while let Ok(count @ 1..) = from.read(&mut piece).await {
            self.0.lock()[number].extend_from_slice(&piece[..count]);
            if to.write_all(&piece[..count]).await.is_err() {
                return;
            }
        }
    }

    pub(super) fn has_seen(&self, text: &str) -> bool {
        let has_it =
            |bytes: &Vec<u8>| bytes.windows(text.len()).any(|part| part == text.as_bytes());
        self.0.lock().iter().any(has_it)
    }

    /// How many recordings are TLS.
    pub(super) fn tls_streams(&self) -> usize {
        let recordings = self.0.lock();
        recordings.iter().filter(|bytes| bytes.starts_with(&[0x16, 0x03])).count()
    }

    fn forget(&self) {
        self.0.lock().iter_mut().for_each(Vec::clear);
    }
}

impl Cluster {
    /// Fills the nodes' folders from the release's backup, which makes a cluster of format 6.
    pub(super) fn restore_first_format(&self) {
        let backup = self.folder().join("released.backup");
        fs::write(&backup, crate::released::read("backup.gz")).expect("the folder is writable");
        self.done(&["restore", &backup.to_string_lossy(), "--reset-time"]);
    }
}

/// Puts a proxy in front of the peer port of node `id`, and returns its address.
async fn record(cluster: &Cluster, recorder: &Recorder, id: u64) -> String {
    let (_, peer) = cluster.addresses(id);
    let proxy = recorder.proxy(peer.clone()).await;
    let config = fs::read_to_string(cluster.config()).expect("it was written before");
    let both = format!("peer = \"{proxy}\"\npeer_listen = \"{peer}\"");
    let config = config.replace(&format!("peer = \"{peer}\""), &both);
    fs::write(cluster.config(), config).expect("the folder is writable");
    proxy
}

// The proxies run on the worker threads while this test blocks on processes.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn peers_switch_to_tls_with_the_format_and_then_show_no_data() {
    let mut cluster = Cluster::prepare(3, "");
    let recorder = Recorder::default();
    for id in cluster.ids() {
        record(&cluster, &recorder, id).await;
    }
    cluster.restore_first_format();
    for id in cluster.ids() {
        cluster.spawn(id);
    }
    cluster.ready().await;
    let open = json!({ "registration": { "policy": "open" } });
    let opened =
        cluster.call(1, Method::PATCH, "/admin/settings", Some(OPERATOR), None, Some(&open));
    assert_eq!(opened.await.expect("a response").status, 200);
    cluster.space("house", 3).await;
    let anna = cluster.person("anna-in-clear").await;
    cluster.converge().await;
    assert!(recorder.has_seen(&anna.email) && recorder.has_seen("anna-in-clear"));

    // This copy of node 3 is one that was down while the format rose.
    cluster.terminate(3);
    let missed = cluster.folder().join("missed");
    mesto_testing::folders::copy(&cluster.data(3), &missed);
    cluster.spawn(3);
    cluster.ready().await;

    let cells = cluster.cells("house", 0, &anna.token).await;
    let mut upgrade = tokio::process::Command::from(cluster.mesto(&["cluster", "upgrade"]));
    let upgrade = tokio::spawn(upgrade.output());
    for (number, cell) in (0..).zip(cells.iter().cycle()) {
        let is_last = upgrade.is_finished();
        let key = format!("key-{number}");
        let booked = cluster.book_surely(&anna, cell, &key, number % 3 + 1).await;
        assert_matches!(booked.status.as_u16(), 201 | 409, "{booked:?}");
        if is_last {
            break;
        }
    }
    let upgraded = upgrade.await.expect("no panic").expect("mesto runs");
    assert!(upgraded.status.success(), "{upgraded:?}");
    cluster.converge().await;
    recorder.forget();

    cluster.terminate(3);
    fs::remove_dir_all(cluster.data(3)).expect("our own folder");
    fs::rename(&missed, cluster.data(3)).expect("our own folder");
    cluster.spawn(3);
    cluster.ready().await;
    cluster.person("boris-encrypted").await;

    // A blank node gets the whole state.
    let blank = cluster.extend();
    let peer = record(&cluster, &recorder, blank).await;
    cluster.spawn(blank);
    cluster.done(&["cluster", "wait", "--live"]);
    let http = cluster.address(blank);
    cluster.done(&["cluster", "add-node", "--id", "4", "--http", &http, "--peer", &peer]);
    cluster.converge().await;

    assert!(recorder.tls_streams() > 0);
    for text in ["@example.org", "anna-in-clear", "boris-encrypted", "house"] {
        assert!(!recorder.has_seen(text), "{text} crossed a peer port in clear");
    }
}
