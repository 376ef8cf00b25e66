//! A limit whose value depends on the format.

use crate::values::gate;

/// The longest value, in bytes, that the builds of earlier formats can store.
pub(crate) const MAX_VALUE_BYTES: Limit = Limit::removed(7 * 1024);

/// A limit that [`gate::RAISES_LIMITS`] has raised. An entry of an earlier format is decided by the
/// former value, as the builds of that format decide it.
#[derive(Clone, Copy, Debug)]
pub struct Limit {
    former: usize,
    raised: usize,
}

impl Limit {
    pub const fn raised(from: usize, to: usize) -> Limit {
        Limit { former: from, raised: to }
    }

    /// A limit that only earlier formats have.
    pub const fn removed(former: usize) -> Limit {
        Limit::raised(former, usize::MAX)
    }

    /// The value in `format`.
    pub const fn at(self, format: u32) -> usize {
        if gate::RAISES_LIMITS.is_enabled(format) { self.raised } else { self.former }
    }
}
