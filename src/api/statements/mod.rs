//! API handlers for statements: reading and closing a month, usage by member, and waivers.

pub(crate) mod months;
pub(crate) mod usage;
pub(crate) mod waivers;
pub mod wire;
