//! A skip scan over the records of some desks, where keys are space, period, desk.
//!
//! It serves desk timetables and monthly statistics.
//!
//! Each step is one seek, and skips to the next wanted desk or period. So its caller bounds the
//! work by counting steps.

use crate::store::{Order, Store};
use crate::values::{DeskId, Month, SpaceId, UtcDay};
use std::collections::BTreeSet;

/// The record that one seek found.
pub(crate) struct SeekResult {
    /// The number of its day or month.
    pub(crate) period: u32,
    /// Its desk, if that is a wanted one.
    pub(crate) desk: Option<DeskId>,
}

/// Scans the timetables of the given desks, or of all desks, from a day on.
pub(crate) fn timetables<'a>(
    store: &'a dyn Store,
    space: SpaceId,
    desks: Option<&'a BTreeSet<DeskId>>,
    from: UtcDay,
) -> impl Iterator<Item = SeekResult> + 'a {
    scan(store, super::desk_timetable::KIND, space, desks, from.number())
}

/// Scans the monthly statistics of the given desks, or of all desks.
pub(crate) fn months<'a>(
    store: &'a dyn Store,
    space: SpaceId,
    desks: Option<&'a BTreeSet<DeskId>>,
) -> impl Iterator<Item = SeekResult> + 'a {
    scan(store, super::desk_month::KIND, space, desks, 0)
}

/// The first month from this one on in which a booking of the space starts, or started before it
/// moved.
pub(crate) fn first_month_from(store: &dyn Store, space: SpaceId, from: Month) -> Option<Month> {
    let mut found = scan(store, super::desk_month::KIND, space, None, from.number());
    found.next().map(|record| Month::from_number(record.period))
}

/// Scans a space's records of one kind from the period `from` on, with one seek for each item.
fn scan<'a>(
    store: &'a dyn Store,
    kind: u8,
    space: SpaceId,
    desks: Option<&'a BTreeSet<DeskId>>,
    from: u32,
) -> impl Iterator<Item = SeekResult> + 'a {
    let prefix = super::key(kind, &[&space.number().to_be_bytes()]);
    let end = super::after(&prefix);

    // The first wanted desk with this number or a higher one.
    let first_wanted = move |from: u64| match desks {
        None => Some(from),
        Some(desks) => desks.range(DeskId::from_number(from)..).next().map(|desk| desk.number()),
    };

    // The period and the desk at which the next seek starts.
    let mut next = first_wanted(0).map(|desk| (from, desk));
    std::iter::from_fn(move || {
        let (seek_period, seek_desk) = next?;
        let seek_key = [&prefix[..], &seek_period.to_be_bytes(), &seek_desk.to_be_bytes()].concat();
        let (key, _) = store.scan(&seek_key, &end, Order::Ascending, 1).pop()?;
        let period = u32::from_be_bytes(*key.get(prefix.len()..)?.first_chunk()?);
        let desk = super::number_at(&key, prefix.len() + 4);

        // Go on with the next wanted desk of this period, or else with the first one of the next
        // period.
        next = match desk.checked_add(1).and_then(first_wanted) {
            Some(desk) => Some((period, desk)),
            None => period.checked_add(1).zip(first_wanted(0)),
        };

        let is_wanted = first_wanted(desk) == Some(desk);
        Some(SeekResult { period, desk: is_wanted.then(|| DeskId::from_number(desk)) })
    })
}
