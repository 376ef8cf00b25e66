//! Three members of etcd with its default timeouts, and their failover.
//!
//! It is measured as Mesto's is: three clients write one key after another, and the leader is
//! killed.

use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use mesto_testing::processes::{Cluster, free_ports};
use serde_json::{Value, json};
use tempfile::TempDir;

const MEMBERS: usize = 3;
/// etcd holds a write that it has forwarded to a dead leader for seven seconds. Clients give up far
/// sooner, so that the figure is the time until it can serve again.
const REQUEST_TIMEOUT: Duration = Duration::from_millis(100);
const PATIENCE: Duration = Duration::from_secs(30);

pub(crate) struct Etcd {
    folder: TempDir,
    /// For each member, that of its clients and that of its peers.
    ports: Vec<u16>,
    children: Vec<Child>,
    http: reqwest::Client,
}

impl Etcd {
    pub(crate) fn start(request_timeout: Duration) -> Self {
        let http = mesto_raft::http_client_builder().timeout(request_timeout);
        let mut etcd = Self {
            folder: TempDir::new().expect("a temporary folder"),
            ports: free_ports(2 * MEMBERS),
            children: Vec::new(),
            http: http.build().expect("an HTTP client"),
        };
        etcd.children = (0..MEMBERS).map(|member| etcd.spawn(member)).collect();
        etcd
    }

    pub(crate) fn pids(&self) -> Vec<u32> {
        self.children.iter().map(Child::id).collect()
    }

    pub(crate) async fn term(&self) -> u64 {
        let status = self.post(0, "maintenance/status", &json!({})).await.expect("etcd responds");
        status["raftTerm"].as_str().and_then(|term| term.parse().ok()).expect("a term")
    }

    fn url(&self, port: usize) -> String {
        format!("http://127.0.0.1:{}", self.ports[port])
    }

    fn spawn(&self, member: usize) -> Child {
        let client = self.url(2 * member);
        let peer = self.url(2 * member + 1);
        let all = (0..MEMBERS).map(|it| format!("m{it}={}", self.url(2 * it + 1)));
        Command::new("etcd")
            .current_dir(self.folder.path())
            .args(["--name", &format!("m{member}")])
            .args(["--listen-client-urls", &client])
            .args(["--advertise-client-urls", &client])
            .args(["--listen-peer-urls", &peer])
            .args(["--initial-advertise-peer-urls", &peer])
            .args(["--initial-cluster", &all.collect::<Vec<_>>().join(",")])
            .args(["--logger", "zap", "--log-level", "error"])
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .expect("etcd starts")
    }

    async fn post(&self, member: usize, path: &str, body: &Value) -> Option<Value> {
        let request = self.http.post(format!("{}/v3/{path}", self.url(2 * member)));
        let response = request.json(body).send().await.ok()?;
        response.error_for_status().ok()?.json().await.ok()
    }

    pub(crate) async fn put(&self, member: usize) -> bool {
        let entry = json!({"key": "ZGVzaw==", "value": "dGFrZW4="});
        self.post(member, "kv/put", &entry).await.is_some()
    }

    /// The leader, once every member takes writes.
    pub(crate) async fn leader(&self) -> usize {
        let began = Instant::now();
        loop {
            assert!(began.elapsed() < PATIENCE, "etcd does not serve");
            let mut leader = None;
            let mut all_serve = true;
            for member in 0..MEMBERS {
                all_serve &= self.put(member).await;
                let status = self.post(member, "maintenance/status", &json!({})).await;
                if status.is_some_and(|it| it["leader"] == it["header"]["member_id"]) {
                    leader = Some(member);
                }
            }
            match leader {
                Some(leader) if all_serve => return leader,
                _ => tokio::time::sleep(Duration::from_millis(50)).await,
            }
        }
    }

    /// Writes until told to stop, and returns the longest time between two acknowledgements.
    async fn write_until(&self, mut member: usize, stop: &AtomicBool) -> Duration {
        let mut last = Instant::now();
        let mut longest = Duration::ZERO;
        loop {
            assert!(last.elapsed() < PATIENCE, "etcd does not come back");
            if self.put(member).await {
                (last, longest) = (Instant::now(), longest.max(last.elapsed()));
                if stop.load(Ordering::SeqCst) {
                    return longest;
                }
            } else {
                member = (member + 1) % MEMBERS;
                tokio::time::sleep(Duration::from_millis(5)).await;
            }
        }
    }
}

impl Drop for Etcd {
    fn drop(&mut self) {
        for child in &mut self.children {
            // It may have ended already.
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}

/// The version of the `etcd` on the path, if there is one.
pub(crate) fn version() -> Option<String> {
    let output = Command::new("etcd").arg("--version").output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    Some(text.lines().next()?.rsplit(' ').next()?.to_owned())
}

/// Kills the leader `events` times, and returns the time without service for each kill.
pub(crate) async fn kill_leaders(events: usize) -> Vec<Duration> {
    let mut etcd = Etcd::start(REQUEST_TIMEOUT);
    let mut gaps = Vec::new();
    for _ in 0..events {
        let leader = etcd.leader().await;
        let stop = AtomicBool::new(false);
        let pid = etcd.children[leader].id();
        let clients = (0..MEMBERS).map(|member| etcd.write_until(member, &stop));
        let kill = async {
            tokio::time::sleep(Duration::from_millis(700)).await;
            Cluster::kill_pid(pid);
            tokio::time::sleep(Duration::from_millis(200)).await;
            stop.store(true, Ordering::SeqCst);
        };
        let (longest, ()) = tokio::join!(futures_util::future::join_all(clients), kill);
        gaps.extend(longest.into_iter().max());
        etcd.children[leader].wait().expect("it has ended");
        etcd.children[leader] = etcd.spawn(leader);
    }
    gaps
}
