//! The rounds in which nodes start with `auto_join`, from a file that lists all three machines.

use std::fs;
use std::process::Command;

use toml::{Table, Value};

use super::site::{MACHINES, Site};
use super::slip::after;

impl Site {
    /// Runs `mesto rejoin` beside a node that waits, with that node's file.
    pub(super) fn agree_to_replace(&mut self, machine: u64) {
        let config = fs::read_to_string(self.file(machine, "cluster.toml")).expect("our own file");
        let node = after(&config, "\nid =");
        self.must(
            machine,
            &format!("rejoin --config machine-{machine}/auto-join.toml --node {node}"),
        );
    }

    /// Makes `serve` use a copy of the machine's file that has `auto_join` and the other machines.
    /// Other commands keep the file itself.
    pub(super) fn add_auto_join(&self, machine: u64, serve: &mut Command) {
        // The first start after `mesto init` bootstraps every listed node.
        let is_first_start = self.file(machine, "data.bootstrap").exists();
        if !self.auto_join || is_first_start || !MACHINES.contains(&machine) {
            return;
        }
        let text = fs::read_to_string(self.file(machine, "cluster.toml")).expect("our own file");
        let mut config: Table = text.parse().expect("it is TOML");
        let own = config["nodes"][0].clone();
        serve.args(["--node", &own["id"].to_string()]);
        // The lowest ids that are free, because a cluster gives a newcomer one above all that are
        // listed.
        let mut ids = (1..).filter(|id| own["id"].as_integer() != Some(*id));
        let entry = |listed| {
            if listed == machine {
                return own.clone();
            }
            let id = ids.next().expect("an id");
            let (http, peer) = self.addresses(listed);
            let text =
                format!("id = {id}\nhttp = '{http}'\npeer = '{peer}'\ndata = 'data-{listed}'");
            Value::Table(text.parse().expect("it is TOML"))
        };
        config["nodes"] = MACHINES.map(entry).to_vec().into();
        let cluster = config["cluster"].as_table_mut().expect("a table");
        cluster.insert("auto_join".to_owned(), true.into());
        let file = self.file(machine, "auto-join.toml");
        fs::write(&file, config.to_string()).expect("our own file");
        serve.env("MESTO_CONFIG", file);
    }
}
