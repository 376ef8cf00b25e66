//! Queries of single sign-on, and the rules that find the account for an assertion.

use crate::model::{
    Assertion, Denial, Invite, LinkedIdentity, PrivateKey, Provider, Role, User, Wrappable,
};
use crate::store::{Store, keys};
use crate::values::{Email, Instant, ProviderId, UserId};

/// The account that an assertion signs in to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SsoAccount {
    /// It has this identity already.
    Linked(User),
    /// It has the verified address, and gets the identity.
    SameAddress {
        user: User,
        email: Email,
        /// Whether another person may have registered the address, so that the account's
        /// credentials must be removed.
        is_unproven: bool,
    },
    New {
        email: Email,
        invite: Option<Invite>,
    },
}

impl SsoAccount {
    /// Returns the account whose second factor must be proven. An unproven member's second factor
    /// may belong to a stranger, so it is removed instead. Staff are exempt, because a person who
    /// knew them gave them their role.
    pub fn guarded_by_second_factor(&self) -> Option<&User> {
        match self {
            Self::Linked(user) => Some(user),
            Self::SameAddress { user, is_unproven, .. } => {
                (!is_unproven || user.role != Role::Member).then_some(user)
            }
            Self::New { .. } => None,
        }
    }

    pub fn existing(&self) -> Option<&User> {
        match self {
            Self::Linked(user) | Self::SameAddress { user, .. } => Some(user),
            Self::New { .. } => None,
        }
    }
}

/// Identity providers, oldest first.
pub fn providers(store: &dyn Store) -> Vec<Provider> {
    keys::PROVIDER.all(store)
}

pub fn provider(store: &dyn Store, id: ProviderId) -> Option<Provider> {
    keys::PROVIDER.get(store, id)
}

pub fn client_secret(store: &dyn Store, id: ProviderId) -> Option<Wrappable<PrivateKey>> {
    keys::CLIENT_SECRET.get(store, id)
}

pub fn identities_of_user(store: &dyn Store, user: UserId) -> Vec<LinkedIdentity> {
    keys::identity_of_user::all(store, user)
}

pub fn allows_passwords(store: &dyn Store) -> bool {
    !keys::passwords_off::get(store)
}

/// The account that an assertion signs in to, or why there is none.
pub fn sso_account(
    store: &dyn Store,
    now: Instant,
    assertion: &Assertion,
) -> Result<SsoAccount, Denial> {
    let provider = provider(store, assertion.provider)
        .filter(|provider| provider.version == assertion.provider_version)
        .ok_or(Denial::ProviderChanged)?;
    let settings = &provider.settings;
    // A denial of the address is kept for later, because a linked identity may not need one.
    let vouched = vouched_address(store, &provider, assertion);

    let linked = keys::user_by_identity::get(store, &settings.issuer, &assertion.subject);
    if let Some(user) = linked.and_then(|id| keys::USER.get(store, id)) {
        // A list of domains also excludes users whose address is no longer in one of them.
        if !settings.domains.is_empty() {
            vouched?;
        }
        if !user.is_active() {
            return Err(Denial::Suspended);
        }
        return Ok(SsoAccount::Linked(user));
    }

    let email = vouched?.clone();
    if let Some(user) = super::user_by_email(store, &email) {
        return account_with_address(store, &settings.issuer, assertion, user, email);
    }

    // The invitation with which the sign-in began comes first, and then the newest one to this
    // address.
    let invite = assertion
        .invite
        .and_then(|hash| super::invite_by_token(store, hash))
        .filter(|invite| invite.admits(&email, now))
        .or_else(|| {
            let mut all = keys::INVITE.all(store).into_iter();
            all.rfind(|invite| invite.email.is_some() && invite.admits(&email, now))
        });
    if invite.is_none() && !settings.create_accounts {
        return Err(Denial::NoAccount);
    }
    Ok(SsoAccount::New { email, invite })
}

/// Decides whether an identity that is not linked yet signs in to the account that has its address.
fn account_with_address(
    store: &dyn Store,
    issuer: &str,
    assertion: &Assertion,
    user: User,
    email: Email,
) -> Result<SsoAccount, Denial> {
    // The provider may have given the address to another person.
    if keys::identity_of_user::get(store, user.id, issuer).is_some() {
        return Err(Denial::OtherIdentity);
    }
    if !user.is_active() {
        return Err(Denial::Suspended);
    }

    let is_proven = user.email_verified_at.is_some() || assertion.signed_in_as == Some(user.id);
    let has_owners_factor =
        keys::SECOND_FACTOR.get(store, user.id).is_some_and(|factor| factor.is_owners.is_some());
    Ok(SsoAccount::SameAddress { user, email, is_unproven: !is_proven && !has_owners_factor })
}

/// The assertion's address, if the provider has verified it and may speak for its domain.
pub(crate) fn vouched_address<'a>(
    store: &dyn Store,
    provider: &Provider,
    assertion: &'a Assertion,
) -> Result<&'a Email, Denial> {
    let email = assertion.email.as_ref().ok_or(Denial::EmailUnverified)?;
    let lists_domain =
        |candidate: &Provider| candidate.settings.domains.iter().any(|domain| email.is_of(domain));

    // A provider without a list of domains speaks for those that no other provider lists.
    let may_vouch = if provider.settings.domains.is_empty() {
        !providers(store).iter().any(lists_domain)
    } else {
        lists_domain(provider)
    };
    if may_vouch { Ok(email) } else { Err(Denial::DomainRefused) }
}
