//! Law 9: an integrator who reads only the bookings that webhooks name knows what the API shows.

use std::{sync::Arc, time::Duration};

use futures_util::{FutureExt, future::BoxFuture};
use mesto_api::webhooks::message::WebhookMessage;
use mesto_service::tasks::webhooks::dispatcher::Dispatcher;
use mesto_service::use_cases::{DeliveryError, Post, WebhookClient};
use parking_lot::Mutex;
use serde_json::Value;

use super::{
    Checked, Law,
    world::{World, items, text},
};
use crate::api::club::succeeded;

#[derive(Debug, Default)]
struct Receiver(Mutex<Vec<Value>>);

impl WebhookClient for Receiver {
    fn deliver<'a>(&'a self, post: &'a Post) -> BoxFuture<'a, Result<(), DeliveryError>> {
        serde_json::from_str::<WebhookMessage>(&post.body).expect("the documented schema");
        self.0.lock().push(serde_json::from_str(&post.body).expect("JSON"));
        async { Ok(()) }.boxed()
    }
}

/// Whether a message gives a reason to read a field of a booking again. `known` is null for a new
/// booking.
fn concerns(message: &Value, known: &Value, booking: &Value, field: &str) -> bool {
    let data = &message["data"];
    match text(&message["type"]) {
        "imported" => known.is_null(),
        // The times are shown in the space's time zone.
        "space_changed" => {
            data["space"] == booking["space"]
                && !known.is_null()
                && known["time_zone"] != booking["time_zone"]
        }
        "desk_changed" => data["desk"] == booking["desk"] && field == "desk_label",
        "erased" | "renamed" | "email_changed" => {
            data["user"] == booking["user"] && field.starts_with("user_")
        }
        _ => data["booking"] == booking["id"],
    }
}

pub(super) async fn follow(world: &mut World) -> Checked {
    let receiver = Arc::new(Receiver::default());
    let (stop, stopped) = tokio::sync::watch::channel(false);
    let dispatcher =
        Dispatcher { service: Arc::clone(&world.app.service), client: Arc::clone(&receiver) as _ };
    let task = tokio::spawn(dispatcher.run(stopped));
    tokio::time::sleep(Duration::from_secs(10)).await;
    stop.send_replace(true);
    task.await.expect("the dispatcher ends");
    let messages = std::mem::take(&mut *receiver.0.lock());
    world.log.push(format!("{} webhooks are delivered", messages.len()));
    let all = succeeded(world.get("operator", "/admin/bookings?limit=100").await?);
    for mut shown in items(&all["items"]).iter().cloned() {
        // A booking becomes past by time alone.
        shown["status"] = (shown["status"] == "cancelled").into();
        let id = text(&shown["id"]).to_owned();
        let known = world.mirror.insert(id, shown.clone()).unwrap_or_default();
        let is_told = |field| messages.iter().any(|it| concerns(it, &known, &shown, field));
        let mut fields = shown.as_object().into_iter().flatten();
        if let Some((name, _)) =
            fields.find(|(name, value)| known[name] != **value && !is_told(name))
        {
            Law::Webhooks.require(
                false,
                format!("no webhook tells of a change of {name}"),
                (&known, &shown),
            )?;
        }
    }
    Ok(())
}
