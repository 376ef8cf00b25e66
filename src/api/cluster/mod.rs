//! Operators' endpoints for the cluster.
//!
//! They cover its status, bootstrap, membership, leadership, snapshots and upgrades.

pub(crate) mod backup;
pub(crate) mod config;
pub(crate) mod doctor;
pub mod health;
pub mod join_tokens;
pub mod metrics;
pub mod rotation;
pub(crate) mod secrets;

use std::sync::Arc;

use axum::{
    extract::State,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use mesto_booking::values::gate;
use mesto_service::Indexed;
use mesto_service::shared::{Control, NewNode};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    App,
    extract::{Administrator, InPath, Json, NoBody, NoParameters, Operator, Query, path},
    problem::{Code, Problem},
    response::JsonResponse,
};

/// The longest `host:port` of a node.
const MAX_ADDRESS_BYTES: usize = 261;

/// The target of a leadership transfer.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Transfer {
    /// The node; the most advanced other voter if left out.
    #[serde(default)]
    pub to: Option<u64>,
}

/// A node that is to join.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NodeRequest {
    /// Never used before in this cluster.
    pub id: u64,
    /// The node's address for clients.
    #[schema(example = "127.0.0.1:8104")]
    pub http: String,
    /// The node's address for its peers.
    #[schema(example = "127.0.0.1:8204")]
    pub peer: String,
    /// Whether it serves clients without ever voting.
    #[serde(default)]
    pub read_only: bool,
}

/// New addresses of a member. One that is left out stays.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NodeChange {
    /// The node's address for clients.
    #[serde(default)]
    #[schema(example = "127.0.0.1:8104")]
    pub http: Option<String>,
    /// The node's address for its peers.
    #[serde(default)]
    #[schema(example = "127.0.0.1:8204")]
    pub peer: Option<String>,
}

/// The result of an upgrade.
#[derive(Debug, Serialize, ToSchema)]
pub struct FormatBody {
    /// The active format.
    pub format: u32,
}

/// A new cluster.
#[derive(Debug, Serialize, ToSchema)]
pub struct ClusterId {
    /// The cluster's id.
    pub cluster_id: String,
}

/// A snapshot that was taken.
#[derive(Debug, Serialize, ToSchema)]
pub struct SnapshotBody {
    /// The last log index that it covers.
    pub index: u64,
}

/// Confirms an operation.
#[derive(Debug, Serialize, ToSchema)]
pub struct Confirmation {
    /// Always true.
    pub done: bool,
}

/// The cluster
///
/// Returns this node's current view, regardless of the requested consistency: the leader, each node's progress and build, and
/// any problems.
#[utoipa::path(
    get,
    path = "/api/v1/cluster",
    tag = "cluster",
    operation_id = "show_cluster",
    responses(
        (
            status = 200,
            description = "The cluster",
            body = serde_json::Value,
            example = json!({
                "leader": 2, "term": 5, "node": 1, "format": 7, "version": "0.2.0",
                "formats": [6, 7], "problems": [],
                "nodes": [{
                    "id": 1, "http": "127.0.0.1:8101", "state": "follower", "up": true,
                    "applied": 812
                }]
            }),
        ),
    ),
)]
pub(super) async fn show(
    State(app): State<Arc<App>>,
    _: Administrator,
    _: Query<NoParameters>,
) -> Result<Response, Problem> {
    Ok((StatusCode::OK, axum::Json(app.service.replica().cluster())).into_response())
}

/// Initialize the cluster
///
/// Once, on one node.
#[utoipa::path(
    post,
    path = "/api/v1/cluster/init",
    tag = "cluster",
    operation_id = "init_cluster",
    responses(
        (status = 200, description = "The cluster is initialized", body = ClusterId),
        (status = 409, description = "`already_initialized`"),
    ),
)]
pub(super) async fn init(
    State(app): State<Arc<App>>,
    _: Administrator,
    _: NoBody,
) -> Result<JsonResponse<ClusterId>, Problem> {
    let cluster_id = control(&app)?.initialize().await?;
    Ok(respond(&app, ClusterId { cluster_id }))
}

/// Hand over leadership
#[utoipa::path(
    post,
    path = "/api/v1/cluster/transfer-leader",
    tag = "cluster",
    request_body = Transfer,
    responses(
        (status = 200, description = "Another node leads, or is about to", body = Confirmation),
        (status = 409, description = "`cluster_refused`"),
    ),
)]
pub(super) async fn transfer_leader(
    State(app): State<Arc<App>>,
    _: Administrator,
    request: Json<Transfer>,
) -> Result<JsonResponse<Confirmation>, Problem> {
    control(&app)?.transfer_leader(request.value.to).await?;
    Ok(respond(&app, Confirmation { done: true }))
}

/// Take a snapshot
///
/// On this node.
#[utoipa::path(
    post,
    path = "/api/v1/cluster/snapshot",
    tag = "cluster",
    operation_id = "take_snapshot",
    responses(
        (status = 200, description = "The snapshot is taken", body = SnapshotBody),
        (status = 409, description = "`cluster_refused`"),
    ),
)]
pub(super) async fn snapshot(
    State(app): State<Arc<App>>,
    _: Administrator,
    _: NoBody,
) -> Result<JsonResponse<SnapshotBody>, Problem> {
    let index = control(&app)?.snapshot().await?;
    Ok(respond(&app, SnapshotBody { index }))
}

/// Add a node
///
/// It must be running, with an empty data directory.
#[utoipa::path(
    post,
    path = "/api/v1/cluster/nodes",
    tag = "cluster",
    request_body = NodeRequest,
    responses(
        (
            status = 200,
            description = "The node has caught up, and votes unless it is read-only",
            body = Confirmation,
        ),
        (status = 409, description = "`cluster_refused`, `upgrade_pending`"),
    ),
)]
pub(super) async fn add_node(
    State(app): State<Arc<App>>,
    _: Administrator,
    request: Json<NodeRequest>,
) -> Result<JsonResponse<Confirmation>, Problem> {
    let NodeRequest { id, http, peer, read_only } = request.value;
    check_addresses(Some(&http), Some(&peer))?;

    let control = control(&app)?;
    if read_only {
        check_admissions_format(&app)?;
    }

    control.add_node(NewNode { id, http, peer, read_only }).await?;
    Ok(respond(&app, Confirmation { done: true }))
}

/// Remove a node
/// Permanently: its id is never used again.
#[utoipa::path(
    delete,
    path = "/api/v1/cluster/nodes/{id}",
    tag = "cluster",
    params(path::Node),
    responses(
        (status = 200, description = "The node is no longer a member", body = Confirmation),
        (status = 409, description = "`cluster_refused`"),
    ),
)]
pub(super) async fn remove_node(
    State(app): State<Arc<App>>,
    _: Administrator,
    InPath(id): InPath<path::Node>,
    _: NoBody,
) -> Result<JsonResponse<Confirmation>, Problem> {
    let id = id?;
    control(&app)?.remove_node(id).await?;
    Ok(respond(&app, Confirmation { done: true }))
}

/// Change a node's addresses
///
/// It must be running at the new ones, with the data directory that it had.
#[utoipa::path(
    patch,
    path = "/api/v1/cluster/nodes/{id}",
    tag = "cluster",
    request_body = NodeChange,
    params(path::Node),
    responses(
        (status = 200, description = "The membership has these addresses", body = Confirmation),
        (status = 409, description = "`cluster_refused`"),
    ),
)]
pub(super) async fn update_node(
    State(app): State<Arc<App>>,
    _: Administrator,
    InPath(id): InPath<path::Node>,
    request: Json<NodeChange>,
) -> Result<JsonResponse<Confirmation>, Problem> {
    let id = id?;
    let NodeChange { http, peer } = request.value;
    check_addresses(http.as_deref(), peer.as_deref())?;
    control(&app)?.update_node(id, http, peer).await?;
    Ok(respond(&app, Confirmation { done: true }))
}

/// End a hold
///
/// The cluster takes the next generation, and goes on in spite of what the problem `held` says. It needs the operator token but no
/// majority. A related cluster that hears of it holds instead.
#[utoipa::path(
    post,
    path = "/api/v1/cluster/confirm",
    tag = "cluster",
    operation_id = "confirm_cluster",
    responses(
        (status = 200, description = "The hold ends within a few seconds", body = Confirmation),
        (status = 409, description = "`cluster_refused`: the cluster does not hold"),
    ),
)]
pub(super) async fn confirm(
    State(app): State<Arc<App>>,
    _: Operator,
    _: NoBody,
) -> Result<JsonResponse<Confirmation>, Problem> {
    control(&app)?.confirm().await?;
    Ok(respond(&app, Confirmation { done: true }))
}

/// Raise the format
///
/// To the highest that every member can run. Afterwards older builds no longer start on the members' disks. Asking again changes nothing.
#[utoipa::path(
    post,
    path = "/api/v1/cluster/upgrade",
    tag = "cluster",
    operation_id = "upgrade_cluster",
    responses(
        (status = 200, description = "The format is as high as it can be", body = FormatBody),
        (status = 409, description = "`cluster_refused`: a member is down or has an older build"),
    ),
)]
pub(super) async fn upgrade(
    State(app): State<Arc<App>>,
    _: Administrator,
    _: NoBody,
) -> Result<JsonResponse<FormatBody>, Problem> {
    control(&app)?.upgrade().await?;
    let format = app.service.replica().format();
    Ok(respond(&app, FormatBody { format }))
}

/// Refuses if the cluster is initialized, and its format has no join tokens or read-only members.
fn check_admissions_format(app: &App) -> Result<(), Problem> {
    let view = app.service.replica().cluster();
    if view.cluster.is_some() && !gate::HAS_ADMISSIONS.is_enabled(view.format) {
        let detail = format!(
            "join tokens and read-only members need format {}, and the cluster has format {}: \
             upgrade every node, then run `mesto cluster upgrade`",
            gate::HAS_ADMISSIONS.format(),
            view.format
        );
        return Err(Problem::new(Code::UpgradePending, detail));
    }
    Ok(())
}

fn check_addresses(http: Option<&str>, peer: Option<&str>) -> Result<(), Problem> {
    for (pointer, address) in [("/http", http), ("/peer", peer)] {
        if address.is_some_and(|address| !is_address(address)) {
            let detail = "an address is a host and a port";
            return Err(Problem::field(pointer, "malformed", detail));
        }
    }
    Ok(())
}

/// Returns the operator's interface to the cluster, or refuses if this node has none.
pub fn control(app: &App) -> Result<&Arc<dyn Control>, Problem> {
    let refused = || Problem::new(Code::ClusterRefused, "this node is not part of a cluster");
    app.control.as_ref().ok_or_else(refused)
}

/// Responds with 200 and `value`, at the index that this node has applied.
fn respond<T>(app: &App, value: T) -> JsonResponse<T> {
    JsonResponse::ok(Indexed { value, index: *app.applied.borrow() }, |value| value)
}

/// Whether the text has the form `host:port`.
fn is_address(text: &str) -> bool {
    if text.len() > MAX_ADDRESS_BYTES || !text.is_ascii() {
        return false;
    }
    let Some((host, port)) = text.rsplit_once(':') else {
        return false;
    };

    // Brackets and colons belong to IPv6 addresses.
    let is_host_byte =
        |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-' | b'[' | b']' | b':');
    !host.is_empty()
        && host.bytes().all(is_host_byte)
        && port.parse::<u16>().is_ok_and(|port| port > 0)
}
