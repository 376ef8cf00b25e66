//! Whether a booking lets its people come in. Doors, check-in, pages and emails all ask here.
//!
//! The answer is about the booking's holder, or the host of its guest. Attendees follow their host.

use crate::model::{Booking, Refusal, Registration, Role, User};
use crate::rules::memberships::access::{is_own_place, is_refused_on};
use crate::store::lookups::is_unproven;
use crate::store::{View, keys};
use crate::values::{DAY_MS, LocalDate, MINUTE_MS, Since, gate};

/// The first of these that is true of a booking.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Entry {
    /// Its holder is suspended or erased.
    Suspended,
    /// It is cancelled, released, over, or waits for approval.
    NotConfirmed,
    /// Its holder has left, is paused, or has no plan any more: today, or on its date.
    Away,
    /// Nobody has admitted its holder.
    Stranger,
    Allowed,
}

pub fn entry(view: View<'_>, booking: &Booking) -> Entry {
    // An outside customer has no account.
    let holder = keys::USER.get(view.store, booking.user);
    if holder.as_ref().is_some_and(|holder| !holder.is_active()) {
        return Entry::Suspended;
    }
    if !booking.is_active() || booking.is_pending() || booking.interval.ends() <= view.now {
        return Entry::NotConfirmed;
    }

    match holder {
        Some(member) if member.role == Role::Member => entry_of_member(view, &member, booking),
        _ => Entry::Allowed,
    }
}

/// The reason why only staff can check a booking in, if there is one.
pub fn refusal_to_come_in(view: View<'_>, booking: &Booking) -> Option<Refusal> {
    if !gate::JUDGES_WHO_COMES_IN.is_enabled(view.format) {
        return None;
    }

    match entry(view, booking) {
        Entry::Suspended => Some(Refusal::Forbidden),
        Entry::Away => Some(Refusal::NoMembership(Since)),
        Entry::Stranger if booking.is_shut_out.is_some() => Some(Refusal::NotAdmitted(Since)),
        // A stranger keeps a free booking, and the other checks name the reason for one that is not
        // confirmed.
        Entry::NotConfirmed | Entry::Stranger | Entry::Allowed => None,
    }
}

fn entry_of_member(view: View<'_>, member: &User, booking: &Booking) -> Entry {
    // A member who pauses still pays for their own place.
    let is_own = is_own_place(view, member.id, booking.desk, booking.local, booking.interval);
    let today = today_at(view, booking);
    let dates = [today, booking.local.date.max(today)];
    if !is_own && dates.into_iter().any(|date| is_refused_on(view, member, booking, date)) {
        return Entry::Away;
    }

    let is_admitted = match member.standing_state() {
        Some(_) => member.is_admitted(),
        None => is_own || is_known_in_format_12(view, member),
    };
    if is_admitted { Entry::Allowed } else { Entry::Stranger }
}

/// Format 12 stores no admission, so until an upgrade is finished this stands in for it.
fn is_known_in_format_12(view: View<'_>, member: &User) -> bool {
    member.plan.is_some()
        || member.team().is_some()
        || !is_unproven(view.store, member)
        || keys::settings::read(view.store, |it| it.registration == Registration::Invitation)
}

/// The present date in a booking's space, by the offset from UTC that the booking has.
fn today_at(view: View<'_>, booking: &Booking) -> LocalDate {
    let local_start =
        booking.local.date.midnight_in_utc().as_ms() + u64::from(booking.local.minute) * MINUTE_MS;
    let local_now =
        (view.now.as_ms() + local_start).saturating_sub(booking.charged().starts().as_ms());

    let days = u32::try_from(local_now / DAY_MS).ok();
    days.and_then(LocalDate::from_days).unwrap_or(booking.local.date)
}
