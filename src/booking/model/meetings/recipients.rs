//! The daily limit on the addresses that a member has emailed as guests and attendees.

use super::{attendee::Attendee, invitation::digest};
use crate::model::MAX_GUEST_EMAILS_PER_DAY;
use crate::values::Email;

/// A host's list of today's recipients takes members up to this length, since each new one rewrites
/// it. A member is emailed whether or not they are on it.
const MAX_REMEMBERED: usize = 150;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RecipientKind {
    Outsider,
    /// A member whose address the host has typed.
    Member,
    PickedMember,
}

impl RecipientKind {
    pub(crate) fn of(attendee: &Attendee) -> Self {
        match attendee.user {
            None => Self::Outsider,
            Some(_) if attendee.person.is_picked.is_some() => Self::PickedMember,
            Some(_) => Self::Member,
        }
    }
}

/// The addresses that one host has invited on this UTC day.
pub(crate) struct Recipients {
    /// The digest of each address, and whether it is a member's.
    pub(crate) listed: Vec<([u8; 32], bool)>,
    pub(crate) is_host_verified: bool,
}

impl Recipients {
    /// Whether the address has been counted today.
    pub(crate) fn contains(&self, address: &Email) -> bool {
        let key = digest(address);
        self.listed.iter().any(|(recipient, _)| *recipient == key)
    }

    /// Whether the host may email one more outside address.
    pub(crate) fn has_room(&self) -> bool {
        let outsiders = self.listed.iter().filter(|(_, is_member)| !is_member).count();
        self.has_room_after(outsiders)
    }

    /// As [`Self::has_room`], for a host who has used this much of the limit.
    pub(crate) fn has_room_after(&self, used: usize) -> bool {
        self.is_host_verified && used < MAX_GUEST_EMAILS_PER_DAY.into()
    }

    /// Adds an address, unless it is a member's and the list is long. Returns whether it did.
    pub(crate) fn remember(&mut self, address: &Email, is_member: bool) -> bool {
        let fits = !is_member || self.listed.len() < MAX_REMEMBERED;
        if fits {
            self.listed.push((digest(address), is_member));
        }
        fits
    }
}
