//! Domain types of bookings: single, group and recurring bookings, check-in and waitlists.

pub mod batch;
pub mod booking;
pub mod bulk_cancel;
pub mod desk_code;
pub mod feed;
pub mod groups;
pub mod holidays;
pub mod info;
pub mod overrides;
pub mod placement;
pub mod recheck;
pub mod series;
pub mod shift;
pub mod timetable;
pub mod undo;
pub mod waitlist;
