//! Audits the details of waitlist entries.
//!
//! None outlives its entry or an attendee's account, and the indexes agree with the attendees.

use std::collections::BTreeSet;

use mesto_booking::model::Person;
use mesto_booking::values::{UserId, WaitId, codec};

use super::stored::Stored;

/// The kinds of keys, as their first byte says.
pub(super) const TEXT: u8 = 0x31;
const ATTENDEE: u8 = 0x32;
const OF_ACCOUNT: u8 = 0x33;
pub(super) const OF_ADDRESS: u8 = 0x34;

/// An attendee with an address: their entry, their number, and their account if they have one.
type Row = (WaitId, u16, Option<UserId>);

#[derive(Default)]
pub(crate) struct WaitDetails {
    with_text: BTreeSet<WaitId>,
    with_attendees: BTreeSet<WaitId>,
    listed: BTreeSet<Row>,
    indexed: BTreeSet<Row>,
}

impl WaitDetails {
    pub(super) fn take(&mut self, key: &[u8], value: &[u8]) -> Result<(), codec::DecodeError> {
        let number = |at: usize| u64::from_be_bytes(key[at..at + 8].try_into().unwrap_or_default());
        let wait_at = |at: usize| WaitId::from_number(number(at));

        match key[0] {
            TEXT => {
                self.with_text.insert(wait_at(1));
            }
            ATTENDEE => {
                let (person, user): (Person, Option<UserId>) = codec::decode(value)?;
                self.with_attendees.insert(wait_at(1));
                if person.email.is_some() {
                    self.listed.insert((wait_at(1), u16::from_be_bytes([key[9], key[10]]), user));
                }
            }
            OF_ACCOUNT => {
                let user = UserId::from_number(number(1));
                self.indexed.insert((wait_at(9), codec::decode(value)?, Some(user)));
            }
            _ => {
                self.indexed.insert((wait_at(33), codec::decode(value)?, None));
            }
        }
        Ok(())
    }

    pub(super) fn check(&self, stored: &Stored) -> Result<(), String> {
        let marked = stored.waits.waits.values().filter(|wait| wait.has_details.is_some());
        let marked = BTreeSet::from_iter(marked.map(|wait| wait.id));
        if marked != self.with_text || !self.with_attendees.is_subset(&marked) {
            return Err("the stored details are not those of the waitlist entries".to_owned());
        }
        if let Some(row) = self.listed.symmetric_difference(&self.indexed).next() {
            return Err(format!("attendees of entries and their indexes differ in {row:?}"));
        }

        let is_erased = |id: &UserId| stored.users.get(id).is_none_or(|user| user.email.is_none());
        match self.listed.iter().filter_map(|(.., user)| *user).find(is_erased) {
            Some(user) => Err(format!("a waitlist entry lists {user}, who is erased")),
            None => Ok(()),
        }
    }
}
