//! Meetings: approval, questions, attendees, visitors, requests from the public, and devices.
//!
//! All of it is from format 8 on.

pub mod approval;
pub mod attendee;
pub mod device;
pub mod invitation;
pub mod question;
pub(crate) mod recipients;
pub mod visitor;

use crate::model::{CustomerAction, Guest, GuestChange, Language, MoveTo, Placement};
use crate::values::{
    Added, AddedChange, AddedFlag, Amount, BookingId, Change, Description, DeskId, DeviceId,
    Instant, LocalDate, Notice, SeriesId, Since, SpaceId, Title, TokenHash, UserId, VisitorId,
};
use attendee::{Person, Response};
use device::{DeviceAction, DeviceSettings};
use invitation::{InvitationToken, LinkAction, Meeting};
use question::Answer;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MeetingCommand {
    /// Approves a pending booking; an approved one stays as it is. Staff of its space.
    Approve {
        booking: BookingId,
        expected_version: Option<u32>,
    },
    /// Declines a pending booking, which cancels it or takes its change back; a declined one stays
    /// as it is. Staff of its space.
    Decline {
        booking: BookingId,
        expected_version: Option<u32>,
        reason: Option<Notice>,
    },
    /// Changes the details of a booking, and may move it in the same step. Its user, or staff of
    /// its space.
    ChangeDetails {
        booking: BookingId,
        change: DetailsChange,
        expected_version: Option<u32>,
        to: Option<MoveTo>,
    },
    /// Declines an invitation to a meeting. The member who is invited.
    DeclineAttendance {
        booking: BookingId,
    },
    /// Records that an attendee has come, and tells the organiser. Staff of the space.
    CheckInAttendee {
        booking: BookingId,
        number: u16,
    },
    /// A member for themselves; staff of the space for any host or none.
    ExpectVisitor {
        space: SpaceId,
        person: Guest,
        host: Option<UserId>,
        expected_at: Instant,
    },
    /// Records that a visitor has come, and tells the host. Staff of the space.
    CheckInVisitor {
        visitor: VisitorId,
    },
    /// The host, or staff of the space.
    RemoveVisitor {
        visitor: VisitorId,
    },
    /// Makes a pending booking for a person who has confirmed their address. A token makes one
    /// booking only. System only.
    ConfirmRequest {
        token: TokenHash,
        desk: DeskId,
        placement: Placement,
        guest: Guest,
        answers: Vec<Answer>,
        language: Added<9, Language>,
    },
    /// Cancels the booking that this token has made. System only.
    WithdrawRequest {
        token: TokenHash,
    },
    /// Operator and admins, as are the next three.
    CreateDevice {
        settings: DeviceSettings,
        token: TokenHash,
    },
    ChangeDevice {
        device: DeviceId,
        settings: DeviceSettings,
    },
    DeleteDevice {
        device: DeviceId,
    },
    /// Lets one tablet pair with this code, for a short time.
    OfferPairing {
        device: DeviceId,
        code: TokenHash,
    },
    /// Gives the device of a code a new token, in place of its old one. System only.
    PairDevice {
        code: TokenHash,
        token: TokenHash,
    },
    /// An action at the device that has this token. System only.
    AtDevice {
        token: TokenHash,
        action: DeviceAction,
    },
    /// Approves or declines the pending bookings of a series. Staff of their space.
    DecideSeries {
        since: Since<9>,
        series: SeriesId,
        dates: Dates,
        decision: Decision,
        /// The decision also holds for the dates up to this one that are booked later.
        later_until: Added<10, LocalDate>,
    },
    /// Replies to an invitation. The member who is invited.
    Respond {
        since: Since<9>,
        meeting: Meeting,
        response: Response,
    },
    /// An action by an invitation's link. System only.
    UseInvitation {
        since: Since<9>,
        token: InvitationToken,
        action: LinkAction,
    },
    /// Checks in to the booking that this token has made. System only.
    CheckInRequest {
        since: Since<9>,
        token: TokenHash,
    },
    /// Gives the caller's feed of a room a new token, or ends it.
    SetRoomFeed {
        since: Since<9>,
        desk: DeskId,
        token: Option<TokenHash>,
    },
    /// An action of an outside customer, whose link the proposer has checked against this version of
    /// the booking. System only.
    ActForCustomer {
        since: Since<12>,
        booking: BookingId,
        version: u32,
        action: CustomerAction,
    },
}

/// Some bookings of a series.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Dates {
    /// Those that start at these times or between them.
    Between(Instant, Instant),
    /// Those of these that still have these versions.
    Seen(Vec<(BookingId, u32)>),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Decision {
    Approve,
    Decline(Option<Notice>),
}

/// A change of a booking's details. `None` or `Keep` leaves one as it is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DetailsChange {
    pub title: Change<Title>,
    pub answers: Option<Vec<Answer>>,
    /// The whole list from now on.
    pub attendees: Option<Vec<Person>>,
    pub description: AddedChange<9, Description>,
    /// Set if the attendees are not to be emailed about the new description.
    pub is_silent: AddedFlag<11>,
    /// For an outside customer's booking. In a series, it holds for all dates.
    pub guest: Added<12, GuestChange>,
    /// For a booking that stays where it is. A move has its amount in its placement.
    pub agreed_amount: AddedChange<13, Amount>,
}
