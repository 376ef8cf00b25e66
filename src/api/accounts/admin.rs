//! Administrators' endpoints for accounts: the user list, roles, suspension and password resets.

use std::sync::Arc;

use axum::extract::State;
use axum::response::Response;
use mesto_booking::model::Payer;
use mesto_booking::query::{UserCursor, UserFilter};
use mesto_service::Failure;
use mesto_service::shared::{PersonSearch, text};
use mesto_service::use_cases::{MemberDetails, UserChange, UserSearch};

use super::wire::{
    account::{NewPassword, RoleChange, UserBody},
    admin::{UserChangeRequest, parse_role, parse_user_status},
    new_member::NewMemberRequest,
};
use crate::memberships::review::ReviewQuery;
use crate::{
    App,
    extract::{
        Administrator, IfMatch, InPath, Json, NoBody, NoParameters, Operator, PageOf, Paging,
        Parameters, Query, RawQuery, StaffMember, address_in_query, bad_query, path,
    },
    problem::Problem,
    response::{JsonResponse, NoContent},
    wire::{Cursor, ListBody},
};

/// The filter and cursor of a list of accounts.
#[derive(Debug)]
pub(crate) struct UserQuery {
    search: UserSearch,
    after: Option<UserCursor>,
    limit: usize,
}

/// Add a member
///
/// Creates an account without a password, as a row of an import does. The member sets one through the invitation, or signs in
/// through an identity provider. A retry returns the account as it is now.
#[utoipa::path(
    post,
    path = "/api/v1/admin/users",
    tag = "admin",
    operation_id = "add_user",
    request_body = NewMemberRequest,
    responses(
        (status = 201, description = "The account", body = UserBody),
        (status = 409, description = "`email_taken`, `full`, `month_closed`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn add(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    request: Json<NewMemberRequest>,
) -> Result<JsonResponse<UserBody>, Problem> {
    let new = request.value.parse()?;
    let added = app.service.add_member(&admin, &request.write, &new).await?;

    let response = JsonResponse::created(added, |user| UserBody::for_staff(&user));
    Ok(response.at(|user| format!("/api/v1/admin/users/{}", user.id)).version(|user| user.version))
}

/// Accounts
///
/// Oldest first, or by address where `email` is given. A page may hold fewer than `limit`, even none, though more follow: go
/// by `next_cursor`. The front desk may call this where the setting `front_desk_sees_members` is on.
#[utoipa::path(
    get,
    path = "/api/v1/admin/users",
    tag = "admin",
    operation_id = "list_users",
    params(
        (
            "role" = Option<String>,
            Query,
            description = "`member`, `front_desk` or `admin`",
            pattern = "^(member|front_desk|admin)$",
        ),
        (
            "status" = Option<String>,
            Query,
            description = "`active`, `disabled` or `erased`",
            pattern = "^(active|disabled|erased)$",
        ),
        ("admitted" = Option<bool>, Query, description = "`false` lists the strangers"),
        (
            "email" = Option<String>,
            Query,
            description = "The beginning of the address; letter case does not count",
            min_length = 1,
            max_length = 254,
        ),
        (
            "q" = Option<String>,
            Query,
            description = "The start of any word of the name or the address; letter case and \
                accents do not count. Several words must all match",
            max_length = 254,
        ),
        (
            "plan" = Option<String>,
            Query,
            description = "A membership plan's id or name, or `none`",
            min_length = 1,
        ),
        (
            "team" = Option<String>,
            Query,
            description = "A team's id or name, or `none`",
            min_length = 1,
        ),
        (
            "customer_ref" = Option<String>,
            Query,
            description = "Exactly this customer number",
            min_length = 1,
            max_length = 40,
        ),
        Paging,
    ),
    responses(
        (status = 200, description = "A page of accounts", body = ListBody<UserBody>),
        (status = 404, description = "`not_found`: there is no such plan or team"),
    ),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    query: Query<UserQuery>,
) -> Result<JsonResponse<ListBody<UserBody>>, Problem> {
    let UserQuery { search, after, limit } = query.value;
    let result =
        app.service.users(&staff, query.consistency, &search, after.as_ref(), limit).await?;
    Ok(JsonResponse::ok(result, |page| {
        ListBody::new(&page.items, page.next.map(Cursor), UserBody::for_staff)
    }))
}

impl Parameters for UserQuery {
    const NAMES: &'static [(&'static str, bool)] = &[
        ("role", false),
        ("status", false),
        ("admitted", false),
        ("email", false),
        ("q", false),
        ("plan", false),
        ("team", false),
        ("customer_ref", false),
        ("cursor", false),
        ("limit", false),
    ];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let email = query.one("email").as_deref().map(address_in_query);
        if let Some(text) = &email
            && (text.is_empty() || text.chars().count() > 254)
        {
            return Err(bad_query("email", "it must be the beginning of an address"));
        }

        let words = query.one("q").unwrap_or_default();
        if words.chars().count() > PersonSearch::MAX_CHARS {
            return Err(bad_query("q", "it is longer than any name or address"));
        }

        let customer_ref =
            query
                .one("customer_ref")
                .map(|typed| text::parse(&typed))
                .transpose()
                .map_err(|error| bad_query("customer_ref", &format!("it {}", error.detail)))?;

        let PageOf { cursor, limit } = PageOf::<Cursor<UserCursor>>::take(query)?;

        let role = query
            .one("role")
            .map(|text| parse_role(&text).ok_or_else(|| bad_query("role", "there is no such role")))
            .transpose()?;
        let status = query
            .one("status")
            .map(|text| {
                parse_user_status(&text)
                    .ok_or_else(|| bad_query("status", "it is active, disabled or erased"))
            })
            .transpose()?;
        let admitted = query
            .one("admitted")
            .map(|text| text.parse().map_err(|_| bad_query("admitted", "it is true or false")))
            .transpose()?;

        Ok(Self {
            search: UserSearch {
                filter: UserFilter { role, status, admitted, email },
                words: PersonSearch::new(&words),
                plan: query.one("plan"),
                team: query.one("team"),
                customer_ref,
            },
            after: cursor.map(|Cursor(after)| after),
            limit,
        })
    }
}

/// An account
///
/// The front desk may call this where the setting `front_desk_sees_members` is on.
#[utoipa::path(
    get,
    path = "/api/v1/admin/users/{user}",
    tag = "admin",
    operation_id = "show_user",
    params(path::User),
    responses((status = 200, description = "The account", body = UserBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    StaffMember(staff): StaffMember,
    InPath(user): InPath<path::User>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<UserBody>, Problem> {
    let result = app.service.member_details(&staff, query.consistency, &user).await?;
    let billing = app.service.billing_for(&staff, Payer::Member(result.value.user.id))?;
    let show = |details: MemberDetails| UserBody::for_staff(&details.user).with_billing(billing);
    Ok(JsonResponse::ok(result, show).version(|user| user.version))
}

/// Change an account
///
/// Changes its role, status, admission, membership plan, team and details in one step. Suspending an account closes its sessions; its bookings stay
/// unless `cancel_bookings` is set. A new address is not verified, links that went to the old one stop working, and the old one is
/// told. Only the operator can change an administrator's address.
#[utoipa::path(
    patch,
    path = "/api/v1/admin/users/{user}",
    tag = "admin",
    operation_id = "change_user",
    request_body = UserChangeRequest,
    params(path::User, IfMatch, ReviewQuery),
    responses(
        (status = 200, description = "The account as it is now", body = UserBody),
        (
            status = 403,
            description = "`email_unverified`: a role, a plan or a team for an address that must be \
                verified first",
        ),
        (status = 409, description = "`email_taken`, `month_closed`, `upgrade_pending`"),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(user): InPath<path::User>,
    if_match: IfMatch,
    review: ReviewQuery,
    request: Json<UserChangeRequest>,
) -> Result<Response, Problem> {
    let change = request.value.parse(if_match.version()?)?;

    let target = review.target(&app, &admin).await?;
    let result = target.service().change_user(&admin, &request.write, &user, change).await?;
    let billing =
        target.service().billing_after(result.index, Payer::Member(result.value.id)).await?;
    let response =
        JsonResponse::ok(result, |user| UserBody::for_staff(&user).with_billing(billing));
    target.respond(response.version(|user| user.version)).await
}

/// Erase an account
///
/// As `DELETE /me` does: removes personal data, the password and sessions, and cancels upcoming bookings; past bookings stay without
/// a name. An administrator erases their own account with `DELETE /me`.
#[utoipa::path(
    delete,
    path = "/api/v1/admin/users/{user}",
    tag = "admin",
    operation_id = "erase_user",
    params(path::User),
    responses((status = 204, description = "The account is erased")),
)]
pub(crate) async fn erase(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(user): InPath<path::User>,
    NoBody { write }: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.erase_user(&admin, &write, &user).await?;
    Ok(NoContent { index })
}

/// Give a user a role
///
/// `front_desk` needs a space. The user can then see and manage that space's bookings and blocks. Anybody can register an
/// address, so check `email_verified` first.
#[utoipa::path(
    put,
    path = "/api/v1/admin/users/{user}/role",
    tag = "admin",
    operation_id = "set_user_role",
    request_body = RoleChange,
    params(path::User, IfMatch),
    responses(
        (status = 200, description = "The user as it is now", body = UserBody),
        (status = 403, description = "`email_unverified`: the address must be verified first"),
        (status = 409, description = "`archived`: the space of a front desk"),
        (status = 412, description = "`version_mismatch`"),
    ),
)]
pub(crate) async fn set_role(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(user): InPath<path::User>,
    if_match: IfMatch,
    request: Json<RoleChange>,
) -> Result<JsonResponse<UserBody>, Problem> {
    let role = request.value.parse()?;
    let write = &request.write;

    // `set_role` takes no version, so a conditional request is a general change of the account.
    let result = match if_match.version()? {
        None => app.service.set_role(&admin, write, &user, &role).await?,
        expected_version => {
            let change = UserChange { role: Some(role), expected_version, ..UserChange::default() };
            app.service.change_user(&admin, write, &user, change).await?
        }
    };

    Ok(JsonResponse::ok(result, |user| UserBody::for_staff(&user)).version(|user| user.version))
}

/// Set a user's password
///
/// Needs the operator's token. Closes all sessions of the account; its second factor, API tokens and calendar feed stay, unless
/// `take_over` is set.
#[utoipa::path(
    put,
    path = "/api/v1/admin/users/{user}/password",
    tag = "admin",
    operation_id = "set_user_password",
    request_body = NewPassword,
    params(path::User),
    responses((status = 204, description = "The password is set")),
)]
pub(crate) async fn set_password(
    State(app): State<Arc<App>>,
    _: Operator,
    InPath(user): InPath<path::User>,
    request: Json<NewPassword>,
) -> Result<NoContent, Problem> {
    let takes_over = request.value.take_over;
    let password = request.value.parse()?;

    let mut index = app.service.set_password_as_operator(&request.write, &user, password).await?;
    if takes_over {
        // The password is set by now, so a failure here must not promise that nothing happened.
        index = app
            .service
            .revoke_access_as_operator(&request.write.context, &user)
            .await
            .map_err(Failure::after)?;
    }

    Ok(NoContent { index })
}
