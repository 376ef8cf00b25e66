//! Settlement: brings the charges of one member's month into line with that member's bookings.
//!
//! The judge settles on a scratch store to learn whether a booking fits, and `apply` settles on the state after it has written one.
//! The work depends on the member's own month and passes, never on the size of the team, whose use is one stored sum.

use super::{
    allowance::{Allowance, Unit},
    charges::{
        AllowanceKey, Available, Budget, Cover, Day, MinutesByKind, Quantities, Source, quantities,
    },
    month::{self, Booked},
    pass::Pass,
    terms::Terms,
};
use crate::{
    ids::{BookingId, UserId},
    instant::{Instant, MINUTE_MS},
    keys,
    spaces::{calendar::LocalDate, desk_kind::DeskKind},
    statistics::Month,
    store::{Store, StoreMut},
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The terms by which a member's month was charged. It is stored while the month has charges.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SettledMonth {
    pub(crate) terms: Terms,
    /// Set once one of its bookings is anonymous. The charges cannot be worked out again then, and stay as they are.
    pub(crate) is_frozen: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    /// The rules allowed a booking or a change at this log index. The time that it adds may spend passes.
    Booked(u64),
    /// Bookings were imported, given back or moved to another time zone.
    Other,
    /// The plan, the team or their allowances changed.
    NewTerms,
}

/// A member's charges in a month, before and after it was settled.
#[derive(Default)]
pub(crate) struct Settlement {
    pub(crate) before: Quantities,
    pub(crate) after: Quantities,
}

impl Settlement {
    /// The allowances that are charged more or less than before, with the difference.
    pub(crate) fn changes(&self) -> impl Iterator<Item = (AllowanceKey, Cover, i64)> {
        let gone = self
            .before
            .keys()
            .filter(|key| !self.after.contains_key(key));
        let changes = self.after.keys().chain(gone).map(|key| {
            let of = |sum: &Quantities| sum.get(key).map_or(0, |it| i64::from(*it));
            (key.0, key.1, of(&self.after) - of(&self.before))
        });
        changes.filter(|(.., difference)| *difference != 0)
    }
}

/// The terms that a member's month is charged by.
#[must_use]
pub fn terms(store: &dyn Store, user: UserId, month: Month) -> Terms {
    match keys::SETTLED_MONTH.get(store, (month, user)) {
        Some(settled) => settled.terms,
        None => terms_by_history(store, user, month),
    }
}

fn terms_by_history(store: &dyn Store, user: UserId, month: Month) -> Terms {
    let user = keys::USER.get(store, user);
    user.map_or_else(Terms::default, |user| Terms::of(store, &user, month))
}

/// Settles a member's month. `edit` changes the list of the stored bookings, for a booking that is only being judged.
pub(crate) fn settle(
    store: &mut dyn StoreMut,
    (user, month): (UserId, Month),
    cause: Cause,
    edit: &dyn Fn(&mut Vec<Booked>),
) -> Settlement {
    let stored = keys::SETTLED_MONTH.get(store, (month, user));
    let terms = match &stored {
        Some(stored) if stored.is_frozen => return Settlement::default(),
        Some(stored) if cause != Cause::NewTerms => stored.terms.clone(),
        _ => terms_by_history(store, user, month),
    };
    if stored.is_none() && !terms.has_allowances() {
        return Settlement::default();
    }
    let mut bookings = month::bookings(store, user, month);
    edit(&mut bookings);
    bookings.retain(|it| !it.is_guest || terms.charges_guests);
    let old = keys::CHARGED_DAY.all_of(store, (month, user));
    let before = quantities(&old);
    let passes = keys::PASS.all_of(store, user);
    let mut budget = budget(store, month, &terms, &passes, &before);
    let mut days = wanted_days(&old, bookings, month);
    charge_all(&mut budget, &mut days, &terms, cause);

    for Wanted { day, stored, .. } in &days {
        let key = ((month, user), (day.date, day.person));
        match stored.map(|at| &old[at]) {
            Some(_) if day.charges.is_empty() => keys::CHARGED_DAY.delete(store, key),
            old if day.charges.is_empty() || old == Some(day) => {}
            _ => keys::CHARGED_DAY.put(store, key, day),
        }
    }
    let after = quantities(days.iter().map(|it| &it.day));
    let is_frozen = false;
    match (!after.is_empty()).then_some(SettledMonth { terms, is_frozen }) {
        new if new == stored => {}
        Some(new) => keys::SETTLED_MONTH.put(store, (month, user), &new),
        None => keys::SETTLED_MONTH.delete(store, (month, user)),
    }
    let settlement = Settlement { before, after };
    update_sums(store, month, passes, &settlement);
    settlement
}

/// The allowances of a member, given the member's own charges in the month.
pub(crate) fn budget(
    store: &dyn Store,
    month: Month,
    terms: &Terms,
    passes: &[Pass],
    own: &Quantities,
) -> Budget {
    let available = |source, allowance: &Allowance, used: u32| Available {
        key: AllowanceKey::of(source, allowance),
        permits_overage: allowance.overage,
        left: i64::from(allowance.quantity().unwrap_or(u32::MAX)) - i64::from(used),
        expires_on: None,
    };
    let mut all = Vec::new();
    let mut add = |source, allowances: &[Allowance], sum: &Quantities| {
        for allowance in allowances {
            let used = sum.get(&(AllowanceKey::of(source, allowance), Cover::Included));
            all.push(available(source, allowance, used.copied().unwrap_or(0)));
        }
    };
    add(Source::Plan, &terms.plan_allowances, own);
    if let Some(team) = terms.team {
        let sum = keys::TEAM_MONTH
            .get(store, (month, team))
            .unwrap_or_default();
        add(Source::Team(team), &terms.team_allowances, &sum);
    }
    let mut passes = Vec::from_iter(passes);
    passes.sort_by_key(|it| (it.expires_on.is_none(), it.expires_on, it.id));
    all.extend(passes.into_iter().map(|pass| Available {
        expires_on: pass.expires_on,
        ..available(Source::Pass(pass.id), &pass.allowance, pass.used)
    }));
    Budget(all)
}

/// A day, with the minutes that it is to be charged for.
struct Wanted {
    day: Day,
    minutes: MinutesByKind,
    /// Its oldest booking.
    first: BookingId,
    /// Its position among the stored days.
    stored: Option<usize>,
}

/// The days that have charges or bookings, in the order in which they were booked.
fn wanted_days(old: &[Day], mut bookings: Vec<Booked>, month: Month) -> Vec<Wanted> {
    let wanted = |day, stored| Wanted {
        day,
        minutes: MinutesByKind::default(),
        first: BookingId::from_number(u64::MAX),
        stored,
    };
    let old = old.iter().enumerate();
    let mut days = BTreeMap::from_iter(
        old.map(|(at, it)| ((it.date, it.person), wanted(it.clone(), Some(at)))),
    );
    // For each date and kind, when each guest leaves. A guest who comes later takes the same number.
    let mut guests: BTreeMap<(LocalDate, DeskKind), Vec<Instant>> = BTreeMap::new();
    bookings.sort_unstable_by_key(|it| (it.interval, it.id));
    for booking in bookings {
        for (date, part) in booking.days_in(month) {
            let mut person = 0;
            if booking.is_guest {
                let ends = guests.entry((date, booking.kind)).or_default();
                let free = ends.iter().position(|it| *it <= part.starts());
                let free = free.unwrap_or(ends.len());
                ends.resize(ends.len().max(free + 1), part.ends());
                ends[free] = part.ends();
                person = u16::try_from(free + 1).unwrap_or(u16::MAX);
            }
            let day = days.entry((date, person));
            let day = day.or_insert_with(|| wanted(Day::new(date, person), None));
            let minutes = &mut day.minutes[booking.kind as usize];
            let more = u16::try_from(part.length_ms().div_ceil(MINUTE_MS));
            *minutes = minutes.saturating_add(more.unwrap_or(u16::MAX));
            day.first = day.first.min(booking.id);
        }
    }
    let mut days = Vec::from_iter(days.into_values());
    days.sort_by_key(|it| it.first);
    days
}

/// Days that lose time give it back first, so that a moved booking finds what it had. Then the days that gain time are charged, and
/// then the others move to what has become free.
fn charge_all(budget: &mut Budget, days: &mut [Wanted], terms: &Terms, cause: Cause) {
    let (mut shrunk, mut grown) = (Vec::new(), Vec::new());
    for (at, Wanted { day, minutes, .. }) in days.iter_mut().enumerate() {
        let (mut shrinks, mut grows) = (false, false);
        let has_new_pass = budget.has_pass_after(day.booked_index);
        let on_passes = DeskKind::ALL.map(|kind| day.minutes_on_passes(kind));
        for kind in DeskKind::ALL {
            let (old, new) = (day.minutes(kind), minutes[kind as usize]);
            let added = if terms.limits(kind) {
                new.saturating_sub(old)
            } else {
                0
            };
            if let (Cause::Booked(index), 1..) = (cause, added) {
                // A new pass pays for the added time, and not for the day's earlier overage.
                if has_new_pass && !grows {
                    day.pass_minutes = on_passes;
                }
                day.pass_minutes[kind as usize] =
                    day.pass_minutes[kind as usize].saturating_add(added);
                day.booked_index = index;
            }
            day.pass_minutes[kind as usize] = new.min(day.pass_minutes[kind as usize]);
            (shrinks, grows) = (shrinks || new < old, grows || added > 0);
        }
        if grows {
            grown.push(at);
        } else if shrinks {
            shrunk.push(at);
        }
        if cause == Cause::NewTerms {
            if !day.had_pass {
                day.pass_minutes = MinutesByKind::default();
            }
            budget.release(day, |budget, charge| {
                let is_of_pass = matches!(charge.allowance.source, Source::Pass(_));
                is_of_pass || budget.is_final(charge, terms.team)
            });
        }
    }
    let mut order = [&shrunk[..], &grown].concat();
    if cause == Cause::NewTerms {
        order.clear();
    }
    let left = |budget: &Budget| Vec::from_iter(budget.0.iter().map(|it| it.left));
    let before = left(budget);
    for at in order {
        budget.charge(&mut days[at].day, days[at].minutes, terms.team);
    }
    let has_freed = left(budget)
        .iter()
        .zip(before)
        .any(|(now, before)| *now > before);
    if has_freed || !shrunk.is_empty() || cause == Cause::NewTerms {
        // Days with a pass come last, so that the plan covers overage before it frees a pass. The second round uses what the first freed.
        days.sort_by_key(|it| it.day.spends_a_pass());
        for at in (0..days.len()).chain(0..days.len()) {
            budget.charge(&mut days[at].day, days[at].minutes, terms.team);
        }
    }
}

/// Carries the changes of a member's charges into the sums of teams and passes.
fn update_sums(
    store: &mut dyn StoreMut,
    month: Month,
    mut passes: Vec<Pass>,
    settlement: &Settlement,
) {
    let plus = |sum: u32, difference: i64| {
        u32::try_from(i64::from(sum) + difference).expect("no more is given back than was charged")
    };
    for (allowance, cover, difference) in settlement.changes() {
        match allowance.source {
            Source::Team(team) => {
                let mut sum = keys::TEAM_MONTH
                    .get(store, (month, team))
                    .unwrap_or_default();
                let quantity = sum.entry((allowance, cover)).or_default();
                *quantity = plus(*quantity, difference);
                sum.retain(|_, quantity| *quantity > 0);
                keys::TEAM_MONTH.put_unless_default(store, (month, team), &sum);
            }
            Source::Pass(id) if cover == Cover::Included => {
                if let Some(pass) = passes.iter_mut().find(|it| it.id == id) {
                    pass.used = plus(pass.used, difference);
                    keys::PASS.save(store, pass);
                }
            }
            Source::Plan | Source::Pass(_) => {}
        }
    }
}

/// The days and minutes that a member can still book of a kind on a date without overage, beyond the day's own charges.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Left {
    pub days: u32,
    pub minutes: u32,
}

impl Budget {
    pub(crate) fn left(&self, kind: DeskKind, date: LocalDate) -> Left {
        let mut left = Left::default();
        let is_usable = |it: &&Available| {
            it.key.kinds.includes(kind) && it.expires_on.is_none_or(|last| date <= last)
        };
        for available in self.0.iter().filter(is_usable) {
            let sum = match available.key.unit {
                Unit::Days => &mut left.days,
                Unit::Hours => &mut left.minutes,
            };
            *sum = sum.saturating_add(u32::try_from(available.left).unwrap_or(0));
        }
        left
    }
}
