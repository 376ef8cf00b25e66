//! The fields of a period in a space's local time, which a block and a bulk cancel share.

use maud::{Html, html};
use mesto_api::{problem::Problem, spaces::wire::parse_minute, wire::show_instant};
use mesto_booking::Instant;
use mesto_booking::values::{DAY_MINUTES, TimeZoneName};
use mesto_service::shared::schedule::at_clock;
use mesto_service::{Failure, FieldError};

use crate::shared::{context::PageContext, dates, field::Field, form::Form};

/// Formats an instant as a local date and time of day.
pub(in crate::admin) fn moment(ctx: &PageContext, at: Instant, zone: &TimeZoneName) -> String {
    let locale = &ctx.locale;
    let date = locale.short_date(dates::local_date(at, zone));
    format!("{date}, {}", locale.time(at, zone))
}

/// Renders the fields of a period's start and end, in the space's local time.
pub(in crate::admin) fn period(
    ctx: &PageContext,
    today: &str,
    sent: Option<&Form>,
    problem: Option<&Problem>,
) -> Html {
    let locale = &ctx.locale;
    let field = |name, label: &str, kind, default: &str| {
        let value = sent.map_or_else(|| default.to_owned(), |form| form.text(name));
        Field::input(kind, name, locale.t(label)).value(value).required(true)
    };

    html! {
        div.columns {
            (field("starts_at", "from-day", "date", today).show(ctx, problem))
            (field("starts_time", "from-time", "time", "00:00").show(ctx, problem))
            (field("ends_at", "to-day", "date", today).show(ctx, problem))
            (field("ends_time", "to-time", "time", "23:59").show(ctx, problem))
        }
    }
}

/// Reads the start and the end of a period, in the API's format.
pub(in crate::admin) fn period_of(
    form: &Form,
    zone: &TimeZoneName,
) -> Result<(String, String), Failure> {
    match (moment_of(form, "starts", zone), moment_of(form, "ends", zone)) {
        (Ok(starts), Ok(ends)) if starts < ends => {
            Ok((show_instant(starts, zone), show_instant(ends, zone)))
        }
        (Ok(_), Ok(_)) => Err(Failure::field("/ends_at", "not_after_start", "it must be later")),
        (starts, ends) => {
            Err(Failure::Fields(starts.err().into_iter().chain(ends.err()).collect()))
        }
    }
}

/// Reads the date and time of one end of a period. The last minute of a day means the end of that
/// day.
pub(in crate::admin) fn moment_of(
    form: &Form,
    name: &str,
    zone: &TimeZoneName,
) -> Result<Instant, FieldError> {
    let minute = match parse_minute(&form.text(&format!("{name}_time"))) {
        Some(minute) if name == "ends" && minute == DAY_MINUTES - 1 => DAY_MINUTES,
        Some(minute) => minute,
        None => return Err(FieldError::new(&format!("/{name}_time"), "not_a_time", "it is HH:MM")),
    };

    let date = form.text(&format!("{name}_at")).parse().ok();
    let at = date.and_then(|date| at_clock(zone, date, minute));
    at.ok_or_else(|| FieldError::new(&format!("/{name}_at"), "not_a_date", "it is YYYY-MM-DD"))
}
