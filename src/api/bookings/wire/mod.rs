//! Request and response bodies for bookings.
//!
//! A request holds the client's values as plain strings, and its `parse` turns them into domain
//! values with [`Fields`](crate::wire::Fields). A response body is built from a domain value by its
//! `show`. The doc comments of these types and their fields appear in the OpenAPI document.

pub mod admin;
pub(crate) mod amount;
pub mod booking;
pub mod check_in;
pub mod dry_run;
pub mod feeds;
pub mod info;
pub mod suggestion;
pub mod waitlist;
