//! Pages for plans, teams and assigned desks.

pub(super) mod allowances;
pub(super) mod dates;
pub(super) mod desks;
pub(super) mod plans;
pub(super) mod team_ending;
pub(super) mod team_page;
pub(super) mod teams;
