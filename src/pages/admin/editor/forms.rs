//! The floor plan editor without scripts: forms that add or change one desk, and set the slot
//! length of a zone.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

use std::collections::BTreeSet;

use axum::extract::Path;
use maud::{Markup, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::model::spaces::desk_kind::{MAX_CAPACITY, MIN_DESK_SIDE};
use mesto_booking::model::spaces::layout::{
    Desk, DeskKind, FloorDesk, FloorDraft, HallDraft, MAX_FEATURES, MAX_PLAN_SIDE, Point, Size,
    ZoneDraft, ZoneRules,
};
use mesto_booking::values::format::Added;
use mesto_booking::values::text::Amenity;
use mesto_service::shared::text;
use mesto_service::use_cases::spaces::floors::Floor;
use mesto_service::{Failure, FieldError};

use super::hall_path;
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        done,
        editor_tools::{kind_options, slot_options},
        form_problem,
        inputs::number,
        layout::{Section, page},
    },
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        draft::Draft,
        field::Field,
        form::Form,
    },
};

/// Takes the place of the id in the path of a desk that is to be added.
const NEW: &str = "new";

/// The form of a desk.
pub(crate) async fn show_desk(
    admin_ctx: AdminContext,
    Path(place): Path<(String, String, String)>,
) -> PageResult {
    desk_page(&admin_ctx, &place, None).await
}

/// Adds or changes a desk.
pub(crate) async fn save_desk(
    admin_ctx: AdminContext,
    Path(place): Path<(String, String, String)>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let (space, hall, desk) = &place;
    let service = ctx.service();
    let found = read(|consistency| service.floor(admin, consistency, space, hall)).await?;
    let floor = &found.indexed.value;

    let saved = match parse_desk(&form, floor, find(floor, desk)?) {
        Ok(desk) => {
            let draft = draft_of(floor, vec![desk]);
            let write = form.write();
            let version = form.text("version").parse().ok();
            let at = (space.as_str(), Some(hall.as_str()));
            let call =
                || service.put_floor(admin, &write, form.channel(), at, draft.clone(), version);
            with_retries(call).await
        }
        Err(failure) => Err(failure),
    };

    match saved {
        Ok(_) => Ok(done(ctx, "saved").at(ctx, &hall_path(space, hall), "")),
        Err(failure) => {
            let problem = form_problem(failure, ctx, &form)?;
            desk_page(&admin_ctx, &place, Some((&form, &problem))).await
        }
    }
}

/// The link that adds a desk and, for browsers without scripts, a form for each zone.
pub(super) fn below_table(ctx: &PageContext, space: &str, floor: &Floor) -> Markup {
    let locale = &ctx.locale;
    let path = hall_path(space, &floor.hall.id.to_string());
    html! {
        p { a href={ (path) "/desks/" (NEW) "/edit" } { (locale.t("editor-desk-new")) } }
        noscript {
            @for zone in &floor.hall.zones {
                @let own = floor.zone_rules.get(&zone.id).and_then(ZoneRules::own_slot_minutes);
                @let label = format!("{}: {}", zone.name, locale.t("editor-zone-slot"));
                form.filter method="post" action={ (path) "/zones/" (zone.id) } {
                    (ctx.hidden_fields())
                    (Field::select("slot_minutes", label, slot_options(locale, own), &text_of(own))
                        .show(ctx, None))
                    button { (locale.t("save")) }
                }
            }
        }
    }
}

/// The text of an optional value, blank if there is none.
fn text_of(value: Option<impl ToString>) -> String {
    value.map(|value| value.to_string()).unwrap_or_default()
}

/// The desk that a path names; `None` for a new one.
fn find<'a>(floor: &'a Floor, name: &str) -> Result<Option<&'a Desk>, Failure> {
    let desk = floor.desks.iter().find(|desk| desk.id.to_string() == name);
    if desk.is_none() && name != NEW {
        return Err(Failure::NotFound("desk"));
    }
    Ok(desk)
}

/// The hall as it is, with these desks to save.
pub(in crate::admin) fn draft_of(floor: &Floor, desks: Vec<FloorDesk>) -> FloorDraft {
    let zones = floor.hall.zones.iter().map(|zone| ZoneDraft {
        id: Some(zone.id),
        name: zone.name.clone(),
        kind: zone.kind.clone(),
        rules: floor.zone_rules.get(&zone.id).cloned().unwrap_or_default(),
    });
    let hall = HallDraft {
        name: floor.hall.name.clone(),
        plan: floor.hall.plan.clone(),
        zones: zones.collect(),
    };
    FloorDraft { hall, desks }
}

/// Parses the form of a desk, with all its errors at once. `old` is the desk that it changes.
fn parse_desk(form: &Form, floor: &Floor, old: Option<&Desk>) -> Result<FloorDesk, Failure> {
    let plan = &floor.hall.plan;
    let mut wrong = Vec::new();

    let label =
        text::parse_name(&form.text("label")).map_err(|error| wrong.push(error.at("/label"))).ok();
    let malformed = |error| FieldError::new("/kind", "not_an_option", format!("{error}"));
    let kind =
        form.text("kind").parse::<DeskKind>().map_err(|error| wrong.push(malformed(error))).ok();
    let capacity = number(form, "capacity", 1..=MAX_CAPACITY, &mut wrong);
    let rotation = number(form, "rotation", 0..=359, &mut wrong);

    // An invalid number reads as 0. It is never saved, because its error refuses the form.
    let mut required = |name: &str, range| {
        text::parse_number::<u16>(&form.text(name), range)
            .map_err(|error| wrong.push(error.at(&format!("/{name}"))))
            .unwrap_or_default()
    };
    let at = Point { x: required("x", 0..=plan.width), y: required("y", 0..=plan.height) };
    let has_size = form.optional("width").or(form.optional("height")).is_some();
    let size = has_size.then(|| Size {
        width: required("width", MIN_DESK_SIDE..=MAX_PLAN_SIDE),
        height: required("height", MIN_DESK_SIDE..=MAX_PLAN_SIDE),
    });

    let features = parse_features(form, &mut wrong);
    let zone = parse_zone(form, floor, &mut wrong);
    let label = match label {
        Some(label) if wrong.is_empty() => label,
        _ => return Err(Failure::Fields(wrong)),
    };

    let mut desk = FloorDesk {
        id: old.map(|desk| desk.id),
        zone,
        rotation_degrees: rotation.unwrap_or(0),
        features,
        active: old.is_none_or(|desk| desk.active),
        ..FloorDesk::new(label, at)
    };
    desk.spec.kind = Added(kind);
    desk.spec.capacity = Added(Some(capacity));
    desk.spec.size = Added(Some(size));
    Ok(desk)
}

/// Parses the amenities, which commas or semicolons separate.
fn parse_features(form: &Form, wrong: &mut Vec<FieldError>) -> BTreeSet<Amenity> {
    let mut features = BTreeSet::new();
    let typed = form.text("features");
    for name in typed.split([',', ';']).filter(|name| !name.trim().is_empty()) {
        match text::parse_amenity(name) {
            Ok(amenity) => {
                features.insert(amenity);
            }
            Err(error) => wrong.push(error.at("/features")),
        }
    }

    if features.len() > MAX_FEATURES {
        let why = format!("a desk has at most {MAX_FEATURES} amenities");
        wrong.push(FieldError::new("/features", "too_many", why));
    }
    features
}

/// Returns the position of the chosen zone among the hall's zones, if one is chosen.
fn parse_zone(form: &Form, floor: &Floor, wrong: &mut Vec<FieldError>) -> Option<u8> {
    let id = form.optional("zone")?;
    let found = floor.hall.zones.iter().zip(0..).find(|(zone, _)| zone.id.to_string() == id);
    if found.is_none() {
        let why = "the hall has no such zone";
        wrong.push(FieldError::new("/zone", "not_an_option", why));
    }
    found.map(|(_, position)| position)
}

async fn desk_page(
    admin_ctx: &AdminContext,
    (space, hall, name): &(String, String, String),
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let locale = &ctx.locale;
    let service = ctx.service();
    let found = read(|consistency| service.floor(admin, consistency, space, hall)).await?;
    let floor = &found.indexed.value;
    let desk = find(floor, name)?;

    let title = desk.map_or_else(|| locale.t("editor-desk-new"), |desk| desk.label.to_string());
    let problem = sent.map(|(_, problem)| problem);
    let path = hall_path(space, hall);
    let main = html! {
        div.page-head { h1 { (title) " " small { a href=(path) { (floor.hall.name) } } } }
        form.card.stack method="post" action={ (path) "/desks/" (name) "/edit" } data-send {
            (ctx.hidden_fields())
            (alert(ctx, problem))
            (desk_fields(ctx, floor, desk, sent))
            button.main { (locale.t("save")) }
        }
    };

    let status = problem.map(|problem| problem.code().status());
    Ok(page(ctx, Section::Places, title, &main)
        .at_index(found.indexed.index, found.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

/// Renders the fields of a desk. A new desk starts in the middle of the plan.
fn desk_fields(
    ctx: &PageContext,
    floor: &Floor,
    desk: Option<&Desk>,
    sent: Option<(&Form, &Problem)>,
) -> Markup {
    let locale = &ctx.locale;
    let draft = Draft::new(ctx, sent);
    let text = |name, label| Field::text(name, locale.t(label));
    let coordinate = |name| Field::text(name, name).required(true);
    let label_field = text("label", "editor-label").required(true).refused_as(Code::LabelTaken);
    let width_field = text("width", "editor-width").hint(locale.t("editor-size-usual"));
    let features_field = text("features", "with-features").hint(locale.t("editor-amenities-hint"));

    let plan = &floor.hall.plan;
    let middle = (plan.width / 2, plan.height / 2);
    let (x, y) = desk.map_or(middle, |desk| (desk.at.x, desk.at.y));
    let size = desk.and_then(|desk| desk.size.get());
    let label = text_of(desk.map(|desk| &desk.label));
    let kind = desk.map(Desk::kind).unwrap_or_default();
    let zone = text_of(desk.and_then(|desk| desk.zone));
    let rotation = text_of(desk.map(|desk| desk.rotation_degrees));
    let width = text_of(size.map(|size| size.width));
    let height = text_of(size.map(|size| size.height));
    let capacity = text_of(desk.and_then(|desk| desk.capacity.get()));
    let features: Vec<String> =
        desk.iter().flat_map(|desk| &desk.features).map(ToString::to_string).collect();

    let zones = floor.hall.zones.iter().map(|zone| (zone.id.to_string(), zone.name.to_string()));
    let zones = std::iter::once((String::new(), locale.t("ed-no-zone"))).chain(zones);

    html! {
        (draft.version("version", floor.hall.version))
        div.columns {
            (draft.field(label_field, &label))
            (draft.choice("kind", &locale.t("desk-kind"), kind_options(locale), kind.name()))
            (draft.choice("zone", &locale.t("zone"), zones, &zone))
        }
        div.columns {
            (draft.field(coordinate("x"), &x.to_string()))
            (draft.field(coordinate("y"), &y.to_string()))
            (draft.field(text("rotation", "editor-turn"), &rotation))
        }
        div.columns {
            (draft.field(width_field, &width))
            (draft.field(text("height", "editor-height"), &height))
            (draft.field(text("capacity", "editor-capacity"), &capacity))
        }
        (draft.field(features_field, &features.join(", ")))
    }
}
