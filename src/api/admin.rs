//! What administrators do. The operator's token opens all of it too.

use std::sync::Arc;

use axum::{extract::State, http::HeaderMap};
use mesto_service::accounts::user_list::UserChange;

use crate::{
    App,
    accounts::wire::account::{RoleChange, UserBody},
    bookings::wire::booking::{ImportBody, ImportRequest},
    extract::{Administrator, Document, Json, LargeJson, PathText, if_match},
    problem::Problem,
    response::Answer,
    spaces::wire::{SpaceBody, SpaceDocument},
};

/// Put a space
///
/// Makes a space or changes one, with all its halls, zones and desks, recognised by slug, name and label. Putting the
/// same document again changes nothing; one that was interrupted is finished by putting it again. An exported file is such a
/// document; in TOML it is sent as `application/toml`.
#[utoipa::path(put, path = "/api/v1/admin/spaces/{slug}", tag = "admin", request_body(content((SpaceDocument = "application/json"), (String = "application/toml"))),
    params(("slug" = String, Path, description = "The slug of the document")),
    responses(
        (status = 200, description = "The space as it is now", body = SpaceBody),
        (status = 201, description = "The space, which is new", body = SpaceBody),
        (status = 400, description = "`malformed_toml`"),
        (status = 409, description = "`full`: there are as many halls or desks as there may be"),
        (status = 412, description = "`version_mismatch`: someone else changed it meanwhile"),
))]
pub(super) async fn put_space(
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

/// Make a space
///
/// As putting one, but refused where the slug is taken: an exported file with another slug makes a twin of its space.
#[utoipa::path(post, path = "/api/v1/admin/spaces", tag = "admin", request_body(content((SpaceDocument = "application/json"), (String = "application/toml"))), responses(
    (status = 201, description = "The space", body = SpaceBody),
    (status = 400, description = "`malformed_toml`"),
    (status = 409, description = "`slug_taken`, `full`"),
))]
pub(super) async fn create_space(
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

/// Give a user a role
///
/// `front_desk` comes with the space in whose name its holder may see and manage bookings and blocks.
#[utoipa::path(put, path = "/api/v1/admin/users/{user}/role", tag = "admin", operation_id = "set_user_role", request_body = RoleChange,
    params(
        ("user" = String, Path, description = "The user's id or e-mail address"),
        ("If-Match" = Option<String>, Header, description = "Only if the account still has this `ETag`", min_length = 1, pattern = r#"^(\*|(W/)?"[^"]*")$"#),
    ),
    responses((status = 200, description = "The user as it is now", body = UserBody)))]
pub(super) async fn set_role(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    PathText(user): PathText,
    headers: HeaderMap,
    request: Json<RoleChange>,
) -> Result<Answer<UserBody>, Problem> {
    let (role, write) = (request.value.parse()?, &request.write);
    let seen = match if_match(&headers)? {
        None => app.service.set_role(&admin, write, &user, &role).await?,
        expected_version => {
            let change = UserChange {
                role: Some(role),
                disabled: None,
                expected_version,
            };
            app.service
                .change_user(&admin, write, &user, change)
                .await?
        }
    };
    Ok(Answer::ok(seen, |user| UserBody::show(&user)).version(|user| user.version))
}

/// Bring in bookings
///
/// A page of bookings of one space, past ones too. The booking window and the limits of users do not apply, all other rules do.
/// Rows whose desk or user cannot be had then are left out, and the first 32 of them are named. But a row that is off the grid, outside
/// opening hours, on a closure, or for a user who is not there refuses the whole page, and nothing of it is brought in.
#[utoipa::path(post, path = "/api/v1/admin/bookings/import", tag = "admin", operation_id = "import_bookings", request_body = ImportRequest, responses(
    (status = 200, description = "What became of the rows", body = ImportBody),
    (status = 404, description = "`not_found`: there is no such space"),
    (status = 409, description = "`stale_schedule`: the schedule kept changing meanwhile"),
    (status = 422, description = "`invalid_fields` with the first row that refuses the page"),
))]
pub(super) async fn import(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    LargeJson(request): LargeJson<ImportRequest>,
) -> Result<Answer<ImportBody>, Problem> {
    let lines = request.value.parse()?;
    let seen = app
        .service
        .import(&admin, &request.write, &request.value.space, &lines)
        .await?;
    Ok(Answer::ok(seen, |imported| ImportBody::show(&imported)))
}

fn located(answer: Answer<SpaceBody>) -> Answer<SpaceBody> {
    answer.at(|space| format!("/api/v1/spaces/{}", space.summary.id))
}
