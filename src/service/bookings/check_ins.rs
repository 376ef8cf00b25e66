//! Checking in: in the app, or by the code that stands on the desk.

use mesto_booking::{
    Command,
    bookings::desk_code::DeskCode,
    ids::{BookingId, DeskId},
    query,
    spaces::layout::Desk,
};

use super::booking::ShownBooking;
use crate::{Admin, Caller, Consistency, Failure, Indexed, Service, Write};

impl Service {
    /// Says that the user of a booking has come. Administrators say it for everyone.
    ///
    /// # Errors
    /// Fails if the booking is not known to the caller or one cannot check in to it now.
    pub async fn check_in(
        &self,
        caller: &Caller,
        write: &Write,
        booking: BookingId,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = Command::CheckIn { booking };
        let actor = caller.actor();
        let proposed = self.propose(actor, write, command).await?;
        self.show(proposed).await
    }

    /// Checks the caller in to whichever booking of theirs is at a desk now.
    ///
    /// # Errors
    /// Fails if the code is not the desk's, there is no such booking, or it is not the time.
    pub async fn check_in_at_desk(
        &self,
        caller: &Caller,
        write: &Write,
        desk: DeskId,
        code: DeskCode,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = Command::CheckInAtDesk { desk, code };
        let actor = caller.actor();
        let proposed = self.propose(actor, write, command).await?;
        self.show(proposed).await
    }

    /// A desk and its check-in code. For administrators.
    pub async fn desk_code(
        &self,
        admin: &Admin,
        consistency: Consistency,
        desk: DeskId,
    ) -> Result<Indexed<(Desk, DeskCode)>, Failure> {
        let indexed = self.read_as_admin_at(admin, consistency, |view| {
            let desk = query::desk(view.store, desk).ok_or(Failure::NotFound("desk"))?;
            let code = query::desk_code(view.store, desk.id);
            // The secret comes with the first key for access tokens, so with the first who signs in.
            let code = code.ok_or(Failure::NotFound("code before anybody has signed in"))?;
            Ok::<_, Failure>((desk, code))
        });
        indexed.await?.transpose()
    }
}
