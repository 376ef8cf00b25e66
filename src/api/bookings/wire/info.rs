//! The guest, the title and the reason for cancelling a booking, in requests and responses.

use mesto_booking::model::{Guest, NewInfo, StoredGuest};
use mesto_booking::query::BookingDetails;
use mesto_booking::values::{Added, Description, Notice, Title};
use mesto_service::Failure;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::booking::optional;
use crate::{
    meetings::wire::attendee::{AttendeeRequest, parse_attendees},
    wire::Fields,
};

/// A visitor without an account.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct GuestRequest {
    /// The name that the front desk sees.
    #[schema(min_length = 1, max_length = 100)]
    pub name: String,
    /// The address for the guest's emails about the booking.
    #[serde(default)]
    #[schema(example = "guest@example.com", max_length = 254)]
    pub email: Option<String>,
}

/// The guest of a booking.
#[derive(Debug, Serialize, ToSchema)]
pub struct GuestBody {
    /// `null` once the guest's data is erased.
    pub name: Option<String>,
    /// `null` if none was given, or once it is erased.
    pub email: Option<String>,
    /// Whether the guest was emailed about the booking as it is now: not if a member booked whose address is unverified, or whose guests have had 20 that day.
    pub emailed: bool,
}

/// A cancellation.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CancelRequest {
    /// Why. The booking's user sees it as `notice`, on the booking's page and in the email.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 280)]
    pub reason: Option<String>,
}

impl GuestBody {
    /// The guest of a booking, or `None` if the booking is not for a guest.
    pub(super) fn show(details: &BookingDetails) -> Option<Self> {
        if !details.booking.is_guest() {
            return None;
        }

        // The booking remains a guest's after the guest's data is erased.
        let guest = details.guest.as_ref();
        Some(Self {
            name: guest.map(|guest| guest.person.name.to_string()),
            email: guest.and_then(|guest| guest.person.email.clone().map(String::from)),
            emailed: guest.is_some_and(StoredGuest::is_informed),
        })
    }
}

impl CancelRequest {
    pub fn parse(&self) -> Result<Option<Notice>, Failure> {
        let mut fields = Fields::new();
        let reason = optional(self.reason.as_deref(), |text| fields.text("/reason", text));
        fields.finish(reason)
    }
}

pub fn parse_title(title: Option<&str>) -> Result<Option<Title>, Failure> {
    Ok(parse_info(title, None)?.title)
}

pub fn parse_description(text: Option<&str>) -> Result<Option<Description>, Failure> {
    let mut fields = Fields::new();
    let description = optional(text, |text| fields.text("/description", text));
    fields.finish(description)
}

/// Parses the attendees and the description of a new booking.
pub(super) fn parse_meeting(
    description: Option<&str>,
    attendees: &[AttendeeRequest],
) -> Result<NewInfo, Failure> {
    let attendees = parse_attendees(attendees)?;
    let description = parse_description(description)?;

    Ok(NewInfo {
        attendees: Added(if attendees.is_empty() { None } else { Some(attendees) }),
        description: Added(description),
        ..NewInfo::default()
    })
}

/// Parses the title and the guest of a new booking.
pub fn parse_info(title: Option<&str>, guest: Option<&GuestRequest>) -> Result<NewInfo, Failure> {
    let mut fields = Fields::new();
    let title = title.and_then(|text| fields.text("/title", text));
    let guest = guest.and_then(|guest| {
        let name = fields.text("/guest/name", &guest.name);
        let email = guest.email.as_deref().and_then(|text| fields.text("/guest/email", text));
        Some(Guest { name: name?, email })
    });

    // An invalid field has become `None`, but `finish` fails because its error is noted.
    fields.finish(Some(NewInfo { title, guest, ..NewInfo::default() }))
}
