//! The strip of days above the plan, and the date picker for all other days.

use std::collections::BTreeSet;

use maud::{Html, html};
use mesto_booking::model::Space;
use mesto_booking::values::LocalDate;
use mesto_service::shared::Schedule;
use mesto_service::use_cases::Day;

use super::{DayParams, filter::hidden_fields, search::Search};
use crate::shared::{field::Field, layout::icon};

/// How many days a wide screen shows, and how many of those a phone does.
const WIDE_DAYS: u32 = 14;
const NARROW_DAYS: u32 = 6;

/// Whether a day takes bookings.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Opening {
    Closed,
    /// It lies past the booking window.
    NotYet,
    Open,
}

/// The dates of the strip on a wide screen.
pub(super) fn dates(day: &Day) -> Vec<LocalDate> {
    window(day, WIDE_DAYS)
}

/// A run of dates around the one that is shown. It stays in place until its first or last date is
/// chosen, so there is always a day to step to.
fn window(day: &Day, length: u32) -> Vec<LocalDate> {
    let earliest = day.today.min(day.date);
    let ahead = day.date.days_since_epoch() - earliest.days_since_epoch();
    let step = length - 2;
    let first = ahead.saturating_sub(1) / step * step;
    (first..first + length).filter_map(|days| earliest.plus_days(days)).collect()
}

impl Search<'_> {
    pub(super) fn day_strip(&self) -> Html {
        let spaces = self.spaces_by_zone();
        let schedules: Vec<_> = spaces.iter().flat_map(Schedule::of).collect();
        let narrow = window(self.day(), NARROW_DAYS);

        html! {
            nav.day-strip aria-label=(self.ctx.locale.t("date")) {
                @for date in dates(self.day()) {
                    (self.day_link(date, self.opening(&schedules, date), narrow.contains(&date)))
                }
                (self.date_picker())
            }
        }
    }

    /// The space as each zone of the hall sees it: a zone may have hours and a window of its own.
    fn spaces_by_zone(&self) -> Vec<Space> {
        let day = self.day();
        let zones = self.view().desks().map(|(desk, _)| desk.zone).collect::<BTreeSet<_>>();
        let mut rules: Vec<_> = zones.iter().map(|zone| day.zone_rules.get(&(*zone)?)).collect();
        rules.dedup();
        rules.into_iter().map(|own| day.space.clone().for_zone(own)).collect()
    }

    fn opening(&self, schedules: &[Schedule<'_>], date: LocalDate) -> Opening {
        let of_zone = |schedule: &Schedule<'_>| {
            if schedule.slots(date).is_empty() {
                Opening::Closed
            } else if schedule.bookable_from(date).is_none_or(|from| from > self.day().now) {
                Opening::NotYet
            } else {
                Opening::Open
            }
        };
        schedules.iter().map(of_zone).max().unwrap_or(Opening::Open)
    }

    /// `data-own` names the one query parameter that a link sets. When the filter changes,
    /// `plan.js` rewrites the link's other parameters and keeps that one.
    fn day_link(&self, date: LocalDate, opening: Opening, is_near: bool) -> Html {
        let locale = &self.ctx.locale;
        let day = self.day();
        let is_booked = self.own_on(date).next().is_some();

        let name = if date == day.today {
            locale.t("strip-today")
        } else {
            locale.t(&format!("weekday-{}-short", date.weekday() + 1))
        };
        let remark = match opening {
            _ if is_booked => Some("strip-booked"),
            Opening::Closed => Some("state-shut"),
            Opening::NotYet => Some("state-early"),
            Opening::Open => None,
        };
        let title = match remark {
            Some(id) => format!("{}: {}", locale.date(date), locale.t(id)),
            None => locale.date(date),
        };

        html! {
            a.far[!is_near].booked[is_booked].shut[opening == Opening::Closed]
                .early[opening == Opening::NotYet]
                href=(self.params.on(date).link(&self.view().path())) rel="nofollow"
                data-own="date" title=(title) aria-current=[(date == day.date).then_some("date")]
            {
                span { (name) } " " b { (date.day()) }
            }
        }
    }

    /// A form of its own, so that a date which is being typed changes nothing else on the page.
    fn date_picker(&self) -> Html {
        let locale = &self.ctx.locale;
        let day = self.day();
        let others = DayParams { date: None, ..self.params.clone() };
        let field = Field::input("date", "date", locale.t("date"))
            .value(day.date.to_string())
            .attribute("min", day.today)
            .required(true);

        html! {
            details.find-fold #other-date {
                summary title=(locale.t("strip-other")) {
                    (icon("calendar")) span.vh { (locale.t("strip-other")) }
                }
                form.find-panel #date-form method="get" action=(self.view().path()) {
                    (hidden_fields(&others))
                    (field.show(self.ctx, None))
                    button.main { (locale.t("show")) }
                }
            }
        }
    }
}
