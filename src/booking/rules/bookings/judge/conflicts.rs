//! The rules against double booking: the desk is available (rule 6), and so is the user (rule 7).

use super::{Case, MAX_DAYS_TOUCHED, Verdict, require};
use crate::model::{Refusal, Taken};
use crate::rules::memberships::offices;
use crate::store::keys;
use crate::values::{MINUTE_MS, UtcDay};

impl Case<'_> {
    pub(super) fn not_blocked(&self) -> Verdict {
        let space = self.desk.space;
        let interval = self.interval();
        let timetable = keys::block_timetable::get(self.store, space, self.desk.id);
        let conflict = timetable.iter().find(|blocked| {
            blocked.interval.overlaps(interval) && blocked.is_in_force(self.now, self.format)
        });
        let Some(blocked) = conflict else {
            return Verdict::Satisfied;
        };

        // The reason is not on the timetable, so only a refusal reads the block itself.
        let block = keys::BLOCK.get(self.store, (space, blocked.block));
        Verdict::Broken(Refusal::DeskBlocked {
            blocked: blocked.interval,
            reason: block.and_then(|block| block.reason),
        })
    }

    /// Only added time is judged, so a booking from before the assignment keeps the time it has.
    pub(super) fn not_assigned(&self) -> Verdict {
        let user = Some(self.host_or_user());
        let desk = offices::as_seen_by(self.store, &self.desk, user);
        let is_reserved = self.added_time().any(|part| desk.is_reserved_from(self.now, user, part));
        require(!is_reserved || self.only_shrinks(), || Refusal::DeskAssigned)
    }

    /// The rule that prevents double bookings.
    pub(super) fn desk_free(&self) -> Verdict {
        let interval = self.occupied();
        for day in self.days_touched() {
            let timetable =
                keys::desk_timetable::get(self.store, self.desk.space, day, self.desk.id);
            let conflict =
                timetable.overlapping(interval).find(|taken| !self.is_moving(taken.booking));
            if let Some(taken) = conflict {
                return Verdict::Broken(Refusal::SlotTaken { taken: taken.interval });
            }
        }
        Verdict::Satisfied
    }

    /// The desk must stay empty for some minutes between two users. One user's bookings may touch.
    pub(super) fn buffer(&self) -> Verdict {
        let minutes = self.limits.buffer_minutes;
        if minutes == 0 {
            return Verdict::Satisfied;
        }

        // A buffer is at most a day long, so it adds at most one day on each side.
        let interval = self.occupied();
        let with_buffer = interval.widened(u64::from(minutes) * MINUTE_MS);
        for day in with_buffer.days().take(MAX_DAYS_TOUCHED + 2) {
            let timetable =
                keys::desk_timetable::get(self.store, self.desk.space, day, self.desk.id);

            // A booking that overlaps the candidate itself is left to `desk_free`.
            let neighbours = timetable.overlapping(with_buffer).filter(|taken| {
                !taken.interval.overlaps(interval) && !self.is_moving(taken.booking)
            });
            for neighbour in neighbours {
                if !self.is_users_own(&neighbour) && self.comes_closer_to(neighbour.interval) {
                    let taken = neighbour.interval;
                    return Verdict::Broken(Refusal::BufferRequired { taken, minutes });
                }
            }
        }
        Verdict::Satisfied
    }

    /// Whether a booking on the desk's timetable is the user's. That timetable names no users, so
    /// this looks for the booking on the user's own.
    pub(super) fn is_users_own(&self, taken: &Taken) -> bool {
        let day = taken.interval.starts().day();
        let timetable =
            keys::user_timetable::get(self.store, self.candidate.user, self.desk.kind(), day);
        timetable.rows().any(|stay| stay.booking == taken.booking)
    }

    /// A user has a timetable for each kind, so a desk and a room at the same time do not conflict.
    pub(super) fn user_free(&self) -> Verdict {
        let interval = self.occupied();
        for day in self.days_touched() {
            let timetable =
                keys::user_timetable::get(self.store, self.candidate.user, self.desk.kind(), day);
            let conflict =
                timetable.overlapping(interval).find(|stay| !self.is_moving(stay.booking));
            if let Some(stay) = conflict {
                return Verdict::Broken(Refusal::UserAlreadyBooked { booking: stay.booking });
            }
        }
        Verdict::Satisfied
    }

    /// The UTC days that the interval touches. They are capped, because a dry run goes on to these
    /// rules even if the interval is too long for a booking.
    fn days_touched(&self) -> impl Iterator<Item = UtcDay> + use<> {
        self.interval().days().take(MAX_DAYS_TOUCHED)
    }
}
