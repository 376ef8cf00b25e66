//! The deadlines that a member accepts by booking.

use mesto_booking::{
    Instant, Interval, Store,
    model::Booking,
    query,
    rules::{bookings::judge::cancel_notice_minutes, statements::no_shows},
    values::{DAY_MS, DeskId, MINUTE_MS, SpaceId},
};

use crate::use_cases::Service;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct BookingDeadlines {
    /// How long before its start a booking must be cancelled.
    pub cancel_notice_ms: u64,
    /// How long after its start it is released, unless somebody has checked in.
    pub check_in_within_ms: Option<u64>,
    /// Whether it is charged even then.
    pub charges_no_shows: bool,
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
                deadlines.charges_no_shows |=
                    within_ms.is_some() && rules.charge_no_shows.is_some();
            }
            Some(deadlines)
        });

        found.ok().and_then(|indexed| indexed.value).unwrap_or_default()
    }

    /// Whether a no-show is charged, or whether any other booking would be if it became one.
    pub fn charges_no_show(&self, booking: &Booking) -> bool {
        let read = self.read_local(|view| no_shows::is_charged(view.judged(), booking));
        read.is_ok_and(|read| read.value)
    }
}

/// Until when a member or a customer can cancel a booking, if that is before its start.
pub(crate) fn cancel_deadline(store: &dyn Store, booking: &Booking) -> Option<Instant> {
    // While a change awaits approval, the deadline is that of the approved booking.
    let approved = booking.as_approved();
    let binding = approved.as_ref().unwrap_or(booking);
    let notice_ms = u64::from(cancel_notice_minutes(store, binding)) * MINUTE_MS;
    (notice_ms > 0).then(|| binding.interval.starts().minus_ms(notice_ms))
}
