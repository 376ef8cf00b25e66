//! The forms that add or change one desk without the drawing, and set the slot length of a zone.

use std::collections::{BTreeMap, BTreeSet};

use axum::extract::{Path, RawQuery};
use maud::{Html, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::model::{
    Desk, DeskKind, FloorDesk, FloorDraft, Hall, HallDraft, MAX_CAPACITY, MAX_FEATURES,
    MAX_PLAN_SIDE, MIN_DESK_SIDE, Point, Size, ZoneDraft, ZoneRules,
};
use mesto_booking::values::{Added, AddedChange, Amenity, Change};
use mesto_service::shared::text;
use mesto_service::use_cases::Floor;
use mesto_service::use_cases::imports::layout::free_position;
use mesto_service::{Failure, FieldError};

use super::hall_path;
use crate::admin::room_rules;
use crate::{
    PageError, PageResult,
    admin::{
        context::AdminContext,
        done,
        editor_tools::{kind_options, slot_options},
        inputs::number,
        layout::{Section, page},
        places::{self, place, view::Refused},
    },
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        draft::Draft,
        field::Field,
        form::Form,
        links::parameter,
        path::parse_id,
    },
};

/// Takes the place of the id in the path of a desk that is to be added.
const NEW: &str = "new";

/// The texts of a desk's fields, by their names.
type Values = BTreeMap<&'static str, String>;

/// The two groups of a desk's fields. Each is a fold on its page.
pub(in crate::admin) const DETAILS: &str = "details";
pub(in crate::admin) const POSITION: &str = "position";

/// The form of a new desk, of the `kind` in the query. A saved desk has a page of its own.
pub(crate) async fn show_desk(
    admin_ctx: AdminContext,
    Path((space, hall, desk)): Path<(String, String, String)>,
    RawQuery(query): RawQuery,
) -> PageResult {
    if desk != NEW {
        let id = parse_id(&desk)?;
        return Err(PageError::Redirect(places::path(&space, id)));
    }

    let kind = parameter(&query.unwrap_or_default(), "kind").and_then(|kind| kind.parse().ok());
    new_desk_page(&admin_ctx, (&space, &hall), kind.unwrap_or_default(), None).await
}

/// Adds or changes a desk.
pub(crate) async fn save_desk(
    admin_ctx: AdminContext,
    Path((space, hall, desk)): Path<(String, String, String)>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let found = read(|consistency| service.floor(admin, consistency, &space, &hall)).await?;
    let floor = &with_room_for(&form, found.indexed.value, &desk);
    let old = find(floor, &desk)?;

    let saved = match parse_desk(&completed(&form, old), floor, old) {
        Ok(desk) => {
            let draft = draft_of(floor, vec![desk]);
            let write = form.write();
            let version = form.text("version").parse().ok();
            let at = (space.as_str(), Some(hall.as_str()));
            let call =
                || service.put_floor(admin, write, form.channel(), at, draft.clone(), version);
            with_retries(call).await
        }
        Err(failure) => Err(failure),
    };

    let failure = match saved {
        Ok(saved) => {
            if old.is_none() {
                room_rules::shared::give_to_new_rooms(&admin_ctx, &form, floor).await?;
            }

            // A new room needs its price next. A new desk is shown on the plan, to be moved.
            let shown = old.or_else(|| new_room(floor, &saved.value));
            let next = shown
                .map_or_else(|| hall_path(&space, &hall), |desk| places::path(&space, desk.id));
            return Ok(done(ctx, "saved").at(ctx, &next, ""));
        }
        Err(failure) => failure,
    };

    let problem = form.problem(ctx, failure)?;
    if let Some(desk) = old {
        let fold = if form.has("label") { DETAILS } else { POSITION };
        let refused = Refused { fold, form: &form, problem: &problem };
        return place::render(&admin_ctx, &space, desk.id, Some(refused)).await;
    }

    let kind = form.text("kind").parse().unwrap_or_default();
    new_desk_page(&admin_ctx, (&space, &hall), kind, Some((&form, &problem))).await
}

/// The floor with a larger plan, if the form of a new place has a position that needs one. That was
/// offered for the kind with which the form was opened.
fn with_room_for(form: &Form, mut floor: Floor, desk: &str) -> Floor {
    if desk != NEW {
        return floor;
    }

    let typed = [form.text("x"), form.text("y")];
    for kind in DeskKind::ALL {
        let mut plan = floor.hall.plan.clone();
        let offered = free_position(&mut plan, &floor.desks, kind);
        if offered.is_some_and(|at| typed == [at.x.to_string(), at.y.to_string()]) {
            floor.hall.plan = plan;
            break;
        }
    }
    floor
}

fn new_room<'a>(before: &Floor, after: &'a Floor) -> Option<&'a Desk> {
    let mut rooms = after.desks.iter().filter(|desk| desk.kind() == DeskKind::Room);
    rooms.find(|room| before.desks.iter().all(|old| old.id != room.id))
}

/// A desk's fields as they are saved, without its amenities.
fn saved_values(desk: &Desk) -> Values {
    let size = desk.size.get();
    Values::from([
        ("label", desk.label.to_string()),
        ("kind", desk.kind().name().to_owned()),
        ("zone", text_of(desk.zone)),
        ("capacity", text_of(desk.capacity.get())),
        ("x", desk.at.x.to_string()),
        ("y", desk.at.y.to_string()),
        ("rotation", desk.rotation_degrees.to_string()),
        ("width", text_of(size.map(|size| size.width))),
        ("height", text_of(size.map(|size| size.height))),
    ])
}

/// A desk is saved whole, so the fields that a fold lacks are sent as they are saved.
fn completed(form: &Form, old: Option<&Desk>) -> Form {
    let mut complete = form.clone();
    for (name, value) in old.map_or_default(saved_values) {
        if !form.has(name) {
            complete.set(name, value);
        }
    }
    complete
}

/// The link that adds a desk and, for browsers without scripts, a form for each zone.
pub(super) fn below_table(ctx: &PageContext, space: &str, floor: &Floor) -> Html {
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
    value.map_or_default(|value| value.to_string())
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

    // An amenity from the API may have a comma, so saved ones do not go through the field's text.
    let features = match old {
        Some(old) if !form.has("features") => old.features.iter().cloned().collect(),
        _ => parse_features(form, &mut wrong),
    };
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
    desk.spec.capacity = AddedChange(Change::to(capacity));
    desk.spec.size = AddedChange(Change::to(size));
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

async fn new_desk_page(
    admin_ctx: &AdminContext,
    (space, hall): (&str, &str),
    kind: DeskKind,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let locale = &ctx.locale;
    let service = ctx.service();
    let found = read(|consistency| service.floor(admin, consistency, space, hall)).await?;
    let path = hall_path(space, hall);
    let hall = &found.indexed.value.hall;

    let draft = Draft::new(ctx, sent);
    let middle = Point { x: hall.plan.width / 2, y: hall.plan.height / 2 };
    let position =
        free_position(&mut hall.plan.clone(), &found.indexed.value.desks, kind).unwrap_or(middle);
    let values = Values::from([
        ("kind", kind.name().to_owned()),
        ("x", position.x.to_string()),
        ("y", position.y.to_string()),
    ]);
    let fields = DeskFields { ctx, draft, hall, values };

    let title = locale.t_of("places-add", kind, &[]);
    let main = html! {
        div.page-head { h1 { (title) " " small { a href=(path) { (hall.name) } } } }
        form.card.stack.space-part method="post" action={ (path) "/desks/" (NEW) "/edit" }
            data-send
        {
            (ctx.hidden_fields())
            (draft.version("version", hall.version))
            (alert(ctx, draft.problem()))
            (fields.details())
            (fields.position())
            button.main { (locale.t("save")) }
        }
    };

    Ok(page(ctx, Section::Places, title, &main).as_of(&found).status_of(draft.problem()).show(ctx))
}

/// The fields of a desk, in two groups.
pub(in crate::admin) struct DeskFields<'a> {
    ctx: &'a PageContext,
    draft: Draft<'a>,
    hall: &'a Hall,
    values: Values,
}

impl<'a> DeskFields<'a> {
    pub(in crate::admin) fn of_saved(
        ctx: &'a PageContext,
        draft: Draft<'a>,
        hall: &'a Hall,
        desk: &Desk,
    ) -> Self {
        let features: Vec<&str> = desk.features.iter().map(Amenity::as_str).collect();
        let mut values = saved_values(desk);
        values.insert("features", features.join(", "));
        Self { ctx, draft, hall, values }
    }

    fn value(&self, name: &str) -> &str {
        self.values.get(name).map_or("", String::as_str)
    }

    fn text(&self, name: &str, label: &str) -> Field {
        Field::text(name, self.ctx.locale.t(label))
    }

    fn show(&self, field: Field) -> Html {
        let value = self.value(field.name());
        self.draft.field(field, value)
    }

    /// The label, kind, zone, capacity and amenities.
    pub(in crate::admin) fn details(&self) -> Html {
        let locale = &self.ctx.locale;
        let label = self.text("label", "editor-label").required(true).refused_as(Code::LabelTaken);
        let features =
            self.text("features", "with-features").hint(locale.t("editor-amenities-hint"));

        let kinds = kind_options(locale);
        let zones = self.hall.zones.iter().map(|zone| (zone.id.to_string(), zone.name.to_string()));
        let zones = std::iter::once((String::new(), locale.t("ed-no-zone"))).chain(zones);

        html! {
            div.side-by-side {
                (self.show(label))
                (self.show(self.text("capacity", "editor-capacity")))
                (self.draft.choice("kind", &locale.t("desk-kind"), kinds, self.value("kind")))
                (self.draft.choice("zone", &locale.t("zone"), zones, self.value("zone")))
            }
            (self.show(features))
        }
    }

    /// The position and the size on the plan.
    pub(in crate::admin) fn position(&self) -> Html {
        let usual = self.ctx.locale.t("editor-size-usual");
        html! {
            div.side-by-side {
                (self.show(Field::text("x", "x").required(true)))
                (self.show(Field::text("y", "y").required(true)))
                (self.show(self.text("rotation", "editor-turn")))
                (self.show(self.text("width", "editor-width").hint(usual)))
                (self.show(self.text("height", "editor-height")))
            }
        }
    }
}
