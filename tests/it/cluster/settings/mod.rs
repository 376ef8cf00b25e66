//! Stored settings, the doctor and its alerts, with real nodes and a mock mail server.

mod changes;
mod doctor;
mod files;
mod forwarding;
mod handover;
mod hold;
mod hold_law;
mod hung_mount;
mod one_server;
mod restore;

use std::fs;
use std::io::Write as _;
use std::process::Stdio;
use std::sync::OnceLock;

use serde_json::Value;

use super::api::Person;
use super::processes::Cluster;
use crate::api::mail::mock_server::MockServer;

/// The arguments of `config set` that turn mail on.
fn mail_to(server: &MockServer) -> String {
    let port = server.port;
    format!("mail.transport=smtp mail.smtp_host=127.0.0.1 mail.smtp_port={port} mail.smtp_tls=none")
}

/// How many accepted emails contain `text`.
fn count(server: &MockServer, text: &str) -> usize {
    let accepted = server.accepted.lock();
    accepted.iter().filter(|email| email.contains(text)).count()
}

impl Cluster {
    /// Runs a command that must exit with `code`, and returns all that it printed.
    #[track_caller]
    fn typed(&self, line: &str, input: &str, code: i32) -> String {
        let mut command = self.mesto(&line.split(' ').collect::<Vec<_>>());
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().expect("mesto runs");
        let mut stdin = child.stdin.take().expect("a pipe");
        stdin.write_all(input.as_bytes()).expect("it is read");
        drop(stdin);
        let output = child.wait_with_output().expect("it ends");
        let printed = String::from_utf8([output.stdout, output.stderr].concat()).expect("text");
        assert_eq!(output.status.code(), Some(code), "{line}: {printed}");
        printed
    }

    fn json(&self, line: &str) -> Value {
        let output = self.mesto(&line.split(' ').collect::<Vec<_>>()).output();
        serde_json::from_slice(&output.expect("mesto runs").stdout).expect(line)
    }

    fn setting(&self, key: &str) -> Value {
        let shown = self.json("config show --json");
        let mut settings = shown["settings"].as_array().expect("settings").iter();
        settings.find(|it| it["key"] == key).expect(key).clone()
    }

    /// Waits until the doctor has a finding of this kind, and returns it.
    async fn finding(&self, kind: &str) -> Value {
        self.finding_where(kind, |_| true).await
    }

    /// The same for one that `is_wanted`. After a restart, the doctor goes by a node's earlier
    /// report for a moment.
    async fn finding_where(&self, kind: &str, is_wanted: impl Fn(&Value) -> bool) -> Value {
        let found = OnceLock::new();
        let is_found = || async {
            let finding = self.find(kind).filter(&is_wanted);
            finding.is_some_and(|it| found.set(it).is_ok())
        };
        self.until(kind, is_found).await;
        found.into_inner().expect("it was found")
    }

    async fn no_finding(&self, kind: &str) {
        self.until(kind, || async { self.find(kind).is_none() }).await;
    }

    fn find(&self, kind: &str) -> Option<Value> {
        let diagnosis = self.json("doctor --json");
        let mut findings = diagnosis["findings"].as_array().expect("findings").iter();
        findings.find(|it| it["kind"] == kind).cloned()
    }

    /// Restarts a node with a file of its own, which has these tables too.
    async fn restart_with(&mut self, id: u64, tables: &str) {
        let file = self.folder().join(format!("node-{id}.toml"));
        let shared = fs::read_to_string(self.config()).expect("it exists");
        fs::write(&file, shared + tables).expect("the folder is writable");
        self.terminate(id);
        let mut command = self.mesto(&["serve", "--node", &id.to_string()]);
        command.env("MESTO_CONFIG", file);
        self.spawn_as(id, command);
        self.ready().await;
    }

    async fn lead(&self, id: u64) {
        if self.leader().await != id {
            self.typed(&format!("cluster transfer-leader --to {id}"), "", 0);
        }
    }

    /// Makes the space `house` and one member.
    async fn with_member(&self) -> Person {
        self.space("house", 1).await;
        self.person("anna").await
    }

    /// Makes somebody who gets the alerts.
    async fn with_administrator(&self) {
        self.person("vera").await;
        self.typed("admin grant vera@example.org", "", 0);
    }

    async fn book_one(&self, person: &Person) {
        let cells = self.cells("house", 0, &person.token).await;
        let key = format!("{} {}", cells[0].desk, cells[0].starts_at).replace(' ', "-");
        let booked = self.book_surely(person, &cells[0], &key, self.running()[0]).await;
        assert_eq!(booked.status, 201, "{booked:?}");
    }

    async fn await_emails(&self, server: &MockServer, text: &str, wanted: usize) {
        let what = format!("{wanted} emails with {text:?} are sent");
        self.until(&what, || async { count(server, text) >= wanted }).await;
    }
}
