//! The meetings that a member is invited to, and checking attendees in.

use mesto_booking::{bookings::booking::Booking, ids::BookingId, meetings::MeetingCommand, query};

use crate::{
    Caller, Consistency, Failure, Indexed, ReadView, Service, Staff, Write,
    bookings::{booking::Listing, shown::ShownBooking},
};

/// A meeting as a member who is invited sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Invitation {
    pub shown: ShownBooking,
    /// The organiser's name or address.
    pub organiser: Option<String>,
}

impl Service {
    /// The meetings that the caller is invited to, newest first, and where the next page begins.
    #[crate::boxed]
    pub async fn invitations(
        &self,
        caller: &Caller,
        consistency: Consistency,
        listing: Listing,
    ) -> Result<Indexed<(Vec<Invitation>, Option<BookingId>)>, Failure> {
        self.read_own(caller, consistency, |view| {
            // They were meant for the owner of an address that is not proven.
            if view.caller.is_none_or(|it| it.is_stranger) {
                return (Vec::new(), None);
            }
            let page = query::attended_by(view.store, caller.user, listing.before, listing.limit);
            let is_wanted = |it: &Booking| {
                listing
                    .status
                    .is_none_or(|status| it.status(view.now) == status)
            };
            (
                page.items
                    .into_iter()
                    .filter(is_wanted)
                    .map(|it| invitation(view, caller, &it))
                    .collect(),
                page.next,
            )
        })
        .await
    }

    /// Declines an invitation; doing it again changes nothing.
    #[crate::boxed]
    pub async fn decline_attendance(
        &self,
        caller: &Caller,
        write: &Write,
        booking: BookingId,
    ) -> Result<u64, Failure> {
        let command = MeetingCommand::DeclineAttendance { booking };
        Ok(self
            .propose(caller.actor(), write, command.into())
            .await?
            .index)
    }

    /// Records that an attendee has come, and tells the organiser.
    #[crate::boxed]
    pub async fn check_in_attendee(
        &self,
        staff: &Staff,
        write: &Write,
        booking: BookingId,
        number: u16,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = MeetingCommand::CheckInAttendee { booking, number };
        self.propose_and_show(staff.actor(), write, command.into())
            .await
    }
}

fn invitation(view: &ReadView<'_>, caller: &Caller, booking: &Booking) -> Invitation {
    Invitation {
        shown: view.show(booking, caller.actor()),
        organiser: query::user(view.store, booking.user).map(|it| it.name().to_owned()),
    }
}
