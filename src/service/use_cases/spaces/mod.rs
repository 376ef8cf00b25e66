//! Use cases of spaces: halls, desks, opening hours and blocks.

pub mod availability;
pub mod blocks;
pub mod calendar;
mod conflicts;
pub mod day;
pub mod events;
pub mod floors;
pub mod grids;
pub mod layout;
pub(crate) mod lengths;
mod messages;
pub(crate) mod names;
pub(crate) mod occupancy;
pub mod people;
mod recount;
pub mod removal;
pub mod rooms;
