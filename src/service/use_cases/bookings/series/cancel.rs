//! Cancelling a range of a series' dates, and restoring them.

use mesto_booking::model::{Booking, MoveTo, Series, SeriesCommand};
use mesto_booking::rules::statements::quotes::Quote;
use mesto_booking::values::{Added, BookingId, DAY_MS, LocalDate, SeriesId, TimeZoneName, gate};
use mesto_booking::{Command, Instant, query};

use super::ShownSeries;
use super::change::{Bound, first_date_from, own_series};
use crate::shared::{Caller, Consistency, Failure, Indexed, ReadView, WorkKind, Write, boxed};
use crate::use_cases::bookings::batch::RequestedPart;
use crate::use_cases::bookings::placement::place_own_time;
use crate::use_cases::bookings::quotes::quote_cancellation;
use crate::use_cases::{Channel, Service};

impl Service {
    /// Cancels the dates of a series within a range, as far as they can still be given up. That
    /// includes the dates that are not booked yet. Cancelling twice changes nothing.
    ///
    /// # Errors
    /// Fails if it is not the caller's or none can be given up.
    #[boxed]
    pub async fn cancel_series(
        &self,
        caller: &Caller,
        write: &Write,
        series: SeriesId,
        from: Option<Bound>,
        until: Option<Bound>,
    ) -> Result<Indexed<ShownSeries>, Failure> {
        let write = &self.write_in_turn(caller, write, WorkKind::Exempt).await?;

        let prepare = |view: &ReadView<'_>| cancel_command(view, series, from, until);
        let command = self.read_own(caller, Consistency::Linearizable, prepare).await?.value;
        let proposed = self.propose_or_replay(caller.actor(), write, command).await?;
        self.show_series(caller, proposed).await
    }

    /// Quotes the dates that [`Self::cancel_series`] would cancel now, as they would be then.
    #[boxed]
    pub async fn quote_for_cancelling_series(
        &self,
        caller: &Caller,
        series: SeriesId,
        from: Option<Bound>,
        until: Option<Bound>,
    ) -> Result<Option<Quote>, Failure> {
        if !self.has_amounts() {
            return Ok(None);
        }
        let quote = |view: &ReadView<'_>| {
            quote_cancellation(view, caller, cancel_command(view, series, from, until).ok()?)
        };
        Ok(self.read_own(caller, Consistency::LOCAL, quote).await?.value)
    }

    /// Undoes the last cancellation of several dates. Without one, nothing changes.
    ///
    /// # Errors
    /// Returns the conflicts of all dates, unless those are to stay cancelled. Fails if a member has
    /// not made the cancellation themselves.
    #[boxed]
    pub async fn restore_series(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        series: SeriesId,
        skips_conflicts: bool,
    ) -> Result<Indexed<ShownSeries>, Failure> {
        let write = &self.write_in_turn(caller, write, WorkKind::Large).await?;

        let prepare = |view: &ReadView<'_>| {
            let (dates, parts) = place_again(view, &cancelled_last(view, series)?)?;
            Ok((SeriesCommand::Restore { series, dates, skips_conflicts }.into(), parts))
        };
        let proposed = self.propose_dates(caller, write, channel, prepare).await?;
        self.show_series(caller, proposed).await
    }
}

/// The command that undoes a series' last cancellation, for the dates that are still free.
pub(crate) fn restore_command(view: &ReadView<'_>, series: &Series) -> Result<Command, Failure> {
    let bookings = series.bookings().filter_map(|id| query::booking(view.store, id)).collect();
    let (dates, _) = place_again(view, &cancelled_last_of(view, series, bookings))?;
    Ok(SeriesCommand::Restore { series: series.id, dates, skips_conflicts: true }.into())
}

fn cancel_command(
    view: &ReadView<'_>,
    id: SeriesId,
    from: Option<Bound>,
    until: Option<Bound>,
) -> Result<Command, Failure> {
    let (series, _, zone) = own_series(view, id)?;
    let from = from.map(|bound| bound.first(&zone));
    let until = until.map(|bound| bound.last(&zone));
    if until.is_some() && until < from {
        return Err(Failure::field("/until", "out_of_range", "it must not be before `from`"));
    }

    let mut days = None;
    if let Some(intent) = series.intent.as_deref()
        && gate::STORES_SERIES_INTENT.is_enabled(view.format)
    {
        let date_from = |at: Instant| first_date_from(view, intent, &zone, at);

        // The calendar's last days mean "for ever", in any time zone.
        let end = until.filter(|until| Instant::MAX.ms_since(*until) > 2 * DAY_MS);
        let last = end.and_then(|until| date_from(until.plus_ms(1)).previous());
        days = Some((date_from(from.unwrap_or(view.now)), last.unwrap_or(LocalDate::LAST)));
    }
    Ok(Command::CancelSeries { series: id, from, until: Added(until), days: Added(days) })
}

/// The bookings that a series' last cancellation has cancelled, and that have not begun.
fn cancelled_last(view: &ReadView<'_>, id: SeriesId) -> Result<Vec<Booking>, Failure> {
    let (series, bookings, _) = own_series(view, id)?;
    Ok(cancelled_last_of(view, &series, bookings))
}

fn cancelled_last_of(
    view: &ReadView<'_>,
    series: &Series,
    mut bookings: Vec<Booking>,
) -> Vec<Booking> {
    let index = series.intent.as_ref().and_then(|intent| Some(intent.last_cancellation?.index));
    bookings.retain(|booking| {
        booking.cancelled_at.is_some()
            && Some(booking.index) == index
            && booking.interval.starts() > view.now
            && series.intent.as_ref().is_none_or(|intent| !intent.is_replaced(booking.id))
            && !is_left_to_retry(view, booking)
    });
    bookings
}

/// Whether a cancelled booking has missed a change of its series, which books its date anew.
pub(crate) fn is_left_to_retry(view: &ReadView<'_>, booking: &Booking) -> bool {
    let series = booking.series.and_then(|id| query::series_record(view.store, id));
    let intent = series.and_then(|mut series| series.intent.take());
    gate::RETRIES_REFUSED_DATES.is_enabled(view.format)
        && intent.is_some_and(|intent| intent.will_replace(booking.id))
}

/// Each booking with the placement of its desk and time, and the same for explaining conflicts.
type Places = (Vec<(BookingId, MoveTo)>, Vec<RequestedPart>);

/// Places bookings at the desks and times that they have, or had.
pub(crate) fn place_again(view: &ReadView<'_>, bookings: &[Booking]) -> Result<Places, Failure> {
    let mut places = Vec::new();
    let mut parts = Vec::new();
    for booking in bookings {
        let placement = place_own_time(view, booking)?;
        places.push((booking.id, MoveTo { desk: None, placement, placed_from: booking.version }));

        let space = query::space(view.store, booking.space);
        let zone: Option<TimeZoneName> = space.map(|space| space.details.time_zone);
        parts.push(RequestedPart {
            desk: booking.desk,
            when: zone.map(|zone| (placement.interval, zone)),
            for_user: Some(booking.user),
            is_anothers: false,
            moving: None,
        });
    }
    Ok((places, parts))
}
