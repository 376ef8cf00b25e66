//! Restores and bootstraps that would put a second cluster at the addresses of joined machines.
//!
//! The machines are made by `init` and `join`.

use std::fs;

use super::super::machine::{Machine, three_machines, until};
use super::super::processes::Cluster;

/// Takes a backup with the example data, and returns its path.
fn backup(machine: &Machine) -> String {
    machine.run("demo", 0);
    let file = machine.path("backup").display().to_string();
    machine.run(&format!("backup {file}"), 0);
    file
}

fn restore_and_serve(machine: &mut Machine, backup: &str) {
    machine.wipe();
    machine.run(&format!("restore {backup}"), 0);
    machine.serve();
}

#[test]
#[ignore = "long; scripts/verify runs it"]
fn a_restore_on_each_machine_leaves_one_cluster_and_the_others_rejoin_it() {
    let mut machines = three_machines();
    let file = backup(&machines[0]);
    machines.iter_mut().for_each(Machine::kill);
    for machine in &machines {
        machine.wipe();
        machine.run(&format!("restore {file}"), 0);
    }
    machines.iter_mut().for_each(Machine::serve);
    until("one serves, and all raise the alarm", || {
        let ready = machines.iter().filter(|it| it.is_ready()).count();
        assert!(ready <= 1, "{ready} clusters serve");
        ready == 1 && machines.iter().all(|it| it.has_problem("other_cluster"))
    });

    machines.sort_by_key(|machine| !machine.is_ready());
    let [winner, losers @ ..] = &mut machines;
    for loser in losers {
        assert!(loser.has_problem("held") && loser.doctor().contains("mesto rejoin"));
        loser.kill();
        loser.run("rejoin --timeout-s 60", 0);
        loser.serve();
    }
    winner.await_voters(3);
}

#[test]
fn the_backup_of_a_restored_single_node_knows_the_addresses_of_the_old_members() {
    let mut machines = three_machines();
    let file = backup(&machines[0]);
    machines.iter_mut().for_each(Machine::kill);
    let [first, second, third] = &mut machines;
    restore_and_serve(third, &file);
    until("the restored node serves", || third.is_ready());
    let file = third.path("backup-of-one").display().to_string();
    third.run(&format!("backup {file}"), 0);
    third.kill();

    let mut new = [first.successor(), second.successor()];
    for machine in &mut new {
        machine.set_up("init", 0);
        fs::copy(third.path("data.key"), machine.path("data.key")).expect("our own files");
        restore_and_serve(machine, &file);
    }
    until("one serves, and both raise the alarm", || {
        // The first is asked again, since it may have stopped before the second answered.
        let ready = new.iter().filter(|it| it.is_ready()).count();
        assert!(ready <= 1 || !new[0].is_ready(), "both clusters serve");
        ready == 1 && new.iter().all(|it| it.has_problem("other_cluster"))
    });
}

#[test]
#[ignore = "long; scripts/verify runs it"]
fn old_nodes_give_way_to_a_new_machine_that_was_restored_at_one_of_their_addresses() {
    let mut machines = three_machines();
    let file = backup(&machines[0]);
    machines.iter_mut().for_each(Machine::kill);
    let [first, old @ ..] = &mut machines;
    let mut new = first.successor();
    new.set_up("init", 0);
    fs::copy(first.path("data.key"), new.path("data.key")).expect("our own files");
    restore_and_serve(&mut new, &file);
    until("the restored node serves", || new.is_ready());

    old.iter_mut().for_each(Machine::serve);
    until("the old nodes say why they do not serve", || {
        assert!(!old.iter().any(Machine::is_ready));
        old.iter().all(|it| it.has_problem("other_cluster"))
    });
    until("the restored node serves on", || new.is_ready() && new.has_problem("other_cluster"));

    // The new machine has other secrets, so an old one needs a token.
    old[0].kill();
    assert!(old[0].run("rejoin", 1).contains("needs a token"));
    let said = old[0].run(&format!("rejoin {}", new.token("")), 0);
    assert!(said.contains("keep it"), "{said}");
    old[0].serve();
    old[1].kill();
    new.await_voters(2);
}

#[test]
#[ignore = "long; scripts/verify runs it"]
fn a_paused_majority_holds_for_the_node_that_was_restored_meanwhile() {
    let [mut first, others @ ..] = three_machines();
    let file = backup(&first);
    first.kill();
    for other in &others {
        Cluster::signal_pid(other.pid(), "STOP");
    }
    restore_and_serve(&mut first, &file);
    until("silence does not block", || first.is_ready());

    for other in &others {
        Cluster::signal_pid(other.pid(), "CONT");
    }

    until("the majority holds", || others.iter().all(|it| it.has_problem("held")));
    assert!(first.is_ready());
}

#[test]
fn a_paused_majority_goes_on_and_the_node_that_init_made_meanwhile_stops() {
    let [mut first, others @ ..] = three_machines();
    first.kill();
    let mut new = first.successor();
    meet_after_a_pause(&others, || {
        new.set_up("init", 0);
        new.serve();
        new
    });
}

/// Starts a cluster of one while the other two machines are paused, and checks that it gives way to
/// them afterwards.
fn meet_after_a_pause(others: &[Machine], start: impl FnOnce() -> Machine) {
    // A node stays ready for a while after its leader has died, but a read needs a new one.
    for other in others {
        until("it misses the first machine", || other.doctor().contains("member_down"));
        until("it reads", || other.get_as_operator("/api/v1/spaces").starts_with("HTTP/1.1 200"));
    }

    for other in others {
        Cluster::signal_pid(other.pid(), "STOP");
    }
    let mut first = start();
    until("silence does not block", || first.is_ready());
    for other in others {
        Cluster::signal_pid(other.pid(), "CONT");
    }
    until("the majority serves alone", || {
        !first.is_ready()
            && others.iter().all(|it| it.is_ready() && it.has_problem("other_cluster"))
    });
    first.kill();
    until("the alarm ends", || !others.iter().any(|it| it.has_problem("other_cluster")));
}

#[test]
fn a_wiped_machine_begins_no_cluster_at_a_members_address() {
    let [mut first, second, _third] = three_machines();
    first.kill();
    first.wipe();
    first.serve();
    let refusal = first.run("cluster init --timeout-s 60", 1);
    assert!(refusal.contains("mesto rejoin"), "{refusal}");
    until("it names the remedy", || first.readiness().contains("mesto rejoin"));
    first.kill();

    // With no file left, only the calls of the members tell it.
    let mut new = first.successor();
    new.set_up("init", 0);
    new.serve();
    until("it names the remedy", || new.readiness().contains("mesto rejoin"));
    assert!(!new.is_ready() && !new.read("log").contains("register?invite="));
    new.kill();
    new.run(&format!("rejoin {}", second.token("")), 0);
    new.serve();
    new.await_members(&[2, 3, 4], &[]);
}

#[test]
fn a_drill_at_other_addresses_serves_beside_its_ancestor() {
    let first = super::first_machine();
    let file = backup(&first);
    let mut drill = Machine::new();
    drill.set_up("init", 0);
    fs::copy(first.path("data.key"), drill.path("data.key")).expect("our own files");
    drill.run(&format!("restore {file} --copy"), 0);
    drill.serve();
    drill.run("admin grant member@example.com --timeout-s 60", 0);
    for machine in [&first, &drill] {
        assert!(machine.is_ready() && !machine.has_problem("other_cluster"));
    }
}

#[test]
#[ignore = "long; scripts/verify runs it"]
fn the_command_that_the_doctor_names_ends_the_hold_for_a_successor() {
    let mut machines = three_machines();
    let file = backup(&machines[0]);
    machines.iter_mut().for_each(Machine::kill);
    let [first, old @ ..] = &mut machines;
    restore_and_serve(first, &file);
    first.run("admin grant member@example.com --timeout-s 60", 0);
    old.iter_mut().for_each(Machine::serve);
    until("the old nodes hold", || old[0].has_problem("held"));

    assert!(old[0].doctor().contains("`mesto cluster confirm`"));
    assert!(first.run("cluster confirm --yes", 1).contains("does not hold"));
    old[0].run("cluster confirm --yes", 0);
    until("they serve, and the alarm stays", || {
        old.iter().all(|it| it.is_ready() && it.has_problem("other_cluster"))
    });
    until("the successor gives way", || !first.is_ready());
}
