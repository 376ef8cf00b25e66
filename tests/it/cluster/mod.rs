//! Clusters of real processes: real sockets, a real store, signals that really kill.
//!
//! Each test has its own folder, its own free ports and its own nodes, which end with the test, whatever its outcome.

pub(crate) mod api;
mod commands;
mod disaster;
mod failover;
mod health;
mod main_job;
pub(crate) mod processes;
mod recovery;
mod reload;
mod waiting;
