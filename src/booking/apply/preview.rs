//! Previews: the effects of a command, without deciding it.

use super::Applier;
use crate::model::memberships::charges::quantities;
use crate::model::{Actor, AllowanceSource, Booking, Command, CountedBooking, Outcome};
use crate::query::{self, DetailsReader};
use crate::rules::authorization::managed_team;
use crate::rules::bookings::dry_run::{self, DryRun};
use crate::rules::memberships::balance::{self, AllowanceUse};
use crate::rules::statements::extras;
use crate::rules::statements::quotes::{self, Quote};
use crate::store::scratch_store::ScratchStore;
use crate::store::{Store, View, keys};
use crate::values::ids::index_of;
use crate::values::{Amount, Stamp};
use std::collections::BTreeSet;

/// The effects of a command that a page warns of before it is sent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Preview {
    pub makes_booking: bool,
    /// The allowances that it would use more of, as far as the actor may know them.
    pub uses: Vec<AllowanceUse>,
    /// What it would cost, if the cluster has prices. Whoever books for others is told too, because
    /// they commit those to it.
    pub quote: Option<Quote>,
}

/// Decides a command as the entry after `index`, and discards the result. A command that would be
/// refused does nothing.
pub fn preview(view: View<'_>, index: u64, actor: Actor, command: Command) -> Preview {
    on_scratch(view, index, actor, |applier, before| applier.preview(before, command))
}

/// Quotes the bookings that a command cancels as they would be afterwards, with extras. It covers
/// those whose amounts `reader` may know, and is `None` if there are none.
pub fn quote_cancellation(
    view: View<'_>,
    index: u64,
    actor: Actor,
    reader: DetailsReader,
    command: Command,
) -> Option<Quote> {
    on_scratch(view, index, actor, |applier, before| {
        let mut cancelled = match applier.decide(command).ok()? {
            Outcome::Booking(booking) => vec![booking],
            Outcome::Group { bookings, .. } | Outcome::Series { bookings, .. } => bookings,
            _ => return None,
        };
        applier.settle_marked();

        let after = applier.view();
        cancelled.retain(|booking| {
            booking.index == applier.stamp.index
                && query::booking_cost(after, booking, reader).is_some()
        });
        let mut quote = quotes::quote(View { store: before, ..after }, after, &cancelled)?;

        let staying = amount_of_extras(after.store, &cancelled);
        quote.cost.amount = quote.cost.amount.plus(staying);
        quote.added = quote.added.plus(staying).minus(amount_of_extras(before, &cancelled));
        Some(quote)
    })
}

fn amount_of_extras(store: &dyn Store, bookings: &[Booking]) -> Amount {
    let owed = bookings.iter().flat_map(|booking| extras::of_holder(store, booking));
    owed.filter_map(|(_, cost)| cost).map(|cost| cost.amount).sum()
}

/// Reads the state that a command would leave; `None` if it would be refused.
pub fn read_after<T>(
    view: View<'_>,
    index: u64,
    actor: Actor,
    command: Command,
    read: impl FnOnce(&dyn Store) -> T,
) -> Option<T> {
    on_scratch(view, index, actor, |applier, _| {
        applier.decide(command).ok()?;
        Some(read(applier.store))
    })
}

/// Runs `work` on the entry after `index`, which writes to a scratch store. It also gets the state
/// before its own writes.
fn on_scratch<T>(
    view: View<'_>,
    index: u64,
    actor: Actor,
    work: impl FnOnce(&mut Applier<'_>, &dyn Store) -> T,
) -> T {
    let stamp = Stamp { index: index + 1, now: view.now, format: view.format };

    // Due timers fire in a layer of their own, so that their effects do not count as the command's.
    // With more timers due than one entry fires, the result is as good as this state allows.
    let mut before = ScratchStore::over(view.store);
    let mut timers = Applier::new(&mut before, stamp, keys::HEAD.get_or_default(view.store));
    timers.fire_due().ok();
    let Applier { head, next_ordinal, next_event, .. } = timers;

    let mut after = ScratchStore::over(&before);
    let mut applier =
        Applier { actor, next_ordinal, next_event, ..Applier::new(&mut after, stamp, head) };
    work(&mut applier, &before)
}

impl Applier<'_> {
    fn preview(&mut self, before: &dyn Store, command: Command) -> Preview {
        let bookings = match self.decide(command) {
            Ok(Outcome::Booking(booking)) => vec![booking],
            Ok(Outcome::Group { bookings, .. }) => bookings,
            Ok(Outcome::Series { mut bookings, .. }) => {
                // The amount is that of the dates which the command books or changes.
                bookings.retain(|booking| booking.index == self.stamp.index);
                bookings
            }
            Ok(Outcome::Waiting(wait)) => {
                // Nothing is booked yet, so ask what one of the wanted desks would use.
                let hall = self.hall_of(&wait.wanted).ok();
                let desk = hall.and_then(|hall| self.desks_of(&hall, &wait.wanted).pop());
                let uses = desk.and_then(|desk| {
                    let request = DryRun::new(self.actor, Some(wait.user), desk.id);
                    dry_run::uses(self.view(), &request, &[*wait.placements.of(desk.zone)]).ok()
                });
                let quote = self.quote_for_wait(&wait);
                return Preview { makes_booking: false, uses: uses.unwrap_or_default(), quote };
            }
            _ => return Preview::default(),
        };
        self.settle_marked();

        let is_new = |booking: &Booking| index_of(booking.id.number()) == self.stamp.index;
        let makes_booking = bookings.iter().any(is_new);
        self.read_approved(before, &bookings, |applier, bookings| {
            let after = applier.view();
            Preview {
                makes_booking,
                uses: applier.uses_since(before, bookings),
                quote: quotes::quote(View { store: before, ..after }, after, bookings),
            }
        })
    }

    /// The allowances that the users of these bookings use more of than in `before`.
    ///
    /// A colleague's allowances are not a group's organiser's to know, and a member's passes not
    /// their manager's.
    fn uses_since(&self, before: &dyn Store, bookings: &[Booking]) -> Vec<AllowanceUse> {
        let Ok(authority) = self.authority() else {
            return Vec::new();
        };

        // Find the users and months that the caller may know about.
        let team = managed_team(self.store, self.actor);
        let mut months = BTreeSet::new();
        for booking in bookings.iter().filter(|booking| !booking.is_anonymous()) {
            let user = booking.user;
            let sees_all = authority.covers_booking(booking);
            let is_in_team =
                || keys::USER.get(self.store, user).is_some_and(|account| account.team() == team);
            if sees_all || (team.is_some() && is_in_team()) {
                for month in CountedBooking::from(booking).months() {
                    months.insert((user, month, sees_all));
                }
            }
        }

        // Compare their charges before and after.
        let mut uses = Vec::new();
        for (user, month, sees_all) in months {
            let old = quantities(&balance::charged_days(before, user, month));
            let balances = balance::of_member(self.store, user, month);
            for (key, new) in quantities(&balance::charged_days(self.store, user, month)) {
                let quantity = new.saturating_sub(old.get(&key).copied().unwrap_or(0));
                let (allowance, cover) = key;
                if quantity > 0
                    && let Some(after) = balances.iter().find(|balance| balance.key() == allowance)
                    && (sees_all || !matches!(after.source, AllowanceSource::Pass(_)))
                {
                    uses.push(AllowanceUse { month, after: *after, cover, quantity });
                }
            }
        }
        uses
    }
}
