//! Month's end asks once from which month Mesto invoices, and says so of the months before it.

use maud::{Html, html};
use mesto_booking::values::Month;
use mesto_service::Failure;
use mesto_service::use_cases::Statement;

use super::{has_billing, invoicing, path_of, way_back};
use crate::admin::context::AdminContext;
use crate::memberships::month_and_year;
use crate::shared::{field::Field, locale::Locale};

/// Imported start dates draft months that another program has invoiced. The question is over once
/// it is answered, or a month is closed.
pub(super) async fn question(admin_ctx: &AdminContext) -> Result<Html, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let prices = ctx.service().prices_for_form()?;
    let is_settled =
        prices.first_open > Month::FIRST || prices.list.invoicing.first_month().is_some();
    if is_settled || prices.list.is_empty() || !has_billing(ctx) {
        return Ok(html! {});
    }

    let earlier = ctx.service().open_months_before(admin, prices.current).await?;
    let Some(earliest) = earlier.first() else {
        return Ok(html! {});
    };

    let locale = &ctx.locale;
    let months = earliest.up_to(prices.current.next());
    let mut options: Vec<_> =
        months.map(|it| (it.to_string(), month_and_year(locale, it))).collect();
    options.push((String::new(), "–".to_owned()));
    options.reverse();
    let field = Field::select("first_month", locale.t("first-month-question"), options, "");

    let since = [("month", month_and_year(locale, *earliest).into())];
    Ok(html! {
        form.banner.waiting #first-month method="post" action=(invoicing::PATH) data-send {
            (ctx.hidden_fields())
            p { (locale.t_with("first-month-why", &since)) }
            (field.required(true).show(ctx, None))
            button.small { (locale.t("save")) }
        }
    })
}

/// The remark on a month that is before the first one.
pub(super) fn remark(locale: &Locale, statement: &Statement) -> Html {
    let change = way_back::via(&invoicing::first_month_path(), &path_of(statement.month));
    html! {
        p.banner #invoiced-elsewhere {
            span { (locale.t("first-month-before")) }
            @if let Some(first) = statement.prices.invoicing.first_month() {
                a href=(change) { (invoicing::first_month_in_words(locale, first)) }
            }
        }
    }
}
