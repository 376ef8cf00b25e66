//! A zone's own booking rules. Each is that of the space until it is set here.

use axum::extract::Path;
use maud::{Markup, html};
use mesto_api::{
    meetings::wire::question::parse_questions,
    problem::Problem,
    spaces::wire::{parse_hours, show_hours},
    wire::Fields,
};
use mesto_booking::model::{
    CheckIn, MAX_NOTICE_MINUTES, MAX_SLOT_MINUTES, MIN_SLOT_MINUTES, SpaceDetails, ZoneRules,
};
use mesto_booking::values::Added;
use mesto_service::{Failure, FieldError};

use super::rules::{APPROVAL, OPENS_MINUTES, PUBLIC_REQUESTS, RULES, RUNNING_SLOT, Rule, meaning};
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

/// The value of a field that lifts the space's limit. A blank one keeps the space's.
const OFF: &str = "off";

const OWN_QUESTIONS: &str = "own_questions";
/// The choice between the space's opening hours, which is blank, and the zone's own.
const OWN_HOURS: &str = "own_hours";

/// The space, hall and zone in the path.
type ZonePath = (String, String, String);

/// A zone's own value of the rule with this name: `None` if it has none, and `Some(None)` if it
/// lifts the limit.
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
            own.check_in.map(|check_in| wide(check_in.map(|times| times.release_minutes_after)))
        }
        _ => own.check_in.flatten().map(|times| Some(times.opens_minutes_before.into())),
    }
}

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
    let fields =
        ZoneFields { ctx, sent, own: &own, of_space: &space.details, effective: &effective };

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
            (meaning(locale, &effective.rules, effective.slot_minutes))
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
    /// The values that it inherits.
    of_space: &'a SpaceDetails,
    /// The values in effect: the space's details with the zone's own rules applied.
    effective: &'a SpaceDetails,
}

impl ZoneFields<'_> {
    fn draft(&self) -> Draft<'_> {
        Draft::new(self.ctx, self.sent)
    }

    fn rules(&self) -> Markup {
        let Self { ctx, own, of_space, .. } = *self;
        let locale = &ctx.locale;
        let slot_minutes = own.own_slot_minutes();

        html! {
            div.columns {
                (self.draft().choice(
                    "slot_minutes",
                    &locale.t("editor-zone-slot"),
                    slot_options(locale, slot_minutes),
                    &slot_minutes.map(|minutes| minutes.to_string()).unwrap_or_default(),
                ))
                (self.switch(
                    RUNNING_SLOT,
                    "rule-book-running-slot",
                    of_space.rules.book_running_slot.get() == Some(true),
                    own.own_running_slot(),
                ))
                (self.switch(
                    APPROVAL,
                    "rule-approval",
                    of_space.rules.approval.is_some(),
                    own.approval.flatten(),
                ))
                (self.switch(
                    PUBLIC_REQUESTS,
                    "rule-public-requests",
                    of_space.rules.public_requests.is_some(),
                    own.public_requests.flatten(),
                ))
                @for rule in &RULES { (self.rule(rule)) }
            }
        }
    }

    /// The blank option, which keeps the space's value. `word` is that value as it is displayed.
    fn inherited_option(&self, word: String) -> (String, String) {
        (String::new(), self.ctx.locale.t_with("zone-as-space", &[("value", word.into())]))
    }

    /// Renders a rule that is on, off, or as in the space.
    fn switch(&self, name: &str, label: &str, as_space: bool, own: Option<bool>) -> Markup {
        let locale = &self.ctx.locale;
        let yes_or_no = |is_on| locale.t(if is_on { "zone-yes" } else { "zone-no" });
        let options = [
            self.inherited_option(yes_or_no(as_space)),
            ("yes".to_owned(), yes_or_no(true)),
            (OFF.to_owned(), yes_or_no(false)),
        ];
        let current = own.map_or("", |is_on| if is_on { "yes" } else { OFF });
        self.draft().choice(name, &locale.t(label), options, current)
    }

    /// Renders a rule with a number: as in the space, without a limit, or one of the usual values.
    fn rule(&self, rule: &Rule) -> Markup {
        let locale = &self.ctx.locale;
        let slot_minutes = self.effective.slot_minutes;
        let value = own_value(self.own, rule.name);

        let as_space = self.inherited_option(rule.word(
            locale,
            slot_minutes,
            (rule.value)(&self.of_space.rules),
        ));
        // The opening time of a check-in cannot be lifted by itself, so it has no such option.
        let off =
            rule.off.filter(|id| *id != "rule-usual").map(|id| (OFF.to_owned(), locale.t(id)));
        let options = [as_space].into_iter().chain(off).chain(rule.options(
            locale,
            slot_minutes,
            value.flatten(),
        ));

        let current = match value {
            None => String::new(),
            Some(None) => OFF.to_owned(),
            Some(Some(number)) => number.to_string(),
        };
        self.draft().choice(&rule.field(), &rule.label(locale), options, &current)
    }

    fn opening_hours(&self) -> Markup {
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

    fn questions(&self) -> Markup {
        let Self { ctx, sent, own, .. } = *self;
        let locale = &ctx.locale;
        let draft = self.draft();
        let has_questions = own.own_questions().is_some();
        let own_questions =
            draft.checkbox(OWN_QUESTIONS, locale.t("questions-of-zone"), has_questions);

        questions::fields(ctx, own.own_questions().map_or(&[], Vec::as_slice), sent, &own_questions)
    }
}

/// Sets the rules of a form. The floor plan editor's form has only the slot length, and leaves the
/// others as they are.
fn apply(
    form: &Form,
    rules: &mut ZoneRules,
    space_check_in: Option<CheckIn>,
) -> Result<(), Failure> {
    let mut wrong: Vec<FieldError> = Vec::new();
    rules.slot_minutes =
        Added(Some(number(form, "slot_minutes", MIN_SLOT_MINUTES..=MAX_SLOT_MINUTES, &mut wrong)));
    if form.all(RUNNING_SLOT).is_empty() {
        return require_valid(wrong);
    }

    let switch = |name| Some(form.optional(name).map(|value| value != OFF));
    rules.book_running_slot = Added(switch(RUNNING_SLOT));
    rules.approval = Added(switch(APPROVAL));
    rules.public_requests = Added(switch(PUBLIC_REQUESTS));

    if form.has(OWN_HOURS) {
        let mut fields = Fields::new();
        let own = if form.optional(OWN_HOURS).is_some() {
            parse_hours(&mut fields, "/opening_hours", &typed_hours::read(form))
        } else {
            None
        };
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

    apply_numbers(form, rules, &mut wrong);
    rules.check_in = parse_check_in(form, space_check_in, &mut wrong);
    require_valid(wrong)
}

/// Parses a zone's limit: `None` keeps the space's, and `Some(None)` lifts it.
fn parse_limit(form: &Form, name: &str, wrong: &mut Vec<FieldError>) -> Option<Option<u16>> {
    let field = format!("rules/{name}");
    if form.text(&field) == OFF {
        return Some(None);
    }
    number(form, &field, 0..=u16::MAX, wrong).map(Some)
}

/// Sets the notice periods and the limits of a form.
fn apply_numbers(form: &Form, rules: &mut ZoneRules, wrong: &mut Vec<FieldError>) {
    let mut notice = |name| number(form, name, 0..=MAX_NOTICE_MINUTES, wrong);
    rules.minimum_notice_minutes = notice("rules/minimum_notice_minutes");
    rules.cancel_notice_minutes = notice("rules/cancel_notice_minutes");

    let mut limit = |name| parse_limit(form, name, wrong);
    rules.days_ahead = limit("days_ahead").flatten();
    rules.buffer_minutes = limit("buffer_minutes").flatten();
    rules.guests_per_member = Added(limit("guests_per_member").flatten());
    rules.shortest_slots = limit("shortest_slots");
    rules.longest_slots = limit("longest_slots");
    rules.open_bookings_per_user = limit("open_bookings_per_user");
    rules.hours_per_week = limit("hours_per_week");
}

/// Parses a zone's check-in: `None` keeps the space's, and `Some(None)` turns it off.
fn parse_check_in(
    form: &Form,
    of_space: Option<CheckIn>,
    wrong: &mut Vec<FieldError>,
) -> Option<Option<CheckIn>> {
    let opens = parse_limit(form, "check_in/opens_minutes_before", wrong).flatten();
    let mut release = parse_limit(form, "check_in/release_minutes_after", wrong);

    // A zone has both times of a check-in or neither, so one that is left blank is copied from the
    // space.
    if opens.is_some() && release.is_none() {
        release = of_space.map(|times| Some(times.release_minutes_after));
    }
    if opens.is_some() && release.is_none() {
        let field = "/rules/check_in/opens_minutes_before";
        let why = "check-in needs a release time too";
        wrong.push(FieldError::new(field, "needs_release", why));
    }

    let opens_minutes_before =
        opens.or(of_space.map(|value| value.opens_minutes_before)).unwrap_or(OPENS_MINUTES);
    release.map(|minutes| {
        minutes.map(|release_minutes_after| CheckIn { opens_minutes_before, release_minutes_after })
    })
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
        apply(&form, &mut own.rules, whole.space.details.rules.check_in)?;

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

/// A zone is saved with its hall, so an error names a rule by the zone's place there, or by the
/// rule's name alone. This points it at the form's field.
fn point_at_field(error: &mut FieldError, form: &Form) {
    let path = error.pointer.trim_start_matches('/');
    let rule = path.rsplit_once("rules/").map_or(path, |(_, rule)| rule);
    if rule == "questions" || RULES.iter().any(|known| known.name == rule) {
        error.pointer = format!("/rules/{rule}");
    }

    typed_hours::point_at_day(error);
    questions::point_at_row(error, form);
}
