//! What a booking adds once staff decide on its member's other changes.
//!
//! A change that waits is charged at its approved place. A later booking may share that day, or take
//! hours that the change needs on its new date. The decision then raises the invoice, although its
//! member agreed to the change before. So the later booking's quote includes that rise.

use super::amounts::month_amount;
use crate::model::{Booking, CountedBooking, Payer};
use crate::rules::memberships::balance::Proposal;
use crate::rules::memberships::settlement::{self, Occasion, SettlementCause};
use crate::store::scratch_store::ScratchStore;
use crate::store::{Store, View, keys};
use crate::values::{Amount, BookingId, Month, Stamp, UserId};

/// Puts bookings that are not stored into a month's list.
type Edit<'a> = &'a dyn Fn(&mut Vec<CountedBooking>);

/// The bookings of a member's month whose changes wait.
pub(super) struct WaitingChanges {
    user: UserId,
    month: Month,
    bookings: Vec<Booking>,
}

impl WaitingChanges {
    /// Those beside the bookings that are being quoted; `None` if there is none.
    pub(super) fn beside(
        store: &dyn Store,
        (user, month): (UserId, Month),
        quoted: &[BookingId],
    ) -> Option<Self> {
        let summary = keys::SETTLED_MONTH.get(store, (month, user))?.summary.0?;
        let others = summary.waiting_changes.into_iter().filter(|id| !quoted.contains(id));
        let bookings: Vec<Booking> = others.filter_map(|id| keys::BOOKING.get(store, id)).collect();
        (!bookings.is_empty()).then_some(Self { user, month, bookings })
    }

    /// How much dearer the worst decision is in `after`, where the `quoted` bookings have their
    /// places. `edit` adds those if they are not stored.
    pub(super) fn added(
        &self,
        before: View<'_>,
        after: View<'_>,
        quoted: &[CountedBooking],
        edit: Edit<'_>,
    ) -> Amount {
        let mut most = Amount::ZERO;
        for places in self.decisions(quoted) {
            let added = self.rise(after, &places, edit).minus(self.rise(before, &places, &|_| {}));
            most = most.max(added);
        }
        most
    }

    /// As [`Self::added`], for bookings that are only proposed.
    pub(super) fn added_by(&self, before: View<'_>, proposal: &Proposal<'_>) -> Amount {
        let edit: Edit<'_> = &|all| proposal.edit(all);
        let scratch = self.settled(before, edit);
        self.added(before, View { store: &scratch, ..before }, proposal.added, edit)
    }

    /// The places of the bookings if staff approve all changes, if they decline all, and if they
    /// decline those that would share a date with the `quoted` bookings. To try every combination
    /// would not be bounded work.
    fn decisions(&self, quoted: &[CountedBooking]) -> [Vec<CountedBooking>; 3] {
        let mut approved = Vec::new();
        let mut declined = Vec::new();
        let mut apart = Vec::new();
        for booking in &self.bookings {
            let new = CountedBooking::from(booking);
            let old = booking.as_approved().map_or(new, |old| CountedBooking::from(&old));
            let shares_date = quoted.iter().any(|other| other.local.date == new.local.date);

            approved.push(new);
            declined.push(old);
            apart.push(if shares_date { old } else { new });
        }
        [approved, declined, apart]
    }

    /// How much more the month costs once the bookings have these places.
    fn rise(&self, view: View<'_>, places: &[CountedBooking], edit: Edit<'_>) -> Amount {
        let decided = self.settled(view, &|all| {
            edit(all);
            all.retain(|booking| places.iter().all(|place| place.id != booking.id));
            all.extend(places);
        });
        self.amount(View { store: &decided, ..view }).minus(self.amount(view))
    }

    fn settled<'a>(&self, view: View<'a>, edit: Edit<'_>) -> ScratchStore<'a> {
        let stamp = Stamp { index: u64::MAX, now: view.now, format: view.format };
        let occasion = Occasion { stamp, cause: SettlementCause::Booked(stamp.index), saved: &[] };

        let mut scratch = ScratchStore::over(view.store);
        settlement::settle(&mut scratch, (self.user, self.month), occasion, edit);
        scratch
    }

    fn amount(&self, view: View<'_>) -> Amount {
        month_amount(view, Payer::Member(self.user), self.month).unwrap_or_default().0
    }
}
