//! The mailer: the leader's task that sends the booking emails and invitations of the outbox.
//!
//! ```text
//! read barrier ─ retry failed emails ─ send a batch after the cursor ─ propose the new cursor ─ report an outage ─ repeat
//! ```
//!
//! Every email is sent at least once: the cursor advances only after the emails before it are sent
//! or recorded as failed. In an ordinary failover it is sent once: a node that is stopped finishes
//! its batch first, and a new leader waits a moment for the old leader's proposal to commit. If a
//! leader dies between sending and committing, at most one batch, `BATCH_EMAILS`, is sent twice,
//! with the same `Message-ID`, by which mail programs recognise duplicates. The other order,
//! committing before sending, would silently lose emails instead.
//!
//! The cursor does not wait for an email that fails or is slow: that email is recorded as waiting,
//! and a slow attempt continues in the background. So an outage fills the list of waiting emails,
//! which every node can show. Only a full list stops the cursor. A few bad recipients can fill it
//! too, so the mailer then tries the later emails of others: one that is accepted shows that there
//! is no outage.
//!
//! The list also holds the emails that are over a rate limit, and those of an account that has had
//! its turn while others wait. Of the emails with the same [`Thread`]s, it keeps the last.

mod retries;

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    sync::Arc,
    time::Duration,
};

use mesto_booking::model::mail::max_failed_emails;
use mesto_booking::model::{MAX_AGE_MS, MailFailure, NO_REPLY, SendAttempt};
use mesto_booking::rules::mail::notification::Thread;
use mesto_booking::values::ids::index_of;
use mesto_booking::values::{EmailId, UserId};
use tokio::{
    sync::watch,
    task::JoinHandle,
    time::{Instant, timeout},
};

use super::backlog::Backlog;
use super::due::Retry;
use crate::shared::entropy::random;
use crate::shared::ticks::tick;
use crate::shared::{Context, Failure, boxed};
use crate::tasks::mail::outbox::retry_in_ms;
use crate::use_cases::mail::plan::{Delivery, cause_of};
use crate::use_cases::mail::smtp::MAX_CONNECTIONS;
use crate::use_cases::{
    Item, MailHealth, Recipient, SendError, Service, StatedOrigin, Throttled, Transport, mail,
};

/// The most emails that are sent before the cursor is proposed.
const BATCH_EMAILS: usize = 16;
/// A batch starts no further email after this time, and waits no longer for one.
const BATCH_TIME: Duration = Duration::from_secs(2);
/// The maximum number of slow attempts that continue in the background. One connection is left to
/// password resets.
const MAX_SLOW: usize = MAX_CONNECTIONS - 1;
/// How many records without an email are skipped before the cursor is worth a log entry.
const QUIET_RECORDS: u64 = 4_096;
/// How long a new leader waits for the old leader's last proposal.
const TAKEOVER: Duration = Duration::from_secs(1);
/// How often a node checks whether it leads, and whether a retry is due.
const POLL: Duration = Duration::from_millis(500);
/// The least time between two batches, however much is booked.
const PAUSE: Duration = Duration::from_millis(50);
/// How often the email at the cursor is tried while the list of waiting emails is full.
const FULL_WAIT: Duration = Duration::from_secs(30);
/// How often the log repeats that an outage lasts.
const WARNING_INTERVAL: Duration = Duration::from_secs(300);

/// The failure that is recorded for an email that has not had its turn, or no reply yet.
const UNSENT: MailFailure = MailFailure::Postponed { code: NO_REPLY };

pub struct Mailer {
    pub service: Arc<Service>,
    pub transport: Arc<dyn Transport>,
    /// For invitations. The file transport keeps emails with a token in a folder of their own.
    pub token_transport: Arc<dyn Transport>,
    pub origin: StatedOrigin,
    /// The rate limit.
    pub emails_per_second: u32,
}

/// The mailer's memory while its node leads.
struct Term {
    began: Instant,
    /// Up to here the ledger has nothing to send.
    looked: u64,
    backlog: Backlog,
    /// The account that caused the last emails, and how many in a row.
    streak: (Option<UserId>, usize),
    /// Whether the last batch only set emails aside, to reach those of another account. Retries
    /// wait until then.
    is_making_way: bool,
    /// The emails that this leader has put on the waiting list.
    waiting: BTreeMap<Vec<Thread>, EmailId>,
    /// How many of them each account has caused over a rate limit, since the list was last short.
    throttled: BTreeMap<Option<UserId>, usize>,
    health: MailHealth,
    retries: VecDeque<Retry>,
    next_retry_scan: Instant,
    /// Whether a full list may have stopped the cursor since it was last at the end of the ledger.
    /// Then no email is too old.
    is_catching_up: bool,
    /// When to try the email at which a full list has stopped the cursor.
    blocked_until: Instant,
    /// How far the ledger has been searched for other recipients while the cursor was stopped.
    looked_ahead: u64,
    /// The emails after the cursor that this search has sent.
    sent_ahead: BTreeSet<EmailId>,
    warned_at: Option<Instant>,
    slow: Vec<Sending>,
}

/// An attempt in progress.
struct Sending {
    email: Delivery,
    began: Instant,
    task: JoinHandle<Result<(), SendError>>,
}

/// The result of an attempt.
struct Tried {
    result: Result<(), SendError>,
    /// Whether the result is about this email, and not possibly part of an outage.
    is_conclusive: bool,
}

/// The results of a batch so far.
#[derive(Default)]
struct BatchProgress {
    /// The free places on the waiting list.
    room: u16,
    /// How many emails were attempted.
    sent: usize,
    /// The emails that were not sent, to be proposed with the cursor.
    failed: Vec<SendAttempt>,
    /// How many of those will not be retried.
    given_up: usize,
    /// The threads that have a newer email, with its id if that waits too.
    threads: Vec<(Vec<Thread>, Option<EmailId>)>,
    /// The email at which the batch stopped early. The cursor must not pass it.
    stopped_at: Option<EmailId>,
}

/// An email of a batch that was not sent.
struct Unsent {
    attempt: SendAttempt,
    /// Whether it may be given up if the waiting list is full.
    may_give_up: bool,
}

impl Unsent {
    /// An email that has not failed, and waits for its turn or for a reply.
    fn waiting(email: EmailId) -> Self {
        Self { attempt: failed_attempt(email, UNSENT, 0), may_give_up: false }
    }
}

impl Term {
    fn new() -> Self {
        let now = Instant::now();
        Self {
            began: now,
            looked: 0,
            backlog: Backlog::default(),
            streak: (None, 0),
            is_making_way: false,
            waiting: BTreeMap::new(),
            throttled: BTreeMap::new(),
            health: MailHealth::default(),
            retries: VecDeque::new(),
            next_retry_scan: now,
            is_catching_up: false,
            blocked_until: now,
            looked_ahead: 0,
            sent_ahead: BTreeSet::new(),
            warned_at: None,
            slow: Vec::new(),
        }
    }

    /// Whether the account that caused the email has had a batch, and another's email waits behind
    /// it.
    fn has_had_turn(&self, email: &Delivery) -> bool {
        let (account, emails) = self.streak;
        account.is_some()
            && account == cause_of(&email.event)
            && emails >= BATCH_EMAILS
            && self.backlog.has_others_after(&email.event)
    }

    /// Whether an email that is over a rate limit gets a place on the waiting list, which has
    /// `room` of `limit` places left. An account with more than a sixteenth floods, and must leave
    /// half of them to the emails of others. All rate limits together must leave an eighth.
    fn may_wait(&mut self, email: &Delivery, room: u16, limit: u16) -> bool {
        if email.threads().is_some_and(|threads| self.waiting.contains_key(&threads)) {
            return true;
        }

        let count = self.throttled.entry(cause_of(&email.event)).or_default();
        *count += 1;
        let is_flood = *count > usize::from(limit / 16);
        let reserved = if is_flood { limit / 2 } else { limit / 8 };
        room > reserved
    }

    fn extend_streak(&mut self, email: &Delivery) {
        let cause = cause_of(&email.event);
        let (account, emails) = self.streak;
        self.streak = (cause, if account == cause { emails + 1 } else { 1 });
    }

    /// One recipient has one attempt at a time, so that their emails keep their order and cannot
    /// take every connection.
    fn has_connection_for(&self, to: &Recipient) -> bool {
        self.slow.len() < MAX_SLOW
            && self.slow.iter().all(|sending| sending.email.to.address != to.address)
    }
}

impl Mailer {
    /// Runs until it is stopped, and finishes the work in progress before returning.
    #[boxed]
    pub async fn run(self, mut stop: watch::Receiver<bool>) {
        let mut applied = self.service.replica().applied();
        let mut term = None::<Term>;

        while !*stop.borrow() {
            let mut wait = tick(POLL);
            if self.service.replica().leads() {
                let term = term.get_or_insert_with(Term::new);
                if term.began.elapsed() >= TAKEOVER {
                    match Box::pin(self.turn(term)).await {
                        Ok(Some(emails)) => wait = tokio::time::sleep(self.pace(emails)),
                        Ok(None) => {
                            // Nothing is due: sleep until more is applied, or until the next poll.
                            let goes_on = tokio::select! {
                                changed = applied.changed() => changed.is_ok(),
                                stopped = stop.changed() => stopped.is_ok(),
                                () = tick(POLL) => continue,
                            };
                            if !goes_on {
                                return;
                            }
                            wait = tokio::time::sleep(PAUSE);
                        }
                        // Leadership has gone, or the cluster is busy: the next poll tells.
                        Err(failure) => tracing::debug!(?failure, "cannot process the outbox"),
                    }
                }
            } else if let Some(term) = term.take() {
                self.end(term).await;
            }

            tokio::select! {
                () = wait => {}
                // The sender of the stop signal was dropped.
                stopped = stop.changed() => if stopped.is_err() { return },
            }
        }

        if let Some(term) = term {
            self.end(term).await;
        }
    }

    /// Waits briefly for slow attempts. The next leader repeats those that do not finish in time.
    async fn end(&self, mut term: Term) {
        self.service.set_local_mail_outage(None);
        let deadline = Instant::now() + BATCH_TIME;
        while Instant::now() < deadline
            && term.slow.iter().any(|sending| !sending.task.is_finished())
        {
            tokio::time::sleep(PAUSE).await;
        }

        if let Err(failure) = self.settle_slow(&mut term).await {
            tracing::debug!(?failure, "cannot record the last emails");
        }
    }

    /// Returns the minimum time that `emails` emails take under the rate limit.
    fn pace(&self, emails: usize) -> Duration {
        let emails = u32::try_from(emails).unwrap_or(u32::MAX);
        PAUSE.max(Duration::from_secs(1) * emails / self.emails_per_second.max(1))
    }

    /// One pass of the mailer. Returns how many emails were attempted, or `None` if there is
    /// nothing to do for now.
    async fn turn(&self, term: &mut Term) -> Result<Option<usize>, Failure> {
        // The read must include the decisions of earlier leaders. A proposal that was just applied
        // has seen to that.
        if !term.is_making_way {
            let deadline = self.service.read_deadline();
            self.service.replica().read_barrier(deadline).await?;
        }

        let limit = max_failed_emails(self.service.replica().format());

        // A list that is over half full may have stopped the cursor, under this leader or an
        // earlier one.
        term.is_catching_up |= self.service.mail_outbox()?.waiting > limit / 2;

        self.settle_slow(term).await?;
        let retried =
            if std::mem::take(&mut term.is_making_way) { 0 } else { self.retry(term).await? };
        let (sent, more) = self.send_new(term, limit).await?;
        self.report_outage(term).await?;

        Ok((retried + sent > 0 || more).then_some(retried + sent))
    }

    /// Sends a batch after the cursor. Returns how many emails were attempted, and whether more may
    /// be due.
    async fn send_new(&self, term: &mut Term, limit: u16) -> Result<(usize, bool), Failure> {
        let waiting = self.service.mail_outbox()?.waiting;
        let room = limit.saturating_sub(waiting);
        if room == 0 && Instant::now() < term.blocked_until {
            return self.send_ahead(term).await;
        }

        // Reset this leader's notes on the waiting list once they are stale or have grown too
        // large.
        if waiting == 0 || term.waiting.len() > 2 * usize::from(limit) {
            term.waiting.clear();
        }
        if waiting < limit / 32 {
            term.throttled.clear();
        }

        let batch =
            self.service.mail_batch(&mut term.backlog, term.looked, term.is_catching_up).await?;
        let BatchProgress { sent, mut failed, mut given_up, threads, stopped_at, .. } =
            self.send_batch(term, batch.new, room, limit).await;
        let to = stopped_at.map_or(batch.to, EmailId::number);
        let more = stopped_at.is_some() || (batch.more && !batch.is_held);

        // The outbox keeps an email that cannot be planned, so the cursor can pass it.
        for id in batch.broken.into_iter().filter(|id| id.number() < to) {
            failed.push(failed_attempt(id, MailFailure::Refused { code: NO_REPLY }, 0));
            given_up += 1;
        }

        if given_up > 0 {
            warn_of_giving_up(given_up);
        }
        if batch.too_old > 0 {
            tracing::warn!(
                emails = batch.too_old,
                "skipped emails about events that are more than 48 hours old"
            );
        }

        term.is_making_way =
            more && sent == 0 && failed.len() > given_up && !term.health.is_unavailable();

        // A batch without any email is proposed only once the cursor has fallen far behind.
        let passed = index_of(to).saturating_sub(index_of(batch.from));
        if (sent > 0 && to > batch.from) || !failed.is_empty() || passed >= QUIET_RECORDS {
            let cursor = self.service.advance_mail(&context(), batch.from, to, failed).await?;
            if cursor != to {
                // An earlier proposal by this node or another, whose outcome was unknown, came
                // first. The results just obtained for the emails covered by its cursor are not
                // recorded, so those emails are tried again.
                term.looked = 0;
                return Ok((sent, true));
            }
        }

        term.looked = to;
        term.is_catching_up &= more || batch.is_held;
        self.drop_overtaken(term, threads).await?;
        Ok((sent, more))
    }

    /// Sends each email or sets it aside, in order, until the batch is over its limits or the
    /// waiting list is full. The list has `room` of `limit` places left.
    async fn send_batch(
        &self,
        term: &mut Term,
        emails: Vec<Delivery>,
        room: u16,
        limit: u16,
    ) -> BatchProgress {
        let began = Instant::now();
        let mut progress = BatchProgress { room, ..BatchProgress::default() };

        for email in emails {
            let id = email.id;
            let threads = email.threads();
            if began.elapsed() > BATCH_TIME || progress.sent == BATCH_EMAILS {
                progress.stopped_at = Some(id);
                break;
            }
            if term.sent_ahead.remove(&id) {
                progress.sent += 1;
                continue;
            }

            let unsent = if let Some(unsent) = self.set_aside(term, &email, progress.room, limit) {
                unsent
            } else {
                progress.sent += 1;
                term.extend_streak(&email);
                // A slow attempt can continue in the background only if the list has a place for
                // it.
                match self.send(term, email, progress.room > 0).await {
                    Some(Tried { result: Ok(()), .. }) => {
                        progress.threads.extend(threads.map(|threads| (threads, None)));
                        continue;
                    }
                    Some(tried) => Unsent {
                        attempt: self.attempt(id, tried.result, 0),
                        may_give_up: tried.is_conclusive,
                    },
                    None => Unsent::waiting(id),
                }
            };

            // An email that can neither wait nor be given up stops the cursor.
            if progress.room == 0 && !unsent.may_give_up {
                progress.stopped_at = Some(id);
                term.blocked_until = Instant::now() + FULL_WAIT;
                break;
            }

            if progress.room == 0 || unsent.attempt.trouble.is_some_and(MailFailure::is_final) {
                progress.given_up += 1;
            } else {
                progress.room -= 1;
                progress.threads.extend(threads.map(|threads| (threads, Some(id))));
            }
            progress.failed.push(unsent.attempt);
        }

        progress
    }

    /// Decides whether a new email is recorded without an attempt; `None` if it is to be sent now.
    fn set_aside(
        &self,
        term: &mut Term,
        email: &Delivery,
        room: u16,
        limit: u16,
    ) -> Option<Unsent> {
        // An old backlog goes through the list. That keeps the list full, by which a new leader
        // knows to send old emails.
        let is_backlog = term.is_catching_up
            && room > 0
            && email.event.at.plus_ms(MAX_AGE_MS / 2).as_ms() < self.service.now_ms();

        // Where there is little room to wait, an email is sent rather than merged.
        if let Some(Throttled { wait_ms, only_merges }) = self.throttled(email)
            && (!only_merges || room > limit / 8)
        {
            let trouble = if term.may_wait(email, room, limit) {
                UNSENT
            } else {
                MailFailure::Refused { code: NO_REPLY }
            };
            return Some(Unsent {
                attempt: failed_attempt(email.id, trouble, wait_ms),
                may_give_up: true,
            });
        }

        let must_wait = is_backlog
            || term.health.is_unavailable()
            || !term.has_connection_for(&email.to)
            || (room > limit / 4 && term.has_had_turn(email));
        must_wait.then(|| Unsent::waiting(email.id))
    }

    /// Takes the earlier emails of these threads off the waiting list. With each comes its new
    /// email, if that waits too.
    async fn drop_overtaken(
        &self,
        term: &mut Term,
        threads: Vec<(Vec<Thread>, Option<EmailId>)>,
    ) -> Result<(), Failure> {
        let mut settled = Vec::new();
        for (of_email, waiting) in threads {
            let earlier = match waiting {
                Some(email) => term.waiting.insert(of_email, email),
                None => term.waiting.remove(&of_email),
            };
            if let Some(email) = earlier.filter(|earlier| Some(*earlier) != waiting)
                && self.service.failed_email(email)?.is_some()
            {
                settled.push(self.attempt(email, Ok(()), 0));
            }
        }

        self.service.settle_emails(&context(), settled).await
    }

    fn throttled(&self, email: &Delivery) -> Option<Throttled> {
        let now_ms = self.service.now_ms();
        self.service.mail_throttle.check(email, now_ms)
    }

    /// While the cursor is stopped, tries the next later email whose recipient has not failed.
    /// Returns what `send_new` does.
    async fn send_ahead(&self, term: &mut Term) -> Result<(usize, bool), Failure> {
        if term.health.is_unavailable() {
            return Ok((0, false));
        }

        let batch = self.service.mail_batch(&mut term.backlog, term.looked_ahead, true).await?;
        let other = batch.new.into_iter().find(|email| {
            !term.health.is_failing(email.to.address.as_str())
                && term.has_connection_for(&email.to)
                && self.throttled(email).is_none()
        });
        let Some(email) = other else {
            term.looked_ahead = batch.to;
            return Ok((0, batch.more && !batch.is_held));
        };

        let id = email.id;
        term.looked_ahead = id.number() + 1;
        if let Some(Tried { result: Ok(()), .. }) = self.send(term, email, false).await {
            // The server accepts email, so the one at the cursor is worth another attempt at once.
            term.sent_ahead.insert(id);
            term.blocked_until = Instant::now();
        }
        Ok((1, true))
    }

    /// Makes one attempt. If `may_detach`, a slow one continues in the background and `None` is
    /// returned.
    async fn send(&self, term: &mut Term, email: Delivery, may_detach: bool) -> Option<Tried> {
        let transport = if email.has_token() { &self.token_transport } else { &self.transport };
        let transport = Arc::clone(transport);

        let service = Arc::clone(&self.service);
        let origin = self.origin.clone();
        let delivery = email.clone();
        let attempt = async move {
            let rendered = Box::pin(delivery.render(&service, &origin)).await;
            match rendered.map_err(|_| SendError::Rejected(UNSENT))? {
                Some(rendered) => transport.send(&rendered).await,
                None => Ok(()),
            }
        };

        let mut sending = Sending { email, began: Instant::now(), task: tokio::spawn(attempt) };
        let result = if may_detach {
            timeout(BATCH_TIME, sending.result(&self.service)).await
        } else {
            Ok(sending.result(&self.service).await)
        };
        let Ok(result) = result else {
            term.slow.push(sending);
            return None;
        };

        Some(self.note(term, &sending.email, result))
    }

    /// Logs the result of an attempt, and counts it towards the rate limits and the detection of
    /// outages.
    fn note(&self, term: &mut Term, email: &Delivery, result: Result<(), SendError>) -> Tried {
        let id = email.id;
        let user = email.to.user;
        match result {
            Ok(()) => {
                let now_ms = self.service.now_ms();
                self.service.mail_throttle.count_sent(email, now_ms);
                tracing::debug!(email = %id, %user, "sent an email");
            }
            Err(error) => tracing::info!(email = %id, %user, %error, "cannot send an email"),
        }

        Tried {
            is_conclusive: term.health.note(&id.to_string(), email.to.address.as_str(), result),
            result,
        }
    }

    /// The record of an attempt that follows `attempts` earlier ones.
    fn attempt(&self, email: EmailId, result: Result<(), SendError>, attempts: u16) -> SendAttempt {
        let [chance] = random::<1>(self.service.entropy());
        SendAttempt {
            email,
            trouble: result.err().map(SendError::trouble),
            retry_in_ms: result.err().map_or(0, |error| retry_in_ms(error, attempts, chance)),
        }
    }

    /// Shows the start and the end of an outage in the log, on this node and in the replicated
    /// state.
    async fn report_outage(&self, term: &mut Term) -> Result<(), Failure> {
        let outbox = self.service.mail_outbox()?;
        if outbox.waiting == 0 {
            term.health.end_streak();
        }
        let reason = term.health.outage();
        self.service.set_local_mail_outage(reason);

        match (reason, term.warned_at) {
            (Some(reason), at) if at.is_none_or(|at| at.elapsed() > WARNING_INTERVAL) => {
                let cause = reason.cause.name();
                let waiting = outbox.waiting;
                let code = mail::outage_reply_code(reason).unwrap_or(NO_REPLY);
                tracing::warn!(
                    cause,
                    code,
                    waiting,
                    "mail outage: emails wait and will be sent later"
                );
                term.warned_at = Some(Instant::now());
            }
            (None, Some(_)) => {
                tracing::info!("the mail outage is over");
                term.warned_at = None;
            }
            _ => {}
        }

        // A new leader keeps its predecessor's report until it knows better.
        let knows = reason.is_some() || term.health.has_succeeded() || outbox.waiting == 0;
        if knows && reason != outbox.outage.map(|outage| outage.reason) {
            self.service.report_mail_outage(&context(), reason).await?;
        }
        Ok(())
    }
}

impl Sending {
    /// A panic counts against this email, which may have caused it.
    async fn result(&mut self, service: &Service) -> Result<(), SendError> {
        (&mut self.task).await.unwrap_or_else(|error| {
            if error.is_panic() {
                service.set_aside(Item::Email(self.email.id), "panic");
            }
            Err(SendError::Rejected(UNSENT))
        })
    }
}

fn context() -> Context {
    Context::new("mailer")
}

fn failed_attempt(email: EmailId, trouble: MailFailure, retry_in_ms: u64) -> SendAttempt {
    SendAttempt { email, trouble: Some(trouble), retry_in_ms }
}

fn warn_of_giving_up(emails: usize) {
    tracing::warn!(emails, "gave up on emails; they are listed in the outbox");
}
