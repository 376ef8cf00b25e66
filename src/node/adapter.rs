//! Adapters from the storage engine to the domain's store traits.
//!
//! The domain's store cannot fail; a real one can. A transaction latches a failure and refuses to
//! commit after it, so nothing that was decided on a failed read ever becomes state. A decision or
//! a read that hits a failure stops at that point.

use std::ops::RangeInclusive;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

use mesto_booking::model::Lost;
use mesto_booking::values::format::{NEWEST, OLDEST};
use mesto_booking::{Instant, Order, Pair, Store, StoreMut, query, remove_unreadable};
use mesto_raft::{App, Stamp};
use mesto_service::shared::DataKeys;
use mesto_storage::{ReadSnapshot, StateView, StorageError, Transaction};

/// Booking, as consensus applies it.
#[derive(Clone, Copy, Debug)]
pub struct BookingApp;

impl BookingApp {
    /// Removes the stored keys that none of `keys` unwraps from a restored state.
    pub fn remove_unreadable_keys(
        self,
        transaction: &mut Transaction,
        keys: &DataKeys,
    ) -> Option<Lost> {
        remove_unreadable(&mut Writing(transaction), |id| !keys.contains(id))
    }

    /// Whether a client, and not only a timer, has changed the state after the entry at `index`.
    pub(super) fn is_used_after(self, state: &StateView<'_>, index: u64) -> bool {
        let search = || query::is_used_after(&FallibleView(state), index);
        // A state that cannot be read ends its node.
        catch_unwind(AssertUnwindSafe(search)).unwrap_or(false)
    }

    /// Reads a restored state.
    pub fn read<T>(self, transaction: &mut Transaction, read: impl FnOnce(&dyn Store) -> T) -> T {
        read(&Writing(transaction))
    }
}

impl App for BookingApp {
    fn formats(&self) -> RangeInclusive<u32> {
        OLDEST..=NEWEST
    }

    fn apply(&self, transaction: &mut Transaction, stamp: Stamp, command: &[u8]) -> Vec<u8> {
        let stamp = mesto_booking::Stamp {
            index: stamp.index,
            now: Instant::from_ms(stamp.now_ms),
            format: stamp.format,
        };
        mesto_booking::apply(&mut Writing(transaction), stamp, command)
    }

    fn has_data(&self, state: &StateView<'_>) -> bool {
        let has_account = || !query::users(&FallibleView(state), None, 1).items.is_empty();
        // A state that cannot be read is not empty.
        catch_unwind(AssertUnwindSafe(has_account)).unwrap_or(true)
    }

    fn reset_time(&self, transaction: &mut Transaction, now_ms: u64, format: u32) {
        mesto_booking::reset_time(&mut Writing(transaction), Instant::from_ms(now_ms), format);
    }
}

fn order(order: Order) -> mesto_storage::Order {
    match order {
        Order::Ascending => mesto_storage::Order::Ascending,
        Order::Descending => mesto_storage::Order::Descending,
    }
}

/// The domain's store over a transaction, which latches its own failures.
struct Writing<'a>(&'a mut Transaction);

impl Writing<'_> {
    /// After a failure a transaction reads nothing. The domain would take that for a state that
    /// cannot be, and panic.
    fn checked<T>(&self, read: T) -> T {
        or_unwind(self.0.error().map_or(Ok(read), Err))
    }
}

impl Store for Writing<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.checked(self.0.get(key))
    }

    fn visit(&self, key: &[u8], visitor: &mut dyn FnMut(&[u8])) {
        self.checked(self.0.get_with(key, visitor));
    }

    fn scan(&self, from: &[u8], to: &[u8], by: Order, limit: usize) -> Vec<Pair> {
        self.checked(self.0.scan(from, to, order(by), limit))
    }
}

impl StoreMut for Writing<'_> {
    fn put(&mut self, key: &[u8], value: Vec<u8>) {
        self.0.put(key, value);
    }

    fn put_new(&mut self, key: &[u8], value: Vec<u8>) {
        self.0.put_new(key, value);
    }

    fn delete(&mut self, key: &[u8]) {
        self.0.delete(key);
    }
}

/// A view whose reader need not handle failures: a read that meets damage unwinds with the
/// [`StorageError`] to the owner of the view. That is not a panic, so no panic hook reports it.
pub(super) struct FallibleView<'a, 'v>(pub(super) &'a StateView<'v>);

fn or_unwind<T>(read: Result<T, StorageError>) -> T {
    read.unwrap_or_else(|error| resume_unwind(Box::new(error)))
}

impl Store for FallibleView<'_, '_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        or_unwind(self.0.get(key))
    }

    fn visit(&self, key: &[u8], visitor: &mut dyn FnMut(&[u8])) {
        or_unwind(self.0.get_with(key, visitor));
    }

    fn scan(&self, from: &[u8], to: &[u8], by: Order, limit: usize) -> Vec<Pair> {
        or_unwind(self.0.scan(from, to, order(by), limit))
    }

    fn changed_at(&self, mark: &[u8]) -> Option<u64> {
        self.0.changed_at(mark)
    }
}

/// As [`FallibleView`], for a read snapshot.
pub(super) struct FallibleSnapshot(pub(super) ReadSnapshot);

impl Store for FallibleSnapshot {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        or_unwind(self.0.get(key))
    }

    fn scan(&self, from: &[u8], to: &[u8], by: Order, limit: usize) -> Vec<Pair> {
        or_unwind(self.0.scan(from, to, order(by), limit))
    }
}
