//! Configuration keys and their values.
//!
//! Today's parser is asked, so that an alias keeps an old name.

use std::path::Path;

use mesto::config::Config;

use super::assert_compatible_with_all;
use crate::released::releases;

/// All that a release required.
const MINIMAL: &str =
    "[[nodes]]\nid = 1\nhttp = \"127.0.0.1:1\"\npeer = \"127.0.0.1:2\"\ndata = \"node-1\"\n";

fn refusal(text: &str) -> Option<String> {
    let parsed = Config::parse(text, "cluster.toml", Path::new("."));
    parsed.err().map(|error| error.to_string())
}

/// Whether the parser knows `table.key`, or the value in `table.key = "value"`.
fn is_known(line: &str) -> bool {
    let (table, key) = line.split_once('.').expect("a table and a key");
    let header = match table {
        "nodes" => "[[nodes]]".to_owned(),
        table => format!("[{table}]"),
    };
    if key.contains('=') {
        let refusal = refusal(&format!("{MINIMAL}{header}\n{key}"));
        return refusal.is_none_or(|why| !why.contains("unknown"));
    }
    // No key takes a date: a known key is refused for its type, and an unknown one for its name.
    let refusal = refusal(&format!("{header}\n{key} = 2000-01-01"));
    !refusal.expect("a refusal").contains("unknown field")
}

fn breaks(keys: &str) -> Vec<String> {
    let gone = keys.lines().filter(|line| !is_known(line));
    gone.map(|line| format!("gone: {line}")).collect()
}

#[test]
fn the_keys_of_the_releases_remain() {
    assert_compatible_with_all(|release| {
        let keys = release.read_text("config-keys.txt");
        assert!(keys.lines().count() > 60, "{keys}");
        breaks(&keys)
    });
}

#[test]
fn the_configurations_of_the_releases_load() {
    assert_eq!(refusal(MINIMAL), None);
    for release in releases() {
        assert_eq!(refusal(&release.read_text("cluster.toml")), None);
    }
}

#[test]
fn an_unknown_table_key_or_value_is_reported() {
    let keys = "nowhere.key\nraft.nothing\nnodes.nothing\nlog.format = \"xml\"";
    assert_eq!(breaks(keys).len(), 4, "{:?}", breaks(keys));
}
