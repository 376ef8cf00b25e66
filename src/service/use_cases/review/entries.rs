//! Finding the log entries of a change, although its use case does not return them.

use std::cell::RefCell;

tokio::task_local! {
    static ENTRIES: RefCell<Vec<u64>>;
}

/// Runs `work`, and returns the log indexes that it has [noted](note), in order.
pub(super) async fn of<T>(work: impl Future<Output = T>) -> (T, Vec<u64>) {
    let recorded = async {
        let value = work.await;
        (value, ENTRIES.with(RefCell::take))
    };
    let (value, mut entries) = ENTRIES.scope(RefCell::default(), recorded).await;

    entries.sort_unstable();
    entries.dedup();
    (value, entries)
}

/// Notes an entry of the cluster's log that has accepted a command of this task. Outside a reviewed
/// change, it does nothing.
pub(crate) fn note(index: u64) {
    ENTRIES.try_with(|entries| entries.borrow_mut().push(index)).ok();
}
