//! The calendar as tables: desks by days, a month, and the strip of the coming days on the home page.

use maud::{Markup, html};
use mesto_booking::{Interval, ids::DeskId, spaces::calendar::LocalDate};
use mesto_service::spaces::calendar::{Calendar, CalendarItem, What};

use super::{CalendarMode, RequestedCalendar};
use crate::shared::{context::PageContext, dates, links};

/// The most bookings that a day of a month names.
const NAMED_MAX: usize = 3;

/// A booking or a block in words.
pub(super) struct Label {
    /// Its colour.
    pub(super) class: &'static str,
    pub(super) time: String,
    pub(super) text: String,
    pub(super) link: Option<String>,
}

/// With `names_desk`, the text begins with the desk.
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
        What::Booking(it) => {
            parts.extend(it.title.iter().map(ToString::to_string).chain(it.name.clone()));
            if parts.is_empty() {
                parts.push(locale.t(if it.is_mine {
                    "calendar-key-mine"
                } else {
                    "calendar-key-taken"
                }));
            }
            parts.extend(it.is_pending.then(|| locale.t("status-pending")));
            parts.extend(it.is_reserved.then(|| locale.t("approved-as")));
            let class = if it.is_pending {
                "pending"
            } else if it.is_mine {
                "mine"
            } else {
                "taken"
            };
            let invitation = || it.is_mine.then(|| "/bookings#invitations".to_owned());
            (class, it.open.map(|(id, _)| format!("/bookings/{id}")).or_else(invitation))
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
    fn show(&self) -> Markup {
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
        let [first, last] = [entry.interval.starts(), entry.interval.ends().minus_ms(1)]
            .map(|it| dates::local_date(it, zone));
        let from = calendar.dates.partition_point(|it| *it < first);
        let to = calendar.dates.partition_point(|it| *it <= last);
        days[from..to.max(from)].iter_mut().for_each(|it| it.push(entry));
    }
    days
}

pub(super) fn show(shown: &RequestedCalendar<'_>) -> Markup {
    let ctx = shown.ctx;
    let locale = &shown.ctx.locale;
    let calendar = shown.calendar();
    let days = by_date(calendar);
    if shown.view == CalendarMode::Month {
        return month(shown, &days);
    }
    let cells = |desk: Option<(DeskId, &str)>| {
        html! {
            @for (date, entries) in calendar.dates.iter().zip(&days) {
                td {
                    @let own = Vec::from_iter(
                        entries.iter().filter(|it| desk.is_none_or(|(id, _)| id == it.desk)),
                    );
                    @if !own.is_empty() {
                        ul {
                            @for entry in own {
                                (label(ctx, calendar, entry, desk.is_none()).show())
                            }
                        }
                    }
                    @if *date >= calendar.today {
                        a.add rel="nofollow"
                            href=(shown.sheet_link(desk.map(|(id, _)| id), Some(*date)))
                        {
                            (locale.t("book"))
                            span.vh {
                                " " (desk.map(|(_, label)| label).unwrap_or_default()) " " (date)
                            }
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
                            (cells(Some((desk.id, desk.label.as_str()))))
                        }
                    }
                }
            }
        }
    }
}

/// Each day says how many bookings it has and how full it is. It names those of one desk, or else the visitor's own.
fn month(shown: &RequestedCalendar<'_>, days: &[Vec<&CalendarItem>]) -> Markup {
    let ctx = shown.ctx;
    let locale = &shown.ctx.locale;
    let calendar = shown.calendar();
    let is_one = calendar.desks.len() == 1;
    let day = |number: usize, date: LocalDate| {
        let bookings =
            Vec::from_iter(days[number].iter().filter(|it| matches!(it.what, What::Booking(_))));
        let named = days[number]
            .iter()
            .filter(|it| is_one || matches!(&it.what, What::Booking(it) if it.is_mine));
        let slots = calendar.desks.iter().flat_map(|it| &calendar.slots[&it.zone][number]);
        let open_ms: u64 = slots.clone().map(|it| it.interval.length_ms()).sum();
        let open = slots
            .clone()
            .map(|it| it.interval.starts())
            .min()
            .zip(slots.map(|it| it.interval.ends()).max());
        let open = open.and_then(|(from, to)| Interval::new(from, to).ok());
        let booked_ms: u64 = bookings
            .iter()
            .filter_map(|it| it.interval.intersection(open?))
            .map(Interval::length_ms)
            .sum();
        html! {
            td.other[date.month() != calendar.date.month()].closed[open_ms == 0]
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
                @if booked_ms > 0 {
                    meter max=(open_ms / 60_000) value=(booked_ms / 60_000)
                        aria-label=(locale.t("calendar-key-taken"))
                    {}
                }
                @if named.clone().next().is_some() {
                    ul {
                        @for entry in named.take(NAMED_MAX) {
                            (label(ctx, calendar, entry, !is_one).show())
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

/// The visitor's coming days, each with its first booking. A day with one leads to their week, and any other to `free`.
pub(crate) fn coming_days(
    ctx: &PageContext,
    calendar: &Calendar,
    free: impl Fn(LocalDate) -> String,
) -> Markup {
    let locale = &ctx.locale;
    let days = by_date(calendar);
    let path = format!("/spaces/{}/calendar", calendar.space.details.slug);
    let week = |date: LocalDate| {
        links::with_query(
            &path,
            [("view", CalendarMode::Mine.name().to_owned()), ("date", date.to_string())],
        )
    };
    html! {
        nav.my-week aria-label=(locale.t("calendar-mine")) {
            @for (date, entries) in calendar.dates.iter().zip(&days) {
                a.mine[!entries.is_empty()]
                    href=(if entries.is_empty() { free(*date) } else { week(*date) })
                    aria-current=[(*date == calendar.today).then_some("date")]
                {
                    span { (locale.t(&format!("weekday-{}-short", date.weekday() + 1))) }
                    " "
                    b { (date.day()) }
                    " "
                    small.user-text {
                        @if let Some(first) = entries.first() { (first.label) }
                        @if entries.len() > 1 { " +" (entries.len() - 1) }
                    }
                }
            }
        }
    }
}
