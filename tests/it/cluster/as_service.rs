//! `mesto-as-service` and the files in the private home of the user who calls it.

use std::fs;
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _, chown};
use std::path::PathBuf;
use std::process::{Child, Command, Output, Stdio};

use tempfile::TempDir;

use super::processes::free_ports;

const SERVICE_UID: u32 = 65_534;
const CALLER_UID: u32 = 65_533;

/// Stands in for `runuser`, so that the users need not exist.
const RUNUSER: &str = r#"#!/bin/sh
case $2 in mesto) id=65534 ;; anna) id=65533 ;; *) exit 9 ;; esac
shift 3
exec setpriv --reuid $id --regid $id --clear-groups "$@"
"#;

/// A running service, and an operator with a private home.
struct Host {
    folder: TempDir,
    node: Option<Child>,
}

impl Host {
    /// Returns `None` unless the test runs as root on Linux.
    fn start() -> Option<Self> {
        if !cfg!(target_os = "linux") || !rustix::process::geteuid().is_root() {
            eprintln!("skipped: this test needs root");
            return None;
        }

        let mut host = Self { folder: TempDir::new().expect("a temporary folder"), node: None };
        host.set_owner("", 0, 0o755);
        for (name, uid) in [("service", SERVICE_UID), ("home", CALLER_UID)] {
            fs::create_dir(host.path(name)).expect("our own folder");
            host.set_owner(name, uid, 0o700);
        }

        // The other users may not reach the build's folder.
        let binary = env!("CARGO_BIN_EXE_mesto");
        let linked = fs::hard_link(binary, host.path("mesto"));
        linked.or_else(|_| fs::copy(binary, host.path("mesto")).map(drop)).expect("a copy");
        fs::write(host.path("runuser"), RUNUSER).expect("our own folder");
        host.set_owner("runuser", 0, 0o755);

        host.init("service");
        host.node = Some(host.mesto("serve").stdout(Stdio::null()).spawn().expect("it starts"));
        host.done("cluster wait --timeout-s 60");
        Some(host)
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn set_owner(&self, name: &str, uid: u32, mode: u32) {
        chown(self.path(name), Some(uid), Some(uid)).expect("root may");
        fs::set_permissions(self.path(name), fs::Permissions::from_mode(mode)).expect("root may");
    }

    fn init(&self, name: &str) {
        let ports = free_ports(2);
        let addresses = format!("--http 127.0.0.1:{} --peer 127.0.0.1:{}", ports[0], ports[1]);
        self.done(&format!("init --dir {} {addresses}", self.path(name).display()));
    }

    /// The command as `sudo` runs it for the operator, in their home.
    fn mesto(&self, line: &str) -> Command {
        let script = concat!(env!("CARGO_MANIFEST_DIR"), "/packaging/mesto-as-service");
        let mut command = Command::new(script);
        command.args(line.split(' ')).current_dir(self.path("home")).env_clear();
        command.env("PATH", format!("{}:/usr/bin:/bin", self.folder.path().display()));
        command.env("MESTO_ENVIRONMENT_FILE", self.path("no environment"));
        command.env("MESTO_CONFIG", self.path("service/cluster.toml")).env("SUDO_USER", "anna");
        command
    }

    fn run(&self, line: &str) -> Output {
        self.mesto(line).output().expect("the script runs")
    }

    #[track_caller]
    fn done(&self, line: &str) {
        let output = self.run(line);
        assert!(output.status.success(), "{line}: {output:?}");
    }

    fn stop(&mut self) {
        if let Some(mut node) = self.node.take() {
            node.kill().expect("our own child");
            node.wait().expect("our own child");
        }
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        self.stop();
    }
}

#[test]
fn a_backup_belongs_to_the_caller() {
    let Some(host) = Host::start() else { return };
    host.done("backup --timeout-s 60 saved --local");

    let file = fs::metadata(host.path("home/saved")).expect("the backup");
    assert_eq!((file.uid(), file.mode() & 0o777), (CALLER_UID, 0o600));
    host.done("verify saved");
}

#[test]
fn only_a_whole_backup_replaces_an_earlier_one() {
    let Some(mut host) = Host::start() else { return };
    host.done("backup saved");
    let earlier = fs::read(host.path("home/saved")).expect("the backup");

    host.stop();
    assert_eq!(host.run("backup saved --timeout-s 1").status.code(), Some(1));
    host.done("backup saved --help");

    assert!(fs::read(host.path("home/saved")).expect("it stays") == earlier);
    assert_eq!(fs::read_dir(host.path("home")).expect("the home").count(), 1);
}

#[test]
fn a_drill_reads_a_backup_and_a_key_from_the_home() {
    let Some(host) = Host::start() else { return };
    host.done("backup saved");
    fs::write(host.path("home/key.txt"), super::age_keys::KEY.secret).expect("root may");
    host.set_owner("home/key.txt", CALLER_UID, 0o600);

    host.init("service/drill");
    let data_key = fs::read(host.path("service/data.key")).expect("root may");
    fs::write(host.path("service/drill/data.key"), data_key).expect("root may");
    let config = host.path("service/drill/cluster.toml");
    host.done(&format!("restore saved --identity=key.txt --config {} --copy", config.display()));

    let marker = fs::metadata(host.path("service/drill/data/mesto.marker")).expect("a store");
    assert_eq!(marker.uid(), SERVICE_UID);
}

#[test]
fn verify_reads_the_safes_data_key_from_the_home() {
    let Some(host) = Host::start() else { return };
    host.done("backup saved");
    fs::copy(host.path("service/data.key"), host.path("home/safe.key")).expect("root may");
    host.set_owner("home/safe.key", CALLER_UID, 0o600);

    for flag in ["--data-key safe.key", "--data-key=safe.key"] {
        host.done(&format!("verify saved {flag}"));
    }
}

#[test]
fn a_link_of_the_service_does_not_lead_a_backup_into_the_home() {
    let Some(host) = Host::start() else { return };
    fs::write(host.path("home/private"), "the caller's").expect("root may");
    host.set_owner("home/private", CALLER_UID, 0o600);
    host.set_owner("service", SERVICE_UID, 0o755);
    std::os::unix::fs::symlink(host.path("home"), host.path("service/backups")).expect("root may");

    let output = host.run("backup ../service/backups/private");

    assert!(!output.status.success(), "{output:?}");
    assert_eq!(fs::read(host.path("home/private")).expect("it stays"), b"the caller's");
}

#[test]
fn the_callers_processes_get_no_secret_of_the_service() {
    let Some(host) = Host::start() else { return };
    let log = host.path("environments");
    let noting = format!("[ $id = {CALLER_UID} ] && env >>{}\nshift 3", log.display());
    fs::write(host.path("runuser"), RUNUSER.replace("shift 3", &noting)).expect("root may");

    let status = host.mesto("backup saved").env("AWS_SECRET_ACCESS_KEY", "hidden").output();

    assert!(status.expect("the script runs").status.success());
    assert!(!fs::read_to_string(log).expect("the caller ran something").contains("hidden"));
}
