//! Lookups in the mail outbox.

use crate::model::{FailedEmail, MailOutbox};
use crate::store::{Store, keys};
use crate::values::EmailId;

pub fn mail_outbox(store: &dyn Store) -> MailOutbox {
    keys::MAIL_OUTBOX.get_or_default(store)
}

pub fn failed_email(store: &dyn Store, email: EmailId) -> Option<FailedEmail> {
    keys::FAILED_EMAIL.get(store, email)
}
