//! Refusals: why the state machine has not carried out a command.

use serde::{Deserialize, Serialize};

use super::bookings::batch::Conflict;
pub use super::limited::Limited;
use super::memberships::allowance::Unit;
use super::memberships::charges::Left;
use super::spaces::block::InTheWay;
use super::spaces::desk_kind::DeskKind;
pub use crate::values::invalid::Invalid;
use crate::values::{
    Added, Amount, BookingId, Currency, DeskId, Instant, Interval, LocalDate, Month, Reason, Since,
    WaitId,
};

/// The reason why a command was refused. Variants are in order of precedence: if several apply, the
/// first is returned. New variants go at the end, so that the others keep their encoding, and their
/// comments give their precedence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Refusal {
    /// The bytes aren't a command of a known version, or its parts contradict each other.
    #[error("not a command that this version understands")]
    BadCommand,
    /// The key was used before for another request.
    #[error("this idempotency key was used for another request")]
    IdempotencyKeyReused,
    /// The caller may not do that (rule 1), or is suspended or erased.
    #[error("the caller may not do that")]
    Forbidden,
    /// The item does not exist, or the caller may not see it.
    #[error("there is no such {0}")]
    NotFound(RecordKind),
    /// It has been changed meanwhile.
    #[error("it has been changed meanwhile and has version {current} now")]
    VersionMismatch {
        /// The version now.
        current: u32,
    },
    /// A field is out of bounds.
    #[error("{0}")]
    Invalid(Invalid),
    /// Another account has that address.
    #[error("this e-mail address has an account already")]
    EmailTaken,
    /// Another space has that slug.
    #[error("another space has this slug")]
    SlugTaken,
    /// Another desk of the hall has that label.
    #[error("another desk of this hall has this label")]
    LabelTaken,
    /// A zone with desks can't be removed.
    #[error("the zone still has desks")]
    ZoneInUse,
    /// A limit on the number of records is reached.
    #[error("there can be at most {max} {}", .of.map_or("of these", Limited::words))]
    Full { max: u32, of: Added<11, Limited> },
    /// No session has that refresh token, or it has expired.
    #[error("no open session has this refresh token")]
    SessionUnknown,
    /// That refresh token was exchanged before: the session is closed.
    #[error("this refresh token was used before; the session is closed")]
    RefreshTokenReused,
    /// A cancelled booking can't be moved.
    #[error("the booking is cancelled")]
    BookingCancelled,
    /// The booking's first slot has started: it can no longer be moved or cancelled.
    #[error("the booking has already started")]
    AlreadyStarted,
    /// The space takes no bookings (rule 2).
    #[error("the space is not open for booking")]
    SpaceClosed,
    /// The desk is switched off (rule 2).
    #[error("the desk is not in use")]
    DeskInactive,
    /// The space's schedule has changed since the interval was placed. The proposer places it again
    /// and retries with the same key; this reply is not stored.
    #[error("the space's schedule has changed to revision {current}")]
    StaleSchedule {
        /// The revision now.
        current: u32,
    },
    /// The interval doesn't begin and end on slots' edges (rule 3).
    #[error("the interval is not made of whole slots")]
    OffGrid,
    /// It reaches outside the opening hours (rule 3).
    #[error("the interval reaches outside the opening hours")]
    OutsideOpeningHours,
    /// The space is closed on that date (rule 3).
    #[error("the space is closed on that date")]
    Closed,
    /// It has started (rule 4).
    #[error("the interval has already started")]
    InThePast,
    /// It starts sooner than the space's minimum notice (rule 5).
    #[error("bookings must be made earlier")]
    TooShortNotice,
    /// It lies further ahead than the space allows (rule 5).
    #[error("the interval is too far ahead")]
    TooFarAhead,
    /// It is longer than the space allows (rule 5).
    #[error("the booking is too long")]
    TooLong,
    /// The user would have more than the space allows (rule 5).
    #[error("the user has booked as much as the {by} allows: {0}", by = .0.set_by())]
    QuotaExceeded(Quota),
    /// Someone has the desk (rule 6).
    #[error("the desk is taken")]
    SlotTaken {
        /// The interval of the first conflict.
        taken: Interval,
    },
    /// The user has another booking of that kind then (rule 7).
    #[error("the user has another booking at that time")]
    UserAlreadyBooked {
        /// The first conflicting booking.
        booking: BookingId,
    },
    /// Another hall of the space has that name. Comes before [`Self::LabelTaken`].
    #[error("another hall of this space has this name")]
    NameTaken,
    /// It is shorter than the space allows (rule 5). Comes after [`Self::TooLong`].
    #[error("the booking is too short: it has at least {min} slots")]
    TooShort {
        /// The fewest slots.
        min: u16,
    },
    /// Someone else has the desk too shortly before or after (rule 6). Comes after
    /// [`Self::SlotTaken`].
    #[error("the desk stays empty for {minutes} minutes between the bookings of two people")]
    BufferRequired {
        /// The interval of the first conflict.
        taken: Interval,
        /// How long it stays empty.
        minutes: u16,
    },
    /// The booking starts so soon that only an admin can cancel it or move it away. Comes after
    /// [`Self::AlreadyStarted`].
    #[error("bookings can be given up until {minutes} minutes before they start")]
    TooLateToCancel {
        /// How long before its start the booking could be given up.
        minutes: u32,
    },
    /// The desk cannot be booked then (rule 6). Comes before [`Self::SlotTaken`].
    #[error("the desk cannot be booked at that time")]
    DeskBlocked {
        /// The interval of the first conflicting block.
        blocked: Interval,
        reason: Option<Reason>,
    },
    /// Bookings conflict with the block.
    #[error("bookings stand where desks are to be blocked")]
    BookingsInTheWay {
        /// The first of them, at most [`crate::model::MAX_IN_THE_WAY`].
        bookings: Vec<InTheWay>,
        /// Whether there are more.
        more: bool,
    },
    /// The user books for themselves and hasn't shown yet that the address is theirs (rule 1).
    #[error("the e-mail address must be verified first")]
    EmailUnverified,
    /// Registering needs an invitation. Comes before [`Self::EmailTaken`], as do the next two.
    #[error("registering takes an invitation")]
    InvitationNeeded,
    /// Only addresses of some domains may register.
    #[error("addresses of this domain may not register")]
    EmailDomainRefused,
    /// No usable invitation has this token: it does not exist, is for another address, was used or
    /// has expired.
    #[error("the invitation is not good, or not any more")]
    InviteInvalid,
    /// The password is right, and the user has a second factor.
    #[error("the code of the second factor is needed")]
    SecondFactorRequired,
    /// The code is wrong, or was used before.
    #[error("the code of the second factor is wrong, or was used before")]
    CodeRejected,
    /// There is a second factor already.
    #[error("there is a second factor already")]
    SecondFactorOn,
    /// The request requires a recently opened session.
    #[error("sign in again first: that was too long ago for this")]
    SignInTooOld,
    /// The emailed token is unknown, used, expired or replaced by a newer one.
    #[error("the token is not good, or not any more")]
    TokenInvalid,
    /// The address was verified before.
    #[error("the e-mail address is verified already")]
    EmailAlreadyVerified,
    /// More timers are due than one entry fires, so nothing is decided yet. The proposer retries
    /// with the same key; this reply is not stored.
    #[error("what is due by now is still being done")]
    CatchingUp,
    /// The booking needs no check-in.
    #[error("this booking needs no check-in")]
    CheckInOff,
    /// The booking's check-in window has not opened yet.
    #[error("it is too early to check in")]
    CheckInTooEarly {
        /// The start of the window.
        opens_at: Instant,
    },
    /// The booking's check-in window has closed.
    #[error("it is too late to check in")]
    CheckInTooLate {
        /// The end of the window.
        closed_at: Instant,
    },
    /// The code is not the desk's.
    #[error("this is not the desk's code")]
    WrongDeskCode,
    /// The user has no booking of that desk to check in to.
    #[error("the user has no booking here today")]
    NoBookingHere,
    /// There is no need to wait, because a matching desk is free.
    #[error("there is a free desk, which can be booked")]
    SlotFree { desk: DeskId },
    /// Nothing is held for that entry of the waitlist.
    #[error("nothing is held that could be confirmed")]
    NothingHeld,
    /// Some bookings of a group or series were refused, so none was made.
    #[error("{} of the bookings that were asked for together cannot be had", .0.len())]
    Conflicts(Vec<Conflict>),
    /// The desk or the user has another part of the same request at that time (rules 6 and 7 among
    /// themselves).
    #[error("the desk or the user is in the same request twice at that time")]
    AlreadyInRequest {
        /// The zero-based number of the part in the request.
        part: u16,
    },
    /// A seat of a group is in another space than the first one. Comes after [`Self::NotFound`].
    #[error("the desks of a group are all in one space")]
    OtherSpace,
    /// The webhook is not active.
    #[error("the webhook is switched off")]
    WebhookOff,
    /// The user waits for the same desk, zone or hall already, at a time that overlaps. Comes after
    /// [`Self::SlotFree`].
    #[error("the user waits for that already at an overlapping time")]
    AlreadyWaiting {
        /// The existing waitlist entry.
        wait: WaitId,
    },
    /// The item to remove has bookings that have not ended.
    #[error(
        "it has bookings that have not ended; send cancel_bookings: true to cancel those that have not started"
    )]
    BookingsAhead {
        /// The first of them, at most [`crate::model::MAX_IN_THE_WAY`].
        bookings: Vec<InTheWay>,
        /// Whether there may be more.
        more: bool,
    },
    /// The command names an archived record, or takes the name of one.
    #[error("this {0} is archived; restore it first")]
    Archived(RecordKind),
    /// The booking has not started, is over, or was released.
    #[error("the booking is not running")]
    NotRunning,
    /// A key in the command is not wrapped by the active data key. The proposer wraps it again.
    #[error("the data key has just changed; nothing was changed, try again")]
    DataKeyChanged,
    /// A member books for a guest where the rules leave that to staff. Comes after
    /// [`Self::NotFound`].
    #[error(
        "only staff can book for guests here; the rule guests_per_member allows it for members"
    )]
    GuestsNotAllowed,
    /// The user's plan does not include the desk (rule 5). Comes before [`Self::QuotaExceeded`].
    #[error("the user's membership plan does not include this space, zone or kind of desk")]
    NotInPlan,
    /// The desk has another owner, who has not released it (rule 6). Comes before
    /// [`Self::SlotTaken`].
    #[error("the desk is assigned to somebody else, who has not released it for that time")]
    DeskAssigned,
    #[error("the desk is assigned to nobody")]
    DeskNotAssigned,
    #[error("another membership plan has this name")]
    PlanNameTaken,
    #[error("the plan still has members ({members}); give them another plan or none first")]
    PlanInUse { members: u32 },
    #[error(
        "passwords are turned off; sign in through an identity provider, or have the operator run `mesto admin passwords on`"
    )]
    PasswordsOff,
    #[error("passwords can be off only while there is an identity provider")]
    ProviderNeeded,
    /// Comes after [`Self::NotInPlan`].
    #[error("this zone is kept for other teams")]
    TeamsOnly,
    #[error("another team has this name")]
    TeamNameTaken,
    #[error("the team still has members ({members}); remove them first")]
    TeamInUse { members: u32 },
    #[error("the user is in a team already")]
    AlreadyInTeam,
    #[error("this is the default plan; choose another one or none in the settings first")]
    PlanIsDefault,
    /// The interval has started, and would need approval (rule 4).
    #[error("staff must approve bookings here, so time that has started cannot be booked or added")]
    ApprovalRequired,
    #[error("the booking is not approved yet")]
    ApprovalPending,
    #[error("the booking does not await a decision")]
    NotPending,
    #[error("the room holds {capacity} people, the organiser included")]
    OverCapacity { capacity: u16 },
    #[error("the month has not ended in every space")]
    MonthNotEnded,
    #[error(
        "there is nothing to undo: only the caller's own booking or move of the last two minutes can be, while nothing has changed since"
    )]
    TooLateToUndo,
    #[error("{1} is closed, so its plans, teams, passes and prices can no longer change")]
    MonthClosed(Since<10>, Month),
    #[error("it costs {}, which is more than was agreed", .2.text(*.1))]
    AmountExceeded(Since<12>, Amount, Currency),
    #[error("a seat would cost its member money or a pass, so they must book it themselves")]
    CostsAnotherMember(Since<12>),
    /// Stands in the place of [`Self::NotInPlan`], and has its code.
    #[error("the user's membership is paused or has ended on this day")]
    NoMembership(Since<12>),
    #[error(
        "an amount was agreed for this time and place; staff send `agreed_amount` with the change, or null for the usual price, and anybody else asks them"
    )]
    HasAgreedAmount(Since<13>),
    #[error("nothing is due that is not on an invoice")]
    NothingToInvoice(Since<13>),
    #[error("another invoice was issued meanwhile, or a month is being closed")]
    InvoiceOutdated(Since<13>),
    #[error(
        "an issued invoice has lines of {1}, so that month keeps its currency and stays in Mesto"
    )]
    AlreadyInvoiced(Since<13>, Month),
    #[error("the membership can end on {1} at the earliest")]
    NoticeTooEarly(Since<13>, LocalDate),
    #[error("the membership has a last day already, which only staff can change")]
    AlreadyLeaving(Since<13>),
    #[error("the plan has a fixed term until {1}; ask staff to end it, or to delete the account")]
    FixedTerm(Since<13>, LocalDate),
    /// Has the code of [`Self::NotInPlan`].
    #[error(
        "this room is rented by the month, and has no price for an hour; staff can agree an amount"
    )]
    RentedByMonth(Since<13>),
    #[error("staff have not admitted this account")]
    NotAdmitted(Since<13>),
}

impl Refusal {
    /// Whether the command was not decided: its proposer sends it again, and the refusal is not
    /// stored.
    pub fn is_transient(&self) -> bool {
        matches!(
            self,
            Refusal::StaleSchedule { .. }
                | Refusal::CatchingUp
                | Refusal::DataKeyChanged
                | Refusal::InvoiceOutdated(_)
        )
    }

    /// Whether it is only because of the user's bookings or plan:
    /// [`Rule::OF_PEOPLE`](crate::rules::bookings::judge::Rule::OF_PEOPLE).
    pub(crate) fn is_about_the_user(&self) -> bool {
        matches!(
            self,
            Refusal::NotInPlan
                | Refusal::NoMembership(_)
                | Refusal::RentedByMonth(_)
                | Refusal::TeamsOnly
                | Refusal::QuotaExceeded(_)
                | Refusal::UserAlreadyBooked { .. }
        )
    }

    /// The stable code, in snake case. Not-found kinds share `not_found`, fields out of bounds
    /// share `invalid`.
    pub fn code(&self) -> &'static str {
        match self {
            Refusal::BadCommand => "bad_command",
            Refusal::IdempotencyKeyReused => "idempotency_key_reused",
            Refusal::Forbidden => "forbidden",
            Refusal::NotFound(_) => "not_found",
            Refusal::VersionMismatch { .. } => "version_mismatch",
            Refusal::Invalid(_) => "invalid",
            Refusal::EmailTaken => "email_taken",
            Refusal::SlugTaken => "slug_taken",
            Refusal::LabelTaken => "label_taken",
            Refusal::ZoneInUse => "zone_in_use",
            Refusal::Full { .. } => "full",
            Refusal::SessionUnknown => "session_unknown",
            Refusal::RefreshTokenReused => "refresh_token_reused",
            Refusal::BookingCancelled => "booking_cancelled",
            Refusal::AlreadyStarted => "already_started",
            Refusal::SpaceClosed => "space_closed",
            Refusal::DeskInactive => "desk_inactive",
            Refusal::StaleSchedule { .. } => "stale_schedule",
            Refusal::OffGrid => "off_grid",
            Refusal::OutsideOpeningHours => "outside_opening_hours",
            Refusal::Closed => "closed",
            Refusal::InThePast => "in_the_past",
            Refusal::TooShortNotice => "too_short_notice",
            Refusal::TooFarAhead => "too_far_ahead",
            Refusal::TooLong => "too_long",
            Refusal::QuotaExceeded(_) => "quota_exceeded",
            Refusal::NotInPlan | Refusal::NoMembership(_) | Refusal::RentedByMonth(_) => {
                "not_in_plan"
            }
            Refusal::DeskAssigned => "desk_assigned",
            Refusal::DeskNotAssigned => "desk_not_assigned",
            Refusal::PlanNameTaken => "plan_name_taken",
            Refusal::PlanInUse { .. } | Refusal::PlanIsDefault => "plan_in_use",
            Refusal::TeamsOnly => "teams_only",
            Refusal::ApprovalRequired => "approval_required",
            Refusal::ApprovalPending => "approval_pending",
            Refusal::NotPending => "not_pending",
            Refusal::OverCapacity { .. } => "over_capacity",
            Refusal::TooLateToUndo => "too_late_to_undo",
            Refusal::MonthClosed(..) => "month_closed",
            Refusal::AmountExceeded(..) => "amount_exceeded",
            Refusal::CostsAnotherMember(_) => "costs_another_member",
            Refusal::HasAgreedAmount(_) => "has_agreed_amount",
            Refusal::NothingToInvoice(_) => "nothing_to_invoice",
            Refusal::AlreadyInvoiced(..) => "already_invoiced",
            Refusal::NoticeTooEarly(..) => "notice_too_early",
            Refusal::AlreadyLeaving(_) => "already_leaving",
            Refusal::NotAdmitted(_) => "not_admitted",
            Refusal::FixedTerm(..) => "fixed_term",
            Refusal::MonthNotEnded => "month_not_ended",
            Refusal::TeamNameTaken => "team_name_taken",
            Refusal::TeamInUse { .. } => "team_in_use",
            Refusal::AlreadyInTeam => "already_in_team",
            Refusal::PasswordsOff => "passwords_off",
            Refusal::ProviderNeeded => "provider_needed",
            Refusal::SlotTaken { .. } => "slot_taken",
            Refusal::UserAlreadyBooked { .. } => "user_already_booked",
            Refusal::NameTaken => "name_taken",
            Refusal::TooShort { .. } => "too_short",
            Refusal::BufferRequired { .. } => "buffer_required",
            Refusal::TooLateToCancel { .. } => "too_late_to_cancel",
            Refusal::DeskBlocked { .. } => "desk_blocked",
            Refusal::BookingsInTheWay { .. } => "bookings_in_the_way",
            Refusal::BookingsAhead { .. } => "bookings_ahead",
            Refusal::Archived(_) => "archived",
            Refusal::EmailUnverified => "email_unverified",
            Refusal::GuestsNotAllowed => "guests_not_allowed",
            Refusal::InvitationNeeded => "invitation_needed",
            Refusal::EmailDomainRefused => "email_domain_refused",
            Refusal::InviteInvalid => "invite_invalid",
            Refusal::SecondFactorRequired => "second_factor_required",
            Refusal::CodeRejected => "code_rejected",
            Refusal::SecondFactorOn => "second_factor_on",
            Refusal::SignInTooOld => "sign_in_too_old",
            Refusal::TokenInvalid => "token_invalid",
            Refusal::EmailAlreadyVerified => "email_already_verified",
            Refusal::CatchingUp => "catching_up",
            Refusal::DataKeyChanged | Refusal::InvoiceOutdated(_) => "unavailable",
            Refusal::CheckInOff => "check_in_off",
            Refusal::CheckInTooEarly { .. } => "check_in_too_early",
            Refusal::CheckInTooLate { .. } => "check_in_too_late",
            Refusal::WrongDeskCode => "wrong_desk_code",
            Refusal::NotRunning => "not_running",
            Refusal::NoBookingHere => "no_booking_here",
            Refusal::SlotFree { .. } => "slot_free",
            Refusal::NothingHeld => "nothing_held",
            Refusal::Conflicts(_) => "conflicts",
            Refusal::AlreadyInRequest { .. } => "already_in_request",
            Refusal::OtherSpace => "other_space",
            Refusal::WebhookOff => "webhook_off",
            Refusal::AlreadyWaiting { .. } => "already_waiting",
        }
    }
}

/// The kind of record that was not found.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RecordKind {
    User,
    Session,
    Space,
    Hall,
    Zone,
    Desk,
    Booking,
    /// A block of desks.
    Block,
    Wait,
    Invite,
    ApiToken,
    SecondFactor,
    Group,
    Series,
    Email,
    Webhook,
    Message,
    MembershipPlan,
    Provider,
    Team,
    Pass,
    Attendee,
    Visitor,
    Device,
    Price,
    Extra,
    Customer,
}

impl std::fmt::Display for RecordKind {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            RecordKind::User => "user",
            RecordKind::Team => "team",
            RecordKind::Pass => "pass",
            RecordKind::Price => "price",
            RecordKind::Extra => "sale",
            RecordKind::Customer => "customer",
            RecordKind::Attendee => "attendee",
            RecordKind::Visitor => "visitor",
            RecordKind::Device => "device",
            RecordKind::MembershipPlan => "membership plan",
            RecordKind::Provider => "identity provider",
            RecordKind::Session => "session",
            RecordKind::Space => "space",
            RecordKind::Hall => "hall",
            RecordKind::Zone => "zone",
            RecordKind::Desk => "desk",
            RecordKind::Booking => "booking",
            RecordKind::Block => "block",
            RecordKind::Wait => "waitlist entry",
            RecordKind::Invite => "invitation",
            RecordKind::ApiToken => "API token",
            RecordKind::SecondFactor => "second factor",
            RecordKind::Group => "group",
            RecordKind::Series => "series",
            RecordKind::Email => "letter",
            RecordKind::Webhook => "webhook",
            RecordKind::Message => "message",
        })
    }
}

/// A limit on a user's bookings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Quota {
    /// Bookings that haven't ended.
    OpenBookings { max: u16 },
    /// Hours in a local week.
    HoursPerWeek { max: u16 },
    /// Bookings for guests that have not ended.
    Guests { max: u16 },
    /// Hours in a local month, by the user's membership plan.
    HoursPerMonth { max: u16 },
    /// The allowances of the user's plan, team and passes.
    Allowance {
        kind: DeskKind,
        month: Month,
        /// The unit and the amount of the first allowance for the kind.
        unit: Unit,
        max: u32,
        /// All that is left for the kind on the booking's date.
        left: Left,
    },
    /// Hours on a local date.
    HoursPerDay { since: Since<12>, max: u16 },
    /// Hours on a local date in all rooms of a space together.
    RoomHoursPerDay { since: Since<13>, max: u16 },
}

impl Quota {
    /// The source of this limit, as the refusal's message names it.
    fn set_by(self) -> &'static str {
        match self {
            Quota::HoursPerMonth { .. } => "membership plan",
            Quota::Allowance { .. } => "membership",
            _ => "space",
        }
    }
}

impl std::fmt::Display for Quota {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Quota::OpenBookings { max } => write!(f, "{max} open bookings"),
            Quota::HoursPerDay { max, .. } => write!(f, "{max} hours a day"),
            Quota::RoomHoursPerDay { max, .. } => write!(f, "{max} hours a day in all rooms"),
            Quota::HoursPerWeek { max } => write!(f, "{max} hours a week"),
            Quota::Guests { max } => write!(f, "{max} open bookings for guests"),
            Quota::HoursPerMonth { max } => write!(f, "{max} hours a month"),
            Quota::Allowance { kind, month, left, .. } => {
                let kind = kind.name();
                let Left { days, minutes } = left;
                write!(
                    f,
                    "all {kind} allowances together have {days} days and {minutes} minutes left in {month}"
                )
            }
        }
    }
}
