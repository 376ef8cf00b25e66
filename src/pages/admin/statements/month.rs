//! Month's end: what to check, who is invoiced for what, and closing the month.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_booking::model::{Payer, RetentionChange, USUAL_INVOICE_NAMES_DAYS};
use mesto_booking::values::{Added, Month, gate};
use mesto_service::use_cases::{Invoice, SettingsChange, Statement};
use mesto_service::{Consistency, Failure};

use super::checks::Checks;
use super::payers::{self, Filter};
use super::{PATH, path_of, turnover};
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        imports,
        layout::{Section, page},
    },
    memberships::{lines, month_links, month_name},
    shared::{calls::read, context::PageContext, flash::Flash, form::Form},
};

pub(crate) async fn show(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;
    let filter = Filter::parse(&query.unwrap_or_default());

    let found = read(|consistency| service.statement(admin, consistency, filter.month)).await?;
    let statement = &found.indexed.value;
    let month = statement.month;
    let invoices = statement.invoices();

    let settings = service.settings(admin, Consistency::LOCAL).await?.value;
    let offers_names =
        settings.invoice_names_days.is_none() && service.is_enabled(gate::HAS_STATEMENTS);
    let waiting = service.month_to_close(admin).await?.filter(|open| *open < month);

    // The cards are about everybody, so a filtered list and its further pages leave them out.
    let checks = Checks::of(statement, &invoices);
    let mut cards = html! {};
    if filter.is_everybody() {
        let turns = service.turnover(admin, month).await?;
        let to_check = checks.card(&admin_ctx).await?;
        cards = html! {
            div.month-cards {
                (to_check) (turnover::card(ctx, month, &turns)) (total_card(ctx, statement, &invoices))
            }
        };
    }

    let team = filter.team.map(Payer::Team);
    let chosen_team = statement.teams().find(|entry| Some(entry.figures.payer) == team);
    let is_offered = |invoice: &&Invoice<'_>| {
        !statement.prices.is_empty()
            && invoice.owed().next().is_some()
            && team.is_none_or(|team| team == invoice.payer)
    };
    let main = html! {
        div.page-head.month-head {
            h1 {
                span.vh { (locale.t("statement")) ": " } (month_name(locale, month))
                @if let Some(team) = chosen_team { " " small.user-text { (team.name()) } }
                " " (lines::closed_tag(locale, statement))
                @if can_close(ctx, statement) { span.tag.waiting { (locale.t("statement-ended")) } }
            }
            div.buttons {
                (month_links(locale, &filter.link(month), month))
                @if can_close(ctx, statement) { (close_form(ctx, month, &checks)) }
                (imports::statement_menu(ctx, month, team, invoices.iter().filter(is_offered).count()))
            }
        }

        (filter.ignored.show(locale))
        @if offers_names { (names_offer(ctx)) }
        (status(ctx, statement, waiting))
        (cards)
        (payers::card(ctx, statement, &invoices, &filter))
    };

    Ok(page(ctx, Section::Statement, locale.t("statement"), &main).as_of(&found).show(ctx))
}

fn can_close(ctx: &PageContext, statement: &Statement) -> bool {
    statement.has_ended
        && statement.closed_at.is_none()
        && ctx.service().is_enabled(gate::HAS_STATEMENTS)
}

fn total_card(ctx: &PageContext, statement: &Statement, invoices: &[Invoice<'_>]) -> Markup {
    if statement.prices.is_empty() {
        return html! {};
    }

    let locale = &ctx.locale;
    let total = invoices.iter().map(Invoice::total).sum();
    let unpriced = invoices.iter().flat_map(Invoice::unpriced).count();
    html! {
        section.card #month-total {
            h2 { (locale.t("statement-to-invoice-net")) }
            p.figure { (locale.money(total, statement.prices.currency(statement.month))) }
            @if unpriced > 0 {
                p.fine { (locale.t_with("statement-without-unpriced", &[("count", unpriced.into())])) }
            }
        }
    }
}

/// Says why a month cannot be closed. `waiting` is an earlier month that is still to be closed.
fn status(ctx: &PageContext, statement: &Statement, waiting: Option<Month>) -> Markup {
    let locale = &ctx.locale;
    html! {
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

fn close_form(ctx: &PageContext, month: Month, checks: &Checks<'_>) -> Markup {
    let locale = &ctx.locale;
    let label = locale.t_with("statement-close", &[("month", month_name(locale, month).into())]);
    html! {
        details.link-menu #close data-popup {
            summary.button.small.main { (label) "…" }
            form.popup method="post" action={ "/admin/statements/" (month) "/close" } data-send {
                (ctx.hidden_fields())
                p { (locale.t("statement-close-why")) }
                (checks.before_closing(locale))
                button.main { (label) }
            }
        }
    }
}

/// Renders the offer to keep names for invoices, in an upgraded cluster whose owner has not chosen
/// yet.
fn names_offer(ctx: &PageContext) -> Markup {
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

pub(crate) async fn close(
    admin_ctx: AdminContext,
    Path(month): Path<String>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let month: Month = month.parse().map_err(|_| Failure::NotFound("month"))?;
    form.submit(ctx, || ctx.service().close_month(admin, form.write(), month)).await?;

    let locale = &ctx.locale;
    let text =
        locale.t_with("statement-was-closed", &[("month", month_name(locale, month).into())]);
    Ok(Flash::new(text).at(ctx, &path_of(month), ""))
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
