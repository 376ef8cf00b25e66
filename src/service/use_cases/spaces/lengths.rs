//! Works out which [lengths](mesto_booking::model::spaces::lengths) a request means.

use std::collections::BTreeMap;

use mesto_booking::model::{Desk, DeskSpec, Length, Lengths, SpaceDetails, ZoneRules};
use mesto_booking::values::{Added, ZoneId, gate};
use mesto_booking::query;

use crate::shared::Failure;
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
        let lengths = stored.map(|rules| rules.lengths).unwrap_or_default();
        self.settle(&mut wanted.lengths, lengths, [old.slot_minutes_in(stored), new]);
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
            let lengths = stored.map(Desk::own_limits).unwrap_or_default().lengths;
            self.settle(&mut limits.lengths, lengths, [old, new]);
        }
    }
}
