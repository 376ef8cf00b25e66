//! Finding attendees by account or by address, and erasing them.

use crate::apply::Applier;
use crate::apply::bookings::guests::over_at;
use crate::model::{Actor, Attendance, Attendee, Booking, Person, Refusal, Role, User};
use crate::query;
use crate::rules::imports;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::store::lookups::{is_unproven, must_verify};
use crate::values::ids::index_of;
use crate::values::{Added, BookingId, DAY_MS, Instant, Limit, SeriesId, UserId, WaitId, gate};

/// The most bookings from which one entry erases an attendee.
const MAX_ERASED: usize = 50;
/// The length of an outside address's list of invitations, which each new one rewrites. Older ones
/// get keys of their own, and formats before 13 forget them.
const MAX_OF_ADDRESS: usize = 400;
/// The most invitations that an account can give back by changing its own unverified address.
const MAX_CLAIMED: usize = 400;
/// The most invitations that are given back when staff change such an address.
const MAX_RETURNED: Limit = Limit::removed(MAX_CLAIMED + 1);

impl Applier<'_> {
    /// Indexes an attendee under their account, or else under their address.
    pub(in crate::apply) fn index_attendee(&mut self, booking: BookingId, attendee: &Attendee) {
        if let Some(user) = attendee.user {
            keys::BOOKING_OF_ATTENDEE.insert(self.store, (user, booking));
        } else if let Some(address) = &attendee.person.email {
            let mut listed = keys::OUTSIDER.get(self.store, address).unwrap_or_default();
            listed.insert(0, (booking, attendee.number));
            if listed.len() > MAX_OF_ADDRESS
                && let Some(oldest) = listed.pop()
                && self.is_enabled(gate::RAISES_LIMITS)
            {
                keys::booking_info::put_older_invitation(self.store, address, oldest);
            }
            keys::OUTSIDER.put(self.store, address, &listed);
        }
    }

    pub(super) fn unindex_attendee(&mut self, booking: BookingId, attendee: &Attendee) {
        if let Some(user) = attendee.user {
            // After a change of address, one booking can list an account twice.
            let all = keys::ATTENDEE.all_of(self.store, booking);
            if all
                .iter()
                .all(|other| other.user != attendee.user || other.number == attendee.number)
            {
                keys::BOOKING_OF_ATTENDEE.remove(self.store, (user, booking));
            }
        } else if let Some(address) = &attendee.person.email {
            let mut listed = keys::OUTSIDER.get(self.store, address).unwrap_or_default();
            let own = (booking, attendee.number);
            if !listed.contains(&own) && self.is_enabled(gate::RAISES_LIMITS) {
                keys::booking_info::delete_older_invitation(self.store, address, own);
            }
            listed.retain(|key| *key != own);
            keys::OUTSIDER.put_unless_default(self.store, address, &listed);
        }
    }

    /// Gives an account that is being erased the invitations of its address, so that they are
    /// erased with it. If the address is unproven and the member deletes the account, invitations
    /// from before the account stay: otherwise anybody could remove them by registering the
    /// address.
    pub(in crate::apply) fn take_over_invitations_to_erase(&mut self, user: &User) {
        if self.is_enabled(gate::ERASES_ADDRESSES_EVERYWHERE) {
            let is_unvouched =
                self.actor == Actor::Member(user.id) && is_unproven(self.store, user);
            let after_index = if is_unvouched { index_of(user.id.number()) } else { 0 };
            self.take_over_invitations(user, after_index);

            if let Some(address) = &user.email {
                let after = is_unvouched.then(|| WaitId::from_number(user.id.number()));
                self.erase_address_from_waits(address, after);
                let after = is_unvouched.then(|| SeriesId::from_number(user.id.number()));
                self.erase_address_from_series(address, after);
            }
        } else if !must_verify(self.store, user) {
            self.take_over_invitations(user, 0);
        }
    }

    /// Gives an account the invitations that its address got as an outsider's, to bookings that
    /// were made or changed after this log index.
    pub(in crate::apply) fn take_over_invitations(&mut self, user: &User, after_index: u64) {
        if !self.is_enabled(gate::HAS_MEETINGS) {
            return;
        }
        let Some(address) = &user.email else {
            return;
        };
        let listed = keys::OUTSIDER.get(self.store, address).unwrap_or_default();
        let mut older = keys::booking_info::older_invitations(self.store, address);
        if listed.is_empty() && older.is_empty() {
            return;
        }

        let is_taken = |key: &(BookingId, u16)| {
            after_index == 0 || self.stored_booking(key.0).index > after_index
        };
        let (taken, left): (Vec<_>, Vec<_>) = listed.into_iter().partition(is_taken);
        older.retain(is_taken);
        keys::OUTSIDER.put_unless_default(self.store, address, &left);
        for key in &older {
            keys::booking_info::delete_older_invitation(self.store, address, *key);
        }

        for key in taken.into_iter().chain(older) {
            if let Some(mut attendee) = keys::ATTENDEE.get(self.store, key) {
                attendee.user = Some(user.id);
                keys::ATTENDEE.put(self.store, key, &attendee);
                self.index_attendee(key.0, &attendee);
            }
        }
    }

    /// At most `limit` bookings whose invitations an account holds only because it claims an
    /// address, newest first.
    fn claimed_invitations(&self, user: &User, limit: usize) -> Vec<BookingId> {
        let is_claim = user.role == Role::Member
            && user.email_verified_at.is_none()
            && !imports::needs_invitation(self.store, user);
        if !is_claim || !self.is_enabled(gate::KEEPS_INVITATIONS_WITH_ADDRESSES) {
            return Vec::new();
        }

        keys::BOOKING_OF_ATTENDEE.newest_of(self.store, user.id, None, limit)
    }

    /// Refuses a member's own change of address if the account holds more
    /// [claimed invitations](Self::claimed_invitations) than can be given back at once.
    pub(in crate::apply) fn check_can_return_invitations(
        &self,
        user: &User,
    ) -> Result<(), Refusal> {
        if self.claimed_invitations(user, MAX_CLAIMED + 1).len() > MAX_CLAIMED {
            return Err(Refusal::EmailUnverified);
        }
        Ok(())
    }

    /// Gives the invitations back to an address that an account leaves without having verified it.
    pub(in crate::apply) fn return_invitations(&mut self, user: &User) {
        let limit = MAX_RETURNED.at(self.stamp.format);
        for booking in self.claimed_invitations(user, limit).into_iter().rev() {
            for mut attendee in keys::ATTENDEE.all_of(self.store, booking) {
                if attendee.user == Some(user.id) && attendee.person.email == user.email {
                    self.unindex_attendee(booking, &attendee);
                    attendee.user = None;

                    // As a member's, the address got its invitation despite the daily limit, so it
                    // must be told of changes.
                    let meeting = self.stored_booking(booking);
                    if !attendee.emailed && meeting.user != user.id {
                        attendee.emailed = true;
                        // This event only refreshes a mark, so it is not worth a later entry.
                        if !self.is_entry_full() {
                            self.record_details_changed(&meeting);
                        }
                    }

                    keys::ATTENDEE.put(self.store, (booking, attendee.number), &attendee);
                    self.index_attendee(booking, &attendee);
                }
            }
        }
    }

    /// The timer that erases a booking's attendees.
    ///
    /// A booking whose end changes gets a second timer. Both look at the booking as it is then.
    /// They are due at whole UTC days, so that repeated changes set the same one.
    pub(in crate::apply) fn attendees_expire(&self, booking: &Booking) -> Timer {
        let over_ms = over_at(booking).max(self.now()).as_ms();
        Timer {
            due: Instant::from_ms(over_ms - over_ms % DAY_MS).plus_ms(DAY_MS),
            kind: TimerKind::AttendeesExpire,
            id: booking.id.number(),
        }
    }

    /// Erases a booking's attendees once the retention period is over.
    pub(in crate::apply) fn expire_attendees(&mut self, timer: Timer) {
        let booking = self.stored_booking(BookingId::from_number(timer.id));
        let attendees = keys::ATTENDEE.all_of(self.store, booking.id);
        if attendees.is_empty() || !self.has_expired(over_at(&booking), timer) {
            return;
        }

        // Without an intent, a person who is invited to a series' last date keeps the past ones,
        // which each update sends to their calendar again.
        let series =
            booking.recurring_event().filter(|id| self.stored_series(*id).intent.is_none());
        let series = series.and_then(|id| query::series(self.store, id));
        let dates = series.into_iter().flat_map(|(_, dates)| dates).filter(Booking::is_active);
        let last = dates
            .max_by_key(|date| date.interval.ends())
            .filter(|date| date.interval.ends() > self.now() && booking.is_active());

        let mut has_erased = false;
        for attendee in attendees {
            let later = last
                .as_ref()
                .and_then(|date| keys::ATTENDEE.get(self.store, (date.id, attendee.number)));
            if !later.is_some_and(|later| later.is_invited()) {
                keys::ATTENDEE.delete(self.store, (booking.id, attendee.number));
                self.unindex_attendee(booking.id, &attendee);
                has_erased = true;
            }
        }

        if has_erased {
            self.record_details_changed(&booking);
        }
        if last.is_some() {
            self.arm(Timer { due: self.now().plus_ms(DAY_MS), ..timer });
        }
    }

    pub(in crate::apply) fn erase_attendees(&mut self, booking: &Booking) {
        for attendee in query::attendees(self.store, booking) {
            keys::ATTENDEE.delete(self.store, (booking.id, attendee.number));
            self.unindex_attendee(booking.id, &attendee);
        }
    }

    /// Erases those who are invited to one date of a series, and not to the series.
    pub(in crate::apply) fn erase_attendees_of_date_alone(
        &mut self,
        date: &Booking,
        series: SeriesId,
    ) {
        for attendee in query::attendees(self.store, date) {
            if keys::series_details::attendee(self.store, (series, attendee.number)).is_none() {
                keys::ATTENDEE.delete(self.store, (date.id, attendee.number));
                self.unindex_attendee(date.id, &attendee);
            }
        }
    }

    /// Erases a user as an attendee and as a host of visitors, as far as one entry may. Returns
    /// whether more is left.
    pub(in crate::apply) fn erase_from_meetings(&mut self, user: UserId) -> bool {
        if !self.is_enabled(gate::HAS_MEETINGS) {
            return false;
        }

        let has_more_visitors = self.erase_visitors_of(user);
        let bookings = keys::BOOKING_OF_ATTENDEE.newest_of(self.store, user, None, MAX_ERASED + 1);
        for booking in bookings.iter().take(MAX_ERASED) {
            // The number stays taken, so that no email that is still due reaches another attendee.
            let mut attendees = keys::ATTENDEE.all_of(self.store, *booking);
            attendees.retain(|attendee| attendee.user == Some(user));
            for old in attendees {
                let person = Person { email: None, name: None, is_picked: Added(None) };
                let erased = Attendee { person, user: None, state: Attendance::Removed, ..old };
                keys::ATTENDEE.put(self.store, (*booking, erased.number), &erased);
            }

            keys::BOOKING_OF_ATTENDEE.remove(self.store, (user, *booking));

            // A list that was read before must not bring the address back.
            if self.is_enabled(gate::ERASES_ADDRESSES_EVERYWHERE) {
                self.commit_version(self.stored_booking(*booking));
            }
        }

        has_more_visitors || bookings.len() > MAX_ERASED
    }
}
