//! A team as its members and managers see it, and the invitations to it.

use mesto_booking::model::{
    CountedBooking, Line, MembershipCommand, Team, TeamInvitation, Used, User,
};
use mesto_booking::rules::memberships::balance::Balance;
use mesto_booking::rules::memberships::charged_time::parts;
use mesto_booking::rules::memberships::terms::team_grant;
use mesto_booking::rules::memberships::{balance, month, settlement};
use mesto_booking::values::{Email, Month, Name, Since, TeamId, TeamInvitationId, UserId};
use mesto_booking::{Instant, Interval, query};

use super::{balances::today_for, command};
use crate::shared::collation::sort_by_name;
use crate::shared::rate_limiter::too_many;
use crate::shared::{Caller, Consistency, Failure, Indexed, ReadView, ShownBooking, Write, boxed};
use crate::use_cases::Service;
use crate::use_cases::accounts::user_list::user_named;
use crate::use_cases::write::outcome;

/// The caller's team in one month.
#[derive(Debug, Clone)]
pub struct MyTeam {
    pub team: Team,
    pub month: Month,
    pub balances: Vec<Balance>,
    pub is_manager: bool,
    /// By name; empty unless the caller is a manager, as are the invitations.
    pub members: Vec<TeamMember>,
    pub invitations: Vec<TeamInvitation>,
}

#[derive(Debug, Clone)]
pub struct TeamMember {
    pub user: User,
    /// Such a member is listed for the months in which they were in the team, or that it pays for.
    pub has_left: bool,
    /// The bookings in the month while the member was in the team.
    pub used: Used,
    /// The member's share of the team's allowances.
    pub charged: Vec<Line>,
}

impl Service {
    /// Whether the caller manages a team, as this node knows.
    pub fn manages_team(&self, caller: &Caller) -> bool {
        let read = self.read_local(|view| query::managed_team(view.store, caller.actor()));
        read.is_ok_and(|managed| managed.value.is_some())
    }

    /// The caller's team in a month, by default the current one; `None` without a team.
    #[boxed]
    pub async fn my_team(
        &self,
        caller: &Caller,
        consistency: Consistency,
        month: Option<Month>,
    ) -> Result<Indexed<Option<MyTeam>>, Failure> {
        let first = self.read_own(caller, consistency, |view| {
            let team = query::team(view.store, query::user(view.store, caller.user)?.team()?)?;
            let month = month.unwrap_or_else(|| Month::of(today_for(view, caller.user)));
            let is_manager = query::managed_team(view.store, caller.actor()).is_some();
            let allowances = team_grant(view.store, team.id, month)?.allowances;

            let mut users = Vec::new();
            let mut invitations = Vec::new();
            if is_manager {
                users = members_in(view, team.id, month);
                invitations = query::invitations_of_team(view.store, team.id);
                invitations.retain(|invitation| invitation.is_open(view.store, view.now));
            }

            let balances = balance::of_team(view.store, team.id, &allowances, month);
            let members = Vec::new();
            Some((MyTeam { team, month, balances, is_manager, members, invitations }, users))
        });

        let Indexed { value, index } = first.await?;
        let Some((mut mine, mut users)) = value else {
            return Ok(Indexed { value: None, index });
        };

        // One read for each member, so that a large team does not keep `apply` waiting.
        sort_by_name(&mut users, |member| member.user.name());
        for member in users {
            let shown = self.read_local(|view| {
                let parts = parts(member.bookings(view, mine.month), mine.month, view.format);
                let user = member.user;
                let charges = balance::charges(view.store, user.id, mine.month);
                TeamMember {
                    has_left: user.team() != Some(mine.team.id),
                    used: Used::with_no_shows(&parts, view.now),
                    charged: Line::of_share(&charges, mine.team.id),
                    user,
                }
            });
            mine.members.push(shown?.value);
            tokio::task::yield_now().await;
        }

        Ok(Indexed { value: Some(mine), index })
    }

    /// The bookings of the caller's team in a month, by start. Only for a manager.
    #[boxed]
    pub async fn team_bookings(
        &self,
        caller: &Caller,
        consistency: Consistency,
        month: Option<Month>,
    ) -> Result<Indexed<Vec<(User, ShownBooking)>>, Failure> {
        let first = self.read_own(caller, consistency, |view| {
            let team = query::managed_team(view.store, caller.actor())?;
            let month = month.unwrap_or_else(|| Month::of(today_for(view, caller.user)));
            Some((members_in(view, team, month), month))
        });
        let Indexed { value: (users, month), index } = first.await?.found_or(Failure::Forbidden)?;

        // One read for each member, as in `my_team`.
        let mut value = Vec::new();
        for member in users {
            self.read_local(|view| {
                let bookings = member.bookings(view, month).into_iter();
                for booking in bookings.filter_map(|counted| query::booking(view.store, counted.id))
                {
                    // A manager who attends a meeting reads its texts in the invitation, not here.
                    let mut shown = view.show(&booking, caller.actor());
                    if booking.user != caller.user {
                        shown.details.title = None;
                        shown.details.description = None;
                    }
                    value.push((member.user.clone(), shown));
                }
            })?;
            tokio::task::yield_now().await;
        }

        value.sort_by_key(|(_, shown)| (shown.details.booking.interval, shown.details.booking.id));
        Ok(Indexed { value, index })
    }

    /// The open invitations to the caller's address, with the names of their teams.
    #[boxed]
    pub async fn my_team_invitations(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<Vec<(TeamInvitation, Name)>>, Failure> {
        self.read_own(caller, consistency, |view| {
            // Invitations are for the owner of the address, and a stranger has not proven to be
            // that.
            if view.caller.is_some_and(|reader| reader.must_verify) {
                return Vec::new();
            }
            let Some(email) = query::user(view.store, caller.user).and_then(|user| user.email)
            else {
                return Vec::new();
            };

            query::team_invitations_to(view.store, &email)
                .into_iter()
                .filter(|invitation| invitation.is_open(view.store, view.now))
                .filter_map(|invitation| {
                    let team = query::team(view.store, invitation.team)?;
                    Some((invitation, team.name))
                })
                .collect()
        })
        .await
    }

    /// Invites an address to the team that the caller manages, and emails it.
    ///
    /// # Errors
    /// Fails if the caller manages no team, or has invited too many people lately.
    #[boxed]
    pub async fn invite_to_team(
        &self,
        caller: &Caller,
        write: &Write,
        email: Email,
    ) -> Result<Indexed<TeamInvitation>, Failure> {
        let key = caller.user.to_string();
        let allowed = self.team_invitations.check(&key, self.now_ms()).map_err(too_many);
        let command =
            allowed.map(|()| command(MembershipCommand::InviteToTeam { since: Since, email }));
        let proposed = self.propose_or_replay(caller.actor(), write, command).await?;

        // An invitation that was made counts towards the rate limit.
        self.team_invitations.failed(&key, self.now_ms());
        outcome!(proposed, TeamInvitation)
    }

    #[boxed]
    pub async fn accept_team_invitation(
        &self,
        caller: &Caller,
        write: &Write,
        invitation: TeamInvitationId,
    ) -> Result<Indexed<User>, Failure> {
        let command = command(MembershipCommand::AcceptTeamInvitation { since: Since, invitation });
        let proposed = self.propose(caller.actor(), write, command).await?;
        outcome!(proposed, User)
    }

    /// Declines an invitation to the caller, or withdraws one of the team that the caller manages.
    #[boxed]
    pub async fn delete_team_invitation(
        &self,
        caller: &Caller,
        write: &Write,
        invitation: TeamInvitationId,
    ) -> Result<u64, Failure> {
        let command = command(MembershipCommand::DeleteTeamInvitation { since: Since, invitation });
        Ok(self.propose(caller.actor(), write, command).await?.index)
    }

    /// Removes a member, named by id or email, from the team that the caller manages.
    #[boxed]
    pub async fn remove_from_team(
        &self,
        caller: &Caller,
        write: &Write,
        name: &str,
    ) -> Result<u64, Failure> {
        // An unknown address gets the same refusal as an account outside the team.
        let find =
            |view: &ReadView<'_>| user_named(view, name).map_or(UserId::NOBODY, |user| user.id);
        let user = self.read_own(caller, Consistency::Linearizable, find).await?.value;
        let command = command(MembershipCommand::RemoveFromTeam { since: Since, user });
        Ok(self.propose(caller.actor(), write, command).await?.index)
    }
}

/// A present or former member.
struct Teammate {
    user: User,
    /// When they were in the team, if that is known.
    during: Option<Interval>,
}

impl Teammate {
    /// A manager sees no booking from before or after the membership.
    fn bookings(&self, view: &ReadView<'_>, month: Month) -> Vec<CountedBooking> {
        let mut all = month::bookings(view.store, self.user.id, month, view.format);
        all.retain(|booking| self.during.is_some_and(|during| during.overlaps(booking.interval)));
        all
    }
}

/// The present members, and the former ones who belong to a month.
fn members_in(view: &ReadView<'_>, team: TeamId, month: Month) -> Vec<Teammate> {
    let present = query::members_of_team(view.store, team).into_iter().map(|user| Teammate {
        during: user
            .team
            .and_then(|membership| Interval::new(membership.joined_at, Instant::MAX).ok()),
        user,
    });

    let former = query::former_members(view.store, team).into_iter().filter_map(|former| {
        let user = query::user(view.store, former.user).filter(|user| user.team() != Some(team))?;
        let is_charged =
            !Line::of_share(&balance::charges(view.store, user.id, month), team).is_empty();
        let was_in_team = user.first_month() <= month
            && settlement::terms(view.store, user.id, month).team == Some(team);
        let during = former
            .ended
            .and_then(|(membership, left_at)| Interval::new(membership.joined_at, left_at).ok());
        (is_charged || was_in_team).then_some(Teammate { user, during })
    });

    present.chain(former).collect()
}
