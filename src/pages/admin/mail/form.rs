//! The form of the mail server, and the changes that its fields make to the cluster's settings.

use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_service::shared::{Expected, text};
use mesto_service::use_cases::{ConfigView, SettingChanges};
use mesto_service::{Failure, FieldError};
use serde_json::Value;

use super::{
    PATH, alert, is_blocked,
    provider::{MailProvider, is_locked, is_set, setting, tenant, token_url, value},
};
use crate::shared::{context::PageContext, draft::Draft, field::Field, form::Form};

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

/// A digest of the stored values, by which a form detects that another user has saved first.
/// Secrets have no value here.
pub(super) fn version(view: &ConfigView) -> String {
    let stored = NAMES.map(|name| setting(view, name).and_then(|setting| setting.stored.as_ref()));
    blake3::hash(format!("{stored:?}").as_bytes()).to_hex()[..16].to_owned()
}

pub(super) fn show(
    ctx: &PageContext,
    view: &ConfigView,
    provider: MailProvider,
    sent: Option<(&Form, &Problem)>,
) -> Html {
    let locale = &ctx.locale;
    let draft = Draft::new(ctx, sent);
    let problem = sent.map(|(_, problem)| problem);
    let fields = Fields { ctx, view, provider, sent };
    let is_preset = provider != MailProvider::Smtp;
    let from_hint = if is_preset { "mail-from-hint-mailbox" } else { "mail-from-hint" };

    html! {
        form method="post" action=(PATH) {
            fieldset.stack disabled[is_blocked(view)] {
                (ctx.hidden_fields())
                input type="hidden" name="provider" value=(provider.name());
                (draft.version("version", version(view)))
                @if let Some(problem) = problem { (alert(ctx, "mail-not-saved", problem)) }

                (fields.sign_in())
                (fields.field("from", "text", "mail-from", Some(from_hint), !is_preset))
                (fields.field(
                    "public_url",
                    "text",
                    "mail-public-url",
                    Some("mail-public-url-hint"),
                    false,
                ))
                @if is_preset {
                    details open[problem.is_some() || is_locked(view, "smtp_host")] {
                        summary { (locale.t("mail-advanced")) }
                        div.stack { (fields.server()) }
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

/// Renders the fields of one provider's form.
struct Fields<'a> {
    ctx: &'a PageContext,
    view: &'a ConfigView,
    provider: MailProvider,
    /// A form that was refused, and why.
    sent: Option<(&'a Form, &'a Problem)>,
}

impl Fields<'_> {
    /// Renders the provider's instructions, and the fields with which Mesto signs in to it.
    fn sign_in(&self) -> Html {
        let locale = &self.ctx.locale;
        let id_field = |key, label| self.field(key, "text", label, Some("mail-id-hint"), true);

        match self.provider {
            MailProvider::Smtp => html! {
                p { (locale.t("mail-smtp-how")) }
                (self.server())
                div.columns {
                    (self.field("smtp_user", "text", "mail-user", Some("mail-user-hint"), false))
                    (self.secret(PASSWORD, "password", "mail-secret-hint"))
                }
            },
            MailProvider::Gmail => html! {
                p {
                    (locale.t("mail-gmail-how")) " "
                    a href="https://myaccount.google.com/apppasswords" rel="noreferrer" {
                        "myaccount.google.com/apppasswords"
                    }
                }
                div.columns {
                    (self.field("smtp_user", "email", "mail-mailbox", None, true))
                    (self.secret(PASSWORD, "mail-app-password", "mail-secret-hint"))
                }
            },
            MailProvider::Microsoft => html! {
                p { (locale.t("mail-microsoft-how")) }
                (microsoft_steps(self.ctx))
                (self.field("smtp_user", "email", "mail-mailbox", None, true))
                div.columns {
                    (id_field(TOKEN_URL, "mail-tenant"))
                    (id_field(CLIENT_ID, "mail-client-id"))
                }
                (self.secret(CLIENT_SECRET, "sso-client-secret", "mail-client-secret-hint"))
            },
        }
    }

    /// Renders the server's host, port and encryption.
    fn server(&self) -> Html {
        let Self { ctx, view, provider, sent } = *self;
        let locale = &ctx.locale;
        let host_hint = (provider == MailProvider::Smtp).then_some("mail-host-hint");
        let modes = [
            ("starttls", "mail-tls-starttls"),
            ("tls", "mail-tls-implicit"),
            ("none", "mail-tls-none"),
        ];
        let modes = modes.map(|(mode, id)| (mode.to_owned(), locale.t(id)));

        // A browser does not send a disabled field, so a locked one cannot take its value from
        // `sent`.
        let tls_is_locked = is_locked(view, "smtp_tls");
        let tls_draft = Draft::new(ctx, if tls_is_locked { None } else { sent });

        html! {
            (self.field("smtp_host", "text", "mail-host", host_hint, true))
            div.columns {
                (self.field("smtp_port", "number", "mail-port", None, true))
                fieldset disabled[tls_is_locked] {
                    (tls_draft.choice(
                        "smtp_tls",
                        &locale.t("mail-tls"),
                        modes,
                        &provider.initial(view, "smtp_tls"),
                    ))
                }
            }
        }
    }

    /// Renders the field of a key. It is disabled if this node's file or environment sets the key.
    fn field(
        &self,
        key: &str,
        kind: &'static str,
        label: &str,
        hint: Option<&str>,
        required: bool,
    ) -> Html {
        let Self { ctx, view, provider, sent } = *self;
        let locale = &ctx.locale;
        let draft = Draft::new(ctx, sent);

        let initial = provider.initial(view, key);
        let (name, current) = match key {
            TOKEN_URL => ("tenant", tenant(&initial).to_owned()),
            "public_url" if initial.is_empty() => (key, ctx.origin()),
            _ => (key, initial),
        };

        let is_locked = is_locked(view, key);
        let hint = if is_locked { Some("mail-locked") } else { hint };
        let label = locale.t(label);
        let field = match kind {
            "email" => Field::email(name, label),
            "password" => Field::new_password(name, label),
            _ => Field::input(kind, name, label),
        };
        let field = field.hint(hint.map(|id| locale.t(id))).required(required);

        html! {
            fieldset disabled[is_locked] {
                // Neither a locked field nor a secret comes back with a refused form.
                @if is_locked || kind == "password" {
                    (field.value(current).show(ctx, draft.problem()))
                } @else {
                    (draft.field(field, &current))
                }
            }
        }
    }

    /// Renders the field of a secret, which never shows a value.
    fn secret(&self, key: &str, label: &str, hint: &str) -> Html {
        let Self { view, provider, sent, .. } = *self;

        // A refused form comes back without the secret, and must not be saved with the old one by
        // oversight.
        let was_typed = sent.is_some_and(|(form, _)| form.optional(key).is_some());
        let is_kept = is_set(view, key) && provider == MailProvider::in_use(view);
        let hint = match (was_typed, is_kept) {
            (true, _) => "mail-secret-again",
            (_, true) => "mail-secret-kept",
            _ => hint,
        };

        let is_needed = provider != MailProvider::Smtp && (was_typed || !is_kept);
        self.field(key, "password", label, Some(hint), is_needed)
    }
}

fn microsoft_steps(ctx: &PageContext) -> Html {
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

/// The keys that a sent form changes. A value that it only repeats is left out, and so stays the
/// operator's.
pub(super) fn changes(view: &ConfigView, form: &Form) -> Result<SettingChanges, Vec<FieldError>> {
    let provider = MailProvider::named(&form.text("provider")).unwrap_or(MailProvider::Smtp);
    let is_oauth = provider == MailProvider::Microsoft;
    let is_preset = provider != MailProvider::Smtp;
    let typed = |name: &str| {
        if is_locked(view, name) { value(view, name) } else { text::clean(&form.text(name)) }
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

        // A blank field removes the stored value, except that a blank secret in use keeps it.
        let is_secret = matches!(name, PASSWORD | CLIENT_SECRET);
        let is_stored = setting(view, name).is_some_and(|setting| setting.stored.is_some());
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

    if errors.is_empty() { Ok(changes) } else { Err(errors) }
}

/// Points the service's errors at the form's fields. A server that cannot be used is not the fault
/// of one field.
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
    for error in
        errors.iter_mut().filter(|error| error.pointer == "/from" && error.code == "malformed")
    {
        error.code = "not_an_address";
        error.expected = Some(Expected::Address);
    }

    Failure::Fields(errors).into()
}
