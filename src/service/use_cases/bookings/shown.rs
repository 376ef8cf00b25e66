//! Bookings as a reader gets them, from a read or from the reply to a command.
//!
//! The domain [decides](query::booking_details) what each reader sees.

use mesto_booking::model::Booking;
use mesto_booking::query::{BookingDetails, DetailsReader};
use mesto_booking::{Actor, Command, query};

use crate::shared::failure::unexpected;
use crate::shared::{Failure, Indexed, Proposed, ReadView, ShownBooking, Write};
use crate::use_cases::Service;
use crate::use_cases::write::outcome;

impl ReadView<'_> {
    /// The details that `reader` may see of a booking of this state.
    pub(crate) fn details(
        &self,
        booking: &Booking,
        reader: impl Into<DetailsReader>,
    ) -> BookingDetails {
        let details = query::booking_details(self.store, booking.clone(), reader.into());
        details.expect("a booked desk and its space are never deleted")
    }

    pub(crate) fn show(&self, booking: &Booking, reader: impl Into<DetailsReader>) -> ShownBooking {
        let reader = reader.into();
        ShownBooking {
            status: booking.status(self.now),
            details: self.details(booking, reader),
            cost: query::booking_cost(self.judged(), booking, reader),
        }
    }
}

impl Service {
    /// Proposes a command whose outcome is one booking, and shows that booking.
    pub(crate) async fn propose_and_show(
        &self,
        actor: Actor,
        write: &Write,
        command: Command,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        self.show(actor, self.propose(actor, write, command).await?).await
    }

    /// Shows the booking that resulted from `actor`'s command.
    pub(crate) async fn show(
        &self,
        actor: Actor,
        proposed: Proposed,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let index = proposed.index;
        self.show_to(DetailsReader::Proposer { actor, index }, proposed).await
    }

    /// As [`Self::show`], for any reader.
    pub(crate) async fn show_to(
        &self,
        reader: DetailsReader,
        proposed: Proposed,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let Indexed { value, index } = outcome!(proposed, Booking)?;
        let mut shown = self.show_all(&[value], reader, index).await?;
        let value = shown.pop().ok_or_else(unexpected)?;
        Ok(Indexed { value, index })
    }

    /// Shows the bookings of the reply at `index`. A booked desk and its space are never deleted,
    /// so this node's state is enough, unless it is too old to have them.
    pub(super) async fn show_all(
        &self,
        bookings: &[Booking],
        reader: DetailsReader,
        index: u64,
    ) -> Result<Vec<ShownBooking>, Failure> {
        let show_each = |view: &ReadView<'_>| {
            let show = |booking: &Booking| {
                let details = query::booking_details(view.store, booking.clone(), reader)?;
                let status = booking.status(view.now);
                let cost = query::booking_cost(view.judged(), booking, reader);
                Some(ShownBooking { details, status, cost })
            };
            bookings.iter().map(show).collect::<Option<Vec<_>>>()
        };
        let read = || self.read_local(show_each).map_err(Failure::after);

        // A text or an amount is not in the reply, so this node must have the entry itself.
        if bookings.iter().all(|booking| booking.info.is_none())
            && !self.has_amounts()
            && let Some(all) = read()?.value
            && all.iter().all(|shown| shown.cost.is_none())
        {
            return Ok(all);
        }

        self.replica
            .wait_applied(index, self.read_deadline())
            .await
            .map_err(|error| Failure::from(error).after())?;
        let missing = || Failure::Internal("a booking's desk is not there").after();
        read()?.value.ok_or_else(missing)
    }
}
