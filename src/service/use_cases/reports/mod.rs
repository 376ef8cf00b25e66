//! Use cases of reports: usage statistics and the audit log.

pub mod analytics;
pub mod audit;
mod capacity;
pub(crate) mod changes;
pub mod minutes;
