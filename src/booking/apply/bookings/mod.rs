//! Creating, changing and cancelling single bookings. [Admission](crate::bookings::admission) decides, and `commit.rs` writes.

mod cancel;
mod change;
mod commit;
mod create;
mod history;
mod review;

pub(super) use change::{Destination, Details, Patch};
pub(super) use create::Draft;
