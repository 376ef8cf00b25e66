//! Approving and declining pending bookings.

use mesto_booking::model::{Dates, Decision, MeetingCommand};
use mesto_booking::values::{Added, BookingId, LocalDate, Notice, SeriesId, Since};
use mesto_booking::{Instant, query};

use crate::shared::{Consistency, Failure, Indexed, ShownBooking, Staff, Viewer, Write, boxed};
use crate::use_cases::write::outcome;
use crate::use_cases::{Bound, Service, ShownSeries};

impl Service {
    /// Approves a booking; approving it again changes nothing.
    ///
    /// # Errors
    /// Fails if the caller does not manage its space, or it is not pending.
    #[boxed]
    pub async fn approve(
        &self,
        staff: &Staff,
        write: &Write,
        booking: BookingId,
        expected_version: Option<u32>,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = MeetingCommand::Approve { booking, expected_version };
        self.propose_and_show(staff.actor(), write, command.into()).await
    }

    /// Declines a booking, which cancels it or takes its change back; declining it again changes
    /// nothing.
    ///
    /// # Errors
    /// As [`Self::approve`].
    #[boxed]
    pub async fn decline(
        &self,
        staff: &Staff,
        write: &Write,
        booking: BookingId,
        expected_version: Option<u32>,
        reason: Option<Notice>,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = MeetingCommand::Decline { booking, expected_version, reason };
        self.propose_and_show(staff.actor(), write, command.into()).await
    }

    /// Approves or declines the pending bookings of a series that start within a range. A range
    /// without an end includes the dates that a rolling series books later.
    ///
    /// # Errors
    /// Fails if the caller manages none of its bookings, or none in the range is pending or has
    /// this decision.
    #[boxed]
    pub async fn decide_series(
        &self,
        staff: &Staff,
        write: &Write,
        series: SeriesId,
        range: [Option<Bound>; 2],
        decision: Decision,
    ) -> Result<Indexed<ShownSeries>, Failure> {
        let read = self.read(Viewer::System, Consistency::Linearizable, |view| {
            let stored =
                query::series_record(view.store, series).ok_or(Failure::NotFound("series"))?;
            let space =
                query::space(view.store, stored.space).ok_or(Failure::NotFound("series"))?;
            let zone = space.details.time_zone;

            let first = range[0].map_or(Instant::EPOCH, |bound| bound.first(&zone));
            let last = range[1].map_or(Instant::MAX, |bound| bound.last(&zone));
            let dates = Dates::Between(first, last);
            Ok(MeetingCommand::DecideSeries {
                since: Since,
                series,
                dates,
                decision: decision.clone(),
                later_until: Added(
                    (range[1].is_none() && stored.goes_on()).then_some(stored.rule.until),
                ),
            }
            .into())
        });

        let proposed = self.propose_or_replay(staff.actor(), write, read.await?.value).await?;
        match staff.caller() {
            Some(caller) => self.show_series(caller, proposed).await,
            None => self.show_series_to(staff.actor(), proposed, |_, _| true).await,
        }
    }

    /// Approves or declines those of these bookings of a series that still have these versions.
    /// With `later_until`, that holds for the dates that are booked later too. Returns the number of
    /// bookings.
    #[boxed]
    pub async fn decide_dates(
        &self,
        staff: &Staff,
        write: &Write,
        series: SeriesId,
        seen: Vec<(BookingId, u32)>,
        later_until: Option<LocalDate>,
        decision: Decision,
    ) -> Result<usize, Failure> {
        let command = MeetingCommand::DecideSeries {
            since: Since,
            series,
            dates: Dates::Seen(seen),
            decision,
            later_until: Added(later_until),
        };
        let proposed = self.propose(staff.actor(), write, command.into()).await?;
        let Indexed { value, index } = outcome!(proposed, Series { bookings, .. } => bookings)?;

        // The bookings that this command has changed carry its log index.
        Ok(value.iter().filter(|booking| booking.index == index).count())
    }
}
