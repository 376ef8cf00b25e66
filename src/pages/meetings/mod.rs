//! The pages about meetings.
//!
//! They cover questions, attendees, visitors, finding a room, requests from the public, and
//! displays.

pub(crate) mod attendance;
pub(crate) mod attendees;
pub(crate) mod customer;
pub(crate) mod details;
pub(crate) mod display;
pub(crate) mod linked_text;
pub(crate) mod meeting_page;
pub(crate) mod pasted_people;
pub(crate) mod people_list;
pub(crate) mod public;
pub(crate) mod questions;
pub(crate) mod room_feed;
pub(crate) mod rooms;
pub(crate) mod visitors;
