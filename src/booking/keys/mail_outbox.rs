//! How far the mail has worked off the ledger.
//!
//! Key: `0x63`. Value: [`MailOutbox`].

use crate::{
    mail::MailOutbox,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x63;

/// The outbox as it is.
pub(crate) fn get(store: &dyn Store) -> MailOutbox {
    super::get(store, &[KIND]).unwrap_or_default()
}

/// Writes it.
pub(crate) fn put(store: &mut dyn StoreMut, outbox: &MailOutbox) {
    super::put(store, &[KIND], outbox);
}
