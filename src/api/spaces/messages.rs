//! Endpoints for a space's messages to those who have booked.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::{Change, Description};
use mesto_service::shared::text;
use mesto_service::{Consistency, Failure};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    App,
    extract::{Administrator, InPath, Json, NoParameters, Query, path},
    problem::Problem,
    response::JsonResponse,
    wire::Fields,
};

/// A change of a space's messages. A field that is left out stays as it is.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SpaceMessagesChange {
    /// How to get in; it may have several lines. `null` or a blank text removes it.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 1500)]
    pub arrival_instructions: Change<String>,
}

/// A space's messages to those who have booked.
#[derive(Debug, Serialize, ToSchema)]
pub struct SpaceMessagesBody {
    /// How to get in. The user and the guest of a confirmed booking get it, until that is over.
    pub arrival_instructions: Option<String>,
}

impl SpaceMessagesBody {
    fn show(instructions: Option<Description>) -> Self {
        Self { arrival_instructions: instructions.map(String::from) }
    }
}

/// Parses arrival instructions. A blank text is none.
pub fn parse_instructions(typed: Option<&str>) -> Result<Option<Description>, Failure> {
    let Some(typed) = typed.filter(|typed| !text::clean(typed).is_empty()) else {
        return Ok(None);
    };

    let mut fields = Fields::new();
    let instructions = fields.text("/arrival_instructions", typed);
    fields.finish(instructions).map(Some)
}

/// A space's messages
#[utoipa::path(
    get,
    path = "/api/v1/admin/spaces/{slug}/messages",
    tag = "admin",
    operation_id = "show_space_messages",
    params(path::Slug),
    responses((status = 200, description = "The messages", body = SpaceMessagesBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(space): InPath<path::Slug>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<SpaceMessagesBody>, Problem> {
    let result = app.service.arrival_instructions(&admin, query.consistency, &space).await?;
    Ok(JsonResponse::ok(result, SpaceMessagesBody::show))
}

/// Change a space's messages
///
/// Later emails have the new text, and so does every booking's page. Nobody is emailed about the change.
#[utoipa::path(
    patch,
    path = "/api/v1/admin/spaces/{slug}/messages",
    tag = "admin",
    operation_id = "change_space_messages",
    request_body = SpaceMessagesChange,
    params(path::Slug),
    responses(
        (status = 200, description = "The messages as they are now", body = SpaceMessagesBody),
        (status = 409, description = "`archived`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(space): InPath<path::Slug>,
    request: Json<SpaceMessagesChange>,
) -> Result<JsonResponse<SpaceMessagesBody>, Problem> {
    let service = &app.service;
    let result = match request.value.arrival_instructions.as_deref().new_value() {
        Some(typed) => {
            let text = parse_instructions(typed)?;
            service.set_arrival_instructions(&admin, &request.write, &space, text).await?
        }
        None => service.arrival_instructions(&admin, Consistency::Linearizable, &space).await?,
    };
    Ok(JsonResponse::ok(result, SpaceMessagesBody::show))
}
