//! Tests of the pages, with a simulated browser that runs no scripts.

pub(crate) mod admin;
mod admin_edge_cases;
mod bookings;
mod branding;
pub(crate) mod browser;
mod dead_ends;
mod email_links;
mod guests;
mod intervals;
mod links;
mod mail;
mod members;
mod memberships;
mod names;
mod people;
mod plus_in_queries;
mod privacy;
mod removal;
mod rooms;
mod running;
mod setup;
mod space_times;
pub(crate) mod sso;
mod times_and_places;
mod today;
mod waitlist_groups_series;
mod webhooks;
