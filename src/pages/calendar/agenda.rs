//! The calendar as tables: desks by days, and a month.

use maud::{Html, html};
use mesto_booking::Interval;
use mesto_booking::model::Desk;
use mesto_booking::values::LocalDate;
use mesto_service::use_cases::{Calendar, CalendarItem, What};

use super::{CalendarMode, RequestedCalendar, days::Unbookable};
use crate::bookings::Status;
use crate::shared::{context::PageContext, dates};

/// The most bookings that a day of a month names.
const MAX_NAMED: usize = 3;

/// A booking or a block in words.
pub(super) struct Label {
    /// The CSS class, which sets its colour.
    pub(super) class: &'static str,
    pub(super) time: String,
    pub(super) text: String,
    pub(super) link: Option<String>,
}

/// Describes a booking or a block. With `names_desk`, the text begins with the desk.
pub(super) fn label(
    ctx: &PageContext,
    calendar: &Calendar,
    entry: &CalendarItem,
    names_desk: bool,
) -> Label {
    let locale = &ctx.locale;
    let mut parts = Vec::from_iter(names_desk.then(|| entry.label.to_string()));

    let (class, link) = match &entry.what {
        What::Block(reason) => {
            parts.push(
                reason.as_ref().map_or_else(|| locale.t("state-blocked"), ToString::to_string),
            );
            ("closed", None)
        }
        What::Booking(booking) => {
            parts.extend(booking.title.iter().map(ToString::to_string).chain(booking.name.clone()));
            // "Booked" would contradict the status of a request.
            if parts.is_empty() && (booking.is_mine || !booking.is_pending) {
                let id = if booking.is_mine { "calendar-key-mine" } else { "calendar-key-taken" };
                parts.push(locale.t(id));
            }
            if booking.is_pending {
                parts.push(Status::Pending.label(locale));
            }
            if booking.is_reserved {
                parts.push(locale.t("approved-as"));
            }

            let class = if booking.is_pending {
                "pending"
            } else if booking.is_mine {
                "mine"
            } else {
                "taken"
            };
            (class, booking.open.map(|(id, _)| format!("/bookings/{id}")))
        }
    };

    Label {
        class,
        time: locale.span(entry.interval, &calendar.space.details.time_zone),
        text: parts.join(" · "),
        link,
    }
}

impl Label {
    fn show(&self) -> Html {
        let words = html! { b { (self.time) } " " span.user-text { (self.text) } };
        html! {
            li class={ "entry " (self.class) } {
                @if let Some(link) = &self.link { a href=(link) { (words) } } @else { (words) }
            }
        }
    }
}

/// The entries of each of the calendar's dates.
fn by_date(calendar: &Calendar) -> Vec<Vec<&CalendarItem>> {
    let zone = &calendar.space.details.time_zone;
    let mut days = vec![Vec::new(); calendar.dates.len()];
    for entry in &calendar.entries {
        // The end is exclusive, so an entry that ends at midnight is not on the next day.
        let [first, last] = [entry.interval.starts(), entry.interval.ends().minus_ms(1)]
            .map(|at| dates::local_date(at, zone));
        let from = calendar.dates.partition_point(|date| *date < first);
        let to = calendar.dates.partition_point(|date| *date <= last);
        for day in &mut days[from..to.max(from)] {
            day.push(entry);
        }
    }
    days
}

/// The calendar as a table: a month, or else a column for each date and a row for each desk.
pub(super) fn show(shown: &RequestedCalendar<'_>) -> Html {
    let ctx = shown.ctx;
    let locale = &shown.ctx.locale;
    let calendar = shown.calendar();
    let days = by_date(calendar);
    if shown.view == CalendarMode::Month {
        return month(shown, &days);
    }

    // The cells of one row: of this desk, or of all desks.
    let cells = |desk: Option<&Desk>| {
        let is_own = |entry: &&&CalendarItem| desk.is_none_or(|desk| desk.id == entry.desk);
        html! {
            @for (number, (date, entries)) in calendar.dates.iter().zip(&days).enumerate() {
                @let reason = shown.days.unbookable(desk, number);
                @let own = Vec::from_iter(entries.iter().filter(is_own));
                td.unbookable[reason.is_some()] {
                    @if !own.is_empty() {
                        ul {
                            @for entry in own {
                                (label(ctx, calendar, entry, desk.is_none()).show())
                            }
                        }
                    }
                    @if let Some(reason) = reason {
                        small { (locale.t(reason.message())) }
                    } @else {
                        a.add rel="nofollow"
                            href=(shown.sheet_link(desk.map(|desk| desk.id), Some(*date)))
                        {
                            (locale.t("book"))
                            span.vh { " " (desk.map_or("", |desk| desk.label.as_str())) " " (date) }
                        }
                    }
                }
            }
        }
    };

    html! {
        div.scroll tabindex="0" role="region" aria-label=(locale.t("calendar")) {
            table.agenda {
                thead {
                    tr {
                        @if shown.view != CalendarMode::Mine {
                            th scope="col" { (locale.t_of("desk-kind-name", calendar.kind, &[])) }
                        }
                        @for date in &calendar.dates {
                            th scope="col" { (locale.short_date(*date)) }
                        }
                    }
                }

                tbody {
                    @if shown.view == CalendarMode::Mine { tr { (cells(None)) } }
                    @for desk in &calendar.desks {
                        tr data-desk=(desk.id) {
                            th scope="row" {
                                a href=(shown.desk_link(desk.id)) { (desk.label) }
                                @if let Some(capacity) = crate::spaces::capacity(locale, desk) {
                                    " "
                                    small { (capacity) }
                                }
                            }
                            (cells(Some(desk)))
                        }
                    }
                }
            }
        }
    }
}

/// The table of a month. Each day says how many bookings it has and how full it is. It lists its
/// entries if one desk is shown, or else the visitor's own bookings.
fn month(shown: &RequestedCalendar<'_>, days: &[Vec<&CalendarItem>]) -> Html {
    let ctx = shown.ctx;
    let locale = &shown.ctx.locale;
    let calendar = shown.calendar();
    let is_one_desk = calendar.desks.len() == 1;

    let day = |number: usize, date: LocalDate| {
        let bookings = Vec::from_iter(
            days[number].iter().filter(|entry| matches!(entry.what, What::Booking(_))),
        );
        let named = days[number].iter().filter(|entry| {
            is_one_desk || matches!(&entry.what, What::Booking(booking) if booking.is_mine)
        });

        // The meter counts only the booked time between the day's first and last slot.
        let slots = calendar.desks.iter().flat_map(|desk| &calendar.slots[&desk.zone][number]);
        let open_ms: u64 = slots.clone().map(|slot| slot.interval.length_ms()).sum();
        let opens = slots.clone().map(|slot| slot.interval.starts()).min();
        let closes = slots.map(|slot| slot.interval.ends()).max();
        let open = opens.zip(closes).and_then(|(from, to)| Interval::new(from, to).ok());
        let booked_ms: u64 = bookings
            .iter()
            .filter_map(|entry| entry.interval.intersection(open?))
            .map(Interval::length_ms)
            .sum();

        let reason = shown.days.unbookable(None, number);
        html! {
            td.other[date.month() != calendar.date.month()].unbookable[reason.is_some()]
                aria-current=[(date == calendar.today).then_some("date")]
            {
                a.day href=(shown.link(CalendarMode::Day, date)) {
                    b { (date.day()) }
                    span.vh { " " (locale.date(date)) }
                    @if !bookings.is_empty() {
                        " "
                        span.count {
                            (locale.t_with("calendar-count", &[("count", bookings.len().into())]))
                        }
                        i aria-hidden="true" { (bookings.len()) }
                    }
                }

                @if let Some(reason) = reason && reason != Unbookable::Past {
                    small { (locale.t(reason.message())) }
                }
                @if booked_ms > 0 {
                    meter max=(open_ms / 60_000) value=(booked_ms / 60_000)
                        aria-label=(locale.t("calendar-key-taken"))
                    {}
                }
                @if named.clone().next().is_some() {
                    ul {
                        @for entry in named.take(MAX_NAMED) {
                            (label(ctx, calendar, entry, !is_one_desk).show())
                        }
                    }
                }
            }
        }
    };

    html! {
        div.scroll {
            table.agenda.month {
                thead {
                    tr {
                        @for weekday in 1..=7 {
                            th scope="col" { (locale.t(&format!("weekday-{weekday}-short"))) }
                        }
                    }
                }
                tbody {
                    @for (week, dates) in calendar.dates.chunks(7).enumerate() {
                        tr {
                            @for (weekday, date) in dates.iter().enumerate() {
                                (day(7 * week + weekday, *date))
                            }
                        }
                    }
                }
            }
        }
    }
}
