//! User administration: details, roles, suspension, erasure and password resets by the operator.

use mesto_booking::model::{
    AccountDetailsChange, AccountEvent, AdmittedBy, EventKind, StandingState, User,
};
use mesto_booking::query::{is_address_in_doubt, is_unproven};
use mesto_booking::values::{Change, Email, UserId};
use mesto_booking::{Command, Fingerprint, query};

use super::{
    invites::RequestedRole,
    passwords::Password,
    stored_command::{self, AccountName, UserChangeDraft},
};
use crate::shared::{Admin, Consistency, Failure, Indexed, ReadView, Staff, Write, boxed, text};
use crate::use_cases::write::outcome;
use crate::use_cases::{MembershipRequest, Service};

/// Changes to an account, applied atomically.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct UserChange {
    /// The role from now on.
    pub role: Option<RequestedRole>,
    /// Suspended or not.
    pub disabled: Option<bool>,
    /// The membership plan from now on, by id or name, or none.
    pub plan: Change<String>,
    pub details: AccountDetailsChange,
    pub membership: MembershipRequest,
    /// Only if the account still has this version.
    pub expected_version: Option<u32>,
}

impl Service {
    /// An account, by id or email; an erased one by id only.
    #[boxed]
    pub async fn user(
        &self,
        admin: &Admin,
        consistency: Consistency,
        name: &str,
    ) -> Result<Indexed<User>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| user_named(view, name))
            .await?
            .found_or(Failure::NotFound("user"))
    }

    /// Finds the user to book for in a space, by id or email. Staff who manage the space may book
    /// there for anyone, so they may learn whether the account exists.
    ///
    /// # Errors
    /// Fails if there is no such space or account, or the space is not theirs to manage.
    #[boxed]
    pub async fn booked_for(
        &self,
        staff: &Staff,
        space: &str,
        name: &str,
    ) -> Result<UserId, Failure> {
        self.read(staff, Consistency::Linearizable, |view| {
            let space =
                query::space_by_id_or_slug(view.store, space).ok_or(Failure::NotFound("space"))?;
            if view.caller.is_some_and(|caller| !caller.manages(space.id)) {
                return Err(Failure::Forbidden);
            }

            let user = user_named(view, name).ok_or(Failure::NotFound("user"))?;
            check_recipient(view, name, &user)?;
            Ok(user.id)
        })
        .await?
        .value
    }

    /// Changes an account, named by id or email.
    ///
    /// # Errors
    /// Fails if the user does not exist or has another version.
    #[boxed]
    pub async fn change_user(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
        change: UserChange,
    ) -> Result<Indexed<User>, Failure> {
        let UserChange { role, disabled, plan, details, membership, expected_version } = change;

        // Errors of these lookups are raised only in the proposal, where a retry still gets its
        // first reply: the address may have another holder by now, or none.
        let found = self
            .read_as_admin(admin, |view| {
                let user = user_named(view, name).ok_or(Failure::NotFound("user"))?;
                let gives_terms = plan.is_set() || grants_membership(&membership);
                let gives_details = details.billing.is_some() || details.phone.is_set();
                if details.admitted.get() != Some(true) && (gives_terms || gives_details) {
                    check_recipient(view, name, &user)?;
                }
                if role.as_ref().is_some_and(|role| needs_proof(admin, role)) {
                    check_recipient_of_role(view, name, &user)?;
                }
                let resolved = membership.resolve(view, user.id, plan.as_ref())?;
                Ok((user, resolved))
            })
            .await
            .and_then(Indexed::transpose);
        let role = match &role {
            None => Ok(None),
            Some(requested) => self.role(admin, requested).await.map(Some),
        };
        let plan = match &plan {
            // A plan with dates is part of the details.
            _ if !membership.plan_dates.is_empty() => Ok(Change::Keep),
            Change::Set(name) => self.plan_for_user(admin, "/plan", name).await.map(Change::Set),
            Change::Clear => Ok(Change::Clear),
            Change::Keep => Ok(Change::Keep),
        };

        let old = found.as_ref().ok().map(|Indexed { value: (user, _), .. }| user.clone());
        let command = found.and_then(|Indexed { value: (user, membership), .. }| {
            Ok(stored_command::change_user(UserChangeDraft {
                user: user.id,
                role: role?,
                disabled,
                plan: plan?,
                details: AccountDetailsChange { membership, ..details },
                expected_version,
            }))
        });
        let proposed = self.propose_or_replay(admin.actor(), write, command).await;
        let proposed = proposed.map_err(|failure| membership.at_field(failure))?;

        // If the address changed, the old one is told, and the new one may need verifying.
        if let Some(old) = &old {
            self.tell_old_address(old);
        }
        let changed = outcome!(proposed, User)?;
        if old.is_some_and(|old| old.email != changed.value.email) {
            self.send_needed_verification(&write.context, changed.value.id).await;
        }
        Ok(changed)
    }

    /// Erases an account, named by id or email, as its user could.
    ///
    /// # Errors
    /// Fails if there is no such user. Refuses an administrator's own account: erasing that takes a
    /// recent sign-in.
    #[boxed]
    pub async fn erase_user(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
    ) -> Result<u64, Failure> {
        let found = self.user(admin, Consistency::Linearizable, name).await;
        let user = found.and_then(|user| match admin.caller() {
            Some(caller) if caller.user == user.value.id => Err(Failure::Forbidden),
            _ => Ok(user.value.id),
        });

        let command = user.clone().map(|user| Command::DeleteUser { user });
        let proposed = self.propose_or_replay(admin.actor(), write, command).await?;

        // A retry by address finds no account, because the first attempt has erased the address.
        let erased = match user {
            Ok(user) => Some(user),
            Err(_) => {
                let read = self.read_local(|view| user_erased_at(view, proposed.index));
                read.map_err(Failure::after)?.value
            }
        };
        match erased {
            Some(user) => self.finish_erasure(&write.context, user, proposed).await,
            None => Ok(proposed.index),
        }
    }

    /// Replaces a user's password and closes all their sessions, for the operator; `name` is an id
    /// or an email.
    ///
    /// # Errors
    /// Fails if there is no such user.
    #[boxed]
    pub async fn set_password_as_operator(
        &self,
        write: &Write,
        name: &str,
        password: Password,
    ) -> Result<u64, Failure> {
        self.check_new_password("/password", &password).await?;
        let operator = Admin::Operator;

        let scope = format!("password of {name}, by the operator");
        let password_hash = self.hash(write.key.as_ref(), &scope, password).await?;

        // The request's own fingerprint is a fast hash of the password, and must not be stored.
        let write = Write {
            max_amount: None,
            terms_start: Default::default(),
            context: write.context.clone(),
            key: write.key.clone(),
            fingerprint: Fingerprint::of(&[scope.as_bytes(), password_hash.expose().as_bytes()]),
        };

        let user = self.user(&operator, Consistency::Linearizable, name).await;
        let command = user.map(|user| Command::ChangePassword {
            user: user.value.id,
            password_hash,
            expected_credential: None,
            keep_session: None,
        });
        Ok(self.propose_or_replay(operator.actor(), &write, command).await?.index)
    }

    /// Gives a user another role; `name` is an id or an email.
    ///
    /// # Errors
    /// Fails if there is no such user, or the state machine refuses.
    #[boxed]
    pub async fn set_role(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
        role: &RequestedRole,
    ) -> Result<Indexed<User>, Failure> {
        let checked = self.read_as_admin(admin, |view| match user_named(view, name) {
            Some(user) if needs_proof(admin, role) => check_recipient_of_role(view, name, &user),
            _ => Ok(()),
        });
        let checked = checked.await.and_then(Indexed::transpose);
        let command = self.role(admin, role).await.and_then(|role| {
            checked?;
            let account = parse_account_name(name).ok_or(Failure::NotFound("user"))?;
            Ok(stored_command::set_role(account, role))
        });
        let proposed = self.propose_or_replay(admin.actor(), write, command).await?;
        outcome!(proposed, User)
    }
}

fn parse_account_name(name: &str) -> Option<AccountName> {
    match text::parse::<Email>(name) {
        Ok(email) => Some(AccountName::Email(email)),
        Err(_) => name.trim().parse().ok().map(AccountName::Id),
    }
}

/// Whether a role goes to an address only if that is proven. The operator is exempt, because a new
/// site has nobody who could admit its first administrator.
fn needs_proof(admin: &Admin, role: &RequestedRole) -> bool {
    admin.caller().is_some() && *role != RequestedRole::Member
}

/// Whether a request gives a team, a future plan or team, or the right to manage a team.
fn grants_membership(request: &MembershipRequest) -> bool {
    matches!(request.team, Change::Set(_))
        || matches!(request.next_plan, Change::Set((Some(_), _)))
        || matches!(request.next_team, Change::Set((Some(_), ..)))
        || request.manages_team == Some(true)
}

/// The account that an id or an email address names.
pub(crate) fn user_named(view: &ReadView<'_>, name: &str) -> Option<User> {
    match name.trim().parse::<UserId>() {
        Ok(id) => query::user(view.store, id),
        Err(_) => query::user_by_email(view.store, &text::parse(name).ok()?),
    }
}

/// Checks that an account may be given something under this name. An address denotes its owner, who
/// need not be the person who registered it. An id denotes the account, so the giver vouches for
/// it.
pub(crate) fn check_recipient(view: &ReadView<'_>, name: &str, user: &User) -> Result<(), Failure> {
    if name.trim().parse::<UserId>().is_err() && is_address_in_doubt(view.store, user) {
        return Err(Failure::AddressUnproven);
    }
    Ok(())
}

/// Returns the user whom the log entry at `index` erased, if any.
fn user_erased_at(view: &ReadView<'_>, index: u64) -> Option<UserId> {
    query::events_of_entry(view.store, index).find_map(|event| match event.kind {
        EventKind::Identity(AccountEvent::Erased { user }) => Some(user),
        _ => None,
    })
}

/// As [`check_recipient`]. A link to join admits whatever address is typed into it, which is too
/// little for a role.
fn check_recipient_of_role(view: &ReadView<'_>, name: &str, user: &User) -> Result<(), Failure> {
    let is_by_link = user.standing_state() == Some(StandingState::Admitted(AdmittedBy::JoinLink));
    if is_by_link && name.trim().parse::<UserId>().is_err() && is_unproven(view.store, user) {
        return Err(Failure::AddressUnproven);
    }
    check_recipient(view, name, user)
}
