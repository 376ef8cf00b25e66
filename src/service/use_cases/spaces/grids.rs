//! The slot grids of a day, one for each slot length that the zones of a space use.
//!
//! A day lists the slots of all grids, so that every desk has a cell for each. A form offers the
//! times of some desks only: nobody who looks for a desk by the hour wants to scroll through the
//! quarter hours of the rooms.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::Instant;
use mesto_booking::model::{Desk, DeskKind};
use mesto_booking::values::ZoneId;

use super::day::{Day, SlotEnd};
use super::layout::WholeSpace;
use crate::shared::Slot;

/// The grids of a [`Day`].
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Grids {
    space_minutes: u16,
    /// The zones that set a slot length.
    zone_minutes: BTreeMap<ZoneId, u16>,
    by_minutes: BTreeMap<u16, SharedGrid>,
    /// The slots that forms offer, in order.
    offered: Vec<Slot>,
}

/// The slots of all zones that have one slot length.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
struct SharedGrid {
    slots: BTreeSet<Slot>,
    /// The positions of these slots in [`Day::slots`].
    columns: Vec<usize>,
    ends: BTreeMap<Instant, SlotEnd>,
}

impl Grids {
    /// Groups the slots and ends of the zones in use by their slot length. `all` are the slots of
    /// the day.
    pub(super) fn of<'a>(
        whole: &WholeSpace,
        all: &[Slot],
        zones: impl Iterator<Item = (Option<ZoneId>, &'a BTreeSet<Slot>, Vec<SlotEnd>)>,
    ) -> Self {
        let zone_minutes = whole
            .zone_rules
            .iter()
            .filter_map(|(zone, rules)| Some((*zone, rules.own_slot_minutes()?)));
        let mut grids = Self {
            space_minutes: whole.space.details.slot_minutes,
            zone_minutes: zone_minutes.collect(),
            ..Self::default()
        };

        for (zone, slots, ends) in zones {
            let minutes = grids.slot_minutes(zone);
            let grid = grids.by_minutes.entry(minutes).or_default();
            grid.slots.extend(slots);
            grid.ends.extend(ends.into_iter().map(|end| (end.at, end)));
        }

        for grid in grids.by_minutes.values_mut() {
            let columns = (0..all.len()).filter(|at| grid.slots.contains(&all[*at]));
            grid.columns = columns.collect();
        }
        grids
    }

    /// The slot length in a zone, or outside all zones.
    pub fn slot_minutes(&self, zone: Option<ZoneId>) -> u16 {
        let own = zone.and_then(|zone| self.zone_minutes.get(&zone));
        own.copied().unwrap_or(self.space_minutes)
    }

    /// The positions in [`Day::slots`], and in a desk's cells, of the slots that have a zone's
    /// length.
    pub fn columns(&self, zone: Option<ZoneId>) -> &[usize] {
        let grid = self.by_minutes.get(&self.slot_minutes(zone));
        grid.map_or(&[], |grid| &grid.columns)
    }

    /// Whether the desks of the space have more than one slot length.
    pub fn are_mixed(&self) -> bool {
        self.by_minutes.len() > 1
    }

    /// The slots that forms offer, on the date and in the nights that were asked for.
    pub fn offered(&self) -> &[Slot] {
        &self.offered
    }
}

impl Day {
    /// The slots that have a desk's slot length, in order.
    pub fn slots_of(&self, desk: &Desk) -> impl DoubleEndedIterator<Item = &Slot> {
        let columns = self.grids.columns(desk.zone).iter();
        columns.map(|at| &self.slots[*at])
    }

    /// Narrows [`Self::first_slots`] and [`Self::ends`] to the slot lengths of some desks. If there
    /// are none, nothing changes.
    pub fn offer_times_of(&mut self, is_wanted: impl Fn(&Desk) -> bool) {
        let lengths: BTreeSet<u16> = self
            .desks
            .iter()
            .filter(|(desk, _)| is_wanted(desk))
            .map(|(desk, _)| self.grids.slot_minutes(desk.zone))
            .collect();
        if lengths.is_empty() {
            return;
        }

        let mut slots = BTreeSet::<Slot>::new();
        let mut ends = BTreeMap::<Instant, SlotEnd>::new();
        for grid in lengths.iter().map(|minutes| &self.grids.by_minutes[minutes]) {
            slots.extend(&grid.slots);
            ends.extend(&grid.ends);
        }

        self.grids.offered = slots.into_iter().collect();
        self.ends = ends.into_values().collect();
    }

    /// Offers the times of plain desks or, in a space without any, of the next kind.
    pub(super) fn offering_desks(mut self) -> Self {
        let kinds = self.desks.iter().map(|(desk, _)| desk.kind());
        let kind = kinds.min().unwrap_or(DeskKind::Desk);
        self.offer_times_of(|desk| desk.kind() == kind);
        self
    }
}
