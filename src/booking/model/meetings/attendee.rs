//! The people who are invited to a room.
//!
//! An organiser must not learn whether an address has an account. So a member and an outsider look
//! the same to them: the stored name and address, the time of erasure, and `emailed` once the daily
//! limit is reached. Only outsiders use that limit up.

use crate::model::{Invalid, Refusal};
use crate::values::named::named;
use crate::values::{Added, AddedFlag, DisplayName, Email, Instant, UserId};
use serde::{Deserialize, Serialize};

pub const MAX_ATTENDEES: usize = 50;
/// The most people that one booking has ever listed. A removed attendee is kept, to be told of the
/// removal.
pub const MAX_ATTENDEES_EVER: usize = 100;

/// An attendee as the organiser names them: by address, by name, or by both.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Person {
    pub email: Option<Email>,
    pub name: Option<DisplayName>,
    /// Set if the organiser has picked a member by name. The address is then not shown to them.
    pub is_picked: AddedFlag<9>,
}

impl Person {
    /// Whether both mean the same person: by address, or by name if the organiser knows neither's
    /// address.
    pub fn is(&self, other: &Person) -> bool {
        match (&self.email, &other.email) {
            (Some(own), Some(others)) => own == others,
            (None, None) => self.name == other.name,
            _ => self.name == other.name && self.is_picked.or(other.is_picked.get()).is_some(),
        }
    }

    /// Whether this is a picked member, or names one of these attendees who is.
    pub fn is_picked_among(&self, listed: &[Attendee]) -> bool {
        let named = if self.email.is_none() { find_listed(listed, self) } else { None };
        named.map_or(self, |old| old.listed_as(self)).is_picked.is_some()
    }

    /// The name, or else the address.
    pub fn label(&self) -> &str {
        let name = self.name.as_ref().map(DisplayName::as_str);
        name.or(self.email.as_ref().map(Email::as_str)).unwrap_or_default()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attendee {
    /// Its number within the booking, which never changes. All dates of a recurring event give a
    /// person the same one.
    pub number: u16,
    pub person: Person,
    /// The account that had the address when it was invited, or has verified it since. The
    /// organiser is never shown this.
    pub user: Option<UserId>,
    pub state: Attendance,
    /// Whether the invitation was within the organiser's limit on emails. A member is emailed in
    /// any case.
    pub emailed: bool,
    /// Whether that limit was reached at the last change.
    pub missed_change: bool,
    pub arrived_at: Option<Instant>,
    /// Set if they had declined when they were removed. Listing them again does not invite them.
    pub had_declined: AddedFlag<9>,
    /// Set if they have accepted the meeting at its present time.
    pub accepted: AddedFlag<9>,
}

/// An attendee's reply to an invitation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Response {
    Accepted,
    Declined,
}

named! { Response:
    Response::Accepted => "accepted",
    Response::Declined => "declined",
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Attendance {
    Invited,
    Declined,
    Removed,
}

impl Attendee {
    pub fn is_invited(&self) -> bool {
        self.state == Attendance::Invited
    }

    /// The person whom it becomes when it is listed again. A picked member keeps their address, and
    /// it stays hidden.
    pub(crate) fn listed_as<'a>(&'a self, person: &'a Person) -> &'a Person {
        if self.person.is_picked.is_some() { &self.person } else { person }
    }

    /// Whether listing it again as this person sends nothing. The addresses differ if a visitor's
    /// name turns out to be a member's, who then gets an invitation.
    pub(crate) fn needs_no_invitation_as(&self, person: &Person) -> bool {
        self.person.email == person.email
            && (self.state != Attendance::Removed || self.had_declined.is_some())
    }

    /// Whether they are sent the emails about a booking of this host, who has emails of their own.
    pub(crate) fn gets_emails(&self, host: UserId) -> bool {
        self.person.email.is_some() && self.user.map_or(self.emailed, |user| user != host)
    }

    /// Sets the reply of an attendee who has not been removed.
    pub(crate) fn set_response(&mut self, response: Option<Response>) {
        let has_declined = response == Some(Response::Declined);
        self.state = if has_declined { Attendance::Declined } else { Attendance::Invited };
        self.accepted = Added((response == Some(Response::Accepted)).then_some(()));
    }

    /// `None` before a reply.
    pub fn response(&self) -> Option<Response> {
        match self.state {
            Attendance::Invited => self.accepted.map(|()| Response::Accepted),
            Attendance::Declined => Some(Response::Declined),
            Attendance::Removed => None,
        }
    }
}

/// The attendee who is this person, even if they were removed.
pub(crate) fn find_listed<'a>(
    listed: impl IntoIterator<Item = &'a Attendee>,
    person: &Person,
) -> Option<&'a Attendee> {
    // A name alone does not bring back a picked member, who may have a namesake.
    let is_gone = |attendee: &Attendee| {
        attendee.state == Attendance::Removed
            && attendee.person.is_picked.is_some()
            && person.email.is_none()
    };
    listed.into_iter().find(|attendee| attendee.person.is(person) && !is_gone(attendee))
}

/// The people that a list is to have after an edit.
///
/// If the edit names the `former` list that it began with, only its difference from `wanted` is
/// applied. So a person who was added to or removed from this list alone stays so.
pub(crate) fn edited_list(
    present: impl Iterator<Item = Person>,
    former: Option<&[Person]>,
    mut wanted: Vec<Person>,
) -> Vec<Person> {
    let Some(former) = former else {
        return wanted;
    };

    // Keep the people whom the edit neither changes, adds nor removes.
    let is_untouched = |person: &Person| match wanted.iter().find(|new| new.is(person)) {
        Some(new) => former.contains(new),
        None => !former.iter().any(|old| old.is(person)),
    };
    let mut people = Vec::from_iter(present.filter(is_untouched));

    // Then add those whom it changes or adds.
    wanted.retain(|person| !former.contains(person));
    people.append(&mut wanted);
    people
}

/// Checks that a list of attendees is not too long, and that each has a name or an address and is
/// listed once.
pub(crate) fn check_people(people: &[Person]) -> Result<(), Refusal> {
    let is_good = |(index, person): (usize, &Person)| {
        !person.label().is_empty() && !people[..index].iter().any(|other| other.is(person))
    };
    if people.len() > MAX_ATTENDEES || !people.iter().enumerate().all(is_good) {
        return Err(Refusal::Invalid(Invalid::Attendees));
    }
    Ok(())
}
