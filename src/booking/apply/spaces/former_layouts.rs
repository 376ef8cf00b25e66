//! Stores the [former layout](crate::model::spaces::former) that an edit replaces.

use crate::apply::Applier;
use crate::model::spaces::former::rounded;
use crate::model::{Desk, Former, FormerLayout, Hall, SpaceDetails, ZoneRules};
use crate::store::keys;
use crate::values::{Added, SpaceId, ZoneId, gate};

impl Applier<'_> {
    /// Keeps a space's hours if they change, and has its bookings rechecked.
    pub(in crate::apply) fn replace_hours(
        &mut self,
        space: SpaceId,
        old: &SpaceDetails,
        new: &SpaceDetails,
    ) {
        let has_new_hours = (&old.opening_hours, &old.closures, old.slot_minutes)
            != (&new.opening_hours, &new.closures, new.slot_minutes);
        if has_new_hours {
            let state = SpaceDetails { questions: Added(None), ..old.clone() };
            self.keep_former(space, Former::Space(state.into()));
        }
        if has_new_hours || old.time_zone != new.time_zone {
            self.begin_recheck(space);
        }
    }

    /// Sets a zone's rules, as [`Self::replace_hours`] does for a space. Returns whether anything
    /// changed.
    pub(in crate::apply) fn set_zone_rules(
        &mut self,
        space: SpaceId,
        zone: ZoneId,
        new: &ZoneRules,
    ) -> bool {
        let old = keys::zone_rules::get(self.store, space, zone).unwrap_or_default();
        if (&old.opening_hours, &old.closures, old.own_slot_minutes())
            != (&new.opening_hours, &new.closures, new.own_slot_minutes())
        {
            self.keep_former(space, Former::Zone(zone, old.into()));
            self.begin_recheck(space);
        }
        keys::zone_rules::set(self.store, space, zone, new)
    }

    /// Keeps a desk if the statistics depend on its change. `None` stands for a desk that is
    /// created or deleted.
    pub(in crate::apply) fn keep_former_desk(&mut self, old: Option<&Desk>, new: Option<&Desk>) {
        let counted = |desk: &Desk| (desk.active, desk.is_archived(), desk.zone, desk.kind());
        if let Some(desk) = old.or(new)
            && old.map(counted) != new.map(counted)
        {
            let state = old.map(|old| Desk { assignment: Added(None), ..old.clone() });
            let state = Former::Desk(desk.id, state.map(Box::new));
            self.keep_former(desk.space, state);
        }
    }

    /// Keeps a hall that loses a zone or is deleted, without the walls and labels of its plan.
    pub(in crate::apply) fn keep_former_hall(&mut self, hall: &Hall) {
        let mut state = hall.clone();
        state.plan.walls.clear();
        state.plan.labels.clear();
        self.keep_former(hall.space, Former::Hall(state.into()));
    }

    /// Stores a former state, if the space has statistics. Of several edits within one rounded
    /// time, only the first is stored.
    fn keep_former(&mut self, space: SpaceId, state: Former) {
        let until = rounded(self.now());
        let key = (space, (until, state.id(space)));
        if self.is_enabled(gate::KEEPS_FORMER_LAYOUTS)
            && keys::desk_scan::months(self.store, space, None).next().is_some()
            && keys::FORMER_LAYOUT.get(self.store, key).is_none()
        {
            keys::FORMER_LAYOUT.put(self.store, key, &FormerLayout { until, state });
        }
    }
}
