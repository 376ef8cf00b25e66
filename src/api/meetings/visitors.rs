//! Endpoints for visitors who need no desk.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::{LocalDate, VisitorId};

use super::wire::visitor::{VisitorBody, VisitorRequest};
use crate::{
    App,
    extract::{
        InPath, Json, NoBody, PageOf, Paging, Parameters, Query, RawQuery, SignedIn, bad_query,
        path,
    },
    problem::Problem,
    response::{JsonResponse, NoContent},
    wire::ListBody,
};

/// Expect a visitor
///
/// The visitor appears on the front desk's Today page, and gets no email.
#[utoipa::path(
    post,
    path = "/api/v1/spaces/{space}/visitors",
    tag = "meetings",
    operation_id = "create_visitor",
    request_body = VisitorRequest,
    params(path::Space),
    responses(
        (status = 201, description = "The visitor", body = VisitorBody),
        (status = 403, description = "`forbidden`: only staff name another host"),
        (status = 409, description = "`full`: the host or the day has too many visitors"),
    ),
)]
pub(crate) async fn create(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(space): InPath<path::Space>,
    Json { value, write }: Json<VisitorRequest>,
) -> Result<JsonResponse<VisitorBody>, Problem> {
    let result = app.service.expect_visitor(&caller, &write, &space, &value.parse()?).await?;
    Ok(JsonResponse::created(result, |shown| VisitorBody::show(&shown)))
}

pub(crate) struct VisitorsQuery {
    date: Option<LocalDate>,
    page: PageOf<VisitorId>,
}

impl Parameters for VisitorsQuery {
    const NAMES: &'static [(&'static str, bool)] =
        &[("date", false), ("cursor", false), ("limit", false)];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let date = query.one("date").map(|text| {
            text.parse()
                .map_err(|_| bad_query("date", "it must be a date from 1970-01-01 on, YYYY-MM-DD"))
        });
        Ok(Self { date: date.transpose()?, page: PageOf::take(query)? })
    }
}

/// Visitors
///
/// Those of one date, or from today on, in the order they were entered. Staff get all of a space's, and a member their own.
#[utoipa::path(
    get,
    path = "/api/v1/spaces/{space}/visitors",
    tag = "meetings",
    operation_id = "list_visitors",
    params(
        path::Space,
        ("date" = Option<String>, Query, description = "A local date, from 1970 on", format = Date),
        Paging,
    ),
    responses((status = 200, description = "A page of visitors", body = ListBody<VisitorBody>)),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(space): InPath<path::Space>,
    query: Query<VisitorsQuery>,
) -> Result<JsonResponse<ListBody<VisitorBody>>, Problem> {
    let VisitorsQuery { date, page } = query.value;
    let result = app.service.visitors(&caller, query.consistency, &space, date).await?;
    Ok(JsonResponse::ok(result, |mut all| {
        all.sort_unstable_by_key(|shown| shown.visitor.id);
        page.cut(&all, |shown| shown.visitor.id, VisitorBody::show)
    }))
}

/// Check a visitor in
///
/// For staff of the space. The host is told by email. Checking in again changes nothing.
#[utoipa::path(
    post,
    path = "/api/v1/visitors/{id}/check-in",
    tag = "meetings",
    operation_id = "check_in_visitor",
    params(path::Visitor),
    responses(
        (status = 200, description = "The visitor", body = VisitorBody),
        (status = 403, description = "`forbidden`: only staff check visitors in"),
    ),
)]
pub(crate) async fn check_in(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Visitor>,
    request: NoBody,
) -> Result<JsonResponse<VisitorBody>, Problem> {
    let result = app.service.check_in_visitor(&caller, &request.write, id?).await?;
    Ok(JsonResponse::ok(result, |shown| VisitorBody::show(&shown)))
}

/// Remove a visitor
///
/// For the host, or staff of the space. It erases the visitor's name and address.
#[utoipa::path(
    delete,
    path = "/api/v1/visitors/{id}",
    tag = "meetings",
    operation_id = "delete_visitor",
    params(path::Visitor),
    responses((status = 204, description = "The visitor is gone")),
)]
pub(crate) async fn remove(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::Visitor>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.remove_visitor(&caller, &request.write, id?).await?;
    Ok(NoContent { index })
}
