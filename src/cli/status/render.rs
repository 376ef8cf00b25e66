//! The output of `mesto cluster status`: a table for people, and JSON for programs.

use mesto_service::shared::Upgrade;
use serde_json::{Value, json};

use super::{Agreement, NodeStatus, Status};
use crate::cli::output::table;
use crate::cli::upgrade::{self, Build};

impl Status {
    /// Returns the active format and the progress of any upgrade, or `None` if no node reported
    /// them.
    fn format(&self) -> Option<(u32, Option<Upgrade>)> {
        let ours = self
            .nodes
            .iter()
            .filter(|node| node.view["cluster"].as_str() == self.cluster.as_deref());
        let format = ours.filter_map(|node| Some(Build::of(&node.view)?.format)).max()?;
        let members = self.nodes.iter().filter(|node| node.member != Some(false));
        let highest = members.map(|node| Some(node.build.as_ref()?.formats[1]));
        self.cluster.is_some().then(|| (format, Upgrade::of(format, highest)))
    }

    fn headline(&self) -> String {
        let reported = self.nodes.iter().any(NodeStatus::has_reported);
        let name = self.name.as_deref().unwrap_or("at these addresses");
        let cluster = match &self.cluster {
            Some(id) => id,
            None if self.nodes.iter().any(NodeStatus::awaits_first_call) => "not heard from yet",
            None if reported => "not initialized",
            None => "unknown: no node reports its state",
        };

        let leader = match (self.leader, self.claimed) {
            (Some(id), _) => format!(", node {id} leads"),
            (None, Some(id)) if self.nodes.iter().any(|node| node.ready == Some(true)) => {
                format!(", node {id} was the leader, but does not answer")
            }
            (None, Some(id)) => {
                format!(", no node can serve; node {id} was the leader, but no quorum confirms it")
            }
            (None, None) if reported => ", no leader".to_owned(),
            (None, None) => String::new(),
        };

        let term = self.term.map_or_default(|term| format!(", term {term}"));
        format!("cluster {name} ({cluster}){leader}{term}")
    }

    /// The object that `--json` prints.
    pub(in crate::cli) fn to_json(&self) -> Value {
        let nodes: Vec<Value> = self.nodes.iter().map(NodeStatus::to_json).collect();
        let digests = match self.digests {
            Agreement::Equal { index, nodes } => {
                json!({ "verdict": "equal", "index": index, "nodes": nodes })
            }
            Agreement::Differ { index } => json!({ "verdict": "differ", "index": index }),
            Agreement::NotCompared => json!({ "verdict": "not_compared" }),
        };

        json!({
            "name": self.name,
            "cluster": self.cluster,
            "leader": self.leader,
            "term": self.term,
            "format": self.format().map(|(format, _)| format),
            "upgrade": self.format().and_then(|(_, upgrade)| upgrade),
            "healthy": self.is_healthy(),
            "findings": self.findings(),
            "digests": digests,
            "nodes": nodes,
        })
    }

    /// A table for people.
    pub(in crate::cli) fn to_lines(&self) -> Vec<String> {
        let mut lines = vec![self.headline(), String::new()];

        let heading = [
            "node", "http", "state", "ready", "applied", "commit", "snapshot", "lag", "digest",
            "version", "",
        ];
        let mut rows = vec![heading.map(str::to_owned).to_vec()];
        rows.extend(self.nodes.iter().map(NodeStatus::to_row));
        lines.extend(table(&rows));
        lines.push(String::new());

        for node in &self.nodes {
            let messages = node.problems("message");
            lines.extend(messages.map(|message| format!("node {}: {message}", node.id)));
        }
        lines.extend(self.other_findings());
        lines.extend(self.format().map(|(format, upgrade)| upgrade::describe(format, upgrade)));

        lines.push(match &self.digests {
            Agreement::Equal { index, nodes } => format!("{nodes} nodes have the same state at index {index}"),
            Agreement::Differ { index } => {
                format!("THE STATES DIFFER at index {index}: stop the node that differs, and run `mesto rejoin` there, which keeps its data for an inquiry")
            }
            Agreement::NotCompared => "no two nodes reported the same index, so their states were not compared".to_owned(),
        });
        lines.push(self.verdict());
        lines
    }

    /// The last line. Some problems, such as a mail outage, leave every node able to serve.
    fn verdict(&self) -> String {
        if !self.is_healthy() {
            return "NOT HEALTHY".to_owned();
        }

        match self.findings().iter().filter(|finding| finding["severity"] == "problem").count() {
            0 => "healthy".to_owned(),
            1 => "every node serves, but there is 1 PROBLEM: run `mesto doctor`".to_owned(),
            count => {
                format!("every node serves, but there are {count} PROBLEMS: run `mesto doctor`")
            }
        }
    }
}

impl NodeStatus {
    fn to_json(&self) -> Value {
        let mut object = json!({
            "id": self.id,
            "http": self.http,
            "state": self.state,
            "up": self.up,
            "applied": self.view["applied"],
            "ready": self.ready,
            "member": self.member,
            "voter": self.entry["voter"],
            "read_only": self.entry["read_only"] == true,
            "version": self.build.as_ref().map(|build| &build.version),
            "formats": self.build.as_ref().map(|build| build.formats),
            "healthy": self.is_healthy(),
        });

        for name in [
            "peer",
            "term",
            "commit",
            "last_log",
            "snapshot",
            "purged",
            "digest",
            "staleness_ms",
            "problems",
        ] {
            if !self.view[name].is_null() {
                object[name] = self.view[name].clone();
            }
        }

        if let Some(lag) = self.lag {
            object["lag"] = json!(lag);
        }
        if !self.remarks().is_empty() {
            object["trouble"] = json!(self.remarks());
        }
        object
    }

    /// Returns the reasons why the node is unhealthy, and any other remarks.
    fn remarks(&self) -> String {
        let troubles = self.troubles.iter().map(String::as_str);
        let remarks: Vec<&str> = troubles.chain(self.note).collect();
        remarks.join("; ")
    }

    fn to_row(&self) -> Vec<String> {
        let number = |name: &str| {
            self.view[name].as_u64().map_or_else(|| "-".to_owned(), |value| value.to_string())
        };
        let lag = self.lag.map_or_else(|| "-".to_owned(), |lag| lag.to_string());
        let ready = match self.ready {
            Some(true) => "yes",
            Some(false) => "no",
            None => "-",
        };
        let digest: String = self.view["digest"].as_str().unwrap_or("-").chars().take(12).collect();
        let state = match &*self.state {
            "learner" if self.entry["read_only"] == true => "read-only",
            state => state,
        };

        vec![
            self.id.to_string(),
            self.http.clone(),
            state.to_owned(),
            ready.to_owned(),
            number("applied"),
            number("commit"),
            number("snapshot"),
            lag,
            digest,
            self.build.as_ref().map_or("-", |build| &build.version).to_owned(),
            self.remarks(),
        ]
    }
}
