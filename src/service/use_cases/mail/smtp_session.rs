//! The steps of one SMTP session: connection, TLS, login, sender, recipient and message.
//!
//! It sends the commands one by one, because the meaning of a failure depends on the step. Before
//! `RCPT` the server knows nothing of the email, so a failure is an outage.

use std::{error::Error as _, io, iter, time::Duration};

use base64::{Engine, prelude::BASE64_STANDARD};
use lettre::{
    Address,
    message::Mailbox,
    transport::smtp::{
        Error,
        authentication::{Credentials, DEFAULT_MECHANISMS, Mechanism},
        client::{AsyncSmtpConnection, TlsParameters},
        commands::{Data, Mail, Rcpt},
        extension::ClientId,
        response::Response,
    },
};
use mesto_booking::model::{NO_REPLY, OutageReason};
use tokio::time::{Instant, timeout_at};

use super::{
    SendError, SmtpLogin, SmtpOptions, SmtpProblem, SmtpReport, SmtpTls, address_guard,
    oauth::TokenSource,
    smtp_reply::{RefusedItem, classify, password_retired},
    smtp_report::quote,
};

/// For each address of the server. A session with little time waits less, so that a silent address
/// leaves time for the next.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(20);
const SHORT_CONNECT_TIMEOUT: Duration = Duration::from_secs(4);
/// For the greeting and for each command (RFC 5321, section 4.5.3.2).
const COMMAND_TIMEOUT: Duration = Duration::from_secs(5 * 60);
/// For the reply to the final dot. Giving up sooner would send a second copy of an email that the
/// server is still checking.
const MESSAGE_TIMEOUT: Duration = Duration::from_secs(10 * 60);

/// The state that all sessions with one server share.
pub(super) struct SmtpServer {
    pub(super) options: SmtpOptions,
    pub(super) from: Mailbox,
    pub(super) tls: Option<TlsParameters>,
    /// Present if the login is OAuth.
    pub(super) tokens: Option<TokenSource>,
}

pub(super) struct SmtpSession<'a> {
    server: &'a SmtpServer,
    /// The end of a test.
    deadline: Option<Instant>,
    /// The end of the steps before the content of the email.
    ready_by: Option<Instant>,
    /// Every form in which a secret was sent, to be hidden in replies.
    secrets: Vec<String>,
}

impl<'a> SmtpSession<'a> {
    pub(super) fn new(server: &'a SmtpServer, deadline: Option<Instant>) -> Self {
        Self { server, deadline, ready_by: None, secrets: Vec::new() }
    }

    pub(super) fn ready_by(self, ready_by: Option<Instant>) -> Self {
        Self { ready_by, ..self }
    }

    /// A new connection on which the server has accepted the sender.
    pub(super) async fn open(&mut self) -> Result<AsyncSmtpConnection, SmtpReport> {
        let server = self.server;
        let mut connection = self.connect().await?;

        match (&server.options.login, &server.tokens) {
            (Some(SmtpLogin::Password { user, password }), _) => {
                self.log_in(&mut connection, user, password).await?;
            }
            (Some(SmtpLogin::OAuth2 { user, .. }), Some(tokens)) => {
                // A cached token may have been revoked, or may lack a permission that was granted
                // since.
                let first = self.log_in_with_token(&mut connection, user, tokens).await;
                if let Err((report, was_cached)) = first {
                    if !was_cached {
                        return Err(report);
                    }
                    connection = self.connect().await?;
                    let second = self.log_in_with_token(&mut connection, user, tokens).await;
                    second.map_err(|(report, _)| report)?;
                }
            }
            _ => {}
        }

        self.name_sender(&mut connection).await?;
        Ok(connection)
    }

    pub(super) async fn name_sender(
        &self,
        connection: &mut AsyncSmtpConnection,
    ) -> Result<(), SmtpReport> {
        let mail = Mail::new(Some(self.server.from.email.clone()), Vec::new());
        self.step(SmtpProblem::Sender, connection.command(mail)).await.map(drop)
    }

    /// Sends the email, and returns the server's final reply.
    pub(super) async fn transfer(
        &mut self,
        connection: &mut AsyncSmtpConnection,
        to: Address,
        message: &[u8],
    ) -> Result<String, SmtpReport> {
        let recipient = connection.command(Rcpt::new(to, Vec::new()));
        self.email_step(RefusedItem::Recipient, 2, COMMAND_TIMEOUT, recipient).await?;

        let data = connection.command(Data);
        self.email_step(RefusedItem::Message, 3, COMMAND_TIMEOUT, data).await?;

        // From here on the server may take the email, so it gets all the time that it needs.
        self.ready_by = None;
        let content = connection.message(message);
        match self.email_step(RefusedItem::Message, 2, MESSAGE_TIMEOUT, content).await {
            Ok(reply) => {
                let text: Vec<&str> = reply.message().collect();
                let reply = format!("{} {}", reply.code(), text.join(" "));
                Ok(quote(&reply, &self.secrets))
            }
            // Without a reply to the final dot, the server may have taken the email.
            Err(report) if report.error.trouble().code().is_none() => Err(SmtpReport {
                error: SendError::Unconfirmed,
                ..self.report(SmtpProblem::Unconfirmed)
            }),
            Err(report) => Err(report),
        }
    }

    pub(super) fn report(&self, problem: SmtpProblem) -> SmtpReport {
        let options = &self.server.options;
        SmtpReport::new(problem, &options.host, options.port)
    }

    async fn connect(&self) -> Result<AsyncSmtpConnection, SmtpReport> {
        let options = &self.server.options;
        let resolving = address_guard::resolve(
            &options.host,
            options.port,
            options.allowed_networks.as_deref(),
            options.tls == SmtpTls::None && options.login.is_some(),
        );
        let addresses = self
            .within(COMMAND_TIMEOUT, resolving)
            .await
            .unwrap_or(Err(SmtpProblem::Unresolved))
            .map_err(|problem| self.report(problem))?;

        let name = ClientId::Domain(options.helo_name.clone());
        let tls_if = |mode| if options.tls == mode { self.server.tls.clone() } else { None };
        let end = self.deadline.or(self.ready_by);
        let has_little_time = end.is_some_and(|end| end < Instant::now() + 2 * CONNECT_TIMEOUT);
        let connect_timeout = if has_little_time { SHORT_CONNECT_TIMEOUT } else { CONNECT_TIMEOUT };
        let connecting = AsyncSmtpConnection::connect_tokio1(
            addresses.as_slice(),
            Some(connect_timeout),
            &name,
            tls_if(SmtpTls::Tls),
            None,
        );
        let mut connection = self.step(SmtpProblem::Greeting, connecting).await?;

        if let Some(tls) = tls_if(SmtpTls::StartTls) {
            self.step(SmtpProblem::Tls, connection.starttls(tls, &name)).await?;
        }
        Ok(connection)
    }

    async fn log_in(
        &mut self,
        connection: &mut AsyncSmtpConnection,
        user: &str,
        password: &str,
    ) -> Result<(), SmtpReport> {
        self.require_mechanism(connection, DEFAULT_MECHANISMS)?;

        // The password as PLAIN and as LOGIN send it, and in clear.
        self.secrets.extend([
            BASE64_STANDARD.encode(format!("\0{user}\0{password}")),
            BASE64_STANDARD.encode(password),
            password.to_owned(),
        ]);

        let credentials = Credentials::new(user.to_owned(), password.to_owned());
        let login = connection.auth(DEFAULT_MECHANISMS, &credentials);
        self.step(SmtpProblem::Password, login).await.map(drop)
    }

    /// The error also tells whether the server refused a token from the cache.
    async fn log_in_with_token(
        &mut self,
        connection: &mut AsyncSmtpConnection,
        user: &str,
        tokens: &TokenSource,
    ) -> Result<(), (SmtpReport, bool)> {
        self.require_mechanism(connection, &[Mechanism::Xoauth2])
            .map_err(|report| (report, false))?;

        let allowed = self.server.options.allowed_networks.as_deref();
        let token = self
            .within(COMMAND_TIMEOUT, tokens.token(allowed))
            .await
            .unwrap_or_else(|| Err(tokens.report(SmtpProblem::TokenUnreachable)))
            .map_err(|report| (report, false))?;

        let response =
            BASE64_STANDARD.encode(format!("user={user}\x01auth=Bearer {}\x01\x01", token.text));
        let command = format!("AUTH XOAUTH2 {response}\r\n");
        self.secrets.extend([response, token.text.clone()]);

        let login = async {
            let reply = connection.command(command).await?;
            // Google and Dovecot send their error as a challenge, and refuse after an empty line.
            // lettre's `auth` loses that reply.
            if reply.has_code(334) {
                return connection.command("\r\n").await;
            }
            Ok(reply)
        };

        match self.step(SmtpProblem::TokenRejected, login).await {
            Ok(_) => Ok(()),
            Err(report) if report.problem == SmtpProblem::TokenRejected => {
                self.within(COMMAND_TIMEOUT, tokens.forget(&token)).await;
                Err((report, token.is_cached))
            }
            Err(report) => Err((report, false)),
        }
    }

    /// Fails unless the server offers one of these login mechanisms.
    fn require_mechanism(
        &self,
        connection: &AsyncSmtpConnection,
        mechanisms: &[Mechanism],
    ) -> Result<(), SmtpReport> {
        match connection.server_info().get_auth_mechanism(mechanisms) {
            Some(_) => Ok(()),
            None => Err(self.report(SmtpProblem::NoLoginMethod)),
        }
    }

    /// Runs a step until the session's deadline, or for `limit` if there is none. `None` if the
    /// time runs out.
    async fn within<T>(&self, limit: Duration, step: impl Future<Output = T>) -> Option<T> {
        let end = self.deadline.unwrap_or_else(|| Instant::now() + limit);
        let end = self.ready_by.map_or(end, |ready_by| ready_by.min(end));
        timeout_at(end, Box::pin(step)).await.ok()
    }

    /// A step that is the same for every email. `refused` is the problem if the server refuses it.
    async fn step<T>(
        &self,
        refused: SmtpProblem,
        step: impl Future<Output = Result<T, Error>>,
    ) -> Result<T, SmtpReport> {
        let result = self
            .within(COMMAND_TIMEOUT, step)
            .await
            .ok_or_else(|| self.report(SmtpProblem::Timeout))?;
        result.map_err(|error| {
            let cause = refused.cause();
            self.failure(refused, &error, |code, _| {
                SendError::Unavailable(OutageReason { cause, code })
            })
        })
    }

    /// A step that depends on the email. It succeeds only if the reply's first digit is `class`.
    async fn email_step(
        &self,
        refused: RefusedItem,
        class: u16,
        limit: Duration,
        step: impl Future<Output = Result<Response, Error>>,
    ) -> Result<Response, SmtpReport> {
        let problem = match self.within(limit, step).await {
            Some(Ok(reply)) if u16::from(reply.code()) / 100 == class => return Ok(reply),
            Some(Err(error)) if error.status().is_some() => {
                let problem = match refused {
                    RefusedItem::Recipient => SmtpProblem::Recipient,
                    RefusedItem::Message => SmtpProblem::Message,
                };
                let classify = |code, text: &str| classify(refused, code, text);
                return Err(self.failure(problem, &error, classify));
            }
            Some(_) => SmtpProblem::Connection,
            None => SmtpProblem::Timeout,
        };

        // The server gave no usable reply, so nothing shows whose fault it is.
        Err(SmtpReport {
            error: SendError::Inconclusive { code: NO_REPLY, blames_account: false },
            ..self.report(problem)
        })
    }

    /// The report for one of lettre's errors. `classify` gives the meaning of a refusal from its
    /// code and text.
    fn failure(
        &self,
        refused: SmtpProblem,
        error: &Error,
        classify: impl FnOnce(u16, &str) -> SendError,
    ) -> SmtpReport {
        let text = causes(error).last().map_or_default(ToString::to_string);

        let Some(code) = error.status().map(u16::from) else {
            let problem = match error {
                // The server does not offer STARTTLS, or its login does not follow the mechanism.
                error if error.is_client() => refused,
                error if error.is_timeout() => SmtpProblem::Timeout,
                error if is_from_tls(error) => SmtpProblem::Tls,
                // The text would be whatever another kind of server has sent.
                error if error.is_response() => return self.report(SmtpProblem::Connection),
                _ => SmtpProblem::Connection,
            };
            return self.report(problem).quoting(&text, &self.secrets);
        };

        let has_password = matches!(self.server.options.login, Some(SmtpLogin::Password { .. }));
        let (problem, error) = if has_password && let Some(reason) = password_retired(code, &text) {
            (SmtpProblem::PasswordRetired, SendError::Unavailable(reason))
        } else {
            (refused, classify(code, &text))
        };
        let report = SmtpReport { error, ..self.report(problem) };
        report.quoting(&format!("{code} {text}"), &self.secrets)
    }
}

/// lettre reports a failed handshake as a connection error inside another, with the error of rustls
/// at the bottom.
fn is_from_tls(error: &Error) -> bool {
    let mut inner = causes(error).filter_map(|cause| cause.downcast_ref::<io::Error>()?.get_ref());
    error.is_tls() || inner.any(<dyn std::error::Error + Send + Sync>::is::<rustls::Error>)
}

fn causes(error: &Error) -> impl Iterator<Item = &(dyn std::error::Error + 'static)> {
    iter::successors(error.source(), |cause| (*cause).source())
}
