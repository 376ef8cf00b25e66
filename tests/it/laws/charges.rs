//! Law 5, for allowances: charges and balances equal a recount after every step.
//!
//! The charges are recounted from the bookings, and the balances from the charges.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{ToSpan, civil::Date};
use mesto_booking::model::{
    Allowance, AllowanceKey, AllowanceSource, Booking, Cover, DayCharges, DeskKind, Terms, Unit,
};
use mesto_booking::rules::memberships::balance;
use mesto_booking::values::ids::index_of;
use mesto_booking::values::{MINUTE_MS, Month, UserId};
use mesto_booking::{Interval, query};

use super::{
    Checked, Law,
    features::Feature,
    terms,
    world::{MEMBERS, World, instant, timestamp},
};

/// Minutes or days, by the member and month that they are charged for.
pub(super) type Taken = BTreeMap<(UserId, Month, AllowanceKey, Cover), u32>;
/// The parts of one member's bookings, by local date, kind, and whether they are for guests.
/// Each has its weighted minutes.
type Parts = BTreeMap<(String, DeskKind, bool), Vec<(Interval, u64)>>;

/// The months from the start of the scenario to the last that can have a booking.
fn months(world: &World) -> impl Iterator<Item = Month> + use<> {
    months_until(terms::current_month(world).next())
}

fn months_until(last: Month) -> impl Iterator<Item = Month> {
    let first = "2026-03".parse().ok();
    std::iter::successors(first, |it: &Month| Some(it.next())).take_while(move |it| *it <= last)
}

fn days(world: &World, user: UserId, month: Month) -> Vec<DayCharges> {
    world.app.look(|store| balance::charged_days(store, user, month))
}

/// Adds up the stored charges of all members, and those that their anonymous months had.
pub(super) fn taken(world: &World) -> Taken {
    let mut taken = world.history.sums.clone();

    // A series reaches as far as the booking window of 60 days, and so do the bookings beside it.
    let last = terms::current_month(world).next().next().next();
    for user in MEMBERS.map(|name| world.user(name).id) {
        for month in months_until(last) {
            // A day pays for all bookings of one person on one date.
            let mut paid = BTreeSet::new();
            for day in days(world, user, month) {
                for charge in day.charges {
                    let key = (user, month, charge.allowance, charge.cover);
                    *taken.entry(key).or_default() += match charge.allowance.unit {
                        Unit::Hours => u32::from(charge.minutes),
                        Unit::Days => u32::from(paid.insert((day.date, day.person, key))),
                    };
                }
            }
        }
    }
    taken
}

fn sum(taken: &Taken, wanted: impl Fn(UserId, Month, AllowanceKey, Cover) -> bool) -> u32 {
    let found = taken.iter().filter(|(it, _)| wanted(it.0, it.1, it.2, it.3));
    found.map(|(_, quantity)| quantity).sum()
}

/// The bookings, of which one with a waiting change counts with its longer time, or with both for
/// different allowances.
pub(super) fn as_charged(world: &World) -> Vec<Booking> {
    world.bookings().into_iter().flat_map(Booking::as_charged).collect()
}

/// Runs after every step.
pub(super) fn recount(world: &mut World) -> Checked {
    terms::follow(world);
    let all = as_charged(world);
    check_shut_out(world, &all)?;
    let charges_no_shows = world.has(Feature::ChargeNoShows);
    for booking in all.iter().filter(|it| it.released_at.is_some()) {
        let no_shows = &mut world.history.no_shows;
        no_shows.entry(booking.id).or_insert(charges_no_shows);
    }
    for booking in all.iter().filter(|booking| booking.released_at.is_none()) {
        world.history.no_shows.remove(&booking.id);
    }
    let named = all.iter().filter(|it| it.user != UserId::NOBODY);
    let owners = named.map(|it| (it.id, it.user));
    world.history.owners.extend(owners);
    note_anonymous_months(world, &all);
    let taken = taken(world);
    let before = std::mem::replace(&mut world.taken, taken.clone());
    for (key @ (user, month, allowance, cover), quantity) in &taken {
        // A booking's pass may have paid for its date's earlier overage too. That returns when the
        // pass does.
        let on_passes = |all: &Taken| {
            sum(all, |who, when, it, _| {
                (who, when) == (*user, *month) && matches!(it.source, AllowanceSource::Pass(_))
            })
        };
        let highest = world.history.highest.entry(*key).or_default();
        let has_returned = *quantity <= *highest && on_passes(&taken) < on_passes(&before);
        *highest = (*highest).max(*quantity);
        let name = format!("{} {:?} {cover:?}", allowance.source.name(), allowance.unit);
        world.coverage.note("charge", name);
        Law::Totals.require(
            *cover != Cover::Excess
                || world.may_add_excess
                || has_returned
                || before.get(key) >= Some(quantity),
            "a booking adds overage that no allowance permits",
            (key, quantity),
        )?;
    }
    for user in MEMBERS.map(|name| world.user(name).id) {
        let parts = parts(world, &all, user);
        for month in months(world) {
            if let Some(terms) = world.history.terms.get(&(user, month)) {
                let days = days(world, user, month);
                check_minutes(terms, month, &parts, &days)?;
                check_sources(world, (user, month), terms, &days, &before)?;
                check_balances(world, (user, month), terms, &taken)?;
            }
        }
    }
    Ok(())
}

/// A suspended member's coming bookings are shut out, and those of a member whom nothing keeps out
/// are not.
fn check_shut_out(world: &World, all: &[Booking]) -> Checked {
    let now = world.now();
    for user in MEMBERS.map(|name| world.user(name)) {
        let coming = all.iter().filter(|booking| {
            booking.user == user.id
                && booking.is_active()
                && booking.first_start() > now
                && booking.checked_in_at.is_none()
        });
        for booking in coming.filter(|_| !user.is_active() || user.dates.is_none()) {
            let holds = booking.is_shut_out.is_some() != user.is_active();
            Law::Totals.require(holds, "the charge differs from the door", booking)?;
        }
    }
    Ok(())
}

/// The bookings that are charged to a member, anonymous ones too.
fn charged_to<'a>(world: &World, all: &'a [Booking], user: UserId) -> Vec<&'a Booking> {
    let history = &world.history;
    let counts = |it: &&Booking| it.is_active() || history.no_shows.get(&it.id) == Some(&true);
    let own = all.iter().filter(|it| history.owners.get(&it.id) == Some(&user));
    own.filter(counts).collect()
}

/// Once the last booking of a member's month is anonymous, the month must keep the charges that it
/// had.
fn note_anonymous_months(world: &mut World, all: &[Booking]) {
    for user in MEMBERS.map(|name| world.user(name).id) {
        let own = charged_to(world, all, user);
        for month in months(world).filter(|_| own.iter().any(|it| it.is_anonymous())) {
            let touches = |it: &&&Booking| {
                let ends = [it.interval.starts(), it.interval.ends().minus_ms(1)];
                ends.map(|at| terms::month_in(terms::zone_of(world, it), at)).contains(&month)
                    && !world.history.reduced.contains(&(it.id, month))
            };
            let within = Vec::from_iter(own.iter().filter(touches));
            if !within.is_empty() && within.iter().all(|it| it.is_anonymous()) {
                world.history.reduced.extend(within.iter().map(|it| (it.id, month)));
                let charges = world.taken.iter().filter(|(it, _)| (it.0, it.1) == (user, month));
                world.history.sums.extend(charges);
            }
        }
    }
}

/// Cuts a member's bookings at the midnights of their spaces, by the time zone database.
fn parts(world: &World, all: &[Booking], user: UserId) -> Parts {
    let main = world.space().id;
    let mut parts = Parts::new();
    let own = charged_to(world, all, user);
    for (booking, interval) in charged_time(&own) {
        let zone = terms::zone_of(world, booking);
        let [starts, ends] = [interval.starts(), interval.ends()]
            .map(|it| timestamp(it).to_zoned_datetime(zone.clone()));
        let midnight =
            |date: Date| instant(date.to_zoned_datetime(zone.clone()).expect("a day").timestamp());
        for date in starts.date().series(1.day()).take_while(|it| *it <= ends.date()) {
            let day = Interval::new(midnight(date), midnight(date + 1.day())).expect("in order");
            let Some(part) = day.intersection(interval) else {
                continue;
            };
            let key = (date.to_string(), booking.kind(), booking.is_guest());
            let month = key_month(&date.to_string());
            if world.history.reduced.contains(&(booking.id, month)) {
                continue;
            }
            if booking.is_at_own_desk.is_some() {
                world.coverage.note("charge", "none at one's own desk");
                continue;
            }
            let percent = u64::from(booking.charge_percent.unwrap_or(100));
            parts
                .entry(key)
                .or_default()
                .push((part, part.length_ms() / MINUTE_MS * percent / 100));
            let terms = world.history.terms.get(&(user, month));
            let is_charged = terms.is_some_and(|terms| {
                is_charged(terms, &date.to_string(), booking.kind(), booking.is_guest())
            });
            let cases = [
                ("across a month's end", date.month() != starts.month()),
                ("across a clock change", starts.offset() != ends.offset()),
                ("in the second space", booking.space != main),
                ("of a weighted room", percent != 100),
                ("after leaving late", booking.paid_for() != booking.charged()),
                ("of a guest", booking.is_guest()),
                ("of a no-show", !booking.is_active()),
                ("in a past month", month < terms::current_month(world)),
            ];
            for (case, _) in cases.iter().filter(|(_, holds)| *holds && is_charged) {
                world.coverage.note("charge", case);
            }
        }
    }
    parts
}

/// The time of a booking that staff have not waived.
pub(super) fn unwaived(booking: &Booking) -> Option<Interval> {
    if booking.is_shut_out.is_some() {
        return None;
    }
    let waived_ms = u64::from(booking.waived_minutes.unwrap_or(0)) * MINUTE_MS;
    Interval::new(booking.charged().starts().plus_ms(waived_ms), booking.paid_for().ends()).ok()
}

/// The time that is charged for a booking, without a slot that its member has paid for with one
/// that counts more, or else an earlier one.
pub(super) fn unshared<'a>(
    booking: &Booking,
    own: impl IntoIterator<Item = &'a Booking>,
) -> Vec<Interval> {
    let is_stay = |booking: &Booking| booking.is_active() && !booking.is_guest();
    let rank = |booking: &Booking| {
        let weight = if booking.is_at_own_desk.is_some() {
            0
        } else {
            booking.charge_percent.unwrap_or(100)
        };
        (std::cmp::Reverse(weight), booking.paid_for(), booking.id)
    };
    let is_earlier = |other: &&Booking| {
        is_stay(booking)
            && is_stay(other)
            && other.kind() == booking.kind()
            && other.id != booking.id
            && rank(other) < rank(booking)
    };

    let mut time = Vec::from_iter(unwaived(booking));
    for other in own.into_iter().filter(is_earlier).filter_map(unwaived) {
        time = time.iter().flat_map(|part| part.without(other)).flatten().collect();
    }
    time
}

/// A member pays once for the time of a no-show that is booked again, for themselves or for one
/// guest.
fn charged_time<'a>(own: &[&'a Booking]) -> Vec<(&'a Booking, Interval)> {
    let mut own = own.to_vec();
    let mut all = Vec::new();
    let mut seen_guests = BTreeSet::new();
    own.sort_by_key(|it| (it.charged(), it.id));
    for booking in &own {
        let mut time = unshared(booking, own.iter().copied());
        let is_again = |it: &&&Booking| {
            let is_later = if it.is_guest() {
                index_of(it.id.number()) >= booking.index
            } else {
                it.is_active() || it.id > booking.id
            };
            !booking.is_active()
                && is_later
                && it.id != booking.id
                && it.charged().overlaps(booking.charged())
                && (it.kind(), it.is_guest()) == (booking.kind(), booking.is_guest())
        };
        let again =
            own.iter().filter(is_again).filter(|it| !it.is_guest() || seen_guests.insert(it.id));
        for other in again
            .take(if booking.is_guest() { 1 } else { usize::MAX })
            .filter_map(|it| unwaived(it))
        {
            time = time.iter().flat_map(|it| it.without(other)).flatten().collect();
        }
        all.extend(time.into_iter().map(|it| (*booking, it)));
    }
    all
}

fn key_month(date: &str) -> Month {
    date[..7].parse().expect("a month")
}

fn is_charged(terms: &Terms, date: &str, kind: DeskKind, is_guest: bool) -> bool {
    let date = date.parse().expect("a date");
    let teams = terms.teams().filter(|(.., days)| days.contains(date));
    let mut all = terms.plan_allowances.iter().chain(teams.flat_map(|(_, own, _)| own));
    all.any(|it| it.kinds.includes(kind)) && (!is_guest || terms.charges_guests)
}

/// Each minute of a limited kind is charged once, and guests count as many people as are there at
/// one time.
fn check_minutes(terms: &Terms, month: Month, parts: &Parts, days: &[DayCharges]) -> Checked {
    let mut charged: BTreeMap<_, (u64, BTreeSet<u16>)> = BTreeMap::new();
    for key in parts.keys().filter(|it| key_month(&it.0) == month) {
        charged.entry(key.clone()).or_default();
    }
    for day in days {
        for charge in &day.charges {
            let key = (day.date.to_string(), charge.kind, day.person > 0);
            let (minutes, people) = charged.entry(key).or_default();
            *minutes += u64::from(charge.minutes);
            people.insert(day.person);
        }
    }
    for (key, (minutes, people)) in charged {
        let parts = parts.get(&key).map_or(&[][..], Vec::as_slice);
        let booked: u64 = parts.iter().map(|(_, minutes)| minutes).sum();
        let detail = (&key, minutes, booked, days);
        Law::Totals.require(minutes <= booked, "more is charged than is booked", detail)?;
        if is_charged(terms, &key.0, key.1, key.2) {
            Law::Totals.require(minutes == booked, "booked time is not charged", detail)?;
            let at_once = |(part, _): &(Interval, u64)| {
                parts.iter().filter(|(other, _)| other.contains(part.starts())).count()
            };
            let holds = !key.2 || people.len() == parts.iter().map(at_once).max().unwrap_or(0);
            Law::Totals.require(holds, "guests are miscounted", detail)?;
        }
    }
    Ok(())
}

/// A charge goes to an allowance that the member has for that kind and date, unless it stays with a
/// removed pass.
fn check_sources(
    world: &World,
    (user, month): (UserId, Month),
    terms: &Terms,
    days: &[DayCharges],
    before: &Taken,
) -> Checked {
    let passes = world.app.look(|store| query::passes(store, user));
    for day in days {
        for charge in &day.charges {
            let key = charge.allowance;
            let detail = (day, terms);
            let holds = key.kinds.includes(charge.kind);
            Law::Totals.require(holds, "an allowance pays for another kind", detail)?;
            let own = match key.source {
                AllowanceSource::Plan => terms.plan_allowances.clone(),
                // These scenarios have no rates, and do not prorate. `prices` has both.
                AllowanceSource::OtherPlan(..) | AllowanceSource::Rate(_) => Vec::new(),
                AllowanceSource::Team(team) => {
                    let paying = terms
                        .teams()
                        .find(|(own, _, days)| *own == team && days.contains(day.date));
                    Law::Totals.require(
                        paying.is_some(),
                        "a team pays outside its dates",
                        detail,
                    )?;
                    paying.map_or_default(|(_, allowances, _)| allowances.to_vec())
                }
                AllowanceSource::Pass(id) => {
                    let Some(pass) = passes.iter().find(|it| it.id == id) else {
                        world.coverage.note("charge", "to a removed pass");
                        continue;
                    };
                    let holds = pass.expires_on.is_none_or(|last| day.date <= last);
                    Law::Totals.require(holds, "an expired pass pays", detail)?;
                    vec![pass.allowance]
                }
            };
            let pays = |it: &Allowance| {
                (it.kinds, it.unit) == (key.kinds, key.unit)
                    && (it.overage || charge.cover != Cover::Overage)
            };
            // A pass stays spent when its member loses their last limit.
            let stays_spent = matches!(key.source, AllowanceSource::Pass(_))
                && before.contains_key(&(user, month, key, charge.cover));
            let holds = own.iter().any(pays)
                && (stays_spent
                    || is_charged(terms, &day.date.to_string(), charge.kind, day.person > 0));
            Law::Totals.require(holds, "a charge is outside the month's terms", detail)?;
        }
    }
    Ok(())
}

/// The balances are those of the month's terms, equal the sums of the charges, and stay within
/// their amounts.
fn check_balances(
    world: &World,
    (user, month): (UserId, Month),
    terms: &Terms,
    taken: &Taken,
) -> Checked {
    let balances = world.app.look(|store| balance::of_member(store, user, month));
    let monthly = balances.iter().filter(|it| !matches!(it.source, AllowanceSource::Pass(_)));
    let wanted = terms.plan_allowances.iter().chain(terms.teams().flat_map(|(_, own, _)| own));
    let holds = monthly.map(|it| &it.allowance).eq(wanted);
    Law::Totals.require(holds, "a month has other terms", (month, &balances, terms))?;
    for shown in balances {
        let count = |is_included: bool, whose: &dyn Fn(UserId) -> bool| {
            sum(taken, |payer, of, key, cover| {
                let counts = match shown.source {
                    AllowanceSource::Plan
                    | AllowanceSource::OtherPlan(..)
                    | AllowanceSource::Rate(_) => payer == user && of == month,
                    AllowanceSource::Team(_) => of == month,
                    AllowanceSource::Pass(_) => is_included || of == month,
                };
                counts
                    && key == shown.key()
                    && (cover == Cover::Included) == is_included
                    && whose(payer)
            })
        };
        let used = count(true, &|_| true);
        let overage = count(false, &|_| true);
        let name = shown.source.name();
        let detail = (user, month, shown, used, overage);
        let holds = shown.used == used && shown.overage == overage;
        Law::Totals.require(
            holds,
            format!("the balance of a {name} differs from its charges"),
            detail,
        )?;
        // The charges of former members stay even if the amount is lowered. Then the others get
        // nothing.
        let has_left = |payer| {
            let of_payer = world.history.terms.get(&(payer, month));
            let mut teams = of_payer.into_iter().flat_map(Terms::teams);
            name == "team" && teams.all(|(team, ..)| AllowanceSource::Team(team) != shown.source)
        };
        let amount = shown.allowance.quantity().unwrap_or(u32::MAX);
        let holds = shown.used <= amount.max(count(true, &has_left));
        Law::Totals.require(holds, format!("a {name} includes more than its amount"), detail)?;
    }
    Ok(())
}
