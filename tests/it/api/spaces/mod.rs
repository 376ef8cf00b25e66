//! API tests of spaces: halls, desks, opening hours and blocks.

mod availability_cache;
mod blocks;
mod edits;
pub(crate) mod hours;
mod limits;
mod privacy;
mod removal;
mod rule_conflicts;
