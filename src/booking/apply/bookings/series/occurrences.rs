//! Changing the upcoming bookings of a series, all or none.
//! Each is changed, cancelled or added as a single one is, and every conflict is reported.

use crate::apply::Applier;
use crate::apply::bookings::batch::{PlannedBooking, refuse_all};
use crate::apply::bookings::{Details, Draft, Patch};
use crate::model::meetings::attendee::edited_list;
use crate::model::{
    Attendance, Attendee, Booking, Conflict, Limited, MAX_SERIES_BOOKINGS, MoveTo, NewDates,
    NewInfo, Outcome, Person, Refusal, Series, SeriesChange, Weekdays,
};
use crate::query;
use crate::rules::authorization::account_to_seat;
use crate::rules::bookings::judge::guests::check_capacity;
use crate::store::keys;
use crate::values::{Added, BookingId, Change};

impl Applier<'_> {
    pub(in crate::apply) fn change_series(
        &mut self,
        change: &SeriesChange,
    ) -> Result<Outcome, Refusal> {
        let mut series = self.own_series(change.series)?;
        let authority = self.authority()?;

        // The proposer has placed each booking that the change reaches. Those must still be the
        // same bookings, in the same versions.
        let mut reached = Vec::from_iter(series.bookings().map(|id| self.stored_booking(id)));
        series.sort(&mut reached);
        reached.retain(|booking| {
            authority.covers_booking(booking)
                && SeriesChange::reaches(booking, change.from, self.now())
        });
        let present = reached.iter().map(|booking| (booking.id, booking.version));
        let placed = change.moves.iter().map(|(id, to)| (*id, to.placed_from));
        if !present.eq(placed) {
            return Err(self.stale_schedule(series.space));
        }

        // Each date may cause a hundred emails.
        if reached.len() > MAX_SERIES_BOOKINGS {
            return Err(self.full(Limited::ChangedBookings, MAX_SERIES_BOOKINGS));
        }

        match change.intent.as_deref() {
            Some(wanted) => {
                self.within_one_entry(|applier| {
                    applier.change_intent(&mut series, change, wanted)
                })?;
            }
            // The proposer has not seen the upgrade yet.
            None if series.intent.is_some() => return Err(self.stale_schedule(series.space)),
            None => self.within_one_entry(|applier| applier.edit_series(&mut series, change))?,
        }
        Ok(self.series_outcome(series))
    }

    /// Changes, drops and adds the dates of a series without an intent. It writes even if it
    /// refuses, so it must run atomically.
    fn edit_series(&mut self, series: &mut Series, change: &SeriesChange) -> Result<(), Refusal> {
        let mut conflicts = self.change_occurrences(change)?;

        let has_changed = |(id, to): &(BookingId, MoveTo)| {
            let booking = self.stored_booking(*id);
            booking.is_active() && booking.version != to.placed_from
        };
        if series.first.is_some() && change.moves.iter().any(has_changed) {
            series.changed_from = Added(series.changed_from.get().max(Some(change.from)));
            keys::SERIES.save(self.store, series);
        }

        // In a conflict, the added dates are numbered after the existing ones.
        if let Some(dates) = change.dates.as_ref() {
            let of_added = self.add_occurrences(series, dates)?;
            let offset = u16::try_from(change.moves.len()).expect("a series is small");
            for conflict in of_added {
                conflicts.push(Conflict { part: conflict.part + offset, ..conflict });
            }
        }

        if conflicts.is_empty() {
            return Ok(());
        }
        Err(refuse_all(conflicts, self.stamp.format))
    }

    /// Changes or cancels each existing date that the change reaches. Returns the conflicts.
    pub(in crate::apply) fn change_occurrences(
        &mut self,
        change: &SeriesChange,
    ) -> Result<Vec<Conflict>, Refusal> {
        // The dates that go come first, so that the others can use their allowance.
        let dropped = change.dropped();
        let mut moves = Vec::from_iter(change.moves.iter().zip(0u16..));
        moves.sort_by_key(|((id, _), _)| !dropped.contains(id));

        let mut conflicts = Vec::new();
        for ((id, to), part) in moves {
            let changed = if dropped.contains(id) {
                self.drop_occurrence(*id)
            } else {
                let patch = self.patch_of_occurrence(change, *id, *to, part);
                self.change_booking(*id, patch).map(drop)
            };
            match changed {
                Ok(()) => self.settle_marked(),
                Err(refusal) if refusal.is_transient() => return Err(refusal),
                Err(refusal) => conflicts.push(Conflict { part, refusal }),
            }
        }

        conflicts.sort_by_key(|conflict| conflict.part);
        Ok(conflicts)
    }

    /// The change of one date. `part` is its position among the change's moves.
    pub(in crate::apply) fn patch_of_occurrence(
        &self,
        change: &SeriesChange,
        id: BookingId,
        to: MoveTo,
        part: u16,
    ) -> Patch {
        // A date without a list of answers of its own gets the first one.
        let answers = change
            .answers
            .as_ref()
            .and_then(|lists| lists.get(usize::from(part)).or(lists.first()));
        let own = change.own_texts.as_ref();
        let keeps_title = own.is_some_and(|own| own.titles.contains(&id));
        let keeps_description = own.is_some_and(|own| own.descriptions.contains(&id));

        let details = Details {
            answers: answers.cloned(),
            attendees: self.attendees_after(change, id),
            description: if keeps_description {
                Change::Keep
            } else {
                change.description.0.clone()
            },
            is_silent: false,
        };
        let has_details =
            answers.is_some() || details.attendees.is_some() || !details.description.is_keep();

        Patch {
            to: Some(to.into()),
            title: if keeps_title { Change::Keep } else { change.title.clone() },
            details: has_details.then_some(details),
            expected_version: None,
        }
    }

    /// The attendees that one date is to have, if the change names any.
    fn attendees_after(&self, change: &SeriesChange, id: BookingId) -> Option<Vec<Person>> {
        let wanted = change.attendees.cloned()?;
        let Some(former) = change.former_attendees.as_deref() else {
            return Some(wanted);
        };

        let listed = query::attendees(self.store, &self.stored_booking(id)).into_iter();
        let present = listed.filter(|attendee| attendee.state != Attendance::Removed);
        Some(edited_list(present.map(|attendee| attendee.person), Some(former), wanted))
    }

    /// Gives a series its former weekdays back, once the last request for a new one has ended.
    pub(in crate::apply) fn restore_weekdays(&mut self, ended: &Booking) {
        let Some((mut series, mut dates)) =
            ended.recurring_event().and_then(|id| query::series(self.store, id))
        else {
            return;
        };
        let Some(former) = series.former_weekdays.take() else {
            return;
        };

        let is_on_new_weekday = |booking: &Booking| {
            let day = booking.local.date.weekday();
            !former.contains(day) && series.rule.weekdays.contains(day)
        };
        dates.retain(|booking| booking.is_active() && booking.interval.starts() > self.now());
        if is_on_new_weekday(ended) && !dates.is_empty() && !dates.iter().any(is_on_new_weekday) {
            series.rule.weekdays = former;
            keys::SERIES.save(self.store, &series);
        }
    }

    fn drop_occurrence(&mut self, id: BookingId) -> Result<(), Refusal> {
        let booking = self.stored_booking(id);
        self.may_cancel(self.authority()?, &booking)?;
        self.cancel(booking);
        Ok(())
    }

    /// Books the new dates, and stores the series with its new rule. Returns the conflicts.
    fn add_occurrences(
        &mut self,
        series: &mut Series,
        dates: &NewDates,
    ) -> Result<Vec<Conflict>, Refusal> {
        if series.bookings().count() + dates.added.len() > MAX_SERIES_BOOKINGS {
            return Err(self.full(Limited::SeriesBookings, MAX_SERIES_BOOKINGS));
        }
        if !series.bookings().any(|id| id == dates.template) {
            return Err(Refusal::BadCommand);
        }
        let template = self.stored_booking(dates.template);

        self.set_series_rule(series, dates);

        if !dates.added.is_empty() {
            account_to_seat(self.store, self.actor, Some(series.user), template.desk)?;
            if !self.authority()?.covers_booking(&template) {
                return Err(Refusal::Forbidden);
            }

            let draft = self.draft_from_template(series, &template)?;
            let part = |placement| PlannedBooking {
                user: Ok(series.user),
                desk: template.desk,
                placement,
                is_discreet: false,
            };
            let parts = Vec::from_iter(dates.added.iter().map(part));

            let booked = match self.book_parts(template.space, &parts, &draft) {
                Ok(booked) => booked,
                Err(Refusal::Conflicts(conflicts)) => return Ok(conflicts),
                Err(refusal) => return Err(refusal),
            };
            series.added.get_or_insert_default().extend(booked.iter().map(|part| part.booking.id));
        }

        keys::SERIES.save(self.store, series);
        Ok(Vec::new())
    }

    /// Gives a series its new rule, and notes the weekdays for [`Self::restore_weekdays`].
    fn set_series_rule(&self, series: &mut Series, dates: &NewDates) {
        if series.first.is_some() {
            if series.rule.weekdays != dates.rule.weekdays {
                // Weekdays from an earlier change stay noted while a date may still return to one.
                let approved = Vec::from_iter(
                    series.bookings().filter_map(|id| self.stored_booking(id).as_approved()),
                );
                let still_waits = |days: &Weekdays| {
                    approved.iter().any(|booking| days.contains(booking.local.date.weekday()))
                };
                let former = series.former_weekdays.filter(still_waits);
                series.former_weekdays = Added(former.or(Some(series.rule.weekdays)));
            }
            series.first = Added(Some(dates.first));
        }
        series.rule = dates.rule;
    }

    /// The draft of an added date, with the texts and attendees of an existing one. Refuses if the
    /// room does not hold them.
    fn draft_from_template(&self, series: &Series, template: &Booking) -> Result<Draft, Refusal> {
        let stored = keys::booking_info::get(self.store, template);
        let invited =
            query::attendees(self.store, template).into_iter().filter(Attendee::is_invited);
        let people = Vec::from_iter(invited.map(|attendee| attendee.person));
        check_capacity(self.view(), template.desk, series.user, &people)?;

        let info = NewInfo {
            title: stored.title,
            guest: None,
            answers: stored.answers,
            attendees: Added(if people.is_empty() { None } else { Some(people) }),
            description: Added(stored.description),
            customer: Added(None),
        };
        Ok(Draft {
            series: Some(series.id),
            is_recurring: template.recurring_event().is_some(),
            ..Draft::unless_empty(info)
        })
    }
}
