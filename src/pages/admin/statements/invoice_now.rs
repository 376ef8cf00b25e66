//! "Invoice now": the card on a payer's page, and the preview from which an invoice is issued.

use axum::extract::Path;
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_api::statements::wire::invoice::NewInvoice;
use mesto_booking::model::Payer;
use mesto_booking::values::{Amount, Month, gate};
use mesto_service::Failure;
use mesto_service::use_cases::statements::issuing::MAX_MONTHS_AHEAD;
use mesto_service::use_cases::{InvoicePreview, InvoiceRequest};

use super::{billing, charges, issued, own_page, parse_payer};
use crate::PageResult;
use crate::admin::{context::AdminContext, layout::page};
use crate::memberships::{documents, month_and_year};
use crate::shared::{
    alert::alert, calls::with_retries, context::PageContext, field::Field, flash::Flash,
    form::Form, layout::icon,
};

/// How many months ahead a member's or a team's first invoice is looked for.
const MONTHS_TO_FIRST_FEE: u32 = 3;
/// A payer's card has their latest invoices, and the others in a fold.
const OPEN_ROWS: usize = 3;

pub(in crate::admin) fn path(payer: Payer) -> String {
    format!("/admin/invoice/{payer}")
}

pub(in crate::admin) fn is_offered(ctx: &PageContext) -> bool {
    ctx.service().is_enabled(gate::STORES_INVOICES) && ctx.service().has_amounts()
}

/// The card on a payer's own page, for the administrators of a space that has prices.
pub(in crate::admin) fn card(ctx: &PageContext, payer: Payer) -> Result<Html, Failure> {
    let Some(caller) = ctx.caller().filter(|_| ctx.admin().is_ok() && is_offered(ctx)) else {
        return Ok(html! {});
    };

    let locale = &ctx.locale;
    let invoices = ctx.service().invoices_of(caller, payer)?;
    let (open, folded) = invoices.split_at(OPEN_ROWS.min(invoices.len()));
    Ok(html! {
        section.card.own-invoice #invoices {
            div.card-head {
                h2 { (locale.t("invoices-issued")) }
                a.button.small href=(path(payer)) { (locale.t("invoice-now")) }
            }
            @if open.is_empty() {
                p.fine { (locale.t("invoices-none")) }
            } @else {
                (documents::list(locale, issued::PATH, open))
            }
            @if !folded.is_empty() {
                details.own-invoice {
                    summary { (locale.t_with("turnover-more", &[("count", folded.len().into())])) }
                    (documents::list(locale, issued::PATH, folded))
                }
            }
        }
    })
}

pub(crate) async fn show(admin_ctx: AdminContext, Path(payer): Path<String>) -> PageResult {
    let payer = parse_payer(&payer)?;
    let mut request = InvoiceRequest { payer, date: None, until: None, shown_total: None };
    let usual = preview_of(&admin_ctx, &request).await?;

    // A newcomer may begin next month, and a customer may have booked far ahead.
    let months_ahead = match payer {
        _ if !usual.document.lines.is_empty() => 0,
        Payer::Customer(_) => MAX_MONTHS_AHEAD,
        Payer::Member(_) | Payer::Team(_) if usual.is_first => MONTHS_TO_FIRST_FEE,
        Payer::Member(_) | Payer::Team(_) => 0,
    };
    for month in months_from(usual.document.head.month(), months_ahead).skip(1) {
        request.until = Some(month);
        let later = preview_of(&admin_ctx, &request).await?;
        if !later.document.lines.is_empty() {
            return Ok(preview_page(&admin_ctx.ctx, &later, request.until, None));
        }
    }
    Ok(preview_page(&admin_ctx.ctx, &usual, None, None))
}

/// Issues the invoice, or shows it again with the form's date and month.
pub(crate) async fn submit(
    admin_ctx: AdminContext,
    Path(payer): Path<String>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let usual =
        InvoiceRequest { payer: parse_payer(&payer)?, date: None, until: None, shown_total: None };
    let typed = NewInvoice { payer, date: form.optional("date"), until: form.optional("until") };
    let shown_total = Some(Amount(form.text("total").parse().unwrap_or_default()));
    let request = typed.parse().map(|request| InvoiceRequest { shown_total, ..request });

    let mut failure = None;
    if let Ok(request) = &request
        && !form.has("preview")
    {
        match with_retries(|| ctx.service().issue_invoice(admin, form.write(), request)).await {
            Ok(issued) => {
                let id = issued.value.document.id.ok_or(Failure::NotFound("invoice"))?;
                return Ok(Flash::new(ctx.locale.t("invoice-issued")).at(
                    ctx,
                    &issued::path(id),
                    "",
                ));
            }
            Err(refused) => failure = Some(refused),
        }
    }

    let wanted = async {
        let request = request?;
        Ok::<_, Failure>((preview_of(&admin_ctx, &request).await?, request.until))
    };
    let (preview, until) = match wanted.await {
        Ok(shown) => shown,
        Err(refused) => {
            failure = Some(refused);
            (preview_of(&admin_ctx, &usual).await?, None)
        }
    };
    let problem = failure.map(|failure| form.problem(ctx, failure)).transpose()?;
    Ok(preview_page(ctx, &preview, until, problem.as_ref()))
}

async fn preview_of(
    AdminContext { ctx, admin, .. }: &AdminContext,
    request: &InvoiceRequest,
) -> Result<InvoicePreview, Failure> {
    Ok(with_retries(|| ctx.service().preview_invoice(admin, request)).await?.value)
}

fn months_from(first: Month, more: u32) -> impl Iterator<Item = Month> {
    first.up_to(Month::from_number(first.number() + more))
}

fn preview_page(
    ctx: &PageContext,
    preview: &InvoicePreview,
    until: Option<Month>,
    problem: Option<&Problem>,
) -> axum::response::Response {
    let locale = &ctx.locale;
    let document = &preview.document;
    let payer = document.head.payer;
    let (section, own_page) = own_page(payer);
    let title = locale.t("invoice-now");

    let main = html! {
        a.to-list href=(own_page) { (icon("left")) (locale.t("invoice-back")) }
        div.page-head { h1 { (title) } }
        div.space-part.stack {
            (alert(ctx, problem))
            @if document.lines.is_empty() {
                p.lead #nothing-due { (locale.t("invoice-nothing-due")) }
                @if matches!(payer, Payer::Team(_)) { p.fine { (locale.t("invoice-team-hint")) } }
            } @else {
                (documents::card(locale, document))
                @if document.recipient.billing.as_ref().is_none_or(|it| it.address.is_none()) {
                    p.banner.waiting #no-address {
                        span { (locale.t("invoice-no-address")) }
                        a href=(billing::path(payer)) { (locale.t("billing-details")) }
                    }
                }
            }
            @if preview.unpriced > 0 {
                p.alert { (locale.t_with("invoice-unpriced", &[("count", preview.unpriced.into())])) }
            }
            (form(ctx, preview, until, problem))
            p.links {
                a href=(charges::path(payer, None)) { (locale.t("charge-add")) }
                a href=(billing::path(payer)) { (locale.t("billing-details")) }
            }
        }
    };
    page(ctx, section, title, &main).status_of(problem).show(ctx)
}

fn form(
    ctx: &PageContext,
    preview: &InvoicePreview,
    until: Option<Month>,
    problem: Option<&Problem>,
) -> Html {
    let locale = &ctx.locale;
    let document = &preview.document;
    let total = document.total();
    let Amount(shown_total) = total;

    let mut months = vec![(String::new(), locale.t("invoice-covers-usual"))];
    let first = document.head.month().previous().unwrap_or(Month::FIRST);
    for month in months_from(first, MAX_MONTHS_AHEAD + 1) {
        let name = [("month", month_and_year(locale, month).into())];
        months.push((month.to_string(), locale.t_with("invoice-covers-until", &name)));
    }
    let chosen = until.map_or_default(|month| month.to_string());
    let covers = Field::select("until", locale.t("invoice-covers"), months, &chosen);
    let date = Field::input("date", "date", locale.t("date"))
        .value(document.head.date.to_string())
        .required(true);

    html! {
        form.card.stack #issue method="post" action=(path(document.head.payer)) data-send {
            (ctx.hidden_fields())
            input type="hidden" name="total" value=(shown_total);
            div.columns { (date.show(ctx, problem)) (covers.show(ctx, problem)) }
            @if !document.lines.is_empty() {
                p.hint {
                    @if document.is_in_sequence {
                        (locale.t_with("invoice-gets-number", &[("number", document.number.as_str().into())])) " "
                    }
                    (locale.t("invoice-is-final"))
                }
            }

            // Enter presses the first button, which must not be the one that cannot be undone.
            p.actions {
                button name="preview" value="yes" { (locale.t("invoice-preview-again")) }
                @if !document.lines.is_empty() {
                    button.main {
                        (locale.t(if total < Amount::ZERO { "credit-note-issue" } else { "invoice-issue" }))
                    }
                }
            }
        }
    }
}
