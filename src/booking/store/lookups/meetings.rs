//! Lookups of a meeting's dates and attendees.

use super::bookings;
use super::unproven::must_verify;
use crate::model::meetings::invitation::digest;
use crate::model::{
    Attendee, Booking, InvitedDate, Meeting, Person, Recipients, SeriesAttendee, SeriesGuest, User,
};
use crate::store::keys::{RECIPIENTS, USER, series_details};
use crate::store::{Store, keys, lookups};
use crate::values::{BookingId, Email, SeriesId, UserId};

impl Recipients {
    pub(crate) fn of(store: &dyn Store, host: UserId) -> Self {
        let account = USER.get(store, host);
        Self {
            listed: RECIPIENTS.get(store, host).unwrap_or_default(),
            is_host_verified: account.is_some_and(|account| account.email_verified_at.is_some()),
        }
    }
}

/// All attendees of a booking, including the removed ones, in order of number. Only a booking with
/// details costs a read.
pub fn attendees(store: &dyn Store, booking: &Booking) -> Vec<Attendee> {
    if booking.info.is_none() {
        return Vec::new();
    }
    keys::ATTENDEE.all_of(store, booking.id)
}

/// The attendees who have neither declined nor been removed.
pub(crate) fn invited(store: &dyn Store, booking: &Booking) -> Vec<Attendee> {
    let mut all = attendees(store, booking);
    all.retain(Attendee::is_invited);
    all
}

/// As [`series_attendees`](crate::query::series_attendees), for one of them.
pub fn series_attendee(store: &dyn Store, series: SeriesId, number: u16) -> Option<SeriesAttendee> {
    series_details::attendee(store, (series, number))
}

/// The people whom confirming a held booking adds to its attendees.
pub(crate) fn attendees_to_invite(store: &dyn Store, booking: &Booking) -> Vec<Person> {
    let hold = if booking.info.is_some() { booking.hold } else { None };
    let Some(wait) = hold.and_then(|hold| keys::WAIT.get(store, hold.wait)) else {
        return Vec::new();
    };

    let invited = invited(store, booking);
    let mut people = keys::wait_details::attendees(store, &wait);
    people.retain(|person| !invited.iter().any(|attendee| attendee.person.is(person)));
    people
}

/// The bookings of a meeting, the cancelled ones too.
pub fn dates_of(store: &dyn Store, meeting: Meeting) -> Vec<Booking> {
    match meeting {
        Meeting::Booking(id) => Vec::from_iter(bookings::booking(store, id)),
        Meeting::Series(id) => bookings::series(store, id).map_or_default(|(_, dates)| dates),
    }
}

/// The dates of a meeting that list an attendee, in any state.
pub fn dates_with(
    store: &dyn Store,
    meeting: Meeting,
    number: u16,
    address: &Email,
) -> Vec<InvitedDate> {
    let mut dates = dates_with_number(store, meeting, number);
    // The number of an erased attendee may have gone to another.
    dates.retain(|date| date.attendee.person.email.as_ref() == Some(address));
    dates
}

/// The dates of a meeting that have an attendee with this number.
pub(crate) fn dates_with_number(
    store: &dyn Store,
    meeting: Meeting,
    number: u16,
) -> Vec<InvitedDate> {
    let listed = |booking: Booking| {
        let attendee = keys::ATTENDEE.get(store, (booking.id, number))?;
        Some(InvitedDate { booking, attendee })
    };
    dates_of(store, meeting).into_iter().filter_map(listed).collect()
}

/// The attendee to whom an email is due, in any state. The result must not be shown to anybody
/// else.
pub fn recipient(store: &dyn Store, booking: BookingId, number: u16) -> Option<Attendee> {
    keys::ATTENDEE.get(store, (booking, number))
}

/// Whether an outside address wants no invitations.
pub fn has_opted_out(store: &dyn Store, address: &Email) -> bool {
    keys::OPTED_OUT.contains(store, digest(address))
}

/// The account that gets a person's invitation; `None` for an outsider.
pub(crate) fn account_of(store: &dyn Store, person: &Person) -> Option<User> {
    let account = lookups::user_by_email(store, person.email.as_ref()?);

    // Anybody could have registered the address, and would read what is sent to it.
    let is_owners = |user: &User| user.is_admitted() || user.email_verified_at.is_some();
    account.filter(|user| user.is_active() && is_owners(user) && !must_verify(store, user))
}

/// The outside customer of a booking's series, if it has one who is not erased.
pub fn series_guest(store: &dyn Store, booking: &Booking) -> Option<SeriesGuest> {
    keys::SERIES_GUEST.get(store, booking.series.filter(|_| booking.has_no_host())?)
}
