//! The tab of a member's page with their details, their role and their access.

use maud::{Html, html};
use mesto_booking::model::{Role, Space, User};
use mesto_service::Failure;
use mesto_service::shared::ListedBooking;
use mesto_service::use_cases::MemberDetails;

use super::member::RefusedForm;
use super::{bookings, path, role_value};
use crate::admin::{context::StaffContext, memberships::dates};
use crate::shared::{context::PageContext, draft::Draft, field::Field};

pub(super) async fn tab(
    staff_ctx: &StaffContext,
    member: &MemberDetails,
    can_change: bool,
    sent: RefusedForm<'_>,
) -> Result<Html, Failure> {
    let ctx = &staff_ctx.ctx;
    if !can_change {
        return Ok(details(ctx, &member.user));
    }

    let spaces = staff_ctx.spaces().await?;
    let upcoming = bookings::upcoming(staff_ctx, &member.user).await?;
    Ok(html! {
        (details_form(ctx, member, sent))
        @if member.user.id != staff_ctx.caller.user {
            (access(ctx, member, &spaces, &upcoming, sent))
        }
    })
}

/// A form that changes the account, if it still has this version.
fn change_form(ctx: &PageContext, user: &User, fields: &Html) -> Html {
    html! {
        form.inline method="post" action=(path(user)) data-send {
            (ctx.hidden_fields())
            input type="hidden" name="version" value=(user.version);
            (fields)
        }
    }
}

/// The member's details, for staff who cannot change them.
fn details(ctx: &PageContext, user: &User) -> Html {
    let locale = &ctx.locale;
    html! {
        section.card #details {
            h2 { (locale.t("profile-you")) }
            dl.facts {
                @if let Some(email) = &user.email {
                    dt { (locale.t("email")) }
                    dd.who.user-text { (email) }
                }
                @if let Some(phone) = user.phone.as_ref() {
                    dt { (locale.t("phone")) }
                    dd.who.user-text { (phone) }
                }
                @if let Some(note) = user.note.as_ref() {
                    dt { (locale.t("person-note")) }
                    dd.who.user-text { (note) }
                }
            }
        }
    }
}

fn details_form(ctx: &PageContext, member: &MemberDetails, sent: RefusedForm<'_>) -> Html {
    let locale = &ctx.locale;
    let user = &member.user;
    let needs_invitation = member.needs_invitation;

    // The refused form may be another form of this page.
    let sent = sent.filter(|(form, _)| !form.all("display_name").is_empty());
    let draft = Draft::new(ctx, sent);

    let field =
        |field: Field, stored: Option<String>| draft.field(field, &stored.unwrap_or_default());

    let email_hint = if user.email_verified_at.is_some() {
        ctx.email_text("person-email-hint", &[])
    } else {
        locale.t("user-unproven")
    };

    let name = Field::text("display_name", locale.t("name"));
    let phone = Field::input("tel", "phone", locale.t("phone"));
    let email = Field::email("email", locale.t("email")).required(true).hint(email_hint);
    let revokes = draft.ticked("revoke_access", "yes", false);
    let revoke = Field::checkbox("revoke_access", locale.t("person-revoke"), revokes);
    let note =
        Field::textarea("note", locale.t("person-note"), 4).hint(locale.t("person-note-hint"));

    html! {
        form.card.stack #details method="post" action=(path(user)) data-send {
            (ctx.hidden_fields())
            (draft.version("version", user.version))
            h2 { (locale.t("profile-you")) }

            div.columns {
                (field(name, user.display_name.clone().map(String::from)))
                (field(phone, user.phone.cloned().map(String::from)))
            }

            @if user.role == Role::Admin {
                p.user-text {
                    @if let Some(email) = &user.email { (email) }
                    br;
                    span.fine { (locale.t("person-email-admin")) }
                }
            } @else {
                (field(email, user.email.clone().map(String::from)))
                @if !needs_invitation { (revoke.show(ctx, sent.map(|(_, problem)| problem))) }
            }

            (dates::code_field(ctx, draft, ("customer_ref", "customer-ref"), user.customer_ref.as_ref()))
            (field(note, user.note.cloned().map(String::from)))
            button { (locale.t("save")) }
        }
    }
}

/// The role, and the actions that give or end access. Those that cannot be undone ask first.
fn access(
    ctx: &PageContext,
    member: &MemberDetails,
    spaces: &[Space],
    upcoming: &[ListedBooking],
    sent: RefusedForm<'_>,
) -> Html {
    let locale = &ctx.locale;
    let user = &member.user;
    let problem = sent.map(|(_, problem)| problem);
    let is_role_refused = sent.is_some_and(|(form, _)| form.has("role"));

    let mut roles = vec![Role::Member, Role::Admin];
    roles.extend(spaces.iter().map(|space| Role::FrontDesk(space.id)));
    // A space may be newer than the list of spaces, and saving the form unchanged must not remove
    // its front desk.
    if !roles.contains(&user.role) {
        roles.push(user.role);
    }
    let roles = roles.into_iter().map(|role| (role_value(role), super::role(ctx, role, spaces)));
    let role = Field::select("role", locale.t("user-role"), roles, &role_value(user.role))
        .errors_at("/space");

    let sure = Field::checkbox("sure", locale.t("person-erase-sure"), false).required(true);
    let is_unconfirmed = problem
        .is_some_and(|problem| problem.errors().iter().any(|error| error.pointer == "/sure"));

    let post = |action: &str, fields: Html| {
        html! {
            form.stack method="post" action={ (path(user)) "/" (action) } data-send {
                (ctx.hidden_fields()) (fields)
            }
        }
    };

    html! {
        section.card #access {
            h2 { (locale.t("person-access")) }
            details.sure #role open[is_role_refused] {
                summary { (locale.t("user-role")) ": " (super::role(ctx, user.role, spaces)) }
                (change_form(ctx, user, &html! {
                    (role.show(ctx, problem))
                    button { (locale.t("user-give-role")) }
                }))
            }
            @if member.needs_invitation && !user.is_admin() {
                (post("invitation", html! { button.small { (locale.t("imported-link")) } }))
            }

            @if member.has_second_factor {
                details.sure {
                    summary.grave { (locale.t("user-factor-off")) "…" }
                    p.hint { (locale.t("user-factor-why")) }
                    (post("second-factor", html! {
                        button.small.danger { (locale.t("user-factor-sure")) }
                    }))
                }
            }

            @if user.is_active() {
                (suspend_form(ctx, user, upcoming))
            } @else {
                (change_form(ctx, user, &html! {
                    input type="hidden" name="status" value="active";
                    button { (locale.t("user-admit")) }
                }))
            }

            details.sure #erase open[is_unconfirmed] {
                summary.grave { (locale.t("erase")) "…" }
                p.hint {
                    (locale.t("person-erase-why")) (crate::memberships::lines::names_kept(ctx))
                }
                (post("erase", html! {
                    (sure.show(ctx, problem))
                    button.small.danger { (locale.t("erase")) }
                }))
            }
        }
    }
}

/// The form that suspends a member, and offers to cancel their bookings that have not started.
fn suspend_form(ctx: &PageContext, user: &User, upcoming: &[ListedBooking]) -> Html {
    let locale = &ctx.locale;
    let is_ahead = |listed: &&ListedBooking| {
        listed.shown.details.booking.interval.starts().as_ms() > ctx.service().now_ms()
    };
    let cancellable = upcoming.iter().filter(is_ahead).count();
    let cancel = locale.t_with("person-cancel-bookings", &[("count", cancellable.into())]);

    html! {
        details.sure #suspend {
            summary.grave { (locale.t("user-bar")) "…" }
            p.hint { (locale.t("person-suspend-why")) }
            (change_form(ctx, user, &html! {
                input type="hidden" name="status" value="disabled";
                @if cancellable > 0 {
                    (Field::checkbox("cancel_bookings", cancel, false)
                        .hint(locale.t("people-cancel-is-final"))
                        .show(ctx, None))
                }
                @if dates::are_offered(ctx) && user.membership_until().is_none() {
                    (Field::checkbox("end_membership", locale.t("person-suspend-end"), false)
                        .hint(locale.t("person-suspend-end-hint"))
                        .show(ctx, None))
                }
                button.small.danger { (locale.t("user-bar")) }
            }))
        }
    }
}
