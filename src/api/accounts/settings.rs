//! Administrators' endpoints for cluster-wide settings and invitations.

use std::sync::Arc;

use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Response;
use mesto_booking::values::InviteId;

use super::wire::settings::{
    InviteBody, MadeInviteBody, NewInviteBody, SettingsBody, SettingsPatch,
};
use crate::bookings::check_ins::origin;
use crate::memberships::review::ReviewQuery;
use crate::{
    App,
    extract::{
        Administrator, IfMatch, InPath, Json, NoBody, NoParameters, PageOf, Paging, Query, path,
    },
    problem::Problem,
    response::{JsonResponse, NoContent},
    wire::ListBody,
};

/// Settings of the cluster
#[utoipa::path(
    get,
    path = "/api/v1/admin/settings",
    tag = "admin",
    operation_id = "show_settings",
    responses((status = 200, description = "The settings", body = SettingsBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<NoParameters>,
) -> Result<JsonResponse<SettingsBody>, Problem> {
    let result = app.service.settings(&admin, query.consistency).await?;
    Ok(JsonResponse::ok(result, |settings| SettingsBody::show(&settings))
        .version(|body| body.version))
}

/// Change settings of the cluster
///
/// Omitted settings keep their values. Changes apply from the log entry that makes them.
#[utoipa::path(
    patch,
    path = "/api/v1/admin/settings",
    tag = "admin",
    operation_id = "change_settings",
    request_body = SettingsPatch,
    params(IfMatch, ReviewQuery),
    responses(
        (status = 200, description = "The settings as they are now", body = SettingsBody),
        (status = 409, description = "`upgrade_pending`"),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    if_match: IfMatch,
    review: ReviewQuery,
    request: Json<SettingsPatch>,
) -> Result<Response, Problem> {
    let change = request.value.parse(if_match.version()?)?;

    let target = review.target(&app, &admin).await?;
    let result = target.service().change_settings(&admin, &request.write, change).await?;
    let response = JsonResponse::ok(result, |settings| SettingsBody::show(&settings));
    target.respond(response.version(|body| body.version)).await
}

/// Invite somebody
///
/// The token lets one person register, or `max_uses` people, whatever the settings say, with the role that is given here. It is shown only once; a
/// retry with the same `Idempotency-Key` shows it again. It is emailed only with `send_email`.
#[utoipa::path(
    post,
    path = "/api/v1/admin/invites",
    tag = "admin",
    request_body = NewInviteBody,
    responses(
        (status = 201, description = "The invitation with its token", body = MadeInviteBody),
        (
            status = 409,
            description = "`full`: the limit is reached; `mail_off`: the cluster sends no email; \
                `upgrade_pending`",
        ),
    ),
)]
pub(crate) async fn create_invite(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    headers: HeaderMap,
    request: Json<NewInviteBody>,
) -> Result<JsonResponse<MadeInviteBody>, Problem> {
    let wanted = request.value.parse()?;
    let result = app.service.create_invite(&admin, &request.write, wanted).await?;
    Ok(JsonResponse::created(result, |(invite, token)| {
        MadeInviteBody::show(&invite, &token, &origin(&headers))
    }))
}

/// Invitations
///
/// Oldest first; including those that were used or expired recently.
#[utoipa::path(
    get,
    path = "/api/v1/admin/invites",
    tag = "admin",
    operation_id = "list_invites",
    params(Paging),
    responses((status = 200, description = "A page of invitations", body = ListBody<InviteBody>)),
)]
pub(crate) async fn invites(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<PageOf<InviteId>>,
) -> Result<JsonResponse<ListBody<InviteBody>>, Problem> {
    let PageOf { cursor, limit } = query.value;
    let result = app.service.invites(&admin, query.consistency, cursor, limit).await?;
    Ok(JsonResponse::ok(result, |page| ListBody::new(&page.items, page.next, InviteBody::show)))
}

/// Revoke an invitation
///
/// Or remove a used one from the list.
#[utoipa::path(
    delete,
    path = "/api/v1/admin/invites/{id}",
    tag = "admin",
    params(path::Invite),
    responses((status = 204, description = "The invitation is gone")),
)]
pub(crate) async fn remove_invite(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(invite): InPath<path::Invite>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.delete_invite(&admin, &request.write, invite?).await?;
    Ok(NoContent { index })
}
