//! API handlers for statements: reading and closing a month, prices, extras, usage and waivers.

pub(crate) mod customers;
pub(crate) mod extras;
pub(crate) mod invoices;
pub(crate) mod months;
pub(crate) mod prices;
pub(crate) mod usage;
pub(crate) mod waivers;
pub mod wire;
