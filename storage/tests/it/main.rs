//! Integration tests of the store: models, power cuts, corruption and formats.

mod corruption;
mod data_dir;
mod fixtures;
mod formats;
mod log_failures;
mod log_model;
mod power_cuts;
mod read_snapshots;
mod rewrite;
mod snapshots;
mod state_model;
mod state_tables;

use mesto_testing::rng;
