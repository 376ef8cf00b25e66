//! Pages for plans, teams and assigned desks.

pub(super) mod allowances;
pub(super) mod dates;
pub(super) mod desks;
mod plan_fields;
pub(super) mod plans;
pub(super) mod team_ending;
pub(super) mod team_page;
pub(super) mod teams;
