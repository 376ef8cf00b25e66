//! The workload: the cells of the result table, and the bookings that each cell sends.
//!
//! A *cell* is one measurement: a number of clients, different desks or one hot desk, to the leader
//! or to all nodes. Every peer gets the same cells in the same order, and a booking is the same
//! three numbers everywhere.
//!
//! Two parts of the calendar are kept apart. In the first, user `n` books desk `n`, slot after
//! slot, so that nothing ever conflicts. In the second everyone wants one desk, and each slot of it
//! is wanted twice, so that one of two requests must be refused; when its calendar is full, the
//! next desk becomes the hot one, with other users.

use std::sync::atomic::{AtomicU32, AtomicU64, Ordering};

use serde::{Deserialize, Serialize};

/// The slots of a desk that are used: a quarter of an hour each, on 360 days.
pub(crate) const SLOTS: u32 = 360 * 96;
/// The first slot of the part in which desks are hot.
const HOT_FROM: u32 = 20_000;
/// How many users share a hot desk before it is full.
const HOT_USERS: u32 = 16;
/// How often each slot of the hot desk is wanted.
const WANTED: u64 = 2;

/// One booking: desk and user from 0, the slot counted from the first one of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Booking {
    pub(crate) desk: u32,
    pub(crate) slot: u32,
    pub(crate) user: u32,
}

/// Which desks are wanted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Pattern {
    /// Each client has desks of its own.
    Different,
    /// All want the same desk.
    Hot,
}

/// The nodes that clients connect to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Way {
    /// All to the node that leads.
    Leader,
    /// In turn to all nodes.
    All,
}

/// One measurement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Cell {
    pub(crate) clients: u32,
    pub(crate) pattern: Pattern,
    pub(crate) way: Way,
}

/// Every cell for these numbers of clients; a peer leaves out what it has no meaning for.
pub(crate) fn cells(clients: &[u32], patterns: &[Pattern], ways: &[Way]) -> Vec<Cell> {
    let mut cells = Vec::new();
    for &pattern in patterns {
        for &way in ways {
            cells.extend(clients.iter().map(|&clients| Cell { clients, pattern, way }));
        }
    }
    cells
}

/// One peer's calendar, and how much of it has been handed out.
#[derive(Debug)]
pub(crate) struct Fixture {
    users: u32,
    /// The next slot of each user, in the part without conflicts.
    next: Vec<AtomicU32>,
    /// How many requests for hot desks were handed out.
    hot: AtomicU64,
}

impl Fixture {
    /// Creates a calendar for `users` users, which must be at least the number of clients.
    pub(crate) fn new(users: u32) -> Self {
        let users = users.next_multiple_of(HOT_USERS);
        Self {
            users,
            next: (0..users).map(|_| AtomicU32::new(0)).collect(),
            hot: AtomicU64::new(0),
        }
    }

    /// How many users there must be.
    pub(crate) fn users(&self) -> u32 {
        self.users
    }

    /// How many desks there must be: one for each user, and those that are hot in turn.
    pub(crate) fn desks(&self) -> u32 {
        self.users + self.users / HOT_USERS
    }

    /// Returns the booking that `client` requests in its `turn`, or `None` when the calendar is
    /// used up.
    pub(crate) fn next(&self, cell: Cell, client: u32, turn: u32) -> Option<Booking> {
        match cell.pattern {
            Pattern::Different => self.different(cell.clients, client, turn),
            Pattern::Hot => self.hot(client),
        }
    }

    /// Clients share no user: client c of C books for the users c, c + C, c + 2 C in turn.
    fn different(&self, clients: u32, client: u32, turn: u32) -> Option<Booking> {
        let mine = (self.users - client).div_ceil(clients);
        let user = client + turn % mine * clients;
        let slot = self.next[user as usize].fetch_add(1, Ordering::Relaxed);
        (slot < HOT_FROM).then_some(Booking { desk: user, slot, user })
    }

    fn hot(&self, client: u32) -> Option<Booking> {
        let pair = self.hot.fetch_add(1, Ordering::Relaxed) / WANTED;
        let slots = SLOTS - HOT_FROM;
        let lap = u32::try_from(pair / u64::from(slots)).ok()?;
        let slot = HOT_FROM + u32::try_from(pair % u64::from(slots)).ok()?;
        (lap < self.users / HOT_USERS).then_some(Booking {
            desk: self.users + lap,
            slot,
            user: lap * HOT_USERS + client % HOT_USERS,
        })
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    fn cell(clients: u32, pattern: Pattern) -> Cell {
        Cell { clients, pattern, way: Way::All }
    }

    #[test]
    fn different_desks_never_conflict_and_clients_share_no_user() {
        let fixture = Fixture::new(60);
        assert_eq!((fixture.users(), fixture.desks()), (64, 68));
        let mut desks = BTreeSet::new();
        let mut users = BTreeSet::new();
        for clients in [1, 7, 64] {
            let mut whose = std::collections::BTreeMap::new();
            for turn in 0..20 {
                for client in 0..clients {
                    let cell = cell(clients, Pattern::Different);
                    let booking = fixture.next(cell, client, turn).expect("there is room");
                    assert_eq!(*whose.entry(booking.user).or_insert(client), client);
                    assert!(desks.insert((booking.desk, booking.slot)), "{booking:?}");
                    assert!(users.insert((booking.user, booking.slot)), "{booking:?}");
                }
            }
        }
    }

    #[test]
    fn each_slot_of_the_hot_desk_is_wanted_twice_until_all_are_full() {
        let fixture = Fixture::new(32);
        let cell = cell(2, Pattern::Hot);
        let mut free = BTreeSet::new();
        let mut users = BTreeSet::new();
        let mut refused = 0;
        let slots = (SLOTS - HOT_FROM) as usize;
        for turn in 0.. {
            let Some(booking) = fixture.next(cell, turn % 2, turn) else {
                break;
            };
            assert!(booking.desk >= 32 && booking.desk < fixture.desks());
            if free.insert((booking.desk, booking.slot)) {
                assert!(users.insert((booking.user, booking.slot)), "{booking:?}");
            } else {
                refused += 1;
            }
        }
        assert_eq!((free.len(), refused), (2 * slots, 2 * slots));
    }

    #[test]
    fn exhausted_calendar_yields_no_booking() {
        let fixture = Fixture::new(16);
        let cell = cell(16, Pattern::Different);
        let handed = (0..).take_while(|turn| fixture.next(cell, 3, *turn).is_some());
        assert_eq!(handed.count(), HOT_FROM as usize);
    }

    #[test]
    fn every_cell_comes_once() {
        let both = [Pattern::Different, Pattern::Hot];
        let cells = cells(&[1, 16], &both, &[Way::Leader, Way::All]);
        assert_eq!(cells.len(), 8);
        for (at, cell) in cells.iter().enumerate() {
            assert!(!cells[at + 1..].contains(cell));
        }
    }
}
