//! The commands of a series with an [intent](crate::model::bookings::series), and storing that.
//!
//! A handler changes the intent and the bookings. At the end of the entry, `calendars.rs` works out
//! which calendar events have changed, and for whom.

mod absence;
mod attempt;
mod attendees;
mod calendars;
mod cancel;
mod change;
mod create;
mod dates;
mod erasure;
mod handover;
mod notes;
mod occurrences;
mod retry;
mod roll;
mod roll_in_format_10;
mod rolling_limits;
mod time_zone;
mod without_intent;

pub(in crate::apply) use notes::SeriesNotes;

use crate::apply::Applier;
use crate::model::{
    Booking, Intent, MAX_SERIES_BOOKINGS, NextRoll, Outcome, PartText, RecordKind, Recurrence,
    Refusal, Series, SeriesCommand, UserStatus,
};
use crate::query;
use crate::rules::bookings::series::derived;
use crate::store::keys;
use crate::values::{Added, Instant, LocalDate, SeriesId, SpaceId, gate};

impl Applier<'_> {
    pub(in crate::apply) fn decide_series_command(
        &mut self,
        command: SeriesCommand,
    ) -> Result<Outcome, Refusal> {
        match command {
            SeriesCommand::Roll(step) => self.atomically(|applier| applier.roll_series(&step)),
            SeriesCommand::Restore { series, dates, skips_conflicts } => {
                self.atomically(|applier| applier.restore_series(series, &dates, skips_conflicts))
            }
            SeriesCommand::Retry(_, step) => self.atomically(|applier| applier.retry_series(&step)),
            SeriesCommand::HandOver(_, handover) => {
                self.atomically(|applier| applier.hand_over_series(&handover))
            }
        }
    }

    /// Reads a series that a booking, an index or a timer names, and that therefore exists.
    pub(in crate::apply) fn stored_series(&self, id: SeriesId) -> Series {
        keys::SERIES.get(self.store, id).expect("records name series that exist")
    }

    /// The intent of a series. For one from before format 10, it is derived and its details are
    /// stored; the caller must then [save](Self::save_intent) it.
    pub(in crate::apply) fn intent_of(&mut self, series: &Series) -> Intent {
        if let Some(intent) = series.intent.as_deref() {
            return intent.clone();
        }

        let (_, bookings) = query::series(self.store, series.id).expect("it has just been read");
        let derived = derived::derive(self.store, series, &bookings, self.now());
        let user = keys::USER.get(self.store, series.user);
        if user.is_some_and(|user| user.status != UserStatus::Erased) {
            keys::SERIES_OF_USER.insert(self.store, (series.user, series.id));
            for (part, model) in derived.intent.parts.iter().zip(&derived.models) {
                let text = self.text_of(model);
                keys::series_details::put_text(self.store, series.id, part.number, text);
            }
        }

        if let Some(model) = derived.models.last() {
            self.derive_series_attendees(series.id, model, &bookings);
        }
        self.note_conversion(series, &derived.intent, &bookings);
        derived.intent
    }

    fn text_of(&self, booking: &Booking) -> PartText {
        let info = keys::booking_info::get(self.store, booking);
        let answers = info.answers.into_inner().unwrap_or_default();
        PartText { title: info.title, description: info.description, answers }
    }

    /// Stores a series whose parts or dates have changed. The leader looks at a rolling one again
    /// at once.
    ///
    /// # Errors
    /// The series has grown past a limit.
    pub(in crate::apply) fn save_changed_intent(
        &mut self,
        series: &mut Series,
        mut intent: Intent,
    ) -> Result<(), Refusal> {
        intent.prune_to(self.stamp, MAX_SERIES_BOOKINGS)?;
        self.check_rolling_limits(series, &intent)?;
        intent.version = intent.version.wrapping_add(1);

        let at_once = NextRoll { space: series.space, revision: 0, at: self.now() };
        intent.next_roll = intent.has_undecided_days().then_some(at_once);
        self.save_intent(series, intent);
        Ok(())
    }

    /// Stores a series with an intent, and keeps its indexes and its timer in step.
    pub(in crate::apply) fn save_intent(&mut self, series: &mut Series, mut intent: Intent) {
        let old_roll = series.intent.as_ref().and_then(|old| old.next_roll);
        if old_roll != intent.next_roll {
            if let Some(old) = old_roll {
                keys::NEXT_ROLL.delete(self.store, roll_key(series.id, old));
            }
            if let Some(new) = intent.next_roll {
                keys::NEXT_ROLL.put(self.store, roll_key(series.id, new), &(series.id, new));
            }
        }
        self.leave_out_dates_of_format_10(series, &mut intent);
        self.forget_past_obstacles(&mut intent);
        self.index_rolling(series, &intent);
        self.index_rivals(series, &intent);
        self.index_retries(series, &intent);
        if intent.parts.len() > 1 || intent.interruption.is_some() {
            self.watch_series_retention(series.id);
        }

        intent.sequence = intent.sequence.saturating_add(1);
        series.rule = Recurrence { until: intent.until, ..intent.last_part().template.rule };
        series.added = Added(None);
        series.changed_from = Added(None);
        series.former_weekdays = Added(None);
        series.intent = Added(Some(Box::new(intent)));
        keys::SERIES.save(self.store, series);
    }

    /// Format 10 has left refused dates as they were when their days were cancelled. Nothing says
    /// which days those were, so a series with a cancellation retries none of that format's dates.
    fn leave_out_dates_of_format_10(&self, series: &Series, intent: &mut Intent) {
        let Some(old) = series.intent.as_deref().filter(|old| old.last_cancellation.is_some())
        else {
            return;
        };
        let is_indexed =
            |until| keys::SERIES_TO_RETRY.get(self.store, (until, series.id)).is_some();
        if self.is_enabled(gate::RETRIES_REFUSED_DATES)
            && !old.retried_until().is_none_or(is_indexed)
        {
            for gap in old.gaps_to_retry() {
                intent.leave_out_refused((gap.date, gap.date));
            }
        }
    }

    /// Forgets the obstacles of dates that a person has restored, or no longer wants.
    fn forget_past_obstacles(&self, intent: &mut Intent) {
        let mut refused: Vec<_> = intent.gaps.iter().filter(|gap| gap.awaits_restore).collect();
        if self.is_enabled(gate::RETRIES_REFUSED_DATES) {
            refused.extend(intent.gaps_to_retry());
        }

        let is_back = |date: &LocalDate| {
            let mut own = intent.dates.iter().filter(|own| own.date == *date);
            own.any(|own| self.stored_booking(own.booking).cancelled_at.is_none())
        };
        let back: Vec<_> = refused.iter().map(|gap| gap.date).filter(is_back).collect();
        intent.gaps.retain(|gap| !back.contains(&gap.date));

        if !intent.has_undecided_days() {
            intent.is_waiting = Added(None);
        }
        if !intent.has_undecided_days() || !intent.is_interrupted_on(intent.until) {
            intent.interruption = Added(None);
        }
    }

    fn index_retries(&mut self, series: &Series, intent: &Intent) {
        if !self.is_enabled(gate::RETRIES_REFUSED_DATES) {
            return;
        }

        let old = series.intent.as_ref().and_then(|old| old.retried_until());
        if let Some(until) = old {
            keys::SERIES_TO_RETRY.delete(self.store, (until, series.id));
        }
        if let Some(until) = intent.retried_until() {
            keys::SERIES_TO_RETRY.put(self.store, (until, series.id), &(until, series.id));
        }
    }
}

fn roll_key(series: SeriesId, roll: NextRoll) -> (SpaceId, (u64, (Instant, SeriesId))) {
    (roll.space, (roll.revision.into(), (roll.at, series)))
}

impl Applier<'_> {
    pub(in crate::apply) fn series_outcome(&self, series: Series) -> Outcome {
        let mut bookings = Vec::from_iter(series.bookings().map(|id| self.stored_booking(id)));
        series.sort(&mut bookings);
        Outcome::Series { series, bookings }
    }

    /// A series that the caller may act on.
    pub(in crate::apply) fn own_series(&self, id: SeriesId) -> Result<Series, Refusal> {
        let authority = self.authority()?;
        keys::SERIES
            .get(self.store, id)
            .filter(|series| authority.covers(series.user) || authority.manages(series.space))
            .ok_or(Refusal::NotFound(RecordKind::Series))
    }
}
