//! What an invitation to register says before it asks for anything: its plan, or why it is no use.

use axum::{body::Body, http::Response};
use maud::{Html, html};
use mesto_booking::model::Role;
use mesto_booking::values::LocalDate;
use mesto_service::Failure;

use crate::shared::{
    context::{PageContext, SignInState},
    layout::{NavItem, Page},
    locale::Locale,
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

/// Names the plan that registering with this token gives, and its fee.
pub(super) fn plan(ctx: &PageContext, token: &str) -> Result<Html, Failure> {
    let locale = &ctx.locale;
    let Some(plan) = ctx.service().offered_plan(token)? else {
        return Ok(html! {});
    };

    let name = with_first_day(locale, plan.name.to_string(), plan.first_day);
    Ok(html! {
        p.user-text #invited-plan {
            strong { (locale.t_with("invite-your-plan", &[("plan", name.into())])) }
            @if let Some((amount, currency)) = plan.monthly_fee {
                @let fee = [("amount", locale.money(amount, currency).into())];
                " · " (locale.t_with("amount-a-month", &fee))
                br;
                span.fine { (locale.t("invoice-is-net")) }
            }
        }
    })
}

/// Such as "Flex from 1 March 2027".
pub(crate) fn with_first_day(
    locale: &Locale,
    plan: String,
    first_day: Option<LocalDate>,
) -> String {
    let Some(day) = first_day else {
        return plan;
    };
    locale.t_with("history-from", &[("what", plan.into()), ("from", locale.full_date(day).into())])
}
