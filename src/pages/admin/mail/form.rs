//! The form of the mail server: its fields, and the changes of the cluster's settings that they make.

use maud::{Markup, html};
use mesto_api::problem::Problem;
use mesto_service::{
    Failure, FieldError,
    cluster_config::{ConfigView, SettingChanges},
    text,
};
use serde_json::Value;

use super::{
    PATH, alert, is_blocked,
    provider::{MailProvider, is_locked, is_set, setting, tenant, token_url, value},
};
use crate::{
    admin::inputs::{Draft, FormField},
    shared::{context::PageContext, form::Form},
};

const TOKEN_URL: &str = "smtp_oauth_token_url";
const CLIENT_ID: &str = "smtp_oauth_client_id";
const CLIENT_SECRET: &str = "smtp_oauth_client_secret";
const PASSWORD: &str = "smtp_password";

/// The keys of `[mail]` that the form sets.
pub(super) const NAMES: [&str; 11] = [
    "transport",
    "smtp_host",
    "smtp_port",
    "smtp_tls",
    "smtp_user",
    PASSWORD,
    TOKEN_URL,
    CLIENT_ID,
    CLIENT_SECRET,
    "from",
    "public_url",
];

/// A digest of the stored values, by which a form detects that another user has saved first. Secrets have no value here.
pub(super) fn version(view: &ConfigView) -> String {
    let stored = NAMES.map(|name| setting(view, name).and_then(|it| it.stored.as_ref()));
    blake3::hash(format!("{stored:?}").as_bytes()).to_hex()[..16].to_owned()
}

pub(super) fn show(
    ctx: &PageContext,
    view: &ConfigView,
    provider: MailProvider,
    sent: Option<(&Form, &Problem)>,
) -> Markup {
    let locale = &ctx.locale;
    let draft = Draft::new(ctx, sent);
    let problem = sent.map(|(_, problem)| problem);
    let line = |key: &str, kind, label: &str, hint: Option<&str>, required| {
        let now = provider.initial(view, key);
        let (name, now) = match key {
            TOKEN_URL => ("tenant", tenant(&now).to_owned()),
            "public_url" if now.is_empty() => (key, ctx.origin()),
            _ => (key, now),
        };
        let is_locked = is_locked(view, key);
        let hint = if is_locked { Some("mail-locked") } else { hint };
        let field = FormField {
            name,
            label: locale.t(label),
            kind,
            value: match kind {
                "password" => String::new(),
                _ if is_locked => now.clone(),
                _ => draft.value(name, &now),
            },
            hint: (draft.clash(name, &now, &now)).or_else(|| hint.map(|id| locale.t(id))),
            required,
        };
        html! {
            fieldset disabled[is_locked] {
                (field.show(ctx, problem))
                @if kind != "password" { (draft.shown(name, [now.as_str()])) }
            }
        }
    };
    let secret = |key, label, hint| {
        // A refused form comes back without it, and must not be saved with the old one by oversight.
        let was_typed = sent.is_some_and(|(form, _)| form.optional(key).is_some());
        let is_kept = is_set(view, key) && provider == MailProvider::in_use(view);
        let hint = match (was_typed, is_kept) {
            (true, _) => "mail-secret-again",
            (_, true) => "mail-secret-kept",
            _ => hint,
        };
        let is_needed = provider != MailProvider::Smtp && (was_typed || !is_kept);
        line(key, "password", label, Some(hint), is_needed)
    };
    let modes = [
        ("starttls", "mail-tls-starttls"),
        ("tls", "mail-tls-implicit"),
        ("none", "mail-tls-none"),
    ];
    let modes = modes.map(|(mode, id)| (mode.to_owned(), locale.t(id)));
    let tls_is_locked = is_locked(view, "smtp_tls");
    let tls_draft = Draft::new(ctx, sent.filter(|_| !tls_is_locked));
    let server = html! {
        (line(
            "smtp_host",
            "text",
            "mail-host",
            (provider == MailProvider::Smtp).then_some("mail-host-hint"),
            true,
        ))
        div.columns {
            (line("smtp_port", "number", "mail-port", None, true))
            fieldset disabled[tls_is_locked] {
                (tls_draft.choice(
                    "smtp_tls",
                    &locale.t("mail-tls"),
                    modes,
                    &provider.initial(view, "smtp_tls"),
                ))
            }
        }
    };
    let from_hint = match provider {
        MailProvider::Smtp => "mail-from-hint",
        _ => "mail-from-hint-mailbox",
    };
    html! {
        form method="post" action=(PATH) {
            fieldset.stack disabled[is_blocked(view)] {
                (ctx.hidden_fields())
                input type="hidden" name="provider" value=(provider.name());
                (draft.version("version", version(view)))
                @if let Some(problem) = problem { (alert(ctx, "mail-not-saved", problem)) }
                @match provider {
                    MailProvider::Smtp => {
                        p { (locale.t("mail-smtp-how")) }
                        (server)
                        div.columns {
                            (line("smtp_user", "text", "mail-user", Some("mail-user-hint"), false))
                            (secret(PASSWORD, "password", "mail-secret-hint"))
                        }
                    }
                    MailProvider::Gmail => {
                        p {
                            (locale.t("mail-gmail-how")) " "
                            a href="https://myaccount.google.com/apppasswords" rel="noreferrer" {
                                "myaccount.google.com/apppasswords"
                            }
                        }
                        div.columns {
                            (line("smtp_user", "email", "mail-mailbox", None, true))
                            (secret(PASSWORD, "mail-app-password", "mail-secret-hint"))
                        }
                    }
                    MailProvider::Microsoft => {
                        p { (locale.t("mail-microsoft-how")) }
                        (microsoft_steps(ctx))
                        (line("smtp_user", "email", "mail-mailbox", None, true))
                        div.columns {
                            (line(TOKEN_URL, "text", "mail-tenant", Some("mail-id-hint"), true))
                            (line(CLIENT_ID, "text", "mail-client-id", Some("mail-id-hint"), true))
                        }
                        (secret(CLIENT_SECRET, "sso-client-secret", "mail-client-secret-hint"))
                    }
                }
                (line("from", "text", "mail-from", Some(from_hint), provider == MailProvider::Smtp))
                (line("public_url", "text", "mail-public-url", Some("mail-public-url-hint"), false))
                @if provider != MailProvider::Smtp {
                    details open[problem.is_some() || is_locked(view, "smtp_host")] {
                        summary { (locale.t("mail-advanced")) }
                        div.stack { (server) }
                    }
                }
                p.actions {
                    button.main { (locale.t("mail-save")) }
                    span.fine { (locale.t("mail-save-hint")) }
                }
            }
        }
    }
}

fn microsoft_steps(ctx: &PageContext) -> Markup {
    let locale = &ctx.locale;
    html! {
        details {
            summary { (locale.t("mail-microsoft-steps")) }
            ol.steps {
                li { (locale.t("mail-microsoft-register")) }
                li { (locale.t("mail-microsoft-permit")) }
                li {
                    (locale.t("mail-microsoft-powershell"))
                    code { "New-ServicePrincipal -AppId CLIENT_ID -ObjectId OBJECT_ID" }
                    code {
                        "Add-MailboxPermission -Identity MAILBOX -User OBJECT_ID -AccessRights FullAccess"
                    }
                    code {
                        "Set-CASMailbox -Identity MAILBOX -SmtpClientAuthenticationDisabled $false"
                    }
                }
            }
        }
    }
}

/// The keys that a sent form changes. A value that it only repeats is left out, and so stays the operator's.
pub(super) fn changes(view: &ConfigView, form: &Form) -> Result<SettingChanges, Vec<FieldError>> {
    let provider = MailProvider::named(&form.text("provider")).unwrap_or(MailProvider::Smtp);
    let is_oauth = provider == MailProvider::Microsoft;
    let is_preset = provider != MailProvider::Smtp;
    let typed = |name: &str| match is_locked(view, name) {
        true => value(view, name),
        false => text::clean(&form.text(name)),
    };
    let user = typed("smtp_user");
    let mut changes = SettingChanges::new();
    let mut errors = Vec::new();
    for name in NAMES.into_iter().filter(|name| !is_locked(view, name)) {
        let is_used = match name {
            PASSWORD => !is_oauth && !user.is_empty(),
            TOKEN_URL | CLIENT_ID | CLIENT_SECRET => is_oauth,
            _ => true,
        };
        let is_secret = matches!(name, PASSWORD | CLIENT_SECRET);
        let new = match name {
            PASSWORD if !is_oauth && !is_used && form.optional(name).is_some() => {
                errors.push(FieldError::new("/smtp_user", "empty", "is needed"));
                continue;
            }
            _ if !is_used => String::new(),
            "transport" => "smtp".to_owned(),
            // Google shows an app password in groups of four letters.
            PASSWORD if is_preset => form.text(name).split_whitespace().collect(),
            PASSWORD => form.text(name),
            "from" if is_preset && typed(name).is_empty() => user.clone(),
            TOKEN_URL => token_url(&typed("tenant")).unwrap_or_else(|| {
                errors.push(FieldError::new("/tenant", "malformed", "is not a tenant"));
                String::new()
            }),
            _ => typed(name),
        };
        let is_needed = match name {
            "smtp_host" | "smtp_port" | "smtp_tls" | CLIENT_ID => is_used,
            "smtp_user" => is_preset,
            "from" => !is_preset,
            _ => false,
        };
        let is_stored = setting(view, name).is_some_and(|it| it.stored.is_some());
        let key = format!("mail.{name}");
        if !new.is_empty() {
            if is_secret || new != value(view, name) {
                changes.insert(key, new.into());
            }
        } else if is_needed {
            errors.push(FieldError::new(&format!("/{name}"), "empty", "is needed"));
        } else if is_stored && !(is_secret && is_used) {
            changes.insert(key, Value::Null);
        }
    }
    errors.is_empty().then_some(changes).ok_or(errors)
}

/// Points the service's errors at the form's fields. A server that cannot be used is not the fault of one field.
pub(super) fn problem(mut errors: Vec<FieldError>) -> Problem {
    for error in &mut errors {
        error.pointer = match error.pointer.strip_prefix("/mail.") {
            _ if error.code == "unreachable" => String::new(),
            Some(TOKEN_URL) => "/tenant".to_owned(),
            Some(name) if NAMES.contains(&name) => format!("/{name}"),
            Some(name) => {
                error.detail = format!("mail.{name}: {}", error.detail);
                continue;
            }
            None => continue,
        };
    }
    // In other forms, a malformed `from` is a date.
    for error in errors.iter_mut().filter(|it| it.pointer == "/from" && it.code == "malformed") {
        error.code = "not_an_address";
        error.expected = Some(mesto_service::text::Expected::Address);
    }
    Failure::Fields(errors).into()
}
