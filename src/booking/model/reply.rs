//! Replies of the state machine: an outcome, or a [`Refusal`].
//!
//! A refusal is an ordinary reply: it is decided in log order, is the same on every replica, and is
//! stored under the command's key.

use super::accounts::sso;
use super::imports::BatchOutcome;
use super::refusal::Refusal;
use crate::model::{
    ApiToken, Block, Booking, Draw, Extra, Feed, Group, Invite, MembershipPlan, Pass, Price,
    RemovalState, Series, Settings, Team, TeamInvitation, User, Wait, Webhook,
};
use crate::values::{
    DeskId, DeviceId, HallId, Instant, InvoiceId, KeyId, MessageId, SessionId, Since, SpaceId,
    UserId, VisitorId, ZoneId, codec,
};
use serde::{Deserialize, Serialize};

/// The maximum number of refused rows that an import's reply lists.
pub const MAX_IMPORT_REFUSALS: usize = 32;

/// The result of a command, and how it was obtained.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reply {
    /// The log index at which it was decided: an earlier one than the entry's own if replayed.
    pub index: u64,
    /// Whether this is the stored reply to an earlier attempt.
    pub replayed: bool,
    pub result: Result<Outcome, Refusal>,
    /// The source of the reply's secrets, from the attempt that was decided.
    #[serde(skip)]
    pub draw: Option<Draw>,
}

impl Reply {
    /// The bytes that apply returns.
    pub fn encode(&self) -> Vec<u8> {
        codec::encode_with(self, self.draw.as_ref())
    }
}

/// Reads the bytes that apply returned.
pub fn decode_reply(bytes: &[u8]) -> Result<Reply, codec::DecodeError> {
    let (reply, draw) = codec::decode_with::<Reply, _, { codec::MAX_DECODED_BYTES }>(bytes)?;
    Ok(Reply { draw, ..reply })
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// Done, with nothing to return.
    Done,
    /// The key that signs now.
    SigningKey(KeyId),
    /// The account as it is now.
    User(User),
    /// The account is erased.
    Erased {
        /// How many upcoming bookings were cancelled.
        bookings_cancelled: u32,
        /// More are left than one entry may cancel: ask again.
        more: bool,
    },
    /// The session was opened or refreshed.
    Session {
        id: SessionId,
        user: UserId,
        /// When it ends unless refreshed before.
        expires_at: Instant,
    },
    /// The space was made or changed.
    Space {
        id: SpaceId,
        /// Its revision now.
        schedule_revision: u32,
    },
    /// The hall was made or changed.
    Hall {
        id: HallId,
        /// Its zones, in the order of the draft.
        zones: Vec<ZoneId>,
        /// Its version now.
        version: u32,
    },
    /// The desks were made or changed, in the order of the command.
    Desks(Vec<DeskId>),
    /// The booking as it is now.
    Booking(Booking),
    /// The result of importing the rows.
    Imported {
        /// How many were booked.
        accepted: u32,
        /// How many were not.
        refused: u32,
        /// The first [`MAX_IMPORT_REFUSALS`] that weren't: the row's number from 0, and why.
        first_refusals: Vec<(u16, Refusal)>,
    },
    /// The desks are blocked.
    Blocked {
        /// The block as it is.
        block: Block,
        /// How many bookings were cancelled for it.
        bookings_cancelled: u32,
    },
    BulkCancelled {
        cancelled: u32,
        /// The time to resume from, if the work exceeded the limit of one entry.
        resume_at: Option<Instant>,
    },
    /// The calendar feed is open.
    Feed(Feed),
    /// The current cluster-wide settings.
    Settings(Settings),
    /// The invitation as it is.
    Invite(Invite),
    /// The API token as it is.
    ApiToken(ApiToken),
    /// An emailed token was noted.
    OneTimeToken {
        /// The email's recipient.
        user: UserId,
        /// The token's expiry.
        expires_at: Instant,
    },
    /// A second factor was set up.
    SecondFactor {
        /// The index of the log entry that did so.
        made: u64,
    },
    /// The new waitlist entry.
    Waiting(Wait),
    /// The group as it is now.
    Group {
        group: Group,
        /// Its bookings, in the order of its seats.
        bookings: Vec<Booking>,
    },
    /// The series as it is now.
    Series {
        series: Series,
        /// Its bookings, in order of time as it was made.
        bookings: Vec<Booking>,
    },
    /// The cursor's position in the ledger.
    Cursor(u64),
    /// The webhook as it is now.
    Webhook(Webhook),
    /// The id of the message that will be delivered.
    Message(MessageId),
    /// One step of a removal is done.
    Removed {
        state: RemovalState,
        /// How many bookings this step cancelled.
        bookings_cancelled: u32,
    },
    /// The membership plan as it is now.
    MembershipPlan(MembershipPlan),
    Batch(BatchOutcome),
    /// The identity provider as it is now.
    Provider(Box<sso::Provider>),
    /// The team as it is now.
    Team(Team),
    TeamInvitation(TeamInvitation),
    Pass(Pass),
    /// Only the id, so that no stored reply has a visitor's name.
    Visitor(VisitorId),
    Device(DeviceId),
    Extra(Box<Extra>),
    Price(Since<12>, Box<Price>),
    Invoice(Since<13>, InvoiceId),
}
