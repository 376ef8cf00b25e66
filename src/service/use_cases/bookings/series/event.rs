//! A part of a series as one recurring event (RFC 5545), with the dates that one person has.
//!
//! It is written anew for every email, and replaces the event in the person's calendar. So emails
//! can be merged or lost, and the last one is still right.
//!
//! It has only what Outlook's documentation lists (MS-OXCICAL): one rule, and excluded or moved
//! dates.

use std::collections::BTreeSet;

use jiff::{civil::DateTime, tz::TimeZone};
use mesto_booking::model::{
    Attendee, Booking, Frequency, Intent, MonthDay, Part, Recurrence, Series, SeriesAttendee,
    Template, Weekdays,
};
use mesto_booking::values::{Added, LocalDate, LocalStart, MINUTE_MS};
use mesto_booking::{Instant, Interval, query};

use super::dates::{interval_on, is_far_ahead};
use crate::shared::ReadView;
use crate::shared::json::timestamp;
use crate::use_cases::bookings::feeds::uid;
use crate::use_cases::bookings::ical::Recurring;
use crate::use_cases::{EventStatus, IcalEvent};

/// For how long an event without an end excludes the last days of short months.
const SHORT_MONTHS_DAYS: u32 = 3 * 366;
/// The day of a month on which its fifth week begins.
const FIFTH_WEEK_BEGINS: u8 = 29;

/// The dates of one part that one person has.
pub(crate) struct PartDates<'a> {
    series: &'a Series,
    intent: &'a Intent,
    part: &'a Part,
    /// The booked ones, in order.
    booked: Vec<(LocalDate, Booking)>,
    /// The first and the last of the undecided days.
    undecided: Option<(LocalDate, LocalDate)>,
    /// The first date among them.
    first_undecided: Option<LocalDate>,
}

impl<'a> PartDates<'a> {
    /// The dates of an attendee, or else of the series' user. `None` if there is no such part.
    pub(crate) fn of(
        view: &ReadView<'_>,
        series: &'a Series,
        number: u16,
        attendee: Option<&Attendee>,
    ) -> Option<Self> {
        let intent = series.intent.as_deref()?;
        let part = intent.part(number)?;
        let in_series = attendee.and_then(|attendee| invited_to_series(view, series, attendee));

        let has = |date: LocalDate, booking: &Booking| {
            let Some(attendee) = attendee else {
                return true;
            };
            match query::recipient(view.store, booking.id, attendee.number) {
                Some(listed) => listed.is_invited() && listed.person.email == attendee.person.email,
                // The attendees of a past date are erased in time.
                None => {
                    booking.interval.ends() <= view.now
                        && in_series.as_ref().is_some_and(|listed| listed.covers(date))
                }
            }
        };
        let in_event = intent.dates.iter().filter(|date| date.is_in_event_of(number));
        let booked: Vec<_> = in_event
            .filter(|date| part.template.falls_on(date.date))
            .filter_map(|date| Some((date.date, query::booking(view.store, date.booking)?)))
            .filter(|(date, booking)| booking.is_active() && has(*date, booking))
            .collect();

        let undecided = match (intent.undecided_days(part), attendee, &in_series) {
            (days, None, _) => days,
            (Some((first, last)), _, Some(own)) => Some((first.max(own.from), last.min(own.until))),
            _ => None,
        };

        // A stored attendee may return after centuries, and the event would exclude every date
        // until then. It ends with their booked dates instead.
        let undecided =
            undecided.filter(|(first, _)| booked.is_empty() || !is_far_ahead(view, *first));
        let first_undecided = undecided.and_then(|(first, last)| {
            let mut dates = intent.dates_from(first).take_while(|date| *date <= last);
            dates.find(|date| !intent.is_decided(*date))
        });
        Some(Self { series, intent, part, booked, undecided, first_undecided })
    }

    pub(crate) fn template(&self) -> &Template {
        &self.part.template
    }

    fn is_undecided(&self, date: LocalDate) -> bool {
        self.undecided.is_some_and(|(first, last)| (first..=last).contains(&date))
            && !self.intent.is_decided(date)
    }

    /// The last day of the event, which is [`LocalDate::LAST`] if it has no end.
    pub(crate) fn last_day(&self) -> Option<LocalDate> {
        let last_undecided = self.first_undecided.and(self.undecided).map(|(_, last)| last);
        self.booked.last().map(|(date, _)| *date).max(last_undecided)
    }

    pub(crate) fn has_upcoming(&self, now: Instant) -> bool {
        self.booked.iter().any(|(_, booking)| booking.interval.ends() > now)
            || self.first_undecided.is_some()
    }

    /// The date that stands for the event: the next one, or else the last.
    pub(crate) fn example(&self, view: &ReadView<'_>) -> Option<Example> {
        let mut booked = self.booked.iter().map(|(_, booking)| booking);
        if let Some(next) = booked.clone().find(|booking| booking.interval.ends() > view.now) {
            return Some(Example::Booked(next.clone()));
        }
        match self.first_undecided {
            Some(date) => {
                future_booking(view, self.series, &self.part.template, date).map(Example::Undecided)
            }
            None => booked.next_back().cloned().map(Example::Booked),
        }
    }

    /// The event, with the texts of `example`. Without any date it is cancelled.
    pub(crate) fn event(&self, view: &ReadView<'_>, example: IcalEvent) -> IcalEvent {
        let Series { id, created_at, .. } = *self.series;
        let mut event = IcalEvent {
            uid: match self.part.number {
                0 => uid(id, created_at),
                number => uid(format_args!("{id}-{number}"), created_at),
            },
            sequence: self.intent.sequence,
            created_at,
            status: EventStatus::Cancelled,
            ..example
        };

        if let Some((interval, recurring)) = self.recurrence(view) {
            let is_tentative = self.part.is_tentative && self.has_upcoming(view.now);
            event.status =
                if is_tentative { EventStatus::Tentative } else { EventStatus::Confirmed };
            event.interval = interval;
            event.recurring = Some(recurring);
        }
        event
    }

    /// The first occurrence, and the rule.
    fn recurrence(&self, view: &ReadView<'_>) -> Option<(Interval, Recurring)> {
        let template = &self.part.template;
        let space = query::desk(view.store, template.desk)
            .and_then(|desk| query::space(view.store, desk.space))?;
        let zone = TimeZone::get(space.details.time_zone.as_str()).ok()?;

        let first_booked = self.booked.first().map(|(date, _)| *date);
        let first = first_booked.into_iter().chain(self.first_undecided).min()?;
        let last = self.last_day()?;
        let starts = interval_on(view, template, first).ok()?.starts();

        // The calendar's last days may have no time, and mean "for ever" too.
        let until = match last {
            LocalDate::LAST => None,
            last => interval_on(view, template, last).ok().map(Interval::starts),
        };

        let rule = for_outlook(template.rule);
        let at_start = |date| local_time(date, template.start_minute);
        let mut excluded = self.excluded(&rule, first, last);
        let mut added = Vec::new();
        for (date, starts) in self.displaced(view) {
            excluded.push(date);
            added.push(zone.to_datetime(timestamp(starts)));
        }
        excluded.sort_unstable();

        let length_ms = u64::from(template.minutes) * MINUTE_MS;
        let recurring = Recurring::Rule {
            first: at_start(first)?,
            zone,
            rule: format!("{rule:#}"),
            until,
            skipped: excluded.into_iter().filter_map(at_start).collect(),
            added,
        };
        Some((Interval::new(starts, starts.plus_ms(length_ms)).ok()?, recurring))
    }

    /// The dates that began before the space got another time zone, in which the rule no longer
    /// gives their starts. Outlook takes an excluded date with an added one as a move.
    fn displaced(&self, view: &ReadView<'_>) -> Vec<(LocalDate, Instant)> {
        let mut displaced = Vec::new();
        for (date, booking) in &self.booked {
            let starts = booking.interval.starts();
            let is_displaced = starts <= view.now
                && interval_on(view, &self.part.template, *date)
                    .is_ok_and(|by_rule| by_rule.starts() != starts);
            if is_displaced {
                displaced.push((*date, starts));
            }
        }
        displaced
    }

    /// The days from `first` to `last` on which a calendar would show `rule`, but the person has no
    /// date.
    fn excluded(&self, rule: &Recurrence, first: LocalDate, last: LocalDate) -> Vec<LocalDate> {
        let booked = BTreeSet::from_iter(self.booked.iter().map(|(date, _)| *date));
        let has = |date: LocalDate| {
            self.part.template.falls_on(date) && (booked.contains(&date) || self.is_undecided(date))
        };

        // Outlook takes a day or a fifth weekday that a month lacks to mean its last one.
        let with_last =
            |since, day| Recurrence { frequency: Frequency::Monthly(since, day), ..*rule };
        let month_end = match rule.frequency {
            Frequency::Monthly(since, MonthDay::Date(day @ 29..)) => {
                Some((with_last(since, MonthDay::Date(MonthDay::LAST)), day.unsigned_abs()))
            }
            Frequency::Monthly(since, MonthDay::Weekday(5)) => {
                Some((with_last(since, MonthDay::Weekday(MonthDay::LAST)), FIFTH_WEEK_BEGINS))
            }
            _ => None,
        };
        let is_shown = |date: LocalDate| {
            rule.falls_on(first, date)
                || month_end.is_some_and(|(end, day)| date.day() < day && end.falls_on(first, date))
        };

        // After the horizon, the person has every date but the gaps, which may be centuries away.
        let intent = self.intent;
        let decided = [
            intent.dates.last().map(|date| date.date),
            self.undecided.map(|(first, _)| first),
            month_end.and(intent.booked_until.plus_days(SHORT_MONTHS_DAYS)),
        ];
        let horizon = decided.into_iter().flatten().fold(intent.booked_until, LocalDate::max);
        let days = first.onwards().take_while(|day| *day <= last.min(horizon));
        let gaps = intent.gaps.iter().map(|gap| gap.date);
        let later_gaps = gaps.filter(|day| *day > horizon && *day <= last);
        days.chain(later_gaps).filter(|day| is_shown(*day) && !has(*day)).collect()
    }
}

pub(crate) enum Example {
    Booked(Booking),
    /// The booking is not stored, and has the texts of its part.
    Undecided(Booking),
}

/// The booking that a date is to get. It borrows the id of another date.
pub(super) fn future_booking(
    view: &ReadView<'_>,
    series: &Series,
    template: &Template,
    date: LocalDate,
) -> Option<Booking> {
    let other = query::booking(view.store, series.intent.as_ref()?.dates.last()?.booking)?;
    let desk = query::desk(view.store, template.desk)?;

    Some(Booking {
        space: desk.space,
        hall: desk.hall,
        desk: desk.id,
        kind: desk.kind,
        user: series.user,
        interval: interval_on(view, template, date).ok()?,
        local: LocalStart::new(date, template.start_minute),
        cancelled_at: None,
        released_at: None,
        check_in: None,
        approval: Added(None),
        approved_as: Added(None),
        unavailable: Added(None),
        whole_slots: Added(None),
        ..other
    })
}

/// An attendee as their series lists them, unless they have declined all of it.
fn invited_to_series(
    view: &ReadView<'_>,
    series: &Series,
    attendee: &Attendee,
) -> Option<SeriesAttendee> {
    query::series_attendee(view.store, series.id, attendee.number).filter(|listed| {
        listed.attendee.is_invited() && listed.attendee.person.email == attendee.person.email
    })
}

/// A rule that Outlook takes, with at least the dates of this one. Its daily rules have no weekdays.
pub(crate) fn for_outlook(rule: Recurrence) -> Recurrence {
    match rule.frequency {
        Frequency::Daily if rule.weekdays == Weekdays::ALL => rule,
        Frequency::Daily if rule.interval == 1 => {
            Recurrence { frequency: Frequency::Weekly, ..rule }
        }
        Frequency::Daily => Recurrence { weekdays: Weekdays::ALL, ..rule },
        // Without `WKST`, its weeks begin on Sunday, and those of RFC 5545 on Monday.
        Frequency::Weekly if rule.interval > 1 => {
            Recurrence { week_start: Added(Some(rule.week_start.unwrap_or(0))), ..rule }
        }
        Frequency::Weekly | Frequency::Monthly(..) => rule,
    }
}

fn local_time(date: LocalDate, minute: u16) -> Option<DateTime> {
    let hour = i8::try_from(minute / 60).ok()?;
    let minute = i8::try_from(minute % 60).ok()?;
    let year = date.year().cast_signed();
    DateTime::new(year, date.month().cast_signed(), date.day().cast_signed(), hour, minute, 0, 0)
        .ok()
}
