//! Meetings: approval, questions, attendees, visitors, requests from the public, and devices.

mod approval;
pub mod attendees;
pub mod customer_link;
pub mod devices;
pub mod display;
mod door;
pub mod invitation_link;
pub mod invitation_preview;
pub mod public_requests;
pub mod questions;
mod request_token;
pub mod undelivered;
pub mod visitors;
