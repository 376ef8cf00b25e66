//! A zone's own booking rules. Each is that of the space until it is set here.

use crate::admin::meetings::questions;
use axum::extract::{Path, RawQuery};
use maud::html;
use mesto_api::problem::Problem;
use mesto_api::{
    meetings::wire::question::parse_questions,
    spaces::wire::{parse_hours, show_hours},
    wire::Fields,
};
use mesto_booking::{
    format::Added,
    spaces::layout::{CheckIn, MAX_NOTICE_MINUTES, MAX_SLOT_MINUTES, MIN_SLOT_MINUTES, ZoneRules},
};
use mesto_service::{Failure, FieldError};

use super::rules::{APPROVAL, OPENS_MINUTES, PUBLIC_REQUESTS, RULES, RUNNING_SLOT, meaning};
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        editor::forms::draft_of,
        editor_tools::slot_options,
        form_problem,
        inputs::{DAYS, Draft, FormField, error_summary, number, require_valid},
        layout::{Section, page, success_banner},
    },
    shared::{
        calls::{read, write},
        form::Form,
        layout::redirect,
    },
};

/// The value of a field that lifts the space's limit. A blank one keeps the space's.
const OFF: &str = "off";

const OWN_QUESTIONS: &str = "own_questions";
/// The choice between the space's opening hours, which is blank, and the zone's own.
const OWN_HOURS: &str = "own_hours";

type ZonePath = (String, String, String);

/// A zone's own value of the rule with this name: `None` if it has none, and `Some(None)` if it lifts the limit.
fn own_value(own: &ZoneRules, name: &str) -> Option<Option<u32>> {
    let wide = |value: Option<u16>| value.map(u32::from);
    match name {
        "days_ahead" => wide(own.days_ahead).map(Some),
        "shortest_slots" => own.shortest_slots.map(wide),
        "longest_slots" => own.longest_slots.map(wide),
        "minimum_notice_minutes" => own.minimum_notice_minutes.map(Some),
        "cancel_notice_minutes" => own.cancel_notice_minutes.map(Some),
        "buffer_minutes" => wide(own.buffer_minutes).map(Some),
        "open_bookings_per_user" => own.open_bookings_per_user.map(wide),
        "hours_per_week" => own.hours_per_week.map(wide),
        "guests_per_member" => wide(own.guests_per_member.get()).map(Some),
        "check_in/release_minutes_after" => {
            own.check_in.map(|it| wide(it.map(|it| it.release_minutes_after)))
        }
        _ => own.check_in.flatten().map(|it| Some(it.opens_minutes_before.into())),
    }
}

pub(crate) async fn show(
    admin_ctx: AdminContext,
    Path(names): Path<ZonePath>,
    RawQuery(query): RawQuery,
) -> PageResult {
    shown(&admin_ctx, &names, query.as_deref(), None).await
}

async fn shown(
    admin_ctx: &AdminContext,
    (space, hall, zone): &ZonePath,
    query: Option<&str>,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;
    let found = read(|consistency| service.floor(admin, consistency, space, hall)).await?;
    let floor = &found.indexed.value;
    let zone = floor
        .hall
        .zones
        .iter()
        .find(|it| it.id.to_string() == *zone)
        .ok_or(Failure::NotFound("zone"))?;
    let space = read(|consistency| service.exported_space(admin, consistency, space))
        .await?
        .indexed
        .value
        .space
        .clone();
    let own = floor.zone_rules.get(&zone.id).cloned().unwrap_or_default();
    let usual = &space.details;
    let here = space.clone().for_zone(Some(&own)).details;
    let draft = Draft::new(ctx, sent);
    let inherited =
        |word: String| (String::new(), locale.t_with("zone-as-space", &[("value", word.into())]));
    let yes_or_no = |is_on| locale.t(if is_on { "zone-yes" } else { "zone-no" });
    let switch = |name: &str, label: &str, as_space: bool, own: Option<bool>| {
        let options = [
            inherited(yes_or_no(as_space)),
            ("yes".to_owned(), yes_or_no(true)),
            (OFF.to_owned(), yes_or_no(false)),
        ];
        draft.choice(
            name,
            &locale.t(label),
            options,
            own.map_or("", |is_on| if is_on { "yes" } else { OFF }),
        )
    };
    let has_questions = own.own_questions().is_some();
    let own_questions = html! {
        label.check {
            input type="checkbox" name=(OWN_QUESTIONS) value="yes"
                checked[draft.ticked(OWN_QUESTIONS, "yes", has_questions)];
            span { (locale.t("questions-of-zone")) }
        }
        (draft.shown(OWN_QUESTIONS, has_questions.then_some("yes")))
    };
    let slot_minutes = own.own_slot_minutes();
    let title = format!("{}: {}", locale.t("space-rules"), zone.name);
    let home = format!("/admin/spaces/{}", usual.slug);
    let main = html! {
        (success_banner(ctx, query))
        div.page-head {
            h1 {
                (title) " "
                small { a href={ (home) "#rules" } { (usual.name) } ", " (floor.hall.name) }
            }
        }
        form.card.stack method="post"
            action={ (home) "/halls/" (floor.hall.id) "/zones/" (zone.id) } data-send
        {
            (ctx.hidden_fields())
            (draft.version("version", floor.hall.version))
            (error_summary(ctx, sent.map(|(_, problem)| problem)))
            (meaning(locale, &here.rules, here.slot_minutes))
            div.columns {
                (draft.choice(
                    "slot_minutes",
                    &locale.t("editor-zone-slot"),
                    slot_options(locale, slot_minutes),
                    &slot_minutes.map(|it| it.to_string()).unwrap_or_default(),
                ))
                (switch(
                    RUNNING_SLOT,
                    "rule-book-running-slot",
                    usual.rules.book_running_slot.get() == Some(true),
                    own.own_running_slot(),
                ))
                (switch(
                    APPROVAL,
                    "rule-approval",
                    usual.rules.approval.is_some(),
                    own.approval.flatten(),
                ))
                (switch(
                    PUBLIC_REQUESTS,
                    "rule-public-requests",
                    usual.rules.public_requests.is_some(),
                    own.public_requests.flatten(),
                ))
                @for rule in &RULES {
                    @let value = own_value(&own, rule.name);
                    @let as_space = inherited(rule.word(
                        locale,
                        here.slot_minutes,
                        (rule.value)(&usual.rules),
                    ));
                    @let off = rule
                        .off
                        .filter(|id| *id != "rule-usual")
                        .map(|id| (OFF.to_owned(), locale.t(id)));
                    @let options = [as_space].into_iter().chain(off).chain(rule.options(
                        locale,
                        here.slot_minutes,
                        value.flatten(),
                    ));
                    @let now = value
                        .map(|it| it.map_or(OFF.to_owned(), |it| it.to_string()))
                        .unwrap_or_default();
                    (draft.choice(&rule.field(), &rule.label(locale), options, &now))
                }
            }
            fieldset.own-hours {
                legend { h3 { (locale.t("space-hours")) } }
                (draft.choice(
                    OWN_HOURS,
                    &locale.t("space-hours"),
                    [
                        (String::new(), locale.t("zone-hours-of-space")),
                        ("yes".to_owned(), locale.t("zone-hours-own")),
                    ],
                    if own.opening_hours.is_some() { "yes" } else { "" },
                ))
                div.columns.hours {
                    @let hours = show_hours(&here.opening_hours);
                    @for (number, day) in DAYS.iter().enumerate() {
                        @let name = format!("opening_hours/{day}");
                        @let now = super::show_hours(hours.get(*day));
                        (FormField {
                            name: &name,
                            label: locale.t(&format!("weekday-{}", number + 1)),
                            kind: "text",
                            value: draft.value(&name, &now),
                            hint: draft.clash(&name, &now, &now),
                            required: false,
                        }
                        .show(ctx, sent.map(|(_, problem)| problem)))
                        (draft.shown(&name, [now.as_str()]))
                    }
                }
            }
            (questions::fields(
                ctx,
                own.own_questions().map_or(&[], Vec::as_slice),
                sent,
                &own_questions,
            ))
            button.main { (locale.t("save")) }
        }
    };
    let status = sent.map(|(_, problem)| problem.code().status());
    Ok(page(ctx, Section::Spaces, title, &main)
        .at_index(found.indexed.index, found.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

/// Sets the rules of a form. The floor plan editor's form has only the slot length, and leaves the others as they are.
fn apply(form: &Form, rules: &mut ZoneRules, space: Option<CheckIn>) -> Result<(), Failure> {
    let mut wrong: Vec<FieldError> = Vec::new();
    rules.slot_minutes =
        Added(Some(number(form, "slot_minutes", MIN_SLOT_MINUTES..=MAX_SLOT_MINUTES, &mut wrong)));
    if form.all(RUNNING_SLOT).is_empty() {
        return require_valid(wrong);
    }
    let switch = |name| Some(form.optional(name).map(|it| it != OFF));
    rules.book_running_slot = Added(switch(RUNNING_SLOT));
    (rules.approval, rules.public_requests) =
        (Added(switch(APPROVAL)), Added(switch(PUBLIC_REQUESTS)));
    if form.has(OWN_HOURS) {
        let mut fields = Fields::new();
        let own = form
            .optional(OWN_HOURS)
            .and_then(|_| parse_hours(&mut fields, "/opening_hours", &super::hours_of(form)));
        rules.opening_hours = fields.finish(Some(own))?;
    }
    if let Some(typed) = questions::of_form(form) {
        let mut fields = Fields::new();
        let own = parse_questions(&mut fields, "/rules/questions", &typed);
        // Questions that were typed are meant, with or without the tick.
        let is_own = form.optional(OWN_QUESTIONS).is_some()
            || rules.own_questions().is_none() && !own.is_empty();
        rules.questions = Added(Some(fields.finish(Some(is_own.then_some(own)))?));
    }
    let mut notice = |name| number(form, name, 0..=MAX_NOTICE_MINUTES, &mut wrong);
    rules.minimum_notice_minutes = notice("rules/minimum_notice_minutes");
    rules.cancel_notice_minutes = notice("rules/cancel_notice_minutes");
    let mut limit = |name: &str| match format!("rules/{name}") {
        field if form.text(&field) == OFF => Some(None),
        field => number(form, &field, 0..=u16::MAX, &mut wrong).map(Some),
    };
    rules.days_ahead = limit("days_ahead").flatten();
    rules.buffer_minutes = limit("buffer_minutes").flatten();
    rules.guests_per_member = Added(limit("guests_per_member").flatten());
    rules.shortest_slots = limit("shortest_slots");
    rules.longest_slots = limit("longest_slots");
    rules.open_bookings_per_user = limit("open_bookings_per_user");
    rules.hours_per_week = limit("hours_per_week");
    // A zone has both times of a check-in or neither, so one that is left blank is copied from the space.
    let opens = limit("check_in/opens_minutes_before").flatten();
    let release = limit("check_in/release_minutes_after")
        .or(opens.and(space).map(|it| Some(it.release_minutes_after)));
    if opens.is_some() && release.is_none() {
        let field = "/rules/check_in/opens_minutes_before";
        let why = "check-in needs a release time too";
        wrong.push(FieldError::new(field, "needs_release", why));
    }
    let opens_minutes_before =
        opens.or(space.map(|it| it.opens_minutes_before)).unwrap_or(OPENS_MINUTES);
    rules.check_in = release.map(|it| {
        it.map(|release_minutes_after| CheckIn { opens_minutes_before, release_minutes_after })
    });
    require_valid(wrong)
}

pub(crate) async fn save(
    admin_ctx: AdminContext,
    Path(names): Path<ZonePath>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let (space, hall, zone) = &names;
    let service = ctx.service();
    let saved = async {
        let floor =
            read(|consistency| service.floor(admin, consistency, space, hall)).await?.indexed.value;
        let whole = read(|consistency| service.exported_space(admin, consistency, space))
            .await?
            .indexed
            .value;
        let mut draft = draft_of(&floor, Vec::new());
        let own = draft
            .hall
            .zones
            .iter_mut()
            .find(|own| own.id.is_some_and(|id| id.to_string() == *zone));
        apply(
            &form,
            &mut own.ok_or(Failure::NotFound("zone"))?.rules,
            whole.space.details.rules.check_in,
        )?;
        let (keyed, at) = (form.write(), (space.as_str(), Some(hall.as_str())));
        let version = Some(form.text("version").parse().unwrap_or(floor.hall.version));
        write(|| service.put_floor(admin, &keyed, form.channel(), at, draft.clone(), version))
            .await
            .0
    };
    match saved.await {
        Ok(_) => {
            let page = if form.all(RUNNING_SLOT).is_empty() {
                form.path().split("/zones/").next()
            } else {
                None
            };
            Ok(redirect(&format!("{}?done=saved", page.unwrap_or(form.path())), Vec::new()))
        }
        Err(failure) => {
            let problem = form_problem(failure, ctx, &form)?;
            shown(&admin_ctx, &names, None, Some((&form, &problem))).await
        }
    }
}
