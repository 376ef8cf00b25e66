//! Sign-in: checks the password and the two-factor code, within rate limits, and opens a session.
//!
//! A sign-in counts as failed until both the password and the code are right, so that knowing the
//! password gives no extra guesses at the code. A sign-in that is retried without an idempotency
//! key may open a second session; the first one expires.

use std::net::IpAddr;

use mesto_booking::model::{Credential, FactorProof, SecondFactor, User};
use mesto_booking::values::{ClientLabel, Email, SessionId};
use mesto_booking::{Actor, Command, DedupKey, Fingerprint, Refusal, query};

use super::{
    passwords::Password,
    second_factor::{counts_as_wrong_code, prove, wrong_codes_key},
    sessions::SignedIn,
    tokens::SecretToken,
};
use crate::shared::rate_limiter::too_many;
use crate::shared::{Consistency, Context, Failure, IdempotencyKey, Indexed, ReadView, boxed};
use crate::use_cases::write::outcome;
use crate::use_cases::{SecretRequest, Service};

/// Separates the refresh tokens of sign-ins from other derived secrets.
const LABEL: &str = "refresh token";

/// The credentials of a sign-in.
#[derive(Debug, Clone)]
pub struct SignInRequest {
    pub email: Email,
    pub password: Password,
    /// A code of the second factor, of either kind.
    pub code: Option<String>,
    /// The name that the client gives itself.
    pub label: Option<ClientLabel>,
}

/// The stored account and credentials of the user who signs in.
struct StoredAccount {
    user: User,
    credential: Credential,
    factor: Option<SecondFactor>,
    /// See [`query::lockout_ended`].
    lockout_ended: u64,
    now_ms: u64,
}

/// A session that this attempt or an earlier one opened.
struct OpenedSession {
    session: SessionId,
    token: SecretToken,
    /// The log index at which it was opened.
    index: u64,
    /// Whether an earlier attempt opened it.
    is_replayed: bool,
}

impl SignInRequest {
    /// Returns the parts of the request that a retry repeats. The password is not among them: it is
    /// checked each time, and a fast hash of it would be worth stealing.
    fn secret_request<'a>(
        &self,
        service: &Service,
        context: &'a Context,
        key: Option<&'a IdempotencyKey>,
    ) -> SecretRequest<'a> {
        let email = &self.email;
        let dedup = key.map_or_else(
            || service.node_key(),
            |key| DedupKey::for_anonymous(&format!("sign-in {email}"), key.as_str()),
        );
        let parts: [&[u8]; 3] = [
            b"POST /sessions",
            email.as_str().as_bytes(),
            self.code.as_deref().unwrap_or_default().as_bytes(),
        ];

        SecretRequest {
            context,
            actor: Actor::System,
            dedup,
            fingerprint: Fingerprint::of(&parts),
            key,
        }
    }
}

impl Service {
    /// Opens a session, given the password and any second factor. A retry with the same key returns
    /// that session while it is unchanged, because a code is valid only once but a response may be
    /// lost.
    ///
    /// # Errors
    /// Returns [`Failure::BadCredentials`] for a wrong email or password alike. Also fails if the
    /// second factor is missing or wrong, after too many failed attempts, or if the hashing queue
    /// is full.
    #[boxed]
    pub async fn sign_in(
        &self,
        context: &Context,
        key: Option<&IdempotencyKey>,
        address: IpAddr,
        wanted: SignInRequest,
    ) -> Result<Indexed<SignedIn>, Failure> {
        let request = wanted.secret_request(self, context, key);
        let SignInRequest { email, password, code, label } = wanted;
        self.require_passwords().await?;

        // An unknown address takes the same steps as a wrong password, so that the timing does not
        // reveal who has an account.
        let found = self
            .read(None, Consistency::Linearizable, |view| stored_account(view, &email))
            .await?
            .value;
        let keys = RateLimitKeys::new(&email, address, found.as_ref());
        self.check_rate_limits(&keys)?;

        // One account gets only a few places in the hashing queue.
        let _permit = self.password_quota.take(&keys.account).ok_or(Failure::Busy)?;
        let turn = self.passwords.turn().await?;

        // Guesses that waited together are counted one by one, now that this one has its turn.
        self.check_rate_limits(&keys)?;

        // The turn is held until a failure is counted, or the next guess would start before that.
        let stored_hash =
            found.as_ref().map(|account| account.credential.password_hash.expose().to_owned());
        let (matches, turn) = self.passwords.verify(turn, password, stored_hash).await;
        let Some(account) = found.filter(|account| matches && account.user.is_active()) else {
            self.count_failed_sign_in(&keys);
            return Err(Failure::BadCredentials);
        };
        drop(turn);

        // Codes have a count of their own: a password reset ends the lockout, and must not bring
        // more guesses at the code.
        let code_key =
            account.factor.as_ref().map(|factor| wrong_codes_key(account.user.id, factor));
        if let Some(code_key) = &code_key {
            self.failures_by_account.check(code_key, self.now_ms()).map_err(too_many)?;
        }

        let opened = self.open_session(&account, label, code.as_deref(), request).await;
        match &opened {
            Ok(_) => {
                self.failures_by_account.succeeded(&keys.account_at_address);
            }
            Err(failure) if counts_as_wrong_code(failure) => {
                self.count_failed_sign_in(&keys);
                if let Some(code_key) = &code_key {
                    self.failures_by_account.failed(code_key, self.now_ms());
                }
            }
            Err(_) => {}
        }
        opened
    }

    /// Opens a session once the password is checked, or returns the session that an earlier try
    /// opened.
    async fn open_session(
        &self,
        account: &StoredAccount,
        label: Option<ClientLabel>,
        code: Option<&str>,
        request: SecretRequest<'_>,
    ) -> Result<Indexed<SignedIn>, Failure> {
        let signing_key = self.newest_key(request.context).await?;

        let mut opened = self.try_to_open(account, label.clone(), code, request).await?;
        if opened.is_replayed && request.key.is_some() && !self.is_unchanged(&opened).await? {
            // The session has been refreshed or closed, so this is a new sign-in. The key that this
            // node generates now is unused, so a third attempt is never needed.
            let fresh = SecretRequest { dedup: self.node_key(), key: None, ..request };
            opened = self.try_to_open(account, label, code, fresh).await?;
        }

        // A replayed reply proves no code, so it must not bring more guesses.
        if let Some(factor) = &account.factor
            && !opened.is_replayed
        {
            self.failures_by_account.succeeded(&wrong_codes_key(account.user.id, factor));
        }

        let OpenedSession { session, token, index, .. } = opened;
        let user = account.user.clone();
        let access_token = self.access_token(&signing_key, user.id, session)?;
        Ok(Indexed { value: self.signed_in(access_token, token, user), index })
    }

    /// Checks the code, and proposes the session.
    async fn try_to_open(
        &self,
        account: &StoredAccount,
        label: Option<ClientLabel>,
        code: Option<&str>,
        request: SecretRequest<'_>,
    ) -> Result<OpenedSession, Failure> {
        let issued = self
            .propose_with_secret(request, LABEL, |drawn| {
                Ok(Command::OpenSession {
                    user: account.user.id,
                    credential_version: account.credential.version,
                    refresh_token_hash: SecretToken::from_bytes(*drawn).refresh_hash(),
                    ttl_ms: self.limits.refresh_token_s.saturating_mul(1_000),
                    label,
                    factor: account.prove(self, code)?,
                })
            })
            .await
            .map_err(|failure| match failure {
                // The password was changed, or the account suspended, while it was being checked.
                Failure::Refused(refused) if is_account_changed(&refused.refusal) => {
                    Failure::BadCredentials
                }
                // The code was right, and was used before.
                Failure::Refused(refused) if refused.refusal == Refusal::CodeRejected => {
                    Failure::BadCode
                }
                other => other,
            })?;

        Ok(OpenedSession {
            session: outcome!(issued.proposed, Session { id, .. } => id)?.value,
            token: SecretToken::from_bytes(issued.secret),
            index: issued.proposed.index,
            is_replayed: issued.again,
        })
    }

    /// Whether a session is as it was opened: not refreshed, closed or expired.
    async fn is_unchanged(&self, opened: &OpenedSession) -> Result<bool, Failure> {
        let hash = opened.token.refresh_hash();
        let read = self
            .read(None, Consistency::Linearizable, |view| {
                let session = query::session(view.store, opened.session);
                session.is_some_and(|session| {
                    session.refresh_token_hash == hash && session.expires_at > view.now
                })
            })
            .await
            .map_err(Failure::after)?;
        Ok(read.value)
    }

    fn check_rate_limits(&self, keys: &RateLimitKeys) -> Result<(), Failure> {
        let now_ms = self.now_ms();
        self.failures_by_account.check(&keys.account_at_address, now_ms).map_err(too_many)?;
        self.failures_by_account_anywhere.check(&keys.account, now_ms).map_err(too_many)?;
        self.failures_by_address.check(&keys.address, now_ms).map_err(too_many)
    }

    fn count_failed_sign_in(&self, keys: &RateLimitKeys) {
        self.failures_by_account.failed(&keys.account_at_address, self.now_ms());
        self.failures_by_account_anywhere.failed(&keys.account, self.now_ms());
        self.failures_by_address.failed(&keys.address, self.now_ms());
    }
}

/// The rate limiter keys of a sign-in. An account's failures count per client address, so that a
/// stranger cannot lock its owner out, and again for all addresses together, with a higher limit.
struct RateLimitKeys {
    account_at_address: String,
    account: String,
    address: String,
}

impl RateLimitKeys {
    fn new(email: &Email, address: IpAddr, account: Option<&StoredAccount>) -> Self {
        // The keys change when a lockout is ended, so that the counts start again.
        let since = account.map_or(0, |account| account.lockout_ended);
        Self {
            account_at_address: format!("account {email} since {since} from {address}"),
            account: format!("account {email} since {since}"),
            address: format!("address {address}"),
        }
    }
}

impl StoredAccount {
    /// Returns the proof for a second-factor code, or `None` if no second factor is required.
    fn prove(&self, service: &Service, code: Option<&str>) -> Result<Option<FactorProof>, Failure> {
        let Some(factor) = &self.factor else {
            return Ok(None);
        };

        let code = code.ok_or_else(|| Failure::refused(Refusal::SecondFactorRequired, 0))?;
        let secret = service.data_keys.open(&factor.secret)?;
        let proof = prove(factor, &secret, code, self.now_ms).ok_or(Failure::BadCode)?;
        Ok(Some(proof))
    }
}

/// Returns the account with this address, if it has a password.
fn stored_account(view: &ReadView<'_>, email: &Email) -> Option<StoredAccount> {
    let user = query::user_by_email(view.store, email)?;
    let factor = query::second_factor(view.store, user.id);
    Some(StoredAccount {
        credential: query::credential(view.store, user.id)?,
        factor: factor.filter(|factor| factor.confirmed_at.is_some()),
        lockout_ended: query::lockout_ended(view.store, user.id),
        user,
        now_ms: view.now.as_ms(),
    })
}

/// Whether a refusal to open a session means that the account changed after it was read.
fn is_account_changed(refusal: &Refusal) -> bool {
    matches!(refusal, Refusal::VersionMismatch { .. } | Refusal::Forbidden | Refusal::NotFound(_))
}
