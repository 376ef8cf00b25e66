//! Audits meetings.
//!
//! A request is decided once and before its start, and the indexes and timers agree with the
//! records.

use std::collections::BTreeSet;

use mesto_booking::Instant;
use mesto_booking::model::{Approval, Attendee, Booking, Device, Role, Visitor};
use mesto_booking::values::{BookingId, DAY_MS, UserId, codec};

use super::stored::Stored;

/// The kinds of keys, as their first byte says.
pub(super) const PENDING: u8 = 0xc0;
const PUBLIC_PENDING: u8 = 0xc1;
const BOOKING_BY_REQUEST: u8 = 0xc2;
const STAFF: u8 = 0xc3;
const IS_STAFF_INDEXED: u8 = 0xc4;
const ANNOUNCED_REQUESTS: u8 = 0xc5;
const ATTENDEE: u8 = 0xc6;
const BOOKING_OF_ATTENDEE: u8 = 0xc7;
const VISITOR: u8 = 0xc8;
const VISITOR_OF_DAY: u8 = 0xc9;
const VISITOR_OF_HOST: u8 = 0xca;
const DEVICE: u8 = 0xcb;
const DEVICE_BY_SECRET: u8 = 0xcc;
pub(super) const OUTSIDER: u8 = 0xcd;
pub(super) const OLDER_INVITATION: u8 = 0xa7;

/// The kinds of timers, as their keys say.
pub(crate) const INDEX_STAFF: u8 = 49;
const ATTENDEES_EXPIRE: u8 = 50;
const VISITOR_EXPIRES: u8 = 51;
const SERIES_EXPIRES: u8 = 53;
const MOVE_EXPIRES: u8 = 54;
pub(crate) const TIMERS: [u8; 5] =
    [INDEX_STAFF, ATTENDEES_EXPIRE, VISITOR_EXPIRES, SERIES_EXPIRES, MOVE_EXPIRES];

#[derive(Default)]
pub(crate) struct Meetings {
    attendees: Vec<(BookingId, Attendee)>,
    visitors: Vec<Visitor>,
    devices: Vec<Device>,
    staff: Vec<UserId>,
    is_staff_indexed: bool,
    /// The invitations that the list of their address has no room for.
    older_invitations: BTreeSet<(BookingId, u16)>,
    /// The rows of the other indexes, each a key followed by its value.
    rows: BTreeSet<Vec<u8>>,
}

impl Meetings {
    pub(super) fn take(&mut self, key: &[u8], value: &[u8]) -> Result<(), codec::DecodeError> {
        let id = || u64::from_be_bytes(key[1..9].try_into().unwrap_or_default());
        match key[0] {
            ATTENDEE => self.attendees.push((BookingId::from_number(id()), codec::decode(value)?)),
            VISITOR => self.visitors.push(codec::decode(value)?),
            DEVICE => self.devices.push(codec::decode(value)?),
            STAFF => self.staff.push(UserId::from_number(id())),
            IS_STAFF_INDEXED => self.is_staff_indexed = true,
            OUTSIDER => {
                for listed in codec::decode::<Vec<(BookingId, u16)>>(value)? {
                    self.rows.insert([key, &codec::encode(&listed)].concat());
                }
            }
            OLDER_INVITATION => {
                self.older_invitations.extend([codec::decode::<(BookingId, u16)>(value)?]);
            }
            ANNOUNCED_REQUESTS => {}
            _ => self.rows.extend([[key, value].concat()]),
        }
        Ok(())
    }

    pub(super) fn check(&self, stored: &Stored, now_ms: u64) -> Result<(), String> {
        let now = Instant::from_ms(now_ms);
        check_approvals(stored, now)?;
        self.check_indexes(stored)?;
        self.check_erasure(stored, now)
    }

    fn check_indexes(&self, stored: &Stored) -> Result<(), String> {
        let mut rows = BTreeSet::new();
        let mut add =
            |kind: u8, parts: &[&[u8]]| rows.insert([vec![kind], parts.concat()].concat());
        let bytes = u64::to_be_bytes;
        for booking in stored.bookings.values().filter(|it| it.is_pending()) {
            let id = bytes(booking.id.number());
            add(PENDING, &[&id]);
            if booking.has_no_host() {
                add(PUBLIC_PENDING, &[&bytes(booking.space.number()), &id]);
            }
        }
        for (id, info) in &stored.guests.infos {
            if let Some(token) = info.request_token.get() {
                add(BOOKING_BY_REQUEST, &[token.expose(), &codec::encode(id)]);
            }
        }
        for (booking, attendee) in &self.attendees {
            if let Some(user) = attendee.user {
                add(BOOKING_OF_ATTENDEE, &[&bytes(user.number()), &bytes(booking.number())]);
            } else if let Some(address) = &attendee.person.email
                && !self.older_invitations.contains(&(*booking, attendee.number))
            {
                add(
                    OUTSIDER,
                    &[address.as_str().as_bytes(), &codec::encode(&(*booking, attendee.number))],
                );
            }
        }
        for visitor in &self.visitors {
            let id = bytes(visitor.id.number());
            let day = visitor.expected_at.day().number().to_be_bytes();
            add(VISITOR_OF_DAY, &[&bytes(visitor.space.number()), &day, &id]);
            if let Some(host) = visitor.host {
                add(VISITOR_OF_HOST, &[&bytes(host.number()), &id]);
            }
        }
        for device in &self.devices {
            let id = codec::encode(&device.id);
            add(DEVICE_BY_SECRET, &[device.token.expose(), &id]);
            if let Some(pairing) = device.pairing {
                add(DEVICE_BY_SECRET, &[pairing.code.expose(), &id]);
            }
        }
        if let Some(row) = rows.symmetric_difference(&self.rows).next() {
            return Err(format!("records and indexes of meetings differ in {row:02x?}"));
        }
        let is_filled =
            self.is_staff_indexed && stored.timers.0.iter().all(|it| it.1 != INDEX_STAFF);
        let mut staff =
            stored.users.values().filter(|it| it.is_active() && it.role != Role::Member);
        match staff.find(|it| is_filled && !self.staff.contains(&it.id)) {
            Some(user) => Err(format!("{} is not in the index of staff", user.id)),
            None => Ok(()),
        }
    }

    /// No attendee or visitor belongs to an erased account, and a timer looks at each one daily
    /// once the visit is over.
    fn check_erasure(&self, stored: &Stored, now: Instant) -> Result<(), String> {
        let is_sound = |user: Option<UserId>, timer: (u8, u64), over: Instant| {
            let latest_ms = over.max(now).as_ms() + DAY_MS;
            let mut timers = stored.timers.0.iter();
            user.is_none_or(|id| stored.users.get(&id).is_some_and(|it| it.email.is_some()))
                && timers.any(|&(due_ms, kind, id)| (kind, id) == timer && due_ms <= latest_ms)
        };
        for (id, attendee) in &self.attendees {
            let booking = stored.bookings.get(id).filter(|it| it.info.is_some());
            let booking = booking.ok_or(format!("{id} does not know of its attendees"))?;
            let over = booking.cancelled_at.unwrap_or(booking.interval.ends());
            if !is_sound(attendee.user, (ATTENDEES_EXPIRE, id.number()), over) {
                return Err(format!("an attendee of {id} is kept for too long"));
            }
        }
        for it in &self.visitors {
            if !is_sound(it.host, (VISITOR_EXPIRES, it.id.number()), it.expected_at) {
                return Err(format!("{} is kept for too long", it.id));
            }
        }
        Ok(())
    }
}

fn check_approvals(stored: &Stored, now: Instant) -> Result<(), String> {
    for (id, booking) in &stored.bookings {
        let starts = booking.interval.starts();
        let is_possible = match booking.approval.get() {
            Some(Approval::Pending | Approval::PendingAgain) => {
                booking.is_active() && booking.checked_in_at.is_none() && now < starts
            }
            Some(Approval::Declined | Approval::Withdrawn) => {
                booking.cancelled_at.is_some_and(|at| at < starts)
            }
            Some(Approval::Expired) => booking.cancelled_at.is_some_and(|at| at >= starts),
            Some(Approval::Approved) | None => true,
        };
        let is_in_the_way = |approved: Booking| {
            let mut others = stored.active().filter(|it| it.id != *id && it.desk == approved.desk);
            others.any(|it| it.interval.overlaps(approved.interval))
        };
        if booking.as_approved().is_some_and(is_in_the_way) {
            return Err(format!("the approved time of {booking:?} is given twice"));
        }
        if !is_possible {
            return Err(format!("at {now:?} the approval is impossible in {booking:?}"));
        }
    }
    Ok(())
}
