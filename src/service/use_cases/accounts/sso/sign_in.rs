//! Sign-in through an identity provider.
//!
//! Nothing is proposed before the person is authenticated and has an account to sign in to.

use std::net::IpAddr;

use mesto_booking::model::{
    Assertion, Denial, FactorProof, MAX_SUBJECT_BYTES, Provider, ProviderSignIn, Role, SsoCommand,
};
use mesto_booking::query::{MAX_PAGE_ITEMS, SsoAccount};
use mesto_booking::values::{Added, AddedChange, ClientLabel, Email, Name, UserId, gate};
use mesto_booking::{Actor, DedupKey, Fingerprint, Refusal, query};
use subtle::ConstantTimeEq;

pub use super::cookie::Started;
use super::{NoAddress, ProviderError, callback_path, claims::IdentityClaims};
use crate::shared::entropy::random;
use crate::shared::rate_limiter::too_many;
use crate::shared::{Caller, Consistency, Context, Failure, Indexed, boxed};
use crate::use_cases::accounts::email_links;
use crate::use_cases::accounts::second_factor::{prove, wrong_codes_key};
use crate::use_cases::write::{into_proposed, outcome};
use crate::use_cases::{SecretToken, Service, SignedIn};

/// How long a person has from the button to the session.
pub const SIGN_IN_TTL_S: u64 = 15 * 60;

/// How people can sign in.
#[derive(Clone)]
pub struct SignInMethods {
    pub passwords: bool,
    /// The number and the name of each provider.
    pub providers: Vec<(u8, Name)>,
    /// The token of the invitation that the person holds.
    pub invite: Option<String>,
}

/// The query with which a provider sends the browser back.
pub struct Callback {
    pub state: String,
    pub code: Option<String>,
    pub error: Option<String>,
    /// RFC 9207.
    pub issuer: Option<String>,
}

/// Why a sign-in through a provider stops.
#[derive(Debug)]
pub enum Stopped {
    /// The sign-in is another browser's, has expired or has been used.
    Expired,
    /// The person or the provider said no.
    Cancelled,
    Provider(ProviderError),
    /// The sign-in needs an address, and the claims give none.
    NoAddress(NoAddress),
    Denied(Denial),
    /// The browser is signed in to another account than the one for this address.
    OtherAccount(Option<Email>),
    /// The account has two-factor authentication; the sign-in continues with a code.
    CodeNeeded,
    Failed(Failure),
}

impl From<Failure> for Stopped {
    fn from(failure: Failure) -> Self {
        match &failure {
            Failure::Refused(refused) => match refused.refusal {
                Refusal::IdempotencyKeyReused | Refusal::Forbidden => Self::Expired,
                Refusal::SecondFactorRequired => Self::CodeNeeded,
                _ => Self::Failed(failure),
            },
            _ => Self::Failed(failure),
        }
    }
}

impl From<ProviderError> for Stopped {
    fn from(error: ProviderError) -> Self {
        Self::Provider(error)
    }
}

/// One request's attempt to finish a sign-in. Its retries open the same session.
pub struct SignInAttempt {
    pub label: Option<ClientLabel>,
    /// A code of the second factor.
    pub code: Option<String>,
    pub refresh_token: SecretToken,
}

impl Service {
    #[boxed]
    pub async fn sign_in_methods(
        &self,
        consistency: Consistency,
    ) -> Result<Indexed<SignInMethods>, Failure> {
        self.read(None, consistency, |view| SignInMethods {
            passwords: query::allows_passwords(view.store),
            invite: None,
            providers: query::providers(view.store)
                .into_iter()
                .map(|provider| (provider.number, provider.settings.name))
                .collect(),
        })
        .await
    }

    /// Refuses while passwords are off, before one is checked or hashed.
    pub(crate) async fn require_passwords(&self) -> Result<(), Failure> {
        // `apply` refuses for a node that has not heard yet that they are off.
        if self.sign_in_methods(Consistency::LOCAL).await?.value.passwords {
            return Ok(());
        }

        let methods = self.sign_in_methods(Consistency::Linearizable).await?;
        if !methods.value.passwords {
            return Err(Failure::refused(Refusal::PasswordsOff, methods.index));
        }
        Ok(())
    }

    /// Whether the caller's account has a password.
    #[boxed]
    pub async fn has_password(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<bool>, Failure> {
        self.read(Some(caller), consistency, |view| {
            query::credential(view.store, caller.user).is_some()
        })
        .await
    }

    async fn provider_numbered(&self, number: u8) -> Result<Provider, Stopped> {
        let providers =
            self.read(None, Consistency::Linearizable, |view| query::providers(view.store)).await?;
        let found = providers.value.into_iter().find(|provider| provider.number == number);
        found.ok_or(Stopped::Failed(Failure::NotFound("identity provider")))
    }

    /// Begins a sign-in, and returns it with the provider's URL. `origin` is where the browser
    /// reaches the pages.
    #[boxed]
    pub async fn begin_provider_sign_in(
        &self,
        number: u8,
        origin: &str,
        next: &str,
        invite: Option<&str>,
    ) -> Result<(Started, String), Stopped> {
        // The cookie's field for an invitation needs a newer format.
        let invite = if self.is_enabled(gate::HAS_EMAILED_INVITES) { invite } else { None };
        let provider = self.provider_numbered(number).await?;

        let started = Started {
            next: next.to_owned(),
            provider: provider.id,
            provider_version: provider.version,
            redirect_uri: format!("{origin}{}", callback_path(number)),
            seed: random(self.entropy()),
            expires_at_ms: self.now_ms() + SIGN_IN_TTL_S * 1_000,
            assertion: None,
            invite: Added(invite.map(email_links::submitted_hash)),
        };

        let url = Box::pin(self.provider_client.authorization_url(
            &provider.settings,
            &started,
            self.now_ms(),
        ))
        .await?;
        Ok((started, url))
    }

    /// Checks the provider's response, and adds what the provider asserts to `started`.
    #[boxed]
    pub async fn verify_callback(
        &self,
        number: u8,
        started: &mut Started,
        callback: &Callback,
        address: IpAddr,
        signed_in_as: Option<UserId>,
    ) -> Result<(), Stopped> {
        let provider = self.provider_numbered(number).await?;
        let code = authorization_code(callback, started, &provider)?;

        // Anybody can make up codes, and each costs a request to the provider.
        let limit_key = format!("callbacks from {address}");
        self.failures_by_address.check(&limit_key, self.now_ms()).map_err(too_many)?;

        // Exchange the code for claims, with the client secret if the provider has one.
        let stored_secret =
            self.read_local(|view| query::client_secret(view.store, provider.id))?.value;
        let opened_secret = stored_secret.map(|secret| self.data_keys.open(&secret)).transpose()?;
        let secret = opened_secret.as_ref().and_then(|secret| str::from_utf8(secret.expose()).ok());
        let exchange =
            self.provider_client.exchange(&provider.settings, secret, started, code, self.now_ms());
        let claims = Box::pin(exchange)
            .await
            .inspect_err(|_| self.failures_by_address.failed(&limit_key, self.now_ms()))?;
        if !(1..=MAX_SUBJECT_BYTES).contains(&claims.subject.len()) {
            return Err(ProviderError::new("its subject is empty or longer than 255 bytes").into());
        }

        started.assertion = Some(self.map_claims(&claims, &provider, started, signed_in_as)?);
        Ok(())
    }

    /// Turns verified claims into an assertion about the account that they lead to.
    fn map_claims(
        &self,
        claims: &IdentityClaims,
        provider: &Provider,
        started: &Started,
        signed_in_as: Option<UserId>,
    ) -> Result<Assertion, Stopped> {
        let settings = &provider.settings;
        let mut assertion = claims.assertion(provider, signed_in_as);
        assertion.invite = started.invite;
        let account =
            self.read_local(|view| query::sso_account(view.store, view.now, &assertion))?.value;

        // Only the claims can tell why there is no address. Other denials are reported when the
        // sign-in is finished.
        if account == Err(Denial::EmailUnverified) {
            claims
                .address(&settings.issuer, settings.trusts_unverified_emails())
                .map_err(Stopped::NoAddress)?;
        }
        if let Ok(found) = &account
            && signed_in_as.is_some_and(|own| found.existing().is_none_or(|user| user.id != own))
        {
            return Err(Stopped::OtherAccount(assertion.email));
        }

        if let Some(path) = settings.team_claim.as_ref() {
            let current_team = match &account {
                Ok(SsoAccount::Linked(user) | SsoAccount::SameAddress { user, .. }) => user.team(),
                _ => None,
            };
            let teams = self.read_local(|view| query::teams(view.store))?.value;
            assertion.team = AddedChange(claims.team(path, &teams, current_team));
        }

        if !matches!(account, Ok(SsoAccount::New { .. })) {
            claims.keep_withheld(settings, &mut assertion);
        }
        Ok(assertion)
    }

    /// Opens the session of a verified sign-in. The outer error is one that a retry with the same
    /// `attempt` may overcome.
    #[boxed]
    pub async fn finish_provider_sign_in(
        &self,
        context: &Context,
        started: &Started,
        attempt: &SignInAttempt,
    ) -> Result<Result<SignedIn, Stopped>, Failure> {
        match self.open_provider_session(context, started, attempt).await {
            Err(Stopped::Failed(failure)) => Err(failure),
            finished => Ok(finished),
        }
    }

    async fn open_provider_session(
        &self,
        context: &Context,
        started: &Started,
        attempt: &SignInAttempt,
    ) -> Result<SignedIn, Stopped> {
        let assertion = started.assertion.as_ref().ok_or(Stopped::Expired)?;
        let signing_key = self.newest_key(context).await?;

        // The key belongs to the sign-in and the fingerprint to the attempt, so a replayed cookie
        // opens no second session.
        let dedup = DedupKey::for_anonymous("sign-in through a provider", &started.state());
        let fingerprint = Fingerprint::of(&[&attempt.refresh_token.hash()]);
        let stored = self.stored_reply(dedup, fingerprint).await?;

        let before =
            self.read_local(|view| query::sso_account(view.store, view.now, assertion))?.value;
        let proposed = match stored {
            Some(reply) => into_proposed(reply)?,
            None => {
                let command =
                    SsoCommand::SignIn(Box::new(self.prepare_sign_in(assertion, attempt).await?));
                self.propose_as(context, Actor::System, dedup, fingerprint, command.into()).await?
            }
        };

        let (session, user_id) = outcome!(proposed, Session { id, user, .. } => (id, user))?.value;
        let user = self
            .find(proposed.index, |view| query::user(view.store, user_id))
            .await
            .map_err(Failure::after)?;

        // The account may have followed the provider to a new address.
        if let Some(before) = before.as_ref().ok().and_then(SsoAccount::existing) {
            self.tell_old_address(before);
        }

        let access_token = self.access_token(&signing_key, user.id, session)?;
        Ok(self.signed_in(access_token, attempt.refresh_token.clone(), user))
    }

    /// Builds the sign-in to propose. It reads this node's state, which the caller has just brought
    /// up to date.
    async fn prepare_sign_in(
        &self,
        assertion: &Assertion,
        attempt: &SignInAttempt,
    ) -> Result<ProviderSignIn, Stopped> {
        let account = self
            .read_local(|view| query::sso_account(view.store, view.now, assertion))?
            .value
            .map_err(Stopped::Denied)?;
        let factor = self.prove_second_factor(&account, attempt)?;

        // The last administrator is not demoted, so a sign-in that would demote one names another.
        let demotes = assertion.role.is_some_and(|role| role != Role::Admin);
        let other_admin = match account.existing().filter(|user| demotes && user.is_admin()) {
            Some(admin) => self.other_admin(admin.id).await?,
            None => None,
        };

        Ok(ProviderSignIn {
            assertion: assertion.clone(),
            other_admin,
            refresh_token_hash: attempt.refresh_token.refresh_hash(),
            ttl_ms: self.limits.refresh_token_s.saturating_mul(1_000),
            label: attempt.label.clone(),
            factor,
        })
    }

    /// Checks the attempt's code. Returns `None` if the account needs none.
    fn prove_second_factor(
        &self,
        account: &SsoAccount,
        attempt: &SignInAttempt,
    ) -> Result<Option<FactorProof>, Stopped> {
        let Some(user) = account.guarded_by_second_factor() else {
            return Ok(None);
        };

        let (factor, now) =
            self.read_local(|view| (query::second_factor(view.store, user.id), view.now))?.value;
        let Some(factor) = factor.filter(|factor| factor.confirmed_at.is_some()) else {
            return Ok(None);
        };

        let code = attempt.code.as_deref().ok_or(Stopped::CodeNeeded)?;
        let limit_key = wrong_codes_key(user.id, &factor);
        self.failures_by_account.check(&limit_key, self.now_ms()).map_err(too_many)?;

        // A code that was used is refused here, since a refusal by `apply` would use the sign-in
        // up.
        let is_used = |proof: &FactorProof| match proof {
            FactorProof::Code { step, .. } => *step <= factor.last_step,
            FactorProof::Recovery(_) => false,
        };
        let secret = self.data_keys.open(&factor.secret)?;
        let proof = prove(&factor, &secret, code, now.as_ms()).filter(|proof| !is_used(proof));

        if proof.is_none() {
            self.failures_by_account.failed(&limit_key, self.now_ms());
            return Err(Failure::BadCode.into());
        }
        self.failures_by_account.succeeded(&limit_key);
        Ok(proof)
    }

    /// An active administrator other than this one.
    pub(crate) async fn other_admin(&self, than: UserId) -> Result<Option<UserId>, Failure> {
        let mut after = None;
        loop {
            let page =
                self.read_local(|view| query::users(view.store, after, MAX_PAGE_ITEMS))?.value;
            let found = page.items.iter().find(|user| user.is_admin() && user.id != than);
            if found.is_some() || page.next.is_none() {
                return Ok(found.map(|user| user.id));
            }

            after = page.next;
            tokio::task::yield_now().await;
        }
    }
}

/// Returns the code of a callback, if the callback belongs to this sign-in and reports no error.
fn authorization_code<'a>(
    callback: &'a Callback,
    started: &Started,
    provider: &Provider,
) -> Result<&'a str, Stopped> {
    // The state ties the callback to this browser's cookie, and is compared in constant time.
    let is_ours = bool::from(started.state().as_bytes().ct_eq(callback.state.as_bytes()))
        && (provider.id, provider.version) == (started.provider, started.provider_version)
        && callback.issuer.as_ref().is_none_or(|issuer| *issuer == provider.settings.issuer);
    if !is_ours {
        return Err(Stopped::Expired);
    }

    match (callback.error.as_deref(), &callback.code) {
        (None, Some(code)) => Ok(code),
        (None | Some("access_denied"), _) => Err(Stopped::Cancelled),
        (Some(error), _) => {
            Err(ProviderError::new(&format!("it sent the browser back with {error}")).into())
        }
    }
}
