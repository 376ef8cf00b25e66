//! The configuration through the commands.
//!
//! This covers `~` in paths, `mail.public_url`, `check-config`, and a broken file beside
//! `--server`.

use std::io::ErrorKind;
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt as _;
use std::{fs, path::Path, process::Command};

use mesto::config::Config;

use super::machine::Machine;
use super::processes::OPERATOR;

const NODE: &str = "[[nodes]]\nid = 1\nhttp = \"127.0.0.1:1\"\npeer = \"127.0.0.1:2\"\n";

/// Runs a command on a configuration in `folder`, with `folder/home` as the home. Returns its
/// success and all its output.
fn run(folder: &Path, config: &str, words: &[&str]) -> (bool, String) {
    fs::write(folder.join("cluster.toml"), config).expect("it is written");
    let mut command = Command::new(env!("CARGO_BIN_EXE_mesto"));
    command.env_clear().env("HOME", folder.join("home"));
    let output = command.args(words).current_dir(folder).output();
    let output = output.expect("mesto runs");
    let said = [output.stdout, output.stderr].concat();
    (output.status.success(), String::from_utf8_lossy(&said).into_owned())
}

#[test]
fn a_tilde_is_the_home_directory_in_every_path() {
    let config = format!(
        "{NODE}data = \"~/data\"\n[mail]\nspool = \"~\"\n[security]\nsecret_file = \"~/x\"\noperator_token_file = \"~/a/y\""
    );
    let folder = tempfile::tempdir().expect("a folder");
    let (made, said) = run(folder.path(), &config, &["cluster", "secrets"]);
    assert!(made, "{said}");
    let exists = |path: &str| folder.path().join(path).exists();
    assert!(exists("home/x") && exists("home/a/y") && !exists("~"));

    let parsed = Config::parse(&config, "cluster.toml", folder.path()).expect("it is sound");
    let home = std::env::home_dir().expect("a home");
    assert_eq!(parsed.nodes[0].data, home.join("data"));
    assert_eq!(parsed.mail.spool, Some(home));
}

#[test]
fn paths_that_only_a_shell_understands_are_refused() {
    let folder = tempfile::tempdir().expect("a folder");
    for path in ["~mesto/data", "$HOME/data", "${STATE}"] {
        let config = format!("{NODE}data = \"{path}\"");
        let (made, said) = run(folder.path(), &config, &["cluster", "secrets"]);
        assert!(!made && said.contains("nodes[0].data"), "{path}: {said}");
    }
}

#[test]
fn data_that_the_release_put_into_a_folder_named_tilde_stays_in_use() {
    let folder = tempfile::tempdir().expect("a folder");
    for path in ["~/data", "$HOME/data"] {
        let data = folder.path().join(path);
        fs::create_dir_all(&data).expect("it is made");
        let config = format!("{NODE}data = \"{path}\"");
        let parsed = Config::parse(&config, "cluster.toml", folder.path()).expect("it loads");
        assert_eq!(parsed.nodes[0].data, data);
        assert!(parsed.warnings().concat().contains("nodes[0].data"));
    }
}

#[test]
fn a_public_url_with_more_than_a_host_fails_the_check_and_still_loads() {
    let folder = tempfile::tempdir().expect("a folder");
    let config = |url: &str| format!("{NODE}data = \"d\"\n[mail]\npublic_url = \"{url}\"");
    for good in ["https://example.com/", "http://[::1]:8101"] {
        let (passed, said) = run(folder.path(), &config(good), &["check-config"]);
        assert!(passed, "{said}");
    }
    let root = "https://example.com";
    for (url, cause, used) in [
        ("https://example.com/desks", "path", "https://example.com/desks"),
        ("https://example.com/?hunter2", "query", root),
        ("https://example.com#hunter2", "fragment", root),
        ("https://anna:hunter2@example.com", "password", root),
        ("https://", "host", "https://"),
    ] {
        let (passed, said) = run(folder.path(), &config(url), &["check-config"]);
        assert!(!passed && said.contains("mail.public_url"), "{url}: {said}");
        assert!(said.contains(cause) && !said.contains("hunter2"), "{said}");
        let parsed = Config::parse(&config(url), "cluster.toml", folder.path()).expect("it loads");
        assert_eq!(parsed.mail.public_url.as_deref(), Some(used));
        assert!(parsed.warnings().concat().contains(cause));
    }
}

fn set_mode(machine: &Machine, name: &str, mode: u32) {
    let changed = fs::set_permissions(machine.path(name), fs::Permissions::from_mode(mode));
    changed.expect("our own file");
}

fn write(machine: &Machine, name: &str, text: &str) {
    fs::write(machine.path(name), text).expect("our own file");
}

fn edit_config(machine: &Machine, from: &str, to: &str) {
    let config = machine.read("cluster.toml");
    assert!(config.contains(from), "{config}");
    write(machine, "cluster.toml", &config.replacen(from, to, 1));
}

/// Adds tables to the configuration.
fn configure(machine: &Machine, tables: &str) {
    edit_config(machine, "[security]", &format!("{tables}\n[security]"));
}

fn initialized() -> Machine {
    let machine = Machine::new();
    machine.set_up("init", 0);
    machine
}

#[test]
fn check_config_finds_whatever_stops_a_start() {
    type Fault = fn(&Machine);
    let faults: [(&str, Fault); 10] = [
        ("chmod 600", |it| set_mode(it, "cluster.secret", 0o644)),
        ("chmod 600", |it| set_mode(it, "operator.token", 0o460)),
        ("chmod 600", |it| set_mode(it, "data.key", 0o444)),
        ("line 1 of", |it| write(it, "data.key", "short")),
        ("visible ASCII", |it| write(it, "operator.token", "short")),
        ("cluster.secret is missing", |it| {
            fs::remove_file(it.path("cluster.secret")).expect("our own file");
        }),
        ("metrics.token is missing", |it| {
            edit_config(it, "[security]", "[security]\nmetrics_token_file = 'metrics.token'");
        }),
        ("mesto/data", |it| write(it, "data", "not a folder")),
        ("cannot", |it| {
            configure(it, "[mail]\nspool = 'data.key/mail'");
        }),
        ("tls.acme_ca_file", |it| {
            configure(
                it,
                "[tls]\nacme_domains = ['desks.test']\nacme_directory = 'https://127.0.0.1:1'\nacme_ca_file = 'none.pem'",
            );
        }),
    ];
    let assert_found = |machine: &Machine, cause: &str| {
        for command in ["check-config", "serve"] {
            let said = machine.run(command, 1);
            assert!(said.contains(cause), "{command}: {said}");
        }
    };
    for (cause, fault) in faults {
        let machine = initialized();
        machine.run("check-config", 0);
        assert!(!machine.path("data").exists());
        fault(&machine);
        assert_found(&machine, cause);
    }
    let machine = initialized();
    let _taken = TcpListener::bind(&machine.peer).expect("a free port");
    assert_found(&machine, "cannot listen on");
}

#[test]
fn check_config_lists_all_faults_and_names_both_places_for_the_smtp_password() {
    let machine = initialized();
    configure(&machine, "[mail]\ntransport = 'smtp'\nsmtp_user = 'desks'");
    let mut command = machine.mesto("check-config");
    let output = command.env("MESTO_SMTP_PASSWORD", "hunter2").output();
    assert!(output.expect("mesto runs").status.success());
    set_mode(&machine, "data.key", 0o644);
    let said = machine.run("check-config", 1);
    for part in ["MESTO_SMTP_PASSWORD", "mesto config set mail.smtp_password=-", "data.key"] {
        assert!(said.contains(part), "{said}");
    }
}

#[test]
fn check_config_says_that_no_node_can_start_on_a_machine_with_only_the_file() {
    let folder = tempfile::tempdir().expect("a folder");
    let config = format!("{NODE}data = 'd'");
    let (passed, said) = run(folder.path(), &config, &["check-config"]);
    assert!(passed && said.contains("no node can start here"), "{said}");
    let (passed, said) = run(folder.path(), &config, &["check-config", "--node", "1"]);
    assert!(!passed && said.contains("mesto cluster secrets"), "{said}");
}

#[test]
fn a_node_starts_with_mounted_secrets_and_passes_the_check_while_it_runs() {
    let mut machine = initialized();
    for name in ["cluster.secret", "operator.token", "data.key"] {
        set_mode(&machine, name, 0o440);
    }
    machine.serve();
    machine.await_members(&[1], &[]);
    machine.run("check-config", 0);
    // Its cluster may have the password.
    configure(&machine, "[mail]\ntransport = 'smtp'\nsmtp_user = 'desks'");
    let output = machine.mesto("check-config").output().expect("mesto runs");
    let warns = String::from_utf8_lossy(&output.stderr).contains("warning: mail.smtp_user needs");
    assert!(output.status.success() && warns, "{output:?}");
}

#[test]
#[ignore = "long; scripts/verify runs it"]
fn a_broken_configuration_never_sends_the_token_by_plain_http() {
    let machine = initialized();
    let server = TcpListener::bind(&machine.http).expect("a free port");
    server.set_nonblocking(true).expect("our own socket");
    // Returns the command's errors, and whether it connected.
    let ask = |scheme: &str| {
        let line = format!("cluster token --timeout-s 1 --server {scheme}{}", machine.http);
        let output = machine.mesto(&line).env("MESTO_OPERATOR_TOKEN", OPERATOR).output();
        let said = String::from_utf8(output.expect("mesto runs").stderr).expect("text");
        let accepted = std::iter::repeat_with(|| server.accept());
        let waiting = accepted
            .take_while(|it| !matches!(it, Err(error) if error.kind() == ErrorKind::WouldBlock));
        (said, waiting.count() > 0)
    };
    let assert_scheme_is_required = || {
        let (said, has_connected) = ask("");
        assert!(!has_connected && said.contains("https://HOST:PORT"), "{said}");
    };
    configure(&machine, "[tls] # note\ncert_fiel = 'a'");
    assert_scheme_is_required();
    fs::remove_file(machine.path("cluster.toml")).expect("our own file");
    assert!(ask("").1);
    // Not even root can read a folder as a file.
    fs::create_dir(machine.path("cluster.toml")).expect("our own folder");
    assert_scheme_is_required();
    assert!(ask("http://").1);
}
