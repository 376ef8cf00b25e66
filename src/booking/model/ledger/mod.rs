//! Audit log: the hash-chained ledger, which is also the event stream and the outbox.
//!
//! It lists every change in log order, for three readers. Clients follow the events of a space;
//! admins read who did what when; emails and webhooks are sent from it by a cursor, so that none is
//! lost and none made up. Nothing is ever removed, and records name people by id only, so that
//! erasing an account leaves the ledger whole.
//!
//! Each record carries a hash of its content and of the previous hash. One known hash is enough to
//! detect any change or omission up to that record: see [`Event::chained`].

pub(crate) mod walk;

use crate::model::{
    AccountEvent, Actor, CalendarEvent, Exception, RemovalTarget, SkipReason, Topic, WantedDesks,
    WebhookAction, WebhookEvent,
};
use crate::values::named::named;
use crate::values::{
    Added, AddedFlag, Amount, BlockId, BookingId, Currency, DeskId, DeviceId, GroupId, HallId,
    Instant, Interval, LocalStart, SeriesId, Since, SpaceId, UserId, VisitorId, WaitId, codec,
};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::LazyLock;

pub use walk::{Break, Walked};

/// One change, as the ledger records it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// The index of the log entry that caused it.
    pub index: u64,
    /// Its position among the events of that entry, from 0.
    pub ordinal: u16,
    /// When, in replicated time.
    pub at: Instant,
    pub actor: Actor,
    /// The event's space; `None` for an event that concerns no single space, such as an account
    /// event.
    pub space: Option<SpaceId>,
    pub kind: EventKind,
}

/// An event and its place in the chain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LedgerRecord {
    pub event: Event,
    /// [`Event::chained`] over the record before.
    pub chain: ChainHash,
}

/// The hash that covers all records up to one: 256 bits of BLAKE3.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChainHash([u8; 32]);

impl ChainHash {
    /// Before the first record.
    pub const START: ChainHash = ChainHash([0; 32]);

    pub const fn from_bytes(bytes: [u8; 32]) -> ChainHash {
        ChainHash(bytes)
    }

    pub const fn as_bytes(&self) -> &[u8; 32] {
        &self.0
    }
}

/// In hexadecimal.
impl fmt::Display for ChainHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|byte| write!(f, "{byte:02x}"))
    }
}

impl fmt::Debug for ChainHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl Event {
    /// The hash of this event, given the hash `before` of the previous one: BLAKE3, with a context
    /// of its own, over those 32 bytes and the event's stored bytes.
    pub fn chained(&self, before: ChainHash) -> ChainHash {
        static START: LazyLock<blake3::Hasher> =
            LazyLock::new(|| blake3::Hasher::new_derive_key("mesto 2026 chain of the ledger"));

        let mut hasher = START.clone();
        hasher.update(before.as_bytes());
        hasher.update(&codec::encode(self));
        ChainHash(*hasher.finalize().as_bytes())
    }
}

/// The end of the ledger, and other data that any entry may need.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LedgerHead {
    pub totals: Totals,
    /// How many records the ledger has.
    pub records: u64,
    /// The hash of the newest one.
    pub chain: ChainHash,
    /// When the first timer is due; `None` if there is none.
    pub next_due: Option<Instant>,
    /// Set by the first entry in format 13, which begins to give older accounts their standing.
    pub has_standings: AddedFlag<13>,
}

impl Default for LedgerHead {
    fn default() -> LedgerHead {
        LedgerHead {
            totals: Totals::default(),
            records: 0,
            chain: ChainHash::START,
            next_due: None,
            has_standings: Added(None),
        }
    }
}

/// Why a waitlist entry ended without a desk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EndOfWait {
    /// The interval has started.
    Started,
    /// The schedule has changed, and the interval does not fit the new one.
    NoPlace,
}

impl EndOfWait {
    /// Returns the stable snake-case name used on the wire.
    pub const fn name(self) -> &'static str {
        match self {
            EndOfWait::Started => "started",
            EndOfWait::NoPlace => "no_place",
        }
    }
}

/// The action that an event records. It identifies people only by their ids.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EventKind {
    /// A desk was taken.
    Booked {
        booking: BookingId,
        /// The desk it holds now.
        desk: DeskId,
        interval: Interval,
    },
    /// A booking changed its desk or its time within the space.
    Moved {
        booking: BookingId,
        from_desk: DeskId,
        /// The interval that it had before.
        from: Interval,
        /// The desk it holds now.
        to_desk: DeskId,
        /// The interval that it has now.
        to: Interval,
    },
    /// A desk became free again.
    Cancelled {
        booking: BookingId,
        desk: DeskId,
        interval: Interval,
    },
    /// Many bookings were imported at once; clients should reload the whole availability.
    Imported {
        bookings: u32,
    },
    /// A desk was made, changed, switched on or off.
    DeskChanged {
        desk: DeskId,
    },
    /// A hall was made or changed.
    HallChanged {
        hall: HallId,
    },
    /// The space itself was made or changed: name, hours, rules, open or not.
    SpaceChanged,
    /// Desks cannot be booked for a while.
    Blocked {
        block: BlockId,
        /// The blocked desks.
        desks: Vec<DeskId>,
        interval: Interval,
    },
    /// A block is gone.
    Unblocked {
        block: BlockId,
        /// The desks that were blocked.
        desks: Vec<DeskId>,
        interval: Interval,
    },
    /// A user's calendar feed was opened to a new token.
    FeedOpened {
        user: UserId,
    },
    /// A user's calendar feed was closed.
    FeedClosed {
        user: UserId,
    },
    /// Something about accounts, settings or invitations. Belongs to no space.
    Identity(AccountEvent),
    /// A user checked in.
    CheckedIn {
        booking: BookingId,
        desk: DeskId,
        interval: Interval,
    },
    /// A desk became free again because nobody came.
    NoShow {
        booking: BookingId,
        desk: DeskId,
        interval: Interval,
    },
    /// A user joined a waitlist.
    WaitJoined {
        wait: WaitId,
        user: UserId,
        interval: Interval,
        wanted: WantedDesks,
    },
    /// A waitlist entry was removed: its user left, can book no more, or gave back a hold.
    WaitLeft {
        wait: WaitId,
        user: UserId,
    },
    /// A waitlist entry ended without a desk.
    WaitEnded {
        wait: WaitId,
        user: UserId,
        why: EndOfWait,
    },
    /// A waitlist entry got a desk. The booking's event comes just before.
    Promoted {
        wait: WaitId,
        booking: BookingId,
        user: UserId,
    },
    /// A desk is held for a waitlist entry. The booking's event comes just before.
    HeldFor {
        wait: WaitId,
        booking: BookingId,
        user: UserId,
        /// The deadline for confirming the hold.
        until: Instant,
    },
    /// A user confirmed a hold.
    HoldConfirmed {
        wait: WaitId,
        booking: BookingId,
        user: UserId,
    },
    /// A hold was not confirmed. The cancellation's event comes just after.
    HoldExpired {
        wait: WaitId,
        booking: BookingId,
        user: UserId,
    },
    /// Something about a webhook. Belongs to no space.
    Webhook(WebhookEvent),
    /// A booking starts soon: it is time to remind its user.
    ReminderDue {
        booking: BookingId,
        desk: DeskId,
        interval: Interval,
    },
    /// A space, hall or desk was archived. The event of its change comes just before, as for the
    /// next two.
    Archived(RemovalTarget),
    Restored(RemovalTarget),
    Deleted(RemovalTarget),
    /// A booking's guest is to be sent an email.
    GuestEmailDue {
        booking: BookingId,
        topic: Topic,
    },
    /// A booking's title was set, changed or removed.
    TitleChanged {
        booking: BookingId,
    },
    /// Staff took a check-in back.
    CheckInUndone {
        booking: BookingId,
    },
    /// A booking has become pending. Its own event comes earlier in the same entry.
    ApprovalRequested {
        booking: BookingId,
    },
    Approved {
        booking: BookingId,
    },
    /// Staff declined a booking, or nobody decided in time. The cancellation's event comes just
    /// after, or that of the return to the approved place.
    Declined {
        booking: BookingId,
    },
    /// One of the staff is to be emailed about a pending booking.
    StaffEmailDue {
        booking: BookingId,
        user: UserId,
    },
    /// A booking's answers or attendees were changed, or an attendee declined.
    DetailsChanged {
        booking: BookingId,
    },
    AttendeeEmailDue {
        booking: BookingId,
        number: u16,
        topic: Topic,
    },
    AttendeeArrived {
        booking: BookingId,
        number: u16,
    },
    VisitorExpected {
        visitor: VisitorId,
    },
    VisitorArrived {
        visitor: VisitorId,
    },
    VisitorRemoved {
        visitor: VisitorId,
    },
    /// A device was made or changed, or a code was issued for it.
    DeviceSaved {
        device: DeviceId,
    },
    DevicePaired {
        device: DeviceId,
    },
    DeviceDeleted {
        device: DeviceId,
    },
    /// The next events of this entry were caused at a device.
    DeviceUsed {
        device: DeviceId,
    },
    /// A booking's desk has another label or kind, or has become unavailable at its time, or
    /// available again.
    PlaceChanged {
        booking: BookingId,
    },
    /// The organiser of a group, who has no seat in it, is to be sent an email.
    OrganiserEmailDue {
        group: GroupId,
    },
    /// Staff made an exception from the usual charging of a booking.
    Exception {
        booking: BookingId,
        what: Exception,
    },
    /// One person is to be sent one email about all that this entry did to a recurring event.
    SeriesEmailDue {
        since: Since<9>,
        series: SeriesId,
        /// The first date that it concerns.
        booking: BookingId,
        /// The attendee's number; `None` for the series' user.
        number: Option<u16>,
        topic: Topic,
        /// Without one, the email has the whole series as one event with exceptions.
        event: Added<10, CalendarEvent>,
        /// Set if it goes to the user from whom the series was taken, to remove the event.
        former_user: Added<11, UserId>,
    },
    /// An attendee has declined this booking, and perhaps other dates of its series.
    AttendeeDeclined {
        since: Since<9>,
        booking: BookingId,
        number: u16,
    },
    /// The user of a waitlist entry is to be sent an email. The entry stays.
    WaitEmailDue {
        since: Since<10>,
        wait: WaitId,
        user: UserId,
        news: WaitNews,
    },
    /// The user of a booking is to be sent its new title or description.
    UserEmailDue {
        since: Since<10>,
        booking: BookingId,
    },
    /// A release has changed the rules of a booking's time zone. The record of its
    /// [shift](crate::model::bookings::shift), if it has one, comes just before.
    TimeZoneRulesChanged {
        since: Since<11>,
        booking: BookingId,
        /// The local start that it had, if it could not keep it.
        lost: Option<LocalStart>,
    },
    /// A booking has another user. The event of its change comes just before. It names neither user,
    /// because the booking may become anonymous.
    HandedOver {
        since: Since<12>,
        booking: BookingId,
    },
}

/// The reason for an email about a waitlist entry that goes on waiting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum WaitNews {
    /// A desk is free, but the user has another booking at that time.
    DeskIsFree { desk: DeskId, fallback: BookingId },
    /// Every desk that it waits for is blocked.
    Blocked { block: BlockId },
    /// A desk is free for more than half of the time.
    MostlyFree { since: Since<11>, desk: DeskId, free: Interval },
    /// A desk is free, but the user must book it themselves, or cannot.
    PassedOver {
        since: Since<13>,
        desk: DeskId,
        /// The rule that is in the way.
        reason: Option<SkipReason>,
        /// The amount that the booking would add to the invoice, if no rule is in the way.
        amount: Option<(Amount, Currency)>,
    },
}

named! { EventKind:
    EventKind::Booked { .. } => "booked",
    EventKind::Moved { .. } => "moved",
    EventKind::Cancelled { .. } => "cancelled",
    EventKind::Imported { .. } => "imported",
    EventKind::DeskChanged { .. } => "desk_changed",
    EventKind::HallChanged { .. } => "hall_changed",
    EventKind::SpaceChanged => "space_changed",
    EventKind::Archived(_) => "archived",
    EventKind::Restored(_) => "restored",
    EventKind::Deleted(_) => "deleted",
    EventKind::Blocked { .. } => "blocked",
    EventKind::Unblocked { .. } => "unblocked",
    EventKind::FeedOpened { .. } => "feed_opened",
    EventKind::FeedClosed { .. } => "feed_closed",
    EventKind::CheckedIn { .. } => "checked_in",
    EventKind::NoShow { .. } => "no_show",
    EventKind::WaitJoined { .. } => "wait_joined",
    EventKind::WaitLeft { .. } => "wait_left",
    EventKind::WaitEnded { .. } => "wait_ended",
    EventKind::Promoted { .. } => "promoted",
    EventKind::HeldFor { .. } => "held",
    EventKind::HoldConfirmed { .. } => "hold_confirmed",
    EventKind::HoldExpired { .. } => "hold_expired",
    EventKind::ReminderDue { .. } => "reminder_due",
    EventKind::GuestEmailDue { .. } => "guest_email_due",
    EventKind::TitleChanged { .. } => "title_changed",
    EventKind::CheckInUndone { .. } => "check_in_undone",
    EventKind::ApprovalRequested { .. } => "approval_requested",
    EventKind::Approved { .. } => "approved",
    EventKind::Declined { .. } => "declined",
    EventKind::StaffEmailDue { .. } => "staff_email_due",
    EventKind::DetailsChanged { .. } => "details_changed",
    EventKind::AttendeeEmailDue { .. } => "attendee_email_due",
    EventKind::AttendeeArrived { .. } => "attendee_arrived",
    EventKind::VisitorExpected { .. } => "visitor_expected",
    EventKind::VisitorArrived { .. } => "visitor_arrived",
    EventKind::VisitorRemoved { .. } => "visitor_removed",
    EventKind::DeviceSaved { .. } => "device_saved",
    EventKind::DevicePaired { .. } => "device_paired",
    EventKind::DeviceDeleted { .. } => "device_deleted",
    EventKind::DeviceUsed { .. } => "device_used",
    EventKind::PlaceChanged { .. } => "place_changed",
    EventKind::OrganiserEmailDue { .. } => "organiser_email_due",
    EventKind::SeriesEmailDue { .. } => "series_email_due",
    EventKind::AttendeeDeclined { .. } => "attendee_declined",
    EventKind::WaitEmailDue { .. } => "wait_email_due",
    EventKind::UserEmailDue { .. } => "user_email_due",
    EventKind::TimeZoneRulesChanged { .. } => "time_zone_rules_changed",
    EventKind::HandedOver { .. } => "handed_over",
    ;
    EventKind::Identity(what) => what.name(),
    EventKind::Webhook(event) => event.what.name(),
    EventKind::Exception { what, .. } => what.name(),
}

impl EventKind {
    /// Whether this is the name of a kind of record.
    pub fn is_name(name: &str) -> bool {
        Self::names().any(|known| known == name)
    }

    /// The names of all kinds of record, including those of the events that some variants hold.
    pub fn names() -> impl Iterator<Item = &'static str> {
        let nested = AccountEvent::NAMES.iter().chain(WebhookAction::NAMES).chain(Exception::NAMES);
        Self::NAMES.iter().chain(nested).copied()
    }

    /// Whether the event concerns only one person and changes nothing for other viewers of the
    /// space.
    pub fn is_personal(&self) -> bool {
        matches!(
            self,
            EventKind::ReminderDue { .. }
                | EventKind::GuestEmailDue { .. }
                | EventKind::TitleChanged { .. }
                | EventKind::StaffEmailDue { .. }
                | EventKind::DetailsChanged { .. }
                | EventKind::AttendeeEmailDue { .. }
                | EventKind::AttendeeArrived { .. }
                | EventKind::VisitorExpected { .. }
                | EventKind::VisitorArrived { .. }
                | EventKind::VisitorRemoved { .. }
                | EventKind::DeviceSaved { .. }
                | EventKind::DevicePaired { .. }
                | EventKind::DeviceDeleted { .. }
                | EventKind::DeviceUsed { .. }
                | EventKind::PlaceChanged { .. }
                | EventKind::OrganiserEmailDue { .. }
                | EventKind::SeriesEmailDue { .. }
                | EventKind::AttendeeDeclined { .. }
                | EventKind::WaitEmailDue { .. }
                | EventKind::UserEmailDue { .. }
                | EventKind::TimeZoneRulesChanged { .. }
                | EventKind::HandedOver { .. }
                | EventKind::Exception { .. }
        )
    }

    /// Returns the account that the event names, if any. A booking's user is in the booking itself:
    /// see [`Self::booking`].
    pub fn account(&self) -> Option<UserId> {
        match self {
            EventKind::FeedOpened { user }
            | EventKind::FeedClosed { user }
            | EventKind::WaitJoined { user, .. }
            | EventKind::WaitLeft { user, .. }
            | EventKind::WaitEnded { user, .. }
            | EventKind::WaitEmailDue { user, .. }
            | EventKind::Promoted { user, .. }
            | EventKind::HeldFor { user, .. }
            | EventKind::HoldConfirmed { user, .. }
            | EventKind::HoldExpired { user, .. } => Some(*user),
            EventKind::Identity(what) => what.user(),
            EventKind::Booked { .. }
            | EventKind::Moved { .. }
            | EventKind::Cancelled { .. }
            | EventKind::CheckedIn { .. }
            | EventKind::NoShow { .. }
            | EventKind::Imported { .. }
            | EventKind::DeskChanged { .. }
            | EventKind::HallChanged { .. }
            | EventKind::SpaceChanged
            | EventKind::Archived(_)
            | EventKind::Restored(_)
            | EventKind::Deleted(_)
            | EventKind::Blocked { .. }
            | EventKind::Unblocked { .. }
            | EventKind::Webhook(_)
            | EventKind::GuestEmailDue { .. }
            | EventKind::TitleChanged { .. }
            | EventKind::CheckInUndone { .. }
            | EventKind::ApprovalRequested { .. }
            | EventKind::Approved { .. }
            | EventKind::Declined { .. }
            | EventKind::StaffEmailDue { .. }
            | EventKind::DetailsChanged { .. }
            | EventKind::AttendeeEmailDue { .. }
            | EventKind::AttendeeArrived { .. }
            | EventKind::VisitorExpected { .. }
            | EventKind::VisitorArrived { .. }
            | EventKind::VisitorRemoved { .. }
            | EventKind::DeviceSaved { .. }
            | EventKind::DevicePaired { .. }
            | EventKind::DeviceDeleted { .. }
            | EventKind::DeviceUsed { .. }
            | EventKind::PlaceChanged { .. }
            | EventKind::OrganiserEmailDue { .. }
            | EventKind::SeriesEmailDue { .. }
            | EventKind::AttendeeDeclined { .. }
            | EventKind::Exception { .. }
            | EventKind::UserEmailDue { .. }
            | EventKind::TimeZoneRulesChanged { .. }
            | EventKind::HandedOver { .. }
            | EventKind::ReminderDue { .. } => None,
        }
    }

    /// The booking that it is about, if it is about one.
    pub fn booking(&self) -> Option<BookingId> {
        match self {
            EventKind::Booked { booking, .. }
            | EventKind::Moved { booking, .. }
            | EventKind::Cancelled { booking, .. }
            | EventKind::CheckedIn { booking, .. }
            | EventKind::NoShow { booking, .. }
            | EventKind::Promoted { booking, .. }
            | EventKind::HeldFor { booking, .. }
            | EventKind::HoldConfirmed { booking, .. }
            | EventKind::HoldExpired { booking, .. }
            | EventKind::GuestEmailDue { booking, .. }
            | EventKind::TitleChanged { booking }
            | EventKind::CheckInUndone { booking }
            | EventKind::ApprovalRequested { booking }
            | EventKind::Approved { booking }
            | EventKind::Declined { booking }
            | EventKind::StaffEmailDue { booking, .. }
            | EventKind::DetailsChanged { booking }
            | EventKind::AttendeeEmailDue { booking, .. }
            | EventKind::AttendeeArrived { booking, .. }
            | EventKind::PlaceChanged { booking }
            | EventKind::Exception { booking, .. }
            | EventKind::SeriesEmailDue { booking, .. }
            | EventKind::AttendeeDeclined { booking, .. }
            | EventKind::UserEmailDue { booking, .. }
            | EventKind::TimeZoneRulesChanged { booking, .. }
            | EventKind::HandedOver { booking, .. }
            | EventKind::ReminderDue { booking, .. } => Some(*booking),
            EventKind::WaitJoined { .. }
            | EventKind::WaitLeft { .. }
            | EventKind::WaitEnded { .. }
            | EventKind::WaitEmailDue { .. }
            | EventKind::Imported { .. }
            | EventKind::DeskChanged { .. }
            | EventKind::HallChanged { .. }
            | EventKind::SpaceChanged
            | EventKind::Archived(_)
            | EventKind::Restored(_)
            | EventKind::Deleted(_)
            | EventKind::Blocked { .. }
            | EventKind::Unblocked { .. }
            | EventKind::FeedOpened { .. }
            | EventKind::FeedClosed { .. }
            | EventKind::VisitorExpected { .. }
            | EventKind::VisitorArrived { .. }
            | EventKind::VisitorRemoved { .. }
            | EventKind::DeviceSaved { .. }
            | EventKind::DevicePaired { .. }
            | EventKind::DeviceDeleted { .. }
            | EventKind::DeviceUsed { .. }
            | EventKind::OrganiserEmailDue { .. }
            | EventKind::Identity(_)
            | EventKind::Webhook(_) => None,
        }
    }
}

/// Counts of records, kept up to date by apply so that metrics needn't count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Totals {
    /// Accounts that aren't erased.
    pub users: u64,
    /// Sessions that are open, or expired and not yet swept away.
    pub sessions: u64,
    pub spaces: u64,
    pub halls: u64,
    /// Desks, the inactive ones included.
    pub desks: u64,
    /// Bookings that aren't cancelled, the past ones included.
    pub bookings: u64,
    /// Bookings that are cancelled.
    pub bookings_cancelled: u64,
}
