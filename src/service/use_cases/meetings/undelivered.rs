//! The bookings whose guest or outside customer has not got an email, so that staff can tell them.

use mesto_booking::model::{Booking, Event, EventKind, FailedEmail, MailFailure, NO_REPLY};
use mesto_booking::query::{self, BookingDetails, MAX_PAGE_ITEMS};
use mesto_booking::rules::mail::action::Action;

use crate::shared::{Caller, Failure, ReadView};
use crate::use_cases::Service;

/// The bookings with an undelivered email. One date stands for an outside customer's series.
#[derive(Debug, Default)]
pub struct Undelivered(pub Vec<BookingDetails>);

impl Undelivered {
    pub fn has(&self, booking: &Booking) -> bool {
        self.0.iter().any(|details| are_emailed_together(&details.booking, booking))
    }
}

fn are_emailed_together(one: &Booking, other: &Booking) -> bool {
    let series = one.recurring_event();
    one.id == other.id || (series.is_some() && series == other.recurring_event())
}

impl Service {
    /// The undelivered emails to guests in the spaces that the caller manages, in this node's state.
    pub fn undelivered_to_guests(&self, caller: &Caller) -> Result<Undelivered, Failure> {
        let mut found = Undelivered::default();
        let mut after = None;
        let mut action = Action::default();

        // The outbox keeps a bounded number of failed emails, and usually none.
        loop {
            let read = self.read_local(|view| {
                let page = query::failed_emails(view.store, after, MAX_PAGE_ITEMS);
                for email in page.items.iter().filter(|email| !awaits_its_turn(email)) {
                    let Some(last) = query::event_of_email(view.store, email.email) else {
                        continue;
                    };
                    action.follow(view.store, &last);
                    for event in action.records_of(&last) {
                        let details = booking_of_guest(view, caller, event);
                        let new = details.filter(|details| !found.has(&details.booking));
                        found.0.extend(new);
                    }
                }
                page.next
            });

            after = read?.value;
            if after.is_none() {
                return Ok(found);
            }
        }
    }
}

/// Whether no mail server has turned it down, and it will still be sent.
fn awaits_its_turn(email: &FailedEmail) -> bool {
    email.trouble == (MailFailure::Postponed { code: NO_REPLY }) && email.retry_at.is_some()
}

/// The booking of a record, if its email went to its guest's present address.
fn booking_of_guest(view: &ReadView<'_>, caller: &Caller, event: &Event) -> Option<BookingDetails> {
    let booking = match event.kind {
        EventKind::GuestEmailDue { booking, .. } => query::booking(view.store, booking)?,
        // An outside customer gets the emails that the user of a series would.
        EventKind::SeriesEmailDue { booking, number: None, .. } => {
            query::booking(view.store, booking).filter(Booking::has_no_host)?
        }
        _ => return None,
    };
    if !caller.manages(booking.space) {
        return None;
    }

    // A corrected address gets a new link, or no emails at all.
    let details = view.show(&booking, caller.actor()).details;
    let guest = details.guest.as_ref()?;
    let is_corrected = !guest.emailed || guest.link_index.is_some_and(|index| index > event.index);
    (!is_corrected).then_some(details)
}
