//! Tests of the command line: parsing, and the commands against a fake cluster.

use std::path::PathBuf;
use std::time::Duration;

use clap::CommandFactory as _;

use super::*;
use crate::config::{Address, Config};
use mesto_service::shared::FORMATS;

fn parse(line: &str) -> Result<CommandLine, clap::Error> {
    CommandLine::try_parse_from(line.split(' '))
}

#[test]
fn the_command_line_is_consistent() {
    CommandLine::command().debug_assert();
}

#[test]
fn the_help_names_every_variable_that_is_read() {
    let help = CommandLine::command().render_help().to_string();
    for name in [
        "MESTO_CONFIG",
        "MESTO_NODE",
        crate::config::DATA_DIR_VARIABLE,
        crate::config::CLUSTER_SECRET_VARIABLE,
        crate::config::OPERATOR_TOKEN_VARIABLE,
        crate::config::SMTP_PASSWORD_VARIABLE,
    ] {
        assert!(help.contains(name), "{name} is missing in:\n{help}");
    }
}

#[test]
fn every_documented_command_is_understood() {
    for line in [
        "mesto serve --config cluster.toml --node 1",
        "mesto serve",
        "mesto cluster token --read-only --ttl-s 60",
        "mesto cluster secrets",
        "mesto cluster init",
        "mesto cluster init --if-needed --timeout-s 60",
        "mesto cluster wait --node 2",
        "mesto cluster wait --live",
        "mesto cluster status",
        "mesto cluster status --json --check",
        "mesto cluster status --server 127.0.0.1:8101 --server 127.0.0.1:8102",
        "mesto cluster transfer-leader",
        "mesto cluster transfer-leader --to 2",
        "mesto cluster snapshot",
        "mesto cluster snapshot --node 3",
        "mesto cluster add-node --id 4 --http 127.0.0.1:8104 --peer 127.0.0.1:8204",
        "mesto cluster remove-node --id 4",
        "mesto admin grant someone@example.com",
        "mesto admin grant someone@example.com --role member",
        "mesto admin grant someone@example.com --role front-desk --space nevsky",
        "mesto demo",
        "mesto demo --force",
        "mesto backup -",
        "mesto verify data/node-1",
        "mesto backup cluster.backup",
        "mesto backup cluster.backup --local --server 127.0.0.1:8102",
        "mesto restore cluster.backup",
        "mesto restore cluster.backup --config cluster.toml --node 1 --node 2",
        "mesto recover data/node-1.lost --node 1",
        "mesto recover data/node-1.lost --node 1 --yes-i-accept-data-loss",
        "mesto load --seconds 5 --rate 100",
        "mesto load --clients 64 --mix availability=80,book=15,cancel=5",
    ] {
        parse(line).unwrap_or_else(|error| panic!("{line}: {error}"));
    }
}

#[test]
fn invalid_arguments_are_refused() {
    for line in [
        "mesto",
        "mesto join --dir node --http 127.0.0.1:1 --peer 127.0.0.1:2",
        "mesto serve --node one",
        "mesto cluster",
        "mesto cluster stats",
        "mesto cluster status --server 127.0.0.1",
        "mesto cluster status --timeout-s 0",
        "mesto cluster add-node --id 4",
        "mesto admin grant",
        "mesto admin grant someone@example.com --role owner",
        "mesto admin grant someone@example.com --role front-desk",
        "mesto verify",
        "mesto load --mix availability=80,sleep=20",
        "mesto load --rate 0",
        "mesto backup",
        "mesto restore backup --bring-back",
        "mesto restore file --node one",
        "mesto recover data/node-1",
        "mesto recover data/node-1 --node 2 --yes",
    ] {
        assert!(parse(line).is_err(), "{line} was understood");
    }
}

#[test]
fn every_command_and_option_has_help() {
    fn walk(command: &clap::Command, path: &str) {
        assert!(command.get_about().is_some(), "{path} has no help");
        for argument in command.get_arguments() {
            let name = argument.get_id();
            assert!(argument.get_help().is_some(), "{path} {name} has no help");
        }
        for inner in command.get_subcommands().filter(|inner| inner.get_name() != "help") {
            walk(inner, &format!("{path} {}", inner.get_name()));
        }
    }
    walk(&CommandLine::command(), "mesto");
}

#[test]
fn servers_given_by_hand_replace_those_of_the_configuration() {
    let args = ClusterArgs {
        config: PathBuf::from("does-not-exist.toml"),
        server: vec!["127.0.0.1:9999".parse().expect("an address")],
        tls: TlsArgs::default(),
        timeout_s: 1,
    };
    let addresses = args.addresses().expect("the file is not needed for it");
    assert_eq!(addresses[0].to_string(), "127.0.0.1:9999");
    assert!(args.load_config().is_err());
}

/// Runs a command against a fake cluster, as `main` would.
fn run_against(cluster: &fake::FakeCluster, line: &str) -> anyhow::Result<ExitCode> {
    let config = cluster.config();
    let words = line.split(' ').chain(["--config", config.to_str().expect("a path in UTF-8")]);
    execute(
        CommandLine::try_parse_from(words)
            .unwrap_or_else(|error| panic!("{line}: {error}"))
            .command,
    )
}

fn succeeds(cluster: &fake::FakeCluster, line: &str) {
    let code = run_against(cluster, line).unwrap_or_else(|error| panic!("{line}: {error:#}"));
    assert_eq!(format!("{code:?}"), format!("{:?}", ExitCode::SUCCESS), "{line}");
}

fn fails(cluster: &fake::FakeCluster, line: &str) -> String {
    match run_against(cluster, line) {
        Ok(code) => {
            assert_ne!(format!("{code:?}"), format!("{:?}", ExitCode::SUCCESS), "{line}");
            String::new()
        }
        Err(error) => format!("{error:#}"),
    }
}

#[test]
fn a_cluster_is_initialized_once_and_on_one_node() {
    let cluster = fake::FakeCluster::start(3);
    assert!(fails(&cluster, "mesto cluster wait --timeout-s 1").contains("no_leader"));
    succeeds(&cluster, "mesto cluster wait --live --timeout-s 5");
    succeeds(&cluster, "mesto cluster init");
    assert!(cluster.memory(0).cluster.is_some());
    assert!(cluster.memory(1).cluster.is_none(), "one node is told, and tells the others");
    assert!(fails(&cluster, "mesto cluster init").contains("belongs to the cluster fake-cluster"));
    succeeds(&cluster, "mesto cluster init --if-needed");
    succeeds(&cluster, "mesto cluster wait --node 1 --timeout-s 5");
}

#[test]
fn init_is_refused_if_any_node_has_a_cluster() {
    let cluster = fake::FakeCluster::start(3);
    cluster.memory(2).cluster = Some("older".to_owned());
    assert!(fails(&cluster, "mesto cluster init").contains("belongs to the cluster older"));
    assert!(cluster.memory(0).cluster.is_none());
}

#[test]
fn init_is_refused_if_a_node_is_unreachable() {
    let mut cluster = fake::FakeCluster::start(2);
    drop(cluster.nodes.pop());
    let error = fails(&cluster, "mesto cluster init --timeout-s 1");
    assert!(error.contains("must be running"), "{error}");
    assert!(cluster.memory(0).cluster.is_none());
}

#[test]
fn status_queries_every_node() {
    let mut cluster = fake::FakeCluster::start(3);
    succeeds(&cluster, "mesto cluster status");
    fails(&cluster, "mesto cluster status --check");
    for node in 0..3 {
        cluster.memory(node).cluster = Some("fake-cluster".to_owned());
    }
    succeeds(&cluster, "mesto cluster status --json --check");
    assert!((0..3).all(|node| !cluster.memory(node).requests.is_empty()));
    let second = format!("mesto cluster status --check --server {}", cluster.nodes[1].address);
    succeeds(&cluster, &second);
    cluster.memory(1).cluster = None;
    fails(&cluster, "mesto cluster status --check");
    cluster.memory(1).cluster = Some("fake-cluster".to_owned());
    drop(cluster.nodes.pop());
    succeeds(&cluster, "mesto cluster status --json");
    fails(&cluster, "mesto cluster status --check");
}

/// Nodes know of the new leader only when it is elected, and that is when they are ready.
#[test]
fn status_names_the_leader_after_nodes_are_ready() {
    let mut cluster = fake::FakeCluster::start(3);
    let dead = cluster.nodes.pop().expect("there are three").address;
    let mut asked = vec![(Some(3), dead.to_string())];
    for (node, id) in cluster.nodes.iter().zip(1..) {
        let mut memory = node.memory.lock();
        memory.cluster = Some("fake-cluster".to_owned());
        memory.former_leader = Some(3);
        asked.push((Some(id), node.address.to_string()));
    }
    let asked: Vec<(Option<u64>, Address)> =
        asked.into_iter().map(|(id, address)| (id, address.parse().expect("an address"))).collect();
    let nodes = asked.iter().map(|(_, address)| address.clone()).collect();
    let client = Client::new(nodes, Duration::from_secs(5)).expect("a client");
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    let status = runtime.block_on(status::gather(&client, asked)).to_json();
    assert_eq!(status["leader"], 1, "{status}");
}

#[test]
fn membership_and_leadership_are_changed_through_any_node() {
    let cluster = fake::FakeCluster::start(1);
    succeeds(&cluster, "mesto cluster transfer-leader --to 2");
    succeeds(&cluster, "mesto cluster snapshot --node 1");
    succeeds(&cluster, "mesto cluster add-node --id 4 --http 127.0.0.1:8104 --peer 127.0.0.1:8204");
    assert!(cluster.memory(0).members.contains(&4));
    succeeds(&cluster, "mesto cluster remove-node --id 4");
    assert!(fails(&cluster, "mesto cluster remove-node --id 4").contains("404 not_found"));
    assert!(fails(&cluster, "mesto cluster snapshot --node 9").contains("names no node 9"));
}

#[test]
fn secrets_are_left_alone_where_they_exist() {
    let cluster = fake::FakeCluster::start(1);
    let path = cluster.directory().join("data/cluster.secret");
    let before = std::fs::read_to_string(&path).expect("it exists");
    succeeds(&cluster, "mesto cluster secrets");
    assert_eq!(before, std::fs::read_to_string(&path).expect("it exists"));
}

#[test]
fn the_example_is_made_once_and_found_again() {
    let cluster = fake::FakeCluster::start(1);
    let role = || cluster.memory(0).roles[crate::cli::demo::ADMIN.0].clone();
    succeeds(&cluster, "mesto demo");
    assert_eq!(role(), "admin");
    succeeds(&cluster, "mesto admin grant admin@example.com --role member");
    succeeds(&cluster, "mesto demo");
    assert_eq!(role(), "member", "what was changed since stays");
    let memory = cluster.memory(0);
    assert!(!memory.roles.contains_key(crate::cli::demo::MEMBER.0));
    let puts = memory
        .requests
        .iter()
        .filter(|(method, path, ..)| method == "PUT" && path.contains("spaces"));
    assert_eq!(puts.count(), 1, "the second time changes nothing");
    let registrations = memory.requests.iter().filter(|(_, path, ..)| path == "/api/v1/users");
    assert!(
        registrations.into_iter().all(|(.., token)| token.is_empty()),
        "people register themselves"
    );
}

#[test]
fn the_example_is_refused_in_a_cluster_in_use() {
    let space = |slug: &str| serde_json::json!({ "slug": slug, "name": "Ours" });
    for (email, slug, named) in [
        (Some("anna@example.org"), None, "account anna@example.org"),
        (None, Some("ours"), "space \"Ours\""),
        (None, Some(crate::cli::demo::SPACE), "space \"Ours\""),
    ] {
        let cluster = fake::FakeCluster::start(1);
        cluster.memory(0).emails.extend(email.map(str::to_owned));
        let spaces = slug.map(|slug| (slug.to_owned(), space(slug)));
        cluster.memory(0).spaces.extend(spaces);
        let error = fails(&cluster, "mesto demo");
        assert!(error.contains(named) && error.contains("--force"), "{error}");
        succeeds(&cluster, "mesto demo --if-unused");
        let requests = cluster.memory(0).requests.clone();
        assert!(requests.iter().all(|(method, ..)| method == "GET"));
        succeeds(&cluster, "mesto demo --force");
        assert_eq!(cluster.memory(0).roles[crate::cli::demo::ADMIN.0], "admin");
    }
}

#[test]
fn adding_a_node_waits_for_a_slow_state_transfer() {
    let cluster = fake::FakeCluster::start(1);
    let add = "mesto cluster add-node --id 4 --http 127.0.0.1:4 --peer 127.0.0.1:5 --timeout-s 1";
    cluster.memory(0).catching_up = 20;
    succeeds(&cluster, add);
    assert!(cluster.memory(0).members.contains(&4));
    // If the node is not even a learner, there is no operation to wait for.
    cluster.memory(0).unavailable = 200;
    assert!(fails(&cluster, add).contains("no node answered"));
}

#[test]
fn a_role_is_granted_to_an_account_that_exists() {
    let cluster = fake::FakeCluster::start(1);
    assert!(fails(&cluster, "mesto admin grant nobody@example.com").contains("404"));
    succeeds(&cluster, "mesto demo");
    succeeds(&cluster, "mesto admin grant member@example.com --role admin");
    assert_eq!(cluster.memory(0).roles["member@example.com"], "admin");
}

#[test]
fn a_retry_carries_the_same_key_to_the_next_node() {
    let cluster = fake::FakeCluster::start(2);
    cluster.memory(0).unavailable = 1;
    succeeds(&cluster, "mesto cluster transfer-leader");
    let key = |node: usize| cluster.memory(node).requests.last().expect("it was asked").2.clone();
    assert!(!key(0).is_empty());
    assert_eq!(key(0), key(1));
}

#[test]
fn dead_node_is_skipped_and_all_dead_nodes_fail_the_request() {
    let mut cluster = fake::FakeCluster::start(2);
    drop(cluster.nodes.remove(0));
    succeeds(&cluster, "mesto cluster transfer-leader");
    cluster.nodes.clear();
    let error = fails(&cluster, "mesto cluster transfer-leader --timeout-s 1");
    assert!(error.contains("no node answered") && error.contains("refused"), "{error}");
}

#[test]
fn a_failure_shows_the_detail_of_a_living_node_before_a_dead_one() {
    let mut cluster = fake::FakeCluster::start(2);
    drop(cluster.nodes.pop());
    cluster.memory(0).unavailable = u32::MAX;
    let backup = format!("backup {}/backup", cluster.directory().display());
    for command in ["cluster remove-node --id 2", "cluster wait", "cluster init", &backup] {
        let error = fails(&cluster, &format!("mesto {command} --timeout-s 1"));
        let before_dead = error.split("refused").next().unwrap_or_default();
        assert!(before_dead.contains("503 no_leader: a fake says so"), "{error}");
    }
}

#[test]
fn the_operator_token_is_presented_and_never_shown() {
    let cluster = fake::FakeCluster::start(1);
    succeeds(&cluster, "mesto cluster transfer-leader");
    let config = Config::load(&cluster.config()).expect("sound");
    let token = config.operator_token().expect("it exists");
    let sent = cluster.memory(0).requests.last().expect("it was asked").3.clone();
    assert_eq!(sent, format!("Bearer {}", token.expose()));
    let client = Client::new(Vec::new(), Duration::from_secs(1))
        .expect("a client")
        .with_token(token.expose());
    assert!(!format!("{client:?}").contains(token.expose()));
}

#[test]
fn load_passes_on_a_correct_cluster() {
    let cluster = fake::FakeCluster::start(1);
    let common = "--users 6 --desks 24 --seconds 1 --warmup-s 0 --quiet";
    succeeds(&cluster, &format!("mesto load {common} --rate 200"));
    succeeds(&cluster, &format!("mesto load {common} --rate 100 --arrivals even --json"));
    succeeds(
        &cluster,
        &format!("mesto load {common} --clients 4 --think-ms 5 --mix book=1 --pattern hot"),
    );
    succeeds(
        &cluster,
        &format!("mesto load {common} --clients 4 --mix book=2,cancel=1 --pattern distinct"),
    );
    succeeds(&cluster, "mesto load --users 6 --desks 24 --quiet --fill 1200");
    assert!(fails(&cluster, &format!("mesto load {common} --clients 7")).contains("raise --users"));
    assert!(
        fails(&cluster, "mesto load --users 6 --desks 24 --fill 9000000").contains("have room for")
    );
}

#[test]
fn load_notices_a_desk_that_was_given_twice() {
    // Two nodes that do not replicate: each gives the same desks away.
    let cluster = fake::FakeCluster::start(2);
    let slug = "load-20";
    fails(
        &cluster,
        "mesto load --users 4 --desks 20 --seconds 1 --warmup-s 0 --quiet --clients 4 --mix book=1 --pattern hot",
    );
    let space = cluster.memory(0).spaces.get(slug).or(cluster.memory(1).spaces.get(slug)).cloned();
    for node in 0..2 {
        cluster
            .memory(node)
            .spaces
            .insert(slug.to_owned(), space.clone().expect("one of them has it"));
    }
    let line = "mesto load --users 4 --desks 20 --seconds 2 --warmup-s 0 --quiet --clients 4 --mix book=1 --pattern hot";
    assert_eq!(fails(&cluster, line), "", "it ran to its end, and was not good");
}

#[test]
fn load_detects_impossible_responses() {
    let cluster = fake::FakeCluster::start(1);
    let line =
        "mesto load --users 2 --desks 4 --seconds 1 --warmup-s 0 --quiet --rate 50 --mix book=1";
    cluster.memory(0).broken_bookings = Some(500);
    assert_eq!(fails(&cluster, line), "");
    cluster.memory(0).broken_bookings = Some(503);
    assert_eq!(fails(&cluster, line), "", "nothing was served");
}

#[test]
fn load_stays_on_this_machine_unless_told_otherwise() {
    let cluster = fake::FakeCluster::start(1);
    let error = fails(&cluster, "mesto load --server 192.0.2.1:80 --seconds 1");
    assert!(error.contains("another machine"), "{error}");
    assert!(cluster.memory(0).requests.is_empty());
}

#[test]
fn unwritable_backup_destination_fails_before_any_request() {
    let cluster = fake::FakeCluster::start(1);
    let error = fails(&cluster, "mesto backup /nonexistent/cluster.backup");
    assert!(error.contains("no directory /nonexistent"), "{error}");
    let folder = cluster.directory().display();
    let error = fails(&cluster, &format!("mesto backup {folder}"));
    assert!(error.contains("is a directory"), "{error}");
    assert!(cluster.memory(0).requests.is_empty());
}

fn backups_asked_for(cluster: &fake::FakeCluster) -> usize {
    let count = |node: &fake::FakeNode| {
        let requests = &node.memory.lock().requests;
        requests.iter().filter(|(_, path, ..)| path.ends_with("/backup")).count()
    };
    cluster.nodes.iter().map(count).sum()
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: /dev/full")]
fn a_backup_to_a_full_disk_blames_no_node_and_is_not_retried() {
    let cluster = fake::FakeCluster::start(2);
    // Through a link, so that a faulty rename cannot replace the device.
    let full = cluster.directory().join("full");
    std::os::unix::fs::symlink("/dev/full", &full).expect("a link");
    let error = fails(&cluster, &format!("mesto backup {}", full.display()));
    assert!(error.contains("No space left") && !error.contains("127.0.0.1"), "{error}");
    assert_eq!(backups_asked_for(&cluster), 1);
}

#[test]
fn an_incomplete_backup_stream_fails_and_gets_no_second_copy() {
    for cut in [true, false] {
        let cluster = fake::FakeCluster::start(2);
        cluster.memory(0).cuts_backups = cut;
        let pipe = cluster.directory().join("pipe");
        let made = std::process::Command::new("mkfifo").arg(&pipe).status();
        assert!(made.expect("mkfifo runs").success());
        let line = format!("mesto backup {}", pipe.display());
        let reader = std::thread::spawn(|| std::fs::read_to_string(pipe));
        let error = fails(&cluster, &line);
        assert!(error.contains("incomplete") && error.contains("discard"), "{error}");
        assert_eq!(error.contains("broke off"), cut, "{error}");
        let read = reader.join().expect("it ends").expect("it reads");
        assert_eq!(read, fake::BACKUP_START);
        assert_eq!(backups_asked_for(&cluster), 1);
    }
}

#[test]
fn interrupted_backup_file_is_fetched_from_the_next_node() {
    let cluster = fake::FakeCluster::start(2);
    cluster.memory(0).cuts_backups = true;
    let file = cluster.directory().join("backup");
    std::fs::write(&file, "older").expect("it is written");
    let error = fails(&cluster, &format!("mesto backup {}", file.display()));
    assert!(error.contains("not a valid backup"), "{error}");
    assert_eq!(backups_asked_for(&cluster), 2);
    assert_eq!(std::fs::read_to_string(file).expect("it stays"), "older");
}

#[test]
fn a_backup_is_for_builds_of_its_format_whatever_their_release() {
    let info = |format| mesto_raft::BackupInfo {
        cluster: None,
        version: "7.8.9".to_owned(),
        format,
        index: 1,
        now_ms: 1,
        digest: String::new(),
    };
    let check = |format| backup::source::check_format(&"old.backup", &info(format));
    let [lowest, highest] = FORMATS;
    check(lowest).expect("an older format");
    check(highest).expect("another release of the same format");
    check(lowest - 1).expect_err("a format from before the first release");
    let refused = check(highest + 1).expect_err("a later format").to_string();
    for named in [format!("to {highest}:"), format!("format {}", highest + 1)] {
        assert!(refused.contains(&named), "{refused}");
    }
}
