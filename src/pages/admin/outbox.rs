//! The outbox page: how far email delivery has come in the ledger, and the failed emails.

use axum::extract::{Path, RawQuery};
use maud::{Html, html};
use mesto_api::mail::wire::OutboxBody;
use mesto_booking::model::{MailFailure, NO_REPLY, Outage};
use mesto_booking::rules::mail::notification::{Subject, subject};
use mesto_booking::values::{EmailId, TimeZoneName};
use mesto_service::Failure;
use mesto_service::use_cases::ShownEmail;
use mesto_service::use_cases::mail::{outage_advice, outage_reply_code};

use super::{
    blocks::moment,
    context::AdminContext,
    done,
    layout::{Section, page},
    mail,
};
use crate::{
    PageResult,
    accounts::notifications::word,
    shared::{calls::read, context::PageContext, form::Form, links},
};

const PAGE: usize = 50;

pub(crate) async fn list(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let after: Option<EmailId> =
        links::parameter(query.as_deref().unwrap_or(""), "after").and_then(|id| id.parse().ok());
    let read = read(|consistency| service.mail_state(admin, consistency, after, PAGE)).await?;

    let state = &read.indexed.value;
    let body = OutboxBody::show(state);
    let locale = &ctx.locale;
    let main = html! {
        div.page-head {
            h1 { (locale.t("letters")) }
            a.button href=(mail::PATH) { (locale.t("mail-settings")) }
        }
        (mail::not_set_up(ctx))
        @if let Some(outage) = state.status.outage { (outage_banner(ctx, outage)) }

        p { (locale.t("outbox-why")) }
        dl.strip {
            div { dt { (locale.t("outbox-waiting")) } dd { (body.waiting) } }
            div { dt { (locale.t("outbox-dead")) } dd { (body.dead) } }
            @if body.pushed_out > 0 {
                div { dt { (locale.t("outbox-pushed-out")) } dd { (body.pushed_out) } }
            }
            @if body.token_emails_waiting > 0 {
                div {
                    dt { (locale.t("outbox-tokens-waiting")) }
                    dd { (body.token_emails_waiting) }
                }
            }
            @if body.token_emails_failed > 0 {
                div { dt { (locale.t("outbox-tokens-failed")) } dd { (body.token_emails_failed) } }
            }
        }

        @if state.failed.items.is_empty() {
            @if body.token_emails_waiting == 0 { p.lead { (locale.t("outbox-none")) } }
        }
        @else {
            div.scroll {
                table.list {
                    thead {
                        tr {
                            th scope="col" { (locale.t("outbox-about")) }
                            th scope="col" { (locale.t("outbox-trouble")) }
                            th scope="col" { (locale.t("outbox-tried")) }
                            th scope="col" { (locale.t("outbox-again")) }
                            th scope="col" { (locale.t("action")) }
                        }
                    }
                    tbody { @for email in &state.failed.items { (row(ctx, email)) } }
                }
            }
        }

        @if let Some(next) = state.failed.next {
            p.actions {
                a.button href=(links::with_query("/admin/letters", [("after", next.to_string())])) {
                    (locale.t("more"))
                }
            }
        }
    };

    Ok(page(ctx, Section::Settings, locale.t("letters"), &main).as_of(&read).show(ctx))
}

fn outage_banner(ctx: &PageContext, Outage { since, reason }: Outage) -> Html {
    let locale = &ctx.locale;
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    html! {
        div.banner.moving role="status" { p {
            strong { (locale.t("outbox-outage")) " " (moment(ctx, since, &utc)) " UTC." } " "
            @if outage_advice(reason).is_some() { (locale.t("outbox-password-retired")) " " }
            @else {
                (locale.t(&format!("outbox-cause-{}", reason.cause.name())))
                @if let Some(code) = outage_reply_code(reason) { " (" (code) ")" } ". "
            }
            (locale.t("outbox-outage-hint"))
        } }
    }
}

fn row(ctx: &PageContext, shown: &ShownEmail) -> Html {
    let locale = &ctx.locale;
    let failed = &shown.failed;
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    let about = shown.event.as_ref().and_then(|event| subject(&event.kind));
    let topic = about.map_or_else(|| failed.email.to_string(), |(topic, _)| locale.t(&word(topic)));
    let reason = match failed.trouble {
        MailFailure::Postponed { code: NO_REPLY } => locale.t("trouble-unsent"),
        MailFailure::Refused { code: NO_REPLY } => locale.t("trouble-rate-limit"),
        MailFailure::Postponed { code } => {
            locale.t_with("trouble-postponed", &[("code", code.to_string().into())])
        }
        MailFailure::Refused { code } => {
            locale.t_with("trouble-refused", &[("code", code.to_string().into())])
        }
        MailFailure::Malformed => locale.t("trouble-malformed"),
    };

    let button = |action: &str| {
        let word = locale.t(&format!("outbox-{action}"));
        html! {
            form method="post" action={ "/admin/letters/" (failed.email) "/" (action) } data-send {
                (ctx.hidden_fields())
                button.small.danger[action == "drop"] aria-label={ (word) ": " (topic) } { (word) }
            }
        }
    };

    html! {
        tr {
            th scope="row" {
                (topic)
                @if let Some((_, Subject::Booking(booking))) = about {
                    " "
                    a.fine href={ "/bookings/" (booking) } { (booking) }
                }
            }
            td { (reason) }
            td {
                (locale.t_with("outbox-times", &[("count", failed.attempts.into())])) ", "
                (moment(ctx, failed.tried_at, &utc)) " UTC"
            }
            td {
                @match failed.retry_at {
                    Some(at) => { (moment(ctx, at, &utc)) " UTC" },
                    None => span.tag { (locale.t("outbox-given-up")) },
                }
            }
            td { div.row-do { (button("retry")) (button("drop")) } }
        }
    }
}

/// Retries a failed email at once, or drops it.
pub(crate) async fn decide(
    admin_ctx: AdminContext,
    Path((email, action)): Path<(String, String)>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let id: EmailId = email.parse().map_err(|_| Failure::NotFound("letter"))?;
    let (retry, word) = match action.as_str() {
        "retry" => (true, "retried"),
        "drop" => (false, "dropped"),
        _ => return Err(Failure::NotFound("page").into()),
    };

    form.submit(ctx, || ctx.service().decide_email(admin, form.write(), id, retry)).await?;
    Ok(done(ctx, word).at(ctx, "/admin/letters", ""))
}
