//! The kinds of commands that the workload must bring about.
//!
//! These are all variants of `Command` and of the enums inside it.

#[path = "../../src/booking/tests/it/released/variants.rs"]
mod variants;

use std::fmt;

use mesto_booking::Command;

/// The tag of a command, and that of its inner enum if it has one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Kind(usize, Option<usize>);

impl Kind {
    pub(crate) fn all() -> impl Iterator<Item = Self> {
        (0..variants::names::<Command>().len()).flat_map(|tag| match inner_names(tag) {
            Some(names) => (0..names.len()).map(|inner| Self(tag, Some(inner))).collect(),
            None => vec![Self(tag, None)],
        })
    }

    pub(crate) fn of(command: &Command) -> Self {
        let bytes = variants::body(command);
        let tag = usize::from(bytes[0]);
        Self(tag, inner_names(tag).map(|_| usize::from(bytes[1])))
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(variants::names::<Command>()[self.0])?;
        match inner_names(self.0).zip(self.1) {
            Some((names, inner)) => write!(f, " {}", names[inner]),
            None => Ok(()),
        }
    }
}

fn inner_names(tag: usize) -> Option<&'static [&'static str]> {
    let mut nested = variants::nested().into_iter();
    nested.find_map(|(outer, names)| (usize::from(outer) == tag).then_some(names))
}
