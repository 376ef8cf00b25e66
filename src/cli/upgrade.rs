//! `mesto cluster upgrade`, and what `status` says about versions.

use anyhow::bail;
use mesto_service::shared::Upgrade;
use serde_json::{Value, json};

use super::{Client, Method, say, status::VIEW_PATH};

pub(super) const PATH: &str = "/api/v1/cluster/upgrade";

/// The build and the format that a node reports of itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Build {
    pub(super) version: String,
    pub(super) formats: [u32; 2],
    pub(super) format: u32,
}

impl Build {
    /// From a node's view of the cluster; `None` if there is none. Only the first release does not
    /// name its build.
    pub(super) fn of(view: &Value) -> Option<Self> {
        let format = |value: &Value| value.as_u64().and_then(|n| n.try_into().ok()).unwrap_or(6);
        (!view.is_null()).then(|| Self {
            version: view["version"].as_str().unwrap_or("0.1.0").to_owned(),
            formats: [0, 1].map(|end| format(&view["formats"][end])),
            format: format(&view["format"]),
        })
    }
}

/// The line about the format in `mesto cluster status`.
pub(super) fn describe(format: u32, upgrade: Option<Upgrade>) -> String {
    match upgrade {
        None => format!("format {format}"),
        Some(Upgrade::Rolling) => format!(
            "format {format}; an upgrade is under way: not every node is up with the new build yet"
        ),
        Some(Upgrade::Waiting) => format!(
            "format {format}; an upgrade is waiting: run `mesto cluster upgrade`, after which older builds no longer start"
        ),
    }
}

pub(super) async fn run(client: &Client) -> anyhow::Result<()> {
    let answer = client.send(Method::POST, PATH, Some(&json!({}))).await?;
    if answer.is_success() {
        say(&format!("the cluster has format {}", answer.body["format"]));
        return Ok(());
    }

    if answer.status == 404 {
        // The first release does not have this call. The client asks the same node again.
        let view = client.expect(Method::GET, VIEW_PATH, None).await?;
        bail!(
            "the format stays 6: node {} has mesto 0.1.0, which runs format 6 only. Every member must run the new build first",
            view["node"]
        );
    }
    Err(answer.refused(&Method::POST, PATH).into())
}
