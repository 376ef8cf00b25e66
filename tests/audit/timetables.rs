//! Audits that no bookings overlap, and that the timetables say what the bookings do.

use std::collections::BTreeSet;

use mesto_booking::model::{Booking, DeskKind};

use super::stored::{Stored, USER_TIMETABLE, USER_TIMETABLE_OF_PARKING, USER_TIMETABLE_OF_ROOMS};

impl Stored {
    /// No two bookings of one desk, nor of one user and kind, overlap.
    pub(super) fn check_overlaps(&self) -> Result<(), String> {
        let active: Vec<_> = self.active().collect();
        for (number, one) in active.iter().enumerate() {
            for other in &active[number + 1..] {
                let overlap = one.interval.overlaps(other.interval);
                if overlap
                    && (one.desk == other.desk
                        || ((one.user, one.kind()) == (other.user, other.kind())
                            && !one.is_anonymous()
                            && !one.is_guest()
                            && !other.is_guest()))
                {
                    return Err(format!("{} and {} overlap", one.id, other.id));
                }
            }
        }
        Ok(())
    }

    /// Timetables and indexes hold exactly what the bookings say.
    pub(super) fn check_timetables(&self) -> Result<(), String> {
        let mut desks = BTreeSet::new();
        let mut users = BTreeSet::new();
        for booking in self.active() {
            let timetable = |place: &Booking| match place.kind() {
                DeskKind::Desk => USER_TIMETABLE,
                DeskKind::Room => USER_TIMETABLE_OF_ROOMS,
                DeskKind::Parking => USER_TIMETABLE_OF_PARKING,
            };
            for (place, day, from, to) in rows(booking, |place| place.desk == booking.desk) {
                desks.insert((place.desk, day, from, to, booking.id));
            }
            if !booking.is_guest() && !booking.is_anonymous() {
                for (place, day, from, to) in rows(booking, |it| it.kind() == booking.kind()) {
                    users.insert((booking.user, timetable(&place), day, from, to, booking.id));
                }
            }
        }
        let of_users: BTreeSet<_> = self
            .bookings
            .values()
            .filter(|booking| !booking.is_anonymous())
            .map(|booking| (booking.user, booking.id))
            .collect();
        if desks != self.desk_timetables {
            return Err("the timetables of the desks are not what the bookings say".to_owned());
        }
        if users != self.user_timetables {
            return Err("the timetables of the users are not what the bookings say".to_owned());
        }
        if of_users != self.of_users {
            return Err("the lists of the users' bookings are not what the bookings say".to_owned());
        }
        Ok(())
    }
}

/// A booking's place, day, start and end for each row of a timetable.
///
/// While a change waits, the approved time stays reserved. Where that `shares_timetable` with the
/// new time, it has only the rest.
fn rows(
    booking: &Booking,
    shares_timetable: impl Fn(&Booking) -> bool,
) -> Vec<(Booking, u32, u64, u64)> {
    let mut places = vec![booking.clone()];
    match booking.as_approved() {
        Some(approved) if shares_timetable(&approved) => {
            let rest = approved.interval.without(booking.interval).into_iter().flatten();
            places.extend(rest.map(|interval| Booking { interval, ..approved.clone() }));
        }
        approved => places.extend(approved),
    }

    let mut rows = Vec::new();
    for place in places {
        let from = place.interval.starts().as_ms();
        let to = place.interval.ends().as_ms();
        rows.extend(place.interval.days().map(|day| (place.clone(), day.number(), from, to)));
    }
    rows
}
