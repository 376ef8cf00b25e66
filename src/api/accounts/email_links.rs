//! Endpoints for password reset and email verification.

use std::sync::Arc;

use axum::{Extension, extract::State};
use mesto_service::{Context, Indexed};

use super::wire::account::NewEmail;
use super::wire::credentials::{AcceptedBody, ForgottenBody, PasswordResetBody, VerificationBody};
use crate::{
    App,
    extract::{ClientAddress, Json, NoBody, SignedIn},
    problem::Problem,
    response::{JsonResponse, NoContent},
};

/// Request a password reset
///
/// Sends an email with a token that sets a new password. The token is valid once, for an hour; a newer email replaces it. The
/// response is the same whether or not an account has that address.
#[utoipa::path(
    post,
    path = "/api/v1/password-resets",
    tag = "accounts",
    security(()),
    request_body = ForgottenBody,
    responses(
        (
            status = 202,
            description = "An email is on its way, if somebody has that address",
            body = AcceptedBody,
        ),
        (status = 403, description = "`passwords_off`"),
        (status = 409, description = "`mail_off`: the cluster sends no email"),
        (
            status = 429,
            description = "`too_many_attempts`: too many emails to this address, or too many \
                requests from this client",
        ),
    ),
)]
pub(crate) async fn request_password_reset(
    State(app): State<Arc<App>>,
    Extension(context): Extension<Context>,
    ClientAddress(address): ClientAddress,
    request: Json<ForgottenBody>,
) -> Result<JsonResponse<AcceptedBody>, Problem> {
    let email = request.value.parse()?;
    let key = request.write.key.as_ref();
    let index = app.service.request_password_reset(&context, address, key, &email).await?;
    Ok(accepted(index))
}

/// Set a new password
///
/// Needs the token from the email. Closes all sessions of the account, and marks its address as verified; a second factor stays.
#[utoipa::path(
    post,
    path = "/api/v1/password-resets/confirm",
    tag = "accounts",
    security(()),
    request_body = PasswordResetBody,
    responses(
        (status = 204, description = "The password is set"),
        (status = 403, description = "`passwords_off`"),
        (
            status = 422,
            description = "`token_invalid`: it was used, has expired, or a newer one has taken its \
                place",
        ),
        (
            status = 429,
            description = "`too_many_attempts`: too many wrong tokens from this address",
        ),
    ),
)]
pub(crate) async fn reset_password(
    State(app): State<Arc<App>>,
    Extension(context): Extension<Context>,
    ClientAddress(address): ClientAddress,
    request: Json<PasswordResetBody>,
) -> Result<NoContent, Problem> {
    let (token, password) = request.value.parse()?;
    let key = request.write.key.as_ref();
    let index = app.service.reset_password(&context, address, key, &token, password).await?;
    Ok(NoContent { index })
}

/// Request a verification email
///
/// Its token is valid once, for a day; a newer email replaces it.
#[utoipa::path(
    post,
    path = "/api/v1/me/email/verification",
    tag = "me",
    responses(
        (status = 202, description = "An email is on its way", body = AcceptedBody),
        (
            status = 409,
            description = "`email_already_verified`; `mail_off`: the cluster sends no email",
        ),
        (status = 429, description = "`too_many_attempts`: too many emails"),
    ),
)]
pub(crate) async fn request_email_verification(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    request: NoBody,
) -> Result<JsonResponse<AcceptedBody>, Problem> {
    let index = app.service.request_email_verification(&caller, &request.write).await?;
    Ok(accepted(index))
}

/// Change my address
///
/// Sends a link to the new address, whose token `POST /email-verifications/confirm` takes. The account keeps its address until
/// then. The token is valid for a day, and ends with a new password or a sign-out everywhere. Requires a session that was opened
/// within the last fifteen minutes.
#[utoipa::path(
    post,
    path = "/api/v1/me/email",
    tag = "me",
    request_body = NewEmail,
    responses(
        (status = 202, description = "An email is on its way", body = AcceptedBody),
        (
            status = 403,
            description = "`sign_in_too_old`: sign in again first; `email_domain_refused`: only \
                some domains may register",
        ),
        (
            status = 409,
            description = "`email_taken`: it is the account's own address; `mail_off`; \
                `upgrade_pending`",
        ),
        (status = 429, description = "`too_many_attempts`: too many emails"),
    ),
)]
pub(crate) async fn request_email_change(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    request: Json<NewEmail>,
) -> Result<JsonResponse<AcceptedBody>, Problem> {
    let email = request.value.parse()?;
    let index = app.service.request_email_change(&caller, &request.write, &email).await?;
    Ok(accepted(index))
}

/// Verify an address
///
/// With the token of an email, signed in or not. A token from `POST /me/email` makes its address the account's.
#[utoipa::path(
    post,
    path = "/api/v1/email-verifications/confirm",
    tag = "accounts",
    security(()),
    request_body = VerificationBody,
    responses(
        (status = 204, description = "The address is verified"),
        (
            status = 403,
            description = "`email_domain_refused`: the new address is not in a domain that may \
                register",
        ),
        (status = 409, description = "`email_taken`: another account has the new address"),
        (
            status = 422,
            description = "`token_invalid`: it was used, has expired, or a newer one has taken its \
                place",
        ),
        (
            status = 429,
            description = "`too_many_attempts`: too many wrong tokens from this address",
        ),
    ),
)]
pub(crate) async fn verify_email(
    State(app): State<Arc<App>>,
    ClientAddress(address): ClientAddress,
    request: Json<VerificationBody>,
) -> Result<NoContent, Problem> {
    let index = app.service.verify_email(address, &request.write, &request.value.token).await?;
    Ok(NoContent { index })
}

fn accepted(index: u64) -> JsonResponse<AcceptedBody> {
    let result = Indexed { value: (), index };
    JsonResponse::accepted(result, |()| AcceptedBody::new())
}
