//! The forms of a member's details and access.
//!
//! They cover the role, suspension, the second factor, the invitation link and erasure.

use std::sync::Arc;

use axum::{extract::Path, response::Response};
use maud::html;
use mesto_api::accounts::wire::{
    account::RoleBody,
    admin::{NextPlanBody, NextTeamBody, UserChangeRequest},
};
use mesto_booking::Refusal;
use mesto_booking::model::{Role, User};
use mesto_booking::values::Change;
use mesto_service::use_cases::imports::invitations::INVITATION_DAYS;
use mesto_service::use_cases::{MembershipEnd, Reviewed, UserChange};
use mesto_service::{Failure, Service};

use super::{
    PATH, has_account,
    member::{self, Tab},
    name, path, role_value, team_value,
    terms::{self, Action},
};
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        layout::{Section, page},
        review::{self, Heading},
    },
    shared::{
        calls::{all_spaces, read, with_retries},
        field::Field,
        flash::Flash,
        form::Form,
    },
};

async fn account(admin_ctx: &AdminContext, user: &str) -> Result<User, Failure> {
    let service = admin_ctx.ctx.service();
    Ok(read(|consistency| service.user(&admin_ctx.admin, consistency, user)).await?.indexed.value)
}

/// The change that a form asks for. A field that the form lacks is left out. So is a detail that
/// has its old value, because a cluster that is not upgraded yet may have no place for it.
pub(super) fn request(form: &Form, old: &User) -> UserChangeRequest {
    let changed = |name, stored: Option<String>| form.change(name).if_different(stored.as_ref());

    let role = form.text("role");
    let (kind, space) = role.split_once(':').unwrap_or((&role, ""));
    // A box that was ticked for the old team says nothing about the new one.
    let keeps_tick = form.optional("was_manager").is_none() || form.text("team") == team_value(old);

    UserChangeRequest {
        admitted: None,
        role: match kind {
            "member" => Some(RoleBody::Member),
            "admin" => Some(RoleBody::Admin),
            "front_desk" => Some(RoleBody::FrontDesk),
            _ => None,
        },
        space: Some(space.to_owned()).filter(|space| !space.is_empty()),
        status: form.optional("status"),
        plan: form.change("plan"),
        next_plan: form
            .change("next_plan/from")
            .map(|from| NextPlanBody { plan: form.optional("next_plan/plan"), from }),
        next_team: form.change("next_team/from").map(|from| NextTeamBody {
            team: form.optional("next_team/team"),
            manages_team: form.text("next_team/manages_team") == "yes",
            from,
        }),
        team: form.change("team"),
        plan_from: form.optional("plan_from"),
        plan_until: Change::set_or_keep(form.optional("plan_until")),
        team_from: form.optional("team_from"),
        team_until: Change::set_or_keep(form.optional("team_until")),
        customer_ref: changed("customer_ref", old.customer_ref.cloned().map(String::from)),
        billing: Change::Keep,
        // The box follows a hidden "no". It means nothing beside "no team".
        manages_team: form
            .all("manages_team")
            .last()
            .map(|value| value == "yes" && keeps_tick && form.change("team") != Change::Clear),
        cancel_bookings: form.optional("cancel_bookings").map(|_| true),
        display_name: changed("display_name", old.display_name.clone().map(String::from)),
        email: changed("email", old.email.clone().map(String::from))
            .new_value()
            .map(Option::unwrap_or_default),
        revoke_access: form.optional("revoke_access").map(|_| true),
        phone: changed("phone", old.phone.cloned().map(String::from)),
        note: changed("note", old.note.cloned().map(String::from)),
    }
}

/// Changes an account, if it still has the version that the form showed.
pub(crate) async fn change(
    admin_ctx: AdminContext,
    Path(user): Path<String>,
    form: Form,
) -> PageResult {
    if let Some(action) = Action::of_fields(&form) {
        return terms::submit_action(admin_ctx, &user, action, &form).await;
    }

    let failure = match save(&admin_ctx, &user, &form).await {
        Ok(response) => return Ok(response),
        Err(Failure::Refused(refused)) if refused.refusal == Refusal::EmailTaken => has_account(),
        Err(failure) => failure,
    };
    let problem = form.problem(&admin_ctx.ctx, failure)?;
    member::page_of(&admin_ctx.into(), &user, Tab::Details, Some((&form, &problem))).await
}

async fn save(admin_ctx: &AdminContext, user: &str, form: &Form) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let old = account(admin_ctx, user).await?;
    let request = request(form, &old);

    let mut new = old.clone();
    if !request.is_empty() {
        let change = request.parse(form.text("version").parse().ok())?;
        if form.has("end_membership") {
            return suspend_and_end(admin_ctx, form, &old, &change).await;
        }

        let call = || ctx.service().change_user(admin, form.write(), user, change.clone());
        new = with_retries(call).await?.value;
    }
    Ok(flash(admin_ctx, form, &old, &new).await?.back(ctx, &Tab::Details.path(&new)))
}

/// Suspends a member and makes today their last day, once that has been reviewed.
async fn suspend_and_end(
    admin_ctx: &AdminContext,
    form: &Form,
    user: &User,
    suspension: &UserChange,
) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let id = &user.id.to_string();
    let staff = (*admin).into();
    let member = read(|consistency| ctx.service().member_details(&staff, consistency, id)).await?;

    let write = form.write();
    let end = MembershipEnd {
        until: member.indexed.value.allowance.today,
        cancel_bookings: form.has("cancel_bookings"),
        expected_version: None,
    };
    let change = |service: Arc<Service>| async move {
        service.change_user(admin, write, id, suspension.clone()).await?;
        service.end_membership(admin, &write.step("end"), id, end).await
    };

    let with_name = |message| ctx.locale.t_with(message, &[("name", name(ctx, user).into())]);
    match review::run(admin_ctx, form, change).await? {
        Reviewed::Pending { review, .. } => {
            let heading = Heading::new(Section::Users, with_name("person-suspend-and-end"));
            review::page(admin_ctx, form, heading, &review).await
        }
        // An Undo would bring the fees back, but not the access.
        Reviewed::Saved { .. } => {
            Ok(Flash::new(with_name("person-suspended-and-ended")).back(ctx, &path(user)))
        }
    }
}

/// The message after a change, with an Undo if the form changed the role or the status.
async fn flash(
    admin_ctx: &AdminContext,
    form: &Form,
    old: &User,
    new: &User,
) -> Result<Flash, Failure> {
    let ctx = &admin_ctx.ctx;
    let has = |field| !form.all(field).is_empty();

    let (id, value, undo) = if has("role") {
        let is_risky = new.role != Role::Member && new.email_verified_at.is_none();
        let spaces = all_spaces(ctx).await?.indexed.value;
        let id = if is_risky { "person-role-unverified" } else { "person-role" };
        (id, super::role(ctx, new.role, &spaces), Some(("role", role_value(old.role))))
    } else if has("manages_team") {
        let is_manager = |user: &User| user.team.is_some_and(|team| team.is_manager);
        let id = if is_manager(new) { "person-manager" } else { "person-not-manager" };
        let former = if is_manager(old) { "yes" } else { "no" };
        (id, String::new(), Some(("manages_team", former.to_owned())))
    } else if has("status") && new.is_active() {
        ("person-admitted", String::new(), Some(("status", "disabled".to_owned())))
    } else if has("status") {
        let id = if has("cancel_bookings") {
            "person-suspended-and-cancelled"
        } else {
            "person-suspended"
        };
        (id, String::new(), Some(("status", "active".to_owned())))
    } else if let Some(email) = new.email.as_ref()
        && new.email != old.email
    {
        ("person-email", email.to_string(), None)
    } else {
        ("person-saved", String::new(), None)
    };

    let flash = Flash::new(
        ctx.locale.t_with(id, &[("name", name(ctx, new).into()), ("value", value.into())]),
    );
    Ok(match undo {
        Some(field) if new.version != old.version => {
            flash.undo(path(new), [field, ("version", new.version.to_string())])
        }
        _ => flash,
    })
}

pub(crate) async fn erase(
    admin_ctx: AdminContext,
    Path(user): Path<String>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let old = account(&admin_ctx, &user).await?;
    if form.optional("sure").is_none() {
        let problem = Failure::field("/sure", "missing_field", "confirm the erasure").into();
        return member::page_of(&admin_ctx.into(), &user, Tab::Details, Some((&form, &problem)))
            .await;
    }

    let id = old.id.to_string();
    form.submit(ctx, || ctx.service().erase_user(admin, form.write(), &id)).await?;

    let text = ctx.locale.t_with("person-erased", &[("name", name(ctx, &old).into())]);
    Ok(Flash::new(text).at(ctx, PATH, ""))
}

/// Turns a user's second factor off.
pub(crate) async fn remove_factor(
    admin_ctx: AdminContext,
    Path(user): Path<String>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let found = account(&admin_ctx, &user).await?;

    form.submit(ctx, || ctx.service().remove_second_factor_of(admin, form.write(), &user)).await?;

    let text = ctx.locale.t_with("person-factor-off", &[("name", name(ctx, &found).into())]);
    Ok(Flash::new(text).back(ctx, &path(&found)))
}

/// Shows the link with which an imported member sets their password, for an administrator to pass
/// on.
pub(crate) async fn show_invitation(
    admin_ctx: AdminContext,
    Path(user): Path<String>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;

    let user = account(&admin_ctx, &user).await?;
    let path = form.submit(ctx, || service.invitation_link(admin, &ctx.context, user.id)).await?;

    let title = locale.t("imported-link");
    let link = Field::text("link", user.email.map_or_default(String::from))
        .value(format!("{}{}", ctx.origin(), path.reveal()))
        .flag("readonly", true);
    let main = html! {
        h1 { (title) }
        div.banner.done role="status" {
            (link.show(ctx, None))
            p { (locale.t_with("imported-link-why", &[("days", INVITATION_DAYS.into())])) }
            p.fine { (locale.t("imported-link-ends")) }
        }
        p { a.button href=(ctx.back()) { (locale.t("back")) } }
    };
    Ok(page(ctx, Section::Users, title, &main).once(true).show(ctx))
}
