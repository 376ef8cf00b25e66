//! The context of a request.

use std::sync::{Arc, OnceLock};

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
    /// Set if its writes are the steps of one action. It gets the log index of the first.
    pub(crate) first_step: Option<Arc<OnceLock<u64>>>,
}

impl Context {
    pub fn new(request_id: &str) -> Self {
        Self {
            request_id: Arc::from(request_id),
            admission: AdmissionPermit::default(),
            turn: None,
            first_step: None,
        }
    }

    /// The context for several writes, of which each person is to be told in one email.
    #[must_use]
    pub fn in_steps(&self) -> Self {
        Self { first_step: Some(self.first_step.clone().unwrap_or_default()), ..self.clone() }
    }
}
