//! Changing spaces: their layout, rooms and blocks, and removing them.

pub(super) mod blocks;
mod deletion;
mod floors;
mod former_layouts;
mod layout;
mod lengths;
mod messages;
mod removal;
mod rooms;
