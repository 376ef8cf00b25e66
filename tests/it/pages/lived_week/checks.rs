//! The promises of the lived week.

use std::collections::BTreeSet;

use mesto_booking::model::Booking;
use mesto_booking::values::{HOUR_MS, MINUTE_MS};
use mesto_booking::{Instant, Interval, query};

use super::{DESKS, MEMBERS, Week, name};

/// Less time than this is worth no offer.
const LAST_OFFER_MS: u64 = 10 * MINUTE_MS;

impl Week<'_> {
    pub(super) fn booking(&self, id: &str) -> Booking {
        let id = id.parse().expect("an id");
        self.club.app.look(|store| query::booking(store, id)).expect("a booking")
    }

    /// The part of a time that is still to come.
    fn rest_of(&self, from: u64, to: u64) -> Interval {
        let starts = Instant::from_ms(from.max(self.now()));
        Interval::new(starts, Instant::from_ms(to)).expect("time that is not over")
    }

    pub(super) fn is_free(&self, place: usize, from: u64, to: u64) -> bool {
        let id = self.places[place].id.parse().expect("an id");
        self.club.app.look(|store| {
            let desk = query::desk(store, id).expect("a desk");
            query::desk_occupied(store, &desk, self.rest_of(from, to)).is_empty()
        })
    }

    /// Whether a member has a place of the same kind as `place` in the rest of a time.
    pub(super) fn has_booking(&self, member: usize, place: usize, from: u64, to: u64) -> bool {
        let rest = self.rest_of(from, to);
        let is_room = self.places[place].is_room;
        let mut own = self.stays.iter().filter(|(_, stay)| {
            stay.member == member && stay.to > from && self.places[stay.place].is_room == is_room
        });
        own.any(|(id, _)| {
            let booking = self.booking(id);
            booking.is_active() && booking.interval.overlaps(rest)
        })
    }

    /// Nobody who has checked in loses a place, and no place is free while somebody waits untold.
    pub(super) fn check_places(&self) {
        let now = self.now();
        for (id, stay) in self.stays.iter().filter(|(_, stay)| stay.is_present && stay.to > now) {
            let booking = self.booking(id);
            let has_place = booking.is_active()
                && booking.desk.to_string() == self.places[stay.place].id
                && booking.interval.ends().as_ms() == stay.to;
            assert!(has_place, "{stay:?} has lost its place at {now}: {booking:?}");
        }

        for wish in self.wishes.iter().filter(|wish| now + LAST_OFFER_MS < wish.to) {
            let mut wanted = wish.place.map_or(0..DESKS, |place| place..place + 1);
            if let Some(free) = wanted.find(|place| self.is_free(*place, wish.from, wish.to)) {
                let has_other = self.has_booking(wish.member, free, wish.from, wish.to);
                assert!(has_other && wish.knows_of_free_desk, "{free} is free at {now}: {wish:?}");
            }
        }
    }

    /// Each member is charged once for every hour of their slots, no-shows included.
    pub(super) async fn check_charges(&self) {
        for member in 0..MEMBERS {
            let hours_of = |is_room: bool| {
                let own = self.stays.values().filter(|stay| {
                    stay.member == member && self.places[stay.place].is_room == is_room
                });
                let hours = own.flat_map(|stay| stay.from / HOUR_MS..stay.to / HOUR_MS);
                BTreeSet::from_iter(hours).len()
            };

            let counted = format!("plan {}/700, plan {}/700", hours_of(false), hours_of(true));
            let charged = self.club.balances(&name(member), "03").await;
            let own = Vec::from_iter(self.stays.iter().filter(|(_, stay)| stay.member == member));
            assert_eq!(charged, counted, "{own:?}");
        }
    }
}
