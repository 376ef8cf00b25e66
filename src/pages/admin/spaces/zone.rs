//! A zone's own booking rules. Each is that of the space until it is set here.

use axum::extract::Path;
use maud::{Html, html};
use mesto_api::{
    problem::Problem,
    spaces::wire::{ZoneRulesBody, earliest_today, show_hours},
    wire::Fields,
};
use mesto_booking::model::{MAX_SLOT_MINUTES, MIN_SLOT_MINUTES, Space, SpaceDetails, ZoneRules};
use mesto_service::{Failure, FieldError};

use super::rule_editor::{OFF, RuleEditor, point_at_rule};
use super::rules::{
    APPROVAL, CHARGE_NO_SHOWS, PUBLIC_REQUESTS, RULES, RUNNING_SLOT, Switch, meaning, switches,
};
use super::typed_hours;
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        done,
        editor::forms::draft_of,
        editor_tools::slot_options,
        inputs::{map_errors, number, require_valid},
        layout::{Section, page},
        meetings::questions,
    },
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        draft::Draft,
        form::Form,
    },
};

const OWN_QUESTIONS: &str = "own_questions";
/// The choice between the space's opening hours, which is blank, and the zone's own.
const OWN_HOURS: &str = "own_hours";

/// The space, hall and zone in the path.
type ZonePath = (String, String, String);

pub(crate) async fn show(admin_ctx: AdminContext, Path(names): Path<ZonePath>) -> PageResult {
    zone_page(&admin_ctx, &names, None).await
}

async fn zone_page(
    admin_ctx: &AdminContext,
    (space, hall, zone): &ZonePath,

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
        .find(|candidate| candidate.id.to_string() == *zone)
        .ok_or(Failure::NotFound("zone"))?;
    let space = read(|consistency| service.exported_space(admin, consistency, space))
        .await?
        .indexed
        .value
        .space
        .clone();

    let own = floor.zone_rules.get(&zone.id).cloned().unwrap_or_default();
    let effective = space.clone().for_zone(Some(&own)).details;
    let fields = ZoneFields { ctx, sent, own: &own, space: &space, effective: &effective };

    let title = format!("{}: {}", locale.t("space-rules"), zone.name);
    let home = format!("/admin/spaces/{}", space.details.slug);
    let main = html! {
        div.page-head {
            h1 {
                (title) " "
                small { a href={ (home) "?tab=rules" } { (space.details.name) } ", " (floor.hall.name) }
            }
        }

        form.card.stack method="post"
            action={ (home) "/halls/" (floor.hall.id) "/zones/" (zone.id) } data-send
        {
            (ctx.hidden_fields())
            (Draft::new(ctx, sent).version("version", floor.hall.version))
            (alert(ctx, sent.map(|(_, problem)| problem)))
            (meaning(locale, &effective))
            (fields.rules())
            (fields.opening_hours())
            (fields.questions())
            button.main { (locale.t("save")) }
        }
    };

    let problem = sent.map(|(_, problem)| problem);
    Ok(page(ctx, Section::Spaces, title, &main).as_of(&found).status_of(problem).show(ctx))
}

/// Renders the fields of a zone's form.
struct ZoneFields<'a> {
    ctx: &'a PageContext,
    /// A form that was refused, and why.
    sent: Option<(&'a Form, &'a Problem)>,
    /// The values that the zone sets itself.
    own: &'a ZoneRules,
    space: &'a Space,
    /// The values in effect: the space's details with the zone's own rules applied.
    effective: &'a SpaceDetails,
}

impl ZoneFields<'_> {
    fn draft(&self) -> Draft<'_> {
        Draft::new(self.ctx, self.sent)
    }

    fn rules(&self) -> Html {
        let Self { ctx, own, space, .. } = *self;
        let locale = &ctx.locale;
        let slot_minutes = own.own_slot_minutes();
        let editor = RuleEditor::of_zone(space, own);
        let own_switches =
            [own.own_running_slot(), own.approval.flatten(), own.public_requests.flatten()];
        let of_space = switches(&space.details.rules).into_iter();
        let of_space = of_space.filter(|(name, ..)| *name != CHARGE_NO_SHOWS);

        html! {
            div.columns {
                (self.draft().choice(
                    "slot_minutes",
                    &locale.t("editor-zone-slot"),
                    slot_options(locale, slot_minutes),
                    &slot_minutes.map_or_default(|minutes| minutes.to_string()),
                ))
                @for (switch, own) in of_space.zip(own_switches) { (self.switch(switch, own)) }
                @for rule in &RULES { (editor.field(ctx, self.draft(), rule)) }
            }
        }
    }

    /// Renders a rule that is on, off, or as in the space.
    fn switch(&self, (name, label, as_space): Switch, own: Option<bool>) -> Html {
        let locale = &self.ctx.locale;
        let yes_or_no = |is_on| locale.t(if is_on { "zone-yes" } else { "zone-no" });
        let options = [
            (
                String::new(),
                locale.t_with("zone-as-space", &[("value", yes_or_no(as_space).into())]),
            ),
            ("yes".to_owned(), yes_or_no(true)),
            (OFF.to_owned(), yes_or_no(false)),
        ];
        let current = own.map_or("", |is_on| if is_on { "yes" } else { OFF });
        self.draft().choice(name, &locale.t(label), options, current)
    }

    fn opening_hours(&self) -> Html {
        let Self { ctx, own, effective, .. } = *self;
        let locale = &ctx.locale;
        let draft = self.draft();
        let hours = show_hours(&effective.opening_hours);

        html! {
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

                (typed_hours::fields(ctx, draft, &hours))
                p.hint.hours { (locale.t("space-hours-hint")) }
            }
        }
    }

    fn questions(&self) -> Html {
        let Self { ctx, sent, own, .. } = *self;
        let locale = &ctx.locale;
        let draft = self.draft();
        let has_questions = own.own_questions().is_some();
        let own_questions =
            draft.checkbox(OWN_QUESTIONS, locale.t("questions-of-zone"), has_questions);

        questions::fields(ctx, own.own_questions().map_or(&[], Vec::as_slice), sent, &own_questions)
    }
}

/// A zone's rules after a form. The floor plan editor's form has only the slot length.
fn after(form: &Form, space: &Space, stored: &ZoneRules) -> Result<ZoneRulesBody, Failure> {
    let mut wrong = Vec::new();
    let mut rules: ZoneRulesBody = RuleEditor::of_zone(space, stored).read(form, &mut wrong)?;
    rules.slot_minutes =
        Some(number(form, "slot_minutes", MIN_SLOT_MINUTES..=MAX_SLOT_MINUTES, &mut wrong));
    require_valid(wrong)?;

    let switch = |name| form.has(name).then(|| form.optional(name).map(|value| value != OFF));
    rules.book_running_slot = switch(RUNNING_SLOT);
    rules.approval = switch(APPROVAL);
    rules.public_requests = switch(PUBLIC_REQUESTS);

    if form.has(OWN_HOURS) {
        rules.opening_hours = form.optional(OWN_HOURS).map(|_| typed_hours::read(form));
    }
    if let Some(typed) = questions::of_form(form) {
        // Questions that were typed are meant, with or without the tick.
        let is_own = form.optional(OWN_QUESTIONS).is_some()
            || stored.own_questions().is_none() && !typed.is_empty();
        rules.questions = Some(is_own.then_some(typed));
    }
    Ok(rules)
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
            .find(|own| own.id.is_some_and(|id| id.to_string() == *zone))
            .ok_or(Failure::NotFound("zone"))?;
        let mut fields = Fields::new();
        let body = after(&form, &whole.space, &own.rules)?;
        let rules = body.parse(&mut fields, "/rules", earliest_today(service));
        own.rules = fields.finish(rules)?;

        let write = form.write();
        let place = (space.as_str(), Some(hall.as_str()));
        let version = Some(form.text("version").parse().unwrap_or(floor.hall.version));
        let call =
            || service.put_floor(admin, write, form.channel(), place, draft.clone(), version);
        with_retries(call).await
    };

    match saved.await {
        Ok(_) => {
            // The floor plan editor's form, which lacks this field, returns to its hall.
            let page = if form.all(RUNNING_SLOT).is_empty() {
                form.path().split("/zones/").next()
            } else {
                None
            };
            Ok(done(ctx, "saved").at(ctx, page.unwrap_or(form.path()), ""))
        }
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            let problem = map_errors(problem, |error| point_at_field(error, &form));
            zone_page(&admin_ctx, &names, Some((&form, &problem))).await
        }
    }
}

fn point_at_field(error: &mut FieldError, form: &Form) {
    error.pointer = error.pointer.replace("/rules/opening_hours", "/opening_hours");
    point_at_rule(error);
    typed_hours::point_at_day(error);
    questions::point_at_row(error, form);
}
