//! The booking record and its status.

use super::overrides::Overrides;
use super::recheck::Unavailable;
use crate::model::{Approval, ApprovedAs, DeskKind};
use crate::values::{
    Added, AddedFlag, Amount, BookingId, DeskId, GroupId, HallId, Instant, Interval, LocalStart,
    MINUTE_MS, SeriesId, SpaceId, UserId, WaitId, ZoneId,
};
use serde::{Deserialize, Serialize};

/// One user, one desk, one or more consecutive slots.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Booking {
    pub id: BookingId,
    pub user: UserId,
    pub space: SpaceId,
    pub hall: HallId,
    pub desk: DeskId,
    /// When it occupies the desk. It is paid for by whole slots: see [`Booking::charged`].
    pub interval: Interval,
    /// How many slots of the space's grid it had when it was placed.
    pub slots: u16,
    pub created_at: Instant,
    /// When it was cancelled, if it was.
    pub cancelled_at: Option<Instant>,
    /// Counts changes of this record, from 1: the entity tag.
    pub version: u32,
    /// The log index of the last change.
    pub index: u64,
    /// The desk's zone when the booking was placed, if it had one.
    pub zone: Option<ZoneId>,
    /// See [`Booking::kind()`].
    pub kind: Added<7, DeskKind>,
    /// The local time at the start of its first slot, as the proposer computed it.
    pub local: LocalStart,
    /// The group booking that it belongs to.
    pub group: Option<GroupId>,
    /// The series that it belongs to.
    pub series: Option<SeriesId>,
    pub checked_in_at: Option<Instant>,
    /// When it was released as a no-show.
    pub released_at: Option<Instant>,
    /// The check-in window, if check-in is required; fixed when the booking was made or last moved.
    pub check_in: Option<Interval>,
    /// Set while the booking is an unconfirmed offer from the waitlist.
    pub hold: Option<Hold>,
    /// Set if the desk is for a guest; `user` is the host then.
    pub guest: AddedFlag<7>,
    /// Set if a [`BookingInfo`](super::info::BookingInfo) was stored for it. That may have been
    /// erased since.
    pub info: AddedFlag<7>,
    /// Set once the user has moved, extended or restored their seat in a group, which they can then
    /// no longer decline.
    pub accepted: AddedFlag<8>,
    /// Set if it needs or needed the approval of staff.
    pub approval: Added<8, Approval>,
    /// Set if an edit of its desk or of the opening hours keeps it from being used.
    pub unavailable: Added<9, Unavailable>,
    /// Set if staff have waived it: this many minutes from its start are charged to nobody. Time
    /// that is added later is charged.
    pub waived_minutes: Added<9, u16>,
    /// Set while a change waits for approval.
    pub approved_as: Added<9, Box<ApprovedAs>>,
    /// See [`Booking::recurring_event`].
    pub is_recurring: AddedFlag<9>,
    /// Set if it starts or ends within a slot. See [`Booking::charged`].
    pub whole_slots: Added<10, Interval>,
    /// Set if it is unavailable because staff closed its desk while it was running. A recheck does
    /// not take that back.
    pub is_closed_by_staff: AddedFlag<10>,
    /// Set if it was cancelled as an offer or a request, or by an Undo. The statistics leave it out.
    pub is_void: AddedFlag<10>,
    /// The weight of its hours, as its room had it when it was placed. `None` is 100.
    pub charge_percent: Added<10, u16>,
    /// Set if its user is invoiced for the desk's assignment, so that no allowance is charged.
    pub is_at_own_desk: AddedFlag<10>,
    /// Set if its member gave time back after the cancellation deadline. See [`Booking::paid_for`].
    pub charged_until: Added<10, Instant>,
    /// See [`Booking::overrides()`].
    pub overrides: Added<11, Overrides>,
    /// The log index of its prices, if that is not the one in its id. The used part of a booking that
    /// has moved has that booking's, and a booking from the waitlist may have its entry's.
    pub earlier_price_index: Added<12, u64>,
    /// The amount that staff have agreed. It replaces the price, and spends no allowance.
    pub agreed_amount: Added<13, Amount>,
    /// Set if the door would refuse its holder at its time, so that it is charged to nobody.
    pub is_shut_out: AddedFlag<13>,
    /// Set if it was made, or got its desk, in format 13 or later. An older booking keeps the amount
    /// that the former rules gave it.
    pub has_one_price: AddedFlag<13>,
    /// The first booking of its guest on its date, which may be itself. Those share a day.
    pub same_guest_as: Added<13, BookingId>,
    /// The former desk whose price an older booking had when it was shut out. Its charges, which
    /// otherwise keep that desk, are deleted then.
    pub charged_desk: Added<13, DeskId>,
}

/// An unconfirmed offer from the waitlist.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hold {
    pub wait: WaitId,
    /// The booking is cancelled unless it is confirmed by then.
    pub until: Instant,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum BookingStatus {
    /// It holds its desk, and hasn't ended.
    Active,
    /// The booking ended without being cancelled, or was released as a no-show.
    Past,
    /// It was cancelled; its desk is free.
    Cancelled,
}

impl Booking {
    /// The kind of its desk when the booking was made or last moved.
    pub fn kind(&self) -> DeskKind {
        self.kind.unwrap_or_default()
    }

    /// The rules that staff have overridden to give it its place.
    pub fn overrides(&self) -> Overrides {
        self.overrides.unwrap_or_default()
    }

    /// The whole slots that it is charged for. They are longer than its interval if it was ended
    /// within a slot, or took the rest of a slot from a booking that was.
    pub fn charged(&self) -> Interval {
        self.whole_slots.unwrap_or(self.interval)
    }

    /// Its [whole slots](Self::charged), and the later ones that were given back too late.
    pub fn paid_for(&self) -> Interval {
        let slots = self.charged();
        let longer = self.charged_until.filter(|until| *until > slots.ends());
        longer.and_then(|until| Interval::new(slots.starts(), until).ok()).unwrap_or(slots)
    }

    /// Whether it has taken place and is over, so that a change of it is an amendment.
    pub fn is_amendable(&self, now: Instant) -> bool {
        self.is_active() && self.interval.ends() <= now && self.hold.is_none() && !self.is_pending()
    }

    /// Gives it its time: it occupies `interval`, and is charged for `whole_slots`.
    pub(crate) fn set_time(&mut self, interval: Interval, whole_slots: Interval) {
        self.interval = interval;
        self.whole_slots = Added((whole_slots != interval).then_some(whole_slots));
    }

    /// The booking as if it had its first slot from the start. Changes are asked for in whole
    /// slots, so they are compared with this.
    pub fn with_whole_first_slot(mut self) -> Booking {
        if let Some(whole) = self.whole_slots.get()
            && let Ok(interval) = Interval::new(whole.starts(), self.interval.ends())
        {
            self.interval = interval;
        }
        self
    }

    pub fn is_guest(&self) -> bool {
        self.guest.is_some()
    }

    /// Whether it is for a guest who came on their own, or whose host is no longer recorded.
    pub fn has_no_host(&self) -> bool {
        self.is_guest() && self.is_anonymous()
    }

    /// Whether it has no user: it is for a guest without a host, or was separated from its user
    /// after the retention period.
    pub fn is_anonymous(&self) -> bool {
        self.user == UserId::NOBODY
    }

    /// Returns the user to whom the per-person rules apply: [`UserId::NOBODY`] for a guest.
    pub fn occupant(&self) -> UserId {
        if self.is_guest() { UserId::NOBODY } else { self.user }
    }

    /// Whether it has its desk, or has had it until its end: it was neither cancelled nor released.
    pub fn is_active(&self) -> bool {
        self.cancelled_at.is_none() && self.released_at.is_none()
    }

    /// Whether it awaits the approval of staff.
    pub fn is_pending(&self) -> bool {
        self.approval.is_some_and(Approval::is_pending)
    }

    /// Its series, if calendars get that as one recurring event. A series from before format 9 has
    /// an event for each date.
    pub fn recurring_event(&self) -> Option<SeriesId> {
        if self.is_recurring.is_some() { self.series } else { None }
    }

    /// Whether calendars show it as not certain.
    pub fn is_tentative(&self) -> bool {
        self.is_pending() || (self.is_active() && self.unavailable.is_some())
    }

    /// Whether it is of the kind that can become the first date of a series.
    pub fn can_repeat(&self) -> bool {
        self.series.is_none() && self.group.is_none() && !self.is_guest() && self.hold.is_none()
    }

    pub fn is_waived(&self) -> bool {
        self.waived_minutes.is_some()
    }

    /// The waived minutes that are left, if any, when the time `used` stays behind at its old desk.
    pub(crate) fn waiver_after(&self, used: Option<Interval>) -> Option<u16> {
        let used_minutes = used.map_or(0, |used| used.length_ms() / MINUTE_MS);
        let left = u64::from(self.waived_minutes.get()?).checked_sub(used_minutes)?;
        u16::try_from(left).ok().filter(|minutes| *minutes > 0)
    }

    /// Keeps an awaited check-in open until the end, for a booking whose user may find the place
    /// closed at its start.
    pub(crate) fn extend_check_in(&mut self) {
        if let Some(window) = self.check_in
            && self.checked_in_at.is_none()
        {
            self.check_in = Interval::new(window.starts(), self.interval.ends()).ok();
        }
    }

    /// Whether it has its desk at this moment.
    pub fn is_running(&self, now: Instant) -> bool {
        self.is_active() && self.interval.contains(now)
    }

    /// The status at a moment. It is computed, not stored: the mere passing of time changes no
    /// record.
    pub fn status(&self, now: Instant) -> BookingStatus {
        if self.cancelled_at.is_some() {
            BookingStatus::Cancelled
        } else if self.released_at.is_some() || self.interval.ends() <= now {
            BookingStatus::Past
        } else {
            BookingStatus::Active
        }
    }
}

/// The shortest booking, in milliseconds. It bounds the length of a timetable. No slot is this
/// short.
pub(crate) const MIN_BOOKING_MS: u64 = 10 * MINUTE_MS;

/// A position in a list of bookings in order of start. With the id 0, it lies before all bookings
/// that start at that instant.
pub type StartCursor = (Instant, BookingId);
