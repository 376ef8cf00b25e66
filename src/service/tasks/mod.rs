//! The leader's background tasks: timers, rolling series on, and delivering emails and webhooks.
//!
//! They call use cases, and no use case calls them.

pub mod mail;
pub(crate) mod series;
mod series_retries;
mod shifts;
pub mod timers;
mod waitlists;
pub mod webhooks;
