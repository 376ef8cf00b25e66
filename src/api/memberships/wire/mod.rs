//! Request and response bodies of memberships.

pub mod allowance;
pub mod assignment;
pub mod pass;
pub mod plan;
pub mod team;
