//! What `mesto doctor` says on the machine of a single server that cannot start.

use std::fs;
use std::io::{Read as _, Write as _};
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;
use std::sync::mpsc;

use serde_json::Value;

use super::machine::{Machine, first_machine, until};

/// Copies the node to a small file system, fills that, tries a start, and runs the doctor.
const ON_FULL_DISK: &str = r#"
mkdir disk && mount -t tmpfs -o size=64m none disk && touch mounted || exit
cp -a mesto disk && cd disk/mesto || exit
cat /dev/zero >../filler
timeout 60 "$0" serve >&2
"$0" doctor --json"#;

fn stopped_server() -> Machine {
    let mut machine = first_machine();
    until("it notes its members", || machine.path("data.members").exists());
    machine.stop();
    machine
}

/// The detail and the remedy of the one finding in the output of `mesto doctor --json`.
#[track_caller]
fn only_finding(output: &[u8]) -> String {
    let diagnosis: Value = serde_json::from_slice(output).expect("JSON");
    let findings = diagnosis["findings"].as_array().expect("findings");
    let [finding] = &findings[..] else { panic!("{diagnosis}") };
    assert_eq!(finding["kind"], "member_down");
    format!("{} {}", finding["detail"], finding["remedy"])
}

#[track_caller]
fn diagnose(machine: &Machine) -> String {
    let output = machine.mesto("doctor --json").output().expect("mesto runs");
    assert_eq!(output.status.code(), Some(1));
    only_finding(&output.stdout)
}

#[track_caller]
fn assert_names(said: &str, parts: &[&str]) {
    assert!(parts.iter().all(|part| said.contains(part)), "{said}");
    assert!(!said.contains("mesto restore"), "{said}");
}

fn garble_journal(machine: &Machine) {
    for segment in fs::read_dir(machine.path("data/db/journal")).expect("a journal").flatten() {
        fs::write(segment.path(), "garbled").expect("our own file");
    }
}

#[test]
fn a_stopped_server_is_only_told_to_start() {
    assert_names(&diagnose(&stopped_server()), &["Start the node"]);
}

#[test]
fn a_port_of_a_silent_program_is_named() {
    let machine = stopped_server();
    let _taken = TcpListener::bind(&machine.http).expect("a free port");
    assert_names(&diagnose(&machine), &[&format!("cannot listen on {}", machine.http), "ss -ltnp"]);
}

#[test]
fn a_web_server_on_the_port_is_named_and_gets_no_token() {
    let machine = stopped_server();
    let server = TcpListener::bind(&machine.http).expect("a free port");
    let (sender, requests) = mpsc::channel();
    std::thread::spawn(move || {
        for mut stream in server.incoming().flatten() {
            let mut request = [0; 4_096];
            let length = stream.read(&mut request).unwrap_or(0);
            drop(sender.send(String::from_utf8_lossy(&request[..length]).into_owned()));
            drop(stream.write_all(b"HTTP/1.0 200 OK\r\nContent-Length: 2\r\n\r\n{}"));
        }
    });

    assert_names(&diagnose(&machine), &["cannot listen on", "ss -ltnp"]);
    let received: String = requests.try_iter().collect();
    assert!(received.contains("GET") && !received.contains("Bearer"), "{received}");
}

#[test]
fn an_address_that_the_machine_has_lost_is_named() {
    let machine = stopped_server();
    // Nothing connects to this address: the doctor asks only the one for clients.
    let config = machine.read("cluster.toml").replace(&machine.peer, "192.0.2.1:8201");
    fs::write(machine.path("cluster.toml"), config).expect("our own file");
    assert_names(&diagnose(&machine), &["cannot listen on 192.0.2.1:8201", "update-node"]);
}

#[test]
fn an_unusable_secret_is_named() {
    let machine = stopped_server();
    let exposed = fs::Permissions::from_mode(0o644);
    fs::set_permissions(machine.path("data.key"), exposed).expect("our own file");
    assert_names(&diagnose(&machine), &["data.key", "chmod 600"]);
}

#[test]
fn a_full_disk_is_named_although_no_note_fits() {
    let machine = stopped_server();
    let mut unshare = Command::new("unshare");
    unshare.args(["--map-root-user", "--mount", "sh", "-c", ON_FULL_DISK]);
    unshare.arg(env!("CARGO_BIN_EXE_mesto")).current_dir(machine.path(".."));
    let Some(output) = unshare.output().ok().filter(|_| machine.path("../mounted").exists()) else {
        return eprintln!("skipped: this test needs a mount namespace");
    };
    assert_names(&only_finding(&output.stdout), &["No space left", "Free some space"]);
}

#[test]
fn a_store_of_a_later_build_is_named_after_a_start() {
    let machine = stopped_server();
    let marker = machine.read("data/mesto.marker").replace("storage 2", "storage 99");
    fs::write(machine.path("data/mesto.marker"), marker).expect("our own file");
    machine.run("serve", 1);
    assert_names(&diagnose(&machine), &["use a build of format 99"]);
}

#[test]
fn a_restore_is_advised_only_while_the_damaged_store_is_there() {
    let mut machine = first_machine();
    machine.run("cluster wait --timeout-s 60", 0);
    machine.run("backup saved", 0);
    machine.stop();
    garble_journal(&machine);
    machine.run("serve", 1);
    let said = diagnose(&machine);
    assert!(said.contains("damaged") && said.contains("mesto restore"), "{said}");

    machine.wipe();
    machine.run("restore saved", 0);
    assert_names(&diagnose(&machine), &["Start the node"]);
}

#[test]
fn a_failure_is_forgotten_once_the_node_has_served() {
    let mut machine = stopped_server();
    let taken = TcpListener::bind(&machine.peer).expect("a free port");
    machine.run("serve", 1);
    drop(taken);
    assert_names(&diagnose(&machine), &["ended at", "cannot listen on"]);

    machine.serve();
    until("it serves", || machine.is_ready());
    // A second process fails, and is not the node.
    machine.run("serve", 1);
    machine.stop();
    assert_names(&diagnose(&machine), &["Start the node"]);
}
