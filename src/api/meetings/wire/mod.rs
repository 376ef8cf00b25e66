//! Request and response bodies of meetings.

pub mod attendance;
pub mod attendee;
pub mod device;
pub mod question;
pub mod request;
pub mod visitor;
