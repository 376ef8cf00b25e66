//! Request and response bodies of memberships.

pub mod allowance;
pub mod assignment;
pub(crate) mod dates;
pub mod leaving;
pub mod pass;
pub mod pause;
pub mod plan;
pub mod review;
pub mod team;
