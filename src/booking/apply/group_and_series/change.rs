//! Changing the upcoming bookings of a series, all or none.
//! Each is changed, cancelled or added as a single one is, and every conflict is reported.

use super::{PlannedBooking, limit_reasons};
use crate::{
    apply::{
        Applier,
        bookings::{Details, Draft, Patch},
        full,
    },
    authorization::account_to_seat,
    bookings::{
        booking::Booking,
        group_and_series::{Conflict, MAX_SERIES_BOOKINGS, NewDates, Series, SeriesChange},
        info::NewInfo,
        recurrence::Weekdays,
    },
    format::Added,
    ids::BookingId,
    keys,
    meetings::attendee::{Attendance, Attendee, Person},
    query,
    reply::{Outcome, Refusal},
};

impl Applier<'_> {
    pub(in crate::apply) fn change_series(
        &mut self,
        change: &SeriesChange,
    ) -> Result<Outcome, Refusal> {
        let mut series = self.own_series(change.series)?;
        let authority = self.authority()?;
        let mut reached = Vec::from_iter(series.bookings().map(|id| self.stored_booking(id)));
        series.sort(&mut reached);
        reached.retain(|it| {
            authority.covers_booking(it) && SeriesChange::reaches(it, change.from, self.now())
        });
        let reached = reached.iter().map(|it| (it.id, it.version));
        if !reached.eq(change.moves.iter().map(|(id, to)| (*id, to.placed_from))) {
            return Err(self.stale_schedule(series.space));
        }
        self.atomically(|entry| {
            let mut conflicts = entry.change_occurrences(change)?;
            let has_changed = |(id, to): &(BookingId, crate::command::MoveTo)| {
                let booking = entry.stored_booking(*id);
                booking.is_active() && booking.version != to.placed_from
            };
            if series.first.is_some() && change.moves.iter().any(has_changed) {
                series.changed_from = Added(series.changed_from.get().max(Some(change.from)));
                keys::SERIES.save(entry.store, &series);
            }
            if let Some(dates) = change.dates.as_ref() {
                let added = entry.add_occurrences(&mut series, dates)?.into_iter();
                let offset = u16::try_from(change.moves.len()).expect("a series is small");
                conflicts.extend(added.map(|it| Conflict { part: it.part + offset, ..it }));
            }
            limit_reasons(&mut conflicts);
            conflicts.is_empty().then_some(()).ok_or(Refusal::Conflicts(conflicts))
        })?;
        Ok(self.series_outcome(series))
    }

    fn change_occurrences(&mut self, change: &SeriesChange) -> Result<Vec<Conflict>, Refusal> {
        let dropped = change.dates.as_ref().map_or(&[][..], |it| &it.dropped);
        let mut all = Vec::from_iter(change.moves.iter().zip(0u16..));
        // The dates that go come first, so that the others can use their allowance.
        all.sort_by_key(|((id, _), _)| !dropped.contains(id));
        let mut conflicts = Vec::new();
        for ((id, to), part) in all {
            let answers =
                change.answers.as_ref().and_then(|it| it.get(usize::from(part)).or(it.first()));
            let details = Details {
                answers: answers.cloned(),
                attendees: self.attendees_after(change, *id),
                description: change.description.cloned(),
            };
            let has_details =
                answers.is_some() || details.attendees.is_some() || details.description.is_some();
            let patch = Patch {
                to: Some((*to).into()),
                title: change.title.clone(),
                details: has_details.then_some(details),
                expected_version: None,
            };
            let changed = if dropped.contains(id) {
                self.drop_occurrence(*id)
            } else {
                self.change_booking(*id, patch).map(drop)
            };
            match changed {
                Ok(()) => self.settle_marked(),
                Err(refusal) if refusal.is_transient() => return Err(refusal),
                Err(refusal) => conflicts.push(Conflict { part, refusal }),
            }
        }
        conflicts.sort_by_key(|it| it.part);
        Ok(conflicts)
    }

    fn attendees_after(&self, change: &SeriesChange, id: BookingId) -> Option<Vec<Person>> {
        let mut new = change.attendees.cloned()?;
        let Some(former) = change.former_attendees.as_ref() else {
            return Some(new);
        };
        let is_untouched = |it: &Person| match new.iter().find(|new| new.is(it)) {
            Some(new) => former.contains(new),
            None => !former.iter().any(|old| old.is(it)),
        };
        let listed = query::attendees(self.store, &self.stored_booking(id)).into_iter();
        let listed = listed.filter(|it| it.state != Attendance::Removed).map(|it| it.person);
        let mut people = Vec::from_iter(listed.filter(is_untouched));
        new.retain(|it| !former.contains(it));
        people.append(&mut new);
        Some(people)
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
        let is_new = |it: &Booking| {
            let day = it.local.date.weekday();
            !former.contains(day) && series.rule.weekdays.contains(day)
        };
        dates.retain(|it| it.is_active() && it.interval.starts() > self.now());
        if is_new(ended) && !dates.is_empty() && !dates.iter().any(is_new) {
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

    /// Books the new dates, and stores the series with its new rule.
    fn add_occurrences(
        &mut self,
        series: &mut Series,
        dates: &NewDates,
    ) -> Result<Vec<Conflict>, Refusal> {
        if series.bookings().count() + dates.added.len() > MAX_SERIES_BOOKINGS {
            return Err(full(MAX_SERIES_BOOKINGS));
        }
        let template = series.bookings().find(|it| *it == dates.template);
        let template = self.stored_booking(template.ok_or(Refusal::BadCommand)?);
        if series.first.is_some() {
            if series.rule.weekdays != dates.rule.weekdays {
                let approved = Vec::from_iter(
                    series.bookings().filter_map(|id| self.stored_booking(id).as_approved()),
                );
                let still_waits = |days: &Weekdays| {
                    approved.iter().any(|it| days.contains(it.local.date.weekday()))
                };
                series.former_weekdays = Added(
                    series.former_weekdays.filter(still_waits).or(Some(series.rule.weekdays)),
                );
            }
            series.first = Added(Some(dates.first));
        }
        series.rule = dates.rule;
        if !dates.added.is_empty() {
            account_to_seat(self.store, self.actor, Some(series.user), template.desk)?;
            if !self.authority()?.covers_booking(&template) {
                return Err(Refusal::Forbidden);
            }
            let info = keys::booking_info::get(self.store, &template);
            let mut listed = query::attendees(self.store, &template);
            listed.retain(Attendee::is_invited);
            let people = Vec::from_iter(listed.into_iter().map(|it| it.person));
            let info = NewInfo {
                title: info.title,
                guest: None,
                answers: info.answers,
                attendees: Added(Some(people).filter(|it| !it.is_empty())),
                description: Added(info.description),
            };
            let people = info.attendees.iter().flatten();
            super::check_capacity(self.view(), template.desk, series.user, people)?;
            let draft = Draft {
                series: Some(series.id),
                is_recurring: template.recurring_event().is_some(),
                ..Draft::with(Some(info).filter(|it| *it != NewInfo::default()))
            };
            let part = |placement| PlannedBooking {
                user: Ok(series.user),
                desk: template.desk,
                placement,
                is_discreet: false,
            };
            let parts = Vec::from_iter(dates.added.iter().map(part));
            match self.book_parts(template.space, &parts, &draft) {
                Ok(booked) => series
                    .added
                    .get_or_insert_default()
                    .extend(booked.iter().map(|it| it.booking.id)),
                Err(Refusal::Conflicts(conflicts)) => return Ok(conflicts),
                Err(refusal) => return Err(refusal),
            }
        }
        keys::SERIES.save(self.store, series);
        Ok(Vec::new())
    }
}
