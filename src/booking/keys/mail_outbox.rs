//! The mail outbox: its cursor in the ledger and its counts of failed emails.
//!
//! Key: `0x63`. Value: [`MailOutbox`].

use crate::{
    mail::MailOutbox,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x63;

pub(crate) fn get(store: &dyn Store) -> MailOutbox {
    super::get(store, &[KIND]).unwrap_or_default()
}

pub(crate) fn put(store: &mut dyn StoreMut, outbox: &MailOutbox) {
    super::put(store, &[KIND], outbox);
}
