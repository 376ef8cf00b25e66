//! A language in requests and responses: the tag of one that this build has emails in.

use std::sync::LazyLock;

use mesto_booking::model::Language;
use mesto_service::shared::i18n::Texts;
use mesto_service::use_cases::mail;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error as _};
use utoipa::{
    PartialSchema, ToSchema,
    openapi::{ObjectBuilder, RefOr, Schema, Type},
};

static TAGS: LazyLock<Vec<&str>> =
    LazyLock::new(|| mail::languages().iter().map(|texts| texts.tag).collect());

/// A stored language that this build lacks is shown as English, in which its emails are written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LanguageBody(pub Language);

impl Serialize for LanguageBody {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(Texts::of(self.0).tag)
    }
}

impl<'de> Deserialize<'de> for LanguageBody {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let tag = String::deserialize(deserializer)?;
        match tag.parse() {
            Ok(language) if TAGS.contains(&tag.as_str()) => Ok(Self(language)),
            _ => Err(D::Error::unknown_variant(&tag, TAGS.as_slice())),
        }
    }
}

impl PartialSchema for LanguageBody {
    fn schema() -> RefOr<Schema> {
        let schema = ObjectBuilder::new()
            .schema_type(Type::String)
            .description(Some("A language of emails, as a BCP 47 tag."))
            .enum_values(Some(TAGS.iter().copied()));
        RefOr::T(Schema::Object(schema.build()))
    }
}

impl ToSchema for LanguageBody {}
