//! API tests of reports: usage statistics and the audit log.

mod analytics;
mod audit;
mod past_months;
