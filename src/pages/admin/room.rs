//! The administrator's part of a room's page: its description, photo and rules for requests, its
//! public link, and pairing a display.

use axum::extract::Path;
use maud::{Markup, html};
use mesto_api::{problem::Problem, wire::Fields};
use mesto_booking::model::spaces::room::{MAX_CHARGE_PERCENT, RoomChange};
use mesto_booking::values::format::Added;
use mesto_booking::values::gate;
use mesto_service::Consistency;
use mesto_service::shared::limits::IMAGE_FILE_BYTES;
use mesto_service::use_cases::spaces::rooms::ShownRoom;

use super::{branding::image_field, context::AdminContext, form_problem};
use super::{
    inputs::{number, require_valid},
    memberships::dates,
};
use crate::{
    PageResult,
    meetings::public,
    rooms,
    shared::{
        alert::alert, calls::with_retries, context::PageContext, field::Field, form::Form,
        notice::Notice, upload::Upload,
    },
};

const CHARGE_PERCENT: &str = "charge_percent";
const CODE: &str = "code";
const APPROVAL: &str = "approval";
const PUBLIC_REQUESTS: &str = "public_requests";

/// Renders the card of a room's settings. `sent` is a refused form and its problem.
pub(crate) fn settings(
    ctx: &PageContext,
    room: &ShownRoom,
    sent: Option<(&Form, &Problem)>,
) -> Markup {
    let locale = &ctx.locale;
    let desk = &room.desk;
    let hall_path =
        super::editor::hall_path(room.space.details.slug.as_str(), &desk.hall.to_string());

    html! {
        section.card #settings {
            h2 { (locale.t("admin-settings")) }
            @if ctx.service().is_enabled(gate::HAS_ROOM_DETAILS) { (details_form(ctx, room, sent)) }

            form method="post" action="/admin/devices" {
                (ctx.hidden_fields())
                input type="hidden" name="name" value=(desk.label);
                input type="hidden" name="place" value={ "display " (desk.space) " " (desk.id) };
                button.small { (locale.t("room-pair")) }
            }
            p.links {
                a href=(hall_path) { (locale.t("room-edit")) }
                a href="/admin/devices" { (locale.t("devices")) }
            }
        }
    }
}

fn details_form(ctx: &PageContext, room: &ShownRoom, sent: Option<(&Form, &Problem)>) -> Markup {
    let locale = &ctx.locale;
    let desk = &room.desk;
    let rules = room.space.details.rules;
    let own = desk.room().cloned().unwrap_or_default();
    let problem = sent.map(|(_, problem)| problem);
    let stored = own.description.map(String::from).unwrap_or_default();

    // Each field has a hidden copy, so that only an edit changes anything.
    let switch = |name: &str, label: &str, is_on: bool| {
        let is_ticked = sent.map_or(is_on, |(form, _)| form.has(name));
        html! {
            (Field::checkbox(name, locale.t(label), is_ticked).show(ctx, problem))
            @if is_on { input type="hidden" name={ "was_" (name) } value="yes"; }
        }
    };

    let text_field = |field: Field, stored: String| {
        let name = field.name().to_owned();
        let value = sent.map_or(stored.clone(), |(form, _)| form.text(&name));
        html! {
            (field.value(value).show(ctx, problem))
            input type="hidden" name={ "was_" (name) } value=(stored);
        }
    };
    let percent = own.charge_percent.unwrap_or(100).to_string();
    let code = desk.code.cloned().map(String::from).unwrap_or_default();

    let link = Field::text("public_link", locale.t("room-public-link"))
        .value(format!("{}{}", ctx.origin(), public::link(&room.space, desk.id)))
        .attribute("id", "public-link")
        .flag("readonly", true);
    let description = Field::textarea("description", locale.t("description"), 3)
        .value(sent.map_or(stored.clone(), |(form, _)| form.text("description")));
    let removes_photo = sent.is_some_and(|(form, _)| form.has("remove_photo"));

    html! {
        form.stack method="post" action={ "/admin" (rooms::path(desk.id)) }
            enctype="multipart/form-data"
        {
            (ctx.hidden_fields())
            (alert(ctx, problem))

            div {
                (switch(APPROVAL, "rule-approval", rules.approval.is_some()))
                (switch(PUBLIC_REQUESTS, "room-public-requests", rules.public_requests.is_some()))
            }
            @if room.is_open_to_requests {
                (link.show(ctx, None))
                @if !ctx.service().has_mail_server() {
                    p.alert {
                        (locale.t("room-public-no-mail")) " "
                        a href="/admin/letters" { (locale.t("letters")) }
                    }
                }
            } @else if rules.public_requests.is_some() && desk.active {
                p.alert { (locale.t("room-public-teams")) }
            }

            @if dates::are_offered(ctx) {
                div.columns {
                    (text_field(Field::input("number", CHARGE_PERCENT, locale.t("room-weight")).hint(locale.t("room-weight-hint")), percent))
                    (text_field(Field::text(CODE, locale.t("invoice-code")), code))
                }
            }

            (description.show(ctx, problem))
            input type="hidden" name="was_description" value=(stored);
            (image_field(locale, "image", "room-photo").show(ctx, problem))
            @if own.photo.is_some() {
                (Field::checkbox("remove_photo", locale.t("room-photo-remove"), removes_photo)
                    .show(ctx, problem))
            }
            button.main { (locale.t("save")) }
        }
    }
}

pub(super) async fn save(
    admin_ctx: AdminContext,
    Path(id): Path<String>,
    upload: Upload<IMAGE_FILE_BYTES>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let form = &upload.form;
    let id = rooms::room_id(&id)?;

    let saved = async {
        let inherited =
            ctx.service().room(ctx.viewer(), Consistency::Linearizable, id).await?.value.inherited;

        // `None` leaves a rule as it is. `Some(None)` removes the room's own rule, which would only
        // repeat the inherited one.
        let rule = |name: &str, is_inherited_on: bool| {
            let is_on = form.has(name);
            let is_edited = is_on != form.has(&format!("was_{name}"));
            let own_rule = (is_on != is_inherited_on).then_some(is_on);
            is_edited.then_some(own_rule)
        };

        let mut fields = Fields::new();
        let is_edited = !form.text("description").lines().eq(form.text("was_description").lines());
        let description = is_edited.then(|| {
            form.optional("description").and_then(|text| fields.text("/description", &text))
        });
        let has_edit = |name: &str| form.text(name) != form.text(&format!("was_{name}"));
        let code = fields.code("/code", has_edit(CODE).then(|| form.optional(CODE)).as_ref());
        let mut wrong = Vec::new();
        let percent =
            number(form, CHARGE_PERCENT, 0..=MAX_CHARGE_PERCENT, &mut wrong).unwrap_or(100);
        require_valid(wrong)?;

        let change = fields.finish(Some(RoomChange {
            charge_percent: Added(has_edit(CHARGE_PERCENT).then_some(percent)),
            limits: Added(None),
            description,
            photo: form.has("remove_photo").then_some(None),
            approval: rule(APPROVAL, inherited.approval.is_some()),
            public_requests: rule(PUBLIC_REQUESTS, inherited.public_requests.is_some()),
        }))?;

        let write = form.write();
        let photo = upload.file("image").map(|file| file.bytes.clone());
        let call = || {
            ctx.service().change_room(
                admin,
                &write,
                id,
                (change.clone(), code.clone()),
                photo.clone(),
            )
        };
        with_retries(call).await
    };

    match saved.await {
        Ok(_) => Ok(Notice::new(ctx.locale.t("done-details")).at(ctx, &rooms::path(id), "")),
        Err(failure) => {
            let problem = form_problem(failure, ctx, form)?;
            rooms::page(ctx, id, "", Some((form, &problem))).await
        }
    }
}
