//! API tests of bookings: single, group and recurring bookings, check-in and waitlists.

mod by_address;
pub(crate) mod changes;
mod check_in;
mod closing;
mod customers;
mod daily_hours;
mod dry_run;
mod feeds;
mod groups;
pub(crate) mod guests;
mod history;
pub(crate) mod intervals;
mod lengths;
mod odd_zones;
mod overrides;
mod room_rules;
pub(crate) mod rooms;
mod rules;
pub(crate) mod running;
mod series;
mod suggestions;
mod time_zones;
mod unchanged;
mod waitlist;
