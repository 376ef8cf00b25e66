//! OpenID Connect: discovery, the authorization request, the code exchange and the ID token check.

use std::sync::{Arc, OnceLock};

use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use mesto_booking::model::{MAX_ISSUER_BYTES, MAX_PROVIDERS, ProviderSettings};
use openidconnect::{
    AdditionalClaims, AuthType, AuthorizationCode, ClaimsVerificationError, ClientId, ClientSecret,
    CsrfToken, DiscoveryError, EndpointMaybeSet, EndpointNotSet, EndpointSet, IssuerUrl, Nonce,
    OAuth2TokenResponse, PkceCodeChallenge, PkceCodeVerifier, RedirectUrl, RequestTokenError,
    Scope, SubjectIdentifier, TokenResponse, UserInfoClaims,
    core::{
        CoreAuthenticationFlow, CoreClient, CoreClientAuthMethod, CoreGenderClaim, CoreIdToken,
        CoreProviderMetadata, CoreTokenResponse,
    },
};
use quick_cache::sync::Cache;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use tokio::sync::{Semaphore, SemaphorePermit};

use super::{
    claims::IdentityClaims,
    cookie::Started,
    http::{Http, HttpError},
};
use crate::shared::http_client;

/// How long a node uses a discovery document and its keys.
const DISCOVERY_TTL_MS: u64 = 5 * 60 * 1_000;
/// How many sign-ins of one node may wait for providers at once.
const MAX_EXCHANGES: usize = 64;
/// The most characters of a provider's own text in an error.
const MAX_QUOTED_CHARS: usize = 600;

type OidcClient = CoreClient<
    EndpointSet,
    EndpointNotSet,
    EndpointNotSet,
    EndpointNotSet,
    EndpointMaybeSet,
    EndpointMaybeSet,
>;

/// An error from a provider, for administrators. It holds no secret, code or token.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct ProviderError(String);

impl ProviderError {
    pub(super) fn new(text: &str) -> Self {
        Self(text.chars().filter(|c| !c.is_control()).take(MAX_QUOTED_CHARS).collect())
    }
}

impl From<HttpError> for ProviderError {
    fn from(error: HttpError) -> Self {
        Self(error.to_string())
    }
}

/// Why discovery failed.
enum DiscoveryFailure {
    /// The document names another issuer.
    OtherIssuer(ProviderError),
    Failed(ProviderError),
}

impl<E: Into<ProviderError>> From<E> for DiscoveryFailure {
    fn from(error: E) -> Self {
        Self::Failed(error.into())
    }
}

/// One node's client of all providers.
pub(crate) struct ProviderClient {
    /// Built at first use, since that reads the system's certificates.
    client: OnceLock<reqwest::Client>,
    /// By issuer: the discovery document with its keys, and when it was fetched.
    discovered: Cache<String, (u64, Arc<CoreProviderMetadata>)>,
    exchanges: Semaphore,
}

impl Default for ProviderClient {
    fn default() -> Self {
        Self {
            client: OnceLock::new(),
            discovered: Cache::new(4 * MAX_PROVIDERS),
            exchanges: Semaphore::new(MAX_EXCHANGES),
        }
    }
}

#[derive(Debug, Serialize, Deserialize)]
struct OtherClaims {
    #[serde(flatten)]
    all: Map<String, Value>,
}

impl AdditionalClaims for OtherClaims {}

impl ProviderClient {
    fn http(&self, issuer: &str) -> Http {
        let client = self.client.get_or_init(|| {
            // Sign-ins are rare, and a code must not be lost on a connection that the provider has
            // just closed.
            let builder = http_client::builder(http_client::tls()).pool_max_idle_per_host(0);
            builder.build().expect("reqwest uses the same version of rustls")
        });
        Http::new(client.clone(), issuer)
    }

    fn permit(&self) -> Result<SemaphorePermit<'_>, ProviderError> {
        let permit = self.exchanges.try_acquire();
        permit.map_err(|_| ProviderError::new("too many sign-ins are waiting for providers"))
    }

    /// Checks discovery, and returns the issuer as the provider spells it. A discovery URL does not
    /// show whether its issuer ends in a slash (OpenID Connect Discovery, 4.1), so a missing one is
    /// added.
    pub(super) async fn find_issuer(
        &self,
        typed: &str,
        now_ms: u64,
    ) -> Result<String, ProviderError> {
        let mismatch = match self.fetch(typed, now_ms).await {
            Ok(_) => return Ok(typed.to_owned()),
            Err(DiscoveryFailure::OtherIssuer(error)) => error,
            Err(DiscoveryFailure::Failed(error)) => return Err(error),
        };
        if typed.ends_with('/') || typed.len() >= MAX_ISSUER_BYTES {
            return Err(mismatch);
        }

        let with_slash = format!("{typed}/");
        match self.fetch(&with_slash, now_ms).await {
            Ok(_) => Ok(with_slash),
            Err(DiscoveryFailure::OtherIssuer(_)) => Err(mismatch),
            Err(DiscoveryFailure::Failed(error)) => Err(error),
        }
    }

    async fn discover(
        &self,
        issuer: &str,
        now_ms: u64,
    ) -> Result<Arc<CoreProviderMetadata>, ProviderError> {
        self.fetch(issuer, now_ms).await.map_err(
            |(DiscoveryFailure::OtherIssuer(error) | DiscoveryFailure::Failed(error))| error,
        )
    }

    /// Fetches the discovery document and the keys, and caches them.
    async fn fetch(
        &self,
        issuer: &str,
        now_ms: u64,
    ) -> Result<Arc<CoreProviderMetadata>, DiscoveryFailure> {
        let http = self.http(issuer);
        let _permit = self.permit()?;

        let url = IssuerUrl::new(issuer.to_owned()).map_err(|_| HttpError::Insecure)?;
        let discovered = CoreProviderMetadata::discover_async(url, &http).await;
        let metadata = discovered.map_err(|error| match error {
            DiscoveryError::Request(error) => error.into(),
            DiscoveryError::Validation(why) => {
                DiscoveryFailure::OtherIssuer(ProviderError::new(&why))
            }
            DiscoveryError::Response(status, ..) if !status.is_success() => ProviderError(format!(
                "its discovery document or its keys got HTTP status {status}"
            ))
            .into(),
            _ => ProviderError::new(
                "its discovery document or its keys are not those of an OpenID Connect provider",
            )
            .into(),
        })?;

        let token_endpoint = metadata
            .token_endpoint()
            .ok_or_else(|| ProviderError::new("it has no token endpoint"))?;
        http.check(token_endpoint.url())?;
        http.check(metadata.authorization_endpoint().url())?;

        let metadata = Arc::new(metadata);
        self.discovered.insert(issuer.to_owned(), (now_ms, Arc::clone(&metadata)));
        Ok(metadata)
    }

    /// Returns the cached discovery document, or fetches it if that is missing or too old.
    async fn metadata(
        &self,
        issuer: &str,
        now_ms: u64,
    ) -> Result<Arc<CoreProviderMetadata>, ProviderError> {
        match self.discovered.get(issuer) {
            Some((at_ms, metadata)) if now_ms.abs_diff(at_ms) < DISCOVERY_TTL_MS => Ok(metadata),
            _ => self.discover(issuer, now_ms).await,
        }
    }

    /// Returns the URL to which the browser is sent to sign in.
    pub(super) async fn authorization_url(
        &self,
        settings: &ProviderSettings,
        started: &Started,
        now_ms: u64,
    ) -> Result<String, ProviderError> {
        let metadata = self.metadata(&settings.issuer, now_ms).await?;
        let client = oidc_client(&metadata, settings, None, started)?;

        let state = CsrfToken::new(started.state());
        let nonce = Nonce::new(started.nonce());
        let verifier = PkceCodeVerifier::new(started.verifier());

        let (url, ..) = client
            .authorize_url(CoreAuthenticationFlow::AuthorizationCode, || state, || nonce)
            .add_scopes(settings.scopes.iter().cloned().map(Scope::new))
            .set_pkce_challenge(PkceCodeChallenge::from_code_verifier_sha256(&verifier))
            .url();
        Ok(url.into())
    }

    /// Exchanges a code for verified claims.
    pub(super) async fn exchange(
        &self,
        settings: &ProviderSettings,
        secret: Option<&str>,
        started: &Started,
        code: &str,
        now_ms: u64,
    ) -> Result<IdentityClaims, ProviderError> {
        let http = self.http(&settings.issuer);
        let _permit = self.permit()?;

        let metadata = self.metadata(&settings.issuer, now_ms).await?;
        let mut client = oidc_client(&metadata, settings, secret, started)?;
        let tokens = request_tokens(&client, &http, started, code).await?;
        let token = tokens.id_token().ok_or_else(|| ProviderError::new("it sent no ID token"))?;

        let mut verified = verify(&client, settings, token, started, now_ms);
        if matches!(verified, Err(ClaimsVerificationError::SignatureVerification(_))) {
            // The provider may have rotated its keys.
            let metadata = self.discover(&settings.issuer, now_ms).await?;
            client = oidc_client(&metadata, settings, secret, started)?;
            verified = verify(&client, settings, token, started, now_ms);
        }

        let subject = verified
            .map_err(|error| ProviderError::new(&format!("its ID token is refused: {error}")))?;

        let mut claims = IdentityClaims {
            subject: subject.to_string(),
            id_token: payload(token)
                .ok_or_else(|| ProviderError::new("its ID token cannot be read"))?,
            userinfo: Value::Null,
        };

        if let Some(lacking) = claims.lacking(settings)
            && let Ok(request) = client.user_info(tokens.access_token().clone(), Some(subject))
        {
            // Going on without it would take away a role that the user still has.
            let failed = || {
                ProviderError::new(&format!(
                    "its ID token lacks the claim {lacking}, and its userinfo endpoint failed or named another subject"
                ))
            };
            let info: UserInfoClaims<OtherClaims, CoreGenderClaim> =
                request.request_async(&http).await.map_err(|_| failed())?;
            claims.userinfo = serde_json::to_value(info).map_err(|_| failed())?;
        }
        Ok(claims)
    }
}

fn oidc_client(
    metadata: &CoreProviderMetadata,
    settings: &ProviderSettings,
    secret: Option<&str>,
    started: &Started,
) -> Result<OidcClient, ProviderError> {
    let methods = metadata.token_endpoint_auth_methods_supported();
    let is_post_only = methods.is_some_and(|methods| {
        methods.contains(&CoreClientAuthMethod::ClientSecretPost)
            && !methods.contains(&CoreClientAuthMethod::ClientSecretBasic)
    });

    let redirect = RedirectUrl::new(started.redirect_uri.clone())
        .map_err(|_| ProviderError::new("the request's host makes no redirect URI"))?;
    let id = ClientId::new(settings.client_id.clone());
    let secret = secret.map(|secret| ClientSecret::new(secret.to_owned()));

    Ok(CoreClient::from_provider_metadata(metadata.clone(), id, secret)
        .set_auth_type(if is_post_only { AuthType::RequestBody } else { AuthType::BasicAuth })
        .set_redirect_uri(redirect))
}

async fn request_tokens(
    client: &OidcClient,
    http: &Http,
    started: &Started,
    code: &str,
) -> Result<CoreTokenResponse, ProviderError> {
    let request = client
        .exchange_code(AuthorizationCode::new(code.to_owned()))
        .map_err(|_| ProviderError::new("it has no token endpoint"))?
        .set_pkce_verifier(PkceCodeVerifier::new(started.verifier()));

    request.request_async(http).await.map_err(|error| match error {
        RequestTokenError::Request(error) => error.into(),
        // Its description may quote the request, so only the code is kept.
        RequestTokenError::ServerResponse(response) => {
            ProviderError::new(&format!("its token endpoint said {}", response.error()))
        }
        _ => ProviderError::new("the response of its token endpoint cannot be read"),
    })
}

/// Checks signature, issuer, audience, authorized party, expiry and nonce.
fn verify(
    client: &OidcClient,
    settings: &ProviderSettings,
    token: &CoreIdToken,
    started: &Started,
    now_ms: u64,
) -> Result<SubjectIdentifier, ClaimsVerificationError> {
    let now = i64::try_from(now_ms).ok().and_then(chrono::DateTime::from_timestamp_millis);
    let verifier = client
        .id_token_verifier()
        .set_other_audience_verifier_fn(|_| true)
        .set_time_fn(move || now.unwrap_or(chrono::DateTime::<chrono::Utc>::MAX_UTC));

    let claims = token.claims(&verifier, &Nonce::new(started.nonce()))?;

    // The library has found this client among the audiences. Others may be there only if the token
    // was issued to this client (OpenID Connect Core, 3.1.3.7).
    let is_ours = |id: &str| id == settings.client_id;
    let is_issued_to_us = match claims.authorized_party() {
        Some(party) => is_ours(party),
        None => claims.audiences().iter().all(|audience| is_ours(audience)),
    };
    if !is_issued_to_us {
        let why = "the claim azp must be the client ID, and is required with several audiences";
        return Err(ClaimsVerificationError::InvalidAudience(why.to_owned()));
    }
    Ok(claims.subject().clone())
}

/// All claims of a verified token, including those that the library has no type for.
fn payload(token: &CoreIdToken) -> Option<Value> {
    let bytes = BASE64_URL_SAFE_NO_PAD.decode(token.to_string().split('.').nth(1)?);
    serde_json::from_slice(&bytes.ok()?).ok()
}
