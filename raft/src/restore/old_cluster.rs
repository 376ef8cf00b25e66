//! The cluster that a restore comes from, and whether it still serves.

use std::collections::BTreeMap;
use std::time::Duration;

use futures_util::future::{BoxFuture, join_all};
use serde::Deserialize;

use crate::generation::Family;
use crate::peer::announcement::{self, Standing};
use crate::peer::transport::http_client_builder;
use crate::types::{ClusterId, Member, NodeId};

const ANSWER_TIMEOUT: Duration = Duration::from_secs(1);

/// The old cluster, as the restored state describes it.
#[derive(Clone, Debug)]
pub struct OldCluster {
    pub id: ClusterId,
    pub family: Family,
    pub members: BTreeMap<NodeId, Member>,
}

/// The response of `/readyz` from a node that is ready.
#[derive(Deserialize)]
struct Readiness {
    cluster: String,
}

impl OldCluster {
    /// Returns an address at which it serves, or at which a cluster that was restored from it does.
    pub fn serving_address(&self) -> BoxFuture<'_, Option<String>> {
        Box::pin(async {
            let questions = self.members.values().map(|member| self.ask(member));
            join_all(questions).await.into_iter().flatten().next()
        })
    }

    /// Returns the address of `member` at which the old cluster serves, if there is one.
    async fn ask(&self, member: &Member) -> Option<String> {
        let answer = announcement::ask(&member.peer, &[]).await;
        if let Some(theirs) = answer.and_then(|answer| announcement::decode(&answer)) {
            // A drill has the generation 0.
            let is_successor = theirs.generation_in(self.family).is_some_and(|own| own.number > 0);
            let serves = theirs.standing == Standing::Serving;
            return (serves && (theirs.cluster == self.id || is_successor))
                .then(|| member.peer.clone());
        }

        // The peer port of a single server is usually closed to other machines.
        let ready = tokio::time::timeout(ANSWER_TIMEOUT, readiness(&member.http)).await.ok()??;
        (ready.cluster == self.id.to_string()).then(|| member.http.clone())
    }
}

/// Asks `/readyz` at an HTTP address, with or without TLS. `None` unless a node is ready there.
async fn readiness(http: &str) -> Option<Readiness> {
    // The request has no secret, and the answer only makes a restore hold.
    let client = http_client_builder().tls_danger_accept_invalid_certs(true);
    let client = client.redirect(reqwest::redirect::Policy::none()).build().ok()?;
    let get = |scheme| client.get(format!("{scheme}://{http}/readyz")).send();
    let mut response = get("http").await.ok()?;
    if response.status() == reqwest::StatusCode::BAD_REQUEST {
        response = get("https").await.ok()?;
    }

    let body = response.error_for_status().ok()?.chunk().await.ok()??;
    serde_json::from_slice(&body).ok()
}
