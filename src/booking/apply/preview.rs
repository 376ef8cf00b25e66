//! Previews: the effects of a command, without deciding it.

use super::{Applier, Promotion};
use crate::{
    Stamp, View,
    authorization::managed_team,
    bookings::{
        booking::Booking,
        dry_run::{self, DryRun},
    },
    command::{Actor, Command},
    ids::index_of,
    keys,
    memberships::{
        balance::{self, AllowanceUse},
        charges::{AllowanceSource, quantities},
        month::CountedBooking,
        terms::ProposerCalendar,
    },
    reply::Outcome,
    scratch_store::ScratchStore,
    statistics::Month,
    store::Store,
};
use std::collections::BTreeSet;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Preview {
    pub makes_booking: bool,
    /// The allowances that it would use more of, as far as the actor may know them.
    pub uses: Vec<AllowanceUse>,
}

/// Decides a command as the entry after `index`, and discards the result. A command that would be refused does nothing.
#[must_use]
pub fn preview(view: View<'_>, index: u64, actor: Actor, command: Command) -> Preview {
    on_scratch(view, index, actor, |entry, before| entry.preview(before, command))
}

/// Reads the state that a command would leave; `None` if it would be refused.
pub fn read_after<T>(
    view: View<'_>,
    index: u64,
    actor: Actor,
    command: Command,
    read: impl FnOnce(&dyn Store) -> T,
) -> Option<T> {
    on_scratch(view, index, actor, |entry, _| entry.decide(command).ok().map(|_| read(entry.store)))
}

/// How many entries' worth of settling a preview of new terms does. That covers about a thousand members.
const MAX_TERMS_STEPS: usize = 8;

/// Reads the state that commands which change terms would leave. `read` also learns whether all members are settled in it.
/// A command that would be refused does nothing.
pub fn preview_terms<T>(
    view: View<'_>,
    index: u64,
    actor: Actor,
    timing: ProposerCalendar,
    commands: Vec<Command>,
    read: impl FnOnce(View<'_>, bool) -> T,
) -> T {
    on_scratch(view, index, actor, |entry, _| {
        (entry.proposed_month, entry.timing) = (Some(Month::of(timing.today)), Some(timing));
        let mut steps = 0..MAX_TERMS_STEPS;
        let mut is_complete = true;
        for command in commands {
            if is_complete && entry.decide(command).is_ok() {
                entry.settle_marked();
            }
            loop {
                entry.stamp.index += 1;
                (entry.promotion, entry.next_ordinal, entry.next_event) =
                    (Promotion::default(), 0, 0);
                is_complete = entry.fire_due().is_ok();
                if is_complete || steps.next().is_none() {
                    break;
                }
            }
        }
        read(entry.view(), is_complete)
    })
}

/// Runs `work` on the entry after `index`, which writes to a scratch store. It also gets the state before its own writes.
fn on_scratch<T>(
    view: View<'_>,
    index: u64,
    actor: Actor,
    work: impl FnOnce(&mut Applier<'_>, &dyn Store) -> T,
) -> T {
    let stamp = Stamp { index: index + 1, now: view.now, format: view.format };
    let mut before = ScratchStore::over(view.store);
    let mut entry = Applier::new(&mut before, stamp, keys::HEAD.get_or_default(view.store));
    // With more timers due than one entry fires, the result is as good as this state allows.
    entry.fire_due().ok();
    let head = entry.head;
    let next_ordinal = entry.next_ordinal;
    let next_event = entry.next_event;
    let mut after = ScratchStore::over(&before);
    let mut entry =
        Applier { actor, next_ordinal, next_event, ..Applier::new(&mut after, stamp, head) };
    work(&mut entry, &before)
}

impl Applier<'_> {
    fn preview(&mut self, before: &dyn Store, command: Command) -> Preview {
        let bookings = match self.decide(command) {
            Ok(Outcome::Booking(booking)) => vec![booking],
            Ok(Outcome::Group { bookings, .. } | Outcome::Series { bookings, .. }) => bookings,
            Ok(Outcome::Waiting(wait)) => {
                let hall = self.hall_of(&wait.wanted).ok();
                let desk = hall.and_then(|hall| self.desks_of(&hall, &wait.wanted).pop());
                let uses = desk.and_then(|desk| {
                    let question = DryRun::new(self.actor, Some(wait.user), desk.id);
                    dry_run::uses(self.view(), &question, &[*wait.placements.of(desk.zone)]).ok()
                });
                return Preview { makes_booking: false, uses: uses.unwrap_or_default() };
            }
            _ => return Preview::default(),
        };
        self.settle_marked();
        Preview {
            makes_booking: (bookings.iter()).any(|it| index_of(it.id.number()) == self.stamp.index),
            uses: self.uses_since(before, &bookings),
        }
    }

    /// A colleague's allowances are not a group's organiser's to know, and a member's passes not their manager's.
    fn uses_since(&self, before: &dyn Store, bookings: &[Booking]) -> Vec<AllowanceUse> {
        let Ok(authority) = self.authority() else {
            return Vec::new();
        };
        let team = managed_team(self.store, self.actor);
        let mut months = BTreeSet::new();
        for booking in bookings.iter().filter(|it| !it.is_anonymous()) {
            let user = booking.user;
            let sees_all = authority.covers_booking(booking);
            let is_managed =
                || keys::USER.get(self.store, user).is_some_and(|it| it.team() == team);
            if sees_all || team.is_some() && is_managed() {
                months
                    .extend(CountedBooking::from(booking).months().map(|it| (user, it, sees_all)));
            }
        }
        let mut uses = Vec::new();
        for (user, month, sees_all) in months {
            let old = quantities(&balance::charged_days(before, user, month));
            let balances = balance::of_member(self.store, user, month);
            for (key, new) in quantities(&balance::charged_days(self.store, user, month)) {
                let quantity = new.saturating_sub(old.get(&key).copied().unwrap_or(0));
                let after = balances.iter().find(|it| it.key() == key.0);
                let is_shown = |it: &&balance::Balance| {
                    quantity > 0 && (sees_all || !matches!(it.source, AllowanceSource::Pass(_)))
                };
                uses.extend(after.filter(is_shown).map(|after| AllowanceUse {
                    month,
                    after: *after,
                    cover: key.1,
                    quantity,
                }));
            }
        }
        uses
    }
}
