//! Turns sled's panics into errors.
//!
//! On some damaged files sled panics instead of returning an error. Where that can happen the call
//! goes through [`catching`], and the panic becomes a text for an error. The application may call
//! [`panic_is_caught`] in its panic hook, so that an operator is told of damage once and in words,
//! and is not shown a backtrace as well.
//!
//! It also panics if the last sync fails while it is dropped, which would end a process whose disk
//! has failed with a panic instead of its error. [`CatchOnDrop`] drops it through `catching`, too.

use std::cell::Cell;
use std::ops::Deref;
use std::panic::{AssertUnwindSafe, catch_unwind};

thread_local! {
    static CATCHING: Cell<bool> = const { Cell::new(false) };
}

/// Returns whether a panic of this thread, at this moment, would become an error of the store.
pub fn panic_is_caught() -> bool {
    CATCHING.get()
}

/// Runs `work`, which may panic on damaged files, and returns a panic's message as the error. Data
/// that `work` left half updated must not be used afterwards.
pub(crate) fn catching<T>(work: impl FnOnce() -> T) -> Result<T, String> {
    let outer = CATCHING.replace(true);
    let result = catch_unwind(AssertUnwindSafe(work));
    CATCHING.set(outer);

    result.map_err(|panic| {
        let text = panic
            .downcast_ref::<String>()
            .map(String::as_str)
            .or_else(|| panic.downcast_ref::<&str>().copied())
            .unwrap_or("for an unknown reason");
        format!("the store gave up on it: {text}")
    })
}

/// Holds a value whose drop may panic. Such a panic is logged, and goes no further.
pub(crate) struct CatchOnDrop<T>(Option<T>);

impl<T> CatchOnDrop<T> {
    pub(crate) fn new(held: T) -> Self {
        Self(Some(held))
    }
}

impl<T> Deref for CatchOnDrop<T> {
    type Target = T;

    fn deref(&self) -> &T {
        self.0.as_ref().expect("it is held until it is dropped")
    }
}

impl<T> Drop for CatchOnDrop<T> {
    fn drop(&mut self) {
        let held = self.0.take();
        if let Err(reason) = catching(|| drop(held)) {
            tracing::error!(%reason, "the store could not be closed as it should be");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panic_in_drop_is_caught() {
        struct Failing {
            number: u8,
        }
        impl Drop for Failing {
            fn drop(&mut self) {
                panic!("the last sync failed");
            }
        }
        let held = CatchOnDrop::new(Failing { number: 7 });
        assert_eq!(held.number, 7);
        drop(held);
        assert!(!panic_is_caught());
    }

    #[test]
    fn a_panic_is_given_as_a_text_and_is_known_to_be_caught() {
        assert_eq!(catching(|| 7), Ok(7));
        let number = 7;
        for (outcome, expected) in [
            (catching(|| panic!("cannot find pid {number}")), "pid 7"),
            (catching(|| panic!("torn")), "torn"),
        ] {
            let outcome: Result<(), String> = outcome;
            assert!(outcome.is_err_and(|text| text.contains(expected)));
        }
        assert!(!panic_is_caught());
        assert_eq!(catching(panic_is_caught), Ok(true));
        let nested = catching(|| (catching(|| ()), panic_is_caught()));
        assert_eq!(nested, Ok((Ok(()), true)));
        assert!(!panic_is_caught());
    }
}
