//! Response bodies and cursors of the audit log.

use std::{fmt, str::FromStr};

use mesto_booking::Actor;
use mesto_booking::model::{Break, ChainHash, Walked};
use mesto_booking::query::LedgerPosition;
use mesto_booking::values::{TimeZoneName, codec};
use mesto_service::shared::json::show_kind;
use mesto_service::use_cases::{Proof, ResumePoint, ShownRecord};
use serde::Serialize;
use serde_json::Value;
use utoipa::ToSchema;

use crate::wire::{Cursor, CursorError, show_utc};

/// A page of the audit trail.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ListBody_AuditRecordBody)]
pub struct AuditPageBody {
    /// The items of this page.
    #[schema(inline)]
    pub items: Vec<AuditRecordBody>,
    /// The cursor of the next page; `null` on the last page.
    pub next_cursor: Option<String>,
    /// The cursor with which `order=oldest` goes on later: after this page, or in the other order after the newest record of all.
    pub resume_cursor: String,
}

/// Something that was done.
#[derive(Debug, Serialize, ToSchema)]
pub struct AuditRecordBody {
    /// The log index that caused it.
    pub index: u64,
    /// Its place among the records of that index.
    pub ordinal: u16,
    /// When, in replicated time.
    #[schema(format = DateTime)]
    pub at: String,
    /// The kind of actor: `user`, `operator` or `system`.
    #[schema(example = "user")]
    pub actor: &'static str,
    /// The user's id, where it was one.
    pub user: Option<String>,
    /// The user's email address now; `null` once erased.
    pub user_email: Option<String>,
    /// The space's id, where it was about one.
    pub space: Option<String>,
    /// The id of the account that it was about, where it was about one.
    pub account: Option<String>,
    /// The kind of event, in snake case.
    #[schema(example = "booked")]
    pub kind: &'static str,
    /// The event's details, in the same form as the live changes of a space.
    #[schema(value_type = Object)]
    pub what: Value,
    /// The hash of this record behind the one before it, in hexadecimal.
    pub chain: String,
    /// The bytes that were hashed behind the hash before, in hexadecimal.
    pub bytes: String,
}

/// How far the ledger is proven.
#[derive(Debug, Serialize, ToSchema)]
pub struct ProofBody {
    /// Whether every record so far follows from the one before it, and at the end, whether the ledger ends where its head
    /// says.
    pub intact: bool,
    /// Whether the end was reached; if not, continue with `next_cursor`.
    pub complete: bool,
    /// How many records were recomputed, those of earlier calls included.
    pub records: u64,
    /// The hash of the last of them, in hexadecimal.
    pub chain: String,
    /// The break in the chain, if there is one.
    pub broken: Option<BreakBody>,
    /// The end of the ledger, as its head records it.
    pub head: ChainHeadBody,
    /// The cursor to continue from; `null` at the end or at a break in the chain.
    pub next_cursor: Option<String>,
}

/// The end of the ledger.
#[derive(Debug, Serialize, ToSchema)]
pub struct ChainHeadBody {
    /// How many records it has.
    pub records: u64,
    /// The hash of the newest, in hexadecimal.
    pub chain: String,
}

/// A break in the chain.
#[derive(Debug, Serialize, ToSchema)]
pub struct BreakBody {
    /// The log index of the first record that does not follow.
    pub index: Option<u64>,
    /// Its place among the records of that index.
    pub ordinal: Option<u16>,
    /// In words.
    pub detail: String,
}

/// `<index>.<ordinal>`.
impl fmt::Display for Cursor<LedgerPosition> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.0.0, self.0.1)
    }
}

impl FromStr for Cursor<LedgerPosition> {
    type Err = CursorError;

    fn from_str(text: &str) -> Result<Self, CursorError> {
        let (index, ordinal) = text.split_once('.').ok_or(CursorError)?;
        Ok(Self((number(index)?, number(ordinal)?)))
    }
}

/// `<index>.<ordinal>.<cluster>.<chain>`.
impl fmt::Display for Cursor<ResumePoint> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ResumePoint { position, cluster, chain } = self.0;
        write!(f, "{}.{cluster}.{chain}", Cursor(position))
    }
}

impl FromStr for Cursor<ResumePoint> {
    type Err = CursorError;

    fn from_str(text: &str) -> Result<Self, CursorError> {
        let parts: Vec<&str> = text.split('.').collect();
        let [index, ordinal, cluster, chain] = parts[..] else {
            return Err(CursorError);
        };
        Ok(Self(ResumePoint {
            position: (number(index)?, number(ordinal)?),
            cluster: number(cluster)?,
            chain: number(chain)?,
        }))
    }
}

/// `<index>.<ordinal>.<records>.<hash>`.
impl fmt::Display for Cursor<Walked> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Walked { records, place, chain } = self.0;
        write!(f, "{}.{records}.{chain}", Cursor(place))
    }
}

impl FromStr for Cursor<Walked> {
    type Err = CursorError;

    fn from_str(text: &str) -> Result<Self, CursorError> {
        let parts: Vec<&str> = text.split('.').collect();
        let [index, ordinal, records, chain] = parts[..] else {
            return Err(CursorError);
        };
        Ok(Self(Walked {
            records: number(records)?,
            place: (number(index)?, number(ordinal)?),
            chain: parse_chain(chain).ok_or(CursorError)?,
        }))
    }
}

/// Parses a number of digits only, without the leading `+` that `parse` allows.
fn number<T: FromStr>(text: &str) -> Result<T, CursorError> {
    if !text.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(CursorError);
    }
    text.parse().map_err(|_| CursorError)
}

/// Parses a hash of 64 hexadecimal digits.
fn parse_chain(text: &str) -> Option<ChainHash> {
    if text.len() != 64 || !text.is_ascii() {
        return None;
    }

    let mut bytes = [0; 32];
    for (at, byte) in bytes.iter_mut().enumerate() {
        let pair = &text[2 * at..2 * at + 2];
        // `from_str_radix` would take this as a sign.
        if pair.starts_with('+') {
            return None;
        }
        *byte = u8::from_str_radix(pair, 16).ok()?;
    }
    Some(ChainHash::from_bytes(bytes))
}

impl AuditRecordBody {
    pub fn show(shown: &ShownRecord) -> Self {
        let event = &shown.record.event;
        let utc = || "UTC".parse::<TimeZoneName>().ok();
        let zone = shown.time_zone.clone().or_else(utc);
        let (actor, user) = match event.actor {
            Actor::Member(user) => ("user", Some(user)),
            Actor::Operator => ("operator", None),
            Actor::System => ("system", None),
        };
        let email = shown.user.as_ref().and_then(|user| user.email.as_ref());

        Self {
            index: event.index,
            ordinal: event.ordinal,
            at: show_utc(event.at),
            actor,
            user: user.map(|user| user.to_string()),
            user_email: email.map(ToString::to_string),
            space: event.space.map(|space| space.to_string()),
            account: event.kind.account().map(|user| user.to_string()),
            kind: event.kind.name(),
            what: zone.map_or(Value::Null, |zone| show_kind(&event.kind, &zone)),
            chain: shown.record.chain.to_string(),
            bytes: codec::encode(event).iter().map(|byte| format!("{byte:02x}")).collect(),
        }
    }
}

impl ProofBody {
    /// Shows the result of a verification that began at `from`. After a break, `records` and
    /// `chain` are those of `from`.
    pub fn show(proof: &Proof, from: Walked) -> Self {
        let walked = proof.walked.unwrap_or(from);
        let broken = proof.walked.err();
        let has_more = broken.is_none() && !proof.complete;

        Self {
            intact: broken.is_none(),
            complete: proof.complete,
            records: walked.records,
            chain: walked.chain.to_string(),
            broken: broken.map(BreakBody::show),
            head: ChainHeadBody {
                records: proof.head.records,
                chain: proof.head.chain.to_string(),
            },
            next_cursor: has_more.then(|| Cursor(walked).to_string()),
        }
    }
}

impl BreakBody {
    fn show(broken: Break) -> Self {
        let place = match broken {
            Break::Record(index, ordinal) | Break::Misplaced(index, ordinal) => {
                Some((index, ordinal))
            }
            Break::Records { .. } | Break::Head => None,
        };
        Self {
            index: place.map(|(index, _)| index),
            ordinal: place.map(|(_, ordinal)| ordinal),
            detail: broken.to_string(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cursors_round_trip() {
        let place = Cursor((7, 2));
        assert_eq!(place.to_string().parse(), Ok(place));
        let walked =
            Cursor(Walked { records: 9, place: (7, 2), chain: ChainHash::from_bytes([0xa5; 32]) });
        assert_eq!(walked.to_string().parse(), Ok(walked));
        for bad in ["", ".", "7", "7.", "+7.2", "7.70000", "7.2.9.aa", "7.2.9.zz"] {
            assert!(bad.parse::<Cursor<LedgerPosition>>().is_err(), "{bad}");
            assert!(bad.parse::<Cursor<Walked>>().is_err(), "{bad}");
        }
    }
}
