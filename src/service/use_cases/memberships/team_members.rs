//! The people of a team with their dates, for the team's page.

use mesto_booking::model::{Period, Team, User, UserStatus};
use mesto_booking::query;
use mesto_booking::query::terms::MemberTimeline;

use super::balances::current_month;
use super::teams::team_named;
use crate::shared::collation::sorted_by_name;
use crate::shared::{Admin, Consistency, Failure, Indexed, ReadView, boxed};
use crate::use_cases::Service;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TeamMembers {
    pub team: Team,
    /// Present and future members by name, and then former ones.
    pub members: Vec<(User, Vec<Period>)>,
    pub has_more: bool,
}

impl Service {
    /// A team, by id or name, with at most `limit` of its people.
    #[boxed]
    pub async fn team_members(
        &self,
        admin: &Admin,
        consistency: Consistency,
        name: &str,
        limit: usize,
    ) -> Result<Indexed<TeamMembers>, Failure> {
        let reader = |view: &ReadView<'_>| Some(members_of(view, team_named(view, name)?, limit));
        self.read_as_admin_at(admin, consistency, reader).await?.found_or(Failure::NotFound("team"))
    }
}

/// A team's former, present and future members, without the erased ones.
pub(super) fn people_of(view: &ReadView<'_>, team: &Team) -> Vec<User> {
    let ids = query::members_at_any_time(view.store, team.id).into_iter();
    let users = ids.filter_map(|id| query::user(view.store, id));
    users.filter(|user| user.status != UserStatus::Erased).collect()
}

fn members_of(view: &ReadView<'_>, team: Team, limit: usize) -> TeamMembers {
    let mut users = sorted_by_name(people_of(view, &team), |user: &User| user.name());
    users.sort_by_key(|user| {
        let next = user.upcoming_team().and_then(|next| next.id);
        user.team() != Some(team.id) && next != Some(team.id)
    });
    let has_more = users.len() > limit;

    let current = current_month(view, None);
    let mut members = Vec::new();
    for user in users.into_iter().take(limit) {
        let terms = MemberTimeline::of(view.judged(), &user, current).teams.into_iter();
        let periods: Vec<_> = terms.filter(|it| it.id == team.id).map(|it| it.period).collect();

        // Somebody who was in it only by mistake has no dates left.
        if !periods.is_empty() || user.team() == Some(team.id) {
            members.push((user, periods));
        }
    }
    TeamMembers { team, members, has_more }
}
