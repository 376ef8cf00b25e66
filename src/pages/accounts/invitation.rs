//! The page that says why an invitation to register cannot be used, before it asks for anything.

use axum::{body::Body, http::Response};
use maud::html;
use mesto_booking::model::Role;
use mesto_service::Failure;

use crate::shared::{
    context::{PageContext, SignInState},
    layout::{NavItem, Page},
};

/// Returns the page that says why the invitation cannot be used, or `None` if the visitor can
/// register with it.
pub(super) async fn obstacle(
    ctx: &PageContext,
    token: &str,
) -> Result<Option<Response<Body>>, Failure> {
    let locale = &ctx.locale;
    let found = ctx.service().open_invite(token).await?;

    let sign_in = html! {
        p.actions {
            @if ctx.caller().is_some() { a.button.main href="/" { (locale.t("to-start")) } } @else {
                a.button.main href="/sign-in" { (locale.t("sign-in")) }
                a.button href="/password-reset" { (locale.t("password-forgotten")) }
            }
        }
    };

    let (title, main) = match (found, &ctx.visitor) {
        (None, _) => {
            ("problem-invite-invalid", html! { p.lead { (locale.t("invitation-dead")) } (sign_in) })
        }
        (Some((invite, true)), _) => (
            "problem-email-taken",
            html! {
                p.lead { (locale.t("invitation-has-account")) }
                @if invite.role != Role::Member { p { (locale.t("invitation-role-not-given")) } }
                (sign_in)
            },
        ),
        (Some((invite, false)), SignInState::Member(member)) => (
            "invitation-new-account",
            html! {
                p.lead.user-text {
                    (locale.t_with("invitation-signed-in", &[("name", member.name.clone().into())]))
                }
                @if invite.role != Role::Member { p { (locale.t("invitation-role-not-given")) } }
                form.actions method="post" action="/sign-out" {
                    (ctx.hidden_fields())
                    input type="hidden" name="next" value=(ctx.back());
                    button.main { (locale.t("invitation-sign-out")) }
                    a.button href="/" { (locale.t("to-start")) }
                }
            },
        ),
        (Some(_), _) => return Ok(None),
    };

    let main = html! { section.narrow #invitation { h1 { (locale.t(title)) } (main) } };
    Ok(Some(Page::new(locale.t(title), NavItem::SignIn, main).show(ctx)))
}
