//! The effects of a block or a bulk cancel beyond the bookings that it cancels.
//!
//! It also affects running bookings and the waitlist.

use crate::apply::Applier;
use crate::model::{
    Approval, Block, Booking, Desk, EventKind, MAX_WAITS_PER_SPACE, Unavailable, WaitNews,
    WantedDesks,
};
use crate::store::keys;
use crate::store::keys::block_timetable::Blocked;
use crate::values::{Added, DeskId, HallId, Interval, Notice, Since, SpaceId};
use std::collections::BTreeMap;

impl Applier<'_> {
    /// The bookings that have these desks now.
    pub(in crate::apply) fn running_at<'d>(
        &self,
        space: SpaceId,
        desks: impl IntoIterator<Item = &'d DeskId>,
    ) -> Vec<Booking> {
        let now = self.now();
        let running = desks.into_iter().filter_map(|desk| {
            let timetable = keys::desk_timetable::get(self.store, space, now.day(), *desk);
            timetable.rows().find(|taken| taken.interval.contains(now))
        });
        running.map(|taken| self.stored_booking(taken.booking)).collect()
    }

    /// Marks a running booking as unavailable if it reaches into a closed time, which tells its
    /// people. It keeps its desk, because somebody may be sitting there.
    pub(in crate::apply) fn close_running(
        &mut self,
        mut booking: Booking,
        closed: Interval,
        notice: Option<&Notice>,
    ) {
        let Ok(rest) = Interval::new(self.now(), booking.interval.ends()) else {
            return;
        };
        if !closed.overlaps(rest) || booking.unavailable.is_some() {
            return;
        }

        if let Some(notice) = notice
            && self.keeps_info(&booking)
        {
            let mut info = keys::booking_info::get(self.store, &booking);
            info.reason = Some(notice.clone());
            booking.info = Added(Some(()));
            keys::booking_info::put(self.store, &booking, &info);
        }

        // An offer from the waitlist is cancelled, with the same notice.
        if booking.hold.is_some() {
            self.cancel_as(booking, Approval::Withdrawn, notice.cloned());
            return;
        }

        let why = if closed.covers(rest) { Unavailable::Closed } else { Unavailable::PartlyClosed };
        booking.is_closed_by_staff = Added(Some(()));
        self.mark_place(booking, Some(why));
    }

    /// Takes [`Self::close_running`] back for the desks of a block that has been removed.
    pub(in crate::apply) fn reopen_running(&mut self, removed: &Block) {
        for mut booking in self.running_at(removed.space, &removed.desks) {
            let blocks = keys::block_timetable::get(self.store, booking.space, booking.desk);
            let is_still_blocked = blocks.iter().any(|blocked| {
                blocked.interval.ends() > self.now() && blocked.interval.overlaps(booking.interval)
            });
            if booking.is_closed_by_staff.take().is_none() || is_still_blocked {
                continue;
            }

            let mut info = keys::booking_info::get(self.store, &booking);
            if info.reason.take().is_some() {
                keys::booking_info::put(self.store, &booking, &info);
            }
            self.mark_place(booking, None);
        }
    }

    /// Emails those who wait for desks of which a new block has closed the last. They stay on the
    /// list, in case it is removed. Returns whether there are any.
    pub(in crate::apply) fn tell_waiting_of(&mut self, block: &Block) -> bool {
        let mut list =
            keys::wait_of_space::after(self.store, block.space, None, MAX_WAITS_PER_SPACE);
        list.retain(|(_, listed)| !listed.held && listed.interval.overlaps(block.interval));
        if list.is_empty() {
            return false;
        }

        let blocks = keys::block_timetable::of_space(self.store, block.space);
        let mut halls: BTreeMap<HallId, Vec<Desk>> = BTreeMap::new();
        list.retain(|(_, listed)| {
            let desks = halls.entry(listed.wanted.hall).or_insert_with(|| {
                let hall = keys::HALL.get(self.store, (block.space, listed.wanted.hall));
                hall.map_or_default(|hall| self.desks(&hall).collect())
            });
            let time =
                Interval::new(listed.interval.starts().max(self.now()), listed.interval.ends());
            time.is_ok_and(|time| closes_last_desk(block, &blocks, desks, &listed.wanted, time))
        });

        for (wait, _) in &list {
            let user = keys::WAIT.get(self.store, *wait).expect("a list names entries").user;
            let news = WaitNews::Blocked { block: block.id };
            let due = EventKind::WaitEmailDue { since: Since, wait: *wait, user, news };
            self.record(block.space, due);
        }
        !list.is_empty()
    }
}

/// Whether all wanted desks are blocked within this time, and some only by the `new` block.
fn closes_last_desk(
    new: &Block,
    blocks: &BTreeMap<DeskId, Vec<Blocked>>,
    desks: &[Desk],
    wanted: &WantedDesks,
    time: Interval,
) -> bool {
    let mut is_news = false;
    for desk in desks.iter().filter(|desk| desk.active && wanted.takes(desk)) {
        let timetable = blocks.get(&desk.id).into_iter().flatten();
        let mut in_the_way = timetable.filter(|blocked| blocked.interval.overlaps(time)).peekable();
        if in_the_way.peek().is_none() {
            return false;
        }
        is_news |= in_the_way.all(|blocked| blocked.block == new.id);
    }
    is_news
}
