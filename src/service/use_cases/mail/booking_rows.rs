//! Chooses the rows of an email about a booking: the details that its recipient is told, in order.

use mesto_booking::model::{Booking, Event, EventKind, Topic};
use mesto_booking::query::Entry;
use mesto_booking::rules::mail::notification::Addressee;
use mesto_booking::values::gate;
use mesto_booking::{Actor, query};

use super::{
    amount,
    booking_email::{ChangeReason, EmailDetail},
    booking_event::{Date, EventRecipient},
    extras,
    quoting::{Quoted, name_of},
};

/// The rows about one date.
pub(super) fn rows(
    viewer: &EventRecipient<'_>,
    event: &Event,
    topic: Topic,
    cause: Option<ChangeReason>,
    date: &Date,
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
    if awaits_check_in(booking)
        && !is_removal
        && !to_attendee
        && let Some(window) = booking.check_in
    {
        rows.push(EmailDetail::CheckInBy(window.ends()));
    }
    if !is_removal {
        rows.extend(amount::rows(viewer, booking));
        rows.extend(extras::rows(viewer, booking));
    }

    // The reason belongs to the cancellation or the decision that is in force, and to no earlier
    // event.
    let owns_reason = topic == Topic::Cancelled && booking.cancelled_at == Some(event.at)
        || cause == Some(ChangeReason::NotApproved)
        || cause == Some(ChangeReason::Place) && booking.is_closed_by_staff.is_some();
    if owns_reason && !to_attendee {
        rows.extend(reason(viewer, event, date).map(EmailDetail::Reason));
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

fn awaits_check_in(booking: &Booking) -> bool {
    booking.is_active()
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
