//! Commands about bookings: single, group and recurring bookings, check-in and waitlists.
//!
//! A handler that gives a booking a place takes three steps:
//!
//! 1. [Admission](crate::rules::bookings::admission) checks the caller's rights and the booking rules.
//! 2. `create.rs` or `change.rs` builds the booking's next version.
//! 3. `commit.rs` stores it, and updates everything that follows from it.

mod anonymization;
mod batch;
mod bulk_cancel;
mod cancel;
mod change;
mod check_in;
mod closing;
mod commit;
mod create;
mod feeds;
mod groups;
pub(super) mod guests;
mod history;
mod holidays;
mod info;
mod late_check_in;
mod recheck;
mod reminders;
mod running;
mod same_guest;
pub(super) mod series;
mod shift;
mod undo;
mod undo_move;
pub(super) mod waitlist;

pub(super) use cancel::check_not_released;
pub(super) use change::{Destination, Details, Patch, SAME_VISIT_MS};
pub(super) use create::Draft;
