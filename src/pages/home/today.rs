//! The cards that Home starts with: today's bookings, or the assigned desk, or one offer.

use maud::{Html, html};
use mesto_booking::model::{Desk, DeskKind};
use mesto_booking::{Instant, Interval, Refusal};
use mesto_service::Failure;
use mesto_service::use_cases::{AssignedDesk, BookingWithPlace};

use super::{
    choice::{Hours, Seat},
    member::Home,
    planner::reason,
    seats::{NoSeat, Seats},
};
use crate::{
    bookings::{self, Status, late_check_in, running, waitlist},
    memberships,
    shared::{context::PageContext, dates, links},
    spaces::{DayParams, TimeRange},
};

/// The most desks in the picture of a desk's surroundings.
const PICTURED: usize = 24;

/// Whether a booking is of today, or waits for its member.
pub(super) fn has_card(placed: &BookingWithPlace, now: Instant) -> bool {
    let details = &placed.shown.details;
    let booking = &details.booking;
    booking.local.date <= dates::local_date(now, &details.time_zone)
        || booking.hold.is_some()
        || running::check_in_due(booking, now).is_some()
}

pub(super) async fn cards(home: &Home<'_>, seats: Option<&Seats<'_>>) -> Result<Html, Failure> {
    let active = home.active.iter().filter(|placed| has_card(placed, home.now));
    let booked = Vec::from_iter(home.missed.iter().chain(active));
    let is_today = |placed: &&BookingWithPlace| {
        let details = &placed.shown.details;
        details.booking.local.date <= dates::local_date(home.now, &details.time_zone)
    };

    let instead = if booked.iter().any(is_today) {
        html! {}
    } else if let Some(own) = assigned_desk(home)
        && let Some(sentence) = memberships::desk_sentence(home.ctx, own).await
    {
        assigned(home, &own.desk, &sentence)
    } else if let Some(seats) = seats {
        offer(home, seats).await?
    } else {
        html! {}
    };

    Ok(html! { @for placed in booked { (booking(home, placed)) } (instead) })
}

/// The member's desk in the space that Home shows, or else any desk of theirs.
fn assigned_desk<'a>(home: &'a Home<'_>) -> Option<&'a AssignedDesk> {
    let shown = home.days.first().map(|day| day.space.id);
    let here = home.assigned.iter().find(|own| Some(own.space.id) == shown);
    here.or(home.assigned.first())
}

fn booking(home: &Home<'_>, placed: &BookingWithPlace) -> Html {
    let Home { ctx, now, .. } = *home;
    let locale = &ctx.locale;
    let details = &placed.shown.details;
    let booking = &details.booking;

    let mut place = vec![placed.hall.name.as_str()];
    place.extend(placed.zone_name());
    if home.day().is_none_or(|day| day.space.id != placed.space.id) {
        place.push(placed.space.details.name.as_str());
    }

    html! {
        section.card.stub.mine {
            div.stub-what {
                div {
                    p.eyebrow { (ctx.interval(booking.interval, &details.time_zone)) }
                    h2 { a href={ "/bookings/" (booking.id) } { (title(ctx, &placed.desk)) } }
                    p.user-text { (place.join(" · ")) }
                    (bookings::title::lines(ctx, details))
                    @if let Some(notice) = &details.notice { p.user-text { (notice) } }
                    @if let Some(tag) = Status::of(booking, now).unusual_tag(locale) { (tag) }
                    @if booking.checked_in_at.is_some() {
                        span.tag.free { (locale.t("home-checked-in")) }
                    }
                    (bookings::unavailable_tag(ctx, booking))
                    (bookings::no_show::after_release(ctx, &placed.shown))
                }
                (surroundings(home, &placed.desk))
            }

            div.stub-do {
                @if let Some(hold) = booking.hold {
                    p { (waitlist::held_until(ctx, placed, hold.until)) }
                    (waitlist::confirm_form(ctx, hold.wait))
                    (waitlist::leave_form(ctx, hold.wait, "wait-give-back"))
                } @else if booking.released_at.is_some() {
                    (late_check_in::form(ctx, placed.shown.details.booking.id))
                } @else {
                    (running::check_in_ahead(ctx, placed, now))
                    (running::check_in(ctx, placed, now))
                    (running::actions(ctx, placed, now))
                }
            }
        }
    }
}

fn assigned(home: &Home<'_>, desk: &Desk, sentence: &str) -> Html {
    let ctx = home.ctx;
    html! {
        section.card.stub.mine {
            div.stub-what {
                div {
                    p.eyebrow { (ctx.locale.t("home-assigned")) }
                    h2 { a href="/membership" { (title(ctx, desk)) } }
                    p.user-text { (sentence) }
                }
                (surroundings(home, desk))
            }
        }
    }
}

/// Offers a desk for the rest of the member's usual hours, or else for the next hours. Once the day
/// is nearly over, it offers tomorrow.
async fn offer(home: &Home<'_>, seats: &Seats<'_>) -> Result<Html, Failure> {
    let day = seats.day;
    let booked = home.desk_bookings().map(|placed| placed.shown.details.booking.interval);
    let next = TimeRange::beside(day, &Vec::from_iter(booked))
        .and_then(|time| Interval::new(time.from, time.to).ok())
        .filter(|time| dates::local_date(time.starts(), seats.time_zone()) == day.today)
        .map(|time| Hours::of(time, seats.time_zone()));

    let ranked = seats.ranked(seats.suggested);
    let mut why = None;
    for hours in seats.usual_hours().into_iter().chain(next) {
        match seats.find(&ranked, day.today, hours).await? {
            Ok(seat) if is_worth_coming(home, seat.time) => {
                return offered(home, seats, seat).await;
            }
            Ok(_) => why = Some(NoSeat::Over),
            Err(no_seat) => why = Some(no_seat),
        }
    }

    let rest_of_day = seats.time_at(seats.suggested, day.today, Hours::WHOLE_DAY);
    let is_over = match &rest_of_day {
        Ok(rest) => !is_worth_coming(home, *rest),
        Err(no_seat) => matches!(no_seat, NoSeat::Over | NoSeat::Refused(Refusal::TooShortNotice)),
    };
    if is_over && let Some(seat) = tomorrow(home, seats, &ranked).await? {
        return offered(home, seats, seat).await;
    }

    let why = why.or(rest_of_day.err());
    let locale = &home.ctx.locale;
    Ok(html! {
        section.card.stub.idle {
            div.stub-what {
                div {
                    p.eyebrow { (locale.t("date-today")) }
                    h2 { (locale.t("home-nothing-today")) }
                    @if let Some(why) = why && why != NoSeat::Over {
                        p.user-text { (reason(locale, &why)) }
                    }
                }
            }
        }
    })
}

fn is_worth_coming(home: &Home<'_>, time: Interval) -> bool {
    time.ends().ms_since(home.now) >= TimeRange::MIN_USABLE_MS
}

/// A desk for the likeliest hours of tomorrow, unless the member has one then.
async fn tomorrow(
    home: &Home<'_>,
    seats: &Seats<'_>,
    ranked: &[&Desk],
) -> Result<Option<Seat>, Failure> {
    let hours = seats.hours_at(seats.suggested).first().copied();
    let Some((date, hours)) = seats.day.today.plus_days(1).zip(hours) else {
        return Ok(None);
    };
    if home.desk_bookings().any(|placed| placed.shown.details.booking.local.date == date) {
        return Ok(None);
    }
    Ok(seats.find(ranked, date, hours).await?.ok())
}

async fn offered(home: &Home<'_>, seats: &Seats<'_>, seat: Seat) -> Result<Html, Failure> {
    let ctx = home.ctx;
    let locale = &ctx.locale;
    let day = seats.day;
    let desk = seats.desk(seat.desk).unwrap_or(seats.suggested);

    let hall = day.halls.iter().find(|hall| hall.id == desk.hall);
    let zone = hall.and_then(|hall| hall.zones.iter().find(|zone| Some(zone.id) == desk.zone));
    let mut place = Vec::new();
    if seats.is_usual(desk) {
        place.push(locale.t("usual"));
    }
    place.extend(hall.map(|hall| hall.name.to_string()));
    place.extend(zone.map(|zone| zone.name.to_string()));
    if home.days.len() > 1 {
        place.push(day.space.details.name.to_string());
    }

    let path = format!("/spaces/{}", day.space.details.slug);
    let pairs = [
        ("desk", desk.id.to_string()),
        ("starts_at", links::instant(seat.time.starts())),
        ("ends_at", links::instant(seat.time.ends())),
    ];
    let plan = DayParams::at(seat.time.into(), seats.time_zone()).link(&path);
    let hours = Hours::of(seat.time, seats.time_zone());
    let free = seats.free_desks(seat.date, hours).await?.len().max(1);
    let (date, book) = if seat.date == day.today {
        ("date-today", "home-book-today")
    } else {
        ("date-tomorrow", "home-book-tomorrow")
    };
    let suggestion = [
        ("desk", title(ctx, desk).into()),
        ("time", locale.span(seat.time, seats.time_zone()).into()),
    ];

    Ok(html! {
        section.card.stub.idle {
            div.stub-what {
                div {
                    p.eyebrow { (locale.t(date)) }
                    h2 { (locale.t("home-nothing-today")) }
                    p.user-text { (locale.t_with("home-suggestion", &suggestion)) }
                    p.user-text { (place.join(" · ")) }
                }
            }

            div.stub-do {
                a #offer .button.main href=(links::with_query(&format!("{path}/book"), pairs)) {
                    (locale.t(book))
                }
                a.button href=(plan) {
                    span { (locale.t_with("free-count", &[("count", free.into())])) }
                }
            }
        }
    })
}

/// "Desk A-08". A room, and a label that names its kind, need no word before them.
fn title(ctx: &PageContext, desk: &Desk) -> String {
    let kind = ctx.locale.t_of("desk-kind-name", desk.kind(), &[]);
    let label = desk.label.as_str();
    if desk.kind() == DeskKind::Room || label.to_lowercase().contains(&kind.to_lowercase()) {
        label.to_owned()
    } else {
        format!("{kind} {label}")
    }
}

/// A small picture of a desk among its neighbours, at the scale of the nearest one.
fn surroundings(home: &Home<'_>, desk: &Desk) -> Html {
    let all = home.days.iter().flat_map(|day| &day.desks).map(|(other, _)| other);
    let mut offsets: Vec<(i32, i32)> = all
        .filter(|other| other.hall == desk.hall && other.kind() == desk.kind())
        .map(|other| {
            let across = i32::from(other.at.x) - i32::from(desk.at.x);
            (across, i32::from(other.at.y) - i32::from(desk.at.y))
        })
        .filter(|offset| *offset != (0, 0))
        .collect();

    // A desk is drawn in a cell of 30 by 24, and the nearest one just fits beside it.
    let cells = |(across, down): &(i32, i32)| (across.abs() * 4).max(down.abs() * 5);
    offsets.sort_by_key(cells);
    offsets.truncate(PICTURED);
    let nearest = offsets.first().map_or(1, cells);

    html! {
        @if desk.kind() == DeskKind::Desk && !offsets.is_empty() {
            svg viewBox="-70 -49 140 98" aria-hidden="true" {
                @for (across, down) in offsets {
                    rect x=(across * 120 / nearest - 12) y=(down * 120 / nearest - 8)
                        width="24" height="16" rx="4" {}
                }
                rect.here x="-12" y="-8" width="24" height="16" rx="4" {}
                rect.here x="-6" y="-14" width="12" height="4" rx="2" {}
            }
        }
    }
}
