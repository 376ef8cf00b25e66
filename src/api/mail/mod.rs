//! Endpoints for notification preferences and for the outbox of failed emails.

pub(crate) mod metrics;
pub mod wire;

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::EmailId;
use mesto_service::Indexed;

use self::wire::{NotificationsBody, OutboxBody};
use crate::{
    App,
    extract::{
        Administrator, InPath, Json, NoBody, NoParameters, PageOf, Paging, Query, SignedIn, path,
    },
    problem::Problem,
    response::{JsonResponse, NoContent},
};

/// My notification preferences
#[utoipa::path(
    get,
    path = "/api/v1/me/notifications",
    tag = "me",
    operation_id = "show_notifications",
    responses(
        (
            status = 200,
            description = "Which emails are sent, and in which language",
            body = NotificationsBody,
        ),
    ),
)]
pub(super) async fn preferences(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<NoParameters>,
) -> Result<JsonResponse<NotificationsBody>, Problem> {
    let result = app.service.preferences(&caller, query.consistency).await?;
    Ok(JsonResponse::ok(result, |preferences| NotificationsBody::show(&preferences)))
}

/// Set my notification preferences
///
/// A field that is left out gets its default: the email is sent, in the cluster's language.
#[utoipa::path(
    put,
    path = "/api/v1/me/notifications",
    tag = "me",
    operation_id = "set_notifications",
    request_body = NotificationsBody,
    responses(
        (status = 200, description = "As it is now", body = NotificationsBody),
        (status = 409, description = "`upgrade_pending`"),
    ),
)]
pub(super) async fn set_preferences(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    request: Json<NotificationsBody>,
) -> Result<JsonResponse<NotificationsBody>, Problem> {
    let preferences = request.value.parse();
    let index = app.service.set_preferences(&caller, &request.write, preferences.clone()).await?;
    let result = Indexed { value: preferences, index };
    Ok(JsonResponse::ok(result, |preferences| NotificationsBody::show(&preferences)))
}

/// Failed emails
///
/// How far the mailer has processed the ledger, and a page of the emails that could not be sent, oldest first: those that will be
/// retried, and those that were given up. Also shows a mail outage, and lists the failing webhooks.
#[utoipa::path(
    get,
    path = "/api/v1/admin/outbox",
    tag = "admin",
    operation_id = "show_outbox",
    params(Paging),
    responses((status = 200, description = "The outbox", body = OutboxBody)),
)]
pub(super) async fn show(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<PageOf<EmailId>>,
) -> Result<JsonResponse<OutboxBody>, Problem> {
    let PageOf { cursor, limit } = query.value;
    let result = app.service.mail_state(&admin, query.consistency, cursor, limit).await?;
    Ok(JsonResponse::ok(result, |state| OutboxBody::show(&state)))
}

/// Retry a failed email
///
/// Retries at once, and resets the count of attempts.
#[utoipa::path(
    post,
    path = "/api/v1/admin/outbox/{id}/retry",
    tag = "admin",
    operation_id = "retry_letter",
    params(path::Email),
    responses((status = 204, description = "It will be tried")),
)]
pub(super) async fn retry(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(email): InPath<path::Email>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.decide_email(&admin, &request.write, email?, true).await?;
    Ok(NoContent { index })
}

/// Discard a failed email
#[utoipa::path(
    delete,
    path = "/api/v1/admin/outbox/{id}",
    tag = "admin",
    operation_id = "drop_letter",
    params(path::Email),
    responses((status = 204, description = "It is gone")),
)]
pub(super) async fn discard(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(email): InPath<path::Email>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.decide_email(&admin, &request.write, email?, false).await?;
    Ok(NoContent { index })
}
