//! A stranger has no credit, so their booking is a request if it has a price.

use super::Case;
use crate::model::{Booking, CountedBooking, Cover};
use crate::rules::memberships::balance::Proposal;
use crate::values::{Amount, UserId, gate};

impl Case<'_> {
    /// Whether the candidate would be charged to a person whom nobody has admitted.
    pub(super) fn is_on_strangers_credit(&self) -> bool {
        *self.is_on_strangers_credit.get_or_init(|| {
            if !gate::STORES_ADMISSION.is_enabled(self.format) {
                return false;
            }
            self.membership();
            if !self.is_stranger.get() {
                return false;
            }
            let Some(payer) = self.payer() else {
                return false;
            };

            // A request is charged already, so its move may add nothing and still have a price.
            self.moving_booking().is_some_and(Booking::is_pending)
                || (self.has_terms_or_rates() && self.adds_charge(payer))
        })
    }

    /// Whether it adds an amount, or time that the owner prices later or invoices elsewhere.
    fn adds_charge(&self, user: UserId) -> bool {
        let added: Vec<CountedBooking> = self.as_booked().collect();
        let replaced = self.moving_booking().map(CountedBooking::from);
        let proposal =
            Proposal { user, replaced, added: &added, now: self.now, format: self.format };
        match proposal.quote(self.store) {
            Some(quote) => {
                quote.added > Amount::ZERO
                    || quote.cost.amount > Amount::ZERO
                    || quote.cost.paid.iter().any(|paid| paid.unit_amount.is_none())
            }
            None => proposal.uses(self.store).iter().any(|used| used.cover != Cover::Included),
        }
    }
}
