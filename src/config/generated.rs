//! The configuration files that `mesto init` and `mesto join` write, each for a single node.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};
use toml::Table;

use super::NodeSettings;

/// The setup data that a member gives to a joining node.
#[derive(Serialize, Deserialize)]
pub struct Setup {
    pub cluster_secret: String,
    pub operator_token: String,
    /// Additional secrets that are valid during an unfinished rotation.
    #[serde(default)]
    pub accepted_secrets: Vec<String>,
    #[serde(default)]
    pub accepted_tokens: Vec<String>,
    /// The folder in which the member has found the cluster's archive. The newcomer must find it
    /// too, and never create it.
    pub archive_folder: Option<String>,
    pub metrics_token: Option<String>,
    pub data_keys: Vec<String>,
    /// The result of [`shared_settings`].
    pub settings: String,
}

impl Setup {
    pub fn parse(text: &str) -> anyhow::Result<Self> {
        // A parser's message could quote a secret.
        serde_json::from_str(text)
            .map_err(|_| anyhow::anyhow!("this build cannot read what the cluster sent"))
    }
}

/// The text of a configuration without the keys that belong to one machine.
pub fn shared_settings(text: &str) -> anyhow::Result<String> {
    let mut table: Table = text.parse()?;
    table.remove("nodes");
    table.remove("security");
    if let Some(mail) = table.get_mut("mail").and_then(toml::Value::as_table_mut) {
        mail.remove("spool");
    }

    // An older release refuses these keys, and the newcomer may run one. `auto_join` also needs
    // the other nodes in its file, and the newcomer's lists only itself.
    if let Some(cluster) = table.get_mut("cluster").and_then(toml::Value::as_table_mut) {
        cluster.remove("self_repair");
        cluster.remove("auto_join");
    }

    // An older release refuses this key too.
    if let Some(http) = table.get_mut("http").and_then(toml::Value::as_table_mut) {
        http.remove("writes_per_account");
    }
    Ok(table.to_string())
}

/// The text of `settings` with `cluster.self_repair` turned on.
pub fn with_self_repair(settings: &str) -> anyhow::Result<String> {
    let mut table: Table = settings.parse()?;
    let cluster = table.entry("cluster").or_insert_with(|| Table::new().into());
    if let Some(cluster) = cluster.as_table_mut() {
        cluster.insert("self_repair".to_owned(), true.into());
    }
    Ok(table.to_string())
}

/// The text of a configuration with another id for its only node. `None` if it has several, or the
/// id has no line of its own.
pub fn with_node_id(text: &str, id: u64) -> Option<String> {
    let mut wanted: Table = text.parse().ok()?;
    let [node] = &mut wanted.get_mut("nodes")?.as_array_mut()?[..] else {
        return None;
    };

    let old = std::mem::replace(node.get_mut("id")?, i64::try_from(id).ok()?.into());

    // The edit is textual, to keep the comments. Parsing it again shows whether it hit the right
    // line.
    let changed = text.replacen(&format!("\nid = {old}"), &format!("\nid = {id}"), 1);
    (changed.parse::<Table>().ok()? == wanted).then_some(changed)
}

/// The text of a configuration for `node` alone, followed by `settings`.
pub fn generate(node: &NodeSettings, has_metrics_token: bool, settings: &str) -> String {
    let NodeSettings { id, http, peer, .. } = node;
    let listens = [("http_listen", &node.http_listen), ("peer_listen", &node.peer_listen)];
    let listens = listens.map(|(key, address)| {
        address.as_ref().map_or_default(|address| format!("{key} = \"{address}\"\n"))
    });
    let metrics = if has_metrics_token { "metrics_token_file = \"metrics.token\"\n" } else { "" };

    let text = format!(
        "# The configuration of one Mesto node. The cluster itself records its other members.\n\
         # Keys that are left out have their defaults. Relative paths start from the folder of this file.\n\n\
         [[nodes]]\nid = {id}\nhttp = \"{http}\"\npeer = \"{peer}\"\n{}data = {}\n\n\
         [security]\nsecret_file = \"cluster.secret\"\noperator_token_file = \"operator.token\"\n{metrics}\n{settings}",
        listens.concat(),
        toml::Value::from(&*node.data.to_string_lossy()),
    );
    format!("{}\n", text.trim_end())
}

impl NodeSettings {
    /// While this file exists, the node bootstraps a cluster of one when it starts on an empty
    /// directory. The first start removes it, so that a node that loses its data never begins a
    /// second cluster.
    pub fn bootstrap_marker(&self) -> PathBuf {
        self.data.with_added_extension("bootstrap")
    }

    /// While this file exists, the data directory belongs to an unfinished `mesto join`.
    pub fn join_marker(&self) -> PathBuf {
        self.data.with_added_extension("joining")
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::config::Config;

    #[test]
    fn a_newcomer_gets_the_settings_but_not_the_nodes_or_paths() {
        let theirs = include_str!("../../cluster.toml")
            .replace("# writes_per_account", "writes_per_account")
            .replace("# smtp_port = 587", "smtp_port = 25\nspool = \"/theirs\"");
        let node = NodeSettings {
            id: 7,
            http: "[::1]:1".parse().expect("an address"),
            peer: "host:2".parse().expect("an address"),
            data: "data".into(),
            http_listen: None,
            peer_listen: "0.0.0.0:3".parse().ok(),
        };
        let text = generate(&node, false, &shared_settings(&theirs).expect("it is TOML"));
        let config = Config::parse(&text, "generated", Path::new("/ours")).expect("it is sound");
        assert!(!text.contains("writes_per_account"), "{text}");
        assert_eq!((config.mail.smtp_port, config.mail.spool), (25, None));
        assert_eq!(config.security.secret_file, Path::new("/ours/cluster.secret"));
        let [own] = &config.nodes[..] else { panic!("{text}") };
        assert_eq!((own.id, own.peer_listen().port()), (7, 3));
    }
}
