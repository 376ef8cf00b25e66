//! Whether a waitlist entry waits for desks that staff have closed.

use crate::model::Wait;
use crate::store::{View, keys};
use crate::values::Interval;

/// Whether each desk that an entry would take is blocked within the time that is left of it.
pub fn is_wait_blocked(View { store, now, .. }: View<'_>, wait: &Wait) -> bool {
    let wanted = wait.placements.interval();
    let Ok(to_come) = Interval::new(wanted.starts().max(now), wanted.ends()) else {
        return false;
    };
    let is_blocked = |desk| {
        let blocks = keys::block_timetable::get(store, wait.space, desk);
        blocks.iter().any(|blocked| blocked.interval.overlaps(to_come))
    };

    if let Some(desk) = wait.wanted.desk {
        return is_blocked(desk);
    }
    let ids = keys::DESK_OF_SPACE.all_of(store, (wait.space, wait.wanted.hall));
    let desks = ids.into_iter().filter_map(|id| keys::DESK.get(store, id));
    let mut desks = desks.filter(|desk| desk.active && wait.wanted.takes(desk)).peekable();
    desks.peek().is_some() && desks.all(|desk| is_blocked(desk.id))
}
