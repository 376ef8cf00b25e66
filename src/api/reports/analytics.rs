//! The endpoint for usage statistics of a space, as JSON or CSV.

use std::sync::Arc;

use axum::{
    extract::State,
    http::{HeaderMap, header},
    response::{IntoResponse, Response},
};
use mesto_booking::values::Month;
use mesto_service::shared::MAX_ANALYTICS_MONTHS;
use mesto_service::use_cases::AnalyticsQuery;

use super::wire::{
    analytics::AnalyticsBody,
    csv::{Dialect, Table, csv},
};
use crate::{
    App,
    extract::{Administrator, InPath, Parameters, Query, RawQuery, bad_query, path},
    problem::Problem,
    response::{Download, JsonResponse},
};

/// The requested report and its output format.
#[derive(Debug)]
pub(crate) struct ReportQuery {
    wanted: AnalyticsQuery,
    /// `None` leaves the choice to the `Accept` header.
    as_csv: Option<bool>,
    table: Table,
}

impl Parameters for ReportQuery {
    const NAMES: &'static [(&'static str, bool)] = &[
        ("from", false),
        ("to", false),
        ("hall", false),
        ("zone", false),
        ("kind", false),
        ("format", false),
        ("table", false),
    ];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let from = required_month(query, "from")?;
        let to = required_month(query, "to")?;
        if to < from {
            return Err(bad_query("to", "it must not be before from"));
        }
        let months = u64::from(to.number() - from.number()) + 1;
        if usize::try_from(months).is_ok_and(|months| months > MAX_ANALYTICS_MONTHS) {
            let why = format!("there may be {MAX_ANALYTICS_MONTHS} months at once");
            return Err(bad_query("to", &why));
        }

        let mut name_or_id = |parameter: &str| match query.one(parameter) {
            Some(text) if text.is_empty() || text.chars().count() > 128 => {
                Err(bad_query(parameter, "it must be a name or an id"))
            }
            text => Ok(text),
        };
        let hall = name_or_id("hall")?;
        let zone = name_or_id("zone")?;
        let kind = query
            .one("kind")
            .map(|kind| kind.parse())
            .transpose()
            .map_err(|error| bad_query("kind", &format!("it {error}")))?;

        let as_csv = csv_asked_for(query)?;
        let table = match query.one("table") {
            None => Table::Desks,
            Some(text) => Table::named(&text).ok_or_else(|| {
                let tables = "it is desks, zones, months, weekdays, hours or lead_times";
                bad_query("table", tables)
            })?,
        };

        Ok(Self { wanted: AnalyticsQuery { from, to, hall, zone, kind }, as_csv, table })
    }
}

fn required_month(query: &mut RawQuery, parameter: &str) -> Result<Month, Problem> {
    let text = query.one(parameter).ok_or_else(|| bad_query(parameter, "it is needed"))?;
    text.parse().map_err(|_| bad_query(parameter, "it must be a month from 1970-01 on, YYYY-MM"))
}

/// Usage statistics of a space
///
/// Over whole local months: bookings, cancellations, no-shows, lead times, and occupancy by month, zone, weekday, hour and desk,
/// of the minutes for which the space is open by its hours and closures of today, from its first day on. With `format=csv` or `Accept: text/csv` one
/// of the tables as CSV.
#[utoipa::path(
    get,
    path = "/api/v1/admin/spaces/{slug}/analytics",
    tag = "admin",
    operation_id = "show_analytics",
    params(
        path::Slug,
        (
            "from" = String,
            Query,
            description = "The first month, `YYYY-MM`, from 1970 on",
            pattern = "^(19[7-9][0-9]|[2-9][0-9]{3})-(0[1-9]|1[0-2])$",
        ),
        (
            "to" = String,
            Query,
            description = "The last month, `YYYY-MM`; at most 24 with the first",
            pattern = "^(19[7-9][0-9]|[2-9][0-9]{3})-(0[1-9]|1[0-2])$",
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
            "kind" = Option<String>,
            Query,
            description = "Only this kind: `desk`, `room` or `parking`",
            pattern = "^(desk|room|parking)$",
        ),
        (
            "format" = Option<String>,
            Query,
            description = "`json` or `csv`; by `Accept` if left out",
            pattern = "^(json|csv)$",
        ),
        (
            "table" = Option<String>,
            Query,
            description = "Which table, as CSV: `desks`, also if left out, `zones`, `months`, \
                `weekdays`, `hours` or `lead_times`",
            pattern = "^(desks|zones|months|weekdays|hours|lead_times)$",
        ),
    ),
    responses(
        (
            status = 200,
            description = "The numbers",
            content((AnalyticsBody = "application/json"), (String = "text/csv")),
        ),
    ),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(space): InPath<path::Slug>,
    headers: HeaderMap,
    query: Query<ReportQuery>,
) -> Result<Response, Problem> {
    let ReportQuery { wanted, as_csv, table } = query.value;
    let result = app.service.analytics(&admin, query.consistency, &space, &wanted).await?;
    if !as_csv.unwrap_or_else(|| accepts_csv(&headers)) {
        let response = JsonResponse::ok(result, |analytics| AnalyticsBody::show(&analytics));
        return Ok(response.into_response());
    }

    let slug = &result.value.space.details.slug;
    let file = Download {
        index: result.index,
        kind: "text/csv; charset=utf-8",
        name: format!("{slug}-{}-{}-{}.csv", table.name(), wanted.from, wanted.to),
        text: csv(&result.value, table, Dialect::Api),
    };
    Ok(file.into_response())
}

/// Whether the query parameter `format` asks for CSV; `None` if it is left out.
pub(crate) fn csv_asked_for(query: &mut RawQuery) -> Result<Option<bool>, Problem> {
    match query.one("format").as_deref() {
        None => Ok(None),
        Some("json") => Ok(Some(false)),
        Some("csv") => Ok(Some(true)),
        Some(_) => Err(bad_query("format", "it is json or csv")),
    }
}

/// Whether the client would rather have CSV than JSON.
pub(crate) fn accepts_csv(headers: &HeaderMap) -> bool {
    let accept = headers.get(header::ACCEPT).and_then(|value| value.to_str().ok()).unwrap_or("");
    accept_weight(accept, "text/csv") > accept_weight(accept, "application/json")
}

/// Returns the highest weight (`q`) that an `Accept` header gives `media_type`, or 0 if it does not
/// name it. Wildcards do not count.
fn accept_weight(accept: &str, media_type: &str) -> f32 {
    let weights = accept.split(',').filter_map(|media_range| {
        let mut parts = media_range.split(';').map(str::trim);
        if !parts.next()?.eq_ignore_ascii_case(media_type) {
            return None;
        }

        // The default weight is 1.
        let weight = parts.find_map(|part| part.strip_prefix("q=")?.parse::<f32>().ok());
        Some(weight.unwrap_or(1.0))
    });
    weights.fold(0.0, f32::max)
}
