//! Desk blocks: creating, listing and removing them, for administrators and the front desk.

use std::collections::BTreeSet;

use mesto_booking::model::{
    Block, BlockDraft, Booking, EventKind, MAX_RESTORED_BY_UNDO, MoveTo, Space,
};
use mesto_booking::query::{BlockCursor, Page};
use mesto_booking::values::{BlockId, Since, TimeZoneName, ids::index_of};
use mesto_booking::{Command, query};

use crate::shared::{Consistency, Failure, Indexed, Proposed, ReadView, Staff, Write, boxed};
use crate::use_cases::Service;
use crate::use_cases::bookings::placement::place_own_time;
use crate::use_cases::write::outcome;

/// A block to be made.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewBlock {
    pub draft: BlockDraft,
    /// Whether bookings in the way are cancelled.
    pub cancel_bookings: bool,
}

/// A block, in its space's time zone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShownBlock {
    pub block: Block,
    pub time_zone: TimeZoneName,
}

impl Service {
    /// Blocks desks of a space, named by id or slug, and returns the number of bookings that were
    /// cancelled.
    ///
    /// # Errors
    /// Fails if conflicting bookings should not or cannot be cancelled, or if the space or a desk
    /// is unknown.
    #[boxed]
    pub async fn create_block(
        &self,
        staff: &Staff,
        write: &Write,
        space: &str,
        wanted: NewBlock,
    ) -> Result<Indexed<(ShownBlock, u32)>, Failure> {
        let NewBlock { draft, cancel_bookings } = wanted;

        let (proposed, zone) = match self.space_of(staff, space).await {
            Ok(space) => {
                let command = Command::CreateBlock {
                    spares_started: Default::default(),
                    space: space.id,
                    block: draft,
                    cancel_bookings,
                    notice: Default::default(),
                    closes: Default::default(),
                };
                let proposed = self.propose(staff.actor(), write, command).await?;
                (proposed, space.details.time_zone)
            }
            // The slug may have been reassigned, but a retry still gets the first reply.
            Err(failure) => {
                let proposed = self.replay_or(staff.actor(), write, failure).await?;
                let zone = self.zone_of(&proposed)?;
                (proposed, zone)
            }
        };

        let shown = |block| ShownBlock { block, time_zone: zone };
        outcome!(
            proposed,
            Blocked { block, bookings_cancelled } => (shown(block), bookings_cancelled)
        )
    }

    /// Removes a block; its desks can be booked again, as far as no other block holds them.
    ///
    /// # Errors
    /// Fails if the space or the block is not known.
    #[boxed]
    pub async fn delete_block(
        &self,
        staff: &Staff,
        write: &Write,
        space: &str,
        block: BlockId,
    ) -> Result<u64, Failure> {
        let space = self.space_of(staff, space).await.map(|space| space.id);
        let command = space.map(|space| Command::DeleteBlock { space, block });
        Ok(self.propose_or_replay(staff.actor(), write, command).await?.index)
    }

    /// Removes new blocks, and restores the bookings that they have cancelled. Returns how many of
    /// those are back, and how many are not.
    #[boxed]
    pub async fn undo_blocks(
        &self,
        staff: &Staff,
        write: &Write,
        space: &str,
        blocks: &[BlockId],
    ) -> Result<(usize, usize), Failure> {
        let prepared =
            self.read_as_staff(staff, Consistency::Linearizable, space, |view, space| {
                // A booking that has changed since was not cancelled by these blocks alone.
                let unchanged =
                    cancelled_by(view, blocks).filter(|(booking, at)| booking.index == *at);
                let placed = unchanged.filter_map(|(booking, _)| {
                    let placement = place_own_time(view, &booking).ok()?;
                    Some((
                        booking.id,
                        MoveTo { desk: None, placement, placed_from: booking.version },
                    ))
                });
                let cancelled = placed.take(MAX_RESTORED_BY_UNDO).collect();
                Command::UndoBlocks {
                    since: Since,
                    space: space.id,
                    blocks: blocks.into(),
                    cancelled,
                }
            });
        let command = prepared.await.map(|read| read.value);
        let proposed = self.propose_or_replay(staff.actor(), write, command).await?;

        let count = |view: &ReadView<'_>| {
            let (back, gone): (Vec<_>, Vec<_>) =
                cancelled_by(view, blocks).partition(|(booking, _)| booking.is_active());
            Some((back.len(), gone.len()))
        };
        Ok(self.after(&proposed, count).await?.value)
    }

    /// Lists a space's blocks, oldest first and including recently ended ones, with the cursor of
    /// the next page.
    #[boxed]
    pub async fn blocks(
        &self,
        staff: &Staff,
        consistency: Consistency,
        space: &str,
        after: Option<BlockId>,
        limit: usize,
    ) -> Result<Indexed<(Vec<ShownBlock>, Option<BlockId>)>, Failure> {
        self.read_as_staff(staff, consistency, space, |view, space| {
            let page = query::blocks(view.store, space.id, after, limit);
            let show = |block| ShownBlock { block, time_zone: space.details.time_zone.clone() };
            (page.items.into_iter().map(show).collect(), page.next)
        })
        .await
    }

    /// Lists a space's blocks that have not ended, in order of end, with the cursor of the next
    /// page.
    #[boxed]
    pub async fn blocks_to_end(
        &self,
        staff: &Staff,
        consistency: Consistency,
        space: &str,
        after: Option<BlockCursor>,
        limit: usize,
    ) -> Result<Indexed<Page<Block, BlockCursor>>, Failure> {
        self.read_as_staff(staff, consistency, space, |view, space| {
            query::blocks_by_end(view.store, space.id, after, limit, view.now)
        })
        .await
    }

    /// Returns a space that the caller manages, by id or slug, from the newest state.
    pub(crate) async fn space_of(&self, staff: &Staff, name: &str) -> Result<Space, Failure> {
        let indexed = self
            .read_as_staff(staff, Consistency::Linearizable, name, |_, space| space.clone())
            .await?;
        Ok(indexed.value)
    }

    /// The time zone in which to show the block of a replayed reply.
    fn zone_of(&self, proposed: &Proposed) -> Result<TimeZoneName, Failure> {
        let space = outcome!(proposed, Blocked { ref block, .. } => block.space)?.value;
        let indexed = self.read_local(|view| query::space(view.store, space))?;
        indexed
            .value
            .map(|space| space.details.time_zone)
            .ok_or_else(|| Failure::NotFound("space").after())
    }
}

/// The bookings that blocks have cancelled, each with the log index at which that was.
fn cancelled_by(view: &ReadView<'_>, blocks: &[BlockId]) -> impl Iterator<Item = (Booking, u64)> {
    let entries: BTreeSet<u64> = blocks.iter().map(|block| index_of(block.number())).collect();
    entries.into_iter().flat_map(move |index| {
        query::events_of_entry(view.store, index).filter_map(move |event| match event.kind {
            EventKind::Cancelled { booking, .. } => {
                Some((query::booking(view.store, booking)?, index))
            }
            _ => None,
        })
    })
}
