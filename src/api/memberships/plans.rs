//! Endpoints for membership plans, and for a member's own allowance.

use std::sync::Arc;

use axum::extract::State;
use axum::response::Response;
use mesto_booking::values::MembershipPlanId;

use super::{
    MonthQuery,
    wire::plan::{AllowanceBody, MembershipPlanBody, MembershipPlanChange, NewMembershipPlan},
};
use crate::memberships::review::ReviewQuery;
use crate::{
    App,
    extract::{
        Administrator, IfMatch, InPath, Json, NoBody, NoParameters, PageOf, Paging, Query,
        SignedIn, path,
    },
    problem::Problem,
    response::{JsonResponse, NoContent},
    wire::ListBody,
};

/// Create a membership plan
///
/// A member who has the plan can book a desk only if it matches each of `spaces`, `zones` and `kinds`. An empty list matches every desk.
#[utoipa::path(
    post,
    path = "/api/v1/admin/plans",
    tag = "admin",
    operation_id = "create_plan",
    request_body = NewMembershipPlan,
    responses(
        (status = 201, description = "The plan", body = MembershipPlanBody),
        (status = 409, description = "`plan_name_taken`, `full`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn create(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    request: Json<NewMembershipPlan>,
) -> Result<JsonResponse<MembershipPlanBody>, Problem> {
    let wanted = MembershipPlanChange::from(request.value).parse()?;
    let saved = app.service.save_plan(&admin, &request.write, None, &wanted, None).await?;
    Ok(JsonResponse::created(saved, |plan| MembershipPlanBody::show(&plan))
        .at(|plan| format!("/api/v1/admin/plans/{}", plan.id))
        .version(|plan| plan.version))
}

/// Membership plans
///
/// Oldest first.
#[utoipa::path(
    get,
    path = "/api/v1/admin/plans",
    tag = "admin",
    operation_id = "list_plans",
    params(Paging),
    responses((status = 200, description = "A page of plans", body = ListBody<MembershipPlanBody>)),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<PageOf<MembershipPlanId>>,
) -> Result<JsonResponse<ListBody<MembershipPlanBody>>, Problem> {
    let result = app.service.plans(&admin, query.consistency).await?;
    Ok(JsonResponse::ok(result, |all| {
        query.value.cut(&all, |plan| plan.id, MembershipPlanBody::show)
    }))
}

/// A membership plan
#[utoipa::path(
    get,
    path = "/api/v1/admin/plans/{plan}",
    tag = "admin",
    operation_id = "show_plan",
    params(path::Plan),
    responses((status = 200, description = "The plan", body = MembershipPlanBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(plan): InPath<path::Plan>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<MembershipPlanBody>, Problem> {
    let result = app.service.plan(&admin, query.consistency, &plan).await?;
    let response = JsonResponse::ok(result, |plan| MembershipPlanBody::show(&plan));
    Ok(response.version(|plan| plan.version))
}

/// Change a membership plan
///
/// A field that is left out stays as it is. Existing bookings stay.
#[utoipa::path(
    patch,
    path = "/api/v1/admin/plans/{plan}",
    tag = "admin",
    operation_id = "change_plan",
    request_body = MembershipPlanChange,
    params(path::Plan, IfMatch, ReviewQuery),
    responses(
        (status = 200, description = "The plan as it is now", body = MembershipPlanBody),
        (status = 409, description = "`plan_name_taken`"),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(plan): InPath<path::Plan>,
    if_match: IfMatch,
    review: ReviewQuery,
    request: Json<MembershipPlanChange>,
) -> Result<Response, Problem> {
    let wanted = request.value.parse()?;
    let version = if_match.version()?;

    let target = review.target(&app, &admin).await?;
    let saved =
        target.service().save_plan(&admin, &request.write, Some(&plan), &wanted, version).await?;
    let response = JsonResponse::ok(saved, |plan| MembershipPlanBody::show(&plan));
    target.respond(response.version(|plan| plan.version)).await
}

/// Delete a membership plan
#[utoipa::path(
    delete,
    path = "/api/v1/admin/plans/{plan}",
    tag = "admin",
    operation_id = "delete_plan",
    params(path::Plan),
    responses(
        (status = 204, description = "The plan is deleted"),
        (
            status = 409,
            description = "`plan_in_use` with `members`, the number of users who have it now or \
                next; also for the default plan",
        ),
    ),
)]
pub(crate) async fn delete(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(plan): InPath<path::Plan>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.delete_plan(&admin, &request.write, &plan).await?;
    Ok(NoContent { index })
}

/// My membership plan
///
/// The plan of a month, with what is used and left of each allowance of the plan, the team and the passes.
#[utoipa::path(
    get,
    path = "/api/v1/me/plan",
    tag = "me",
    operation_id = "show_my_plan",
    params(MonthQuery),
    responses(
        (status = 200, description = "The plan and what is left of it", body = AllowanceBody),
    ),
)]
pub(crate) async fn mine(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<MonthQuery>,
) -> Result<JsonResponse<AllowanceBody>, Problem> {
    let result = app.service.allowance(&caller, query.consistency, query.value.month).await?;
    Ok(JsonResponse::ok(result, |allowance| AllowanceBody::show(&allowance)))
}
