//! The attendees of a booking, in requests and responses.

use mesto_booking::model::{Attendee, MAX_ATTENDEES, Person};
use mesto_booking::values::{Added, TimeZoneName};
use mesto_service::shared::Expected;
use mesto_service::{Failure, FieldError};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::wire::{Fields, show_instant};

/// A person who is invited to a room: by address, by name, or by both.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub struct AttendeeRequest {
    /// The address for their calendar invitation.
    #[schema(example = "guest@example.com", max_length = 254)]
    pub email: Option<String>,
    /// The name that the front desk sees.
    #[schema(min_length = 1, max_length = 100)]
    pub name: Option<String>,
}

/// An attendee. It looks the same for a member and for an outsider.
#[derive(Debug, Serialize, ToSchema)]
pub struct AttendeeBody {
    /// Its number within the booking.
    pub number: u16,
    /// The address, as it was given.
    pub email: Option<String>,
    /// The name, as it was given.
    pub name: Option<String>,
    /// Whether they have declined.
    pub declined: bool,
    /// `accepted` or `declined`; `null` before a reply, and again after a new time.
    pub response: Option<String>,
    /// Whether the invitation was within the organiser's limit, and wanted. If not, only a member has got it.
    pub emailed: bool,
    /// When they were checked in.
    #[schema(format = DateTime)]
    pub arrived_at: Option<String>,
}

impl AttendeeBody {
    pub(crate) fn show(attendee: &Attendee, zone: &TimeZoneName) -> Self {
        Self {
            number: attendee.number,
            email: attendee.person.email.clone().map(String::from),
            name: attendee.person.name.clone().map(String::from),
            declined: !attendee.is_invited(),
            response: attendee.response().map(|response| response.name().to_owned()),
            emailed: attendee.emailed && !attendee.missed_change,
            arrived_at: attendee.arrived_at.map(|at| show_instant(at, zone)),
        }
    }
}

/// Parses the field `attendees`. A person who is listed twice counts once.
pub fn parse_attendees(list: &[AttendeeRequest]) -> Result<Vec<Person>, Failure> {
    if list.len() > MAX_ATTENDEES {
        let why = format!("there are at most {MAX_ATTENDEES} attendees");
        let error = FieldError::new("/attendees", "too_many", why);
        return Err(Failure::Fields(vec![error.expecting(Expected::AtMostItems(MAX_ATTENDEES))]));
    }

    let mut fields = Fields::new();
    let mut people = Vec::<Person>::new();
    for (number, AttendeeRequest { email, name }) in list.iter().enumerate() {
        let at = format!("/attendees/{number}");
        if email.is_none() && name.is_none() {
            fields.refuse(&at, "missing", "give an email address or a name");
        }

        let person = Person {
            email: email.as_ref().and_then(|text| fields.text(&format!("{at}/email"), text)),
            name: name.as_ref().and_then(|text| fields.text(&format!("{at}/name"), text)),
            is_picked: Added(None),
        };
        if !people.iter().any(|listed| listed.is(&person)) {
            people.push(person);
        }
    }

    fields.finish(Some(people))
}
