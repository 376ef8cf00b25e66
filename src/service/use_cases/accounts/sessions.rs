//! Sessions: listing and closing them, and the tokens that a client gets for one.
//!
//! Tokens are never stored: the state has the hash of a refresh token, and nothing of an access
//! token.

use mesto_booking::model::{Session, User};
use mesto_booking::values::{SessionId, UserId};
use mesto_booking::{Command, query};

use super::tokens::SecretToken;
use crate::shared::{AuthMethod, Caller, Consistency, Failure, Indexed, ReadView, Write, boxed};
use crate::use_cases::Service;

/// An open session, as its holder gets it.
#[derive(Debug, Clone)]
pub struct SignedIn {
    /// The signed access token.
    pub access_token: Secret,
    pub expires_in_s: u64,
    /// Exchanged for the next pair of tokens.
    pub refresh_token: SecretToken,
    pub user: User,
}

/// A secret string that `Debug` redacts.
#[derive(Clone)]
pub struct Secret(String);

/// The open sessions of a user.
#[derive(Debug, Clone)]
pub struct Sessions {
    /// Oldest first.
    pub open: Vec<Session>,
    /// The caller's own session; `None` for an API token.
    pub current: Option<SessionId>,
}

impl Secret {
    /// A text that only its holder is to see.
    pub fn new(text: String) -> Self {
        Self(text)
    }

    /// The text for its holder.
    pub fn reveal(&self) -> &str {
        &self.0
    }
}

impl std::fmt::Debug for Secret {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Secret(redacted)")
    }
}

impl Service {
    /// Closes the caller's session.
    #[boxed]
    pub async fn sign_out(&self, caller: &Caller, write: &Write) -> Result<u64, Failure> {
        let command = Command::CloseSession { session: caller.session()? };
        Ok(self.propose(caller.actor(), write, command).await?.index)
    }

    /// Closes all sessions of the caller's.
    #[boxed]
    pub async fn sign_out_everywhere(
        &self,
        caller: &Caller,
        write: &Write,
    ) -> Result<u64, Failure> {
        let command = Command::CloseAllSessions { user: caller.user };
        Ok(self.propose(caller.actor(), write, command).await?.index)
    }

    /// Replays the result of a sign-out whose first attempt closed the caller's session.
    ///
    /// # Errors
    /// [`Failure::Unauthenticated`] if this is not a retry of such a call.
    #[boxed]
    pub async fn replay_sign_out(&self, user: UserId, write: &Write) -> Result<u64, Failure> {
        Ok(self.replay_after_sign_out(user, write).await?.index)
    }

    /// The caller's open sessions.
    #[boxed]
    pub async fn sessions(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<Sessions>, Failure> {
        let current = match caller.by {
            AuthMethod::Session(session) => Some(session),
            AuthMethod::Token { .. } => None,
        };

        self.read(Some(caller), consistency, |view| Sessions {
            open: open_sessions(view, caller.user),
            current,
        })
        .await
    }

    /// Closes a session of the caller's.
    ///
    /// # Errors
    /// Fails if the caller has no such session.
    #[boxed]
    pub async fn close_session(
        &self,
        caller: &Caller,
        write: &Write,
        session: SessionId,
    ) -> Result<u64, Failure> {
        // The state machine lets an administrator close anybody's session, so the owner is checked
        // here.
        let is_own = self
            .read(Some(caller), Consistency::Linearizable, |view| {
                query::session(view.store, session).is_some_and(|found| found.user == caller.user)
            })
            .await?;

        let actor = caller.actor();
        let proposed = if is_own.value {
            let command = Command::CloseSession { session };
            self.propose(actor, write, command).await?
        } else {
            // The first attempt may have closed it.
            self.replay_or(actor, write, Failure::NotFound("session")).await?
        };
        Ok(proposed.index)
    }

    pub(super) fn signed_in(
        &self,
        access_token: Secret,
        refresh_token: SecretToken,
        user: User,
    ) -> SignedIn {
        SignedIn { access_token, expires_in_s: self.limits.access_token_s, refresh_token, user }
    }
}

/// The sessions of a user that have not expired, oldest first.
pub(crate) fn open_sessions(view: &ReadView<'_>, user: UserId) -> Vec<Session> {
    let mut sessions = query::sessions_of_user(view.store, user);
    sessions.retain(|session| session.expires_at > view.now);
    sessions
}
