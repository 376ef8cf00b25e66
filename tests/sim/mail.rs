//! A simulated mail server, and the check that it got the emails that the ledger demands.
//!
//! One transport serves all nodes, as one mail server would. It is down at times, and at times will
//! not take an email, as its emails' names and the count of its tries decide. At the end every
//! record that demands an email must have had one, be recorded as failed or be overtaken by a later
//! one, and there must be no email that no record speaks of.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use mesto_booking::model::{
    AccountEvent, AdmittedBy, Approval, Event, EventKind, MailFailure, OutageCause, Role,
    SecurityEvent, Told, mail,
};
use mesto_booking::rules::mail::action::Action;
use mesto_booking::rules::mail::notification::{self, Thread};
use mesto_booking::values::EmailId;
use mesto_booking::{Instant, Store, query};
use mesto_service::use_cases::{Email, SendError, Transport};
use parking_lot::Mutex;

use crate::audit::store_of;

/// The server refuses every address that begins so.
pub(crate) const BOUNCING: &str = "bouncing";
/// The server is down when it is first offered an email to an address that begins so.
pub(crate) const UNLUCKY: &str = "unlucky";

/// The transport of all nodes.
#[derive(Debug, Default)]
pub(crate) struct MailServer {
    /// How often each email was offered, and how often it was taken, by its name.
    emails: Mutex<BTreeMap<String, (u64, u64)>>,
    /// The failed emails that an administrator has asked to give up.
    pub(crate) given_up: Mutex<BTreeSet<String>>,
    /// The text of the last email that was taken, by its recipient.
    pub(crate) inboxes: Mutex<BTreeMap<String, String>>,
    /// Nothing goes wrong any more.
    pub(crate) calm: AtomicBool,
}

impl Transport for MailServer {
    fn send<'a>(&'a self, mail: &'a Email) -> BoxFuture<'a, Result<(), SendError>> {
        async move {
            let name = mail.id.split(['.', '-']).next().unwrap_or_default().to_owned();
            let offered = {
                let mut emails = self.emails.lock();
                let (offered, _) = emails.entry(name.clone()).or_default();
                *offered += 1;
                *offered
            };
            let rng = blake3::hash(format!("{name} {offered}").as_bytes());
            let [first, second, ..] = *rng.as_bytes();
            tokio::time::sleep(Duration::from_millis(u64::from(second % 40))).await;
            if !self.calm.load(Ordering::Relaxed) {
                match first {
                    _ if mail.to.starts_with(BOUNCING) => {
                        return Err(SendError::Rejected(MailFailure::Refused { code: 550 }));
                    }
                    _ if mail.to.starts_with(UNLUCKY) && offered == 1 => {
                        return Err(SendError::unavailable(OutageCause::Connection));
                    }
                    0..12 => return Err(SendError::unavailable(OutageCause::Connection)),
                    12..16 => {
                        return Err(SendError::Inconclusive { code: 554, blames_account: false });
                    }
                    16..28 => {
                        return Err(SendError::Rejected(MailFailure::Postponed { code: 451 }));
                    }
                    28..32 => return Err(SendError::Rejected(MailFailure::Refused { code: 550 })),
                    _ => {}
                }
            }
            if let Some((_, taken)) = self.emails.lock().get_mut(&name) {
                *taken += 1;
            }
            self.inboxes.lock().insert(mail.to.clone(), mail.text.clone());
            Ok(())
        }
        .boxed()
    }
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Wrong {
    NotYet(String),
    Never(String),
}

/// How many emails went, and how many of them twice.
#[derive(Debug, Clone, Copy)]
pub(crate) struct MailCounts {
    pub(crate) emails: usize,
    pub(crate) doubled: usize,
    pub(crate) failed: usize,
}

/// Whether an event has demanded an email to the front desk or a host ever since it happened.
fn demands_meeting_email(store: &dyn Store, event: &Event, now: Instant) -> bool {
    let is_demanded = match event.kind {
        EventKind::StaffEmailDue { booking, user } => query::booking(store, booking)
            .zip(query::user(store, user))
            .is_some_and(|(booking, user)| {
                booking.approval.get() == Some(Approval::Pending)
                    && user.role == Role::FrontDesk(booking.space)
            }),
        EventKind::AttendeeArrived { booking, number } => {
            query::attendee(store, booking, number).is_some_and(|it| it.is_invited())
        }
        EventKind::VisitorArrived { visitor } => {
            query::visitor(store, visitor).is_some_and(|it| it.host.is_some())
        }
        _ => false,
    };
    is_demanded && now <= event.at.plus_ms(mail::MAX_AGE_MS)
}

/// Holds what was carried against the ledger of a node's state.
pub(crate) fn check(
    pairs: &[(Vec<u8>, Vec<u8>)],
    now_ms: u64,
    server: &MailServer,
) -> Result<MailCounts, Wrong> {
    let store = store_of(pairs);
    let now = Instant::from_ms(now_ms);
    let emails = server.emails.lock();
    let cursor = query::mail_outbox(&store).cursor;
    let mut failed = 0;
    // The threads that a later email has served. The ledger is read from its end.
    let mut served = BTreeSet::new();
    // The bookings that are released later, and then taken back by a latecomer. Their waiting
    // emails were dropped while they were no-shows.
    let mut taken_back = BTreeSet::new();
    // The series that are handed over later. That tells both users how they stand.
    let mut handed_over = BTreeSet::new();
    let mut action = Action::default();
    for record in query::ledger(&store, (0, 0), usize::MAX).iter().rev() {
        let event = &record.event;
        let thread = Thread::of(&event.kind);
        if let EventKind::SeriesEmailDue { series, former_user, .. } = event.kind
            && former_user.is_some()
        {
            handed_over.insert(series);
        }
        let is_for_former_user = matches!(event.kind, EventKind::SeriesEmailDue { series, number: None, former_user, .. }
            if former_user.is_none() && handed_over.contains(&series));
        let is_overtaken = thread.is_some_and(|it| served.contains(&it))
            || is_for_former_user
            || event.kind.booking().is_some_and(|booking| taken_back.contains(&booking));
        if let EventKind::NoShow { booking, .. } = event.kind
            && query::booking(&store, booking).is_some_and(|booking| booking.released_at.is_none())
        {
            taken_back.insert(booking);
        }

        action.follow(&store, event);
        let email = action.email_of(event);
        let name = EmailId::assigned(event.index, event.ordinal).to_string();
        if emails.contains_key(&name) || notification::notification(&store, event, now).is_some() {
            served.extend(thread);
        }
        if notification::notification(&store, event, now).is_none()
            && notification::invitee(&store, event).is_none()
            && !demands_meeting_email(&store, event, now)
        {
            continue;
        }

        // Before format 13, a record has an email of its own.
        let own = EmailId::assigned(event.index, event.ordinal);
        let is_taken =
            |id: EmailId| emails.get(&id.to_string()).is_some_and(|(_, taken)| *taken > 0);
        let taken = is_taken(email) || is_taken(own);
        let is_failed = [email, own].iter().any(|id| query::failed_email(&store, *id).is_some());
        failed += usize::from(is_failed);
        if email.number() >= cursor && !taken {
            return Err(Wrong::NotYet(format!("the email of {event:?} is ahead of the cursor")));
        }
        let is_given_up =
            [email, own].iter().any(|id| server.given_up.lock().contains(&id.to_string()));
        if !taken && !is_failed && !is_given_up && !is_overtaken {
            let what = format!("the email of {event:?} was passed over by the cursor at {cursor}");
            return Err(Wrong::Never(what));
        }
    }
    for (name, (_, taken)) in emails.iter().filter(|(_, (_, taken))| *taken > 0) {
        let id: Option<EmailId> = name.parse().ok();
        let event = id.and_then(|id| query::event_of_email(&store, id));
        let calls_for_email = |kind: EventKind| {
            notification::subject(&kind).is_some()
                || matches!(
                    kind,
                    EventKind::Identity(
                        AccountEvent::Invited { .. }
                            | AccountEvent::TeamInvitationMade { .. }
                            | AccountEvent::PassGiven { .. }
                            | AccountEvent::NoticeEmailDue { .. }
                            | AccountEvent::NewcomerEmailDue { .. }
                            | AccountEvent::TokenExpiring { .. }
                            | AccountEvent::AdmissionChanged {
                                by: None | Some(AdmittedBy::Staff),
                                ..
                            }
                    ) | EventKind::StaffEmailDue { .. }
                        | EventKind::AttendeeArrived { .. }
                        | EventKind::VisitorArrived { .. }
                        | EventKind::OrganiserEmailDue { .. }
                )
        };
        let is_about_security = |event: &Event| {
            SecurityEvent::of(event).is_some_and(|(it, _)| it.effects().told == Told::Member)
        };
        let records = event.map_or_default(|last| {
            let action = Action::of(&store, last.index);
            [action.records_of(&last), std::slice::from_ref(&last)].concat()
        });
        if !records
            .into_iter()
            .any(|event| is_about_security(&event) || calls_for_email(event.kind))
        {
            let what = format!("{name} went {taken} times, and no record speaks of it");
            return Err(Wrong::Never(what));
        }
    }
    let count = |least: u64| emails.values().filter(|(_, taken)| *taken >= least).count();
    Ok(MailCounts { emails: count(1), doubled: count(2), failed })
}
