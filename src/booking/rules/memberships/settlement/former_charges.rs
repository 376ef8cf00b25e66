//! The charges that the bookings of a month had before a settlement, which they may keep.

use std::collections::{BTreeMap, BTreeSet};

use super::cover::Part;
use crate::model::memberships::saved::SavedDay;
use crate::model::{Charge, ChargedBooking, Cover, DayCharges, Pass, Terms, Unit};
use crate::values::{BookingId, LocalDate, MembershipPlanId};

/// The owner of some charges.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Owner {
    Booking(BookingId),
    /// One person's date, in a month that was charged before it came to be priced by booking.
    Day(LocalDate, u16),
}

impl Owner {
    fn of(record: &DayCharges) -> Self {
        match record.booking.as_ref() {
            Some(booking) => Self::Booking(booking.id),
            None => Self::Day(record.date, record.person),
        }
    }
}

struct Owned<'a> {
    /// The terms under which the records were charged.
    terms: &'a Terms,
    records: Vec<&'a DayCharges>,
    /// The included charges that no part has kept yet.
    covers: Vec<Charge>,
}

impl<'a> Owned<'a> {
    fn new(terms: &'a Terms) -> Self {
        Self { terms, records: Vec::new(), covers: Vec::new() }
    }
}

/// How a booking's overage was priced.
pub(super) struct FormerOverage<'a> {
    pub(super) charge: Charge,
    /// The plan that the allowance belonged to, if any.
    pub(super) plan: Option<MembershipPlanId>,
    pub(super) booking: &'a ChargedBooking,
}

pub(super) struct FormerCharges<'a> {
    by_owner: BTreeMap<Owner, Owned<'a>>,
    /// The bookings that an Undo gives other charges than they have.
    returning: BTreeSet<BookingId>,
}

impl<'a> FormerCharges<'a> {
    /// The `stored` records, except for the bookings that have `saved` ones under these terms.
    pub(super) fn new(
        (stored, stored_terms): (&'a [DayCharges], &'a Terms),
        saved: &'a [SavedDay],
        terms: &'a Terms,
        passes: &[Pass],
    ) -> Self {
        let mut by_owner = BTreeMap::<Owner, Owned<'a>>::new();
        let mut returning = BTreeSet::new();

        for saved in saved.iter().filter(|saved| saved.terms == *terms) {
            let Some(booking) = saved.day.booking.as_ref() else {
                continue;
            };
            if !stored.contains(&saved.day) {
                returning.insert(booking.id);
            }

            // A pass that was removed since may have been refunded, unless it still pays.
            let may_return = |charge: &&Charge| {
                charge.allowance.source.pass().is_none_or(|id| {
                    let mut present = stored.iter().flat_map(|record| &record.charges);
                    passes.iter().any(|pass| pass.id == id)
                        || saved.removed_passes.contains(&id)
                        || present.any(|other| other.allowance == charge.allowance)
                })
            };
            let owned = by_owner.entry(Owner::Booking(booking.id)).or_insert(Owned::new(terms));
            owned.records.push(&saved.day);
            owned.covers.extend(included(&saved.day).filter(may_return));
        }

        let restored: BTreeSet<Owner> = by_owner.keys().copied().collect();
        for record in stored.iter().filter(|record| !restored.contains(&Owner::of(record))) {
            let owned = by_owner.entry(Owner::of(record)).or_insert(Owned::new(stored_terms));
            owned.records.push(record);
            owned.covers.extend(included(record));
        }
        Self { by_owner, returning }
    }

    fn owner(&self, part: &Part) -> Owner {
        let own = Owner::Booking(part.booking);
        if self.by_owner.contains_key(&own) { own } else { Owner::Day(part.date, part.person) }
    }

    fn records(&self, part: &Part) -> &[&'a DayCharges] {
        self.by_owner.get(&self.owner(part)).map_or(&[], |owned| &owned.records)
    }

    /// The record of a part's booking on its date, or else on another one.
    fn record(&self, part: &Part) -> Option<&'a DayCharges> {
        let records = self.records(part);
        records.iter().find(|record| record.date == part.date).or(records.first()).copied()
    }

    pub(super) fn overage(&self, part: &Part) -> Option<FormerOverage<'a>> {
        let record = self.record(part).filter(|record| !has_lost_agreement(record, part))?;
        let charge = *record.overage()?;
        let plan = self.by_owner.get(&self.owner(part))?.terms.plan_of(charge.allowance.source);
        Some(FormerOverage { charge, plan, booking: record.booking.as_ref()? })
    }

    /// Gives a part the price of its day, which it may have from a booking that has gone since.
    pub(super) fn keep_price_of_day(&self, part: &mut Part) {
        if let Some(record) = self.record(part).filter(|record| record.date == part.date)
            && record.overage().is_some_and(|charge| charge.allowance.unit == Unit::Days)
            && let Some(booking) = record.booking.as_ref()
        {
            part.price_index = booking.price_index;
        }
    }

    /// Leaves a part at the desk that it is charged for. Format 12 did not settle a change of the
    /// desk alone, and an upgrade raises no amount.
    pub(super) fn keep_charged_desk(&self, part: &mut Part) {
        let bookings = self.records(part).iter().filter_map(|record| record.booking.as_ref());
        let desks: Vec<_> = bookings.map(|booking| booking.desk).collect();
        if part.desk.is_some() && !desks.contains(&part.desk) {
            part.desk = desks.first().copied().flatten().or(part.desk);
        }
    }

    /// Whether a part has time that was not charged on its date.
    pub(super) fn has_grown(&self, part: &Part) -> bool {
        let of_date = self
            .records(part)
            .iter()
            .filter(|record| record.date == part.date && !has_lost_agreement(record, part));
        part.minutes > of_date.map(|record| record.minutes(part.kind)).sum()
    }

    /// Whether a part has charges on its date, and no Undo replaces them.
    pub(super) fn has_stayed(&self, part: &Part) -> bool {
        self.record(part).is_some_and(|record| record.date == part.date)
            && !self.returning.contains(&part.booking)
    }

    /// Whether a part was charged under other terms than these, and no Undo has its former charges.
    pub(super) fn has_new_terms(&self, part: &Part, terms: &Terms) -> bool {
        self.by_owner.get(&self.owner(part)).is_none_or(|owned| owned.terms != terms)
    }

    /// Whether an Undo returns a part, and something that covered it has been taken since.
    pub(super) fn has_lost_cover(&self, part: &Part) -> bool {
        let covers = self.by_owner.get(&self.owner(part)).map_or(&[][..], |owned| &owned.covers);
        self.returning.contains(&part.booking) && covers.iter().any(|charge| charge.minutes > 0)
    }

    pub(super) fn booked_index(&self, part: &Part) -> u64 {
        self.record(part).map_or(0, |record| record.booked_index)
    }

    pub(super) fn covers_mut(&mut self, part: &Part) -> &mut [Charge] {
        let owner = self.owner(part);
        self.by_owner.get_mut(&owner).map_or(&mut [], |owned| &mut owned.covers)
    }
}

fn included(record: &DayCharges) -> impl Iterator<Item = &Charge> {
    record.charges.iter().filter(|charge| charge.cover == Cover::Included)
}

/// A booking that returns from an agreed amount to the usual price is charged as a new one.
fn has_lost_agreement(record: &DayCharges, part: &Part) -> bool {
    let was_agreed = record.booking.as_ref().is_some_and(|booking| booking.agreed_amount.is_some());
    was_agreed && part.agreed_amount.is_none()
}
