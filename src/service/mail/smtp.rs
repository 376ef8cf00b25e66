//! Letters to a mail server, over SMTP.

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

use super::{Carrier, Mail, Undelivered, mime};

/// How long one step of a conversation with a mail server may take.
const STEP_TIMEOUT: Duration = Duration::from_secs(20);
/// How long a whole letter may take.
const LETTER_TIMEOUT: Duration = Duration::from_secs(60);

/// Which mail server, and how.
#[derive(Clone)]
pub struct SmtpOptions {
    /// Its host.
    pub host: String,
    /// Its port.
    pub port: u16,
    /// How the conversation is encrypted.
    pub tls: SmtpTls,
    /// Who signs in there, with which password.
    pub credentials: Option<(String, String)>,
}

/// How a conversation with a mail server is encrypted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum SmtpTls {
    /// Not at all: for a server on the same machine.
    None,
    /// From a command on; a server that has no such command is not used.
    StartTls,
    /// From the first byte.
    Tls,
}

/// Hands letters to a mail server.
pub struct SmtpCarrier {
    from: Mailbox,
    server: AsyncSmtpTransport<Tokio1Executor>,
}

impl SmtpCarrier {
    /// One who talks to this server.
    ///
    /// # Errors
    /// Where the host's name cannot be one, or the system has no certificates to trust.
    pub fn new(options: SmtpOptions, from: Mailbox) -> Result<Self, Undelivered> {
        let SmtpOptions {
            host,
            port,
            tls,
            credentials,
        } = options;
        let trusted = || {
            let parameters = TlsParameters::new(host.clone());
            parameters.map_err(|_| Undelivered::Carrier("TLS cannot be set up"))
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

impl Carrier for SmtpCarrier {
    fn carry<'a>(&'a self, mail: &'a Mail) -> BoxFuture<'a, Result<(), Undelivered>> {
        async move {
            let message = mime::message(mail, &self.from)?;
            let sending = async {
                let Err(error) = self.server.send(message).await else {
                    return Ok(());
                };
                let Some(code) = error.status().map(u16::from) else {
                    return Err(unanswered(&error));
                };
                // Servers say the same code of a letter and of whoever brings it: 454 of an address that they do not relay to, and
                // of themselves. If this one blames nobody else and can still be greeted, it was the letter, and others may go.
                let is_letter = is_about_emails(code)
                    && !blames_sender(&error)
                    && self.server.test_connection().await.unwrap_or(false);
                Err(if is_letter {
                    trouble(code)
                } else {
                    outage(code)
                })
            };
            let sent = tokio::time::timeout(LETTER_TIMEOUT, sending).await;
            sent.unwrap_or(Err(Undelivered::Carrier("the mail server took too long")))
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
fn unanswered(error: &lettre::transport::smtp::Error) -> Undelivered {
    Undelivered::Carrier(match error {
        _ if error.is_timeout() => "the mail server did not answer in time",
        _ if error.is_tls() => "TLS with the mail server failed",
        _ => "the mail server cannot be talked to",
    })
}

/// Whether a code can be about one letter (RFC 5321, RFC 4954). The others are about the conversation, or who may have one.
fn is_about_emails(code: u16) -> bool {
    !matches!(code, 421 | 500 | 502..=504 | 530 | 534 | 535 | 538)
}

/// What a code says of a letter. What the server said in words stays here.
fn trouble(code: u16) -> Undelivered {
    Undelivered::Letter(match code {
        400..=499 => Trouble::Postponed { code },
        _ => Trouble::Refused { code },
    })
}

/// What a code says that is not about the letter.
fn outage(code: u16) -> Undelivered {
    Undelivered::Carrier(match code {
        400..=499 => "the mail server is not at hand now",
        530 | 534 | 535 | 538 => "the mail server lets nobody in like that",
        500..=504 => "the mail server does not understand SMTP as it is spoken here",
        _ => "the mail server takes nothing from this node or this sender",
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

impl fmt::Debug for SmtpCarrier {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SmtpCarrier")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_is_about_the_letter_or_about_the_server() {
        for (code, expected) in [
            (451, Trouble::Postponed { code: 451 }),
            (454, Trouble::Postponed { code: 454 }),
            (501, Trouble::Refused { code: 501 }),
            (550, Trouble::Refused { code: 550 }),
        ] {
            assert!(is_about_emails(code), "{code}");
            assert_eq!(trouble(code), Undelivered::Letter(expected));
        }
        for code in [421, 500, 503, 535] {
            assert!(!is_about_emails(code), "{code}");
        }
    }

    #[test]
    fn a_password_shows_itself_to_nobody() {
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
