//! The rules about a change of a space's time zone.

use crate::model::Booking;
use crate::store::View;
use crate::values::gate;

/// Whether a booking stays on its local date, because it has begun and may have been invoiced.
pub fn keeps_date(booking: &Booking, view: View<'_>) -> bool {
    gate::RECOUNT_KEEPS_PAST_DATES.is_enabled(view.format) && booking.interval.starts() <= view.now
}
