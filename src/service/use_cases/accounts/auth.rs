//! Authentication: resolves a bearer token (access, API or operator token) to a caller.
//!
//! | token | what proves it | what it names |
//! |---|---|---|
//! | access token | a signature, by a key in the replicated state | a session |
//! | API token | a secret, whose hash is in the replicated state | the token's own record |
//! | operator's token | equality with the token that the node was given | no user |
//!
//! The session or API token and its user are read from the state on every request, so a token stops
//! working as soon as the node has applied a sign-out or a suspension. An API token's scopes only
//! restrict it and never grant a right: the role decides, as for a session.
//!
//! A valid token is usually accepted from this node's state alone. But a node may be behind, and a
//! user who has just signed in on another node must not be turned away. So the node catches up
//! before it refuses a session, token or key that is newer than its state, or a missing role.

use mesto_booking::model::{FRESH_SIGN_IN_MS, Refusal, Role, Scope, SigningKey, User};
use mesto_booking::query::must_verify;
use mesto_booking::values::ids::index_of;
use mesto_booking::values::{KeyId, SessionId, UserId};
use mesto_booking::{Actor, Instant, query};
use subtle::ConstantTimeEq;

use super::{
    api_tokens::Presented,
    tokens::{self, Claims, TokenError},
};
use crate::shared::{Admin, AuthMethod, Caller, Consistency, Failure, ReadView, Staff, boxed};
use crate::use_cases::Service;

impl Service {
    /// Returns the caller that an access token or API token belongs to.
    ///
    /// # Errors
    /// Fails if the token is invalid or has expired, its session is closed, or its user is
    /// suspended.
    #[boxed]
    pub async fn authenticate(&self, token: &str) -> Result<Caller, Failure> {
        if let Some(presented) = Presented::parse(token) {
            return self.authenticate_api_token(&presented).await;
        }

        // The signature proves that the cluster issued the token.
        let (key_id, claims) = self.verify_access_token(token).await?;
        let session: SessionId = claims.sid.parse().map_err(|_| Failure::Unauthenticated)?;

        // Only the state knows whether its session is still open.
        self.find_for_token(session.number(), |view| {
            let caller = view.caller_for(AuthMethod::Session(session), Some(key_id));
            caller.filter(|caller| claims.sub == caller.user.to_string())
        })
        .await
    }

    async fn authenticate_api_token(&self, presented: &Presented) -> Result<Caller, Failure> {
        self.find_for_token(presented.id.number(), |view| {
            let token = query::api_token(view.store, presented.id)?;

            // The comparison takes constant time, and the caller is looked up whatever its result,
            // so that a wrong secret takes as long as the right one.
            let secret_matches = bool::from(token.hash.expose().ct_eq(&presented.secret.hash()));
            let by = AuthMethod::Token { id: token.id, scopes: token.scopes };
            let caller = view.caller_for(by, None);

            if secret_matches { caller } else { None }
        })
        .await
    }

    /// Checks an access token's signature and expiry, and returns its key's id and its claims. The
    /// session is not looked at.
    async fn verify_access_token(&self, token: &str) -> Result<(KeyId, Claims), Failure> {
        // The token's header names its key. A cached token need not be parsed again.
        let cached = self.token_cache.get(token);
        let key_id: KeyId = match &cached {
            Some(cached) => cached.key(),
            None => {
                let named = tokens::key_id(token).map_err(token_failure)?;
                named.parse().map_err(|_| Failure::Unauthenticated)?
            }
        };

        // The key is read even for a cached token, because it may have been revoked since.
        let key = self
            .find_for_token(key_id.number(), |view| query::signing_key(view.store, key_id))
            .await?;
        let secret = self.data_keys.open(&key.secret)?;

        let now_ms = self.now_ms();
        let claims = self
            .token_cache
            .verify(token, cached.as_deref(), (key_id, secret.expose()), now_ms / 1_000)
            .map_err(token_failure)?;

        // Anyone who has a key can sign any expiry, so the key itself must expire.
        if self.has_key_expired(&key, now_ms) {
            return Err(Failure::TokenExpired);
        }

        Ok((key_id, claims))
    }

    /// Whether a key is revoked, or was retired so long ago that its tokens have all expired.
    fn has_key_expired(&self, key: &SigningKey, now_ms: u64) -> bool {
        let valid_ms = self.retired_key_valid_s().saturating_mul(1_000);
        let is_too_old = |retired_at: Instant| retired_at.plus_ms(valid_ms).as_ms() <= now_ms;
        key.is_revoked() || key.retired_at.is_some_and(is_too_old)
    }

    /// Looks up the session, API token or signing key that a token names by `id`.
    ///
    /// # Errors
    /// Returns [`Failure::Unauthenticated`] if `reader` finds nothing.
    async fn find_for_token<T>(
        &self,
        id: u64,
        reader: impl Fn(&ReadView<'_>) -> Option<T>,
    ) -> Result<T, Failure> {
        let local = self.read_local(&reader)?;
        if let Some(found) = local.value {
            return Ok(found);
        }

        // An id contains the index of the log entry that created its item. If this node has applied
        // that entry, catching up would not make the item appear.
        if index_of(id) <= local.index {
            return Err(Failure::Unauthenticated);
        }

        // A forged id may name an index that the log never reaches, so wait for the leader's index
        // and not for the id's.
        self.replica.read_barrier(self.read_deadline()).await?;
        self.read_local(&reader)?.value.ok_or(Failure::Unauthenticated)
    }

    /// Looks up an item that the log entry at `index` is known to have left in the state. If this
    /// node is behind, it waits until it has applied that entry.
    pub(crate) async fn find<T>(
        &self,
        index: u64,
        reader: impl Fn(&ReadView<'_>) -> Option<T>,
    ) -> Result<T, Failure> {
        if let Some(found) = self.read_local(&reader)?.value {
            return Ok(found);
        }

        self.replica.wait_applied(index, self.read_deadline()).await?;
        self.read_local(&reader)?
            .value
            .ok_or(Failure::Internal("what was just decided is not there"))
    }

    /// Returns the user of an access token, even if its session is closed. This grants no access:
    /// it lets a retried sign-out find the reply to its first attempt.
    ///
    /// # Errors
    /// Fails if the token is invalid or has expired.
    #[boxed]
    pub async fn user_of_token(&self, token: &str) -> Result<UserId, Failure> {
        let (_, claims) = self.verify_access_token(token).await?;
        claims.sub.parse().map_err(|_| Failure::Unauthenticated)
    }

    /// Authenticates an administrator, by the operator's token or an administrator's token.
    ///
    /// # Errors
    /// As [`Self::authenticate`]. Returns [`Failure::Forbidden`] if the user lacks the role even in
    /// the newest state.
    #[boxed]
    pub async fn authenticate_admin(&self, token: &str) -> Result<Admin, Failure> {
        if self.is_operator_token(token) {
            return Ok(Admin::Operator);
        }

        let caller = self.authenticate(token).await?;
        if caller.role == Role::Admin {
            return Ok(Admin::User(caller));
        }

        // This node may not have heard yet that the role was given.
        let newest =
            self.read(Some(&caller), Consistency::Linearizable, |view| view.caller).await?;
        match newest.value {
            Some(caller) if caller.role == Role::Admin => Ok(Admin::User(caller)),
            _ => Err(Failure::Forbidden),
        }
    }

    /// Authenticates staff, by the operator's token or the token of an administrator or front desk
    /// user. Access to a particular space is checked later.
    ///
    /// # Errors
    /// As [`Self::authenticate_admin`].
    #[boxed]
    pub async fn authenticate_staff(&self, token: &str) -> Result<Staff, Failure> {
        if self.is_operator_token(token) {
            return Ok(Staff::Operator);
        }

        let caller = self.authenticate(token).await?;
        if caller.role != Role::Member {
            return Ok(Staff::User(caller));
        }

        // This node may not have heard yet that the role was given.
        let newest =
            self.read(Some(&caller), Consistency::Linearizable, |view| view.caller).await?;
        match newest.value {
            Some(caller) if caller.role != Role::Member => Ok(Staff::User(caller)),
            _ => Err(Failure::Forbidden),
        }
    }

    /// Checks the caller against the newest state before they get something that outlives their
    /// session: a node that is behind may not know that the session was closed.
    ///
    /// # Errors
    /// Returns [`Failure::Unauthenticated`] if the session or API token is no longer valid. Also
    /// fails if the state cannot be read.
    pub(crate) async fn recheck_caller(&self, caller: &Caller) -> Result<(), Failure> {
        // Every read authenticates its caller again, so it need not read anything else.
        self.read(Some(caller), Consistency::Linearizable, |_| ()).await?;
        Ok(())
    }

    /// Requires that the caller signed in at most [`FRESH_SIGN_IN_MS`] ago.
    ///
    /// # Errors
    /// Refuses an older session with [`Refusal::SignInTooOld`], and an API token with
    /// [`Failure::Forbidden`].
    pub(crate) async fn require_fresh_sign_in(&self, caller: &Caller) -> Result<(), Failure> {
        let session_id = caller.session()?;
        let is_fresh = self
            .read(Some(caller), Consistency::Linearizable, |view| {
                let session = query::session(view.store, session_id);
                let age_ms = session.map(|session| view.now.ms_since(session.created_at));
                age_ms.is_some_and(|age_ms| age_ms <= FRESH_SIGN_IN_MS)
            })
            .await?;

        if !is_fresh.value {
            return Err(Failure::refused(Refusal::SignInTooOld, is_fresh.index));
        }
        Ok(())
    }
}

impl ReadView<'_> {
    /// Returns the caller behind a session or API token, if it is still valid and its user is
    /// active.
    pub(crate) fn caller_for(&self, by: AuthMethod, signed_by: Option<KeyId>) -> Option<Caller> {
        let owner = match by {
            AuthMethod::Session(id) => {
                let session = query::session(self.store, id)?;
                if session.expires_at <= self.now {
                    return None;
                }
                session.user
            }
            AuthMethod::Token { id, .. } => {
                let token = query::api_token(self.store, id)?;
                // Under single sign-on, tokens may also lapse until their user signs in again.
                if token.expires_at <= self.now
                    || query::have_tokens_lapsed(self.store, self.now, token.user)
                {
                    return None;
                }
                token.user
            }
        };

        let user = query::user(self.store, owner).filter(User::is_active)?;
        Some(Caller {
            user: user.id,
            by,
            role: user.role,
            signed_by,
            must_verify: must_verify(self.store, &user),
            is_former_member: user.is_former_member(),
            is_admitted: user.is_admitted(),
            is_taken_back: user.is_turned_away(),
        })
    }

    /// Whether the key that signed the caller's access token is revoked.
    pub(crate) fn is_revoked(&self, caller: &Caller) -> bool {
        let key = caller.signed_by.and_then(|id| query::signing_key(self.store, id));
        key.is_some_and(|key| key.is_revoked())
    }
}

impl Caller {
    /// Returns the actor for the state machine. It carries no role: `apply` reads that itself.
    pub const fn actor(&self) -> Actor {
        Actor::Member(self.user)
    }

    /// Returns the caller's session.
    ///
    /// # Errors
    /// Returns [`Failure::Forbidden`] if the caller uses an API token, which has no session.
    pub fn session(&self) -> Result<SessionId, Failure> {
        match self.by {
            AuthMethod::Session(session) => Ok(session),
            AuthMethod::Token { .. } => Err(Failure::Forbidden),
        }
    }

    /// Whether the caller's token has this scope; the role is checked separately. A session has
    /// every scope, and `None` stands for an action that needs a session.
    pub fn is_good_for(&self, scope: Option<Scope>) -> bool {
        match self.by {
            AuthMethod::Session(_) => true,
            AuthMethod::Token { scopes, .. } => scope.is_some_and(|scope| scopes.contains(scope)),
        }
    }
}

fn token_failure(error: TokenError) -> Failure {
    match error {
        TokenError::Invalid => Failure::Unauthenticated,
        TokenError::Expired => Failure::TokenExpired,
    }
}
