//! Single sign-on (SSO): identity providers, the identities they vouch for, and their commands.

use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};

use super::{account::Role, second_factor::FactorProof};
use crate::model::{PrivateKey, Wrappable};
use crate::values::{
    Added, AddedChange, Change, ClientLabel, DisplayName, Email, HOUR_MS, Instant, Limit,
    MailDomain, MembershipPlanId, Name, ProviderId, TeamId, TokenHash, UserId,
};

pub const MAX_PROVIDERS: usize = 10;
/// The longest encoding of a provider's settings.
pub const MAX_SETTINGS_BYTES: Limit = Limit::removed(6_000);
pub const MAX_CLIENT_SECRET_BYTES: usize = 1_024;
/// OpenID Connect Core, section 2.
pub const MAX_SUBJECT_BYTES: usize = 255;
pub const MAX_ISSUER_BYTES: usize = 255;
/// The most identities of one account; one more replaces the oldest.
pub const MAX_IDENTITIES: usize = 2 * MAX_PROVIDERS;
pub const DEFAULT_SESSION_HOURS: u16 = 7 * 24;
pub const SESSION_HOURS: RangeInclusive<u16> = 1..=90 * 24;

/// An OpenID Connect provider. Its client secret is stored separately, so that no stored reply
/// holds it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Provider {
    pub id: ProviderId,
    /// Its place in the redirect URI: the lowest that was free, so that the URI is known before the
    /// provider is created.
    pub number: u8,
    pub settings: ProviderSettings,
    pub has_client_secret: bool,
    pub version: u32,
}

/// The issuers at which anybody can open an account. The last is Microsoft's for personal ones.
const PUBLIC_ISSUERS: [&str; 4] = [
    "https://accounts.google.com",
    "https://appleid.apple.com",
    "https://gitlab.com",
    "https://login.microsoftonline.com/9188040d-6c67-4c5b-b112-36a304b66dad",
];

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProviderSettings {
    pub name: Name,
    pub issuer: String,
    pub client_id: String,
    /// The scopes to ask for beside `openid`.
    pub scopes: Vec<String>,
    /// Whether a first sign-in makes an account.
    pub create_accounts: bool,
    /// The domains whose addresses it may vouch for. If empty, all that no other provider lists.
    pub domains: Vec<MailDomain>,
    pub role_claim: Option<String>,
    /// Values of the role claim with their roles; the first that matches counts.
    pub roles: Vec<(String, Role)>,
    pub plan_claim: Option<String>,
    /// Values of the plan claim with their plans, or with none; the first that matches counts.
    pub plans: Vec<(String, Option<MembershipPlanId>)>,
    /// Whether an address of the listed domains counts although the provider does not call it
    /// verified.
    pub trust_unverified_emails: Added<8, bool>,
    /// How long a sign-in counts; `None` for [`DEFAULT_SESSION_HOURS`].
    pub session_hours: Added<8, u16>,
    /// Whether its users' API tokens and calendar feeds work only while a sign-in counts.
    pub tokens_lapse: Added<8, bool>,
    /// The claim whose values name teams.
    pub team_claim: Added<8, String>,
}

impl ProviderSettings {
    /// Whether a sign-in admits a stranger. It does not where anybody can have an identity.
    pub fn admits(&self) -> bool {
        let is_public = PUBLIC_ISSUERS.iter().any(|issuer| self.issuer.starts_with(issuer));
        !self.domains.is_empty() || (self.create_accounts && !is_public)
    }

    pub fn session_hours(&self) -> u16 {
        self.session_hours.unwrap_or(DEFAULT_SESSION_HOURS)
    }

    /// When a sign-in through this provider stops counting.
    pub fn sign_in_ends_at(&self, signed_in_at: Instant) -> Instant {
        signed_in_at.plus_ms(u64::from(self.session_hours()) * HOUR_MS)
    }

    pub fn tokens_lapse(&self) -> bool {
        self.tokens_lapse.get() == Some(true)
    }

    /// Whether the setting is on. It has no effect without a list of domains.
    pub fn trusts_unverified_emails(&self) -> bool {
        self.trust_unverified_emails.get() == Some(true) && !self.domains.is_empty()
    }
}

/// A user's identity at a provider.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LinkedIdentity {
    pub issuer: String,
    pub subject: String,
    /// The address that the account last took from this identity.
    pub email: Email,
    pub linked_at: Instant,
    /// The latest sign-in with it; `None` if that was before format 8.
    pub signed_in_at: Added<8, Instant>,
}

/// A provider's claims about a person, verified and mapped by the proposer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assertion {
    pub provider: ProviderId,
    /// The version of the provider's settings by which it was verified.
    pub provider_version: u32,
    pub subject: String,
    /// `None` unless the provider has verified the address, or is trusted without that.
    pub email: Option<Email>,
    pub name: Option<DisplayName>,
    /// `None` leaves the role as it is.
    pub role: Option<Role>,
    pub plan: Change<MembershipPlanId>,
    pub team: AddedChange<8, TeamId>,
    /// The account to which the browser was signed in already.
    pub signed_in_as: Option<UserId>,
    /// The invitation whose link the sign-in began with.
    pub invite: Added<9, TokenHash>,
}

/// Why an assertion signs nobody in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Denial {
    /// The provider was changed or deleted during the sign-in.
    ProviderChanged,
    EmailUnverified,
    DomainRefused,
    NoAccount,
    Suspended,
    /// The account with this address is linked to another subject of the same issuer.
    OtherIdentity,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SsoCommand {
    /// Creates a provider, or replaces the settings of one. Operator and admins.
    SaveProvider {
        /// The provider to change, and the version that it must have.
        provider: Option<(ProviderId, u32)>,
        settings: Box<ProviderSettings>,
        client_secret: Change<Wrappable<PrivateKey>>,
    },
    /// Operator and admins. Identities stay: they belong to the issuer.
    DeleteProvider { provider: ProviderId },
    /// Turns sign-in, registration and reset by password on or off. Operator and admins.
    AllowPasswords { allowed: bool },
    /// Removes a user's identities, and closes the user's sessions. Operator and admins.
    Unlink { user: UserId },
    /// Finds, links or creates the account, and opens a session. System.
    SignIn(Box<ProviderSignIn>),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProviderSignIn {
    pub assertion: Assertion,
    /// Another administrator, without whom the assertion demotes none. The proposer searches, since
    /// that work is not bounded.
    pub other_admin: Option<UserId>,
    pub refresh_token_hash: TokenHash,
    pub ttl_ms: u64,
    pub label: Option<ClientLabel>,
    pub factor: Option<FactorProof>,
}

/// The number that the next provider gets; `None` if there are [`MAX_PROVIDERS`] already.
pub fn free_number(providers: &[Provider]) -> Option<u8> {
    let mut numbers = (1..=u8::MAX).take(MAX_PROVIDERS);
    numbers.find(|number| providers.iter().all(|provider| provider.number != *number))
}
