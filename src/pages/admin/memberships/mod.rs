//! Pages for standard rates, plans, teams and assigned desks.

pub(super) mod allowances;
mod beyond;
pub(super) mod dates;
pub(super) mod desks;
pub(super) mod included;
pub(super) mod plan_fields;
pub(super) mod plans;
pub(super) mod rates;
pub(super) mod team_ending;
pub(super) mod team_page;
pub(super) mod teams;
