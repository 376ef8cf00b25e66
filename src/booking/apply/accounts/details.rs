//! An administrator's changes of an account's details.
//!
//! These are the name, address, phone number, staff note, team and next plan.

use super::standing::check_may_be_stranger;
use crate::apply::{Applier, check_version};
use crate::model::{
    AccountDetailsChange, AccountEvent, Actor, Outcome, Payer, Refusal, Role, User, UserStatus,
};
use crate::store::keys;
use crate::values::{Added, Change, MembershipPlanId, Since, UserId};

impl Applier<'_> {
    /// Changes an account's role, suspension, plan and details. `None` leaves each as it is.
    pub(in crate::apply) fn change_account(
        &mut self,
        id: UserId,
        role: Option<Role>,
        disabled: Option<bool>,
        mut plan: Change<MembershipPlanId>,
        mut details: AccountDetailsChange,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        let admitted = details.admitted.take();
        let changes_more = role.is_some()
            || disabled.is_some()
            || !plan.is_keep()
            || details != AccountDetailsChange::default();
        if !changes_more && let Some(admitted) = admitted {
            return self.set_admitted(id, admitted, expected_version);
        }
        self.postpone_if_asked(id, &mut plan, &mut details.membership);

        // The details are checked first and written last, since `change_user` does both.
        self.check_details(id, role, &details, expected_version)?;
        if let Some(admitted) = admitted {
            check_may_be_stranger(role.unwrap_or(self.account(id)?.role), admitted)?;
        }
        self.change_user(id, role, disabled, plan, expected_version)?;
        let changed = self.change_details(id, details);

        // This comes last, so that it also holds against new terms.
        match admitted {
            Some(admitted) => self.set_admitted(id, admitted, None),
            None => Ok(Outcome::User(changed)),
        }
    }

    /// Checks a change of an account's details. `role` is the role that the same command gives.
    fn check_details(
        &self,
        id: UserId,
        role: Option<Role>,
        details: &AccountDetailsChange,
        expected_version: Option<u32>,
    ) -> Result<(), Refusal> {
        self.require_admin()?;
        let user = self.account(id)?;
        check_version(expected_version, user.version)?;
        self.check_membership(&user, &details.membership)?;

        let new_email = details.email.as_ref().filter(|email| user.email.as_ref() != Some(email));
        let Some(new_email) = new_email else {
            return Ok(());
        };

        // The holder of the new address can reset the password, and would stay an administrator
        // after losing their own role.
        let is_or_becomes_admin = user.role == Role::Admin || role == Some(Role::Admin);
        if is_or_becomes_admin && self.actor != Actor::Operator {
            return Err(Refusal::Forbidden);
        }
        self.check_email_is_free(new_email)
    }

    /// Stores a change that [`Self::check_details`] has accepted.
    pub(in crate::apply) fn change_details(
        &mut self,
        id: UserId,
        details: AccountDetailsChange,
    ) -> User {
        let mut user = keys::USER.get(self.store, id).expect("accounts are never removed");
        let before = user.clone();

        if details.display_name.alters(user.display_name.as_ref()) {
            user.display_name = details.display_name.value();
            self.note(AccountEvent::Renamed { user: id });
        }
        if let Some(email) = details.email.filter(|email| user.email.as_ref() != Some(email)) {
            self.replace_email(&mut user, email);
            let was_verified = user.email_verified_at.take().is_some();
            if details.revoke_access {
                self.revoke_all_access(id);
            } else if was_verified {
                self.mark_second_factor_as_owners(id);
            }
        }
        if details.phone.alters(user.phone.as_ref()) {
            user.phone = Added(details.phone.value());
            self.note(AccountEvent::PhoneChanged { user: id });
        }
        if details.note.alters(user.note.as_ref()) {
            user.note = Added(details.note.value());
            self.note(AccountEvent::NoteChanged { user: id });
        }
        if let Some(number) = details.customer_ref.0.new_value()
            && number != *user.customer_ref
        {
            user.customer_ref = Added(number);
            self.note(AccountEvent::CustomerRefChanged { since: Since, user: id });
        }
        if let Some(change) = details.billing.into_inner() {
            self.store_billing(Payer::Member(id), change);
        }
        self.change_membership(&mut user, &details.membership);

        if user != before {
            self.save_user(&mut user);
        }
        if details.cancel_bookings && user.status == UserStatus::Disabled {
            self.cancel_upcoming(id);
        }
        user
    }

    /// Keeps a confirmed second factor from ending with a password reset, although the account's
    /// new address is unverified. See [`Self::end_credentials`].
    fn mark_second_factor_as_owners(&mut self, user: UserId) {
        if let Some(mut factor) = keys::SECOND_FACTOR.get(self.store, user) {
            factor.is_owners = Added(factor.confirmed_at.is_some().then_some(()));
            keys::SECOND_FACTOR.put(self.store, user, &factor);
        }
    }

    /// Ends every way into an account. It is left as an imported one is: its member can be invited.
    fn revoke_all_access(&mut self, user: UserId) {
        let factor = keys::SECOND_FACTOR.get(self.store, user);
        keys::SECOND_FACTOR.delete(self.store, user);
        if factor.is_some_and(|factor| factor.confirmed_at.is_some()) {
            self.note(AccountEvent::SecondFactorOff { user });
        }

        self.remove_credentials(user);
        self.drop_api_tokens_of(user);
        self.drop_feed(user);
        self.drop_room_feeds(user, |_| true);
        self.forget_identities_of(user);
        keys::INVITED.remove(self.store, user);
    }
}
