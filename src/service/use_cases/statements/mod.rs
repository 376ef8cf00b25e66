//! Use cases of statements: reading and closing a month, usage by member, and waivers.

mod closing;
pub mod itemised;
pub mod member;
pub mod read;
pub mod row;
pub mod turnover;
pub mod usage;
mod waivers;
