//! Authentication: resolves a bearer token (access, API or operator token) to a caller.
//!
//! An access token identifies a session, and an API token identifies itself. For both, the user is read from the state on every
//! request. An API token's scopes only restrict it and never grant a right: the role decides, as for a session.

use mesto_booking::{
    Actor, Instant,
    accounts::{
        account::{Role, User},
        second_factor::FRESH_SIGN_IN_MS,
        token::Scope,
        unproven::is_stranger,
    },
    ids::{KeyId, SessionId, UserId, index_of},
    query,
    reply::Refusal,
};
use subtle::ConstantTimeEq;

use super::{
    api_tokens::Presented,
    tokens::{self, Claims, TokenError},
};
use crate::{Admin, AuthMethod, Caller, Consistency, Failure, ReadView, Service, Staff};

impl Caller {
    #[must_use]
    pub const fn actor(&self) -> Actor {
        Actor::Member(self.user)
    }

    /// The session in which they ask.
    ///
    /// # Errors
    /// Returns [`Failure::Forbidden`] if the caller uses an API token, which has no session.
    pub fn session(&self) -> Result<SessionId, Failure> {
        match self.by {
            AuthMethod::Session(session) => Ok(session),
            AuthMethod::Token { .. } => Err(Failure::Forbidden),
        }
    }

    /// Whether the caller's token has this scope; the role is checked separately. `None` means an action that needs a session.
    #[must_use]
    pub fn is_good_for(&self, scope: Option<Scope>) -> bool {
        match self.by {
            AuthMethod::Session(_) => true,
            AuthMethod::Token { scopes, .. } => scope.is_some_and(|scope| scopes.contains(scope)),
        }
    }
}

impl Service {
    /// Checks the caller against the newest state before they get something that outlives their session: a node that is behind
    /// may not know that the session was closed.
    ///
    /// # Errors
    /// [`Failure::Unauthenticated`] where the session or token is closed by now; where the state cannot be read.
    pub(crate) async fn recheck_caller(&self, caller: &Caller) -> Result<(), Failure> {
        let indexed = self.read(Some(caller), Consistency::Linearizable, |_| ());
        indexed.await.map(|_| ())
    }

    /// Asks for a sign-in of the last minutes.
    ///
    /// # Errors
    /// [`Refusal::SignInTooOld`]; [`Failure::Forbidden`] where they ask with an API token.
    pub(crate) async fn require_fresh_sign_in(&self, caller: &Caller) -> Result<(), Failure> {
        let session = caller.session()?;
        let indexed = self.read(Some(caller), Consistency::Linearizable, |view| {
            let session = query::session(view.store, session);
            session.is_some_and(|it| view.now.ms_since(it.created_at) <= FRESH_SIGN_IN_MS)
        });
        let indexed = indexed.await?;
        let too_old = || Failure::refused(Refusal::SignInTooOld, indexed.index);
        indexed.value.then_some(()).ok_or_else(too_old)
    }
}

impl ReadView<'_> {
    /// Whether the key that signed the caller's access token is revoked.
    pub(crate) fn is_revoked(&self, caller: &Caller) -> bool {
        let key = caller.signed_by.and_then(|id| query::signing_key(self.store, id));
        key.is_some_and(|key| key.is_revoked())
    }

    /// The caller behind a session or token, if that is still valid and the user is active.
    pub(crate) fn caller_for(&self, by: AuthMethod, signed_by: Option<KeyId>) -> Option<Caller> {
        let owner = match by {
            AuthMethod::Session(id) => {
                let session = query::session(self.store, id)?;
                (session.expires_at > self.now).then_some(session.user)?
            }
            AuthMethod::Token { id, .. } => {
                let token = query::api_token(self.store, id)?;
                let is_valid = token.expires_at > self.now
                    && !query::have_tokens_lapsed(self.store, self.now, token.user);
                is_valid.then_some(token.user)?
            }
        };
        let user = query::user(self.store, owner).filter(User::is_active)?;
        Some(Caller {
            user: user.id,
            by,
            role: user.role,
            signed_by,
            is_stranger: is_stranger(self.store, &user),
        })
    }
}

impl Service {
    /// Returns the caller that an access token or API token belongs to.
    ///
    /// # Errors
    /// Fails if the token is not valid, its time is over, or its session is closed.
    #[crate::boxed]
    pub async fn authenticate(&self, token: &str) -> Result<Caller, Failure> {
        if let Some(presented) = Presented::parse(token) {
            return self.authenticate_api_token(&presented).await;
        }
        let (key, claims) = self.claims(token).await?;
        let session: SessionId = claims.sid.parse().map_err(|_| Failure::Unauthenticated)?;
        self.recent(session.number(), |view| {
            let caller = view.caller_for(AuthMethod::Session(session), Some(key));
            caller.filter(|caller| claims.sub == caller.user.to_string())
        })
        .await
    }

    /// The user of an access token, even if its session is closed. This grants no access.
    ///
    /// # Errors
    /// Fails if the token is not valid, or its time is over.
    #[crate::boxed]
    pub async fn holder(&self, token: &str) -> Result<UserId, Failure> {
        let (_, claims) = self.claims(token).await?;
        claims.sub.parse().map_err(|_| Failure::Unauthenticated)
    }

    /// The key and the claims of an access token, if its signature is right and neither the token nor the key has ended.
    async fn claims(&self, token: &str) -> Result<(KeyId, Claims), Failure> {
        let known = self.token_cache.get(token);
        let kid: KeyId = match &known {
            Some(known) => known.key(),
            None => {
                let kid = tokens::key_id(token).map_err(from_token)?;
                kid.parse().map_err(|_| Failure::Unauthenticated)?
            }
        };
        let key = self.recent(kid.number(), |view| query::signing_key(view.store, kid)).await?;
        let secret = self.data_keys.open(&key.secret)?;
        let known = known.as_deref();
        let now_ms = self.now_ms();
        let claims = self
            .token_cache
            .verify(token, known, (kid, secret.expose()), now_ms / 1_000)
            .map_err(from_token)?;
        // Anyone who has a key can sign any expiry, so the key itself must expire.
        let valid_ms = self.retired_key_valid_s().saturating_mul(1_000);
        let is_over = |retired: Instant| retired.plus_ms(valid_ms).as_ms() <= now_ms;
        if key.is_revoked() || key.retired_at.is_some_and(is_over) {
            return Err(Failure::TokenExpired);
        }
        Ok((kid, claims))
    }

    /// Authenticates an administrator, by the operator's token or an administrator's access token.
    ///
    /// # Errors
    /// Fails if the token is neither, by a state that must know of every role that was given before the call.
    #[crate::boxed]
    pub async fn authenticate_admin(&self, token: &str) -> Result<Admin, Failure> {
        if self.is_operator_token(token) {
            return Ok(Admin::Operator);
        }
        let caller = self.authenticate(token).await?;
        if caller.role == Role::Admin {
            return Ok(Admin::User(caller));
        }
        // This node may not have heard yet that the role was given.
        let now = self.read(Some(&caller), Consistency::Linearizable, |view| view.caller);
        let now = now.await?.value.filter(|now| now.role == Role::Admin);
        now.map(Admin::User).ok_or(Failure::Forbidden)
    }

    /// Authenticates staff, by the operator's token or the token of an administrator or front desk user. Access to a particular
    /// space is checked later.
    ///
    /// # Errors
    /// As [`Self::authenticate_admin`].
    #[crate::boxed]
    pub async fn authenticate_staff(&self, token: &str) -> Result<Staff, Failure> {
        if self.is_operator_token(token) {
            return Ok(Staff::Operator);
        }
        let is_staff = |caller: &Caller| caller.role != Role::Member;
        let caller = self.authenticate(token).await?;
        if is_staff(&caller) {
            return Ok(Staff::User(caller));
        }
        let now = self.read(Some(&caller), Consistency::Linearizable, |view| view.caller);
        let now = now.await?.value.filter(is_staff);
        now.map(Staff::User).ok_or(Failure::Forbidden)
    }

    async fn authenticate_api_token(&self, presented: &Presented) -> Result<Caller, Failure> {
        self.recent(presented.id.number(), |view| {
            let token = query::api_token(view.store, presented.id)?;
            let is_it = bool::from(token.hash.expose().ct_eq(&presented.secret.hash()));
            let by = AuthMethod::Token { id: token.id, scopes: token.scopes };
            view.caller_for(by, None).filter(|_| is_it)
        })
        .await
    }

    /// Looks for something that exists, waiting for the index that made it where this node is behind.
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

    /// Looks up an item that a token names by id. An id contains the index of the log entry that created the item. If this node
    /// has not reached that index, it catches up before reporting the item as missing.
    async fn recent<T>(
        &self,
        id: u64,
        reader: impl Fn(&ReadView<'_>) -> Option<T>,
    ) -> Result<T, Failure> {
        let indexed = self.read_local(&reader)?;
        match indexed.value {
            Some(found) => Ok(found),
            None if index_of(id) <= indexed.index => Err(Failure::Unauthenticated),
            None => {
                self.replica.read_barrier(self.read_deadline()).await?;
                self.read_local(&reader)?.value.ok_or(Failure::Unauthenticated)
            }
        }
    }
}

fn from_token(error: TokenError) -> Failure {
    match error {
        TokenError::Invalid => Failure::Unauthenticated,
        TokenError::Expired => Failure::TokenExpired,
    }
}
