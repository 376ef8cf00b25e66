//! Use cases of bookings: single, group and recurring bookings, check-in and waitlists.

pub(crate) mod alternatives;
pub mod booking;
pub mod booking_list;
mod by_address;
pub mod channel;
pub mod check_ins;
pub mod dry_run;
pub mod feeds;
pub(crate) mod group_and_series;
pub mod groups;
pub mod ical;
pub mod import;
pub mod my_bookings;
pub mod outside_hours;
pub(crate) mod placement;
pub mod recurrence;
pub mod running;
pub mod series;
pub mod series_change;
pub mod shown;
pub mod suggestions;
pub mod today;
mod undo;
pub mod waitlist;
