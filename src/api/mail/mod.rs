//! What users are written about, and letters that are stuck.

pub mod wire;

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::ids::EmailId;
use mesto_service::Indexed;

use self::wire::{NotificationsBody, OutboxBody};
use crate::{
    App,
    extract::{Administrator, Json, NoBody, PageOf, PathText, Plain, Query, SignedIn, id_in_path},
    problem::Problem,
    response::{Answer, Done},
};

/// What I am written about
#[utoipa::path(get, path = "/api/v1/me/notifications", tag = "me", operation_id = "show_notifications", responses(
    (status = 200, description = "Which letters, in which language", body = NotificationsBody),
))]
pub(super) async fn preferences(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<Plain>,
) -> Result<Answer<NotificationsBody>, Problem> {
    let seen = app.service.preferences(&caller, query.consistency).await?;
    Ok(Answer::ok(seen, |wanted| NotificationsBody::show(&wanted)))
}

/// Choose what I am written about
///
/// What is left out is as for people who never chose: written, and in the cluster's language.
#[utoipa::path(put, path = "/api/v1/me/notifications", tag = "me", operation_id = "set_notifications", request_body = NotificationsBody, responses(
    (status = 200, description = "As it is now", body = NotificationsBody),
))]
pub(super) async fn set_preferences(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    request: Json<NotificationsBody>,
) -> Result<Answer<NotificationsBody>, Problem> {
    let wanted = request.value.parse();
    let value = wanted.clone();
    let index = app
        .service
        .set_preferences(&caller, &request.write, wanted)
        .await?;
    let seen = Indexed { value, index };
    Ok(Answer::ok(seen, |wanted| NotificationsBody::show(&wanted)))
}

/// Letters that are stuck
///
/// How far the mail has worked off the ledger, and a page of the letters that could not be handed over, oldest first: those
/// that are tried again, and those that were given up. And the webhooks that cannot deliver.
#[utoipa::path(get, path = "/api/v1/admin/outbox", tag = "admin", operation_id = "show_outbox",
    params(
        ("cursor" = Option<String>, Query, description = "`next_cursor` of the page before"),
        ("limit" = Option<u32>, Query, description = "1 to 100, 50 if left out", minimum = 1, maximum = 100),
    ),
    responses((status = 200, description = "The outbox", body = OutboxBody)))]
pub(super) async fn show(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<PageOf<EmailId>>,
) -> Result<Answer<OutboxBody>, Problem> {
    let PageOf { cursor, limit } = query.value;
    let seen = app
        .service
        .mail_state(&admin, query.consistency, cursor, limit)
        .await?;
    Ok(Answer::ok(seen, |state| OutboxBody::show(&state)))
}

/// Try a stuck letter again
///
/// At once, and as if for the first time.
#[utoipa::path(post, path = "/api/v1/admin/outbox/{id}/retry", tag = "admin", operation_id = "retry_letter",
    params(("id" = String, Path, description = "The letter's id")),
    responses((status = 204, description = "It will be tried")))]
pub(super) async fn retry(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    PathText(id): PathText,
    request: NoBody,
) -> Result<Done, Problem> {
    let letter = id_in_path(&id, "letter")?;
    let index = app
        .service
        .decide_email(&admin, &request.write, letter, true)
        .await?;
    Ok(Done { index })
}

/// Give a stuck letter up
#[utoipa::path(delete, path = "/api/v1/admin/outbox/{id}", tag = "admin", operation_id = "drop_letter",
    params(("id" = String, Path, description = "The letter's id")),
    responses((status = 204, description = "It is gone")))]
pub(super) async fn drop(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    PathText(id): PathText,
    request: NoBody,
) -> Result<Done, Problem> {
    let letter = id_in_path(&id, "letter")?;
    let index = app
        .service
        .decide_email(&admin, &request.write, letter, false)
        .await?;
    Ok(Done { index })
}
