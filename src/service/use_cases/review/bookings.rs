//! The bookings and series that a change cancels, restores, or leaves without cover.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{Booking, Payer, Series};
use mesto_booking::query::changed::Changed;
use mesto_booking::query::cover::{bookings_of_desk, bookings_of_member, is_covered};
use mesto_booking::values::{BookingId, LocalDate, UserId};
use mesto_booking::{Actor, query};

use super::compare::Comparison;
use super::{AffectedBooking, AffectedSeries, BookingEffect, PayerChange};
use crate::shared::ReadView;

/// The affected bookings that have been found so far.
pub(super) struct AffectedBookings {
    reader: Actor,
    /// The members whose plans, teams, desks, pauses or end differ.
    with_new_dates: BTreeSet<UserId>,
    found: BTreeMap<BookingId, AffectedBooking>,
}

impl AffectedBookings {
    pub(super) fn new(reader: Actor) -> Self {
        Self { reader, with_new_dates: BTreeSet::new(), found: BTreeMap::new() }
    }

    pub(super) fn by_start(self) -> Vec<AffectedBooking> {
        let mut all: Vec<_> = self.found.into_values().collect();
        all.sort_by_key(|booking| booking.shown.details.booking.interval);
        all
    }
}

impl Comparison<'_> {
    pub(super) fn add_bookings_of(
        &self,
        payer: Payer,
        change: Option<&PayerChange>,
        affected: &mut AffectedBookings,
    ) {
        let Payer::Member(user) = payer else {
            return;
        };

        // Only a member's own dates can take the cover from a booking that is over.
        let mut first = self.current();
        if change.is_some_and(|change| change.timeline.is_some()) {
            affected.with_new_dates.insert(user);
            first = self.first;
        }
        self.add_bookings(bookings_of_member(self.after.judged(), user, first), affected);
    }

    /// Adds the bookings that were written, and those of changed desks. It comes after all payers.
    pub(super) fn add_changed_bookings(&self, changed: &Changed, affected: &mut AffectedBookings) {
        let after = self.after.judged();
        let mut ids = changed.bookings.clone();
        for desk in changed.desks.iter().filter_map(|id| query::desk(after.store, *id)) {
            ids.extend(bookings_of_desk(after, &desk));
        }

        ids.retain(|id| !affected.found.contains_key(id));
        let bookings = ids.into_iter().filter_map(|id| query::booking(after.store, id));
        self.add_bookings(bookings, affected);
    }

    fn add_bookings(
        &self,
        bookings: impl IntoIterator<Item = Booking>,
        affected: &mut AffectedBookings,
    ) {
        for booking in bookings {
            let has_new_dates = affected.with_new_dates.contains(&booking.user);
            if let Some(effect) = self.effect(&booking, has_new_dates) {
                let shown = self.after.show(&booking, affected.reader);
                let member = self.name(booking.user);
                affected.found.insert(booking.id, AffectedBooking { shown, member, effect });
            }
        }
    }

    fn effect(&self, booking: &Booking, has_new_dates: bool) -> Option<BookingEffect> {
        let Some(old) = query::booking(self.before.store, booking.id) else {
            return Some(BookingEffect::Booked);
        };

        match (old.is_active(), booking.is_active()) {
            (true, false) => Some(BookingEffect::Cancelled),
            (false, true) => Some(BookingEffect::Restored),
            (true, true) if !is_covered(self.after.judged(), booking) => {
                // A member's upcoming bookings are listed for as long as they lack cover.
                let is_still_open = has_new_dates && booking.interval.ends() > self.after.now;
                let is_listed = is_still_open || is_covered(self.before.judged(), &old);
                is_listed.then_some(BookingEffect::Uncovered)
            }
            _ => None,
        }
    }

    pub(super) fn series(
        &self,
        changed: &Changed,
        bookings: &[AffectedBooking],
    ) -> Vec<AffectedSeries> {
        let mut ids = changed.series.clone();
        ids.extend(bookings.iter().filter_map(|booking| booking.shown.details.booking.series));

        // A rolling series may run into the end of a membership that it has booked no date beyond.
        for payer in &changed.payers {
            if let Payer::Member(user) = payer {
                let own = query::leaving::series_of(self.after.store, *user);
                ids.extend(
                    own.iter().filter(|series| self.ends_earlier(series)).map(|series| series.id),
                );
            }
        }

        let all = ids.into_iter().filter_map(|id| query::series_record(self.after.store, id));
        let affected = all.map(|series| {
            let desk = query::desk(self.after.store, series.desk);
            AffectedSeries {
                member: self.name(series.user),
                desk: desk.map_or_default(|desk| desk.label.into()),
                ends: self.ends_earlier(&series),
                series,
            }
        });
        affected.collect()
    }

    fn ends_earlier(&self, series: &Series) -> bool {
        let old = query::series_record(self.before.store, series.id);
        old.is_some_and(|old| last_day(&self.after, series) < last_day(&self.before, &old))
    }

    fn name(&self, user: UserId) -> String {
        query::user(self.after.store, user).map_or_default(|user| user.name().to_string())
    }
}

/// The last day that a series has booked, or may roll on to.
fn last_day(view: &ReadView<'_>, series: &Series) -> Option<LocalDate> {
    if let Some(intent) = series.intent.as_deref()
        && intent.has_undecided_days()
    {
        let leaves = query::user(view.store, series.user).and_then(|user| user.membership_until());
        return Some(leaves.map_or(intent.until, |last| last.min(intent.until)));
    }

    let bookings = series.bookings().filter_map(|id| query::booking(view.store, id));
    bookings.filter(Booking::is_active).map(|booking| booking.local.date).max()
}
