//! Approving and declining pending bookings.

use mesto_booking::{ids::BookingId, meetings::MeetingCommand, text::Notice};

use crate::{Failure, Indexed, Service, Staff, Write, bookings::shown::ShownBooking};

impl Service {
    /// Approves a booking; approving it again changes nothing.
    ///
    /// # Errors
    /// Fails if the caller does not manage its space, or it is not pending.
    #[crate::boxed]
    pub async fn approve(
        &self,
        staff: &Staff,
        write: &Write,
        booking: BookingId,
        expected_version: Option<u32>,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = MeetingCommand::Approve {
            booking,
            expected_version,
        };
        self.propose_and_show(staff.actor(), write, command.into())
            .await
    }

    /// Declines a booking, which cancels it; declining it again changes nothing.
    ///
    /// # Errors
    /// As [`Self::approve`].
    #[crate::boxed]
    pub async fn decline(
        &self,
        staff: &Staff,
        write: &Write,
        booking: BookingId,
        expected_version: Option<u32>,
        reason: Option<Notice>,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = MeetingCommand::Decline {
            booking,
            expected_version,
            reason,
        };
        self.propose_and_show(staff.actor(), write, command.into())
            .await
    }
}
