//! The one integration binary.

#![expect(
    clippy::disallowed_methods,
    reason = "tests of real nodes read the real time, and build their own clients"
)]

mod absences;
mod api;
mod benchmark_rows;
mod cluster;
mod documents;
mod history_checker;
mod laws;
mod manual;
mod pages;
mod profiles;
mod released;
mod slips;
mod text;
mod verify_script;

use mesto_testing::{checker, rng};

/// Most tests run a whole service in this process, so they use the allocator of the binary.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
