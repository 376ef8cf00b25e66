//! Request and response bodies for reports.

pub mod analytics;
pub mod audit;
pub mod csv;
