//! Waitlists and holds against a naive model.
//!
//! Whatever is booked, moved, cancelled, waited for, left or confirmed, and however time passes,
//! the same people win as in plain lists that are searched from the beginning each time.
//!
//! The model does not track skipped entries: when a user gives up a booking, it rechecks all their
//! entries. The test shows that the domain checks fewer entries and still gets the same result.

use mesto_booking::model::{BookingStatus, Command, HOLD_MS};
use mesto_booking::values::{
    BookingId, DeskId, HOUR_MS, HallId, MINUTE_MS, SpaceId, UserId, WaitId,
};
use mesto_booking::{Actor, Instant, Interval, Outcome, Refusal, query};

use crate::{
    commands,
    properties::model::MAX_LATE_MS,
    world::{World, moment},
};
use proptest::prelude::*;
use std::collections::BTreeMap;

const USERS: usize = 5;
const DESKS: usize = 2;
/// Open bookings of a user, so that some are passed over for having enough.
const QUOTA: usize = 3;
/// An entry ends when only this much of its time is left.
const LEAST_REST_MS: u64 = 10 * MINUTE_MS;

#[derive(Clone, Copy, Debug)]
enum Step {
    Book {
        user: usize,
        desk: usize,
        time: (u64, u64),
    },
    Cancel {
        booking: usize,
    },
    Move {
        booking: usize,
        desk: usize,
        time: (u64, u64),
    },
    /// For one desk, or any of the hall.
    Wait {
        user: usize,
        desk: Option<usize>,
        time: (u64, u64),
        hold: bool,
    },
    Leave {
        wait: usize,
    },
    Confirm {
        wait: usize,
    },
    Pass {
        minutes: u64,
    },
}

/// A booking as both sides tell of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Sits {
    interval: Interval,
    desk: DeskId,
    user: UserId,
    /// Until when it has to be confirmed.
    until: Option<Instant>,
}

/// An entry of the list as both sides tell of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Waits {
    id: WaitId,
    user: UserId,
    desk: Option<DeskId>,
    interval: Interval,
    hold: bool,
    /// The expiry of the entry's hold, if it has one.
    held: Option<Instant>,
}

/// The rules over plain lists.
struct Model {
    now: Instant,
    desks: Vec<DeskId>,
    bookings: Vec<Sits>,
    waits: Vec<Waits>,
    /// When each entry whose time has begun is tried next.
    retries: BTreeMap<WaitId, Instant>,
    /// The bookings that the waitlist made just before their start, as they were made and as they
    /// are.
    late: Vec<(Sits, Sits)>,
    /// How many were promoted.
    promoted: usize,
}

impl Model {
    fn is_desk_free(&self, desk: DeskId, interval: Interval, but: Option<Sits>) -> bool {
        let others = self.bookings.iter().filter(|it| Some(**it) != but);
        let mut here = others.filter(|it| it.desk == desk);
        here.all(|it| !it.interval.overlaps(interval))
    }

    /// Whether a user may have any desk at that time: it has not begun, they are nowhere else, and
    /// have not too many.
    fn may_sit(&self, user: UserId, interval: Interval, but: Option<Sits>) -> bool {
        interval.starts() > self.now && self.has_time(user, interval, but)
    }

    fn running_hour(&self) -> Instant {
        self.now.minus_ms(self.now.as_ms() % HOUR_MS)
    }

    /// The hours of an entry that are not over.
    fn rest(&self, wait: &Waits) -> Interval {
        Interval::new(wait.interval.starts().max(self.running_hour()), wait.interval.ends())
            .unwrap()
    }

    fn has_time(&self, user: UserId, interval: Interval, but: Option<Sits>) -> bool {
        let others = self.bookings.iter().filter(|it| Some(**it) != but);
        let theirs: Vec<_> = others.filter(|it| it.user == user).collect();
        let open = theirs.iter().filter(|it| it.interval.ends() > self.now);
        open.count() < QUOTA && theirs.iter().all(|it| !it.interval.overlaps(interval))
    }

    fn book(&mut self, user: UserId, desk: DeskId, interval: Interval) -> bool {
        let may = self.may_sit(user, interval, None) && self.is_desk_free(desk, interval, None);
        if may {
            let until = None;
            self.bookings.push(Sits { interval, desk, user, until });
        }
        may
    }

    fn wait(&mut self, entry: Waits) -> bool {
        let user = entry.user;
        let interval = entry.interval;
        let mut would_do = self.desks.iter().filter(|desk| takes(&entry, **desk));
        let is_same = |it: &Waits| (it.user, it.desk) == (user, entry.desk);
        let may = self.may_sit(user, interval, None)
            && !self.waits.iter().any(|it| is_same(it) && it.interval.overlaps(interval))
            && would_do.all(|desk| !self.is_desk_free(*desk, interval, None));
        if may {
            self.waits.push(entry);
        }
        may
    }

    fn cancel(&mut self, booking: Sits) -> bool {
        let grace_ms = u64::from(self.late.contains(&(booking, booking))) * 30 * MINUTE_MS;
        if booking.until.is_none() && booking.interval.starts().plus_ms(grace_ms) <= self.now {
            return false;
        }
        self.end(booking);
        self.late.retain(|(_, it)| *it != booking);
        self.promote(&[booking]);
        true
    }

    /// Ends a booking, and what waits for its confirmation.
    fn end(&mut self, booking: Sits) {
        self.bookings.retain(|it| *it != booking);
        let is_for = |wait: &Waits| {
            let same = (wait.user, wait.interval.ends()) == (booking.user, booking.interval.ends());
            same && wait.held.is_some() && booking.until.is_some()
        };
        self.waits.retain(|wait| !is_for(wait));
    }

    fn held_for(&self, wait: &Waits) -> Option<Sits> {
        wait.held?;
        let mut held = self.bookings.iter().filter(|it| it.until.is_some());
        let found = held
            .find(|sits| (sits.user, sits.interval.ends()) == (wait.user, wait.interval.ends()));
        Some(*found.expect("what is held is a booking"))
    }

    /// A running booking continues at its desk from its start, or at another from the running hour.
    fn change_running(&mut self, booking: Sits, desk: DeskId, interval: Interval) -> bool {
        if (booking.desk, booking.interval) == (desk, interval) {
            return true;
        }
        let starts =
            if desk == booking.desk { booking.interval.starts() } else { self.running_hour() };
        let left = Interval::new(self.now.plus_ms(1), interval.ends());
        let may = interval.starts() == starts
            && left.is_ok_and(|left| self.may_sit(booking.user, left, Some(booking)))
            && self.is_desk_free(desk, interval, Some(booking));
        if may {
            self.end(booking);
            self.bookings.push(Sits { interval, desk, until: None, ..booking });
            self.follow(booking);
            let used = Interval::new(booking.interval.starts(), starts);
            self.bookings.extend(used.map(|interval| Sits { interval, until: None, ..booking }));
            self.promote(&[booking]);
        }
        may
    }

    fn move_to(&mut self, booking: Sits, desk: DeskId, interval: Interval) -> bool {
        if booking.interval.ends() <= self.now {
            return false;
        }
        if booking.interval.starts() <= self.now {
            return self.change_running(booking, desk, interval);
        }
        if (booking.desk, booking.interval) == (desk, interval) {
            return true;
        }
        let may = self.may_sit(booking.user, interval, Some(booking))
            && self.is_desk_free(desk, interval, Some(booking));
        if may {
            // Moving a held booking confirms it.
            self.end(booking);
            self.bookings.push(Sits { interval, desk, until: None, ..booking });
            self.follow(booking);
            self.promote(&[booking]);
        }
        may
    }

    /// Notes that a booking has become the last one.
    fn follow(&mut self, old: Sits) {
        for (_, now) in self.late.iter_mut().filter(|(_, it)| *it == old) {
            *now = *self.bookings.last().unwrap();
        }
    }

    fn leave(&mut self, wait: Waits) {
        let held = self.held_for(&wait);
        self.waits.retain(|it| it.id != wait.id);
        if let Some(held) = held {
            self.bookings.retain(|it| *it != held);
            self.promote(&[held]);
        }
    }

    fn confirm(&mut self, wait: Waits) -> bool {
        let Some(held) = self.held_for(&wait) else {
            return false;
        };
        let at = self.bookings.iter().position(|it| *it == held).unwrap();
        self.bookings[at].until = None;
        self.waits.retain(|it| it.id != wait.id);
        true
    }

    /// Advances time, fires due timers in order, and then promotes all waitlist entries at once.
    fn pass(&mut self, minutes: u64) {
        self.now = self.now.plus_ms(minutes * MINUTE_MS);
        let expiry = |wait: &Waits| wait.held.map(|until| (until, 0, wait.id));
        let next_try = |wait: &Waits| {
            let at = self.retries.get(&wait.id).copied().unwrap_or(wait.interval.starts());
            Some((at, 1, wait.id))
        };
        let each = self.waits.iter();
        let mut due: Vec<_> = each.flat_map(|wait| [expiry(wait), next_try(wait)]).collect();
        due.retain(|timer| timer.is_some_and(|(due, ..)| due <= self.now));
        due.sort_unstable();

        let mut freed = Vec::new();
        let mut retried = Vec::new();
        for (at, kind, id) in due.into_iter().flatten() {
            let Some(wait) = self.waits.iter().find(|wait| wait.id == id).copied() else {
                continue;
            };
            let was_down = self.now.ms_since(at) > MAX_LATE_MS;
            let is_expiry = kind == 0;
            if is_expiry && was_down && self.now < wait.interval.ends() {
                self.hold_once_more(wait);
            } else if is_expiry {
                let held = self.held_for(&wait).unwrap();
                self.end(held);
                freed.push(held);
            } else if wait.held.is_none() && self.goes_on(wait) {
                retried.extend((was_down || at > wait.interval.starts()).then_some(id));
            }
        }
        self.promote_and_retry(&freed, &retried);
    }

    /// Ends an entry whose time has begun, if too little is left or its user has such a desk.
    /// Otherwise it is tried again in the next hour.
    fn goes_on(&mut self, wait: Waits) -> bool {
        let last_chance = wait.interval.ends().minus_ms(LEAST_REST_MS);
        let has_desk = self.bookings.iter().any(|sits| {
            (sits.user, sits.until) == (wait.user, None)
                && takes(&wait, sits.desk)
                && sits.interval.contains(self.now)
                && sits.interval.ends() >= wait.interval.ends()
        });
        if has_desk || self.now >= last_chance {
            self.waits.retain(|other| other.id != wait.id);
            return false;
        }

        self.retries.insert(wait.id, self.running_hour().plus_ms(HOUR_MS).min(last_chance));
        true
    }

    /// Renews a hold after an outage.
    fn hold_once_more(&mut self, wait: Waits) {
        let held = self.held_for(&wait).unwrap();
        let until = Some(self.now.plus_ms(HOLD_MS).min(wait.interval.ends()));
        let booking = self.bookings.iter_mut().find(|it| **it == held);
        booking.unwrap().until = until;
        let waits = self.waits.iter_mut().find(|it| it.id == wait.id);
        waits.unwrap().held = until;
    }

    fn promote(&mut self, freed: &[Sits]) {
        self.promote_and_retry(freed, &[]);
    }

    /// Gives each freed desk to the first eligible entry. The user who freed it may now be eligible
    /// for another.
    fn promote_and_retry(&mut self, freed: &[Sits], retried: &[WaitId]) {
        for wait in self.waits.clone() {
            let fits = |it: &&Sits| takes(&wait, it.desk) && it.interval.overlaps(wait.interval);
            let desks = freed.iter().filter(fits).map(|it| it.desk);
            self.seat(wait, &desks.collect::<Vec<_>>());
        }
        for wait in self.waits.clone() {
            if retried.contains(&wait.id) || freed.iter().any(|it| it.user == wait.user) {
                let would_do = self.desks.iter().filter(|desk| takes(&wait, **desk));
                let would_do: Vec<DeskId> = would_do.copied().collect();
                self.seat(wait, &would_do);
            }
        }
    }

    /// Gives the entry the first of these desks that is free.
    fn seat(&mut self, wait: Waits, desks: &[DeskId]) {
        let user = wait.user;
        let interval = self.rest(&wait);
        if wait.held.is_some() || !self.has_time(user, interval, None) {
            return;
        }
        let is_free = |desk: &&DeskId| self.is_desk_free(**desk, interval, None);
        let Some(desk) = desks.iter().find(is_free).copied() else {
            return;
        };
        let is_held = wait.hold || interval.starts() <= self.now;
        let until = is_held.then(|| self.now.plus_ms(HOLD_MS).min(interval.ends()));
        self.bookings.push(Sits { interval, desk, user, until });
        let at = self.waits.iter().position(|it| it.id == wait.id).unwrap();
        if until.is_some() {
            self.waits[at].held = until;
        } else {
            self.waits.remove(at);
            if interval.starts().ms_since(self.now) < HOLD_MS {
                self.late.extend(self.bookings.last().map(|it| (*it, *it)));
            }
        }
        self.promoted += 1;
    }
}

fn takes(wait: &Waits, desk: DeskId) -> bool {
    wait.desk.is_none_or(|only| only == desk)
}

/// The domain and the model side by side.
struct Pair {
    world: World,
    model: Model,
    users: Vec<UserId>,
    space: SpaceId,
    hall: HallId,
    /// The number of accepted steps, by kind.
    done: BTreeMap<&'static str, usize>,
}

impl Pair {
    fn new() -> Pair {
        let mut world = World::new();
        let names = ["anna", "boris", "vera", "gleb", "dora"];
        let users: Vec<UserId> = names.iter().map(|name| world.register(name)).collect();
        assert_eq!(users.len(), USERS);
        let space = world.make_space("nevsky", |details| {
            details.rules.open_bookings_per_user = Some(u16::try_from(QUOTA).unwrap());
        });
        let hall = world.make_hall(space, "main");
        let desks = world.make_desks(hall, &["A-1", "A-2"]);
        assert_eq!(desks.len(), DESKS);
        let model = Model {
            now: world.now,
            desks,
            bookings: Vec::new(),
            waits: Vec::new(),
            retries: BTreeMap::new(),
            late: Vec::new(),
            promoted: 0,
        };
        Pair { world, model, users, space, hall, done: BTreeMap::new() }
    }

    fn submit(&mut self, user: UserId, command: Command) -> Result<Outcome, Refusal> {
        self.world.submit(Actor::Member(user), command).result
    }

    /// The booking that the model names so-and-so.
    fn booking_id(&self, sits: Sits) -> BookingId {
        let interval = sits.interval;
        let stays = query::stays(&self.world.store, sits.user, interval);
        let stay = stays.iter().find(|stay| stay.interval == interval);
        stay.expect("both have the booking").booking
    }

    fn step(&mut self, step: Step) {
        let (name, expected, got) = match step {
            Step::Book { user, desk, time } => {
                let user = self.users[user];
                let desk = self.model.desks[desk];
                let interval = interval(time);
                let placement = self.world.place(desk, interval);
                let command = commands::book(desk, placement);
                let expected = self.model.book(user, desk, interval);
                ("booked", expected, self.submit(user, command).is_ok())
            }
            Step::Cancel { booking } => {
                let Some(sits) = nth(&self.model.bookings, booking) else {
                    return;
                };
                let command = commands::cancel(self.booking_id(sits));
                let expected = self.model.cancel(sits);
                ("cancelled", expected, self.submit(sits.user, command).is_ok())
            }
            Step::Move { booking, desk, time } => {
                let Some(sits) = nth(&self.model.bookings, booking) else {
                    return;
                };
                let desk = self.model.desks[desk];
                let interval = interval(time);
                let command = Command::MoveBooking {
                    booking: self.booking_id(sits),
                    desk: Some(desk),
                    placement: self.world.place(desk, interval),
                    expected_version: None,
                    placed_from: None,
                };
                let name = sits.until.map_or("moved", |_| "moved what was held");
                let expected = self.model.move_to(sits, desk, interval);
                (name, expected, self.submit(sits.user, command).is_ok())
            }
            Step::Wait { .. } => self.wait(step),
            Step::Leave { wait } => {
                let Some(wait) = nth(&self.model.waits, wait) else {
                    return;
                };
                self.model.leave(wait);
                let command = Command::LeaveWaitlist { wait: wait.id };
                ("left", true, self.submit(wait.user, command).is_ok())
            }
            Step::Confirm { wait } => {
                let Some(wait) = nth(&self.model.waits, wait) else {
                    return;
                };
                let expected = self.model.confirm(wait);
                let command = Command::ConfirmHold { wait: wait.id };
                ("confirmed", expected, self.submit(wait.user, command).is_ok())
            }
            Step::Pass { minutes } => {
                self.model.pass(minutes);
                self.world.now = self.model.now;
                let noop = self.world.submit(Actor::System, Command::Noop);
                ("passed", true, noop.result.is_ok())
            }
        };
        assert_eq!(got, expected, "{step:?}");
        *self.done.entry(name).or_default() += usize::from(got);
    }

    fn wait(&mut self, step: Step) -> (&'static str, bool, bool) {
        let Step::Wait { user, desk, time, hold } = step else { panic!("another step") };
        let user = self.users[user];
        let interval = interval(time);
        let desk = desk.map(|desk| self.model.desks[desk]);
        let placement = self.world.place(self.model.desks[0], interval);
        let command = commands::join_waitlist(self.hall, desk, placement, hold);
        let answer = self.submit(user, command);
        let id = match &answer {
            Ok(Outcome::Waiting(wait)) => wait.id,
            Ok(other) => panic!("{other:?}"),
            Err(_) => WaitId::from_number(0),
        };
        let held = None;
        let expected = self.model.wait(Waits { id, user, desk, interval, hold, held });
        ("waited", expected, answer.is_ok())
    }

    /// Checks that the model and the store have the same bookings and waitlist entries.
    fn check(&self, after: &dyn std::fmt::Debug) {
        let store = &self.world.store;
        let mut sitting: Vec<Sits> = Vec::new();
        let mut waiting: Vec<Waits> = Vec::new();
        for user in &self.users {
            let page =
                query::bookings_of_user(store, *user, None, None, usize::MAX, self.world.now);
            assert!(page.next.is_none(), "a user has more than a page");
            let held = page.items.iter().filter(|booking| {
                booking.status(self.world.now) != BookingStatus::Cancelled
                    && booking.cancelled_at.is_none()
            });
            sitting.extend(held.map(|booking| Sits {
                interval: booking.interval,
                desk: booking.desk,
                user: *user,
                until: booking.hold.map(|hold| hold.until),
            }));
            let waits = query::waits_of_user(store, *user);
            waiting.extend(waits.iter().map(|it| Waits {
                id: it.wait.id,
                user: *user,
                desk: it.wait.wanted.desk,
                interval: it.wait.placements.interval(),
                hold: it.wait.hold,
                held: it.wait.held.map(|held| held.until),
            }));
            assert!(waits.iter().all(|it| it.wait.space == self.space));
        }
        let mut expected = self.model.bookings.clone();
        sitting.sort_unstable();
        expected.sort_unstable();
        assert_eq!(sitting, expected, "after {after:?}");
        waiting.sort_unstable_by_key(|wait| wait.id);
        assert_eq!(waiting, self.model.waits, "after {after:?}");
    }
}

fn nth<T: Copy>(list: &[T], number: usize) -> Option<T> {
    (!list.is_empty()).then(|| list[number % list.len()])
}

fn interval((from, length): (u64, u64)) -> Interval {
    let from = 8 + from;
    Interval::new(moment(1, from * 60), moment(1, (from + length) * 60)).unwrap()
}

fn a_step() -> impl Strategy<Value = Step> {
    let time = || (0u64..4, 1u64..3);
    let user = || 0..USERS;
    let desk = || 0..DESKS;
    prop_oneof![
        8 => (user(), desk(), time()).prop_map(|(user, desk, time)| Step::Book { user, desk, time }),
        5 => (0usize..40).prop_map(|booking| Step::Cancel { booking }),
        4 => (0usize..40, desk(), time())
            .prop_map(|(booking, desk, time)| Step::Move { booking, desk, time }),
        12 => (user(), prop::option::of(desk()), time(), any::<bool>())
            .prop_map(|(user, desk, time, hold)| Step::Wait { user, desk, time, hold }),
        1 => (0usize..20).prop_map(|wait| Step::Leave { wait }),
        3 => (0usize..20).prop_map(|wait| Step::Confirm { wait }),
        2 => (1u64..25).prop_map(|minutes| Step::Pass { minutes }),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn waitlist_promotions_match_the_model(steps in prop::collection::vec(a_step(), 1..90)) {
        let mut pair = Pair::new();
        for step in &steps {
            pair.step(*step);
            pair.check(step);
        }
    }
}

/// So that the property above cannot pass by never getting anywhere.
#[test]
fn random_waitlist_histories_cover_every_step() {
    use proptest::strategy::ValueTree;
    let mut runner = proptest::test_runner::TestRunner::deterministic();
    let mut done: BTreeMap<&str, usize> = BTreeMap::new();
    let mut promoted = 0;
    for _ in 0..100 {
        let steps = prop::collection::vec(a_step(), 60..90);
        let steps = steps.new_tree(&mut runner).unwrap().current();
        let mut pair = Pair::new();
        steps.iter().for_each(|step| pair.step(*step));
        promoted += pair.model.promoted;
        for (name, times) in pair.done {
            *done.entry(name).or_default() += times;
        }
    }
    for name in
        ["booked", "cancelled", "moved", "moved what was held", "waited", "left", "confirmed"]
    {
        assert!(done.get(name).is_some_and(|times| *times >= 10), "{name} is rare: {done:?}");
    }
    assert!(promoted >= 100, "{promoted} were served");
}
