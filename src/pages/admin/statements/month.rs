//! Month's end: how much there is to invoice, what to check, and who pays.

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_booking::model::{Payer, RetentionChange, USUAL_INVOICE_NAMES_DAYS};
use mesto_booking::values::{Added, Month, gate};
use mesto_service::use_cases::{InvoiceFile, MonthInvoices, SettingsChange, Statement};
use mesto_service::{Consistency, Failure};

use super::checks::{self, Check};
use super::export_menu::ExportMenu;
use super::payers::{self, Filter};
use super::{
    PATH, closing, has_amounts, has_billing, is_invoiced_elsewhere, issued, moving_in, path_of,
    totals, turnover,
};
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        layout::{Section, page},
    },
    memberships::{lines, month_and_year, month_name},
    shared::{calls::read, context::PageContext, flash::Flash, form::Form, layout::icon},
};

pub(crate) async fn show(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;
    let filter = Filter::parse(&query.unwrap_or_default());

    let found =
        read(|consistency| service.month_invoices(admin, consistency, filter.month, None)).await?;
    let MonthInvoices { statement, all } = &found.indexed.value;
    let month = statement.month;
    let invoices = statement.invoices();
    let file = InvoiceFile::of(all, &statement.prices, statement.prices.accounting.program, true);
    let can_close = closing::is_possible(ctx, statement);
    let checks = if filter.is_everybody() || can_close {
        checks::find(&admin_ctx, statement, &invoices, &file).await?
    } else {
        Vec::new()
    };

    let settings = service.settings(admin, Consistency::LOCAL).await?.value;
    let offers_names =
        settings.invoice_names_days.is_none() && service.is_enabled(gate::HAS_STATEMENTS);
    let waiting = service.month_to_close(admin).await?.filter(|open| *open < month);

    let export = ExportMenu { locale, month, payer: filter.team.map(Payer::Team) };
    let main = html! {
        div.page-head.month-head {
            (heading(ctx, statement, &filter))
            div.buttons {
                @if can_close { (closing::form(&admin_ctx, statement, &checks).await?) }
                (export.with_invoices(&found.indexed.value, &file, has_billing(ctx)))
            }
        }

        (filter.ignored.show(locale))
        @if offers_names { (names_offer(ctx)) }
        (status(ctx, statement, waiting))

        // These are about everybody, so a filtered list and its further pages leave them out.
        @if filter.is_everybody() {
            (moving_in::question(&admin_ctx, statement).await?)
            (cards(&admin_ctx, statement, &checks).await?)
            (issued::early_card(locale, all))
        }
        (payers::card(ctx, &found.indexed.value, &invoices, &filter))
    };

    Ok(page(ctx, Section::Statement, locale.t("statement"), &main).as_of(&found).show(ctx))
}

/// The month's name and state, after the links to the month before and the month after.
fn heading(ctx: &PageContext, statement: &Statement, filter: &Filter) -> Html {
    let locale = &ctx.locale;
    let month = statement.month;
    let steps = [(month.previous(), "left"), (Some(month.next()), "right")];
    let team = filter.team.map(Payer::Team);
    let chosen_team = statement.teams().find(|entry| Some(entry.figures.payer) == team);

    html! {
        div.month-title {
            nav aria-label=(locale.t("usage-month")) {
                @for (other, direction) in steps {
                    @if let Some(other) = other {
                        a.button.small href=(filter.link(other)) aria-label=(month_and_year(locale, other)) {
                            (icon(direction))
                        }
                    }
                }
            }
            h1 {
                span.vh { (locale.t("statement")) ": " } (month_and_year(locale, month))
                @if let Some(team) = chosen_team { " " small.user-text { (team.name()) } }
                " " (lines::closed_tag(locale, statement))
                @if closing::is_possible(ctx, statement) { span.tag.waiting { (locale.t("statement-ended")) } }
            }
        }
    }
}

async fn cards(
    admin_ctx: &AdminContext,
    statement: &Statement,
    checks: &[Check],
) -> Result<Html, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let turns = service.turnover(admin, statement.month).await?;

    let last = match statement.month.previous().filter(|_| has_amounts(statement)) {
        Some(month) => Some(service.statement(admin, Consistency::LOCAL, Some(month)).await?.value),
        None => None,
    };

    Ok(html! {
        div.month-cards {
            @if has_amounts(statement) { (totals::card(&ctx.locale, statement, last.as_ref())) }
            @if !is_invoiced_elsewhere(statement) { (checks::card(&ctx.locale, checks)) }
            (turnover::card(ctx, statement.month, &turns))
        }
    })
}

/// Says why a month cannot be closed. `waiting` is an earlier month that is still to be closed.
fn status(ctx: &PageContext, statement: &Statement, waiting: Option<Month>) -> Html {
    let locale = &ctx.locale;
    let remark = moving_in::remark(locale, statement);
    if is_invoiced_elsewhere(statement) {
        return remark;
    }

    html! {
        (remark)
        @if statement.closed_at.is_some() {
            p.hint { (locale.t("statement-closed-why")) }
        } @else if !statement.has_ended {
            p.hint {
                (locale.t("statement-hint"))
                @if ctx.service().is_enabled(gate::HAS_STATEMENTS) {
                    " " (locale.t("problem-month-not-ended-why"))
                }
                @if let Some(month) = waiting {
                    " "
                    a href=(path_of(month)) {
                        (locale.t_with("statement-waits", &[("month", month_name(locale, month).into())]))
                    }
                }
            }
        }
    }
}

/// Renders the offer to keep names for invoices, in an upgraded cluster whose owner has not chosen
/// yet.
fn names_offer(ctx: &PageContext) -> Html {
    let locale = &ctx.locale;
    let days = [("days", USUAL_INVOICE_NAMES_DAYS.into())];
    html! {
        form.banner #names-offer method="post" action=(PATH) data-send {
            (ctx.hidden_fields())
            p { (locale.t("statement-names-offer")) }
            button.small name="invoice_names_days" value=(USUAL_INVOICE_NAMES_DAYS) {
                (locale.t_with("statement-names-keep", &days))
            }
            button.small name="invoice_names_days" value="0" {
                (locale.t("statement-names-decline"))
            }
        }
    }
}

/// Takes the answer to [`names_offer`].
pub(crate) async fn keep_names(admin_ctx: AdminContext, form: Form) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;

    let change = SettingsChange {
        retention: RetentionChange {
            invoice_names_days: Added(form.text("invoice_names_days").parse().ok()),
            ..RetentionChange::default()
        },
        ..SettingsChange::default()
    };

    form.submit(ctx, || ctx.service().change_settings(admin, form.write(), change.clone())).await?;
    Ok(Flash::new(ctx.locale.t("statement-names-saved")).back(ctx, PATH))
}
