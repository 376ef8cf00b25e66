//! Endpoints that read and close the statement of a month.

use std::sync::Arc;

use axum::extract::State;

use super::wire::statement::StatementBody;
use crate::{
    App,
    extract::{Administrator, InPath, NoBody, NoParameters, Query, SignedIn, path},
    problem::Problem,
    response::JsonResponse,
};

/// A month's statement
///
/// One line for each thing to invoice. A closed month stays as it is, but for names that are erased. The first open month also has the
/// corrections of closed ones.
#[utoipa::path(
    get,
    path = "/api/v1/admin/statements/{month}",
    tag = "admin",
    operation_id = "show_statement",
    params(path::Month),
    responses((status = 200, description = "The statement", body = StatementBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(month): InPath<path::Month>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<StatementBody>, Problem> {
    let result = app.service.statement(&admin, query.consistency, Some(month?)).await?;
    Ok(JsonResponse::ok(result, |statement| StatementBody::show(&statement)))
}

/// Close a month
///
/// Closes the earlier months too, and cannot be undone. Closing twice changes nothing. After a 503 the cluster may go on by itself;
/// call again to wait for it.
#[utoipa::path(
    post,
    path = "/api/v1/admin/statements/{month}/close",
    tag = "admin",
    operation_id = "close_month",
    params(path::Month),
    responses(
        (status = 200, description = "The statement as it stays", body = StatementBody),
        (status = 409, description = "`month_not_ended`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn close(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(month): InPath<path::Month>,
    request: NoBody,
) -> Result<JsonResponse<StatementBody>, Problem> {
    let result = app.service.close_month(&admin, &request.write, month?).await?;
    Ok(JsonResponse::ok(result, |statement| StatementBody::show(&statement)))
}

/// My statement
///
/// The caller's own lines of a month, and those of the team that they manage.
#[utoipa::path(
    get,
    path = "/api/v1/me/statements/{month}",
    tag = "me",
    operation_id = "show_my_statement",
    params(path::Month),
    responses((status = 200, description = "The statement", body = StatementBody)),
)]
pub(crate) async fn mine(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(month): InPath<path::Month>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<StatementBody>, Problem> {
    let result = app.service.own_statement(&caller, query.consistency, month?).await?;
    Ok(JsonResponse::ok(result, |statement| StatementBody::show(&statement)))
}
