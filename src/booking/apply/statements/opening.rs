//! Recording the fees that the owner's [former program](crate::rules::statements::opening) has
//! invoiced: everybody's when the owner answers, and later those of old members who are added.

use crate::apply::Applier;
use crate::model::{InvoicingChange, Item, Line, MovedIn, Payer};
use crate::rules::statements::advance::fees_of_month;
use crate::rules::statements::closed::next_payer;
use crate::rules::statements::opening;
use crate::store::keys;
use crate::values::{AddedChange, Change, Month, gate};

/// How many payers one step records. Other writes wait for no more than that.
const PAYERS_PER_STEP: usize = 64;

/// Which of a payer's fees the former program has invoiced.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::apply) enum OldFees {
    /// All, as they stand now.
    All,
    /// Those that have begun before the owner moved in, unless their item is recorded from its
    /// first day on.
    BegunBefore,
}

impl Applier<'_> {
    pub(super) fn begin_recording_opening(&mut self) {
        keys::OPENING_PROGRESS.put(self.store, &None);
        self.continue_recording_opening();
    }

    /// Takes a step of recording. It first stores the date that older settings imply.
    pub(super) fn continue_moving_in(&mut self) {
        let Some(invoiced_until) = opening::implied_date(self.store) else {
            return self.continue_recording_opening();
        };

        let moved_in = Change::Set(MovedIn { invoiced_until, answered_on: self.today() });
        let change =
            InvoicingChange { moved_in: AddedChange(moved_in), ..InvoicingChange::default() };
        let settings = keys::INVOICING.get_or_default(self.store).changed(Month::FIRST, change);
        keys::INVOICING.put(self.store, &settings);
        self.begin_recording_opening();
    }

    fn continue_recording_opening(&mut self) {
        let Some(mut after) = keys::OPENING_PROGRESS.get(self.store) else {
            return;
        };

        for _ in 0..PAYERS_PER_STEP {
            // Outside customers have no fees, and come last.
            after = next_payer(self.store, Month::LAST, after);
            let Some(payer @ (Payer::Team(_) | Payer::Member(_))) = after else {
                return keys::OPENING_PROGRESS.delete(self.store);
            };
            self.record_opening(payer, OldFees::All);
        }
        keys::OPENING_PROGRESS.put(self.store, &after);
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
        let Some((moved_in, first)) = settings.moved_in().zip(settings.first_month()) else {
            return;
        };
        let first = first.max(self.first_open_month());

        let mut old_items = Vec::new();
        for month in first.up_to(Month::of(moved_in.invoiced_until)) {
            let mut fees = fees_of_month(self.view(), payer, month);
            let mut recorded = Vec::new();

            if old == OldFees::BegunBefore {
                if month <= Month::of(moved_in.answered_on).max(first) {
                    old_items.extend(items_begun_before(moved_in, &fees));
                }
                recorded = keys::OPENING_FEES.get(self.store, (month, payer)).unwrap_or_default();
                old_items.retain(|item| begins_earlier(*item, &fees, &recorded));
                fees.retain(|fee| old_items.contains(&fee.item));
                if fees.is_empty() {
                    continue;
                }
                recorded.retain(|fee| !old_items.contains(&fee.item));
            }

            // What Mesto has invoiced itself was a newcomer's.
            let early = keys::EARLY_LINES.get(self.store, (month, payer)).unwrap_or_default();
            fees.retain(|fee| early.iter().all(|invoiced| invoiced.line.item != fee.item));
            recorded.extend(fees);
            keys::OPENING_FEES.put_unless_default(self.store, (month, payer), &recorded);
        }
    }
}

/// A fee without a first day in its month has begun in an earlier one.
fn items_begun_before(moved_in: MovedIn, fees: &[Line]) -> impl Iterator<Item = Item> {
    fees.iter().filter(move |fee| fee.from < Some(moved_in.answered_on)).map(|fee| fee.item)
}

/// Whether an item is owed from an earlier day than it is recorded for, or is not recorded at all.
fn begins_earlier(item: Item, owed: &[Line], recorded: &[Line]) -> bool {
    let first_day =
        |fees: &[Line]| fees.iter().filter(|fee| fee.item == item).map(|fee| fee.from).min();
    first_day(recorded).is_none_or(|known| first_day(owed).is_some_and(|first| first < known))
}
