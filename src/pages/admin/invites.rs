//! The invitations page: listing, creating and revoking invitations to register.
//!
//! A new invitation's token is shown once, in the response to the form that created it. No URL ever
//! contains it.

mod addresses;

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::Instant;
use mesto_booking::model::{Invite, MembershipPlan, Space};
use mesto_booking::values::{DAY_MS, InviteId, TimeZoneName, gate};
use mesto_service::Consistency;
use mesto_service::shared::INVITE_DAYS_DEFAULT;
use mesto_service::shared::collation::sort_by_name;
use mesto_service::use_cases::Secret;

use self::addresses::Invited;
use super::{
    context::AdminContext,
    inputs::too_many,
    layout::{Section, page},
    people::role,
};
use crate::accounts::{invitation::with_first_day, sign_in::invitation_link};
use crate::{
    PageResult,
    shared::{
        alert::alert,
        calls::{all_spaces, read},
        context::PageContext,
        dates,
        field::Field,
        form::Form,
        links,
        path::PathId,
    },
};

const PAGE: usize = 50;
/// The form offers a link for this many people.
const USUAL_USES: u16 = 50;

/// The result of the form that was just submitted.
#[derive(Default)]
struct FormResult<'a> {
    created: &'a [(Invite, Secret)],
    sent: Option<(&'a Form, &'a Problem)>,
}

/// The list, and the form of a new one.
pub(crate) async fn list(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    list_page(&admin_ctx, query.as_deref(), &FormResult::default()).await
}

async fn list_page(
    admin_ctx: &AdminContext,
    query: Option<&str>,
    result: &FormResult<'_>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let after: Option<InviteId> =
        links::parameter(query.unwrap_or(""), "after").and_then(|id| id.parse().ok());
    let invites = read(|consistency| service.invites(admin, consistency, after, PAGE)).await?;
    let spaces = all_spaces(ctx).await?.indexed.value;
    let mut plans = service.plans(admin, Consistency::LOCAL).await?.value;
    sort_by_name(&mut plans, |plan| plan.name.as_str());

    let now = Instant::from_ms(service.now_ms());
    let locale = &ctx.locale;
    let shown = &invites.indexed.value;
    let main = html! {
        div.page-head { h1 { (locale.t("invites")) } }
        (super::mail::not_set_up(ctx))
        @if !result.created.is_empty() { (token_banner(ctx, result.created)) }

        (new_form(ctx, &spaces, &plans, result.sent))

        @if shown.items.is_empty() {
            p.lead {
                (locale.t("invites-none")) " " (locale.t("empty-invites")) " "
                a href="/admin/imports/members" { (locale.t("import-members")) }
            }
        }
        @else {
            div.scroll {
                table.list {
                    thead {
                        tr {
                            th scope="col" { (locale.t("email")) }
                            th scope="col" { (locale.t("user-role")) }
                            th scope="col" { (locale.t("state")) }
                            th scope="col" { (locale.t("invite-until")) }
                            th scope="col" { (locale.t("action")) }
                        }
                    }
                    tbody {
                        @for invite in &shown.items { (row(ctx, invite, &spaces, &plans, now)) }
                    }
                }
            }
        }

        @if let Some(next) = shown.next {
            p.actions {
                a.button href=(links::with_query("/admin/invites", [("after", next.to_string())])) {
                    (locale.t("more"))
                }
            }
        }
    };

    let problem = result.sent.map(|(_, problem)| problem);
    Ok(page(ctx, Section::Invites, locale.t("invites"), &main)
        .once(!result.created.is_empty())
        .as_of(&invites)
        .status_of(problem)
        .show(ctx))
}

/// Shows the tokens of new invitations, and the addresses that they were sent to.
fn token_banner(ctx: &PageContext, created: &[(Invite, Secret)]) -> Html {
    let locale = &ctx.locale;
    let emails = created.iter().filter_map(|(invite, _)| invite.email.as_ref());
    let emails: Vec<_> = emails.map(ToString::to_string).collect();
    let label = |message: &str, invite: &Invite| match &invite.email {
        Some(email) => format!("{}: {email}", locale.t(message)),
        None => locale.t(message),
    };

    html! {
        div.banner.done #invited role="status" {
            @if !emails.is_empty() && ctx.service().has_mail_server() {
                p {
                    strong { (locale.t_with("invite-emailed", &[("email", emails.join(", ").into())])) }
                }
            }
            @for (invite, token) in created {
                @let link = invitation_link(&ctx.origin(), token.reveal());
                (Field::text("url", label("invite-link", invite)).value(link).flag("readonly", true).show(ctx, None))
                @if invite.link.is_none() {
                    @let code = Field::text("token", label("invite-new", invite)).value(token.reveal());
                    (code.flag("readonly", true).show(ctx, None))
                }
            }
            p { (locale.t("invite-once")) }
        }
    }
}

fn row(
    ctx: &PageContext,
    invite: &Invite,
    spaces: &[Space],
    plans: &[MembershipPlan],
    now: Instant,
) -> Html {
    let locale = &ctx.locale;
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    let email =
        invite.email.as_ref().map_or_else(|| locale.t("invite-anyone"), ToString::to_string);
    let state = match invite.used {
        Some(_) => "used",
        None if invite.is_open(now) => "open",
        None => "expired",
    };
    let until = dates::local_date(invite.expires_at, &utc);

    html! {
        tr {
            th scope="row" { (email) }
            td {
                (role(ctx, invite.role, spaces))
                @if let Some(plan) = plan_in_words(ctx, invite, plans) {
                    br;
                    span.fine.user-text { (plan) }
                }
            }
            td {
                span.tag.free[state == "open"] { (locale.t(&format!("invite-{state}"))) }
                @if let Some(link) = invite.link.get() {
                    br;
                    span.fine {
                        (locale.t_with("invite-uses", &[("uses", link.uses.into()), ("max", link.max_uses.into())]))
                    }
                }
            }
            td { time datetime=(until) { (locale.short_date(until)) } }
            td {
                div.row-do {
                    (another_link(ctx, invite, now))
                    form method="post" action={ "/admin/invites/" (invite.id) "/remove" } data-send {
                        (ctx.hidden_fields())
                        button.small aria-label={ (locale.t("block-remove")) ": " (email) } {
                            (locale.t("block-remove"))
                        }
                    }
                }
            }
        }
    }
}

/// Such as "Flex from 1 March 2027".
fn plan_in_words(ctx: &PageContext, invite: &Invite, plans: &[MembershipPlan]) -> Option<String> {
    let given = invite.plan.get()?;
    let name = plans.iter().find(|plan| plan.id == given.id)?.name.to_string();
    Some(with_first_day(&ctx.locale, name, given.first_day.map(|day| day.date)))
}

/// The button that makes another link on the same terms, since a link cannot be shown again. The
/// old one stays, because people may have it.
fn another_link(ctx: &PageContext, invite: &Invite, now: Instant) -> Html {
    let Some(link) = invite.link.get() else {
        return html! {};
    };

    let days = invite.expires_at.ms_since(invite.created_at).div_ceil(DAY_MS);
    let plan = invite.plan.get();
    // Those who join later must not owe fees from a day that has passed.
    let first_day = plan.and_then(|plan| plan.first_day).filter(|day| day.at > now);

    html! {
        form method="post" action="/admin/invites" data-send {
            (ctx.hidden_fields())
            input type="hidden" name="expires_in_days" value=(days);
            input type="hidden" name="max_uses" value=(link.max_uses);
            @if let Some(plan) = plan { input type="hidden" name="plan" value=(plan.id); }
            @if let Some(day) = first_day { input type="hidden" name="plan_from" value=(day.date); }
            button.small { (ctx.locale.t("invite-another-link")) }
        }
    }
}

/// The fields for the new account's plan and its first day.
pub(super) fn plan_fields(
    ctx: &PageContext,
    plans: &[MembershipPlan],
    sent: Option<(&Form, &Problem)>,
) -> Html {
    if plans.is_empty() || !ctx.service().is_enabled(gate::INVITES_WITH_PLANS) {
        return html! {};
    }

    let locale = &ctx.locale;
    let problem = sent.map(|(_, problem)| problem);
    let typed = |name| sent.map_or_default(|(form, _)| form.text(name));

    let no_plan = (String::new(), locale.t("membership-no-plan"));
    let named = plans.iter().map(|plan| (plan.id.to_string(), plan.name.to_string()));
    let options = [no_plan].into_iter().chain(named);
    let plan = Field::select("plan", locale.t("membership-plan"), options, &typed("plan"));
    let first_day = Field::input("date", "plan_from", locale.t("first-day"))
        .value(typed("plan_from"))
        .hint(locale.t("invite-first-day-hint"))
        .refused_as(Code::MonthClosed);

    html! { div.columns { (plan.show(ctx, problem)) (first_day.show(ctx, problem)) } }
}

fn new_form(
    ctx: &PageContext,
    spaces: &[Space],
    plans: &[MembershipPlan],
    sent: Option<(&Form, &Problem)>,
) -> Html {
    let locale = &ctx.locale;
    let problem = sent.map(|(_, problem)| problem);
    let text = |name: &str, default: &str| {
        sent.map_or_else(|| default.to_owned(), |(form, _)| form.text(name))
    };

    let plain_roles =
        ["member", "admin"].map(|name| (name.to_owned(), locale.t(&format!("role-{name}"))));
    let front_desk_roles = spaces.iter().map(|space| {
        let word = format!("{}: {}", locale.t("role-front-desk"), space.details.name);
        (format!("front_desk:{}", space.id), word)
    });
    let roles = plain_roles.into_iter().chain(front_desk_roles);

    let typed = sent.map_or_default(|(form, _)| addresses::addresses(form));
    let malformed = addresses::first_malformed(&typed)
        .map(|text| locale.t_with("invite-malformed", &[("text", text.clone().into())]));
    let email = Field::textarea("email", locale.t("invite-emails"), 2)
        .attribute("inputmode", "email")
        .attribute("autocapitalize", "none")
        .attribute("spellcheck", "false")
        .value(text("email", ""))
        .error(too_many(locale, typed.len(), addresses::MAX_PEOPLE).or(malformed))
        .hint(ctx.email_text("invite-emails-hint", &[]));
    let role = Field::select("role", locale.t("user-role"), roles, &text("role", "member"))
        .errors_at("/space");
    let days = Field::input("number", "expires_in_days", locale.t("invite-days"))
        .value(text("expires_in_days", &INVITE_DAYS_DEFAULT.to_string()))
        .hint(locale.t("invite-days-hint"));
    let max_uses = Field::input("number", "max_uses", locale.t("invite-max-uses"))
        .value(text("max_uses", &USUAL_USES.to_string()))
        .hint(locale.t("invite-max-uses-hint"));

    html! {
        form.card.stack method="post" action="/admin/invites" data-send {
            (ctx.hidden_fields())
            h2 { (locale.t("invite-make-title")) }
            (alert(ctx, problem))
            (email.show(ctx, problem))
            div.columns {
                (role.show(ctx, problem))
                (days.show(ctx, problem))
            }
            @if ctx.service().is_enabled(gate::HAS_JOIN_LINKS) { (max_uses.show(ctx, problem)) }
            (plan_fields(ctx, plans, sent))
            button.main { (locale.t("invite-make")) }
        }
    }
}

/// Creates the invitations, and shows their tokens. Refused addresses stay in the form.
pub(crate) async fn create(admin_ctx: AdminContext, form: Form) -> PageResult {
    let Invited { created, left, failure } = addresses::invite(&admin_ctx, &form).await;
    let problem = failure.map(|failure| form.problem(&admin_ctx.ctx, failure)).transpose()?;

    let mut rest = form.clone();
    if !created.is_empty() {
        rest.set("email", left.join("\n"));
    }

    let sent = problem.as_ref().map(|problem| (&rest, problem));
    list_page(&admin_ctx, None, &FormResult { created: &created, sent }).await
}

/// Revokes an invitation.
pub(crate) async fn remove(
    admin_ctx: AdminContext,
    invite: PathId<InviteId>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let id = invite.parse()?;

    form.submit(ctx, || ctx.service().delete_invite(admin, form.write(), id)).await?;

    Ok(super::done(ctx, "removed").at(ctx, "/admin/invites", ""))
}
