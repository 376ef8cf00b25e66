//! Administrators' endpoints for teams.

use std::sync::Arc;

use axum::extract::State;
use axum::response::Response;
use mesto_booking::model::{Billing, Payer, Team};
use mesto_booking::values::TeamId;
use mesto_service::Failure;

use super::wire::leaving::TeamEndRequest;
use super::wire::team::{NewTeam, TeamBody, TeamPatch};
use crate::memberships::review::ReviewQuery;
use crate::{
    App,
    extract::{
        Administrator, IfMatch, InPath, Json, NoBody, NoParameters, PageOf, Paging, Query, path,
    },
    problem::Problem,
    response::{JsonResponse, NoContent},
    wire::ListBody,
};

/// Create a team
///
/// Its members share its allowances. A user joins through `team` of `PATCH /admin/users/{user}`, or by a manager's invitation.
#[utoipa::path(
    post,
    path = "/api/v1/admin/teams",
    tag = "admin",
    operation_id = "create_team",
    request_body = NewTeam,
    responses(
        (status = 201, description = "The team", body = TeamBody),
        (status = 409, description = "`team_name_taken`, `full`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn create(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    request: Json<NewTeam>,
) -> Result<JsonResponse<TeamBody>, Problem> {
    let wanted = TeamPatch::from(request.value).parse()?;
    let saved = app.service.save_team(&admin, &request.write, None, &wanted, None).await?;
    let billing = app.service.billing_after(saved.index, Payer::Team(saved.value.id)).await?;
    Ok(JsonResponse::created(saved, |team| TeamBody::show(&team).with_billing(billing))
        .at(|team| format!("/api/v1/admin/teams/{}", team.id))
        .version(|team| team.version))
}

/// Teams
///
/// Oldest first.
#[utoipa::path(
    get,
    path = "/api/v1/admin/teams",
    tag = "admin",
    operation_id = "list_teams",
    params(Paging),
    responses((status = 200, description = "A page of teams", body = ListBody<TeamBody>)),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<PageOf<TeamId>>,
) -> Result<JsonResponse<ListBody<TeamBody>>, Problem> {
    let result = app.service.teams(&admin, query.consistency).await?;
    let with_billing = |team: &Team| Ok((team.clone(), app.service.billing(Payer::Team(team.id))?));
    let teams: Vec<_> = result.value.iter().map(with_billing).collect::<Result<_, Failure>>()?;

    let show = |(team, billing): &(Team, Option<Billing>)| {
        TeamBody::show(team).with_billing(billing.clone())
    };
    Ok(JsonResponse::ok(result, |_| query.value.cut(&teams, |(team, _)| team.id, show)))
}

/// A team
///
/// `GET /admin/users?team=` lists its members.
#[utoipa::path(
    get,
    path = "/api/v1/admin/teams/{team}",
    tag = "admin",
    operation_id = "show_team",
    params(path::Team),
    responses((status = 200, description = "The team", body = TeamBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(team): InPath<path::Team>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<TeamBody>, Problem> {
    let result = app.service.team(&admin, query.consistency, &team).await?;
    let billing = app.service.billing(Payer::Team(result.value.id))?;
    let response = JsonResponse::ok(result, |team| TeamBody::show(&team).with_billing(billing));
    Ok(response.version(|team| team.version))
}

/// Change a team
///
/// A field that is left out stays as it is. Existing bookings stay, and past months keep their figures.
#[utoipa::path(
    patch,
    path = "/api/v1/admin/teams/{team}",
    tag = "admin",
    operation_id = "change_team",
    request_body = TeamPatch,
    params(path::Team, IfMatch, ReviewQuery),
    responses(
        (status = 200, description = "The team as it is now", body = TeamBody),
        (status = 409, description = "`team_name_taken`"),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(team): InPath<path::Team>,
    if_match: IfMatch,
    review: ReviewQuery,
    request: Json<TeamPatch>,
) -> Result<Response, Problem> {
    let wanted = request.value.parse()?;
    let version = if_match.version()?;

    let target = review.target(&app, &admin).await?;
    let saved =
        target.service().save_team(&admin, &request.write, Some(&team), &wanted, version).await?;
    let billing = target.service().billing_after(saved.index, Payer::Team(saved.value.id)).await?;
    let response = JsonResponse::ok(saved, |team| TeamBody::show(&team).with_billing(billing));
    target.respond(response.version(|team| team.version)).await
}

/// Delete a team
#[utoipa::path(
    delete,
    path = "/api/v1/admin/teams/{team}",
    tag = "admin",
    operation_id = "delete_team",
    params(path::Team),
    responses(
        (status = 204, description = "The team is deleted"),
        (status = 409, description = "`team_in_use` with `members`, the number of users in it"),
    ),
)]
pub(crate) async fn delete(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(team): InPath<path::Team>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.delete_team(&admin, &request.write, &team).await?;
    Ok(NoContent { index })
}

/// End a team
///
/// The team ends with the day `until`, and so do its people's memberships and assigned desks. Those who leave earlier keep their
/// date, and those who move to another team stay members. Sending another date moves the end. After a 503, send the request again.
#[utoipa::path(
    post,
    path = "/api/v1/admin/teams/{team}/end",
    tag = "admin",
    operation_id = "end_team",
    request_body = TeamEndRequest,
    params(path::Team, IfMatch, ReviewQuery),
    responses(
        (status = 200, description = "The team as it is now", body = TeamBody),
        (status = 409, description = "`month_closed`, `upgrade_pending`"),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn end(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(team): InPath<path::Team>,
    if_match: IfMatch,
    review: ReviewQuery,
    request: Json<TeamEndRequest>,
) -> Result<Response, Problem> {
    let end = request.value.parse(if_match.version()?)?;

    let target = review.target(&app, &admin).await?;
    let result = target.service().end_team(&admin, &request.write, &team, end).await?;
    let response = JsonResponse::ok(result, |team| TeamBody::show(&team));
    target.respond(response.version(|team| team.version)).await
}
