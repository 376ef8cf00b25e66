//! The folds that only a room has: approval, public requests, description, charging and display.
//!
//! Each field has a hidden copy of its saved value, named `was_…`. Only a field that differs from
//! its copy is saved, so a form leaves alone what it lacks.

use std::sync::Arc;

use maud::{Html, html};
use mesto_api::wire::Fields;
use mesto_booking::model::{Desk, MAX_CHARGE_PERCENT, RoomChange};
use mesto_booking::values::{Added, Change, DeskId, gate};
use mesto_service::shared::IMAGE_FILE_BYTES;
use mesto_service::use_cases::{Reviewed, ShownDevice, ShownRoom};
use mesto_service::{Consistency, Failure, Service};

use super::{
    place,
    view::{PlaceView, Refused},
};
use crate::{
    PageError, PageResult,
    admin::{
        branding::image_field,
        context::AdminContext,
        inputs::{number, require_valid},
        layout::Section,
        memberships::dates,
        review::{self, Heading},
        room_rules,
        spaces::earlier_form,
    },
    meetings::public,
    shared::{
        alert::alert, calls::with_retries, field::Field, flash::Flash, form::Form, locale::Locale,
        path::PathId, upload::Upload,
    },
};

const CHARGE_PERCENT: &str = "charge_percent";
/// Only an earlier release's form has this field.
const CODE: &str = "code";

// Each of these names a fold, and its main field.
const APPROVAL: &str = "approval";
const PUBLIC_REQUESTS: &str = "public_requests";
const DESCRIPTION: &str = "description";
const FOLDS: [&str; 4] = [DESCRIPTION, CHARGE_PERCENT, APPROVAL, PUBLIC_REQUESTS];

/// The field in which a form names its fold.
const FOLD: &str = "fold";
/// The most letters of a description that its closed fold shows.
const MAX_EXCERPT_CHARS: usize = 70;

fn fold_of(form: &Form) -> &'static str {
    FOLDS.into_iter().find(|fold| *fold == form.text(FOLD)).unwrap_or(DESCRIPTION)
}

fn form(view: &PlaceView<'_>, fold: &str, fields: &Html) -> Html {
    let has_photo = fold == DESCRIPTION;
    html! {
        form.stack method="post" action=(super::action(view.place.id))
            enctype=[has_photo.then_some("multipart/form-data")] data-send
        {
            (view.ctx.hidden_fields())
            input type="hidden" name=(FOLD) value=(fold);
            (alert(view.ctx, view.sent(fold).map(|(_, problem)| problem)))
            (fields)
            (view.buttons(&html! {}))
        }
    }
}

fn text_field(view: &PlaceView<'_>, fold: &str, field: Field, saved: &str) -> Html {
    let name = field.name().to_owned();
    let sent = view.sent(fold);
    let value = sent.map_or_else(|| saved.to_owned(), |(form, _)| form.text(&name));

    html! {
        (field.value(value).show(view.ctx, sent.map(|(_, problem)| problem)))
        input type="hidden" name={ "was_" (name) } value=(saved);
    }
}

fn switch_form(view: &PlaceView<'_>, name: &str, label: &str, is_on: bool) -> Html {
    let is_ticked = view.sent(name).map_or(is_on, |(form, _)| form.has(name));
    let fields = html! {
        (Field::checkbox(name, view.ctx.locale.t(label), is_ticked).show(view.ctx, None))
        @if is_on { input type="hidden" name={ "was_" (name) } value="yes"; }
    };
    form(view, name, &fields)
}

/// The folds of the two rules that are on or off.
pub(super) fn switches(view: &PlaceView<'_>, room: &ShownRoom) -> Html {
    if !view.ctx.service().is_enabled(gate::HAS_ROOM_DETAILS) {
        return html! {};
    }

    let locale = &view.ctx.locale;
    let rules = room.space.details.rules;
    let own = room.desk.room().cloned().unwrap_or_default();

    let approval = room_rules::approval_sentence(locale, room);
    let approval = room_rules::marked(locale, &approval, own.approval.is_some());
    let approval_form = switch_form(view, APPROVAL, "rule-approval", rules.approval.is_some());

    let is_public = rules.public_requests.is_some();
    let public = room_rules::public_sentence(locale, room);
    let public = room_rules::marked(locale, &public, own.public_requests.is_some());
    let public_form = switch_form(view, PUBLIC_REQUESTS, "room-public-requests", is_public);

    html! {
        (view.fold(APPROVAL, "rules-approval", &approval, &approval_form))
        (view.fold(PUBLIC_REQUESTS, "rules-public", &public, &public_form))
        (public_link(view, room))
    }
}

/// The link for the public, or why nobody can use it.
fn public_link(view: &PlaceView<'_>, room: &ShownRoom) -> Html {
    let ctx = view.ctx;
    let locale = &ctx.locale;
    let link = Field::text("public_link", locale.t("room-public-link"))
        .value(format!("{}{}", ctx.origin(), public::link(&room.space, room.desk.id)))
        .attribute("id", "public-link")
        .flag("readonly", true);

    html! {
        @if room.is_open_to_requests {
            div.fold-content {
                (link.show(ctx, None))
                @if !public::can_confirm(ctx) {
                    p.alert {
                        (locale.t("room-public-no-mail")) " "
                        a href="/admin/letters" { (locale.t("letters")) }
                    }
                }
            }
        } @else if room.space.details.rules.public_requests.is_some() && room.desk.active {
            p.alert { (locale.t("room-public-teams")) }
        }
    }
}

/// The fold of the description and the photo.
pub(super) fn description(view: &PlaceView<'_>) -> Html {
    let ctx = view.ctx;
    if !ctx.service().is_enabled(gate::HAS_ROOM_DETAILS) {
        return html! {};
    }

    let locale = &ctx.locale;
    let own = view.place.room().cloned().unwrap_or_default();
    let text = own.description.map_or_default(String::from);
    let excerpt: String = text.chars().take(MAX_EXCERPT_CHARS).collect();
    let saved = html! {
        @if text.is_empty() { (locale.t("place-no-description")) } @else { (excerpt) }
        @if excerpt.len() < text.len() { "…" }
        @if own.photo.is_some() { " " span.tag { (locale.t("room-photo")) } }
    };

    let sent = view.sent(DESCRIPTION);
    let problem = sent.map(|(_, problem)| problem);
    let removes_photo = sent.is_some_and(|(form, _)| form.has("remove_photo"));
    let remove_photo =
        Field::checkbox("remove_photo", locale.t("room-photo-remove"), removes_photo);
    let description = Field::textarea(DESCRIPTION, locale.t("description"), 3);
    let fields = html! {
        (text_field(view, DESCRIPTION, description, &text))
        (image_field(locale, "image", "room-photo").show(ctx, problem))
        @if own.photo.is_some() { (remove_photo.show(ctx, problem)) }
    };

    view.fold(DESCRIPTION, "description", &saved, &form(view, DESCRIPTION, &fields))
}

/// How a room's hours count, such as "Double".
pub(super) fn weight_in_words(locale: &Locale, room: &Desk) -> String {
    match room.charge_percent().get() {
        None => locale.t("places-count-once"),
        Some(0) => locale.t("places-count-free"),
        Some(200) => locale.t("places-count-double"),
        Some(percent) => locale.t_with("places-count-percent", &[("percent", percent.into())]),
    }
}

/// The card of how its hours count, and of its price.
pub(super) fn charging(view: &PlaceView<'_>) -> Html {
    if !dates::are_offered(view.ctx) {
        return html! {};
    }

    let locale = &view.ctx.locale;
    let percent = view.place.charge_percent().unwrap_or(100).to_string();
    let saved = html! { (weight_in_words(locale, view.place)) };

    let weight = Field::input("number", CHARGE_PERCENT, locale.t("room-weight"))
        .hint(locale.t("room-weight-hint"));
    let content = form(view, CHARGE_PERCENT, &text_field(view, CHARGE_PERCENT, weight, &percent));

    html! {
        section.card.folds {
            h2 { (locale.t("place-charging")) }
            (view.fold(CHARGE_PERCENT, "places-hours-count", &saved, &content))
            (super::price::fold(view))
        }
    }
}

/// The fold of the displays that show the room.
pub(super) fn display(view: &PlaceView<'_>, devices: &[ShownDevice]) -> Html {
    let PlaceView { ctx, place, .. } = view;
    let locale = &ctx.locale;
    let settings = devices.iter().map(|shown| &shown.device.settings);
    let at_room = settings.filter(|settings| settings.desks.contains(&place.id));
    let names: Vec<&str> = at_room.map(|settings| settings.name.as_str()).collect();
    let saved = if names.is_empty() { locale.t("place-no-display") } else { names.join(", ") };

    let content = html! {
        form.buttons method="post" action="/admin/devices" {
            (ctx.hidden_fields())
            input type="hidden" name="name" value=(place.label);
            input type="hidden" name="place" value={ "display " (place.space) " " (place.id) };
            button { (locale.t("room-pair")) }
            a.button href="/admin/devices" { (locale.t("devices")) }
        }
    };
    view.fold("display", "place-display", &html! { (saved) }, &content)
}

pub(in crate::admin) async fn save(
    admin_ctx: AdminContext,
    id: PathId<DeskId>,
    upload: Upload<IMAGE_FILE_BYTES>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let form = &upload.form;
    let id = id.parse()?;
    let room = ctx.service().room(ctx.viewer(), Consistency::Linearizable, id).await;
    let room = room.map_err(|failure| PageError::of_form(failure, ctx, form))?.value;
    let space = room.space.details.slug.as_str();
    let inherited = room.inherited;

    let saved = async {
        // A room's own rule is removed where it would only repeat the inherited one.
        let rule = |name: &str, is_inherited_on: bool| {
            let is_on = form.has(name);
            let is_edited = is_on != form.has(&format!("was_{name}"));
            let own_rule = (is_on != is_inherited_on).then_some(is_on);
            if is_edited { Change::to(own_rule) } else { Change::Keep }
        };

        let mut fields = Fields::new();
        let is_edited = !form.text("description").lines().eq(form.text("was_description").lines());
        let description =
            if is_edited { Change::to(form.optional("description")) } else { Change::Keep };
        let description = fields.text_change("/description", description.as_ref());
        let has_edit = |name: &str| form.text(name) != form.text(&format!("was_{name}"));
        let code = if has_edit(CODE) { Change::to(form.optional(CODE)) } else { Change::Keep };
        let code = fields.optional_text_change("/code", code.as_ref());
        let mut wrong = Vec::new();
        let percent =
            number(form, CHARGE_PERCENT, 0..=MAX_CHARGE_PERCENT, &mut wrong).unwrap_or(100);
        require_valid(wrong)?;

        let change = fields.finish(Some(RoomChange {
            charge_percent: Added(has_edit(CHARGE_PERCENT).then_some(percent)),
            limits: Added(None),
            description,
            photo: if form.has("remove_photo") { Change::Clear } else { Change::Keep },
            approval: rule(APPROVAL, inherited.approval.is_some()),
            public_requests: rule(PUBLIC_REQUESTS, inherited.public_requests.is_some()),
        }))?;

        let photo = upload.file("image").map(|file| file.bytes.clone());
        let (change, code, photo) = (&change, &code, &photo);
        let call = |service: Arc<Service>| async move {
            let changes = (change.clone(), code.clone());
            service.change_room(admin, form.write(), id, changes, photo.clone()).await.map(drop)
        };

        // Only the weight changes what somebody pays, and a review could not send a photo again.
        if fold_of(form) != CHARGE_PERCENT {
            with_retries(|| call(Arc::clone(ctx.service()))).await?;
        } else if let Reviewed::Pending { review, .. } = review::run(&admin_ctx, form, call).await?
        {
            let heading = Heading::new(Section::Places, ctx.locale.t("places-hours-count"));
            return review::page(&admin_ctx, form, heading, &review).await.map(Some);
        }
        Ok::<_, Failure>(None)
    };

    match saved.await {
        Ok(Some(review)) => Ok(review),
        Ok(None) => {
            Ok(Flash::new(ctx.locale.t("done-details")).at(ctx, &super::path(space, id), ""))
        }
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            // An earlier release's form has the fields of every fold.
            if !form.has(FOLD) {
                return Ok(earlier_form::refused(ctx, form, &problem, None));
            }

            let refused = Refused { fold: fold_of(form), form, problem: &problem };
            place::render(&admin_ctx, space, id, Some(refused)).await
        }
    }
}
