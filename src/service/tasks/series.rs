//! The leader's steps that roll series on.
//!
//! Only the proposer has the time-zone data that places a date, so no timer of the state machine
//! can do this.

use mesto_booking::model::{Intent, NextRoll, RollStep, SeriesCommand};
use mesto_booking::values::{SeriesId, gate};
use mesto_booking::{Command, query};

use crate::shared::{ReadView, boxed};
use crate::use_cases::bookings::series::dates::place_date;
use crate::use_cases::steps::STEPS_IN_A_ROW;
use crate::use_cases::{Item, Service};

const TASK: &str = "series";
/// The most dates that one step books, so that other writes wait only briefly.
const STEP_DATES: usize = 8;

impl Service {
    /// Books the dates that the booking window has reached, and retries refused ones, for some
    /// series. The leader calls this a few times a second. Returns whether more are due.
    #[boxed]
    pub async fn roll_series(&self) -> bool {
        if !self.is_enabled(gate::STORES_SERIES_INTENT) {
            return false;
        }

        // A series whose dates return is due to roll on.
        let has_retries = self.retry_series().await;
        self.take_steps(TASK, STEPS_IN_A_ROW, |view| {
            let mut due = query::due_rolls(view.store, view.now);
            due.find_map(|id| self.step(Item::Series(id), || next_step(view, id)))
        })
        .await;

        let is_due = self.read_local(|view| {
            self.try_item(Item::Task(TASK), || {
                query::due_rolls(view.store, view.now)
                    .any(|id| !self.is_set_aside(Item::Series(id)))
            })
        });
        has_retries || is_due.is_ok_and(|is_due| is_due.value == Some(true))
    }
}

fn next_step(view: &ReadView<'_>, id: SeriesId) -> Option<Command> {
    let intent = query::series_record(view.store, id)?.intent.into_inner()?;
    Some(SeriesCommand::Roll(step_of(view, id, &intent)).into())
}

/// The step for one series. It names no next roll at an interruption, or if a date cannot be
/// placed.
fn step_of(view: &ReadView<'_>, series: SeriesId, intent: &Intent) -> RollStep {
    let mut step = RollStep { series, version: intent.version, dates: Vec::new(), next: None };
    for date in intent.undecided_dates().take_while(|date| !intent.is_interrupted_on(*date)) {
        let Ok(new) = place_date(view, intent, date) else {
            break;
        };

        let placement = new.placement;
        if placement.bookable_from > view.now || step.dates.len() == STEP_DATES {
            let space = placement.space;
            let revision = placement.schedule_revision;
            step.next = Some(NextRoll { space, revision, at: placement.bookable_from });
            break;
        }
        step.dates.push(new);
    }
    step
}
