//! Administrators' endpoints for webhooks.

pub mod message;
pub mod wire;

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::WebhookId;

use self::wire::{
    MadeWebhookBody, NewWebhookBody, PingBody, ReplayBody, RotateBody, WebhookBody, WebhookPatch,
};
use crate::{
    App,
    extract::{
        Administrator, IfMatch, InPath, Json, JsonOrNothing, NoBody, NoParameters, PageOf, Paging,
        Query, path,
    },
    problem::Problem,
    response::{JsonResponse, NoContent},
    wire::ListBody,
};

/// Create a webhook
///
/// It receives events from now on. docs/api/webhooks.md describes the messages and how to check the signature. The signing secret
/// is shown only once; a retry with the same `Idempotency-Key` shows it again.
#[utoipa::path(
    post,
    path = "/api/v1/admin/webhooks",
    tag = "admin",
    operation_id = "create_webhook",
    request_body = NewWebhookBody,
    responses(
        (status = 201, description = "The webhook with its secret", body = MadeWebhookBody),
        (status = 409, description = "`full`: the limit is reached"),
    ),
)]
pub(super) async fn create(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    request: Json<NewWebhookBody>,
) -> Result<JsonResponse<MadeWebhookBody>, Problem> {
    let wanted = request.value.parse()?;
    let result = app.service.create_webhook(&admin, &request.write, wanted).await?;
    let response =
        JsonResponse::created(result, |(hook, secret)| MadeWebhookBody::show(&hook, &secret));
    Ok(response
        .at(|body| format!("/api/v1/admin/webhooks/{}", body.shown.id))
        .version(|body| body.shown.version))
}

/// Webhooks
///
/// Oldest first, each with its progress and its last error.
#[utoipa::path(
    get,
    path = "/api/v1/admin/webhooks",
    tag = "admin",
    operation_id = "list_webhooks",
    params(Paging),
    responses((status = 200, description = "A page of webhooks", body = ListBody<WebhookBody>)),
)]
pub(super) async fn list(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<PageOf<WebhookId>>,
) -> Result<JsonResponse<ListBody<WebhookBody>>, Problem> {
    let PageOf { cursor, limit } = query.value;
    let result = app.service.webhooks(&admin, query.consistency, cursor, limit).await?;
    Ok(JsonResponse::ok(result, |page| ListBody::new(&page.items, page.next, WebhookBody::show)))
}

/// A webhook
#[utoipa::path(
    get,
    path = "/api/v1/admin/webhooks/{id}",
    tag = "admin",
    operation_id = "show_webhook",
    params(path::Webhook),
    responses((status = 200, description = "The webhook", body = WebhookBody)),
)]
pub(super) async fn show(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(webhook): InPath<path::Webhook>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<WebhookBody>, Problem> {
    let result = app.service.webhook(&admin, query.consistency, webhook?).await?;
    Ok(JsonResponse::ok(result, |hook| WebhookBody::show(&hook)).version(|body| body.version))
}

/// Change a webhook
///
/// Omitted fields keep their values. A webhook that is enabled again resumes immediately where it stopped.
#[utoipa::path(
    patch,
    path = "/api/v1/admin/webhooks/{id}",
    tag = "admin",
    operation_id = "change_webhook",
    request_body = WebhookPatch,
    params(path::Webhook, IfMatch),
    responses(
        (status = 200, description = "The webhook as it is now", body = WebhookBody),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(super) async fn change(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(webhook): InPath<path::Webhook>,
    if_match: IfMatch,
    request: Json<WebhookPatch>,
) -> Result<JsonResponse<WebhookBody>, Problem> {
    let webhook = webhook?;
    let change = request.value.parse(if_match.version()?)?;
    let result = app.service.change_webhook(&admin, &request.write, webhook, change).await?;
    Ok(JsonResponse::ok(result, |hook| WebhookBody::show(&hook)).version(|body| body.version))
}

/// Remove a webhook
#[utoipa::path(
    delete,
    path = "/api/v1/admin/webhooks/{id}",
    tag = "admin",
    operation_id = "remove_webhook",
    params(path::Webhook),
    responses((status = 204, description = "The webhook is gone")),
)]
pub(super) async fn remove(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(webhook): InPath<path::Webhook>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.delete_webhook(&admin, &request.write, webhook?).await?;
    Ok(NoContent { index })
}

/// Rotate a webhook's secret
///
/// The new secret signs at once. The old one also signs during the overlap, so that the receiver can switch. The secret is shown
/// only once, as on creation.
#[utoipa::path(
    post,
    path = "/api/v1/admin/webhooks/{id}/rotate-secret",
    tag = "admin",
    operation_id = "rotate_webhook_secret",
    request_body = Option<RotateBody>,
    params(path::Webhook),
    responses(
        (status = 200, description = "The webhook with its new secret", body = MadeWebhookBody),
    ),
)]
pub(super) async fn rotate(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(webhook): InPath<path::Webhook>,
    JsonOrNothing(request): JsonOrNothing<RotateBody>,
) -> Result<JsonResponse<MadeWebhookBody>, Problem> {
    let webhook = webhook?;
    let hours = request.value.parse()?;
    let result = app.service.rotate_webhook_secret(&admin, &request.write, webhook, hours).await?;
    let response = JsonResponse::ok(result, |(hook, secret)| MadeWebhookBody::show(&hook, &secret));
    Ok(response.version(|body| body.shown.version))
}

/// Ping a webhook
///
/// Queues a test message of the kind `ping` behind the pending messages. Read the webhook to see the result.
#[utoipa::path(
    post,
    path = "/api/v1/admin/webhooks/{id}/ping",
    tag = "admin",
    operation_id = "ping_webhook",
    params(path::Webhook),
    responses(
        (status = 202, description = "It will be delivered", body = PingBody),
        (status = 409, description = "`webhook_off`: it delivers nothing now"),
    ),
)]
pub(super) async fn ping(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(webhook): InPath<path::Webhook>,
    request: NoBody,
) -> Result<JsonResponse<PingBody>, Problem> {
    let result = app.service.ping_webhook(&admin, &request.write, webhook?).await?;
    Ok(JsonResponse::accepted(result, |message| PingBody { message: message.to_string() }))
}

/// Replay a webhook from a log index
///
/// An earlier index delivers the messages since then again, under the same ids. A later index skips the messages before it. An
/// index that does not exist yet means the end.
#[utoipa::path(
    post,
    path = "/api/v1/admin/webhooks/{id}/replay",
    tag = "admin",
    operation_id = "replay_webhook",
    request_body = ReplayBody,
    params(path::Webhook),
    responses((status = 202, description = "The webhook as it is now", body = WebhookBody)),
)]
pub(super) async fn replay(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(webhook): InPath<path::Webhook>,
    request: Json<ReplayBody>,
) -> Result<JsonResponse<WebhookBody>, Problem> {
    let webhook = webhook?;
    let index = request.value.parse()?;
    let result = app.service.replay_webhook(&admin, &request.write, webhook, index).await?;
    Ok(JsonResponse::accepted(result, |hook| WebhookBody::show(&hook)).version(|body| body.version))
}

/// Replay one message
///
/// Delivers it before the pending messages, under the same id.
#[utoipa::path(
    post,
    path = "/api/v1/admin/webhooks/{id}/messages/{message}/replay",
    tag = "admin",
    operation_id = "replay_webhook_message",
    params(path::Webhook, path::Message),
    responses(
        (status = 202, description = "The webhook as it is now", body = WebhookBody),
        (status = 409, description = "`full`: too many messages are queued for replay"),
    ),
)]
pub(super) async fn replay_message(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(webhook): InPath<path::Webhook>,
    InPath(message): InPath<path::Message>,
    request: NoBody,
) -> Result<JsonResponse<WebhookBody>, Problem> {
    let webhook = webhook?;
    let message = message?;
    let result = app.service.replay_message(&admin, &request.write, webhook, message).await?;
    Ok(JsonResponse::accepted(result, |hook| WebhookBody::show(&hook)).version(|body| body.version))
}
