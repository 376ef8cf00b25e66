//! Support for tests and benchmarks: real nodes, their client, seeded randomness and the checker.
//!
//! This package depends on no other package of the workspace, so the tests of each can use it.

#[cfg(feature = "nodes")]
pub mod api;
pub mod checker;
#[cfg(feature = "nodes")]
mod clocks;
#[cfg(feature = "nodes")]
pub mod faketime;
pub mod folders;
#[cfg(feature = "nodes")]
pub mod generator;
#[cfg(feature = "nodes")]
pub mod harness;
#[cfg(feature = "nodes")]
pub mod liveness;
#[cfg(feature = "nodes")]
pub mod processes;
pub mod rng;
#[cfg(feature = "nodes")]
pub mod stalls;
#[cfg(feature = "nodes")]
pub mod waits;
