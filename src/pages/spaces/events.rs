//! What an open page asks in order to stay true: whether anything has changed, and what day it is.

use axum::{
    Json,
    extract::{Path, RawQuery},
    http::HeaderMap,
    response::IntoResponse,
};
use mesto_api::{
    extract::{ClientAddress, Query},
    spaces::events::{EventsQuery, stream},
};
use mesto_booking::Instant;
use mesto_service::Consistency;
use serde_json::json;

use crate::{
    PageResult,
    shared::{context::PageContext, dates, links},
};

/// The event stream of a space. It is the API's stream, authenticated by the session cookie.
pub(crate) async fn follow(
    ctx: PageContext,
    Path(space): Path<String>,
    headers: HeaderMap,
    client: ClientAddress,
    query: Query<EventsQuery>,
) -> PageResult {
    Ok(stream(ctx.app(), ctx.viewer(), &space, &headers, client, query).await?)
}

/// The log index that this node has applied. A tab without a stream asks for it every second, so it
/// reads nothing from the state.
pub(crate) async fn log_index(ctx: PageContext) -> PageResult {
    let index = *ctx.service().replica().applied().borrow();
    Ok(Json(json!({"index": index})).into_response())
}

/// The date in a space now, and at the time `since`, which is in milliseconds.
pub(crate) async fn today(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let found = ctx.service().space(ctx.viewer(), Consistency::LOCAL, &space).await;
    let whole = found.map_err(|failure| ctx.unless_unknown(failure))?.value;

    let now_ms = ctx.service().now_ms();
    let since = links::parameter(&query.unwrap_or_default(), "since");
    let since_ms = since.and_then(|text| text.parse().ok()).unwrap_or(now_ms).min(now_ms);

    let zone = &whole.space.details.time_zone;
    let date_at = |ms| dates::local_date(Instant::from_ms(ms), zone).to_string();
    Ok(Json(json!({"then": date_at(since_ms), "today": date_at(now_ms)})).into_response())
}
