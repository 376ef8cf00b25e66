//! Endpoints for branding and the logo. `hall_image.rs` has those for the picture of a hall.

pub(crate) mod hall_image;
pub mod wire;

use std::sync::Arc;

use axum::{
    body::Body,
    extract::State,
    http::{HeaderMap, Response},
};
use mesto_booking::model::BrandingChange;
use mesto_booking::values::Change;

use self::wire::{BrandingBody, BrandingDocument, ImageFile, ImageVersion, image_response};
use crate::{
    App,
    extract::{Administrator, IfMatch, ImageUpload, LargeJson, NoBody, NoParameters, Query},
    problem::Problem,
    response::{JsonResponse, NoContent},
};

/// Branding
#[utoipa::path(
    get,
    path = "/api/v1/admin/branding",
    tag = "admin",
    operation_id = "show_branding",
    responses((status = 200, description = "The branding", body = BrandingBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<NoParameters>,
) -> Result<JsonResponse<BrandingBody>, Problem> {
    let result = app.service.branding(&admin, query.consistency).await?;
    Ok(JsonResponse::ok(result, BrandingBody::show).version(|body| body.version))
}

/// Set the branding
///
/// The name, accent colour and logo that pages and emails show.
#[utoipa::path(
    put,
    path = "/api/v1/admin/branding",
    tag = "admin",
    operation_id = "put_branding",
    request_body = BrandingDocument,
    params(IfMatch),
    responses(
        (status = 200, description = "The branding as it is now", body = BrandingBody),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn put(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    if_match: IfMatch,
    LargeJson(request): LargeJson<BrandingDocument>,
) -> Result<JsonResponse<BrandingBody>, Problem> {
    let change = request.value.parse(if_match.version()?)?;
    let result = app.service.change_branding(&admin, &request.write, change).await?;
    Ok(JsonResponse::ok(result, BrandingBody::show).version(|body| body.version))
}

/// Upload the logo
///
/// The body is a PNG, JPEG or WebP file of at most 20 MiB and 50 megapixels. It is recognised by its content, scaled down and
/// encoded anew.
#[utoipa::path(
    put,
    path = "/api/v1/admin/branding/logo",
    tag = "admin",
    request_body(content = ImageFile, content_type = "application/octet-stream"),
    responses((status = 200, description = "The branding as it is now", body = BrandingBody)),
)]
pub(crate) async fn put_logo(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    ImageUpload { file, write }: ImageUpload,
) -> Result<JsonResponse<BrandingBody>, Problem> {
    let change = BrandingChange { logo: Change::Set(file), ..BrandingChange::default() };
    let result = app.service.change_branding(&admin, &write, change).await?;
    Ok(JsonResponse::ok(result, BrandingBody::show).version(|body| body.version))
}

/// Remove the logo
#[utoipa::path(
    delete,
    path = "/api/v1/admin/branding/logo",
    tag = "admin",
    responses((status = 204, description = "There is no logo")),
)]
pub(crate) async fn remove_logo(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    NoBody { write }: NoBody,
) -> Result<NoContent, Problem> {
    let change = BrandingChange { logo: Change::Clear, ..BrandingChange::default() };
    let result = app.service.change_branding(&admin, &write, change).await?;
    Ok(NoContent { index: result.index })
}

/// The logo
#[utoipa::path(
    get,
    path = "/api/v1/branding/logo",
    tag = "spaces",
    security(()),
    params(
        (
            "v" = Option<String>,
            Query,
            description = "As in `logo_url`; with it the response may be cached for good",
        ),
        (
            "If-None-Match" = Option<String>,
            Header,
            description = "The `ETag` of the image that the client has",
        ),
    ),
    responses(
        (
            status = 200,
            description = "The logo",
            content((ImageFile = "image/png"), (ImageFile = "image/jpeg")),
        ),
        (status = 304, description = "The client has it"),
        (status = 404, description = "`not_found`: there is no logo"),
    ),
)]
pub(crate) async fn show_logo(
    State(app): State<Arc<App>>,
    headers: HeaderMap,
    query: Query<ImageVersion>,
) -> Result<Response<Body>, Problem> {
    let logo = app.service.logo(query.consistency).await?;
    Ok(image_response(logo, &query.value, &headers))
}
