//! Endpoints for credentials: sessions, API tokens and two-factor authentication (TOTP).

use std::sync::Arc;

use axum::extract::State;

use super::wire::credentials::{
    ApiTokenBody, CodeBody, MadeTokenBody, NewTokenBody, NewTotpBody, OpenSessionBody,
    RecoveryBody, TotpBody,
};
use crate::{
    App,
    extract::{Administrator, InPath, Json, NoBody, NoParameters, Query, SignedIn, path},
    problem::Problem,
    response::{JsonResponse, NoContent},
    wire::ListBody,
};

/// My sessions
///
/// All that are open, oldest first, at most 200.
#[utoipa::path(
    get,
    path = "/api/v1/me/sessions",
    tag = "me",
    operation_id = "list_sessions",
    responses((status = 200, description = "The sessions", body = ListBody<OpenSessionBody>)),
)]
pub(crate) async fn sessions(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<NoParameters>,
) -> Result<JsonResponse<ListBody<OpenSessionBody>>, Problem> {
    let result = app.service.sessions(&caller, query.consistency).await?;
    Ok(JsonResponse::ok(result, |sessions| ListBody {
        items: OpenSessionBody::show_all(&sessions),
        next_cursor: None,
    }))
}

/// Close a session of mine
///
/// Its tokens stop working.
#[utoipa::path(
    delete,
    path = "/api/v1/me/sessions/{id}",
    tag = "me",
    params(path::Session),
    responses((status = 204, description = "The session is closed")),
)]
pub(crate) async fn close_session(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(session): InPath<path::Session>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.close_session(&caller, &request.write, session?).await?;
    Ok(NoContent { index })
}

/// Create an API token
///
/// For a program that acts for me, within these scopes and as far as my role goes. It is shown only once; a retry with the same
/// `Idempotency-Key` shows it again.
#[utoipa::path(
    post,
    path = "/api/v1/me/tokens",
    tag = "me",
    request_body = NewTokenBody,
    responses(
        (status = 201, description = "The token", body = MadeTokenBody),
        (status = 409, description = "`full`: the limit is reached"),
    ),
)]
pub(crate) async fn create_token(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    request: Json<NewTokenBody>,
) -> Result<JsonResponse<MadeTokenBody>, Problem> {
    let wanted = request.value.parse()?;
    let result = app.service.create_api_token(&caller, &request.write, wanted).await?;
    Ok(JsonResponse::created(result, |(token, secret)| MadeTokenBody::show(&token, &secret)))
}

/// My API tokens
///
/// All that have not expired, oldest first, at most 50.
#[utoipa::path(
    get,
    path = "/api/v1/me/tokens",
    tag = "me",
    operation_id = "list_tokens",
    responses(
        (
            status = 200,
            description = "The tokens, without their secrets",
            body = ListBody<ApiTokenBody>,
        ),
    ),
)]
pub(crate) async fn tokens(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<NoParameters>,
) -> Result<JsonResponse<ListBody<ApiTokenBody>>, Problem> {
    let result = app.service.api_tokens(&caller, query.consistency).await?;
    Ok(JsonResponse::ok(result, |tokens| ListBody {
        items: tokens.iter().map(ApiTokenBody::show).collect(),
        next_cursor: None,
    }))
}

/// Revoke an API token of mine
#[utoipa::path(
    delete,
    path = "/api/v1/me/tokens/{id}",
    tag = "me",
    params(path::ApiToken),
    responses((status = 204, description = "The token is revoked")),
)]
pub(crate) async fn revoke_token(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(token): InPath<path::ApiToken>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.delete_api_token(&caller, &request.write, token?).await?;
    Ok(NoContent { index })
}

/// My second factor
#[utoipa::path(
    get,
    path = "/api/v1/me/totp",
    tag = "me",
    operation_id = "show_totp",
    responses((status = 200, description = "Whether there is one", body = TotpBody)),
)]
pub(crate) async fn totp(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<NoParameters>,
) -> Result<JsonResponse<TotpBody>, Problem> {
    let result = app.service.second_factor(&caller, query.consistency).await?;
    Ok(JsonResponse::ok(result, |factor| TotpBody::show(factor.as_ref())))
}

/// Set up a second factor
///
/// Returns the secret for an authenticator app (TOTP, RFC 6238: SHA-1, six digits, thirty seconds), only once. Sign-in requires a
/// code after a first code has confirmed the setup; until then a new setup replaces this one.
#[utoipa::path(
    post,
    path = "/api/v1/me/totp",
    tag = "me",
    responses(
        (status = 201, description = "The secret", body = NewTotpBody),
        (status = 409, description = "`second_factor_on`: remove it first"),
    ),
)]
pub(crate) async fn set_up_totp(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    request: NoBody,
) -> Result<JsonResponse<NewTotpBody>, Problem> {
    let result = app.service.set_up_second_factor(&caller, &request.write).await?;
    Ok(JsonResponse::created(result, |factor| NewTotpBody::show(&factor)))
}

/// Turn my second factor on
///
/// With a first code of the app. Returns the single-use recovery codes, only once.
#[utoipa::path(
    post,
    path = "/api/v1/me/totp/confirm",
    tag = "me",
    request_body = CodeBody,
    responses(
        (status = 200, description = "The recovery codes", body = RecoveryBody),
        (status = 401, description = "`code_rejected`"),
        (status = 404, description = "`not_found`: none was set up"),
        (status = 409, description = "`second_factor_on`"),
        (status = 429, description = "`too_many_attempts`: the code was wrong too often"),
    ),
)]
pub(crate) async fn confirm_totp(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    request: Json<CodeBody>,
) -> Result<JsonResponse<RecoveryBody>, Problem> {
    let code = &request.value.code;
    let result = app.service.confirm_second_factor(&caller, &request.write, code).await?;
    Ok(JsonResponse::ok(result, |codes| RecoveryBody::show(&codes)))
}

/// Turn my second factor off
///
/// In a session that was opened, with a code, within the last fifteen minutes.
#[utoipa::path(
    delete,
    path = "/api/v1/me/totp",
    tag = "me",
    responses(
        (status = 204, description = "Sign-in no longer requires a code"),
        (status = 403, description = "`sign_in_too_old`: sign in again first"),
        (status = 404, description = "`not_found`: there is none"),
    ),
)]
pub(crate) async fn remove_totp(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.remove_second_factor(&caller, &request.write).await?;
    Ok(NoContent { index })
}

/// Turn a user's second factor off
///
/// For people who have lost their phone and the recovery codes. Verify the person's identity first.
#[utoipa::path(
    delete,
    path = "/api/v1/admin/users/{user}/totp",
    tag = "admin",
    operation_id = "remove_user_totp",
    params(path::User),
    responses(
        (status = 204, description = "Sign-in no longer requires a code"),
        (
            status = 403,
            description = "`sign_in_too_old`: it is your own, and you signed in too long ago",
        ),
    ),
)]
pub(crate) async fn remove_totp_of(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(user): InPath<path::User>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.remove_second_factor_of(&admin, &request.write, &user).await?;
    Ok(NoContent { index })
}
