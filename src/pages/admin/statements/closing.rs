//! The form that closes a month, with what the owner should know first.

use axum::extract::Path;
use maud::{Html, html};
use mesto_booking::values::{Month, gate};
use mesto_service::Failure;
use mesto_service::use_cases::Statement;

use super::checks::{self, Check};
use super::{is_invoiced_elsewhere, path_of};
use crate::PageResult;
use crate::admin::context::AdminContext;
use crate::memberships::{month_in_full, month_name};
use crate::shared::{context::PageContext, flash::Flash, form::Form, locale::Locale};

/// More months are named by their first and their last.
const MAX_NAMED_MONTHS: usize = 6;

pub(super) fn is_possible(ctx: &PageContext, statement: &Statement) -> bool {
    statement.has_ended
        && statement.closed_at.is_none()
        && !is_invoiced_elsewhere(statement)
        && ctx.service().is_enabled(gate::HAS_STATEMENTS)
}

pub(super) async fn form(
    admin_ctx: &AdminContext,
    statement: &Statement,
    checks: &[Check],
) -> Result<Html, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let locale = &ctx.locale;
    let month = statement.month;
    let earlier = ctx.service().open_months_before(admin, month).await?;
    let label = locale.t_with("statement-close", &[("month", month_in_full(locale, month).into())]);

    Ok(html! {
        details.link-menu #close data-popup {
            summary.button.small.main { (label) "…" }
            form.popup method="post" action={ "/admin/statements/" (month) "/close" } data-send {
                (ctx.hidden_fields())
                p { (locale.t("statement-close-why")) }
                @if let Some(number) = ctx.service().next_invoice_number(earlier.first().copied().unwrap_or(month)) {
                    p { (locale.t_with("close-numbers", &[("number", number.to_string().into())])) }
                }
                @if !earlier.is_empty() {
                    p.alert #earlier-open {
                        (locale.t_with("close-earlier", &[("months", months_in_words(locale, &earlier).into())]))
                    }
                }
                (checks::before_closing(locale, checks))
                button.main { (label) }
            }
        }
    })
}

fn months_in_words(locale: &Locale, months: &[Month]) -> String {
    let names: Vec<_> = months.iter().map(|month| month_name(locale, *month)).collect();
    match &names[..] {
        [first, .., last] if names.len() > MAX_NAMED_MONTHS => format!("{first} – {last}"),
        _ => names.join(", "),
    }
}

pub(crate) async fn submit(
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
