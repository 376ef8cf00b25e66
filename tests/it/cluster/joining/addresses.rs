//! Joining with a peer address that others cannot reach.

use std::fs;
use std::net::TcpListener;

use crate::cluster::machine::{Machine, first_machine, joined, until};
use crate::cluster::processes::free_ports;

#[test]
fn every_command_names_the_filtered_peer_port_of_a_newcomer() {
    let first = first_machine();
    let mut second = Machine::new();
    // Calls to the peer address get no answer, because the node listens elsewhere.
    let filter = TcpListener::bind(&second.peer).expect("a free port");
    let listen = format!("127.0.0.1:{}", free_ports(1)[0]);
    let addresses = format!("--http {} --peer {} --peer-listen {listen}", second.http, second.peer);

    let mut texts =
        vec![second.warnings(&format!("join {} --dir mesto {addresses}", first.token("")))];
    assert!(first.doctor().contains(&second.peer));
    second.serve();
    until("it listens", || second.has_problem("network"));
    for machine in [&first, &second] {
        texts.extend([machine.doctor(), machine.run("cluster status", 0)]);
    }
    texts.push(second.read("log"));

    for text in texts {
        assert!(text.contains(&format!("peer address {}", second.peer)), "{text}");
        assert!(!text.contains("mesto restore") && !text.contains("mesto rejoin"), "{text}");
    }

    // The port opens.
    second.stop();
    drop(filter);
    let config = second.read("cluster.toml").replace(&listen, &second.peer);
    fs::write(second.path("cluster.toml"), config).expect("our own file");
    second.serve();
    first.await_members(&[1, 2], &[]);
}

#[test]
fn a_join_with_an_open_peer_port_warns_of_nothing() {
    let first = first_machine();
    let second = Machine::new();
    let addresses = format!("--http {} --peer {}", second.http, second.peer);
    assert_eq!(second.warnings(&format!("join {} --dir mesto {addresses}", first.token(""))), "");
}

#[test]
fn a_token_with_a_loopback_address_comes_with_advice_that_works() {
    let mut first = first_machine();
    let warnings = first.warnings("cluster token");
    assert!(warnings.contains(&format!("loopback address {}", first.peer)), "{warnings}");

    first.stop();
    let moved = format!("127.0.0.1:{}", free_ports(1)[0]);
    let config = first.read("cluster.toml").replace(&first.peer, &moved);
    fs::write(first.path("cluster.toml"), config).expect("our own file");
    first.serve();
    first.run(&format!("cluster update-node --id 1 --peer {moved}"), 0);
    joined(&first.token("")).await_members(&[1, 2], &[]);
}
