//! The progress of making past bookings anonymous.
//!
//! Key: `0x7b`. Value: [`AnonymizationProgress`]. It exists once the setting has been on.

use crate::{
    store::{Store, StoreMut},
    values::{BookingId, Instant},
};
use serde::{Deserialize, Serialize};

pub(crate) const KIND: u8 = 0x7b;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AnonymizationProgress {
    /// When the timer is due.
    pub(crate) due: Instant,
    /// This booking and all older ones are anonymous.
    pub(crate) done: BookingId,
    /// The last booking that the present pass has looked at.
    pub(crate) seen: BookingId,
}

pub(crate) fn get(store: &dyn Store) -> Option<AnonymizationProgress> {
    super::get(store, &[KIND])
}

pub(crate) fn put(store: &mut dyn StoreMut, progress: &AnonymizationProgress) {
    super::put(store, &[KIND], progress);
}
