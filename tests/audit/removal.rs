//! Audits removals.
//!
//! No booking or waitlist entry loses its desk's record, and nothing archived is booked afterwards.

use mesto_booking::model::Booking;

use super::stored::Waits;

pub(super) fn check<'a>(
    layout: &Waits,
    bookings: impl Iterator<Item = &'a Booking>,
) -> Result<(), String> {
    let space = |id| layout.spaces.iter().find(|space| space.id == id);
    let desk = |id| layout.desks.iter().find(|desk| desk.id == id);
    if let Some(desk) = layout.desks.iter().find(|desk| space(desk.space).is_none()) {
        return Err(format!("{} outlives its space", desk.id));
    }
    for booking in bookings {
        let Some((space, desk)) = space(booking.space).zip(desk(booking.desk)) else {
            return Err(format!("the desk or space of {} is deleted", booking.id));
        };
        let mut marks = [space.archived.get(), desk.archived.get()].into_iter().flatten();
        if marks.any(|archived| archived.at < booking.created_at) {
            return Err(format!("{} was made at an archived desk", booking.id));
        }
    }
    for wait in layout.waits.values() {
        if space(wait.space).is_none() || wait.wanted.desk.is_some_and(|id| desk(id).is_none()) {
            return Err(format!("{} waits for something deleted", wait.id));
        }
    }
    Ok(())
}
