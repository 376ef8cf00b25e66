//! Shrinking a cluster to one node.

use crate::cluster::machine::{Machine, first_machine, joined, three_machines};

/// Checks that node `id` takes writes as the only member, also after a restart.
#[track_caller]
fn assert_serves_alone(machine: &mut Machine, id: u64) {
    machine.await_members(&[id], &[]);
    machine.stop();
    machine.serve();
    machine.run("admin invite anna@example.org", 0);
}

#[test]
fn three_nodes_become_one_as_each_leader_is_removed_and_then_killed() {
    let [mut first, mut second, mut third] = three_machines();
    first.run("cluster transfer-leader --to 1", 0);
    let warnings = third.warnings("cluster remove-node --id 1");
    assert!(warnings.contains("remove the next node while it runs"), "{warnings}");
    first.kill();

    second.await_members(&[2, 3], &[]);
    second.run("cluster transfer-leader --to 2", 0);
    assert!(!second.warnings("cluster remove-node --id 2").contains("two voters"));
    second.kill();
    assert_serves_alone(&mut third, 3);
}

#[test]
fn whoever_has_stopped_one_of_two_nodes_first_is_shown_the_way_back() {
    let mut first = first_machine();
    let mut second = joined(&first.token(""));
    second.await_members(&[1, 2], &[]);

    second.stop();
    let refusal =
        first.run(&format!("cluster remove-node --peer {} --timeout-s 3", second.peer), 1);
    assert!(
        refusal.contains("start it again") || refusal.contains("Start the stopped"),
        "{refusal}"
    );

    second.serve();
    second.await_members(&[1, 2], &[]);
    second.run("cluster remove-node --id 2", 0);
    second.stop();
    assert_serves_alone(&mut first, 1);
}
