//! The consistency that a read asks for, the view that it gets, and its result.

use crate::shared::{Caller, Failure};
use mesto_booking::{Instant, Stamp, Store, View};

/// How fresh a read must be.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Consistency {
    /// Everything that was acknowledged anywhere before the read is in it.
    #[default]
    Linearizable,
    /// This node's state at once.
    Local {
        /// How old it may be at most.
        max_staleness_ms: Option<u64>,
    },
}

impl Consistency {
    /// This node's state at once, however old.
    pub const LOCAL: Self = Self::Local { max_staleness_ms: None };
}

/// A value, and the log index of the state that it was read from.
#[derive(Debug, Clone)]
pub struct Indexed<T> {
    pub value: T,
    /// The log index that it reflects.
    pub index: u64,
}

impl<T> Indexed<T> {
    /// Converts the value, and keeps the index.
    pub fn map<U>(self, convert: impl FnOnce(T) -> U) -> Indexed<U> {
        Indexed { value: convert(self.value), index: self.index }
    }
}

impl<T> Indexed<Option<T>> {
    /// Unwraps the value, or fails with `missing`.
    pub(crate) fn found_or(self, missing: Failure) -> Result<Indexed<T>, Failure> {
        self.map(|value| value.ok_or(missing)).transpose()
    }
}

impl<T> Indexed<Result<T, Failure>> {
    /// Moves the value's error outward.
    pub(crate) fn transpose(self) -> Result<Indexed<T>, Failure> {
        let value = self.value?;
        Ok(Indexed { value, index: self.index })
    }
}

/// The view of a read: one consistent state and the time.
pub struct ReadView<'a> {
    pub store: &'a dyn Store,
    /// The later of replicated and local time.
    pub now: Instant,
    /// Replicated time: the stamp of the last entry.
    pub stamped: Instant,
    /// The log index of the state.
    pub index: u64,
    /// The active format, by which the booking rules are applied.
    pub format: u32,
    /// The caller as this state has them; `None` in an anonymous read.
    pub caller: Option<Caller>,
    /// Whether the viewer is a stranger: not signed in, no longer a member, or with an address that
    /// they must still verify. The store then hides private spaces.
    pub sees_only_public: bool,
}

impl ReadView<'_> {
    /// This view in the form that the booking rules take.
    pub(crate) fn judged(&self) -> View<'_> {
        View { store: self.store, now: self.now, format: self.format }
    }

    /// The stamp of the last entry.
    pub(crate) fn stamp(&self) -> Stamp {
        Stamp { index: self.index, now: self.stamped, format: self.format }
    }
}

impl ReadView<'_> {
    /// Whether the viewer may learn who the members are.
    pub(crate) fn shows_names(&self) -> bool {
        !self.sees_only_public && self.caller.is_none_or(|caller| caller.is_admitted)
    }
}
