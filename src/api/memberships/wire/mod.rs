//! Request and response bodies of memberships.

pub mod assignment;
pub mod plan;
pub mod usage;
