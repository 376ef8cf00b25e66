//! The endpoint for usage by member and month, as JSON or CSV.

use std::sync::Arc;

use axum::{
    extract::State,
    http::HeaderMap,
    response::{IntoResponse, Response},
};
use mesto_booking::values::Month;

use super::wire::usage::{MonthlyUsageBody, download};
use crate::{
    App,
    extract::{Administrator, Parameters, Query, RawQuery, bad_query},
    problem::Problem,
    reports::{
        analytics::{accepts_csv, csv_asked_for},
        wire::csv::Dialect,
    },
    response::JsonResponse,
};

#[derive(Debug)]
pub(crate) struct UsageQuery {
    month: Option<Month>,
    space: Option<String>,
    /// `None` leaves the choice to the `Accept` header.
    as_csv: Option<bool>,
    by_team: bool,
}

impl Parameters for UsageQuery {
    const NAMES: &'static [(&'static str, bool)] =
        &[("month", false), ("space", false), ("format", false), ("by", false)];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        Ok(Self {
            month: crate::memberships::month(query)?,
            space: query.one("space"),
            as_csv: csv_asked_for(query)?,
            by_team: match query.one("by").as_deref() {
                None | Some("member") => false,
                Some("team") => true,
                Some(_) => return Err(bad_query("by", "it must be member or team")),
            },
        })
    }
}

/// Usage by member
///
/// The minutes that each member has used in a local month, by kind, with guests apart. Cancelled and waived bookings and no-shows do not count.
/// The JSON also has each member's team, days and overage, and the lines of the statement. With `format=csv` or `Accept: text/csv` the response is CSV.
#[utoipa::path(
    get,
    path = "/api/v1/admin/usage",
    tag = "admin",
    operation_id = "show_usage",
    params(
        (
            "month" = Option<String>,
            Query,
            description = "`YYYY-MM`; the current month if left out",
            pattern = "^(19[7-9][0-9]|[2-9][0-9]{3})-(0[1-9]|1[0-2])$",
        ),
        (
            "space" = Option<String>,
            Query,
            description = "Only this space, by id or slug",
            min_length = 1,
        ),
        (
            "by" = Option<String>,
            Query,
            description = "`team` adds the sums by team, as JSON only; `member` if left out",
            pattern = "^(member|team)$",
        ),
        (
            "format" = Option<String>,
            Query,
            description = "`json` or `csv`; by `Accept` if left out",
            pattern = "^(json|csv)$",
        ),
    ),
    responses(
        (
            status = 200,
            description = "The usage",
            content((MonthlyUsageBody = "application/json"), (String = "text/csv")),
        ),
    ),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    headers: HeaderMap,
    query: Query<UsageQuery>,
) -> Result<Response, Problem> {
    let UsageQuery { month, space, as_csv, by_team } = query.value;
    let as_csv = as_csv.unwrap_or_else(|| accepts_csv(&headers));
    if as_csv && by_team {
        return Err(bad_query("by", "the CSV is by member; the JSON has the sums by team"));
    }

    let result = app.service.usage(&admin, query.consistency, month, space.as_deref()).await?;
    Ok(if as_csv {
        download(&result, Dialect::Api).into_response()
    } else {
        JsonResponse::ok(result, |usage| MonthlyUsageBody::show(&usage, by_team)).into_response()
    })
}
