//! A bulk cancel that keeps the time closed.
//!
//! It is a series of blocks that cancel the bookings in their way. Each is one log entry, so a
//! freed desk is never open to the waitlist. A block that is refused for having too many in its way
//! is split in half. A booking that has started stays under its block, so its desk stays closed if
//! it ends early.

use mesto_booking::model::{
    BlockDraft, ClosedArea, InTheWay, Invalid, Limited, MAX_BLOCKED_DESK_DAYS, MAX_BLOCKS_PER_DESK,
    MAX_BULK_CANCEL_DAYS, MAX_DESKS_PER_BLOCK,
};
use mesto_booking::values::{Added, BlockId, DAY_MS, DeskId, SpaceId, codec, gate};
use mesto_booking::{Command, Instant, Interval, Refusal, Store, query};

use super::booking_list::NewBulkCancel;
use crate::shared::{Failure, Indexed, Staff, Write};
use crate::use_cases::Service;
use crate::use_cases::write::outcome;

/// The desks and the time of one block.
struct BlockExtent {
    desks: Vec<DeskId>,
    interval: Interval,
}

impl Service {
    /// Blocks the selected desks and cancels their bookings, one part at a time. Returns the blocks,
    /// and how many bookings were cancelled.
    pub(super) async fn cancel_and_block(
        &self,
        staff: &Staff,
        write: &Write,
        space: SpaceId,
        wanted: &NewBulkCancel,
    ) -> Result<Indexed<(Vec<BlockId>, u32)>, Failure> {
        let max_blocks = MAX_BLOCKS_PER_DESK.at(self.replica().format());
        let found =
            self.read_local(|view| first_parts(view.store, view.now, space, wanted, max_blocks))?;
        let mut parts = found.value?;

        // A list of desks means just those. Any other selection covers later desks too.
        let is_area = wanted.desks.is_empty() && self.is_enabled(gate::CLOSING_REACHES_EVERYBODY);
        let closes = is_area.then_some(ClosedArea { hall: wanted.hall, zone: wanted.zone });

        let actor = staff.actor();
        let request_key = write.dedup(self, actor);
        let mut cancelled: Option<Indexed<u32>> = None;
        let mut blocks = Vec::new();
        let mut is_first = true;
        while let Some(part) = parts.pop() {
            let command = Command::CreateBlock {
                space,
                block: BlockDraft {
                    desks: part.desks.iter().copied().collect(),
                    interval: part.interval,
                    // The notice is for those who lose a booking, and a reason is shown to every
                    // member.
                    reason: None,
                },
                cancel_bookings: true,
                notice: Added(wanted.notice.clone()),
                spares_started: Added(Some(())),
                closes: Added(closes),
            };

            // The first part uses the request's own key. The others derive theirs from their
            // extent, which a retry finds again.
            let extent = codec::encode(&(&part.desks, part.interval));
            let key = if is_first { request_key } else { request_key.for_step(&[&extent]) };

            match self.propose_as(&write.context, actor, key, write.fingerprint, command).await {
                Ok(proposed) => {
                    let before = cancelled.map_or(0, |so_far| so_far.value);
                    let in_part = outcome!(proposed, Blocked { block, bookings_cancelled: count } => (block.id, count))?;
                    blocks.push(in_part.value.0);
                    cancelled = Some(in_part.map(|(_, count)| before + count));
                }
                Err(failure) => match failure.refusal() {
                    Some(Refusal::BookingsInTheWay { bookings, .. }) => {
                        parts.extend(part.split(bookings));
                    }
                    // A later part that is already over needs no block.
                    Some(Refusal::InThePast) if !is_first => {}
                    _ if cancelled.is_some() => return Err(failure.after()),
                    _ => return Err(failure),
                },
            }
            is_first = false;
        }

        let cancelled = cancelled.unwrap_or(Indexed { value: 0, index: found.index });
        Ok(cancelled.map(|count| (blocks, count)))
    }
}

/// The selected desks, in parts that a block can hold.
fn first_parts(
    store: &dyn Store,
    now: Instant,
    space: SpaceId,
    wanted: &NewBulkCancel,
    max_blocks: usize,
) -> Result<Vec<BlockExtent>, Failure> {
    let interval = wanted.interval;
    let halls = query::halls(store, space);
    if interval.length_ms() > MAX_BULK_CANCEL_DAYS * DAY_MS {
        return Err(Failure::refused(Refusal::Invalid(Invalid::BulkCancelLength), 0));
    }

    let all = query::desks_of_space(store, space);
    if !wanted.desks.iter().all(|id| all.iter().any(|desk| desk.id == *id)) {
        return Err(Failure::NotFound("desk"));
    }
    if wanted.hall.is_some_and(|id| halls.iter().all(|hall| hall.id != id)) {
        return Err(Failure::NotFound("hall"));
    }
    let mut zones = halls.iter().flat_map(|hall| &hall.zones);
    if wanted.zone.is_some_and(|id| zones.all(|zone| zone.id != id)) {
        return Err(Failure::NotFound("zone"));
    }

    let selected = all.iter().filter(|desk| {
        !desk.is_archived()
            && wanted.hall.is_none_or(|hall| desk.hall == hall)
            && wanted.zone.is_none_or(|zone| desk.zone == Some(zone))
            && (wanted.desks.is_empty() || wanted.desks.contains(&desk.id))
    });

    // A desk without room for another block would stop the work halfway. One with this block is
    // from an earlier attempt.
    let is_full = |desk| {
        let mut blocks = query::desk_blocked(store, desk);
        blocks.retain(|block| block.interval.ends() > now);
        blocks.len() >= max_blocks
            && blocks.iter().all(|block| block.interval.ends() != interval.ends())
    };
    if selected.clone().any(is_full) {
        let max = u32::try_from(max_blocks).expect("it is small");
        return Err(Failure::refused(Refusal::Full { max, of: Added(Some(Limited::Blocks)) }, 0));
    }

    // A block is limited in desks, and in desks times days. An interval may touch one day more
    // than its length.
    let desks = Vec::from_iter(selected.map(|desk| desk.id));
    let days = interval.length_ms().div_ceil(DAY_MS) + 1;
    let desks_per_part = usize::try_from(MAX_BLOCKED_DESK_DAYS / days)
        .map_or(MAX_DESKS_PER_BLOCK, |count| count.min(MAX_DESKS_PER_BLOCK));
    let part = |desks: &[DeskId]| BlockExtent { desks: desks.to_vec(), interval };
    Ok(desks.chunks(desks_per_part).map(part).collect())
}

impl BlockExtent {
    /// Smaller parts, for a block that was refused because of these bookings.
    fn split(&self, in_the_way: &[InTheWay]) -> Vec<Self> {
        let part = |desks: &[DeskId], interval| Self { desks: desks.to_vec(), interval };
        if self.desks.len() > 1 {
            let halves = self.desks.chunks(self.desks.len().div_ceil(2));
            return halves.map(|desks| part(desks, self.interval)).collect();
        }

        // A single desk is split in time, at the start of the middle booking.
        let middle = in_the_way[in_the_way.len() / 2].interval.starts();
        let halves = [
            Interval::new(self.interval.starts(), middle),
            Interval::new(middle, self.interval.ends()),
        ];
        halves.into_iter().flatten().map(|interval| part(&self.desks, interval)).collect()
    }
}
