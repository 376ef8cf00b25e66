//! Charges: which allowance pays for one person's bookings on one local date.
//!
//! The plan pays first, then the team, then the pass that expires first. Hours can come from
//! several of them. A day pays for the whole date, so the hours that earlier allowances would have
//! given stay with them.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::allowance::{Allowance, DeskKinds, Unit};
use super::terms::DaysOfMonth;
use crate::model::DeskKind;
use crate::values::{
    Added, Amount, BookingId, Code, DAY_MINUTES, DeskId, LocalDate, MembershipPlanId, PassId,
    Since, TeamId, ids,
};

/// A day with this many charges takes no further pass, in a month that is not priced by booking.
const MAX_CHARGES: usize = 200;

/// Minutes for each of [`DeskKind::ALL`].
pub type MinutesByKind = [u16; DeskKind::ALL.len()];

/// The owner of an allowance, in the order of charging.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum AllowanceSource {
    Plan,
    Team(TeamId),
    Pass(PassId),
    /// A plan that the member has on some days, beside the month's last one.
    OtherPlan(Since<12>, MembershipPlanId),
    /// The standard rate, which includes nothing and permits overage.
    Rate(Since<12>),
}

impl AllowanceSource {
    /// Its stable name.
    pub const fn name(self) -> &'static str {
        match self {
            AllowanceSource::Plan | AllowanceSource::OtherPlan(..) => "plan",
            AllowanceSource::Rate(_) => "rate",
            AllowanceSource::Team(_) => "team",
            AllowanceSource::Pass(_) => "pass",
        }
    }

    pub const fn is_plan(self) -> bool {
        matches!(self, AllowanceSource::Plan | AllowanceSource::OtherPlan(..))
    }

    pub const fn is_rate(self) -> bool {
        matches!(self, AllowanceSource::Rate(_))
    }

    pub const fn pass(self) -> Option<PassId> {
        if let AllowanceSource::Pass(id) = self { Some(id) } else { None }
    }

    pub const fn team(self) -> Option<TeamId> {
        if let AllowanceSource::Team(id) = self { Some(id) } else { None }
    }
}

/// Identifies an allowance, whatever its amount.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct AllowanceKey {
    pub source: AllowanceSource,
    pub kinds: DeskKinds,
    pub unit: Unit,
}

impl AllowanceKey {
    pub const fn of(source: AllowanceSource, allowance: &Allowance) -> AllowanceKey {
        AllowanceKey { source, kinds: allowance.kinds, unit: allowance.unit }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Cover {
    /// Within the allowance's amount.
    Included,
    /// Overage that the allowance permits.
    Overage,
    /// Overage that no allowance permits. A booking that would add any is refused, but an import or
    /// a lower amount can cause it.
    Excess,
}

/// Minutes or days, by allowance and cover.
pub type Quantities = BTreeMap<(AllowanceKey, Cover), u32>;

/// Booked minutes of one kind, and the allowance that they count against.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Charge {
    pub allowance: AllowanceKey,
    pub cover: Cover,
    pub kind: DeskKind,
    pub minutes: u16,
}

/// The charges of one person on one local date.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DayCharges {
    pub date: LocalDate,
    /// 0 for the member. Guests who are there at the same time have different numbers.
    pub person: u16,
    pub charges: Vec<Charge>,
    /// The minutes that may spend a pass: those that were booked while an allowance limited them,
    /// and not imported.
    pub(crate) pass_minutes: MinutesByKind,
    /// The log index at which such minutes were last added. A pass that was given later is not
    /// spent on them.
    pub(crate) booked_index: u64,
    /// Whether a pass has ever paid for it. It then may again, whatever the member's terms were in
    /// between.
    pub(crate) had_pass: bool,
    /// Set in a month that is [priced by booking](crate::model::Pricing). The record then has only
    /// the charges of this booking, and a date can have several records.
    pub booking: Added<12, ChargedBooking>,
}

/// The booking behind one record of charges, and how the time that it pays for is priced.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChargedBooking {
    pub id: BookingId,
    /// The log index at which it has its prices.
    pub(crate) price_index: u64,
    /// Its number among the records of the date.
    pub(crate) number: u16,
    /// `None` once the booking is anonymous.
    pub(crate) desk: Option<DeskId>,
    /// Whether an older booking of this person and date has been charged the day that it uses.
    /// With an agreed amount: whether that is charged on another date.
    pub(crate) shares_day: bool,
    /// See [`ChargedPart::rounding`](super::counted_booking::ChargedPart::rounding).
    pub(crate) rounding: u16,
    /// The code that had a price for its overage when it was booked.
    pub(crate) code: Option<Code>,
    /// Set if that is the room's own code: its weight, which does not multiply that price.
    pub(crate) weight: Option<u16>,
    /// The team whose allowance can cover its overage.
    pub(crate) team: Option<TeamId>,
    /// The percentage off the price of `code`.
    pub(crate) percent_off: Added<13, u8>,
    /// See [`Booking::agreed_amount`](crate::model::Booking::agreed_amount).
    pub(crate) agreed_amount: Added<13, Amount>,
}

impl DayCharges {
    pub(crate) fn new(date: LocalDate, person: u16) -> DayCharges {
        DayCharges {
            date,
            person,
            charges: Vec::new(),
            pass_minutes: MinutesByKind::default(),
            booked_index: 0,
            had_pass: false,
            booking: Added(None),
        }
    }

    /// The end of its key.
    pub(crate) fn key(&self) -> (LocalDate, u16) {
        (self.date, self.booking.as_ref().map_or(self.person, |booking| booking.number))
    }

    /// The minutes or days of each charge.
    pub(crate) fn quantities(&self) -> impl Iterator<Item = ((AllowanceKey, Cover), u32)> {
        let shares_day = self.booking.as_ref().is_some_and(|booking| booking.shares_day);
        of_one_day(&self.charges).filter(move |((key, _), _)| !shares_day || key.unit != Unit::Days)
    }

    /// The charge of a booking's record that is not included.
    pub(crate) fn overage(&self) -> Option<&Charge> {
        self.charges.iter().find(|charge| charge.cover != Cover::Included)
    }

    pub(crate) fn minutes(&self, kind: DeskKind) -> u16 {
        minutes_of(&self.charges, kind)
    }

    pub(crate) fn minutes_on_passes(&self, kind: DeskKind) -> u16 {
        let on_passes = self.charges.iter().filter(|charge| {
            charge.kind == kind && matches!(charge.allowance.source, AllowanceSource::Pass(_))
        });
        on_passes.map(|charge| charge.minutes).sum()
    }

    pub(crate) fn spends_a_pass(&self) -> bool {
        let mut sources = self.charges.iter().map(|charge| charge.allowance.source);
        sources.any(|source| matches!(source, AllowanceSource::Pass(_)))
    }
}

/// The sum of the charges of these days.
pub fn quantities<'a>(days: impl IntoIterator<Item = &'a DayCharges>) -> Quantities {
    let mut sum = Quantities::new();
    for (key, quantity) in days.into_iter().flat_map(DayCharges::quantities) {
        *sum.entry(key).or_default() += quantity;
    }
    sum
}

/// One day pays for all kinds of its allowance, so only the first charge to it counts.
fn of_one_day(charges: &[Charge]) -> impl Iterator<Item = ((AllowanceKey, Cover), u32)> {
    let key = |charge: &Charge| (charge.allowance, charge.cover);
    charges.iter().enumerate().map(move |(at, charge)| {
        let quantity = match charge.allowance.unit {
            Unit::Hours => charge.minutes.into(),
            Unit::Days => {
                u32::from(charges[..at].iter().all(|earlier| key(earlier) != key(charge)))
            }
        };
        (key(charge), quantity)
    })
}

fn minutes_of(charges: &[Charge], kind: DeskKind) -> u16 {
    let of_kind = charges.iter().filter(|charge| charge.kind == kind);
    of_kind.map(|charge| charge.minutes).sum()
}

/// How much of an allowance's amount the charges of one day use.
fn included(charges: &[Charge], allowance: AllowanceKey) -> i64 {
    let own = of_one_day(charges).filter(|(key, _)| *key == (allowance, Cover::Included));
    own.map(|(_, quantity)| i64::from(quantity)).sum()
}

/// An allowance that a member can spend.
#[derive(Clone)]
pub(crate) struct Available {
    pub(crate) key: AllowanceKey,
    pub(crate) permits_overage: bool,
    /// Minutes or days. It is negative while a lowered amount is being settled.
    pub(crate) left: i64,
    pub(crate) expires_on: Option<LocalDate>,
    /// See [`Pass::covers_from`](super::pass::Pass::covers_from).
    pub(crate) covers_from: Option<LocalDate>,
    /// The days on which the member has its plan, or is in its team.
    pub(crate) days: DaysOfMonth,
}

impl Available {
    /// An unlimited allowance begins with `u32::MAX`, and the largest amount is far below half of
    /// that.
    pub(crate) fn is_unlimited(&self) -> bool {
        self.left > i64::from(u32::MAX / 2)
    }

    /// Whether it is for a kind, and has begun by a date.
    pub(crate) fn is_for(&self, kind: DeskKind, date: LocalDate) -> bool {
        self.key.kinds.includes(kind)
            && self.days.contains(date)
            && self.covers_from.is_none_or(|first| first <= date)
    }
}

/// A member's budget: what is left of their allowances in a month, in the order of charging.
pub(crate) struct MonthAllowances(pub(crate) Vec<Available>);

/// The facts about a day that say which of its charges can move.
#[derive(Clone, Copy)]
pub(crate) struct DayStanding {
    /// The member's team in the month.
    pub(crate) team: Option<TeamId>,
    /// Whether the terms name the team of each day, so that no charge is left with a former one.
    pub(crate) has_teams_by_day: bool,
    pub(crate) is_over: bool,
}

impl MonthAllowances {
    /// Whether a charge stays where it is: it was made to a team that the member has left, or to a
    /// pass that was removed, has paid for a day that is over, or is for a kind that has no limit
    /// any more.
    pub(crate) fn is_final(
        &self,
        charge: &Charge,
        DayStanding { team, has_teams_by_day, is_over }: DayStanding,
    ) -> bool {
        let limits_kind = |available: &Available| {
            !matches!(available.key.source, AllowanceSource::Pass(_))
                && available.key.kinds.includes(charge.kind)
        };
        match charge.allowance.source {
            AllowanceSource::Plan | AllowanceSource::OtherPlan(..) | AllowanceSource::Rate(_) => {
                false
            }
            AllowanceSource::Team(own) => Some(own) != team && !has_teams_by_day,
            AllowanceSource::Pass(_) if is_over && charge.cover == Cover::Included => true,
            AllowanceSource::Pass(_) => {
                self.0.iter().all(|available| available.key != charge.allowance)
                    || !self.0.iter().any(limits_kind)
            }
        }
    }

    /// Whether a pass was given after a log index.
    pub(crate) fn has_pass_after(&self, index: u64) -> bool {
        self.0.iter().any(|available| match available.key.source {
            AllowanceSource::Pass(id) => ids::index_of(id.number()) > index,
            _ => false,
        })
    }

    /// Gives back the charges of a day for which `is_kept` is false.
    pub(crate) fn release(
        &mut self,
        day: &mut DayCharges,
        is_kept: impl Fn(&MonthAllowances, &Charge) -> bool,
    ) {
        let mut kept = day.charges.clone();
        kept.retain(|charge| is_kept(self, charge));
        self.replace(day, kept);
    }

    /// Whether what is left can pay for these charges. A pass that was removed can pay only if it
    /// has one of the day's `present` charges, or is among `removed_passes`.
    pub(crate) fn has_room(
        &self,
        charges: &[Charge],
        present: &[Charge],
        removed_passes: &[PassId],
    ) -> bool {
        charges.iter().map(|charge| charge.allowance).all(|key| {
            if let Some(available) = self.0.iter().find(|available| available.key == key) {
                return available.left.max(0) >= included(charges, key);
            }
            match key.source {
                AllowanceSource::Pass(id) => {
                    removed_passes.contains(&id)
                        || present.iter().any(|charge| charge.allowance == key)
                }
                _ => true,
            }
        })
    }

    /// Gives a day other charges, and updates what is left by the difference.
    pub(crate) fn replace(&mut self, day: &mut DayCharges, charges: Vec<Charge>) {
        for available in &mut self.0 {
            available.left +=
                included(&day.charges, available.key) - included(&charges, available.key);
        }
        day.charges = charges;
        day.had_pass |= day.spends_a_pass();
    }

    /// Charges a day anew for these minutes. Its own charges are given back first, so it never ends
    /// up worse than it was.
    pub(crate) fn charge(
        &mut self,
        day: &mut DayCharges,
        minutes: MinutesByKind,
        standing: DayStanding,
    ) {
        self.release(day, |budget, charge| budget.is_final(charge, standing));
        let mut kept = day.charges.clone();

        // On a day that is over, what passes have paid is final, so those minutes spend no further
        // pass.
        let mut for_passes = day.pass_minutes;
        if standing.is_over {
            for kind in DeskKind::ALL {
                let spent = day.minutes_on_passes(kind);
                for_passes[kind as usize] = for_passes[kind as usize].saturating_sub(spent);
            }
            // `charge_kind` takes the kept charges off what is left.
            self.replace(day, Vec::new());
        }

        let rest = fit_to_minutes(&mut kept, minutes);
        if !standing.is_over {
            day.charges.clone_from(&kept);
        }

        let mut kinds = Vec::from(DeskKind::ALL);
        kinds.retain(|kind| rest[*kind as usize] > 0);
        // Kinds can compete for one allowance, or share one day, so every order of them is tried.
        let charged = permutations(&kinds).into_iter().map(|order| {
            let mut charges = kept.clone();
            for kind in order {
                self.charge_kind(
                    day,
                    kind,
                    rest[kind as usize],
                    for_passes[kind as usize],
                    &mut charges,
                );
            }
            charges
        });
        let cheapest = charged.min_by_key(|charges| cost(charges));
        self.replace(day, cheapest.unwrap_or_default());
    }

    /// Adds to `charges` those for the minutes of one kind, of which at most `for_passes` may
    /// spend passes.
    fn charge_kind(
        &self,
        day: &DayCharges,
        kind: DeskKind,
        minutes: u16,
        mut for_passes: u16,
        charges: &mut Vec<Charge>,
    ) {
        // A kind that neither the plan nor the team limits is not charged, even if a pass includes
        // it.
        let is_for_kind = |available: &&Available| available.is_for(kind, day.date);
        let Some(first) = self.0.iter().find(is_for_kind) else {
            return;
        };
        if matches!(first.key.source, AllowanceSource::Pass(_)) {
            return;
        }

        // A day that was spent on another kind pays for this one too.
        let charge = |allowance, cover, minutes| Charge { allowance, cover, kind, minutes };
        let pays_for_kind = |other: &&Charge| {
            other.allowance.unit == Unit::Days
                && other.cover == Cover::Included
                && other.allowance.kinds.includes(kind)
        };
        if let Some(paid) = charges.iter().find(pays_for_kind) {
            return charges.push(charge(paid.allowance, Cover::Included, minutes));
        }

        // Hours are collected apart from `charges`, because a day takes the place of all of them.
        let mut hours = Vec::new();
        let mut rest = minutes;
        let mut overage_key = None;
        for available in self.0.iter().filter(is_for_kind) {
            let mut wanted = rest;
            if let AllowanceSource::Pass(pass) = available.key.source {
                // A pass with a first date pays whenever the booking was made.
                let is_by_date = available.covers_from.is_some();
                if !is_by_date {
                    wanted = wanted.min(for_passes);
                }
                if wanted == 0
                    || (!is_by_date && ids::index_of(pass.number()) > day.booked_index)
                    || available.expires_on.is_some_and(|last| last < day.date)
                    || charges.len() + hours.len() >= MAX_CHARGES
                {
                    continue;
                }
            }
            if overage_key.is_none() && available.permits_overage {
                overage_key = Some(available.key);
            }

            let left = available.left - included(charges, available.key);
            if left <= 0 {
                continue;
            }
            if available.key.unit == Unit::Days {
                return charges.push(charge(available.key, Cover::Included, minutes));
            }

            let taken = wanted.min(u16::try_from(left).unwrap_or(u16::MAX));
            hours.push(charge(available.key, Cover::Included, taken));
            rest -= taken;
            if rest == 0 {
                return charges.append(&mut hours);
            }
            if matches!(available.key.source, AllowanceSource::Pass(_)) {
                for_passes = for_passes.saturating_sub(taken);
            }
        }

        // The rest is overage of the first allowance that permits it, or else excess.
        let (allowance, cover) = match overage_key {
            Some(key) => (key, Cover::Overage),
            None => (first.key, Cover::Excess),
        };
        match allowance.unit {
            Unit::Days => charges.push(charge(allowance, cover, minutes)),
            Unit::Hours => {
                charges.extend(hours.into_iter().chain([charge(allowance, cover, rest)]));
            }
        }
    }
}

/// Fits the charges that a day keeps to its minutes, and returns the minutes that they leave
/// uncharged. Hours can only shrink, and a day covers all that remain of its kind.
fn fit_to_minutes(kept: &mut Vec<Charge>, minutes: MinutesByKind) -> MinutesByKind {
    let mut rest = minutes;
    kept.retain_mut(|charge| {
        let of_kind = &mut rest[charge.kind as usize];
        charge.minutes = match charge.allowance.unit {
            Unit::Hours => charge.minutes.min(*of_kind),
            Unit::Days => *of_kind,
        };
        *of_kind -= charge.minutes;
        charge.minutes > 0
    });
    rest
}

/// All permutations of these kinds, beginning with the given order.
fn permutations(kinds: &[DeskKind]) -> Vec<Vec<DeskKind>> {
    if kinds.len() <= 1 {
        return vec![kinds.to_vec()];
    }

    let ending_with = |last: &DeskKind| {
        let others = Vec::from_iter(kinds.iter().copied().filter(|kind| kind != last));
        let mut all = permutations(&others);
        all.iter_mut().for_each(|order| order.push(*last));
        all
    };
    kinds.iter().rev().flat_map(ending_with).collect()
}

/// The minutes of excess, overage, passes, team and plan, to be compared in this order.
fn cost(charges: &[Charge]) -> [u32; 5] {
    let mut cost = [0; 5];
    for ((allowance, cover), quantity) in of_one_day(charges) {
        let rank = match (cover, allowance.source) {
            (Cover::Excess, _) => 0,
            (Cover::Overage, _) => 1,
            (Cover::Included, AllowanceSource::Pass(_)) => 2,
            (Cover::Included, AllowanceSource::Team(_)) => 3,
            (Cover::Included, _) => 4,
        };
        cost[rank] += match allowance.unit {
            Unit::Hours => quantity,
            Unit::Days => quantity * u32::from(DAY_MINUTES),
        };
    }
    cost
}

/// The days and minutes that a member can still book of a kind on a date without overage, beyond
/// the day's own charges.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Left {
    pub days: u32,
    pub minutes: u32,
}

impl MonthAllowances {
    pub(crate) fn left(&self, kind: DeskKind, date: LocalDate) -> Left {
        let mut left = Left::default();
        let is_usable = |available: &&Available| {
            available.is_for(kind, date) && available.expires_on.is_none_or(|last| date <= last)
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
