//! Validated text types: their values are trimmed, bounded and free of control characters.
//!
//! Lengths are limited in characters. Format 6 also limits them to two bytes a character on
//! average, so a longer text needs format 7.

use serde::de::{Error as _, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;
use std::marker::PhantomData;
use std::str::FromStr;

use crate::values::{format, gate};

/// Why a text was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TextError {
    /// Nothing is left after trimming.
    #[error("must not be empty")]
    Empty,
    /// More than the type allows.
    #[error("must be at most {max_chars} characters")]
    TooLong {
        /// The most characters that fit.
        max_chars: usize,
    },
    /// A character or a form that this kind of text doesn't have.
    #[error("is not well formed")]
    Malformed,
}

/// Parses a string in the deserializer's buffer, without a copy.
struct Parser<T>(PhantomData<T>);

impl<T: FromStr<Err = TextError>> Visitor<'_> for Parser<T> {
    type Value = T;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a string")
    }

    fn visit_str<E: serde::de::Error>(self, text: &str) -> Result<T, E> {
        text.parse().map_err(E::custom)
    }
}

/// Declares a text type. `$parse` gets the trimmed text, and returns the value to store, or `None`
/// if it is malformed.
macro_rules! text {
    ($(#[$doc:meta])* $name:ident, $max_chars:literal, $parse:expr) => {
        text!($(#[$doc])* $name, $max_chars, $parse, is_wide);
    };
    // `$is_new` tells whether a text needs format 7.
    ($(#[$doc:meta])* $name:ident, $max_chars:literal, $parse:expr, $is_new:ident) => {
        $(#[$doc])*
        #[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name(String);

        impl $name {
            /// The most characters that fit.
            pub const MAX_CHARS: usize = $max_chars;

            pub fn as_str(&self) -> &str {
                &self.0
            }
        }

        impl FromStr for $name {
            type Err = TextError;

            fn from_str(text: &str) -> Result<Self, TextError> {
                let text = bounded(text, $max_chars)?;
                let parse: fn(&str) -> Option<String> = $parse;
                parse(text).map(Self).ok_or(TextError::Malformed)
            }
        }

        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                if $is_new(&self.0, $max_chars) {
                    format::require(gate::HAS_WIDE_TEXT.format());
                }
                serializer.serialize_str(&self.0)
            }
        }

        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                let text: Self = deserializer.deserialize_str(Parser(PhantomData))?;
                if $is_new(&text.0, $max_chars) && !format::has(gate::HAS_WIDE_TEXT.format()) {
                    return Err(D::Error::custom(TextError::TooLong { max_chars: $max_chars }));
                }
                Ok(text)
            }
        }

        impl From<$name> for String {
            fn from(text: $name) -> String {
                text.0
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(&self.0)
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Debug::fmt(&self.0, f)
            }
        }
    };
}

text!(
    /// An email address in lower case: a dot-atom, `@`, and a domain name of at least two labels.
    Email,
    254,
    email
);
text!(
    /// A user's name as the pages show it.
    DisplayName,
    100,
    line
);
text!(
    /// A phone number, as it was typed.
    Phone,
    60,
    line
);
text!(
    /// A note about a member that only staff see.
    StaffNote,
    500,
    line
);
text!(
    /// The part of an email address behind the `@`, in lower case: a host name of at least two labels.
    MailDomain,
    253,
    mail_domain
);
text!(
    /// The name that a client gives at sign-in, so that the user can recognise it in the list of sessions.
    ClientLabel,
    120,
    line
);
text!(
    /// The name of a space, a hall, a zone or an API token.
    Name,
    60,
    line
);
text!(
    /// The label of a desk (`A-12`), or a text on a floor plan.
    Label,
    24,
    line
);
text!(
    /// The owner's text for an accounting program: an article's code, or a customer's number.
    Code,
    40,
    line
);
text!(
    /// The title of a booking, such as the subject of a meeting.
    Title,
    100,
    line
);
text!(
    /// The description of a booking, such as an agenda or a video link. It may have several lines.
    Description,
    1_500,
    lines
);
text!(
    /// The description of a room. It may have several lines.
    RoomDescription,
    500,
    lines
);
text!(
    /// The street address of a space.
    StreetAddress,
    200,
    line
);
text!(
    /// The address on an invoice. It may have several lines.
    PostalAddress,
    300,
    lines
);
text!(
    /// The text in front of an invoice's number. QuickBooks takes 21 characters for both.
    NumberPrefix,
    12,
    line
);
text!(
    /// An `http` or `https` URL in visible ASCII.
    WebAddress,
    500,
    web_address
);
text!(
    /// Why a space is closed on a date, or a desk blocked.
    Reason,
    40,
    line
);
text!(
    /// An administrator's message to the users whose bookings are cancelled.
    Notice,
    280,
    line
);
text!(
    /// A name for addresses and filters: lower-case letters and digits in groups joined by single
    /// hyphens, starting with a letter (`nevsky`, `standing-desk`).
    Slug,
    40,
    slug
);
text!(
    /// An amenity of a desk (`standing-desk`, `Большой экран`). In format 6 it is a [`Slug`].
    Amenity,
    40,
    line,
    is_not_slug
);
text!(
    /// The name of a question in the API (`number_plate`): ASCII letters, digits, hyphens and underscores.
    QuestionKey,
    40,
    question_key
);
text!(
    /// The name of an IANA time zone (`Europe/Moscow`). Only its form is checked: whether the
    /// zone exists is known to the proposer, which holds the time-zone data.
    TimeZoneName,
    60,
    time_zone
);

impl Amenity {
    /// Whether it has the form of a [`Slug`].
    pub fn is_slug(&self) -> bool {
        is_slug(&self.0)
    }
}

impl Email {
    /// The address without a `+tag`, which mail servers ignore.
    pub fn mailbox(&self) -> String {
        let (name, domain) = self.0.rsplit_once('@').unwrap_or_default();
        format!("{}@{domain}", name.split('+').next().unwrap_or(name))
    }

    /// Whether it is an address of this domain itself, not of one below it.
    pub fn is_of(&self, domain: &MailDomain) -> bool {
        let own = self.0.rsplit_once('@').map(|(_, own)| own);
        own == Some(domain.as_str())
    }
}

/// Trims a text, and checks that it is neither empty nor too long.
fn bounded(text: &str, max_chars: usize) -> Result<&str, TextError> {
    let text = text.trim();
    if text.is_empty() {
        return Err(TextError::Empty);
    }

    // A text has no more characters than bytes, so a short one needs no counting.
    if text.len() > max_chars && text.chars().nth(max_chars).is_some() {
        return Err(TextError::TooLong { max_chars });
    }
    Ok(text)
}

/// Whether a text has more bytes than format 6 allows.
fn is_wide(text: &str, max_chars: usize) -> bool {
    text.len() > max_chars * 2
}

fn is_not_slug(text: &str, _max_chars: usize) -> bool {
    !is_slug(text)
}

/// Accepts one line of text without hidden characters.
fn line(text: &str) -> Option<String> {
    let is_printable_ascii = text.bytes().all(|byte| matches!(byte, b' '..=b'~'));
    if is_printable_ascii || !text.contains(is_hidden) {
        return Some(text.to_owned());
    }

    let chars: Vec<char> = text.chars().collect();
    let is_allowed = |index: usize| !is_hidden(chars[index]) || is_visible_joiner(&chars, index);
    (0..chars.len()).all(is_allowed).then(|| text.to_owned())
}

/// Whether `c` is a control character, or an invisible mark that reorders or hides text. Such marks
/// would let one name look like another.
fn is_hidden(c: char) -> bool {
    c.is_control()
        || matches!(
            c,
            '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}'
        )
}

/// Whether the character at `index` is a zero-width joiner or non-joiner where it can have a
/// visible effect. Persian and Indian words need those, and so do some emoji.
fn is_visible_joiner(chars: &[char], index: usize) -> bool {
    // The Arabic script begins at U+0600, and the Indian scripts and emoji come after it.
    let can_join = |c: &char| *c >= '\u{600}' && !is_hidden(*c);

    matches!(chars[index], '\u{200c}' | '\u{200d}')
        && chars[..index].last().is_some_and(can_join)
        && chars.get(index + 1).is_some_and(can_join)
}

/// Accepts several lines. It turns every line ending into `\n`, and tabs into spaces.
fn lines(text: &str) -> Option<String> {
    let text = text.replace("\r\n", "\n").replace('\r', "\n").replace('\t', " ");
    text.lines().all(|part| line(part).is_some()).then_some(text)
}

fn slug(text: &str) -> Option<String> {
    is_slug(text).then(|| text.to_owned())
}

fn is_slug(text: &str) -> bool {
    let is_group = |group: &str| {
        !group.is_empty() && group.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit())
    };
    text.starts_with(|c: char| c.is_ascii_lowercase()) && text.split('-').all(is_group)
}

fn question_key(text: &str) -> Option<String> {
    let is_allowed = |b: u8| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'_');
    text.bytes().all(is_allowed).then(|| text.to_owned())
}

fn web_address(text: &str) -> Option<String> {
    let rest = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"))?;
    let is_valid = !rest.is_empty() && rest.bytes().all(|byte| byte.is_ascii_graphic());
    is_valid.then(|| text.to_owned())
}

fn time_zone(text: &str) -> Option<String> {
    let is_part = |part: &str| {
        part.starts_with(|c: char| c.is_ascii_alphabetic())
            && part.bytes().all(|b| b.is_ascii_alphanumeric() || matches!(b, b'_' | b'-' | b'+'))
    };
    text.split('/').all(is_part).then(|| text.to_owned())
}

/// The dot-atom form of RFC 5322 (no quoting, no comments), and a domain of host-name labels.
fn email(text: &str) -> Option<String> {
    let at = text.bytes().position(|byte| byte == b'@')?;
    let local = &text.as_bytes()[..at];
    let domain = &text[at + 1..];

    let is_allowed = |b: &u8| b.is_ascii_alphanumeric() || b"!#$%&'*+-/=?^_`{|}~".contains(b);
    let is_atom = |atom: &[u8]| !atom.is_empty() && atom.iter().all(is_allowed);
    let is_valid =
        local.len() <= 64 && local.split(|b| *b == b'.').all(is_atom) && is_domain(domain);
    is_valid.then(|| text.to_ascii_lowercase())
}

fn mail_domain(text: &str) -> Option<String> {
    is_domain(text).then(|| text.to_ascii_lowercase())
}

fn is_domain(text: &str) -> bool {
    let is_label = |label: &[u8]| {
        (1..=63).contains(&label.len())
            && label.first() != Some(&b'-')
            && label.last() != Some(&b'-')
            && label.iter().all(|b| b.is_ascii_alphanumeric() || *b == b'-')
    };

    let bytes = text.as_bytes();
    bytes.contains(&b'.') && bytes.split(|b| *b == b'.').all(is_label)
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test that cannot go on has failed")]
mod tests {
    use std::assert_matches;

    use super::*;

    /// Stored texts are parsed again when they are read, so a compiler's newer Unicode tables must
    /// not trim or refuse more.
    #[test]
    fn the_same_characters_are_spaces_and_controls_as_in_the_releases() {
        for character in '\0'..=char::MAX {
            let is_space = matches!(
                u32::from(character),
                0x9..=0xd | 0x20 | 0x85 | 0xa0 | 0x1680 | 0x2000..=0x200a | 0x2028 | 0x2029 | 0x202f | 0x205f | 0x3000
            );
            let is_control = matches!(u32::from(character), 0x0..=0x1f | 0x7f..=0x9f);

            assert_eq!(character.is_whitespace(), is_space, "{character:?}");
            assert_eq!(character.is_control(), is_control, "{character:?}");
        }
    }

    #[test]
    fn an_email_is_strict_and_lower_case() {
        let email: Email = " Anna.Ivanova+desk@Example.COM ".parse().unwrap();
        assert_eq!(email.as_str(), "anna.ivanova+desk@example.com");
        for text in [
            "anna",
            "anna@",
            "@example.com",
            "anna@example",
            "a@b@example.com",
            "a..b@example.com",
            ".a@example.com",
            "a@-b.com",
            "a@b-.com",
            "a@b..com",
            "a b@example.com",
            "a@exa mple.com",
            "анна@example.com",
            "a\0@example.com",
            "\"a\"@example.com",
        ] {
            assert_eq!(text.parse::<Email>(), Err(TextError::Malformed), "{text}");
        }
        assert_eq!("".parse::<Email>(), Err(TextError::Empty));
        let long = format!("{}@{}.com", "a".repeat(64), "b".repeat(190));
        assert_matches!(long.parse::<Email>(), Err(TextError::TooLong { .. }));
    }

    #[test]
    fn email_parts_have_separate_length_limits() {
        let email = |local: usize, host: usize| {
            let text = format!("{}@{}.com", "a".repeat(local), "b".repeat(host));
            text.parse::<Email>()
        };
        assert!(email(64, 63).is_ok());
        assert_eq!(email(65, 63), Err(TextError::Malformed));
        assert_eq!(email(64, 64), Err(TextError::Malformed));
    }

    #[test]
    fn address_matches_only_its_own_domain() {
        let email: Email = "anna@example.com".parse().unwrap();
        let is_of = |domain: &str| email.is_of(&domain.parse().unwrap());
        assert!(is_of("Example.COM"));
        for other in ["le.com", "mail.example.com", "com.example"] {
            assert!(!is_of(other), "{other}");
        }
        for bad in ["com", "@example.com", "exa mple.com", "-a.com", "a..b"] {
            assert!(bad.parse::<MailDomain>().is_err(), "{bad}");
        }
    }

    #[test]
    fn text_displays_its_value() {
        let label: Label = "A-12".parse().unwrap();
        assert_eq!(format!("{label} {label:?}"), "A-12 \"A-12\"");
        assert_eq!(String::from(label), "A-12");
    }

    #[test]
    fn names_are_trimmed_bounded_and_visible() {
        assert_eq!("  Тихая зона ".parse::<Name>().unwrap().as_str(), "Тихая зона");
        assert_eq!(" \t".parse::<Name>(), Err(TextError::Empty));
        assert_eq!("a\nb".parse::<Name>(), Err(TextError::Malformed));
        assert_eq!("a\u{202e}b".parse::<Name>(), Err(TextError::Malformed));
        // "My desks" in Persian, and a family.
        for joined in ["میز\u{200c}ها", "👩\u{200d}👧"] {
            assert!(joined.parse::<Name>().is_ok(), "{joined}");
        }
        for hidden in ["a\u{200d}b", "\u{200c}میز", "م\u{200d}\u{200d}م", "م\u{202e}م"] {
            assert_eq!(hidden.parse::<Name>(), Err(TextError::Malformed), "{hidden:?}");
        }
        let longest = "я".repeat(Name::MAX_CHARS);
        assert_eq!(longest.parse::<Name>().unwrap().as_str(), longest);
        assert!((longest + "я").parse::<Name>().is_err());
        assert!("🪑".repeat(Name::MAX_CHARS).parse::<Name>().is_ok());
        assert!("🪑".repeat(Name::MAX_CHARS + 1).parse::<Name>().is_err());
    }

    #[test]
    fn slugs_and_time_zones_have_their_form() {
        for good in ["nevsky", "standing-desk", "a1-2"] {
            assert_eq!(good.parse::<Slug>().unwrap().as_str(), good);
        }
        for bad in ["Nevsky", "1a", "-a", "a-", "a--b", "a_b", "a/b", "spc_0"] {
            assert_eq!(bad.parse::<Slug>(), Err(TextError::Malformed), "{bad}");
        }
        for good in ["Europe/Moscow", "UTC", "America/Argentina/Buenos_Aires", "Etc/GMT+3"] {
            assert!(good.parse::<TimeZoneName>().is_ok(), "{good}");
        }
        for bad in ["Europe//Moscow", "/UTC", "Europe/Mos cow", "../etc/passwd", "1/2"] {
            assert!(bad.parse::<TimeZoneName>().is_err(), "{bad}");
        }
    }
}
