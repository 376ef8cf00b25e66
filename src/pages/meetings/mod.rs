//! Pages about meetings: questions, attendees, visitors, finding a room, requests from the public, and displays.

pub(crate) mod attendees;
pub(crate) mod details;
pub(crate) mod display;
mod pasted_people;
pub(crate) mod public;
pub(crate) mod questions;
pub(crate) mod rooms;
pub(crate) mod visitors;
