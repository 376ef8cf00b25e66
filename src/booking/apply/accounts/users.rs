//! Account changes: registration, passwords, roles, suspension and erasure.

use crate::apply::{Applier, check_version};
use crate::model::{
    AccountEvent, Actor, AdmittedBy, Credential, Invite, Outcome, Payer, Preferences, Privacy,
    ProfileChange, Purpose, RecordKind, Refusal, Role, User, UserStatus,
};
use crate::rules::authorization::{self, Authority};
use crate::rules::statements::names::present_contact;
use crate::store::keys;
use crate::store::keys::pending_work::PendingWork;
use crate::store::lookups::is_proven_author;
use crate::values::{
    Added, Change, DisplayName, Email, MembershipPlanId, Month, PasswordHash, SessionId, Since,
    TokenHash, UserId, gate,
};

/// The most upcoming bookings that erasing or suspending an account cancels in one entry.
const MAX_CANCELLED: usize = 500;

impl Applier<'_> {
    /// Makes an account with a password, and uses up its invitation, if it has one.
    pub(in crate::apply) fn register_user(
        &mut self,
        email: Email,
        display_name: Option<DisplayName>,
        password_hash: PasswordHash,
        invite: Option<TokenHash>,
    ) -> Result<Outcome, Refusal> {
        if self.authority()? != Authority::All {
            return Err(Refusal::Forbidden);
        }
        self.require_passwords()?;

        // Checked before the address, so that a caller who may not register cannot learn which
        // addresses are taken.
        let invite = self.check_admission(&email, invite)?;
        self.check_email_is_free(&email)?;

        let by_staff = (self.actor != Actor::System).then_some(AdmittedBy::Staff);
        let user = self.create_user(email, display_name, invite.as_ref(), by_staff);
        self.set_password(user.id, password_hash);

        let Some(invite) = invite else {
            return Ok(Outcome::User(user));
        };

        // An invitation that was emailed proves the address.
        if invite.emailed.is_some() {
            self.mark_verified(user.id);
        }
        self.use_up(invite, user.id);
        Ok(Outcome::User(self.account(user.id)?))
    }

    /// Creates an account without a password, for an address that is not taken. It is a
    /// stranger's, unless the invitation or `admitted_by` admits it.
    pub(in crate::apply) fn create_user(
        &mut self,
        email: Email,
        display_name: Option<DisplayName>,
        invite: Option<&Invite>,
        admitted_by: Option<AdmittedBy>,
    ) -> User {
        self.keep_defaults_of_new_cluster();

        let id = UserId::assigned(self.stamp.index, self.ordinal());
        keys::USER_BY_EMAIL.put(self.store, &email, &id);
        let mut user = User {
            id,
            email: Some(email),
            display_name,
            role: invite.map_or(Role::Member, |invite| invite.role),
            plan: Added(None),
            status: UserStatus::Active,
            created_at: self.now(),
            version: 1,
            email_verified_at: None,
            privacy: Added(None),
            phone: Added(None),
            note: Added(None),
            next_plan: Added(None),
            team: Added(None),
            next_team: Added(None),
            joined_on: Added(self.is_enabled(gate::RECORDS_JOINING_DATES).then(|| self.today())),
            dates: Added(None),
            customer_ref: Added(None),
            standing: Added(None),
        };
        self.give_first_standing(&mut user, invite.map(Invite::admits_by).or(admitted_by));

        keys::USER.save(self.store, &user);
        self.index_staff(&user);
        self.totals().users += 1;
        self.note(AccountEvent::Registered { user: id, invite: invite.map(|invite| invite.id) });
        user
    }

    /// Changes a user's display name and privacy.
    pub(in crate::apply) fn change_profile(
        &mut self,
        id: UserId,
        change: ProfileChange,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        let mut user = self.account(id)?;
        check_version(expected_version, user.version)?;

        let old = user.privacy();
        let privacy = Privacy {
            show_on_plan: change.show_on_plan.unwrap_or(old.show_on_plan),
            bookable_by_others: change.bookable_by_others.unwrap_or(old.bookable_by_others),
        };
        // Nobody consents for another user.
        if privacy != old && self.actor != Actor::Member(id) {
            return Err(Refusal::Forbidden);
        }

        let name = change.display_name.new_value().filter(|name| *name != user.display_name);
        if name.is_none() && privacy == old {
            return Ok(Outcome::User(user));
        }

        if let Some(name) = name {
            self.keep_billing_name(&user);
            user.display_name = name;
            self.note(AccountEvent::Renamed { user: id });
        }
        if privacy != old {
            user.privacy = Added((privacy != Privacy::default()).then_some(privacy));
            self.note(AccountEvent::PrivacyChanged { user: id });
        }

        self.save_user(&mut user);
        Ok(Outcome::User(user))
    }

    pub(in crate::apply) fn change_password(
        &mut self,
        id: UserId,
        password_hash: PasswordHash,
        expected_credential: Option<u32>,
        keep_session: Option<SessionId>,
    ) -> Result<Outcome, Refusal> {
        self.account(id)?;
        let old = keys::CREDENTIAL.get(self.store, id);
        check_version(expected_credential, old.map_or(0, |old| old.version))?;

        self.set_password(id, password_hash);
        self.secure(AccountEvent::PasswordChanged { user: id }, keep_session);
        Ok(Outcome::Done)
    }

    /// Stores a password. A first one ends the invitations to set it.
    pub(in crate::apply) fn set_password(&mut self, id: UserId, password_hash: PasswordHash) {
        let old = keys::CREDENTIAL.get(self.store, id);
        if old.is_none() {
            self.forget_tokens(id, Purpose::Invitation);
        }

        let credential =
            Credential { password_hash, version: old.map_or(1, |old| old.version + 1) };
        keys::CREDENTIAL.put(self.store, id, &credential);
    }

    pub(in crate::apply) fn check_role(&self, role: Role) -> Result<(), Refusal> {
        authorization::check_role(self.store, role)
    }

    /// Changes a user's role, suspension and plan. `None` leaves each as it is.
    pub(in crate::apply) fn change_user(
        &mut self,
        id: UserId,
        role: Option<Role>,
        disabled: Option<bool>,
        plan: Change<MembershipPlanId>,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let mut user = self.account(id)?;
        check_version(expected_version, user.version)?;

        let role = role.unwrap_or(user.role);
        let status = match disabled {
            None => user.status,
            Some(true) => UserStatus::Disabled,
            Some(false) => UserStatus::Active,
        };

        if role != user.role {
            self.check_role(role)?;
        }
        if let Change::Set(plan) = plan {
            self.membership_plan(plan)?;
        }

        let gets_plan = plan.new_value().is_some_and(|plan| self.set_plan(&mut user, plan));
        let gets_role = user.role != role;
        let gets_status = user.status != status;
        let was_admin = user.is_admin();
        if gets_status {
            self.keep_former_suspension(&user);
        }
        if gets_role || gets_status || gets_plan {
            user.role = role;
            user.status = status;
            self.save_user(&mut user);
        }

        if gets_role {
            self.secure(AccountEvent::RoleSet { user: id, role }, None);
        }
        if gets_status && status == UserStatus::Disabled {
            self.follow_suspension(&user);
        } else if gets_status {
            self.secure(AccountEvent::Admitted { user: id }, None);
        }
        if was_admin && !user.is_admin() {
            self.withdraw_access_made_by(id);
        }
        Ok(Outcome::User(user))
    }

    /// Call this before a user gets another status, so that earlier statements keep their marks.
    fn keep_former_suspension(&mut self, user: &User) {
        if self.is_enabled(gate::KEEPS_SUSPENSIONS_BY_MONTH) {
            let month = self.month();
            let is_suspended = user.status == UserStatus::Disabled;
            keys::FORMER_SUSPENSION.keep_before(self.store, user.id, month, &is_suspended);
        }
    }

    /// Ends what a user who has just been suspended may no longer have. Their own bookings stay.
    fn follow_suspension(&mut self, user: &User) {
        self.secure(AccountEvent::Suspended { user: user.id }, None);
        self.leave_all_lists(user.id);
        // A suspended host cannot receive anybody.
        self.cancel_all(user.id, true);
        if let Some(team) = user.team()
            && self.is_enabled(gate::ENDS_INVITATIONS_ON_SUSPENSION)
        {
            self.withdraw_team_invitations_by(user.id, team);
        }
    }

    /// Erases an account, as far as one entry may. A timer or a repeated command does the rest.
    pub(in crate::apply) fn delete_user(&mut self, id: UserId) -> Result<Outcome, Refusal> {
        if !self.authority()?.covers(id) {
            return Err(Refusal::Forbidden);
        }
        let user = keys::USER.get(self.store, id).ok_or(Refusal::NotFound(RecordKind::User))?;
        self.check_own_erasure(&user)?;

        // Invoices may still need the name, so take it before the record is erased.
        let contact =
            (user.status != UserStatus::Erased).then(|| present_contact(self.store, &user));
        let last_day = self.last_day_to_invoice(&user);
        if self.actor == Actor::Member(id) && user.plan.is_some() {
            self.announce_notice(id);
        }
        self.erase(user);

        self.leave_all_lists(id);
        let (bookings_cancelled, has_more_bookings) = self.cancel_for_erasure(id);

        if let Some(contact) = contact {
            self.end_extras_of(Payer::Member(id), last_day);
            self.keep_names(id, &contact, last_day.map(Month::of));
        }

        let more = self.erase_traces(id, has_more_bookings);
        Ok(Outcome::Erased { bookings_cancelled, more })
    }

    /// Takes the next step of an erasure whose command nobody has repeated.
    pub(super) fn continue_erasure(&mut self, id: UserId) {
        let (_, has_more_bookings) = self.cancel_for_erasure(id);
        self.erase_traces(id, has_more_bookings);
    }

    /// Returns the number of cancelled bookings, and whether more are left.
    fn cancel_for_erasure(&mut self, id: UserId) -> (u32, bool) {
        let (cancelled, has_more) = self.cancel_some(id, false);

        // The reminder time was kept until now: see `erase`.
        if !has_more {
            keys::PREFERENCES.put_unless_default(self.store, id, &Preferences::default());
        }
        (cancelled, has_more)
    }

    /// Erases an account from texts, meetings, waitlists and series, as far as one entry may.
    /// Returns whether the erasure has more steps.
    fn erase_traces(&mut self, id: UserId, has_more_bookings: bool) -> bool {
        let has_more_info = self.erase_booking_info_of(id);
        let has_more_meetings = self.erase_from_meetings(id);
        let has_more_waits = self.erase_from_waits(id);
        let has_more_series = self.erase_from_series(id);
        let more = has_more_bookings
            || has_more_info
            || has_more_meetings
            || has_more_waits
            || has_more_series;

        // The proposer repeats the command, but it may crash or give up.
        if more && self.is_enabled(gate::FINISHES_LONG_WORK) {
            self.schedule_erasure_step(id);
        }
        more
    }

    /// Cancels a suspended user's upcoming bookings, and those of their guests.
    pub(super) fn cancel_upcoming(&mut self, user: UserId) {
        self.cancel_all(user, false);
    }

    /// Cancels upcoming bookings. What one entry leaves is cancelled before the next command.
    pub(in crate::apply) fn cancel_all(&mut self, user: UserId, only_guests: bool) {
        let (_, has_more) = self.cancel_some(user, only_guests);
        if has_more && self.is_enabled(gate::FINISHES_LONG_WORK) {
            self.defer(&PendingWork::Cancel { since: Since, user, only_guests });
        }
    }

    /// Cancels as many upcoming bookings as one entry may. Returns their number, and whether more
    /// are left.
    fn cancel_some(&mut self, user: UserId, only_guests: bool) -> (u32, bool) {
        let upcoming = if only_guests {
            self.upcoming_guests(user)
        } else {
            self.upcoming(user, MAX_CANCELLED + 1)
        };

        let mut count = 0;
        for booking in upcoming.iter().take(MAX_CANCELLED) {
            if self.is_entry_full() {
                return (count, true);
            }
            self.cancel(self.stored_booking(*booking));
            count += 1;
        }
        (count, upcoming.len() > MAX_CANCELLED)
    }

    /// Erases the personal data. The record stays, because bookings refer to it.
    fn erase(&mut self, mut user: User) {
        if user.status == UserStatus::Erased {
            return;
        }

        // Erase the address, and what is found through it.
        self.take_over_invitations_to_erase(&user);
        self.begin_address_erasure(&user);
        if let Some(email) = user.email.take() {
            keys::USER_BY_EMAIL.delete(self.store, &email);
            self.forget_invitations_of(&email);
        }

        // End every way into the account, and the access that it has given.
        keys::CREDENTIAL.delete(self.store, user.id);
        keys::INVITED.remove(self.store, user.id);
        if self.is_enabled(gate::ENDS_LINKS_AND_LOCKOUTS) {
            keys::LOCKOUT_ENDED.delete(self.store, user.id);
        }
        keys::SECOND_FACTOR.delete(self.store, user.id);
        self.drop_sessions_of(user.id, None);
        self.forget_feed(user.id);
        self.drop_room_feeds(user.id, |_| true);
        if keys::RUNNING_UNDO.get(self.store, user.id).is_some() {
            keys::RUNNING_UNDO.delete(self.store, user.id);
        }
        self.forget_identities_of(user.id);
        self.drop_api_tokens_of(user.id);
        self.withdraw_access_made_by(user.id);
        self.forget_one_time_tokens(user.id);
        self.forget_newcomer(&user);

        if user.status == UserStatus::Disabled {
            self.keep_former_suspension(&user);
        }
        user.status = UserStatus::Erased;
        self.erase_membership(&mut user);

        // Reminder timers are found through the user's reminder time, so it stays until the last
        // booking is cancelled.
        let preferences = keys::PREFERENCES.get(self.store, user.id).unwrap_or_default();
        let kept = Preferences {
            reminder_minutes: preferences.reminder_minutes,
            ..Preferences::default()
        };
        keys::PREFERENCES.put_unless_default(self.store, user.id, &kept);

        if self.is_enabled(gate::REMEMBERS_PROVEN_AUTHORS) && is_proven_author(self.store, &user) {
            keys::PROVEN_AUTHOR.insert(self.store, user.id);
        }

        user.display_name = None;
        user.privacy = Added(None);
        user.phone = Added(None);
        user.note = Added(None);
        user.customer_ref = Added(None);
        user.role = Role::Member;
        user.email_verified_at = None;
        self.save_user(&mut user);

        self.note(AccountEvent::Erased { user: user.id });
        self.totals().users -= 1;
        self.schedule_reply_sweep();
    }

    /// Stores the next version of an account. One with a verified address takes over the
    /// invitations to meetings that were sent to it.
    pub(in crate::apply) fn save_user(&mut self, user: &mut User) {
        user.version += 1;
        if self.is_enabled(gate::STORES_ADMISSION)
            && let Some(old) = keys::USER.get(self.store, user.id)
        {
            self.admit_for_gains(&old, user);
            self.end_tokens_of_former_role(&old, user);
            self.compare_entry(&old, user);
        }

        keys::USER.save(self.store, user);
        self.index_staff(user);
        self.note_changed_payer(Payer::Member(user.id));
        if user.is_active() && user.email_verified_at.is_some() {
            self.take_over_invitations(user, 0);
        }
    }
}
