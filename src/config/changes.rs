//! Which keys differ between two versions of a configuration file.

use std::collections::{BTreeMap, BTreeSet};

use toml::{Table, Value};

use super::RENAMED_KEYS;

/// The keys, such as `raft.heartbeat_ms`, that were added, removed or changed. All `[[nodes]]`
/// count as the one key `nodes`.
///
/// The texts are compared, not the parsed settings, so a new key needs no code here. A renamed key
/// counts under its current name.
pub fn changed_keys(before: &str, after: &str) -> Vec<String> {
    let before = current_values(before);
    let after = current_values(after);
    let keys: BTreeSet<&String> = before.keys().chain(after.keys()).collect();
    keys.into_iter().filter(|key| before.get(*key) != after.get(*key)).cloned().collect()
}

/// The first renamed key that the text sets under both of its names, as (old, new).
pub(super) fn given_under_both_names(text: &str) -> Option<(&'static str, &'static str)> {
    let values = values(text);
    RENAMED_KEYS
        .into_iter()
        .find(|(old, new)| values.contains_key(*old) && values.contains_key(*new))
}

/// The values of a file by key, with each renamed key under its current name.
pub(super) fn current_values(text: &str) -> BTreeMap<String, Value> {
    let mut values = values(text);
    for (old, new) in RENAMED_KEYS {
        if let Some(value) = values.remove(old) {
            values.insert(new.to_owned(), value);
        }
    }
    values
}

fn values(text: &str) -> BTreeMap<String, Value> {
    let mut values = BTreeMap::new();
    flatten("", text.parse().unwrap_or_default(), &mut values);
    values
}

fn flatten(prefix: &str, table: Table, values: &mut BTreeMap<String, Value>) {
    for (name, value) in table {
        match value {
            Value::Table(inner) => flatten(&format!("{prefix}{name}."), inner, values),
            value => drop(values.insert(format!("{prefix}{name}"), value)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changes_compare_values_and_ignore_formatting() {
        let before = "[[nodes]]\nid = 1\n[raft]\nheartbeat_ms = 50\n[log]\nlevel = 'info'\n";
        let same = "log.level = \"info\" # comment\nraft = { heartbeat_ms = 50 }\n[[nodes]]\nid = 1\n[http]\n";
        assert_eq!(changed_keys(before, same), [""; 0]);
        let other = "[[nodes]]\nid = 2\n[raft]\nheartbeat_ms = 60\n[http]\nread_ms = 1\n";
        assert_eq!(
            changed_keys(before, other),
            ["http.read_ms", "log.level", "nodes", "raft.heartbeat_ms"]
        );
    }
}
