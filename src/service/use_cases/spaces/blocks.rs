//! Desk blocks: creating, listing and removing them, for administrators and the front desk.

use mesto_booking::model::{Block, BlockDraft, EventKind, Space};
use mesto_booking::query::{BlockCursor, Page};
use mesto_booking::values::{BlockId, BookingId, TimeZoneName, ids::index_of};
use mesto_booking::{Command, query};

use crate::shared::{Caller, Consistency, Failure, Indexed, Proposed, Staff, Write, boxed};
use crate::use_cases::Service;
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

    /// The bookings that a block has cancelled, and that have not changed since. The caller sees
    /// only those of the spaces that they manage.
    #[boxed]
    pub async fn cancelled_by_block(
        &self,
        caller: &Caller,
        block: BlockId,
    ) -> Result<Vec<BookingId>, Failure> {
        let index = index_of(block.number());
        let read = self.read_own(caller, Consistency::Linearizable, |view| {
            let cancelled =
                query::events_of_entry(view.store, index).filter_map(|event| match event.kind {
                    EventKind::Cancelled { booking, .. } => query::booking(view.store, booking),
                    _ => None,
                });
            let unchanged =
                cancelled.filter(|booking| booking.index == index && caller.manages(booking.space));
            unchanged.map(|booking| booking.id).collect()
        });
        Ok(read.await?.value)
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
