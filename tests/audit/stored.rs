//! The records and indexes of a state, decoded from its bytes alone.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{
    Booking, Counts, Desk, Group, Hall, MembershipPlan, Preferences, Series, Settings, Space,
    Timetable, User, Wait, Zone,
};
use mesto_booking::query::{Blocked, Stay, Taken};
use mesto_booking::values::{BookingId, DeskId, SpaceId, UserId, WaitId, codec};
use mesto_booking::{MemoryStore, query};

use super::blocks::Blocks;
use super::charges::Charges;
use super::groups::GroupsAndSeries;
use super::guests::{BOOKING_INFO, GUEST_EXPIRES, GUEST_OF_HOST, Guests};
use super::images::{IMAGE, IMAGE_CHUNK, Images};
use super::ledger::Ledger;
use super::meetings::{self, Meetings};
use super::statistics::Place;
use super::wait_details::{self, WaitDetails};

/// The kinds of keys, as their first byte says.
const USER: u8 = 0x01;
const BOOKING: u8 = 0x20;
const BOOKING_OF_USER: u8 = 0x21;
const DESK_TIMETABLE: u8 = 0x22;
pub(crate) const USER_TIMETABLE: u8 = 0x23;
pub(crate) const USER_TIMETABLE_OF_ROOMS: u8 = 0x74;
pub(crate) const USER_TIMETABLE_OF_PARKING: u8 = 0x75;
const API_TOKEN: u8 = 0x08;
const BLOCK: u8 = 0x24;
const BLOCK_TIMETABLE: u8 = 0x25;
const GROUP: u8 = 0x27;
const SERIES: u8 = 0x28;
const LEDGER: u8 = 0x30;
pub(crate) const HEAD: u8 = 0x50;
const DESK_MONTH: u8 = 0x51;
const TIMER: u8 = 0x60;
const PREFERENCES: u8 = 0x67;
const MEMBERSHIP_PLAN: u8 = 0x7c;
const SPACE: u8 = 0x10;
const HALL: u8 = 0x12;
const DESK: u8 = 0x14;
const WAIT: u8 = 0x2c;
const WAIT_OF_SPACE: u8 = 0x2d;
const WAIT_OF_USER: u8 = 0x2e;
const PENDING_WORK: u8 = 0x2f;

/// The timers, as their keys say: due, kind, id.
#[derive(Default)]
pub(crate) struct Timers(pub(crate) BTreeSet<(u64, u8, u64)>);

impl Timers {
    fn take(&mut self, key: &[u8]) {
        let number = |at: usize| {
            let bytes = key.get(at..at + 8).and_then(|bytes| bytes.try_into().ok());
            u64::from_be_bytes(bytes.unwrap_or_default())
        };
        self.0.insert((number(1), key[9], number(10)));
    }
}

/// The stored waitlist entries and their indexes, with the spaces and desks.
#[derive(Default)]
pub(crate) struct Waits {
    pub(crate) waits: BTreeMap<WaitId, Wait>,
    pub(crate) of_spaces: BTreeSet<WaitId>,
    pub(crate) of_users: BTreeSet<(UserId, WaitId)>,
    pub(crate) spaces: Vec<Space>,
    pub(crate) desks: Vec<Desk>,
}

#[derive(Default)]
pub(crate) struct Stored {
    pub(crate) settings: Settings,
    pub(crate) users: BTreeMap<UserId, User>,
    /// The numbers of their ids.
    pub(crate) api_tokens: BTreeSet<u64>,
    pub(crate) bookings: BTreeMap<BookingId, Booking>,
    pub(crate) of_users: BTreeSet<(UserId, BookingId)>,
    pub(crate) desk_timetables: BTreeSet<(DeskId, u32, u64, u64, BookingId)>,
    pub(crate) user_timetables: BTreeSet<(UserId, u8, u32, u64, u64, BookingId)>,
    pub(crate) blocks: Blocks,
    pub(crate) plans: Vec<MembershipPlan>,
    pub(crate) charges: Charges,
    pub(crate) ledger: Ledger,
    pub(crate) groups_and_series: GroupsAndSeries,
    pub(crate) guests: Guests,
    pub(crate) images: Images,
    pub(crate) meetings: Meetings,
    pub(crate) counts: BTreeMap<Place, Counts>,
    pub(crate) timers: Timers,
    /// The ids of the work that is left to the next entry.
    pub(crate) pending_work: Vec<u64>,
    pub(crate) waits: Waits,
    pub(crate) wait_details: WaitDetails,
    /// How many minutes before a booking each user wants a reminder.
    pub(crate) reminder_minutes: BTreeMap<UserId, u16>,
    pub(crate) zones: Vec<Zone>,
}

impl Stored {
    pub(crate) fn read(store: &MemoryStore) -> Result<Self, String> {
        let mut stored_state = Self { settings: query::settings(store), ..Self::default() };
        for (key, value) in store.iter() {
            stored_state
                .take(key, value)
                .map_err(|error| format!("a stored value of kind {:#04x}: {error}", key[0]))?;
        }

        let photos = stored_state.waits.desks.iter().filter_map(|desk| desk.room.as_ref()?.photo);
        stored_state.images.shown.extend(photos.chain(query::branding(store).logo));
        Ok(stored_state)
    }

    fn take(&mut self, key: &[u8], value: &[u8]) -> Result<(), codec::DecodeError> {
        let number = |at: usize| {
            let bytes = key.get(at..at + 8).and_then(|bytes| bytes.try_into().ok());
            u64::from_be_bytes(bytes.unwrap_or_default())
        };
        let day = |at: usize| {
            let bytes = key.get(at..at + 4).and_then(|bytes| bytes.try_into().ok());
            u32::from_be_bytes(bytes.unwrap_or_default())
        };
        match key[0] {
            USER => {
                let user: User = codec::decode(value)?;
                self.users.insert(user.id, user);
            }
            API_TOKEN => {
                self.api_tokens.insert(number(1));
            }
            BOOKING => {
                let booking: Booking = codec::decode(value)?;
                self.bookings.insert(booking.id, booking);
            }
            BOOKING_OF_USER => {
                self.of_users
                    .insert((UserId::from_number(number(1)), BookingId::from_number(number(9))));
            }
            DESK_TIMETABLE => {
                let day = day(9);
                let desk = DeskId::from_number(number(13));
                for taken in Timetable::<Taken>::decode(value.to_vec())?.rows() {
                    let from = taken.interval.starts().as_ms();
                    let to = taken.interval.ends().as_ms();
                    self.desk_timetables.insert((desk, day, from, to, taken.booking));
                }
            }
            USER_TIMETABLE | USER_TIMETABLE_OF_ROOMS | USER_TIMETABLE_OF_PARKING => {
                let user = UserId::from_number(number(1));
                let day = day(9);
                for stay in Timetable::<Stay>::decode(value.to_vec())?.rows() {
                    let from = stay.interval.starts().as_ms();
                    let to = stay.interval.ends().as_ms();
                    self.user_timetables.insert((user, key[0], day, from, to, stay.booking));
                }
            }
            GROUP => {
                let group: Group = codec::decode(value)?;
                self.groups_and_series.groups.insert(group.id, group);
            }
            SERIES => {
                let series: Series = codec::decode(value)?;
                self.groups_and_series.series.insert(series.id, series);
            }
            LEDGER => self.ledger.records.push(codec::decode(value)?),
            DESK_MONTH => {
                let place =
                    (SpaceId::from_number(number(1)), day(9), DeskId::from_number(number(13)));
                self.counts.insert(place, codec::decode(value)?);
            }
            TIMER => {
                self.timers.take(key);
                if key[9] == GUEST_EXPIRES {
                    self.guests.timers.insert([number(1), number(10)]);
                }
            }
            PENDING_WORK if key[1] == 0 => self.pending_work.push(number(2)),
            BOOKING_INFO => {
                let booking = BookingId::from_number(number(9));
                self.guests.infos.insert(booking, codec::decode(value)?);
            }
            GUEST_OF_HOST => {
                self.guests.of_hosts.insert([1, 9, 17].map(number));
            }
            PREFERENCES => {
                let wanted: Preferences = codec::decode(value)?;
                let user = UserId::from_number(number(1));
                let minutes = wanted.reminder_minutes.map(|minutes| (user, minutes));
                self.reminder_minutes.extend(minutes);
            }
            SPACE => self.waits.spaces.push(codec::decode(value)?),
            DESK => self.waits.desks.push(codec::decode(value)?),
            WAIT => {
                let wait: Wait = codec::decode(value)?;
                self.waits.waits.insert(wait.id, wait);
            }
            WAIT_OF_SPACE => {
                self.waits.of_spaces.insert(WaitId::from_number(number(9)));
            }
            WAIT_OF_USER => {
                let row = (UserId::from_number(number(1)), WaitId::from_number(number(9)));
                self.waits.of_users.insert(row);
            }
            IMAGE => {
                self.images.records.insert(number(1), codec::decode(value)?);
            }
            IMAGE_CHUNK => *self.images.stored_bytes.entry(number(1)).or_default() += value.len(),
            HEAD => self.ledger.head = codec::decode(value)?,
            HALL => {
                let hall: Hall = codec::decode(value)?;
                self.images.shown.extend(hall.image.get());
                self.zones.extend(hall.zones);
            }
            BLOCK => self.blocks.blocks.push(codec::decode(value)?),
            MEMBERSHIP_PLAN => self.plans.push(codec::decode(value)?),
            BLOCK_TIMETABLE => {
                let desk = DeskId::from_number(number(9));
                for blocked in codec::decode::<Vec<Blocked>>(value)? {
                    let from = blocked.interval.starts();
                    let to = blocked.interval.ends();
                    let row = (desk, blocked.block, from.as_ms(), to.as_ms());
                    self.blocks.timetables.insert(row);
                }
            }
            wait_details::TEXT..=wait_details::OF_ADDRESS => self.wait_details.take(key, value)?,
            meetings::PENDING..=meetings::OUTSIDER | meetings::OLDER_INVITATION => {
                self.meetings.take(key, value)?;
            }
            _ => self.charges.take(key, value)?,
        }
        Ok(())
    }

    pub(crate) fn active(&self) -> impl Iterator<Item = &Booking> {
        self.bookings.values().filter(|booking| booking.is_active())
    }
}
