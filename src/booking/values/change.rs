//! A change to one optional field: keep it, clear it, or set it.

use std::ops::Deref;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::values::Added;

/// A change that a request or a command makes to an optional field.
///
/// | | in JSON | in stored bytes |
/// |---|---|---|
/// | `Keep` | the field is absent | as `None` |
/// | `Clear` | `null` | as `Some(None)` |
/// | `Set(value)` | the value | as `Some(Some(value))` |
///
/// In JSON, the field needs `#[serde(default)]`, and `skip_serializing_if = "Change::is_keep"` if
/// it is ever written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Change<T> {
    #[default]
    Keep,
    Clear,
    Set(T),
}

impl<T> Change<T> {
    /// The change that makes a field equal to `value`.
    pub fn to(value: Option<T>) -> Self {
        value.map_or(Self::Clear, Self::Set)
    }

    /// The change that sets a field to `value`, or keeps it if there is none.
    pub fn set_or_keep(value: Option<T>) -> Self {
        value.map_or(Self::Keep, Self::Set)
    }

    pub const fn is_keep(&self) -> bool {
        matches!(self, Self::Keep)
    }

    pub const fn is_set(&self) -> bool {
        matches!(self, Self::Set(_))
    }

    /// The value that is set, if any.
    pub fn value(self) -> Option<T> {
        self.applied_to(None)
    }

    /// The field's value after this change, where it was `current` before.
    pub fn applied_to(self, current: Option<T>) -> Option<T> {
        match self {
            Self::Keep => current,
            Self::Clear => None,
            Self::Set(value) => Some(value),
        }
    }

    /// The field's new value, or `None` if it is kept. This is for `if let` and `?`.
    pub fn new_value(self) -> Option<Option<T>> {
        if self.is_keep() { None } else { Some(self.value()) }
    }

    /// This change, or `other` if this one keeps the field.
    #[must_use]
    pub fn or(self, other: Self) -> Self {
        if self.is_keep() { other } else { self }
    }

    /// Whether this change gives a field of `current` another value.
    pub fn alters(&self, current: Option<&T>) -> bool
    where
        T: PartialEq,
    {
        self.as_ref().applied_to(current) != current
    }

    /// This change, or `Keep` if it would leave a field of `current` as it is.
    #[must_use]
    pub fn if_different(self, current: Option<&T>) -> Self
    where
        T: PartialEq,
    {
        if self.alters(current) { self } else { Self::Keep }
    }

    /// Returns this change, and leaves `Keep` in its place.
    pub fn take(&mut self) -> Self {
        std::mem::replace(self, Self::Keep)
    }

    pub const fn as_ref(&self) -> Change<&T> {
        match self {
            Self::Keep => Change::Keep,
            Self::Clear => Change::Clear,
            Self::Set(value) => Change::Set(value),
        }
    }

    pub fn as_deref(&self) -> Change<&T::Target>
    where
        T: Deref,
    {
        self.as_ref().map(Deref::deref)
    }

    pub fn map<U>(self, convert: impl FnOnce(T) -> U) -> Change<U> {
        self.and_then(|value| Some(convert(value)))
    }

    /// Converts the value that is set. The field is cleared if `convert` returns `None`.
    pub fn and_then<U>(self, convert: impl FnOnce(T) -> Option<U>) -> Change<U> {
        match self {
            Self::Keep => Change::Keep,
            Self::Clear => Change::Clear,
            Self::Set(value) => Change::to(convert(value)),
        }
    }

    /// Converts the value that is set, or returns the error of `convert`.
    pub fn try_map<U, E>(self, convert: impl FnOnce(T) -> Result<U, E>) -> Result<Change<U>, E> {
        self.try_and_then(|value| convert(value).map(Some))
    }

    /// Like [`Self::and_then`], for a `convert` that can fail.
    pub fn try_and_then<U, E>(
        self,
        convert: impl FnOnce(T) -> Result<Option<U>, E>,
    ) -> Result<Change<U>, E> {
        match self {
            Self::Keep => Ok(Change::Keep),
            Self::Clear => Ok(Change::Clear),
            Self::Set(value) => convert(value).map(Change::to),
        }
    }
}

impl<T> From<Option<Option<T>>> for Change<T> {
    fn from(new_value: Option<Option<T>>) -> Self {
        new_value.map_or(Self::Keep, Self::to)
    }
}

impl<T: Serialize> Serialize for Change<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.as_ref().new_value().serialize(serializer)
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Change<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        // serde reads an absent `Option` as `None`, so a field that lacks `#[serde(default)]`
        // would be cleared by every request. Inside a struct, it is an error instead.
        #[derive(Deserialize)]
        struct Present<T>(Option<T>);

        if deserializer.is_human_readable() {
            Present::deserialize(deserializer).map(|present| Self::to(present.0))
        } else {
            Option::<Option<T>>::deserialize(deserializer).map(Self::from)
        }
    }
}

/// A [`Change`] that came with `FORMAT`, as [`Added`] is an `Option` that did. Older bytes read as
/// `Keep`, and `Keep` needs no new format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AddedChange<const FORMAT: u32, T>(pub Change<T>);

impl<const FORMAT: u32, T> Default for AddedChange<FORMAT, T> {
    fn default() -> Self {
        Self(Change::Keep)
    }
}

impl<const FORMAT: u32, T> Deref for AddedChange<FORMAT, T> {
    type Target = Change<T>;

    fn deref(&self) -> &Change<T> {
        &self.0
    }
}

impl<const FORMAT: u32, T: Serialize> Serialize for AddedChange<FORMAT, T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Added::<FORMAT, _>(self.0.as_ref().new_value()).serialize(serializer)
    }
}

impl<'de, const FORMAT: u32, T: Deserialize<'de>> Deserialize<'de> for AddedChange<FORMAT, T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let stored = Added::<FORMAT, Option<T>>::deserialize(deserializer)?;
        Ok(Self(stored.into_inner().into()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::values::codec::{decode, encode};

    const CHANGES: [(Change<u8>, Option<Option<u8>>); 3] =
        [(Change::Keep, None), (Change::Clear, Some(None)), (Change::Set(5), Some(Some(5)))];

    #[test]
    fn has_the_bytes_of_nested_options() {
        for (change, options) in CHANGES {
            let bytes = encode(&options);
            assert_eq!(encode(&change), bytes);
            assert_eq!(decode(&bytes), Ok(change));
        }
    }

    #[test]
    fn added_change_has_the_bytes_of_added() {
        for (change, options) in CHANGES {
            let bytes = encode(&Added::<7, _>(options));
            assert_eq!(encode(&AddedChange::<7, _>(change)), bytes);
            assert_eq!(decode(&bytes), Ok(AddedChange::<7, _>(change)));
        }
    }

    #[test]
    fn applies_to_a_field() {
        let after = CHANGES.map(|(change, _)| change.applied_to(Some(1)));
        assert_eq!(after, [Some(1), None, Some(5)]);
    }

    #[test]
    fn only_another_value_alters_a_field() {
        let alters = |current| CHANGES.map(|(change, _)| change.alters(current));
        assert_eq!(alters(None), [false, false, true]);
        assert_eq!(alters(Some(&1)), [false, true, true]);
        assert_eq!(alters(Some(&5)), [false, true, false]);
    }
}
