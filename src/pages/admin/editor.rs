//! The editor of floor plans: the page around it, and what it loads and saves.
//!
//! The drawing is done by modules in the browser (`assets/floor.js`, `assets/editor.js`). They save by one `PUT` of the hall
//! with `If-Match`, under a key that makes it safe to send again, and are told in the reader's words what is wrong. The
//! session is in a cookie that the browser sends by itself, so a save must also carry the token of this browser's forms, in
//! a header that no other site can make it send.
//!
//! Without scripts the desks stand in a table, where each can be taken out of service and back.

use axum::{
    Json,
    extract::{Path, RawQuery},
    http::HeaderMap,
    response::{IntoResponse, Response},
};
use maud::{Markup, html};
use mesto_api::{
    extract::{LargeJson, if_match},
    problem::Problem,
    spaces::wire::{FloorDocument, HallBody},
};
use mesto_booking::ids::DeskId;
use mesto_service::{
    Failure,
    spaces::{floors::Floor, layout::WholeSpace},
};
use serde_json::json;

use super::{Manager, Section, done, editor_tools, page, pressed};
use crate::{
    Shown, read,
    shared::{
        errors,
        form::{Form, check_call},
        links::encoded,
        session::Guest,
    },
    spaces::feature_name,
};

/// What the modules say by themselves; a word in brackets is filled in by them.
const WORDS: [&str; 34] = [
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
    "ed-picture-in",
    "ed-picture-bad",
];

/// Features that a desk is offered, beside those that its hall has already.
const FEATURES: [&str; 8] = [
    "monitor",
    "standing",
    "window",
    "lamp",
    "whiteboard",
    "quiet",
    "phone",
    "dock",
];

/// The editor of a hall.
pub(crate) async fn show(
    manager: Manager,
    Path((space, hall)): Path<(String, String)>,
    RawQuery(query): RawQuery,
) -> Shown {
    let Manager { guest, admin, .. } = &manager;
    let service = guest.service();
    let found = read(|consistency| service.floor(admin, consistency, &space, &hall)).await?;
    let whole = read(|consistency| service.exported_space(admin, consistency, &space)).await?;
    let floor = &found.seen.value;
    let body = HallBody::show(&floor.hall, &floor.desks, &floor.zone_rules);
    let name = floor.hall.name.to_string();
    let main = html! {
        (done(guest, query.as_deref()))
        (head(guest, &whole.seen.value, Some(&name)))
        (editor(guest, &space, Some(floor), &json!(body)))
        (table(guest, &space, floor))
    };
    Ok(page(guest, Section::Spaces, name, &main)
        .scripts(&["editor.js"])
        .seen(found.seen.index, found.stale)
        .show(guest))
}

/// The editor of a hall that is to be.
pub(crate) async fn blank(manager: Manager, Path(space): Path<String>) -> Shown {
    let Manager { guest, admin, .. } = &manager;
    let service = guest.service();
    let whole = read(|consistency| service.exported_space(admin, consistency, &space)).await?;
    let reader = &guest.reader;
    let halls = whole.seen.value.halls.len();
    let name = reader.say_with(
        "hall-new-name",
        &[("number", (halls + 1).to_string().into())],
    );
    let empty = json!({
        "id": null, "name": name, "version": 0, "zones": [], "desks": [],
        "plan": {
            "width": 1200, "height": 800, "labels": [],
            "walls": [
                {"x1": 0, "y1": 0, "x2": 1200, "y2": 0}, {"x1": 1200, "y1": 0, "x2": 1200, "y2": 800},
                {"x1": 1200, "y1": 800, "x2": 0, "y2": 800}, {"x1": 0, "y1": 800, "x2": 0, "y2": 0},
            ],
        },
    });
    let title = reader.say("hall-new");
    let main = html! {
        (head(guest, &whole.seen.value, None))
        (editor(guest, &space, None, &empty))
    };
    Ok(page(guest, Section::Spaces, title, &main)
        .scripts(&["editor.js"])
        .seen(whole.seen.index, whole.stale)
        .show(guest))
}

/// The hall as it is now, for an editor that met somebody else's change.
pub(crate) async fn floor(manager: Manager, Path((space, hall)): Path<(String, String)>) -> Shown {
    let Manager { guest, admin, .. } = &manager;
    let service = guest.service();
    let found = service
        .floor(
            admin,
            mesto_service::Consistency::Linearizable,
            &space,
            &hall,
        )
        .await?;
    let floor = &found.value;
    Ok(Json(HallBody::show(&floor.hall, &floor.desks, &floor.zone_rules)).into_response())
}

/// Saves a hall.
pub(crate) async fn save(
    manager: Manager,
    Path((space, hall)): Path<(String, String)>,
    headers: HeaderMap,
    LargeJson(request): LargeJson<FloorDocument>,
) -> Response {
    put(&manager, (&space, Some(&hall)), &headers, &request).await
}

/// Makes a hall.
pub(crate) async fn create(
    manager: Manager,
    Path(space): Path<String>,
    headers: HeaderMap,
    LargeJson(request): LargeJson<FloorDocument>,
) -> Response {
    put(&manager, (&space, None), &headers, &request).await
}

async fn put(
    manager: &Manager,
    place: (&str, Option<&str>),
    headers: &HeaderMap,
    request: &mesto_api::extract::Json<FloorDocument>,
) -> Response {
    let guest = &manager.guest;
    let saved = async {
        check_call(guest, headers)?;
        let expected = if_match(headers)?;
        let draft = request.value.parse()?;
        let service = guest.service();
        let put = service.put_floor(&manager.admin, &request.write, place, draft, expected);
        Ok::<_, Problem>(put.await?.value)
    };
    match saved.await {
        Ok(floor) => {
            Json(HallBody::show(&floor.hall, &floor.desks, &floor.zone_rules)).into_response()
        }
        Err(problem) => told(guest, &problem),
    }
}

/// A problem in the reader's words, for a module to show.
fn told(guest: &Guest, problem: &Problem) -> Response {
    let reader = &guest.reader;
    let wrong = problem
        .errors()
        .iter()
        .map(|error| json!({"pointer": error.pointer, "said": errors::field(reader, error)}));
    let body = json!({
        "code": problem.code().as_str(), "title": errors::title(reader, problem),
        "why": errors::explained(reader, problem), "retry": problem.code().retryable(),
        "errors": wrong.collect::<Vec<_>>(),
    });
    let mut response = (problem.code().status(), Json(body)).into_response();
    // For the request's log line.
    response.extensions_mut().insert(problem.code());
    response
}

/// Takes a desk out of service, or back.
pub(crate) async fn switch(
    manager: Manager,
    Path((space, hall, desk)): Path<(String, String, String)>,
    form: Form,
) -> Shown {
    let Manager { guest, admin, .. } = &manager;
    let desk: DeskId = desk.parse().map_err(|_| Failure::NotFound("desk"))?;
    let active = form.text("active") == "yes";
    let keyed = form.write();
    let to = format!("{}#desks", hall_path(&space, &hall));
    let ask = || {
        let service = guest.service();
        service.switch_desk(admin, &keyed, desk, active)
    };
    pressed(guest, &form, to, ask).await
}

fn hall_path(space: &str, hall: &str) -> String {
    format!("/admin/spaces/{}/halls/{}", encoded(space), encoded(hall))
}

/// Where one is: the space, its halls.
fn head(guest: &Guest, whole: &WholeSpace, here: Option<&str>) -> Markup {
    let reader = &guest.reader;
    let slug = &whole.space.details.slug;
    html! {
        div.page-head {
            h1 { (here.map_or_else(|| reader.say("hall-new"), str::to_owned))
                " " small { a href={ "/admin/spaces/" (slug) } { (whole.space.details.name) } } }
            nav.tabs aria-label=(reader.say("halls")) {
                @for (hall, _) in &whole.halls {
                    a href={ "/admin/spaces/" (slug) "/halls/" (hall.id) } aria-current=[(Some(hall.name.as_str()) == here).then_some("page")] { (hall.name) }
                }
                a href={ "/admin/spaces/" (slug) "/new-hall" } aria-current=[here.is_none().then_some("page")] { "+ " (reader.say("hall-new")) }
            }
        }
    }
}

/// The editor itself: tools, the sheet, and what there is to say of what is selected.
fn editor(guest: &Guest, space: &str, floor: Option<&Floor>, body: &serde_json::Value) -> Markup {
    let reader = &guest.reader;
    let save = match floor {
        Some(floor) => format!(
            "{}/floor.json",
            hall_path(space, &floor.hall.id.to_string())
        ),
        None => format!("/admin/spaces/{}/floor.json", encoded(space)),
    };
    let words: serde_json::Map<_, _> = WORDS
        .iter()
        .map(|id| {
            (
                id.trim_start_matches("ed-").to_owned(),
                reader.say(id).into(),
            )
        })
        .collect();
    html! {
        noscript { p.banner { (reader.say("editor-noscript")) } }
        section.editor #editor hidden data-floor=(body.to_string()) data-save=(save) data-form=(guest.form_token())
            data-halls={ "/admin/spaces/" (encoded(space)) "/halls/" }
            data-say=(serde_json::Value::Object(words).to_string()) {
            (editor_tools::bar(reader))
            (editor_tools::clash(reader))
            div.drawing {
                (editor_tools::sheet(reader))
                (editor_tools::inspector(guest, floor, &FEATURES))
            }
            p #editor-say .vh role="status" aria-live="polite" {}
            (editor_tools::help(reader))
        }
    }
}

/// The desks as a table: what the plan says, without seeing it, and without scripts.
fn table(guest: &Guest, space: &str, floor: &Floor) -> Markup {
    let reader = &guest.reader;
    let hall = floor.hall.id.to_string();
    let zone_of = |desk: &mesto_booking::spaces::layout::Desk| {
        let mut zones = floor.hall.zones.iter();
        let zone = zones.find(|zone| Some(zone.id) == desk.zone);
        zone.map(|zone| zone.name.to_string()).unwrap_or_default()
    };
    html! {
        details.card #desks open[floor.desks.len() <= 12] {
            summary { (reader.say_with("editor-table", &[("count", floor.desks.len().into())])) }
            div.scroll tabindex="0" role="region" aria-label=(reader.say("editor-table-label")) {
                table.list {
                    thead { tr {
                        th scope="col" { (reader.say("desk")) } th scope="col" { (reader.say("zone")) }
                        th scope="col" { (reader.say("editor-at")) } th scope="col" { (reader.say("with-features")) }
                        th scope="col" { (reader.say("state")) } th scope="col" { (reader.say("action")) }
                    } }
                    tbody { @for desk in &floor.desks { tr {
                        th scope="row" { (desk.label) } td { (zone_of(desk)) }
                        td { (desk.at.x) ", " (desk.at.y) @if desk.rotation_degrees > 0 { ", " (desk.rotation_degrees) "°" } }
                        td { (desk.features.iter().map(|feature| feature_name(guest, feature)).collect::<Vec<_>>().join(", ")) }
                        td { (reader.say(if desk.active { "desk-on" } else { "desk-off" })) }
                        td { form method="post" action={ (hall_path(space, &hall)) "/desks/" (desk.id) } data-send {
                            (guest.hidden())
                            input type="hidden" name="active" value=(if desk.active { "no" } else { "yes" });
                            button.small aria-label={ (reader.say(if desk.active { "desk-switch-off" } else { "desk-switch-on" })) " " (desk.label) } {
                                (reader.say(if desk.active { "desk-switch-off" } else { "desk-switch-on" })) }
                        } }
                    } } }
                }
            }
        }
    }
}
