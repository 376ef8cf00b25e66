//! The page on which an owner connects a mail server and sends a test email.
//!
//! The notice that leads to the page is here too.

mod form;
mod provider;

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::model::Role;
use mesto_service::shared::{ControlError, text};
use mesto_service::use_cases::{ConfigView, SmtpProblem};
use mesto_service::{Consistency, Failure, FieldError};

use self::provider::{MailProvider, overriding_nodes, value};
use super::{
    context::AdminContext,
    layout::{Section, page},
    mailbox,
};
use crate::{
    PageResult,
    shared::{
        alert::worded_alert,
        calls::{read, with_retries},
        context::PageContext,
        field::Field,
        flash::Flash,
        form::Form,
        links,
    },
};

pub(super) const PATH: &str = "/admin/mail";

/// The event that the page responds to.
#[derive(Clone, Copy)]
enum Trigger<'a> {
    /// The page was opened, with this query.
    Opening(&'a str),
    /// The settings were not saved.
    Refusal(&'a Form, &'a Problem),
    /// A test email was asked for. The result is the server's reply, or why the email was not sent.
    Test(&'a Form, &'a Result<String, Problem>),
}

/// Warns an administrator if emails are not delivered. Other users cannot fix that, so they see no
/// warning.
pub(crate) fn not_set_up(ctx: &PageContext) -> Html {
    let is_admin = ctx.caller().is_some_and(|caller| caller.role == Role::Admin);
    html! {
        @if is_admin && !ctx.service().has_mail_server() {
            div.banner.moving #no-mail {
                p {
                    strong { (ctx.locale.t("mail-not-set-up")) }
                    " " (ctx.locale.t("mail-not-set-up-why"))
                }
                a.button.small href=(PATH) { (ctx.locale.t("mail-set-up")) }
                @if mailbox::may_open(ctx) {
                    a.button.small href=(mailbox::PATH) { (ctx.locale.t("mailbox")) }
                }
            }
        }
    }
}

pub(crate) async fn show(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    render(&admin_ctx, Trigger::Opening(&query.unwrap_or_default())).await
}

pub(crate) async fn save(admin_ctx: AdminContext, form: Form) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let view = read(|consistency| service.cluster_config(admin, consistency)).await?;
    let view = &view.indexed.value;

    let problem = match form::changes(view, &form) {
        _ if is_blocked(view) => Problem::new(Code::ClusterRefused, "the operator must act first"),
        Ok(changes) if !changes.is_empty() && form.text("version") != form::version(view) => {
            Problem::new(Code::VersionMismatch, "the settings have changed")
        }
        Ok(changes) => {
            let call = || service.change_cluster_config(admin, form.write(), changes.clone());
            match with_retries(call).await {
                Ok(_) => {
                    return Ok(Flash::new(ctx.locale.t("mail-saved"))
                        .named("saved")
                        .at(ctx, PATH, ""));
                }
                Err(Failure::Fields(errors)) => form::problem(errors),
                Err(failure) => form.problem(ctx, failure)?,
            }
        }
        Err(errors) => form::problem(errors),
    };

    render(&admin_ctx, Trigger::Refusal(&form, &problem)).await
}

/// Sends the test email. It is not a write, so it is never repeated.
pub(crate) async fn test(admin_ctx: AdminContext, form: Form) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let result = match text::parse(&form.text("to")) {
        Ok(to) => match ctx.service().send_test_email(admin, &to).await {
            Ok(reply) => Ok(reply.value),
            Err(Failure::Control(ControlError::Refused(why))) => {
                Err(form::problem(vec![FieldError::new("", "unreachable", why)]))
            }
            Err(failure) => return Err(failure.into()),
        },
        Err(error) => Err(form::problem(vec![error.at("/to")])),
    };

    render(&admin_ctx, Trigger::Test(&form, &result)).await
}

/// Whether this node's file or environment sets a transport other than SMTP.
fn is_kept_off(view: &ConfigView) -> bool {
    provider::is_locked(view, "transport") && value(view, "transport") != "smtp"
}

/// Whether the form cannot be saved until the operator has acted.
fn is_blocked(view: &ConfigView) -> bool {
    view.needs_upgrade || is_kept_off(view)
}

async fn render(admin_ctx: &AdminContext, trigger: Trigger<'_>) -> PageResult {
    let AdminContext { ctx, admin, caller } = admin_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;
    let found = read(|consistency| service.cluster_config(admin, consistency)).await?;
    let view = &found.indexed.value;

    let (query, sent, problem) = match trigger {
        Trigger::Opening(query) => (query, None, None),
        Trigger::Refusal(form, problem) => ("", Some((form, problem)), Some(problem)),
        Trigger::Test(_, result) => ("", None, result.as_ref().err()),
    };
    let provider = sent
        .map(|(form, _)| form.text("provider"))
        .or_else(|| links::parameter(query, "provider"))
        .and_then(|name| MailProvider::named(&name))
        .unwrap_or_else(|| MailProvider::in_use(view));

    let has_server = value(view, "transport") == "smtp";
    let me = service.me(caller, Consistency::LOCAL).await?.value;
    let own_address = me.email.map_or_default(String::from);
    // A refused form goes first, so that its error is seen without scrolling.
    let shows_test = matches!(trigger, Trigger::Test(..)) || (has_server && sent.is_none());

    let main = html! {
        div.mail {
            div.page-head { h1 { (locale.t("mail-settings")) } }
            @if has_server {
                p.lead {
                    (locale.t_with(
                        "mail-in-use",
                        &[
                            ("host", value(view, "smtp_host").into()),
                            ("from", value(view, "from").into()),
                        ],
                    ))
                }
            } @else {
                p.lead { (locale.t("mail-why")) }
            }
            (obstacles(ctx, view))

            @if shows_test { (test_form(ctx, own_address, trigger)) }

            section.card.stack {
                h2 { (locale.t("mail-server")) }
                nav.tabs aria-label=(locale.t("mail-server")) {
                    @for other in MailProvider::ALL {
                        a href={ (PATH) "?provider=" (other.name()) }
                            aria-current=[(other == provider).then_some("true")]
                        {
                            (other.title())
                        }
                    }
                }
                (form::show(ctx, view, provider, sent))
            }

            p.links.onward {
                a href="/admin/setup" { (locale.t("setup-guide")) }
                a href="/admin/letters" { (locale.t("mail-outbox")) }
            }
        }
    };

    Ok(page(ctx, Section::Settings, locale.t("mail-settings"), &main)
        .as_of(&found)
        .status_of(problem)
        .show(ctx))
}

/// Renders the obstacles that only the operator can remove.
fn obstacles(ctx: &PageContext, view: &ConfigView) -> Html {
    let locale = &ctx.locale;
    let notice = |id: &str, detail: Html| {
        html! {
            div.banner.moving { p { (locale.t(id)) " " (detail) } }
        }
    };

    let overridden: Vec<_> = view
        .settings
        .iter()
        .filter_map(|setting| {
            let name = setting.key.strip_prefix("mail.")?;
            let nodes = overriding_nodes(view, name)?;
            form::NAMES.contains(&name).then_some((&setting.key, nodes))
        })
        .collect();

    html! {
        @if view.needs_upgrade {
            (notice("mail-needs-upgrade", html! { code { "mesto cluster upgrade" } }))
        } @else if !view.has_data_key {
            (notice("mail-needs-data-key", html! { code { "mesto cluster rotate data-key" } }))
        }
        @if is_kept_off(view) {
            (notice("mail-kept-off", html! { code { "mail.transport" } }))
        }
        @if !overridden.is_empty() {
            div.banner.moving #overridden {
                div {
                    p { (locale.t("mail-overridden")) }
                    ul {
                        @for (key, nodes) in overridden {
                            li {
                                code { (key) }
                                " " (locale.t_with("mail-on-servers", &[("nodes", nodes.into())]))
                            }
                        }
                    }
                }
            }
        }
    }
}

fn test_form(ctx: &PageContext, own_address: String, trigger: Trigger<'_>) -> Html {
    let locale = &ctx.locale;
    let (to, result) = match trigger {
        Trigger::Test(form, result) => (form.text("to"), Some(result)),
        _ => (own_address, None),
    };
    let problem = result.and_then(|result| result.as_ref().err());

    let field = Field::email("to", locale.t("mail-test-to")).value(&to).required(true);

    html! {
        form.card.stack method="post" action={ (PATH) "/test" } {
            (ctx.hidden_fields())
            h2 { (locale.t("mail-test")) }
            @if let Some(Ok(reply)) = result {
                div.banner.done role="status" {
                    div {
                        p {
                            strong { (locale.t_with("mail-test-sent", &[("to", to.into())])) }
                            " " (locale.t("mail-test-look"))
                        }
                        p.fine lang="en" { samp { (reply) } }
                    }
                }
            }
            @if let Some(problem) = problem { (alert(ctx, "mail-test-failed", problem)) }

            (field.show(ctx, problem))
            p.actions { button { (locale.t("mail-test-send")) } }
        }
    }
}

/// Explains a failure in the reader's language, and quotes the English report, which has the
/// server's reply.
fn alert(ctx: &PageContext, title: &str, problem: &Problem) -> Html {
    let locale = &ctx.locale;
    let errors = problem.errors();
    let report = errors.iter().find(|error| error.code == "unreachable");
    let advice = match report {
        Some(report) => SmtpProblem::of_report(&report.detail).map(advice),
        None if problem.code() == Code::VersionMismatch => Some("problem-version-mismatch-why"),
        None if errors.is_empty() => Some("mail-ask-operator"),
        None => None,
    };

    // An error about the server, or about a key that the form lacks, has only its English report.
    let has_field = |error: &FieldError| {
        let name = error.pointer.trim_start_matches('/');
        form::NAMES.contains(&name) || matches!(name, "to" | "tenant")
    };
    let (of_fields, reports): (Vec<_>, Vec<_>) = errors.iter().cloned().partition(has_field);

    let content = html! {
        @if let Some(advice) = advice { p { (locale.t(advice)) } }
        @for error in reports { p.report lang="en" { samp { (error.detail) } } }
    };
    worded_alert(ctx, &locale.t(title), &content, &of_fields)
}

const fn advice(problem: SmtpProblem) -> &'static str {
    use SmtpProblem as P;
    match problem {
        P::InvalidName | P::Unresolved => "mail-advice-name",
        P::Forbidden => "mail-advice-private",
        P::Connection | P::Timeout | P::Greeting => "mail-advice-connection",
        P::Tls | P::Unencrypted | P::NoLoginMethod => "mail-advice-encryption",
        P::Password => "mail-advice-password",
        P::PasswordRetired => "outbox-password-retired",
        P::InvalidTokenUrl | P::TokenUnreachable | P::TokenRefused => "mail-advice-token",
        P::TokenRejected => "mail-advice-permission",
        P::Sender | P::Message => "mail-advice-sender",
        P::Recipient => "mail-advice-recipient",
        P::Unconfirmed => "mail-advice-unconfirmed",
    }
}
