//! The rules about who is emailed.

pub mod action;
mod closing;
pub mod notification;
pub mod steps;
