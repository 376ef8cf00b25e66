//! Placements for the commands that only the pages make, so that a client must make them itself.

use mesto_booking::model::Grid;
use mesto_booking::values::{
    Added, AddedChange, DAY_MS, HOUR_MS, LocalDate, LocalStart, MINUTE_MS,
};
use mesto_booking::{Instant, Interval, Placement};
use serde_json::Value;

use super::identity::text;

/// Places whole hours in a space, as the API shows it, whose time zone is UTC.
pub(super) fn placement_in_utc(space: &Value, interval: Interval) -> Option<Placement> {
    let starts = interval.starts();
    Some(Placement {
        space: text(space, "id").parse().ok()?,
        schedule_revision: number(&space["schedule_revision"])?,
        interval,
        grid: Ok(Grid { slots: u16::try_from(interval.length_ms() / HOUR_MS).ok()? }),
        bookable_from: Instant::EPOCH,
        overrides_rules: Added(None),
        agreed_amount: AddedChange::default(),
        week: interval,
        local: LocalStart {
            date: LocalDate::new(1970, 1, 1).ok()?.plus_days(starts.day().number())?,
            minute: u16::try_from(starts.as_ms() % DAY_MS / MINUTE_MS).ok()?,
            clock_change: Default::default(),
        },
    })
}

pub(super) fn number(value: &Value) -> Option<u32> {
    u32::try_from(value.as_u64()?).ok()
}
