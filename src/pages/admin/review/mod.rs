//! The review that every change of terms passes through, and its Undo.
//!
//! A form is sent twice. The first time, its handler shows what the change would do, with the
//! form's fields hidden in the page. The second time they come with the review's digest, and are
//! saved if the review is still the same.

mod bookings;
mod payers;
mod prices;
mod table;
mod totals;
pub(super) mod undo;

use std::sync::Arc;

use axum::response::Response;
use maud::{Html, html};
use mesto_booking::values::{Change, Month};
use mesto_service::shared::collation::sorted_by_name;
use mesto_service::use_cases::{BookingEffect, Review, Reviewed, SettingsChange, Warning};
use mesto_service::{Failure, Service};

pub(super) use self::undo::{undo_button, with_undo, with_undo_to};
use super::context::AdminContext;
use super::layout::{self, Section};
use crate::memberships::month_name;
use crate::shared::calls::{read, with_retries};
use crate::shared::context::PageContext;
use crate::shared::field::Field;
use crate::shared::form::{Form, NEXT_MONTH, TERMS_FROM};

/// The field with the digest of the review that was shown.
pub(super) const DIGEST: &str = "review";
/// The field with a default plan that the review has offered, and that joins the change.
const DEFAULT_PLAN: &str = "review_default_plan";

/// The words above a review.
pub(super) struct Heading {
    pub(super) section: Section,
    pub(super) title: String,
    /// Anything else that is worth knowing about this change.
    pub(super) remarks: Html,
}

impl Heading {
    pub(super) fn new(section: Section, title: String) -> Self {
        Self { section, title, remarks: html! {} }
    }
}

/// Saves a form's change if its review has been confirmed, or is empty. `change` must write only
/// through the service that it is given.
pub(super) async fn run<T, F>(
    admin_ctx: &AdminContext,
    form: &Form,
    change: impl Fn(Arc<Service>) -> F,
) -> Result<Reviewed<T>, Failure>
where
    F: Future<Output = Result<T, Failure>>,
{
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let confirmed = form.optional(DIGEST);

    let whole_change = async |service: Arc<Service>| {
        let value = with_retries(|| change(Arc::clone(&service))).await?;
        set_default_plan(admin_ctx, form, &service).await?;
        Ok(value)
    };
    with_retries(|| ctx.service().review_or_save(admin, confirmed.as_deref(), &whole_change)).await
}

async fn set_default_plan(
    admin_ctx: &AdminContext,
    form: &Form,
    service: &Arc<Service>,
) -> Result<(), Failure> {
    let Some(plan) = form.optional(DEFAULT_PLAN) else {
        return Ok(());
    };

    let change = SettingsChange { default_plan: Change::Set(plan), ..SettingsChange::default() };
    let write = form.write().step(DEFAULT_PLAN);
    with_retries(|| service.change_settings(&admin_ctx.admin, &write, change.clone())).await?;
    Ok(())
}

/// The page that shows a review, and sends `form` again as confirmed.
pub(super) async fn page(
    admin_ctx: &AdminContext,
    form: &Form,
    heading: Heading,
    review: &Review,
) -> Result<Response, Failure> {
    let ctx = &admin_ctx.ctx;
    let locale = &ctx.locale;
    let offer = default_plan_offer(admin_ctx, form, review).await?;

    let cancelled = review.bookings.iter().filter(|it| it.effect == BookingEffect::Cancelled);
    let save = locale.t_with("review-save", &[("count", cancelled.count().into())]);

    let main = html! {
        section.card.review #review {
            p.eyebrow { (locale.t("review-nothing-saved")) }
            h1.user-text { (heading.title) }
            @if form.has(DIGEST) { (stale_banner(ctx)) }
            (heading.remarks)
            (sections(ctx, review, &offer))

            div.actions {
                a.button data-back hidden href=(ctx.back()) { (locale.t("back")) }
                form method="post" action=(form.path()) data-send {
                    (resent_fields(ctx, form, &[]))
                    input type="hidden" name=(DIGEST) value=(review.digest());
                    button.main { (save) }
                }
                (next_month_offer(ctx, form, review))
            }
        }
    };
    Ok(layout::page(ctx, heading.section, heading.title, &main).show(ctx))
}

/// All that a review has found, for a page that has a form of its own.
pub(super) fn contents(ctx: &PageContext, review: &Review) -> Html {
    let offer = html! {
        @if is_anybody_unlimited(review) {
            p.banner {
                span { (ctx.locale.t("review-unlimited-why")) }
                a href=(super::settings::default_plan_url()) target="_blank" {
                    (ctx.locale.t("default-plan"))
                }
            }
        }
    };
    html! { div.review { (sections(ctx, review, &offer)) } }
}

fn sections(ctx: &PageContext, review: &Review, offer: &Html) -> Html {
    html! {
        (prices::show(ctx, review))
        (payers::show(ctx, review))
        (offer)
        (bookings::show(ctx, review))
    }
}

/// Says that a confirmed review was out of date.
pub(super) fn stale_banner(ctx: &PageContext) -> Html {
    html! { p.alert #review-stale role="alert" { (ctx.locale.t("review-stale")) } }
}

/// The fields of a form as it was sent, without a digest and without those that are `replaced`.
/// They get a new key, so that a change which was undone can be made again.
fn resent_fields(ctx: &PageContext, form: &Form, replaced: &[&str]) -> Html {
    html! {
        (ctx.hidden_fields())
        @for (name, value) in form.pairs() {
            @if ![DIGEST, "key", "page"].contains(&name) && !replaced.contains(&name) {
                input type="hidden" name=(name) value=(value);
            }
        }
    }
}

fn is_anybody_unlimited(review: &Review) -> bool {
    let mut warnings = review.payers.iter().flat_map(|payer| &payer.warnings);
    warnings.any(|warning| matches!(warning, Warning::Unlimited(_)))
}

/// The form that adds a default plan to the change, or the remark that one has been added.
async fn default_plan_offer(
    admin_ctx: &AdminContext,
    form: &Form,
    review: &Review,
) -> Result<Html, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let locale = &ctx.locale;

    // A form with a default plan of its own is where that is decided.
    let is_offered = is_anybody_unlimited(review) && !form.has("default_plan");
    if !is_offered && !form.has(DEFAULT_PLAN) {
        return Ok(html! {});
    }

    let plans = read(|consistency| ctx.service().plans(admin, consistency)).await?.indexed.value;
    let plans = sorted_by_name(&plans, |plan| plan.name.as_str());
    let options = plans.iter().map(|plan| (plan.id.to_string(), plan.name.to_string()));
    let none = (String::new(), locale.t("default-plan-none"));
    let plan = Field::select(
        DEFAULT_PLAN,
        locale.t("default-plan"),
        std::iter::once(none).chain(options),
        &form.text(DEFAULT_PLAN),
    );

    Ok(html! {
        form.banner #default-plan-offer method="post" action=(form.path()) data-send {
            (resent_fields(ctx, form, &[DEFAULT_PLAN]))
            p { (locale.t(if is_offered { "review-unlimited-why" } else { "default-plan-hint" })) }
            (plan.show(ctx, None))
            button.small { (locale.t("review-again")) }
        }
    })
}

/// For allowances, which hold for whole months: the button that leaves this month as it is.
fn next_month_offer(ctx: &PageContext, form: &Form, review: &Review) -> Html {
    let current = Month::of(ctx.service().latest_date());
    let mut months = review.payers.iter().flat_map(|payer| &payer.months);
    let changes_this_month = months.any(|change| change.contains(current));
    if !changes_this_month || !form.has(TERMS_FROM) || form.text(TERMS_FROM) == NEXT_MONTH {
        return html! {};
    }

    let month = month_name(&ctx.locale, current.next());
    html! {
        form #next-month method="post" action=(form.path()) data-send {
            (resent_fields(ctx, form, &[TERMS_FROM]))
            input type="hidden" name=(TERMS_FROM) value=(NEXT_MONTH);
            button { (ctx.locale.t_with("terms-begin-next", &[("month", month.into())])) }
        }
    }
}
