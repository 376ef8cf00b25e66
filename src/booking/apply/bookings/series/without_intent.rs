//! Creating and cancelling a series by the commands from before format 10, which store no intent.

use crate::apply::Applier;
use crate::apply::bookings::Draft;
use crate::apply::bookings::batch::{PlannedBooking, size_of};
use crate::model::bookings::series::record::max_occurrences;
use crate::model::meetings::attendee::check_people;
use crate::model::meetings::question::check_answers;
use crate::model::{
    Answer, Invalid, NewInfo, Outcome, Placement, RecordKind, Recurrence, Refusal, Series,
    SeriesDetails,
};
use crate::rules::authorization::account_to_seat;
use crate::rules::bookings::judge::guests::check_capacity;
use crate::store::keys;
use crate::values::{Added, DeskId, Instant, LocalDate, SeriesId, UserId, gate};

impl Applier<'_> {
    /// Books one desk for several times, all or none, as a series without an intent.
    pub(in crate::apply) fn create_series(
        &mut self,
        for_user: Option<UserId>,
        desk: DeskId,
        rule: Recurrence,
        occurrences: &[Placement],
        answers: Option<Vec<Answer>>,
        details: Option<SeriesDetails>,
    ) -> Result<Outcome, Refusal> {
        let user = account_to_seat(self.store, self.actor, for_user, desk)?.id;
        if occurrences.len() > max_occurrences(self.stamp.format) || !in_order(occurrences) {
            return Err(Refusal::Invalid(Invalid::Occurrences));
        }
        let space = occurrences.first().ok_or(Refusal::Invalid(Invalid::Occurrences))?.space;
        keys::DESK.get(self.store, desk).ok_or(Refusal::NotFound(RecordKind::Desk))?;

        let parts = occurrences.iter().map(|placement| PlannedBooking {
            user: Ok(user),
            desk,
            placement,
            is_discreet: false,
        });
        let parts: Vec<PlannedBooking<'_>> = parts.collect();

        // Every date gets the same answers and details.
        check_answers(answers.as_deref())?;
        let first = details.as_ref().map(|details| details.first);
        let mut info = NewInfo { answers: Added(answers), ..NewInfo::default() };
        if let Some(SeriesDetails { title, description, attendees, .. }) = details {
            check_people(&attendees)?;
            check_capacity(self.view(), desk, user, &attendees)?;
            info.title = title;
            info.description = Added(description);
            info.attendees = Added(if attendees.is_empty() { None } else { Some(attendees) });
        }

        let id = SeriesId::assigned(self.stamp.index, self.next_ordinal);
        let draft =
            Draft { series: Some(id), is_recurring: first.is_some(), ..Draft::unless_empty(info) };
        let bookings = self.book_all(space, &parts, &draft)?;

        let series = Series {
            size: size_of(&bookings),
            first: Added(first),
            ..Series::new(id, (space, desk), user, rule, self.now())
        };
        keys::SERIES.save(self.store, &series);
        Ok(Outcome::Series { series, bookings })
    }

    pub(in crate::apply) fn cancel_series(
        &mut self,
        id: SeriesId,
        from: Option<Instant>,
        until: Option<Instant>,
        days: Option<(LocalDate, LocalDate)>,
    ) -> Result<Outcome, Refusal> {
        let series = self.own_series(id)?;
        let starts = from.unwrap_or(Instant::EPOCH)..=until.unwrap_or(Instant::MAX);
        if self.is_enabled(gate::STORES_SERIES_INTENT) {
            return self
                .atomically(|applier| applier.cancel_series_with_intent(series, starts, days));
        }

        self.cancel_parts(series.user, series.bookings(), |booking| {
            starts.contains(&booking.interval.starts())
        })?;
        Ok(self.series_outcome(series))
    }
}

fn in_order(occurrences: &[Placement]) -> bool {
    let starts = |placement: &Placement| placement.interval.starts();
    occurrences.windows(2).all(|pair| starts(&pair[0]) < starts(&pair[1]))
}
