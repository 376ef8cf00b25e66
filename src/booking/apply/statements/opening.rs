//! Recording the fees that the owner's former program has invoiced.
//!
//! Everybody's are recorded when the owner answers, and later those of old members who are added. A
//! statement [subtracts them](crate::rules::statements::opening).

use crate::apply::Applier;
use crate::model::{InvoicingChange, InvoicingHistory, Item, Line, MovedIn, OldFees, Payer};
use crate::rules::statements::advance::{fees_of_month, was_known};
use crate::rules::statements::closed::next_payer;
use crate::rules::statements::opening;
use crate::store::keys;
use crate::values::{AddedChange, Change, LocalDate, Month, gate};

/// How many payers one step records. Other writes wait for no more than that.
const PAYERS_PER_STEP: usize = 64;

impl Applier<'_> {
    /// Call this once the owner has answered. `old` are the settings before that. If an earlier
    /// answer has recorded some months, they stay, and with them what has changed since.
    pub(super) fn begin_recording_opening(&mut self, old: &InvoicingHistory) {
        let is_recorded = keys::OPENING_PROGRESS.get(self.store).is_none();
        let recorded = old.months_of_former_program().filter(|_| is_recorded);
        let fees = recorded.map_or(OldFees::All, |(first, last)| OldFees::Beyond(first, last));

        keys::OPENING_PROGRESS.put(self.store, &(fees, None));
        self.continue_recording_opening();
    }

    /// Takes a step of recording. It first stores the date that older settings imply.
    pub(super) fn continue_moving_in(&mut self) {
        if let Some(invoiced_until) = opening::implied_date(self.store) {
            let answered_on = Month::of(invoiced_until).dates().next().unwrap_or(invoiced_until);
            let moved_in = AddedChange(Change::Set(MovedIn { invoiced_until, answered_on }));
            let change = InvoicingChange { moved_in, ..InvoicingChange::default() };

            let settings = keys::INVOICING.get_or_default(self.store).changed(Month::FIRST, change);
            keys::INVOICING.put(self.store, &settings);
            keys::OPENING_PROGRESS.put(self.store, &(OldFees::OfEarlierPayers, None));
        }
        self.continue_recording_opening();
    }

    fn continue_recording_opening(&mut self) {
        let Some((fees, mut after)) = keys::OPENING_PROGRESS.get(self.store) else {
            return;
        };

        for _ in 0..PAYERS_PER_STEP {
            // Outside customers have no fees, and come last.
            after = next_payer(self.store, Month::LAST, after);
            let Some(payer @ (Payer::Team(_) | Payer::Member(_))) = after else {
                return keys::OPENING_PROGRESS.delete(self.store);
            };
            self.record_opening(payer, fees);
        }
        keys::OPENING_PROGRESS.put(self.store, &(fees, after));
    }

    /// Whether a plan with this first day is a newcomer's, whom no former program has invoiced.
    pub(in crate::apply) fn begins_after_answer(&self, first_day: Option<LocalDate>) -> bool {
        let settings = first_day.map(|_| keys::INVOICING.get_or_default(self.store));
        let answer = settings.and_then(|settings| settings.moved_in());
        answer.is_some_and(|answer| first_day >= Some(answer.answered_on))
    }

    /// Notes that a payer's fees or offices may have changed.
    pub(in crate::apply) fn note_changed_payer(&mut self, payer: Payer) {
        if self.is_enabled(gate::STORES_INVOICES) {
            self.changed_payers.insert(payer);
        }
    }

    pub(in crate::apply) fn follow_changed_payers(&mut self) {
        for payer in std::mem::take(&mut self.changed_payers) {
            self.record_opening(payer, OldFees::BegunBefore);
            if let Payer::Member(user) = payer {
                self.follow_offices_for(user);
            }
        }
    }

    /// Records the `old` fees of a payer in the open months that the former program has invoiced.
    pub(in crate::apply) fn record_opening(&mut self, payer: Payer, old: OldFees) {
        if !self.is_enabled(gate::STORES_INVOICES) {
            return;
        }
        let settings = keys::INVOICING.get_or_default(self.store);
        let Some((moved_in, (first, last))) =
            settings.moved_in().zip(settings.months_of_former_program())
        else {
            return;
        };
        let first_open = first.max(self.first_open_month());
        if last < first_open {
            return;
        }

        // The months up to that of the answer decide what is old, also once they are closed.
        let start = first.min(Month::of(moved_in.answered_on));
        let was_there = first.previous().is_some_and(|month| was_known(self.store, payer, month));
        let mut old_items = match old {
            OldFees::Beyond(from, to) => self.recorded_items(payer, from, to),
            _ => Vec::new(),
        };

        for month in start.up_to(last) {
            let mut fees = fees_of_month(self.view(), payer, month);
            let mut recorded = Vec::new();
            if month <= Month::of(moved_in.answered_on) {
                old_items.extend(items_begun_before(moved_in, &fees));
            }

            match old {
                OldFees::All => {}
                OldFees::OfEarlierPayers if was_there => {}
                OldFees::Beyond(from, to) if (from..=to).contains(&month) => continue,
                OldFees::Beyond(..) => fees.retain(|fee| old_items.contains(&fee.item)),
                OldFees::BegunBefore | OldFees::OfEarlierPayers => {
                    recorded = opening::recorded(self.store, payer, month);
                    old_items.retain(|item| begins_earlier(*item, &fees, &recorded));
                    fees.retain(|fee| old_items.contains(&fee.item));
                    recorded.retain(|fee| !old_items.contains(&fee.item));
                }
            }

            // What Mesto has invoiced itself was a newcomer's.
            let early = keys::EARLY_LINES.get(self.store, (month, payer)).unwrap_or_default();
            fees.retain(|fee| early.iter().all(|invoiced| invoiced.line.item != fee.item));
            recorded.extend(fees);
            if first_open <= month {
                self.store_opening(payer, month, &recorded);
            }
        }
    }

    fn recorded_items(&self, payer: Payer, first: Month, last: Month) -> Vec<Item> {
        let fees = first.up_to(last).flat_map(|month| opening::recorded(self.store, payer, month));
        fees.map(|fee| fee.item).collect()
    }

    /// Stores a payer's fees of a month, and keeps the former ones if this entry can be undone.
    fn store_opening(&mut self, payer: Payer, month: Month, fees: &Vec<Line>) {
        let former = opening::recorded(self.store, payer, month);
        if former == *fees {
            return;
        }

        let index = self.stamp.index;
        if keys::UNDOABLE_ENTRY.get(self.store, index).is_some() {
            keys::FORMER_OPENING.put(self.store, (index, (month, payer)), &(month, payer, former));
        }
        keys::OPENING_FEES.put_unless_default(self.store, (month, payer), fees);
    }

    /// Takes back what the change of terms at `index` has recorded.
    pub(in crate::apply) fn undo_opening(&mut self, index: u64) {
        for (month, payer, fees) in keys::FORMER_OPENING.all_of(self.store, index) {
            keys::OPENING_FEES.put_unless_default(self.store, (month, payer), &fees);
        }
    }

    /// Call this for a payer whose making is undone. The former program has not invoiced them.
    pub(in crate::apply) fn forget_opening(&mut self, payer: Payer) {
        for month in keys::OPENING_FEES.months_after(self.store, Month::FIRST) {
            keys::OPENING_FEES.delete(self.store, (month, payer));
        }
    }
}

/// A fee without a first day in its month has begun in an earlier one. A charge or a credit that is
/// added here is for Mesto's invoices, whatever its first day.
fn items_begun_before(moved_in: MovedIn, fees: &[Line]) -> impl Iterator<Item = Item> {
    let is_old =
        move |fee: &&Line| fee.own_price.is_none() && fee.from < Some(moved_in.answered_on);
    fees.iter().filter(is_old).map(|fee| fee.item)
}

/// Whether an item is owed from an earlier day than it is recorded for, or is not recorded at all.
fn begins_earlier(item: Item, owed: &[Line], recorded: &[Line]) -> bool {
    let first_day =
        |fees: &[Line]| fees.iter().filter(|fee| fee.item == item).map(|fee| fee.from).min();
    first_day(recorded).is_none_or(|known| first_day(owed).is_some_and(|first| first < known))
}
