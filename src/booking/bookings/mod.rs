//! Domain types of bookings: single, group and recurring bookings, check-in and waitlists.

pub(crate) mod admission;
pub mod booking;
pub mod bulk_cancel;
pub mod desk_code;
pub mod dry_run;
pub mod feed;
pub mod group_and_series;
pub mod info;
pub mod judge;
pub mod nearby;
pub mod origin;
pub mod recurrence;
pub mod review;
pub mod series;
pub mod timetable;
pub mod undo;
pub mod waitlist;
