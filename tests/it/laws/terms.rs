//! A model of the terms that each member's month is charged by.
//!
//! It is kept step by step, without the product's own history.

use std::collections::{BTreeMap, BTreeSet};

use jiff::tz::TimeZone;
use mesto_booking::model::{
    Booking, MembershipDates, Period, Status, TeamTerms, Terms, UNDO_TERMS_WITHIN_MS, UserStatus,
};
use mesto_booking::rules::memberships::settlement;
use mesto_booking::rules::memberships::terms::team_grant;
use mesto_booking::values::{Added, BookingId, Month, UserId};
use mesto_booking::{Instant, Store, query};

use super::{
    charges::Taken,
    features::Feature,
    world::{MEMBERS, World, timestamp},
};

#[derive(Default)]
pub(super) struct History {
    pub(super) terms: BTreeMap<(UserId, Month), Terms>,
    /// Whether each no-show was released while its space charged them.
    pub(super) no_shows: BTreeMap<BookingId, bool>,
    /// The bookings of the months that are wholly anonymous, and the charges that those months had
    /// then.
    pub(super) reduced: BTreeSet<(BookingId, Month)>,
    pub(super) sums: Taken,
    /// The most that each sum has ever been.
    pub(super) highest: Taken,
    /// The time zone that dates each booking, and its start then.
    zones: BTreeMap<BookingId, (Instant, TimeZone)>,
    /// The user of each booking, also once it is anonymous.
    pub(super) owners: BTreeMap<BookingId, UserId>,
    versions: BTreeMap<BookingId, u32>,
    was_in_tokyo: bool,
}

pub(super) fn month_in(zone: TimeZone, at: Instant) -> Month {
    let month = timestamp(at).to_zoned_datetime(zone).strftime("%Y-%m").to_string();
    month.parse().expect("a month")
}

/// The latest month that has begun in any space. The main space is always ahead of the second.
pub(super) fn current_month(world: &World) -> Month {
    month_in(world.time_zone(), world.now())
}

/// Gives the present terms to the current month and the later ones. Earlier months keep theirs.
pub(super) fn follow(world: &mut World) {
    let mut history = std::mem::take(&mut world.history);
    let current = current_month(world);
    history.was_in_tokyo |= world.has(Feature::OtherTimeZone);
    // A space that moves west returns to a month that had ended. Nothing says which terms that
    // month has then.
    let tokyo = TimeZone::get("Asia/Tokyo").expect("a time zone");
    let has_returned = history.was_in_tokyo && month_in(tokyo, world.now()) > current;
    for user in MEMBERS.map(|name| world.user(name)) {
        if user.status == UserStatus::Erased {
            history.terms.retain(|(id, _), _| *id != user.id);
            continue;
        }
        // A team that is taken back within twelve hours was a mistake, also on last month's last day.
        let recent = month_in(world.time_zone(), world.now().minus_ms(UNDO_TERMS_WITHIN_MS));
        if let Some(dates) = user.dates.as_deref()
            && let Some(terms) = history.terms.get_mut(&(user.id, recent))
            && let Some(teams) = terms.teams_by_day.as_mut()
        {
            teams.retain(|own| {
                recent.dates().any(|date| dates.teams.on(date).id() == Some(own.team))
            });
        }

        for month in [current, current.next(), current.next().next()] {
            let terms = world.app.look(|store| {
                if has_returned && month == current {
                    return settlement::terms(store, user.id, month);
                }
                if let Some(dates) = user.dates.as_deref() {
                    return by_dates(store, dates, &user.pauses(), month);
                }
                let next = user.next_plan.filter(|next| next.from <= month);
                let own = next.map_or(user.plan.get(), |next| next.plan);
                let id = own.or(query::settings(store).default_plan.get());
                let plan = id.and_then(|id| query::membership_plan(store, id));
                let team = user.team().and_then(|id| query::team(store, id));
                Terms {
                    plan: id,
                    charges_guests: plan.as_ref().is_some_and(|it| it.charges_guests.is_some()),
                    plan_allowances: plan
                        .and_then(|it| it.allowances.into_inner())
                        .unwrap_or_default(),
                    team: user.team(),
                    team_allowances: team.map_or_default(|it| it.allowances),
                    ..Terms::default()
                }
            });
            history.terms.insert((user.id, month), terms);
        }
    }
    for booking in world.bookings() {
        let starts = booking.interval.starts();
        let present = present_zone(world, &booking);
        let local = timestamp(booking.charged().starts()).to_zoned_datetime(present.clone());
        let is_placed_again = i32::from(booking.local.minute)
            == i32::from(local.hour()) * 60 + i32::from(local.minute());
        let former = history.zones.get(&booking.id);
        // A booking that has begun keeps its dates, unless it is changed.
        let is_changed =
            is_placed_again && history.versions.get(&booking.id) != Some(&booking.version);
        if starts > world.now() || is_changed || former.is_none_or(|(at, _)| *at != starts) {
            history.zones.insert(booking.id, (starts, present));
        }
        history.versions.insert(booking.id, booking.version);
    }
    world.history = history;
}

/// The last plan that touches a month gives its allowances, and each team pays for its own days.
fn by_dates(store: &dyn Store, dates: &MembershipDates, pauses: &[Period], month: Month) -> Terms {
    let plan_on = |date| {
        if pauses.iter().any(|pause| pause.contains(date)) {
            Status::Left
        } else {
            dates.plans.on(date)
        }
    };
    if month.dates().all(|date| plan_on(date) == Status::Left) {
        return Terms::default();
    }
    let own = month.dates().filter_map(|date| plan_on(date).id()).last();
    let id = own.or(query::settings(store).default_plan.get());
    let plan = id.and_then(|id| query::membership_plan(store, id));

    let mut teams: Vec<TeamTerms> = Vec::new();
    for team in month.dates().filter_map(|date| dates.teams.on(date).id()) {
        let days = month.dates().filter(|date| dates.teams.on(*date) == Status::Has(team));
        // A team that has been deleted keeps what the month had.
        let allowances = team_grant(store, team, month).map(|grant| grant.allowances);
        teams.retain(|earlier| earlier.team != team);
        teams.push(TeamTerms {
            team,
            allowances: allowances.unwrap_or_default(),
            days: days.collect(),
        });
    }

    Terms {
        plan: id,
        charges_guests: plan.as_ref().is_some_and(|plan| plan.charges_guests.is_some()),
        plan_allowances: plan.and_then(|plan| plan.allowances.into_inner()).unwrap_or_default(),
        teams_by_day: Added(Some(teams)),
        ..Terms::default()
    }
}

pub(super) fn present_zone(world: &World, booking: &Booking) -> TimeZone {
    if booking.space == world.space().id {
        world.time_zone()
    } else {
        TimeZone::get("Europe/London").expect("a time zone")
    }
}

/// The time zone by whose dates a booking counts.
pub(super) fn zone_of(world: &World, booking: &Booking) -> TimeZone {
    // The approved place of a waiting change has another start.
    let known = world.history.zones.get(&booking.id).filter(|(starts, _)| {
        *starts == booking.interval.starts() && booking.interval.starts() <= world.now()
    });
    known.map_or_else(|| present_zone(world, booking), |(_, zone)| zone.clone())
}
