//! The settings of the SMTP transport: the server, its encryption and the login.

use std::fmt;

use lettre::message::Mailbox;
use url::Url;

use crate::shared::IpNetwork;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SmtpOptions {
    pub host: String,
    pub port: u16,
    pub tls: SmtpTls,
    pub login: Option<SmtpLogin>,
    /// The name for `EHLO`; see [`helo_name`].
    pub helo_name: String,
    /// `Some` if an administrator chose the server, and not the operator. The host and the token
    /// URL must then lead to public addresses or into these networks, and a login goes to a public
    /// address only over TLS.
    pub allowed_networks: Option<Vec<IpNetwork>>,
}

/// How the SMTP connection is encrypted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Deserialize, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub enum SmtpTls {
    /// Not at all: for a server on the same machine.
    None,
    /// After the STARTTLS command; a server that lacks it is not used.
    StartTls,
    /// From the first byte.
    Tls,
}

#[derive(Clone, PartialEq, Eq)]
pub enum SmtpLogin {
    Password {
        user: String,
        password: String,
    },
    /// XOAUTH2, with an access token from the client credentials grant (RFC 6749, section 4.4).
    OAuth2 {
        /// The mailbox that sends.
        user: String,
        /// Must be https, unless its host is a loopback address.
        token_url: String,
        client_id: String,
        client_secret: String,
        scope: String,
    },
}

impl fmt::Debug for SmtpLogin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Password { .. } => "Password",
            Self::OAuth2 { .. } => "OAuth2",
        })
    }
}

/// The default name for `EHLO`: the host of `public_url` if that is a fully qualified name, or else
/// the sender's domain.
pub fn helo_name(public_url: Option<&str>, from: &Mailbox) -> String {
    let url = public_url.and_then(|url| Url::parse(url).ok());
    url.as_ref()
        .and_then(Url::domain)
        .map(|host| host.trim_end_matches('.'))
        .filter(|host| host.contains('.'))
        .unwrap_or(from.email.domain())
        .to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn secrets_are_not_in_debug_output() {
        let user = "mesto".to_owned();
        let secret = "s3cret".to_owned();
        let password = SmtpLogin::Password { user: user.clone(), password: secret.clone() };
        let oauth = SmtpLogin::OAuth2 {
            user,
            token_url: "https://login.example/token".to_owned(),
            client_id: "id".to_owned(),
            client_secret: secret,
            scope: "mail".to_owned(),
        };
        for login in [password, oauth] {
            let options = SmtpOptions {
                host: "mail.example.com".to_owned(),
                port: 587,
                tls: SmtpTls::StartTls,
                login: Some(login),
                helo_name: "example.com".to_owned(),
                allowed_networks: None,
            };
            let shown = format!("{options:?}");
            assert!(shown.contains("587") && !shown.contains("s3cret"), "{shown}");
        }
    }
}
