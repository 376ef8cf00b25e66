//! Staff endpoints for blocks, which take desks out of service for an interval.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::BlockId;

use super::wire::block::{BlockBody, BlockMadeBody, BlockRequest};
use crate::{
    App,
    extract::{InPath, Json, NoBody, PageOf, Paging, Query, StaffMember, path},
    problem::Problem,
    response::{JsonResponse, NoContent},
    wire::ListBody,
};

/// Block desks
///
/// The interval need not lie on the grid, and its past part is dropped. If bookings conflict, the block is refused with a list
/// of them, unless `cancel_bookings` is set. A booking that has started is never cancelled.
#[utoipa::path(
    post,
    path = "/api/v1/admin/spaces/{slug}/blocks",
    tag = "admin",
    operation_id = "create_block",
    request_body = BlockRequest,
    params(path::Slug),
    responses(
        (status = 201, description = "The block", body = BlockMadeBody),
        (
            status = 409,
            description = "`bookings_in_the_way` with `bookings`; `full`: one of the desks has \
                reached its limit of blocks",
        ),
        (status = 422, description = "`in_the_past`: it has ended"),
    ),
)]
pub(crate) async fn create(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(space): InPath<path::Slug>,
    request: Json<BlockRequest>,
) -> Result<JsonResponse<BlockMadeBody>, Problem> {
    let wanted = request.value.parse()?;
    let result = app.service.create_block(&staff, &request.write, &space, wanted).await?;
    Ok(JsonResponse::created(result, |(shown, bookings_cancelled)| BlockMadeBody {
        block: BlockBody::show(&shown),
        bookings_cancelled,
    }))
}

/// Blocks of a space
///
/// Oldest first; including those that ended recently.
#[utoipa::path(
    get,
    path = "/api/v1/admin/spaces/{slug}/blocks",
    tag = "admin",
    operation_id = "list_blocks",
    params(path::Slug, Paging),
    responses((status = 200, description = "A page of blocks", body = ListBody<BlockBody>)),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(space): InPath<path::Slug>,
    query: Query<PageOf<BlockId>>,
) -> Result<JsonResponse<ListBody<BlockBody>>, Problem> {
    let PageOf { cursor, limit } = query.value;
    let result = app.service.blocks(&staff, query.consistency, &space, cursor, limit).await?;
    Ok(JsonResponse::ok(result, |(items, next)| ListBody::new(&items, next, BlockBody::show)))
}

/// Remove a block
///
/// Its desks can be booked again, as far as no other block holds them.
#[utoipa::path(
    delete,
    path = "/api/v1/admin/spaces/{slug}/blocks/{id}",
    tag = "admin",
    operation_id = "remove_block",
    params(path::Slug, path::Block),
    responses((status = 204, description = "The block is gone")),
)]
pub(crate) async fn remove(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(space): InPath<path::Slug>,
    InPath(block): InPath<path::Block>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.delete_block(&staff, &request.write, &space, block?).await?;
    Ok(NoContent { index })
}
