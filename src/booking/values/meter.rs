//! Counts work, so that tests can compare the costs of requests without timing them.
//!
//! A step is a day or a month of a walk through the calendar, or a record that a
//! [`MemoryStore`](crate::store::MemoryStore) reads or writes. Only a build with debug assertions
//! counts, and no decision reads the count.

use std::{
    cell::RefCell,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
};

thread_local! {
    static ATTACHED: RefCell<Option<Meter>> = const { RefCell::new(None) };
}

/// The steps of some threads. Clones share the count.
#[derive(Clone, Debug, Default)]
pub struct Meter(Arc<AtomicUsize>);

impl Meter {
    /// Counts the steps of the calling thread from now on.
    pub fn attach(&self) {
        ATTACHED.set(Some(self.clone()));
    }

    /// Returns the count, and starts again.
    pub fn take(&self) -> usize {
        self.0.swap(0, Ordering::Relaxed)
    }
}

#[inline]
pub(crate) fn count(steps: usize) {
    if cfg!(debug_assertions) {
        ATTACHED.with_borrow(|attached| {
            if let Some(meter) = attached {
                meter.0.fetch_add(steps, Ordering::Relaxed);
            }
        });
    }
}
