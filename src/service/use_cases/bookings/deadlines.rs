//! The deadlines that a member accepts by booking.

use mesto_booking::{
    Instant, Interval, query,
    values::{DAY_MS, DeskId, MINUTE_MS, SpaceId},
};

use crate::use_cases::Service;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct BookingDeadlines {
    /// How long before its start a booking must be cancelled.
    pub cancel_notice_ms: u64,
    /// How long after its start it is released, unless somebody has checked in.
    pub check_in_within_ms: Option<u64>,
}

impl Service {
    /// The strictest deadlines at these desks, or anywhere in the space if none is given, as this
    /// node knows them.
    pub fn deadlines(&self, space: SpaceId, desks: &[DeskId]) -> BookingDeadlines {
        let found = self.read_local(|view| {
            let whole = self.whole_space(view, space)?;

            let limits: Vec<_> = if desks.is_empty() {
                whole.all_limits().collect()
            } else {
                let desks = desks.iter().filter_map(|id| query::desk(view.store, *id));
                desks.map(|desk| whole.limits_at(&desk)).collect()
            };

            // The check-in window is measured on a booking that lasts a whole day.
            let starts = Instant::EPOCH.plus_ms(DAY_MS);
            let day = Interval::new(starts, starts.plus_ms(DAY_MS)).ok()?;

            let mut deadlines = BookingDeadlines::default();
            for rules in limits {
                let notice_ms = u64::from(rules.cancel_notice_minutes) * MINUTE_MS;
                let within_ms =
                    rules.check_in.map(|check_in| check_in.window(day).ends().ms_since(starts));

                deadlines.cancel_notice_ms = deadlines.cancel_notice_ms.max(notice_ms);
                deadlines.check_in_within_ms =
                    deadlines.check_in_within_ms.into_iter().chain(within_ms).min();
            }
            Some(deadlines)
        });

        found.ok().and_then(|indexed| indexed.value).unwrap_or_default()
    }
}
