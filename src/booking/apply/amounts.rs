//! Keeps a command, and a waitlist entry, from booking for more than was agreed.

use std::collections::BTreeSet;
use std::convert::Infallible;

use super::Applier;
use crate::model::{Actor, Booking, Command, Outcome, Pricing, Refusal, Wait};
use crate::rules::bookings::dry_run::{self, DryRun};
use crate::rules::statements::quotes::{self, Quote};
use crate::store::{Store, View, keys};
use crate::values::{Added, Amount, Since, gate};

impl Applier<'_> {
    /// Decides a command, and keeps its effects only if they add at most `max_amount`.
    pub(super) fn decide_within(
        &mut self,
        max_amount: Amount,
        command: Command,
    ) -> Result<Outcome, Refusal> {
        self.atomically_beside(|applier, before| {
            let mut outcome = applier.decide(command)?;
            if let Outcome::Waiting(wait) = &mut outcome {
                wait.max_amount = Added(Some(max_amount));
                applier.save_wait(wait);
            }
            applier.settle_marked();

            let added =
                applier.read_approved(before, bookings_of(&outcome), |applier, bookings| {
                    let after = applier.view();
                    quotes::added_amount(View { store: before, ..after }, after, bookings)
                });
            match added {
                Some((amount, currency)) if amount > max_amount => {
                    Err(Refusal::AmountExceeded(Since, amount, currency))
                }
                _ => Ok(outcome),
            }
        })
    }

    /// Reads the state, and these bookings, as they will be once staff have approved what a command
    /// has requested since `before`. The approvals are discarded.
    pub(super) fn read_approved<T>(
        &mut self,
        before: &dyn Store,
        bookings: &[Booking],
        read: impl FnOnce(&Applier<'_>, &[Booking]) -> T,
    ) -> T {
        if !self.is_enabled(gate::QUOTES_APPROVED_CHANGES)
            || !bookings.iter().any(|booking| is_requested_since(before, booking))
        {
            return read(self, bookings);
        }

        // Work that fails is rolled back, so the value leaves as an error.
        let Err(value) = self.atomically(|applier| -> Result<Infallible, T> {
            let mut approved = bookings.to_vec();
            for booking in &mut approved {
                if is_requested_since(before, booking) {
                    applier.commit_approval(booking);
                }
            }
            applier.settle_marked();
            Err(read(applier, &approved))
        });
        value
    }

    /// The quote for the most expensive of the desks that a waitlist entry wants.
    pub(super) fn quote_for_wait(&self, wait: &Wait) -> Option<Quote> {
        if !self.is_enabled(gate::PRICES_BOOKINGS) {
            return None;
        }
        Pricing::get(self.store).filter(|pricing| pricing.has_prices)?;

        // Desks that agree in these cost the same.
        let hall = self.hall_of(&wait.wanted).ok()?;
        let mut desks = self.desks_of(&hall, &wait.wanted);
        let mut seen = BTreeSet::new();
        desks.retain(|desk| {
            seen.insert((desk.kind(), desk.zone, desk.code.cloned(), desk.charge_percent().get()))
        });

        let quotes = desks.iter().filter_map(|desk| {
            let request = DryRun::new(Actor::Operator, Some(wait.user), desk.id);
            dry_run::quote(self.view(), &request, &[*wait.placements.of(desk.zone)]).ok()?
        });
        quotes.max_by_key(|quote| quote.added)
    }

    /// The most that a waitlist entry's booking may cost. One from before the rates was free.
    pub(super) fn agreed_amount(&self, wait: &Wait) -> Option<Amount> {
        let has_rates = || {
            self.is_enabled(gate::PRICES_BOOKINGS)
                && Pricing::get(self.store).is_some_and(|pricing| pricing.has_rates)
        };
        wait.max_amount.get().or_else(|| has_rates().then_some(Amount::ZERO))
    }
}

/// Whether a booking waits for the approval of a place that it did not wait for in `before`. One that
/// did was quoted then.
fn is_requested_since(before: &dyn Store, booking: &Booking) -> bool {
    booking.is_pending()
        && keys::BOOKING.get(before, booking.id).is_none_or(|old| {
            !old.is_pending() || (old.desk, old.interval) != (booking.desk, booking.interval)
        })
}

/// The bookings that a command has made or changed.
pub(super) fn bookings_of(outcome: &Outcome) -> &[Booking] {
    match outcome {
        Outcome::Booking(booking) => std::slice::from_ref(booking),
        Outcome::Group { bookings, .. } | Outcome::Series { bookings, .. } => bookings,
        _ => &[],
    }
}
