//! The one integration binary.

mod absences;
mod api;
mod cluster;
mod documents;
mod history_checker;
mod laws;
mod manual;
mod pages;
mod released;
mod slips;
mod text;

use mesto_testing::{checker, rng};
