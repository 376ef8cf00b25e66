//! Finds a read by the service that begins inside another one, in builds with debug assertions.
//!
//! A read holds a lock, and a new read waits behind a commit that waits for that lock. So an inner
//! read hangs the node, but only if a commit comes between the two. This makes every test that
//! reaches such code fail, whatever its timing. Calls that go straight to the replica, such as
//! `cluster`, take the same lock, and are not found.

use std::cell::Cell;

thread_local! {
    static IS_READING: Cell<bool> = const { Cell::new(false) };
}

/// Marks this thread as reading until it is dropped.
pub(super) struct ReadGuard {
    was_reading: bool,
}

impl ReadGuard {
    pub(super) fn begin() -> Self {
        let was_reading = IS_READING.replace(true);
        debug_assert!(!was_reading, "a read of the state began inside another one");
        Self { was_reading }
    }
}

impl Drop for ReadGuard {
    fn drop(&mut self) {
        IS_READING.set(self.was_reading);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[cfg(debug_assertions)]
    #[should_panic = "inside another one"]
    fn an_inner_read_panics() {
        let _outer = ReadGuard::begin();
        let _inner = ReadGuard::begin();
    }

    #[test]
    fn a_read_may_follow_another() {
        drop(ReadGuard::begin());
        assert!(!ReadGuard::begin().was_reading);
    }
}
