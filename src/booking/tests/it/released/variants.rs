//! The variants of the command enums, as serde knows them. The simulator includes this file too.

use mesto_booking::model::{
    AccessCommand, AcmeRecord, Batch, MailCommand, MeetingCommand, MembershipCommand,
    RotationCommand, SeriesCommand, SsoCommand, StatementCommand, WebhookCommand,
};
use mesto_booking::values::codec;
use mesto_booking::values::format::OLDEST;
use serde::{
    Serialize,
    de::{self, DeserializeOwned, value},
};

/// The tag of each command that starts with an enum of its own, and the names of that enum's
/// variants.
pub(crate) fn nested() -> [(u8, &'static [&'static str]); 11] {
    [
        (28, names::<AccessCommand>()),
        (39, names::<MailCommand>()),
        (40, names::<WebhookCommand>()),
        (41, names::<AcmeRecord>()),
        (47, names::<RotationCommand>()),
        (52, names::<MembershipCommand>()),
        (53, names::<Batch>()),
        (58, names::<SsoCommand>()),
        (65, names::<MeetingCommand>()),
        (68, names::<StatementCommand>()),
        (72, names::<SeriesCommand>()),
    ]
}

/// The names of an enum's variants, in the order of their tags.
pub(crate) fn names<T: DeserializeOwned>() -> &'static [&'static str] {
    let mut names = None;
    let _ = T::deserialize(NameReader(&mut names));
    names.expect("the type is an enum")
}

/// The encoding of a value without the codec's header. That of an enum starts with its tag.
pub(crate) fn body(value: &impl Serialize) -> Vec<u8> {
    let mut bytes = codec::encode(value);
    let has_format = codec::format_of(&bytes) > OLDEST;
    bytes.split_off(if has_format { 3 } else { 1 })
}

/// Keeps the names that an enum passes to its deserializer, and reads no value.
struct NameReader<'a>(&'a mut Option<&'static [&'static str]>);

impl<'de> de::Deserializer<'de> for NameReader<'_> {
    type Error = value::Error;

    fn deserialize_any<V: de::Visitor<'de>>(self, _: V) -> Result<V::Value, Self::Error> {
        Err(de::Error::custom("there is no value"))
    }

    fn deserialize_enum<V: de::Visitor<'de>>(
        self,
        _: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Self::Error> {
        *self.0 = Some(variants);
        self.deserialize_any(visitor)
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit unit_struct newtype_struct seq
        tuple tuple_struct map struct identifier ignored_any
    }
}
