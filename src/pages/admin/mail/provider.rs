//! The presets of the mail page, and the mail settings as its fields show them.
//!
//! A field has its key's name without `mail.`.

use mesto_service::use_cases::{ConfigView, Setting, SettingSource};
use serde_json::Value;

const GMAIL_HOST: &str = "smtp.gmail.com";
const MICROSOFT_HOST: &str = "smtp.office365.com";
/// Microsoft's token URL, before and after the tenant.
const TOKEN_URL: (&str, &str) = ("https://login.microsoftonline.com/", "/oauth2/v2.0/token");

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum MailProvider {
    Smtp,
    Gmail,
    Microsoft,
}

impl MailProvider {
    pub(super) const ALL: [Self; 3] = [Self::Smtp, Self::Gmail, Self::Microsoft];

    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Smtp => "smtp",
            Self::Gmail => "gmail",
            Self::Microsoft => "microsoft",
        }
    }

    pub(super) fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|provider| provider.name() == name)
    }

    pub(super) const fn title(self) -> &'static str {
        match self {
            Self::Smtp => "SMTP",
            Self::Gmail => "Gmail",
            Self::Microsoft => "Microsoft 365",
        }
    }

    pub(super) fn in_use(view: &ConfigView) -> Self {
        if !value(view, "smtp_oauth_token_url").is_empty() {
            Self::Microsoft
        } else if value(view, "smtp_host") == GMAIL_HOST {
            Self::Gmail
        } else {
            Self::Smtp
        }
    }

    /// The value with which a field of this provider's form opens.
    pub(super) fn initial(self, view: &ConfigView, name: &str) -> String {
        let is_shared = matches!(name, "from" | "public_url") || is_locked(view, name);
        if is_set(view, name) && (is_shared || self == Self::in_use(view)) {
            return value(view, name);
        }

        let preset = match (name, self) {
            ("smtp_host", Self::Gmail) => GMAIL_HOST,
            ("smtp_host", Self::Microsoft) => MICROSOFT_HOST,
            // A node that sends through the default host shows it.
            ("smtp_host", _)
                if self == Self::in_use(view) && value(view, "transport") == "smtp" =>
            {
                return value(view, name);
            }
            ("smtp_port", _) => "587",
            ("smtp_tls", _) => "starttls",
            _ => "",
        };
        preset.to_owned()
    }
}

pub(super) fn setting<'a>(view: &'a ConfigView, name: &str) -> Option<&'a Setting> {
    view.get(&format!("mail.{name}"))
}

/// The value on this node; empty if there is none, and for a secret.
pub(super) fn value(view: &ConfigView, name: &str) -> String {
    match setting(view, name).map(|setting| &setting.value) {
        None | Some(Value::Null) => String::new(),
        Some(Value::String(text)) => text.clone(),
        Some(other) => other.to_string(),
    }
}

pub(super) fn is_set(view: &ConfigView, name: &str) -> bool {
    setting(view, name).is_some_and(|setting| setting.source != SettingSource::Default)
}

/// Whether this node's file or environment sets the key, so that the page cannot.
pub(super) fn is_locked(view: &ConfigView, name: &str) -> bool {
    setting(view, name).is_some_and(|setting| setting.source.is_local())
}

/// The nodes whose file or environment sets the key, such as `1, 3`.
pub(super) fn overriding_nodes(view: &ConfigView, name: &str) -> Option<String> {
    let nodes = setting(view, name)?.overridden_on.iter();
    let nodes: Vec<String> = nodes.map(u64::to_string).collect();
    (!nodes.is_empty()).then(|| nodes.join(", "))
}

/// The token URL for a tenant's id or domain. A whole URL stays as it is: Microsoft's national
/// clouds have their own.
pub(super) fn token_url(tenant: &str) -> Option<String> {
    if tenant.contains("://") {
        return Some(tenant.to_owned());
    }
    let is_label = |label: &str| {
        !label.is_empty() && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
    };
    let url = format!("{}{tenant}{}", TOKEN_URL.0, TOKEN_URL.1);
    tenant.split('.').all(is_label).then_some(url)
}

/// The inverse of [`token_url`].
pub(super) fn tenant(token_url: &str) -> &str {
    token_url.strip_circumfix(TOKEN_URL.0, TOKEN_URL.1).unwrap_or(token_url)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tenant_becomes_a_token_url_and_back() {
        let url = "https://login.microsoftonline.com/contoso.example/oauth2/v2.0/token";
        assert_eq!(token_url("contoso.example").as_deref(), Some(url));
        for typed in ["aaaabbbb-0000-cccc", "https://login.example/a/token"] {
            assert_eq!(token_url(typed).as_deref().map(tenant), Some(typed));
        }
        for bad in ["", "..", "a/b", "a?b", "a b", "a@b"] {
            assert_eq!(token_url(bad), None, "{bad}");
        }
    }
}
