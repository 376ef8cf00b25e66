//! A door or Wi-Fi portal asks whether a person may come in.

use mesto_booking::model::{
    Booking, Desk, Device, DeviceAction, DeviceKind, MeetingCommand, Space,
};
use mesto_booking::values::Email;
use mesto_booking::{Actor, Instant, Interval, query};

use crate::shared::{Context, Failure, Indexed, ReadView, Schedule, Write, boxed};
use crate::use_cases::Service;
use crate::use_cases::bookings::placement::space_at;

impl Service {
    /// Whether the person with this address may come in now; if so, their bookings are checked in.
    /// The door has just been [authenticated](Self::authenticate_device), so this node's state is
    /// the newest.
    ///
    /// # Errors
    /// Fails if the device is not a door of this space, which is named by id or slug.
    #[boxed]
    pub async fn enter(
        &self,
        context: &Context,
        door: &Device,
        space: &str,
        email: &Email,
    ) -> Result<Indexed<bool>, Failure> {
        let read = self.read_local(|view| {
            if door.settings.kind != DeviceKind::Door
                || query::space_id(view.store, space) != Some(door.settings.space)
            {
                return Err(Failure::Forbidden);
            }

            let mut rights = query::door_rights(view.judged(), door, email);
            rights.bookings.retain(|booking| !is_closed_since(view, booking));
            rights.attended.retain(|(booking, _)| !is_closed_since(view, booking));
            let is_allowed = !rights.bookings.is_empty()
                || !rights.attended.is_empty()
                || rights.assigned.iter().any(|desk| is_open(view, desk));
            let is_awaited = rights.bookings.iter().any(|booking| booking.checked_in_at.is_none())
                || rights.arrivals().next().is_some()
                || !rights.undoable(view.judged()).is_empty();
            Ok((is_allowed, is_awaited))
        });
        let Indexed { value: (is_allowed, is_awaited), mut index } = read?.transpose()?;

        // Only an entry that changes something is proposed: a check-in, an arrival, or the end of
        // an Undo.
        if is_awaited {
            let command = MeetingCommand::AtDevice {
                token: door.token,
                action: DeviceAction::Enter { email: email.clone() },
            };
            index =
                self.propose(Actor::System, &Write::unkeyed(context), command.into()).await?.index;
        }
        Ok(Indexed { value: is_allowed, index })
    }
}

/// Whether a desk's zone is open now.
fn is_open(view: &ReadView<'_>, desk: &Desk) -> bool {
    space_at(view, desk.id).is_ok_and(|space| space.details.open && is_open_at(&space, view.now))
}

/// Whether the present part of a booking's time has been closed since it was made. Staff may have
/// booked a closed time on purpose, so only a booking that a recheck marks, or may yet mark, counts.
fn is_closed_since(view: &ReadView<'_>, booking: &Booking) -> bool {
    let may_be_closed =
        booking.unavailable.is_some() || query::recheck(view.store, booking.space).is_some();
    let at = view.now.max(booking.interval.starts());
    may_be_closed && space_at(view, booking.desk).is_ok_and(|space| !is_open_at(&space, at))
}

fn is_open_at(space: &Space, at: Instant) -> bool {
    let moment = Interval::new(at, at.plus_ms(1)).ok();
    moment
        .zip(Schedule::of(space).ok())
        .is_some_and(|(moment, hours)| hours.is_open_throughout(moment))
}
