//! The test fixture: an in-memory store, a log index, a manual clock, and a proposer in UTC.

use mesto_booking::model::{
    Command, DeskDraft, FloorPlan, Grid, HallDraft, ImportRow, MAX_IMPORT_ROWS, Point, Rules,
    Space, SpaceDetails,
};
use mesto_booking::query::Page;
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::gate;
use mesto_booking::values::{
    Added, AddedChange, BookingId, Closure, DAY_MS, DeskId, HallId, LocalDate, LocalStart,
    MINUTE_MS, Opening, OpeningHours, PasswordHash, SpaceId, UserId, ZoneId,
};
use mesto_booking::{
    Actor, DedupKey, Envelope, Fingerprint, Instant, Interval, MemoryStore, Outcome, Placement,
    Reply, Stamp, View, apply, decode_reply, query,
};

use crate::commands;

/// The longest value that the builds of format 12 can store, in bytes.
pub(crate) const MAX_VALUE_BYTES: usize = 7 * 1024;
/// Day 1 of every scenario, in days since 1970: Monday, 7 October 2024.
pub(crate) const DAY_ONE: u64 = 20_003;

/// The moment `minutes` after midnight of day `day` (from 1), in UTC.
pub(crate) fn moment(day: u64, minutes: u64) -> Instant {
    Instant::from_ms((DAY_ONE + day - 1) * DAY_MS + minutes * MINUTE_MS)
}

/// The hour that starts `hour` hours after midnight of day `day`.
pub(crate) fn hour(day: u64, hour: u64) -> Interval {
    Interval::new(moment(day, hour * 60), moment(day, (hour + 1) * 60)).unwrap()
}

pub(crate) struct World {
    pub(crate) store: MemoryStore,
    pub(crate) index: u64,
    pub(crate) now: Instant,
    pub(crate) format: u32,
    /// Every entry that was applied: index, time and command bytes.
    pub(crate) log: Vec<(u64, Instant, Vec<u8>)>,
}

impl World {
    pub(crate) fn view(&self) -> View<'_> {
        View { store: &self.store, now: self.now, format: self.format }
    }

    /// Nothing is there yet; it is seven o'clock on day 1.
    pub(crate) fn new() -> World {
        World {
            store: MemoryStore::new(),
            index: 0,
            now: moment(1, 7 * 60),
            format: NEWEST,
            log: Vec::new(),
        }
    }

    /// Applies a command under a key of its own.
    pub(crate) fn submit(&mut self, actor: Actor, command: Command) -> Reply {
        let mut key = [0; 16];
        key[..8].copy_from_slice(&(self.index + 1).to_be_bytes());
        self.submit_as(actor, DedupKey::Node(key), b"", command)
    }

    /// Applies a command under a key, as a request with that body.
    pub(crate) fn submit_as(
        &mut self,
        actor: Actor,
        dedup: DedupKey,
        body: &[u8],
        command: Command,
    ) -> Reply {
        let envelope = Envelope {
            step: Default::default(),
            month: Default::default(),
            timing: Default::default(),
            max_amount: Added(None),
            dedup,
            fingerprint: Fingerprint::of(&[body]),
            actor,
            command,
            draw: None,
        };
        self.submit_bytes(&envelope.encode())
    }

    /// Applies any bytes.
    pub(crate) fn submit_bytes(&mut self, bytes: &[u8]) -> Reply {
        self.index += 1;
        self.log.push((self.index, self.now, bytes.to_vec()));
        let stamp = Stamp { format: self.format, index: self.index, now: self.now };
        decode_reply(&apply(&mut self.store, stamp, bytes)).unwrap()
    }

    /// Applies a command that must succeed.
    pub(crate) fn must(&mut self, actor: Actor, command: Command) -> Outcome {
        let shown = format!("{command:?}");
        let reply = self.submit(actor, command);
        reply.result.unwrap_or_else(|refusal| panic!("{shown} was refused: {refusal}"))
    }

    /// Makes a member's account. From format 13 on, that takes the operator.
    pub(crate) fn register(&mut self, name: &str) -> UserId {
        let admits = gate::STORES_ADMISSION.is_enabled(self.format);
        self.register_as(if admits { Actor::Operator } else { Actor::System }, name)
    }

    pub(crate) fn register_as(&mut self, actor: Actor, name: &str) -> UserId {
        let command = Command::RegisterUser {
            email: format!("{name}@example.com").parse().unwrap(),
            display_name: None,
            password_hash: PasswordHash::new(format!("$fake${name}")).unwrap(),
            invite: None,
        };
        match self.must(actor, command) {
            Outcome::User(user) => user.id,
            other => panic!("registering answered {other:?}"),
        }
    }

    pub(crate) fn make_space(
        &mut self,
        slug: &str,
        details: impl FnOnce(&mut SpaceDetails),
    ) -> SpaceId {
        let mut all = space_details(slug);
        details(&mut all);
        let command = commands::put_space(None, all);
        match self.must(Actor::Operator, command) {
            Outcome::Space { id, .. } => id,
            other => panic!("making a space answered {other:?}"),
        }
    }

    pub(crate) fn make_hall(&mut self, space: SpaceId, name: &str) -> HallId {
        self.put_hall(space, None, hall_draft(name)).0
    }

    /// Creates or changes a hall, and returns its id and those of its zones.
    pub(crate) fn put_hall(
        &mut self,
        space: SpaceId,
        hall: Option<HallId>,
        draft: HallDraft,
    ) -> (HallId, Vec<ZoneId>) {
        match self.must(Actor::Operator, commands::put_hall(space, hall, draft)) {
            Outcome::Hall { id, zones, .. } => (id, zones),
            other => panic!("making a hall answered {other:?}"),
        }
    }

    /// The labels of the first three desks that are offered instead of this one.
    pub(crate) fn alternatives(&self, desk: DeskId, interval: Interval) -> Vec<String> {
        let store = &self.store;
        let desk = query::desk(store, desk).unwrap();
        let surroundings = query::Surroundings {
            space: &query::space(store, desk.space).unwrap(),
            zone_rules: &query::zone_rules_of_space(store, desk.space),
            desks: &query::desks_of_hall(store, &query::hall(store, desk.hall).unwrap()),
        };
        let near = query::alternatives(store, &desk, surroundings, interval);
        near.take(3).map(|desk| desk.label.to_string()).collect()
    }

    pub(crate) fn make_desks(&mut self, hall: HallId, labels: &[impl AsRef<str>]) -> Vec<DeskId> {
        let labels = labels.iter().map(AsRef::as_ref).zip(0..);
        let desk = |(label, n): (&str, u16)| desk_draft(label, None, Point { x: n * 10, y: 0 });
        self.put_desks(hall, labels.map(desk).collect())
    }

    pub(crate) fn put_desks(&mut self, hall: HallId, desks: Vec<DeskDraft>) -> Vec<DeskId> {
        match self.must(Actor::Operator, commands::put_desks(hall, desks)) {
            Outcome::Desks(ids) => ids,
            other => panic!("making desks answered {other:?}"),
        }
    }

    /// Creates a space with the default rules, one hall and one desk.
    pub(crate) fn make_one_desk(&mut self) -> (SpaceId, HallId, DeskId) {
        let space = self.make_space("nevsky", |_| {});
        let hall = self.make_hall(space, "main");
        (space, hall, self.make_desks(hall, &["A-1"])[0])
    }

    /// Books a desk as a member. The booking must succeed.
    pub(crate) fn book(&mut self, user: UserId, desk: DeskId, interval: Interval) -> BookingId {
        let command = commands::book(desk, self.place(desk, interval));
        match self.must(Actor::Member(user), command) {
            Outcome::Booking(booking) => booking.id,
            other => panic!("booking answered {other:?}"),
        }
    }

    /// Imports bookings in as many entries as they need. Every row must be accepted.
    pub(crate) fn import(&mut self, space: SpaceId, rows: impl IntoIterator<Item = ImportRow>) {
        for page in Vec::from_iter(rows).chunks(MAX_IMPORT_ROWS) {
            match self.must(Actor::Operator, commands::import(space, page.to_vec())) {
                Outcome::Imported { refused: 0, .. } => {}
                other => panic!("importing answered {other:?}"),
            }
        }
    }

    /// Returns the length of the longest stored value, in bytes.
    pub(crate) fn largest_value(&self) -> usize {
        let lengths = self.store.iter().map(|(_, value)| value.len());
        lengths.max().unwrap()
    }

    /// Asserts that a build of format 12, which may run beside this one, could store the state.
    #[track_caller]
    pub(crate) fn assert_values_fit(&self) {
        let largest = self.largest_value();
        assert!(largest <= MAX_VALUE_BYTES, "a value has {largest} bytes");
    }

    /// Returns the placement that a correct proposer computes for an interval, in a space that uses
    /// UTC and is always open.
    pub(crate) fn place(&self, desk: DeskId, interval: Interval) -> Placement {
        let space = query::desk(&self.store, desk).and_then(|desk| {
            let zone = query::zone_rules(&self.store, &desk);
            let space = query::space(&self.store, desk.space)?;
            Some(space.for_zone(zone.as_ref()))
        });
        match space {
            Some(space) => place_in(&space, interval),
            None => Placement { space: SpaceId::from_number(0), ..place_in(&nowhere(), interval) },
        }
    }
}

fn nowhere() -> Space {
    Space {
        id: SpaceId::from_number(0),
        details: space_details("nowhere"),
        schedule_revision: 0,
        created_at: Instant::EPOCH,
        archived: Added(None),
    }
}

fn place_in(space: &Space, interval: Interval) -> Placement {
    let day_starts = interval.starts().as_ms() / DAY_MS * DAY_MS;
    let ahead_ms = u64::from(space.details.rules.days_ahead) * DAY_MS;
    let slot_ms = u64::from(space.details.slot_minutes) * MINUTE_MS;
    Placement {
        space: space.id,
        schedule_revision: space.schedule_revision,
        interval,
        grid: Ok(Grid { slots: u16::try_from(interval.length_ms() / slot_ms).unwrap_or(u16::MAX) }),
        bookable_from: Instant::from_ms(day_starts).minus_ms(ahead_ms),
        overrides_rules: Added(None),
        agreed_amount: AddedChange::default(),
        week: week_of(interval.starts()),
        local: local_of(interval.starts()),
    }
}

/// A row to import, as an honest proposer makes it where the time zone is UTC.
pub(crate) fn import_row(user: UserId, desk: DeskId, interval: Interval, slots: u16) -> ImportRow {
    ImportRow { user, desk, interval, slots, local: local_of(interval.starts()) }
}

/// Returns the local time of an instant in UTC.
pub(crate) fn local_of(moment: Instant) -> LocalStart {
    let days = moment.as_ms() / DAY_MS;
    let minute = u16::try_from(moment.as_ms() % DAY_MS / MINUTE_MS).unwrap();
    let year = 1970 + u16::try_from(days / 366).unwrap_or(8000);
    let dates = (year..).flat_map(|year| (1..=12).map(move |month| (year, month)));
    let mut dates = dates.flat_map(|(year, month)| (1..=31).map(move |day| (year, month, day)));
    let date = dates.find_map(|(year, month, day)| {
        LocalDate::new(year, month, day)
            .ok()
            .filter(|date| u64::from(date.days_since_epoch()) == days)
    });
    LocalStart { date: date.unwrap(), minute, clock_change: Default::default() }
}

/// The week from Monday to Monday, in UTC.
pub(crate) fn week_of(moment: Instant) -> Interval {
    let day = moment.as_ms() / DAY_MS;
    // 1 January 1970 was a Thursday.
    let monday = Instant::from_ms((day - (day + 3) % 7) * DAY_MS);
    Interval::new(monday, monday.plus_ms(7 * DAY_MS)).unwrap()
}

pub(crate) fn space_details(slug: &str) -> SpaceDetails {
    SpaceDetails {
        slug: slug.parse().unwrap(),
        name: slug.parse().unwrap(),
        time_zone: "UTC".parse().unwrap(),
        opening_hours: OpeningHours::daily(&[Opening::new(0, 1440).unwrap()]).unwrap(),
        closures: Vec::new(),
        slot_minutes: 60,
        rules: Rules::default(),
        open: true,
        visibility: Added(None),
        questions: Default::default(),
        address: Default::default(),
    }
}

pub(crate) fn hall_draft(name: &str) -> HallDraft {
    let plan = FloorPlan { width: 1_000, height: 500, walls: Vec::new(), labels: Vec::new() };
    HallDraft { name: name.parse().unwrap(), plan, zones: Vec::new() }
}

pub(crate) fn desk_draft(label: &str, zone: Option<ZoneId>, at: Point) -> DeskDraft {
    DeskDraft { zone, ..DeskDraft::new(label.parse().unwrap(), at) }
}

/// As many closures as format 12 allows, each with the longest reason made of this character.
pub(crate) fn largest_closures(character: &str) -> Vec<Closure> {
    let closure = |n: u8| Closure {
        part: Default::default(),
        date: LocalDate::new(2025 + u16::from(n / 28), 1, n % 28 + 1).unwrap(),
        reason: Some(character.repeat(40).parse().unwrap()),
    };
    (0u8..).take(50).map(closure).collect()
}

/// Follows the cursor of a list to its end, and returns the items of all pages.
pub(crate) fn all_pages<T, C>(page_at: impl Fn(Option<C>) -> Page<T, C>) -> Vec<T> {
    let Page { mut items, mut next } = page_at(None);
    while next.is_some() {
        let page = page_at(next);
        items.extend(page.items);
        next = page.next;
    }
    items
}
