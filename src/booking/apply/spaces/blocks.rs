//! Creating and deleting blocks, which make desks unbookable for an interval.
//!
//! No booking overlaps a block. A booking that overlaps a block is refused
//! ([`crate::rules::bookings::judge`]). A block that overlaps bookings is refused with a list of
//! them, unless the command asks to cancel them. Cancelling is not the default, so that a mistaken
//! block evicts nobody. A booking that has started is never cancelled, because the desk is in use:
//! the block must begin when the booking ends. The past part of a block is dropped, so the past
//! never changes.

use crate::apply::Applier;
use crate::model::{
    Block, BlockDraft, Booking, ClosedArea, Desk, EventKind, InTheWay, Invalid, Limited,
    MAX_BLOCKS_PER_DESK, MAX_DESKS_PER_BLOCK, MAX_IN_THE_WAY, MAX_RESTORED_BY_UNDO, MoveTo,
    Outcome, RecordKind, Refusal,
};
use crate::rules::bookings::origin::Origin;
use crate::store::keys;
use crate::store::keys::block_timetable::Blocked;
use crate::values::{Added, BlockId, BookingId, DAY_MS, DeskId, Interval, Notice, SpaceId, gate};
use std::collections::BTreeSet;

/// How long a block is kept after its end, in milliseconds. It stays longer where no new ones come.
const BLOCK_RETENTION_MS: u64 = 90 * DAY_MS;
/// How many old blocks of a space are removed for each new one: two, so that sweeping catches up.
const SWEPT_BLOCKS: usize = 2;
/// The most times that one command adds a desk to a closing. Each is an event of the ledger.
const MAX_JOINS: usize = 19_000;

/// The effects of a new block. See
/// [`Command::CreateBlock`](crate::model::Command::CreateBlock).
pub(in crate::apply) struct BlockOptions {
    pub(in crate::apply) cancel_bookings: bool,
    pub(in crate::apply) notice: Option<Notice>,
    pub(in crate::apply) spares_started: bool,
    pub(in crate::apply) closes: Option<ClosedArea>,
}

impl Applier<'_> {
    pub(in crate::apply) fn create_block(
        &mut self,
        space: SpaceId,
        draft: BlockDraft,
        options: BlockOptions,
    ) -> Result<Outcome, Refusal> {
        let BlockOptions { cancel_bookings, notice, spares_started, closes } = options;
        self.require_staff_of(space)?;
        keys::SPACE.get(self.store, space).ok_or(Refusal::NotFound(RecordKind::Space))?;
        draft.validate().map_err(Refusal::Invalid)?;
        self.check_blockable(space, &draft)?;
        let starts = draft.interval.starts().max(self.now());
        let interval =
            Interval::new(starts, draft.interval.ends()).map_err(|_| Refusal::InThePast)?;

        let in_the_way = self.in_the_way(space, &draft, interval, spares_started);
        let may_cancel = |found: &InTheWay| cancel_bookings && found.interval.starts() > self.now();
        if in_the_way.len() > MAX_IN_THE_WAY || !in_the_way.iter().all(may_cancel) {
            let more = in_the_way.len() > MAX_IN_THE_WAY;
            let bookings = in_the_way.into_iter().take(MAX_IN_THE_WAY).collect();
            return Err(Refusal::BookingsInTheWay { bookings, more });
        }

        let is_blocked = |booking: &Booking| {
            draft.desks.contains(&booking.desk) && booking.interval.overlaps(interval)
        };
        let mut ids = Vec::from_iter(in_the_way.iter().map(|found| found.booking));
        ids.retain(|id| self.clear_away(*id, is_blocked));
        let bookings_cancelled = u32::try_from(ids.len()).expect("a bounded number");

        // Without a notice of its own, users who lose a booking are told the block's reason.
        let notice = notice.or_else(|| draft.reason.as_ref()?.as_str().parse().ok());
        let reaches_everybody = self.is_enabled(gate::CLOSING_REACHES_EVERYBODY);
        if reaches_everybody {
            for booking in self.running_at(space, &draft.desks) {
                self.close_running(booking, interval, notice.as_ref());
            }
        }

        let block = self.store_block(space, draft, interval, closes);
        let tells_waiting = reaches_everybody && self.tell_waiting_of(&block);
        if let Some(notice) = notice
            && (!ids.is_empty() || tells_waiting)
            && self.is_enabled(gate::EXPLAINS_BLOCKS)
        {
            keys::notice::put(self.store, self.stamp.index, &notice, ids);
        }
        Ok(Outcome::Blocked { block, bookings_cancelled })
    }

    /// Checks that the desks belong to the space, and that none has reached its limit of blocks.
    fn check_blockable(&self, space: SpaceId, draft: &BlockDraft) -> Result<(), Refusal> {
        let max = MAX_BLOCKS_PER_DESK.at(self.stamp.format);
        for desk in &draft.desks {
            let found = keys::DESK.get(self.store, *desk).filter(|desk| desk.space == space);
            found.ok_or(Refusal::NotFound(RecordKind::Desk))?;

            let timetable = keys::block_timetable::get(self.store, space, *desk).into_iter();
            let not_ended = timetable.filter(|blocked| blocked.interval.ends() > self.now());
            if not_ended.count() >= max {
                return Err(self.full(Limited::Blocks, max));
            }
        }
        Ok(())
    }

    /// The bookings that a block would overlap, in order of start: at most one more than can be
    /// named.
    fn in_the_way(
        &self,
        space: SpaceId,
        draft: &BlockDraft,
        interval: Interval,
        spares_started: bool,
    ) -> Vec<InTheWay> {
        let mut found: Vec<InTheWay> = Vec::new();
        for day in interval.days() {
            for desk in &draft.desks {
                let timetable = keys::desk_timetable::get(self.store, space, day, *desk);
                let overlapping = timetable
                    .overlapping(interval)
                    .filter(|taken| !spares_started || taken.interval.starts() > self.now());
                found.extend(overlapping.map(|taken| InTheWay {
                    interval: taken.interval,
                    desk: *desk,
                    booking: taken.booking,
                }));
            }

            // A booking across midnight is on two timetables.
            found.sort_unstable();
            found.dedup();
            if found.len() > MAX_IN_THE_WAY {
                break;
            }
        }

        found.truncate(MAX_IN_THE_WAY + 1);
        found
    }

    pub(in crate::apply) fn store_block(
        &mut self,
        space: SpaceId,
        draft: BlockDraft,
        interval: Interval,
        closes: Option<ClosedArea>,
    ) -> Block {
        self.sweep_blocks(space);

        let block = Block {
            id: BlockId::assigned(self.stamp.index, self.ordinal()),
            space,
            desks: draft.desks.into_iter().collect(),
            interval,
            reason: draft.reason,
            created_at: self.now(),
            closes: Added(closes),
        };

        let blocked = Blocked { interval, block: block.id };
        for desk in &block.desks {
            keys::block_timetable::insert(self.store, space, *desk, blocked, self.stamp.now);
        }
        keys::BLOCK.save(self.store, &block);
        keys::block_by_end::put(self.store, &block);
        if closes.is_some() {
            keys::CLOSING.put(self.store, (space, block.id), &interval.ends());
        }

        self.record(
            space,
            EventKind::Blocked { block: block.id, desks: block.desks.clone(), interval },
        );
        block
    }

    pub(in crate::apply) fn delete_block(
        &mut self,
        space: SpaceId,
        id: BlockId,
    ) -> Result<Outcome, Refusal> {
        self.require_staff_of(space)?;
        keys::SPACE.get(self.store, space).ok_or(Refusal::NotFound(RecordKind::Space))?;
        let block =
            keys::BLOCK.get(self.store, (space, id)).ok_or(Refusal::NotFound(RecordKind::Block))?;

        self.forget_block(&block);
        for desk in &block.desks {
            self.promotion.freed.push((space, *desk, block.interval));
        }
        if self.is_enabled(gate::CLOSING_REACHES_EVERYBODY) {
            self.reopen_running(&block);
        }

        let desks = block.desks;
        let interval = block.interval;
        self.record(space, EventKind::Unblocked { block: id, desks, interval });
        Ok(Outcome::Done)
    }

    /// It writes even if it refuses, so it must run atomically.
    pub(in crate::apply) fn undo_blocks(
        &mut self,
        space: SpaceId,
        blocks: &[BlockId],
        cancelled: &[(BookingId, MoveTo)],
    ) -> Result<Outcome, Refusal> {
        if cancelled.len() > MAX_RESTORED_BY_UNDO {
            return Err(Refusal::BadCommand);
        }
        for block in blocks {
            self.delete_block(space, *block)?;
        }

        for (id, to) in cancelled {
            let restored = self.atomically(|applier| {
                applier.restore_booking(
                    *id,
                    &to.placement,
                    to.placed_from,
                    Some(Origin::UndoOfBlock),
                )
            });
            // A booking stays cancelled if its member has booked another desk, for example.
            if let Err(refusal) = restored
                && refusal.is_transient()
            {
                return Err(refusal);
            }
        }
        Ok(Outcome::Done)
    }

    pub(in crate::apply) fn forget_block(&mut self, block: &Block) {
        for desk in &block.desks {
            keys::block_timetable::remove(self.store, block.space, *desk, block.id);
        }
        if block.closes.is_some() {
            keys::CLOSING.delete(self.store, (block.space, block.id));
        }
        keys::block_by_end::delete(self.store, block);
        keys::BLOCK.delete(self.store, (block.space, block.id));
    }

    /// Removes a few blocks whose retention is over.
    fn sweep_blocks(&mut self, space: SpaceId) {
        let long_ago = self.now().minus_ms(BLOCK_RETENTION_MS);
        for id in keys::block_by_end::ended_before(self.store, space, long_ago, SWEPT_BLOCKS) {
            let block = keys::BLOCK
                .get(self.store, (space, id))
                .expect("the order of ends names blocks that are there");
            self.forget_block(&block);
        }
    }

    /// The blocks of a space's closings that have not ended.
    fn closings_ahead(&self, space: SpaceId) -> Vec<Block> {
        let all = keys::CLOSING.all_entries_of(self.store, space);
        let ahead = all.into_iter().filter(|(_, ends)| *ends > self.now());
        ahead.filter_map(|(id, _)| keys::BLOCK.get(self.store, (space, id))).collect()
    }

    /// Refuses to add or restore more desks than one entry can block for the space's closings.
    pub(super) fn check_joins(&self, space: SpaceId, desks: usize) -> Result<(), Refusal> {
        if !self.is_enabled(gate::FINISHES_LONG_WORK) {
            return Ok(());
        }

        // A desk joins at most one block for each interval.
        let blocks = self.closings_ahead(space);
        let intervals: BTreeSet<Interval> = blocks.iter().map(|block| block.interval).collect();
        (desks * intervals.len() <= MAX_JOINS).ok_or(Refusal::Invalid(Invalid::ClosedDesks))
    }

    /// Blocks a new or restored desk for the closings of its space, hall or zone. The command must
    /// have passed [`Self::check_joins`].
    pub(in crate::apply) fn join_closings(&mut self, desk: &Desk) {
        if !self.is_enabled(gate::CLOSING_REACHES_EVERYBODY) {
            return;
        }

        let mut blocks = self.closings_ahead(desk.space);
        blocks.retain(|block| block.closes.is_some_and(|area| area.includes(desk)));

        // A closing has many blocks. The one with the fewest desks takes the new desk.
        blocks.sort_by_key(|block| block.desks.len());
        let mut timetable = keys::block_timetable::get(self.store, desk.space, desk.id);
        for block in blocks {
            let starts = block.interval.starts().max(self.now());
            let rest = Interval::new(starts, block.interval.ends()).expect("it has not ended");
            let is_covered = timetable.iter().any(|blocked| blocked.interval.covers(rest));
            let has_room = self.is_enabled(gate::FINISHES_LONG_WORK)
                || timetable.len() < MAX_BLOCKS_PER_DESK.at(self.stamp.format);
            if !is_covered && has_room {
                self.add_to_closing(block, desk.id, rest);
                timetable = keys::block_timetable::get(self.store, desk.space, desk.id);
            }
        }
    }

    fn add_to_closing(&mut self, mut block: Block, desk: DeskId, rest: Interval) {
        if block.desks.len() >= MAX_DESKS_PER_BLOCK {
            let draft = BlockDraft { desks: [desk].into(), interval: rest, reason: block.reason };
            self.store_block(block.space, draft, rest, block.closes.get());
            return;
        }

        block.desks.push(desk);
        block.desks.sort_unstable();
        keys::BLOCK.save(self.store, &block);
        let blocked = Blocked { interval: block.interval, block: block.id };
        keys::block_timetable::insert(self.store, block.space, desk, blocked, self.stamp.now);

        let Block { id, space, desks, interval, .. } = block;
        self.record(space, EventKind::Blocked { block: id, desks, interval });
    }
}
