//! Keeps a series in line with its bookings when their space gets another time zone.
//!
//! A booking keeps its instant, so its local time moves. A part's local time moves with it, and the
//! dates that no longer fit the part get events of their own.

use crate::apply::Applier;
use crate::model::{Booking, Intent, PartNews};
use crate::values::LocalStart;

impl Applier<'_> {
    /// Call this when a recount gives a booking this local start.
    pub(in crate::apply) fn follow_time_zone(&mut self, old: &Booking, local: LocalStart) {
        if !old.is_active() || old.local == local {
            return;
        }
        let Some(mut series) = old.series.map(|id| self.stored_series(id)) else {
            return;
        };
        let Some(mut intent) = series.intent.as_deref().cloned() else {
            return;
        };
        self.series.dates.push((series.id, old.id));

        if old.local.date == local.date
            && let Some(position) = self.part_led_by(&intent, old)
        {
            intent.parts[position].template.start_minute = local.minute;
            intent.version = intent.version.wrapping_add(1);
            self.tell_part(&series, &intent, intent.parts[position].number, PartNews::Updated);
            self.save_intent(&mut series, intent);
        }
    }

    /// The position of the part in whose event a booking is the first that a recount reaches.
    fn part_led_by(&self, intent: &Intent, booking: &Booking) -> Option<usize> {
        let number = intent.date_of(booking.id).filter(|date| !date.has_own_event)?.part?;

        let in_event = intent.dates.iter().filter(|date| date.is_in_event_of(number));
        let mut older = in_event.filter(|date| date.booking < booking.id);
        let follows_another = older.any(|date| {
            let other = self.stored_booking(date.booking);
            other.is_active() && other.interval.starts() > self.now()
        });
        if follows_another {
            return None;
        }
        intent.parts.iter().position(|part| part.number == number)
    }
}
