//! Replies to invitations, in requests and responses.

use mesto_booking::model::{LinkAction, Response};
use mesto_service::Failure;
use mesto_service::use_cases::{Invitation, MeetingOfAttendee, ShownInvitation};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    bookings::wire::booking::optional,
    wire::{Fields, show_instant},
};

/// A reply by an invitation's link.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AttendanceRequest {
    /// The `token` of the link.
    pub token: String,
    /// `accepted` or `declined`.
    #[schema(pattern = "^(accepted|declined)$")]
    pub response: String,
    /// One date of a series, by its booking's id. All dates that are still to come if left out.
    #[serde(default)]
    #[schema(pattern = "^bkg_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub booking: Option<String>,
}

/// A reply by a member who is signed in.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReplyRequest {
    /// `accepted` or `declined`.
    #[schema(pattern = "^(accepted|declined)$")]
    pub response: String,
    /// Whether it is for all upcoming dates of the booking's series, and for those that are booked later.
    #[serde(default)]
    pub all_dates: bool,
}

/// The link of an invitation.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AttendanceToken {
    /// The `token` of the link.
    pub token: String,
}

/// An invitation, for a member or the holder of its link.
#[derive(Debug, Serialize, ToSchema)]
pub struct AttendanceBody {
    /// The reply to the booking, or by a link to the next date: `accepted`, `declined` or `null`.
    pub response: Option<String>,
    /// The dates that are still to come.
    pub dates: Vec<InvitedDateBody>,
}

/// One date of an invitation.
#[derive(Debug, Serialize, ToSchema)]
pub struct InvitedDateBody {
    /// The booking's id.
    pub booking: String,
    /// From when.
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// Until when.
    #[schema(format = DateTime)]
    pub ends_at: String,
    /// `accepted`, `declined` or `null`.
    pub response: Option<String>,
    /// When the attendee checked in.
    #[schema(format = DateTime)]
    pub arrived_at: Option<String>,
}

pub fn parse_response(text: &str) -> Option<Response> {
    [Response::Accepted, Response::Declined].into_iter().find(|response| response.name() == text)
}

impl ReplyRequest {
    pub fn parse(&self) -> Result<Response, Failure> {
        let malformed = || Failure::field("/response", "malformed", "it is accepted or declined");
        parse_response(&self.response).ok_or_else(malformed)
    }
}

impl AttendanceRequest {
    pub fn parse(&self) -> Result<LinkAction, Failure> {
        let mut fields = Fields::new();
        let response = parse_response(&self.response);
        if response.is_none() {
            fields.refuse("/response", "malformed", "it is accepted or declined");
        }
        let booking = optional(self.booking.as_deref(), |id| fields.parse("/booking", id));

        let action =
            response.zip(booking).map(|(response, booking)| LinkAction::Respond(response, booking));
        fields.finish(action)
    }
}

impl AttendanceBody {
    pub fn of_member(meeting: &MeetingOfAttendee) -> Self {
        let response = |date: &Invitation| date.response.map(|response| response.name().to_owned());
        let show_date = |date: &Invitation| {
            let details = &date.shown.details;
            let show = |at| show_instant(at, &details.time_zone);
            InvitedDateBody {
                booking: details.booking.id.to_string(),
                starts_at: show(details.booking.interval.starts()),
                ends_at: show(details.booking.interval.ends()),
                response: response(date),
                arrived_at: date.arrived_at.map(show),
            }
        };
        let dates = meeting.dates.iter().map(show_date).collect();
        Self { response: response(&meeting.invitation), dates }
    }

    pub fn show(shown: &ShownInvitation) -> Self {
        let dates = Vec::from_iter(shown.dates.iter().map(|(date, details)| {
            let local = |instant| show_instant(instant, &details.time_zone);
            InvitedDateBody {
                booking: date.booking.id.to_string(),
                starts_at: local(date.booking.interval.starts()),
                ends_at: local(date.booking.interval.ends()),
                response: date.attendee.response().map(|response| response.name().to_owned()),
                arrived_at: date.attendee.arrived_at.map(local),
            }
        }));

        Self { response: dates.first().and_then(|date| date.response.clone()), dates }
    }
}
