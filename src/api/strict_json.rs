//! Strict JSON deserialization.
//!
//! A struct must be an object, a tuple must have its exact length, and a map has each key once.
//!
//! serde also reads a struct from an array, so `[null, null]` would be a whole invitation. It reads
//! an enum variant from `{"name": null}`. And if an array is longer than its tuple, serde_json
//! calls the body malformed, although it is valid JSON. [`Strict`] sits between serde_json and the
//! types, at every level of nesting, and passes everything else through.
//!
//! An enum variant must be a plain name. Variants with data are not supported, and values that
//! serde buffers (`flatten`, `untagged`) are not checked: no request has either.

use std::{collections::BTreeSet, fmt};

use serde::{
    Deserializer,
    de::{
        DeserializeSeed, Error, IgnoredAny, IntoDeserializer, MapAccess, SeqAccess, Unexpected,
        Visitor,
    },
};

/// A deserializer that reads structs from objects only, and tuples from lists of their length.
pub(super) struct Strict<D>(pub D);

/// A restriction on a value's type, in addition to those of its visitor.
#[derive(Clone, Copy)]
enum Shape {
    /// Whatever the visitor takes.
    Any,
    /// An object, and not a list.
    Object,
    /// A list with no elements beyond those that the visitor reads.
    Tuple,
    /// An object with each key once. serde would keep the last value and drop the others.
    Map,
}

/// A visitor that enforces a shape, and keeps nested values strict.
struct Shaped<V> {
    visitor: V,
    shape: Shape,
}

/// A visitor that reads an enum variant from a string, and from nothing else.
struct VariantName<V>(V);

/// Wraps the contents of a list or an object, so that each value is read through [`Strict`].
struct Nested<A>(A);

/// The members of an object, which refuse a key that has been seen before.
struct UniqueKeys<A> {
    members: A,
    seen: BTreeSet<String>,
}

/// Forwards each of these methods of `Deserializer`, with a visitor that enforces the shape.
macro_rules! read {
    ($($method:ident($($name:ident: $type:ty),*) $shape:ident;)*) => {$(
        fn $method<V: Visitor<'de>>(
            self,
            $($name: $type,)*
            visitor: V,
        ) -> Result<V::Value, D::Error> {
            self.0.$method($($name,)* Shaped { visitor, shape: Shape::$shape })
        }
    )*};
}

impl<'de, D: Deserializer<'de>> Deserializer<'de> for Strict<D> {
    type Error = D::Error;

    read! {
        deserialize_struct(name: &'static str, fields: &'static [&'static str]) Object;
        deserialize_tuple(length: usize) Tuple;
        deserialize_tuple_struct(name: &'static str, length: usize) Tuple;
        deserialize_any() Any;
        deserialize_bool() Any;
        deserialize_i8() Any;
        deserialize_i16() Any;
        deserialize_i32() Any;
        deserialize_i64() Any;
        deserialize_i128() Any;
        deserialize_u8() Any;
        deserialize_u16() Any;
        deserialize_u32() Any;
        deserialize_u64() Any;
        deserialize_u128() Any;
        deserialize_f32() Any;
        deserialize_f64() Any;
        deserialize_char() Any;
        deserialize_str() Any;
        deserialize_string() Any;
        deserialize_bytes() Any;
        deserialize_byte_buf() Any;
        deserialize_option() Any;
        deserialize_unit() Any;
        deserialize_unit_struct(name: &'static str) Any;
        deserialize_newtype_struct(name: &'static str) Any;
        deserialize_seq() Any;
        deserialize_map() Map;
        deserialize_identifier() Any;
        deserialize_ignored_any() Any;
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _name: &'static str,
        _variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, D::Error> {
        self.0.deserialize_any(VariantName(visitor))
    }

    fn is_human_readable(&self) -> bool {
        self.0.is_human_readable()
    }
}

/// Forwards each of these methods of `Visitor` unchanged.
macro_rules! visit {
    ($($method:ident($type:ty);)*) => {$(
        fn $method<E: Error>(self, value: $type) -> Result<V::Value, E> {
            self.visitor.$method(value)
        }
    )*};
}

impl<'de, V: Visitor<'de>> Visitor<'de> for Shaped<V> {
    type Value = V::Value;

    visit! {
        visit_bool(bool);
        visit_i8(i8);
        visit_i16(i16);
        visit_i32(i32);
        visit_i64(i64);
        visit_i128(i128);
        visit_u8(u8);
        visit_u16(u16);
        visit_u32(u32);
        visit_u64(u64);
        visit_u128(u128);
        visit_f32(f32);
        visit_f64(f64);
        visit_char(char);
        visit_str(&str);
        visit_borrowed_str(&'de str);
        visit_string(String);
        visit_bytes(&[u8]);
        visit_borrowed_bytes(&'de [u8]);
        visit_byte_buf(Vec<u8>);
    }

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.visitor.expecting(formatter)
    }

    fn visit_none<E: Error>(self) -> Result<V::Value, E> {
        self.visitor.visit_none()
    }

    fn visit_unit<E: Error>(self) -> Result<V::Value, E> {
        self.visitor.visit_unit()
    }

    fn visit_some<D: Deserializer<'de>>(self, value: D) -> Result<V::Value, D::Error> {
        self.visitor.visit_some(Strict(value))
    }

    fn visit_newtype_struct<D: Deserializer<'de>>(self, value: D) -> Result<V::Value, D::Error> {
        self.visitor.visit_newtype_struct(Strict(value))
    }

    fn visit_map<A: MapAccess<'de>>(self, members: A) -> Result<V::Value, A::Error> {
        match self.shape {
            Shape::Map => self
                .visitor
                .visit_map(UniqueKeys { members: Nested(members), seen: BTreeSet::new() }),
            _ => self.visitor.visit_map(Nested(members)),
        }
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<V::Value, A::Error> {
        match self.shape {
            Shape::Any | Shape::Map => self.visitor.visit_seq(Nested(items)),
            Shape::Object => Err(A::Error::invalid_type(Unexpected::Seq, &self)),
            Shape::Tuple => {
                let value = self.visitor.visit_seq(Nested(&mut items))?;
                match items.next_element::<IgnoredAny>()? {
                    None => Ok(value),
                    Some(_) => Err(A::Error::custom("the list is too long")),
                }
            }
        }
    }
}

impl<'de, V: Visitor<'de>> Visitor<'de> for VariantName<V> {
    type Value = V::Value;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.expecting(formatter)
    }

    fn visit_str<E: Error>(self, name: &str) -> Result<V::Value, E> {
        self.0.visit_enum(name.into_deserializer())
    }
}

impl<'de, A: SeqAccess<'de>> SeqAccess<'de> for Nested<A> {
    type Error = A::Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, A::Error> {
        self.0.next_element_seed(Nested(seed))
    }

    fn size_hint(&self) -> Option<usize> {
        self.0.size_hint()
    }
}

impl<'de, A: MapAccess<'de>> MapAccess<'de> for Nested<A> {
    type Error = A::Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, A::Error> {
        self.0.next_key_seed(seed)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, A::Error> {
        self.0.next_value_seed(Nested(seed))
    }

    fn size_hint(&self) -> Option<usize> {
        self.0.size_hint()
    }
}

impl<'de, A: MapAccess<'de>> MapAccess<'de> for UniqueKeys<A> {
    type Error = A::Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, A::Error> {
        let Some(key) = self.members.next_key::<String>()? else {
            return Ok(None);
        };
        if !self.seen.insert(key.clone()) {
            // This is serde's wording for a struct's field, which `bad_field` recognizes.
            return Err(A::Error::custom(format!("duplicate field `{key}`")));
        }

        seed.deserialize(key.into_deserializer()).map(Some)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, A::Error> {
        self.members.next_value_seed(seed)
    }
}

impl<'de, S: DeserializeSeed<'de>> DeserializeSeed<'de> for Nested<S> {
    type Value = S::Value;

    fn deserialize<D: Deserializer<'de>>(self, value: D) -> Result<S::Value, D::Error> {
        self.0.deserialize(Strict(value))
    }
}
