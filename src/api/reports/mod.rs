//! API handlers for reports: usage statistics and the audit log.

pub(crate) mod analytics;
pub(crate) mod audit;
pub mod wire;
