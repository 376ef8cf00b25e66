//! The SMTP transport: sends the emails of the mailer and the queue, and tests the settings.
//!
//! A connection is used again only after a complete success: any other may have a reply
//! outstanding, which the next email would take for its own.

use std::{fmt, sync::Arc, time::Duration};

use futures_util::{FutureExt, TryFutureExt, future::BoxFuture};
use lettre::{
    Address,
    message::Mailbox,
    transport::smtp::client::{AsyncSmtpConnection, TlsParameters},
};
use mesto_booking::model::{MailFailure, OutageCause};
use parking_lot::Mutex;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::{Instant, timeout, timeout_at};

use super::{
    Email, SendError, SmtpLogin, SmtpOptions, SmtpProblem, SmtpReport, SmtpTls, Transport, mime,
    oauth::{TokenSource, parse_token_url},
    outage_advice,
    smtp_session::{SmtpServer, SmtpSession},
};
use crate::shared::boxed;

/// The most connections at a time. Exchange Online allows one mailbox no more.
pub(crate) const MAX_CONNECTIONS: usize = 3;
/// How long an idle connection is kept, and how long it may take to show that it still works.
const IDLE: Duration = Duration::from_secs(5);
/// For the whole of a test.
const TEST_TIMEOUT: Duration = Duration::from_secs(10);
const ADVICE_INTERVAL: Duration = Duration::from_secs(5 * 60);

pub struct SmtpTransport {
    server: SmtpServer,
    /// Each email in progress holds a permit. The idle connection needs none, because the next
    /// email takes it.
    permits: Arc<Semaphore>,
    /// A connection between two emails, and since when.
    idle: Arc<Mutex<Option<(AsyncSmtpConnection, Instant)>>>,
    /// When the log last got advice about an outage.
    advised_at: Mutex<Option<Instant>>,
}

impl SmtpTransport {
    /// Fails if a name or the token URL is invalid. It does not connect.
    pub fn new(options: SmtpOptions, from: Mailbox) -> Result<Self, SmtpReport> {
        let report = |problem| SmtpReport::new(problem, &options.host, options.port);

        let (user, tokens) = match &options.login {
            None => ("", None),
            Some(SmtpLogin::Password { user, .. }) => (user.as_str(), None),
            Some(SmtpLogin::OAuth2 { user, token_url, client_id, client_secret, scope }) => {
                let url = parse_token_url(token_url)
                    .ok_or_else(|| report(SmtpProblem::InvalidTokenUrl))?;
                let tokens = TokenSource::new(url, client_id, client_secret, scope);
                (user.as_str(), Some(tokens))
            }
        };

        // A line break would start another command.
        let names = [user, &options.host, &options.helo_name];
        if names.iter().any(|name| name.contains(char::is_control)) {
            return Err(report(SmtpProblem::InvalidName));
        }

        let tls = if options.tls == SmtpTls::None {
            None
        } else {
            let parameters = TlsParameters::new(options.host.clone())
                .map_err(|error| report(SmtpProblem::Tls).quoting(&error.to_string(), &[]))?;
            Some(parameters)
        };

        Ok(Self {
            server: SmtpServer { options, from, tls, tokens },
            permits: Arc::new(Semaphore::new(MAX_CONNECTIONS)),
            idle: Arc::default(),
            advised_at: Mutex::default(),
        })
    }

    /// Connects, sets up TLS, logs in, names the sender and quits, within ten seconds. It sends no
    /// email.
    #[boxed]
    pub async fn check(&self) -> Result<(), SmtpReport> {
        let mut session = SmtpSession::new(&self.server, Some(Instant::now() + TEST_TIMEOUT));
        quit(Box::pin(session.open()).await?, None);
        Ok(())
    }

    /// Sends one email over a new connection, within ten seconds. Returns the server's final reply,
    /// such as `250 2.0.0 queued`.
    #[boxed]
    pub async fn send_reporting(&self, email: &Email) -> Result<String, SmtpReport> {
        let mut session = SmtpSession::new(&self.server, Some(Instant::now() + TEST_TIMEOUT));
        let (to, message) =
            self.prepare(email).map_err(|_| session.report(SmtpProblem::Recipient))?;

        let mut connection = Box::pin(session.open()).await?;
        let result = session.transfer(&mut connection, to, &message).await;
        match &result {
            Ok(_) => quit(connection, None),
            Err(report) => close(connection, report.error, None),
        }
        result
    }

    /// The recipient's address and the bytes of the message.
    fn prepare(&self, email: &Email) -> Result<(Address, Vec<u8>), SendError> {
        let message = mime::message(email, &self.server.from)?.formatted();
        let to = email.to.parse().map_err(|_| SendError::Rejected(MailFailure::Malformed))?;
        Ok((to, message))
    }

    /// A connection on which the server has accepted the sender.
    async fn begin(
        &self,
        session: &mut SmtpSession<'_>,
    ) -> Result<AsyncSmtpConnection, SmtpReport> {
        let idle = self.idle.lock().take();
        // The server may have closed it, or may limit the emails of one connection.
        if let Some((mut connection, _)) = idle
            && let Ok(Ok(())) = timeout(IDLE, session.name_sender(&mut connection)).await
        {
            return Ok(connection);
        }
        session.open().await
    }

    /// Sends an email. With `ready_by`, the server must ask for its content by then.
    async fn deliver(&self, email: &Email, ready_by: Option<Instant>) -> Result<(), SendError> {
        let (to, message) = self.prepare(email)?;

        // Other emails may hold every connection to a server that hangs.
        let acquiring = Arc::clone(&self.permits).acquire_owned();
        let permit = match ready_by {
            Some(end) => timeout_at(end, acquiring)
                .await
                .map_err(|_| SendError::unavailable(OutageCause::Timeout))?
                .ok(),
            None => acquiring.await.ok(),
        };

        let mut session = SmtpSession::new(&self.server, None).ready_by(ready_by);
        let mut connection =
            Box::pin(self.begin(&mut session)).await.map_err(|report| report.error)?;

        match session.transfer(&mut connection, to, &message).await {
            Ok(_) => {
                self.keep(connection, permit);
                Ok(())
            }
            Err(report) => {
                close(connection, report.error, permit);
                Err(report.error)
            }
        }
    }

    /// Keeps a connection for the next email, and closes it if none comes.
    fn keep(&self, connection: AsyncSmtpConnection, permit: Option<OwnedSemaphorePermit>) {
        let replaced = self.idle.lock().replace((connection, Instant::now()));
        if let Some((replaced, _)) = replaced {
            quit(replaced, permit);
        }

        let idle = Arc::clone(&self.idle);
        tokio::spawn(async move {
            tokio::time::sleep(IDLE).await;
            let unused = idle.lock().take_if(|(_, since)| since.elapsed() >= IDLE);
            if let Some((connection, _)) = unused {
                quit(connection, None);
            }
        });
    }

    /// Logs the advice for an outage that its cause and code do not explain.
    fn advise(&self, error: &SendError) {
        let mut advised_at = self.advised_at.lock();
        if let SendError::Unavailable(reason) = error
            && let Some(advice) = outage_advice(*reason)
            && advised_at.is_none_or(|at| at.elapsed() > ADVICE_INTERVAL)
        {
            tracing::warn!("mail outage: {advice}");
            *advised_at = Some(Instant::now());
        }
    }
}

impl Transport for SmtpTransport {
    fn send<'a>(&'a self, email: &'a Email) -> BoxFuture<'a, Result<(), SendError>> {
        self.deliver(email, None).inspect_err(|error| self.advise(error)).boxed()
    }

    fn send_promptly<'a>(
        &'a self,
        email: &'a Email,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<(), SendError>> {
        let ready_by = Instant::now() + timeout;
        self.deliver(email, Some(ready_by)).inspect_err(|error| self.advise(error)).boxed()
    }
}

/// Says goodbye in the background. The permit is held until the connection has ended.
fn quit(mut connection: AsyncSmtpConnection, permit: Option<OwnedSemaphorePermit>) {
    tokio::spawn(async move {
        let _ = timeout(IDLE, connection.abort()).await;
        drop((connection, permit));
    });
}

/// Says goodbye only to a server that has replied.
fn close(connection: AsyncSmtpConnection, error: SendError, permit: Option<OwnedSemaphorePermit>) {
    if error.trouble().code().is_some() {
        quit(connection, permit);
    }
}

impl fmt::Debug for SmtpTransport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SmtpTransport")
    }
}
