//! The user list page: filters, roles and suspension.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::{
    accounts::wire::admin::{parse_role, parse_user_status},
    extract::address_in_query,
    wire::Cursor,
};
use mesto_booking::{
    accounts::account::{Role, User, UserStatus},
    ids::UserId,
    memberships::plan::MembershipPlan,
    query::{UserCursor, UserFilter},
    spaces::layout::Space,
    text::TimeZoneName,
};
use mesto_service::{
    accounts::{invites::RequestedRole, user_list::UserChange},
    exports::Subject,
    imports::invitations::INVITATION_DAYS,
};

use super::{
    context::AdminContext,
    imports,
    inputs::choice,
    layout::{Section, page, success_banner},
    memberships::plans::user_form,
    write_and_redirect,
};
use crate::{
    PageError, PageResult,
    shared::{
        calls::{all_spaces, read, write},
        context::PageContext,
        dates,
        empty::empty_state,
        form::Form,
        ignored_parameters::IgnoredParams,
        links,
    },
};

const PAGE: usize = 50;
/// The approximate maximum number of role options on a page. Each row has one for every space.
const CHOICES: usize = 10_000;

/// The filters and cursor in the query string.
#[derive(Default)]
struct ListParams {
    email: String,
    role: String,
    status: String,
    after: Option<UserCursor>,
    ignored: IgnoredParams,
}

impl ListParams {
    fn parse(query: &str) -> Self {
        let mut params = Self::default();
        for (name, value) in form_urlencoded::parse(query.as_bytes()) {
            match &*name {
                "email" => params.email = address_in_query(value.trim()).to_lowercase(),
                "role" => {
                    let known = parse_role(&value).map(|_| value.to_string());
                    let known = params.ignored.known("user-role", &value, known);
                    params.role = known.unwrap_or_default();
                }
                "status" => {
                    let known = parse_user_status(&value).map(|_| value.to_string());
                    let known = params.ignored.known("state", &value, known);
                    params.status = known.unwrap_or_default();
                }
                "after" => params.after = value.parse().ok().map(|Cursor(after)| after),
                _ => {}
            }
        }
        params
    }

    fn filter(&self) -> UserFilter {
        UserFilter {
            role: parse_role(&self.role),
            status: parse_user_status(&self.status),
            email: Some(self.email.clone()).filter(|email| !email.is_empty()),
        }
    }

    fn link(&self, after: &UserCursor) -> String {
        let pairs = [
            ("email", self.email.clone()),
            ("role", self.role.clone()),
            ("status", self.status.clone()),
            ("after", Cursor(after.clone()).to_string()),
        ];
        let given = pairs.into_iter().filter(|(_, value)| !value.is_empty());
        links::with_query("/admin/users", given)
    }
}

pub(crate) async fn list(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    let AdminContext {
        ctx, admin, caller, ..
    } = &admin_ctx;
    let params = ListParams::parse(query.as_deref().unwrap_or(""));
    let filter = params.filter();
    let service = ctx.service();
    let spaces = all_spaces(ctx).await?.indexed.value;
    let roles = roles(ctx, &spaces);
    let limit = (CHOICES / roles.len()).min(PAGE);
    let after = params.after.as_ref();
    let read = read(|consistency| service.users(admin, consistency, &filter, after, limit)).await?;
    let users = &read.indexed.value;
    let ids: Vec<UserId> = users.items.iter().map(|user| user.id).collect();
    let factors = self::read(|consistency| service.with_second_factor(admin, consistency, &ids));
    let factors = factors.await?.indexed.value;
    let new =
        self::read(|consistency| service.needing_invitation(admin, consistency, &users.items));
    let new = new.await?.indexed.value;
    // Read after the users, so that every plan of theirs is in the list.
    let plans = self::read(|consistency| service.plans(admin, consistency)).await?;
    let plans = plans.indexed.value;
    let is_alone = users.items.len() == 1 && after.is_none() && filter == UserFilter::default();
    let locale = &ctx.locale;
    let main = html! {
        (success_banner(ctx, query.as_deref()))
        div.page-head { h1 { (locale.t("admin-users")) } a.button.small href="/admin/invites" { (locale.t("invites")) } }
        (imports::file_links(ctx, Subject::Members, &[]))
        (filters(ctx, &params))
        (params.ignored.show(locale))
        @if users.items.is_empty() {
            (empty_state(ctx, "empty-filtered", &[("/admin/users", "empty-clear-filters")]))
        } @else {
            div.scroll { table.list.people {
                thead { tr {
                    th scope="col" { (locale.t("name")) } th scope="col" { (locale.t("email")) }
                    th scope="col" { (locale.t("user-role")) } th scope="col" { (locale.t("state")) }
                    th scope="col" { (locale.t("user-since")) } th scope="col" { (locale.t("action")) }
                } }
                tbody { @for user in &users.items { (row(ctx, user, (user.id == caller.user, factors.contains(&user.id), new.contains(&user.id)), &roles, &plans)) } }
            } }
        }
        @if is_alone { (empty_state(ctx, "empty-members", &[("/admin/imports/members", "import-members"), ("/admin/invites", "setup-invite")])) }
        @if let Some(next) = &users.next { p.actions { a.button href=(params.link(next)) { (locale.t("more")) } } }
    };
    Ok(page(ctx, Section::Users, locale.t("admin-users"), &main)
        .at_index(read.indexed.index, read.stale)
        .show(ctx))
}

fn filters(ctx: &PageContext, params: &ListParams) -> Markup {
    let locale = &ctx.locale;
    let options = |family: &str, names: &[&str]| {
        let any = (String::new(), locale.t("any"));
        let each = names.iter().map(|name| {
            (
                (*name).to_owned(),
                locale.t(&format!("{family}-{}", name.replace('_', "-"))),
            )
        });
        std::iter::once(any).chain(each.collect::<Vec<_>>())
    };
    html! {
        form.filter method="get" action="/admin/users" {
            label.field { span { (locale.t("email-begins")) } input type="search" name="email" value=(params.email) autocomplete="off"; }
            (choice("role", &locale.t("user-role"), options("role", &["member", "front_desk", "admin"]), &params.role))
            (choice("status", &locale.t("state"), options("account", &["active", "disabled", "erased"]), &params.status))
            button { (locale.t("show")) }
        }
    }
}

fn row(
    ctx: &PageContext,
    user: &User,
    (is_self, has_factor, needs_invitation): (bool, bool, bool),
    roles: &[RoleOption],
    plans: &[MembershipPlan],
) -> Markup {
    let locale = &ctx.locale;
    let name = user.display_name.as_ref().map(ToString::to_string);
    let email = user.email.as_ref().map(ToString::to_string);
    let called = name.clone().or_else(|| email.clone());
    let called = called.unwrap_or_else(|| user.id.to_string());
    let status = match user.status {
        UserStatus::Active => "active",
        UserStatus::Disabled => "disabled",
        UserStatus::Erased => "erased",
    };
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    let since = dates::local_date(user.created_at, &utc);
    // A space may be newer than the list of spaces. Its front desk role must still be offered, or saving the form unchanged
    // would remove the role.
    let newer = RoleOption::new(ctx, user.role, &[]);
    let own = roles.iter().find(|given| given.role == user.role);
    let own = own.unwrap_or(&newer);
    html! {
        tr {
            th scope="row" { (name.as_deref().unwrap_or("–")) }
            td {
                (email.as_deref().unwrap_or("–"))
                @if email.is_some() && user.email_verified_at.is_none() { br; span.fine { (locale.t("user-unproven")) } }
            }
            td { span.tag.mine[user.role != Role::Member] { (own.word) } }
            td { span.tag.free[status == "active"] { (locale.t(&format!("account-{status}"))) } }
            td { time datetime=(since) { (since) } }
            td {
                div.row-do {
                    @if is_self {
                        span.fine { (locale.t("user-self")) }
                    } @else if user.status != UserStatus::Erased {
                        (role_form(ctx, user, &called, (own, roles)))
                        @if user.status == UserStatus::Active { (suspend_form(ctx, user, &called, "disabled", "user-bar")) }
                        @else { (suspend_form(ctx, user, &called, "active", "user-admit")) }
                    }
                }
                @if user.status != UserStatus::Erased && !plans.is_empty() { div.row-do.second { (user_form(ctx, user, &called, plans)) } }
                @if needs_invitation { div.row-do.second { (invitation_form(ctx, user, &called)) } }
                @if has_factor && !is_self { (factor_form(ctx, user, &called)) }
            }
        }
    }
}

/// Returns a role's name, including the space for a front desk role.
pub(super) fn role(ctx: &PageContext, role: Role, spaces: &[Space]) -> String {
    let locale = &ctx.locale;
    match role {
        Role::Member => locale.t("role-member"),
        Role::Admin => locale.t("role-admin"),
        Role::FrontDesk(id) => {
            let mut named = spaces.iter().filter(|space| space.id == id);
            let name = named.next().map(|space| space.details.name.to_string());
            let name = name.unwrap_or_else(|| id.to_string());
            format!("{}: {name}", locale.t("role-front-desk"))
        }
    }
}

/// A role that can be assigned, with its form value and its label.
struct RoleOption {
    role: Role,
    value: String,
    word: String,
}

impl RoleOption {
    /// A front desk is sent as its name with its space behind a colon.
    fn new(ctx: &PageContext, own: Role, spaces: &[Space]) -> Self {
        let value = match own {
            Role::Member => "member".to_owned(),
            Role::Admin => "admin".to_owned(),
            Role::FrontDesk(space) => format!("front_desk:{space}"),
        };
        Self {
            role: own,
            value,
            word: role(ctx, own, spaces),
        }
    }
}

fn roles(ctx: &PageContext, spaces: &[Space]) -> Vec<RoleOption> {
    let desks = spaces.iter().map(|space| Role::FrontDesk(space.id));
    let roles = [Role::Member, Role::Admin].into_iter().chain(desks);
    roles
        .map(|role| RoleOption::new(ctx, role, spaces))
        .collect()
}

fn role_form(
    ctx: &PageContext,
    user: &User,
    called: &str,
    (own, roles): (&RoleOption, &[RoleOption]),
) -> Markup {
    let locale = &ctx.locale;
    html! {
        form method="post" action={ "/admin/users/" (user.id) } data-send {
            (ctx.hidden_fields())
            input type="hidden" name="version" value=(user.version);
            @if user.email_verified_at.is_none() { input type="hidden" name="unverified" value="yes"; }
            select name="role" aria-label={ (locale.t("user-role")) ": " (called) } {
                @if roles.iter().all(|given| given.role != own.role) { option value=(own.value) selected { (own.word) } }
                @for given in roles {
                    option value=(given.value) selected[given.role == own.role] { (given.word) }
                }
            }
            button.small aria-label={ (locale.t("user-give-role")) ": " (called) } { (locale.t("user-give-role")) }
        }
    }
}

fn suspend_form(ctx: &PageContext, user: &User, called: &str, status: &str, id: &str) -> Markup {
    let word = ctx.locale.t(id);
    html! {
        form method="post" action={ "/admin/users/" (user.id) } data-send {
            (ctx.hidden_fields())
            input type="hidden" name="version" value=(user.version);
            input type="hidden" name="status" value=(status);
            button.small.danger[status == "disabled"] aria-label={ (word) ": " (called) } { (word) }
        }
    }
}

fn invitation_form(ctx: &PageContext, user: &User, called: &str) -> Markup {
    let word = ctx.locale.t("imported-link");
    html! {
        form method="post" action={ "/admin/users/" (user.id) "/invitation" } data-send {
            (ctx.hidden_fields())
            button.small aria-label={ (word) ": " (called) } { (word) }
        }
    }
}

/// Shows the link with which an imported member sets their password, for an administrator to pass on.
pub(crate) async fn show_invitation(
    admin_ctx: AdminContext,
    Path(user): Path<String>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let (service, locale) = (ctx.service(), &ctx.locale);
    let user = read(|consistency| service.user(admin, consistency, &user)).await?;
    let user = user.indexed.value;
    let path = write(|| service.invitation_link(admin, &ctx.context, user.id))
        .await
        .0;
    let path = path.map_err(|failure| PageError::of_form(failure, ctx, &form))?;
    let title = locale.t("imported-link");
    let main = html! {
        h1 { (title) }
        div.banner.done role="status" {
            label.field { span { @if let Some(email) = &user.email { (email) } } input type="text" readonly value={ (ctx.origin()) (path.reveal()) }; }
            p { (locale.t_with("imported-link-why", &[("days", INVITATION_DAYS.into())])) }
            p.fine { (locale.t("imported-link-ends")) }
        }
        p { a.button href=(ctx.back()) { (locale.t("back")) } }
    };
    Ok(page(ctx, Section::Users, title, &main).once(true).show(ctx))
}

/// Renders the form that turns a second factor off, for a user who has lost the phone and the codes. It needs a confirmation,
/// because it opens the account to anyone who has the password.
fn factor_form(ctx: &PageContext, user: &User, called: &str) -> Markup {
    let locale = &ctx.locale;
    let word = locale.t("user-factor-off");
    html! {
        details.sure {
            summary.grave aria-label={ (word) ": " (called) } { (word) "…" }
            p.hint { (locale.t("user-factor-why")) }
            form method="post" action={ "/admin/users/" (user.id) "/second-factor" } data-send {
                (ctx.hidden_fields())
                button.small.danger aria-label={ (locale.t("user-factor-sure")) ": " (called) } { (locale.t("user-factor-sure")) }
            }
        }
    }
}

/// Turns a user's second factor off.
pub(crate) async fn remove_factor(
    admin_ctx: AdminContext,
    Path(user): Path<String>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let keyed = form.write();
    let service = ctx.service();
    let call = || service.remove_second_factor_of(admin, &keyed, &user);
    write_and_redirect(ctx, &form, "/admin/users?done=factor".to_owned(), call).await
}

fn role_of(text: &str) -> Option<RequestedRole> {
    match text.split_once(':') {
        Some(("front_desk", space)) => Some(RequestedRole::FrontDesk(space.to_owned())),
        None if text == "member" => Some(RequestedRole::Member),
        None if text == "admin" => Some(RequestedRole::Admin),
        _ => None,
    }
}

/// Changes a user's role or suspends the user, if the account still has the version that the form showed.
pub(crate) async fn change(
    admin_ctx: AdminContext,
    Path(user): Path<String>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let status = form.text("status");
    let change = UserChange {
        role: role_of(&form.text("role")),
        disabled: match status.as_str() {
            "disabled" => Some(true),
            "active" => Some(false),
            _ => None,
        },
        plan: form.all("plan").first().map(|_| form.optional("plan")),
        expected_version: form.text("version").parse().ok(),
    };
    let word = match (&change.role, change.disabled) {
        (Some(RequestedRole::Member), _) => "role",
        (Some(_), _) if form.optional("unverified").is_some() => "role-unverified",
        (Some(_), _) => "role",
        (None, None) if change.plan.is_some() => "saved",
        (None, Some(true)) => "barred",
        (None, _) => "admitted",
    };
    let keyed = form.write();
    let service = ctx.service();
    let call = || service.change_user(admin, &keyed, &user, change.clone());
    write_and_redirect(ctx, &form, format!("/admin/users?done={word}"), call).await
}
