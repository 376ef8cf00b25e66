//! The first day of the teams that an import creates.
//!
//! A team is invoiced from its creation, unless it has a first day. That day is known only after
//! the last row, since any row may name an earlier one.

use std::collections::BTreeSet;

use mesto_booking::model::{MembershipCommand, Status, Team, TeamChange};
use mesto_booking::values::{AddedChange, Change, LocalDate, Since, TeamId};
use mesto_booking::{Command, query};

use super::Job;
use crate::shared::{Failure, ReadView};
use crate::use_cases::memberships::{command, local_dates};
use crate::use_cases::write::outcome;

/// Lets each team that is not among `known` begin with its first member, if nobody has joined yet.
/// Returns the index of the last write.
pub(super) async fn begin_with_members(
    job: &Job<'_>,
    known: &BTreeSet<TeamId>,
) -> Result<Option<u64>, Failure> {
    let commands = job.service.read_local(|view| {
        let mut teams = query::teams(view.store);
        teams.retain(|team| !known.contains(&team.id));
        teams.iter().filter_map(|team| set_first_day(view, team)).collect::<Vec<_>>()
    })?;

    let mut index = None;
    for command in commands.value {
        let proposed = job.commit(command).await?;
        index = Some(outcome!(proposed, Team)?.index);
    }
    Ok(index)
}

fn set_first_day(view: &ReadView<'_>, team: &Team) -> Option<Command> {
    if team.members > 0 || team.dates.is_some() {
        return None;
    }

    let first_day = first_joining(view, team.id)?;
    let has_begun = local_dates(view).any(|today| first_day <= today);
    if has_begun {
        return None;
    }

    let change = TeamChange { from: AddedChange(Change::Set(first_day)), ..TeamChange::default() };
    Some(command(MembershipCommand::SaveTeam {
        since: Since,
        team: Some(team.id),
        change,
        expected_version: None,
    }))
}

/// The day on which a team's first member joins; `None` if one of them has no such day.
fn first_joining(view: &ReadView<'_>, team: TeamId) -> Option<LocalDate> {
    let mut first_days = Vec::new();
    for id in query::members_at_any_time(view.store, team) {
        let user = query::user(view.store, id)?;
        let mut spans = user.dates.as_deref()?.teams.spans();
        let first = spans.find(|span| span.status == Status::Has(team))?;
        first_days.push(first.period().from?);
    }
    first_days.into_iter().min()
}
