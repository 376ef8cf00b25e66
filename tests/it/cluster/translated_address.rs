//! Commands on the machine of a node whose address for clients does not lead back to it.

use std::fs;
use std::io::ErrorKind;
use std::net::TcpListener;

use super::machine::Machine;
use super::processes::free_ports;

/// Sets a machine up to listen on `host`, at another port than that of its address for clients.
/// Nothing listens at that address. Returns the port too.
fn behind_router(host: &str, flags: &str) -> (Machine, u16) {
    let machine = Machine::new();
    let port = free_ports(1)[0];
    machine.set_up(format!("init --http-listen {host}:{port} {flags}").trim_end(), 0);
    (machine, port)
}

#[track_caller]
fn assert_reached(mut machine: Machine) {
    machine.serve();
    for line in [
        "cluster wait --timeout-s 60",
        "config set mail.from=desks@example.org",
        "cluster token",
        "backup saved",
        "cluster status --check",
        "doctor",
    ] {
        machine.run(line, 0);
    }
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: abstract sockets")]
fn commands_reach_their_node_where_it_listens() {
    assert_reached(behind_router("127.0.0.2", "").0);
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: abstract sockets")]
fn commands_verify_their_node_where_it_listens() {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let issued = rcgen::generate_simple_self_signed(["desks.test".to_owned()]).expect("a key");
    let [cert, key] = ["cert.pem", "key.pem"].map(|name| folder.path().join(name));
    fs::write(&cert, issued.cert.pem()).expect("our own folder");
    mesto::config::write_private_file(&key, &issued.signing_key.serialize_pem()).expect("a file");

    let flags = format!("--cert-file {} --key-file {}", cert.display(), key.display());
    assert_reached(behind_router("127.0.0.1", &flags).0);
}

#[test]
fn another_program_at_the_listen_address_is_never_called() {
    let (machine, port) = behind_router("127.0.0.1", "");
    let other = TcpListener::bind(("127.0.0.1", port)).expect("a free port");
    other.set_nonblocking(true).expect("our own socket");

    machine.run("cluster token --timeout-s 1", 1);
    assert!(other.accept().is_err_and(|error| error.kind() == ErrorKind::WouldBlock));
}
