//! The floor plan editor: its page, and the endpoints that load and save a hall.
//!
//! The drawing is done by scripts in the browser (`assets/floor.js`, `assets/editor.js`). They save
//! by one `PUT` of the hall with `If-Match`, under an idempotency key, and get errors in the
//! reader's language. The session is in a cookie that the browser sends by itself, so a save must
//! also carry the token of this browser's forms, in a header that no other site can make it send.
//!
//! Without scripts the desks are listed in a table, where each can be taken out of service and
//! back, or changed in a form (`editor/forms.rs`).

pub(super) mod forms;

use axum::{
    Json,
    extract::Path,
    http::{HeaderMap, StatusCode, header::SET_COOKIE},
    response::{IntoResponse, Response},
};
use maud::{Html, html};
use mesto_api::{
    extract::{IfMatch, LargeJson},
    problem::Problem,
    spaces::wire::{FloorDocument, HallBody, earliest_today},
};
use mesto_booking::model::Desk;
use mesto_booking::values::DeskId;
use mesto_service::shared::collation::sorted_by_name;
use mesto_service::use_cases::{Channel, Floor, WholeSpace};
use mesto_service::{Failure, Indexed};
use serde_json::json;

use super::{
    affected,
    context::AdminContext,
    done, editor_tools,
    layout::{Section, page},
};
use crate::{
    PageResult,
    branding::hall_image_url,
    shared::{
        calls::read, context::PageContext, csrf::check_script_request, errors,
        field_errors::wording, form::Form, layout::redirect, links::encoded, path::parse_id,
    },
    spaces::traits,
};

/// The messages that the editor's scripts show; they fill in the words in brackets.
const SCRIPT_MESSAGES: [&str; 37] = [
    "ed-desk",
    "ed-off",
    "ed-wall",
    "ed-word",
    "ed-selected",
    "ed-selected-none",
    "ed-moved",
    "ed-turned",
    "ed-placed",
    "ed-removed",
    "ed-switched-off",
    "ed-undone",
    "ed-redone",
    "ed-nothing-to-undo",
    "ed-nothing-to-redo",
    "ed-pointer",
    "ed-wall-begun",
    "ed-tool-select",
    "ed-tool-desk",
    "ed-tool-wall",
    "ed-tool-word",
    "ed-saved",
    "ed-saving",
    "ed-unsaved",
    "ed-no-answer",
    "ed-signed-out",
    "ed-merged",
    "ed-clash",
    "ed-new-word",
    "ed-new-zone",
    "ed-no-zone",
    "ed-numbered",
    "ed-adjusted",
    "ed-image-sending",
    "ed-image-saved",
    "ed-image-removed",
    "ed-image-failed",
];

/// The amenities that the editor suggests for a desk, in addition to those already used in its
/// hall.
const FEATURES: [&str; 8] =
    ["monitor", "standing", "window", "lamp", "whiteboard", "quiet", "phone", "dock"];

/// The editor of a hall.
pub(crate) async fn show(
    admin_ctx: AdminContext,
    Path((space, hall)): Path<(String, String)>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let found = read(|consistency| service.floor(admin, consistency, &space, &hall)).await?;
    let whole = read(|consistency| service.exported_space(admin, consistency, &space)).await?;
    let archived = read(|consistency| service.archived_parts(admin, consistency, &space)).await?;

    let floor = &found.indexed.value;
    let mut body = json!(HallBody::show(floor));
    let archived_desks =
        archived.indexed.value.desks.into_iter().filter(|desk| desk.hall == floor.hall.id);
    body["archived_labels"] = archived_desks.map(|desk| desk.label.to_string()).collect();

    let name = floor.hall.name.to_string();
    let path = hall_path(&space, &floor.hall.id.to_string());
    let main = html! {
        (head(ctx, &whole.indexed.value, Some(&name)))
        @if floor.hall.is_archived() { (super::removal::banner(ctx, &path, &name)) } @else {
            (editor(ctx, &space, Some(floor), &body))
            (table(ctx, &space, floor))
            p.actions {
                noscript { a.button href={ (path) "/image" } { (ctx.locale.t("hall-image")) } }
                a.button href={ (path) "/remove" } { (ctx.locale.t("remove-hall")) }
            }
        }
    };

    Ok(page(ctx, Section::Places, name, &main)
        .scripts(if floor.hall.is_archived() { &[] } else { &["editor.js"] })
        .as_of(&found)
        .show(ctx))
}

/// The editor of a new hall, which starts as four walls.
pub(crate) async fn blank(admin_ctx: AdminContext, Path(space): Path<String>) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let whole = read(|consistency| service.exported_space(admin, consistency, &space)).await?;

    let locale = &ctx.locale;
    let hall_count = whole.indexed.value.halls.len();
    let name = locale.t_with("hall-new-name", &[("number", (hall_count + 1).to_string().into())]);
    let empty = json!({
        "id": null, "name": name, "version": 0, "zones": [], "desks": [],
        "plan": {
            "width": 1200, "height": 800, "labels": [],
            "walls": [
                {"x1": 0, "y1": 0, "x2": 1200, "y2": 0},
                {"x1": 1200, "y1": 0, "x2": 1200, "y2": 800},
                {"x1": 1200, "y1": 800, "x2": 0, "y2": 800},
                {"x1": 0, "y1": 800, "x2": 0, "y2": 0},
            ],
        },
    });

    let title = locale.t("hall-new");
    let main = html! {
        (head(ctx, &whole.indexed.value, None))
        (editor(ctx, &space, None, &empty))
    };

    Ok(page(ctx, Section::Places, title, &main).scripts(&["editor.js"]).as_of(&whole).show(ctx))
}

/// Returns the current hall, for an editor that hit a concurrent change.
pub(crate) async fn floor(
    admin_ctx: AdminContext,
    Path((space, hall)): Path<(String, String)>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let found =
        service.floor(admin, mesto_service::Consistency::Linearizable, &space, &hall).await?;
    let floor = &found.value;
    Ok(Json(HallBody::show(floor)).into_response())
}

/// Saves a hall.
pub(crate) async fn save(
    admin_ctx: AdminContext,
    Path((space, hall)): Path<(String, String)>,
    headers: HeaderMap,
    LargeJson(request): LargeJson<FloorDocument>,
) -> Response {
    put(&admin_ctx, (&space, Some(&hall)), &headers, &request).await
}

/// Makes a hall.
pub(crate) async fn create(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
    headers: HeaderMap,
    LargeJson(request): LargeJson<FloorDocument>,
) -> Response {
    put(&admin_ctx, (&space, None), &headers, &request).await
}

/// Saves a hall, or creates one if `place` names none, and answers the script in JSON.
async fn put(
    admin_ctx: &AdminContext,
    place: (&str, Option<&str>),
    headers: &HeaderMap,
    request: &mesto_api::extract::Json<FloorDocument>,
) -> Response {
    let ctx = &admin_ctx.ctx;
    let saved = async {
        check_script_request(ctx, headers)?;
        let expected = IfMatch::of(headers).version()?;
        let draft = request.value.parse(earliest_today(ctx.service()))?;

        let service = ctx.service();
        let channel = Channel::Form {
            is_confirmed: headers.contains_key("mesto-confirmed"),
            decimal_mark: ctx.locale.decimal_mark(),
        };
        let admin = &admin_ctx.admin;
        Ok::<_, Problem>(
            service.put_floor(admin, &request.write, channel, place, draft, expected).await,
        )
    };

    match saved.await {
        Ok(Ok(Indexed { value: floor, .. })) => {
            let body = HallBody::show(&floor);
            let mut response = Json(body).into_response();

            // The script goes on to a new hall's own page, which then says that it is saved.
            if let (space, None) = place {
                let page = hall_path(space, &floor.hall.id.to_string());
                let redirect = done(ctx, "saved").at(ctx, &page, "");
                for cookie in redirect.headers().get_all(SET_COOKIE) {
                    response.headers_mut().append(SET_COOKIE, cookie.clone());
                }
            }
            response
        }
        Ok(Err(Failure::Affects(bookings))) => {
            let body = json!({
                "title": affected::title(ctx, &bookings), "why": affected::explanation(ctx, &bookings),
                "affected": affected::lines(ctx, &bookings),
            });
            (StatusCode::CONFLICT, Json(body)).into_response()
        }
        Ok(Err(failure)) => problem_json(ctx, &failure.into()),
        Err(problem) => problem_json(ctx, &problem),
    }
}

/// A problem in the reader's language, for a script to show.
pub(super) fn problem_json(ctx: &PageContext, problem: &Problem) -> Response {
    let locale = &ctx.locale;
    let field_errors = problem
        .errors()
        .iter()
        .map(|error| json!({"pointer": error.pointer, "said": wording(locale, error)}));

    let body = json!({
        "code": problem.code().as_str(), "title": errors::title(locale, problem),
        "why": errors::explanation(locale, problem), "retry": problem.code().retryable(),
        "errors": field_errors.collect::<Vec<_>>(),
    });

    let mut response = (problem.code().status(), Json(body)).into_response();
    // For the request's log line.
    response.extensions_mut().insert(problem.code());
    response
}

/// Takes a desk out of service, or back.
pub(crate) async fn switch(
    admin_ctx: AdminContext,
    Path((space, hall, desk)): Path<(String, String, String)>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let desk: DeskId = parse_id(&desk)?;
    let active = form.text("active") == "yes";

    let to = format!("{}#desks", hall_path(&space, &hall));
    let call = || ctx.service().switch_desk(admin, form.write(), form.channel(), desk, active);
    form.submit(ctx, call).await?;
    Ok(redirect(&to, Vec::new()))
}

pub(super) fn hall_path(space: &str, hall: &str) -> String {
    format!("/admin/spaces/{}/halls/{}", encoded(space), encoded(hall))
}

/// Renders the navigation: the space and its halls.
fn head(ctx: &PageContext, whole: &WholeSpace, here: Option<&str>) -> Html {
    let locale = &ctx.locale;
    let slug = &whole.space.details.slug;
    html! {
        div.page-head {
            h1 {
                (here.map_or_else(|| locale.t("hall-new"), str::to_owned))
                " "
                small {
                    a href={ "/admin/spaces/" (slug) "/places?tab=floors" } {
                        (whole.space.details.name)
                    }
                }
            }
            nav.tabs aria-label=(locale.t("halls")) {
                @for (hall, _) in sorted_by_name(&whole.halls, |(hall, _)| hall.name.as_str()) {
                    a href={ "/admin/spaces/" (slug) "/halls/" (hall.id) }
                        aria-current=[(Some(hall.name.as_str()) == here).then_some("page")]
                    {
                        (hall.name)
                    }
                }
                a href={ "/admin/spaces/" (slug) "/new-hall" }
                    aria-current=[here.is_none().then_some("page")]
                {
                    "+ " (locale.t("hall-new"))
                }
            }
        }
    }
}

/// Renders the editor: the tools, the canvas and the properties of the selection.
fn editor(ctx: &PageContext, space: &str, floor: Option<&Floor>, body: &serde_json::Value) -> Html {
    let locale = &ctx.locale;
    let save_path = match floor {
        Some(floor) => format!("{}/floor.json", hall_path(space, &floor.hall.id.to_string())),
        None => format!("/admin/spaces/{}/floor.json", encoded(space)),
    };

    let messages: serde_json::Map<_, _> = SCRIPT_MESSAGES
        .iter()
        .map(|id| (id.trim_start_matches("ed-").to_owned(), locale.t(id).into()))
        .collect();

    html! {
        noscript { p.banner { (locale.t("editor-noscript")) } }
        section.editor #editor hidden data-floor=(body.to_string()) data-save=(save_path)
            data-form=(ctx.csrf_token())
            data-image=[floor.and_then(|floor| hall_image_url(&floor.hall))]
            data-halls={ "/admin/spaces/" (encoded(space)) "/halls/" }
            data-say=(serde_json::Value::Object(messages).to_string())
        {
            (editor_tools::bar(ctx))
            (editor_tools::clash(locale))
            div.drawing {
                (editor_tools::sheet(locale))
                (editor_tools::inspector(ctx, floor, &FEATURES))
            }
            p #editor-say .vh role="status" aria-live="polite" {}
            (editor_tools::help(locale))
        }
    }
}

/// Renders the desks as a table, which gives the plan's content without graphics or scripts.
fn table(ctx: &PageContext, space: &str, floor: &Floor) -> Html {
    let locale = &ctx.locale;
    html! {
        details.card #desks open[floor.desks.len() <= 12] {
            summary { (locale.t_with("editor-table", &[("count", floor.desks.len().into())])) }
            div.scroll tabindex="0" role="region" aria-label=(locale.t("editor-table-label")) {
                table.list {
                    thead {
                        tr {
                            th scope="col" { (locale.t("editor-label")) }
                            th scope="col" { (locale.t("zone")) }
                            th scope="col" { (locale.t("editor-at")) }
                            th scope="col" { (locale.t("with-features")) }
                            th scope="col" { (locale.t("state")) }
                            th scope="col" colspan="2" { (locale.t("action")) }
                        }
                    }
                    tbody {
                        @for desk in sorted_by_name(&floor.desks, |desk| desk.label.as_str()) {
                            (row(ctx, space, floor, desk))
                        }
                    }
                }
            }

            (forms::below_table(ctx, space, floor))
        }
    }
}

fn row(ctx: &PageContext, space: &str, floor: &Floor, desk: &Desk) -> Html {
    let locale = &ctx.locale;
    let path = format!("{}/desks/{}", hall_path(space, &floor.hall.id.to_string()), desk.id);
    let zone = floor.hall.zones.iter().find(|zone| Some(zone.id) == desk.zone);
    let switch = locale.t(if desk.active { "desk-switch-off" } else { "desk-switch-on" });

    html! {
        tr {
            th scope="row" {
                a href=(super::places::path(space, desk.id)) title=(locale.t("editor-desk-edit")) {
                    (desk.label)
                }
            }
            td { @if let Some(zone) = zone { (zone.name) } }
            td {
                (desk.at.x) ", " (desk.at.y)
                @if desk.rotation_degrees > 0 { ", " (desk.rotation_degrees) "°" }
            }
            td { (traits(ctx, desk).join(", ")) }
            td { (locale.t(if desk.active { "desk-on" } else { "desk-off" })) }

            td {
                form method="post" action=(path) data-send {
                    (ctx.hidden_fields())
                    input type="hidden" name="active"
                        value=(if desk.active { "no" } else { "yes" });
                    button.small aria-label={ (switch) " " (desk.label) } { (switch) }
                }
            }
            td {
                a.button.small href={ (path) "/remove" }
                    aria-label={ (locale.t("remove-desk")) " " (desk.label) }
                {
                    (locale.t("remove-desk"))
                }
            }
        }
    }
}
