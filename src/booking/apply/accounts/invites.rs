//! Creating, revoking and redeeming invitations.

use crate::apply::{Applier, check_unknown};
use crate::model::{
    AccountEvent, Actor, Invalid, Invite, InviteUse, InvitedPlan, JoinLink, Limited,
    MAX_INVITE_TTL_MS, MAX_INVITE_USES, MAX_INVITES, Outcome, RecordKind, Refusal, Role,
};
use crate::rules::authorization::admission;
use crate::store::keys;
use crate::store::keys::invite_room::{self, InviteRoom};
use crate::values::{
    Added, AddedFlag, DAY_MS, Email, InviteId, MembershipPlanId, Since, TokenHash, UserId, gate,
};

/// How long an invitation is kept that was used or has expired, in milliseconds. It stays longer
/// where no new ones come.
const INVITE_RETENTION_MS: u64 = 30 * DAY_MS;
/// This many invitations, or more, are read only once a day, and when their room is used up.
const MANY_INVITES: usize = 500;

impl Applier<'_> {
    pub(in crate::apply) fn create_invite(
        &mut self,
        email: Option<Email>,
        role: Role,
        hash: TokenHash,
        ttl_ms: u64,
        emailed: AddedFlag<9>,
        plan: Added<11, InvitedPlan>,
    ) -> Result<Invite, Refusal> {
        self.require_admin()?;
        self.check_role(role)?;
        if let Some(plan) = plan.get() {
            self.check_invited_plan(plan)?;
        }
        if !(1..=MAX_INVITE_TTL_MS).contains(&ttl_ms) {
            return Err(Refusal::Invalid(Invalid::InviteTtl));
        }
        check_unknown(keys::INVITE_BY_HASH.get(self.store, hash).is_some())?;
        self.make_room_for_invite()?;

        let created_by = match self.actor {
            Actor::Member(user) => Some(user),
            Actor::Operator | Actor::System => None,
        };
        let invite = Invite {
            id: InviteId::assigned(self.stamp.index, self.ordinal()),
            token_hash: hash,
            emailed: if email.is_some() { emailed } else { Added(None) },
            email,
            role,
            created_by,
            created_at: self.now(),
            expires_at: self.now().plus_ms(ttl_ms),
            used: None,
            plan,
            link: Added(None),
        };
        keys::INVITE_BY_HASH.put(self.store, hash, &invite.id);
        keys::INVITE.save(self.store, &invite);
        self.note(AccountEvent::InviteMade { invite: invite.id, role });
        Ok(invite)
    }

    /// Removes the invitations whose retention is over, and refuses if there is no room for another.
    fn make_room_for_invite(&mut self) -> Result<(), Refusal> {
        let now = self.now();

        // Reading all for each new one would make inviting everybody quadratic.
        if let Some(mut room) = invite_room::RECORD.get(self.store)
            && room.counted_on == now.day()
            && room.left > 0
        {
            room.left -= 1;
            invite_room::RECORD.put(self.store, &room);
            return Ok(());
        }

        // At the limit, those that are used or have expired go early.
        let max = MAX_INVITES.at(self.stamp.format);
        let is_raised = self.is_enabled(gate::RAISES_LIMITS);
        let all = keys::INVITE.all(self.store);
        let needs_room = is_raised && all.len() >= max;
        let (old, kept): (Vec<Invite>, Vec<Invite>) = all.into_iter().partition(|invite| {
            let ended = invite.used.map_or(invite.expires_at, |used| used.at);
            now.ms_since(ended) > INVITE_RETENTION_MS || (needs_room && !invite.is_open(now))
        });
        if kept.len() >= max {
            return Err(self.full(Limited::Invitations, max));
        }

        for invite in &old {
            self.forget_invite(invite);
        }
        if is_raised && kept.len() >= MANY_INVITES {
            let left = max - kept.len() - 1;
            let room = InviteRoom { since: Since, counted_on: now.day(), left };
            invite_room::RECORD.put(self.store, &room);
        }
        Ok(())
    }

    pub(in crate::apply) fn create_join_link(
        &mut self,
        hash: TokenHash,
        ttl_ms: u64,
        max_uses: u16,
        plan: Option<InvitedPlan>,
    ) -> Result<Invite, Refusal> {
        if !(1..=MAX_INVITE_USES).contains(&max_uses) {
            return Err(Refusal::BadCommand);
        }

        let mut invite =
            self.create_invite(None, Role::Member, hash, ttl_ms, Added(None), Added(plan))?;
        invite.link = Added(Some(JoinLink { max_uses, uses: 0 }));
        keys::INVITE.save(self.store, &invite);
        Ok(invite)
    }

    pub(in crate::apply) fn delete_invite(&mut self, id: InviteId) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let invite =
            keys::INVITE.get(self.store, id).ok_or(Refusal::NotFound(RecordKind::Invite))?;
        self.forget_invite(&invite);
        Ok(Outcome::Done)
    }

    fn forget_invite(&mut self, invite: &Invite) {
        keys::INVITE_BY_HASH.delete(self.store, invite.token_hash);
        keys::INVITE.delete(self.store, invite.id);
        self.note(AccountEvent::InviteRemoved { invite: invite.id });
    }

    /// Self-registration needs either the settings' permission or an invitation token. A caller who
    /// may create accounts for others needs neither. Returns the invitation that is used.
    pub(in crate::apply) fn check_admission(
        &self,
        email: &Email,
        token: Option<TokenHash>,
    ) -> Result<Option<Invite>, Refusal> {
        if token.is_none() && self.actor != Actor::System {
            return Ok(None);
        }
        admission(self.store, self.now(), email, token)
    }

    /// Counts a new account's use of an invitation, and gives the account its plan. A link counts as
    /// unused until its last use, so that whatever withdraws unused invitations withdraws it too.
    pub(in crate::apply) fn use_up(&mut self, mut invite: Invite, by: UserId) {
        if let Some(link) = invite.link.as_mut() {
            link.uses += 1;
        }
        if invite.link.is_none_or(|link| link.uses >= link.max_uses) {
            invite.used = Some(InviteUse { by, at: self.now() });
        }
        keys::INVITE.save(self.store, &invite);
        if let Some(mut plan) = invite.plan.get() {
            // Nobody has agreed a first day with those who find a link later.
            let is_for_many = invite.link.is_some_and(|link| link.max_uses > 1);
            if is_for_many && self.is_enabled(gate::BEGINS_LINKED_PLANS_TODAY) {
                plan.first_day.take_if(|day| day.date < self.today());
            }
            self.give_invited_plan(by, plan);
        }
    }

    /// Removes the unused invitations that give a plan. Without it, they would let their holders
    /// book for nothing.
    pub(in crate::apply) fn withdraw_invitations_with(&mut self, plan: MembershipPlanId) {
        for invite in keys::INVITE.all(self.store) {
            if invite.plan.is_some_and(|given| given.id == plan) && invite.used.is_none() {
                self.forget_invite(&invite);
            }
        }
    }

    /// Revokes the access that a former administrator created and could still use: open
    /// invitations, copied links, webhooks and devices.
    pub(in crate::apply) fn withdraw_access_made_by(&mut self, user: UserId) {
        self.withdraw_invitations_by(user);
        if self.is_enabled(gate::ENDS_ACCESS_WITH_ITS_MAKER) {
            keys::ADMIN_TERM.delete(self.store, user);
            self.pause_webhooks_of(user);
            self.revoke_devices_of(user);
        }
    }

    /// Removes the open invitations that a user has made. Used ones stay, as a record.
    fn withdraw_invitations_by(&mut self, user: UserId) {
        for invite in keys::INVITE.all(self.store) {
            if invite.created_by == Some(user) && invite.used.is_none() {
                self.forget_invite(&invite);
            }
        }
    }

    /// Removes all invitations that name an address.
    pub(in crate::apply) fn forget_invitations_of(&mut self, email: &Email) {
        self.forget_team_invitations_to(email);
        for invite in keys::INVITE.all(self.store) {
            if invite.email.as_ref() == Some(email) {
                self.forget_invite(&invite);
            }
        }
    }
}
