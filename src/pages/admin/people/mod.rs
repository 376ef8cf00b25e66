//! People: the directory, a page for each member, and changes to one account or to many.

pub(super) mod admission;
mod bookings;
pub(super) mod bulk;
pub(super) mod changes;
mod details;
pub(super) mod directory;
pub(super) mod member;
mod membership;
pub(super) mod new_member;
pub(super) mod passes;
mod planned;
pub(super) mod terms;

use maud::{Html, html};
use mesto_booking::model::{MembershipPlan, Role, Space, Team, User, UserStatus};
use mesto_booking::values::TeamId;
use mesto_service::Failure;

use super::layout::sees_members;
use crate::{PageError, shared::context::PageContext};

const PATH: &str = "/admin/users";

pub(super) fn path(user: &User) -> String {
    format!("{PATH}/{}", user.id)
}

/// Names a user in the query of another page.
fn user_param(user: &User) -> String {
    user.email.as_ref().map_or_else(|| user.id.to_string(), ToString::to_string)
}

/// A user's name, or their address, or a word for an erased account.
pub(super) fn name(ctx: &PageContext, user: &User) -> String {
    match user.name() {
        "" => ctx.locale.t("people-erased"),
        name => name.to_owned(),
    }
}

/// A user's name, as a link for those who may open the user's page.
pub(super) fn link(ctx: &PageContext, user: &User) -> Html {
    html! {
        @if sees_members(ctx) {
            a.user-text href=(path(user)) { (name(ctx, user)) }
        } @else {
            (name(ctx, user))
        }
    }
}

/// Returns a role's name, including the space for a front desk role.
pub(super) fn role(ctx: &PageContext, role: Role, spaces: &[Space]) -> String {
    let locale = &ctx.locale;
    match role {
        Role::Member => locale.t("role-member"),
        Role::Admin => locale.t("role-admin"),
        Role::FrontDesk(id) => match spaces.iter().find(|space| space.id == id) {
            Some(space) => format!("{}: {}", locale.t("role-front-desk"), space.details.name),
            None => locale.t("role-front-desk"),
        },
    }
}

/// A role as the value of a form field. For the front desk, the space follows a colon.
fn role_value(role: Role) -> String {
    match role {
        Role::Member => "member".to_owned(),
        Role::Admin => "admin".to_owned(),
        Role::FrontDesk(space) => format!("front_desk:{space}"),
    }
}

/// The name of the plan with the id `value`, or the words for no plan.
fn plan_name(ctx: &PageContext, value: &str, plans: &[MembershipPlan]) -> String {
    let plan = plans.iter().find(|plan| plan.id.to_string() == value);
    plan.map_or_else(|| ctx.locale.t("membership-no-plan"), |plan| plan.name.to_string())
}

/// A user's team as the value of a form field: its id, or empty.
fn team_value(user: &User) -> String {
    user.team().map_or_default(|id| id.to_string())
}

fn team_name(ctx: &PageContext, id: Option<TeamId>, teams: &[Team]) -> String {
    let team = teams.iter().find(|team| Some(team.id) == id);
    team.map_or_else(|| ctx.locale.t("team-no-team"), |team| team.name.to_string())
}

/// The tag that shows the status of an account.
fn status(ctx: &PageContext, user: &User, needs_invitation: bool) -> Html {
    let id = match user.status {
        UserStatus::Active if !user.is_admitted() => "people-not-admitted",
        UserStatus::Active if user.is_paused() => "people-paused",
        UserStatus::Active if user.has_left() => "people-has-left",
        UserStatus::Active if needs_invitation => "people-no-password",
        UserStatus::Active => "account-active",
        UserStatus::Disabled => "account-disabled",
        UserStatus::Erased => "account-erased",
    };
    html! {
        span.tag.free[id == "account-active"].bad[user.status == UserStatus::Disabled] {
            (ctx.locale.t(id))
        }
    }
}

/// Turns "forbidden" into "not found", so that these pages do not exist for a front desk that may
/// not see members.
fn hidden(failure: Failure) -> PageError {
    match failure {
        Failure::Forbidden => Failure::NotFound("page").into(),
        failure => failure.into(),
    }
}

/// The error of a field `email` whose address belongs to another account.
pub(super) fn has_account() -> Failure {
    Failure::field("/email", "has_account", "an account has this address")
}
