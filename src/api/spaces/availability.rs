//! The availability endpoint: free desks and slots on one day, with an `ETag`.

use std::{collections::BTreeSet, sync::Arc};

use axum::{
    extract::State,
    http::{HeaderMap, HeaderValue, StatusCode, header},
    response::{IntoResponse, Response},
};
use mesto_booking::model::MAX_CAPACITY;
use mesto_booking::values::{Amenity, DAY_MINUTES, LocalDate};
use mesto_service::Viewer;
use mesto_service::shared::{MAX_FILTER_FEATURES, text};
use mesto_service::use_cases::{Availability, AvailabilityQuery, TimePrices};

use super::wire::{AvailabilityBody, parse_minute};
use crate::{
    App,
    extract::{Anyone, InPath, Parameters, Query, RawQuery, bad_query, path},
    middleware::{ResponseIndex, etag},
    problem::Problem,
    response::to_json,
};

/// Availability
///
/// Desks of a space with a free slot on a local date, and which slots those are. Slots that have started are left out.
#[utoipa::path(
    get,
    path = "/api/v1/spaces/{space}/availability",
    tag = "spaces",
    operation_id = "show_availability",
    security((), ("bearer" = [])),
    params(
        path::Space,
        (
            "date" = String,
            Query,
            description = "The local date, `YYYY-MM-DD`, from 1970 on",
            format = Date,
        ),
        (
            "from" = Option<String>,
            Query,
            description = "Only slots that start at this local time or later, `HH:MM`",
            pattern = "^([01][0-9]|2[0-3]):[0-5][0-9]$",
        ),
        (
            "to" = Option<String>,
            Query,
            description = "Only slots that end by this local time, `HH:MM` up to `24:00`",
            pattern = "^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$",
        ),
        (
            "hall" = Option<String>,
            Query,
            description = "Only this hall, by id or name",
            min_length = 1,
        ),
        (
            "zone" = Option<String>,
            Query,
            description = "Only this zone, by id, name or kind",
            min_length = 1,
        ),
        (
            "feature" = Option<Vec<String>>,
            Query,
            description = "Only desks with this feature; may be repeated",
        ),
        (
            "kind" = Option<String>,
            Query,
            description = "Only this kind: `desk`, `room` or `parking`",
            pattern = "^(desk|room|parking)$",
        ),
        (
            "capacity" = Option<u16>,
            Query,
            description = "Only those for at least so many people",
            minimum = 1,
            maximum = 1000,
        ),
        (
            "If-None-Match" = Option<String>,
            Header,
            description = "The `ETag` of the response that you already have",
        ),
    ),
    responses(
        (status = 200, description = "The free desks and slots", body = AvailabilityBody),
        (status = 304, description = "It has not changed"),
        (
            status = 404,
            description = "`not_found`: there is no such space, or it has no such hall or zone",
        ),
    ),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    Anyone(viewer): Anyone,
    InPath(space): InPath<path::Space>,
    headers: HeaderMap,
    query: Query<AvailabilityQuery>,
) -> Result<Response, Problem> {
    let wanted = &query.value;
    // The service caches the serialised body with its hash, and calls this only on a miss.
    let show = |free: &Availability, prices: Option<&TimePrices>| {
        to_json(&AvailabilityBody::show(free, prices, wanted.date.to_string()))
    };
    let result = app.service.availability(viewer, query.consistency, &space, wanted, show).await?;
    let body = result.value;

    let tag = HeaderValue::try_from(format!("\"{}\"", body.hash)).expect("a hash is visible ASCII");
    let mut response = if etag::is_known(&headers, &tag) {
        StatusCode::NOT_MODIFIED.into_response()
    } else {
        let content_type = HeaderValue::from_static("application/json");
        ([(header::CONTENT_TYPE, content_type)], body.bytes).into_response()
    };

    let headers = response.headers_mut();
    headers.insert(header::ETAG, tag);
    // A shared cache must not keep a response that may be about a private space.
    let caching = if viewer == Viewer::Anonymous { "no-cache" } else { "private, no-cache" };
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static(caching));
    response.extensions_mut().insert(ResponseIndex(result.index));
    Ok(response)
}

impl Parameters for AvailabilityQuery {
    const NAMES: &'static [(&'static str, bool)] = &[
        ("date", false),
        ("from", false),
        ("to", false),
        ("hall", false),
        ("zone", false),
        ("feature", true),
        ("kind", false),
        ("capacity", false),
    ];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let date: LocalDate =
            query.one("date").ok_or_else(|| bad_query("date", "it is needed"))?.parse().map_err(
                |_| bad_query("date", "it must be a date from 1970-01-01 on, YYYY-MM-DD"),
            )?;

        let mut minute = |name: &str, default: u16| match query.one(name) {
            None => Ok(default),
            Some(text) => {
                parse_minute(&text).ok_or_else(|| bad_query(name, "it must be a local time, HH:MM"))
            }
        };
        let from_minute = minute("from", 0)?;
        let to_minute = minute("to", DAY_MINUTES)?;
        if from_minute >= to_minute {
            return Err(bad_query("to", "it must be later than from"));
        }

        let mut name_or_id = |parameter: &str| match query.one(parameter) {
            Some(text) if text.is_empty() || text.chars().count() > 128 => {
                Err(bad_query(parameter, "it must be a name or an id"))
            }
            text => Ok(text),
        };
        let hall = name_or_id("hall")?;
        let zone = name_or_id("zone")?;

        let features = take_features(query)?;
        let kind = query
            .one("kind")
            .map(|kind| kind.parse())
            .transpose()
            .map_err(|error| bad_query("kind", &format!("it {error}")))?;
        let capacity = query
            .one("capacity")
            .map(|number| text::parse_number(&number, 1..=MAX_CAPACITY))
            .transpose()
            .map_err(|error| bad_query("capacity", &format!("it {}", error.detail)))?;

        Ok(Self { date, from_minute, to_minute, hall, zone, features, kind, capacity })
    }
}

/// Takes all values of the query parameter `feature`.
fn take_features(query: &mut RawQuery) -> Result<BTreeSet<Amenity>, Problem> {
    let features = query.all("feature");
    if features.len() > MAX_FILTER_FEATURES {
        return Err(bad_query("feature", "there are too many of them"));
    }

    features
        .iter()
        .map(|feature| text::parse_amenity(feature))
        .collect::<Result<_, _>>()
        .map_err(|error| bad_query("feature", &format!("it {}", error.detail)))
}
