//! Request and response bodies of webhooks.

use mesto_booking::model::{
    DeliveryFailure, EventKinds, Failing, MAX_OVERLAP_MS, SigningSecret, Webhook, WebhookState,
    WebhookUrl,
};
use mesto_booking::values::{Change, HOUR_MS, MessageId};
use mesto_service::Failure;
use mesto_service::shared::{WEBHOOK_OVERLAP_HOURS_DEFAULT, text};
use mesto_service::use_cases::webhooks::secret_text;
use mesto_service::use_cases::{NewWebhook, WebhookChange};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    extract::LOG_INDEXES,
    wire::{Fields, show_utc},
};

/// A webhook to be made.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewWebhookBody {
    /// The destination: an absolute `https` URL in ASCII, without credentials or a fragment; `http` only into networks that the
    /// operator has named. An address that can never be called is refused with `address_forbidden`.
    #[schema(example = "https://example.com/mesto", min_length = 1, max_length = 512)]
    pub url: String,
    /// The space, by id or slug. If omitted or `null`, all spaces.
    #[serde(default)]
    #[schema(example = "nevsky")]
    pub space: Option<String>,
    /// The event kinds, of those in `EventKind`. If omitted or `null`, it gets the events of spaces, including future kinds. Those about accounts, plans, teams,
    /// passes, settings and months must be named.
    #[serde(default)]
    #[schema(min_items = 1, max_items = 128, example = json!(["booked", "moved", "cancelled"]))]
    pub events: Option<Vec<String>>,
}

/// A change of a webhook. Omitted fields keep their values.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WebhookPatch {
    /// The destination URL, with the same restrictions as at creation.
    #[serde(default)]
    #[schema(example = "https://example.com/mesto", min_length = 1, max_length = 512)]
    pub url: Option<String>,
    /// The event kinds; `null` for the events of spaces.
    #[serde(default)]
    #[schema(
        value_type = Option<Vec<String>>,
        min_items = 1,
        max_items = 128,
        example = json!(["booked", "moved", "cancelled"]),
    )]
    pub events: Change<Vec<String>>,
    /// Whether it delivers.
    #[serde(default)]
    pub enabled: Option<bool>,
}

/// How a new secret takes over.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RotateBody {
    /// For how many hours the old one signs too, 0 to 168; 24 if left out.
    #[serde(default)]
    #[schema(minimum = 0, maximum = 168)]
    pub overlap_hours: Option<u16>,
}

/// From where on to deliver.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReplayBody {
    /// The log index, as in the `index` of a message or an audit record.
    #[schema(minimum = 0)]
    pub from_index: u64,
}

/// The message that will be delivered.
#[derive(Debug, Serialize, ToSchema)]
pub struct PingBody {
    /// Its `webhook-id`.
    #[schema(example = "msg_0000000002000")]
    pub message: String,
}

/// A webhook.
#[derive(Debug, Serialize, ToSchema)]
pub struct WebhookBody {
    /// Its id.
    #[schema(example = "whk_0000000002000")]
    pub id: String,
    /// The id of the space whose events it receives; `null` for all.
    pub space: Option<String>,
    /// The destination URL.
    pub url: String,
    /// The event kinds; `null` for the events of spaces.
    pub events: Option<Vec<&'static str>>,
    /// `active`; `paused` by an administrator; `disabled` by itself, after too many failed attempts or a `410 Gone`.
    #[schema(example = "active")]
    pub state: &'static str,
    /// The log index up to which the ledger has been processed.
    pub worked_off: u64,
    /// The messages that are delivered once more, before anything else.
    pub replaying: Vec<String>,
    /// How many messages were delivered.
    pub delivered: u64,
    /// When the last was.
    pub delivered_at: Option<String>,
    /// The failure; `null` if the last attempt succeeded.
    pub failing: Option<FailingBody>,
    /// Until when the secret before this one signs too.
    pub old_secret_until: Option<String>,
    /// The id of the administrator who made it; `null` for the operator.
    pub created_by: Option<String>,
    /// When it was made.
    #[schema(format = DateTime)]
    pub created_at: String,
    /// Counts changes, from 1; also the `ETag`.
    pub version: u32,
}

/// Consecutive failed attempts.
#[derive(Debug, Serialize, ToSchema)]
pub struct FailingBody {
    /// How many.
    pub attempts: u16,
    /// When the last was.
    #[schema(format = DateTime)]
    pub tried_at: String,
    /// The time of the next attempt; `null` if there is none.
    pub retry_at: Option<String>,
    /// The cause of the failure: `answered`, `unresolved`, `address_forbidden`, `unreachable`, `tls` or `timed_out`.
    #[schema(example = "answered")]
    pub trouble: &'static str,
    /// The HTTP status of the receiver's response, if there was one.
    #[schema(example = 500)]
    pub status: Option<u16>,
}

/// A webhook with its secret, which is shown only once.
#[derive(Debug, Serialize, ToSchema)]
pub struct MadeWebhookBody {
    /// The signing secret: `whsec_` and 32 bytes in Base64.
    #[schema(example = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSwMfKQ9r8GKYo=")]
    pub secret: String,
    /// The webhook.
    #[serde(flatten)]
    pub shown: WebhookBody,
}

impl NewWebhookBody {
    pub fn parse(&self) -> Result<NewWebhook, Failure> {
        let mut fields = Fields::new();
        let url = parse_url(&mut fields, &self.url);
        let kinds = parse_kinds(&mut fields, self.events.as_deref());
        fields.finish(url.zip(kinds).map(|(url, kinds)| NewWebhook {
            space: self.space.clone(),
            url,
            kinds,
        }))
    }
}

impl WebhookPatch {
    pub fn parse(&self, expected_version: Option<u32>) -> Result<WebhookChange, Failure> {
        let mut fields = Fields::new();

        // `Some(None)` is a field that is left out, and `None` one that is invalid.
        let url = match &self.url {
            None => Some(None),
            Some(url) => parse_url(&mut fields, url).map(Some),
        };
        let kinds = match self.events.as_deref().new_value() {
            None => Some(Change::Keep),
            Some(names) => parse_kinds(&mut fields, names).map(Change::to),
        };

        fields.finish(url.zip(kinds).map(|(url, kinds)| WebhookChange {
            url,
            kinds,
            enabled: self.enabled,
            expected_version,
        }))
    }
}

impl ReplayBody {
    pub fn parse(&self) -> Result<u64, Failure> {
        if LOG_INDEXES.contains(&self.from_index) {
            return Ok(self.from_index);
        }
        let why = "there is no such log index";
        Err(Failure::field("/from_index", "out_of_range", why))
    }
}

impl RotateBody {
    pub fn parse(&self) -> Result<u16, Failure> {
        let hours = self.overlap_hours.unwrap_or(WEBHOOK_OVERLAP_HOURS_DEFAULT);
        let max_hours = MAX_OVERLAP_MS / HOUR_MS;
        if u64::from(hours) > max_hours {
            let why = format!("it is 0 to {max_hours} hours");
            return Err(Failure::field("/overlap_hours", "out_of_range", &why));
        }
        Ok(hours)
    }
}

impl WebhookBody {
    pub fn show(hook: &Webhook) -> Self {
        Self {
            id: hook.id.to_string(),
            space: hook.space.map(|space| space.to_string()),
            url: hook.url.as_str().to_owned(),
            events: hook.kinds.map(|kinds| kinds.names().collect()),
            state: show_state(hook.state),
            worked_off: MessageId::from_number(hook.cursor).origin().0,
            replaying: hook.again.iter().map(ToString::to_string).collect(),
            delivered: hook.delivered,
            delivered_at: hook.delivered_at.map(show_utc),
            failing: hook.failing.as_ref().map(FailingBody::show),
            old_secret_until: hook.old_secret_until.map(show_utc),
            created_by: hook.created_by.map(|user| user.to_string()),
            created_at: show_utc(hook.created_at),
            version: hook.version,
        }
    }
}

impl FailingBody {
    pub fn show(failing: &Failing) -> Self {
        let (trouble, status) = match failing.trouble {
            DeliveryFailure::Answered { status } => ("answered", Some(status)),
            DeliveryFailure::Unresolved => ("unresolved", None),
            DeliveryFailure::Forbidden => ("address_forbidden", None),
            DeliveryFailure::Unreachable => ("unreachable", None),
            DeliveryFailure::Tls => ("tls", None),
            DeliveryFailure::TimedOut => ("timed_out", None),
        };
        Self {
            attempts: failing.attempts,
            tried_at: show_utc(failing.tried_at),
            retry_at: failing.retry_at.map(show_utc),
            trouble,
            status,
        }
    }
}

impl MadeWebhookBody {
    pub fn show(hook: &Webhook, secret: &SigningSecret) -> Self {
        Self { secret: secret_text(secret), shown: WebhookBody::show(hook) }
    }
}

fn show_state(state: WebhookState) -> &'static str {
    match state {
        WebhookState::Active => "active",
        WebhookState::Paused => "paused",
        WebhookState::Disabled => "disabled",
    }
}

/// Parses a URL that both the domain and the HTTP client accept, into the client's normalized form.
fn parse_url(fields: &mut Fields, text: &str) -> Option<WebhookUrl> {
    let parsed: WebhookUrl = fields.parse("/url", &text::clean(text))?;
    match url::Url::parse(parsed.as_str()) {
        Ok(url) => fields.parse("/url", url.as_str()),
        Err(_) => {
            fields.refuse("/url", "malformed", "this is not a URL");
            None
        }
    }
}

/// Parses the field `events`. Returns `Some(None)`, which means the default kinds, if there is no list,
/// and `None` if the list is invalid.
fn parse_kinds(fields: &mut Fields, names: Option<&[String]>) -> Option<Option<EventKinds>> {
    let Some(names) = names else {
        return Some(None);
    };
    match EventKinds::named(names.iter().map(String::as_str)) {
        Ok(kinds) => Some(Some(kinds)),
        Err(error) => {
            let known = EventKinds::NAMES.join(", ");
            fields.refuse("/events", "unknown_value", format!("{error}: {known}"));
            None
        }
    }
}
