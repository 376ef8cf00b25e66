//! The rules about bookings: admission, the booking rules in order, dry runs and Undo.

pub(crate) mod admission;
pub(crate) mod consent;
pub mod dry_run;
pub mod judge;
pub mod nearby;
pub mod origin;
pub mod series;
pub mod trial;
pub mod undo;
