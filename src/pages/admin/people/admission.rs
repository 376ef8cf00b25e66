//! Admitting a stranger: the list on Today, the card on a person's page, and their one form.

use maud::{Html, html};
use mesto_booking::model::{Actor, AdmittedBy, Role, StandingState, User, UserStatus};
use mesto_booking::values::{TimeZoneName, UserId};
use mesto_service::Failure;
use mesto_service::use_cases::Newcomers;

use super::{PATH, link, name, path};
use crate::PageResult;
use crate::admin::context::StaffContext;
use crate::admin::layout::sees_members;
use crate::admin::meetings::requests;
use crate::shared::{context::PageContext, dates, flash::Flash, form::Form, path::PathId};

/// How many newcomers of each kind Today names.
const MAX_NAMED: usize = 5;
/// The same for the people about whom the visitor has just decided.
const MAX_DECIDED: usize = 20;

fn action(user: &User) -> String {
    format!("{}/admission", path(user))
}

/// The button that admits a stranger, or takes an admission back.
fn button(ctx: &PageContext, user: &User) -> Html {
    let admits = !user.is_admitted();
    let label = ctx.locale.t(if admits { "admit" } else { "admit-take-back" });
    html! {
        form method="post" action=(action(user)) data-send {
            (ctx.hidden_fields())
            input type="hidden" name="admitted" value=(admits);
            button.small.main[admits] aria-label={ (label) ": " (name(ctx, user)) } { (label) }
        }
    }
}

/// For Today: who waits to be admitted, who has joined by a link, and what the visitor has decided.
pub(in crate::admin) async fn newcomers(
    staff_ctx: &StaffContext,
    all: &Newcomers,
) -> Result<Html, Failure> {
    let StaffContext { ctx, staff, .. } = staff_ctx;
    let locale = &ctx.locale;
    let count = |users: &[User]| [("count", users.len().into())];
    let requests =
        if all.waiting.is_empty() { Vec::new() } else { requests::pending(ctx, staff).await? };
    let has_request =
        |user: &User| requests.iter().any(|listed| listed.shown.details.booking.user == user.id);

    Ok(html! {
        @if !all.waiting.is_empty() {
            section.card.newcomers #waiting {
                div.card-head {
                    h2 { (locale.t_with("newcomers-waiting", &count(&all.waiting))) }
                    @if sees_members(ctx) {
                        a href={ (PATH) "?admitted=false" } { (locale.t("newcomers-all")) }
                    }
                }
                ul.rows {
                    @for user in all.waiting.iter().take(MAX_NAMED) {
                        li {
                            (person(ctx, user))
                            @if has_request(user) {
                                a href="/admin/requests" { (locale.t("newcomer-has-request")) }
                            }
                            (button(ctx, user))
                        }
                    }
                }
            }
        }
        @if !all.joined.is_empty() {
            details.card.newcomers #joined {
                summary { (locale.t_with("newcomers-joined", &count(&all.joined))) }
                ul.rows {
                    @for user in all.joined.iter().take(MAX_NAMED) { li { (person(ctx, user)) } }
                }
                a href={ (PATH) "?sort=-joined" } { (locale.t("newcomers-all")) }
            }
        }
        @if !all.decided.is_empty() {
            details.card.newcomers #decided {
                summary { (locale.t_with("newcomers-decided", &count(&all.decided))) }
                ul.rows {
                    @for user in all.decided.iter().take(MAX_DECIDED) {
                        li { (person(ctx, user)) (button(ctx, user)) }
                    }
                }
            }
        }
    })
}

/// Anybody can type any name, so the address stands beside it.
fn person(ctx: &PageContext, user: &User) -> Html {
    let address = user.display_name.as_ref().and(user.email.as_ref());
    html! {
        span.user-text {
            (link(ctx, user))
            @if let Some(address) = address { " " span.fine { (address) } }
            @if user.email_verified_at.is_none() {
                " " span.tag { (ctx.locale.t("newcomer-unverified")) }
            }
        }
    }
}

/// For a person's page: whether they are admitted, since when and how.
pub(super) fn card(ctx: &PageContext, user: &User) -> Html {
    if user.role != Role::Member || user.status == UserStatus::Erased {
        return html! {};
    }
    let Some(standing) = user.standing.as_ref() else {
        return html! {};
    };

    let locale = &ctx.locale;
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    let date = locale.short_date(dates::local_date(standing.at, &utc));
    let may_change = ctx.caller().is_some_and(|caller| {
        caller.role == Role::Admin
            || standing.state == StandingState::Waiting
            || standing.by == Actor::Member(caller.user)
    });

    html! {
        section.card #admission {
            div.card-head {
                h2 { (locale.t("admission")) }
                @if may_change { (button(ctx, user)) }
            }
            p { (locale.t_with(message_of(standing.state), &[("date", date.into())])) }
            p.fine {
                (locale.t(if user.is_admitted() { "admission-back-hint" } else { "admission-hint" }))
            }
        }
    }
}

fn message_of(state: StandingState) -> &'static str {
    match state {
        StandingState::Waiting => "standing-waiting",
        StandingState::TakenBack => "standing-taken-back",
        StandingState::Admitted(AdmittedBy::JoinLink) => "standing-by-link",
        StandingState::Admitted(AdmittedBy::Invitation) => "standing-by-invitation",
        StandingState::Admitted(AdmittedBy::Address | AdmittedBy::Provider) => {
            "standing-by-address"
        }
        StandingState::Admitted(AdmittedBy::Upgrade) => "standing-by-upgrade",
        StandingState::Admitted(
            AdmittedBy::Staff
            | AdmittedBy::Role
            | AdmittedBy::Terms
            | AdmittedBy::Booking
            | AdmittedBy::Approval,
        ) => "standing-by-staff",
    }
}

pub(crate) async fn change(staff_ctx: StaffContext, id: PathId<UserId>, form: Form) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let id = id.parse()?;
    let admits = form.text("admitted") == "true";

    let call = || ctx.service().set_admitted(staff, form.write(), id, admits);
    let user = form.submit(ctx, call).await?.value;

    let message = if admits { "admit-done" } else { "admit-taken-back" };
    let text = ctx.locale.t_with(message, &[("name", name(ctx, &user).into())]);
    let flash = Flash::new(text).undo(action(&user), [("admitted", (!admits).to_string())]);
    Ok(flash.back(ctx, "/admin/today"))
}
