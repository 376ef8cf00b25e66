//! Queries of the mail outbox, failed emails and notification preferences.

use super::{Page, page};
use crate::model::{FailedEmail, Preferences};
use crate::store::{Store, keys};
use crate::values::{EmailId, UserId};

pub fn preferences(store: &dyn Store, user: UserId) -> Preferences {
    keys::PREFERENCES.get(store, user).unwrap_or_default()
}

/// Emails that could not be handed over, oldest first; `after` is the last one of the page before.
pub fn failed_emails(
    store: &dyn Store,
    after: Option<EmailId>,
    limit: usize,
) -> Page<FailedEmail, EmailId> {
    page(limit, |limit| keys::FAILED_EMAIL.list(store, after, limit), |email| email.email)
}
