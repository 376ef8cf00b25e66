//! Which days of a calendar can be booked, and why the others cannot.

use std::collections::BTreeMap;

use mesto_booking::model::Desk;
use mesto_booking::values::{LocalDate, ZoneId};
use mesto_service::use_cases::Calendar;
use mesto_service::{Consistency, Failure};

use crate::shared::{context::PageContext, dates};

/// Why nothing can be booked on a day. Where desks differ, the greatest reason is named.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Unbookable {
    Closed,
    Past,
    /// It lies beyond the booking window, which reaches it on this date.
    Until(LocalDate),
}

impl Unbookable {
    pub(super) const fn message(self) -> &'static str {
        match self {
            Self::Closed => "state-shut",
            Self::Past => "state-over",
            Self::Until(_) => "state-early",
        }
    }
}

/// For each zone of a calendar, the reason of each date that cannot be booked.
pub(super) struct Days(BTreeMap<Option<ZoneId>, Vec<Option<Unbookable>>>);

impl Days {
    pub(super) async fn read(ctx: &PageContext, calendar: &Calendar) -> Result<Self, Failure> {
        let details = &calendar.space.details;

        // A zone may have a booking window of its own.
        let zone_rules = if calendar.slots.keys().any(Option::is_some) {
            let slug = details.slug.as_str();
            ctx.service().space(ctx.viewer(), Consistency::LOCAL, slug).await?.value.zone_rules
        } else {
            BTreeMap::new()
        };

        let of_zone = |zone: Option<ZoneId>| {
            let own = zone.and_then(|zone| zone_rules.get(&zone));
            let days_ahead = own.map_or(details.rules, |own| own.limits(details)).days_ahead;

            let days = calendar.dates.iter().zip(&calendar.slots[&zone]);
            let reasons = days.map(|(date, slots)| {
                let opens_on = dates::plus_days(*date, -i32::from(days_ahead));
                if slots.is_empty() || !details.open {
                    Some(Unbookable::Closed)
                } else if slots.iter().all(|slot| slot.interval.ends() <= calendar.now) {
                    Some(Unbookable::Past)
                } else {
                    opens_on.filter(|opens_on| *opens_on > calendar.today).map(Unbookable::Until)
                }
            });
            (zone, reasons.collect())
        };
        Ok(Self(calendar.slots.keys().copied().map(of_zone).collect()))
    }

    /// Why a desk cannot be booked on the calendar's date with this number. Without a desk, why
    /// none can.
    pub(super) fn unbookable(&self, desk: Option<&Desk>, number: usize) -> Option<Unbookable> {
        match desk {
            Some(desk) if !desk.active => Some(Unbookable::Closed),
            Some(desk) => self.0[&desk.zone][number],
            None => {
                let reasons: Option<Vec<_>> = self.0.values().map(|days| days[number]).collect();
                reasons?.into_iter().max()
            }
        }
    }
}
