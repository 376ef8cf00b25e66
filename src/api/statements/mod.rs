//! API handlers for statements: reading and closing a month, prices, extras, usage by member,
//! and waivers.

pub(crate) mod extras;
pub(crate) mod months;
pub(crate) mod prices;
pub(crate) mod usage;
pub(crate) mod waivers;
pub mod wire;
