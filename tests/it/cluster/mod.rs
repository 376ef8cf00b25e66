//! Clusters of real processes: real sockets, a real store, signals that really kill.
//!
//! Each test has its own folder, its own free ports and its own nodes, which end with the test,
//! whatever its outcome.

mod admin;
mod age_keys;
mod archive;
mod as_service;
mod bookings;
mod clones;
mod commands;
mod configuration;
mod data_directory;
mod dev;
mod encryption;
mod failover;
mod health;
mod https;
mod invoices;
mod joining;
mod machine;
mod monitoring;
mod names;
mod old_nodes;
mod output;
pub(crate) mod processes;
mod races;
mod read_only;
mod recovery;
mod reload;
mod restore;
mod rotation;
mod secrets;
mod settings;
mod start_failures;
mod systemd;
mod translated_address;
mod waitlist;

pub(crate) use mesto_testing::api;
