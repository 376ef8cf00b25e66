//! What an email says about a series: a part's event, the series' rule and its unusual dates.

use std::collections::BTreeSet;

use mesto_booking::model::{Attendance, Attendee, Booking, EventKind, Intent, Series};
use mesto_booking::query;
use mesto_booking::rules::mail::notification::Addressee;
use mesto_booking::values::LocalDate;

use super::{
    booking_email::EmailDetail,
    booking_event::{Date, EventRecipient},
    quoting::Quoted,
};
use crate::use_cases::{Example, IcalEvent, PartDates};

/// The most dates of a series that an email lists as different, and as not taking place.
const MAX_LISTED_DATES: usize = 10;

/// A part's event, as one recipient gets it.
pub(super) struct PartEvent {
    pub(super) event: IcalEvent,
    /// The date that stands for it; `None` if the recipient has none in it.
    pub(super) example: Option<Date>,
    /// Its rule and its end, if it has upcoming dates.
    pub(super) repeats: Option<EmailDetail>,
}

impl EventRecipient<'_> {
    /// The event of a part. `date` is any date of the series, as this recipient knows it.
    pub(super) fn part_event(&self, series: &Series, part: u16, date: &Date) -> Option<PartEvent> {
        let view = self.view;
        let attendee = date.attendee.as_ref();
        let dates = PartDates::of(view, series, part, attendee)?;

        let example = dates.example(view).and_then(|example| match example {
            Example::Booked(booking) => {
                let listed = |attendee: &Attendee| {
                    let stored = query::recipient(view.store, booking.id, attendee.number);
                    stored.unwrap_or(Attendee { state: Attendance::Removed, ..attendee.clone() })
                };
                let own = self.date(&booking, attendee.map(listed));
                Some(self.without_agenda(series, part, own))
            }
            Example::Undecided(booking) => {
                let listed = |attendee: &Attendee| {
                    query::series_attendee(view.store, series.id, attendee.number)
                };
                let attendee = attendee.and_then(listed).map(|listed| listed.attendee);
                self.date_of_part(booking, part, attendee)
            }
        });

        let event = dates.event(view, example.as_ref().unwrap_or(date).event.clone());
        let last_day = if dates.has_upcoming(view.now) { dates.last_day() } else { None };
        let repeats = last_day.map(|last| EmailDetail::Repeats(dates.template().rule, last));
        Some(PartEvent { event, example, repeats })
    }

    /// A date with the description of its part, since its own agenda is not that of the whole event.
    /// Somebody who is invited only to single dates may not see that description.
    fn without_agenda(&self, series: &Series, part: u16, date: Date) -> Date {
        let store = self.view.store;
        let booking = &date.details.booking;
        let is_in_series = date.attendee.as_ref().is_none_or(|attendee| {
            let listed = query::series_attendee(store, series.id, attendee.number);
            listed.is_some_and(|listed| listed.covers(booking.local.date))
        });

        let has_agenda =
            date.details.description != query::series_text(store, series.id, part).description;
        if !has_agenda || !is_in_series {
            return date;
        }
        self.date_of_part(booking.clone(), part, date.attendee.clone()).unwrap_or(date)
    }

    /// Whether the recipient has any upcoming date in a series. `dates` are the booked ones.
    pub(super) fn has_upcoming(&self, series: &Series, date: &Date, dates: &[Date]) -> bool {
        let view = self.view;
        let mut parts = series.intent.iter().flat_map(|intent| &intent.parts);
        dates.iter().any(|date| date.is_in_calendar() && date.event.interval.ends() > view.now)
            || parts.any(|part| {
                let own = PartDates::of(view, series, part.number, date.attendee.as_ref());
                own.is_some_and(|own| own.has_upcoming(view.now))
            })
    }

    /// The rows about a series: every date that is unusual now, because this email may have taken
    /// the place of earlier ones. `dates` are those that the recipient has or had, by start,
    /// and the email names `lead`.
    pub(super) fn series_rows(
        &self,
        intent: &Intent,
        lead: &Date,
        dates: &[Date],
    ) -> Vec<EmailDetail> {
        let now = self.view.now;
        let upcoming = || dates.iter().filter(|date| date.event.interval.ends() > now);
        let booked = Vec::from_iter(upcoming().filter(|date| date.is_in_calendar()));
        let last_start = booked.last().map(|date| date.event.interval.starts());

        let mut rows = Vec::new();
        if !intent.has_undecided_days() {
            rows.extend(last_start.map(|start| EmailDetail::Dates(booked.len(), start)));
        }

        let is_usual = |date: &Date| {
            let booking = &date.details.booking;
            intent.date_of(booking.id).is_some_and(|own| {
                let part = own.part.and_then(|number| intent.part(number));
                part.is_some_and(|part| part.template.describes(own.date, booking))
            })
        };
        let unusual = booked.iter().filter(|date| !is_usual(date));
        rows.extend(unusual.take(MAX_LISTED_DATES).map(|date| {
            EmailDetail::OtherDate(date.details.desk_label.to_string(), date.event.interval)
        }));

        // A cancelled date after the last one is listed only for a reason of its own, since another
        // row says where the series ends.
        let is_booked = |day| booked.iter().any(|date| date.details.booking.local.date == day);
        let cancelled = upcoming().filter(|date| !is_booked(date.details.booking.local.date));
        let cancelled = cancelled.filter_map(|date| {
            let interval = date.event.interval;
            let reason = self.other_reason(date, lead);
            let is_within = Some(interval.starts()) < last_start || intent.has_undecided_days();
            let is_gap = intent.gaps.iter().any(|gap| gap.date == date.details.booking.local.date);
            let is_listed = is_within && !is_gap || reason.is_some();
            is_listed.then_some(EmailDetail::CancelledDate(interval, reason))
        });
        rows.extend(cancelled.take(MAX_LISTED_DATES));

        // Only the organiser learns why a date was skipped. The newest are the news.
        let is_ahead = |day: LocalDate| day.days_since_epoch() >= now.day().number();
        let gaps = intent.gaps.iter().filter(|gap| is_ahead(gap.date) && !is_booked(gap.date));
        let mut gaps = Vec::from_iter(gaps);
        gaps.sort_by_key(|gap| (gap.reason.is_some(), gap.date));
        let mut listed = gaps.split_off(gaps.len().saturating_sub(MAX_LISTED_DATES));
        listed.sort_by_key(|gap| gap.date);
        for gap in listed {
            let reason = if self.addressee == Addressee::User { gap.reason } else { None };
            rows.push(EmailDetail::Gap(gap.date, reason));
        }
        rows
    }

    /// Why a date was cancelled, unless `lead` has the same reason. Attendees are not told.
    fn other_reason(&self, date: &Date, lead: &Date) -> Option<Quoted> {
        let notice = date.details.notice.clone()?;
        if date.attendee.is_some() || lead.details.notice.as_ref() == Some(&notice) {
            return None;
        }
        self.quote(&date.details.booking, notice)
    }
}

/// The dates with which an action has done as with `date`: those that take place, or those that
/// do not. `date` is always among them.
pub(super) fn affected(entry_events: &[EventKind], date: &Date, dates: &[Date]) -> Vec<Booking> {
    let others =
        entry_events.iter().filter(|kind| !matches!(kind, EventKind::SeriesEmailDue { .. }));
    let mut touched: BTreeSet<_> = others.filter_map(EventKind::booking).collect();
    touched.remove(&date.details.booking.id);

    let alike = dates.iter().filter(|other| {
        other.is_in_calendar() == date.is_in_calendar()
            && touched.contains(&other.details.booking.id)
    });
    std::iter::once(date).chain(alike).map(|date| date.details.booking.clone()).collect()
}
