//! The context of a request.

use std::sync::Arc;

use super::AdmissionPermit;
use super::turns::Turn;

/// Data that every request has.
#[derive(Debug, Clone)]
pub struct Context {
    /// The id that follows it through logs and forwards.
    pub request_id: Arc<str>,
    pub admission: AdmissionPermit,
    /// The account's turn, if the use case has taken it.
    pub(crate) turn: Option<Arc<Turn>>,
}

impl Context {
    pub fn new(request_id: &str) -> Self {
        Self {
            request_id: Arc::from(request_id),
            admission: AdmissionPermit::default(),
            turn: None,
        }
    }
}
