//! Keeps a command, and a waitlist entry, from booking for more than was agreed.

use std::collections::BTreeSet;

use super::Applier;
use crate::model::{Actor, Booking, Command, Outcome, Pricing, Refusal, Wait};
use crate::rules::bookings::dry_run::{self, DryRun};
use crate::rules::statements::amounts::{self, Quote};
use crate::store::View;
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

            let after = applier.view();
            let before = View { store: before, ..after };
            match amounts::added_amount(before, after, bookings_of(&outcome)) {
                Some((amount, currency)) if amount > max_amount => {
                    Err(Refusal::AmountExceeded(Since, amount, currency))
                }
                _ => Ok(outcome),
            }
        })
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

/// The bookings that a command has made or changed.
pub(super) fn bookings_of(outcome: &Outcome) -> &[Booking] {
    match outcome {
        Outcome::Booking(booking) => std::slice::from_ref(booking),
        Outcome::Group { bookings, .. } | Outcome::Series { bookings, .. } => bookings,
        _ => &[],
    }
}
