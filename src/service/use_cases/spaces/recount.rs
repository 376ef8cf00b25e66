//! Proposes the steps of a recount after a change of a space's time zone.
//!
//! See [`mesto_booking::model::spaces::recount`].
//!
//! The request that changes the time zone takes the first steps, which in most clusters are all.
//! The leader takes the rest.

use mesto_booking::model::{MAX_STEP_BOOKINGS, RecountProgress, RecountStep};
use mesto_booking::rules::spaces::keeps_date;
use mesto_booking::values::Since;
use mesto_booking::{Command, query};

use crate::shared::{ReadView, Schedule, boxed};
use crate::use_cases::steps::STEPS_IN_A_ROW;
use crate::use_cases::{Item, Service};

/// How many bookings, of any space, one step examines.
const STEP_RECORDS: usize = 1_000;
/// How many due recounts are tried for one step. This node may not know the time zone of the first.
const RECOUNTS_TRIED: usize = 8;

impl Service {
    /// Takes some steps of the recounts that are due.
    #[boxed]
    pub async fn recount_bookings(&self) {
        self.take_steps("recount", STEPS_IN_A_ROW, |view| {
            let mut due = query::recounts(view.store, RECOUNTS_TRIED).into_iter();
            due.find_map(|progress| {
                self.step(Item::Recount(progress.space), || {
                    let step = next_step(view, progress)?;
                    Some(Command::Recount { since: Since, step })
                })
            })
        })
        .await;
    }
}

/// Examines the next bookings, and returns the local starts that the space's time zone changes.
fn next_step(view: &ReadView<'_>, from: RecountProgress) -> Option<RecountStep> {
    let space = query::space(view.store, from.space)?;
    let schedule = Schedule::of(&space).ok()?;
    let bookings = query::bookings_oldest(view.store, from.done, STEP_RECORDS);

    // After a page that is not full, the recount is finished, which `None` stands for.
    let is_full_page = bookings.len() == STEP_RECORDS;
    let mut reached = if is_full_page { bookings.last().map(|booking| booking.id) } else { None };

    let mut starts = Vec::new();
    let mut previous = None;
    for booking in &bookings {
        // A booking whose change waits also has its approved time.
        let places = booking
            .as_approved()
            .into_iter()
            .chain([booking.clone()])
            .filter(|place| place.space == space.id && !keeps_date(place, view.judged()));
        let new = Vec::from_iter(places.filter_map(|place| {
            let at = place.charged().starts();
            let local =
                schedule.with_clock_change(view.format, place.charged(), schedule.clock(at)?);
            (local != place.local).then_some((place.id, at, local))
        }));

        // A booking's starts stay together in one step, so stop before one that does not fit.
        if starts.len() + new.len() > MAX_STEP_BOOKINGS {
            reached = previous;
            break;
        }

        starts.extend(new);
        previous = Some(booking.id);
        if starts.len() == MAX_STEP_BOOKINGS {
            reached = Some(booking.id);
            break;
        }
    }

    Some(RecountStep { from, reached, starts })
}
