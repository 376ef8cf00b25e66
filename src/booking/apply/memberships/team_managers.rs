//! The commands of a team's manager, and the answers of the people whom they invite.

use crate::apply::Applier;
use crate::model::{
    AccountEvent, Actor, DatedChange, Limited, MAX_TEAM_INVITATIONS, Outcome, PeriodChange,
    RecordKind, Refusal, TEAM_INVITATION_TTL_MS, TeamInvitation, User,
};
use crate::rules::authorization::managed_team;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::store::lookups::{is_address_in_doubt, must_verify};
use crate::values::{Change, Email, TeamId, TeamInvitationId, UserId, gate};

impl Applier<'_> {
    /// Invites an address to the caller's team. The outcome does not depend on whether the address
    /// has an account, unless that account is in the team.
    pub(super) fn invite_to_team(&mut self, email: Email) -> Result<Outcome, Refusal> {
        let team = managed_team(self.store, self.actor).ok_or(Refusal::Forbidden)?;
        let known = keys::USER_BY_EMAIL.get(self.store, &email);
        if known.is_some_and(|user| keys::MEMBER_OF_TEAM.contains(self.store, (team, user))) {
            return Err(Refusal::AlreadyInTeam);
        }

        // The invitation replaces the team's earlier one to this address. If the address has too
        // many, it replaces the oldest.
        let others = crate::query::team_invitations_to(self.store, &email);
        let max = MAX_TEAM_INVITATIONS.at(self.stamp.format);
        let replaced = others.iter().find(|invitation| invitation.team == team);
        if replaced.is_none() && keys::INVITATION_OF_TEAM.all_of(self.store, team).len() >= max {
            return Err(self.full(Limited::TeamInvitations, max));
        }
        if let Some(old) = replaced {
            self.remove_team_invitation(old.id);
        } else if others.len() >= max
            && let Some(oldest) = others.first()
        {
            self.remove_team_invitation(oldest.id);
        }

        let invitation = TeamInvitation {
            id: TeamInvitationId::assigned(self.stamp.index, self.ordinal()),
            team,
            email,
            invited_by: self.caller()?.id,
            expires_at: self.now().plus_ms(TEAM_INVITATION_TTL_MS),
        };

        let mut ids =
            keys::TEAM_INVITATIONS_TO.get(self.store, &invitation.email).unwrap_or_default();
        ids.push(invitation.id);
        keys::TEAM_INVITATIONS_TO.put(self.store, &invitation.email, &ids);
        keys::TEAM_INVITATION.save(self.store, &invitation);
        keys::INVITATION_OF_TEAM.insert(self.store, (team, invitation.id));

        self.arm(expiry(&invitation));
        self.note(AccountEvent::TeamInvitationMade { team, invitation: invitation.id });
        Ok(Outcome::TeamInvitation(invitation))
    }

    pub(super) fn accept_team_invitation(
        &mut self,
        id: TeamInvitationId,
    ) -> Result<Outcome, Refusal> {
        let mut user = self.caller()?;
        if is_address_in_doubt(self.store, &user) {
            return Err(Refusal::EmailUnverified);
        }

        let is_own = |invitation: &TeamInvitation| {
            user.email.as_ref() == Some(&invitation.email)
                && invitation.is_open(self.store, self.now())
        };
        let invitation = keys::TEAM_INVITATION
            .get(self.store, id)
            .filter(is_own)
            .ok_or(Refusal::NotFound(RecordKind::Invite))?;

        // A member who could change teams at will could leave their allowances behind.
        let has_next_team = self.postponed().is_some() && user.upcoming_team().is_some();
        if has_next_team || user.team().is_some_and(|own| own != invitation.team) {
            return Err(Refusal::AlreadyInTeam);
        }

        // Only staff bring back a member who has left, or move an end.
        if user.membership_until().is_some() {
            return Err(Refusal::NotInPlan);
        }

        // Only staff backdate, so the team pays for no earlier day.
        let joins_today = self.is_enabled(gate::HAS_MEMBERSHIP_DATES)
            && self.postponed().is_none()
            && user.team().is_none();
        if joins_today {
            let team =
                PeriodChange { id: Change::Set(invitation.team), start: None, end: Change::Keep };
            let change = DatedChange { today: self.today(), plan: None, team: Some(team) };
            let dates = self.changed_dates(&user, &change)?;
            self.forget_team_invitation(&invitation);
            self.commit_dates(&mut user, &dates);
        } else {
            self.forget_team_invitation(&invitation);
            self.change_team(&mut user, Some(invitation.team));
        }
        self.save_user(&mut user);
        Ok(Outcome::User(user))
    }

    pub(super) fn delete_team_invitation(
        &mut self,
        id: TeamInvitationId,
    ) -> Result<Outcome, Refusal> {
        let user = self.caller()?;
        let may_delete = |invitation: &TeamInvitation| {
            managed_team(self.store, self.actor) == Some(invitation.team)
                || (user.email.as_ref() == Some(&invitation.email)
                    && !must_verify(self.store, &user))
        };
        if !keys::TEAM_INVITATION.get(self.store, id).as_ref().is_some_and(may_delete) {
            return Err(Refusal::NotFound(RecordKind::Invite));
        }

        self.remove_team_invitation(id);
        Ok(Outcome::Done)
    }

    pub(super) fn remove_from_team(&mut self, id: UserId) -> Result<Outcome, Refusal> {
        let team = managed_team(self.store, self.actor).ok_or(Refusal::Forbidden)?;
        let mut user = keys::USER
            .get(self.store, id)
            .filter(|user| user.team() == Some(team))
            .ok_or(Refusal::NotFound(RecordKind::User))?;
        if user.team.is_some_and(|membership| membership.is_manager) {
            return Err(Refusal::Forbidden);
        }

        // A removal that begins next month has nothing to do if the member leaves the team then
        // anyway, and must not overwrite a next team that staff have chosen.
        if self.postponed().is_some_and(|(next, _)| user.team_in(next) != Some(team)) {
            return Ok(Outcome::Done);
        }

        self.change_team(&mut user, None);
        self.save_user(&mut user);
        Ok(Outcome::Done)
    }

    pub(super) fn caller(&self) -> Result<User, Refusal> {
        match self.actor {
            Actor::Member(id) => self.account(id),
            Actor::Operator | Actor::System => Err(Refusal::Forbidden),
        }
    }

    pub(in crate::apply) fn withdraw_team_invitations_by(&mut self, user: UserId, team: TeamId) {
        for invitation in crate::query::invitations_of_team(self.store, team) {
            if invitation.invited_by == user {
                self.remove_team_invitation(invitation.id);
            }
        }
    }

    /// An invitation ends when its user joins or leaves the team in another way, so that it cannot
    /// undo a removal.
    pub(super) fn withdraw_team_invitations_to(&mut self, user: &User, teams: [Option<TeamId>; 2]) {
        let invitations =
            user.email.as_ref().map(|email| crate::query::team_invitations_to(self.store, email));
        for invitation in invitations.unwrap_or_default() {
            if teams.contains(&Some(invitation.team)) {
                self.remove_team_invitation(invitation.id);
            }
        }
    }

    /// Erases an address from the invitations of all teams.
    pub(in crate::apply) fn forget_team_invitations_to(&mut self, email: &Email) {
        if self.is_enabled(gate::HAS_ALLOWANCES) {
            for id in keys::TEAM_INVITATIONS_TO.get(self.store, email).unwrap_or_default() {
                self.remove_team_invitation(id);
            }
        }
    }

    pub(in crate::apply) fn remove_team_invitation(&mut self, id: TeamInvitationId) {
        if let Some(invitation) = keys::TEAM_INVITATION.get(self.store, id) {
            self.forget_team_invitation(&invitation);
            self.note(AccountEvent::TeamInvitationRemoved {
                team: invitation.team,
                invitation: id,
            });
        }
    }

    /// Deletes an invitation with its indexes and its timer, and records no event.
    fn forget_team_invitation(&mut self, invitation: &TeamInvitation) {
        let mut ids =
            keys::TEAM_INVITATIONS_TO.get(self.store, &invitation.email).unwrap_or_default();
        ids.retain(|id| *id != invitation.id);
        keys::TEAM_INVITATIONS_TO.put_unless_default(self.store, &invitation.email, &ids);
        keys::TEAM_INVITATION.delete(self.store, invitation.id);
        keys::INVITATION_OF_TEAM.remove(self.store, (invitation.team, invitation.id));
        self.disarm(expiry(invitation));
    }
}

fn expiry(invitation: &TeamInvitation) -> Timer {
    Timer {
        due: invitation.expires_at,
        kind: TimerKind::TeamInvitationExpires,
        id: invitation.id.number(),
    }
}
