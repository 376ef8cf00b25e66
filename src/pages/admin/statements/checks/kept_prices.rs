//! This check lists the bookings from before an upgrade whose amount today's rules would not give.

use maud::{Html, html};
use mesto_service::use_cases::statements::kept_prices::ShownKeptPrice;
use mesto_service::{Admin, Failure};

use super::{Check, Fix, MAX_NAMED, Subject, and_more};
use crate::admin::statements::{path_of, set_amount};
use crate::memberships::lines::name_or_erased;

pub(super) async fn find(subject: &Subject<'_>, admin: &Admin) -> Result<Option<Check>, Failure> {
    if !subject.is_open() {
        return Ok(None);
    }
    let all = subject.ctx.service().kept_prices(admin, subject.statement.month).await?;
    let Some(first) = all.first() else {
        return Ok(None);
    };

    // Each that staff put right makes room for the next.
    let locale = &subject.ctx.locale;
    let details = html! {
        span #kept-prices {
            @for kept in all.iter().take(MAX_NAMED) { (in_words(subject, kept)) }
            (and_more(locale, all.len()))
        }
    };
    let fix = Fix { message: "agreed-amount-set", path: path(subject, first) };
    Ok(Some(Check { title: locale.t("check-kept-prices"), details, fix }))
}

fn path(subject: &Subject<'_>, shown: &ShownKeptPrice) -> String {
    set_amount::path(shown.kept.booking.id, &path_of(subject.statement.month))
}

/// Such as "Ada · Big, Tue 3 Mar, 09:00–11:00: €18.00 instead of €40.00".
fn in_words(subject: &Subject<'_>, shown: &ShownKeptPrice) -> Html {
    let Subject { ctx, statement, .. } = subject;
    let ShownKeptPrice { kept, desk_label, time_zone } = shown;
    let locale = &ctx.locale;

    let entry = statement.entries.iter().find(|entry| entry.figures.payer == kept.payer);
    let currency = statement.prices.currency(statement.month);
    let amounts = [
        ("amount", locale.money(kept.amount, currency).into()),
        ("usual", locale.money(kept.usual_amount, currency).into()),
    ];
    html! {
        span.line {
            (name_or_erased(locale, entry.map_or("", |entry| entry.name()))) " · "
            a href=(path(subject, shown)) {
                (desk_label) ", " (ctx.interval(kept.booking.interval, time_zone))
            }
            ": " (locale.t_with("check-kept-amounts", &amounts))
        }
    }
}
