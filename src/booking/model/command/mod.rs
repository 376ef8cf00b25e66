//! Commands of the state machine.
//!
//! A command holds parsed values only, and everything that apply must not find out for itself:
//! hashes of passwords and tokens, instants computed from local time.

mod conversions;
mod envelope;

pub use envelope::{ActionStep, DedupKey, Draw, Envelope, Fingerprint, MAX_COMMAND_BYTES};

use super::accounts::sso::SsoCommand;
use super::actor::Actor;
use super::bookings::holidays::HolidayChange;
use super::bookings::placement::{MoveTo, Placement};
use super::bookings::recheck::RecheckStep;
use super::bookings::series::SeriesCommand;
use super::bookings::series::record::SeriesDetails;
use super::bookings::shift::Shift;
use super::cluster_config::ConfigChange;
use super::meetings::MeetingCommand;
use super::spaces::block::ClosedArea;
use super::spaces::recount::RecountStep;
use super::spaces::room::RoomChange;
use super::statements::StatementCommand;
use crate::model::{
    AccessCommand, AccountDetailsChange, AcmeRecord, Answer, Batch, BlockDraft, BrandingChange,
    BulkCancel, DeskCode, DeskDraft, FactorProof, FloorDraft, HallDraft, ImageId, ImagePart,
    MailCommand, MembershipCommand, NewInfo, ProfileChange, ProposerCalendar, Recurrence, Removal,
    RemovalTarget, Role, RotationCommand, Seat, SeriesChange, SpaceDetails, WaitDetails,
    WantedDesks, WebhookCommand, ZonePlacements,
};
use crate::values::{
    Added, AddedChange, AddedFlag, BlockId, BookingId, ClientLabel, Code, Description, DeskId,
    DisplayName, Email, GroupId, HallId, Instant, Interval, KeyId, KeySecret, LocalDate,
    LocalStart, MINUTE_MS, MembershipPlanId, Month, Notice, PasswordHash, SeriesId, SessionId,
    Since, SpaceId, Title, TokenHash, UserId, WaitId,
};
use serde::{Deserialize, Serialize};

/// The most desks in one [`Command::PutDesks`].
pub const MAX_DESKS_PER_COMMAND: usize = 64;
/// The most rows in one [`Command::ImportBookings`].
pub const MAX_IMPORT_ROWS: usize = 500;
/// How long after its creation [`Command::UndoBookingAsStaff`] cancels a booking that has started.
pub const UNDO_WITHIN_MS: u64 = 15 * MINUTE_MS;

/// A change that the state machine decides. A variant's comment also says who may send it.
///
/// A superseded command gets no new field. It stays for old logs, and for requests that an older
/// format can express.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Command {
    /// Changes nothing but time, which moves on with every entry.
    Noop,
    /// Makes a key that signs access tokens from now on. Operator and system only.
    InstallSigningKey {
        /// The new key's secret.
        secret: KeySecret,
        /// The current signing key as the proposer knows it (`None` if there is none yet). If
        /// another key is current, nothing changes and the reply names that key, because several
        /// nodes may try to create the first key at once.
        replaces: Option<KeyId>,
    },
    /// Makes an account, with the role of a member or the one that the invitation gives. System, as
    /// far as the settings allow self-registration; operator and admins.
    RegisterUser {
        /// Must not be taken.
        email: Email,
        display_name: Option<DisplayName>,
        password_hash: PasswordHash,
        /// The hash of the invitation that is used up by it.
        invite: Option<TokenHash>,
    },
    /// Changes a user's display name. The user or an admin.
    ///
    /// Superseded by [`Self::ChangeProfile`].
    UpdateUser {
        user: UserId,
        display_name: Option<DisplayName>,
        /// Refused if the account's version differs.
        expected_version: Option<u32>,
    },
    /// Changes a password and closes the user's other sessions. The user or an admin.
    ChangePassword {
        user: UserId,
        password_hash: PasswordHash,
        /// The version of the credential that the old password was checked against; `None` if
        /// none was (an admin).
        expected_credential: Option<u32>,
        /// A session that stays open.
        keep_session: Option<SessionId>,
    },
    /// Erases an account: removes personal data, the credential and sessions, cancels upcoming
    /// bookings, and keeps past ones for statistics. For the user or an admin. Repeating the
    /// command for an erased user (as admin, operator or system) cancels the bookings that the
    /// first, bounded pass left. Stored replies to the user's own commands are removed when they
    /// expire, within two days.
    DeleteUser { user: UserId },
    /// Gives a user another role. Operator and admins.
    ///
    /// Superseded by [`Self::ChangeUser`].
    SetRole { email: Email, role: Role },
    /// Suspends or reinstates a user; suspension closes the sessions. Operator and admins.
    ///
    /// Superseded by [`Self::ChangeUser`].
    SetUserDisabled { user: UserId, disabled: bool },
    /// Opens a session for a user whose password the service layer has checked. System, or the
    /// user.
    OpenSession {
        user: UserId,
        /// The version of the credential that the password was checked against.
        credential_version: u32,
        /// The hash of the session's first refresh token.
        refresh_token_hash: TokenHash,
        /// How long it lasts unless refreshed, at most
        /// [`crate::model::MAX_SESSION_TTL_MS`].
        ttl_ms: u64,
        label: Option<ClientLabel>,
        /// Required if the user has a second factor.
        factor: Option<FactorProof>,
    },
    /// Exchanges a refresh token. Showing one that was exchanged before ends the session.
    RotateRefreshToken {
        /// The hash of the token that was shown.
        old: TokenHash,
        /// The hash of the one that takes its place.
        new: TokenHash,
        /// How long the session lasts from now unless refreshed.
        ttl_ms: u64,
    },
    /// Closes a session. Closing one that isn't there is fine. The user or an admin.
    CloseSession { session: SessionId },
    /// Closes all sessions of a user. The user or an admin.
    CloseAllSessions { user: UserId },
    /// Makes a space or changes one. Operator and admins.
    PutSpace {
        /// The space to change; `None` makes one.
        space: Option<SpaceId>,
        /// All attributes that an admin sets. They replace the previous ones.
        details: SpaceDetails,
        /// Refused if the space's revision differs.
        expected_revision: Option<u32>,
    },
    /// Makes a hall or changes one. Operator and admins.
    PutHall {
        space: SpaceId,
        /// The hall to change; `None` makes one, whose name no other hall of the space has.
        hall: Option<HallId>,
        /// All attributes that an admin sets. They replace the previous ones.
        draft: HallDraft,
        /// Refused if the hall's version differs.
        expected_version: Option<u32>,
        /// Refused as stale if the names of the space's halls have another
        /// [digest](crate::query::names_digest).
        names_seen: Added<7, u64>,
    },
    /// Makes or changes desks of a hall, all or none. Operator and admins.
    PutDesks {
        hall: HallId,
        /// At most [`MAX_DESKS_PER_COMMAND`].
        desks: Vec<DeskDraft>,
        /// Refused as stale if the labels of the hall's desks have another
        /// [digest](crate::query::names_digest).
        names_seen: Added<7, u64>,
    },
    /// Switches a desk on or off; bookings it has stay. Operator and admins.
    SetDeskActive {
        desk: DeskId,
        /// Whether it can be booked.
        active: bool,
    },
    /// Books a desk. The user, or anyone who may act for all.
    ///
    /// Superseded by [`Self::CreateBookingWithInfo`].
    CreateBooking {
        /// The user to act for; `None` means the actor.
        for_user: Option<UserId>,
        desk: DeskId,
        placement: Placement,
    },
    /// Gives a booking another time, another desk, or both. As [`Self::CreateBooking`].
    ///
    /// Superseded by [`ChangeDetails`](crate::model::MeetingCommand::ChangeDetails).
    MoveBooking {
        booking: BookingId,
        /// The desk to move to; `None` stays.
        desk: Option<DeskId>,
        placement: Placement,
        /// Refused if the booking's version differs.
        expected_version: Option<u32>,
        /// The version from which the proposer took the unchanged fields. If the booking has
        /// another version now, the placement is refused as stale, like one from an old schedule.
        placed_from: Option<u32>,
    },
    /// Cancels a booking; cancelling a cancelled one changes nothing. As [`Self::CreateBooking`].
    ///
    /// Superseded by [`Self::CancelBookingWithReason`].
    CancelBooking {
        booking: BookingId,
        /// Refused if the booking's version differs.
        expected_version: Option<u32>,
    },
    /// Imports many bookings of one space, past ones too: rules 4 and 5 (not started, window and
    /// limits) don't apply, all others do. Rows that are refused are left out. Operator and admins.
    ///
    /// Superseded by [`Self::Import`].
    ImportBookings {
        /// The space by whose grid the rows were placed.
        space: SpaceId,
        /// The space's revision then.
        schedule_revision: u32,
        /// At most [`MAX_IMPORT_ROWS`]; each lies on the grid.
        rows: Vec<ImportRow>,
    },
    /// Like [`Self::SetRole`], but names the user by id. An address may change its holder, and an
    /// id never does.
    ///
    /// Superseded by [`Self::ChangeUser`].
    SetRoleOf { user: UserId, role: Role },
    /// Makes desks of a space unbookable for a while. Operator and admins.
    CreateBlock {
        space: SpaceId,
        /// The block's desks, interval and reason.
        block: BlockDraft,
        /// Whether bookings in the way are cancelled, as far as they haven't started; else they are
        /// a reason to refuse.
        cancel_bookings: bool,
        /// The message for the users who lose a booking, in place of the block's reason.
        notice: Added<9, Notice>,
        /// Set if bookings that have started stay under the block, and are no reason to refuse.
        spares_started: AddedFlag<9>,
        /// See [`Block::closes`](crate::model::Block::closes).
        closes: Added<10, ClosedArea>,
    },
    /// Makes the desks of a block bookable again. Operator and admins.
    DeleteBlock { space: SpaceId, block: BlockId },
    /// Changes a user's role, suspension, membership plan and details in one step. Operator and
    /// admins.
    ChangeUser {
        user: UserId,
        /// The role from now on; `None` stays.
        role: Option<Role>,
        /// Suspension closes the sessions. `None` leaves it unchanged.
        disabled: Option<bool>,
        plan: AddedChange<7, MembershipPlanId>,
        details: Added<8, AccountDetailsChange>,
        /// Refused if the account's version differs.
        expected_version: Option<u32>,
    },
    /// Makes a hall or changes one, with all its desks, or nothing. Operator and admins.
    PutFloor {
        space: SpaceId,
        /// The hall to change; `None` makes one, whose name no other hall of the space has.
        hall: Option<HallId>,
        /// Everything an admin sets.
        floor: FloorDraft,
        /// Refused if the hall's version differs.
        expected_version: Option<u32>,
        /// Refused as stale if the names of the space's halls and the hall's desks have another
        /// [digest](crate::query::names_digest).
        names_seen: Added<7, u64>,
    },
    /// Cancels bookings that haven't started, at most
    /// [`MAX_BULK_CANCEL_BOOKINGS`](crate::model::MAX_BULK_CANCEL_BOOKINGS).
    /// Operator and admins.
    BulkCancel { space: SpaceId, bulk_cancel: BulkCancel },
    /// Gives the caller's calendar feed a new token. The user only.
    OpenFeed { token_hash: TokenHash },
    /// Closes a calendar feed. Closing one that isn't open is fine. The user or an admin.
    CloseFeed { user: UserId },
    /// Settings, invitations, tokens and second factors.
    Access(AccessCommand),
    /// Checks in to a booking; doing it again changes nothing. As [`Self::CreateBooking`].
    CheckIn { booking: BookingId },
    /// Like [`Self::CheckIn`], but finds the caller's own booking by the desk's code.
    CheckInAtDesk {
        desk: DeskId,
        /// The code in the desk's QR code.
        code: DeskCode,
    },
    /// Waits for a desk that is not free. The user, or anyone who may act for all.
    JoinWaitlist {
        /// The user to act for; `None` means the actor.
        for_user: Option<UserId>,
        /// The acceptable desks.
        wanted: WantedDesks,
        placements: ZonePlacements,
        /// Whether the desk is only to be held until it is confirmed.
        hold: bool,
        /// For the booking, as far as its desk asks the questions.
        answers: Added<9, Vec<Answer>>,
        details: Added<10, Box<WaitDetails>>,
        /// See [`Wait::moves_booking`](crate::model::Wait::moves_booking).
        moves_booking: AddedFlag<10>,
    },
    /// Leaves the waitlist, and frees any held desk. As [`Self::JoinWaitlist`].
    LeaveWaitlist { wait: WaitId },
    /// Confirms a held booking. As [`Self::JoinWaitlist`].
    ConfirmHold { wait: WaitId },
    /// Re-resolves waitlist entries by the current schedule; entries that cannot be placed end.
    /// System only.
    ResolveWaitlist {
        space: SpaceId,
        /// At most [`MAX_RESOLVED`](crate::model::MAX_RESOLVED).
        waits: Vec<(WaitId, Option<ZonePlacements>)>,
    },
    /// Books several desks of one space, all or none. Any user, for anyone who has an account.
    CreateGroup {
        /// One to [`MAX_SEATS`](crate::model::MAX_SEATS).
        seats: Vec<Seat>,
        /// For each seat, as far as its desk asks the questions.
        answers: Added<9, Vec<Answer>>,
    },
    /// Cancels the bookings of a group that can still be cancelled. For the organiser, or anyone
    /// who may act for all users.
    CancelGroup { group: GroupId },
    /// Books a desk for several times, all or none. As [`Self::CreateBooking`].
    CreateSeries {
        /// The user to act for; `None` means the actor.
        for_user: Option<UserId>,
        desk: DeskId,
        /// For display only. The placements decide what is booked.
        rule: Recurrence,
        /// One to [`MAX_OCCURRENCES`](crate::model::MAX_OCCURRENCES),
        /// as the proposer worked them out.
        occurrences: Vec<Placement>,
        /// The answers of every booking.
        answers: Added<8, Vec<Answer>>,
        details: Added<9, SeriesDetails>,
    },
    /// Cancels the bookings of a series that can still be given up. As [`Self::CreateBooking`].
    CancelSeries {
        series: SeriesId,
        /// Only the bookings that start then or later; `None` for all.
        from: Option<Instant>,
        /// Only the bookings that start then or earlier.
        until: Added<8, Instant>,
        /// The first and the last local date of that range, for the dates that are not booked yet.
        days: Added<10, (LocalDate, LocalDate)>,
    },
    /// The mail outbox and notification preferences.
    Mail(MailCommand),
    /// Webhooks and their deliveries.
    Webhook(WebhookCommand),
    /// Replaces the ACME record of its kind. System only.
    PutAcmeRecord { since: Since<7>, record: AcmeRecord },
    /// Changes a user's name and privacy in one step. The user.
    ChangeProfile {
        since: Since<7>,
        user: UserId,
        change: ProfileChange,
        /// Refused if the account's version differs.
        expected_version: Option<u32>,
    },
    /// Deletes or archives a space, hall or desk, as far as one entry may. Operator and admins.
    Remove { since: Since<7>, removal: Removal },
    /// Restores an archived space, hall or desk; any other stays as it is. Operator and admins.
    Restore { since: Since<7>, target: RemovalTarget },
    /// Ends a running booking, at once or with its running slot. As [`Self::CreateBooking`].
    EndBooking {
        since: Since<7>,
        booking: BookingId,
        /// The end of the running slot. Refused as stale if that has passed.
        ends_at: Instant,
        /// Refused if the booking's version differs.
        expected_version: Option<u32>,
        /// Set if the desk is free now, and the booking is only charged until `ends_at`.
        at_once: AddedFlag<10>,
    },
    /// As [`Self::CheckInAtDesk`]; a caller who has no booking there now books the desk and is
    /// checked in.
    BookAtDesk {
        since: Since<7>,
        desk: DeskId,
        code: DeskCode,
        /// From the start of the running slot.
        placement: Placement,
        answers: Added<9, Vec<Answer>>,
    },
    /// Key rotation.
    Rotate { since: Since<7>, command: RotationCommand },

    /// As [`Self::CreateBooking`], with a title or for a guest, whose host the user is. From format
    /// 8, staff can name [`UserId::NOBODY`] for a guest without a host.
    CreateBookingWithInfo {
        since: Since<7>,
        for_user: Option<UserId>,
        desk: DeskId,
        placement: Placement,
        info: NewInfo,
    },
    /// Sets or removes a booking's title, and may move the booking in the same step. As
    /// [`Self::CreateBooking`].
    ///
    /// Superseded by [`ChangeDetails`](crate::model::MeetingCommand::ChangeDetails).
    SetTitle {
        since: Since<7>,
        booking: BookingId,
        title: Option<Title>,
        /// Refused if the booking's version differs.
        expected_version: Option<u32>,
        to: Option<MoveTo>,
    },
    /// As [`Self::CancelBooking`], with a reason for the booking's user.
    CancelBookingWithReason {
        since: Since<7>,
        booking: BookingId,
        expected_version: Option<u32>,
        reason: Notice,
    },
    /// Checks a booking in, whether or not the rules ask for that and outside their window too.
    /// Staff of its space.
    RecordArrival { since: Since<7>, booking: BookingId },
    /// Membership plans and assigned desks.
    Membership { since: Since<7>, command: MembershipCommand },
    /// Imports members or bookings; rows that are refused are left out. Operator and admins.
    Import { since: Since<7>, batch: Batch },
    /// Records the token with which a member who [needs an
    /// invitation](crate::rules::imports::needs_invitation) sets a password, in place of an earlier
    /// one. Operator, admins and system. From format 8, only the system's token is the emailed one;
    /// any other is a copied link, which is audited and ends with its maker's right.
    PutInvitationToken { since: Since<7>, user: UserId, hash: TokenHash, expires_at: Instant },
    /// Uploads a part of an [image](crate::model::branding::image). Operator and admins.
    AppendImage { since: Since<7>, part: ImagePart },
    /// Makes an uploaded image the picture of a hall's floor, or removes the picture. Operator and
    /// admins.
    SetHallImage { since: Since<7>, hall: HallId, image: Option<ImageId> },
    /// Operator and admins.
    ChangeBranding { since: Since<7>, change: BrandingChange<ImageId> },
    /// Single sign-on.
    Sso { since: Since<7>, command: SsoCommand },
    /// Changes the configuration that is stored in the cluster. Operator; admins for the keys of
    /// `[mail]`.
    ChangeConfig { since: Since<8>, change: ConfigChange },
    /// Undoes a cancellation, under the rules for a new booking; any other booking stays as it is.
    /// As [`Self::CreateBooking`].
    RestoreBooking {
        since: Since<8>,
        booking: BookingId,
        /// The placement of the booking's own interval and desk.
        placement: Placement,
        /// The version that was placed. Refused as stale if the booking has another.
        placed_from: u32,
    },
    /// Takes one step of a [recount](crate::model::spaces::recount). System only.
    Recount { since: Since<8>, step: RecountStep },
    /// Takes a check-in back; a booking without one stays as it is. Staff of its space.
    UndoCheckIn { since: Since<8>, booking: BookingId },
    /// Cancels a booking, even one that has started, within [`UNDO_WITHIN_MS`] of its creation.
    /// Staff of its space.
    UndoBookingAsStaff { since: Since<8>, booking: BookingId },
    /// Moves or renames the upcoming bookings of a series. As [`Self::CreateBooking`].
    ChangeSeries { since: Since<8>, change: SeriesChange },
    /// Approval, attendees, visitors, requests from the public, and devices.
    Meeting { since: Since<8>, command: MeetingCommand },
    /// Takes one step of a [recheck](crate::model::bookings::recheck). System only.
    RecheckBookings { since: Since<9>, step: RecheckStep },
    /// Adds some bookings from before format 9 to their users'
    /// [history](crate::query::history). System only.
    IndexHistory { since: Since<9> },
    /// Closing months, waivers, and the bookings that only staff can make.
    Statement { since: Since<9>, command: StatementCommand },
    /// [Undoes](crate::rules::bookings::undo) a new booking, with the rest of its series or group.
    /// The caller who made it.
    UndoOwnBooking { since: Since<9>, booking: BookingId },
    /// Changes a room's description, photo or own rules. Operator and admins.
    ChangeRoom { since: Since<9>, desk: DeskId, change: RoomChange, code: AddedChange<10, Code> },
    /// Gives a booking that was released as a no-show its desk back, and checks it in. Any other
    /// booking is only checked in. As [`Self::CreateBooking`].
    CheckInLate {
        since: Since<10>,
        booking: BookingId,
        /// From the start of the running slot to the booking's end.
        placement: Placement,
        /// The version that was placed. Refused as stale if the booking has another.
        placed_from: u32,
    },
    /// Rolling a series on, and restoring one.
    Series { since: Since<10>, command: SeriesCommand },
    /// [Undoes](crate::rules::bookings::undo) the last move of a booking. The caller who made it.
    UndoMove {
        since: Since<10>,
        booking: BookingId,
        /// Each booking that moved with it, and its former place.
        places: Vec<(BookingId, MoveTo)>,
    },
    /// [Shifts](crate::model::bookings::shift) bookings after a change of their time zone's rules.
    /// System only.
    ShiftBookings { since: Since<11>, shifts: Vec<Shift> },
    /// Sets or removes a space's [arrival instructions](crate::model::spaces::messages).
    SetArrivalInstructions { since: Since<11>, space: SpaceId, text: Option<Description> },
    /// Deletes blocks, and restores what it can of these bookings before the waitlist gets their
    /// places. Staff of the space.
    UndoBlocks {
        since: Since<12>,
        space: SpaceId,
        blocks: Vec<BlockId>,
        cancelled: Vec<(BookingId, MoveTo)>,
    },
    /// Replaces a space's closures, and cancels the bookings in some of them. Operator and admins.
    CloseForHolidays { since: Since<13>, change: HolidayChange },
}

impl Command {
    /// Whether it can change a member's [terms](crate::model::memberships::terms), or their prices.
    pub fn changes_terms(&self) -> bool {
        matches!(
            self,
            Command::Membership { .. }
                | Command::ChangeUser { .. }
                | Command::DeleteUser { .. }
                | Command::Sso { .. }
                | Command::Access(AccessCommand::ChangeSettings { .. })
                | Command::Import { batch: Batch::Members { .. }, .. }
                | Command::Statement {
                    command: StatementCommand::SetPrice { .. }
                        | StatementCommand::CorrectPrice { .. }
                        | StatementCommand::SetRates { .. }
                        | StatementCommand::RemovePrice { .. }
                        | StatementCommand::ChangeInvoicing { .. },
                    ..
                }
        )
    }

    /// Whether the statement may show the date on which it was decided.
    pub fn needs_date(&self) -> bool {
        self.changes_terms()
            || matches!(
                self,
                Command::RegisterUser { .. }
                    | Command::Remove { .. }
                    | Command::Restore { .. }
                    | Command::Statement { .. }
                    // An approval can admit, which begins the default plan.
                    | Command::Meeting {
                        command: MeetingCommand::Approve { .. } | MeetingCommand::DecideSeries { .. },
                        ..
                    }
            )
    }

    /// Whether any envelope with this command can be [read](Envelope::is_readable).
    pub fn fits(&self) -> bool {
        let envelope = Envelope {
            step: Default::default(),
            dedup: DedupKey::Node([0; 16]),
            fingerprint: Fingerprint::from_bytes([0; 16]),
            actor: Actor::Member(UserId::from_number(u64::MAX)),
            command: self.clone(),
            month: Added(self.changes_terms().then_some(Month::LAST)),
            timing: Added(self.needs_date().then(ProposerCalendar::longest)),
            max_amount: Added(None),
            draw: None,
        };
        Envelope::is_readable(&envelope.encode())
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportRow {
    pub user: UserId,
    pub desk: DeskId,
    pub interval: Interval,
    pub slots: u16,
    /// The local start time.
    pub local: LocalStart,
}
