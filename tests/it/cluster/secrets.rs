//! `mesto cluster rotate secret` and `operator-token` with real processes.

use std::fs;
use std::process::Stdio;

use super::machine::{Machine, first_machine, joined};

const FILES: [&str; 2] = ["cluster.secret", "operator.token"];

fn three_machines() -> [Machine; 3] {
    let first = first_machine();
    let second = joined(&first.token(""));
    let third = joined(&first.token(""));
    first.await_members(&[1, 2, 3], &[]);
    [first, second, third]
}

#[test]
#[ignore = "long; scripts/verify runs it"]
fn both_secrets_are_rotated_under_load_and_the_old_ones_end() {
    let mut machines = three_machines();
    let old = FILES.map(|name| machines[0].read(name));
    let join_token = machines[0].token("");
    let load = "load --json --seconds 3 --warmup-s 0 --rate 50 --users 2 --desks 4 --mix book=1,availability=1";
    let mut loading = machines[0].mesto(load);
    let loading = loading.stdout(Stdio::piped()).stderr(Stdio::null());
    let mut loading = loading.spawn().expect("mesto starts");
    let mut is_revoked = false;
    while loading.try_wait().expect("our own child").is_none() {
        machines[1].run("cluster rotate secret", 0);
        if machines[0].read("log").contains("/availability") {
            machines[2].run("cluster rotate operator-token", 0);
            if !std::mem::replace(&mut is_revoked, true) {
                machines[2].run("cluster rotate signing-key --revoke", 0);
            }
        }
    }
    let loaded = loading.wait_with_output().expect("our own child");
    assert!(loaded.status.success(), "{loaded:?}");
    let report: serde_json::Value = serde_json::from_slice(&loaded.stdout).expect("JSON");
    assert_eq!(report["served"], report["sent"], "{report}");

    for (name, old) in FILES.iter().zip(&old) {
        let new = machines[0].read(name);
        assert_ne!(&new, old);
        for machine in &machines {
            assert_eq!(machine.read(name), new);
            assert!(!machine.path(&format!("{name}.rotating")).exists());
            assert!(!machine.read("log").contains(new.trim()));
        }
    }
    Machine::new().assert_refused(&join_token, "the token was not sent");
    for machine in &machines {
        let mut command = machine.mesto("cluster token");
        let output = command.env("MESTO_OPERATOR_TOKEN", old[1].trim()).output();
        assert!(String::from_utf8_lossy(&output.expect("mesto runs").stderr).contains("401"));
    }
    // The users of the first run have passwords that derive from the old token.
    machines[0].run(&load.replace("--seconds 3", "--seconds 1"), 0);

    // A node restarts with its files, a new one joins, and one with the old secret is shut out.
    machines[1].kill();
    machines[1].serve();
    let fourth = joined(&machines[0].token("--read-only"));
    fourth.await_members(&[1, 2, 3], &[4]);
    machines[2].kill();
    fs::write(machines[2].path(FILES[0]), &old[0]).expect("our own file");
    machines[2].serve();
    machines[2].run("cluster wait --live", 0);
    let said = machines[0].run("cluster rotate secret", 1);
    assert!(said.contains("node 3 is down") && said.contains("another cluster secret"), "{said}");
}

#[test]
fn an_interrupted_rotation_keeps_the_cluster_whole_and_is_repeated() {
    let mut machines = three_machines();
    let old = FILES.map(|name| machines[0].read(name));

    // Node 3 cannot write its file.
    fs::create_dir(machines[2].path("cluster.secret.partial")).expect("our own folder");
    let said = machines[0].run("cluster rotate secret", 1);
    assert!(said.contains("node 3: cannot write"), "{said}");
    assert_eq!(machines[0].read(FILES[0]), old[0]);
    fs::remove_dir(machines[2].path("cluster.secret.partial")).expect("our own folder");

    // All nodes lost power when only the first had switched.
    let new = "n".repeat(32);
    for machine in &mut machines {
        machine.kill();
        for (name, old) in FILES.iter().zip(&old) {
            let list = machine.path(&format!("{name}.rotating"));
            fs::copy(machine.path(name), &list).expect("our own file");
            fs::write(list, format!("{old}{new}\n")).expect("our own file");
        }
    }
    for name in FILES {
        fs::write(machines[0].path(name), &new).expect("our own file");
    }
    machines.iter_mut().for_each(Machine::serve);
    for machine in &machines {
        machine.run("cluster wait --timeout-s 40", 0);
        assert!(machine.read("log").contains("a rotation is unfinished"));
        assert!(machine.run("cluster status", 0).contains("unfinished_rotation"));
    }
    machines[1].run("cluster rotate secret", 0);

    // A machine that has the token in its environment is told the new one.
    let mut command = machines[1].mesto("cluster rotate operator-token");
    let output = command.env("MESTO_OPERATOR_TOKEN", &new).output();
    let printed = output.expect("mesto runs").stdout;
    assert_eq!(printed, machines[0].read(FILES[1]).as_bytes());
    machines[2].await_members(&[1, 2, 3], &[]);
}

#[test]
fn the_advice_for_a_lost_cluster_secret_brings_the_node_back() {
    let mut machines = three_machines();
    for at in [0, 2] {
        let path = machines[at].path(FILES[0]);
        machines[at].kill();
        fs::remove_file(&path).expect("our own file");
        for command in ["serve", "check-config"] {
            let said = machines[at].run(command, 1);
            let is_right =
                said.contains("copy it from another member") && said.contains("mesto rejoin TOKEN");
            assert!(is_right && !said.contains("cluster secrets"), "{said}");
        }
        let created = machines[at].mesto("cluster secrets").output();
        let said = String::from_utf8(created.expect("mesto runs").stderr).expect("text");
        assert!(said.contains("copy their file over this one"), "{said}");
        fs::copy(machines[1].path(FILES[0]), path).expect("our own file");
        machines[at].serve();
        machines[at].await_members(&[1, 2, 3], &[]);
    }
}

#[test]
fn a_cluster_of_one_is_told_to_create_a_new_secret() {
    let mut machine = first_machine();
    machine.await_members(&[1], &[]);
    machine.kill();
    fs::remove_file(machine.path(FILES[0])).expect("our own file");
    assert!(machine.run("serve", 1).contains("mesto cluster secrets"));
    machine.run("cluster secrets", 0);
    machine.serve();
    machine.await_members(&[1], &[]);
}
