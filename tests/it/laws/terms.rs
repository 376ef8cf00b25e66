//! A model of the terms that each member's month is charged by. It is kept step by step, without the product's own history.

use std::collections::{BTreeMap, BTreeSet};

use jiff::tz::TimeZone;
use mesto_booking::{
    Instant,
    accounts::account::UserStatus,
    ids::{BookingId, UserId},
    instant::DAY_MS,
    memberships::{settlement, terms::Terms},
    query,
    statistics::Month,
};

use super::{
    features::Feature,
    world::{MEMBERS, World, timestamp},
};

#[derive(Default)]
pub(super) struct History {
    pub(super) terms: BTreeMap<(UserId, Month), Terms>,
    /// Whether each no-show was released while its space charged them.
    pub(super) no_shows: BTreeMap<BookingId, bool>,
    /// The months in which a booking may have become anonymous, so that they cannot be recounted.
    pub(super) anonymous: BTreeSet<Month>,
    /// The user of each booking, also once it is anonymous.
    pub(super) owners: BTreeMap<BookingId, UserId>,
    was_in_tokyo: bool,
}

fn month_in(zone: TimeZone, at: Instant) -> Month {
    let month = timestamp(at).to_zoned(zone).strftime("%Y-%m").to_string();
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
    // A space that moves west returns to a month that had ended. Nothing says which terms that month has then.
    let tokyo = TimeZone::get("Asia/Tokyo").expect("a time zone");
    let has_returned = history.was_in_tokyo && month_in(tokyo, world.now()) > current;
    for user in MEMBERS.map(|name| world.user(name)) {
        if user.status == UserStatus::Erased {
            history.terms.retain(|(id, _), _| *id != user.id);
            continue;
        }
        for month in [current, current.next(), current.next().next()] {
            let terms = world.app.look(|store| {
                if has_returned && month == current {
                    return settlement::terms(store, user.id, month);
                }
                let next = user.next_plan.0.filter(|next| next.from <= month);
                let own = next.map_or(user.plan.0, |next| next.plan);
                let id = own.or(query::settings(store).default_plan.0);
                let plan = id.and_then(|id| query::membership_plan(store, id));
                let team = user.team().and_then(|id| query::team(store, id));
                Terms {
                    plan: id,
                    charges_guests: plan
                        .as_ref()
                        .is_some_and(|it| it.charges_guests.0.is_some()),
                    plan_allowances: plan.and_then(|it| it.allowances.0).unwrap_or_default(),
                    team: user.team(),
                    team_allowances: team.map(|it| it.allowances).unwrap_or_default(),
                }
            });
            history.terms.insert((user.id, month), terms);
        }
    }
    if world.has(Feature::Anonymizing) {
        let last = Month::in_utc_at(world.now().minus_ms(31 * DAY_MS));
        let months = history.terms.keys().map(|(_, month)| *month);
        history.anonymous.extend(months.filter(|it| *it <= last));
    }
    world.history = history;
}
