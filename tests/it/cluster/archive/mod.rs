//! Continuous backup with real nodes. `scripts/steps/s3` tries a real S3 server.

mod bucket;
mod clocks;
mod damage;
mod data_key;
mod healing;
mod mock_s3;
mod point_in_time;
mod requests;
mod restarting;
mod retention;
mod sharing;
mod shipping;

use std::fs;
use std::path::{Path, PathBuf};

use mesto_testing::folders::files;
use serde_json::Value;

use super::processes::Cluster;

/// Settings to follow those of `[raft]`. Without mail, nothing is written that a test has not asked
/// for.
const TO_DIRECTORY: &str = "[mail]\ntransport = \"off\"\n[backup]\nto = \"archive\"\n";

/// Settings of `[raft]` for a test in which the leader must stay, even on a busy machine.
const STEADY: &str =
    "election_min_ms = 3000\nelection_max_ms = 4000\nquorum_loss_probe_ms = 8000\n";

fn text(path: &Path) -> &str {
    path.to_str().expect("a path of ours is text")
}

/// The first number in a file's name, which is an index.
fn first_index(file: &Path) -> u64 {
    let name = text(file).rsplit('/').next().expect("a name");
    name[..20].parse().expect("an index")
}

impl Cluster {
    /// Sets the clock of a lone node over a day ahead, and confirms that.
    async fn leap_to(&self, ahead: jiff::SignedDuration) {
        self.set_wall_clock(1, ahead);
        self.until("it holds", || async { !self.detail_of("held").is_empty() }).await;
        self.done(&["cluster", "confirm", "--yes"]);
    }

    fn archive(&self) -> String {
        text(&self.folder().join("archive")).to_owned()
    }

    /// The folder of the running cluster in the archive.
    async fn own_archive(&self) -> PathBuf {
        let view = self.view(self.running()[0]).await.expect("a response");
        Path::new(&self.archive()).join(view["cluster"].as_str().expect("an id"))
    }

    async fn series(&self, id: u64, name: &str) -> u64 {
        let response = self.http.get(self.url(id, "/metrics")).send().await;
        let exposition = response.expect("a response").text().await.expect("a body");
        let value = |line: &str| line.strip_prefix(name)?.strip_prefix(' ')?.parse().ok();
        exposition.lines().find_map(value).expect(name)
    }

    /// Waits until all that was acknowledged is in the archive, and returns its last index.
    async fn shipped(&self) -> u64 {
        let leader = self.leader().await;
        let applied = self.series(leader, "mesto_raft_applied_index").await;
        let is_shipped = || async { self.series(leader, "mesto_backup_index").await >= applied };
        self.until("everything is shipped", is_shipped).await;
        applied
    }

    /// Waits until a node's backup alarm has `cause` in its message, or has ended.
    async fn alarm(&self, id: u64, cause: Option<&str>) {
        let is_so = || async {
            let view = self.view(id).await.expect("a response");
            let mut problems = view["problems"].as_array().into_iter().flatten();
            let alarm = problems.find(|problem| problem["kind"] == "backup");
            match (alarm.and_then(|alarm| alarm["message"].as_str()), cause) {
                (Some(message), Some(cause)) => message.contains(cause),
                (message, cause) => message == cause,
            }
        };
        let what = format!("the backup alarm of node {id} is {cause:?}");
        self.until(&what, is_so).await;
    }

    /// Bootstraps nodes that the test has started itself.
    async fn initialize(&self) {
        for id in self.ids() {
            self.done(&["cluster", "wait", "--live", "--node", &id.to_string()]);
        }
        self.done(&["cluster", "init"]);
        self.ready().await;
    }

    async fn make_leader(&self, id: u64) {
        let leads = || async {
            let mut command = self.mesto(&["cluster", "transfer-leader", "--to", &id.to_string()]);
            command.output().expect("mesto runs");
            self.view(id).await.is_some_and(|view| view["leader"] == id)
        };
        self.until(&format!("node {id} leads"), leads).await;
    }

    async fn bases_become(&self, own: &Path, count: usize) {
        let is_so = || async { files(&own.join("bases")).len() == count };
        self.until(&format!("there are {count} bases"), is_so).await;
    }

    fn change_settings(&self, old: &str, new: &str) {
        let settings = fs::read_to_string(self.config()).expect("our own file");
        fs::write(self.config(), settings.replace(old, new)).expect("our own file");
    }

    fn destroy_disks(&mut self) {
        for id in self.running() {
            self.kill(id);
        }
        for id in self.ids() {
            fs::remove_dir_all(self.data(id)).expect("its folder");
        }
    }

    /// Restores the archive, starts the nodes, and returns what the command printed.
    async fn restore_archive(&mut self, flags: &[&str]) -> String {
        let printed = self.done(&[&["restore", &self.archive()], flags].concat());
        for id in self.ids() {
            self.spawn(id);
        }
        self.ready().await;
        printed
    }

    /// The detail of the doctor's finding of this kind; empty if there is none.
    fn detail_of(&self, kind: &str) -> String {
        let output = self.mesto(&["doctor", "--json"]).output().expect("mesto runs");
        let diagnosis: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
        let mut findings = diagnosis["findings"].as_array().into_iter().flatten();
        let finding = findings.find(|finding| finding["kind"] == kind);
        finding.and_then(|finding| finding["detail"].as_str()).unwrap_or_default().to_owned()
    }

    /// Restores the archive in place of the running cluster, and uses the new one until it has left
    /// its notice. Returns its folder.
    async fn replace_by_restore(&mut self, member: &str) -> PathBuf {
        self.destroy_disks();
        self.restore_archive(&[]).await;
        self.person(member).await;
        self.shipped().await;
        let own = self.own_archive().await;
        self.until("it leaves a notice", || async { own.join("notice/notice.json").exists() })
            .await;
        own
    }

    /// Runs a command that must fail and name `cause`.
    fn fails(&self, words: &[&str], cause: &str) {
        let output = self.mesto(words).output().expect("mesto runs");
        let error = String::from_utf8_lossy(&output.stderr);
        let has_failed = !output.status.success() && !error.contains("panicked");
        assert!(has_failed && error.contains(cause), "{words:?}: {error}");
    }
}
