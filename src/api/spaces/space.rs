//! Spaces, what is free in them, and what changes in them.

use std::{collections::BTreeSet, convert::Infallible, sync::Arc, time::Duration};

use axum::{
    extract::State,
    http::{HeaderMap, HeaderValue, StatusCode, header},
    response::{
        IntoResponse, Response,
        sse::{Event, KeepAlive, Sse},
    },
};
use futures_util::{Stream, StreamExt};
use mesto_booking::{
    ids::SpaceId,
    spaces::calendar::{DAY_MINUTES, LocalDate},
    text::Slug,
};
use mesto_service::{
    limits::FILTER_FEATURES_MAX,
    spaces::{
        availability::{Availability, Wanted},
        events::Item,
    },
};
use serde_json::json;

use super::wire::{SpaceBody, SpaceSummary, parse_minute};
use crate::{
    App,
    bookings::wire::booking::{AvailabilityBody, show_change},
    extract::{
        Anyone, ClientAddress, Given, LOG_INDEXES, PageOf, Parameters, PathText, Plain, Query,
        bad_query, log_index,
    },
    middleware::{AnswerIndex, etag},
    problem::{Code, Problem},
    response::Answer,
    wire::ListBody,
};

/// Spaces
///
/// Oldest first.
#[utoipa::path(get, path = "/api/v1/spaces", tag = "spaces", operation_id = "list_spaces", security((), ("bearer" = [])),
    params(
        ("cursor" = Option<String>, Query, description = "`next_cursor` of the page before"),
        ("limit" = Option<u32>, Query, description = "1 to 100, 50 if left out", minimum = 1, maximum = 100),
    ),
    responses((status = 200, description = "A page of spaces", body = ListBody<SpaceSummary>)))]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    _: Anyone,
    query: Query<PageOf<SpaceId>>,
) -> Result<Answer<ListBody<SpaceSummary>>, Problem> {
    let seen = app
        .service
        .spaces(query.consistency, query.value.cursor, query.value.limit)
        .await?;
    Ok(Answer::ok(seen, |page| ListBody {
        items: page.items.iter().map(SpaceSummary::show).collect(),
        next_cursor: page.next.map(|next| next.to_string()),
    }))
}

/// A space
///
/// The whole of it: halls, zones, desks, hours, rules.
#[utoipa::path(get, path = "/api/v1/spaces/{space}", tag = "spaces", operation_id = "show_space", security((), ("bearer" = [])),
    params(("space" = String, Path, description = "Its id or slug")),
    responses((status = 200, description = "The space", body = SpaceBody)))]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    _: Anyone,
    PathText(space): PathText,
    query: Query<Plain>,
) -> Result<Answer<SpaceBody>, Problem> {
    let seen = app.service.space(query.consistency, &space).await?;
    Ok(Answer::ok(seen, |space| SpaceBody::show(&space)))
}

/// What is free
///
/// Desks of a space with a free slot on a local date, and which slots those are. Slots that have started are left out.
#[utoipa::path(get, path = "/api/v1/spaces/{space}/availability", tag = "spaces", operation_id = "show_availability", security((), ("bearer" = [])),
    params(
        ("space" = String, Path, description = "Its id or slug"),
        ("date" = String, Query, description = "The local date, `YYYY-MM-DD`, from 1970 on", format = Date),
        ("from" = Option<String>, Query, description = "Only slots that start at this local time or later, `HH:MM`", pattern = "^([01][0-9]|2[0-3]):[0-5][0-9]$"),
        ("to" = Option<String>, Query, description = "Only slots that end by this local time, `HH:MM` up to `24:00`", pattern = "^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$"),
        ("hall" = Option<String>, Query, description = "Only this hall, by id or name", min_length = 1),
        ("zone" = Option<String>, Query, description = "Only this zone, by id, name or kind", min_length = 1),
        ("feature" = Option<Vec<String>>, Query, description = "Only desks with this feature; may be repeated"),
        ("If-None-Match" = Option<String>, Header, description = "The `ETag` of the answer that you already have"),
    ),
    responses(
        (status = 200, description = "What is free", body = AvailabilityBody),
        (status = 304, description = "It is as it was"),
        (status = 404, description = "`not_found`: there is no such space, or it has no such hall or zone"),
))]
pub(crate) async fn availability(
    State(app): State<Arc<App>>,
    _: Anyone,
    PathText(space): PathText,
    headers: HeaderMap,
    query: Query<Wanted>,
) -> Result<Response, Problem> {
    let wanted = &query.value;
    let show = |free: &Availability| {
        let body = AvailabilityBody::show(free, wanted.date.to_string());
        serde_json::to_vec(&body).expect("the body holds nothing but texts, numbers and lists")
    };
    let free = app
        .service
        .availability(query.consistency, &space, wanted, show);
    let seen = free.await?;
    let text = seen.value;
    let tag = HeaderValue::try_from(format!("\"{}\"", text.hash)).expect("a hash is visible ASCII");
    let mut response = if etag::is_known(&headers, &tag) {
        StatusCode::NOT_MODIFIED.into_response()
    } else {
        let kind = HeaderValue::from_static("application/json");
        ([(header::CONTENT_TYPE, kind)], text.bytes).into_response()
    };
    let headers = response.headers_mut();
    headers.insert(header::ETAG, tag);
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-cache"));
    response.extensions_mut().insert(AnswerIndex(seen.index));
    Ok(response)
}

impl Parameters for Wanted {
    const NAMES: &'static [(&'static str, bool)] = &[
        ("date", false),
        ("from", false),
        ("to", false),
        ("hall", false),
        ("zone", false),
        ("feature", true),
    ];

    fn take(given: &mut Given) -> Result<Self, Problem> {
        let date = given
            .one("date")
            .ok_or_else(|| bad_query("date", "it is needed"))?;
        let date: LocalDate = date
            .parse()
            .map_err(|_| bad_query("date", "it must be a date from 1970-01-01 on, YYYY-MM-DD"))?;
        let mut minute = |name: &str, default: u16| match given.one(name) {
            None => Ok(default),
            Some(text) => {
                parse_minute(&text).ok_or_else(|| bad_query(name, "it must be a local time, HH:MM"))
            }
        };
        let (from_minute, to_minute) = (minute("from", 0)?, minute("to", DAY_MINUTES)?);
        if from_minute >= to_minute {
            return Err(bad_query("to", "it must be later than from"));
        }
        let mut name = |name: &str| match given.one(name) {
            Some(text) if text.is_empty() || text.len() > 128 => {
                Err(bad_query(name, "it must be a name or an id"))
            }
            text => Ok(text),
        };
        let (hall, zone) = (name("hall")?, name("zone")?);
        let features = given.all("feature");
        if features.len() > FILTER_FEATURES_MAX {
            return Err(bad_query("feature", "there are too many of them"));
        }
        let features: Result<BTreeSet<Slug>, _> =
            features.iter().map(|feature| feature.parse()).collect();
        let features =
            features.map_err(|_| bad_query("feature", "it must be the name of a feature"))?;
        Ok(Self {
            date,
            from_minute,
            to_minute,
            hall,
            zone,
            features,
        })
    }
}

/// From which index an event stream goes on.
#[derive(Debug)]
pub(crate) struct From {
    after: Option<u64>,
}

impl Parameters for From {
    const NAMES: &'static [(&'static str, bool)] = &[("after", false)];

    fn take(given: &mut Given) -> Result<Self, Problem> {
        Ok(Self {
            after: given.number("after", LOG_INDEXES)?,
        })
    }
}

/// Live changes
///
/// A stream of server-sent events. The first is `ready` (or `reset`: look at everything again); each `change` after it
/// holds all that one log entry changed, and its `id` is the log index. `Last-Event-ID` resumes without a gap.
#[utoipa::path(get, path = "/api/v1/spaces/{space}/events", tag = "spaces", operation_id = "follow_space", security((), ("bearer" = [])),
    params(
        ("space" = String, Path, description = "Its id or slug"),
        ("after" = Option<u64>, Query, description = "The log index after which to begin; `Last-Event-ID` goes before it"),
        ("Last-Event-ID" = Option<u64>, Header, description = "The id of the last event that was seen"),
    ),
    responses((status = 200, description = "The stream", body = String, content_type = "text/event-stream")))]
pub(crate) async fn events(
    State(app): State<Arc<App>>,
    _: Anyone,
    PathText(space): PathText,
    headers: HeaderMap,
    ClientAddress(client): ClientAddress,
    query: Query<From>,
) -> Result<Response, Problem> {
    let share = app.admission.streams.take(&client).ok_or_else(|| {
        Problem::new(
            Code::Overloaded,
            "as many streams as may be are open from your address",
        )
    })?;
    let after = log_index(&headers, "Last-Event-ID")?.or(query.value.after);
    let subscription = app.service.follow(&space, after, query.consistency);
    let subscription = subscription.await?;
    let zone = subscription.time_zone.clone();
    let stream = subscription.items().map(move |item| {
        // Held as long as the stream is.
        let _share = &share;
        Ok::<Event, Infallible>(show_item(&item, &zone))
    });
    let silence = Duration::from_millis(app.service.limits().event_keep_alive_ms);
    Ok(sse(stream, silence))
}

fn sse(
    stream: impl Stream<Item = Result<Event, Infallible>> + Send + 'static,
    silence: Duration,
) -> Response {
    Sse::new(stream)
        .keep_alive(KeepAlive::new().interval(silence).text("still here"))
        .into_response()
}

fn show_item(item: &Item, zone: &mesto_booking::text::TimeZoneName) -> Event {
    let (name, index, data) = match item {
        Item::Ready { index } => ("ready", *index, json!({"index": index})),
        Item::Reset { index } => ("reset", *index, json!({"index": index})),
        Item::Change(change) => ("change", change.index, show_change(change, zone)),
    };
    // JSON on one line: it holds no line break that an event could not carry.
    Event::default()
        .event(name)
        .id(index.to_string())
        .data(data.to_string())
}
