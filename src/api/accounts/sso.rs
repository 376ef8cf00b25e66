//! Administrators' endpoints for single sign-on: identity providers, and turning passwords off.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::ProviderId;

use super::wire::sso::{
    IdentityProviderBody, IdentityProviderChange, NewIdentityProvider, PasswordSignInBody,
};
use crate::{
    App,
    extract::{
        Administrator, IfMatch, InPath, Json, NoBody, NoParameters, PageOf, Paging, Query, path,
    },
    problem::Problem,
    response::{JsonResponse, NoContent},
    wire::ListBody,
};

/// Add an identity provider
///
/// The node fetches the issuer's discovery document and keys; if that fails, `/issuer` is refused with `discovery_failed`.
#[utoipa::path(
    post,
    path = "/api/v1/admin/identity-providers",
    tag = "admin",
    operation_id = "create_identity_provider",
    request_body = NewIdentityProvider,
    responses(
        (status = 201, description = "The provider", body = IdentityProviderBody),
        (status = 409, description = "`full`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn create(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    request: Json<NewIdentityProvider>,
) -> Result<JsonResponse<IdentityProviderBody>, Problem> {
    let wanted = IdentityProviderChange::from(request.value).parse()?;
    let result = app.service.save_provider(&admin, &request.write, None, &wanted, None).await?;

    Ok(JsonResponse::created(result, |provider| IdentityProviderBody::show(&provider))
        .at(|body| format!("/api/v1/admin/identity-providers/{}", body.id))
        .version(|body| body.version))
}

/// Identity providers
///
/// Oldest first.
#[utoipa::path(
    get,
    path = "/api/v1/admin/identity-providers",
    tag = "admin",
    operation_id = "list_identity_providers",
    params(Paging),
    responses(
        (status = 200, description = "A page of providers", body = ListBody<IdentityProviderBody>),
    ),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<PageOf<ProviderId>>,
) -> Result<JsonResponse<ListBody<IdentityProviderBody>>, Problem> {
    let result = app.service.providers(&admin, query.consistency).await?;
    Ok(JsonResponse::ok(result, |providers| {
        query.value.cut(&providers, |provider| provider.id, IdentityProviderBody::show)
    }))
}

/// An identity provider
#[utoipa::path(
    get,
    path = "/api/v1/admin/identity-providers/{id}",
    tag = "admin",
    operation_id = "show_identity_provider",
    params(path::Provider),
    responses((status = 200, description = "The provider", body = IdentityProviderBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(id): InPath<path::Provider>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<IdentityProviderBody>, Problem> {
    let result = app.service.provider(&admin, query.consistency, id?).await?;
    Ok(JsonResponse::ok(result, |provider| IdentityProviderBody::show(&provider))
        .version(|body| body.version))
}

/// Change an identity provider
///
/// A field that is left out stays as it is. Sending `issuer` checks discovery again.
#[utoipa::path(
    patch,
    path = "/api/v1/admin/identity-providers/{id}",
    tag = "admin",
    operation_id = "change_identity_provider",
    request_body = IdentityProviderChange,
    params(path::Provider, IfMatch),
    responses(
        (status = 200, description = "The provider as it is now", body = IdentityProviderBody),
        (status = 409, description = "`upgrade_pending`"),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(id): InPath<path::Provider>,
    if_match: IfMatch,
    request: Json<IdentityProviderChange>,
) -> Result<JsonResponse<IdentityProviderBody>, Problem> {
    let id = id?;
    let wanted = request.value.parse()?;
    let version = if_match.version()?;

    let result =
        app.service.save_provider(&admin, &request.write, Some(id), &wanted, version).await?;
    Ok(JsonResponse::ok(result, |provider| IdentityProviderBody::show(&provider))
        .version(|body| body.version))
}

/// Delete an identity provider
///
/// Accounts and their sessions stay.
#[utoipa::path(
    delete,
    path = "/api/v1/admin/identity-providers/{id}",
    tag = "admin",
    operation_id = "delete_identity_provider",
    params(path::Provider),
    responses(
        (status = 204, description = "The provider is deleted"),
        (
            status = 409,
            description = "`provider_needed`: it is the last one, and passwords are off; \
                `upgrade_pending`",
        ),
    ),
)]
pub(crate) async fn delete(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(id): InPath<path::Provider>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.delete_provider(&admin, &request.write, id?).await?;
    Ok(NoContent { index })
}

/// Whether passwords are on
#[utoipa::path(
    get,
    path = "/api/v1/admin/password-sign-in",
    tag = "admin",
    operation_id = "show_password_sign_in",
    responses((status = 200, description = "The setting", body = PasswordSignInBody)),
)]
pub(crate) async fn passwords(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<NoParameters>,
) -> Result<JsonResponse<PasswordSignInBody>, Problem> {
    let result = app.service.allows_passwords(&admin, query.consistency).await?;
    Ok(JsonResponse::ok(result, |enabled| PasswordSignInBody { enabled }))
}

/// Turn passwords on or off
///
/// While they are off, signing in, registering, and changing or resetting a password get 403 `passwords_off`. Open sessions and API
/// tokens keep working, but a provider's `session_hours` then limits all sessions of its users.
#[utoipa::path(
    put,
    path = "/api/v1/admin/password-sign-in",
    tag = "admin",
    operation_id = "set_password_sign_in",
    request_body = PasswordSignInBody,
    responses(
        (status = 200, description = "The setting as it is now", body = PasswordSignInBody),
        (status = 409, description = "`provider_needed`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn set_passwords(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    request: Json<PasswordSignInBody>,
) -> Result<JsonResponse<PasswordSignInBody>, Problem> {
    let result = app.service.allow_passwords(&admin, &request.write, request.value.enabled).await?;
    Ok(JsonResponse::ok(result, |enabled| PasswordSignInBody { enabled }))
}

/// Unlink a user from identity providers
///
/// A user who was linked is signed out everywhere. The next sign-in with the verified address links the account again.
#[utoipa::path(
    delete,
    path = "/api/v1/admin/users/{user}/identities",
    tag = "admin",
    operation_id = "unlink_identities",
    params(path::User),
    responses(
        (status = 204, description = "The user has no linked identity"),
        (status = 409, description = "`upgrade_pending`"),
    ),
)]
pub(crate) async fn unlink(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(user): InPath<path::User>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.unlink_identities(&admin, &request.write, &user).await?;
    Ok(NoContent { index })
}
