//! Queries of accounts, invitations, tokens and sessions.

use super::{Page, page};
use crate::model::{
    Actor, ApiToken, Copier, Credential, Invite, OneTimeToken, Payer, Purpose, Role, SecondFactor,
    Session, SigningKey, User,
};
use crate::store::lookups::user;
use crate::store::{Store, keys};
use crate::values::{
    ApiTokenId, Email, Instant, InviteId, KeyId, SessionId, TokenHash, UserId, ids,
};

/// Accounts, oldest first; `after` is the last one of the page before.
pub fn users(store: &dyn Store, after: Option<UserId>, limit: usize) -> Page<User, UserId> {
    page(limit, |limit| keys::USER.list(store, after, limit), |user| user.id)
}

/// The people who wait to be admitted, have joined by a link, or were admitted or turned away by hand.
/// The newest accounts come first.
pub fn newcomers(store: &dyn Store, limit: usize) -> impl Iterator<Item = User> {
    keys::NEWCOMER.newest_of(store, (), None, limit).into_iter().filter_map(|id| user(store, id))
}

/// Returns a user's password credential, or `None` if the account is erased or has no password.
pub fn credential(store: &dyn Store, user: UserId) -> Option<Credential> {
    keys::CREDENTIAL.get(store, user)
}

/// Invitations, oldest first, including those that were recently used or expired; `after` is the
/// last one of the page before.
pub fn invites(store: &dyn Store, after: Option<InviteId>, limit: usize) -> Page<Invite, InviteId> {
    page(limit, |limit| keys::INVITE.list(store, after, limit), |invite| invite.id)
}

/// The invitations that a user has made or used, or that were sent to their address.
pub fn invites_about(store: &dyn Store, user: &User) -> Vec<Invite> {
    let is_about = |invite: &Invite| {
        invite.created_by == Some(user.id)
            || invite.used.is_some_and(|used| used.by == user.id)
            || (invite.email.is_some() && invite.email == user.email)
    };

    let mut all = keys::INVITE.all(store);
    all.retain(is_about);
    all
}

/// An API token, whether or not it has expired.
pub fn api_token(store: &dyn Store, id: ApiTokenId) -> Option<ApiToken> {
    keys::API_TOKEN.get(store, id)
}

/// A user's API tokens, oldest first.
pub fn api_tokens_of_user(store: &dyn Store, user: UserId) -> Vec<ApiToken> {
    let tokens = keys::API_TOKEN_OF_USER.all_of(store, user);
    tokens.into_iter().filter_map(|id| api_token(store, id)).collect()
}

/// A user's second factor, even if it is not confirmed yet.
pub fn second_factor(store: &dyn Store, user: UserId) -> Option<SecondFactor> {
    keys::SECOND_FACTOR.get(store, user)
}

/// The unused tokens that were emailed to a user.
pub fn one_time_tokens_of_user(store: &dyn Store, user: UserId) -> Vec<OneTimeToken> {
    let hashes = Purpose::ALL
        .into_iter()
        .filter_map(|purpose| keys::ONE_TIME_TOKEN_OF_USER.get(store, (user, purpose)));
    hashes.filter_map(|hash| keys::ONE_TIME_TOKEN.get(store, hash)).collect()
}

/// The address that a user has asked for, and not confirmed yet.
pub fn requested_email(store: &dyn Store, user: UserId) -> Option<Email> {
    keys::REQUESTED_EMAIL.get(store, user)
}

/// The active user of a token that has this purpose and is still valid.
pub fn token_owner(
    store: &dyn Store,
    now: Instant,
    token: TokenHash,
    purpose: Purpose,
) -> Option<User> {
    one_time_token(store, token)
        .filter(|known| known.purpose == purpose && known.expires_at > now)
        .filter(|known| is_backed_by_its_maker(store, known))
        .and_then(|known| user(store, known.user))
        .filter(User::is_active)
}

/// The emailed token that has this hash, whether or not it has expired.
pub fn one_time_token(store: &dyn Store, hash: TokenHash) -> Option<OneTimeToken> {
    keys::ONE_TIME_TOKEN.get(store, hash)
}

/// The invitation links of a member that `maker` has copied and still backs, whether or not they
/// have expired.
pub fn copied_invitations(
    store: &dyn Store,
    user: UserId,
    maker: Actor,
) -> Vec<(TokenHash, OneTimeToken)> {
    let is_by_maker = |token: &OneTimeToken| match token.copied_by.get() {
        Some(Copier::Admin { user, .. }) => maker == Actor::Member(user),
        Some(Copier::Operator) => maker == Actor::Operator,
        None => false,
    };

    let hashes = keys::COPIED_INVITATION.get(store, user).unwrap_or_default().into_iter();
    hashes
        .filter_map(|hash| Some((hash, one_time_token(store, hash)?)))
        .filter(|(_, token)| is_by_maker(token) && is_backed_by_its_maker(store, token))
        .collect()
}

/// Whether a token still has its maker's backing. A copied link works only while its maker could
/// copy it: the maker has been an administrator ever since, and the member is not one.
fn is_backed_by_its_maker(store: &dyn Store, token: &OneTimeToken) -> bool {
    let has_right = match token.copied_by.get() {
        None => return true,
        Some(Copier::Operator) => true,
        Some(Copier::Admin { user, term }) => keys::ADMIN_TERM.get(store, user) == Some(term),
    };
    has_right && user(store, token.user).is_some_and(|user| user.role != Role::Admin)
}

/// A session, whether or not it has expired.
pub fn session(store: &dyn Store, id: SessionId) -> Option<Session> {
    keys::SESSION.get(store, id)
}

/// The session that a refresh token belongs, or belonged, to. Only a hint: exchanging the token
/// decides.
pub fn session_by_token(store: &dyn Store, hash: TokenHash) -> Option<Session> {
    session(store, keys::session_by_token::get(store, hash)?)
}

/// A user's sessions, oldest first.
pub fn sessions_of_user(store: &dyn Store, user: UserId) -> Vec<Session> {
    let sessions = keys::SESSION_OF_USER.all_of(store, user);
    sessions.into_iter().filter_map(|id| session(store, id)).collect()
}

/// The keys that access tokens are verified with, oldest first; the last one signs.
pub fn signing_keys(store: &dyn Store) -> Vec<SigningKey> {
    keys::SIGNING_KEY.all(store)
}

pub fn signing_key(store: &dyn Store, id: KeyId) -> Option<SigningKey> {
    keys::SIGNING_KEY.get(store, id)
}

/// The log index from which an account's failed sign-ins are counted.
pub fn lockout_ended(store: &dyn Store, user: UserId) -> u64 {
    let created = || ids::index_of(user.number());
    keys::LOCKOUT_ENDED.get(store, user).unwrap_or_else(created)
}

/// Whether a stranger has a request that would be charged to this payer.
pub fn has_strangers_request(store: &dyn Store, payer: Payer) -> bool {
    let requests = keys::PENDING.all_of(store, ()).into_iter();
    let holders = requests.filter_map(|id| user(store, keys::BOOKING.get(store, id)?.user));
    holders.filter(|holder| !holder.is_admitted()).any(|holder| {
        payer == Payer::Member(holder.id) || holder.team().map(Payer::Team) == Some(payer)
    })
}
