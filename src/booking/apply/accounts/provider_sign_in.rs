//! Sign-in through an identity provider.
//!
//! It links or creates the account, applies its claims, and opens a session.

use super::sessions::check_new_session;
use crate::apply::Applier;
use crate::model::{
    AccountEvent, AdmittedBy, Assertion, Invite, LinkedIdentity, MAX_IDENTITIES, MAX_SUBJECT_BYTES,
    Outcome, Provider, ProviderSignIn, Purpose, Refusal, Role, SecurityEvent, User,
};
use crate::query::{self, SsoAccount};
use crate::store::keys;
use crate::values::{Added, Email, UserId, gate};

impl Applier<'_> {
    pub(super) fn sign_in_through_provider(
        &mut self,
        sign_in: ProviderSignIn,
    ) -> Result<Outcome, Refusal> {
        self.require_system()?;
        let assertion = &sign_in.assertion;
        if !(1..=MAX_SUBJECT_BYTES).contains(&assertion.subject.len()) {
            return Err(Refusal::BadCommand);
        }
        check_new_session(self.store, sign_in.refresh_token_hash, sign_in.ttl_ms)?;

        // The proposer has made this check too, and shown its reason. A failure here means that the
        // state has changed since.
        let account = query::sso_account(self.store, self.now(), assertion)
            .map_err(|_| Refusal::Forbidden)?;
        let provider = self.provider(assertion.provider)?;

        if let Some(user) = account.guarded_by_second_factor()
            && let Some(used) = self.check_second_factor(user.id, sign_in.factor)?
        {
            keys::SECOND_FACTOR.put(self.store, user.id, &used);
        }

        // Find the account, or make it.
        let admitted_by = provider.settings.admits().then_some(AdmittedBy::Provider);
        let user = match account {
            SsoAccount::Linked(user) => {
                let id = user.id;
                self.follow_address(user, &provider, assertion);
                id
            }
            SsoAccount::SameAddress { user, email, is_unproven } => {
                if is_unproven {
                    self.remove_credentials(user.id);
                }
                if let Some(by) = admitted_by {
                    self.admit_account(user.id, by);
                }
                self.link(user.id, email, &provider, assertion)
            }
            SsoAccount::New { email, invite } => {
                let user = self.create_user_from(assertion, email.clone(), invite, admitted_by);
                self.link(user, email, &provider, assertion)
            }
        };

        self.record_sign_in(user, &provider.settings.issuer);
        self.apply_claims(user, assertion, sign_in.other_admin);
        Ok(self.add_session(
            user,
            sign_in.refresh_token_hash,
            sign_in.ttl_ms,
            sign_in.label,
            Some(provider.id),
        ))
    }

    /// Makes the account of a person who signs in for the first time, and uses up their invitation.
    fn create_user_from(
        &mut self,
        assertion: &Assertion,
        email: Email,
        mut invite: Option<Invite>,
        admitted_by: Option<AdmittedBy>,
    ) -> UserId {
        if let Some(invite) = &mut invite {
            invite.role = self.usable_role(invite.role);
        }

        let user = self.create_user(email, assertion.name.clone(), invite.as_ref(), admitted_by);
        if let Some(invite) = invite {
            self.use_up(invite, user.id);
        }
        user.id
    }

    fn record_sign_in(&mut self, user: UserId, issuer: &str) {
        if self.is_enabled(gate::LIMITS_PROVIDER_SESSIONS)
            && let Some(mut identity) = keys::identity_of_user::get(self.store, user, issuer)
        {
            identity.signed_in_at = Added(Some(self.now()));
            keys::identity_of_user::put(self.store, user, &identity);
        }
    }

    /// Removes the account's credentials, so that a person who registered the address without
    /// verifying it keeps no access to the real owner's account.
    pub(super) fn remove_credentials(&mut self, user: UserId) {
        if keys::CREDENTIAL.get(self.store, user).is_some() {
            keys::CREDENTIAL.delete(self.store, user);
            self.note(AccountEvent::PasswordRemoved { user });
        }
        self.end_credentials(user, SecurityEvent::PasswordRemoved, None);
        // A second factor that was set up and not confirmed is known to the same person.
        keys::SECOND_FACTOR.delete(self.store, user);
    }

    /// Links an identity to an account, which verifies its address. Returns `user`.
    fn link(
        &mut self,
        user: UserId,
        email: Email,
        provider: &Provider,
        assertion: &Assertion,
    ) -> UserId {
        // At the limit, the oldest identity makes room.
        let linked = keys::identity_of_user::all(self.store, user);
        if linked.len() >= MAX_IDENTITIES
            && let Some(oldest) = linked.iter().min_by_key(|identity| identity.linked_at)
        {
            self.forget_identity(user, oldest);
        }

        let identity = LinkedIdentity {
            issuer: provider.settings.issuer.clone(),
            subject: assertion.subject.clone(),
            email,
            linked_at: self.now(),
            signed_in_at: Added(None),
        };
        keys::user_by_identity::put(self.store, &identity.issuer, &identity.subject, user);
        keys::identity_of_user::put(self.store, user, &identity);
        self.note(AccountEvent::Linked { user, provider: provider.id });

        self.forget_tokens(user, Purpose::Invitation);
        self.mark_verified(user);
        user
    }

    pub(super) fn forget_identity(&mut self, user: UserId, identity: &LinkedIdentity) {
        keys::user_by_identity::delete(self.store, &identity.issuer, &identity.subject);
        keys::identity_of_user::delete(self.store, user, &identity.issuer);
    }

    /// Takes a new address from the provider that gave the present one, unless another account has
    /// it. Reset emails must not go to the next holder of the old address.
    fn follow_address(&mut self, mut user: User, provider: &Provider, assertion: &Assertion) {
        let identity = keys::identity_of_user::get(self.store, user.id, &provider.settings.issuer);
        let new = query::vouched_address(self.store, provider, assertion);
        let (Some(mut identity), Ok(new)) = (identity, new) else {
            return;
        };

        if user.email.as_ref() != Some(&identity.email)
            || keys::USER_BY_EMAIL.get(self.store, new).is_some()
        {
            return;
        }

        identity.email = new.clone();
        keys::identity_of_user::put(self.store, user.id, &identity);
        self.replace_email(&mut user, identity.email);
        self.save_user(&mut user);
    }

    /// A role as it can be given now: the front desk of a space that is gone or archived is a
    /// member.
    fn usable_role(&self, role: Role) -> Role {
        self.check_role(role).map_or(Role::Member, |()| role)
    }

    /// Takes a missing name, and the role, plan and team, from the provider's claims.
    fn apply_claims(&mut self, id: UserId, assertion: &Assertion, other_admin: Option<UserId>) {
        let mut user = keys::USER.get(self.store, id).expect("accounts are never removed");
        let before = user.clone();

        if user.display_name.is_none() && assertion.name.is_some() {
            user.display_name.clone_from(&assertion.name);
            self.note(AccountEvent::Renamed { user: id });
        }

        // A claim demotes an administrator only if the proposer has named another one.
        let other_admin = other_admin.and_then(|other| keys::USER.get(self.store, other));
        let is_last_admin =
            user.is_admin() && !other_admin.is_some_and(|other| other.id != id && other.is_admin());
        if let Some(role) = assertion.role.map(|role| self.usable_role(role))
            && role != user.role
            && !is_last_admin
        {
            if user.is_admin() {
                self.withdraw_access_made_by(id);
            }
            user.role = role;
            self.secure(AccountEvent::RoleSet { user: id, role }, None);
        }

        // A plan or team that no longer exists is ignored. Only staff bring back a member who has
        // left.
        let is_member = !user.has_left();
        if let Some(plan) = assertion.plan.new_value()
            && is_member
            && plan.is_none_or(|plan| self.membership_plan(plan).is_ok())
        {
            self.set_plan(&mut user, plan);
        }
        if let Some(team) = assertion.team.new_value()
            && is_member
            && team.is_none_or(|team| self.team(team).is_ok())
        {
            self.set_team(&mut user, team, None);
        }

        if user != before {
            self.save_user(&mut user);
        }
    }
}
