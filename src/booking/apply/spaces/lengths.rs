//! Turns the counts of slots of zones and rooms into minutes, before their slots change.

use crate::apply::Applier;
use crate::model::{Desk, Hall, Length, Space, SpaceDetails};
use crate::store::keys;
use crate::values::{SpaceId, ZoneId, gate};

impl Applier<'_> {
    /// Call this before a space gets the details `new`.
    pub(super) fn keep_lengths(&mut self, space: &Space, new: &SpaceDetails) {
        let old = &space.details;
        if old.slot_minutes == new.slot_minutes || !self.is_enabled(gate::KEEPS_LENGTHS) {
            return;
        }

        // A zone with slots of its own inherits the space's count, which may now become minutes.
        let pinned = |own: Length, was: Length, is: Length| {
            let is_converted = was != is && was.in_minutes(old.slot_minutes) == is;
            if is_converted { own.or(was) } else { own }
        };
        let was = old.rules.lengths();
        let is = new.rules.lengths();

        for (zone, mut rules) in keys::zone_rules::of_space(self.store, space.id) {
            let slot_minutes = old.slot_minutes_in(Some(&rules));
            if slot_minutes != old.slot_minutes {
                rules.lengths.longest = pinned(rules.lengths.longest, was.longest, is.longest);
                rules.lengths.shortest = pinned(rules.lengths.shortest, was.shortest, is.shortest);
            }
            rules.lengths = rules.lengths.map(|length| length.in_minutes(slot_minutes));
            if rules.validate_in(self.stamp.format).is_ok() {
                keys::zone_rules::set(self.store, space.id, zone, &rules);
            }
        }

        // An editor that is open has the old counts, so it must reload.
        for hall in keys::HALL.all_of(self.store, space.id) {
            self.keep_lengths_of_rooms(&hall, |_| true);
            self.raise_hall(hall);
        }
    }

    /// Call this before the slots of some of a hall's rooms change.
    pub(super) fn keep_lengths_of_rooms(&mut self, hall: &Hall, changes: impl Fn(&Desk) -> bool) {
        for mut desk in self.desks(hall).filter(changes).collect::<Vec<_>>() {
            if self.convert_lengths(&mut desk) {
                desk.version += 1;
                keys::DESK.save(self.store, &desk);
            }
        }
    }

    /// Gives a room its lengths in minutes, and returns whether that changes it.
    pub(super) fn convert_lengths(&self, desk: &mut Desk) -> bool {
        let limits = desk.room.as_mut().and_then(|room| room.limits.as_mut());
        let Some(limits) = limits.filter(|_| self.is_enabled(gate::KEEPS_LENGTHS)) else {
            return false;
        };

        let slot_minutes = self.slot_minutes_in(desk.space, desk.zone);
        let old = limits.lengths;
        limits.lengths = old.map(|length| length.in_minutes(slot_minutes));
        limits.lengths != old
    }

    pub(super) fn slot_minutes_in(&self, space: SpaceId, zone: Option<ZoneId>) -> u16 {
        let own = zone.and_then(|zone| keys::zone_rules::get(self.store, space, zone));
        let space = keys::space::get_shared(self.store, space).expect("a hall's space exists");
        space.details.slot_minutes_in(own.as_ref())
    }
}
