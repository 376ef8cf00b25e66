//! Tests of the JSON API, against a node in one process.

pub(crate) mod accounts;
mod admin;
mod bad_input;
mod behind_proxy;
pub(crate) mod bookings;
pub(crate) mod branding;
pub(crate) mod club;
mod connections;
mod contract;
mod conventions;
mod exports;
mod fairness;
pub(crate) mod fixture;
mod idempotency;
pub(crate) mod imports;
mod lagging_node;
pub(crate) mod mail;
pub(crate) mod meetings;
mod memberships;
mod permissions;
mod reports;
mod rotation;
mod set_aside;
pub(crate) mod spaces;
pub(crate) mod statements;
mod upgrade;
mod webhooks;
