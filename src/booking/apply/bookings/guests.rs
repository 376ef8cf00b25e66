//! Guests: their emails, and the timer that erases their data.
//!
//! Anybody's address can be typed in as a guest's. So an email to a guest holds no text of the
//! host's choosing, and a member causes a first one only with a verified address, and only to
//! [`MAX_GUEST_EMAILS_PER_DAY`] addresses a day. A guest who was told of a booking is always told
//! of its cancellation, its release and its changes.
//!
//! The timer is first due a day after the booking, and then daily. So a change of the setting
//! reaches every guest within a day.

use crate::apply::Applier;
use crate::model::{
    Booking, EventKind, Guest, MAX_GUEST_EMAILS_PER_DAY, MAX_OPEN_GUESTS, RecipientKind,
    Recipients, StoredGuest, Topic,
};
use crate::query;
use crate::rules::bookings::origin::Applies;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::store::lookups::were_sent;
use crate::values::{Added, BookingId, DAY_MS, Email, Instant, UserId, gate};

impl Applier<'_> {
    /// The record of a new booking's guest. Sets the timer that erases it.
    pub(in crate::apply) fn admit_guest(
        &mut self,
        booking: &Booking,
        person: Guest,
        emails: Applies,
    ) -> StoredGuest {
        let timer_due = over_at(booking).max(self.now()).plus_ms(DAY_MS);
        self.arm(erasure_timer(booking, timer_due));

        let is_customer = booking.has_no_host() && self.is_enabled(gate::KNOWS_CUSTOMERS);

        // The dates of a series share the emails and the link of its customer.
        let (emailed, link_index) = match query::series_guest(self.store, booking) {
            Some(of_series) => (person.email.is_some(), of_series.link_index),
            None => {
                let is_within_limit = emails == Applies::ByRules
                    && person.email.as_ref().is_some_and(|email| {
                        self.admit_recipient(booking, email, RecipientKind::Outsider)
                    });
                let emailed = emails.holds(is_within_limit);
                (emailed, (emailed && is_customer).then_some(self.stamp.index))
            }
        };
        StoredGuest {
            emailed,
            person,
            timer_due,
            missed_change: Added(None),
            link_index: Added(link_index),
            reads_texts: Added(is_customer.then_some(())),
        }
    }

    /// Whether a booking is for an outside customer who has no way to check in, because they have
    /// not been sent a link.
    pub(in crate::apply) fn lacks_link(&self, booking: &Booking) -> bool {
        if !booking.has_no_host() || !self.is_enabled(gate::KNOWS_CUSTOMERS) {
            return false;
        }

        let info = keys::booking_info::get(self.store, booking);
        let link_index = info.guest.and_then(|guest| guest.link_index.get());
        info.request_token.is_none()
            && !link_index.is_some_and(|index| were_sent(self.store, index))
    }

    /// Records the emails that are due to a booking's guest and attendees.
    pub(in crate::apply) fn notify_invitees(&mut self, booking: &Booking, topic: Topic) {
        let guest = keys::booking_info::get(self.store, booking).guest;

        // The customer of a series gets its user's emails, which say nothing of a no-show.
        let has_series_email = booking.recurring_event().is_some() && topic != Topic::NoShow;
        if guest.is_some_and(|guest| guest.emailed)
            && !has_series_email
            && (topic != Topic::Changed || self.may_email_change(booking))
        {
            let kind = EventKind::GuestEmailDue { booking: booking.id, topic };
            self.record(booking.space, kind);
        }
        self.email_attendees(booking, topic);
    }

    /// Whether a guest who has had an email may be emailed about a change. The result is stored, so
    /// that the host can see it.
    fn may_email_change(&mut self, booking: &Booking) -> bool {
        if !self.is_enabled(gate::KEEPS_GUESTS_INFORMED) {
            return self.count_guest_email(booking, true);
        }

        let may_email = self.count_guest_email(booking, false);
        let mut info = keys::booking_info::get(self.store, booking);
        if let Some(guest) = info.guest.as_mut()
            && guest.is_informed() != may_email
        {
            guest.missed_change = Added((!may_email).then_some(()));
            keys::booking_info::put(self.store, booking, &info);
        }
        may_email
    }

    /// Whether the caller may cause a first email about a booking to an address. An outside address
    /// counts once a day towards the host's limit. A member's address does not, but gets the
    /// verdict that an outside address would.
    pub(in crate::apply) fn admit_recipient(
        &mut self,
        booking: &Booking,
        address: &Email,
        kind: RecipientKind,
    ) -> bool {
        if !self.is_enabled(gate::COUNTS_RECIPIENTS) {
            return self.count_guest_email(booking, true);
        }

        let is_member = kind != RecipientKind::Outsider;
        if !is_member && query::has_opted_out(self.store, address) {
            return false;
        }

        let host = booking.user;
        let mut recipients = Recipients::of(self.store, host);
        if recipients.contains(address) || self.require_staff_of(booking.space).is_ok() {
            return true;
        }

        let may_email = recipients.has_room();
        let is_left_out = kind == RecipientKind::PickedMember
            && self.is_enabled(gate::REMEMBERS_ONLY_TYPED_RECIPIENTS);

        // Remember the address until the end of the UTC day.
        if may_email && !is_left_out && recipients.remember(address, is_member) {
            keys::RECIPIENTS.put(self.store, host, &recipients.listed);
            self.arm(Timer {
                due: self.now().day().next().starts(),
                kind: TimerKind::RecipientsExpire,
                id: host.number(),
            });
        }
        may_email
    }

    /// Whether the caller may cause one more email to a guest; if so, it is counted. Staff have no
    /// limit.
    pub(in crate::apply) fn count_guest_email(
        &mut self,
        booking: &Booking,
        is_first: bool,
    ) -> bool {
        if (!is_first && self.is_enabled(gate::ALWAYS_EMAILS_CHANGES))
            || self.require_staff_of(booking.space).is_ok()
        {
            return true;
        }

        let host = booking.user;
        let today = self.now().day();
        let is_verified =
            keys::USER.get(self.store, host).is_some_and(|user| user.email_verified_at.is_some());
        let sent = keys::guest_emails::get(self.store, host, today);
        let may_email = (is_verified || !is_first) && sent < MAX_GUEST_EMAILS_PER_DAY;
        if may_email {
            keys::guest_emails::put(self.store, host, today, sent + 1);
        }
        may_email
    }

    /// The guest bookings of a host that have not started.
    pub(in crate::apply) fn upcoming_guests(&self, host: UserId) -> Vec<BookingId> {
        let now = self.now();
        let open = keys::guest_of_host::ending_after(self.store, host, now, MAX_OPEN_GUESTS.into());
        let upcoming = open.iter().filter(|stay| stay.interval.starts() > now);
        upcoming.map(|stay| stay.booking).collect()
    }

    /// Keeps the timer in step with a booking that has changed.
    pub(in crate::apply) fn reschedule_guest_erasure(&mut self, booking: &Booking) {
        if booking.is_guest() {
            self.set_guest_timer(booking, over_at(booking).plus_ms(DAY_MS));
        }
    }

    fn set_guest_timer(&mut self, booking: &Booking, due: Instant) {
        let mut info = keys::booking_info::get(self.store, booking);
        // A timer that is due already would hold up the next command.
        let due = due.max(self.now().plus_ms(1));
        if let Some(guest) = &mut info.guest
            && guest.timer_due != due
        {
            self.disarm(erasure_timer(booking, guest.timer_due));
            self.arm(erasure_timer(booking, due));
            guest.timer_due = due;
            keys::booking_info::put(self.store, booking, &info);
        }
    }

    /// Erases the guest, with the booking's title and reason, which may name them; or looks again
    /// later.
    pub(in crate::apply) fn expire_guest(&mut self, timer: Timer) {
        let booking = self.stored_booking(BookingId::from_number(timer.id));
        let days = keys::SETTINGS.get_or_default(self.store).guest_retention_days();
        let expires = over_at(&booking).plus_ms(u64::from(days) * DAY_MS);
        if expires > self.now() {
            return self.set_guest_timer(&booking, expires.min(self.now().plus_ms(DAY_MS)));
        }

        self.erase_booking_info(&booking);
        self.commit_version(booking);
    }
}

/// When the guest's data stops being needed.
pub(in crate::apply) fn over_at(booking: &Booking) -> Instant {
    booking.cancelled_at.unwrap_or(booking.interval.ends())
}

pub(in crate::apply) fn erasure_timer(booking: &Booking, due: Instant) -> Timer {
    Timer { due, kind: TimerKind::GuestExpires, id: booking.id.number() }
}
