//! Request and response bodies of sessions, API tokens, second factors and email tokens.

use mesto_booking::model::{
    ApiToken, MAX_API_TOKEN_TTL_MS, OneTimeToken, Purpose, Scope, SecondFactor, Session,
};
use mesto_booking::values::{DAY_MS, Email, SessionId};
use mesto_service::Failure;
use mesto_service::shared::API_TOKEN_DAYS_DEFAULT;
use mesto_service::use_cases::{NewApiToken, NewFactor, Password, Secret, Sessions};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::account::chosen;
use crate::wire::{Fields, show_utc};

/// A session without its tokens.
#[derive(Debug, Serialize, ToSchema)]
pub struct OpenSessionBody {
    /// Its id.
    #[schema(example = "ses_0000000002000")]
    pub id: String,
    /// When it was opened.
    pub created_at: String,
    /// When it was last refreshed.
    pub rotated_at: String,
    /// When it ends unless refreshed.
    pub expires_at: String,
    /// The `User-Agent` at sign-in. A sign-in on the pages keeps only its browser and system: `Firefox (Windows)`.
    pub user_agent: Option<String>,
    /// Whether it is the one in which this was asked.
    pub current: bool,
}

/// An API token to be made.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewTokenBody {
    /// Its name.
    #[schema(example = "nightly report", min_length = 1, max_length = 60)]
    pub name: String,
    /// Its scopes.
    #[schema(min_items = 1)]
    pub scopes: Vec<ScopeBody>,
    /// For how many days, 1 to 366; 90 if left out.
    #[serde(default)]
    #[schema(minimum = 1, maximum = 366)]
    pub expires_in_days: Option<u16>,
}

/// A scope of an API token.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ScopeBody {
    /// Read access to everything that the token's user may read.
    Read,
    /// Making, changing and cancelling bookings; checking in; releasing an assigned desk and taking it back.
    Book,
    /// The actions that the token's user may take as an administrator or at a front desk.
    Admin,
    /// Reading as with `read` and `admin`, but for desk codes, arrival instructions, webhooks and the cluster. It changes nothing.
    AdminRead,
}

/// An API token without its secret.
#[derive(Debug, Serialize, ToSchema)]
pub struct ApiTokenBody {
    /// Its id.
    #[schema(example = "tok_0000000002000")]
    pub id: String,
    /// Its name.
    pub name: String,
    /// Its scopes.
    pub scopes: Vec<ScopeBody>,
    /// Its last four characters.
    #[schema(example = "x7Qa")]
    pub last_four: String,
    /// When it was made.
    pub created_at: String,
    /// When it ends.
    pub expires_at: String,
    /// When it was last used, to within an hour; `null` if no use is recorded.
    pub last_used_at: Option<String>,
}

/// A new API token. Its secret is shown only once.
#[derive(Debug, Serialize, ToSchema)]
pub struct MadeTokenBody {
    /// The token, for `Authorization: Bearer`.
    #[schema(example = "mesto_0000000002000_…")]
    pub token: String,
    /// Its stored fields.
    #[serde(flatten)]
    pub shown: ApiTokenBody,
}

/// Whether there is a second factor.
#[derive(Debug, Serialize, ToSchema)]
pub struct TotpBody {
    /// Whether it is asked for at sign-in.
    pub enabled: bool,
    /// When it was turned on.
    pub enabled_at: Option<String>,
    /// Whether one was set up and waits for its first code.
    pub pending: bool,
    /// How many recovery codes are left.
    pub recovery_codes_left: usize,
}

/// A second factor that was set up. The secret is shown only once.
#[derive(Debug, Serialize, ToSchema)]
pub struct NewTotpBody {
    /// The secret in base 32, to be typed into an authenticator app.
    #[schema(example = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ")]
    pub secret: String,
    /// The same to be shown as a QR code.
    #[schema(example = "otpauth://totp/Mesto:member%40example.com?secret=…")]
    pub otpauth_uri: String,
}

/// A code.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CodeBody {
    /// Six digits, as the authenticator app shows them.
    #[schema(example = "123456", max_length = 40)]
    pub code: String,
}

/// Recovery codes, for when the phone is lost. They are shown only once.
#[derive(Debug, Serialize, ToSchema)]
pub struct RecoveryBody {
    /// Each recovery code can be used once in place of a code from the app.
    pub recovery_codes: Vec<String>,
}

/// A request for a password reset.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ForgottenBody {
    /// The account's email address.
    #[schema(example = "member@example.com", max_length = 254)]
    pub email: String,
}

/// A new password, with the token from the reset email.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PasswordResetBody {
    /// The token of the email.
    pub token: String,
    /// 8 to 128 characters.
    #[schema(min_length = 8, max_length = 128, format = Password)]
    pub password: String,
}

/// An email verification.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct VerificationBody {
    /// The token of the email.
    pub token: String,
}

/// The request was accepted. An email is sent if an account has the address.
#[derive(Debug, Serialize, ToSchema)]
pub struct AcceptedBody {
    /// Always `accepted`.
    #[schema(example = "accepted")]
    pub status: String,
}

/// An email with a token that was not used.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LetterBody)]
pub struct EmailTokenBody {
    /// `password_reset` or `email_verification`.
    pub purpose: String,
    /// The expiry of the token.
    pub expires_at: String,
}

impl OpenSessionBody {
    /// Shows a session. `current` is the session of the request.
    pub fn show(session: &Session, current: Option<SessionId>) -> Self {
        Self {
            id: session.id.to_string(),
            created_at: show_utc(session.created_at),
            rotated_at: show_utc(session.rotated_at),
            expires_at: show_utc(session.expires_at),
            user_agent: session.label.as_ref().map(ToString::to_string),
            current: current == Some(session.id),
        }
    }

    /// Shows all of a user's sessions, oldest first.
    pub fn show_all(sessions: &Sessions) -> Vec<Self> {
        let show = |session| Self::show(session, sessions.current);
        sessions.open.iter().map(show).collect()
    }
}

impl From<ScopeBody> for Scope {
    fn from(scope: ScopeBody) -> Self {
        match scope {
            ScopeBody::Read => Self::Read,
            ScopeBody::Book => Self::Book,
            ScopeBody::Admin => Self::Admin,
            ScopeBody::AdminRead => Self::AdminRead,
        }
    }
}

impl From<Scope> for ScopeBody {
    fn from(scope: Scope) -> Self {
        match scope {
            Scope::Read => Self::Read,
            Scope::Book => Self::Book,
            Scope::Admin => Self::Admin,
            Scope::AdminRead => Self::AdminRead,
        }
    }
}

impl NewTokenBody {
    pub fn parse(self) -> Result<NewApiToken, Failure> {
        let mut fields = Fields::new();
        let name = fields.text("/name", &self.name);
        let days = fields.days(
            self.expires_in_days,
            API_TOKEN_DAYS_DEFAULT,
            MAX_API_TOKEN_TTL_MS / DAY_MS,
        );

        if self.scopes.is_empty() {
            fields.refuse("/scopes", "empty", "name at least one scope");
        }

        let scopes = self.scopes.into_iter().map(Scope::from).collect();
        fields.finish_with(|| Some(NewApiToken { name: name?, scopes, days: days? }))
    }
}

impl ApiTokenBody {
    pub fn show(token: &ApiToken) -> Self {
        Self {
            id: token.id.to_string(),
            name: token.name.to_string(),
            scopes: token.scopes.iter().map(ScopeBody::from).collect(),
            last_four: token.last_four.as_str().to_owned(),
            created_at: show_utc(token.created_at),
            expires_at: show_utc(token.expires_at),
            last_used_at: token.last_used_at.map(show_utc),
        }
    }
}

impl MadeTokenBody {
    pub fn show(token: &ApiToken, secret: &Secret) -> Self {
        Self { token: secret.reveal().to_owned(), shown: ApiTokenBody::show(token) }
    }
}

impl TotpBody {
    pub fn show(factor: Option<&SecondFactor>) -> Self {
        let enabled_at = factor.and_then(|factor| factor.confirmed_at);
        Self {
            enabled: enabled_at.is_some(),
            enabled_at: enabled_at.map(show_utc),
            pending: factor.is_some() && enabled_at.is_none(),
            recovery_codes_left: factor.map_or(0, |factor| factor.recovery.len()),
        }
    }
}

impl NewTotpBody {
    pub fn show(factor: &NewFactor) -> Self {
        Self {
            secret: factor.secret.reveal().to_owned(),
            otpauth_uri: factor.uri.reveal().to_owned(),
        }
    }
}

impl RecoveryBody {
    pub fn show(codes: &[Secret]) -> Self {
        Self { recovery_codes: codes.iter().map(|code| code.reveal().to_owned()).collect() }
    }
}

impl ForgottenBody {
    pub fn parse(&self) -> Result<Email, Failure> {
        let mut fields = Fields::new();
        let email = fields.text("/email", &self.email);
        fields.finish(email)
    }
}

impl PasswordResetBody {
    /// Returns the token and the new password.
    pub fn parse(self) -> Result<(String, Password), Failure> {
        let mut fields = Fields::new();
        let password = chosen(&mut fields, "/password", self.password);
        fields.finish(password.map(|password| (self.token, password)))
    }
}

impl AcceptedBody {
    pub fn new() -> Self {
        Self { status: "accepted".to_owned() }
    }
}

impl Default for AcceptedBody {
    fn default() -> Self {
        Self::new()
    }
}

impl EmailTokenBody {
    pub fn show(token: &OneTimeToken) -> Self {
        let purpose = match token.purpose {
            Purpose::PasswordReset => "password_reset",
            Purpose::EmailVerification => "email_verification",
            Purpose::Invitation => "invitation",
            Purpose::EmailChange => "email_change",
        };
        Self { purpose: purpose.to_owned(), expires_at: show_utc(token.expires_at) }
    }
}
