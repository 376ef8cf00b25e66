//! Waiving a booking, and taking that back.

use mesto_booking::model::StatementCommand;
use mesto_booking::values::{BookingId, Notice};

use crate::shared::{Failure, Indexed, ShownBooking, Staff, Write, boxed};
use crate::use_cases::Service;

impl Service {
    /// Charges a booking or a no-show to nobody. Waiving it twice changes nothing.
    #[boxed]
    pub async fn waive(
        &self,
        staff: &Staff,
        write: &Write,
        booking: BookingId,
        reason: Notice,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = StatementCommand::Waive { booking, reason };
        self.propose_and_show(staff.actor(), write, command.into()).await
    }

    #[boxed]
    pub async fn remove_waiver(
        &self,
        staff: &Staff,
        write: &Write,
        booking: BookingId,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = StatementCommand::RemoveWaiver { booking };
        self.propose_and_show(staff.actor(), write, command.into()).await
    }
}
