//! The rules about who is emailed.

pub mod action;
pub mod closing;
pub mod notification;
