//! Dry run of several single bookings that are made one after another.
//!
//! Unlike in [`Service::check`], each has its own desk and counts against the limits of the next.

use mesto_booking::rules::bookings::dry_run::{DryRun, check, quote, uses};
use mesto_booking::rules::statements::quotes::Quote;
use mesto_booking::values::DeskId;
use mesto_booking::{Actor, Command, Interval, Placement, Refusal, View, read_after};

use super::placement::place_on;
use crate::shared::{Caller, Costs, Failure, ReadView};
use crate::use_cases::Service;

/// What would come of several bookings.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Forecast {
    /// For each booking, why it would be refused.
    pub refusals: Vec<Option<Refusal>>,
    /// What the others would use and cost together.
    pub costs: Costs,
}

impl Service {
    /// Judges the caller's bookings in order, as this node knows. Their desks are of one kind, and
    /// the caller keeps the list short.
    ///
    /// # Errors
    /// Fails if a desk does not exist, or a time lies beyond the calendar.
    pub fn forecast(
        &self,
        caller: &Caller,
        wanted: &[(DeskId, Interval)],
    ) -> Result<Forecast, Failure> {
        self.read_local(|view| forecast(view, caller.actor(), wanted))?.value
    }
}

fn forecast(
    view: &ReadView<'_>,
    actor: Actor,
    wanted: &[(DeskId, Interval)],
) -> Result<Forecast, Failure> {
    let mut placed = Vec::new();
    for (desk, time) in wanted {
        placed.push((*desk, place_on(view, *desk, |_| (time.starts(), time.ends()))?));
    }

    let mut judged = Forecast::default();
    judge_in_order(view.judged(), view.index, actor, &placed, &mut judged);
    let Forecast { refusals, costs: Costs { quote, .. } } = judged;

    let passed = placed.iter().zip(&refusals).filter(|(_, refusal)| refusal.is_none());
    let (desks, placements): (Vec<DeskId>, Vec<Placement>) = passed.map(|(part, _)| *part).unzip();
    let Some(desk) = desks.first() else {
        return Ok(Forecast { refusals, costs: Costs::default() });
    };

    let uses = uses(view.judged(), &DryRun::new(actor, None, *desk), &placements)
        .map_err(|refusal| Failure::refused(refusal, view.index))?;
    Ok(Forecast { refusals, costs: Costs::new(view.store, uses, quote) })
}

/// Judges the first booking, and the rest in the state that it would leave.
fn judge_in_order(
    view: View<'_>,
    index: u64,
    actor: Actor,
    placed: &[(DeskId, Placement)],
    judged: &mut Forecast,
) {
    let Some((&(desk, placement), rest)) = placed.split_first() else {
        return;
    };

    let request = DryRun::new(actor, None, desk);
    let refusal = match check(view, &request, &placement) {
        Ok(results) => results.into_iter().find_map(|result| result.verdict.into_refusal()),
        Err(refusal) => Some(refusal),
    };
    if refusal.is_none()
        && let Ok(Some(quote)) = quote(view, &request, &[placement])
    {
        let total = &mut judged.costs.quote;
        *total = total.take().into_iter().chain([quote]).reduce(Quote::plus);
    }
    judged.refusals.push(refusal);

    let command = Command::CreateBooking { for_user: None, desk, placement };
    let after = read_after(view, index, actor, command, |store| {
        judge_in_order(View { store, ..view }, index + 1, actor, rest, judged);
    });
    if after.is_none() {
        judge_in_order(view, index, actor, rest, judged);
    }
}
