//! Endpoints that list and show spaces.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::SpaceId;

use super::wire::{SpaceBody, SpaceSummary};
use crate::{
    App,
    extract::{Anyone, InPath, NoParameters, PageOf, Paging, Query, path},
    problem::Problem,
    response::JsonResponse,
    wire::ListBody,
};

/// Spaces
///
/// Oldest first. Without a token, private spaces are left out.
#[utoipa::path(
    get,
    path = "/api/v1/spaces",
    tag = "spaces",
    operation_id = "list_spaces",
    security((), ("bearer" = [])),
    params(Paging),
    responses((status = 200, description = "A page of spaces", body = ListBody<SpaceSummary>)),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    Anyone(viewer): Anyone,
    query: Query<PageOf<SpaceId>>,
) -> Result<JsonResponse<ListBody<SpaceSummary>>, Problem> {
    let PageOf { cursor, limit } = query.value;
    let result = app.service.spaces(viewer, query.consistency, cursor, limit).await?;
    Ok(JsonResponse::ok(result, |page| ListBody::new(&page.items, page.next, SpaceSummary::show)))
}

/// A space
///
/// The whole of it: halls, zones, desks, hours, rules.
#[utoipa::path(
    get,
    path = "/api/v1/spaces/{space}",
    tag = "spaces",
    operation_id = "show_space",
    security((), ("bearer" = [])),
    params(path::Space),
    responses((status = 200, description = "The space", body = SpaceBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    Anyone(viewer): Anyone,
    InPath(space): InPath<path::Space>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<SpaceBody>, Problem> {
    let result = app.service.space(viewer, query.consistency, &space).await?;
    Ok(JsonResponse::ok(result, |space| SpaceBody::show(&space)))
}
