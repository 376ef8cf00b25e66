//! Endpoints for meetings: approval, attendees, visitors, requests from the public, and devices.

pub(crate) mod approval;
pub(crate) mod attendees;
pub(crate) mod devices;
pub(crate) mod public_requests;
pub(crate) mod visitors;
pub mod wire;
