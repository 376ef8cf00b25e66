//! Chooses the rows of an email about a booking: the details that its recipient is told, in order.

use mesto_booking::model::{AccountEvent, Booking, Event, EventKind, Topic, Unavailable};
use mesto_booking::query::Entry;
use mesto_booking::rules::bookings::judge::cancel_notice_minutes;
use mesto_booking::rules::mail::notification::Addressee;
use mesto_booking::rules::statements::no_shows;
use mesto_booking::values::{Amount, MINUTE_MS, gate};
use mesto_booking::{Actor, query};

use super::{
    amount,
    booking_email::{ChangeReason, EmailDetail},
    booking_event::{Date, EventRecipient},
    quoting::{Quoted, name_of},
};

/// The rows about one date. `amounts` are those that say what is owed.
pub(super) fn rows(
    viewer: &EventRecipient<'_>,
    event: &Event,
    topic: Topic,
    cause: Option<ChangeReason>,
    date: &Date,
    amounts: Vec<EmailDetail>,
) -> Vec<EmailDetail> {
    let store = viewer.view.store;
    let details = &date.details;
    let booking = &details.booking;
    let to_user = viewer.addressee == Addressee::User;
    let to_attendee = matches!(viewer.addressee, Addressee::Attendee(_));
    let is_removal = topic.is_removal();
    let mut rows = Vec::new();

    // What the booking is for, and who takes part.
    rows.extend(date.title.clone().map(EmailDetail::Title));
    rows.extend(date.guest_name.clone().map(EmailDetail::Guest));
    if to_user && matches!(topic, Topic::Booked | Topic::Changed) {
        push_not_emailed(&mut rows, date);
    }
    if to_attendee && booking.is_pending() {
        rows.push(EmailDetail::Pending);
    }
    rows.extend(booking.unavailable.map(EmailDetail::Unavailable));
    rows.extend(organiser(viewer, topic, booking).map(EmailDetail::Organiser));

    // Where and when.
    let address =
        query::space(store, booking.space).and_then(|space| space.details.address.into_inner());
    rows.extend([EmailDetail::Desk, EmailDetail::Hall]);
    rows.extend(address.map(|address| EmailDetail::Address(address.into())));
    if !cause.is_some_and(ChangeReason::names_no_date) {
        rows.push(EmailDetail::Time);
    }
    if topic == Topic::Changed && cause.is_none() {
        rows.extend(former_place(viewer, event, booking));
    }
    if let Some(ChangeReason::TimeZoneRules(Some(lost))) = cause {
        rows.push(EmailDetail::BookedFor(lost));
    }
    if to_user
        && let Some(label) = &details.approved_label
        && let Some(approved) = booking.approved_as.as_ref()
    {
        rows.push(EmailDetail::ApprovedAs(label.to_string(), approved.interval));
    }

    // Deadlines and charges.
    if topic == Topic::Held
        && let Some(hold) = booking.hold
    {
        rows.push(EmailDetail::HeldUntil(hold.until));
    }
    if !is_removal && !to_attendee {
        rows.extend(deadlines(viewer, booking));
    }
    rows.extend(amounts);

    // The reason belongs to the cancellation or the decision that is in force, and to no earlier
    // event.
    let owns_reason = topic == Topic::Cancelled && booking.cancelled_at == Some(event.at)
        || cause == Some(ChangeReason::NotApproved)
        || cause == Some(ChangeReason::Place) && booking.is_closed_by_staff.is_some();
    if owns_reason && to_attendee && is_removal {
        // A reason that somebody has typed is for the holder.
        rows.extend(reason_in_entry(viewer, event, booking));
    } else if owns_reason && !to_attendee {
        let given = reason(viewer, event, date).map(EmailDetail::Reason);
        rows.extend(given.or_else(|| reason_in_entry(viewer, event, booking)));
    } else if !is_removal {
        rows.extend(holiday(viewer, booking).map(EmailDetail::Reason));
    }
    if !is_removal {
        rows.extend(date.description.clone().map(EmailDetail::Description));
    }
    let is_welcome_guest = viewer.addressee == Addressee::Guest
        && !query::is_guest_turned_away(viewer.view.store, booking);
    if !is_removal
        && to_user
        && query::entry(viewer.view.judged(), booking) == Entry::Stranger
        && gate::STORES_ADMISSION.is_enabled(viewer.view.format)
    {
        rows.push(EmailDetail::NotAdmitted);
    }
    if !is_removal && (to_user || is_welcome_guest) {
        let text = query::instructions_for(viewer.view.judged(), booking);
        rows.extend(text.map(|text| EmailDetail::ArrivalInstructions(Quoted::trusted(text))));
    }

    rows
}

/// The desk and the time that the email's log entry has moved a booking from.
fn former_place(
    viewer: &EventRecipient<'_>,
    event: &Event,
    booking: &Booking,
) -> Option<EmailDetail> {
    let store = viewer.view.store;
    query::events_of_entry(store, event.index).find_map(|other| match other.kind {
        EventKind::Moved { booking: id, from_desk, from, .. }
            if id == booking.id && (from_desk, from) != (booking.desk, booking.interval) =>
        {
            Some(EmailDetail::Former(query::desk(store, from_desk)?.label.to_string(), from))
        }
        _ => None,
    })
}

/// Adds the notes for a host whose guest or attendees have an address, but were not emailed.
fn push_not_emailed(rows: &mut Vec<EmailDetail>, date: &Date) {
    if let Some(guest) = &date.details.guest
        && guest.person.email.is_some()
        && !guest.is_informed()
    {
        rows.push(EmailDetail::GuestNotEmailed);
    }

    let not_emailed = date
        .details
        .attendees
        .iter()
        .filter(|attendee| {
            attendee.is_invited() && attendee.person.email.is_some() && !attendee.emailed
        })
        .count();
    if not_emailed > 0 {
        rows.push(EmailDetail::AttendeesNotEmailed(not_emailed));
    }
}

/// The host of an attendee's meeting, or the organiser of a group who has just booked this seat for
/// somebody else.
fn organiser(viewer: &EventRecipient<'_>, topic: Topic, booking: &Booking) -> Option<Quoted> {
    if let Some(host) = &viewer.parties.host {
        return Some(Quoted::trusted(host));
    }
    if topic != Topic::Booked || matches!(viewer.addressee, Addressee::Attendee(_)) {
        return None;
    }

    let (group, _) = query::group(viewer.view.store, booking.group?)?;
    if group.organiser == booking.user {
        return None;
    }

    let organiser = query::user(viewer.view.store, group.organiser)?;
    name_of(organiser, viewer.addressee == Addressee::User, viewer.is_verified)
}

/// The deadlines for checking in and for cancelling, with what it costs to miss them.
fn deadlines(viewer: &EventRecipient<'_>, booking: &Booking) -> Vec<EmailDetail> {
    let view = viewer.view;
    let cost = || amount::cost_for(viewer, std::slice::from_ref(booking));
    let has_amount = || cost().is_some_and(|cost| cost.amount > Amount::ZERO);
    let mut rows = Vec::new();

    if awaits_check_in(booking)
        && let Some(window) = booking.check_in
    {
        let is_charged = no_shows::is_charged(view.judged(), booking)
            && cost().is_some_and(|cost| cost.amount > Amount::ZERO || amount::is_included(&cost));
        rows.push(EmailDetail::CheckInBy { at: window.ends(), is_charged });
    }

    // A customer is told even if the deadline is the start, since they know no rules of the space.
    let notice_ms = u64::from(cancel_notice_minutes(view.store, booking)) * MINUTE_MS;
    let has_deadline = match viewer.addressee {
        Addressee::User => notice_ms > 0,
        Addressee::Guest => booking.has_no_host() && !booking.is_tentative(),
        _ => false,
    };
    let at = booking.interval.starts().minus_ms(notice_ms);
    if has_deadline && booking.is_active() && at > view.now {
        rows.push(EmailDetail::CancelBy { at, is_charged: has_amount() });
    }
    rows
}

/// A booking that cannot be used has a window for check-in only to tell whether it is charged.
fn awaits_check_in(booking: &Booking) -> bool {
    booking.is_active()
        && booking.unavailable.is_none()
        && booking.checked_in_at.is_none()
        && booking.hold.is_none()
        && !booking.is_pending()
}

/// The reason that was given for a cancellation or a decline, if it may be quoted.
fn reason(viewer: &EventRecipient<'_>, event: &Event, date: &Date) -> Option<Quoted> {
    let booking = &date.details.booking;
    let notice = date.details.notice.clone()?;
    if event.actor == Actor::Member(booking.user) {
        viewer.quote(booking, notice)
    } else {
        Some(Quoted::trusted(notice))
    }
}

/// The cause of a cancellation that the other records of its log entry show.
fn reason_in_entry(
    viewer: &EventRecipient<'_>,
    event: &Event,
    booking: &Booking,
) -> Option<EmailDetail> {
    let holder = (viewer.addressee == Addressee::User).then_some(booking.user);
    // Timers that fired in the same entry have another actor.
    let others = query::events_of_entry(viewer.view.store, event.index);
    let mut causes = others.filter(|other| other.actor == event.actor);

    causes.find_map(|other| match other.kind {
        EventKind::Archived(_) => Some(EmailDetail::KnownReason("place-removed")),
        EventKind::Blocked { .. } => Some(EmailDetail::KnownReason("note-out-of-service")),
        EventKind::SpaceChanged => Some(EmailDetail::KnownReason("note-closed")),
        EventKind::Identity(what) if what.user() == holder => match what {
            AccountEvent::MembershipEnded { until, .. } => Some(EmailDetail::MembershipEnds(until)),
            AccountEvent::MembershipPaused { .. } => {
                Some(EmailDetail::KnownReason("membership-paused"))
            }
            _ => None,
        },
        _ => None,
    })
}

/// The name of the holiday on which a booking finds the space closed.
fn holiday(viewer: &EventRecipient<'_>, booking: &Booking) -> Option<Quoted> {
    if booking.unavailable.get()? == Unavailable::OutOfService {
        return None;
    }
    let closures = query::space(viewer.view.store, booking.space)?.details.closures;
    let closure = closures.iter().find(|closure| closure.date == booking.local.date)?;
    closure.reason.clone().map(Quoted::trusted)
}
