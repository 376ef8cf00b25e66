//! Storage formats: how commands and records grow without changing the bytes of older ones.
//!
//! A format is a number for everything that is stored, sent through the log and decided. A value is
//! encoded in the oldest format that can hold it, so a value that uses nothing new keeps its bytes,
//! and no stored value is ever rewritten. [`codec`](crate::values::codec) puts the format in front
//! of a value that needs more than [`OLDEST`].
//!
//! Each type declares which format it needs, at any depth of a command or record: [`Added`] is an
//! optional field and [`Since`] marks a new command. From that alone, the service refuses a command
//! that the cluster cannot take yet, and [`apply`](crate::apply::apply) replies to it as an older
//! build would.
//!
//! A decision that a format changes has a [gate](crate::values::gate). `docs/internals/formats.md`
//! lists what each format adds.

use std::cell::Cell;
use std::ops::{Deref, DerefMut};

use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The oldest format that this build reads and decides by.
pub const OLDEST: u32 = 6;
pub const NEWEST: u32 = 13;

thread_local! {
    /// The format of the bytes that are being read or written. serde passes no context down to a
    /// field, so it is here, for the length of one call of [`within`]. Nothing is carried from one
    /// call to the next.
    static CURRENT: Cell<u32> = const { Cell::new(NEWEST) };
}

/// Runs one encoding or decoding in `format`. Also returns the format that the value turned out to
/// need.
pub(crate) fn within<T>(format: u32, work: impl FnOnce() -> T) -> (T, u32) {
    let outer = CURRENT.replace(format);
    let result = work();
    (result, CURRENT.replace(outer))
}

/// For `Serialize`: the value that is being written needs this format.
pub(crate) fn require(format: u32) {
    CURRENT.set(CURRENT.get().max(format));
}

/// Whether the bytes that are being read or written have at least this format.
pub(crate) fn has(format: u32) -> bool {
    CURRENT.get() >= format
}

/// An optional field that came with `FORMAT`. Older bytes read as `None`, and `None` needs no new
/// format.
///
/// It dereferences to its `Option`, so code reads it like one: `desk.note.is_some()`,
/// `desk.note.as_ref()`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Added<const FORMAT: u32, T>(pub Option<T>);

/// A switch that came with `FORMAT`: `Some(())` is on, and `None` is off. It is not a `bool`,
/// because a value in which it is off must keep the bytes of the older format.
pub type AddedFlag<const FORMAT: u32> = Added<FORMAT, ()>;

impl<const FORMAT: u32, T> Added<FORMAT, T> {
    /// A copy of the value.
    pub const fn get(&self) -> Option<T>
    where
        T: Copy,
    {
        self.0
    }

    /// A clone of the value.
    pub fn cloned(&self) -> Option<T>
    where
        T: Clone,
    {
        self.0.clone()
    }

    pub fn into_inner(self) -> Option<T> {
        self.0
    }
}

impl<const FORMAT: u32, T> Deref for Added<FORMAT, T> {
    type Target = Option<T>;

    fn deref(&self) -> &Option<T> {
        &self.0
    }
}

impl<const FORMAT: u32, T> DerefMut for Added<FORMAT, T> {
    fn deref_mut(&mut self) -> &mut Option<T> {
        &mut self.0
    }
}

impl<const FORMAT: u32, T> Default for Added<FORMAT, T> {
    fn default() -> Self {
        Self(None)
    }
}

impl<const FORMAT: u32, T: Serialize> Serialize for Added<FORMAT, T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.0.is_some() {
            require(FORMAT);
        }
        if has(FORMAT) { self.0.serialize(serializer) } else { serializer.serialize_unit() }
    }
}

impl<'de, const FORMAT: u32, T: Deserialize<'de>> Deserialize<'de> for Added<FORMAT, T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if has(FORMAT) { Option::deserialize(deserializer).map(Self) } else { Ok(Self(None)) }
    }
}

/// A field without bytes that marks an enum variant, such as a command, as having come with
/// `FORMAT`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Since<const FORMAT: u32>;

impl<const FORMAT: u32> Serialize for Since<FORMAT> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        require(FORMAT);
        serializer.serialize_unit()
    }
}

impl<'de, const FORMAT: u32> Deserialize<'de> for Since<FORMAT> {
    fn deserialize<D: Deserializer<'de>>(_: D) -> Result<Self, D::Error> {
        if has(FORMAT) {
            Ok(Self)
        } else {
            Err(D::Error::custom("the variant is newer than its encoding"))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::values::{
        DecodeError,
        codec::{decode, encode, format_of},
    };

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Released {
        id: u8,
        seats: u8,
    }

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Grown {
        id: u8,
        title: Added<7, String>,
        seats: u8,
    }

    fn grown(id: u8, title: Option<&str>) -> Grown {
        let title = Added(title.map(str::to_owned));
        Grown { id, title, seats: 4 }
    }

    #[test]
    fn a_record_without_its_new_field_keeps_its_bytes() {
        let released = encode(&vec![Released { id: 1, seats: 4 }]);
        assert_eq!(encode(&vec![grown(1, None)]), released);
        assert_eq!(decode(&released), Ok(vec![grown(1, None)]));
        assert_eq!(format_of(&released), OLDEST);
    }

    #[test]
    fn a_new_field_at_any_depth_raises_the_format_of_the_whole_value() {
        let mixed = vec![grown(1, None), grown(2, Some("a")), grown(3, None)];
        let bytes = encode(&mixed);
        assert_eq!(bytes, [3, 7, 1, 3, 1, 0, 4, 2, 1, 1, b'a', 4, 3, 0, 4]);
        assert_eq!(format_of(&bytes), 7);
        assert_eq!(decode(&bytes), Ok(mixed));
        assert_eq!(format_of(&encode(&grown(1, None))), OLDEST);
    }

    #[test]
    fn a_new_variant_exists_only_in_its_format() {
        #[derive(Debug, PartialEq, Serialize, Deserialize)]
        enum Command {
            Old,
            New(Since<7>),
        }
        assert_eq!(encode(&Command::Old), [1, 0]);
        assert_eq!(encode(&Command::New(Since)), [3, 7, 1, 1]);
        assert_eq!(decode(&[3, 7, 1, 1]), Ok(Command::New(Since)));
        assert_eq!(decode::<Command>(&[1, 1]), Err(DecodeError::Malformed));
    }

    #[test]
    fn a_format_that_this_build_lacks_is_refused() {
        for format in [0, OLDEST, NEWEST + 1] {
            let bytes = [3, u8::try_from(format).expect("it is small"), 1, 0];
            assert_eq!(decode::<u8>(&bytes), Err(DecodeError::UnknownFormat(format)));
        }
    }
}
