//! Integration tests of the domain: golden bytes, limits, scenarios, and a naive model.

#![expect(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod acme;
mod audit_log;
mod boundary_values;
mod bounded_work;
mod bulk_cancel;
mod cluster_config;
mod commands;
mod counted;
mod decoding;
mod erasure;
mod formats;
mod golden;
mod guests;
mod idempotent_secrets;
mod images;
mod imports;
mod large;
mod late_check_in;
mod limits;
mod properties;
mod queries;
mod read_costs;
mod released;
mod removal;
mod reset_time;
mod retention;
mod room_prices;
mod rotation;
mod rule_edges;
mod scenario;
mod use_after_restore;
mod waitlist_order;
mod world;
