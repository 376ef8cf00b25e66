//! Request and response bodies for bookings.

pub mod admin;
pub mod booking;
pub mod check_in;
pub mod dry_run;
pub mod feeds;
pub mod group;
pub mod info;
pub mod series;
pub mod suggestion;
pub mod waitlist;
