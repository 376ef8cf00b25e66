//! Finds the log entries of an action that takes several, such as the days of Home's planner.
//!
//! Their commands say so, except for those of a [closing](super::closing).

use std::collections::BTreeSet;

use super::closing;
use crate::model::{ActionStep, Event};
use crate::store::{Store, StoreMut, keys};
use crate::values::Stamp;

/// The longest time between two steps. An email waits for so long, and a later step has its own.
pub const MAX_PAUSE_MS: u64 = 1_000;
/// The most steps that count as one action, which bounds the work of finding its records.
const MAX_STEPS: usize = 200;

pub(crate) fn note(store: &mut dyn StoreMut, stamp: Stamp, step: ActionStep) {
    let first = match step {
        ActionStep::First => stamp.index,
        ActionStep::After(first) => first,
    };
    keys::FIRST_STEP.put(store, stamp.index, &first);
    keys::STEP.put(store, (first, stamp.index), &(stamp.index, stamp.now));
}

/// Whether a further log entry may join the action of this record.
pub fn is_step(store: &dyn Store, event: &Event) -> bool {
    closing::is_block(event) || keys::FIRST_STEP.get(store, event.index).is_some()
}

/// The indices of all steps of the action of a log entry, which has these `events`. `None` if the
/// entry is no step.
pub(super) fn entries(store: &dyn Store, index: u64, events: &[Event]) -> Option<BTreeSet<u64>> {
    if let Some(block) = events.iter().find(|event| closing::is_block(event)) {
        return Some(closing::entries(store, block));
    }

    let all = keys::STEP.all_of(store, keys::FIRST_STEP.get(store, index)?);
    let runs = all.chunk_by(|(_, at), (_, next)| next.as_ms().abs_diff(at.as_ms()) <= MAX_PAUSE_MS);
    let mut actions = runs.flat_map(|run| run.chunks(MAX_STEPS));
    let own = actions.find(|steps| steps.iter().any(|(step, _)| *step == index))?;
    Some(own.iter().map(|(step, _)| *step).collect())
}
