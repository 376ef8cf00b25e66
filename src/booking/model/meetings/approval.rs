//! The approval of a booking by staff.
//!
//! A pending booking holds its desk and is charged like any other. Only
//! [`Approve`](super::MeetingCommand::Approve) approves it: no move, check-in or outage does. It
//! expires when it would start, so a booking never runs while it is pending.
//!
//! A change of a booking that was certain keeps that booking's place as [`ApprovedAs`]. The time
//! that the change does not cover stays on the timetables of the desk and the user, so every rule
//! finds it, and a return to it needs no rule.

use crate::model::{Booking, CountedBooking, DeskKind, Overrides, Unavailable};
use crate::values::{
    Added, AddedFlag, Amount, DeskId, HallId, Instant, Interval, LocalStart, MINUTE_MS, Month,
    SpaceId, ZoneId,
};
use serde::{Deserialize, Serialize};

/// The most pending requests from the public in one space, and the most of those that have one
/// address.
pub const MAX_PUBLIC_REQUESTS: usize = 50;
pub const MAX_REQUESTS_PER_ADDRESS: usize = 3;
/// The most staff who are emailed about one request.
pub const MAX_STAFF_EMAILED: usize = 20;
/// The most requests on a UTC day that staff are emailed about: of one member, and of the public
/// together.
pub const MAX_ANNOUNCED_PER_MEMBER: u16 = 20;
pub const MAX_ANNOUNCED_OF_PUBLIC: u16 = 100;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Approval {
    /// A new booking awaits a decision. Its user can withdraw it at any time.
    Pending,
    /// A booking that was certain awaits a decision about a change. The cancellation deadline still
    /// binds its user.
    PendingAgain,
    Approved,
    Declined,
    /// Nobody decided before its start.
    Expired,
    /// It was cancelled while it was pending.
    Withdrawn,
}

impl Approval {
    pub const fn is_pending(self) -> bool {
        matches!(self, Self::Pending | Self::PendingAgain)
    }

    /// Its stable name; a withdrawn request has none.
    pub const fn name(self) -> Option<&'static str> {
        match self {
            Self::Pending | Self::PendingAgain => Some("pending"),
            Self::Approved => Some("approved"),
            Self::Declined | Self::Expired => Some("declined"),
            Self::Withdrawn => None,
        }
    }
}

/// The place of a booking before a change that waits. The fields are those of [`Booking`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApprovedAs {
    pub space: SpaceId,
    hall: HallId,
    pub desk: DeskId,
    pub interval: Interval,
    slots: u16,
    zone: Option<ZoneId>,
    kind: Option<DeskKind>,
    pub(crate) local: LocalStart,
    check_in: Option<Interval>,
    checked_in_at: Option<Instant>,
    approval: Option<Approval>,
    unavailable: Option<Unavailable>,
    pub(crate) waived_minutes: Option<u16>,
    charge_percent: Added<10, u16>,
    is_at_own_desk: AddedFlag<10>,
    overrides: Added<11, Overrides>,
    agreed_amount: Added<13, Amount>,
}

impl From<&Booking> for ApprovedAs {
    fn from(booking: &Booking) -> Self {
        Self {
            space: booking.space,
            hall: booking.hall,
            desk: booking.desk,
            interval: booking.interval,
            slots: booking.slots,
            zone: booking.zone,
            kind: booking.kind.get(),
            local: booking.local,
            check_in: booking.check_in,
            checked_in_at: booking.checked_in_at,
            approval: booking.approval.get(),
            unavailable: booking.unavailable.get(),
            waived_minutes: booking.waived_minutes.get(),
            charge_percent: booking.charge_percent,
            is_at_own_desk: booking.is_at_own_desk,
            overrides: booking.overrides,
            agreed_amount: booking.agreed_amount,
        }
    }
}

impl Booking {
    /// The booking that it returns to if its waiting change is not approved.
    pub fn as_approved(&self) -> Option<Booking> {
        let place = self.approved_as.as_ref()?;
        Some(Booking {
            space: place.space,
            hall: place.hall,
            desk: place.desk,
            interval: place.interval,
            slots: place.slots,
            zone: place.zone,
            kind: Added(place.kind),
            local: place.local,
            check_in: place.check_in,
            checked_in_at: place.checked_in_at,
            approval: Added(place.approval),
            unavailable: Added(place.unavailable),
            waived_minutes: Added(place.waived_minutes),
            charge_percent: place.charge_percent,
            is_at_own_desk: place.is_at_own_desk,
            overrides: place.overrides,
            agreed_amount: place.agreed_amount,
            approved_as: Added(None),
            ..self.clone()
        })
    }

    /// The earlier of its start and its approved start.
    pub fn first_start(&self) -> Instant {
        let own = self.interval.starts();
        let approved = self.approved_as.as_ref();
        approved.map_or(own, |place| own.min(place.interval.starts()))
    }

    /// The bookings that it is charged as. See `charged_while_waiting`.
    pub fn as_charged(self) -> impl Iterator<Item = Booking> {
        let Some(approved) = self.as_approved() else {
            return [Some(self), None].into_iter().flatten();
        };

        let (own, is_approved_charged) =
            charged_while_waiting(CountedBooking::from(&self), CountedBooking::from(&approved));
        let own = own.map(|part| Booking {
            interval: part.interval,
            waived_minutes: Added(Some(part.waived_minutes).filter(|minutes| *minutes > 0)),
            ..self
        });
        [own, is_approved_charged.then_some(approved)].into_iter().flatten()
    }

    /// As [`Self::as_charged`], in the form that settlement reads.
    pub(crate) fn as_counted(&self) -> impl Iterator<Item = CountedBooking> + use<> {
        let has_waiting_change = self.approved_as.is_some();
        let parts = self.clone().as_charged();
        parts.map(move |part| CountedBooking { has_waiting_change, ..CountedBooking::from(&part) })
    }
}

/// The part of a waiting change that is charged, and whether its approved place is.
///
/// A return to the approved place is never refused, so its date and its length stay charged. Within
/// one allowance, the change is charged only for the time that it adds, so that a member who has
/// used everything can still ask for another time.
pub(crate) fn charged_while_waiting(
    new: CountedBooking,
    approved: CountedBooking,
) -> (Option<CountedBooking>, bool) {
    let allowance = |booking: CountedBooking| (booking.kind, Month::of(booking.local.date));
    if new.kind == approved.kind && new.interval.covers(approved.interval) {
        return (Some(new), false);
    }
    if allowance(new) != allowance(approved) {
        return (Some(new), true);
    }

    let added_ms = added_ms(&new, &approved);
    if added_ms > 0 && new.local.date == approved.local.date {
        return (Some(new), false);
    }

    let added = Interval::new(new.interval.starts(), new.interval.starts().plus_ms(added_ms)).ok();
    let waived_minutes = new.waived_minutes.saturating_sub(approved.waived_minutes);
    (added.map(|interval| CountedBooking { interval, waived_minutes, ..new }), true)
}

/// How much of a change's time is more than its approved place has.
///
/// A room whose hours count more adds time even at the same length. Unless that is charged at once,
/// another booking could take the included hours with which the change was quoted.
fn added_ms(new: &CountedBooking, approved: &CountedBooking) -> u64 {
    let new_ms = new.interval.length_ms();
    let approved_ms = approved.interval.length_ms();
    let new_weight = u64::from(new.charge_percent.unwrap_or(100));
    let approved_weight = u64::from(approved.charge_percent.unwrap_or(100));
    if new.has_one_price.is_none() || new_weight <= approved_weight {
        return new_ms.saturating_sub(approved_ms);
    }

    let paid_minutes = approved_ms * approved_weight / new_weight / MINUTE_MS;
    new_ms.saturating_sub(paid_minutes * MINUTE_MS)
}
