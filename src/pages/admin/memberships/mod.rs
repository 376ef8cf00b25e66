//! The admin pages of memberships: plans, teams, assigned desks, usage and month's end.

pub(super) mod allowances;
pub(super) mod desks;
pub(super) mod plans;
pub(super) mod statement;
pub(super) mod teams;
pub(super) mod usage;
