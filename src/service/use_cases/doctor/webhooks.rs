//! The doctor's findings about webhooks that deliver nothing, though nobody has switched them off.

use mesto_booking::model::{DeliveryFailure, Webhook, WebhookState};
use mesto_booking::{Actor, Store, query};

use super::Finding;

/// After this many attempts, which take half an hour, a webhook counts as stopped.
const ATTEMPTS: u16 = 7;

/// A URL may hold a secret, so a finding names the webhook by its id.
pub(super) fn stopped(store: &dyn Store) -> Vec<Finding> {
    let finding = |hook: Webhook| {
        let why = match hook.failing.map(|failing| failing.trouble) {
            Some(DeliveryFailure::Answered { status }) => {
                format!("its receiver responded with {status}")
            }
            _ => "its receiver cannot be reached".to_owned(),
        };
        let has_owner = match hook.owner() {
            Actor::Member(user) => query::user(store, user).is_some_and(|owner| owner.is_admin()),
            Actor::Operator | Actor::System => true,
        };

        let state = match hook.state {
            WebhookState::Disabled => format!("is disabled: {why}"),
            WebhookState::Paused if !has_owner => {
                "is paused: its owner is no longer an administrator".to_owned()
            }
            WebhookState::Active
                if hook.failing.is_some_and(|failing| failing.attempts >= ATTEMPTS) =>
            {
                format!("keeps failing: {why}")
            }
            WebhookState::Active | WebhookState::Paused => return None,
        };

        Some(Finding::new("webhook_stopped", None, format!("the webhook {} {state}", hook.id)))
    };

    query::webhooks(store).into_iter().filter_map(finding).collect()
}
