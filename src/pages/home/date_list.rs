//! Several dates in few words: "3, 4 and 9 March".

use mesto_booking::values::{LocalDate, Month};

use crate::shared::locale::Locale;

/// Lists dates that are in order, and names each month once.
pub(super) fn show(locale: &Locale, dates: &[LocalDate]) -> String {
    let mut items = Vec::new();
    for month in dates.chunk_by(|one, next| Month::of(*one) == Month::of(*next)) {
        let named = if locale.american { month.first() } else { month.last() };
        for date in month {
            let is_named = Some(date) == named;
            items.push(if is_named { with_month(locale, *date) } else { alone(locale, *date) });
        }
    }

    let last = items.pop().unwrap_or_default();
    if items.is_empty() {
        return last;
    }
    locale.t_with("dates-and", &[("others", items.join(", ").into()), ("last", last.into())])
}

/// "1–14 March", or "22 March – 4 April".
pub(super) fn range(locale: &Locale, first: LocalDate, last: LocalDate) -> String {
    if Month::of(first) != Month::of(last) {
        format!("{} – {}", with_month(locale, first), with_month(locale, last))
    } else if locale.american {
        format!("{}–{}", with_month(locale, first), alone(locale, last))
    } else {
        format!("{}–{}", alone(locale, first), with_month(locale, last))
    }
}

fn alone(locale: &Locale, date: LocalDate) -> String {
    locale.t_with("dates-day", &[("day", date.day().into())])
}

fn with_month(locale: &Locale, date: LocalDate) -> String {
    let id = if locale.american { "dates-with-month-american" } else { "dates-with-month" };
    let month = locale.t(&format!("month-{}", date.month()));
    locale.t_with(id, &[("day", alone(locale, date).into()), ("month", month.into())])
}
