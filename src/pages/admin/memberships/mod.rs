//! Admin pages for memberships: plans, assigned desks, and usage by member.

pub(super) mod desks;
pub(super) mod plans;
pub(super) mod usage;
