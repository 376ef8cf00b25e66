//! Tells a user that a desk is free for most of the time that they wait for.
//!
//! The waitlist gives only whole times, so they would otherwise wait beside a free desk.

use super::search::PromotionCache;
use crate::apply::Applier;
use crate::model::{Desk, EventKind, Wait, WaitNews};
use crate::rules::bookings::judge::Rule;
use crate::store::{Store, keys};
use crate::values::{Added, DeskId, Interval, Since, WaitId};
use std::collections::BTreeMap;

/// The most users who are told of one desk at once. Only one of them can have it.
const MAX_TOLD_OF_DESK: usize = 3;

impl Applier<'_> {
    /// Tells the first entries of each desk that they could not get, each only once.
    pub(super) fn tell_of_mostly_free_desks(
        &mut self,
        refused: &[(WaitId, DeskId)],
        layout: &mut PromotionCache,
    ) {
        let mut told = BTreeMap::<DeskId, usize>::new();
        for &(id, desk) in refused {
            let count = told.entry(desk).or_default();
            if *count == MAX_TOLD_OF_DESK {
                continue;
            }
            let Some(wait) = keys::WAIT.get(self.store, id) else {
                continue;
            };
            if wait.held.is_some() || wait.knows_of_most_time.is_some() {
                continue;
            }

            let stored = keys::DESK.get(self.store, desk);
            if let Some(free) = stored.and_then(|desk| self.most_of_time(&wait, &desk, layout)) {
                let news = WaitNews::MostlyFree { since: Since, desk, free };
                let due = EventKind::WaitEmailDue { since: Since, wait: id, user: wait.user, news };
                self.record(wait.space, due);
                self.save_wait(&Wait { knows_of_most_time: Added(Some(())), ..wait });
                *count += 1;
            }
        }
    }

    /// The time for which an entry's user could book a desk, if that is more than half of theirs.
    fn most_of_time(
        &self,
        wait: &Wait,
        desk: &Desk,
        layout: &mut PromotionCache,
    ) -> Option<Interval> {
        let placement = wait.placements.of(desk.zone).rest(self.now());
        let wanted = placement.interval;
        let free = longest_free(self.store, desk, wanted)?;
        if free == wanted || 2 * free.length_ms() <= wanted.length_ms() {
            return None;
        }

        // Nothing but other bookings of the desk may be in the way.
        self.party_of(self.store, wait).check(desk).ok()?;
        let context = layout.context(self.view(), desk);
        let admission = self.seeker_of(wait, false, None).admission(self.view());
        let case = admission.case_at(desk, &context, &placement);
        let mut rules =
            Rule::ALL.iter().filter(|rule| ![Rule::DeskFree, Rule::Buffer].contains(rule));
        rules.all(|rule| case.broken(&[*rule]).is_none()).then_some(free)
    }
}

/// The longest time without a booking of a desk, within an interval.
fn longest_free(store: &dyn Store, desk: &Desk, within: Interval) -> Option<Interval> {
    let mut taken = Vec::new();
    for day in within.days() {
        let timetable = keys::desk_timetable::get(store, desk.space, day, desk.id);
        taken.extend(timetable.rows().filter_map(|row| row.interval.intersection(within)));
    }
    taken.sort_unstable();

    let mut gaps = Vec::new();
    let mut from = within.starts();
    for booked in taken {
        gaps.extend(Interval::new(from, booked.starts()));
        from = from.max(booked.ends());
    }
    gaps.extend(Interval::new(from, within.ends()));
    gaps.into_iter().max_by_key(|gap| gap.length_ms())
}
