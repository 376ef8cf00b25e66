//! The leader's passes over the series that have refused dates.
//!
//! It tries each one on a scratch store, and proposes only a step that brings a date back.
//!
//! Any change may have removed an obstacle, and so may the passing of time. A pass therefore follows
//! every event, and at least every few minutes. The pause after it grows with its work, which
//! bounds the processor time.

use mesto_booking::model::{
    EventKind, Intent, Interruption, MAKER_UNDO_WITHIN_MS, MAX_OCCURRENCES, NewDate, RetryStep,
    SeriesCommand,
};
use mesto_booking::values::{DAY_MS, DeskId, LocalDate, MINUTE_MS, SeriesId, Since, gate};
use mesto_booking::{Actor, Command, Instant, Interval, query, read_after};

use crate::shared::{Failure, ReadView};
use crate::use_cases::bookings::placement::place_own_time;
use crate::use_cases::bookings::series::dates::place_date;
use crate::use_cases::bookings::series::retries::RetryPass;
use crate::use_cases::{Item, Service};

const TASK: &str = "series retries";
/// How many dates one poll tries, so that the leader gets back to its timers.
const DATES_PER_POLL: u64 = 128;
/// The pause after a pass, for each date that it has tried beyond [`FREE_DATES`].
const PAUSE_PER_DATE_MS: u64 = 50;
const FREE_DATES: u64 = 16;
/// The pause after a pass while nobody writes.
const IDLE_PAUSE_MS: u64 = 5 * MINUTE_MS;
/// The most ledger records that are searched for a change that can still be undone.
const MAX_RECENT_RECORDS: usize = 2_048;

/// The result of trying one series.
#[derive(Default)]
struct Trial {
    dates: usize,
    /// Set if it would bring a date back.
    command: Option<Command>,
    /// Set if it would, but somebody's Undo comes first until then.
    postponed_until: Option<Instant>,
}

impl Service {
    /// Goes on with the present pass, or begins one if that is due. Returns whether it has more
    /// series to try.
    pub(super) async fn retry_series(&self) -> bool {
        if !self.is_enabled(gate::RETRIES_REFUSED_DATES) {
            return false;
        }

        let mut pass = *self.retry_pass.lock();
        let has_more = self.continue_pass(&mut pass).await;
        *self.retry_pass.lock() = pass;
        has_more.unwrap_or(false)
    }

    async fn continue_pass(&self, pass: &mut RetryPass) -> Result<bool, Failure> {
        if pass.after.is_none() {
            let next = |view: &ReadView<'_>| {
                is_due(view, pass).then(|| RetryPass::beginning(view.index, view.now))
            };
            let Some(next) = self.read_local(next)?.value else {
                return Ok(false);
            };
            *pass = next;
        }

        let dates_before = pass.dates;
        while pass.dates < dates_before + DATES_PER_POLL {
            let next = self.read_local(|view| {
                let (until, id) = query::next_to_retry(view.store, pass.after?)?;
                let trial = self.try_item(Item::Series(id), || try_series(view, id));
                Some((until, id, trial.flatten().unwrap_or_default()))
            })?;
            let Some((until, id, trial)) = next.value else {
                finish(pass, Instant::from_ms(self.now_ms()));
                return Ok(false);
            };

            pass.after = Some((until, id));
            pass.dates += u64::try_from(trial.dates.max(1)).unwrap_or(DATES_PER_POLL);
            pass.latest = trial.postponed_until.map_or(pass.latest, |at| at.min(pass.latest));
            match trial.command {
                Some(command) => {
                    let step =
                        |_: &ReadView<'_>| self.step(Item::Series(id), || Some(command.clone()));
                    self.take_steps(TASK, 1, step).await;
                }
                None => tokio::task::yield_now().await,
            }
        }
        Ok(true)
    }
}

fn is_due(view: &ReadView<'_>, last: &RetryPass) -> bool {
    // A write without an event, such as the record of a sent email, removes no obstacle.
    let has_new_event = || {
        let newest = query::ledger_before(view.store, (view.index + 1, 0), 1);
        newest.first().is_some_and(|record| record.event.index > last.index)
    };
    view.now >= last.latest
        || (view.now >= last.earliest && view.index != last.index && has_new_event())
}

fn finish(pass: &mut RetryPass, now: Instant) {
    let pause_ms = pass.dates.saturating_sub(FREE_DATES) * PAUSE_PER_DATE_MS;
    pass.after = None;
    pass.earliest = now.plus_ms(pause_ms);
    pass.latest = pass.latest.min(now.plus_ms(IDLE_PAUSE_MS)).max(pass.earliest);
}

fn try_series(view: &ReadView<'_>, id: SeriesId) -> Option<Trial> {
    let series = query::series_record(view.store, id)?;
    let intent = series.intent.as_deref()?;
    let gaps = intent.gaps_to_retry().filter_map(|gap| place_again(view, intent, gap.date));
    let step = RetryStep {
        series: id,
        version: intent.version,
        gaps: gaps.filter(|new| is_open(view, new) && !is_near(view, new)).collect(),
        undecided: undecided_to_retry(view, intent),
    };

    let places: Vec<_> = step.dates().map(|new| place_of(view, intent, new)).collect();
    let command = Command::from(SeriesCommand::Retry(Since, step));
    let mut trial = Trial { dates: places.len(), ..Trial::default() };
    if read_after(view.judged(), view.index, Actor::System, command.clone(), |_| ()).is_some() {
        trial.postponed_until = end_of_undo(view, Actor::Member(series.user), &places);
        trial.command = trial.postponed_until.is_none().then_some(command);
    }
    Some(trial)
}

/// The undecided dates that rolling does not try by itself: one that waits, or else those of an
/// interruption.
fn undecided_to_retry(view: &ReadView<'_>, intent: &Intent) -> Vec<NewDate> {
    let Some(next) = intent.undecided_dates().next() else {
        return Vec::new();
    };
    if intent.is_waiting.is_some() {
        return place_date(view, intent, next).into_iter().collect();
    }

    let is_retried = intent.interruption.is_some_and(Interruption::is_retried);
    if !is_retried || !intent.is_interrupted_on(next) {
        return Vec::new();
    }

    let today = LocalDate::from_days(view.now.day().number()).unwrap_or(next);
    let dates = intent.dates_from(next.max(today)).filter(|date| !intent.is_decided(*date));
    let placed = dates.take(MAX_OCCURRENCES).filter_map(|date| place_date(view, intent, date).ok());
    placed.take_while(|new| is_open(view, new)).filter(|new| !is_near(view, new)).collect()
}

/// Places a refused date. One with a cancelled booking returns to the place of that.
fn place_again(view: &ReadView<'_>, intent: &Intent, date: LocalDate) -> Option<NewDate> {
    let Some(id) = intent.booking_on(date) else {
        return place_date(view, intent, date).ok();
    };

    let booking = query::booking(view.store, id)?;
    let placement = place_own_time(view, &booking).ok()?;
    Some(NewDate { date, placement })
}

fn place_of(view: &ReadView<'_>, intent: &Intent, new: &NewDate) -> (DeskId, Interval) {
    let cancelled = intent.booking_on(new.date).and_then(|id| query::booking(view.store, id));
    let desk = cancelled.map_or(intent.part_on(new.date).template.desk, |booking| booking.desk);
    (desk, new.placement.interval)
}

fn is_open(view: &ReadView<'_>, new: &NewDate) -> bool {
    new.placement.bookable_from <= view.now
}

/// Whether a date is within a day. People have made other plans by then.
fn is_near(view: &ReadView<'_>, new: &NewDate) -> bool {
    new.placement.interval.starts() <= view.now.plus_ms(DAY_MS)
}

/// Until when another person can undo the change that has freed one of these places.
fn end_of_undo(view: &ReadView<'_>, user: Actor, places: &[(DeskId, Interval)]) -> Option<Instant> {
    const PAGE_RECORDS: usize = 8;

    // A buffer lets a booking be in the way without overlapping.
    let is_wanted = |desk: DeskId, time: Interval| {
        places.iter().any(|place| place.0 == desk && place.1.widened(DAY_MS / 4).overlaps(time))
    };

    let mut before = (view.index + 1, 0);
    for _ in 0..MAX_RECENT_RECORDS / PAGE_RECORDS {
        let page = query::ledger_before(view.store, before, PAGE_RECORDS);
        for event in page.iter().map(|record| &record.event) {
            let end = event.at.plus_ms(MAKER_UNDO_WITHIN_MS);
            if end <= view.now {
                return None;
            }

            let has_freed = match event.kind {
                EventKind::Cancelled { desk, interval, .. } => is_wanted(desk, interval),
                EventKind::Moved { from_desk, from, .. } => is_wanted(from_desk, from),
                _ => false,
            };
            if has_freed && event.actor != user {
                return Some(end);
            }
        }

        let oldest = &page.last()?.event;
        before = (oldest.index, oldest.ordinal);
    }
    None
}
