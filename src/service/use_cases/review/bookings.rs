//! The bookings and series that a change cancels, restores, or leaves without cover.

use std::collections::BTreeSet;

use mesto_booking::model::bookings::booking::Booking;
use mesto_booking::model::bookings::series::record::Series;
use mesto_booking::model::statements::line::Payer;
use mesto_booking::query::changed::Changed;
use mesto_booking::query::cover::{bookings_of_desk, bookings_of_member, is_covered};
use mesto_booking::values::calendar::LocalDate;
use mesto_booking::values::ids::UserId;
use mesto_booking::{Actor, query};

use super::compare::Comparison;
use super::{AffectedBooking, AffectedSeries, BookingEffect, PayerChange};
use crate::shared::ReadView;

impl Comparison<'_> {
    pub(super) fn bookings(
        &self,
        changed: &Changed,
        payers: &[PayerChange],
        reader: Actor,
    ) -> Vec<AffectedBooking> {
        let after = self.after.judged();
        let with_new_dates = payers.iter().filter(|change| change.timeline.is_some());
        let with_new_dates: BTreeSet<_> = with_new_dates.map(|change| change.payer).collect();

        let mut ids = changed.bookings.clone();
        for payer in &changed.payers {
            if let Payer::Member(user) = payer {
                // Only a member's own dates can take the cover from a booking that is over.
                let first =
                    if with_new_dates.contains(payer) { self.first } else { self.current() };
                ids.extend(bookings_of_member(after, *user, first));
            }
        }
        for desk in changed.desks.iter().filter_map(|id| query::desk(after.store, *id)) {
            ids.extend(bookings_of_desk(after, &desk));
        }

        let mut affected = Vec::new();
        for booking in ids.into_iter().filter_map(|id| query::booking(after.store, id)) {
            let has_new_dates = with_new_dates.contains(&Payer::Member(booking.user));
            if let Some(effect) = self.effect(&booking, has_new_dates) {
                let shown = self.after.show(&booking, reader);
                affected.push(AffectedBooking { shown, member: self.name(booking.user), effect });
            }
        }
        affected.sort_by_key(|booking| booking.shown.details.booking.interval);
        affected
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
                desk: desk.map(|desk| desk.label.into()).unwrap_or_default(),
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
        query::user(self.after.store, user).map(|user| user.name().to_string()).unwrap_or_default()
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
