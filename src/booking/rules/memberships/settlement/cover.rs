//! Decides which allowances cover each booking of a month. Nothing here reads the store.
//!
//! A booking keeps what covers it, for as long as that allowance holds on its date. What is free
//! goes to the oldest booking that needs it. So no booking takes anything from another one.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::memberships::charges::Available;
use crate::model::{AllowanceKey, AllowanceSource, Charge, Cover, DeskKind, Unit};
use crate::values::{Amount, BookingId, Code, DeskId, LocalDate, Month, ids};

/// One booking's time on one date and at one desk, while it is being charged.
#[derive(Clone, Debug)]
pub(super) struct Part {
    pub(super) booking: BookingId,
    /// The log index at which it has its prices.
    pub(super) price_index: u64,
    /// See [`Booking::has_one_price`](crate::model::Booking::has_one_price).
    pub(super) has_one_price: bool,
    pub(super) agreed_amount: Option<Amount>,
    /// Whether it is on its booking's first date.
    pub(super) is_first: bool,
    pub(super) date: LocalDate,
    /// See [`DayCharges::person`](crate::model::DayCharges::person).
    pub(super) person: u16,
    pub(super) kind: DeskKind,
    pub(super) desk: Option<DeskId>,
    /// Its minutes, multiplied by its `weight`.
    pub(super) minutes: u16,
    pub(super) weight: Option<u16>,
    /// See [`ChargedPart::rounding`](crate::model::ChargedPart::rounding).
    pub(super) rounding: u16,
    /// Whether its date has ended.
    pub(super) is_over: bool,
    /// Whether the member's allowances are for it. A guest's time may have only the rate.
    pub(super) has_allowances: bool,
    /// Whether its time costs or is refused unless something covers it. Other time spends no pass.
    pub(super) is_limited: bool,
    /// A pass without a first date covers it only if it was given by this log index.
    pub(super) booked_index: u64,
    /// Whether it may take more of its team's time. The team's oldest overage has the first claim.
    pub(super) may_take_from_team: bool,
    /// Whether it may take more of a pass that has no first date.
    pub(super) may_take_undated_pass: bool,
    /// Whether it may take time that a pass had left before this settlement.
    pub(super) may_take_spare_pass: bool,
    /// The charges that are included.
    pub(super) covers: Vec<Charge>,
    pub(super) overage: Option<OverageTerms>,
}

/// Where the time that nothing covers is counted, and how it is priced.
#[derive(Clone, Debug)]
pub(super) struct OverageTerms {
    pub(super) allowance: AllowanceKey,
    pub(super) cover: Cover,
    pub(super) code: Option<Code>,
    /// See [`ChargedBooking::weight`](crate::model::ChargedBooking::weight).
    pub(super) weight: Option<u16>,
    pub(super) percent_off: u8,
}

impl Part {
    pub(super) fn uncovered_minutes(&self) -> u16 {
        let covered: u16 = self.covers.iter().map(|charge| charge.minutes).sum();
        self.minutes - covered
    }

    fn cover(&mut self, allowance: AllowanceKey, minutes: u16) {
        match self.covers.iter_mut().find(|charge| charge.allowance == allowance) {
            Some(charge) => charge.minutes += minutes,
            None => self.covers.push(Charge {
                allowance,
                cover: Cover::Included,
                kind: self.kind,
                minutes,
            }),
        }
    }
}

/// What is left of a member's allowances while the month's bookings are charged.
#[derive(Clone)]
pub(super) struct Budget {
    month: Month,
    /// The plans, the teams, and then the passes in order of expiry.
    allowances: Vec<Available>,
    /// The days that are spent. Each pays for all bookings of one person on one date.
    spent_days: BTreeSet<(LocalDate, u16, AllowanceKey)>,
    /// What each pass had left before this settlement. Another month may have given it back, and
    /// its Undo must find it again.
    pub(super) spare: BTreeMap<AllowanceKey, i64>,
}

impl Budget {
    /// `allowances` must have got back all charges of the month's bookings.
    pub(super) fn new(month: Month, allowances: Vec<Available>) -> Self {
        Self { month, allowances, spent_days: BTreeSet::new(), spare: BTreeMap::new() }
    }

    /// Notes a day that a booking outside this settlement has spent.
    pub(super) fn note_spent_day(&mut self, date: LocalDate, person: u16, key: AllowanceKey) {
        self.spent_days.insert((date, person, key));
    }

    /// The allowances for a part's kind and date: of the plan, the team and the passes.
    pub(super) fn allowances_for(&self, part: &Part) -> impl Iterator<Item = &Available> {
        self.allowances.iter().filter(move |available| {
            let is_pass = available.key.source.pass().is_some();
            part.has_allowances
                && available.is_for(part.kind, part.date)
                && available.expires_on.is_none_or(|last| part.date <= last)
                && (!is_pass || (part.is_limited && may_spend_pass(available, part)))
        })
    }

    /// The keys of the allowances that a part can take more from, in the order of charging.
    fn order_for(&self, part: &Part) -> Vec<AllowanceKey> {
        let mut all: Vec<&Available> = self.allowances_for(part).collect();
        all.retain(|available| part.may_take_from_team || available.key.source.team().is_none());
        all.retain(|available| {
            let is_undated_pass =
                available.key.source.pass().is_some() && available.covers_from.is_none();
            part.may_take_undated_pass || !is_undated_pass
        });

        // A pass that expires within the month goes first, unless the time is included anyway.
        let has_unlimited = all
            .iter()
            .any(|available| available.is_unlimited() && available.key.source.pass().is_none());
        if !has_unlimited {
            all.sort_by_key(|available| available.expires_on.map(Month::of) != Some(self.month));
        }
        all.into_iter().map(|available| available.key).collect()
    }

    pub(super) fn has(&self, key: AllowanceKey) -> bool {
        self.allowances.iter().any(|available| available.key == key)
    }

    fn left(&self, key: AllowanceKey) -> i64 {
        let available = self.allowances.iter().find(|available| available.key == key);
        available.map_or(0, |available| available.left.max(0))
    }

    fn left_for(&self, part: &Part, key: AllowanceKey) -> i64 {
        let withheld = if part.may_take_spare_pass { None } else { self.spare.get(&key) };
        (self.left(key) - withheld.copied().unwrap_or(0)).max(0)
    }

    fn spend(&mut self, key: AllowanceKey, quantity: i64) {
        if let Some(available) = self.allowances.iter_mut().find(|other| other.key == key) {
            available.left -= quantity;
        }
    }

    /// Whether a charge stays as it is: its pass was removed, or has paid for a day that is over.
    fn is_final(&self, part: &Part, key: AllowanceKey) -> bool {
        let is_removed = !self.has(key);
        key.source.pass().is_some() && (is_removed || part.is_over)
    }

    /// Lets a part keep what covered it, as far as that still holds and has room. Takes what it
    /// keeps off `former`, which the booking's other parts can then use.
    pub(super) fn keep(&mut self, part: &mut Part, former: &mut [Charge]) {
        let kind = part.kind;
        for charge in former.iter_mut().filter(|charge| charge.kind == kind) {
            let wanted = part.uncovered_minutes();
            let Some(key) = self.successor(part, charge.allowance).filter(|_| wanted > 0) else {
                continue;
            };

            let is_removed = !self.has(key);
            let left = if is_removed { i64::MAX } else { self.left(key) };
            if key.unit == Unit::Days {
                // No second day is spent on a date.
                let spent = self.spent_day(part);
                if spent.is_some() || (left > 0 && charge.minutes > 0) {
                    self.cover_with_day(part, spent.unwrap_or(key));
                    // One day cannot be kept on two dates.
                    charge.minutes = 0;
                }
                continue;
            }

            let kept = wanted.min(charge.minutes).min(u16::try_from(left).unwrap_or(u16::MAX));
            if kept > 0 {
                self.spend(key, kept.into());
                part.cover(key, kept);
                charge.minutes -= kept;
            }
        }
    }

    /// The allowance that goes on covering what `former` has covered.
    fn successor(&self, part: &Part, former: AllowanceKey) -> Option<AllowanceKey> {
        if former.source.pass().is_some() {
            let Some(pass) = self.allowances.iter().find(|available| available.key == former)
            else {
                return part.has_allowances.then_some(former);
            };
            let is_valid = pass.is_for(part.kind, part.date)
                && pass.expires_on.is_none_or(|last| part.date <= last);
            // Time that has become free gives its pass back.
            return (is_valid && part.is_limited && part.has_allowances).then_some(former);
        }

        // The date may have another plan by now.
        let has_same_owner = |source: AllowanceSource| {
            source == former.source || (source.is_plan() && former.source.is_plan())
        };
        let mut keys = self.allowances_for(part).map(|available| available.key);
        keys.find(|key| has_same_owner(key.source) && key.unit == former.unit)
    }

    /// Covers what is left of a part, in the order of charging. `overage_terms` is asked only if
    /// some of it stays uncovered.
    pub(super) fn cover(
        &mut self,
        part: &mut Part,
        overage_terms: &dyn Fn(&Budget, &Part) -> Option<OverageTerms>,
    ) {
        // A day that another booking has spent pays for this one too.
        if let Some(key) = self.spent_day(part)
            && part.is_limited
            && part.covers.iter().all(|charge| charge.allowance.unit == Unit::Hours)
        {
            self.cover_with_day(part, key);
        }

        let order = if part.uncovered_minutes() > 0 { self.order_for(part) } else { Vec::new() };
        for key in order {
            let wanted = part.uncovered_minutes();
            let left = self.left_for(part, key);
            if wanted == 0 || left == 0 {
                continue;
            }

            if key.unit == Unit::Days {
                self.cover_with_day(part, key);
            } else {
                let taken = wanted.min(u16::try_from(left).unwrap_or(u16::MAX));
                self.spend(key, taken.into());
                part.cover(key, taken);
            }
        }

        part.overage = if part.uncovered_minutes() > 0 { overage_terms(self, part) } else { None };
        // A day of overage pays for the whole date too, so the hours stay with their allowances.
        if part.overage.as_ref().is_some_and(|terms| terms.allowance.unit == Unit::Days) {
            self.release_hours(part);
        }
    }

    /// The allowance of a day that is spent already on a part's date and person, and is for its kind.
    fn spent_day(&self, part: &Part) -> Option<AllowanceKey> {
        let spent = self.spent_days.iter().find(|(date, person, key)| {
            (*date, *person) == (part.date, part.person) && key.kinds.includes(part.kind)
        });
        spent.map(|(_, _, key)| *key)
    }

    fn cover_with_day(&mut self, part: &mut Part, key: AllowanceKey) {
        self.release_hours(part);
        let minutes = part.uncovered_minutes();
        if minutes == 0 {
            return;
        }

        if self.spent_days.insert((part.date, part.person, key)) {
            self.spend(key, 1);
        }
        part.cover(key, minutes);
    }

    fn release_hours(&mut self, part: &mut Part) {
        for charge in std::mem::take(&mut part.covers) {
            if charge.allowance.unit == Unit::Hours && !self.is_final(part, charge.allowance) {
                self.spend(charge.allowance, -i64::from(charge.minutes));
            } else {
                part.covers.push(charge);
            }
        }
    }

    /// Moves covered time to an allowance that comes earlier in the order and has become free, so
    /// that the member gets a pass back, or the team its hours.
    pub(super) fn move_to_earlier(&mut self, parts: &mut [Part]) {
        let mut tried = BTreeSet::new();
        for position in 0..parts.len() {
            let day = (parts[position].date, parts[position].person);
            if !self.has_earlier_free(&parts[position]) || !tried.insert(day) {
                continue;
            }

            // A day pays for several bookings, so all covered ones of the date move together.
            let is_moved =
                |part: &&mut Part| (part.date, part.person) == day && part.uncovered_minutes() == 0;
            let present: Vec<&mut Part> = parts.iter_mut().filter(is_moved).collect();
            let mut moved: Vec<Part> = present.iter().map(|part| Part::clone(part)).collect();
            let mut budget = self.clone();
            budget.cover_again(&mut moved);

            if moved.iter().all(|part| part.uncovered_minutes() == 0) {
                *self = budget;
                for (part, moved) in present.into_iter().zip(moved) {
                    part.covers = moved.covers;
                }
            }
        }
    }

    /// Whether a covered part uses an allowance although one before it has something left.
    fn has_earlier_free(&self, part: &Part) -> bool {
        if part.uncovered_minutes() > 0 || self.allowances.len() < 2 {
            return false;
        }

        let order = self.order_for(&Part { may_take_from_team: true, ..part.clone() });
        let after_first_free = order.into_iter().skip_while(|key| self.left(*key) == 0).skip(1);
        let mut movable = after_first_free.filter(|key| !self.is_final(part, *key));
        movable.any(|key| part.covers.iter().any(|charge| charge.allowance == key))
    }

    /// Takes back what covers the parts of one person and date, and covers them anew.
    fn cover_again(&mut self, parts: &mut [Part]) {
        for part in parts.iter_mut() {
            self.release_hours(part);
            for charge in std::mem::take(&mut part.covers) {
                let key = charge.allowance;
                if self.is_final(part, key) {
                    part.covers.push(charge);
                } else if self.spent_days.remove(&(part.date, part.person, key)) {
                    self.spend(key, -1);
                }
            }
        }

        for part in parts {
            part.may_take_from_team = true;
            self.cover(part, &|_, _| None);
        }
    }
}

/// A pass with a first date pays whenever the booking was made, and another only for later ones.
fn may_spend_pass(pass: &Available, part: &Part) -> bool {
    let given_index = pass.key.source.pass().map(|id| ids::index_of(id.number()));
    pass.covers_from.is_some() || given_index <= Some(part.booked_index)
}
