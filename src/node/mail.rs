//! A node's mail transports, which follow its live settings.
//!
//! While another member has a mail server, a node without one neither writes emails to files nor
//! drops them. It forwards those with a token, and as a leader with booking emails to send, it
//! hands over. Until that succeeds the emails wait, as in any outage.
//!
//! A node that has a mail server forwards the emails with a token that it fails to send.

mod erased;
mod forwarding;

use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use futures_util::{FutureExt as _, future::BoxFuture};
use mesto_booking::model::OutageCause;
use mesto_raft::Node;
use mesto_service::Service;
use mesto_service::shared::ticks::tick;
use mesto_service::shared::{Clock as _, MAIL_QUEUE_EMAILS, MailRoute, Replica, SystemClock};
use mesto_service::tasks::mail::mailer::Mailer;
use mesto_service::use_cases::{
    Email, FileTransport, FolderKind, MailQueue, QueueHost, SendError, TokenEmail, Transport,
};
use tokio::sync::watch;

use self::forwarding::{Forwarder, next_member};
use super::notes::NotesFile;
use super::settings::{Effective, LiveSettings, Route};
use super::supervisor::{CHECK_INTERVAL, supervise};

/// The pause after a handover has failed.
const HANDOVER_RETRY: Duration = Duration::from_secs(5);

pub(super) struct Mail {
    /// For emails with a token.
    pub(super) queue: Arc<MailQueue>,
    settings: Arc<LiveSettings>,
    replica: Arc<dyn Replica>,
    notes: Arc<NotesFile>,
    /// Whether the mailer has had an email that only another member can send.
    is_holding: AtomicBool,
    /// Set once the node serves.
    forwarder: OnceLock<Forwarder>,
}

impl Mail {
    /// Starts the task of the mail queue.
    pub(super) fn start(
        settings: Arc<LiveSettings>,
        replica: Arc<dyn Replica>,
        notes: Arc<NotesFile>,
    ) -> Arc<Self> {
        let mail = Arc::new(Self {
            queue: Arc::new(MailQueue::new(0)),
            settings,
            replica,
            notes,
            is_holding: AtomicBool::new(false),
            forwarder: OnceLock::new(),
        });

        mail.size_queue();

        let transport = mail.transport(FolderKind::Tokens);
        tokio::spawn(Arc::clone(&mail.queue).run(transport, Arc::clone(&mail) as _));
        mail
    }

    fn transport(self: &Arc<Self>, kind: FolderKind) -> Arc<dyn Transport> {
        Arc::new(LiveTransport(Arc::clone(self), kind))
    }

    /// Whether this node leaves its emails to another member, which has a mail server.
    fn defers(&self, current: &Effective) -> bool {
        if matches!(current.route, Route::Server(_)) || current.is_copy() {
            return false;
        }

        self.note_servers();
        let notes = self.notes.lock();
        let mut servers = notes.mail_servers.values();
        servers.any(|is_in_file| *is_in_file || current.stores_mail_server())
    }

    /// Updates the notes on which other members have a mail server. A member without a report
    /// keeps its note.
    fn note_servers(&self) {
        let members = self.replica.cluster().nodes;
        let reports = self.replica.member_reports();
        let servers = &mut self.notes.lock().mail_servers;

        for (id, report) in reports {
            if matches!(report.mail, MailRoute::Smtp | MailRoute::Incomplete) {
                servers.insert(id, report.overrides.contains("mail.transport"));
            } else {
                servers.remove(&id);
            }
        }

        servers.retain(|id, _| members.iter().any(|member| member.id == *id && !member.read_only));
    }

    /// Whether mail is off here, and no other member sends it for this node.
    fn is_off(&self, current: &Effective) -> bool {
        matches!(current.route, Route::Off) && !self.defers(current)
    }

    fn size_queue(&self) {
        let is_off = self.is_off(&self.settings.current());
        self.queue.set_capacity(if is_off { 0 } else { MAIL_QUEUE_EMAILS });
    }

    /// Sends an email that is in no queue.
    pub(super) async fn send(&self, email: &Email, kind: FolderKind) -> Result<(), SendError> {
        let current = self.settings.current();
        match (&current.route, kind) {
            (Route::Server(server), _) => server.send(email).await,
            _ if self.defers(&current) => {
                self.is_holding.store(true, Ordering::Relaxed);
                Err(SendError::unavailable(OutageCause::Connection))
            }
            // The default folder is in the data directory.
            (Route::Files { .. }, _)
                if current.config.mail.spool.is_none() && self.replica.has_lost_directory() =>
            {
                Err(SendError::unavailable(OutageCause::Folder))
            }
            (Route::Files { tokens, .. }, FolderKind::Tokens) => self.write_to(tokens, email).await,
            (Route::Files { bookings, .. }, FolderKind::Bookings) => {
                self.write_to(bookings, email).await
            }
            (Route::Broken(_), _) => Err(SendError::unavailable(OutageCause::Login)),
            (Route::Off, _) => Err(SendError::unavailable(OutageCause::Connection)),
        }
    }

    async fn write_to(&self, folder: &FileTransport, email: &Email) -> Result<(), SendError> {
        let mut accounts = Vec::new();
        let read = self.replica.view(&mut |store, _| accounts = erased::accounts_in(store, email));
        read.map_err(|_| SendError::unavailable(OutageCause::Folder))?;
        folder.write(email, &accounts).await
    }

    /// See [`erased::sweep`].
    pub(super) async fn forget_erased(self: Arc<Self>, data_dir: PathBuf) {
        let folder = self.settings.current().config.mail_folder(&data_dir);
        erased::sweep(folder, Arc::clone(&self.replica)).await;
    }

    /// Runs the mailer with the current settings until it is stopped.
    pub(super) async fn run_mailer(
        self: Arc<Self>,
        service: Arc<Service>,
        stop: watch::Receiver<bool>,
    ) {
        let wanted = || {
            let current = self.settings.current();
            let runs = !self.is_off(&current);
            runs.then(|| (current.origin.clone(), current.config.mail.max_emails_per_second))
        };

        let run = |(origin, emails_per_second), stop| {
            let mailer = Mailer {
                service: Arc::clone(&service),
                transport: self.transport(FolderKind::Bookings),
                token_transport: self.transport(FolderKind::Tokens),
                origin,
                emails_per_second,
            };
            mailer.run(stop)
        };

        supervise(wanted, run, stop).await;
    }

    /// Passes emails on while this node cannot attempt them, and takes those of the others.
    pub(super) async fn pass_on(self: Arc<Self>, node: Node, service: Arc<Service>) {
        let receiver = Arc::downgrade(&service);
        let settings = Arc::downgrade(&self.settings);
        let forwarder = Forwarder::start(node.clone(), move |message| {
            let current = settings.upgrade().map(|settings| settings.current());
            current.is_some_and(|current| matches!(current.route, Route::Server(_)))
                && receiver.upgrade().is_some_and(|service| service.queue_forwarded_email(message))
        });
        let forwarder = self.forwarder.get_or_init(|| forwarder);

        loop {
            tick(CHECK_INTERVAL).await;
            self.size_queue();
            self.note_servers();

            let is_holding = self.is_holding.load(Ordering::Relaxed);
            let defers = self.defers(&self.settings.current());
            if !defers || !self.replica.leads() {
                self.is_holding.store(false, Ordering::Relaxed);
            }

            if defers && let Some(sender) = self.sender() {
                self.forward_queue(forwarder, sender).await;
                if is_holding && self.replica.leads() {
                    hand_over(&node, sender).await;
                }
            } else if self.queue.status().is_blocked
                && let Some(member) = next_member(&*self.replica)
            {
                self.forward_queue(forwarder, member).await;
            }
        }
    }

    /// Sends the queued emails to the member `sender`. The first one that it does not take goes
    /// back into the queue.
    async fn forward_queue(&self, forwarder: &Forwarder, sender: u64) {
        while let Some(email) = self.queue.take() {
            if !forwarder.send(sender, &email).await {
                if self.queue.push(email).is_err() {
                    tracing::warn!("dropped an email: the mail queue is full");
                }
                break;
            }
        }
    }

    /// A voter that is ready and has a mail server.
    fn sender(&self) -> Option<u64> {
        let reports = self.replica.member_reports();
        let has_server = |id| reports.get(&id).is_some_and(|report| report.mail == MailRoute::Smtp);
        let mut members = self.replica.cluster().nodes.into_iter();
        let found = members
            .find(|member| member.voter && member.problem.is_none() && has_server(member.id));
        found.map(|member| member.id)
    }
}

impl QueueHost for Mail {
    fn public_url(&self) -> Option<String> {
        let current = self.settings.current();
        let waits = self.defers(&current);
        if waits { None } else { Some(current.origin.public_url.clone()) }
    }

    fn now_ms(&self) -> u64 {
        self.replica.corrected_ms(SystemClock.now_ms())
    }

    fn forward<'a>(&'a self, email: &'a TokenEmail) -> BoxFuture<'a, bool> {
        Box::pin(async move {
            match (self.forwarder.get(), next_member(&*self.replica)) {
                (Some(forwarder), Some(member)) => forwarder.send(member, email).await,
                _ => false,
            }
        })
    }
}

/// Transfers leadership to the member `sender`, because only the leader sends booking emails.
async fn hand_over(node: &Node, sender: u64) {
    tracing::warn!(to = sender, "this node has no mail server, so it hands over to one that has");
    if let Err(error) = node.transfer_leader(Some(sender)).await {
        tracing::warn!(%error, "cannot hand over; emails wait");
        tokio::time::sleep(HANDOVER_RETRY).await;
    }
}

/// A transport that sends each email by the route in effect at that moment.
struct LiveTransport(Arc<Mail>, FolderKind);

impl std::fmt::Debug for LiveTransport {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("LiveTransport")
    }
}

impl Transport for LiveTransport {
    fn send<'a>(&'a self, email: &'a Email) -> BoxFuture<'a, Result<(), SendError>> {
        self.0.send(email, self.1).boxed()
    }

    fn send_promptly<'a>(
        &'a self,
        email: &'a Email,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<(), SendError>> {
        Box::pin(async move {
            let current = self.0.settings.current();
            match &current.route {
                Route::Server(server) => server.send_promptly(email, timeout).await,
                _ => self.send(email).await,
            }
        })
    }
}
