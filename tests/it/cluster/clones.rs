//! Copies of a single node's machine that ship to its archive, and other slips with one node.

use std::fs;
use std::os::unix::fs::{MetadataExt as _, chown};
use std::path::{Path, PathBuf};

use mesto_testing::folders::{copy, files};
use serde_json::Value;
use tempfile::TempDir;

use super::machine::{Machine, first_machine, until};

/// A single node that ships to a directory, stopped.
fn shipping() -> (Machine, TempDir) {
    let mut machine = Machine::new();
    let archive = TempDir::new().expect("a folder");
    machine.set_up("init", 0);
    let settings = format!("[mail]\ntransport = 'off'\n[backup]\nto = {:?}\n", archive.path());
    let config = machine.read("cluster.toml") + &settings;
    fs::write(machine.path("cluster.toml"), config).expect("our own file");
    machine.serve();
    machine.add_member("first");
    machine.stop();
    (machine, archive)
}

fn folders(archive: &TempDir) -> Vec<PathBuf> {
    let entries = fs::read_dir(archive.path()).expect("our own folder");
    let mut folders = Vec::from_iter(entries.map(|it| it.expect("an entry").path()));
    folders.retain(|folder| !folder.ends_with("heads"));
    folders.sort();
    folders
}

impl Machine {
    /// Copies this machine's folder to `other`, and gives the copy that machine's addresses.
    fn copy_to(&self, other: Self) -> Self {
        copy(&self.path(""), &other.path(""));
        let config = self.read("cluster.toml");
        let config = config.replace(&self.http, &other.http).replace(&self.peer, &other.peer);
        fs::write(other.path("cluster.toml"), config).expect("our own file");
        other
    }

    fn metric(&self, name: &str) -> Option<u64> {
        let metrics = self.get_as_operator("/metrics");
        let value = |line: &str| line.strip_prefix(name)?.trim().parse().ok();
        metrics.lines().find_map(value)
    }

    /// Adds an account, and waits until the archive has it.
    fn add_member(&self, name: &str) {
        until("it serves", || self.is_ready());
        let file = self.path("members.csv");
        fs::write(&file, format!("email,name\n{name}@example.org,{name}\n")).expect("our own file");
        self.run(&format!("import members {}", file.display()), 0);
        let applied = self.metric("mesto_raft_applied_index");
        until("it is shipped", || self.metric("mesto_backup_index") >= applied);
    }

    /// Restores with these arguments, and returns the names of the members.
    fn restored(&mut self, from: &Path, flags: &str) -> Vec<String> {
        self.kill();
        self.wipe();
        self.run(format!("restore {} --copy {flags}", from.display()).trim_end(), 0);
        self.serve();
        self.members()
    }

    /// The names of the members, once the node serves.
    fn members(&self) -> Vec<String> {
        until("it serves", || self.is_ready());
        let response = self.get_as_operator("/api/v1/admin/users");
        let (_, body) = response.split_once("\r\n\r\n").expect("a body");
        let users: Value = serde_json::from_str(body).expect("JSON");
        let users = users["items"].as_array().expect("users").iter();
        let mut names = Vec::from_iter(
            users.map(|it| it["email"].as_str().expect("an address").replace("@example.org", "")),
        );
        names.sort();
        names
    }
}

#[test]
fn a_copy_at_other_addresses_serves_nobody_while_its_original_answers() {
    let (mut original, archive) = shipping();
    let mut twin = original.copy_to(Machine::new());
    original.serve();

    twin.spawn(twin.mesto("serve"));
    until("the copy notices", || twin.has_problem("cloned"));

    assert!(!twin.is_ready());
    original.add_member("second");
    original.kill();
    assert_eq!(twin.restored(archive.path(), ""), ["first", "second"]);
}

#[test]
fn a_single_node_that_has_moved_ships_on_to_its_folder() {
    let (original, archive) = shipping();
    let mut moved = original.copy_to(Machine::new());

    moved.serve();
    moved.add_member("second");

    assert_eq!(folders(&archive).len(), 1);
    assert_eq!(moved.restored(archive.path(), ""), ["first", "second"]);
}

/// Each writes to a copy of the archive, and the files are then put together, as if both had
/// written before either looked.
#[test]
fn two_writers_in_one_folder_are_told_apart_by_a_restore_and_by_the_writers() {
    let (mut original, archive) = shipping();
    let mut twin = original.copy_to(original.successor());
    let folder = folders(&archive).remove(0);
    let aside = original.path("aside");
    copy(&folder, &aside);
    twin.serve();
    twin.add_member("twin");
    twin.kill();
    let theirs = twin.path("theirs");
    copy(&folder, &theirs);
    copy(&aside, &folder);
    original.serve();
    for name in ["original", "second"] {
        original.add_member(name);
    }
    for file in files(&theirs) {
        let place = folder.join(file.strip_prefix(&theirs).expect("it is inside"));
        fs::create_dir_all(place.parent().expect("a folder")).expect("our own folder");
        fs::copy(file, place).expect("our own files");
    }
    until("the writer notices", || original.has_problem("held"));
    original.run("cluster confirm --yes", 0);
    original.add_member("third");
    original.kill();

    twin.run(&format!("verify {}", archive.path().display()), 0);
    let refusal = twin.run(&format!("restore {}", folder.display()), 1);
    assert!(refusal.contains("--branch 2"), "{refusal}");
    let mut branches = [1, 2].map(|it| twin.restored(&folder, &format!("--branch {it}")));
    branches.sort();
    assert_eq!(branches, [&["first", "original", "second"][..], &["first", "twin"]]);
    let own = twin.restored(&folders(&archive)[1], "");
    assert_eq!(own, ["first", "original", "second", "third"]);
}

#[test]
fn a_single_node_without_its_volume_begins_no_cluster_unattended() {
    let mut machine = first_machine();
    until("it notes its members", || machine.path("data.members").exists());
    machine.kill();
    machine.wipe();
    machine.serve();
    let refusal = machine.run("cluster init --if-needed --timeout-s 60", 1);
    assert!(refusal.contains("Mount its volume"), "{refusal}");
    machine.run("cluster init --timeout-s 60", 0);
}

#[test]
fn a_damaged_single_node_is_sent_to_its_backup() {
    let mut machine = first_machine();
    until("it notes its members", || machine.path("data.members").exists());
    machine.stop();
    let segment = files(&machine.path("data/db/journal")).remove(0);
    fs::write(segment, "garbled").expect("our own file");
    let said = machine.run("serve", 1);
    assert!(said.contains("mesto restore") && !said.contains("rejoin"), "{said}");
}

#[test]
fn root_changes_nothing_among_another_users_files() {
    let mut machine = first_machine();
    until("it serves", || machine.is_ready());
    machine.stop();
    let marker = machine.path("data/mesto.marker");
    // Only root can give a file away, and only root is checked.
    if chown(&marker, Some(65_534), None).is_err() || !rustix::process::geteuid().is_root() {
        return eprintln!("skipped: this test needs root");
    }
    for command in ["rejoin", "compact", "serve"] {
        let refusal = machine.run(command, 1);
        assert!(refusal.contains("sudo -u '#65534'"), "{refusal}");
    }
    assert_eq!(fs::metadata(marker).expect("it stays").uid(), 65_534);
}
