//! Saves a form of a space's page. Each form changes what it has fields for, and nothing else.

use axum::extract::Path;
use maud::Html;
use mesto_api::spaces::wire::{
    ClosureBody, RulesBody, SpaceChange, VisibilityBody, earliest_today,
};
use mesto_booking::model::{MAX_SLOT_MINUTES, MIN_SLOT_MINUTES, SpaceDetails};
use mesto_booking::values::Slug;
use mesto_service::{Failure, FieldError};

use super::{
    arrival, closures, earlier_form, holidays, hours,
    rule_editor::{RuleEditor, point_at_rule},
    rules::{APPROVAL, CHARGE_NO_SHOWS, PUBLIC_REQUESTS, RUNNING_SLOT},
    tabs::{self, PART, Returned, Tab},
    time_zone, typed_hours,
};
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        done,
        inputs::{DAYS, map_errors, number, require_valid},
        meetings::questions,
    },
    shared::{calls::with_retries, draft::first, form::Form, locale::Locale},
};

pub(in crate::admin) async fn submit(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
    sent: Form,
) -> PageResult {
    // The instructions are no part of the space's own record.
    if sent.text(PART) == arrival::PART {
        return arrival::save(&admin_ctx, &space, &sent).await;
    }

    let ctx = &admin_ctx.ctx;
    let tab = Tab::of(&sent);
    let mut form = hours::with_texts(&sent);

    if form.has(hours::REARRANGE) {
        hours::rearrange(&mut form);
        let returned = Returned { form: &form, problem: None, warning: None };
        return tabs::render(&admin_ctx, &space, tab, Some(returned)).await;
    }

    let (failure, warning) = match save(&admin_ctx, &space, &form).await {
        Ok(SaveOutcome::Saved(slug)) => {
            let flash = holidays::flash(ctx, &form).unwrap_or_else(|| done(ctx, "saved"));
            return Ok(flash.at(ctx, &tab.path(slug.as_str()), ""));
        }
        Ok(SaveOutcome::Unconfirmed(warning)) => {
            let why = "confirm the new time zone";
            (Failure::field("/time_zone", "unconfirmed", why), Some(warning))
        }
        Err(failure) => (failure, None),
    };

    // A question sends the form again, so it gets the fields as they came.
    let problem = sent.problem(ctx, failure)?;
    let problem = map_errors(problem, |error| point_at_field(error, &form));
    if !form.has(PART) {
        return Ok(earlier_form::refused(ctx, &form, &problem, warning));
    }

    let returned = Returned { form: &form, problem: Some(&problem), warning };
    tabs::render(&admin_ctx, &space, tab, Some(returned)).await
}

enum SaveOutcome {
    /// The space is saved, and has this slug.
    Saved(Slug),
    /// Nothing is saved until this warning about the new time zone is confirmed.
    Unconfirmed(Html),
}

/// Changes the space, if it has the revision that the form names.
async fn save(admin_ctx: &AdminContext, space: &str, form: &Form) -> Result<SaveOutcome, Failure> {
    if let Some(warning) = time_zone::warning(admin_ctx, space, form).await? {
        return Ok(SaveOutcome::Unconfirmed(warning));
    }

    let AdminContext { ctx, admin, .. } = admin_ctx;
    let revision = form.text("revision").parse().ok();
    let today = earliest_today(ctx.service());

    // The form is read against the space as it is stored, which supplies what the form lacks.
    let change =
        |stored: SpaceDetails| change_of(&ctx.locale, form, &stored)?.parse(today)?.apply(stored);
    if form.text(PART) == holidays::PART {
        let saved = holidays::save(admin_ctx, space, form, holidays::saved_dates(form), change);
        return saved.await.map(SaveOutcome::Saved);
    }

    let call =
        || ctx.service().change_space(admin, form.write(), form.channel(), space, revision, change);
    let saved = with_retries(call).await?.value;
    Ok(SaveOutcome::Saved(saved.space.details.slug))
}

fn change_of(locale: &Locale, form: &Form, stored: &SpaceDetails) -> Result<SpaceChange, Failure> {
    let mut wrong = Vec::new();
    let rules = Some(rules_of(form, stored, &mut wrong)?);
    let slot_minutes =
        number(form, "slot_minutes", MIN_SLOT_MINUTES..=MAX_SLOT_MINUTES, &mut wrong);
    let closures = closures_of(locale, form, stored, &mut wrong)?;
    let visibility = visibility_of(form, &mut wrong);
    require_valid(wrong)?;

    let has_hours = DAYS.iter().any(|day| has_field(form, &typed_hours::field(day)));
    let trimmed = |name: &str| has_field(form, name).then(|| form.text(name).trim().to_owned());
    Ok(SpaceChange {
        slug: trimmed("slug"),
        name: trimmed("name"),
        time_zone: trimmed("time_zone"),
        slot_minutes,
        opening_hours: has_hours.then(|| typed_hours::read(form)),
        closures,
        rules,
        open: has_field(form, "open").then(|| form.optional("open").is_some()),
        visibility,
        address: form.change("address"),
    })
}

fn rules_of(
    form: &Form,
    stored: &SpaceDetails,
    wrong: &mut Vec<FieldError>,
) -> Result<RulesBody, Failure> {
    let switch = |name| has_field(form, name).then(|| form.optional(name).is_some());
    Ok(RulesBody {
        book_running_slot: switch(RUNNING_SLOT),
        charge_no_shows: switch(CHARGE_NO_SHOWS),
        approval: switch(APPROVAL),
        public_requests: switch(PUBLIC_REQUESTS),
        questions: questions::of_form(form),
        ..RuleEditor::of_space(stored).read(form, wrong)?
    })
}

/// Whether the form has this field. A box that was unticked sends only the value that it was first
/// shown with, and the [earlier form](earlier_form) has every field.
fn has_field(form: &Form, name: &str) -> bool {
    form.has(name) || form.has(&first(name)) || !form.has(PART)
}

fn closures_of(
    locale: &Locale,
    form: &Form,
    stored: &SpaceDetails,
    wrong: &mut Vec<FieldError>,
) -> Result<Option<Vec<ClosureBody>>, Failure> {
    if form.text(PART) == holidays::PART {
        return holidays::read(form, &stored.closures).map(Some);
    }
    Ok(has_field(form, "closures").then(|| closures::read(locale, form, wrong)))
}

fn visibility_of(form: &Form, wrong: &mut Vec<FieldError>) -> Option<VisibilityBody> {
    match form.text("visibility").as_str() {
        "" => None,
        "public" => Some(VisibilityBody::Public),
        "members" => Some(VisibilityBody::Members),
        _ => {
            wrong.push(FieldError::new("/visibility", "not_an_option", "it is public or members"));
            None
        }
    }
}

/// Points an error at the field that causes it.
fn point_at_field(error: &mut FieldError, form: &Form) {
    point_at_rule(error);
    typed_hours::point_at_day(error);
    questions::point_at_row(error, form);

    if form.text(PART) == holidays::PART {
        holidays::point_at_field(error, form);
    } else {
        closures::point_at_line(error, form);
    }
}
