//! Endpoints for the user's own account: profile, password, data export and erasure.

use std::sync::Arc;

use axum::{Extension, extract::State};
use mesto_service::Context;

use super::wire::account::{ExportBody, PasswordChange, Profile, UserBody};
use crate::{
    App,
    extract::{IfMatch, Json, NoBody, NoParameters, Query, SignedIn, SigningOut},
    problem::Problem,
    response::{JsonResponse, NoContent},
};

/// My account
#[utoipa::path(
    get,
    path = "/api/v1/me",
    tag = "me",
    operation_id = "show_me",
    responses((status = 200, description = "The account", body = UserBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<NoParameters>,
) -> Result<JsonResponse<UserBody>, Problem> {
    let result = app.service.me(&caller, query.consistency).await?;
    Ok(JsonResponse::ok(result, |user| UserBody::show(&user)).version(|user| user.version))
}

/// Change my account
#[utoipa::path(
    patch,
    path = "/api/v1/me",
    tag = "me",
    operation_id = "change_me",
    request_body = Profile,
    params(IfMatch),
    responses(
        (status = 200, description = "The account as it is now", body = UserBody),
        (status = 409, description = "`upgrade_pending`"),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    if_match: IfMatch,
    request: Json<Profile>,
) -> Result<JsonResponse<UserBody>, Problem> {
    let expected_version = if_match.version()?;
    let change = request.value.parse()?;
    let result =
        app.service.change_profile(&caller, &request.write, change, expected_version).await?;
    Ok(JsonResponse::ok(result, |user| UserBody::show(&user)).version(|user| user.version))
}

/// Change my password
///
/// Closes all other sessions of this user.
#[utoipa::path(
    post,
    path = "/api/v1/me/password",
    tag = "me",
    request_body = PasswordChange,
    responses(
        (status = 204, description = "The password is changed"),
        (
            status = 429,
            description = "`too_many_attempts`: the current password was wrong too often",
        ),
    ),
)]
pub(crate) async fn change_password(
    State(app): State<Arc<App>>,
    Extension(context): Extension<Context>,
    SignedIn(caller): SignedIn,
    request: Json<PasswordChange>,
) -> Result<NoContent, Problem> {
    let (current, new) = request.value.parse()?;
    let key = request.write.key.as_ref();
    let index = app.service.change_password(&context, &caller, key, current, new).await?;
    Ok(NoContent { index })
}

/// Export my data
///
/// Everything that is stored about this user.
#[utoipa::path(
    get,
    path = "/api/v1/me/export",
    tag = "me",
    operation_id = "export_me",
    responses((status = 200, description = "The data", body = ExportBody)),
)]
pub(crate) async fn export(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<NoParameters>,
) -> Result<JsonResponse<ExportBody>, Problem> {
    let result = app.service.export(&caller, query.consistency).await?;
    Ok(JsonResponse::ok(result, |export| ExportBody::show(&export)))
}

/// Erase my account
///
/// Removes personal data, the password and sessions, and cancels upcoming bookings; past bookings stay without a name. Requires
/// a session that was opened within the last fifteen minutes. A retry with the same `Idempotency-Key` gets the same response,
/// although the session is closed by then.
#[utoipa::path(
    delete,
    path = "/api/v1/me",
    tag = "me",
    operation_id = "erase_me",
    responses(
        (status = 204, description = "The account is erased"),
        (status = 409, description = "`fixed_term`: only staff can end the plan so early"),
        (status = 403, description = "`sign_in_too_old`: sign in again first"),
    ),
)]
pub(crate) async fn erase(
    State(app): State<Arc<App>>,
    who: SigningOut,
    NoBody { write }: NoBody,
) -> Result<NoContent, Problem> {
    let index = match who {
        SigningOut::SignedIn(caller) => app.service.erase(&caller, &write).await?,
        SigningOut::SessionClosed(user) => app.service.replay_erasure(user, &write).await?,
    };
    Ok(NoContent { index })
}
