//! Domain types of spaces: halls, desks, opening hours and blocks.

pub mod block;
pub mod desk;
pub mod desk_kind;
pub mod former;
pub mod layout;
pub mod lengths;
pub mod messages;
pub mod recount;
pub mod removal;
pub mod room;
pub mod rules;
