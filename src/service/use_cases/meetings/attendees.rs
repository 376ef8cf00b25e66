//! The meetings that a member is invited to, and checking attendees in.

use mesto_booking::model::{
    Attendee, Booking, BookingStatus, Meeting, MeetingCommand, Recurrence, Response, SpaceDetails,
};
use mesto_booking::values::{BookingId, LocalDate, Since};
use mesto_booking::{Instant, query};

use crate::shared::{
    Caller, Consistency, Failure, Indexed, ReadView, ShownBooking, Staff, Write, boxed,
};
use crate::use_cases::{ListOrder, Listing, Next, Service};

/// A meeting as a member who is invited sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Invitation {
    pub shown: ShownBooking,
    /// The organiser's name or address.
    pub organiser: Option<String>,
    /// The member's reply.
    pub response: Option<Response>,
    pub arrived_at: Option<Instant>,
}

/// One date of a meeting, with everything that its page shows to a member who is invited.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MeetingOfAttendee {
    pub invitation: Invitation,
    pub space: SpaceDetails,
    /// The upcoming dates of its series that list the member, in order.
    pub dates: Vec<Invitation>,
    /// The rule of its series, if the member is invited to the later dates.
    pub rule: Option<Recurrence>,
    /// Whether such dates are still to be booked.
    pub goes_on: bool,
}

impl Service {
    /// The meetings that the caller is invited to, newest first, and where the next page begins.
    #[boxed]
    pub async fn invitations(
        &self,
        caller: &Caller,
        consistency: Consistency,
        listing: Listing,
    ) -> Result<Indexed<(Vec<Invitation>, Option<Next>)>, Failure> {
        self.read_own(caller, consistency, |view| {
            // Invitations are for the owner of the address, and a stranger has not proven to be
            // that.
            if view.caller.is_none_or(|reader| reader.must_verify) {
                return (Vec::new(), None);
            }
            let (items, next) = attended(view, caller, listing);
            (items.iter().map(|booking| invitation(view, caller, booking)).collect(), next)
        })
        .await
    }

    /// A meeting that lists the caller, whether or not they have declined it.
    ///
    /// # Errors
    /// Fails as for a booking that does not exist, if it does not list them.
    #[boxed]
    pub async fn meeting_of_attendee(
        &self,
        caller: &Caller,
        consistency: Consistency,
        id: BookingId,
    ) -> Result<Indexed<MeetingOfAttendee>, Failure> {
        let find = |view: &ReadView<'_>| meeting_of_attendee(view, caller, id);
        self.read_own(caller, consistency, find).await?.found_or(Failure::NotFound("booking"))
    }

    /// Declines an invitation; doing it again changes nothing.
    #[boxed]
    pub async fn decline_attendance(
        &self,
        caller: &Caller,
        write: &Write,
        booking: BookingId,
    ) -> Result<u64, Failure> {
        let command = MeetingCommand::DeclineAttendance { booking };
        Ok(self.propose(caller.actor(), write, command.into()).await?.index)
    }

    /// Replies to an invitation, for one date or for all of a series that are still to come.
    #[boxed]
    pub async fn respond(
        &self,
        caller: &Caller,
        write: &Write,
        meeting: Meeting,
        response: Response,
    ) -> Result<u64, Failure> {
        // Declining one date has an older command, which works before an upgrade is finished too.
        let command = match (meeting, response) {
            (Meeting::Booking(booking), Response::Declined) => {
                MeetingCommand::DeclineAttendance { booking }
            }
            _ => MeetingCommand::Respond { since: Since, meeting, response },
        };
        Ok(self.propose(caller.actor(), write, command.into()).await?.index)
    }

    /// Records that an attendee has come, and tells the organiser.
    #[boxed]
    pub async fn check_in_attendee(
        &self,
        staff: &Staff,
        write: &Write,
        booking: BookingId,
        number: u16,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = MeetingCommand::CheckInAttendee { booking, number };
        self.propose_and_show(staff.actor(), write, command.into()).await
    }
}

fn meeting_of_attendee(
    view: &ReadView<'_>,
    caller: &Caller,
    id: BookingId,
) -> Option<MeetingOfAttendee> {
    view.caller.filter(|reader| !reader.must_verify)?;
    let booking = query::booking(view.store, id)?;
    let own = query::own_attendee(view.store, &booking, caller.user)?;

    let mut dates = query::dates_of(view.store, Meeting::of(&booking));
    dates.retain(|date| {
        date.status(view.now) == BookingStatus::Active
            && query::own_attendee(view.store, date, caller.user).is_some()
    });
    dates.sort_by_key(|date| date.interval);

    let series = booking.recurring_event().and_then(|id| query::series_record(view.store, id));
    let series = series.filter(|series| {
        let listed = query::series_attendee(view.store, series.id, own.number);
        listed.is_some_and(|listed| listed.until == LocalDate::LAST)
    });
    Some(MeetingOfAttendee {
        invitation: invitation(view, caller, &booking),
        space: query::space(view.store, booking.space)?.details,
        dates: dates.iter().map(|date| invitation(view, caller, date)).collect(),
        rule: series.as_ref().map(|series| series.rule),
        goes_on: series.is_some_and(|series| series.goes_on()),
    })
}

fn invitation(view: &ReadView<'_>, caller: &Caller, booking: &Booking) -> Invitation {
    let own = query::own_attendee(view.store, booking, caller.user);
    let is_taken_back = view.caller.is_some_and(|reader| reader.is_taken_back);
    let organiser = if is_taken_back { None } else { query::user(view.store, booking.user) };
    Invitation {
        shown: view.show(booking, caller.actor()),
        response: own.as_ref().and_then(Attendee::response),
        arrived_at: own.and_then(|attendee| attendee.arrived_at),
        organiser: organiser.map(|organiser| organiser.name().to_owned()),
    }
}

/// A page of the meetings that the caller is invited to. They have no index by start, but are
/// erased some days after their end.
fn attended(
    view: &ReadView<'_>,
    caller: &Caller,
    listing: Listing,
) -> (Vec<Booking>, Option<Next>) {
    let page = |before, limit| query::attended_by(view.store, caller.user, before, limit);
    let is_wanted = |booking: &Booking| listing.filter().takes(booking, view.now);

    let cursor = match listing.order {
        ListOrder::Newest(before) => {
            let mut page = page(before, listing.limit);
            page.items.retain(is_wanted);
            return (page.items, page.next.map(Next::Newest));
        }
        ListOrder::Start(cursor) | ListOrder::LatestStart(cursor) => cursor,
    };

    // For an order by start, read them all, sort them, and cut out the page.
    let first = page(None, query::MAX_ATTENDED);
    let pages = std::iter::successors(Some(first), |previous| {
        Some(page(Some(previous.next?), query::MAX_ATTENDED))
    });
    let mut all = Vec::from_iter(pages.flat_map(|listed| listed.items).filter(is_wanted));
    let position = |booking: &Booking| (booking.interval.starts(), booking.id);
    all.sort_by_key(position);
    if let ListOrder::LatestStart(_) = listing.order {
        all.reverse();
        all.retain(|booking| cursor.is_none_or(|cursor| position(booking) < cursor));
    } else {
        all.retain(|booking| cursor < Some(position(booking)));
    }

    if all.len() <= listing.limit {
        return (all, None);
    }
    all.truncate(listing.limit);
    let next = all.last().map(|last| Next::Start(position(last)));
    (all, next)
}
