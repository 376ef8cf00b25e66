//! Identifiers: numbers that the state machine assigns, and their text form.
//!
//! An id is `log index << 16 | ordinal within the entry`. It needs no randomness and no
//! counter, is unique by construction (an index is applied once), and sorts by age. The text
//! form is a prefix for the kind and thirteen characters of Crockford's base 32 in lower case,
//! most significant first, so that text sorts as the numbers do. Parsing is strict: one number
//! has exactly one text, and the kinds are never taken for one another.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

const ALPHABET: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";
const DIGITS: usize = 13;
const ORDINAL_BITS: u32 = 16;

/// The index of the log entry that assigned the id with this number.
pub const fn index_of(number: u64) -> u64 {
    number >> ORDINAL_BITS
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("must be the `id` that the API gave this kind of object, not its name")]
pub struct IdError;

macro_rules! id {
    ($(#[$doc:meta])* $name:ident, $prefix:literal) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub struct $name(u64);

        impl $name {
            /// The prefix of the text form.
            pub const PREFIX: &'static str = $prefix;

            /// Returns the id of the `ordinal`-th object that the log entry at `index` created,
            /// counted from 0 over all kinds.
            ///
            /// # Panics
            /// The index has more than 48 bits, which no log reaches.
            pub fn assigned(index: u64, ordinal: u16) -> Self {
                Self(number(index, ordinal))
            }

            /// The id with this number, as [`Self::number`] gave it.
            pub const fn from_number(number: u64) -> Self {
                Self(number)
            }

            /// The number, which sorts as ids do.
            pub const fn number(self) -> u64 {
                self.0
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                // In one piece, so that a `String` grows once.
                let mut text = [0; $prefix.len() + DIGITS];
                let (prefix, rest) = text.split_at_mut($prefix.len());
                prefix.copy_from_slice($prefix.as_bytes());
                rest.copy_from_slice(&digits(self.0));
                let text = std::str::from_utf8(&text).expect("prefixes and the alphabet are ASCII");
                f.write_str(text)
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Display::fmt(self, f)
            }
        }

        impl FromStr for $name {
            type Err = IdError;

            fn from_str(text: &str) -> Result<Self, IdError> {
                let digits = text.strip_prefix($prefix).ok_or(IdError)?;
                read_digits(digits).map(Self).ok_or(IdError)
            }
        }
    };
}

id!(
    /// A booking: `bkg_…`.
    BookingId,
    "bkg_"
);
id!(
    /// A user: `usr_…`.
    UserId,
    "usr_"
);

impl UserId {
    /// No account has this id, since the first entry of a log is no command.
    pub const NOBODY: UserId = UserId(0);
}

id!(
    /// A space: `spc_…`.
    SpaceId,
    "spc_"
);
id!(
    /// A hall: `hal_…`.
    HallId,
    "hal_"
);
id!(
    /// A zone of a hall: `zon_…`.
    ZoneId,
    "zon_"
);
id!(
    /// A desk: `dsk_…`.
    DeskId,
    "dsk_"
);
id!(
    /// A block of desks: `blk_…`.
    BlockId,
    "blk_"
);
id!(
    /// A group booking: `grp_…`.
    GroupId,
    "grp_"
);
id!(
    /// A series of recurring bookings: `srs_…`.
    SeriesId,
    "srs_"
);
id!(
    /// An entry of a waitlist: `wai_…`.
    WaitId,
    "wai_"
);
id!(
    /// A membership plan: `pln_…`.
    MembershipPlanId,
    "pln_"
);
id!(
    /// A team: `tem_…`.
    TeamId,
    "tem_"
);
id!(
    /// An invitation to a team: `tin_…`.
    TeamInvitationId,
    "tin_"
);
id!(
    /// A pass: `pas_…`.
    PassId,
    "pas_"
);
id!(
    /// The sale of an extra: `sal_…`.
    ExtraId,
    "sal_"
);
id!(
    /// An issued invoice: `ivc_…`.
    InvoiceId,
    "ivc_"
);
id!(
    /// An outside customer, with the number of their first booking: `cus_…`.
    CustomerId,
    "cus_"
);
id!(
    /// A visitor without a desk: `vis_…`.
    VisitorId,
    "vis_"
);
id!(
    /// A display or a door: `dev_…`.
    DeviceId,
    "dev_"
);
id!(
    /// An identity provider: `idp_…`.
    ProviderId,
    "idp_"
);
id!(
    /// A session: `ses_…`.
    SessionId,
    "ses_"
);
id!(
    /// An API token of a user's own: `tok_…`.
    ApiTokenId,
    "tok_"
);
id!(
    /// An invitation to register: `inv_…`.
    InviteId,
    "inv_"
);
id!(
    /// A key that signs access tokens: `key_…`.
    KeyId,
    "key_"
);
id!(
    /// An email, named after the ledger record that causes it: `ltr_…`.
    EmailId,
    "ltr_"
);
id!(
    /// A webhook: `whk_…`.
    WebhookId,
    "whk_"
);
id!(
    /// A webhook message, named after its ledger record: `msg_…`.
    MessageId,
    "msg_"
);

impl EmailId {
    /// The log index and the ordinal of that record.
    pub fn origin(self) -> (u64, u16) {
        origin(self.0)
    }
}

impl MessageId {
    /// The log index and the ordinal of that record.
    pub fn origin(self) -> (u64, u16) {
        origin(self.0)
    }
}

/// Splits an id's number into the log index and the ordinal.
fn origin(number: u64) -> (u64, u16) {
    let ordinal = number & u64::from(u16::MAX);
    (number >> ORDINAL_BITS, u16::try_from(ordinal).expect("sixteen bits fit"))
}

/// Joins a log index and an ordinal into an id's number.
fn number(index: u64, ordinal: u16) -> u64 {
    assert!(index < 1 << (u64::BITS - ORDINAL_BITS), "log index {index} is beyond 48 bits");
    index << ORDINAL_BITS | u64::from(ordinal)
}

fn digits(mut number: u64) -> [u8; DIGITS] {
    let mut digits = [0; DIGITS];
    for digit in digits.iter_mut().rev() {
        *digit = ALPHABET[usize::try_from(number & 31).expect("five bits fit")];
        number >>= 5;
    }
    digits
}

fn read_digits(text: &str) -> Option<u64> {
    if text.len() != DIGITS {
        return None;
    }

    let mut number = 0u64;
    for (position, byte) in text.bytes().enumerate() {
        let digit = ALPHABET.iter().position(|&known| known == byte)?;

        // Thirteen digits hold 65 bits: the first may only use four of its five.
        if position == 0 && digit >= 16 {
            return None;
        }
        number = number << 5 | digit as u64;
    }
    Some(number)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_sortable_and_reads_back() {
        let mut texts = Vec::new();
        for (index, ordinal) in [(0, 0), (1, 0), (1, 7), (2, 0), (1 << 30, 65535)] {
            let id = BookingId::assigned(index, ordinal);
            assert_eq!(id.to_string().parse(), Ok(id));
            texts.push(id.to_string());
        }
        assert!(texts.is_sorted(), "{texts:?}");
        assert_eq!(texts[1], "bkg_0000000002000");
        let largest = UserId::from_number(u64::MAX);
        assert_eq!(largest.to_string(), "usr_fzzzzzzzzzzzz");
        assert_eq!("usr_fzzzzzzzzzzzz".parse(), Ok(largest));
    }

    #[test]
    fn a_number_is_the_index_and_the_ordinal() {
        let id = DeskId::assigned(3, 2);
        assert_eq!(id.number(), 0x3_0002);
        assert_eq!(DeskId::from_number(0x3_0002), id);
        assert_eq!(format!("{id:?}"), id.to_string());
        assert_eq!(DeskId::assigned((1 << 48) - 1, 1).number(), !0xfffe);
    }

    #[test]
    #[should_panic(expected = "beyond 48 bits")]
    fn oversized_index_is_not_truncated_into_an_id() {
        let _ = DeskId::assigned(1 << 48, 0);
    }

    #[test]
    fn non_canonical_id_text_is_refused() {
        for text in [
            "",
            "bkg_",
            "0000000002000",
            "usr_0000000002000",
            "bkg_000000000200",
            "bkg_00000000002000",
            "bkg_000000000200O",
            "bkg_000000000200u",
            "bkg_000000000200A",
            "bkg_g000000000000",
            "BKG_0000000002000",
            " bkg_0000000002000",
            "bkg_00000000020é",
        ] {
            assert_eq!(text.parse::<BookingId>(), Err(IdError), "{text}");
        }
    }
}
