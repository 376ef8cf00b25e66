//! The peer protocol: authenticated frames, their messages, and the connections that carry them.

pub(crate) mod announcement;
pub(crate) mod client;
pub(crate) mod consensus;
pub mod dns;
pub(crate) mod frames;
pub(crate) mod incoming_calls;
pub(crate) mod join;
pub(crate) mod listener;
pub(crate) mod messages;
pub(crate) mod pipeline;
pub(crate) mod poll;
pub(crate) mod report;
pub(crate) mod round_trips;
pub(crate) mod tls;
pub(crate) mod transport;
pub(crate) mod wire;
