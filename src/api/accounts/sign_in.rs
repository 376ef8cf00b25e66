//! Endpoints for registration, sign-in, token refresh and sign-out.

use std::sync::Arc;

use axum::{Extension, extract::State};
use mesto_service::Context;

use super::wire::account::{Credentials, NewUser, Refresh, SessionBody, UserBody};
use crate::{
    App,
    extract::{ClientAddress, ClientName, Json, NoBody, SigningOut},
    problem::Problem,
    response::{JsonResponse, NoContent},
};

/// Register
///
/// Creates an account with the member role, or the role that the invitation gives. A cluster-wide setting decides whether an
/// invitation or an address in certain domains is required. A retry with the same `Idempotency-Key`, email and password returns
/// the account that the first attempt created.
#[utoipa::path(
    post,
    path = "/api/v1/users",
    tag = "accounts",
    security(()),
    request_body = NewUser,
    responses(
        (status = 201, description = "The account", body = UserBody),
        (
            status = 403,
            description = "`invitation_needed`, `invite_invalid`, `email_domain_refused`",
        ),
        (status = 409, description = "`email_taken`"),
        (
            status = 429,
            description = "`too_many_attempts`: too many refused registrations from this address",
        ),
    ),
)]
pub(crate) async fn register(
    State(app): State<Arc<App>>,
    Extension(context): Extension<Context>,
    ClientAddress(address): ClientAddress,
    request: Json<NewUser>,
) -> Result<JsonResponse<UserBody>, Problem> {
    let account = request.value.parse()?;
    let key = request.write.key.as_ref();

    let result = app.service.register(&context, key, address, account).await?;
    app.service.send_needed_verification(&context, result.value.id).await;

    Ok(JsonResponse::created(result, |user| UserBody::show(&user))
        .at(|_| "/api/v1/me".to_owned())
        .version(|user| user.version))
}

/// Sign in
///
/// Opens a session. If the account has a second factor, `code` is also required: a code from the authenticator app or a
/// recovery code, each valid once. The `User-Agent` is stored with the session. A retry with the same `Idempotency-Key` returns
/// the same session, unless it has been refreshed or closed.
#[utoipa::path(
    post,
    path = "/api/v1/sessions",
    tag = "accounts",
    security(()),
    request_body = Credentials,
    responses(
        (status = 201, description = "The session with its tokens", body = SessionBody),
        (
            status = 401,
            description = "`bad_credentials`, whichever of the two is wrong; \
                `second_factor_required`; `code_rejected`",
        ),
        (status = 403, description = "`passwords_off`"),
        (
            status = 429,
            description = "`too_many_attempts`: too many failed sign-ins of this account or from \
                this address",
        ),
    ),
)]
pub(crate) async fn sign_in(
    State(app): State<Arc<App>>,
    Extension(context): Extension<Context>,
    ClientAddress(address): ClientAddress,
    ClientName(label): ClientName,
    request: Json<Credentials>,
) -> Result<JsonResponse<SessionBody>, Problem> {
    let key = request.write.key.clone();
    let wanted = request.value.parse(label)?;
    let result = app.service.sign_in(&context, key.as_ref(), address, wanted).await?;
    Ok(JsonResponse::created(result, |session| SessionBody::show(&session)))
}

/// Refresh a session
///
/// Exchanges a refresh token for a new pair of tokens. Each token is valid once: sending one again closes its session.
/// A retry with the same `Idempotency-Key` gets the same new refresh token, and keeps the session open.
#[utoipa::path(
    post,
    path = "/api/v1/sessions/refresh",
    tag = "accounts",
    operation_id = "refresh_session",
    security(()),
    request_body = Refresh,
    responses(
        (status = 201, description = "The session with its new tokens", body = SessionBody),
        (status = 401, description = "`session_unknown`, `refresh_token_reused`"),
    ),
)]
pub(crate) async fn refresh(
    State(app): State<Arc<App>>,
    Extension(context): Extension<Context>,
    request: Json<Refresh>,
) -> Result<JsonResponse<SessionBody>, Problem> {
    let key = request.write.key.as_ref();
    let result = app.service.refresh(&context, key, &request.value.refresh_token).await?;
    Ok(JsonResponse::created(result, |session| SessionBody::show(&session)))
}

/// Sign out
///
/// Closes the session of this access token. A retry with the same `Idempotency-Key` gets the same response, although the session
/// is closed.
#[utoipa::path(
    delete,
    path = "/api/v1/sessions/current",
    tag = "accounts",
    responses((status = 204, description = "The session is closed")),
)]
pub(crate) async fn sign_out(
    State(app): State<Arc<App>>,
    who: SigningOut,
    NoBody { write }: NoBody,
) -> Result<NoContent, Problem> {
    let index = match who {
        SigningOut::SignedIn(caller) => app.service.sign_out(&caller, &write).await?,
        SigningOut::SessionClosed(user) => app.service.replay_sign_out(user, &write).await?,
    };
    Ok(NoContent { index })
}

/// Sign out everywhere
///
/// Closes all sessions of this user. A retry with the same `Idempotency-Key` gets the same response, although its session is closed.
#[utoipa::path(
    delete,
    path = "/api/v1/sessions",
    tag = "accounts",
    responses((status = 204, description = "All sessions are closed")),
)]
pub(crate) async fn sign_out_everywhere(
    State(app): State<Arc<App>>,
    who: SigningOut,
    NoBody { write }: NoBody,
) -> Result<NoContent, Problem> {
    let index = match who {
        SigningOut::SignedIn(caller) => app.service.sign_out_everywhere(&caller, &write).await?,
        SigningOut::SessionClosed(user) => app.service.replay_sign_out(user, &write).await?,
    };
    Ok(NoContent { index })
}
