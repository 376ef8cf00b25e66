//! The staff's pages about meetings: the queue of requests, devices, and the editor of questions.

pub(super) mod devices;
pub(super) mod questions;
pub(super) mod requests;
