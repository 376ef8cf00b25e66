//! The Undo of a move: the booking gets back its place, approval, replies and charges.
//!
//! A reply that was given after the move stays. The place is judged again, so nobody who has taken
//! it meanwhile loses it. Ending a running booking at once counts as a move.

use crate::apply::Applier;
use crate::apply::bookings::batch::refuse_all;
use crate::model::{
    Actor, Attendance, Booking, Conflict, CountedBooking, EventKind, FormerReply, Intent, LastMove,
    MAKER_UNDO_WITHIN_MS, MoveTo, Outcome, PartNews, Placement, Refusal, Response, SavedAction,
    Topic,
};
use crate::query;
use crate::rules::authorization::own_booking;
use crate::rules::bookings::admission::Admission;
use crate::rules::bookings::judge::{Admitted, Rule, check_coherent};
use crate::rules::bookings::origin::Origin;
use crate::rules::bookings::undo;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::{Added, BookingId, SeriesId, gate};

impl Applier<'_> {
    /// Saves what the Undo of a move needs. A booking that has begun is changed back instead.
    pub(in crate::apply) fn save_move(&mut self, old: &Booking, admitted: &Admitted) {
        if !self.is_enabled(gate::UNDOES_MOVES) {
            return;
        }
        let now = self.now();
        if old.hold.is_some() || old.interval.starts().min(admitted.occupied.starts()) <= now {
            return self.forget_move(old.id);
        }

        let attendees = query::attendees(self.store, old);
        let has_new_desk = old.desk != admitted.desk.id;
        let answers = || keys::booking_info::get(self.store, old).answers.into_inner();
        let last = LastMove {
            index: self.stamp.index,
            at: now,
            actor: self.actor,
            before: old.clone(),
            to: (admitted.desk.id, admitted.occupied),
            replies: attendees.iter().filter_map(FormerReply::of).collect(),
            answers: if has_new_desk { answers() } else { None },
            is_undone: false,
        };
        self.save_last_move(&last, &admitted.place(old));
    }

    /// Saves what the Undo of an early end needs. A display offers none.
    pub(in crate::apply) fn save_end(&mut self, old: &Booking, ended: &Booking) {
        if !self.is_enabled(gate::UNDOES_ENDS) || self.actor == Actor::System {
            return;
        }

        let last = LastMove {
            index: self.stamp.index,
            at: self.now(),
            actor: self.actor,
            before: old.clone(),
            to: (ended.desk, ended.interval),
            replies: Vec::new(),
            answers: None,
            is_undone: false,
        };
        self.save_last_move(&last, ended);
    }

    /// Stores a move with the charges before it, until its Undo is over.
    fn save_last_move(&mut self, last: &LastMove, new: &Booking) {
        let old = &last.before;
        keys::LAST_MOVE.put(self.store, old.id, last);

        let action = SavedAction::moved(self.stamp.index);
        let months = |booking| Vec::from_iter(CountedBooking::from(booking).months());
        self.save_for_undo(old, action);
        if months(new) != months(old) {
            self.save_for_undo(new, action);
        }

        let due = self.now().plus_ms(MAKER_UNDO_WITHIN_MS + 1);
        self.arm(Timer { due, kind: TimerKind::MoveExpires, id: old.id.number() });
    }

    /// Ends the Undo of a booking's last move.
    pub(in crate::apply) fn forget_move(&mut self, id: BookingId) {
        if self.is_enabled(gate::UNDOES_MOVES)
            && let Some(last) = keys::LAST_MOVE.get(self.store, id)
        {
            keys::LAST_MOVE.delete(self.store, id);
            if let Some(series) = last.before.series
                && keys::LAST_SERIES_MOVE
                    .get(self.store, series)
                    .is_some_and(|moved| moved.index == last.index)
            {
                keys::LAST_SERIES_MOVE.delete(self.store, series);
                keys::FORMER_INTENT.delete(self.store, series);
            }
        }
    }

    pub(in crate::apply) fn expire_move(&mut self, id: BookingId) {
        // A later move has a timer of its own.
        if keys::LAST_MOVE.get(self.store, id).is_some_and(|last| last.deadline() < self.now()) {
            self.forget_move(id);
        }
    }

    /// Undoes a booking's last move, with those of the dates that moved with it. Doing it again
    /// changes nothing. It writes even if it refuses, so it must run atomically.
    pub(in crate::apply) fn undo_move(
        &mut self,
        id: BookingId,
        places: &[(BookingId, MoveTo)],
    ) -> Result<Outcome, Refusal> {
        let booking = own_booking(self.store, self.actor, id)?;
        let moves = undo::moves_by(self.view(), self.actor, &booking)?;
        let Some(index) = moves.first().map(|last| last.index) else {
            return Ok(Outcome::Booking(booking));
        };
        if !moves.iter().map(|last| last.before.id).eq(places.iter().map(|(id, _)| *id)) {
            return Err(self.stale_schedule(booking.space));
        }

        let mut conflicts = Vec::new();
        for ((last, (_, to)), part) in moves.into_iter().zip(places).zip(0u16..) {
            match self.move_back(last, to) {
                Ok(()) => {}
                Err(refusal) if refusal.is_transient() || places.len() == 1 => return Err(refusal),
                Err(refusal) => conflicts.push(Conflict { part, refusal }),
            }
        }
        if !conflicts.is_empty() {
            return Err(refuse_all(conflicts, self.stamp.format));
        }

        if let Some(series) = booking.series {
            self.restore_intent(series, index)?;
        }
        Ok(Outcome::Booking(self.stored_booking(id)))
    }

    fn move_back(&mut self, mut last: LastMove, to: &MoveTo) -> Result<(), Refusal> {
        check_coherent(&to.placement)?;
        let before = &last.before;
        let moved = self.stored_booking(before.id);
        if to.placement.interval != before.charged() {
            return Err(Refusal::BadCommand);
        }

        let mut back = if last.is_end() {
            self.resumed(&last.before, &moved, &to.placement)?
        } else {
            self.moved_back(&mut last, &moved, to)?
        };
        self.restore_price(&last.before, &mut back);
        self.check_fits_user(&back)?;
        self.commit_keeping_replies(&moved, &mut back);
        for placed in [&moved, &back] {
            self.restore_saved_charges(placed, &[SavedAction::moved(last.index)]);
        }
        self.settle_marked();

        last.is_undone = true;
        keys::LAST_MOVE.put(self.store, back.id, &last);
        Ok(())
    }

    /// The next version of an ended booking, which runs on as before if its time is still free.
    fn resumed(
        &self,
        before: &Booking,
        ended: &Booking,
        placement: &Placement,
    ) -> Result<Booking, Refusal> {
        let admission = Admission::of_move(
            self.view(),
            self.actor,
            ended.clone(),
            before.desk,
            placement.interval,
        )?;
        let admission = admission.with_origin(Origin::Undo).returning_to(before);

        // It keeps its start, however long ago that was.
        let rules = Origin::Undo.policy().rules.iter().copied();
        let rules: Vec<Rule> = rules.filter(|rule| *rule != Rule::NotStarted).collect();
        admission.check_people(before.desk, placement)?;
        admission.case(before.desk, placement)?.admit_by(&rules)?;

        let mut resumed = Booking {
            slots: before.slots,
            check_in: before.check_in,
            charged_until: before.charged_until,
            ..ended.clone()
        };
        resumed.set_time(before.interval, before.charged());
        Ok(resumed)
    }

    /// The next version of a moved booking, at its former place. Its replies and answers are stored.
    fn moved_back(
        &mut self,
        last: &mut LastMove,
        moved: &Booking,
        to: &MoveTo,
    ) -> Result<Booking, Refusal> {
        let before = &last.before;

        // The replies come first, since the former room holds only those who came then.
        self.restore_replies(moved, &last.replies);
        let interval = to.placement.interval;
        let admission =
            Admission::of_move(self.view(), self.actor, moved.clone(), before.desk, interval)?;
        let admission = admission.with_origin(Origin::Undo).returning_to(before);
        let admitted = admission.admit(before.desk, &to.placement)?;

        let keeps_kind = moved.kind() == before.kind();
        let back = Booking {
            space: before.space,
            hall: before.hall,
            desk: before.desk,
            check_in: before.check_in,
            checked_in_at: before.checked_in_at,
            accepted: before.accepted,
            approval: before.approval,
            approved_as: before.approved_as.clone(),
            overrides: before.overrides,
            waived_minutes: if keeps_kind { moved.waived_minutes } else { before.waived_minutes },
            ..admitted.place(moved)
        };
        if moved.desk != back.desk && self.keeps_info(moved) && moved.info.is_some() {
            let mut info = keys::booking_info::get(self.store, moved);
            info.answers = Added(last.answers.take());
            info.approved_answers.take_if(|approved| Some(&*approved) == info.answers.as_ref());
            keys::booking_info::put(self.store, moved, &info);
        }

        if moved.is_pending() && !back.is_pending() {
            self.record(moved.space, EventKind::Approved { booking: moved.id });
        }
        Ok(back)
    }

    /// Gives the attendees who have not replied since the move their former replies.
    fn restore_replies(&mut self, booking: &Booking, replies: &[FormerReply]) {
        for reply in replies {
            let attendee = keys::ATTENDEE.get(self.store, (booking.id, reply.number));
            let Some(mut attendee) = attendee.filter(|one| one.state != Attendance::Removed) else {
                continue;
            };

            attendee.arrived_at = attendee.arrived_at.or(reply.arrived_at);
            if attendee.response().is_none() {
                // The move has invited them again.
                if reply.response == Some(Response::Declined) {
                    self.email_attendee(booking, &mut attendee, Topic::Cancelled);
                }
                attendee.set_response(reply.response);
            }
            self.save_attendee(booking, &attendee);
        }
    }

    /// Gives a series its former templates, if the log entry at `index` has changed them. A part
    /// that this entry began stays, since calendars have its event.
    fn restore_intent(&mut self, id: SeriesId, index: u64) -> Result<(), Refusal> {
        let moved = keys::LAST_SERIES_MOVE.get(self.store, id).filter(|moved| moved.index == index);
        let Some((moved, former)) = moved.zip(keys::FORMER_INTENT.get(self.store, id)) else {
            return Ok(());
        };
        let mut series = self.stored_series(id);
        let changed = self.intent_of(&series);

        let mut intent = Intent {
            until: former.until,
            booked_until: former.booked_until,
            gaps: former.gaps.clone(),
            is_rolling: former.is_rolling,
            allows_overage: former.allows_overage,
            ..changed.clone()
        };
        for part in &mut intent.parts {
            let before = former.part(part.number).unwrap_or(former.part_on(part.from));
            part.template = before.template;
            part.former = before.former;
        }
        for date in &mut intent.dates {
            date.date = former.date_of(date.booking).map_or(date.date, |before| before.date);
        }

        // Those who had declined lose the event again, so they are told before their replies return.
        for part in intent.parts.iter().filter(|part| !changed.parts.contains(part)) {
            self.tell_part(&series, &changed, part.number, PartNews::Updated);
            self.check_dates_of_part(id, &intent, part.number);
        }
        self.set_series_replies(id, |attendee| {
            let before = moved.replies.iter().find(|reply| reply.number == attendee.number);
            attendee.response().or(before.and_then(|reply| reply.response))
        });

        keys::LAST_SERIES_MOVE.delete(self.store, id);
        keys::FORMER_INTENT.delete(self.store, id);
        self.save_changed_intent(&mut series, intent)
    }
}
