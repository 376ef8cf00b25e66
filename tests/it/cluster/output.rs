//! A node whose standard output, standard error or notify socket is not read.

use std::fs::{self, File};
use std::io::{self, Write as _};
use std::os::fd::OwnedFd;
use std::os::unix::net::{UnixDatagram, UnixStream};
use std::process::Command;
use std::thread::JoinHandle;

use super::machine::{Machine, until};
use super::processes::Cluster;

/// Sends both streams of `command` to a socket that is full already. Returns the end to read.
pub(super) fn stall_output(command: &mut Command) -> UnixStream {
    let (reader, mut writer) = UnixStream::pair().expect("two sockets");
    writer.set_nonblocking(true).expect("a socket");
    while writer.write(b"\n").is_ok() {}
    writer.set_nonblocking(false).expect("a socket");

    let writer = OwnedFd::from(writer);
    command.stdout(writer.try_clone().expect("a second handle")).stderr(writer);
    reader
}

/// A new node with these tables in its file, and the unread end of its output.
fn stalled_node(tables: &str) -> (Machine, UnixStream) {
    let mut machine = Machine::new();
    machine.set_up("init", 0);
    let config = machine.read("cluster.toml") + tables;
    fs::write(machine.path("cluster.toml"), config).expect("our own file");

    let mut serve = machine.mesto("serve");
    let reader = stall_output(&mut serve);
    machine.spawn(serve);
    (machine, reader)
}

/// Copies the output to the machine's log, until the process ends.
fn begin_reading(machine: &Machine, mut reader: UnixStream) -> JoinHandle<()> {
    let mut log = File::create(machine.path("log")).expect("the folder is writable");
    std::thread::spawn(move || drop(io::copy(&mut reader, &mut log)))
}

fn dropped_lines(machine: &Machine) -> u64 {
    let metrics = machine.get("/metrics");
    let mut lines = metrics.lines();
    let count = lines.find_map(|line| line.strip_prefix("mesto_output_dropped_lines_total "));
    count.expect("the metric").parse().expect("a number")
}

/// Makes requests that each log one line.
fn request(machine: &Machine, count: usize) {
    for _ in 0..count {
        assert!(machine.get("/api/v1/cluster").starts_with("HTTP/1.1 401"));
    }
}

#[track_caller]
fn assert_stops(machine: &mut Machine) {
    Cluster::signal_pid(machine.pid(), "TERM");
    assert_eq!(machine.await_exit(), Some(0));
}

#[test]
fn a_node_starts_serves_and_stops_while_nobody_reads() {
    let (mut machine, _reader) = stalled_node("");
    until("it serves", || machine.is_ready());
    request(&machine, 400);
    assert_stops(&mut machine);
}

#[test]
fn a_fatal_error_ends_a_node_while_nobody_reads() {
    let (mut machine, _reader) = stalled_node("nonsense");
    assert_eq!(machine.await_exit(), Some(1));
}

#[test]
fn a_reader_that_comes_back_is_told_of_the_dropped_lines() {
    // The consensus library's lines fill the queue quickly.
    let (machine, reader) = stalled_node("[log]\nlevel = 'debug,openraft=debug'\n");
    until("it serves", || machine.is_ready());
    until("lines are dropped", || {
        request(&machine, 500);
        dropped_lines(&machine) > 0
    });

    begin_reading(&machine, reader);
    machine.await_log("dropped lines that the log's reader did not take");
}

#[test]
fn a_late_reader_gets_every_line_up_to_the_last() {
    let (mut machine, reader) = stalled_node("");
    until("it serves", || machine.is_ready());
    request(&machine, 400);

    let reading = begin_reading(&machine, reader);
    machine.await_log("/register?invite=");
    assert_stops(&mut machine);
    reading.join().expect("the output ends");

    let log = machine.read("log");
    assert_eq!(log.matches("status=401").count(), 400);
    assert!(log.contains("stopped node=1"));
}

#[test]
fn lines_for_a_closed_output_are_counted() {
    let (mut machine, reader) = stalled_node("");
    drop(reader);
    until("it serves", || machine.is_ready());

    request(&machine, 50);
    until("the lines are counted", || dropped_lines(&machine) >= 50);
    assert_stops(&mut machine);
}

#[test]
fn a_node_starts_and_stops_while_the_notify_socket_is_full() {
    let mut machine = Machine::new();
    machine.set_up("init", 0);
    let path = machine.path("notify");
    let _socket = UnixDatagram::bind(&path).expect("the folder is writable");
    // Each message has a new sender, because a sender's own buffer could fill first.
    loop {
        let sender = UnixDatagram::unbound().expect("a socket");
        sender.set_nonblocking(true).expect("a socket");
        if sender.send_to(b"\n", &path).is_err() {
            break;
        }
    }

    let mut serve = machine.mesto("serve");
    serve.env("NOTIFY_SOCKET", &path);
    begin_reading(&machine, stall_output(&mut serve));
    machine.spawn(serve);

    until("it serves", || machine.is_ready());
    assert_stops(&mut machine);
}
