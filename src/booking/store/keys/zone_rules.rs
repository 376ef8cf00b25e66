//! The rules of zones that have some of their own.
//!
//! Key: `0x16`, space 8, zone 8. Value: [`ZoneRules`]. A zone without rules of its own has no
//! record. They are not part of the hall's record, since a booking reads one zone's rules, not a
//! floor plan.

use super::table::Table;
use crate::model::{Desk, Rules, Space, ZoneRules};
use crate::store::{Store, StoreMut};
use crate::values::{SpaceId, ZoneId};
use std::collections::BTreeMap;

pub(super) const TABLE: Table<(SpaceId, ZoneId), ZoneRules> = Table::new(0x16);

/// The zone's own rules, if it has some.
pub(crate) fn get(store: &dyn Store, space: SpaceId, zone: ZoneId) -> Option<ZoneRules> {
    TABLE.get(store, (space, zone))
}

/// The rules that override the space's at a desk: those of its zone, which a room's own rules
/// override in turn.
pub(crate) fn of_desk(store: &dyn Store, desk: &Desk) -> Option<ZoneRules> {
    desk.rules_over(desk.zone.and_then(|zone| get(store, desk.space, zone)))
}

/// The limits that apply to a desk.
pub(crate) fn limits_of_desk(store: &dyn Store, space: &Space, desk: &Desk) -> Rules {
    of_desk(store, desk).map_or(space.details.rules, |own| own.limits(&space.details))
}

/// The rules of all zones of a space that have some; apply keeps them few.
pub(crate) fn of_space(store: &dyn Store, space: SpaceId) -> BTreeMap<ZoneId, ZoneRules> {
    TABLE.all_entries_of(store, space).into_iter().collect()
}

/// Sets a zone's rules, or removes the record if no rule is set. Returns whether anything changed.
pub(crate) fn set(
    store: &mut dyn StoreMut,
    space: SpaceId,
    zone: ZoneId,
    rules: &ZoneRules,
) -> bool {
    let old = get(store, space, zone).unwrap_or_default();
    if old == *rules {
        return false;
    }
    TABLE.put_unless_default(store, (space, zone), rules);
    true
}
