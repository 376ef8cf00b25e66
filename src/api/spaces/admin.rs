//! Administrators' endpoints for spaces, halls and desks, and the export of a space.

use std::sync::Arc;

use axum::extract::State;
use axum::response::Response;
use mesto_booking::Instant;
use mesto_booking::model::RoomChange;
use mesto_booking::values::{Change, SpaceId};
use mesto_service::use_cases::Channel;
use mesto_service::{Consistency, Failure};

use super::wire::{
    AdminSpaceBody, DeskBody, DeskSwitch, FloorDocument, HallBody, SpaceBody, SpaceChange,
    SpaceDocument, earliest_today, show_toml,
};
use crate::memberships::review::ReviewQuery;
use crate::{
    App,
    extract::{
        Administrator, Document, IfMatch, InPath, Json, LargeJson, NoParameters, PageOf, Paging,
        Parameters, Query, RawQuery, bad_query, path,
    },
    problem::Problem,
    response::{Download, JsonResponse},
    wire::ListBody,
};

/// Spaces, for administrators
///
/// Oldest first, with how much is in each.
#[utoipa::path(
    get,
    path = "/api/v1/admin/spaces",
    tag = "admin",
    operation_id = "list_all_spaces",
    params(Paging),
    responses((status = 200, description = "A page of spaces", body = ListBody<AdminSpaceBody>)),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<PageOf<SpaceId>>,
) -> Result<JsonResponse<ListBody<AdminSpaceBody>>, Problem> {
    let PageOf { cursor, limit } = query.value;
    let result = app.service.counted_spaces(&admin, query.consistency, cursor, limit).await?;
    Ok(JsonResponse::ok(result, |page| ListBody::new(&page.items, page.next, AdminSpaceBody::show)))
}

/// Change a space
///
/// Omitted fields keep their values. `opening_hours`, `closures` and `rules` are each replaced as a whole. `If-Match` takes
/// the space's `schedule_revision`, as `"v<revision>"`.
#[utoipa::path(
    patch,
    path = "/api/v1/admin/spaces/{slug}",
    tag = "admin",
    operation_id = "change_space",
    request_body = SpaceChange,
    params(path::Slug, IfMatch),
    responses(
        (status = 200, description = "The space as it is now", body = SpaceBody),
        (status = 409, description = "`slug_taken`"),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(space): InPath<path::Slug>,
    if_match: IfMatch,
    request: Json<SpaceChange>,
) -> Result<JsonResponse<SpaceBody>, Problem> {
    let change = request.value.parse(earliest_today(&app.service))?;
    let expected = if_match.version()?;

    let result = app
        .service
        .change_space(&admin, &request.write, Channel::Api, &space, expected, |details| {
            change.apply(details)
        })
        .await?;
    Ok(JsonResponse::ok(result, |space| SpaceBody::show(&space))
        .version(|space| space.schedule_revision))
}

/// The file format of an exported space.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Format {
    Json,
    Toml,
}

impl Parameters for Format {
    const NAMES: &'static [(&'static str, bool)] = &[("format", false)];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        match query.one("format").as_deref() {
            None | Some("json") => Ok(Self::Json),
            Some("toml") => Ok(Self::Toml),
            Some(_) => Err(bad_query("format", "it is json or toml")),
        }
    }
}

/// Export a space
///
/// The whole of it, without ids, as a file that `PUT /admin/spaces/{slug}` and `POST /admin/spaces` take.
#[utoipa::path(
    get,
    path = "/api/v1/admin/spaces/{slug}/export",
    tag = "admin",
    operation_id = "export_space",
    params(
        path::Slug,
        (
            "format" = Option<String>,
            Query,
            description = "`json`, also if left out, or `toml`",
            pattern = "^(json|toml)$",
        ),
    ),
    responses(
        (
            status = 200,
            description = "The file",
            content((SpaceDocument = "application/json"), (String = "application/toml")),
        ),
    ),
)]
pub(crate) async fn export(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(space): InPath<path::Slug>,
    query: Query<Format>,
) -> Result<Download, Problem> {
    let result = app.service.exported_space(&admin, query.consistency, &space).await?;

    let document = SpaceDocument::show(&result.value, matches!(query.value, Format::Toml));
    let slug = &document.slug;
    let (text, kind, name) = match query.value {
        Format::Json => (
            serde_json::to_string_pretty(&document).unwrap_or_default(),
            "application/json",
            format!("{slug}.json"),
        ),
        Format::Toml => (show_toml(&document), "application/toml", format!("{slug}.toml")),
    };

    Ok(Download { index: result.index, kind, name, text })
}

/// Create a hall
///
/// With its plan, zones and desks: all of it or nothing.
#[utoipa::path(
    post,
    path = "/api/v1/admin/spaces/{slug}/halls",
    tag = "admin",
    request_body = FloorDocument,
    params(path::Slug),
    responses(
        (status = 201, description = "The hall", body = HallBody),
        (status = 409, description = "`name_taken`, `label_taken`, `full`, `archived`"),
    ),
)]
pub(crate) async fn create_hall(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(space): InPath<path::Slug>,
    LargeJson(request): LargeJson<FloorDocument>,
) -> Result<JsonResponse<HallBody>, Problem> {
    let floor = request.value.parse(earliest_today(&app.service))?;
    let result = app
        .service
        .put_floor(&admin, &request.write, Channel::Api, (&space, None), floor, None)
        .await?;

    Ok(JsonResponse::created(result, |floor| HallBody::show(&floor))
        .at(|hall| format!("/api/v1/admin/spaces/{space}/halls/{}", hall.id))
        .version(|hall| hall.version))
}

/// A hall
///
/// With all its desks, including inactive ones. Its version, the `ETag`, counts changes of its desks too.
#[utoipa::path(
    get,
    path = "/api/v1/admin/spaces/{slug}/halls/{hall}",
    tag = "admin",
    params(path::Slug, path::Hall),
    responses(
        (status = 200, description = "The hall", body = HallBody),
        (status = 422, description = "`invalid_fields`: the name fits several halls"),
    ),
)]
pub(crate) async fn show_hall(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(space): InPath<path::Slug>,
    InPath(hall): InPath<path::Hall>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<HallBody>, Problem> {
    let result = app.service.floor(&admin, query.consistency, &space, &hall).await?;
    let response = JsonResponse::ok(result, |floor| HallBody::show(&floor));
    Ok(response.version(|hall| hall.version))
}

/// Replace a hall
///
/// With its plan, zones and desks: all of it or nothing. Zones and desks are recognised by their ids, and can be renamed; those
/// without an id are new. A zone that is left out is removed, which only one without desks can be; a desk that is left out stays
/// as it is: remove it with `DELETE /admin/desks/{id}`.
/// The hall's `ETag` also changes with each of its desks.
#[utoipa::path(
    put,
    path = "/api/v1/admin/spaces/{slug}/halls/{hall}",
    tag = "admin",
    request_body = FloorDocument,
    params(path::Slug, path::Hall, IfMatch),
    responses(
        (status = 200, description = "The hall as it is now", body = HallBody),
        (
            status = 409,
            description = "`name_taken`, `label_taken`, `zone_in_use`, `full`, `archived`",
        ),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn put_hall(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(space): InPath<path::Slug>,
    InPath(hall): InPath<path::Hall>,
    if_match: IfMatch,
    LargeJson(request): LargeJson<FloorDocument>,
) -> Result<JsonResponse<HallBody>, Problem> {
    // A hall that is not found is reported by the write, where a retry still gets its response.
    let mut document = request.value;
    match app.service.floor(&admin, Consistency::Linearizable, &space, &hall).await {
        Ok(stored) => document.keep_guest_limits(&stored.value.zone_rules),
        Err(Failure::NotFound(_)) => {}
        Err(failure) => return Err(failure.into()),
    }

    let floor = document.parse(earliest_today(&app.service))?;
    let version = if_match.version()?;

    let place = (space.as_str(), Some(hall.as_str()));
    let result =
        app.service.put_floor(&admin, &request.write, Channel::Api, place, floor, version).await?;

    let response = JsonResponse::ok(result, |floor| HallBody::show(&floor));
    Ok(response.version(|hall| hall.version))
}

/// A desk
#[utoipa::path(
    get,
    path = "/api/v1/admin/desks/{id}",
    tag = "admin",
    params(path::Desk),
    responses((status = 200, description = "The desk", body = DeskBody)),
)]
pub(crate) async fn show_desk(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(desk): InPath<path::Desk>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<DeskBody>, Problem> {
    let desk = desk?;
    let result = app.service.desk(&admin, query.consistency, desk).await?;
    let slot_minutes = app.service.slot_minutes_at(&result.value)?;
    let now = Instant::from_ms(app.service.now_ms());
    let response = JsonResponse::ok(result, |desk| DeskBody::for_admin(&desk, slot_minutes, now));
    Ok(response.version(|desk| desk.version))
}

/// Switch a desk on or off, assign it, or change a room
///
/// The fields of a room are sent without `active` and `assigned_to`. The desk's bookings stay. To change its position or amenities, change its hall.
#[utoipa::path(
    patch,
    path = "/api/v1/admin/desks/{id}",
    tag = "admin",
    operation_id = "change_desk",
    request_body = DeskSwitch,
    params(path::Desk, ReviewQuery),
    responses(
        (status = 200, description = "The desk as it is now", body = DeskBody),
        (status = 409, description = "`archived`, `month_closed`"),
    ),
)]
pub(crate) async fn switch_desk(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(desk): InPath<path::Desk>,
    review: ReviewQuery,
    request: Json<DeskSwitch>,
) -> Result<Response, Problem> {
    let desk = desk?;
    let room = request.value.of_room()?;
    let changes_room = room != RoomChange::default();

    // A request is one write, so it either changes a room, or assigns or switches a desk.
    let target = review.target(&app, &admin).await?;
    let service = target.service();
    let write = &request.write;

    let wanted = request.value.of_desk()?;
    let assigns = wanted.owner != Change::Keep || !wanted.dates.is_empty();

    let result = match wanted.active {
        None if changes_room && !assigns => {
            service.change_room(&admin, write, desk, (room, wanted.code), None).await?
        }
        _ if changes_room => {
            let why = "send the fields of a room without active and assigned_to";
            return Err(Problem::field("", "conflicting", why));
        }
        _ if assigns || !wanted.code.is_keep() => {
            service.assign_desk(&admin, write, desk, &wanted).await?
        }
        Some(active) => service.switch_desk(&admin, write, Channel::Api, desk, active).await?,
        None => {
            let why = "send active, assigned_to or both";
            return Err(Problem::field("/active", "missing_field", why));
        }
    };

    let slot_minutes = service.slot_minutes_at(&result.value).map_err(Failure::after)?;
    let now = Instant::from_ms(app.service.now_ms());
    let response = JsonResponse::ok(result, |desk| DeskBody::for_admin(&desk, slot_minutes, now));
    target.respond(response.version(|desk| desk.version)).await
}

/// Create or replace a space
///
/// Creates or updates a space, with all its halls, zones and desks, recognised by slug, name and label. Putting the
/// same document again changes nothing; one that was interrupted is finished by putting it again. An exported file is such a
/// document; in TOML it is sent as `application/toml`.
#[utoipa::path(
    put,
    path = "/api/v1/admin/spaces/{slug}",
    tag = "admin",
    request_body(content((SpaceDocument = "application/json"), (String = "application/toml"))),
    params(path::DocumentSlug),
    responses(
        (status = 200, description = "The space as it is now", body = SpaceBody),
        (status = 201, description = "The space, which is new", body = SpaceBody),
        (status = 400, description = "`malformed_toml`"),
        (
            status = 409,
            description = "`full`: the limit of halls or desks is reached; `archived`: it names an \
                archived hall or desk",
        ),
        (status = 412, description = "`version_mismatch`: someone else changed it meanwhile"),
    ),
)]
pub(crate) async fn put_space(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(slug): InPath<path::DocumentSlug>,
    document: Document<SpaceDocument>,
) -> Result<JsonResponse<SpaceBody>, Problem> {
    let request = &document.json;
    let problem = |failure| document.problem(failure);
    let plan = request.value.parse(earliest_today(&app.service)).map_err(problem)?;

    if plan.details.slug.as_str() != slug {
        let why = "the slug of the document is not that of the path";
        return Err(Problem::field("/slug", "mismatch", why));
    }

    let (result, is_new) =
        app.service.put_space(&admin, &request.write, plan).await.map_err(problem)?;
    let show = |space| SpaceBody::show(&space);
    Ok(if is_new {
        with_location(JsonResponse::created(result, show))
    } else {
        JsonResponse::ok(result, show)
    })
}

/// Create a space
///
/// Like `PUT`, but refused if the slug is taken. An exported file with another slug creates a copy of its space.
#[utoipa::path(
    post,
    path = "/api/v1/admin/spaces",
    tag = "admin",
    request_body(content((SpaceDocument = "application/json"), (String = "application/toml"))),
    responses(
        (status = 201, description = "The space", body = SpaceBody),
        (status = 400, description = "`malformed_toml`"),
        (status = 409, description = "`slug_taken`, `full`"),
    ),
)]
pub(crate) async fn create_space(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    document: Document<SpaceDocument>,
) -> Result<JsonResponse<SpaceBody>, Problem> {
    let request = &document.json;
    let problem = |failure| document.problem(failure);
    let plan = request.value.parse(earliest_today(&app.service)).map_err(problem)?;
    let result = app.service.create_space(&admin, &request.write, plan).await.map_err(problem)?;
    Ok(with_location(JsonResponse::created(result, |space| SpaceBody::show(&space))))
}

fn with_location(response: JsonResponse<SpaceBody>) -> JsonResponse<SpaceBody> {
    response.at(|space| format!("/api/v1/spaces/{}", space.summary.id))
}
