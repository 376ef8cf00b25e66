//! API tests of spaces: halls, desks, opening hours and blocks.

mod availability_cache;
mod blocks;
pub(crate) mod hours;
mod limits;
mod privacy;
mod removal;
