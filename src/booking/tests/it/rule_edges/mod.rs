//! The edges of the booking rules.
//!
//! Each test takes one promise of `docs/guide/rules.md`, and looks at both sides of its boundary.

mod attendees;
mod changes;
mod declining;
mod guests;
mod memberships;
mod office;
mod pending_changes;
mod quotas;
mod running;
