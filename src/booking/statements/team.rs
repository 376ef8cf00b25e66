//! A team's lines in a month, as the stored facts are now.

use super::line::{Item, Line, Payer, PayerMonth};
use crate::{
    ids::TeamId,
    keys,
    memberships::{charges::AllowanceSource, terms::team_grant},
    statistics::Month,
    store::Store,
};

/// A team's lines; `None` if the team is not known to have existed then, and has no charges.
#[must_use]
pub fn lines_now(store: &dyn Store, team: TeamId, month: Month) -> Option<PayerMonth> {
    let period = keys::TEAM_PERIOD.get(store, team).flatten();
    let own = period.and_then(|period| period.line(Item::Team, month));
    if own.is_none() && keys::TEAM_MONTH.get(store, (month, team)).is_none() {
        return None;
    }

    let mut found = allowances(store, team, month)?;
    found.lines.splice(0..0, own);
    Some(found)
}

/// The lines of its allowances alone.
#[must_use]
pub fn allowances(store: &dyn Store, team: TeamId, month: Month) -> Option<PayerMonth> {
    let grant = team_grant(store, team, month)?;
    let charges = keys::TEAM_MONTH.get(store, (month, team)).unwrap_or_default();
    Some(PayerMonth {
        lines: Line::of_allowances(
            &charges,
            AllowanceSource::Team(team),
            &grant.allowances,
            |_| Item::TeamAllowance,
        ),
        team: Some((team, grant.name)),
        ..PayerMonth::empty(Payer::Team(team))
    })
}
