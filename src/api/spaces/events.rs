//! Live changes of a space, as a stream of server-sent events (SSE).

use std::{sync::Arc, time::Duration};

use axum::{
    extract::State,
    http::HeaderMap,
    response::{
        IntoResponse, Response,
        sse::{Event, KeepAlive, Sse},
    },
};
use futures_util::{Stream, StreamExt};
use mesto_booking::values::TimeZoneName;
use mesto_service::Viewer;
use mesto_service::shared::json::show_kind;
use mesto_service::use_cases::{SpaceUpdate, StreamItem};
use serde_json::{Value, json};

use crate::{
    App,
    extract::{
        Anyone, ClientAddress, InPath, LOG_INDEXES, Parameters, Query, RawQuery, log_index, path,
    },
    problem::{Code, Problem},
    wire::show_instant,
};

/// The index from which an event stream resumes.
#[derive(Debug)]
pub struct EventsQuery {
    after: Option<u64>,
}

impl Parameters for EventsQuery {
    const NAMES: &'static [(&'static str, bool)] = &[("after", false)];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        Ok(Self { after: query.number("after", LOG_INDEXES)? })
    }
}

/// Live changes
///
/// A stream of server-sent events. The first is `ready` (or `reset`, which means reload everything); each `change` after it
/// holds all that one log entry changed, and its `id` is the log index. `Last-Event-ID` resumes without a gap. The stream ends
/// when the caller may no longer see the space.
#[utoipa::path(
    get,
    path = "/api/v1/spaces/{space}/events",
    tag = "spaces",
    operation_id = "follow_space",
    security((), ("bearer" = [])),
    params(
        path::Space,
        (
            "after" = Option<u64>,
            Query,
            description = "The log index after which to begin; `Last-Event-ID` takes precedence",
        ),
        (
            "Last-Event-ID" = Option<u64>,
            Header,
            description = "The id of the last event that was seen",
        ),
    ),
    responses(
        (
            status = 200,
            description = "The stream",
            body = String,
            content_type = "text/event-stream",
        ),
    ),
)]
pub(crate) async fn follow(
    State(app): State<Arc<App>>,
    Anyone(viewer): Anyone,
    InPath(space): InPath<path::Space>,
    headers: HeaderMap,
    client: ClientAddress,
    query: Query<EventsQuery>,
) -> Result<Response, Problem> {
    stream(&app, viewer, &space, &headers, client, query).await
}

/// The event stream of a space for a viewer. The pages serve it too, because a browser's
/// `EventSource` cannot send a token.
pub async fn stream(
    app: &App,
    viewer: Viewer,
    space: &str,
    headers: &HeaderMap,
    ClientAddress(client): ClientAddress,
    query: Query<EventsQuery>,
) -> Result<Response, Problem> {
    let permit = app.admission.streams.take(&client).ok_or_else(|| {
        Problem::new(Code::Overloaded, "too many event streams are open from your address")
    })?;

    let after = log_index(headers, "Last-Event-ID")?.or(query.value.after);
    let subscription = app.service.follow(viewer, space, after, query.consistency).await?;

    let zone = subscription.time_zone.clone();
    let stream = subscription.items().map(move |item| {
        // Moves the permit into the closure, so that it is held for as long as the stream lives.
        let _permit = &permit;
        Ok::<Event, !>(show_item(&item, &zone))
    });
    let keep_alive = Duration::from_millis(app.service.limits().event_keep_alive_ms);
    Ok(sse(stream, keep_alive))
}

fn sse(
    stream: impl Stream<Item = Result<Event, !>> + Send + 'static,
    keep_alive: Duration,
) -> Response {
    let events =
        Sse::new(stream).keep_alive(KeepAlive::new().interval(keep_alive).text("still here"));
    // Otherwise nginx holds events back until its buffer is full.
    ([("x-accel-buffering", "no")], events).into_response()
}

fn show_item(item: &StreamItem, zone: &TimeZoneName) -> Event {
    let (name, index, data) = match item {
        StreamItem::Ready { index } => ("ready", *index, json!({"index": index})),
        StreamItem::Reset { index } => ("reset", *index, json!({"index": index})),
        StreamItem::Change(change) => ("change", change.index, show_change(change, zone)),
    };
    // JSON on one line: it holds no line break that an event could not carry.
    Event::default().event(name).id(index.to_string()).data(data.to_string())
}

/// Formats the changes of one log entry as the data of an event.
fn show_change(change: &SpaceUpdate, zone: &TimeZoneName) -> Value {
    let kinds: Vec<Value> = change.kinds.iter().map(|kind| show_kind(kind, zone)).collect();
    json!({"index": change.index, "at": show_instant(change.at, zone), "changes": kinds})
}
