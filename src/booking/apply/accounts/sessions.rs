//! Opening, refreshing and closing sessions.

use crate::apply::{Applier, check_unknown, check_version};
use crate::model::{
    AccountEvent, FactorProof, Invalid, MAX_SESSION_TTL_MS, Outcome, Purpose, RecordKind, Refusal,
    Session,
};
use crate::query;
use crate::store::{Store, keys};
use crate::values::{Added, ClientLabel, Instant, ProviderId, SessionId, TokenHash, UserId, gate};

/// The most open sessions of one user; opening one more closes the oldest.
const MAX_SESSIONS_PER_USER: usize = 200;
/// How many of a user's oldest sessions are looked at for having expired when one is opened.
const SWEPT_SESSIONS: usize = 4;

/// The fields of [`Command::OpenSession`](crate::model::Command::OpenSession) other than
/// the user.
pub(in crate::apply) struct Opening {
    pub(in crate::apply) credential_version: u32,
    pub(in crate::apply) refresh_token_hash: TokenHash,
    pub(in crate::apply) ttl_ms: u64,
    pub(in crate::apply) label: Option<ClientLabel>,
    pub(in crate::apply) factor: Option<FactorProof>,
}

impl Applier<'_> {
    /// Opens a session for a user whose password the service has checked.
    pub(in crate::apply) fn open_session(
        &mut self,
        user: UserId,
        opening: Opening,
    ) -> Result<Outcome, Refusal> {
        let Opening { credential_version, refresh_token_hash, ttl_ms, label, factor } = opening;
        if !self.account(user)?.is_active() {
            return Err(Refusal::Forbidden);
        }
        self.require_passwords()?;
        check_ttl(ttl_ms)?;

        // The password must not have changed since it was checked.
        let credential = keys::CREDENTIAL.get(self.store, user);
        let current = credential.ok_or(Refusal::Forbidden)?.version;
        check_version(Some(credential_version), current)?;
        check_new_session(self.store, refresh_token_hash, ttl_ms)?;

        // This is the last check, because it uses up the code.
        if let Some(used) = self.check_second_factor(user, factor)? {
            keys::SECOND_FACTOR.put(self.store, user, &used);
        }
        Ok(self.add_session(user, refresh_token_hash, ttl_ms, label, None))
    }

    /// Stores a new session, without any checks.
    pub(super) fn add_session(
        &mut self,
        user: UserId,
        refresh_token_hash: TokenHash,
        ttl_ms: u64,
        label: Option<ClientLabel>,
        provider: Option<ProviderId>,
    ) -> Outcome {
        self.make_room_for_session(user);

        // Older formats do not record the provider.
        let provider =
            if self.is_enabled(gate::LIMITS_PROVIDER_SESSIONS) { provider } else { None };
        let mut session = Session {
            id: SessionId::assigned(self.stamp.index, self.ordinal()),
            user,
            refresh_token_hash,
            created_at: self.now(),
            rotated_at: self.now(),
            expires_at: self.now().plus_ms(ttl_ms),
            label,
            provider: Added(provider),
        };
        session.expires_at = self.session_expiry(&session, ttl_ms);

        keys::SESSION_OF_USER.insert(self.store, (user, session.id));
        keys::session_by_token::put(self.store, refresh_token_hash, session.id);
        self.note(AccountEvent::SessionOpened { user, session: session.id });
        self.totals().sessions += 1;
        self.save_session(&session)
    }

    /// Exchanges a session's refresh token, and extends the session.
    pub(in crate::apply) fn rotate_refresh_token(
        &mut self,
        old: TokenHash,
        new: TokenHash,
        ttl_ms: u64,
    ) -> Result<Outcome, Refusal> {
        check_ttl(ttl_ms)?;
        let mut session = keys::session_by_token::get(self.store, old)
            .and_then(|id| keys::SESSION.get(self.store, id))
            .filter(|session| session.expires_at > self.now())
            .ok_or(Refusal::SessionUnknown)?;

        if session.refresh_token_hash != old {
            // Two parties hold the token, and there is no telling which of them is the user.
            self.drop_session(&session);
            return Err(Refusal::RefreshTokenReused);
        }
        if new == old || new.lineage() != old.lineage() {
            return Err(Refusal::BadCommand);
        }

        session.refresh_token_hash = new;
        session.rotated_at = self.now();
        session.expires_at = self.session_expiry(&session, ttl_ms);
        if self.is_enabled(gate::LIMITS_PROVIDER_SESSIONS) && session.expires_at <= self.now() {
            // Its limit has become shorter since the last refresh.
            self.drop_session(&session);
            return Err(Refusal::SessionUnknown);
        }
        Ok(self.save_session(&session))
    }

    /// When a session that is opened or refreshed now expires.
    fn session_expiry(&self, session: &Session, ttl_ms: u64) -> Instant {
        let idle = self.now().plus_ms(ttl_ms);
        if !self.is_enabled(gate::LIMITS_PROVIDER_SESSIONS) {
            return idle;
        }
        query::session_limit(self.store, session).map_or(idle, |limit| limit.min(idle))
    }

    pub(in crate::apply) fn close_session(&mut self, id: SessionId) -> Result<Outcome, Refusal> {
        let authority = self.authority()?;
        if let Some(session) = keys::SESSION.get(self.store, id) {
            if !authority.covers(session.user) {
                return Err(Refusal::NotFound(RecordKind::Session));
            }
            self.drop_session(&session);
        }
        Ok(Outcome::Done)
    }

    pub(in crate::apply) fn close_all_sessions(
        &mut self,
        user: UserId,
    ) -> Result<Outcome, Refusal> {
        self.account(user)?;
        self.drop_sessions_of(user, None);
        Ok(Outcome::Done)
    }

    /// Closes a user's sessions, except one. An intruder may have asked for a new address in one of
    /// them, so that request ends too.
    pub(in crate::apply) fn drop_sessions_of(&mut self, user: UserId, keep: Option<SessionId>) {
        self.forget_tokens(user, Purpose::EmailChange);
        for id in keys::SESSION_OF_USER.all_of(self.store, user) {
            if Some(id) != keep {
                self.drop_session_by_id(id);
            }
        }
    }

    /// Closes the oldest sessions that are over the limit, and a few that have expired.
    fn make_room_for_session(&mut self, user: UserId) {
        let mut open = keys::SESSION_OF_USER.all_of(self.store, user);

        // At the limit, all that have expired go before any that is still in use.
        if open.len() >= MAX_SESSIONS_PER_USER && self.is_enabled(gate::RAISES_LIMITS) {
            for session in query::sessions_of_user(self.store, user) {
                if session.expires_at <= self.now() {
                    self.drop_session(&session);
                }
            }
            open = keys::SESSION_OF_USER.all_of(self.store, user);
        }

        let too_many = (open.len() + 1).saturating_sub(MAX_SESSIONS_PER_USER);
        for (position, id) in open.into_iter().take(SWEPT_SESSIONS.max(too_many)).enumerate() {
            let session = keys::SESSION.get(self.store, id);
            let expired = session.is_some_and(|session| session.expires_at <= self.now());
            if position < too_many || expired {
                self.drop_session_by_id(id);
            }
        }
    }

    fn drop_session_by_id(&mut self, id: SessionId) {
        let session =
            keys::SESSION.get(self.store, id).expect("the index of a user's sessions names them");
        self.drop_session(&session);
    }

    fn drop_session(&mut self, session: &Session) {
        keys::session_by_token::delete(self.store, session.refresh_token_hash);
        keys::SESSION_OF_USER.remove(self.store, (session.user, session.id));
        keys::SESSION.delete(self.store, session.id);
        self.note(AccountEvent::SessionClosed { user: session.user, session: session.id });
        self.totals().sessions -= 1;
    }

    fn save_session(&mut self, session: &Session) -> Outcome {
        keys::SESSION.save(self.store, session);
        Outcome::Session { id: session.id, user: session.user, expires_at: session.expires_at }
    }
}

pub(super) fn check_new_session(
    store: &dyn Store,
    token: TokenHash,
    ttl_ms: u64,
) -> Result<(), Refusal> {
    check_ttl(ttl_ms)?;
    check_unknown(keys::session_by_token::get(store, token).is_some())
}

fn check_ttl(ttl_ms: u64) -> Result<(), Refusal> {
    if (1..=MAX_SESSION_TTL_MS).contains(&ttl_ms) {
        Ok(())
    } else {
        Err(Refusal::Invalid(Invalid::SessionTtl))
    }
}
