//! Lookups in the mail outbox.

use crate::model::{FailedEmail, MailOutbox};
use crate::store::{Store, keys};
use crate::values::EmailId;
use crate::values::ids::index_of;

pub fn mail_outbox(store: &dyn Store) -> MailOutbox {
    keys::MAIL_OUTBOX.get_or_default(store)
}

pub fn failed_email(store: &dyn Store, email: EmailId) -> Option<FailedEmail> {
    keys::FAILED_EMAIL.get(store, email)
}

/// Whether a mail server has accepted all emails of a log entry.
pub(crate) fn were_sent(store: &dyn Store, index: u64) -> bool {
    let outbox = mail_outbox(store);
    let first = EmailId::assigned(index, 0).number();
    let has_passed = outbox.sent_from.is_some_and(|from| from <= first) && first < outbox.cursor;

    let just_before = first.checked_sub(1).map(EmailId::from_number);
    let next_failed = keys::FAILED_EMAIL.list(store, just_before, 1).pop();
    has_passed && next_failed.is_none_or(|failed| index_of(failed.email.number()) != index)
}
