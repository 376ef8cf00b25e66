//! The dispatch of commands: hands each one to its handler.
//!
//! A superseded command is converted here to the arguments of its successor's handler. Only
//! `ImportBookings` keeps a handler of its own. Handlers still depend on the format: where one has
//! changed a decision, they ask its [gate](crate::values::gate).

use super::Applier;
use super::accounts::Opening;
use super::bookings::waitlist::WaitOptions;
use super::bookings::{Destination, Patch};
use super::spaces::blocks::BlockOptions;
use crate::model::{Command, Outcome, ProfileChange, RecordKind, Refusal};
use crate::store::keys;
use crate::values::Change;

impl Applier<'_> {
    /// Decides a command: checks it, and makes its changes. Each handler checks the caller's
    /// rights.
    pub(super) fn decide(&mut self, command: Command) -> Result<Outcome, Refusal> {
        match command {
            Command::Noop => Ok(Outcome::Done),

            // Single bookings.
            Command::CreateBookingWithInfo { for_user, desk, placement, info, .. } => {
                self.create_booking(for_user, desk, &placement, Some(info))
            }
            Command::CancelBookingWithReason { booking, expected_version, reason, .. } => {
                self.cancel_booking(booking, expected_version, Some(reason))
            }
            Command::EndBooking { booking, ends_at, expected_version, at_once, .. } => {
                self.end_booking(booking, ends_at, at_once.is_some(), expected_version)
            }
            Command::CheckInLate { booking, placement, placed_from, .. } => {
                self.check_in_late(booking, &placement, placed_from)
            }
            Command::RestoreBooking { booking, placement, placed_from, .. } => {
                self.restore_booking(booking, &placement, placed_from, None)
            }
            Command::UndoOwnBooking { booking, .. } => self.undo_own_booking(booking),
            Command::UndoMove { booking, places, .. } => {
                self.atomically(|applier| applier.undo_move(booking, &places))
            }
            Command::UndoBookingAsStaff { booking, .. } => self.undo_booking_as_staff(booking),

            // Check-in.
            Command::CheckIn { booking } => self.check_in(booking),
            Command::CheckInAtDesk { desk, code } => self.check_in_at_desk(desk, code),
            Command::BookAtDesk { desk, code, placement, answers, .. } => {
                self.book_at_desk(desk, code, &placement, answers.into_inner())
            }
            Command::RecordArrival { booking, .. } => self.record_arrival(booking),
            Command::UndoCheckIn { booking, .. } => self.undo_check_in(booking),

            // Many bookings at once.
            Command::CreateGroup { seats, answers } => {
                self.create_group(&seats, answers.into_inner())
            }
            Command::CancelGroup { group } => self.cancel_group(group),
            Command::CreateSeries { for_user, desk, rule, occurrences, answers, details } => {
                let answers = answers.into_inner();
                let mut details = details.into_inner();
                let intent = details.as_mut().and_then(|details| details.intent.take());
                match (details, intent) {
                    (Some(details), Some(new)) => self.atomically(|applier| {
                        applier.create_series_with_intent(
                            for_user,
                            &occurrences,
                            answers,
                            &details,
                            &new,
                        )
                    }),
                    (details, _) => {
                        self.create_series(for_user, desk, rule, &occurrences, answers, details)
                    }
                }
            }
            Command::ChangeSeries { change, .. } => self.change_series(&change),
            Command::CancelSeries { series, from, until, days } => {
                self.cancel_series(series, from, until.get(), days.get())
            }
            Command::Series { command, .. } => self.decide_series_command(command),
            Command::BulkCancel { space, bulk_cancel } => self.bulk_cancel(space, &bulk_cancel),
            Command::Import { batch, .. } => self.import_batch(batch),

            // The waitlist.
            Command::JoinWaitlist {
                for_user,
                wanted,
                placements,
                hold,
                answers,
                details,
                moves_booking,
            } => {
                let options = WaitOptions {
                    hold,
                    moves_booking: moves_booking.is_some(),
                    answers: answers.into_inner(),
                    details: details.into_inner().map(|details| *details),
                };
                self.join_waitlist(for_user, wanted, placements, options)
            }
            Command::LeaveWaitlist { wait } => self.leave_waitlist(wait),
            Command::ConfirmHold { wait } => self.confirm_hold(wait),
            Command::ResolveWaitlist { space, waits } => self.resolve_waitlist(space, waits),

            // Accounts, and their sessions and feeds.
            Command::RegisterUser { email, display_name, password_hash, invite } => {
                self.register_user(email, display_name, password_hash, invite)
            }
            Command::ChangeProfile { user, change, expected_version, .. } => {
                self.change_profile(user, change, expected_version)
            }
            Command::ChangePassword { user, password_hash, expected_credential, keep_session } => {
                self.change_password(user, password_hash, expected_credential, keep_session)
            }
            Command::ChangeUser { user, role, disabled, plan, details, expected_version } => {
                let details = details.into_inner().unwrap_or_default();
                self.change_account(user, role, disabled, plan.0, details, expected_version)
            }
            Command::DeleteUser { user } => self.delete_user(user),
            Command::PutInvitationToken { user, hash, expires_at, .. } => {
                self.put_invitation_token(user, hash, expires_at)
            }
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
            Command::OpenFeed { token_hash } => self.open_feed(token_hash),
            Command::CloseFeed { user } => self.close_feed(user),

            // Spaces, halls and desks.
            Command::PutSpace { space, details, expected_revision } => {
                self.put_space(space, details, expected_revision)
            }
            Command::CloseForHolidays { change, .. } => {
                self.within_one_entry(|applier| applier.close_for_holidays(&change))
            }
            Command::PutHall { space, hall, draft, expected_version, names_seen } => {
                self.check_names_seen(names_seen, Some(space), None)?;
                self.put_hall(space, hall, draft, expected_version)
            }
            Command::PutFloor { space, hall, floor, expected_version, names_seen } => {
                self.check_names_seen(names_seen, Some(space), hall)?;
                self.put_floor(space, hall, floor, expected_version)
            }
            Command::PutDesks { hall, desks, names_seen } => {
                self.check_names_seen(names_seen, None, Some(hall))?;
                self.put_desks(hall, desks)
            }
            Command::SetDeskActive { desk, active } => self.set_desk_active(desk, active),
            Command::SetArrivalInstructions { space, text, .. } => {
                self.set_arrival_instructions(space, text)
            }
            Command::ChangeRoom { desk, change, code, .. } => {
                self.change_room(desk, change, code.0)
            }
            Command::Remove { removal, .. } => {
                self.within_one_entry(|applier| applier.remove(&removal))
            }
            Command::Restore { target, .. } => {
                self.within_one_entry(|applier| applier.restore(target))
            }
            Command::CreateBlock {
                space,
                block,
                cancel_bookings,
                notice,
                spares_started,
                closes,
            } => {
                let options = BlockOptions {
                    cancel_bookings,
                    notice: notice.into_inner(),
                    spares_started: spares_started.is_some(),
                    closes: closes.get(),
                };
                self.create_block(space, block, options)
            }
            Command::DeleteBlock { space, block } => self.delete_block(space, block),
            Command::UndoBlocks { space, blocks, cancelled, .. } => {
                self.within_one_entry(|applier| applier.undo_blocks(space, &blocks, &cancelled))
            }

            // Images and branding.
            Command::AppendImage { part, .. } => self.append_image(&part),
            Command::SetHallImage { hall, image, .. } => self.set_hall_image(hall, image),
            Command::ChangeBranding { change, .. } => self.change_branding(change),

            // The cluster's keys and configuration.
            Command::InstallSigningKey { secret, replaces } => {
                self.install_signing_key(secret, replaces)
            }
            Command::PutAcmeRecord { record, .. } => self.put_acme_record(&record),
            Command::ChangeConfig { change, .. } => self.change_config(&change),

            // Steps of work that is too long for one entry.
            Command::Recount { step, .. } => self.take_recount_step(&step),
            Command::RecheckBookings { step, .. } => self.take_recheck_step(&step),
            Command::ShiftBookings { shifts, .. } => self.shift_bookings(&shifts),
            Command::IndexHistory { .. } => {
                self.require_system()?;
                self.index_some_history();
                Ok(Outcome::Done)
            }

            // Areas with commands of their own. The current change of a booking is a meeting's.
            Command::Access(command) => self.decide_access(command),
            Command::Mail(command) => self.decide_mail(command),
            Command::Meeting { command, .. } => self.decide_meeting(command),
            Command::Membership { command, .. } => self.decide_membership(command),
            Command::Rotate { command, .. } => self.decide_rotation(command),
            Command::Sso { command, .. } => self.decide_sso(command),
            Command::Statement { command, .. } => self.decide_statement(command),
            Command::Webhook(command) => self.decide_webhook(command),

            // The rest is superseded: a newer command can do the same and more. Most are still in
            // daily use, because a request is sent as the oldest command that can express it. Every
            // plain booking is a `CreateBooking`.

            // Superseded by `CreateBookingWithInfo` and `CancelBookingWithReason`: the same,
            // without the texts.
            Command::CreateBooking { for_user, desk, placement } => {
                self.create_booking(for_user, desk, &placement, None)
            }
            Command::CancelBooking { booking, expected_version } => {
                self.cancel_booking(booking, expected_version, None)
            }

            // Superseded by `MeetingCommand::ChangeDetails`: each becomes a part of its patch.
            Command::MoveBooking { booking, desk, placement, expected_version, placed_from } => {
                let to = Some(Destination { desk, placement, placed_from });
                self.change_booking(booking, Patch { expected_version, to, ..Patch::default() })
            }
            Command::SetTitle { booking, title, expected_version, to, .. } => {
                let to = to.map(Destination::from);
                let patch = Patch { expected_version, to, title: Change::to(title), details: None };
                self.change_booking(booking, patch)
            }

            // Superseded by `ChangeProfile`: it becomes a change of the name alone.
            Command::UpdateUser { user, display_name, expected_version } => {
                let change = ProfileChange {
                    display_name: Change::to(display_name),
                    ..ProfileChange::default()
                };
                self.change_profile(user, change, expected_version)
            }

            // Superseded by `ChangeUser`: each becomes a change of one field.
            Command::SetRole { email, role } => {
                // Checked before the lookup, so that others cannot learn which addresses are taken.
                self.require_admin()?;
                let user = keys::USER_BY_EMAIL
                    .get(self.store, &email)
                    .ok_or(Refusal::NotFound(RecordKind::User))?;
                self.change_user(user, Some(role), None, Change::Keep, None)
            }
            Command::SetRoleOf { user, role } => {
                self.change_user(user, Some(role), None, Change::Keep, None)
            }
            Command::SetUserDisabled { user, disabled } => {
                self.change_user(user, None, Some(disabled), Change::Keep, None)
            }

            // Superseded by `Import`. Its outcome differs, so it alone keeps a handler of its own.
            Command::ImportBookings { space, schedule_revision, rows } => {
                self.import_bookings(space, schedule_revision, &rows)
            }
        }
    }
}
