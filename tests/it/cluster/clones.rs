//! Copies of a single node's machine that ship to its archive, and other slips with one node.

use std::assert_matches;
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

    /// The detail and the remedy of the alarm `cloned`, once there is one.
    fn alarm(&self) -> String {
        until("it raises the alarm", || self.doctor().contains("(cloned"));
        let printed = self.doctor();
        let lines = printed.lines().skip_while(|line| !line.contains("(cloned"));
        lines.take(2).collect()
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
fn a_copy_at_other_addresses_ships_to_a_folder_of_its_own_in_either_order() {
    for is_copy_first in [false, true] {
        let (mut original, archive) = shipping();
        let mut copy = original.copy_to(Machine::new());
        let mut order = [(&mut original, "original"), (&mut copy, "copy")];
        order.rotate_left(is_copy_first.into());
        for (machine, name) in order {
            machine.serve();
            machine.add_member(name);
        }
        until("both raise the alarm", || {
            original.has_problem("cloned") && copy.has_problem("cloned")
        });
        copy.kill();
        original.add_member("later");
        let names = original.restored(archive.path(), "");
        assert_eq!(names, ["first", "later", "original"]);
    }
}

#[test]
fn an_old_machine_that_was_only_switched_on_does_not_win_a_restore() {
    let (mut old, archive) = shipping();
    let mut new = old.copy_to(Machine::new());
    new.serve();
    new.add_member("moved");
    old.serve();
    until("it serves", || old.is_ready());
    let applied = old.metric("mesto_raft_applied_index");
    until("it has shipped its election", || old.metric("mesto_backup_index") >= applied);
    old.kill();
    let refusal = old.run(&format!("restore {}", archive.path().display()), 1);
    assert!(refusal.contains("name the folder"), "{refusal}");
}

#[test]
fn a_single_node_that_has_moved_goes_back_to_its_folder() {
    let (old, archive) = shipping();
    let mut new = old.copy_to(Machine::new());
    new.serve();
    new.add_member("moved");
    let http = &new.http;
    let peer = &new.peer;
    new.run(&format!("cluster update-node --id 1 --http {http} --peer {peer}"), 0);
    new.await_log("goes on in another folder");
    until("it is back", || new.read("data/backup-branch").contains("\"origin\":null"));
    new.add_member("recorded");
    new.run("doctor", 0);
    assert_eq!(new.restored(archive.path(), ""), ["first", "moved", "recorded"]);
}

#[test]
fn a_directory_that_was_put_back_ships_on_and_leaves_the_later_history_whole() {
    let (mut original, archive) = shipping();
    let mut copy = original.copy_to(original.successor());
    original.serve();
    original.add_member("original");
    original.kill();
    let first = folders(&archive).remove(0);
    let before = files(&first);
    copy.serve();
    copy.add_member("copy");
    until("it raises the alarm", || copy.has_problem("cloned"));
    copy.kill();
    assert_eq!(files(&first), before);

    original.serve();
    until("so does the original", || original.has_problem("cloned"));
    let root = archive.path().display();
    let refusal = copy.run(&format!("restore {root}"), 1);
    assert!(refusal.contains("name the folder"), "{refusal}");
    let second = original.path("moved-away");
    fs::rename(folders(&archive).remove(1), &second).expect("our own folder");
    until("the alarm ends", || !original.has_problem("cloned"));
    assert_eq!(original.restored(archive.path(), ""), ["first", "original"]);
    assert_eq!(original.restored(&second, ""), ["copy", "first"]);
}

#[test]
fn a_rolled_back_server_says_what_it_lacks_and_how_to_get_it_back() {
    let (mut server, _archive) = shipping();
    let mut rolled_back = server.copy_to(server.successor());
    server.serve();
    let began = jiff::Timestamp::now();
    server.add_member("night");
    let end = server.metric("mesto_backup_index").expect("it ships");
    server.kill();

    rolled_back.serve();
    rolled_back.add_member("morning");
    rolled_back.stop();
    rolled_back.serve();
    let alarm = rolled_back.alarm();
    assert!(alarm.contains("was rolled back") && alarm.contains(&format!(" to {end})")), "{alarm}");
    assert!(!alarm.contains("is a copy") && !alarm.contains("the real one"), "{alarm}");
    let times: Vec<jiff::Timestamp> =
        alarm.split(' ').filter_map(|word| word.parse().ok()).collect();
    assert_matches!(times[..], [from, to] if from < began && began < to, "{alarm}");

    let commands = alarm.split('`').filter_map(|part| part.strip_prefix("mesto "));
    let restores: Vec<&str> = commands.filter(|line| line.starts_with("restore ")).collect();
    let mut drill = Machine::new();
    drill.set_up("init", 0);
    fs::copy(rolled_back.path("data.key"), drill.path("data.key")).expect("our own file");
    drill.run(&restores[0].replace("/var/tmp/drill/", "mesto/"), 0);
    drill.serve();
    assert_eq!(drill.members(), ["first", "night"]);

    rolled_back.stop();
    rolled_back.wipe();
    rolled_back.run(restores[1], 0);
    rolled_back.serve();
    assert_eq!(rolled_back.members(), ["first", "night"]);
}

#[test]
fn a_rollback_is_blamed_on_a_copy_once_the_other_folder_grows() {
    let (mut original, _archive) = shipping();
    let mut twin = original.copy_to(original.successor());
    original.serve();
    original.add_member("night");
    original.kill();
    twin.serve();
    assert!(twin.alarm().contains("was rolled back"));
    twin.stop();

    original.serve();
    original.add_member("later");
    original.kill();
    twin.serve();
    let alarm = twin.alarm();
    assert!(alarm.contains("is a copy") && alarm.contains("the real one"), "{alarm}");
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
    until("the writer notices", || original.has_problem("cloned"));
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
