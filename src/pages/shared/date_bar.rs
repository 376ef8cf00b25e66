//! The date bar: a date field with the button that applies it.
//!
//! It lies inside the form that books, so the date that is shown is the date that is sent, with or
//! without scripts. Its button sends that form too, and asks only for the form of another day.

use maud::{Html, html};
use mesto_booking::{
    Instant,
    values::{LocalDate, TimeZoneName},
};
use mesto_service::shared::LocalTime;
use mesto_service::shared::schedule::at_clock;

use super::{context::PageContext, dates, field::Field};

/// The date that a form or a query names.
pub(crate) fn date_in(value: &dyn Fn(&str) -> String) -> Option<LocalDate> {
    value("day").parse().or_else(|_| value("date").parse()).ok()
}

/// Whether a form was sent only to be shown again, and books nothing.
pub(crate) fn is_browsing(value: &dyn Fn(&str) -> String) -> bool {
    !value("day").is_empty() || !value("apply").is_empty()
}

/// Renders the bar.
pub(crate) fn show(ctx: &PageContext, date: LocalDate, today: LocalDate) -> Html {
    let field = Field::input("date", "date", ctx.locale.t("date"))
        .value(date.to_string())
        .attribute("min", today.min(date))
        .required(true);

    html! {
        // Enter in a field presses the first button, which must be the one that books.
        button.vh tabindex="-1" aria-hidden="true" {}
        div.date-bar {
            (field.show(ctx, None))
            button name="apply" value="yes" formnovalidate { (ctx.locale.t("show")) }
        }
    }
}

/// "Today", "Tomorrow", or a short date.
pub(crate) fn near(ctx: &PageContext, date: LocalDate, today: LocalDate) -> String {
    match dates::days_between(today, date) {
        Some(0) => ctx.locale.t("date-today"),
        Some(1) => ctx.locale.t("date-tomorrow"),
        _ => ctx.locale.short_date(date),
    }
}

/// Moves `at` by as many days as bring `starts` to `date`, to the same time on the clock.
pub(crate) fn moved_to(
    date: LocalDate,
    zone: &TimeZoneName,
    starts: Instant,
    at: Instant,
) -> Option<Instant> {
    let days = dates::days_between(dates::local_date(starts, zone), date)?;
    if days == 0 {
        return Some(at);
    }
    let local = LocalTime::of(at, zone);
    at_clock(zone, dates::plus_days(local.date, days)?, local.minute)
}
