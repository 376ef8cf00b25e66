//! Stores bookings. No other file does, so a booking's indexes, timers, statistics, charges, events and emails follow every change.

use crate::{
    apply::Applier,
    bookings::booking::Booking,
    gate,
    ids::{BookingId, SpaceId, UserId},
    instant::Instant,
    keys::{self, desk_timetable::Taken, user_timetable::Stay},
    ledger::EventKind,
    mail::Topic,
    memberships::settlement::SettlementCause,
    spaces::calendar::LocalStart,
};

/// The effect of a change on a booking's place.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Transition {
    Stays,
    Moves,
    IsCancelled,
    IsReleased,
    IsRestored,
}

impl Transition {
    fn between(old: &Booking, new: &Booking) -> Self {
        match (old.cancelled_at, new.cancelled_at) {
            (None, Some(_)) => Self::IsCancelled,
            (Some(_), None) => Self::IsRestored,
            _ if old.released_at != new.released_at => Self::IsReleased,
            _ if (old.desk, old.interval) != (new.desk, new.interval) => Self::Moves,
            _ => Self::Stays,
        }
    }
}

impl Applier<'_> {
    /// Stores a new booking. An imported one has no event of its own.
    pub(in crate::apply) fn commit_new(&mut self, booking: &Booking, has_event: bool) {
        keys::BOOKING.save_new(self.store, booking);
        if !booking.is_anonymous() {
            keys::BOOKING_OF_USER.insert_new(self.store, (booking.user, booking.id));
        }
        self.occupy(booking);
        self.update_history(None, Some(booking));
        self.count(booking);
        self.update_statements(booking);
        self.totals().bookings += 1;
        if has_event {
            self.record_booked(booking);
            self.email_user_of_series(booking, Topic::Booked);
        }
    }

    /// Stores the next version of a booking.
    pub(in crate::apply) fn commit(&mut self, new: &mut Booking) {
        self.commit_over(&self.stored_booking(new.id), new);
    }

    /// As [`Self::commit`], for a caller that has the stored version.
    pub(super) fn commit_over(&mut self, old: &Booking, new: &mut Booking) {
        let transition = Transition::between(old, new);
        match transition {
            Transition::Stays => {
                self.update_deadlines(old, new);
                if old.approved_as != new.approved_as {
                    self.release_approved_time(old);
                    self.reserve_approved_time(new);
                }
            }
            Transition::Moves => {
                self.vacate(old);
                self.occupy(new);
            }
            Transition::IsCancelled | Transition::IsReleased => self.vacate(old),
            Transition::IsRestored => self.occupy(new),
        }
        if !old.is_pending() || old.space != new.space {
            self.note_request(new);
        }
        self.update_history(Some(old), Some(new));
        self.recount(old, new);
        self.mark_change_unsettled(old, new);
        if (old.local, old.interval) != (new.local, new.interval) {
            self.update_statements(old);
        }
        self.update_statements(new);
        new.version += 1;
        new.index = self.stamp.index;
        keys::BOOKING.save(self.store, new);
        self.reschedule_guest_erasure(new);
        // Replies are for the approved time until a change of it is approved.
        let time = |it: &Booking| it.approved_as.as_ref().map_or(it.interval, |it| it.interval);
        if time(old) != time(new) && new.is_active() && !old.is_running(self.now()) {
            self.ask_again(new);
        }
        self.announce(transition, old, new);
    }

    /// Gives a booking a new version for a change of its texts. Its index stays, since that leads to the notice of a bulk cancel.
    pub(in crate::apply) fn commit_version(&mut self, mut booking: Booking) {
        booking.version += 1;
        keys::BOOKING.save(self.store, &booking);
        self.record_details_changed(&booking);
    }

    /// Stores a booking with another waiver. Its index stays, since that says when a no-show was released. The caller settles it.
    pub(in crate::apply) fn commit_waiver(&mut self, booking: &mut Booking) {
        self.commit_version(booking.clone());
        booking.version += 1;
        self.update_statements(booking);
    }

    pub(in crate::apply) fn record_details_changed(&mut self, booking: &Booking) {
        if self.is_enabled(gate::REPORTS_EVERY_CHANGE) {
            self.record(booking.space, EventKind::DetailsChanged { booking: booking.id });
        }
    }

    /// Separates a booking from its user.
    pub(in crate::apply) fn commit_anonymous(&mut self, booking: &mut Booking) {
        if booking.is_active() {
            self.remove_from_user(booking);
        }
        self.keep_anonymous(booking);
        self.update_history(Some(booking), None);
        keys::BOOKING_OF_USER.remove(self.store, (booking.user, booking.id));
        booking.user = UserId::NOBODY;
        self.commit_version(booking.clone());
    }

    /// Counts a booking in another time zone. Nothing that clients see of it changes, so it keeps its version.
    pub(in crate::apply) fn commit_local_start(&mut self, old: &Booking, local: LocalStart) {
        let new = Booking { local, ..old.clone() };
        self.recount(old, &new);
        keys::BOOKING.save(self.store, &new);
        self.mark_new_dates(old, &new);
        self.update_statements(old);
        self.update_statements(&new);
    }

    /// As [`Self::commit_local_start`], for the approved place of a waiting change, if that has this start.
    pub(in crate::apply) fn commit_approved_start(
        &mut self,
        id: BookingId,
        start: (SpaceId, Instant),
        local: LocalStart,
    ) {
        let Some(mut booking) = keys::BOOKING.get(self.store, id) else {
            return;
        };
        let old = booking.as_approved().filter(|it| (it.space, it.interval.starts()) == start);
        if let Some((old, approved)) = old.zip(booking.approved_as.as_mut()) {
            approved.local = local;
            keys::BOOKING.save(self.store, &booking);
            self.mark_new_dates(&old, &Booking { local, ..old.clone() });
            self.mark_unsettled(&booking, SettlementCause::Other);
        }
    }

    fn announce(&mut self, transition: Transition, old: &Booking, new: &Booking) {
        let booking = old.id;
        let desk = old.desk;
        let interval = old.interval;
        let cancelled = EventKind::Cancelled { booking, desk, interval };
        let topic = match transition {
            Transition::Stays => return,
            Transition::Moves if old.space == new.space => {
                let moved = EventKind::Moved {
                    booking,
                    from_desk: desk,
                    from: interval,
                    to_desk: new.desk,
                    to: new.interval,
                };
                self.record(new.space, moved);
                Topic::Changed
            }
            Transition::Moves => {
                self.record(old.space, cancelled);
                self.record_booked(new);
                Topic::Changed
            }
            Transition::IsCancelled => {
                self.totals().bookings -= 1;
                self.totals().bookings_cancelled += 1;
                self.record(old.space, cancelled);
                Topic::Cancelled
            }
            Transition::IsReleased => {
                self.record(old.space, EventKind::NoShow { booking, desk, interval });
                Topic::NoShow
            }
            Transition::IsRestored => {
                self.totals().bookings += 1;
                self.totals().bookings_cancelled -= 1;
                self.record_booked(new);
                Topic::Booked
            }
        };
        if topic != Topic::NoShow {
            self.email_user_of_series(new, topic);
        }
        if topic != Topic::NoShow || self.is_enabled(gate::KEEPS_GUESTS_INFORMED) {
            self.notify_invitees(new, topic);
        }
    }

    fn record_booked(&mut self, new: &Booking) {
        let booking = new.id;
        let desk = new.desk;
        let interval = new.interval;
        self.record(new.space, EventKind::Booked { booking, desk, interval });
    }

    fn update_deadlines(&mut self, old: &Booking, new: &Booking) {
        if (old.check_in, old.checked_in_at) != (new.check_in, new.checked_in_at) {
            self.stop_awaiting_check_in(old);
            self.await_check_in(new);
        }
        if old.is_pending() != new.is_pending() || old.approved_as != new.approved_as {
            self.stop_awaiting_decision(old);
            self.await_decision(new);
        }
    }

    fn occupy(&mut self, booking: &Booking) {
        keys::desk_timetable::insert(self.store, booking.space, booking.desk, taken(booking));
        self.add_to_user(booking);
        self.reserve_approved_time(booking);
        self.await_check_in(booking);
        self.schedule_reminder(booking);
        self.await_decision(booking);
    }

    fn vacate(&mut self, booking: &Booking) {
        keys::desk_timetable::remove(self.store, booking.space, booking.desk, taken(booking));
        self.remove_from_user(booking);
        self.release_approved_time(booking);
        self.stop_awaiting_check_in(booking);
        self.cancel_reminder(booking);
        self.stop_awaiting_decision(booking);
        let freed = (booking.space, booking.desk, booking.interval);
        self.promotion.freed.push(freed);
        let given_up = (booking.user, booking.space, booking.interval);
        self.promotion.given_up.insert(given_up);
    }

    /// An anonymous booking is on nobody's timetables. It can still change after the cluster's time was set back.
    fn add_to_user(&mut self, booking: &Booking) {
        if booking.is_anonymous() {
            return;
        }
        if booking.is_guest() {
            keys::guest_of_host::put(self.store, booking);
        } else {
            keys::user_timetable::insert(self.store, booking.user, booking.kind(), stay(booking));
        }
    }

    fn remove_from_user(&mut self, booking: &Booking) {
        if booking.is_anonymous() {
            return;
        }
        if booking.is_guest() {
            keys::guest_of_host::delete(self.store, booking);
        } else {
            keys::user_timetable::remove(self.store, booking.user, booking.kind(), stay(booking));
        }
    }
}

fn taken(booking: &Booking) -> Taken {
    Taken { interval: booking.interval, booking: booking.id }
}

fn stay(booking: &Booking) -> Stay {
    Stay {
        interval: booking.interval,
        booking: booking.id,
        space: booking.space,
        zone: booking.zone,
        is_reserved: false,
    }
}
