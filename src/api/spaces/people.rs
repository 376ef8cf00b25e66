//! The endpoint that lists who sits where, for signed-in users.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::{DeskId, LocalDate};

use super::wire::PeopleBody;
use crate::{
    App,
    extract::{InPath, PageOf, Parameters, Query, RawQuery, SignedIn, bad_query, path},
    problem::Problem,
    response::JsonResponse,
};

#[derive(Debug)]
pub(crate) struct PeopleQuery {
    date: Option<LocalDate>,
    cursor: Option<DeskId>,
}

impl Parameters for PeopleQuery {
    const NAMES: &'static [(&'static str, bool)] = &[("date", false), ("cursor", false)];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let date =
            query.one("date").map(|date| date.parse()).transpose().map_err(|_| {
                bad_query("date", "it must be a date from 1970-01-01 on, YYYY-MM-DD")
            })?;
        let cursor = PageOf::take(query)?.cursor;
        Ok(Self { date, cursor })
    }
}

/// People
///
/// Names and desks of the users who have set `show_on_plan` and a display name. It never holds an email address or a user's id.
#[utoipa::path(
    get,
    path = "/api/v1/spaces/{space}/people",
    tag = "spaces",
    operation_id = "list_people",
    params(
        path::Space,
        (
            "date" = Option<String>,
            Query,
            description = "The local date, `YYYY-MM-DD`, from 1970 on; today if left out",
            format = Date,
        ),
        ("cursor" = Option<String>, Query, description = "`next_cursor` of the page before"),
    ),
    responses(
        (status = 200, description = "A page of people", body = PeopleBody),
        (status = 403, description = "`email_unverified`"),
    ),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(space): InPath<path::Space>,
    query: Query<PeopleQuery>,
) -> Result<JsonResponse<PeopleBody>, Problem> {
    let PeopleQuery { date, cursor } = query.value;
    let people = app.service.people(&caller, query.consistency, &space, date, cursor).await?;
    Ok(JsonResponse::ok(people, |people| PeopleBody::show(&people)))
}
