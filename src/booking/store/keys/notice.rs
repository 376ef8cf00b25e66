//! Cancellation notices: an admin's message to the users whose bookings an entry cancelled.
//!
//! Key: `0x54`, log index 8. Value: [`StoredNotice`].
//!
//! A cancelled booking's last change is its cancellation, so that index locates the notice, and
//! bookings need no field for this rare value. The same entry may also end other bookings (an
//! expired hold, a no-show) to which the notice does not apply, so the notice lists its bookings.

use crate::store::{Store, StoreMut};
use crate::values::{Added, BookingId, Notice};
use serde::{Deserialize, Serialize};

const KIND: u8 = 0x54;

/// A notice and the bookings that it is about.
#[derive(Serialize, Deserialize)]
struct StoredNotice {
    notice: Notice,
    /// Sorted, for a binary search.
    bookings: Vec<BookingId>,
    /// The further notices of an entry that cancels for several holidays, in the same form.
    more: Added<13, Vec<(Notice, Vec<BookingId>)>>,
}

fn key(index: u64) -> super::Key {
    super::key(KIND, &[&index.to_be_bytes()])
}

/// The notice about a booking in the entry at this index.
pub(crate) fn get(store: &dyn Store, index: u64, booking: BookingId) -> Option<Notice> {
    let stored: StoredNotice = super::get(store, &key(index))?;
    let more = stored.more.into_inner().unwrap_or_default();
    let mut all = [(stored.notice, stored.bookings)].into_iter().chain(more);
    all.find(|(_, bookings)| bookings.binary_search(&booking).is_ok()).map(|(notice, _)| notice)
}

/// The first notice of the entry at this index, whichever bookings it is about.
pub(crate) fn of_entry(store: &dyn Store, index: u64) -> Option<Notice> {
    super::get(store, &key(index)).map(|stored: StoredNotice| stored.notice)
}

/// Stores the notice of the entry at this index.
pub(crate) fn put(store: &mut dyn StoreMut, index: u64, notice: &Notice, bookings: Vec<BookingId>) {
    put_several(store, index, vec![(notice.clone(), bookings)]);
}

/// Stores the notices of the entry at this index, if it has any.
pub(crate) fn put_several(
    store: &mut dyn StoreMut,
    index: u64,
    mut notices: Vec<(Notice, Vec<BookingId>)>,
) {
    if notices.is_empty() {
        return;
    }
    for (_, bookings) in &mut notices {
        bookings.sort_unstable();
    }

    let (notice, bookings) = notices.remove(0);
    let more = Added((!notices.is_empty()).then_some(notices));
    super::put(store, &key(index), &StoredNotice { notice, bookings, more });
}
