//! The drawing of plans, teams, desks and pauses over some months.
//!
//! It is SVG with positions in percent, because the pages allow no inline styles.

use std::collections::BTreeSet;

use maud::{Html, html};
use mesto_booking::model::Period;
use mesto_booking::query::terms::{MemberTimeline, Term};
use mesto_booking::values::{LocalDate, Month};

use super::memberships::dates;
use crate::memberships::month_alone;
use crate::shared::locale::Locale;

const MIN_MONTHS: u32 = 8;
/// The names of more months would not fit a phone.
const MAX_MONTHS: u32 = 12;

/// One line of the drawing. Its bars do not overlap.
pub(super) struct Row {
    pub(super) label: String,
    pub(super) bars: Vec<Bar>,
}

pub(super) struct Bar {
    pub(super) name: String,
    pub(super) period: Period,
    pub(super) kind: BarKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum BarKind {
    /// A plan, or the team on its own page.
    Main,
    Other,
    /// A pause, or the time after an end.
    Away,
}

/// The months that are drawn.
#[derive(Clone, Copy)]
pub(super) struct Window {
    first: Month,
    length: u32,
}

impl Window {
    /// Begins a month before `first`, and reaches a month past the last of `days` if that fits.
    pub(super) fn over(first: Month, days: &BTreeSet<LocalDate>) -> Self {
        let first = first.previous().unwrap_or(first);
        let last = days.last().map_or(first, |day| Month::of(*day).next());
        let length = last.number().saturating_sub(first.number()) + 1;
        Self { first, length: length.clamp(MIN_MONTHS, MAX_MONTHS) }
    }

    /// Where a day begins, in percent of the width. Days outside are at the edges.
    fn position(self, day: LocalDate) -> f64 {
        let month = Month::of(day);
        let days = month.dates().last().map_or(31, LocalDate::day);
        let whole_months = f64::from(month.number()) - f64::from(self.first.number());
        let months = whole_months + f64::from(day.day() - 1) / f64::from(days);
        (100.0 * months / f64::from(self.length)).clamp(0.0, 100.0)
    }

    /// The left edge and the width of a period.
    fn extent(self, period: Period) -> (f64, f64) {
        let left = period.from.map_or(0.0, |first| self.position(first));
        let next_day = period.until.and_then(|last| last.plus_days(1));
        let right = next_day.map_or(100.0, |day| self.position(day));
        (left, right - left)
    }

    fn months(self) -> impl Iterator<Item = Month> {
        self.first.up_to(Month::from_number(self.first.number() + self.length - 1))
    }
}

/// The rows of a member: plans with the time away, teams, and desks.
pub(super) fn rows_of(locale: &Locale, timeline: &MemberTimeline) -> Vec<Row> {
    let mut plans = Vec::new();
    for term in &timeline.plans {
        for period in without(term.period, &timeline.pauses) {
            plans.push(Bar { name: term.name.clone(), period, kind: BarKind::Main });
        }
    }
    for (id, periods) in [("people-paused", &timeline.pauses), ("terms-ended", &timeline.absences)]
    {
        for period in periods {
            plans.push(Bar { name: locale.t(id), period: *period, kind: BarKind::Away });
        }
    }
    plans.sort_by_key(|bar| bar.period.from);

    let mut rows = vec![Row { label: locale.t("membership-plan"), bars: plans }];
    rows.extend(lanes(&locale.t("team"), &timeline.teams));
    rows.extend(lanes(&locale.t("desk"), &timeline.desks));
    rows
}

/// The parts of a period outside some pauses, which are in order of date.
fn without(period: Period, pauses: &[Period]) -> Vec<Period> {
    let mut parts = Vec::new();
    let mut from = period.from;

    for pause in pauses {
        let eve = pause.from.and_then(LocalDate::previous);
        parts.push(Period { from, until: eve.into_iter().chain(period.until).min() });
        from = from.max(pause.until.and_then(|last| last.plus_days(1)));
    }
    parts.push(Period { from, ..period });

    parts.retain(|part| part.from.is_none_or(|first| !part.ends_before(first)));
    parts
}

/// As few rows as hold these terms. A member may have several desks at once.
fn lanes<Id>(label: &str, terms: &[Term<Id>]) -> Vec<Row> {
    let mut rows: Vec<Row> = Vec::new();
    for term in terms {
        let bar = Bar { name: term.name.clone(), period: term.period, kind: BarKind::Other };
        let free = rows.iter_mut().find(|row| {
            let last = row.bars.last().zip(term.period.from);
            last.is_some_and(|(last, first_day)| last.period.ends_before(first_day))
        });
        match free {
            Some(row) => row.bars.push(bar),
            None => rows.push(Row { label: label.to_owned(), bars: vec![bar] }),
        }
    }
    rows
}

pub(super) fn draw(locale: &Locale, rows: &[Row], window: Window, today: LocalDate) -> Html {
    let now = window.position(today);
    let shows_today = window.months().any(|month| month == Month::of(today));

    html! {
        div.timeline {
            (month_names(locale, window))
            @for row in rows {
                span.user-text { (row.label) }
                svg role="img" aria-label=(describe(locale, row)) {
                    @for bar in &row.bars { (draw_bar(locale, bar, window, today)) }
                    @if shows_today {
                        line.present x1=(percent(now)) x2=(percent(now)) y1="0" y2="100%" {
                            title { (locale.t("date-today")) }
                        }
                    }
                }
            }
        }
    }
}

fn month_names(locale: &Locale, window: Window) -> Html {
    let width = 100.0 / f64::from(window.length);
    html! {
        svg.months aria-hidden="true" {
            @for (month, number) in window.months().zip(0_u8..) {
                svg x=(percent(width * f64::from(number))) width=(percent(width)) {
                    line x1="0" x2="0" y1="0" y2="100%" {}
                    text x="3" y="13" { (month_alone(locale, month)) }
                }
            }
        }
    }
}

fn draw_bar(locale: &Locale, bar: &Bar, window: Window, today: LocalDate) -> Html {
    let (left, width) = window.extent(bar.period);
    if width <= 0.0 {
        return html! {};
    }

    let class = match bar.kind {
        BarKind::Away => "away",
        _ if bar.period.ends_before(today) => "past",
        BarKind::Main => "main",
        BarKind::Other => "other",
    };
    let dates = dates::in_words(locale, bar.period);

    // An `svg` of its own cuts the text off at the end of the bar.
    html! {
        svg class=(class) x=(percent(left)) width=(percent(width)) {
            title { (bar.name) " " (dates) }
            rect width="100%" height="100%" rx="8" {}
            text x="9" y="21" { tspan { (bar.name) } " " (dates) }
        }
    }
}

/// A row in words, for those who cannot see it.
fn describe(locale: &Locale, row: &Row) -> String {
    let bars: Vec<_> =
        row.bars.iter().map(|bar| dates::named(locale, &bar.name, bar.period)).collect();
    if bars.is_empty() { locale.t("membership-none") } else { bars.join("; ") }
}

fn percent(value: f64) -> String {
    format!("{value:.2}%")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn period(from: &str, until: &str) -> Period {
        Period { from: from.parse().ok(), until: until.parse().ok() }
    }

    #[test]
    fn a_plan_is_drawn_on_both_sides_of_its_pauses_only() {
        let pauses = [
            period("2026-01-01", "2026-01-31"),
            period("2026-05-01", "2026-06-30"),
            period("2026-11-01", "2026-11-30"),
        ];
        assert_eq!(
            without(period("2026-03-01", "2026-08-31"), &pauses),
            [period("2026-03-01", "2026-04-30"), period("2026-07-01", "2026-08-31")]
        );
        assert_eq!(without(period("2026-05-10", "2026-05-20"), &pauses), []);
    }
}
