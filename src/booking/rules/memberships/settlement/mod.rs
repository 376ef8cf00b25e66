//! Settlement: brings the charges of one member's month into line with that member's bookings.
//!
//! The judge settles on a scratch store to learn whether a booking fits, and `apply` settles on the
//! state after it has written one. The work depends on the member's own month and passes, never on
//! the size of the team, whose use is one stored sum.

pub(crate) mod added;
pub mod audit;
pub(crate) mod by_booking;
mod cover;
mod days;
pub(crate) mod format_8;
mod former_charges;
mod former_teams;
mod new_dates;
pub(crate) mod overage;
pub(crate) mod records;
mod saved;

use days::charge_all;
use former_teams::FormerTeams;

use super::charged_time::{DayToCharge, parts, wanted_days};
use super::{anonymous, passes};
use crate::model::memberships::charges::quantities;
use crate::model::{
    Allowance, AllowanceKey, AllowanceSource, Available, Charge, CountedBooking, Cover, DayCharges,
    DaysOfMonth, DeskKind, MinutesByKind, MonthAllowances, MonthSummary, Pass, Pricing, Quantities,
    SavedDay, SettledMonth, Terms, Unit,
};
use crate::store::{Store, StoreMut, keys};
use crate::values::{Added, BookingId, Month, Stamp, UserId, gate};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SettlementCause {
    /// The rules allowed a booking or a change at this log index. The time that it adds may spend
    /// passes.
    Booked(u64),
    /// Bookings were imported, given back or moved to another time zone.
    Other,
    /// The door lets a member in again. Each booking may spend the passes of its own time.
    Reopened,
    /// The plan, the team or their allowances changed.
    NewTerms,
    /// The team has more to give.
    Refund,
    /// The same in a month that is priced by booking, for the bookings up to this one.
    TeamRefund(BookingId),
}

/// The circumstances of one settlement.
#[derive(Clone, Copy)]
pub(crate) struct Occasion<'a> {
    pub(crate) stamp: Stamp,
    pub(crate) cause: SettlementCause,
    /// The days to restore, if it is an Undo.
    pub(crate) saved: &'a [SavedDay],
}

/// A member's charges in a month, before and after it was settled.
#[derive(Default)]
pub(crate) struct Settlement {
    pub(crate) before: Quantities,
    pub(crate) after: Quantities,
    /// Whether any record was written. Only a month that is priced by booking tells.
    pub(crate) has_new_records: bool,
}

impl Settlement {
    /// The allowances that are charged more or less than before, with the difference.
    pub(crate) fn changes(&self) -> impl Iterator<Item = (AllowanceKey, Cover, i64)> {
        let gone = self.before.keys().filter(|key| !self.after.contains_key(key));
        let changes = self.after.keys().chain(gone).map(|key| {
            let quantity = |sum: &Quantities| i64::from(sum.get(key).copied().unwrap_or(0));
            (key.0, key.1, quantity(&self.after) - quantity(&self.before))
        });
        changes.filter(|(.., difference)| *difference != 0)
    }
}

/// The terms that a member's month is charged by.
pub fn terms(store: &dyn Store, user: UserId, month: Month) -> Terms {
    match keys::SETTLED_MONTH.get(store, (month, user)) {
        Some(settled) => settled.terms,
        None => terms_by_history(store, user, month),
    }
}

/// The terms that a member had in a month, whatever it was last charged by.
pub(crate) fn terms_by_history(store: &dyn Store, user: UserId, month: Month) -> Terms {
    let user = keys::USER.get(store, user);
    user.map_or_default(|user| Terms::of(store, &user, month))
}

/// Settles a member's month. `edit` changes the list of the stored bookings, for a booking that is
/// only being judged.
pub(crate) fn settle(
    store: &mut dyn StoreMut,
    (user, month): (UserId, Month),
    mut occasion: Occasion<'_>,
    edit: &dyn Fn(&mut Vec<CountedBooking>),
) -> Settlement {
    let Occasion { stamp, saved, .. } = occasion;
    if !gate::CHARGES_BY_DATE.is_enabled(stamp.format) {
        return format_8::settle(store, (user, month), occasion, edit);
    }
    if gate::PRICES_BOOKINGS.is_enabled(stamp.format)
        && let Some(pricing) = Pricing::of_month(store, month)
    {
        return by_booking::settle(store, (user, month), pricing, occasion, edit);
    }

    let stored = format_8::read_unfrozen(store, (user, month), stamp.format);
    let terms = terms_to_charge(store, (user, month), stored.as_ref(), occasion.cause);
    let left_teams = keys::LEFT_TEAMS.get(store, (month, user)).unwrap_or_default();
    if stored.is_none() && !terms.has_allowances() && saved.is_empty() && left_teams.is_empty() {
        return Settlement::default();
    }

    let old = keys::CHARGED_DAY.all_of(store, (month, user));
    let has_new_terms = occasion.cause == SettlementCause::NewTerms;
    let has_new_dates = has_new_terms
        && new_dates::applies(store, (user, month), stored.as_ref(), &terms, &old, stamp.format);

    // If the new terms are the same for this month, its charges only move to what is free.
    let has_same_terms =
        has_new_terms && stored.as_ref().is_some_and(|settled| settled.terms == terms);
    if has_same_terms || has_new_dates {
        occasion.cause = SettlementCause::Refund;
    }

    let mut days = days_of(store, (user, month), &terms, &old, stamp, edit);
    let before = quantities(&old);

    // Charges that were reduced to sums still use up the plan's allowances.
    let sums = keys::ANONYMOUS_SUMS.get(store, (month, user));
    let has_sums = sums.is_some();
    let mut own = sums.unwrap_or_default();
    own.add_charges(&old);
    let passes = passes::of_month(store, user, month, stamp.format);
    let mut budget = budget(store, month, &terms, &passes, &own.charges);

    // An Undo that restores the whole month leaves nothing to charge.
    let is_restored = !saved.is_empty() && saved::restore(&mut budget, &mut days, &terms, saved);
    if !is_restored {
        if has_new_dates {
            new_dates::release(&mut budget, &mut days, &passes);
        }
        if has_new_dates || terms.teams_by_day.is_some() {
            charge_all(&mut budget, &mut days, &terms, occasion.cause, stamp);
        } else {
            // No dates say which team pays for a day, so one that the member has left still may.
            let former_teams = FormerTeams { user, month, left: &left_teams, charged: &before };
            former_teams.charge_all(store, &mut budget, &mut days, &terms, occasion);
        }
    }

    store_days(store, (user, month), &old, &days);
    let after = quantities(days.iter().map(|wanted| &wanted.day));

    // An erased account's month does not follow later edits of its plan, so its terms stay even
    // without charges.
    let keeps_terms = has_sums
        || !after.is_empty()
        || (stored.is_some() && terms != terms_by_history(store, user, month));
    store_terms(store, (user, month), stored.as_ref(), keeps_terms.then_some(terms), None);

    let settlement = Settlement { before, after, has_new_records: false };
    update_sums(store, month, passes, &settlement, stamp.format);
    settlement
}

/// A month keeps the terms that it was charged by, until it is settled for new ones.
fn terms_to_charge(
    store: &dyn Store,
    (user, month): (UserId, Month),
    stored: Option<&SettledMonth>,
    cause: SettlementCause,
) -> Terms {
    match stored {
        Some(stored) if cause != SettlementCause::NewTerms => stored.terms.clone(),
        _ => terms_by_history(store, user, month),
    }
}

/// Writes the terms that a month was charged by, if they differ from the `stored` ones. `None`
/// deletes those.
fn store_terms(
    store: &mut dyn StoreMut,
    (user, month): (UserId, Month),
    stored: Option<&SettledMonth>,
    terms: Option<Terms>,
    summary: Option<MonthSummary>,
) {
    let settled =
        terms.map(|terms| SettledMonth { terms, is_frozen: false, summary: Added(summary) });
    if settled.as_ref() == stored {
        return;
    }

    match settled {
        Some(settled) => keys::SETTLED_MONTH.put(store, (month, user), &settled),
        None => keys::SETTLED_MONTH.delete(store, (month, user)),
    }
}

/// Writes the days that differ from the `old` ones. A day without charges is not stored.
fn store_days(
    store: &mut dyn StoreMut,
    (user, month): (UserId, Month),
    old: &[DayCharges],
    days: &[DayToCharge],
) {
    for DayToCharge { day, stored, .. } in days {
        let key = ((month, user), (day.date, day.person));
        let stored = stored.map(|at| &old[at]);
        if day.charges.is_empty() {
            if stored.is_some() {
                keys::CHARGED_DAY.delete(store, key);
            }
        } else if stored != Some(day) {
            keys::CHARGED_DAY.put(store, key, day);
        }
    }
}

/// The days of a member's month under these terms.
fn days_of(
    store: &dyn Store,
    (user, month): (UserId, Month),
    terms: &Terms,
    stored: &[DayCharges],
    stamp: Stamp,
    edit: &dyn Fn(&mut Vec<CountedBooking>),
) -> Vec<DayToCharge> {
    let mut bookings = anonymous::bookings(store, user, month, stamp.format);
    edit(&mut bookings);
    bookings.retain(|booking| !booking.is_guest || terms.charges_guests);

    // The assignment pays for a member's own desk.
    let mut parts = parts(bookings, month, stamp.format);
    parts.retain(|part| part.booking.is_at_own_desk.is_none());

    // A weight is for hours, so a free room still uses a day where nothing else could pay.
    for part in parts.iter_mut().filter(|part| part.is_free()) {
        if !has_hours_for(store, user, terms, part.booking.kind) {
            part.booking.charge_percent = Added(None);
        }
    }
    wanted_days(stored, &parts, stamp)
}

/// Whether any of a member's allowances counts the hours of a kind.
fn has_hours_for(store: &dyn Store, user: UserId, terms: &Terms, kind: DeskKind) -> bool {
    // A pass that is no longer in use counts too, so that the price of a booking does not change.
    let passes = keys::PASS.all_of(store, user);
    let of_passes = passes.iter().map(|pass| &pass.allowance);
    let of_plans = terms.plans().flat_map(|(_, allowances, _)| allowances);
    let of_teams = terms.teams().flat_map(|(_, allowances, _)| allowances);
    let mut all = of_plans.chain(of_teams).chain(of_passes);
    all.any(|allowance| allowance.unit == Unit::Hours && allowance.kinds.includes(kind))
}

/// A member's days as they are, to be saved before a change.
pub(crate) fn days_to_save(
    store: &dyn Store,
    user: UserId,
    month: Month,
    stamp: Stamp,
) -> Vec<SavedDay> {
    let terms = terms(store, user, month);
    let stored = keys::CHARGED_DAY.all_of(store, (month, user));
    let days: Vec<(DayCharges, MinutesByKind)> = if Pricing::of_month(store, month).is_some() {
        stored.into_iter().map(|record| (record, MinutesByKind::default())).collect()
    } else {
        let days = days_of(store, (user, month), &terms, &stored, stamp, &|_| {});
        days.into_iter().map(|wanted| (wanted.day, wanted.minutes)).collect()
    };

    let removed_pass = |charge: &Charge| {
        charge.allowance.source.pass().filter(|id| keys::PASS.get(store, (user, *id)).is_none())
    };
    let saved = days.into_iter().map(|(day, minutes)| SavedDay {
        removed_passes: day.charges.iter().filter_map(removed_pass).collect(),
        user,
        terms: terms.clone(),
        minutes,
        day,
    });
    saved.collect()
}

/// The allowances of a member, given the member's own charges in the month.
pub(crate) fn budget(
    store: &dyn Store,
    month: Month,
    terms: &Terms,
    passes: &[Pass],
    own: &Quantities,
) -> MonthAllowances {
    let available = |source, allowance: &Allowance, used: u32| Available {
        key: AllowanceKey::of(source, allowance),
        permits_overage: allowance.overage,
        left: i64::from(allowance.quantity().unwrap_or(u32::MAX)) - i64::from(used),
        expires_on: None,
        covers_from: None,
        days: DaysOfMonth::ALL,
    };

    let mut all = Vec::new();
    let mut add = |source, allowances: &[Allowance], sum: &Quantities, days| {
        for allowance in allowances {
            let used = sum.get(&(AllowanceKey::of(source, allowance), Cover::Included));
            all.push(Available {
                days,
                ..available(source, allowance, used.copied().unwrap_or(0))
            });
        }
    };
    for (source, allowances, days) in terms.plans() {
        add(source, allowances, own, days);
    }
    for (team, allowances, days) in terms.teams() {
        let sum = keys::TEAM_MONTH.get(store, (month, team)).unwrap_or_default();
        add(AllowanceSource::Team(team), allowances, &sum, days);
    }

    // The pass that expires first pays first.
    let mut passes = Vec::from_iter(passes);
    passes.sort_by_key(|pass| (pass.expires_on.is_none(), pass.expires_on, pass.id));
    all.extend(passes.into_iter().map(|pass| Available {
        expires_on: pass.expires_on,
        covers_from: pass.covers_from.get(),
        ..available(AllowanceSource::Pass(pass.id), &pass.allowance, pass.used)
    }));
    MonthAllowances(all)
}

/// Carries the changes of a member's charges into the sums of teams and passes.
fn update_sums(
    store: &mut dyn StoreMut,
    month: Month,
    mut passes: Vec<Pass>,
    settlement: &Settlement,
    format: u32,
) {
    let plus = |sum: u32, difference: i64| {
        u32::try_from(i64::from(sum) + difference).expect("no more is given back than was charged")
    };

    for (allowance, cover, difference) in settlement.changes() {
        match allowance.source {
            AllowanceSource::Team(team) => {
                let mut sum = keys::TEAM_MONTH.get(store, (month, team)).unwrap_or_default();
                let quantity = sum.entry((allowance, cover)).or_default();
                *quantity = plus(*quantity, difference);
                sum.retain(|_, quantity| *quantity > 0);
                keys::TEAM_MONTH.put_unless_default(store, (month, team), &sum);
            }
            AllowanceSource::Pass(id) if cover == Cover::Included => {
                if let Some(pass) = passes.iter_mut().find(|pass| pass.id == id) {
                    if pass.is_spent() {
                        passes::list_again(store, pass, format);
                    }
                    pass.used = plus(pass.used, difference);
                    keys::PASS.save(store, pass);
                }
            }
            _ => {}
        }
    }
}
