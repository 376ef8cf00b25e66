//! Rotation of the cluster secret and the operator token.

use std::sync::Arc;

use axum::extract::State;
use serde::Deserialize;
use utoipa::ToSchema;

use super::{Confirmation, check_admissions_format, control, respond};
use crate::{
    App,
    extract::{Json, NoBody, Operator},
    problem::Problem,
    response::JsonResponse,
};

/// The next operator token. The caller chooses it, so that a lost response does not lose it.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct OperatorTokenRequest {
    /// Random text of visible ASCII characters.
    #[schema(min_length = 32, max_length = 1_024)]
    token: String,
}

/// Rotate the cluster secret
///
/// Every member stores a new secret in its file, and then refuses the old one. Unused join tokens end. After an error, call again.
#[utoipa::path(
    post,
    path = "/api/v1/cluster/rotate/secret",
    tag = "cluster",
    operation_id = "rotate_cluster_secret",
    responses(
        (status = 200, description = "Only the new secret is valid", body = Confirmation),
        (
            status = 409,
            description = "`cluster_refused`: a member is down or cannot store it; \
                `upgrade_pending`",
        ),
    ),
)]
pub(crate) async fn rotate_secret(
    State(app): State<Arc<App>>,
    _: Operator,
    _: NoBody,
) -> Result<JsonResponse<Confirmation>, Problem> {
    let control = control(&app)?;
    check_admissions_format(&app)?;
    control.rotate_secret().await?;
    Ok(respond(&app, Confirmation { done: true }))
}

/// Rotate the operator token
///
/// Every member stores the token in its file, and then refuses the old one. After an error, send the same body again: with the
/// old token, or with the new one if the old one is refused.
#[utoipa::path(
    post,
    path = "/api/v1/cluster/rotate/operator-token",
    tag = "cluster",
    operation_id = "rotate_operator_token",
    request_body = OperatorTokenRequest,
    responses(
        (status = 200, description = "Only the new token is valid", body = Confirmation),
        (
            status = 409,
            description = "`cluster_refused`: a member is down or cannot store it; \
                `upgrade_pending`",
        ),
    ),
)]
pub(crate) async fn rotate_operator_token(
    State(app): State<Arc<App>>,
    _: Operator,
    request: Json<OperatorTokenRequest>,
) -> Result<JsonResponse<Confirmation>, Problem> {
    let token = request.value.token;
    if !(32..=1_024).contains(&token.len()) || !token.bytes().all(|byte| byte.is_ascii_graphic()) {
        let detail = "a token has 32 to 1,024 visible ASCII characters";
        return Err(Problem::field("/token", "malformed", detail));
    }

    let control = control(&app)?;
    check_admissions_format(&app)?;
    control.rotate_operator_token(token).await?;
    Ok(respond(&app, Confirmation { done: true }))
}
