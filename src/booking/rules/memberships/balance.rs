//! Balances: how much of each allowance is used and left, and how a booking would change that.

use super::passes;
use super::settlement::{self, Occasion, Settlement, SettlementCause, added};
use crate::model::memberships::charges::quantities;
use crate::model::{
    Allowance, AllowanceKey, AllowanceSource, Booking, CountedBooking, Cover, DayCharges, DeskKind,
    Left, Pass, Period, Pricing, Quantities, RateHistory, Terms, Unit,
};
use crate::store::scratch_store::ScratchStore;
use crate::store::{Store, keys};
use crate::values::format::NEWEST;
use crate::values::{BookingId, Instant, LocalDate, MINUTE_MS, Month, Stamp, TeamId, UserId, gate};

/// One allowance in one month. Quantities are minutes or days, by its unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Balance {
    pub source: AllowanceSource,
    pub allowance: Allowance,
    /// By the whole team for a team's allowance, and in all months for a pass. It does not include
    /// overage.
    pub used: u32,
    pub overage: u32,
    /// The last date of a pass.
    pub expires_on: Option<LocalDate>,
}

impl Balance {
    fn of(source: AllowanceSource, allowance: &Allowance, sum: &Quantities) -> Balance {
        let key = AllowanceKey::of(source, allowance);
        let charged = |cover| sum.get(&(key, cover)).copied().unwrap_or(0);
        Balance {
            source,
            allowance: *allowance,
            used: charged(Cover::Included),
            overage: charged(Cover::Overage) + charged(Cover::Excess),
            expires_on: None,
        }
    }

    pub fn key(&self) -> AllowanceKey {
        AllowanceKey::of(self.source, &self.allowance)
    }

    /// `None` is unlimited.
    pub fn left(&self) -> Option<u32> {
        Some(self.allowance.quantity()?.saturating_sub(self.used))
    }
}

/// The charges of a member's month, by date.
pub fn charged_days(store: &dyn Store, user: UserId, month: Month) -> Vec<DayCharges> {
    keys::CHARGED_DAY.all_of(store, (month, user))
}

/// The sum of a member's charges in a month.
pub fn charges(store: &dyn Store, user: UserId, month: Month) -> Quantities {
    let settled = keys::SETTLED_MONTH.get(store, (month, user));
    if let Some(summary) = settled.and_then(|settled| settled.summary.0) {
        return summary.charges;
    }

    let mut sums = keys::ANONYMOUS_SUMS.get(store, (month, user)).unwrap_or_default();
    sums.add_charges(&charged_days(store, user, month));
    sums.charges
}

/// Whether a booking's user, or their guests for a guest's booking, have overage for its kind on
/// one of its dates.
pub fn has_overage(store: &dyn Store, booking: &Booking) -> bool {
    let booked = CountedBooking::from(booking);
    let is_over = |day: &DayCharges| {
        (day.person > 0) == booked.is_guest
            && day.booking.as_ref().is_none_or(|charged| charged.id == booked.id)
            && booked.local.days(booked.interval).any(|(date, _)| date == day.date)
            && day.charges.iter().any(|charge| {
                charge.kind == booked.kind
                    && charge.cover != Cover::Included
                    && !charge.allowance.source.is_rate()
            })
    };
    booking.is_active()
        && !booking.is_waived()
        && booked.months().any(|month| charged_days(store, booking.user, month).iter().any(is_over))
}

/// A team's allowances in a month.
pub fn of_team(
    store: &dyn Store,
    team: TeamId,
    allowances: &[Allowance],
    month: Month,
) -> Vec<Balance> {
    let sum = keys::TEAM_MONTH.get(store, (month, team)).unwrap_or_default();
    let balance = |allowance| Balance::of(AllowanceSource::Team(team), allowance, &sum);
    allowances.iter().map(balance).collect()
}

/// A member's allowances in a month, in the order of charging. A pass is listed until it expires, or
/// for a member with many, until the month in which it is spent.
pub fn of_member(store: &dyn Store, user: UserId, month: Month) -> Vec<Balance> {
    let terms = settlement::terms(store, user, month);
    let own = charges(store, user, month);

    let mut all = Vec::new();
    for (source, allowances, _) in terms.plans() {
        all.extend(allowances.iter().map(|allowance| Balance::of(source, allowance, &own)));
    }
    for (team, allowances, _) in terms.teams() {
        all.extend(of_team(store, team, allowances, month));
    }

    let mut passes = passes::of_month(store, user, month, NEWEST);
    passes.retain(|pass| {
        Period { from: pass.covers_from.get(), until: pass.expires_on }.touches(month)
    });
    passes.sort_by_key(|pass| (pass.expires_on.is_none(), pass.expires_on, pass.id));
    all.extend(passes.iter().map(|pass: &Pass| Balance {
        used: pass.used,
        expires_on: pass.expires_on,
        ..Balance::of(AllowanceSource::Pass(pass.id), &pass.allowance, &own)
    }));
    all
}

/// The days and minutes that a member can still book of a kind on a date without overage; `None` if
/// no allowance limits the kind.
pub fn left_on(store: &dyn Store, user: UserId, kind: DeskKind, date: LocalDate) -> Option<Left> {
    let month = Month::of(date);
    let terms = settlement::terms(store, user, month);
    if !terms.limits(kind, date) {
        return None;
    }

    // A booking is never judged in a month with anonymous ones.
    let own = quantities(&charged_days(store, user, month));
    let passes = keys::PASS.all_of(store, user);
    Some(settlement::budget(store, month, &terms, &passes, &own).left(kind, date))
}

/// The most minutes of a kind that a member can add on a date before a booking is refused; `None`
/// if the allowances set no limit.
pub fn minutes_that_fit(
    store: &dyn Store,
    user: UserId,
    kind: DeskKind,
    date: LocalDate,
) -> Option<u32> {
    let left = left_on(store, user, kind, date)?;
    if left.days > 0 {
        return None;
    }

    // If the date has already cost a day of an allowance, more time on it is free.
    let month = Month::of(date);
    let days = charged_days(store, user, month);
    let own = days.iter().filter(|day| (day.date, day.person) == (date, 0));
    let mut charged = own.flat_map(|day| &day.charges).map(|charge| charge.allowance);
    if charged.any(|key| key.unit == Unit::Days && key.kinds.includes(kind)) {
        return None;
    }

    let permits_overage = |balance: &Balance| {
        balance.allowance.overage
            && balance.allowance.kinds.includes(kind)
            && balance.expires_on.is_none_or(|last| date <= last)
    };
    if of_member(store, user, month).iter().any(permits_overage) {
        return None;
    }
    Some(left.minutes)
}

/// Bookings that are not stored: new ones, or those that take the place of a stored one.
pub struct Proposal<'a> {
    pub user: UserId,
    pub replaced: Option<CountedBooking>,
    pub added: &'a [CountedBooking],
    pub now: Instant,
    pub format: u32,
}

/// The id of a new booking in a [`Proposal`]. It sorts after all others, as its real id will.
pub const PROPOSED: BookingId = BookingId::from_number(u64::MAX);

impl Proposal<'_> {
    /// Puts it into the list of a month's stored bookings.
    pub(crate) fn edit(&self, bookings: &mut Vec<CountedBooking>) {
        bookings.retain(|booking| self.replaced.is_none_or(|old| old.id != booking.id));
        bookings.extend(self.added);
    }

    /// Settles the months that it touches, first those that lose time.
    pub(crate) fn settle(&self, scratch: &mut ScratchStore<'_>) -> Vec<(Month, Settlement)> {
        // The booking has no log index yet, and will come after every stored one.
        let index = u64::MAX;
        let occasion = Occasion {
            stamp: Stamp { index, now: self.now, format: self.format },
            cause: SettlementCause::Booked(index),
            saved: &[],
        };

        if let ([booking], None) = (self.added, self.replaced) {
            let month = Month::of(booking.local.date);
            if let Some(settlement) =
                added::settle(scratch, (self.user, month), occasion, booking, None)
            {
                return vec![(month, settlement)];
            }
        }

        let mut settled: Vec<(Month, Settlement)> = Vec::new();
        for month in self.replaced.iter().chain(self.added).flat_map(CountedBooking::months) {
            if settled.iter().all(|(done, _)| *done != month) {
                let settlement =
                    settlement::settle(scratch, (self.user, month), occasion, &|all| {
                        self.edit(all);
                    });
                settled.push((month, settlement));
            }
        }
        settled
    }

    /// Whether it is one new booking that is charged, and plainly stays within all limits. This
    /// spares most bookings a trial settlement, which reads the member's whole month.
    pub(crate) fn plainly_fits(&self, store: &dyn Store) -> bool {
        let ([booking], None) = (self.added, self.replaced) else {
            return false;
        };
        let CountedBooking { kind, local, .. } = *booking;
        let month = Month::of(local.date);
        let is_within_one_date = local.days(booking.interval).nth(1).is_none();
        let is_priced = gate::PRICES_BOOKINGS.is_enabled(self.format) && is_within_one_date;
        let Some(pricing) = Pricing::of_month(store, month).filter(|_| is_priced) else {
            return false;
        };

        let terms = settlement::terms(store, self.user, month);
        if !terms.limits(kind, local.date) {
            return pricing.has_rates
                && RateHistory::get(store).for_kind(kind, u64::MAX, month).is_some();
        }

        let has_own = terms.plans().any(|(_, allowances, _)| !allowances.is_empty());
        let own = if has_own { charges(store, self.user, month) } else { Quantities::new() };
        let weight = u64::from(booking.charge_percent.unwrap_or(100));
        let minutes = (booking.interval.length_ms() * weight).div_ceil(100 * MINUTE_MS);

        settlement::budget(store, month, &terms, &[], &own).0.iter().any(|available| {
            let needed = if available.key.unit == Unit::Days { 1 } else { minutes.max(1) };
            let has_enough = u64::try_from(available.left).is_ok_and(|left| left >= needed);
            available.is_for(kind, local.date) && (available.permits_overage || has_enough)
        })
    }

    /// The allowances that it would use more of.
    pub fn uses(&self, store: &dyn Store) -> Vec<AllowanceUse> {
        let mut scratch = ScratchStore::over(store);
        let mut uses = Vec::new();
        for (month, settlement) in self.settle(&mut scratch) {
            let balances = of_member(&scratch, self.user, month);
            for (allowance, cover, difference) in settlement.changes() {
                let after = balances.iter().find(|balance| balance.key() == allowance);
                if let Some(&after) = after
                    && let Ok(quantity) = u32::try_from(difference)
                {
                    uses.push(AllowanceUse { month, after, cover, quantity });
                }
            }
        }
        uses
    }
}

/// The minutes or days that a booking would take from one allowance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AllowanceUse {
    pub month: Month,
    /// The allowance with the booking.
    pub after: Balance,
    pub cover: Cover,
    pub quantity: u32,
}

impl Terms {
    /// The amount of one of its allowances.
    pub(crate) fn amount(&self, key: AllowanceKey) -> u32 {
        let own = match key.source {
            source if source.is_plan() => {
                let plan = self.plans().find(|(own, ..)| *own == source);
                plan.map_or(&[][..], |(_, allowances, _)| allowances)
            }
            source => {
                let team = self.teams().find(|(team, ..)| AllowanceSource::Team(*team) == source);
                team.map_or(&self.team_allowances[..], |(_, allowances, _)| allowances)
            }
        };
        let found = own.iter().find(|allowance| AllowanceKey::of(key.source, allowance) == key);
        found.and_then(|allowance| allowance.amount).unwrap_or(0)
    }
}
