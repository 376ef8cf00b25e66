//! The JSON payload of a webhook delivery, and its HMAC signature.

use base64::{Engine, engine::general_purpose::STANDARD};
use hmac::{Hmac, KeyInit, Mac};
use mesto_booking::Actor;
use mesto_booking::model::{Event, EventKind, SigningSecret};
use mesto_booking::values::{MessageId, UserId};
use serde_json::{Value, json};
use sha2::Sha256;

use crate::shared::json::{show_kind, show_utc};

/// The signature headers of a delivery.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Signed {
    /// `webhook-timestamp`: when, in seconds since 1970.
    pub at_s: u64,
    /// `webhook-signature`: one signature for each secret, with a space between.
    pub signature: String,
}

/// The payload for an event: the same for every attempt. `user` is the user that it concerns.
///
/// Times are in UTC, since a space may get another time zone between two attempts.
pub fn write(event: &Event, user: Option<UserId>, is_move: bool) -> String {
    let utc = "UTC".parse().expect("UTC is the name of a time zone");
    let mut data = match &event.kind {
        EventKind::Webhook(change) => json!({"webhook": change.webhook.to_string()}),
        kind => show_kind(kind, &utc),
    };

    let (actor, actor_user) = match event.actor {
        Actor::Member(user) => ("user", Some(user.to_string())),
        Actor::Operator => ("operator", None),
        Actor::System => ("system", None),
    };
    if let Value::Object(members) = &mut data {
        members.remove("type");
        if is_move {
            members.insert("moved".to_owned(), true.into());
        }
        members.insert("index".to_owned(), event.index.into());
        members.insert("ordinal".to_owned(), event.ordinal.into());
        members.insert("actor".to_owned(), actor.into());
        members.insert("actor_user".to_owned(), actor_user.into());
        let space = event.space.map(|space| space.to_string());
        members.insert("space".to_owned(), space.into());
        members.insert("user".to_owned(), user.map(|user| user.to_string()).into());
    }

    json!({"type": event.kind.name(), "timestamp": show_utc(event.at), "data": data}).to_string()
}

/// Signs a message with each of these secrets: `v1,` and the Base64 of HMAC-SHA-256 over its id,
/// the time and the body, with dots between.
pub fn sign(secrets: &[SigningSecret], id: MessageId, at_s: u64, body: &str) -> Signed {
    let signatures: Vec<String> = secrets
        .iter()
        .map(|secret| {
            let mut mac = Hmac::<Sha256>::new_from_slice(secret.expose())
                .expect("HMAC takes keys of any length");
            mac.update(format!("{id}.{at_s}.{body}").as_bytes());
            format!("v1,{}", STANDARD.encode(mac.finalize().into_bytes()))
        })
        .collect();
    Signed { at_s, signature: signatures.join(" ") }
}

/// A secret as it is shown to administrators: `whsec_` and its Base64.
pub fn secret_text(secret: &SigningSecret) -> String {
    format!("whsec_{}", STANDARD.encode(secret.expose()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use mesto_booking::model::{WebhookAction, WebhookEvent};
    use mesto_booking::values::{BookingId, DeskId, KeySecret, SpaceId, WebhookId};
    use mesto_booking::{Instant, Interval};

    fn event(kind: EventKind) -> Event {
        Event {
            index: 7,
            ordinal: 1,
            at: Instant::from_ms(1_772_433_000_000),
            actor: Actor::Member(UserId::from_number(2 << 16)),
            space: Some(SpaceId::from_number(3 << 16)),
            kind,
        }
    }

    #[test]
    fn body_names_the_action_its_object_and_its_actor() {
        let from = 1_772_521_200_000;
        let to = 1_772_524_800_000;
        let booked = event(EventKind::Booked {
            booking: BookingId::from_number(7 << 16),
            desk: DeskId::from_number(5 << 16),
            interval: Interval::new(Instant::from_ms(from), Instant::from_ms(to))
                .expect("in order"),
        });
        let body: Value = serde_json::from_str(&write(&booked, None, false)).expect("JSON");
        let expected = json!({
            "type": "booked", "timestamp": "2026-03-02T06:30:00Z", "data": {
                "index": 7, "ordinal": 1, "space": "spc_0000000006000", "actor": "user",
                "actor_user": "usr_0000000004000", "user": null, "booking": "bkg_000000000e000",
                "desk": "dsk_000000000a000", "starts_at": "2026-03-03T07:00:00+00:00",
                "ends_at": "2026-03-03T08:00:00+00:00"
            }
        });
        assert_eq!(body, expected);
        let webhook = WebhookId::from_number(9 << 16);
        let what = WebhookAction::Pinged;
        let ping = event(EventKind::Webhook(WebhookEvent { webhook, what }));
        let body: Value = serde_json::from_str(&write(&ping, None, false)).expect("JSON");
        assert_eq!(
            (&body["type"], &body["data"]["webhook"]),
            (&json!("ping"), &json!("whk_000000000j000"))
        );
    }

    /// The expected values were computed independently, with Python's `hmac` and `blake3`.
    #[test]
    fn signature_follows_standard_webhooks() {
        let key = KeySecret::new([7; 32]);
        let secret = SigningSecret::of(&key, WebhookId::from_number(9 << 16), 1);
        let other = SigningSecret::of(&key, WebhookId::from_number(9 << 16), 2);
        let id = MessageId::from_number(7 << 16 | 1);
        let signed = sign(&[secret.clone(), other], id, 1_772_433_000, "{\"a\":\"б\"}");
        let (first, second) = signed.signature.split_once(' ').expect("two signatures");
        assert_eq!(secret_text(&secret), GOLDEN_SECRET);
        assert_eq!(first, GOLDEN_SIGNATURE);
        assert!(second.starts_with("v1,") && second != first);
        // The secret that receivers hold is the signing key itself.
        let encoded = secret_text(&secret).replace("whsec_", "");
        let decoded = STANDARD.decode(encoded).expect("Base64");
        assert_eq!(decoded, secret.expose());
    }

    const GOLDEN_SECRET: &str = "whsec_cURISQ7pcLrx0ejrTdryWDsZX+JQvW1ceEtoIZOpj1I=";
    const GOLDEN_SIGNATURE: &str = "v1,UGI0W8bteiY/r6MlBWVaPUFOICsXxOsG3SHIaViWeMQ=";
}
