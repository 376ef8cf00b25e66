//! Stores bookings.
//!
//! No other file does, so a booking's indexes, timers, statistics, charges, events and emails
//! follow every change.

use crate::apply::Applier;
use crate::model::{Actor, Booking, BookingInfo, EventKind, Taken, Topic};
use crate::rules::memberships::settlement::SettlementCause;
use crate::store::keys;
use crate::store::keys::user_timetable::Stay;
use crate::values::ids::index_of;
use crate::values::{Added, BookingId, Instant, LocalStart, Since, SpaceId, UserId, gate};

/// The effect of a change on the desk and time that a booking takes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Transition {
    /// Only other fields change, such as its check-in or its approval.
    Stays,
    /// It gets another desk or time.
    Moves,
    IsCancelled,
    /// It loses its desk as a no-show.
    IsReleased,
    /// Its cancellation is undone.
    IsRestored,
    /// It was a no-show, and gets its desk back.
    IsTakenBack,
}

impl Transition {
    fn between(old: &Booking, new: &Booking) -> Self {
        match (old.cancelled_at, new.cancelled_at) {
            (None, Some(_)) => Self::IsCancelled,
            (Some(_), None) => Self::IsRestored,
            _ if old.released_at.is_some() && new.released_at.is_none() => Self::IsTakenBack,
            _ if old.released_at != new.released_at => Self::IsReleased,
            _ if (old.desk, old.interval) != (new.desk, new.interval) => Self::Moves,
            _ => Self::Stays,
        }
    }
}

impl Applier<'_> {
    /// Saves a booking's record over `old`, and notes the months whose charges that changes. No
    /// other code saves one.
    ///
    /// Only the caller knows the `cause`, which says whether added time may spend passes.
    fn write_booking(&mut self, old: Option<&Booking>, new: &mut Booking, cause: SettlementCause) {
        // A booking from an earlier format comes under the present rules of prices with a new desk.
        if old.is_some_and(|old| old.desk != new.desk) && self.is_enabled(gate::HAS_ONE_PRICE) {
            new.has_one_price = Added(Some(()));
        }
        self.judge_entry(old, new);

        match old {
            Some(_) => keys::BOOKING.save(self.store, new),
            None => keys::BOOKING.save_new(self.store, new),
        }
        self.mark_unsettled(old, new, cause);
        if let Some(old) = old {
            self.note_lapse_of_extras(old, new);
        }
    }

    /// The cause of a booking or a change that the rules have allowed in this entry.
    fn booked_now(&self) -> SettlementCause {
        SettlementCause::Booked(self.stamp.index)
    }

    /// Stores a new booking. An imported one has no event of its own, and spends no pass.
    pub(in crate::apply) fn commit_new(&mut self, booking: &mut Booking, has_event: bool) {
        let cause = if has_event { self.booked_now() } else { SettlementCause::Other };
        self.write_booking(None, booking, cause);
        if !booking.is_anonymous() {
            keys::BOOKING_OF_USER.insert_new(self.store, (booking.user, booking.id));
        }

        // Only the time that a latecomer has missed is new, and has no desk.
        if booking.is_active() {
            self.occupy(booking);
        }
        self.update_history(None, Some(booking));

        self.count(booking);
        self.update_statements(booking);
        self.totals().bookings += 1;

        if has_event {
            self.record_booked(booking);
            self.email_user_of_series(booking, Topic::Booked);
        }
    }

    /// Stores the next version of a booking, and raises the version in `new` too.
    pub(in crate::apply) fn commit(&mut self, new: &mut Booking) {
        self.commit_over(&self.stored_booking(new.id), new);
    }

    /// As [`Self::commit`], for a caller that has the stored version.
    pub(super) fn commit_over(&mut self, old: &Booking, new: &mut Booking) {
        // A return to the approved place adds no time that could spend a newer pass.
        let returns = old
            .approved_as
            .as_ref()
            .is_some_and(|approved| (approved.desk, approved.interval) == (new.desk, new.interval));
        let cause =
            if new.is_active() && !returns { self.booked_now() } else { SettlementCause::Other };
        let transition = self.store_version(old, new, cause);

        // Attendees' replies are for the approved time until a change of it is approved.
        let approved_time = |booking: &Booking| {
            booking.approved_as.as_ref().map_or(booking.interval, |approved| approved.interval)
        };
        let has_new_time = approved_time(old) != approved_time(new);
        let has_begun = old.is_running(self.now()) || transition == Transition::IsTakenBack;
        if has_new_time && new.is_active() && !has_begun {
            self.ask_again(new);
        }

        self.announce(transition, old, new);
    }

    /// As [`Self::commit_over`], for a booking that returns to the time that was replied to.
    pub(in crate::apply) fn commit_keeping_replies(&mut self, old: &Booking, new: &mut Booking) {
        let transition = self.store_version(old, new, SettlementCause::Other);
        self.announce(transition, old, new);
    }

    /// Stores the next version of a booking, with everything that is derived from it.
    fn store_version(
        &mut self,
        old: &Booking,
        new: &mut Booking,
        cause: SettlementCause,
    ) -> Transition {
        let transition = Transition::between(old, new);

        // Bring the timetables and the timers into line.
        match transition {
            Transition::Stays => {
                self.update_deadlines(old, new);

                // While a change waits for approval, the time that was approved stays reserved.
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
            Transition::IsRestored | Transition::IsTakenBack => self.occupy(new),
        }

        // A request is announced when it becomes pending, and again to the staff of another space.
        if !old.is_pending() || old.space != new.space {
            self.note_if_pending(new);
        }

        // Update what is derived from bookings: history, statistics, charges and statements.
        self.update_history(Some(old), Some(new));
        self.recount(old, new);
        self.mark_change_before_format_13(old, new);
        if (old.local, old.interval) != (new.local, new.interval) {
            self.update_statements(old);
        }
        self.update_statements(new);
        self.move_extras(old, new);

        // Store the record itself.
        new.version += 1;
        new.index = self.stamp.index;
        self.write_booking(Some(old), new, cause);
        self.reschedule_guest_erasure(new);
        transition
    }

    /// Gives a booking a new version for a change of its texts. Its index stays, since that leads
    /// to the notice of a bulk cancel.
    pub(in crate::apply) fn commit_version(&mut self, mut booking: Booking) {
        let old = self.stored_booking(booking.id);
        booking.version += 1;
        self.write_booking(Some(&old), &mut booking, SettlementCause::Other);
        self.record_details_changed(&booking);
    }

    /// Stores a booking with another waiver. Its index stays, since that says when a no-show was
    /// released.
    pub(in crate::apply) fn commit_waiver(&mut self, booking: &mut Booking) {
        // `commit_version` raises the version of its own copy only.
        self.commit_version(booking.clone());
        booking.version += 1;
        self.update_statements(booking);
    }

    /// Records an event for a change of a booking's details, in the formats that report those.
    pub(in crate::apply) fn record_details_changed(&mut self, booking: &Booking) {
        if self.is_enabled(gate::REPORTS_EVERY_CHANGE) {
            self.record(booking.space, EventKind::DetailsChanged { booking: booking.id });
        }
    }

    /// Separates a booking from its user, once the retention period is over.
    pub(in crate::apply) fn commit_anonymous(&mut self, booking: &mut Booking) {
        if booking.is_active() {
            self.remove_from_user(booking);
        }
        self.detach_extras(booking);
        self.keep_anonymous(booking);
        self.forget_rows_of(booking);
        self.update_history(Some(booking), None);
        keys::BOOKING_OF_USER.remove(self.store, (booking.user, booking.id));

        booking.user = UserId::NOBODY;
        self.commit_version(booking.clone());
    }

    /// Stores whether a booking is at its user's own desk. Only its charge depends on that, so it
    /// keeps its version.
    pub(in crate::apply) fn commit_own_desk(&mut self, old: &Booking, is_own: bool) {
        let mut new = Booking { is_at_own_desk: Added(is_own.then_some(())), ..old.clone() };
        self.write_booking(Some(old), &mut new, booked_at_first(old));
        self.update_statements(&new);
    }

    /// Stores anew whether a booking [is shut out](Booking::is_shut_out). It keeps its version too.
    pub(in crate::apply) fn commit_entry(&mut self, old: &Booking) {
        self.write_booking(Some(old), &mut old.clone(), SettlementCause::Reopened);
        self.update_statements(old);
    }

    /// Takes a booking off its timetables, so that it can be judged as a new one.
    /// [`Self::commit_amendment`], [`Self::commit_withdrawal`] or [`Self::commit_handover`] must
    /// follow.
    pub(in crate::apply) fn lift(&mut self, booking: &Booking) {
        self.vacate(booking);
        self.mark_given_back(booking);
    }

    /// Stores a lifted booking at its amended place, or for another user.
    pub(in crate::apply) fn commit_amendment(&mut self, old: &Booking, new: &mut Booking) {
        keys::desk_timetable::insert(self.store, new.space, new.desk, taken(new));
        self.add_to_user(new);
        if old.user != new.user {
            keys::BOOKING_OF_USER.remove(self.store, (old.user, old.id));
            keys::BOOKING_OF_USER.insert(self.store, (new.user, new.id));
        }
        self.update_derived(old, new);

        new.version += 1;
        new.index = self.stamp.index;
        self.write_booking(Some(old), new, booked_at_first(old));
        self.reschedule_guest_erasure(new);

        match Transition::between(old, new) {
            Transition::Moves => self.record_move(old, new),
            _ => self.record_details_changed(new),
        }
        self.record_handover(old, new);
    }

    /// Stores an upcoming booking for another user. It must be lifted or cancelled.
    pub(in crate::apply) fn commit_handover(&mut self, old: &Booking, new: &mut Booking) {
        // A waiver and the reasons of staff were meant for the former user. The texts are stored by
        // user, but the long ones by booking alone, so the old ones must go first.
        new.waived_minutes = Added(None);
        let info = keys::booking_info::get(self.store, old);
        keys::booking_info::put(self.store, old, &BookingInfo::default());
        let kept = BookingInfo { reason: None, waiver_reason: None, ..info };
        keys::booking_info::put(self.store, new, &kept);

        if new.is_active() {
            self.occupy(new);
            self.mark_before_format_13(old, SettlementCause::Other);
            self.mark_before_format_13(new, self.booked_now());
        }
        keys::BOOKING_OF_USER.remove(self.store, (old.user, old.id));
        keys::BOOKING_OF_USER.insert(self.store, (new.user, new.id));
        self.update_derived(old, new);

        new.version += 1;
        new.index = self.stamp.index;
        self.write_booking(Some(old), new, self.booked_now());
        self.forget_move(new.id);
        self.record_details_changed(new);
        self.record_handover(old, new);
    }

    fn record_handover(&mut self, old: &Booking, new: &Booking) {
        if old.user != new.user && self.is_enabled(gate::REPORTS_SALES) {
            self.record(new.space, EventKind::HandedOver { since: Since, booking: new.id });
        }
    }

    /// Cancels a lifted booking that never took place for its user.
    pub(in crate::apply) fn commit_withdrawal(&mut self, old: &Booking) {
        keys::desk_timetable::insert(self.store, old.space, old.desk, taken(old));
        self.add_to_user(old);

        let mut new =
            Booking { cancelled_at: Some(self.now()), is_void: Added(Some(())), ..old.clone() };
        self.store_version(old, &mut new, SettlementCause::Other);
        self.record_cancellation(old);
    }

    /// Counts a booking in another time zone. Nothing that clients see of it changes, so it keeps
    /// its version.
    pub(in crate::apply) fn commit_local_start(&mut self, old: &Booking, local: LocalStart) {
        let mut new = Booking { local, ..old.clone() };
        self.recount(old, &new);
        self.write_booking(Some(old), &mut new, self.cause_of_new_dates(old));
        self.mark_new_dates_before_format_13(old, &new);
        self.update_statements(old);
        self.update_statements(&new);
    }

    /// Stores a booking that has other instants or another local start for a new rule of its time
    /// zone. Its index stays, as nobody has changed it.
    pub(in crate::apply) fn commit_shift(&mut self, old: &Booking, new: &mut Booking) {
        if old.is_active() {
            self.vacate(old);
            self.occupy(new);
        }
        self.update_derived(old, new);

        new.version += 1;
        self.write_booking(Some(old), new, self.cause_of_new_dates(old));
        self.reschedule_guest_erasure(new);
        self.forget_move(new.id);
        if old.is_active() && old.interval != new.interval {
            self.record_move(old, new);
        }
    }

    /// Updates the history, the statistics and the statements for a booking's next version.
    fn update_derived(&mut self, old: &Booking, new: &Booking) {
        self.update_history(Some(old), Some(new));
        self.recount(old, new);
        self.update_statements(old);
        self.update_statements(new);
        self.move_extras(old, new);
    }

    /// As [`Self::commit_local_start`], for the approved place of a waiting change, if that has
    /// this start.
    pub(in crate::apply) fn commit_approved_start(
        &mut self,
        id: BookingId,
        start: (SpaceId, Instant),
        local: LocalStart,
    ) {
        let Some(stored) = keys::BOOKING.get(self.store, id) else {
            return;
        };
        let Some(old) = stored.as_approved() else {
            return;
        };
        let mut booking = stored.clone();

        if (old.space, old.interval.starts()) == start
            && let Some(approved) = booking.approved_as.as_mut()
        {
            approved.local = local;
            self.write_booking(Some(&stored), &mut booking, self.cause_of_new_dates(&old));
            self.mark_new_dates_before_format_13(&old, &Booking { local, ..old.clone() });
            self.mark_before_format_13(&booking, SettlementCause::Other);
        }
    }

    /// Records the events and emails of a transition, and keeps the totals of bookings.
    fn announce(&mut self, transition: Transition, old: &Booking, new: &Booking) {
        let topic = match transition {
            Transition::Stays => return,
            Transition::Moves => {
                self.record_move(old, new);
                if self.ends_date_early(old, new) {
                    return;
                }
                Topic::Changed
            }
            Transition::IsCancelled => {
                self.record_cancellation(old);
                Topic::Cancelled
            }
            Transition::IsReleased => {
                let released =
                    EventKind::NoShow { booking: old.id, desk: old.desk, interval: old.interval };
                self.record(old.space, released);
                Topic::NoShow
            }
            Transition::IsRestored => {
                self.totals().bookings += 1;
                self.totals().bookings_cancelled -= 1;
                self.record_booked(new);
                Topic::Booked
            }
            Transition::IsTakenBack => {
                self.record_booked(new);
                Topic::Booked
            }
        };

        // The email to the user of a single booking follows from its event. Series, guests and
        // attendees need records of their own.
        if topic == Topic::NoShow {
            self.note_date_of_series(new);
        } else {
            self.email_user_of_series(new, topic);
        }
        if topic != Topic::NoShow || self.is_enabled(gate::KEEPS_GUESTS_INFORMED) {
            self.notify_invitees(new, topic);
        }
    }

    /// Whether the people of a series' running date end it early, or undo that. They know it, and it
    /// is not worth taking the date out of its recurring event.
    fn ends_date_early(&self, old: &Booking, new: &Booking) -> bool {
        let now = self.now();
        let ends = old.is_running(now) && old.interval.covers(new.interval);
        let resumes =
            self.is_enabled(gate::UNDOES_ENDS) && old.interval.ends() <= now && new.is_running(now);

        old.recurring_event().is_some()
            && self.is_enabled(gate::KEEPS_DATES_IN_THEIR_EVENT)
            && [Actor::Member(old.user), Actor::System].contains(&self.actor)
            && old.desk == new.desk
            && (ends || resumes)
            && (!self.is_enabled(gate::EMAILS_EARLY_END_OF_OWN_EVENT)
                || self.is_in_recurring_event(old))
    }

    fn record_move(&mut self, old: &Booking, new: &Booking) {
        // An event belongs to one space, so each of two spaces gets its own.
        if old.space != new.space {
            self.record(old.space, cancelled(old));
            return self.record_booked(new);
        }

        let moved = EventKind::Moved {
            booking: old.id,
            from_desk: old.desk,
            from: old.interval,
            to_desk: new.desk,
            to: new.interval,
        };
        self.record(new.space, moved);
    }

    fn record_cancellation(&mut self, old: &Booking) {
        self.totals().bookings -= 1;
        self.totals().bookings_cancelled += 1;
        self.record(old.space, cancelled(old));
    }

    fn record_booked(&mut self, new: &Booking) {
        let booking = new.id;
        let desk = new.desk;
        let interval = new.interval;
        self.record(new.space, EventKind::Booked { booking, desk, interval });
    }

    /// Resets the timers for check-in and for approval, if what they depend on has changed.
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

    /// Puts a booking on the timetables of its desk and its user, and sets its timers.
    fn occupy(&mut self, booking: &Booking) {
        keys::desk_timetable::insert(self.store, booking.space, booking.desk, taken(booking));
        self.add_to_user(booking);
        self.reserve_approved_time(booking);

        self.await_check_in(booking);
        self.schedule_reminder(booking);
        self.await_decision(booking);
    }

    /// Undoes [`Self::occupy`], and notes the freed time for the waitlist.
    fn vacate(&mut self, booking: &Booking) {
        keys::desk_timetable::remove(self.store, booking.space, booking.desk, taken(booking));
        self.remove_from_user(booking);
        self.release_approved_time(booking);

        self.stop_awaiting_check_in(booking);
        self.cancel_reminder(booking);
        self.stop_awaiting_decision(booking);

        // Others may be waiting for the desk, and the user for a desk that this booking kept them
        // from.
        let freed = (booking.space, booking.desk, booking.interval);
        self.promotion.freed.push(freed);
        let given_up = (booking.user, booking.space, booking.interval);
        self.promotion.given_up.insert(given_up);
    }

    /// Puts a booking on its user's timetables, or on the list of its host's guests.
    ///
    /// An anonymous booking is on neither. It can still change after the cluster's time was set
    /// back.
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

/// The cause of a change that its user has not asked for. A pass that was given after the booking
/// does not pay for it.
fn booked_at_first(booking: &Booking) -> SettlementCause {
    SettlementCause::Booked(index_of(booking.id.number()))
}

fn cancelled(booking: &Booking) -> EventKind {
    EventKind::Cancelled { booking: booking.id, desk: booking.desk, interval: booking.interval }
}

/// A booking's line on its desk's timetable.
fn taken(booking: &Booking) -> Taken {
    Taken { interval: booking.interval, booking: booking.id }
}

/// A booking's line on its user's timetable.
fn stay(booking: &Booking) -> Stay {
    Stay {
        interval: booking.interval,
        booking: booking.id,
        space: booking.space,
        zone: booking.zone,
        is_reserved: false,
    }
}
