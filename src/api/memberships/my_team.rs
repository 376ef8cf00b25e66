//! Endpoints for a user's own team: its balances, its manager's calls, and invitations.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::{BookingId, Month, TeamInvitationId};
use mesto_service::Failure;

use super::{
    MonthQuery,
    wire::team::{MyTeamBody, NewTeamInvitation, TeamInvitationBody},
};
use crate::{
    App,
    accounts::wire::account::UserBody,
    bookings::wire::booking::BookingBody,
    extract::{InPath, Json, NoBody, PageOf, Paging, Parameters, Query, RawQuery, SignedIn, path},
    problem::Problem,
    response::{JsonResponse, NoContent},
    wire::{Fields, ListBody},
};

/// My team
///
/// With what is used and left of its allowances in a month. A manager also gets its members with their use, and its invitations.
#[utoipa::path(
    get,
    path = "/api/v1/me/team",
    tag = "me",
    operation_id = "show_my_team",
    params(MonthQuery),
    responses(
        (status = 200, description = "The team", body = MyTeamBody),
        (status = 404, description = "`not_found`: the caller is in no team"),
    ),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<MonthQuery>,
) -> Result<JsonResponse<MyTeamBody>, Problem> {
    let result = app.service.my_team(&caller, query.consistency, query.value.month).await?;
    let body = result.value.as_ref().map(MyTeamBody::show).ok_or(Failure::NotFound("team"))?;
    Ok(JsonResponse::ok(result, |_| body))
}

#[derive(Debug)]
pub(crate) struct BookingsQuery {
    month: Option<Month>,
    page: PageOf<BookingId>,
}

impl Parameters for BookingsQuery {
    const NAMES: &'static [(&'static str, bool)] =
        &[("month", false), ("cursor", false), ("limit", false)];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        Ok(Self { month: MonthQuery::take(query)?.month, page: PageOf::take(query)? })
    }
}

/// My team's bookings
///
/// For a manager: the bookings of the team's members in a month, since each of them joined, in the order they were made. Titles and guests' names
/// are left out.
#[utoipa::path(
    get,
    path = "/api/v1/me/team/bookings",
    tag = "me",
    operation_id = "list_team_bookings",
    params(MonthQuery, Paging),
    responses(
        (status = 200, description = "A page of bookings", body = ListBody<BookingBody>),
        (status = 403, description = "`forbidden`: the caller manages no team"),
    ),
)]
pub(crate) async fn bookings(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<BookingsQuery>,
) -> Result<JsonResponse<ListBody<BookingBody>>, Problem> {
    let BookingsQuery { month, page } = query.value;
    let result = app.service.team_bookings(&caller, query.consistency, month).await?;
    Ok(JsonResponse::ok(result, |mut all| {
        all.sort_unstable_by_key(|(_, shown)| shown.details.booking.id);
        page.cut(&all, |(_, shown)| shown.details.booking.id, |(_, shown)| BookingBody::show(shown))
    }))
}

/// Remove a member from my team
///
/// For a manager. The member's bookings stay, and so do their charges to the team. Only an administrator can remove a manager.
#[utoipa::path(
    delete,
    path = "/api/v1/me/team/members/{user}",
    tag = "me",
    operation_id = "remove_team_member",
    params(path::User),
    responses(
        (status = 204, description = "The member is removed"),
        (status = 403, description = "`forbidden`"),
    ),
)]
pub(crate) async fn remove_member(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(user): InPath<path::User>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.remove_from_team(&caller, &request.write, &user).await?;
    Ok(NoContent { index })
}

/// Invite to my team
///
/// For a manager. The address is emailed, and the account that has it can accept within 14 days. The invitation makes no account, and
/// the response does not say whether there is one.
#[utoipa::path(
    post,
    path = "/api/v1/me/team/invitations",
    tag = "me",
    operation_id = "invite_to_team",
    request_body = NewTeamInvitation,
    responses(
        (status = 201, description = "The invitation", body = TeamInvitationBody),
        (status = 403, description = "`forbidden`: the caller manages no team"),
        (status = 409, description = "`already_in_team`, `full`, `upgrade_pending`"),
        (status = 429, description = "`rate_limited`"),
    ),
)]
pub(crate) async fn invite(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    request: Json<NewTeamInvitation>,
) -> Result<JsonResponse<TeamInvitationBody>, Problem> {
    let mut fields = Fields::new();
    let parsed = fields.text("/email", &request.value.email);
    let email = fields.finish(parsed)?;

    let result = app.service.invite_to_team(&caller, &request.write, email).await?;
    Ok(JsonResponse::created(result, |invitation| TeamInvitationBody::show(&invitation, None)))
}

/// Invitations to me
///
/// The open invitations of teams to the caller's address, oldest first.
#[utoipa::path(
    get,
    path = "/api/v1/me/team/invitations",
    tag = "me",
    operation_id = "list_my_team_invitations",
    params(Paging),
    responses(
        (status = 200, description = "A page of invitations", body = ListBody<TeamInvitationBody>),
    ),
)]
pub(crate) async fn invitations(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<PageOf<TeamInvitationId>>,
) -> Result<JsonResponse<ListBody<TeamInvitationBody>>, Problem> {
    let result = app.service.my_team_invitations(&caller, query.consistency).await?;
    Ok(JsonResponse::ok(result, |all| {
        query.value.cut(
            &all,
            |(invitation, _)| invitation.id,
            |(invitation, team)| TeamInvitationBody::show(invitation, Some(team)),
        )
    }))
}

/// Accept an invitation to a team
///
/// The team's managers then see the caller's bookings, and can book for the caller.
#[utoipa::path(
    post,
    path = "/api/v1/me/team/invitations/{id}/accept",
    tag = "me",
    operation_id = "accept_team_invitation",
    params(path::TeamInvitation),
    responses(
        (status = 200, description = "The account as it is now", body = UserBody),
        (status = 403, description = "`email_unverified`"),
        (status = 409, description = "`already_in_team`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn accept(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::TeamInvitation>,
    request: NoBody,
) -> Result<JsonResponse<UserBody>, Problem> {
    let result = app.service.accept_team_invitation(&caller, &request.write, id?).await?;
    Ok(JsonResponse::ok(result, |user| UserBody::show(&user)))
}

/// Decline or withdraw an invitation to a team
///
/// For the invited user, or the team's manager.
#[utoipa::path(
    delete,
    path = "/api/v1/me/team/invitations/{id}",
    tag = "me",
    operation_id = "delete_team_invitation",
    params(path::TeamInvitation),
    responses((status = 204, description = "The invitation is deleted")),
)]
pub(crate) async fn delete_invitation(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(id): InPath<path::TeamInvitation>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.delete_team_invitation(&caller, &request.write, id?).await?;
    Ok(NoContent { index })
}
