//! The state machine: applies one stamped command to the state, synchronously and deterministically.
//!
//! ```text
//! bytes ─ decode ─▶ fire timers that are due
//!                       │
//!                   known key? ── yes ─▶ the original answer
//!                       │ no
//!                       ▼
//!            check everything, then write ─▶ answer, remembered under the key
//! ```
//!
//! Invariants:
//! - It reads the store, the stamp and the command, nothing else: no clock, no randomness, no
//!   time-zone data, no configuration. Equal stores and equal entries give equal bytes.
//! - A refused command stores only its reply, though timers that are due still fire; the one exception is a
//!   refresh token shown twice, which closes its session. So a handler checks first and writes after, or runs
//!   [atomically](Applier::atomically).
//! - The work of one entry is bounded, housekeeping included.
//! - It never panics on a command, whatever bytes it has. It does panic on a state that can't be
//!   (an unreadable value, a desk booked twice): such a replica must stop.

mod accounts;
mod anonymization;
mod blocks;
mod booking_info;
mod bookings;
mod branding;
mod bulk_cancel;
mod check_in;
mod deletion;
mod feeds;
mod floors;
mod former_layouts;
mod group_and_series;
mod guests;
mod imports;
mod layout;
mod ledger;
mod mail;
mod meetings;
mod memberships;
mod preview;
mod reminders;
mod removal;
mod rooms;
mod running;
mod settings;
mod statements;
mod statistics;
mod timers;
mod undo;
mod waitlist;
mod waitlist_promotion;
mod webhooks;

use crate::{
    Stamp, View,
    accounts::account::{ProfileChange, User},
    authorization::{self, Authority},
    codec,
    command::{Actor, Command, Envelope},
    gate::Gate,
    ids::{BookingId, SpaceId, UserId},
    instant::Instant,
    keys,
    ledger::LedgerHead,
    memberships::{settlement::SettlementCause, terms::ProposerCalendar},
    reply::{Outcome, Refusal, Reply},
    scratch_store::ScratchStore,
    statistics::Month,
    store::StoreMut,
};
use accounts::Opening;
use bookings::{Destination, Patch};
use keys::{pending_work::Refund, stored_reply::StoredReply};
use meetings::SeriesNotes;
pub use preview::{Preview, preview, preview_terms, read_after};
use waitlist_promotion::Promotion;

/// Housekeeping is done by every entry whose index is a multiple of this.
const SWEEP_EVERY_ENTRIES: u64 = 8;
/// The number of expired replies of each kind that one housekeeping pass removes. It exceeds the number that can be added
/// between passes, so that sweeping catches up.
const SWEPT_REPLIES: usize = 32;

/// Applies one log entry: a command's bytes in, a reply's bytes out.
///
/// Bytes that aren't a command get a refusal, on every replica the same.
///
/// # Panics
/// The state can't be: see the module's invariants.
pub fn apply(store: &mut dyn StoreMut, stamp: Stamp, command: &[u8]) -> Vec<u8> {
    if stamp.index.is_multiple_of(SWEEP_EVERY_ENTRIES) {
        keys::stored_reply::sweep(store, stamp.now, SWEPT_REPLIES);
    }
    let head = keys::HEAD.get_or_default(store);
    let mut entry = Applier::new(store, stamp, head);
    let caught_up = entry.fire_due();
    // A build of the active format could not read a newer command, so no build may.
    let is_active = codec::format_of(command) <= stamp.format;
    let reply = match Envelope::decode(command) {
        Ok(envelope) if is_active => entry.answer(envelope, caught_up),
        Ok(_) | Err(_) => Reply {
            index: stamp.index,
            replayed: false,
            result: Err(Refusal::BadCommand),
            draw: None,
        },
    };
    if entry.head != head {
        keys::HEAD.put(entry.store, &entry.head);
    }
    reply.encode()
}

/// One log entry while it is being applied.
struct Applier<'a> {
    store: &'a mut dyn StoreMut,
    stamp: Stamp,
    actor: Actor,
    next_ordinal: u16,
    next_event: u16,
    /// The ledger's head, which is written at the end of the entry if it has changed.
    head: LedgerHead,
    /// Pending waitlist promotion.
    promotion: Promotion,
    /// See [`Envelope::month`].
    proposed_month: Option<Month>,
    timing: Option<ProposerCalendar>,
    /// The months of members whose charges are out of date, in the order in which they are to be settled.
    unsettled: Vec<((UserId, Month), SettlementCause)>,
    /// The teams that have got some of a month's allowance back, which their other members may use.
    refunded: Vec<Refund>,
    /// The bookings that have become pending, and that staff are still to be told of.
    requests: Vec<BookingId>,
    /// Likewise the approved bookings that have got other answers.
    new_answers: Vec<BookingId>,
    series: SeriesNotes,
}

impl<'a> Applier<'a> {
    fn new(store: &'a mut dyn StoreMut, stamp: Stamp, head: LedgerHead) -> Self {
        Applier {
            store,
            stamp,
            actor: Actor::System,
            next_ordinal: 0,
            next_event: 0,
            head,
            promotion: Promotion::default(),
            proposed_month: None,
            timing: None,
            unsettled: Vec::new(),
            refunded: Vec::new(),
            requests: Vec::new(),
            new_answers: Vec::new(),
            series: SeriesNotes::default(),
        }
    }

    /// Whether the format of this entry has reached a gate.
    fn is_enabled(&self, gate: Gate) -> bool {
        gate.is_enabled(self.stamp.format)
    }

    /// All or nothing: keeps what `work` has done only if it succeeds.
    fn atomically<T, E>(
        &mut self,
        work: impl FnOnce(&mut Applier<'_>) -> Result<T, E>,
    ) -> Result<T, E> {
        let mut scratch = ScratchStore::over(self.store);
        let mut copy = Applier {
            store: &mut scratch,
            promotion: self.promotion.clone(),
            unsettled: self.unsettled.clone(),
            refunded: self.refunded.clone(),
            requests: self.requests.clone(),
            new_answers: self.new_answers.clone(),
            series: self.series.clone(),
            ..*self
        };
        let value = work(&mut copy)?;
        Applier {
            store: _,
            stamp: _,
            actor: _,
            proposed_month: _,
            timing: _,
            next_ordinal: self.next_ordinal,
            next_event: self.next_event,
            head: self.head,
            promotion: self.promotion,
            unsettled: self.unsettled,
            refunded: self.refunded,
            requests: self.requests,
            new_answers: self.new_answers,
            series: self.series,
        } = copy;
        for (key, value) in scratch.into_writes() {
            match value {
                Some(value) => self.store.put(&key, value),
                None => self.store.delete(&key),
            }
        }
        Ok(value)
    }

    /// Replays the stored reply of an idempotency key, or decides the command unless timers are still due.
    fn answer(&mut self, envelope: Envelope, caught_up: Result<(), Refusal>) -> Reply {
        let Envelope { dedup, fingerprint, actor, command, month, timing, draw } = envelope;
        if let Some(answer) = keys::stored_reply::get(self.store, dedup, self.stamp.now) {
            return answer.replay(fingerprint, self.stamp);
        }
        let index = self.stamp.index;
        self.actor = actor;
        (self.proposed_month, self.timing) = (month.get(), timing.get());
        let is_empty = matches!(command, Command::Noop);
        let mut result = match caught_up {
            Err(refusal) if !is_empty => Err(refusal),
            _ => self.decide(command),
        };
        self.settle_marked();
        self.promote_waitlist();
        self.announce_requests();
        self.record_series_notes();
        // A refusal carries no secrets.
        let draw = draw.filter(|_| result.is_ok());
        let is_transient = result.as_ref().is_err_and(Refusal::is_transient);
        if !is_empty && !is_transient {
            let answer = StoredReply { fingerprint, index, result, draw };
            keys::stored_reply::put_new(self.store, dedup, self.stamp.now, &answer);
            result = answer.result;
        }
        Reply { index, replayed: false, result, draw }
    }

    fn now(&self) -> Instant {
        self.stamp.now
    }

    fn view(&self) -> View<'_> {
        View { store: self.store, now: self.stamp.now, format: self.stamp.format }
    }

    /// The refusal that makes the proposer place its command again.
    fn stale_schedule(&self, space: SpaceId) -> Refusal {
        let space = keys::SPACE.get(self.store, space);
        let current = space.map_or(0, |space| space.schedule_revision);
        Refusal::StaleSchedule { current }
    }

    fn authority(&self) -> Result<Authority, Refusal> {
        authorization::authority(self.store, self.actor)
    }

    fn require_admin(&self) -> Result<(), Refusal> {
        authorization::require_admin(self.store, self.actor)
    }

    fn require_staff_of(&self, space: SpaceId) -> Result<(), Refusal> {
        authorization::require_staff_of(self.store, self.actor, space)
    }

    fn account(&self, id: UserId) -> Result<User, Refusal> {
        authorization::account(self.store, self.actor, id)
    }

    /// The ordinal of the next thing made by this entry; ids of all kinds share the count.
    fn ordinal(&mut self) -> u16 {
        let ordinal = self.next_ordinal;
        self.next_ordinal += 1;
        ordinal
    }

    fn decide(&mut self, command: Command) -> Result<Outcome, Refusal> {
        match command {
            Command::Noop => Ok(Outcome::Done),
            Command::InstallSigningKey { secret, replaces } => {
                self.install_signing_key(secret, replaces)
            }
            Command::RegisterUser { email, display_name, password_hash, invite } => {
                self.register_user(email, display_name, password_hash, invite)
            }
            Command::UpdateUser { user, display_name, expected_version } => {
                let change =
                    ProfileChange { display_name: Some(display_name), ..ProfileChange::default() };
                self.change_profile(user, change, expected_version)
            }
            Command::ChangeProfile { user, change, expected_version, .. } => {
                self.change_profile(user, change, expected_version)
            }
            Command::ChangePassword { user, password_hash, expected_credential, keep_session } => {
                self.change_password(user, password_hash, expected_credential, keep_session)
            }
            Command::DeleteUser { user } => self.delete_user(user),
            Command::SetRole { email, role } => self.set_role_by_email(&email, role),
            Command::SetRoleOf { user, role } => self.set_role(user, role),
            Command::SetUserDisabled { user, disabled } => self.set_user_disabled(user, disabled),
            Command::OpenSession {
                user,
                credential_version,
                refresh_token_hash,
                ttl_ms,
                label,
                factor,
            } => {
                let opening =
                    Opening { credential_version, refresh_token_hash, ttl_ms, label, factor };
                self.open_session(user, opening)
            }
            Command::RotateRefreshToken { old, new, ttl_ms } => {
                self.rotate_refresh_token(old, new, ttl_ms)
            }
            Command::CloseSession { session } => self.close_session(session),
            Command::CloseAllSessions { user } => self.close_all_sessions(user),
            Command::PutSpace { space, details, expected_revision } => {
                self.put_space(space, details, expected_revision)
            }
            Command::PutHall { space, hall, draft, expected_version, names_seen } => {
                self.check_names_seen(names_seen, Some(space), None)?;
                self.put_hall(space, hall, draft, expected_version)
            }
            Command::PutDesks { hall, desks, names_seen } => {
                self.check_names_seen(names_seen, None, Some(hall))?;
                self.put_desks(hall, desks)
            }
            Command::SetDeskActive { desk, active } => self.set_desk_active(desk, active),
            Command::Remove { removal, .. } => self.remove(&removal),
            Command::Restore { target, .. } => self.restore(target),
            Command::CreateBooking { for_user, desk, placement } => {
                self.create_booking(for_user, desk, &placement, None)
            }
            Command::MoveBooking { booking, desk, placement, expected_version, placed_from } => {
                let patch = Patch {
                    expected_version,
                    to: Some(Destination { desk, placement, placed_from }),
                    ..Patch::default()
                };
                self.change_booking(booking, patch)
            }
            Command::CancelBooking { booking, expected_version } => {
                self.cancel_booking(booking, expected_version, None)
            }
            Command::EndBooking { booking, ends_at, expected_version, .. } => {
                self.end_booking(booking, ends_at, expected_version)
            }
            Command::CreateBookingWithInfo { for_user, desk, placement, info, .. } => {
                self.create_booking(for_user, desk, &placement, Some(info))
            }
            Command::SetTitle { booking, title, expected_version, to, .. } => {
                let patch = Patch {
                    expected_version,
                    to: to.map(Destination::from),
                    title: Some(title),
                    details: None,
                };
                self.change_booking(booking, patch)
            }
            Command::CancelBookingWithReason { booking, expected_version, reason, .. } => {
                self.cancel_booking(booking, expected_version, Some(reason))
            }
            Command::RecordArrival { booking, .. } => self.record_arrival(booking),
            Command::ImportBookings { space, schedule_revision, rows } => {
                self.import_bookings(space, schedule_revision, &rows)
            }
            Command::Import { batch, .. } => self.import_batch(batch),
            Command::PutInvitationToken { user, hash, expires_at, .. } => {
                self.put_invitation_token(user, hash, expires_at)
            }
            Command::CreateBlock { space, block, cancel_bookings, notice, spares_started } => self
                .create_block(
                    space,
                    block,
                    cancel_bookings,
                    notice.into_inner(),
                    spares_started.is_some(),
                ),
            Command::DeleteBlock { space, block } => self.delete_block(space, block),
            Command::ChangeUser { user, role, disabled, plan, details, expected_version } => {
                let mut plan = plan;
                let mut details = details.into_inner().unwrap_or_default();
                self.postpone_if_asked(user, &mut plan, &mut details.membership);
                self.check_details(user, role, &details, expected_version)?;
                self.change_user(user, role, disabled, plan.get(), expected_version)?;
                Ok(Outcome::User(self.change_details(user, details)))
            }
            Command::PutFloor { space, hall, floor, expected_version, names_seen } => {
                self.check_names_seen(names_seen, Some(space), hall)?;
                self.put_floor(space, hall, floor, expected_version)
            }
            Command::BulkCancel { space, bulk_cancel } => self.bulk_cancel(space, &bulk_cancel),
            Command::OpenFeed { token_hash } => self.open_feed(token_hash),
            Command::CloseFeed { user } => self.close_feed(user),
            Command::Access(command) => self.decide_access(command),
            Command::CheckIn { booking } => self.check_in(booking),
            Command::JoinWaitlist { for_user, wanted, placements, hold, answers } => {
                self.join_waitlist(for_user, wanted, placements, hold, answers.into_inner())
            }
            Command::LeaveWaitlist { wait } => self.leave_waitlist(wait),
            Command::ConfirmHold { wait } => self.confirm_hold(wait),
            Command::ResolveWaitlist { space, waits } => self.resolve_waitlist(space, waits),
            Command::CheckInAtDesk { desk, code } => self.check_in_at_desk(desk, code),
            Command::BookAtDesk { desk, code, placement, answers, .. } => {
                self.book_at_desk(desk, code, &placement, answers.into_inner())
            }
            Command::CreateGroup { seats, answers } => {
                self.create_group(&seats, answers.into_inner())
            }
            Command::CancelGroup { group } => self.cancel_group(group),
            Command::CreateSeries { for_user, desk, rule, occurrences, answers, details } => self
                .create_series(
                    for_user,
                    desk,
                    rule,
                    &occurrences,
                    answers.into_inner(),
                    details.into_inner(),
                ),
            Command::Meeting { command, .. } => self.decide_meeting(command),
            Command::CancelSeries { series, from, until } => {
                self.cancel_series(series, from, until.get())
            }
            Command::ChangeSeries { change, .. } => self.change_series(&change),
            Command::Mail(command) => self.decide_mail(command),
            Command::Membership { command, .. } => self.decide_membership(command),
            Command::AppendImage { part, .. } => self.append_image(&part),
            Command::SetHallImage { hall, image, .. } => self.set_hall_image(hall, image),
            Command::ChangeBranding { change, .. } => self.change_branding(change),
            Command::Webhook(command) => self.webhook(command),
            Command::PutAcmeRecord { record, .. } => self.put_acme_record(&record),
            Command::Rotate { command, .. } => self.rotate(command),
            Command::Sso { command, .. } => self.decide_sso(command),
            Command::ChangeConfig { change, .. } => self.change_config(&change),
            Command::RestoreBooking { booking, placement, placed_from, .. } => {
                self.restore_booking(booking, &placement, placed_from)
            }
            Command::Recount { step, .. } => self.take_recount_step(&step),
            Command::UndoCheckIn { booking, .. } => self.undo_check_in(booking),
            Command::UndoBookingAsStaff { booking, .. } => self.undo_booking_as_staff(booking),
            Command::ReviewBookings { step, .. } => self.take_review_step(&step),
            Command::IndexHistory { .. } => {
                self.require_system()?;
                self.index_some_history();
                Ok(Outcome::Done)
            }
            Command::Statement { command, .. } => self.decide_statement(command),
            Command::UndoOwnBooking { booking, .. } => self.undo_own_booking(booking),
            Command::ChangeRoom { desk, change, .. } => self.change_room(desk, change),
        }
    }
}

/// Refuses if the caller expects another version than the current one.
fn check_version(expected: Option<u32>, current: u32) -> Result<(), Refusal> {
    match expected {
        Some(expected) if expected != current => Err(Refusal::VersionMismatch { current }),
        _ => Ok(()),
    }
}

/// Refuses a secret whose hash is already stored. Secrets are random, so none is issued twice.
fn check_unknown(is_known: bool) -> Result<(), Refusal> {
    if is_known { Err(Refusal::BadCommand) } else { Ok(()) }
}

/// The refusal for a limit that is reached.
pub(crate) fn full(max: usize) -> Refusal {
    Refusal::Full { max: u32::try_from(max).expect("limits are small") }
}
