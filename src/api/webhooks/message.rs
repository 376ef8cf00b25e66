//! The schema of the message that a webhook receives. `mesto_service::webhooks::message` writes it.

use std::collections::BTreeMap;

use mesto_booking::model::EventKinds;
use serde::Deserialize;
use serde_json::Value;
use utoipa::{
    PartialSchema, ToSchema,
    openapi::{ObjectBuilder, RefOr, Schema, Type, schema::AnyOfBuilder},
};

/// The schema of an event's kind. It admits any string, because a later release may add kinds.
struct EventKind;

impl PartialSchema for EventKind {
    fn schema() -> RefOr<Schema> {
        let text = || ObjectBuilder::new().schema_type(Type::String);
        let known = text().enum_values(Some(EventKinds::NAMES.iter().copied()));
        let kinds = AnyOfBuilder::new().item(known).item(text());
        Schema::AnyOf(
            kinds.description(Some("A kind of event. Later releases may add more.")).build(),
        )
        .into()
    }
}

impl ToSchema for EventKind {}

/// A message to a webhook.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WebhookMessage {
    /// The kind of event, as a webhook names it in `events`, or `ping`.
    #[serde(rename = "type")]
    #[schema(value_type = EventKind)]
    pub kind: String,
    /// When it happened, in UTC.
    #[schema(format = DateTime)]
    pub timestamp: String,
    /// The event.
    pub data: WebhookData,
}

/// The fields that all events have. Each kind adds its own, such as `booking`.
#[derive(Debug, Deserialize, ToSchema)]
pub struct WebhookData {
    /// The log index of the change.
    pub index: u64,
    /// The event's position among those of that change.
    pub ordinal: u32,
    /// The id of the space; `null` for an event outside all spaces.
    pub space: Option<String>,
    /// `user`, `operator` or `system`.
    pub actor: String,
    /// The id of the user who acted.
    pub actor_user: Option<String>,
    /// The id of the user who is affected.
    pub user: Option<String>,
    /// The fields of this kind, as in docs/api/events.md.
    #[serde(flatten)]
    pub fields: BTreeMap<String, Value>,
}
