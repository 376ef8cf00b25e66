//! Join tokens for new nodes.

use std::{sync::Arc, time::Duration};

use axum::extract::State;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{check_admissions_format, control, respond};
use crate::{
    App,
    extract::{Json, Operator},
    problem::Problem,
    response::JsonResponse,
};

/// How long a join token is valid unless its request says otherwise.
pub const DEFAULT_TTL_S: u64 = 3_600;
/// The longest that a join token may be valid.
pub const MAX_TTL_S: u64 = 86_400;

/// The join token to make.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct JoinTokenRequest {
    /// Whether the node serves clients without ever voting.
    #[serde(default)]
    pub read_only: bool,
    /// For how many seconds the token is valid; 3,600 if left out.
    #[serde(default)]
    #[schema(minimum = 1, maximum = 86_400)]
    pub ttl_s: Option<u64>,
}

/// A new join token.
#[derive(Serialize, ToSchema)]
pub struct JoinTokenBody {
    /// The argument of `mesto join`. It is shown only here.
    pub token: String,
}

/// Make a join token
///
/// It lets one node join. Its holder gets the cluster secret and the operator token, so only the operator may ask.
#[utoipa::path(
    post,
    path = "/api/v1/cluster/join-tokens",
    tag = "cluster",
    operation_id = "create_join_token",
    request_body = JoinTokenRequest,
    responses(
        (status = 200, description = "The token", body = JoinTokenBody),
        (status = 409, description = "`cluster_refused`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn create(
    State(app): State<Arc<App>>,
    _: Operator,
    request: Json<JoinTokenRequest>,
) -> Result<JsonResponse<JoinTokenBody>, Problem> {
    let ttl_s = request.value.ttl_s.unwrap_or(DEFAULT_TTL_S);
    if !(1..=MAX_TTL_S).contains(&ttl_s) {
        let detail = format!("a token is valid for 1 to {MAX_TTL_S} seconds");
        return Err(Problem::field("/ttl_s", "out_of_range", detail));
    }

    let control = control(&app)?;
    check_admissions_format(&app)?;

    let token = control.join_token(request.value.read_only, Duration::from_secs(ttl_s)).await?;
    Ok(respond(&app, JoinTokenBody { token }))
}
