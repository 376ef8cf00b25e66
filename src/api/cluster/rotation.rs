//! Rotation of the keys in the replicated state, for the operator only.

use std::sync::Arc;

use axum::extract::State;
use mesto_service::Indexed;
use mesto_service::use_cases::RotatedDataKey;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{Confirmation, control};
use crate::{
    App,
    extract::{Json, NoBody, Operator},
    problem::Problem,
    response::JsonResponse,
};

/// How to rotate the signing key.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SigningKeyRequest {
    /// Whether all access tokens end at once. Refresh tokens and API tokens stay valid.
    #[serde(default)]
    pub revoke: bool,
}

/// The new signing key.
#[derive(Debug, Serialize, ToSchema)]
pub struct SigningKeyBody {
    /// The `kid` of new access tokens.
    pub key_id: String,
    /// For how many seconds older keys still verify access tokens.
    pub old_keys_valid_s: u64,
}

/// The result of a rotation of the webhook key.
#[derive(Debug, Serialize, ToSchema)]
pub struct WebhookKeyBody {
    /// How many webhooks have another secret now.
    pub webhooks: usize,
}

/// The new data key.
#[derive(Debug, Serialize, ToSchema)]
pub struct DataKeyBody {
    /// A hash that names the key.
    pub key_id: String,
    /// Counts the cluster's data keys, from 1.
    pub generation: u32,
    /// How many stored keys this request wrapped with it.
    pub rewrapped: usize,
    /// For how many seconds older signing keys still verify access tokens.
    pub old_keys_valid_s: u64,
}

/// Rotate the signing key
///
/// A new key signs access tokens. Older tokens stay valid until they expire; with `revoke`, they get `token_expired` at once.
#[utoipa::path(
    post,
    path = "/api/v1/cluster/rotate/signing-key",
    tag = "cluster",
    operation_id = "rotate_signing_key",
    request_body = SigningKeyRequest,
    responses(
        (status = 200, description = "The new key signs", body = SigningKeyBody),
        (status = 409, description = "`upgrade_pending`"),
    ),
)]
pub(crate) async fn signing_key(
    State(app): State<Arc<App>>,
    _: Operator,
    request: Json<SigningKeyRequest>,
) -> Result<JsonResponse<SigningKeyBody>, Problem> {
    let service = &app.service;
    let revoke = request.value.revoke;
    let key = service.rotate_signing_key(&request.write, revoke).await?;
    Ok(JsonResponse::ok(key, |key| SigningKeyBody {
        key_id: key.to_string(),
        old_keys_valid_s: if revoke { 0 } else { service.retired_key_valid_s() },
    }))
}

/// Rotate the desk codes
///
/// Every desk gets a new check-in code, and the printed ones stop working.
#[utoipa::path(
    post,
    path = "/api/v1/cluster/rotate/desk-codes",
    tag = "cluster",
    operation_id = "rotate_desk_codes",
    responses(
        (status = 200, description = "The desks have new codes", body = Confirmation),
        (status = 409, description = "`upgrade_pending`"),
    ),
)]
pub(crate) async fn desk_codes(
    State(app): State<Arc<App>>,
    _: Operator,
    request: NoBody,
) -> Result<JsonResponse<Confirmation>, Problem> {
    let index = app.service.rotate_desk_codes(&request.write).await?;
    let value = Confirmation { done: true };
    Ok(JsonResponse::ok(Indexed { value, index }, |value| value))
}

/// Rotate the webhook key
///
/// The secret of every webhook changes at once. An administrator then rotates each webhook's secret to get one for its receiver.
#[utoipa::path(
    post,
    path = "/api/v1/cluster/rotate/webhook-key",
    tag = "cluster",
    operation_id = "rotate_webhook_key",
    responses(
        (status = 200, description = "The old secrets no longer sign", body = WebhookKeyBody),
        (status = 409, description = "`upgrade_pending`"),
    ),
)]
pub(crate) async fn webhook_key(
    State(app): State<Arc<App>>,
    _: Operator,
    request: NoBody,
) -> Result<JsonResponse<WebhookKeyBody>, Problem> {
    let rotated = app.service.rotate_webhook_key(&request.write).await?;
    Ok(JsonResponse::ok(rotated, |webhooks| WebhookKeyBody { webhooks }))
}

/// Rotate the data key
///
/// Every member stores a new data key in its key file. That key then wraps the keys in the state, and a new signing key signs.
#[utoipa::path(
    post,
    path = "/api/v1/cluster/rotate/data-key",
    tag = "cluster",
    operation_id = "rotate_data_key",
    responses(
        (status = 200, description = "The new key wraps all stored keys", body = DataKeyBody),
        (
            status = 409,
            description = "`cluster_refused`: a member is down or cannot store the key; \
                `upgrade_pending`",
        ),
    ),
)]
pub(crate) async fn data_key(
    State(app): State<Arc<App>>,
    _: Operator,
    request: NoBody,
) -> Result<JsonResponse<DataKeyBody>, Problem> {
    let service = &app.service;
    let rotated = service.rotate_data_key(&request.write, control(&app)?.as_ref()).await?;
    let body = |RotatedDataKey { active, rewrapped }| DataKeyBody {
        key_id: active.id.to_string(),
        generation: active.generation,
        rewrapped,
        old_keys_valid_s: service.retired_key_valid_s(),
    };
    Ok(JsonResponse::ok(rotated, body))
}
