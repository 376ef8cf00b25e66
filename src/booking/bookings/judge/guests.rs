//! The rule for hosts: who may book a desk for a guest, and for how many at a time.

use crate::{
    View,
    bookings::{booking::Booking, info::MAX_OPEN_GUESTS},
    gate,
    ids::{BookingId, DeskId, UserId},
    keys,
    meetings::attendee::Person,
    memberships::team::is_kept_from,
    reply::{Invalid, Quota, RecordKind, Refusal},
    spaces::{desk_kind::DeskKind, layout::Desk},
    statistics::Month,
};

/// A host who wants a desk for a guest.
pub(crate) struct Hosting {
    pub(crate) host: UserId,
    /// A booking that does not count.
    pub(crate) moving: Option<BookingId>,
    /// If so, the rule of the zone or space must allow guests, and the host's plan of that month and team must allow the desk.
    pub(crate) has_member_limits: bool,
}

impl Hosting {
    pub(crate) fn check(&self, view: View<'_>, desk: &Desk, month: Month) -> Result<(), Refusal> {
        let store = view.store;
        let host = self.host;
        let mut open =
            keys::guest_of_host::ending_after(store, host, view.now, MAX_OPEN_GUESTS.into());
        open.retain(|stay| Some(stay.booking) != self.moving);
        let within = |count: usize, max: u16| {
            let refusal = Refusal::QuotaExceeded(Quota::Guests { max });
            (count < usize::from(max)).then_some(()).ok_or(refusal)
        };
        if self.has_member_limits {
            let plan = crate::query::plan_in_month(store, host, month, view.format);
            if plan.is_some_and(|plan| !plan.allows(Some(host), desk)) {
                return Err(Refusal::NotInPlan);
            }
            if is_kept_from(store, host, desk) {
                return Err(Refusal::TeamsOnly);
            }
            let space = keys::SPACE.get(store, desk.space).expect("a desk's space exists");
            let rules = keys::zone_rules::limits_of_desk(store, &space, desk);
            let max = rules.guests_per_member.filter(|max| *max > 0);
            let here = open.iter().filter(|stay| stay.space == desk.space);
            within(here.count(), max.ok_or(Refusal::GuestsNotAllowed)?)?;
        }
        within(open.len(), MAX_OPEN_GUESTS)
    }
}

/// Whether a desk holds these attendees beside their organiser, who may be among them.
pub(crate) fn check_capacity<'a>(
    View { store, format, .. }: View<'_>,
    desk: DeskId,
    organiser: UserId,
    people: impl IntoIterator<Item = &'a Person>,
) -> Result<(), Refusal> {
    let people = Vec::from_iter(people);
    if people.is_empty() {
        return Ok(());
    }
    let desk = keys::DESK.get(store, desk).ok_or(Refusal::NotFound(RecordKind::Desk))?;
    let organiser =
        keys::USER.get(store, organiser).filter(|_| gate::SEATS_ORGANISERS_ONCE.is_enabled(format));
    let own = organiser.and_then(|it| it.email);
    let others = people.iter().filter(|it| own.is_none() || it.email != own);
    match desk.capacity.get() {
        _ if desk.kind() != DeskKind::Room => Err(Refusal::Invalid(Invalid::AttendeesOutsideRoom)),
        Some(capacity) if others.count() >= usize::from(capacity) => {
            Err(Refusal::OverCapacity { capacity })
        }
        _ => Ok(()),
    }
}

/// As [`check_capacity`], for those who are invited to a booking.
pub(crate) fn check_room_for(
    view: View<'_>,
    desk: DeskId,
    booking: &Booking,
) -> Result<(), Refusal> {
    let invited = crate::query::invited(view.store, booking);
    check_capacity(view, desk, booking.user, invited.iter().map(|it| &it.person))
}
