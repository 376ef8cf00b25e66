//! The lines of a statement, worked out from charges, bookings and sales.

pub mod closed;
pub mod customer;
pub mod extras;
pub mod itemised;
pub mod member;
pub mod names;
pub mod pricing;
pub mod sales;
pub mod team;
