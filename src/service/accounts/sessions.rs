//! Sessions: signing in with everything that it takes, going on, signing out, and the list of what is open.
//!
//! Tokens are never stored: of a refresh token its hash, of an access token nothing. A retried sign-in may open a second
//! session, whose first one simply expires; a retried refresh gets the session that it continued, since the new refresh token
//! then follows from the old one and the key.
//!
//! A sign-in counts as failed until all that it takes is right, the second factor included: whoever knows the password must
//! not get more guesses at the code by it.

use std::net::IpAddr;

use hmac::{Hmac, KeyInit, Mac};
use mesto_booking::{
    Actor, Command, DedupKey, Fingerprint, Outcome, Refusal,
    accounts::{
        account::{Credential, Session, SigningKey, User},
        second_factor::{FactorProof, SecondFactor},
    },
    ids::{SessionId, UserId},
    query,
    secret::{KeySecret, TokenHash},
    text::{ClientLabel, Email},
};
use sha2::{Digest, Sha256};

use super::{
    passwords::Password,
    second_factor::prove,
    tokens::{self, Claims, SecretToken},
};
use crate::{
    By, Caller, Consistency, Context, Failure, Indexed, ReadView, Service, Write,
    entropy::random,
    failure::unexpected,
    secrets::Asked,
    write::{IdempotencyKey, concluded},
};

/// What keeps the refresh tokens of sign-ins apart from other secrets that follow from a key.
const LABEL: &str = "refresh token";

/// Who signs in, and how they show it.
#[derive(Debug, Clone)]
pub struct SigningIn {
    /// The account's e-mail address.
    pub email: Email,
    /// Its password.
    pub password: Password,
    /// A code of the second factor, of either kind.
    pub code: Option<String>,
    /// What the client calls itself.
    pub label: Option<ClientLabel>,
}

/// An open session, as its holder gets it.
#[derive(Debug, Clone)]
pub struct SignedIn {
    /// The signed access token.
    pub access_token: Secret,
    /// How long it is valid.
    pub expires_in_s: u64,
    /// Exchanged for the next pair of tokens.
    pub refresh_token: SecretToken,
    /// Whose session it is.
    pub user: User,
}

/// A text that shows itself to nobody.
#[derive(Clone)]
pub struct Secret(String);

/// The open sessions of a user.
#[derive(Debug, Clone)]
pub struct Sessions {
    /// Oldest first.
    pub open: Vec<Session>,
    /// The one in which the list was asked for.
    pub current: Option<SessionId>,
}

/// What is known of who wants to sign in.
struct Known {
    user: User,
    credential: Credential,
    factor: Option<SecondFactor>,
    now_ms: u64,
}

/// A session that a try has opened, this one or an earlier one.
struct Opened {
    session: SessionId,
    token: SecretToken,
    /// The log index at which it was opened.
    index: u64,
    /// Whether an earlier try has.
    again: bool,
}

impl SigningIn {
    /// The request as a retry has it too. The password is no part of it: it is checked each time, and a fast hash of it would
    /// be worth stealing.
    fn asked<'a>(
        &self,
        service: &Service,
        context: &'a Context,
        key: Option<&'a IdempotencyKey>,
    ) -> Asked<'a> {
        let email = &self.email;
        let dedup = key.map_or_else(
            || service.node_key(),
            |key| DedupKey::for_stranger(&format!("sign-in {email}"), key.as_str()),
        );
        let parts: [&[u8]; 3] = [
            b"POST /sessions",
            email.as_str().as_bytes(),
            self.code.as_deref().unwrap_or_default().as_bytes(),
        ];
        Asked {
            context,
            actor: Actor::System,
            dedup,
            fingerprint: Fingerprint::of(&parts),
            key,
        }
    }
}

impl Secret {
    /// A text that only its holder is to see.
    #[must_use]
    pub fn new(text: String) -> Self {
        Self(text)
    }

    /// The text for its holder.
    #[must_use]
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
    /// Opens a session for whoever knows the password, and the second factor where there is one. Again under the same key it
    /// answers with that session, as long as it stands as it was opened: a code is good once, but an answer may be lost.
    ///
    /// # Errors
    /// [`Failure::BadCredentials`] whether e-mail or password is wrong; the second factor is missing or wrong; too many failed
    /// tries; too many passwords wait.
    pub async fn sign_in(
        &self,
        context: &Context,
        key: Option<&IdempotencyKey>,
        address: IpAddr,
        wanted: SigningIn,
    ) -> Result<Indexed<SignedIn>, Failure> {
        let asked = wanted.asked(self, context, key);
        let SigningIn {
            email,
            password,
            code,
            label,
        } = wanted;
        let guess = Guess::new(&email, address);
        self.check_attempts(&guess)?;
        // Whoever knows a password, or guesses, has some places in the queue and not all.
        let one_of_few = self.passwords_asked.take(&guess.account);
        let _one_of_few = one_of_few.ok_or(Failure::Busy)?;
        let found = self
            .read(None, Consistency::Linearizable, |view| known(view, &email))
            .await?
            .value;
        let turn = self.passwords.turn().await?;
        // Guesses that waited together are counted one by one, now that this one has its turn.
        self.check_attempts(&guess)?;
        let stored = found
            .as_ref()
            .map(|known| known.credential.password_hash.expose().to_owned());
        let matches = self.passwords.verify(turn, password, stored).await;
        let failed = || {
            self.by_account.failed(&guess.here, self.now_ms());
            self.by_account_anywhere
                .failed(&guess.account, self.now_ms());
            self.by_address.failed(&guess.address, self.now_ms());
        };
        let Some(known) = found.filter(|known| matches && known.user.is_active()) else {
            failed();
            return Err(Failure::BadCredentials);
        };
        let code = code.as_deref();
        let opened = self.open_session(&known, label, code, asked).await;
        match &opened {
            Ok(_) => self.by_account.succeeded(&guess.here),
            Err(Failure::BadCode) => failed(),
            Err(_) => {}
        }
        opened
    }

    /// Exchanges a refresh token for a new pair of tokens.
    ///
    /// # Errors
    /// Where the token opens nothing, or was exchanged before: its session is closed then.
    pub async fn refresh(
        &self,
        context: &Context,
        key: Option<&IdempotencyKey>,
        token: &str,
    ) -> Result<Indexed<SignedIn>, Failure> {
        let unknown = || Failure::refused(Refusal::SessionUnknown, 0);
        let old = SecretToken::parse(token).ok_or_else(unknown)?;
        let new = match key {
            None => old.renewed(random(self.entropy())),
            Some(key) => old.successor(key.as_str()),
        };
        let scope = old
            .hash()
            .iter()
            .fold(String::from("refresh "), |text, byte| {
                format!("{text}{byte:02x}")
            });
        let dedup = key.map_or_else(
            || self.node_key(),
            |key| DedupKey::for_stranger(&scope, key.as_str()),
        );
        let ttl_ms = self.limits.refresh_token_s.saturating_mul(1_000);
        let command = Command::RotateRefreshToken {
            old: old.refresh_hash(),
            new: new.refresh_hash(),
            ttl_ms,
        };
        let fingerprint = Fingerprint::of(&[b"POST /sessions/refresh", &old.hash()]);
        // Anybody can make tokens up: what no session knows must not get into the log.
        let first = match (self.knows_refresh_token(old.refresh_hash()).await?, key) {
            (true, _) => None,
            (false, None) => return Err(unknown()),
            (false, Some(_)) => {
                let given = self.remembered(dedup, fingerprint).await?;
                Some(concluded(given.ok_or_else(unknown)?)?)
            }
        };
        let signing_key = self.newest_key(context).await?;
        let proposed = match first {
            Some(first) => first,
            None => {
                self.propose_as(context, Actor::System, dedup, fingerprint, command)
                    .await?
            }
        };
        let Outcome::Session { id, user, .. } = proposed.outcome else {
            return Err(unexpected());
        };
        // The old token is worth nothing from here on.
        let user = self
            .find(proposed.index, |view| query::user(view.store, user))
            .await
            .map_err(Failure::after)?;
        let access_token = self.access_token(&signing_key, user.id, id)?;
        Ok(Indexed {
            value: self.signed_in(access_token, new, user),
            index: proposed.index,
        })
    }

    /// Whether a refresh token is, or was, that of an open session.
    async fn knows_refresh_token(&self, hash: TokenHash) -> Result<bool, Failure> {
        let look = |view: &ReadView<'_>| query::session_by_token(view.store, hash).is_some();
        if self.look(look)?.value {
            return Ok(true);
        }
        // This node may be behind.
        let seen = self.read(None, Consistency::Linearizable, look);
        Ok(seen.await?.value)
    }

    /// Closes the caller's session.
    ///
    /// # Errors
    /// Where it could not be decided.
    pub async fn sign_out(&self, caller: &Caller, write: &Write) -> Result<u64, Failure> {
        let command = Command::CloseSession {
            session: caller.session()?,
        };
        Ok(self.propose(caller.actor(), write, command).await?.index)
    }

    /// Closes all sessions of the caller's.
    ///
    /// # Errors
    /// Where it could not be decided.
    pub async fn sign_out_everywhere(
        &self,
        caller: &Caller,
        write: &Write,
    ) -> Result<u64, Failure> {
        let command = Command::CloseAllSessions { user: caller.user };
        Ok(self.propose(caller.actor(), write, command).await?.index)
    }

    /// What signing out, in either way, came to at the first try of a call whose session that has closed.
    ///
    /// # Errors
    /// [`Failure::Unauthenticated`] where this is no retry of such a call.
    pub async fn signed_out(&self, user: UserId, write: &Write) -> Result<u64, Failure> {
        Ok(self.done_before(user, write).await?.index)
    }

    /// The caller's open sessions.
    ///
    /// # Errors
    /// Where the state cannot be had that fresh.
    pub async fn sessions(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<Sessions>, Failure> {
        let current = match caller.by {
            By::Session(session) => Some(session),
            By::Token { .. } => None,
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
    /// Where the caller has no such session, or it could not be decided.
    pub async fn close_session(
        &self,
        caller: &Caller,
        write: &Write,
        session: SessionId,
    ) -> Result<u64, Failure> {
        let actor = caller.actor();
        let seen = self.read(Some(caller), Consistency::Linearizable, |view| {
            // An administrator may close anybody's, but not as one of their own.
            query::session(view.store, session).is_some_and(|found| found.user == caller.user)
        });
        let proposed = if seen.await?.value {
            let command = Command::CloseSession { session };
            self.propose(actor, write, command).await?
        } else {
            let missing = Failure::NotFound("session");
            self.original(actor, write, missing).await?
        };
        Ok(proposed.index)
    }

    /// Opens a session for whom the password was checked of, or tells of the one that an earlier try has opened.
    async fn open_session(
        &self,
        known: &Known,
        label: Option<ClientLabel>,
        code: Option<&str>,
        asked: Asked<'_>,
    ) -> Result<Indexed<SignedIn>, Failure> {
        let signing_key = self.newest_key(asked.context).await?;
        let opened = self.try_to_open(known, label.clone(), code, asked);
        let mut opened = opened.await?;
        if opened.again && asked.key.is_some() && !self.stands(&opened).await? {
            // It was continued or closed since, so this is somebody who signs in anew. Nobody has used the key that this node
            // draws now, so a third try is never needed.
            let anew = Asked {
                dedup: self.node_key(),
                key: None,
                ..asked
            };
            opened = self.try_to_open(known, label, code, anew).await?;
        }
        let Opened {
            session,
            token,
            index,
            ..
        } = opened;
        let user = known.user.clone();
        let access_token = self.access_token(&signing_key, user.id, session)?;
        Ok(Indexed {
            value: self.signed_in(access_token, token, user),
            index,
        })
    }

    async fn try_to_open(
        &self,
        known: &Known,
        label: Option<ClientLabel>,
        code: Option<&str>,
        asked: Asked<'_>,
    ) -> Result<Opened, Failure> {
        let told = self.propose_drawn(asked, LABEL, |drawn| {
            Ok(Command::OpenSession {
                user: known.user.id,
                credential_version: known.credential.version,
                refresh_token_hash: SecretToken::from_bytes(*drawn).refresh_hash(),
                ttl_ms: self.limits.refresh_token_s.saturating_mul(1_000),
                label,
                factor: known.prove(code)?,
            })
        });
        let told = told.await.map_err(|failure| match failure {
            // The password was changed, or the account barred, while it was being checked.
            Failure::Refused(refused) if is_overtaken(&refused.refusal) => Failure::BadCredentials,
            // The code was right, and was used before.
            Failure::Refused(refused) if refused.refusal == Refusal::CodeRejected => {
                Failure::BadCode
            }
            other => other,
        })?;
        let Outcome::Session { id, .. } = told.proposed.outcome else {
            return Err(unexpected());
        };
        Ok(Opened {
            session: id,
            token: SecretToken::from_bytes(told.secret),
            index: told.proposed.index,
            again: told.again,
        })
    }

    /// Whether a session is as it was opened: neither continued nor closed, and not over.
    async fn stands(&self, opened: &Opened) -> Result<bool, Failure> {
        let hash = opened.token.refresh_hash();
        let seen = self.read(None, Consistency::Linearizable, |view| {
            let session = query::session(view.store, opened.session);
            session.is_some_and(|session| {
                session.refresh_token_hash == hash && session.expires_at > view.now
            })
        });
        Ok(seen.await.map_err(Failure::after)?.value)
    }

    fn signed_in(&self, access_token: Secret, refresh_token: SecretToken, user: User) -> SignedIn {
        SignedIn {
            access_token,
            expires_in_s: self.limits.access_token_s,
            refresh_token,
            user,
        }
    }

    /// The key that signs now. To be had before a session is opened or continued, since it can take long or fail.
    pub(crate) async fn newest_key(&self, context: &Context) -> Result<SigningKey, Failure> {
        let newest = self.look(|view| query::signing_keys(view.store).pop())?;
        match newest.value {
            Some(key) => Ok(key),
            None => self.install_key(context).await,
        }
    }

    /// A token for a session that was just decided.
    fn access_token(
        &self,
        key: &SigningKey,
        user: UserId,
        session: SessionId,
    ) -> Result<Secret, Failure> {
        let now_s = self.now_ms() / 1_000;
        let claims = Claims::new(
            user.to_string(),
            session.to_string(),
            now_s,
            self.limits.access_token_s,
        );
        tokens::sign(&claims, &key.id.to_string(), key.secret.expose())
            .map(Secret)
            .map_err(|_| Failure::Internal("the signing key is of no use").after())
    }

    /// Makes the first signing key. Several nodes may try at once; the first in the log wins, and all learn of it.
    async fn install_key(&self, context: &Context) -> Result<SigningKey, Failure> {
        let command = Command::InstallSigningKey {
            secret: KeySecret::new(random(self.entropy())),
            replaces: None,
        };
        let proposed = self
            .propose(Actor::System, &Write::unkeyed(context), command)
            .await?;
        let Outcome::SigningKey(id) = proposed.outcome else {
            return Err(unexpected());
        };
        self.find(proposed.index, |view| query::signing_key(view.store, id))
            .await
            .map_err(Failure::after)
    }

    fn check_attempts(&self, guess: &Guess) -> Result<(), Failure> {
        let now_ms = self.now_ms();
        let counted = [
            (&self.by_account, &guess.here),
            (&self.by_account_anywhere, &guess.account),
            (&self.by_address, &guess.address),
        ];
        let mut checked = counted
            .into_iter()
            .map(|(table, key)| table.check(key, now_ms));
        checked.try_for_each(|outcome| outcome.map_err(too_many))
    }
}

/// Under what a wrong password counts. An account's failures count for each client address, so that a stranger cannot keep its
/// owner out, and once more for all addresses together, with a higher limit.
struct Guess {
    here: String,
    account: String,
    address: String,
}

impl Guess {
    fn new(email: &Email, address: IpAddr) -> Self {
        Self {
            here: format!("account {email} from {address}"),
            account: format!("account {email}"),
            address: format!("address {address}"),
        }
    }
}

/// Refresh tokens. The first half is the same for all tokens of a session, and so is the first half of their hashes: one that was
/// exchanged is known by it, however long ago that was. The second half is each token's own.
impl SecretToken {
    /// The token that takes this one's place, with this half of its own.
    fn renewed(&self, own: [u8; 16]) -> Self {
        let mut bytes = *self.expose();
        bytes[16..].copy_from_slice(&own);
        Self::from_bytes(bytes)
    }

    /// The token that takes this one's place when a client asks under a key: only who has this token can compute it.
    fn successor(&self, key: &str) -> Self {
        let mut mac: Hmac<Sha256> =
            Hmac::new_from_slice(self.expose()).expect("HMAC takes a key of any length");
        mac.update(b"mesto refresh token\0");
        mac.update(key.as_bytes());
        self.renewed(first_half(&mac.finalize().into_bytes()))
    }

    /// What the state keeps of a refresh token.
    fn refresh_hash(&self) -> TokenHash {
        let lineage = Sha256::new()
            .chain_update(b"mesto refresh token's lineage\0")
            .chain_update(&self.expose()[..16]);
        let mut hash = [0; 32];
        hash[..16].copy_from_slice(&first_half(&lineage.finalize()));
        hash[16..].copy_from_slice(&first_half(&self.hash()));
        TokenHash::new(hash)
    }
}

/// Half of a hash: as hard to find something for as half of a token is to guess.
fn first_half(hash: &[u8]) -> [u8; 16] {
    let half = hash.first_chunk();
    *half.expect("SHA-256 gives thirty-two bytes")
}

impl Known {
    /// What the code of the second factor proves; nothing where none is asked for.
    fn prove(&self, code: Option<&str>) -> Result<Option<FactorProof>, Failure> {
        let Some(factor) = &self.factor else {
            return Ok(None);
        };
        let code = code.ok_or_else(|| Failure::refused(Refusal::SecondFactorRequired, 0))?;
        let proof = prove(factor, code, self.now_ms).ok_or(Failure::BadCode)?;
        Ok(Some(proof))
    }
}

/// The sessions of a user that have not expired, oldest first.
pub(crate) fn open_sessions(view: &ReadView<'_>, user: UserId) -> Vec<Session> {
    let mut sessions = query::sessions_of_user(view.store, user);
    sessions.retain(|session| session.expires_at > view.now);
    sessions
}

fn known(view: &ReadView<'_>, email: &Email) -> Option<Known> {
    let user = query::user_by_email(view.store, email)?;
    let factor = query::second_factor(view.store, user.id);
    Some(Known {
        credential: query::credential(view.store, user.id)?,
        factor: factor.filter(|factor| factor.confirmed_at.is_some()),
        user,
        now_ms: view.now.as_ms(),
    })
}

pub(crate) fn too_many(retry_after_s: u64) -> Failure {
    Failure::TooManyAttempts { retry_after_s }
}

fn is_overtaken(refusal: &Refusal) -> bool {
    matches!(
        refusal,
        Refusal::VersionMismatch { .. } | Refusal::Forbidden | Refusal::NotFound(_)
    )
}
