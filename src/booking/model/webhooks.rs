//! Webhooks: subscriptions that deliver ledger events to other programs.
//!
//! A webhook is a cursor over the ledger with a URL. Its messages are a function of its record and
//! the ledger ([`Webhook::wants`]), so a booking writes nothing for it, and no message can be lost
//! or made up. The cursor advances only past delivered messages. A receiver that does not respond
//! delays only its own webhook, which is switched off after [`MAX_ATTEMPTS`] attempts and keeps its
//! cursor. So nothing is skipped unless an admin moves the cursor.
//!
//! A message takes its id from its ledger record ([`MessageId`]), so the id is the same for every
//! attempt, node and webhook.
//!
//! Whichever node leads needs the signing secret in clear for every delivery. No command or record
//! holds it. It is derived by a keyed hash from a key in the state, the webhook's id and a number
//! that counts rotations.

use crate::model::{Actor, Event, EventKind};
use crate::values::named::named;
use crate::values::{
    Added, Change, DAY_MS, HOUR_MS, Instant, KeySecret, MessageId, SpaceId, UserId, WebhookId,
    codec, format, gate,
};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// The most webhooks of a cluster.
pub const MAX_WEBHOOKS: usize = 32;
/// The number of attempts to deliver the next message before the webhook is switched off.
pub const MAX_ATTEMPTS: u16 = 12;
/// The longest time between two attempts, in milliseconds.
pub const MAX_RETRY_MS: u64 = 12 * HOUR_MS;
/// The longest that an old secret signs beside the new one, in milliseconds.
pub const MAX_OVERLAP_MS: u64 = 7 * DAY_MS;
/// The most messages that wait to be delivered once more.
pub const MAX_REDELIVERIES: usize = 16;
/// The longest address, in bytes.
pub const MAX_URL_BYTES: usize = 512;

/// The event kinds that a webhook can subscribe to. New ones go to the end: their positions are
/// stored.
const KINDS: [&str; 83] = [
    "booked",
    "moved",
    "cancelled",
    "imported",
    "desk_changed",
    "hall_changed",
    "space_changed",
    "blocked",
    "unblocked",
    "checked_in",
    "no_show",
    "wait_joined",
    "wait_left",
    "wait_ended",
    "promoted",
    "held",
    "hold_confirmed",
    "hold_expired",
    "reminder_due",
    "plan_set",
    "next_plan_set",
    "team_set",
    "pass_given",
    "pass_removed",
    "approval_requested",
    "approved",
    "declined",
    "attendee_arrived",
    "visitor_arrived",
    "archived",
    "restored",
    "deleted",
    "title_changed",
    "details_changed",
    "place_changed",
    "check_in_undone",
    "visitor_expected",
    "visitor_removed",
    "device_saved",
    "device_paired",
    "device_deleted",
    "registered",
    "renamed",
    "email_changed",
    "email_verified",
    "phone_changed",
    "note_changed",
    "privacy_changed",
    "role_set",
    "barred",
    "admitted",
    "erased",
    "plan_saved",
    "plan_deleted",
    "team_saved",
    "team_deleted",
    "desk_assigned",
    "desk_unassigned",
    "desk_released",
    "desk_taken_back",
    "settings_changed",
    "branding_changed",
    "month_closed",
    "membership_dates_changed",
    "membership_ended",
    "membership_paused",
    "membership_resumed",
    "assignment_dates_changed",
    "next_team_set",
    "extra_saved",
    "extra_removed",
    "price_changed",
    "invoicing_changed",
    "billing_changed",
    "customer_ref_changed",
    "customer_changed",
    "customers_merged",
    "customer_erased",
    "handed_over",
    "membership_updated",
    "invoice_issued",
    "office_changed",
    "admission_changed",
];

/// A non-empty set of event kinds that a webhook can subscribe to. Bit `n` stands for `KINDS[n]`.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(try_from = "u128")]
pub struct EventKinds(u128);

/// Each format that added kinds, and how many of [`KINDS`] it has.
const KINDS_OF_FORMAT: [(u32, usize); 6] = [
    (format::OLDEST, 19),
    (gate::HAS_ALLOWANCES.format(), 29),
    (gate::REPORTS_EVERY_CHANGE.format(), 63),
    (gate::NAMES_DATES_IN_EVENTS.format(), 69),
    (gate::REPORTS_SALES.format(), 80),
    (gate::STORES_INVOICES.format(), KINDS.len()),
];

impl Serialize for EventKinds {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        format::require(self.format());
        self.0.serialize(serializer)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not kinds of events that a webhook can be told of")]
pub struct KindsError;

impl EventKinds {
    /// The names of all kinds.
    pub const NAMES: &'static [&'static str] = &KINDS;

    /// The kinds of these names.
    ///
    /// # Errors
    /// Fails if there are no names, or if a name is not an event kind that webhooks can receive.
    pub fn named<'a>(names: impl IntoIterator<Item = &'a str>) -> Result<EventKinds, KindsError> {
        let mut bits = 0_u128;
        for name in names {
            let position = KINDS.iter().position(|known| *known == name).ok_or(KindsError)?;
            bits |= 1 << position;
        }
        EventKinds::try_from(bits)
    }

    /// The oldest format that has all of them, or `u32::MAX` if a bit stands for no kind.
    pub(crate) fn format(self) -> u32 {
        let oldest = KINDS_OF_FORMAT.iter().find(|(_, kind_count)| self.0 >> kind_count == 0);
        oldest.map_or(u32::MAX, |(format, _)| *format)
    }

    /// Their names, in a fixed order.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        KINDS
            .into_iter()
            .enumerate()
            .filter(move |(position, _)| self.0 & (1 << position) != 0)
            .map(|(_, name)| name)
    }

    /// Whether the kind of this name is among them.
    pub fn contains(self, name: &str) -> bool {
        self.names().any(|own| own == name)
    }
}

impl TryFrom<u128> for EventKinds {
    type Error = KindsError;

    fn try_from(bits: u128) -> Result<EventKinds, KindsError> {
        let is_known = bits != 0 && format::has(EventKinds(bits).format());
        if is_known { Ok(EventKinds(bits)) } else { Err(KindsError) }
    }
}

impl fmt::Debug for EventKinds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.names()).finish()
    }
}

/// A webhook's destination: an absolute `http` or `https` URL in ASCII, with a host, without
/// credentials or a fragment. It may contain a secret, so it is never logged.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct WebhookUrl(String);

/// The text is not a valid webhook URL.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "must be an absolute http or https URL of at most {MAX_URL_BYTES} bytes, without credentials \
     or a fragment, and in ASCII (an international host as xn--…)"
)]
pub struct WebhookUrlError;

impl WebhookUrl {
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl FromStr for WebhookUrl {
    type Err = WebhookUrlError;

    fn from_str(text: &str) -> Result<WebhookUrl, WebhookUrlError> {
        let rest = text
            .strip_prefix("https://")
            .or_else(|| text.strip_prefix("http://"))
            .ok_or(WebhookUrlError)?;

        // The authority is `[credentials@]host[:port]`, and must have a host and no credentials.
        let authority = rest.split(['/', '?', '\\']).next().unwrap_or_default();
        let has_host =
            !authority.is_empty() && !authority.starts_with(':') && !authority.contains('@');

        let is_plain = text.bytes().all(|byte| byte.is_ascii_graphic()) && !text.contains('#');
        if text.len() <= MAX_URL_BYTES && is_plain && has_host {
            Ok(WebhookUrl(text.to_owned()))
        } else {
            Err(WebhookUrlError)
        }
    }
}

impl TryFrom<String> for WebhookUrl {
    type Error = WebhookUrlError;

    fn try_from(text: String) -> Result<WebhookUrl, WebhookUrlError> {
        text.parse()
    }
}

impl From<WebhookUrl> for String {
    fn from(url: WebhookUrl) -> String {
        url.0
    }
}

impl fmt::Debug for WebhookUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("WebhookUrl(…)")
    }
}

/// The 256-bit secret that signs deliveries, shared by the cluster and the receiver.
#[derive(Clone, PartialEq, Eq)]
pub struct SigningSecret([u8; 32]);

impl SigningSecret {
    /// Derives a webhook's secret for a generation from a key in the state.
    pub fn of(key: &KeySecret, webhook: WebhookId, generation: u16) -> SigningSecret {
        let mut hasher = blake3::Hasher::new_keyed(key.expose());
        hasher.update(&codec::encode(&(webhook, generation)));
        SigningSecret(*hasher.finalize().as_bytes())
    }

    /// The bytes, for the signer.
    pub const fn expose(&self) -> &[u8; 32] {
        &self.0
    }
}

impl fmt::Debug for SigningSecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SigningSecret(…)")
    }
}

/// Derives the key for webhook secrets from the first key that signs access tokens.
pub(crate) fn key_from(signing: &KeySecret) -> KeySecret {
    KeySecret::new(blake3::derive_key("mesto 2026 secrets of webhooks", signing.expose()))
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum WebhookState {
    Active,
    /// An administrator has switched it off.
    Paused,
    /// The webhook was disabled automatically, because its receiver failed for too long or reported
    /// that it is permanently gone.
    Disabled,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Webhook {
    pub id: WebhookId,
    /// The webhook's space; `None` for all spaces.
    pub space: Option<SpaceId>,
    pub url: WebhookUrl,
    /// The subscribed kinds; `None` for all, including future ones.
    pub kinds: Option<EventKinds>,
    pub state: WebhookState,
    /// The generation of the secret that signs, from 1.
    pub generation: u16,
    /// Until when the secret before that signs too.
    pub old_secret_until: Option<Instant>,
    /// Its position in the ledger: it has passed every record whose [`MessageId`] has a lower
    /// number.
    pub cursor: u64,
    /// Messages to redeliver before any other.
    pub again: Vec<MessageId>,
    /// How many messages were delivered.
    pub delivered: u64,
    /// When the last was delivered.
    pub delivered_at: Option<Instant>,
    /// The failures since the last success.
    pub failing: Option<Failing>,
    /// The administrator who created it; `None` for the operator.
    pub created_by: Option<UserId>,
    pub created_at: Instant,
    /// Counts administrators' changes, from 1.
    pub version: u32,
    /// The actor who last changed the URL or enabled the webhook, unless that was its creator.
    pub taken_over_by: Added<8, Actor>,
}

/// Consecutive failed attempts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Failing {
    pub attempts: u16,
    pub tried_at: Instant,
    /// The time of the next attempt; `None` if there is none.
    pub retry_at: Option<Instant>,
    pub trouble: DeliveryFailure,
}

/// Why a message was not delivered. Only the status of the receiver's response is stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DeliveryFailure {
    /// The receiver responded with a status other than success.
    Answered {
        /// The HTTP status, which is outside 200 to 299.
        status: u16,
    },
    /// The host has no address.
    Unresolved,
    /// The host has no address that may be called, or the scheme may not be used.
    Forbidden,
    /// The connection was refused or dropped.
    Unreachable,
    /// The TLS handshake failed, or the certificate is not trusted.
    Tls,
    /// It took too long.
    TimedOut,
}

impl DeliveryFailure {
    /// Whether the receiver said that it will never take anything again (`410 Gone`).
    pub fn is_final(self) -> bool {
        self == DeliveryFailure::Answered { status: 410 }
    }
}

/// A ledger event about a webhook. It belongs to no space.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WebhookEvent {
    pub webhook: WebhookId,
    pub what: WebhookAction,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum WebhookAction {
    Made,
    /// It was changed, switched on or off.
    Changed,
    Removed,
    /// It has a new secret.
    SecretRotated,
    /// A test was requested. This record is delivered to the webhook.
    Pinged,
    /// A replay of messages was requested.
    Replayed,
    /// It switched itself off.
    Disabled,
}

named! { WebhookAction:
    WebhookAction::Made => "webhook_made",
    WebhookAction::Changed => "webhook_changed",
    WebhookAction::Removed => "webhook_removed",
    WebhookAction::SecretRotated => "webhook_secret_rotated",
    WebhookAction::Pinged => "ping",
    WebhookAction::Replayed => "webhook_replayed",
    WebhookAction::Disabled => "webhook_disabled",
}

/// Webhook commands. Operator and admins, except for the last.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum WebhookCommand {
    /// Creates a webhook, which receives later events.
    Create {
        /// The webhook's space; `None` for all spaces.
        space: Option<SpaceId>,
        url: WebhookUrl,
        /// The subscribed kinds; `None` for all.
        kinds: Option<EventKinds>,
    },
    /// Changes a webhook. `None` or `Keep` fields keep their values.
    Change {
        webhook: WebhookId,
        url: Option<WebhookUrl>,
        kinds: Change<EventKinds>,
        /// Whether the webhook delivers. When enabled again, it resumes immediately where it
        /// stopped.
        enabled: Option<bool>,
        /// Refused if its version differs.
        expected_version: Option<u32>,
    },
    Delete {
        webhook: WebhookId,
    },
    /// Gives a webhook a new secret.
    RotateSecret {
        webhook: WebhookId,
        /// How long the old secret signs too, at most [`MAX_OVERLAP_MS`].
        overlap_ms: u64,
    },
    /// Queues a test message.
    Ping {
        /// The webhook, which must be active.
        webhook: WebhookId,
    },
    /// Moves the cursor to a ledger index, back or ahead, but not beyond this entry.
    ReplayFrom {
        webhook: WebhookId,
        index: u64,
    },
    /// Redelivers one message before any other.
    ReplayOne {
        webhook: WebhookId,
        /// A message that the webhook subscribes to.
        message: MessageId,
    },
    /// Advances a webhook's cursor. If the cursor is not where the caller expects, nothing changes
    /// and the reply gives its position. System only.
    Advance {
        webhook: WebhookId,
        progress: DeliveryProgress,
    },
}

/// How far a webhook has come.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeliveryProgress {
    /// The version that the dispatcher worked with: another version may want other messages.
    pub version: u32,
    /// The cursor position that the caller expects.
    pub from: u64,
    /// The new cursor position.
    pub to: u64,
    /// The messages that were redelivered or cannot be, at most [`MAX_REDELIVERIES`].
    pub again: Vec<MessageId>,
    /// How many messages were delivered.
    pub delivered: u16,
    /// Why the next one was not, if it was tried, and after how long to try it again, in
    /// milliseconds.
    pub failed: Option<(DeliveryFailure, u64)>,
}

impl Webhook {
    /// The administrator or operator by whose right the webhook gets events.
    pub fn owner(&self) -> Actor {
        self.taken_over_by.unwrap_or_else(|| self.creator())
    }

    pub(crate) fn set_owner(&mut self, owner: Actor) {
        self.taken_over_by = Added((owner != self.creator()).then_some(owner));
    }

    fn creator(&self) -> Actor {
        self.created_by.map_or(Actor::Operator, Actor::Member)
    }

    /// Whether the webhook subscribes to this event.
    pub fn wants(&self, event: &Event) -> bool {
        // Of the events about webhooks, it gets only its own pings.
        if let EventKind::Webhook(WebhookEvent { webhook, what }) = event.kind {
            return webhook == self.id && what == WebhookAction::Pinged;
        }

        let name = event.kind.name();
        let Some(space) = event.space else {
            // Events about accounts and memberships go only to a webhook that names them.
            return self.kinds.is_some_and(|kinds| kinds.contains(name));
        };

        KINDS.contains(&name)
            && self.space.is_none_or(|own| own == space)
            && self.kinds.is_none_or(|kinds| kinds.contains(name))
    }

    /// The secrets that sign now, the newest first. `key` is the cluster's webhook key.
    pub fn secrets(&self, key: &KeySecret, now: Instant) -> Vec<SigningSecret> {
        let is_overlapping = self.old_secret_until.is_some_and(|until| until > now);
        let old_generation = is_overlapping.then(|| self.generation - 1);
        std::iter::once(self.generation)
            .chain(old_generation)
            .map(|generation| SigningSecret::of(key, self.id, generation))
            .collect()
    }

    /// Whether pending messages may be delivered now.
    pub fn is_ready(&self, now: Instant) -> bool {
        let retry_at = self.failing.and_then(|failing| failing.retry_at);
        self.state == WebhookState::Active && retry_at.is_none_or(|at| at <= now)
    }
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test that cannot go on has failed")]
mod tests {
    use super::*;

    #[test]
    fn secret_is_unique_per_webhook_and_generation_and_redacted() {
        let key = key_from(&KeySecret::new([7; 32]));
        let hook = WebhookId::assigned(5, 1);
        let secret = SigningSecret::of(&key, hook, 1);
        assert_eq!(secret, SigningSecret::of(&key, hook, 1));
        let other_key = key_from(&KeySecret::new([8; 32]));
        for other in [
            SigningSecret::of(&key, WebhookId::assigned(5, 2), 1),
            SigningSecret::of(&key, hook, 2),
            SigningSecret::of(&other_key, hook, 1),
        ] {
            assert_ne!(secret, other);
        }
        let url: WebhookUrl = "https://example.com/in?token=s3cret".parse().unwrap();
        assert_eq!(format!("{secret:?} {url:?}"), "SigningSecret(…) WebhookUrl(…)");
    }

    #[test]
    fn an_address_is_a_plain_absolute_url() {
        for good in
            ["https://example.com", "http://127.0.0.1:8080/in", "https://[2001:db8::1]/a?b=c@d"]
        {
            assert_eq!(good.parse::<WebhookUrl>().unwrap().as_str(), good);
        }
        let long = format!("https://example.com/{}", "a".repeat(MAX_URL_BYTES));
        for bad in [
            "",
            "example.com",
            "ftp://example.com",
            "https://",
            "https:///path",
            "https://:80/",
            "https://user:pass@example.com/",
            "https://example.com/#part",
            "https://exa mple.com/",
            "https://пример.рф/",
            &long,
        ] {
            assert_eq!(bad.parse::<WebhookUrl>(), Err(WebhookUrlError), "{bad}");
        }
    }

    #[test]
    fn kinds_are_named_and_there_is_at_least_one() {
        let kinds = EventKinds::named(["moved", "booked", "booked"]).unwrap();
        assert_eq!(kinds.names().collect::<Vec<_>>(), ["booked", "moved"]);
        assert!(kinds.contains("moved") && !kinds.contains("cancelled"));
        assert_eq!(EventKinds::named(["session_opened"]), Err(KindsError));
        assert_eq!(EventKinds::named([]), Err(KindsError));
        let all = EventKinds::named(EventKinds::NAMES.iter().copied()).unwrap();
        assert_eq!(all.names().count(), KINDS.len());
        assert_eq!(EventKinds::try_from(1 << KINDS.len()), Err(KindsError));
    }
}
