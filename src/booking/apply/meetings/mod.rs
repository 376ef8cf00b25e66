//! The commands of [meetings](crate::model::meetings).

mod approval;
mod attendance;
mod attendee_records;
mod attendees;
mod devices;
mod public_requests;
mod staff;
mod visitors;
mod waiting_changes;

use super::{
    Applier,
    bookings::{Destination, Details, Patch},
};
use crate::model::{DetailsChange, MeetingCommand, MoveTo, Outcome, Refusal};
use crate::store::keys;
use crate::store::keys::timer::Timer;
use crate::values::{BookingId, DAY_MS, Instant};

impl Applier<'_> {
    pub(super) fn decide_meeting(&mut self, command: MeetingCommand) -> Result<Outcome, Refusal> {
        match command {
            MeetingCommand::Approve { booking, expected_version } => {
                self.approve(booking, expected_version)
            }
            MeetingCommand::Decline { booking, expected_version, reason } => {
                self.decline(booking, expected_version, reason)
            }
            MeetingCommand::ChangeDetails { booking, change, expected_version, to } => {
                self.change_booking_details(booking, change, expected_version, to)
            }
            MeetingCommand::DeclineAttendance { booking } => self.decline_attendance(booking),
            MeetingCommand::CheckInAttendee { booking, number } => {
                self.check_in_attendee(booking, number)
            }
            MeetingCommand::ExpectVisitor { space, person, host, expected_at } => {
                self.expect_visitor(space, person, host, expected_at)
            }
            MeetingCommand::CheckInVisitor { visitor } => self.check_in_visitor(visitor),
            MeetingCommand::RemoveVisitor { visitor } => self.remove_visitor(visitor),
            MeetingCommand::ConfirmRequest { token, desk, placement, guest, answers, language } => {
                self.confirm_request(token, desk, &placement, guest, answers, language.get())
            }
            MeetingCommand::WithdrawRequest { token } => self.withdraw_request(token),
            MeetingCommand::CreateDevice { settings, token } => self.create_device(settings, token),
            MeetingCommand::ChangeDevice { device, settings } => {
                self.change_device(device, settings)
            }
            MeetingCommand::DeleteDevice { device } => self.delete_device(device),
            MeetingCommand::OfferPairing { device, code } => self.offer_pairing(device, code),
            MeetingCommand::PairDevice { code, token } => self.pair_device(code, token),
            MeetingCommand::AtDevice { token, action } => self.act_at_device(token, action),
            MeetingCommand::DecideSeries { series, dates, decision, later_until, .. } => {
                self.decide_series(series, &dates, &decision, later_until.get())
            }
            MeetingCommand::Respond { meeting, response, .. } => {
                self.respond_as_member(meeting, response)
            }
            MeetingCommand::UseInvitation { token, action, .. } => {
                self.use_invitation(token, action)
            }
            MeetingCommand::CheckInRequest { token, .. } => self.check_in_request(token),
            MeetingCommand::SetRoomFeed { desk, token, .. } => self.set_room_feed(desk, token),
            MeetingCommand::ActForCustomer { booking, version, action, .. } => {
                self.act_for_customer(booking, version, action)
            }
        }
    }

    pub(in crate::apply) fn change_booking_details(
        &mut self,
        id: BookingId,
        change: DetailsChange,
        expected_version: Option<u32>,
        to: Option<MoveTo>,
    ) -> Result<Outcome, Refusal> {
        if !change.agreed_amount.is_keep() {
            return self.atomically(|applier| {
                applier.change_details_and_amount(id, change, expected_version, to)
            });
        }

        let patch = Patch {
            expected_version,
            to: to.map(Destination::from),
            title: change.title,
            details: Some(Details {
                answers: change.answers,
                attendees: change.attendees,
                description: change.description.0,
                is_silent: change.is_silent.is_some(),
            }),
        };
        let Some(guest) = change.guest.into_inner() else {
            return self.change_booking(id, patch);
        };

        // The guest comes last, since correcting it raises the version that the patch names.
        self.atomically(|applier| {
            applier.change_booking(id, patch)?;
            applier.correct_guest(id, guest)?;
            Ok(Outcome::Booking(applier.stored_booking(id)))
        })
    }

    /// Whether the data of people whose visit was over at this time is to be erased now. If not,
    /// the timer is set to look again, at most a day later once the visit is over, so that a change
    /// of the setting reaches everybody.
    fn has_expired(&mut self, over_at: Instant, timer: Timer) -> bool {
        let days = keys::SETTINGS.get_or_default(self.store).guest_retention_days();
        let expires = over_at.plus_ms(u64::from(days) * DAY_MS);

        if expires > self.now() {
            let due = expires.min(over_at.max(self.now()).plus_ms(DAY_MS));
            self.arm(Timer { due, ..timer });
        }
        expires <= self.now()
    }
}
