//! The settings of invoices that change amounts or dates. They are reviewed, and can be undone.

use std::sync::Arc;

use axum::response::Response;
use maud::{Html, html};
use mesto_api::statements::wire::price::InvoicingPatch;
use mesto_booking::model::MAX_DUE_DAYS;
use mesto_booking::values::{LocalDate, Month};
use mesto_service::use_cases::{Prices, Review, Reviewed};
use mesto_service::{Failure, Service};

use super::{PATH, Sent, Setting, finish};
use crate::PageResult;
use crate::admin::statements::{has_billing, moving_in, prices, way_back};
use crate::admin::{
    context::AdminContext,
    done,
    inputs::{number, require_valid},
    layout::Section,
    review::{self, Heading},
    rows,
};
use crate::memberships::{month_and_year, month_name};
use crate::shared::{
    context::PageContext, draft::first, field::Field, form::Form, links, locale::Locale,
};

const TERMS: &str = "invoicing-terms";
const MOVING_IN: &str = "invoicing-moving-in";

/// The page, with the form of the currency open. `from` is the month that its change begins with.
pub(in crate::admin::statements) fn terms_path(from: Option<Month>) -> String {
    let from = from.map_or_default(|month| month.to_string());
    rows::opened(&links::with_given(PATH, [("from", from)]), TERMS)
}

pub(in crate::admin::statements) fn moving_in_path() -> String {
    rows::opened(PATH, MOVING_IN)
}

pub(in crate::admin) fn moving_in_in_words(locale: &Locale, until: LocalDate) -> String {
    locale.t_with("moving-in-is", &[("date", locale.full_date(until).into())])
}

pub(super) fn fold(ctx: &PageContext, prices: &Prices, sent: Sent<'_>) -> Html {
    let sent = sent.filter(|(form, _)| form.path() == PATH && !form.has(moving_in::FIELD));
    let setting = Setting { ctx, id: TERMS, action: PATH, sent };
    let draft = setting.draft();
    let locale = &ctx.locale;
    let settings = prices.list.invoicing.of(prices.current);

    let currency = Field::text("currency", locale.t("currency")).attribute("placeholder", "EUR");
    let due_days = Field::input("number", "due_days", locale.t("invoicing-due-days"));
    let timings = [("no", "fees-afterwards"), ("yes", "fees-in-advance")]
        .map(|(value, message)| (value.to_owned(), locale.t(message)));
    let timing = if settings.fees_in_advance.is_some() { "yes" } else { "no" };
    let (_, query) = ctx.back().split_once('?').unwrap_or_default();
    let from = links::parameter(query, "from").unwrap_or_default();

    let fields = html! {
        div.side-by-side {
            (draft.field(currency, settings.currency.code().unwrap_or_default()))
            (draft.field(due_days, &settings.due_days.to_string()))
        }
        @if has_billing(ctx) {
            (draft.choice("fees_in_advance", &locale.t("fees-timing"), timings, timing))
            p.hint { (locale.t("fees-timing-hint")) }
        }
        (draft.checkbox("prorate", locale.t("invoicing-prorate"), settings.prorate))
        (draft.field(prices::from_field(ctx, "price-from-hint"), &from))
    };
    setting.show(in_words(locale, prices), &fields)
}

fn in_words(locale: &Locale, prices: &Prices) -> Html {
    let history = &prices.list.invoicing;
    let settings = history.of(prices.current);
    let mut later = history.0.range(prices.current.next()..);
    let planned = later.next().map(|(month, _)| month_name(locale, *month));

    html! {
        @if let Some(currency) = settings.currency.code() { (currency) " · " }
        (locale.t_with("invoicing-due-in", &[("days", settings.due_days.into())])) " · "
        @if settings.fees_in_advance.is_some() { (locale.t("invoicing-in-advance")) " · " }
        (locale.t(if settings.prorate { "invoicing-prorated" } else { "invoicing-whole-months" }))
        @if let Some(month) = planned {
            " " span.tag { (locale.t_with("invoicing-changes-in", &[("month", month.into())])) }
        }
    }
}

pub(super) fn moving_in_fold(ctx: &PageContext, prices: &Prices, sent: Sent<'_>) -> Html {
    let sent = sent.filter(|(form, _)| form.has(moving_in::FIELD));
    let setting = Setting { ctx, id: MOVING_IN, action: PATH, sent };
    let locale = &ctx.locale;
    let until = prices.list.invoicing.invoiced_until();

    let state = match until {
        Some(until) => moving_in_in_words(locale, until),
        None => locale.t("moving-in-none"),
    };
    let saved = until.map_or_default(|until| until.to_string());
    setting.show(html! { (state) }, &setting.draft().field(moving_in::field(locale), &saved))
}

pub(crate) async fn change(admin_ctx: AdminContext, form: Form) -> PageResult {
    finish(&admin_ctx, &form, review_or_save(&admin_ctx, &form).await).await
}

async fn review_or_save(admin_ctx: &AdminContext, form: &Form) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let patch = patch_of(form)?;
    let request = &patch.parse()?;
    let write = form.write();

    let change = |service: Arc<Service>| async move {
        service.save_invoicing(admin, write, request).await.map(drop)
    };
    match review::run(admin_ctx, form, change).await? {
        Reviewed::Pending { review, .. } => {
            let heading = Heading {
                section: Section::Invoicing,
                title: ctx.locale.t("invoicing"),
                remarks: remark_on_switching(&ctx.locale, form, &review),
            };
            review::page(admin_ctx, form, heading, &review).await
        }
        Reviewed::Saved { undo, .. } => {
            Ok(way_back::or_at(review::with_undo(done(ctx, "saved"), undo), ctx, PATH))
        }
    }
}

fn is_edited(form: &Form, name: &str) -> bool {
    form.text(name) != form.text(&first(name))
}

fn patch_of(form: &Form) -> Result<InvoicingPatch, Failure> {
    if form.has(moving_in::FIELD) {
        let invoiced_until = Some(form.text(moving_in::FIELD));
        return Ok(InvoicingPatch { invoiced_until, ..InvoicingPatch::default() });
    }

    let mut wrong = Vec::new();
    let due_days = number(form, "due_days", 0..=MAX_DUE_DAYS, &mut wrong);
    require_valid(wrong)?;

    // A field that is left as it was must not reach the other months of the change.
    let names = ["currency", "due_days", "prorate", "fees_in_advance"];
    let has_edit = names.into_iter().any(|name| is_edited(form, name));
    let is_sent = |name| is_edited(form, name) || !has_edit;
    let timing = form.optional("fees_in_advance").filter(|_| is_sent("fees_in_advance"));

    Ok(InvoicingPatch {
        currency: form.optional("currency").filter(|_| is_sent("currency")),
        due_days: due_days.filter(|_| is_sent("due_days")).map(i64::from),
        prorate: is_sent("prorate").then(|| form.has("prorate")),
        fees_in_advance: timing.map(|answer| answer == "yes"),
        from: prices::month_in(form, "from"),
        ..InvoicingPatch::default()
    })
}

/// Says which invoices have the fees of two months, or of none, when fees in advance are switched.
fn remark_on_switching(locale: &Locale, form: &Form, review: &Review) -> Html {
    let changes = review.payers.iter().flat_map(|payer| &payer.months);
    let first_changed = changes.map(|change| change.first).min();
    let Some(month) = first_changed.filter(|_| is_edited(form, "fees_in_advance")) else {
        return html! {};
    };

    let is_switched_on = form.text("fees_in_advance") == "yes";
    let message = if is_switched_on { "review-two-fees" } else { "review-no-fee" };
    let months = [
        ("month", month_and_year(locale, month).into()),
        ("next", month_and_year(locale, month.next()).into()),
    ];
    html! { p.banner #switching { (locale.t_with(message, &months)) } }
}
