//! Explains a failed SMTP test: the step, the server's reply and the likely remedy.
//!
//! A reply may name people, so a report goes to that person and never to a log.

use std::fmt;

use mesto_booking::model::OutageCause;

use super::SendError;

/// The most characters of a reply that are quoted.
const QUOTE_CHARS: usize = 400;
/// A word that shares so many bytes in a row with a secret is hidden, because a server may echo a
/// part of a command.
const SECRET_RUN_BYTES: usize = 12;
const HIDDEN: &str = "[hidden]";

/// Why a session failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SmtpProblem {
    /// The host, the `EHLO` name or the user cannot be used in SMTP.
    InvalidName,
    InvalidTokenUrl,
    Unresolved,
    /// The address guard refuses every address of the host.
    Forbidden,
    /// The address guard refuses a login without TLS.
    Unencrypted,
    Connection,
    Timeout,
    Tls,
    Greeting,
    /// The server offers no mechanism for this kind of login.
    NoLoginMethod,
    Password,
    /// Microsoft 365 takes no password for this mailbox, right or wrong.
    PasswordRetired,
    /// The token endpoint does not respond.
    TokenUnreachable,
    /// The token endpoint gives no token.
    TokenRefused,
    /// The mail server does not accept the token.
    TokenRejected,
    Sender,
    Recipient,
    Message,
    /// The server got the whole email and did not reply.
    Unconfirmed,
}

impl SmtpProblem {
    const ALL: [Self; 19] = [
        Self::InvalidName,
        Self::InvalidTokenUrl,
        Self::Unresolved,
        Self::Forbidden,
        Self::Unencrypted,
        Self::Connection,
        Self::Timeout,
        Self::Tls,
        Self::Greeting,
        Self::NoLoginMethod,
        Self::Password,
        Self::PasswordRetired,
        Self::TokenUnreachable,
        Self::TokenRefused,
        Self::TokenRejected,
        Self::Sender,
        Self::Recipient,
        Self::Message,
        Self::Unconfirmed,
    ];

    /// The problem of a report that an error carries as its text, so that a page can translate it.
    pub fn of_report(text: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|problem| text.ends_with(problem.words().1))
    }

    /// The failed step, which the server's name follows, and the likely remedy.
    const fn words(self) -> (&'static str, &'static str) {
        match self {
            Self::InvalidName => (
                "cannot use the settings for",
                "write the host as a name or an IP address alone, and the user and the EHLO name on one line",
            ),
            Self::InvalidTokenUrl => (
                "cannot use the token URL for",
                "give an https URL without a user or password (http works only on loopback)",
            ),
            Self::Unresolved => ("cannot find the address of", "check the host name"),
            Self::Forbidden => (
                "may not connect to",
                "its address is not public, so the operator must add it to webhooks.allowed_networks or set the server with `mesto config set`",
            ),
            Self::Unencrypted => (
                "will not log in without encryption to",
                "its address is public, so choose STARTTLS or TLS",
            ),
            Self::Connection => {
                ("cannot connect by SMTP to", "check the host, the port and the firewall")
            }
            Self::Timeout => (
                "got no answer in time from",
                "check the firewall, and that the encryption fits the port (STARTTLS on 587, TLS on 465)",
            ),
            Self::Tls => (
                "cannot set up TLS with",
                "check that the encryption fits the port (STARTTLS on 587, TLS on 465), and that the certificate is trusted and names the host",
            ),
            Self::Greeting => (
                "was turned away in the greeting by",
                "check that the server takes mail from this machine and accepts its EHLO name",
            ),
            Self::NoLoginMethod => (
                "found no fitting login method at",
                "turn on encryption, which most servers require for a login, or use the kind of login that the server offers",
            ),
            Self::Password => (
                "cannot log in to",
                "check the user and the password (Gmail needs an app password)",
            ),
            Self::PasswordRetired => (
                "cannot log in with a password to",
                "Microsoft 365 has turned off password login (basic authentication), so use XOAUTH2 with mail.smtp_oauth_token_url, mail.smtp_oauth_client_id and mail.smtp_oauth_client_secret",
            ),
            Self::TokenUnreachable => {
                ("cannot reach the OAuth token endpoint at", "check the token URL and the firewall")
            }
            Self::TokenRefused => (
                "got no OAuth token from",
                "check the tenant in the token URL, the client id and the client secret, which may have expired",
            ),
            Self::TokenRejected => (
                "cannot log in with XOAUTH2 to",
                "check that the application has the permission SMTP.SendAsApp and access to the mailbox, and that SMTP AUTH is on for the mailbox",
            ),
            Self::Sender => (
                "cannot send from the sender's address through",
                "check that the server needs no other login, and that the login may send as that address",
            ),
            Self::Recipient => (
                "cannot send to the recipient through",
                "check the address, and whether the server needs a login to relay",
            ),
            Self::Message => (
                "cannot hand the email to",
                "check that the login may send as the sender's address, and read the mail server's log",
            ),
            Self::Unconfirmed => (
                "sent the email but got no confirmation from",
                "it may still arrive, so look in the mailbox",
            ),
        }
    }

    /// The cause of the outage, if the problem is the same for every email.
    pub(super) const fn cause(self) -> OutageCause {
        match self {
            Self::InvalidName | Self::Unresolved | Self::Forbidden | Self::Connection => {
                OutageCause::Connection
            }
            Self::Timeout => OutageCause::Timeout,
            Self::Tls | Self::Unencrypted => OutageCause::Tls,
            Self::Greeting => OutageCause::Greeting,
            Self::InvalidTokenUrl
            | Self::NoLoginMethod
            | Self::Password
            | Self::PasswordRetired
            | Self::TokenUnreachable
            | Self::TokenRefused
            | Self::TokenRejected => OutageCause::Login,
            Self::Sender => OutageCause::Sender,
            Self::Recipient | Self::Message | Self::Unconfirmed => OutageCause::Messages,
        }
    }
}

/// A failed session. `Display` gives one English sentence, and the fields let a page translate it.
/// `Debug` shows only the problem.
#[derive(Clone, PartialEq, Eq)]
pub struct SmtpReport {
    pub problem: SmtpProblem,
    /// The host and port of the mail server, or of the token endpoint.
    pub server: String,
    /// The server's reply or the system's error: bounded, on one line, and without secrets.
    pub reply: Option<String>,
    /// The failure as the mailer sees it.
    pub(super) error: SendError,
}

impl SmtpReport {
    pub(super) fn new(problem: SmtpProblem, host: &str, port: u16) -> Self {
        Self {
            problem,
            server: quote(&format!("{host}:{port}"), &[]),
            reply: None,
            error: SendError::unavailable(problem.cause()),
        }
    }

    /// Adds a reply, made safe to show by [`quote`].
    pub(super) fn quoting(self, reply: &str, secrets: &[String]) -> Self {
        let reply = Some(quote(reply, secrets)).filter(|quoted| !quoted.is_empty());
        Self { reply, ..self }
    }
}

impl fmt::Display for SmtpReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (happened, remedy) = self.problem.words();
        write!(f, "Mesto {happened} {}", self.server)?;
        if let Some(reply) = &self.reply {
            write!(f, " (\"{reply}\")")?;
        }
        write!(f, "; {remedy}")
    }
}

impl fmt::Debug for SmtpReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "SmtpReport({:?})", self.problem)
    }
}

impl std::error::Error for SmtpReport {}

/// Makes another machine's text safe to show. `secrets` holds each secret in every form in which it
/// was sent.
pub(super) fn quote(text: &str, secrets: &[String]) -> String {
    let secrets = || secrets.iter().filter(|secret| !secret.is_empty());
    let text = secrets().fold(text.to_owned(), |text, secret| text.replace(secret, HIDDEN));

    // Shorten the text, and turn control characters and other symbols into spaces.
    let visible = |character: char| {
        if character.is_ascii_graphic() || character.is_alphanumeric() { character } else { ' ' }
    };
    let start: String = text.chars().take(QUOTE_CHARS).map(visible).collect();

    // Hide the words that hold a part of a secret.
    let is_secret = |word: &str| {
        let mut runs = secrets().flat_map(|secret| secret.as_bytes().windows(SECRET_RUN_BYTES));
        let of_word = word.as_bytes().windows(SECRET_RUN_BYTES);
        runs.any(|run| of_word.clone().any(|window| window == run))
    };
    let mut words: Vec<&str> =
        start.split_whitespace().map(|word| if is_secret(word) { HIDDEN } else { word }).collect();
    if text.chars().count() > QUOTE_CHARS {
        // The last word may be the start of a secret that was cut too short to be recognised.
        words.pop();
        words.push("...");
    }

    words.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn problem_is_recognised_in_its_report_whatever_the_reply() {
        let reply = SmtpProblem::InvalidName.words().1;
        for problem in SmtpProblem::ALL {
            let report = SmtpReport::new(problem, "mail.example", 25).quoting(reply, &[]);
            assert_eq!(SmtpProblem::of_report(&report.to_string()), Some(problem));
        }
        assert_eq!(SmtpProblem::of_report("mail is off"), None);
    }

    #[test]
    fn quote_is_one_bounded_line_without_secrets() {
        let secrets = ["pw".to_owned(), "AG1lc3RvAHBhc3N3b3JkMTIz".to_owned()];
        let quoted = |text: &str| quote(text, &secrets);
        assert_eq!(quoted("535 a\r\n\u{1b}[2J b\u{202e}"), "535 a [2J b");
        assert_eq!(quoted("535 pw is wrong"), "535 [hidden] is wrong");
        assert_eq!(
            quoted("500 \"AUTH PLAIN AG1lc3RvAHBhc3N3\" unknown"),
            "500 \"AUTH PLAIN [hidden] unknown"
        );
        let long = quoted(&"ошибка ".repeat(1_000));
        assert!(long.chars().count() <= QUOTE_CHARS + 4 && long.ends_with("ошибка ..."));
    }
}
