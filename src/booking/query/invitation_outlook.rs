//! Who would be emailed if a booking were saved with a list of attendees.
//!
//! The result is shown to the organiser, so it never depends on whether a typed address has an
//! account or has opted out. Such an address is judged as an outsider's, also in the daily limit.

use crate::model::meetings::attendee::find_listed;
use crate::model::{Attendee, Booking, Meeting, Person, Recipients};
use crate::store::{Store, View, keys};
use crate::values::{Email, UserId, gate};

/// The effect of listing one person.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum InvitationOutlook {
    Emailed,
    AlreadyInvited,
    Declined,
    IsHost,
    NoAddress,
    /// The host has reached the daily limit, or may email no outsider for lack of a verified
    /// address.
    OverLimit,
}

/// The outlook of each person, in order. `booking` is the one that changes, if it is no new one.
/// Staff have no limit.
pub fn invitation_outlooks(
    view: View<'_>,
    host: UserId,
    booking: Option<&Booking>,
    people: &[Person],
    is_by_staff: bool,
) -> Vec<InvitationOutlook> {
    let host_address = super::user(view.store, host).and_then(|account| account.email);
    let listed = booking.map_or_default(|booking| super::attendees(view.store, booking));
    let emailed_in_series =
        booking.map_or_default(|booking| emailed_in_series(view.store, booking));
    let mut limit = DailyLimit::of(view, host);

    let outlook = |person: &Person| {
        let comparable = listed.iter().filter(|attendee| may_compare(attendee, person));
        let old = find_listed(comparable, person);
        let person = old.map_or(person, |old| old.listed_as(person));
        let kept = old.filter(|old| old.needs_no_invitation_as(person));

        let Some(address) = &person.email else {
            return InvitationOutlook::NoAddress;
        };
        if person.email == host_address {
            return InvitationOutlook::IsHost;
        }
        // A host who may email nobody has not invited those who are listed either.
        let is_withheld = !is_by_staff && person.is_picked.is_none() && limit.allows_nobody();
        match kept {
            Some(kept) if kept.is_invited() && is_withheld => return InvitationOutlook::OverLimit,
            Some(kept) if kept.is_invited() => return InvitationOutlook::AlreadyInvited,
            Some(_) => return InvitationOutlook::Declined,
            None => {}
        }

        let is_exempt =
            is_by_staff || person.is_picked.is_some() || emailed_in_series.contains(address);
        if is_exempt || limit.admit(address) {
            InvitationOutlook::Emailed
        } else {
            InvitationOutlook::OverLimit
        }
    };
    people.iter().map(outlook).collect()
}

/// Whether a match may be reported. One between a typed address and a picked member would tell
/// whose address it is.
fn may_compare(attendee: &Attendee, person: &Person) -> bool {
    person.email.is_none()
        || attendee.person.email.is_none()
        || attendee.person.is_picked == person.is_picked
}

/// The typed addresses that were emailed about any date of a booking's recurring event.
fn emailed_in_series(store: &dyn Store, booking: &Booking) -> Vec<Email> {
    let Some(series) = booking.recurring_event() else {
        return Vec::new();
    };

    super::dates_of(store, Meeting::Series(series))
        .iter()
        .flat_map(|date| super::attendees(store, date))
        .filter(|attendee| attendee.emailed && attendee.person.is_picked.is_none())
        .filter_map(|attendee| attendee.person.email)
        .collect()
}

/// A host's daily limit, as it would be if no typed address were a member's.
struct DailyLimit {
    recipients: Recipients,
    /// The emails of this day, in a format whose limit counts those.
    emails: Option<usize>,
}

impl DailyLimit {
    fn of(View { store, now, format }: View<'_>, host: UserId) -> Self {
        let counts_emails = !gate::COUNTS_RECIPIENTS.is_enabled(format);
        let emails = || keys::guest_emails::get(store, host, now.day()).into();
        Self { recipients: Recipients::of(store, host), emails: counts_emails.then(emails) }
    }

    fn allows_nobody(&self) -> bool {
        !self.recipients.has_room_after(0)
    }

    /// Whether the address is within the limit. If so, it is counted.
    fn admit(&mut self, address: &Email) -> bool {
        if self.recipients.contains(address) {
            return true;
        }

        let used = self.recipients.listed.len() + self.emails.unwrap_or(0);
        self.recipients.has_room_after(used) && self.recipients.remember(address, false)
    }
}

/// For each person, whether they are a member who is picked by name, now or in `booking` before.
pub fn picked_members(
    store: &dyn Store,
    booking: Option<&Booking>,
    people: &[Person],
) -> Vec<bool> {
    let listed = booking.map_or_default(|booking| super::attendees(store, booking));
    people.iter().map(|person| person.is_picked_among(&listed)).collect()
}
