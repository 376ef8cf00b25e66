//! Administrators' endpoints for accounts: the user list, roles, suspension and password resets.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::query::{UserCursor, UserFilter};
use mesto_service::{Failure, accounts::user_list::UserChange};

use super::wire::{
    account::{NewPassword, RoleChange, UserBody},
    admin::{UserChangeRequest, parse_role, parse_user_status},
};
use crate::{
    App,
    extract::{
        Administrator, IfMatch, Json, NoParameters, Operator, PageOf, Paging, Parameters, PathText,
        Query, RawQuery, address_in_query, bad_query,
    },
    problem::Problem,
    response::{JsonResponse, NoContent},
    wire::{Cursor, ListBody},
};

/// The filter and cursor of a list of accounts.
#[derive(Debug)]
pub(crate) struct UserQuery {
    filter: UserFilter,
    after: Option<UserCursor>,
    limit: usize,
}

/// Accounts
///
/// Oldest first, or by address where `email` is given. A page may hold fewer than `limit`, even none, though more follow: go
/// by `next_cursor`.
#[utoipa::path(get, path = "/api/v1/admin/users", tag = "admin", operation_id = "list_users",
    params(
        ("role" = Option<String>, Query, description = "`member`, `front_desk` or `admin`", pattern = "^(member|front_desk|admin)$"),
        ("status" = Option<String>, Query, description = "`active`, `disabled` or `erased`", pattern = "^(active|disabled|erased)$"),
        ("email" = Option<String>, Query, description = "The beginning of the address; letter case does not count", min_length = 1, max_length = 254),
        Paging,
    ),
    responses((status = 200, description = "A page of accounts", body = ListBody<UserBody>)))]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<UserQuery>,
) -> Result<JsonResponse<ListBody<UserBody>>, Problem> {
    let UserQuery {
        filter,
        after,
        limit,
    } = query.value;
    let result = app
        .service
        .users(&admin, query.consistency, &filter, after.as_ref(), limit)
        .await?;
    Ok(JsonResponse::ok(result, |page| {
        ListBody::new(&page.items, page.next.map(Cursor), UserBody::show)
    }))
}

impl Parameters for UserQuery {
    const NAMES: &'static [(&'static str, bool)] = &[
        ("role", false),
        ("status", false),
        ("email", false),
        ("cursor", false),
        ("limit", false),
    ];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let role = query.one("role");
        let role = role.map(|text| {
            parse_role(&text).ok_or_else(|| bad_query("role", "there is no such role"))
        });
        let status = query.one("status");
        let status = status.map(|text| {
            parse_user_status(&text)
                .ok_or_else(|| bad_query("status", "it is active, disabled or erased"))
        });
        let email = match query.one("email").as_deref().map(address_in_query) {
            Some(text) if text.is_empty() || text.chars().count() > 254 => {
                return Err(bad_query("email", "it must be the beginning of an address"));
            }
            text => text,
        };
        let PageOf { cursor, limit } = PageOf::<Cursor<UserCursor>>::take(query)?;
        Ok(Self {
            filter: UserFilter {
                role: role.transpose()?,
                status: status.transpose()?,
                email,
            },
            after: cursor.map(|Cursor(after)| after),
            limit,
        })
    }
}

/// An account
#[utoipa::path(get, path = "/api/v1/admin/users/{user}", tag = "admin", operation_id = "show_user",
    params(("user" = String, Path, description = "The user's id or email address")),
    responses((status = 200, description = "The account", body = UserBody)))]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    PathText(user): PathText,
    query: Query<NoParameters>,
) -> Result<JsonResponse<UserBody>, Problem> {
    let result = app.service.user(&admin, query.consistency, &user).await?;
    Ok(JsonResponse::ok(result, |user| UserBody::show(&user)).version(|user| user.version))
}

/// Change an account
///
/// Changes its role, its status and its membership plan in one step. Suspending an account closes its sessions; its bookings stay.
#[utoipa::path(patch, path = "/api/v1/admin/users/{user}", tag = "admin", operation_id = "change_user", request_body = UserChangeRequest,
    params(("user" = String, Path, description = "The user's id or email address"), IfMatch),
    responses(
        (status = 200, description = "The account as it is now", body = UserBody),
        (status = 403, description = "`email_unverified`: a plan for an address that must be verified first"),
        (status = 412, description = "`version_mismatch`"),
))]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    PathText(user): PathText,
    if_match: IfMatch,
    request: Json<UserChangeRequest>,
) -> Result<JsonResponse<UserBody>, Problem> {
    let change = request.value.parse(if_match.version()?)?;
    let result = app
        .service
        .change_user(&admin, &request.write, &user, change)
        .await?;
    Ok(JsonResponse::ok(result, |user| UserBody::show(&user)).version(|user| user.version))
}

/// Give a user a role
///
/// `front_desk` needs a space. The user can then see and manage that space's bookings and blocks. Anybody can register an
/// address, so check `email_verified` first.
#[utoipa::path(put, path = "/api/v1/admin/users/{user}/role", tag = "admin", operation_id = "set_user_role", request_body = RoleChange,
    params(("user" = String, Path, description = "The user's id or email address"), IfMatch),
    responses(
        (status = 200, description = "The user as it is now", body = UserBody),
        (status = 412, description = "`version_mismatch`"),
))]
pub(crate) async fn set_role(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    PathText(user): PathText,
    if_match: IfMatch,
    request: Json<RoleChange>,
) -> Result<JsonResponse<UserBody>, Problem> {
    let (role, write) = (request.value.parse()?, &request.write);
    let result = match if_match.version()? {
        None => app.service.set_role(&admin, write, &user, &role).await?,
        expected_version => {
            let change = UserChange {
                role: Some(role),
                disabled: None,
                plan: None,
                expected_version,
            };
            app.service
                .change_user(&admin, write, &user, change)
                .await?
        }
    };
    Ok(JsonResponse::ok(result, |user| UserBody::show(&user)).version(|user| user.version))
}

/// Set a user's password
///
/// Needs the operator's token. Closes all sessions of the account; its second factor, API tokens and calendar feed stay, unless
/// `take_over` is set.
#[utoipa::path(put, path = "/api/v1/admin/users/{user}/password", tag = "admin", operation_id = "set_user_password", request_body = NewPassword,
    params(("user" = String, Path, description = "The user's id or email address")),
    responses((status = 204, description = "The password is set")))]
pub(crate) async fn set_password(
    State(app): State<Arc<App>>,
    _: Operator,
    PathText(user): PathText,
    request: Json<NewPassword>,
) -> Result<NoContent, Problem> {
    let takes_over = request.value.take_over;
    let password = request.value.parse()?;
    let mut index = app
        .service
        .set_password_as_operator(&request.write, &user, password)
        .await?;
    if takes_over {
        let revoked = app
            .service
            .revoke_access_as_operator(&request.write.context, &user);
        index = revoked.await.map_err(Failure::after)?;
    }
    Ok(NoContent { index })
}
