//! Letters: having one sent, and what its token is good for.

use std::sync::Arc;

use axum::{Extension, extract::State};
use mesto_service::{Context, Indexed};

use super::wire::credentials::{AcceptedBody, ForgottenBody, PasswordResetBody, VerificationBody};
use crate::{
    App,
    extract::{ClientAddress, Json, NoBody, SignedIn},
    problem::Problem,
    response::{Answer, Done},
};

/// Forget a password
///
/// Has a letter sent whose token sets a new password, within an hour and once; a newer letter takes its place. The answer is
/// the same whether or not somebody has that address.
#[utoipa::path(post, path = "/api/v1/password-resets", tag = "accounts", security(()), request_body = ForgottenBody, responses(
    (status = 202, description = "A letter is on its way, if somebody has that address", body = AcceptedBody),
    (status = 429, description = "`too_many_attempts`: too many letters for this address, or asked for from here"),
))]
pub(crate) async fn request_password_reset(
    State(app): State<Arc<App>>,
    Extension(context): Extension<Context>,
    ClientAddress(address): ClientAddress,
    request: Json<ForgottenBody>,
) -> Result<Answer<AcceptedBody>, Problem> {
    let email = request.value.parse()?;
    let key = request.write.key.as_ref();
    let index = app
        .service
        .request_password_reset(&context, address, key, &email)
        .await?;
    Ok(accepted(index))
}

/// Set a new password
///
/// For whoever got a letter. Closes all sessions of the account, and takes its address for verified; a second factor stays.
#[utoipa::path(post, path = "/api/v1/password-resets/confirm", tag = "accounts", security(()), request_body = PasswordResetBody, responses(
    (status = 204, description = "The password is set"),
    (status = 422, description = "`token_invalid`: it was used, has expired, or a newer one has taken its place"),
    (status = 429, description = "`too_many_attempts`: too many wrong tokens from this address"),
))]
pub(crate) async fn reset_password(
    State(app): State<Arc<App>>,
    Extension(context): Extension<Context>,
    ClientAddress(address): ClientAddress,
    request: Json<PasswordResetBody>,
) -> Result<Done, Problem> {
    let (token, password) = request.value.parse()?;
    let key = request.write.key.as_ref();
    let index = app
        .service
        .reset_password(&context, address, key, &token, password)
        .await?;
    Ok(Done { index })
}

/// Ask for a letter that verifies my address
///
/// Its token is good for a day and once; a newer letter takes its place.
#[utoipa::path(post, path = "/api/v1/me/email/verification", tag = "me", responses(
    (status = 202, description = "A letter is on its way", body = AcceptedBody),
    (status = 409, description = "`email_already_verified`"),
    (status = 429, description = "`too_many_attempts`: too many letters"),
))]
pub(crate) async fn request_email_verification(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    request: NoBody,
) -> Result<Answer<AcceptedBody>, Problem> {
    let index = app
        .service
        .request_email_verification(&caller, &request.write)
        .await?;
    Ok(accepted(index))
}

/// Verify an address
///
/// With the token of a letter, signed in or not.
#[utoipa::path(post, path = "/api/v1/email-verifications/confirm", tag = "accounts", security(()), request_body = VerificationBody, responses(
    (status = 204, description = "The address is verified"),
    (status = 422, description = "`token_invalid`: it was used, has expired, or a newer one has taken its place"),
    (status = 429, description = "`too_many_attempts`: too many wrong tokens from this address"),
))]
pub(crate) async fn verify_email(
    State(app): State<Arc<App>>,
    ClientAddress(address): ClientAddress,
    request: Json<VerificationBody>,
) -> Result<Done, Problem> {
    let index = app
        .service
        .verify_email(address, &request.write, &request.value.token)
        .await?;
    Ok(Done { index })
}

fn accepted(index: u64) -> Answer<AcceptedBody> {
    let seen = Indexed { value: (), index };
    Answer::accepted(seen, |()| AcceptedBody::new())
}
