//! The month in which new allowances, or a change without dates, begin.

use mesto_booking::model::{Allowance, Grant, MembershipCommand, ProposerCalendar};
use mesto_booking::rules::memberships::terms::{plan_as_of, team_grant};
use mesto_booking::values::{Added, LocalDate, MembershipPlanId, Month, TeamId, UserId, gate};
use mesto_booking::{Actor, Command, Instant};

use super::{local_dates, teams::first_moment};
use crate::shared::{Failure, ReadView, TermsStart};
use crate::use_cases::Service;

/// The plan or the team that has allowances.
#[derive(Debug, Clone, Copy)]
pub enum Owner {
    Plan(MembershipPlanId),
    Team(TeamId),
}

impl Service {
    /// The current month and its allowances, if a plan or a team has others from the next month on.
    pub fn allowances_until_next_month(
        &self,
        owner: Owner,
    ) -> Result<Option<(Month, Vec<Allowance>)>, Failure> {
        let read = self.read_local(|view| {
            let month = Month::of(proposer_calendar(view)?.today);
            let grant = |month| match owner {
                Owner::Plan(id) => {
                    Some(Grant::of_plan(&plan_as_of(view.store, id, month)?, view.format))
                }
                Owner::Team(id) => team_grant(view.store, id, month),
            };

            let now = grant(month)?;
            (now != grant(month.next())?).then_some((month, now.allowances))
        });
        Ok(read?.value)
    }

    /// Today's date in the space that is furthest ahead, or in UTC without one. New allowances
    /// begin with its month.
    pub fn latest_date(&self) -> LocalDate {
        let in_spaces = self.read_local(|view| local_dates(view).max());
        let in_utc = LocalDate::from_days(Instant::from_ms(self.now_ms()).day().number());
        in_spaces.ok().and_then(|read| read.value).or(in_utc).unwrap_or(LocalDate::LAST)
    }

    /// The month and the date for a command's [envelope](mesto_booking::Envelope).
    pub(crate) fn calendar_for(
        &self,
        actor: Actor,
        command: &Command,
        start: TermsStart,
    ) -> Result<(Added<8, Month>, Added<9, ProposerCalendar>), Failure> {
        let format = self.replica.format();
        if !command.needs_date() || !gate::HAS_ALLOWANCES.is_enabled(format) {
            return Ok(Default::default());
        }

        let read = self.read_local(|view| {
            let Some(mut timing) = proposer_calendar(view) else {
                return Ok(Default::default());
            };

            let month = Month::of(timing.today);
            let changes_terms = command.changes_terms();
            if changes_terms && start == TermsStart::NextMonth {
                let user = member_of(actor, command).unwrap_or(UserId::NOBODY);
                timing.postponed_until = first_moment(view, user, month.next());
            }

            // A format that cannot postpone refuses the command.
            let is_sent =
                gate::KEEPS_TERMS_BY_MONTH.is_enabled(format) || timing.postponed_until.is_some();
            Ok((Added(changes_terms.then_some(month)), Added(is_sent.then_some(timing))))
        });
        read?.value
    }
}

/// Today's date in the space that is furthest ahead; `None` without a space.
fn proposer_calendar(view: &ReadView<'_>) -> Option<ProposerCalendar> {
    local_dates(view).max().map(|today| ProposerCalendar { today, postponed_until: None })
}

/// The one member whose terms a command changes.
fn member_of(actor: Actor, command: &Command) -> Option<UserId> {
    match (command, actor) {
        (
            Command::ChangeUser { user, .. }
            | Command::Membership { command: MembershipCommand::RemoveFromTeam { user, .. }, .. },
            _,
        ) => Some(*user),
        (
            Command::Membership { command: MembershipCommand::AcceptTeamInvitation { .. }, .. },
            Actor::Member(user),
        ) => Some(user),
        _ => None,
    }
}
