//! Audits blocks against the bookings and the desks' timetables.

use std::collections::BTreeSet;

use mesto_booking::Instant;
use mesto_booking::model::{Block, Booking};
use mesto_booking::values::{BlockId, DeskId};

/// The stored blocks, and their entries in the desks' timetables.
#[derive(Default)]
pub(crate) struct Blocks {
    pub(crate) blocks: Vec<Block>,
    pub(crate) timetables: BTreeSet<(DeskId, BlockId, u64, u64)>,
}

impl Blocks {
    /// No booking lies in a block, and the desks' timetables have each block that has not ended.
    pub(crate) fn check(&self, active: &[&Booking], now: Instant) -> Result<(), String> {
        let mut timetables = BTreeSet::new();
        for block in self.blocks.iter().filter(|block| block.interval.ends() > now) {
            let from = block.interval.starts();
            let to = block.interval.ends();
            for desk in &block.desks {
                timetables.insert((*desk, block.id, from.as_ms(), to.as_ms()));

                // Staff can close a place in which somebody sits already. Nobody is thrown out.
                let is_inside = |booking: &&&Booking| {
                    booking.desk == *desk
                        && booking.interval.overlaps(block.interval)
                        && booking.interval.starts() > now
                };
                if let Some(booking) = active.iter().find(is_inside) {
                    return Err(format!("{} stands inside {}", booking.id, block.id));
                }
            }
        }

        if !self.timetables.iter().filter(|(.., to)| *to > now.as_ms()).eq(&timetables) {
            return Err("the timetables of blocked desks are not what the blocks say".to_owned());
        }
        Ok(())
    }
}
