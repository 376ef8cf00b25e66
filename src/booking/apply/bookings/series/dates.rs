//! Booking one date of a series from its part. Creating, changing and rolling share this.

use crate::apply::Applier;
use crate::apply::bookings::Draft;
use crate::model::{
    Actor, Booking, Conflict, Intent, NewDate, NewInfo, Overrides, Quota, Refusal, Series,
    SeriesAttendee, SeriesDate, SeriesGuest, SkipReason,
};
use crate::rules::authorization::Authority;
use crate::rules::bookings::admission::Admission;
use crate::rules::bookings::judge::check_coherent;
use crate::rules::bookings::judge::guests::check_capacity;
use crate::rules::bookings::series::rivals::has_earlier_claim;
use crate::rules::memberships::balance;
use crate::store::keys;
use crate::values::ids::index_of;
use crate::values::{Added, BookingId, DAY_MS, LocalDate, UserId, gate};

/// A date that starts this soon may take its user's last open booking.
const URGENT_MS: u64 = 2 * DAY_MS;

/// The series that dates are added to, and by whose rights.
#[derive(Clone, Copy)]
pub(super) struct Booker<'a> {
    pub(super) series: &'a Series,
    pub(super) authority: Authority,
    pub(super) attendees: &'a [SeriesAttendee],
    /// The intent before a change by its user, which may put dates back.
    pub(super) before: Option<&'a Intent>,
}

/// The result of booking several dates.
#[derive(Default)]
pub(super) struct BookedDates {
    pub(super) bookings: Vec<Booking>,
    pub(super) conflicts: Vec<Conflict>,
}

impl Applier<'_> {
    /// Judges and books one date, without its attendees. It writes nothing if it refuses.
    pub(super) fn book_date(
        &mut self,
        booker: Booker<'_>,
        intent: &Intent,
        new: &NewDate,
    ) -> Result<Booking, Refusal> {
        check_coherent(&new.placement)?;
        let Booker { series, authority, attendees, before } = booker;
        let part = intent.part_on(new.date);
        let desk = part.template.desk;

        let guest = self.guest_of(series);
        let admission = Admission::by(self.view(), authority, series.user)
            .for_guest(guest.is_some())
            .at_amount(part.template.agreed_amount.get())
            .granting(self.overrides_of(guest.as_ref(), intent));
        let case = admission.case(desk, &new.placement)?;
        if self.can_wait(intent, new)
            && let Some(quota) = case.fills_open_bookings()
            && self.has_upcoming_date(intent)
        {
            return Err(Refusal::QuotaExceeded(quota));
        }

        let admitted = case.admit()?;
        let listed = Vec::from_iter(attendees.iter().filter(|listed| listed.covers(new.date)));
        let coming = listed.iter().filter(|listed| listed.attendee.is_invited());
        check_capacity(self.view(), desk, series.user, coming.map(|one| &one.attendee.person))?;

        let text = keys::series_details::text(self.store, series.id, part.number);
        let earlier_price_index = self.quoted_price_index(series, intent);
        let info = NewInfo {
            title: text.title,
            guest: guest.map(|guest| guest.person),
            answers: Added(Some(text.answers).filter(|answers| !answers.is_empty())),
            description: Added(text.description),
            ..NewInfo::default()
        };
        let with_text =
            if listed.is_empty() { Draft::unless_empty(info) } else { Draft::with(Some(info)) };
        let needs_decision = before.is_some_and(|before| may_be_refused_by_staff(before, new.date));
        let draft = Draft {
            series: Some(series.id),
            is_recurring: series.first.is_some(),
            is_approved: Some(new.date) <= part.template.approved_until && !needs_decision,
            earlier_price_index,
            ..with_text
        };
        Ok(self.create(&admitted, draft))
    }

    /// The outside customer of a series, unless they are erased.
    pub(super) fn guest_of(&self, series: &Series) -> Option<SeriesGuest> {
        if series.user == UserId::NOBODY {
            keys::SERIES_GUEST.get(self.store, series.id)
        } else {
            None
        }
    }

    fn overrides_of(&self, guest: Option<&SeriesGuest>, intent: &Intent) -> Overrides {
        match guest.filter(|guest| guest.overrides_rules) {
            Some(_) if self.actor == Actor::System => Overrides::of_later_dates(),
            Some(_) => Overrides::of_series(intent.until != LocalDate::LAST),
            None => Overrides::NONE,
        }
    }

    /// An outside customer cannot agree to a new price, so their series skips no date for one. If it
    /// has an end, the dates that it books by itself keep the prices that were quoted.
    fn quoted_price_index(&self, series: &Series, intent: &Intent) -> Option<u64> {
        let is_quoted = series.user == UserId::NOBODY
            && self.actor == Actor::System
            && intent.until != LocalDate::LAST;
        is_quoted.then(|| intent.agreed_index.unwrap_or(index_of(series.id.number())))
    }

    /// Whether a date can be booked later, so that its user keeps an open booking for other things.
    fn can_wait(&self, intent: &Intent, new: &NewDate) -> bool {
        self.is_enabled(gate::LEAVES_AN_OPEN_BOOKING)
            && intent.is_rolling
            && new.placement.interval.starts() > self.now().plus_ms(URGENT_MS)
    }

    fn has_upcoming_date(&self, intent: &Intent) -> bool {
        let ids = intent.dates.iter().rev().map(|date| date.booking);
        let mut bookings = ids.filter_map(|id| keys::BOOKING.get(self.store, id));
        bookings.any(|booking| booking.is_active() && booking.interval.starts() > self.now())
    }

    /// Books dates for a caller, in order, and lists them in the intent. A date that is refused
    /// becomes a gap. It writes even if it fails, so it must run atomically.
    pub(super) fn book_dates(
        &mut self,
        booker: Booker<'_>,
        intent: &mut Intent,
        dates: &[NewDate],
    ) -> Result<BookedDates, Refusal> {
        let mut booked = BookedDates::default();
        for (new, part) in dates.iter().zip(0u16..) {
            let result = if self.is_contested(booker.series, intent, new) {
                Err(Refusal::SlotTaken { taken: new.placement.interval })
            } else {
                self.book_date(booker, intent, new)
            };

            match result {
                Ok(booking) => {
                    intent.allows_overage |= balance::has_overage(self.store, &booking);
                    add_date(booker.series, intent, new, booking.id);
                    booked.bookings.push(booking);
                }
                Err(refusal) if refusal.is_transient() || refusal == Refusal::BadCommand => {
                    return Err(refusal);
                }
                // A rolling series books these dates once the earlier ones are over.
                Err(refusal)
                    if intent.is_rolling && has_to_wait(&refusal) && !intent.dates.is_empty() =>
                {
                    let before = new.date.previous().unwrap_or(new.date);
                    intent.booked_until = intent.booked_until.min(before);
                    break;
                }
                Err(refusal) => {
                    let refusal = booked.among_themselves(&dates[..usize::from(part)], refusal);
                    intent.set_gap(new.date, Some(SkipReason::of(&refusal)));
                    booked.conflicts.push(Conflict { part, refusal });
                }
            }
        }
        Ok(booked)
    }

    /// Whether a date is beyond the booking window, and another series will get its place.
    fn is_contested(&self, series: &Series, intent: &Intent, new: &NewDate) -> bool {
        new.placement.bookable_from > self.now()
            && has_earlier_claim(self.store, series, intent, new.date)
    }
}

impl BookedDates {
    /// Adjusts a refusal whose cause is an earlier date of the same request, because that booking
    /// may never exist.
    fn among_themselves(&self, earlier: &[NewDate], refusal: Refusal) -> Refusal {
        let is_the_cause = |booking: &&Booking| match &refusal {
            Refusal::SlotTaken { taken } => booking.interval == *taken,
            Refusal::UserAlreadyBooked { booking: id } => *id == booking.id,
            _ => false,
        };
        let Some(cause) = self.bookings.iter().find(is_the_cause) else {
            return refusal;
        };

        let mut numbered = earlier.iter().zip(0..);
        let found = numbered.find(|(new, _)| new.placement.interval == cause.charged());
        found.map_or(refusal, |(_, part)| Refusal::AlreadyInRequest { part })
    }
}

/// Whether staff may have declined or cancelled a date. If it is put back, they decide it again.
pub(super) fn may_be_refused_by_staff(intent: &Intent, date: LocalDate) -> bool {
    intent.dates.iter().any(|booked| booked.date == date)
        || intent.gaps.iter().any(|gap| gap.date == date && gap.is_by_staff)
}

/// Whether a refusal passes by itself as the date comes nearer.
pub(super) fn has_to_wait(refusal: &Refusal) -> bool {
    matches!(refusal, Refusal::TooFarAhead | Refusal::QuotaExceeded(Quota::OpenBookings { .. }))
}

pub(super) fn add_date(series: &Series, intent: &mut Intent, new: &NewDate, booking: BookingId) {
    intent.dates.push(SeriesDate {
        booking,
        date: new.date,
        part: Some(intent.part_on(new.date).number),
        has_own_event: series.first.is_none(),
    });
}
