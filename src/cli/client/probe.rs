//! Whether a node of an old cluster still serves, for the guards of `restore` and `recover`.
//!
//! The old cluster may use HTTPS where the new configuration does not, or the other way round.

use std::time::Duration;

use anyhow::anyhow;

use super::{Client, Method, NodeResponse, Transport, root_cause, transport::trust_of};
use crate::config::{Address, Config};

/// How long a node may take to respond.
const PROBE_TIMEOUT: Duration = Duration::from_secs(3);
/// The status that an HTTPS port returns for a plain HTTP request.
const NEEDS_HTTPS: u16 = 400;

/// Returns a client for `node` if it is ready. The client has the operator token, unless that would
/// travel in the clear against `[tls]`.
pub(crate) async fn client_if_ready(
    config: &Config,
    node: &Address,
) -> anyhow::Result<Option<Client>> {
    let mut client = Client::new(vec![node.clone()], PROBE_TIMEOUT)?;
    let Ok(mut answer) = get(&client, node, "/readyz").await else {
        return Ok(None);
    };

    let is_https = answer.status == NEEDS_HTTPS && answer.code() == "bad_request";
    if is_https {
        let transport = Transport::https(trust_of(config))?;
        client = Client::over(transport, vec![node.clone()], PROBE_TIMEOUT)?;
        answer = get(&client, node, "/readyz").await.map_err(|cause| {
            anyhow!(
                "a node runs at {node}, and cannot be asked whether it serves: nothing was done. \
                 Stop it, or name its certificate's authority in SSL_CERT_FILE. The cause: {cause}"
            )
        })?;
    }

    if let Ok(token) = config.operator_token()
        && (is_https || !config.tls.is_on())
    {
        client = client.with_token(token.expose());
    }
    Ok(answer.is_success().then_some(client))
}

/// Sends one GET request with a short timeout. The error is its cause, as text for people.
pub(crate) async fn get(
    client: &Client,
    node: &Address,
    path: &str,
) -> Result<NodeResponse, String> {
    let call = client.try_once(node, Method::GET, path, None, "");
    match tokio::time::timeout(PROBE_TIMEOUT, call).await {
        Ok(answer) => answer.map_err(|error| root_cause(&error)),
        Err(_elapsed) => Err("it did not answer in time".to_owned()),
    }
}
