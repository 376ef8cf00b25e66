//! Endpoints for the picture of a hall's floor.

use std::sync::Arc;

use axum::{
    body::Body,
    extract::State,
    http::{HeaderMap, Response},
};

use super::wire::{ImageBody, ImageFile, ImageVersion, image_response};
use crate::{
    App,
    extract::{Administrator, Anyone, ImageUpload, InPath, NoBody, Query, path},
    problem::Problem,
    response::{JsonResponse, NoContent},
};

/// The picture of a hall
///
/// It is fitted into the hall's plan and centred. Without a token, a private space is not found.
#[utoipa::path(
    get,
    path = "/api/v1/spaces/{space}/halls/{hall}/image",
    tag = "spaces",
    operation_id = "show_hall_image",
    security((), ("bearer" = [])),
    params(
        path::Space,
        path::Hall,
        (
            "v" = Option<String>,
            Query,
            description = "As in the hall's `image_url`; with it the response may be cached for \
                good",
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
            description = "The picture",
            content((ImageFile = "image/png"), (ImageFile = "image/jpeg")),
        ),
        (status = 304, description = "The client has it"),
        (status = 422, description = "`invalid_fields`: the name fits several halls"),
    ),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    Anyone(viewer): Anyone,
    InPath(space): InPath<path::Space>,
    InPath(hall): InPath<path::Hall>,
    headers: HeaderMap,
    query: Query<ImageVersion>,
) -> Result<Response<Body>, Problem> {
    let image = app.service.hall_image(viewer, query.consistency, (&space, &hall)).await?;
    Ok(image_response(image, &query.value, &headers))
}

/// Upload the picture of a hall
///
/// The body is a PNG, JPEG or WebP file of at most 20 MiB and 50 megapixels. It is recognised by its content, scaled down and
/// encoded anew, and replaces the hall's picture in one step. The hall's version stays.
#[utoipa::path(
    put,
    path = "/api/v1/admin/spaces/{slug}/halls/{hall}/image",
    tag = "admin",
    operation_id = "put_hall_image",
    params(path::Slug, path::Hall),
    request_body(content = ImageFile, content_type = "application/octet-stream"),
    responses(
        (status = 200, description = "The picture as it is stored", body = ImageBody),
        (status = 409, description = "`archived`"),
    ),
)]
pub(crate) async fn put(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(space): InPath<path::Slug>,
    InPath(hall): InPath<path::Hall>,
    ImageUpload { file, write }: ImageUpload,
) -> Result<JsonResponse<ImageBody>, Problem> {
    let result = app.service.put_hall_image(&admin, &write, (&space, &hall), file).await?;
    Ok(JsonResponse::ok(result, |(hall, info)| ImageBody::show(&hall, info)))
}

/// Remove the picture of a hall
#[utoipa::path(
    delete,
    path = "/api/v1/admin/spaces/{slug}/halls/{hall}/image",
    tag = "admin",
    operation_id = "remove_hall_image",
    params(path::Slug, path::Hall),
    responses((status = 204, description = "The hall has no picture")),
)]
pub(crate) async fn remove(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(space): InPath<path::Slug>,
    InPath(hall): InPath<path::Hall>,
    NoBody { write }: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.remove_hall_image(&admin, &write, (&space, &hall)).await?;
    Ok(NoContent { index })
}
