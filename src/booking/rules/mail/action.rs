//! Groups the records of one action, so that each person gets one email about it.
//!
//! An action is a log entry, or several that are its [steps]. Its records
//! for one address share an email, which has the id of the last of them. So the cursor cannot pass
//! all records of an email that is neither sent nor waiting.
//!
//! The groups do not depend on whether a record is still news, or on who has its series now. An email
//! that waits for a retry therefore keeps its other records, whatever becomes of the one that names it.

use std::collections::{BTreeMap, BTreeSet};

use super::notification::{Addressee, Subject, Thread, has_series_email, subject};
use super::steps;
use crate::model::{AccountEvent, AdmittedBy, Event, EventKind, SecurityEvent};
use crate::store::{Store, keys, lookups};
use crate::values::{Email, EmailId, UserId};

/// The most records that share an email. Each may attach a calendar event, and Exchange Online
/// takes 250 attachments.
const MAX_RECORDS_OF_EMAIL: usize = 200;

/// The emails of one action.
#[derive(Debug, Default)]
pub struct Action {
    /// The indices of its log entries.
    entries: BTreeSet<u64>,
    /// The log index of the last record, if it takes several steps.
    last_step: Option<u64>,
    /// The records of each email that has several.
    shared: BTreeMap<EmailId, Vec<Event>>,
    /// The email of each of those records.
    email_of: BTreeMap<EmailId, EmailId>,
}

impl Action {
    /// The action that a log entry belongs to.
    pub fn of(store: &dyn Store, index: u64) -> Self {
        let mut events: Vec<_> = lookups::events_of_entry(store, index).collect();
        let mut action = Self { entries: BTreeSet::from([index]), ..Self::default() };
        if let Some(entries) = steps::entries(store, index, &events) {
            action.entries = entries;
            let all =
                action.entries.iter().flat_map(|index| lookups::events_of_entry(store, *index));
            events = all.collect();
            action.last_step = events.last().map(|event| event.index);
        }

        events.retain(may_cause_email);
        if events.len() > 1 {
            action.share(store, events);
        }
        action
    }

    fn share(&mut self, store: &dyn Store, events: Vec<Event>) {
        let mut by_address = BTreeMap::<Email, Vec<Event>>::new();
        for event in events {
            let former =
                former_user(store, &event).and_then(|user| address_of_account(store, user));
            if let Some(address) = former.or_else(|| address_of(store, &event)) {
                by_address.entry(address).or_default().push(event);
            }
        }

        for records in by_address.values().flat_map(|all| all.chunks(MAX_RECORDS_OF_EMAIL)) {
            if let [_, .., last] = records {
                self.email_of.extend(records.iter().map(|event| (id_of(event), id_of(last))));

                // A handover has told both users of the series.
                let remaining = records.iter().filter(|event| former_user(store, event).is_none());
                self.shared.insert(id_of(last), remaining.cloned().collect());
            }
        }
    }

    /// Moves on to the action of a record, unless this is that action already.
    pub fn follow(&mut self, store: &dyn Store, event: &Event) {
        if !self.entries.contains(&event.index) {
            *self = Self::of(store, event.index);
        }
    }

    /// The log index of its latest step, if a further one may be about to follow.
    pub fn last_step(&self) -> Option<u64> {
        self.last_step
    }

    /// The email that tells of a record.
    pub fn email_of(&self, event: &Event) -> EmailId {
        let own = id_of(event);
        *self.email_of.get(&own).unwrap_or(&own)
    }

    /// The records of the email that has this record's id.
    pub fn records_of<'a>(&'a self, event: &'a Event) -> &'a [Event] {
        self.shared.get(&id_of(event)).map_or(std::slice::from_ref(event), Vec::as_slice)
    }
}

fn id_of(event: &Event) -> EmailId {
    EmailId::assigned(event.index, event.ordinal)
}

/// Whether a record of this kind calls for an email in some state.
pub fn may_cause_email(event: &Event) -> bool {
    let has_link_email = matches!(
        event.kind,
        EventKind::Identity(
            AccountEvent::Invited { .. }
                | AccountEvent::TeamInvitationMade { .. }
                | AccountEvent::PassGiven { .. }
                | AccountEvent::NoticeEmailDue { .. }
                | AccountEvent::NewcomerEmailDue { .. }
                | AccountEvent::TokenExpiring { .. }
                | AccountEvent::AdmissionChanged { by: None | Some(AdmittedBy::Staff), .. }
        ) | EventKind::StaffEmailDue { .. }
            | EventKind::AttendeeArrived { .. }
            | EventKind::VisitorArrived { .. }
            | EventKind::OrganiserEmailDue { .. }
    );
    has_link_email || subject(&event.kind).is_some() || SecurityEvent::of(event).is_some()
}

/// Where a record's email goes, if it is sent. A record without an address shares no email.
fn address_of(store: &dyn Store, event: &Event) -> Option<Email> {
    let user = match event.kind {
        // An invitation is for its reader alone, while a guest's email counts as their host's.
        EventKind::Identity(
            AccountEvent::Invited { .. } | AccountEvent::TeamInvitationMade { .. },
        ) => return None,
        EventKind::Identity(
            AccountEvent::NoticeEmailDue { admin, .. }
            | AccountEvent::NewcomerEmailDue { admin, .. },
        ) => admin,
        EventKind::StaffEmailDue { user, .. } => user,
        EventKind::OrganiserEmailDue { group } => keys::GROUP.get(store, group)?.organiser,
        EventKind::AttendeeArrived { booking, .. } => keys::BOOKING.get(store, booking)?.user,
        _ if let Some((_, Subject::Booking(_))) = subject(&event.kind) => {
            return address_about_booking(store, event);
        }
        _ => event.kind.account()?,
    };
    address_of_account(store, user)
}

/// The user whom a record was for, if they have handed its series over to somebody else since.
fn former_user(store: &dyn Store, event: &Event) -> Option<UserId> {
    let thread = Thread::of(&event.kind)?;
    let booking = keys::BOOKING.get(store, event.kind.booking()?)?;
    let series = keys::SERIES.get(store, booking.series?)?;
    let present = if thread.part.is_some() { series.user } else { booking.user };

    let (_, former) = *series.handovers.as_ref()?.iter().find(|(index, _)| *index > event.index)?;
    let has_followed = thread.addressee == Addressee::User && present == series.user;
    (has_followed && former != present).then_some(former)
}

fn address_about_booking(store: &dyn Store, event: &Event) -> Option<Email> {
    let booking = keys::BOOKING.get(store, event.kind.booking()?)?;
    let thread = Thread::of(&event.kind)?;
    let is_of_series = matches!(event.kind, EventKind::SeriesEmailDue { .. });

    match thread.addressee {
        Addressee::User if !is_of_series && has_series_email(event, thread.topic, &booking) => None,
        Addressee::User if booking.has_no_host() && thread.part.is_some() => {
            lookups::series_guest(store, &booking)?.person.email
        }
        Addressee::User if booking.has_no_host() && is_of_series => {
            keys::booking_info::get(store, &booking).guest?.person.email
        }
        Addressee::User if thread.part.is_some() => {
            address_of_account(store, keys::SERIES.get(store, booking.series?)?.user)
        }
        Addressee::User | Addressee::HostOf(_) => address_of_account(store, booking.user),
        Addressee::FormerUser(user) => address_of_account(store, user),
        Addressee::Guest => keys::booking_info::get(store, &booking).guest?.person.email,
        Addressee::Attendee(number) => {
            let attendee = lookups::recipient(store, booking.id, number).or_else(|| {
                Some(lookups::series_attendee(store, booking.series?, number)?.attendee)
            })?;
            match attendee.user {
                Some(user) => address_of_account(store, user),
                None => attendee.person.email,
            }
        }
    }
}

fn address_of_account(store: &dyn Store, user: UserId) -> Option<Email> {
    keys::USER.get(store, user)?.email
}
