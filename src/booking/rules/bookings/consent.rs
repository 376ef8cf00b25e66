//! What a booking would take from a member who is not there to agree to it.
//!
//! A charge needs the action of its payer, of staff or of the team's manager. So a colleague's
//! group, a display and the waitlist ask here before they book.

use super::dry_run::{self, DryRun};
use crate::model::{Cover, PassUse, Payer, Placement, Unit};
use crate::store::View;
use crate::values::{Amount, TeamId};

/// Whether a booking or a change would add an amount or overage, or spend an allowance that has a
/// limit. `own_team` is that of whoever asks, who could spend as much of it by booking themselves.
///
/// A request that cannot be made takes nothing, and is left to admission to refuse.
pub(crate) fn is_needed(
    view: View<'_>,
    request: &DryRun,
    placement: &Placement,
    own_team: Option<TeamId>,
) -> bool {
    let quote = dry_run::quote(view, request, &[*placement]).ok().flatten();
    let payer = quote.as_ref().and_then(|quote| quote.cost.paid_by);
    let is_paid_by_team = own_team.is_some_and(|team| payer == Some(Payer::Team(team)));
    if !is_paid_by_team && quote.is_some_and(|quote| quote.added > Amount::ZERO) {
        return true;
    }

    let uses = dry_run::uses(view, request, &[*placement]).unwrap_or_default();
    uses.iter().any(|used| {
        let is_teams = own_team.is_some() && used.after.source.team() == own_team;
        let takes = match used.cover {
            Cover::Included => used.after.left().is_some(),
            _ => !is_paid_by_team,
        };
        takes && !is_teams
    })
}

/// How much of their passes a booking or a change would take from its user.
pub(crate) fn pass_use(view: View<'_>, request: &DryRun, placement: &Placement) -> PassUse {
    let mut sum = PassUse::default();
    for used in dry_run::uses(view, request, &[*placement]).unwrap_or_default() {
        let is_pass = used.cover == Cover::Included && used.after.source.pass().is_some();
        match used.after.allowance.unit {
            Unit::Hours if is_pass => sum.minutes += used.quantity,
            Unit::Days if is_pass => sum.days += used.quantity,
            _ => {}
        }
    }
    sum
}
