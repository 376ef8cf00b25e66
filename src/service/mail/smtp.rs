//! The SMTP transport.

use std::{fmt, time::Duration};

use futures_util::{FutureExt, future::BoxFuture};
use lettre::{
    AsyncSmtpTransport, AsyncTransport, Tokio1Executor,
    message::Mailbox,
    transport::smtp::{
        PoolConfig,
        authentication::Credentials,
        client::{Tls, TlsParameters},
    },
};
use mesto_booking::mail::Trouble;

use super::{Email, SendError, Transport, mime};

/// How long one step of a conversation with a mail server may take.
const STEP_TIMEOUT: Duration = Duration::from_secs(20);
/// How long a whole email may take.
const EMAIL_TIMEOUT: Duration = Duration::from_secs(60);

#[derive(Clone)]
pub struct SmtpOptions {
    pub host: String,
    pub port: u16,
    pub tls: SmtpTls,
    /// The login and its password.
    pub credentials: Option<(String, String)>,
}

/// How the SMTP connection is encrypted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum SmtpTls {
    /// Not at all: for a server on the same machine.
    None,
    /// After the STARTTLS command; a server that lacks it is not used.
    StartTls,
    /// From the first byte.
    Tls,
}

pub struct SmtpTransport {
    from: Mailbox,
    server: AsyncSmtpTransport<Tokio1Executor>,
}

impl SmtpTransport {
    /// Fails if the host name is invalid, or the system has no certificates to trust.
    pub fn new(options: SmtpOptions, from: Mailbox) -> Result<Self, SendError> {
        let SmtpOptions {
            host,
            port,
            tls,
            credentials,
        } = options;
        let trusted = || {
            let parameters = TlsParameters::new(host.clone());
            parameters.map_err(|_| SendError::Unavailable("TLS cannot be set up"))
        };
        let tls = match tls {
            SmtpTls::None => Tls::None,
            SmtpTls::StartTls => Tls::Required(trusted()?),
            SmtpTls::Tls => Tls::Wrapper(trusted()?),
        };
        let pool = PoolConfig::new()
            .max_size(1)
            .idle_timeout(Duration::from_secs(10));
        let mut server = AsyncSmtpTransport::<Tokio1Executor>::builder_dangerous(&host)
            .port(port)
            .tls(tls)
            .timeout(Some(STEP_TIMEOUT))
            .pool_config(pool);
        if let Some((user, password)) = credentials {
            server = server.credentials(Credentials::new(user, password));
        }
        Ok(Self {
            from,
            server: server.build(),
        })
    }
}

impl Transport for SmtpTransport {
    fn send<'a>(&'a self, email: &'a Email) -> BoxFuture<'a, Result<(), SendError>> {
        async move {
            let message = mime::message(email, &self.from)?;
            let sending = async {
                let Err(error) = self.server.send(message).await else {
                    return Ok(());
                };
                let Some(code) = error.status().map(u16::from) else {
                    return Err(unanswered(&error));
                };
                // A code such as 454 can be about the recipient or about the server. If the reply does not blame the sender and the
                // server still accepts a greeting, the problem is with this email, and others may be sent.
                let is_this_email = can_be_about_one_email(code)
                    && !blames_sender(&error)
                    && self.server.test_connection().await.unwrap_or(false);
                Err(if is_this_email {
                    trouble(code)
                } else {
                    outage(code)
                })
            };
            let sent = tokio::time::timeout(EMAIL_TIMEOUT, sending).await;
            sent.unwrap_or(Err(SendError::Unavailable("the mail server took too long")))
        }
        .boxed()
    }
}

/// What servers say if it is the sender's address that they do not take: codes of RFC 3463 and of Exchange, and the words of Postfix.
const BLAMES_SENDER: [&str; 5] = [
    "5.1.7",
    "5.1.8",
    "5.7.60",
    "5.2.252",
    "sender address rejected",
];

fn blames_sender(error: &lettre::transport::smtp::Error) -> bool {
    let said = error.to_string().to_lowercase();
    BLAMES_SENDER.iter().any(|words| said.contains(words))
}

/// Why there was no answer.
fn unanswered(error: &lettre::transport::smtp::Error) -> SendError {
    SendError::Unavailable(match error {
        _ if error.is_timeout() => "the mail server did not answer in time",
        _ if error.is_tls() => "TLS with the mail server failed",
        _ => "cannot reach the mail server",
    })
}

/// Whether a code can be about one email (RFC 5321, RFC 4954). The others are about the session or the login.
fn can_be_about_one_email(code: u16) -> bool {
    !matches!(code, 421 | 500 | 502..=504 | 530 | 534 | 535 | 538)
}

/// The error for a code that is about one email. The text of the reply is left out.
fn trouble(code: u16) -> SendError {
    SendError::Rejected(match code {
        400..=499 => Trouble::Postponed { code },
        _ => Trouble::Refused { code },
    })
}

/// The error for a code that is about the server.
fn outage(code: u16) -> SendError {
    SendError::Unavailable(match code {
        400..=499 => "the mail server is temporarily unavailable",
        530 | 534 | 535 | 538 => "the mail server refused the login",
        500..=504 => "the mail server did not understand a command",
        _ => "the mail server refuses this node or this sender",
    })
}

impl fmt::Debug for SmtpOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SmtpOptions")
            .field("host", &self.host)
            .field("port", &self.port)
            .finish_non_exhaustive()
    }
}

impl fmt::Debug for SmtpTransport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SmtpTransport")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_is_about_the_email_or_about_the_server() {
        for (code, expected) in [
            (451, Trouble::Postponed { code: 451 }),
            (454, Trouble::Postponed { code: 454 }),
            (501, Trouble::Refused { code: 501 }),
            (550, Trouble::Refused { code: 550 }),
        ] {
            assert!(can_be_about_one_email(code), "{code}");
            assert_eq!(trouble(code), SendError::Rejected(expected));
        }
        for code in [421, 500, 503, 535] {
            assert!(!can_be_about_one_email(code), "{code}");
        }
    }

    #[test]
    fn the_password_is_not_in_debug_output() {
        let options = SmtpOptions {
            host: "mail.example.com".to_owned(),
            port: 587,
            tls: SmtpTls::StartTls,
            credentials: Some(("mesto".to_owned(), "s3cret".to_owned())),
        };
        let shown = format!("{options:?}");
        assert!(
            shown.contains("587") && !shown.contains("s3cret"),
            "{shown}"
        );
    }
}
