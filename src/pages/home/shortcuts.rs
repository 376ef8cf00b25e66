//! Shortcuts of the home page: the next day, the same as last time, and next week.

use maud::{Markup, html};
use mesto_booking::{Interval, ids::DeskId, spaces::calendar::LocalDate};
use mesto_service::{
    bookings::my_bookings::BookingWithPlace,
    spaces::{day::Day, schedule::Schedule},
};

use crate::{
    shared::{context::PageContext, links},
    spaces::DayParams,
};

/// The number of days searched from today, enough to reach the end of next week.
const DAYS: usize = 14;

/// The shortcuts of a space. `last` is the user's last desk there, and `booked` are the times at
/// which they have one.
pub(super) fn show(
    ctx: &PageContext,
    day: &Day,
    last: Option<&BookingWithPlace>,
    booked: &[Interval],
) -> Markup {
    let Ok(schedule) = Schedule::of(&day.space) else {
        return html! {};
    };
    let locale = &ctx.locale;
    let details = &day.space.details;

    let dates: Vec<LocalDate> =
        schedule.days_from(day.today).take(DAYS).filter(|date| *date <= day.last).collect();
    let is_open = |date: &&LocalDate| !schedule.slots(**date).is_empty();
    let next = dates.iter().skip(1).find(is_open);
    let next_week = dates.iter().skip(usize::from(7 - day.today.weekday()));
    let week_start = next_week.take(5).find(is_open);

    let path = format!("/spaces/{}", details.slug);
    let all_day = |date: LocalDate| DayParams {
        date: Some(date),
        all_day: true,
        hall: last.map(|last| last.hall.id.to_string()),
        ..DayParams::default()
    };
    let week = |first: LocalDate| {
        let pairs = [("date", first.to_string()), ("week", "1".to_owned())];
        let usual = last.map(|last| ("desk", last.desk.id.to_string()));
        links::with_query(&format!("{path}/again"), pairs.into_iter().chain(usual))
    };

    // The same desk at the same time, on the first date when the member can have it.
    let again = last.and_then(|last| {
        let before = last.shown.details.booking.interval;
        let mut times = dates.iter().filter_map(|date| same_time(&schedule, before, *date));
        let time = times.find(|time| is_bookable(ctx, day, last.desk.id, *time, booked))?;
        let pairs = [
            ("desk", last.desk.id.to_string()),
            ("starts_at", links::instant(time.starts())),
            ("ends_at", links::instant(time.ends())),
        ];
        let link = links::with_query(&format!("{path}/book"), pairs);
        Some((link, &last.desk.label, ctx.interval(time, &details.time_zone)))
    });

    html! {
        ul.shortcuts {
            @if let Some((link, label, when)) = again {
                li {
                    a href=(link) {
                        strong { (locale.t("same-as-last")) }
                        " "
                        span { (label) " · " (when) }
                    }
                }
            }

            @if let Some(date) = next {
                li {
                    a href=(all_day(*date).link(&path)) {
                        strong { (locale.t("all-day")) }
                        " "
                        span { (locale.near_date(*date, day.today)) }
                    }
                }
            }

            @if let Some(date) = week_start {
                li {
                    a href=(week(*date)) {
                        strong { (locale.t("working-week")) }
                        " "
                        span { (locale.t("next-week")) }
                    }
                }
            }
        }
    }
}

/// Whether the member can book a desk at a time: it is not too late, they have no other desk then,
/// and no rule refuses it.
fn is_bookable(
    ctx: &PageContext,
    day: &Day,
    desk: DeskId,
    time: Interval,
    booked: &[Interval],
) -> bool {
    time.starts() >= day.bookable
        && !booked.iter().any(|own| own.overlaps(time))
        && ctx.caller().is_none_or(|caller| ctx.service().refusal_of(caller, desk, time).is_none())
}

/// The local times of an interval on another date, if the space is open then.
fn same_time(schedule: &Schedule<'_>, before: Interval, date: LocalDate) -> Option<Interval> {
    let starts = schedule.same_time_on(date, before.starts())?;
    let time = Interval::new(starts, schedule.same_end(before, starts)).ok()?;
    schedule.is_open_throughout(time).then_some(time)
}
