//! Works out which [lengths](mesto_booking::model::spaces::lengths) a request means.
//!
//! It also finds the limits that an edit of the slot length would change, for the owner to confirm.

use std::collections::BTreeMap;

use mesto_booking::model::{Desk, DeskSpec, Length, Lengths, Rules, SpaceDetails, ZoneRules};
use mesto_booking::values::{Added, AddedChange, Change, ZoneId, gate};
use mesto_booking::{Store, query};

use super::layout::{WholeSpace, whole};
use crate::shared::{ChangedLength, Failure};
use crate::use_cases::Service;

impl Service {
    /// The length of a desk's slots.
    pub fn slot_minutes_at(&self, desk: &Desk) -> Result<u16, Failure> {
        let space = self.read_local(|view| query::space_at_desk(view.store, desk))?.value;
        Ok(space.ok_or(Failure::NotFound("space"))?.details.slot_minutes)
    }

    /// Until the upgrade, a space can store only the counts that its minutes come to.
    pub(super) fn storable(&self, mut details: SpaceDetails) -> SpaceDetails {
        if !self.is_enabled(gate::KEEPS_LENGTHS) {
            details.rules.longest_minutes = Added(None);
            details.rules.shortest_minutes = Added(None);
        }
        details
    }

    /// Reduces the lengths that a request states for a zone or a room to those to store.
    pub(super) fn settle(&self, wanted: &mut Lengths, stored: Lengths, slot_minutes: [u16; 2]) {
        let [old, new] = slot_minutes;
        *wanted = wanted.meant(stored, old, new);
        if !self.is_enabled(gate::KEEPS_LENGTHS) {
            *wanted = wanted.shown(new).map(|length| Length::of_slots(length.slots));
        }
    }

    /// As [`Self::settle`], for a zone of `old` that gets the rules `wanted`. `of_space` is the
    /// space's new slot length. Returns the zone's.
    pub(super) fn settle_zone(
        &self,
        wanted: &mut ZoneRules,
        (old, stored): (&SpaceDetails, Option<&ZoneRules>),
        of_space: u16,
    ) -> u16 {
        let new = wanted.clone().over(stored).own_slot_minutes().unwrap_or(of_space);
        let lengths = stored.map_or_default(|rules| rules.lengths);
        self.settle(&mut wanted.lengths, lengths, [old.slot_minutes_in(stored), new]);
        let stored_hours = stored.map_or_default(|rules| rules.hours_per_day);
        settle_daily_hours(&mut wanted.hours_per_day, stored_hours);
        new
    }

    /// As [`Self::settle`], for a room of `old` whose slots will have the length `new`.
    pub(super) fn settle_room(
        &self,
        wanted: &mut DeskSpec,
        (old, zones): (&SpaceDetails, &BTreeMap<ZoneId, ZoneRules>),
        stored: Option<&Desk>,
        new: u16,
    ) {
        if let Some(limits) = wanted.room.as_mut().and_then(|room| room.limits.as_mut()) {
            let old = old.slot_minutes_in(stored.and_then(|desk| zones.get(&desk.zone?)));
            let stored = stored.map_or_default(Desk::own_limits);
            self.settle(&mut limits.lengths, stored.lengths, [old, new]);
            settle_daily_hours(&mut limits.hours_per_day, stored.hours_per_day);
        }
    }
}

/// An older client does not know the hours a day of a zone or a room, so they stay if they are left
/// out. With 0 they are inherited again.
pub(super) fn settle_daily_hours(wanted: &mut AddedChange<12, u16>, stored: AddedChange<12, u16>) {
    match **wanted {
        Change::Keep => *wanted = stored,
        Change::Set(0) => *wanted = AddedChange(Change::Keep),
        Change::Set(_) | Change::Clear => {}
    }
}

/// The limits of a space that would come to another length in `edited`, because of new slots.
pub(crate) fn changed(before: &WholeSpace, edited: &dyn Store) -> Vec<ChangedLength> {
    let Some(space) = query::space(edited, before.space.id) else {
        return Vec::new();
    };
    let old_places = places(before);

    let mut changed = Vec::new();
    for (id, place, rules, slot_minutes) in places(&whole(edited, space)) {
        let old = old_places.iter().find(|old| old.0 == id && old.3 != slot_minutes);
        let Some((.., old_rules, old_slot_minutes)) = old else { continue };

        for (is_longest, old, new, stated) in [
            (false, old_rules.shortest_slots, rules.shortest_slots, *rules.shortest_minutes),
            (true, old_rules.longest_slots, rules.longest_slots, *rules.longest_minutes),
        ] {
            let Some((old, new)) = old.zip(new) else { continue };
            let old_minutes = old.saturating_mul(*old_slot_minutes);
            let minutes = new.saturating_mul(slot_minutes);
            if minutes != old_minutes && Some(minutes) != stated {
                changed.push(ChangedLength {
                    place: place.clone(),
                    is_longest,
                    old_minutes,
                    minutes,
                });
            }
        }
    }
    changed
}

/// The id, name, limits and slot length of a space, its zones, and its rooms with lengths.
fn places(whole: &WholeSpace) -> Vec<(u64, String, Rules, u16)> {
    let details = &whole.space.details;
    let mut places = vec![(
        whole.space.id.number(),
        details.name.to_string(),
        details.rules,
        details.slot_minutes,
    )];

    for (hall, desks) in &whole.halls {
        for zone in &hall.zones {
            let own = whole.zone_rules.get(&zone.id).cloned().unwrap_or_default();
            let slot_minutes = details.slot_minutes_in(Some(&own));
            places.push((
                zone.id.number(),
                zone.name.to_string(),
                own.limits(details),
                slot_minutes,
            ));
        }
        for room in desks.iter().filter(|desk| desk.own_limits().lengths != Lengths::default()) {
            let own = whole.space_at(room).details;
            places.push((room.id.number(), room.label.to_string(), own.rules, own.slot_minutes));
        }
    }
    places
}
