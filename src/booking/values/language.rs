//! The stored language of a user or of the cluster.
//!
//! Any well-formed tag can be stored, so that `apply` does not depend on which translations a build
//! has.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error as _};

use crate::values::{Since, TextError};

const MAX_TAG_BYTES: usize = 15;

/// A language that emails are written in. Format 6 has only the first two.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Language {
    English,
    Russian,
    Other(Since<7>, LanguageTag),
}

/// A BCP 47 tag such as `de` or `pt-BR`, other than `en` and `ru`. It is padded with zeros.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct LanguageTag([u8; MAX_TAG_BYTES]);

impl Language {
    pub fn tag(&self) -> &str {
        match self {
            Self::English => "en",
            Self::Russian => "ru",
            Self::Other(_, tag) => tag.as_str(),
        }
    }
}

impl FromStr for Language {
    type Err = TextError;

    fn from_str(tag: &str) -> Result<Self, TextError> {
        match tag {
            "en" => Ok(Self::English),
            "ru" => Ok(Self::Russian),
            _ if is_well_formed(tag) && tag.len() <= MAX_TAG_BYTES => {
                let mut bytes = [0; MAX_TAG_BYTES];
                bytes[..tag.len()].copy_from_slice(tag.as_bytes());
                Ok(Self::Other(Since, LanguageTag(bytes)))
            }
            _ => Err(TextError::Malformed),
        }
    }
}

/// Whether `tag` is two or three lower-case letters, followed by any number of subtags.
fn is_well_formed(tag: &str) -> bool {
    let is_primary = |part: &str| {
        matches!(part.len(), 2 | 3) && part.bytes().all(|byte| byte.is_ascii_lowercase())
    };
    let is_subtag = |part: &str| {
        matches!(part.len(), 2..=8) && part.bytes().all(|byte| byte.is_ascii_alphanumeric())
    };

    let mut parts = tag.split('-');
    parts.next().is_some_and(is_primary) && parts.all(is_subtag)
}

impl LanguageTag {
    fn as_str(&self) -> &str {
        let padded = str::from_utf8(&self.0).expect("a tag is ASCII");
        padded.trim_end_matches('\0')
    }
}

impl fmt::Debug for LanguageTag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl Serialize for LanguageTag {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.as_str())
    }
}

impl<'de> Deserialize<'de> for LanguageTag {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        match String::deserialize(deserializer)?.parse() {
            Ok(Language::Other(_, tag)) => Ok(tag),
            // English and Russian have one encoding, the released one.
            _ => Err(D::Error::custom("not the tag of another language")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::values::{
        DecodeError,
        codec::{decode, encode},
    };

    #[test]
    fn english_and_russian_keep_their_bytes_and_others_need_format_7() {
        for (tag, bytes) in [
            ("en", &b"\x01\x00"[..]),
            ("ru", b"\x01\x01"),
            ("de", b"\x03\x07\x01\x02\x02de"),
            ("pt-BR", b"\x03\x07\x01\x02\x05pt-BR"),
        ] {
            let language: Language = tag.parse().expect("a tag");
            assert_eq!(language.tag(), tag);
            assert_eq!(encode(&language), bytes);
            assert_eq!(decode(bytes), Ok(language));
        }
        for bytes in [&b"\x01\x02\x02de"[..], b"\x03\x07\x01\x02\x02en"] {
            assert_eq!(decode::<Language>(bytes), Err(DecodeError::Malformed));
        }
    }

    #[test]
    fn a_malformed_tag_is_refused() {
        for tag in ["", "d", "DE", "de-", "de_AT", "ру", "de-Latn-DE-1996a"] {
            assert_eq!(tag.parse::<Language>(), Err(TextError::Malformed), "{tag}");
        }
    }
}
