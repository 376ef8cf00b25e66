//! The rules about memberships: a member's terms, and charging bookings to allowances.

pub mod access;
pub(crate) mod anonymous;
pub mod balance;
pub(crate) mod by_day;
pub mod charged_time;
pub mod implied_dates;
pub mod month;
pub mod offices;
pub(crate) mod passes;
pub mod settlement;
pub mod team;
pub mod terms;
