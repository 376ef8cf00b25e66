//! Changes to the members that are selected in the directory.
//!
//! Each account is changed by a write of its own. A new plan passes through the review.

use std::collections::BTreeSet;
use std::sync::Arc;

use axum::response::Response;
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_api::wire::Fields;
use mesto_booking::model::{AccountDetailsChange, MembershipPlan, User};
use mesto_booking::values::{Change, LocalDate, Month, gate};
use mesto_service::shared::TermsStart;
use mesto_service::use_cases::imports::invitations::INVITATION_DAYS;
use mesto_service::use_cases::{InvitationReport, MembershipRequest, Reviewed, UserChange};
use mesto_service::{Failure, Service, Write};

use super::{PATH, directory::PAGE, name, plan_name};
use crate::{
    PageError, PageResult,
    admin::{
        context::AdminContext,
        layout::Section,
        memberships::dates,
        review::{self, Heading},
    },
    shared::{
        calls::{read, with_retries},
        context::PageContext,
        errors,
        field::Field,
        flash::Flash,
        form::Form,
    },
};

/// The actions, which show while a row is selected.
pub(super) fn bar(ctx: &PageContext, plans: &[MembershipPlan]) -> Html {
    let locale = &ctx.locale;
    let first_day = Field::input("date", "plan_from", locale.t("first-day"))
        .value(ctx.service().latest_date().to_string());

    html! {
        // Enter on a checkbox presses the first button, which must change nothing.
        button hidden disabled {}
        div.bulk-bar {
            strong data-selected=(locale.t("people-selected")) { (locale.t("people-selected")) }
            @if !plans.is_empty() {
                div role="group" aria-labelledby="bulk-plan" {
                    span #bulk-plan { (locale.t("membership-set")) }
                    @for plan in plans { button.small name="plan" value=(plan.id) { (plan.name) } }
                    button.small name="plan" value="" { (locale.t("membership-no-plan")) }
                    @if dates::are_offered(ctx) { (first_day.show(ctx, None)) }
                }
            }

            @if ctx.service().is_enabled(gate::STORES_ADMISSION) {
                button.small name="admitted" value="true" { (locale.t("admit")) }
            }
            button.small name="invite" value="yes" { (locale.t("people-invite-selected")) }
            button.small name="status" value="active" { (locale.t("user-admit")) }
            details {
                summary.grave { (locale.t("user-bar")) "…" }
                (Field::checkbox("cancel_bookings", locale.t("people-cancel-bookings"), false)
                    .hint(locale.t("people-cancel-is-final"))
                    .show(ctx, None))
                button.small.danger name="status" value="disabled" {
                    (locale.t("people-suspend-selected"))
                }
            }
        }
    }
}

/// The ids in some values, each of which may hold several.
fn ids(values: &[String]) -> BTreeSet<&str> {
    values.iter().flat_map(|value| value.split_whitespace()).collect()
}

pub(crate) async fn change(admin_ctx: AdminContext, form: Form) -> PageResult {
    if form.has("invite") {
        return invite(&admin_ctx, &form).await;
    }

    let changed = async {
        let users = selected(&admin_ctx, &form).await?;
        if form.has("plan") {
            set_plan(&admin_ctx, &form, &users).await
        } else if form.has("admitted") {
            set_admitted(&admin_ctx, &form, &users).await
        } else {
            set_status(&admin_ctx, &form, &users).await
        }
    };
    changed.await.map_err(|failure| PageError::of_form(failure, &admin_ctx.ctx, &form))
}

/// The selected accounts that exist.
async fn selected(admin_ctx: &AdminContext, form: &Form) -> Result<Vec<User>, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let ids = ids(form.all("users"));
    if ids.len() > PAGE {
        return Err(Failure::field("/users", "too_many", format!("select at most {PAGE}")));
    }

    let ids: Vec<_> = ids.into_iter().filter_map(|id| id.parse().ok()).collect();
    let found = read(|consistency| ctx.service().owners(admin, consistency, &ids)).await?;
    Ok(found.indexed.value.into_iter().flatten().collect())
}

/// Whether a failure concerns one account, so that the others can still be changed.
fn is_refusal(failure: &Failure) -> bool {
    matches!(
        failure,
        Failure::Refused(_) | Failure::NotFound(_) | Failure::Forbidden | Failure::Fields(_)
    )
}

async fn set_plan(
    admin_ctx: &AdminContext,
    form: &Form,
    users: &[User],
) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let locale = &ctx.locale;
    let wanted = &plan_change(form)?;
    let write = form.write();
    let first_day = first_day(ctx, form, write);

    let change = |service: Arc<Service>| async move {
        let mut refused = Vec::new();
        for user in users {
            // A plan would bring them back, which nobody means by selecting a whole page.
            if let Some(last) = user.membership_until().filter(|last| *last < first_day)
                && user.is_away_on(first_day)
            {
                let with = [("date", locale.short_date(last).into())];
                refused.push((user, locale.t_with("people-leaves-before", &with)));
                continue;
            }

            let id = user.id.to_string();
            match service.enter_terms(admin, &write.step(&id), &id, wanted.clone()).await {
                Ok(_) => {}
                Err(failure) if is_refusal(&failure) => refused.push((user, reason(ctx, &failure))),
                Err(failure) => return Err(failure),
            }
        }
        Ok(refused)
    };
    let reviewed = review::run(admin_ctx, form, change).await?;

    let plans = read(|consistency| ctx.service().plans(admin, consistency)).await?.indexed.value;
    let plan = plan_name(ctx, &form.text("plan"), &plans);
    match reviewed {
        Reviewed::Pending { review, value: refused } => {
            let with = [("count", users.len().into()), ("plan", plan.into())];
            let mut heading = Heading::new(Section::Users, locale.t_with("people-set-plan", &with));
            heading.remarks = refusals(ctx, &refused);
            review::page(admin_ctx, form, heading, &review).await
        }
        Reviewed::Saved { value: refused, undo } => {
            let changed = users.len() - refused.len();
            let with = [("count", changed.into()), ("plan", plan.into())];
            let text = with_refused(ctx, locale.t_with("people-plan-set", &with), refused.len());

            let flash = match refused.first() {
                Some((_, reason)) if changed == 0 => Flash::refusal(reason.clone()),
                _ => Flash::new(text),
            };
            Ok(review::with_undo(flash, undo).back(ctx, PATH))
        }
    }
}

fn plan_change(form: &Form) -> Result<UserChange, Failure> {
    let mut fields = Fields::new();
    let dates = fields.dates("plan_", form.optional("plan_from").as_ref(), Change::Keep);

    let plan_dates = fields.finish(Some(dates))?;
    let membership = MembershipRequest { plan_dates, ..MembershipRequest::default() };
    Ok(UserChange { plan: Change::to(form.optional("plan")), membership, ..UserChange::default() })
}

/// The day on which the new plan begins.
fn first_day(ctx: &PageContext, form: &Form, write: &Write) -> LocalDate {
    let today = ctx.service().latest_date();
    let typed = form.text("plan_from").parse().unwrap_or(today);

    match write.terms_start {
        TermsStart::ThisMonth => typed,
        TermsStart::NextMonth => Month::of(today).next().dates().next().unwrap_or(typed).max(typed),
    }
}

/// The members who stay as they are, each with the reason.
fn refusals(ctx: &PageContext, refused: &[(&User, String)]) -> Html {
    let heading = ctx.locale.t_with("people-not-changed", &[("count", refused.len().into())]);

    html! {
        @if !refused.is_empty() {
            div.alert #refused {
                strong { (heading) }
                ul.user-text {
                    @for (user, reason) in refused { li { (name(ctx, user)) ": " (reason) } }
                }
            }
        }
    }
}

fn reason(ctx: &PageContext, failure: &Failure) -> String {
    let problem = Problem::from(failure.clone());
    match problem.errors().first() {
        Some(error) => errors::field(&ctx.locale, error),
        None => errors::explanation(&ctx.locale, &problem),
    }
}

/// Suspends accounts, or reinstates them. Each write sets a value, so a repeat does no harm.
async fn set_status(
    admin_ctx: &AdminContext,
    form: &Form,
    users: &[User],
) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, caller } = admin_ctx;
    let suspends = match form.text("status").as_str() {
        "disabled" => true,
        "active" => false,
        _ => return Err(Failure::field("/status", "missing_field", "choose an action")),
    };

    let cancel_bookings = suspends && form.optional("cancel_bookings").is_some();
    let details = AccountDetailsChange { cancel_bookings, ..AccountDetailsChange::default() };
    let change = UserChange { disabled: Some(suspends), details, ..UserChange::default() };
    let write = Write::unkeyed(&ctx.context);

    let mut changed = Vec::new();
    let mut refused = 0;
    for user in users {
        if suspends && user.id == caller.user {
            refused += 1;
            continue;
        }

        let id = user.id.to_string();
        match with_retries(|| ctx.service().change_user(admin, &write, &id, change.clone())).await {
            Ok(new) if new.value.version != user.version => changed.push(id),
            Ok(_) => {}
            Err(failure) if is_refusal(&failure) => refused += 1,
            Err(failure) => return Err(failure),
        }
    }

    let id = if suspends { "people-were-suspended" } else { "people-were-admitted" };
    let mut text = ctx.locale.t_with(id, &[("count", changed.len().into())]);
    if cancel_bookings {
        text = format!("{text} {}", ctx.locale.t("people-bookings-cancelled"));
    }

    let mut flash = Flash::new(with_refused(ctx, text, refused));
    if !changed.is_empty() {
        let former = if suspends { "active" } else { "disabled" };
        let fields = [("status", former.to_owned()), ("users", changed.join(" "))];
        flash = flash.undo(PATH.to_owned(), fields);
    }
    Ok(flash.back(ctx, PATH))
}

/// Admits the strangers among the accounts, or takes that back.
async fn set_admitted(
    admin_ctx: &AdminContext,
    form: &Form,
    users: &[User],
) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let admits = form.text("admitted") == "true";
    let staff = (*admin).into();
    let write = Write::unkeyed(&ctx.context);

    let mut changed = Vec::new();
    let mut refused = 0;
    for user in users.iter().filter(|user| user.is_admitted() != admits) {
        match with_retries(|| ctx.service().set_admitted(&staff, &write, user.id, admits)).await {
            Ok(_) => changed.push(user.id.to_string()),
            Err(failure) if is_refusal(&failure) => refused += 1,
            Err(failure) => return Err(failure),
        }
    }

    let id = if admits { "people-now-admitted" } else { "people-now-strangers" };
    let text = ctx.locale.t_with(id, &[("count", changed.len().into())]);
    let mut flash = Flash::new(with_refused(ctx, text, refused));
    if !changed.is_empty() {
        let fields = [("admitted", (!admits).to_string()), ("users", changed.join(" "))];
        flash = flash.undo(PATH.to_owned(), fields);
    }
    Ok(flash.back(ctx, PATH))
}

/// Adds how many accounts could not be changed, if any.
fn with_refused(ctx: &PageContext, text: String, refused: usize) -> String {
    if refused == 0 {
        return text;
    }
    format!("{text} {}", ctx.locale.t_with("people-not-changed", &[("count", refused.into())]))
}

async fn invite(AdminContext { ctx, admin, .. }: &AdminContext, form: &Form) -> PageResult {
    let selected = ids(form.all("users")).into_iter().take(PAGE);
    let users = Vec::from_iter(selected.filter_map(|id| id.parse().ok()));

    let call = || ctx.service().invite_members(admin, form.write(), &users);
    let report = form.submit(ctx, call).await?;
    Ok(invitation_flash(ctx, report).back(ctx, PATH))
}

/// Says how many invitations were sent, and why any selected member got none.
fn invitation_flash(ctx: &PageContext, report: InvitationReport) -> Flash {
    let locale = &ctx.locale;
    if report == InvitationReport::default() {
        return Flash::refusal(locale.t("invited-nobody-selected"));
    }

    let counts = [
        ("invited-already", report.still_invited),
        ("invited-can-sign-in", report.can_sign_in),
        ("invited-inactive", report.inactive),
    ];
    let mut sentences = Vec::new();
    if report.sent > 0 {
        sentences.push(ctx.email_text("invited-sent", &[("count", report.sent.into())]));
    }
    for (id, count) in counts {
        if count > 0 {
            let with = [("count", count.into()), ("days", INVITATION_DAYS.into())];
            sentences.push(locale.t_with(id, &with));
        }
    }

    let text = sentences.join(" ");
    if report.sent == 0 {
        Flash::refusal(format!("{} {text}", locale.t("invited-none")))
    } else {
        Flash::new(text)
    }
}
