//! `[mail]`: the settings of outgoing email.

use std::path::PathBuf;

use mesto_service::shared::text;
use mesto_service::use_cases::SmtpTls;
use serde::{Deserialize, Serialize};

/// Overrides `mail.smtp_password`, the password for the mail server.
pub const SMTP_PASSWORD_VARIABLE: &str = "MESTO_SMTP_PASSWORD";
/// Overrides `mail.smtp_oauth_client_secret`.
pub const SMTP_CLIENT_SECRET_VARIABLE: &str = "MESTO_SMTP_OAUTH_CLIENT_SECRET";

#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields, default)]
pub struct MailSettings {
    /// The sender of emails.
    pub from: String,
    /// The public address of the pages, for links in emails; by default the `http` of the node that
    /// writes the email.
    pub public_url: Option<String>,
    /// The folder of the file transport; by default `mail` in the node's data. It belongs to one
    /// machine, so the cluster does not store it.
    #[serde(skip_serializing)]
    pub spool: Option<PathBuf>,
    pub transport: MailTransport,
    pub smtp_host: String,
    pub smtp_port: u16,
    pub smtp_tls: SmtpTls,
    /// The SMTP login, if the server needs one; with XOAUTH2, the mailbox.
    pub smtp_user: Option<String>,
    /// The token endpoint. With it, the login is by XOAUTH2 and not by a password.
    pub smtp_oauth_token_url: Option<String>,
    pub smtp_oauth_client_id: Option<String>,
    pub smtp_oauth_scope: String,
    /// The name for `EHLO`; by default the host of `public_url`, or the domain of `from`.
    pub smtp_helo_name: Option<String>,
    /// The most booking emails that are sent in a second.
    #[serde(alias = "max_letters_per_second")]
    pub max_emails_per_second: u32,
    /// How long a problem must last before the administrators are alerted; 0 for never.
    pub alert_after_s: u64,
}

/// How emails are delivered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum MailTransport {
    /// No email is sent, and requests that need one are refused.
    Off,
    /// Each email is written to a file.
    File,
    Smtp,
}

impl Default for MailSettings {
    fn default() -> Self {
        Self {
            from: "mesto@localhost".to_owned(),
            public_url: None,
            spool: None,
            transport: MailTransport::File,
            smtp_host: "localhost".to_owned(),
            smtp_port: 587,
            smtp_tls: SmtpTls::StartTls,
            smtp_user: None,
            smtp_oauth_token_url: None,
            smtp_oauth_client_id: None,
            smtp_oauth_scope: "https://outlook.office365.com/.default".to_owned(),
            smtp_helo_name: None,
            max_emails_per_second: 50,
            alert_after_s: 600,
        }
    }
}

impl MailSettings {
    /// Writes international domains in ASCII. A value that cannot be converted stays, and the
    /// checks refuse it.
    pub(super) fn convert_domains(&mut self) {
        if let Some(from) = text::ascii_mailbox(&self.from) {
            self.from = from;
        }
        if let Some(host) = text::ascii_host(&self.smtp_host) {
            self.smtp_host = host;
        }
        self.public_url = self.public_url.as_deref().map(text::ascii_url);
    }
}
