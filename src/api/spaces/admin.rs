//! Administrators' endpoints for spaces, halls and desks, and the export of a space.

use std::sync::Arc;

use axum::{extract::State, http::HeaderMap};
use mesto_booking::ids::SpaceId;

use super::wire::{
    AdminSpaceBody, DeskBody, DeskSwitch, FloorDocument, HallBody, SpaceBody, SpaceChange,
    SpaceDocument, show_toml,
};
use crate::{
    App,
    extract::{
        Administrator, Document, Given, Json, LargeJson, PageOf, Parameters, PathText, PathTexts,
        Plain, Query, bad_query, id_in_path, if_match,
    },
    problem::Problem,
    response::{Answer, File},
    wire::ListBody,
};

/// Spaces, for administrators
///
/// Oldest first, with how much is in each.
#[utoipa::path(get, path = "/api/v1/admin/spaces", tag = "admin", operation_id = "list_all_spaces",
    params(
        ("cursor" = Option<String>, Query, description = "`next_cursor` of the page before"),
        ("limit" = Option<u32>, Query, description = "1 to 100, 50 if left out", minimum = 1, maximum = 100),
    ),
    responses((status = 200, description = "A page of spaces", body = ListBody<AdminSpaceBody>)))]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<PageOf<SpaceId>>,
) -> Result<Answer<ListBody<AdminSpaceBody>>, Problem> {
    let PageOf { cursor, limit } = query.value;
    let seen = app
        .service
        .counted_spaces(&admin, query.consistency, cursor, limit)
        .await?;
    Ok(Answer::ok(seen, |page| ListBody {
        items: page.items.iter().map(AdminSpaceBody::show).collect(),
        next_cursor: page.next.map(|next| next.to_string()),
    }))
}

/// Change a space
///
/// Some of it; what is left out stays. `opening_hours`, `closures` and `rules` are each replaced as a whole.
#[utoipa::path(patch, path = "/api/v1/admin/spaces/{slug}", tag = "admin", operation_id = "change_space", request_body = SpaceChange,
    params(
        ("slug" = String, Path, description = "The space's slug or id"),
        ("If-Match" = Option<String>, Header, description = "Only if the space still has this `schedule_revision`: `\"v<revision>\"`", min_length = 1, pattern = r#"^(\*|(W/)?"[^"]*")$"#),
    ),
    responses(
        (status = 200, description = "The space as it is now", body = SpaceBody),
        (status = 409, description = "`slug_taken`"),
        (status = 412, description = "`version_mismatch`"),
))]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    PathText(space): PathText,
    headers: HeaderMap,
    request: Json<SpaceChange>,
) -> Result<Answer<SpaceBody>, Problem> {
    let change = request.value.parse()?;
    let expected = if_match(&headers)?;
    let seen = app
        .service
        .change_space(&admin, &request.write, &space, expected, |details| {
            change.apply(details)
        })
        .await?;
    Ok(Answer::ok(seen, |space| SpaceBody::show(&space)).version(|space| space.schedule_revision))
}

#[derive(Debug, Clone, Copy)]
pub(crate) enum Format {
    Json,
    Toml,
}

impl Parameters for Format {
    const NAMES: &'static [(&'static str, bool)] = &[("format", false)];

    fn take(given: &mut Given) -> Result<Self, Problem> {
        match given.one("format").as_deref() {
            None | Some("json") => Ok(Self::Json),
            Some("toml") => Ok(Self::Toml),
            Some(_) => Err(bad_query("format", "it is json or toml")),
        }
    }
}

/// Export a space
///
/// The whole of it, without ids, as a file that `PUT /admin/spaces/{slug}` and `POST /admin/spaces` take.
#[utoipa::path(get, path = "/api/v1/admin/spaces/{slug}/export", tag = "admin", operation_id = "export_space",
    params(
        ("slug" = String, Path, description = "The space's slug or id"),
        ("format" = Option<String>, Query, description = "`json`, also if left out, or `toml`", pattern = "^(json|toml)$"),
    ),
    responses((status = 200, description = "The file", content((SpaceDocument = "application/json"), (String = "application/toml")))))]
pub(crate) async fn export(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    PathText(space): PathText,
    query: Query<Format>,
) -> Result<File, Problem> {
    let seen = app
        .service
        .exported_space(&admin, query.consistency, &space)
        .await?;
    let document = SpaceDocument::show(&seen.value);
    let slug = &document.slug;
    let (text, kind, name) = match query.value {
        Format::Json => (
            serde_json::to_string_pretty(&document).unwrap_or_default(),
            "application/json",
            format!("{slug}.json"),
        ),
        Format::Toml => (
            show_toml(&document),
            "application/toml",
            format!("{slug}.toml"),
        ),
    };
    Ok(File {
        index: seen.index,
        kind,
        name,
        text,
    })
}

/// Create a hall
///
/// With its plan, zones and desks: all of it or nothing.
#[utoipa::path(post, path = "/api/v1/admin/spaces/{slug}/halls", tag = "admin", request_body = FloorDocument,
    params(("slug" = String, Path, description = "The space's slug or id")),
    responses(
        (status = 201, description = "The hall", body = HallBody),
        (status = 409, description = "`name_taken`, `label_taken`, `full`"),
))]
pub(crate) async fn create_hall(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    PathText(space): PathText,
    LargeJson(request): LargeJson<FloorDocument>,
) -> Result<Answer<HallBody>, Problem> {
    let floor = request.value.parse()?;
    let seen = app
        .service
        .put_floor(&admin, &request.write, (&space, None), floor, None)
        .await?;
    let answer = Answer::created(seen, |floor| {
        HallBody::show(&floor.hall, &floor.desks, &floor.zone_rules)
    });
    Ok(answer
        .at(|hall| format!("/api/v1/admin/spaces/{space}/halls/{}", hall.id))
        .version(|hall| hall.version))
}

/// A hall
///
/// With all its desks, including inactive ones. Its version, the `ETag`, counts changes of its desks too.
#[utoipa::path(get, path = "/api/v1/admin/spaces/{slug}/halls/{hall}", tag = "admin",
    params(
        ("slug" = String, Path, description = "The space's slug or id"),
        ("hall" = String, Path, description = "The hall's id or name"),
    ),
    responses((status = 200, description = "The hall", body = HallBody)))]
pub(crate) async fn show_hall(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    PathTexts(space, hall): PathTexts,
    query: Query<Plain>,
) -> Result<Answer<HallBody>, Problem> {
    let seen = app
        .service
        .floor(&admin, query.consistency, &space, &hall)
        .await?;
    let answer = Answer::ok(seen, |floor| {
        HallBody::show(&floor.hall, &floor.desks, &floor.zone_rules)
    });
    Ok(answer.version(|hall| hall.version))
}

/// Replace a hall
///
/// With its plan, zones and desks: all of it or nothing. Zones and desks are recognised by their ids, and can be renamed; those
/// without an id are new. A zone that is left out is removed, which only one without desks can be; a desk that is left out stays
/// as it is, because bookings refer to it: switch it off instead.
#[utoipa::path(put, path = "/api/v1/admin/spaces/{slug}/halls/{hall}", tag = "admin", request_body = FloorDocument,
    params(
        ("slug" = String, Path, description = "The space's slug or id"),
        ("hall" = String, Path, description = "The hall's id or name"),
        ("If-Match" = Option<String>, Header, description = "Only if neither the hall nor one of its desks has changed since it had this `ETag`", min_length = 1, pattern = r#"^(\*|(W/)?"[^"]*")$"#),
    ),
    responses(
        (status = 200, description = "The hall as it is now", body = HallBody),
        (status = 409, description = "`name_taken`, `label_taken`, `zone_in_use`, `full`"),
        (status = 412, description = "`version_mismatch`"),
))]
pub(crate) async fn put_hall(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    PathTexts(space, hall): PathTexts,
    headers: HeaderMap,
    LargeJson(request): LargeJson<FloorDocument>,
) -> Result<Answer<HallBody>, Problem> {
    let floor = request.value.parse()?;
    let place = (space.as_str(), Some(hall.as_str()));
    let seen = app
        .service
        .put_floor(&admin, &request.write, place, floor, if_match(&headers)?)
        .await?;
    let answer = Answer::ok(seen, |floor| {
        HallBody::show(&floor.hall, &floor.desks, &floor.zone_rules)
    });
    Ok(answer.version(|hall| hall.version))
}

/// A desk
#[utoipa::path(get, path = "/api/v1/admin/desks/{id}", tag = "admin",
    params(("id" = String, Path, description = "The desk's id")),
    responses((status = 200, description = "The desk", body = DeskBody)))]
pub(crate) async fn show_desk(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    PathText(id): PathText,
    query: Query<Plain>,
) -> Result<Answer<DeskBody>, Problem> {
    let desk = id_in_path(&id, "desk")?;
    let seen = app.service.desk(&admin, query.consistency, desk).await?;
    Ok(Answer::ok(seen, |desk| DeskBody::show(&desk)).version(|desk| desk.version))
}

/// Switch a desk on or off
///
/// The bookings that it has stay. Where it stands and what it has is changed with its hall.
#[utoipa::path(patch, path = "/api/v1/admin/desks/{id}", tag = "admin", operation_id = "change_desk", request_body = DeskSwitch,
    params(("id" = String, Path, description = "The desk's id")),
    responses((status = 200, description = "The desk as it is now", body = DeskBody)))]
pub(crate) async fn switch_desk(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    PathText(id): PathText,
    request: Json<DeskSwitch>,
) -> Result<Answer<DeskBody>, Problem> {
    let desk = id_in_path(&id, "desk")?;
    let seen = app
        .service
        .switch_desk(&admin, &request.write, desk, request.value.active)
        .await?;
    Ok(Answer::ok(seen, |desk| DeskBody::show(&desk)).version(|desk| desk.version))
}

/// Create or replace a space
///
/// Creates or updates a space, with all its halls, zones and desks, recognised by slug, name and label. Putting the
/// same document again changes nothing; one that was interrupted is finished by putting it again. An exported file is such a
/// document; in TOML it is sent as `application/toml`.
#[utoipa::path(put, path = "/api/v1/admin/spaces/{slug}", tag = "admin", request_body(content((SpaceDocument = "application/json"), (String = "application/toml"))),
    params(("slug" = String, Path, description = "The slug of the document")),
    responses(
        (status = 200, description = "The space as it is now", body = SpaceBody),
        (status = 201, description = "The space, which is new", body = SpaceBody),
        (status = 400, description = "`malformed_toml`"),
        (status = 409, description = "`full`: the limit of halls or desks is reached"),
        (status = 412, description = "`version_mismatch`: someone else changed it meanwhile"),
))]
pub(crate) async fn put_space(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    PathText(slug): PathText,
    Document(request): Document<SpaceDocument>,
) -> Result<Answer<SpaceBody>, Problem> {
    let plan = request.value.parse()?;
    if plan.details.slug.as_str() != slug {
        return Err(Problem::field(
            "/slug",
            "mismatch",
            "the slug of the document is not that of the path",
        ));
    }
    let (seen, is_new) = app.service.put_space(&admin, &request.write, plan).await?;
    let show = |space| SpaceBody::show(&space);
    Ok(if is_new {
        located(Answer::created(seen, show))
    } else {
        Answer::ok(seen, show)
    })
}

/// Create a space
///
/// Like `PUT`, but refused if the slug is taken. An exported file with another slug creates a copy of its space.
#[utoipa::path(post, path = "/api/v1/admin/spaces", tag = "admin", request_body(content((SpaceDocument = "application/json"), (String = "application/toml"))), responses(
    (status = 201, description = "The space", body = SpaceBody),
    (status = 400, description = "`malformed_toml`"),
    (status = 409, description = "`slug_taken`, `full`"),
))]
pub(crate) async fn create_space(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    Document(request): Document<SpaceDocument>,
) -> Result<Answer<SpaceBody>, Problem> {
    let plan = request.value.parse()?;
    let seen = app
        .service
        .create_space(&admin, &request.write, plan)
        .await?;
    Ok(located(Answer::created(seen, |space| {
        SpaceBody::show(&space)
    })))
}

fn located(answer: Answer<SpaceBody>) -> Answer<SpaceBody> {
    answer.at(|space| format!("/api/v1/spaces/{}", space.summary.id))
}
