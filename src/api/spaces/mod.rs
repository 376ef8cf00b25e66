//! API handlers for spaces: halls, desks, opening hours and blocks.

pub(crate) mod admin;
pub(crate) mod availability;
pub(crate) mod blocks;
pub mod events;
pub mod messages;
pub(crate) mod people;
pub(crate) mod removal;
pub(crate) mod space;
pub mod wire;
