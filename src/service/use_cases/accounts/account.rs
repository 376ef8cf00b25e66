//! Accounts: registration, and a user's own profile, password, data export and erasure.
//!
//! Passwords are hashed before anything is proposed. With an `Idempotency-Key` a retried
//! registration gets the account that the first attempt made.

use std::net::IpAddr;

use mesto_booking::model::{
    ApiToken, Billing, Booking, Invite, LinkedIdentity, MembershipPlan, OneTimeToken, Pass, Payer,
    Preferences, ProfileChange, Role, SecondFactor, Session, TeamInvitation, User,
};
use mesto_booking::query::{MAX_PAGE_ITEMS, WaitlistPosition, must_verify};
use mesto_booking::rules::bookings::dry_run::check_registration;
use mesto_booking::rules::statements::names;
use mesto_booking::values::{DisplayName, Email, Name, PasswordHash, TokenHash, UserId};
use mesto_booking::{Actor, Command, DedupKey, Fingerprint, Instant, Outcome, query};

use super::{
    email_links::submitted_hash, passwords::Password, sessions::open_sessions, stored_command,
};
use crate::shared::entropy::random;
use crate::shared::failure::unexpected;
use crate::shared::rate_limiter::too_many;
use crate::shared::{
    Caller, Consistency, Context, Failure, IdempotencyKey, Indexed, MAX_EXPORT_BOOKINGS, Proposed,
    ReadView, ShownBooking, Write, boxed,
};
use crate::use_cases::bookings::history::page;
use crate::use_cases::meetings::visitors;
use crate::use_cases::memberships::assignments::desks_of;
use crate::use_cases::statements::sales::{Sale, sales_of_member};
use crate::use_cases::write::outcome;
use crate::use_cases::{AssignedDesk, Listing, Service, ShownVisitor};

/// An account to be made.
#[derive(Debug, Clone)]
pub struct NewAccount {
    /// Must not be taken.
    pub email: Email,
    pub display_name: Option<DisplayName>,
    pub password: Password,
    /// The invitation's token as it was sent, which may be malformed.
    pub invite: Option<String>,
}

/// Everything that is stored about a user.
#[derive(Debug, Clone)]
pub struct AccountExport {
    pub user: User,
    pub billing: Option<Billing>,
    /// A new address that is not confirmed yet.
    pub requested_email: Option<Email>,
    pub sessions: Vec<Session>,
    pub api_tokens: Vec<ApiToken>,
    /// The second factor, if one was set up.
    pub second_factor: Option<SecondFactor>,
    pub identities: Vec<LinkedIdentity>,
    /// Tokens that went out by mail and were not used.
    pub email_tokens: Vec<OneTimeToken>,
    /// Invitations that the user made, used, or was sent.
    pub invites: Vec<Invite>,
    pub preferences: Preferences,
    /// When the calendar feed was opened, if it is.
    pub feed_since: Option<Instant>,
    pub waits: Vec<WaitlistPosition>,
    pub plan: Option<MembershipPlan>,
    pub passes: Vec<Pass>,
    pub sales: Vec<Sale>,
    /// The name of the team.
    pub team: Option<Name>,
    pub team_invitations: Vec<TeamInvitation>,
    /// The newest meetings that the user is invited to.
    pub attending: Vec<ShownBooking>,
    /// Likewise, those that they have declined.
    pub declined: Vec<ShownBooking>,
    pub visitors: Vec<ShownVisitor>,
    pub desks: Vec<AssignedDesk>,
    /// Bookings, newest first.
    pub bookings: Vec<ShownBooking>,
    /// There are more bookings than an export holds.
    pub truncated: bool,
}

impl Service {
    /// Creates an account. With an idempotency key, the salt is derived from the key and the email,
    /// so that a retry gives the same hash and the hash can replace the password in the
    /// fingerprint.
    ///
    /// # Errors
    /// Fails if the account is refused, too many registrations from this address were refused, or
    /// the hashing queue is full.
    #[boxed]
    pub async fn register(
        &self,
        context: &Context,
        key: Option<&IdempotencyKey>,
        address: IpAddr,
        account: NewAccount,
    ) -> Result<Indexed<User>, Failure> {
        let limit_key = format!("address {address}");
        self.failures_by_address.check(&limit_key, self.now_ms()).map_err(too_many)?;
        self.require_passwords().await?;

        let created = self.create_account(context, key, account).await;

        // Successful registrations are not counted, because a whole office may register at once.
        if let Err(Failure::Refused(refused)) = &created
            && !refused.refusal.is_transient()
        {
            self.failures_by_address.failed(&limit_key, self.now_ms());
        }
        created
    }

    async fn create_account(
        &self,
        context: &Context,
        key: Option<&IdempotencyKey>,
        account: NewAccount,
    ) -> Result<Indexed<User>, Failure> {
        let NewAccount { email, display_name, password, invite } = account;

        // A malformed token matches no invitation. It is proposed anyway, so that a retry gets the
        // same reply as the first attempt.
        let invite = invite.map(|text| submitted_hash(&text));
        let dedup = key.map_or_else(
            || self.node_key(),
            |key| DedupKey::for_anonymous(email.as_str(), key.as_str()),
        );

        self.check_new_password("/password", &password).await?;
        self.check_registration(dedup, &email, invite).await?;
        let hash = self.hash(key, &format!("register {email}"), password).await?;

        let name = display_name.as_ref().map_or("", DisplayName::as_str);
        let fingerprint = Fingerprint::of(&[
            b"POST /users",
            email.as_str().as_bytes(),
            name.as_bytes(),
            hash.expose().as_bytes(),
            invite.as_ref().map_or(&[], |invite| &invite.expose()[..]),
        ]);

        let command = Command::RegisterUser { email, display_name, password_hash: hash, invite };
        let proposed = self.propose_as(context, Actor::System, dedup, fingerprint, command).await?;
        outcome!(proposed, User)
    }

    /// Rejects a registration that the rules would refuse before hashing its password, because
    /// hashing delays other users' sign-ins. The timing reveals no more than the response does.
    ///
    /// # Errors
    /// Returns the rules' refusal. A retry passes the check, so that it gets the same reply as the
    /// first attempt.
    async fn check_registration(
        &self,
        dedup: DedupKey,
        email: &Email,
        invite: Option<TokenHash>,
    ) -> Result<(), Failure> {
        let reader = |view: &ReadView<'_>| {
            let stamp = view.stamp();
            // Any stored reply under the key counts, so the fingerprint does not matter.
            let is_retry =
                query::stored_reply(view.store, dedup, Fingerprint::of(&[]), stamp).is_some();
            let refusal = check_registration(view.store, stamp.now, email, invite).err();
            if is_retry { None } else { refusal }
        };

        if self.read_local(reader)?.value.is_none() {
            return Ok(());
        }

        // This node may be behind.
        let indexed = self.read(None, Consistency::Linearizable, reader).await?;
        match indexed.value {
            Some(refusal) => Err(Failure::refused(refusal, indexed.index)),
            None => Ok(()),
        }
    }

    /// The caller's account.
    #[boxed]
    pub async fn me(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<User>, Failure> {
        let indexed = self
            .read(Some(caller), consistency, |view| query::user(view.store, caller.user))
            .await?;
        indexed.found_or(Failure::Unauthenticated)
    }

    /// Changes the caller's name and privacy.
    ///
    /// # Errors
    /// Fails if the account has another version by now.
    #[boxed]
    pub async fn change_profile(
        &self,
        caller: &Caller,
        write: &Write,
        change: ProfileChange,
        expected_version: Option<u32>,
    ) -> Result<Indexed<User>, Failure> {
        if change == ProfileChange::default() {
            return self.me(caller, Consistency::Linearizable).await;
        }

        let command = stored_command::change_profile(caller.user, change, expected_version);
        let proposed = self.propose(caller.actor(), write, command).await?;
        outcome!(proposed, User)
    }

    /// Changes the caller's password and closes the caller's other sessions.
    ///
    /// # Errors
    /// Fails if the current password is wrong or too many attempts failed.
    #[boxed]
    pub async fn change_password(
        &self,
        context: &Context,
        caller: &Caller,
        key: Option<&IdempotencyKey>,
        current: Password,
        new: Password,
    ) -> Result<u64, Failure> {
        self.require_passwords().await?;

        // The key changes when a lockout is ended, so that the count of failures starts again.
        let since = self.read_local(|view| query::lockout_ended(view.store, caller.user))?;
        let limit_key = format!("password of {} since {}", caller.user, since.value);
        self.failures_by_account.check(&limit_key, self.now_ms()).map_err(too_many)?;

        self.check_new_password("/new_password", &new).await?;
        let credential = self
            .read(Some(caller), Consistency::Linearizable, |view| {
                query::credential(view.store, caller.user)
            })
            .await?
            .value
            .ok_or_else(|| {
                let why = "this account has no password; set one with a password reset";
                Failure::field("/current_password", "no_password", why)
            })?;

        // The fingerprint is stored, so it is made from the slow hash and not from the password.
        let hash = self.hash(key, &format!("password {}", caller.user), new).await?;
        let fingerprint = Fingerprint::of(&[b"POST /me/password", hash.expose().as_bytes()]);
        let write = Write {
            max_amount: None,
            terms_start: Default::default(),
            context: context.clone(),
            key: key.cloned(),
            fingerprint,
        };

        // A retry of a successful change carries what is now the old password. Such a retry is
        // recognised because the new password, with the salt derived from the key, hashes to the
        // stored value.
        let is_retry = key.is_some() && hash == credential.password_hash;
        if !is_retry {
            let turn = self.passwords.turn().await?;
            // Guesses that waited together are counted one by one, as those at a sign-in.
            self.failures_by_account.check(&limit_key, self.now_ms()).map_err(too_many)?;

            let stored = Some(credential.password_hash.expose().to_owned());
            let (matches, _turn) = self.passwords.verify(turn, current, stored).await;
            if !matches {
                // It may still be a retry, if the password was changed once more in between.
                let replayed =
                    self.replay_or(caller.actor(), &write, Failure::BadCredentials).await;
                if replayed.is_err() {
                    self.failures_by_account.failed(&limit_key, self.now_ms());
                }
                return Ok(replayed?.index);
            }
            self.failures_by_account.succeeded(&limit_key);
        }

        let command = Command::ChangePassword {
            user: caller.user,
            password_hash: hash,
            expected_credential: Some(credential.version),
            keep_session: Some(caller.session()?),
        };
        Ok(self.propose(caller.actor(), &write, command).await?.index)
    }

    /// Everything that is stored about the caller.
    #[boxed]
    pub async fn export(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<AccountExport>, Failure> {
        let Indexed { value, index } = self
            .read_own(caller, consistency, |view| {
                let user = query::user(view.store, caller.user)?;
                Some(export_without_bookings(view, user))
            })
            .await?;
        let mut export = value.ok_or(Failure::Unauthenticated)?;

        // Page by page, so that a long history does not hold the state's lock; each page is a view
        // of its own.
        let mut listing = Listing::newest(None, MAX_PAGE_ITEMS);
        loop {
            let (items, next) = self.read_local(|view| page(view, caller.user, listing))?.value;
            export.bookings.extend(items);

            let Some(next) = next else {
                break;
            };
            if export.bookings.len() >= MAX_EXPORT_BOOKINGS {
                export.truncated = true;
                break;
            }

            listing.order = listing.order.continued(next);
            tokio::task::yield_now().await;
        }

        Ok(Indexed { value: export, index })
    }

    /// Erases the caller's account: personal data, credential and sessions go, upcoming bookings
    /// are cancelled.
    ///
    /// # Errors
    /// Fails if the sign-in was too long ago or the command could not be decided, with
    /// [`Failure::After`] if a later step failed. An administrator can finish an incomplete
    /// erasure.
    #[boxed]
    pub async fn erase(&self, caller: &Caller, write: &Write) -> Result<u64, Failure> {
        let user = caller.user;
        let proposed = match self.require_fresh_sign_in(caller).await {
            // The first attempt may have closed the session just now.
            Err(Failure::Unauthenticated) => self.replay_after_sign_out(user, write).await?,
            Err(failure) => return Err(failure),
            Ok(()) => {
                let command = Command::DeleteUser { user };
                self.propose(Actor::Member(user), write, command).await?
            }
        };

        self.finish_erasure(&write.context, user, proposed).await
    }

    /// Whether the caller is the only administrator, as this node knows.
    #[boxed]
    pub async fn is_only_admin(&self, caller: &Caller) -> Result<bool, Failure> {
        Ok(caller.role == Role::Admin && self.other_admin(caller.user).await?.is_none())
    }

    /// Replays the result of an erasure whose first attempt closed the caller's session, and
    /// finishes it if it broke off.
    ///
    /// # Errors
    /// [`Failure::Unauthenticated`] where this is no retry of such a call.
    #[boxed]
    pub async fn replay_erasure(&self, user: UserId, write: &Write) -> Result<u64, Failure> {
        let proposed = self.replay_after_sign_out(user, write).await?;
        self.finish_erasure(&write.context, user, proposed).await
    }

    /// Repeats an erasure while the state machine reports that more is left, and returns the last
    /// log index.
    ///
    /// # Errors
    /// Fails with [`Failure::After`] if more is left after the last step. Erasing again continues.
    pub(super) async fn finish_erasure(
        &self,
        context: &Context,
        user: UserId,
        mut proposed: Proposed,
    ) -> Result<u64, Failure> {
        let mut steps_left = self.limits.erasure_steps;
        loop {
            match proposed.outcome {
                Outcome::Erased { more: false, .. } => return Ok(proposed.index),
                Outcome::Erased { .. } if steps_left == 0 => return Err(Failure::Busy.after()),
                Outcome::Erased { .. } => steps_left -= 1,
                _ => return Err(unexpected()),
            }

            // The user is erased by now and can no longer act.
            let command = Command::DeleteUser { user };
            proposed = self
                .propose(Actor::System, &Write::unkeyed(context), command)
                .await
                .map_err(Failure::after)?;
        }
    }

    /// Hashes a new password. With an idempotency key, a retry in the same `scope` gets the same
    /// hash.
    pub(crate) async fn hash(
        &self,
        key: Option<&IdempotencyKey>,
        scope: &str,
        password: Password,
    ) -> Result<PasswordHash, Failure> {
        let salt = match key {
            None => random(self.entropy()),
            Some(key) => salt_of(scope, key),
        };

        let turn = self.passwords.turn().await?;
        let password = password.for_format(self.replica.format());
        let phc = self.passwords.hash(turn, password, salt).await;
        PasswordHash::new(phc)
            .map_err(|_| Failure::Internal("a password's hash is not in PHC form"))
    }
}

/// Collects the data stored about a user, except for the bookings.
fn export_without_bookings(view: &ReadView<'_>, user: User) -> AccountExport {
    // Invitations go to an address, so they are hidden from a user who must still verify it.
    let mut listing = query::listing_attendee(view.store, user.id, None, usize::MAX).items;
    let own = |booking: &Booking| query::own_attendee(view.store, booking, user.id);
    let is_hidden = view.caller.is_some_and(|caller| caller.must_verify);
    listing.retain(|booking| !is_hidden && own(booking).is_some());
    let is_invited = |booking: &Booking| own(booking).is_some_and(|own| own.is_invited());
    let (attending, declined): (Vec<_>, Vec<_>) = listing.into_iter().partition(is_invited);
    let reader = Actor::Member(user.id);
    let show = |booking: &Booking| view.show(booking, reader);

    let team_invitations = match &user.email {
        Some(email) if !must_verify(view.store, &user) => {
            query::team_invitations_to(view.store, email)
        }
        _ => Vec::new(),
    };

    AccountExport {
        billing: names::billing(view.store, Payer::Member(user.id)),
        requested_email: query::requested_email(view.store, user.id),
        sessions: open_sessions(view, user.id),
        api_tokens: query::api_tokens_of_user(view.store, user.id),
        second_factor: query::second_factor(view.store, user.id),
        identities: query::identities_of_user(view.store, user.id),
        email_tokens: query::one_time_tokens_of_user(view.store, user.id),
        invites: query::invites_about(view.store, &user),
        preferences: query::preferences(view.store, user.id),
        feed_since: query::feed(view.store, user.id).map(|feed| feed.created_at),
        waits: query::waits_of_user(view.store, user.id),
        plan: query::plan_of_user(view.store, user.id),
        passes: query::passes(view.store, user.id),
        sales: sales_of_member(view, &user),
        team: user.team().and_then(|id| query::team(view.store, id)).map(|team| team.name),
        attending: attending.iter().map(show).collect(),
        declined: declined.iter().map(show).collect(),
        visitors: query::visitors_of(view.store, user.id)
            .into_iter()
            .filter_map(|visitor| visitors::shown(view, visitor))
            .collect(),
        team_invitations,
        desks: desks_of(view, user.id),
        bookings: Vec::new(),
        truncated: false,
        user,
    }
}

/// Derives a salt from an idempotency key.
fn salt_of(scope: &str, key: &IdempotencyKey) -> [u8; 16] {
    let mut hasher =
        blake3::Hasher::new_derive_key("mesto 2026 salt of a password set under a key");
    hasher.update(&u64::try_from(scope.len()).unwrap_or(u64::MAX).to_be_bytes());
    hasher.update(scope.as_bytes());
    hasher.update(key.as_str().as_bytes());

    let mut salt = [0; 16];
    salt.copy_from_slice(&hasher.finalize().as_bytes()[..16]);
    salt
}
