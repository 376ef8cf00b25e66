//! The domain against a naive model.
//!
//! The model is a plain list of bookings and the rules of the contract written down a second time,
//! without timetables, keys or bytes.
//!
//! For any sequence of commands, both must give the same replies, the store's timetables must end
//! up with the same bookings, and a second replica that applies the same bytes must end up with the
//! same bytes.

mod coverage;
mod group_and_series;
mod model;
mod statistics;
pub(crate) mod steps;
mod waitlist;

use mesto_booking::model::{
    BlockDraft, Booking, BookingStatus, Command, DeskDraft, Grid, Role, Rules, ZoneDraft, ZoneRules,
};
use mesto_booking::rules::bookings::dry_run::{DeskFilter, DryRun, RuleResult, check};
use mesto_booking::rules::bookings::judge::{Rule, Verdict};
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{BookingId, DAY_MS, DeskId, HallId, MINUTE_MS, UserId, ZoneId};
use mesto_booking::{
    Actor, DedupKey, Envelope, Fingerprint, Instant, Interval, MemoryStore, Outcome, Placement,
    Refusal, Stamp, apply, decode_reply, query,
};

use crate::{
    commands,
    properties::model::{Model, is_active},
    properties::steps::{DESKS, Step, Time, USERS, a_step},
    world::{World, all_pages, desk_draft, hall_draft, moment},
};
use proptest::prelude::*;
use std::collections::BTreeMap;

/// A submitted command with its time and reply.
#[derive(Clone)]
struct Submitted {
    bytes: Vec<u8>,
    at: Instant,
    answer: Result<Vec<Booking>, Refusal>,
}

/// The domain and the model side by side, and a replica that applies the same bytes.
pub(crate) struct Pair {
    pub(crate) world: World,
    pub(crate) model: Model,
    replica: MemoryStore,
    submitted: Vec<Submitted>,
    halls: BTreeMap<DeskId, HallId>,
    zone: ZoneId,
}

impl Pair {
    pub(crate) fn new() -> Pair {
        let mut world = World::new();
        let users = ["anna", "boris", "vera", "gleb"]
            .map(|name| (world.register(name), Role::Member, false));
        let spaces = ["nevsky", "moika"].map(|slug| world.make_space(slug, |_| {}));
        let mut desks = Vec::new();
        for (number, space) in spaces.iter().enumerate() {
            let hall = world.make_hall(*space, "main");
            desks.extend(
                world
                    .make_desks(hall, &["A-1", "A-2"])
                    .into_iter()
                    .map(|desk| (desk, number, true)),
            );
        }
        let zone = make_zone(&mut world, desks[1].0);
        let halls = desks
            .iter()
            .map(|(id, ..)| (*id, query::desk(&world.store, *id).unwrap().hall))
            .collect();
        let model = Model {
            now: world.now,
            users: users.to_vec(),
            spaces: spaces.map(|space| (space, true, Rules::default(), 1)).to_vec(),
            bookings: Vec::new(),
            zone_of: [(desks[1].0, zone)].into(),
            zones: BTreeMap::new(),
            blocks: Vec::new(),
            spared: Vec::new(),
            groups_and_series: Vec::new(),
            group_times: BTreeMap::new(),
            desks,
        };
        let replica = world.store.clone();
        Pair { world, model, replica, submitted: Vec::new(), halls, zone }
    }

    pub(crate) fn actor(&self, number: usize) -> Actor {
        if number > USERS { Actor::Operator } else { Actor::Member(self.user(number)) }
    }

    pub(crate) fn user(&self, number: usize) -> UserId {
        self.model.users.get(number).map_or(UserId::from_number(7), |(id, ..)| *id)
    }

    pub(crate) fn desk(&self, number: usize) -> DeskId {
        self.model.desks.get(number).map_or(DeskId::from_number(7), |(id, ..)| *id)
    }

    fn booking(&self, number: usize) -> BookingId {
        self.model.bookings.get(number).map_or(BookingId::from_number(7), |booking| booking.id)
    }

    pub(crate) fn placement(&self, desk: DeskId, time: Time) -> Placement {
        let mut placement = self.world.place(desk, time.interval());
        placement.grid = match time.grid {
            Some(refusal) => Err(refusal),
            None => Ok(Grid { slots: u16::try_from(time.hours).unwrap() }),
        };
        placement.schedule_revision -= u32::from(time.stale && placement.schedule_revision > 0);
        placement
    }

    /// Applies the same bytes to the world and to the replica.
    fn apply(&mut self, bytes: &[u8]) -> Result<Outcome, Refusal> {
        self.world.index += 1;
        let entry = (self.world.index, self.world.now, bytes.to_vec());
        self.world.log.push(entry);
        let stamp = Stamp { format: NEWEST, index: self.world.index, now: self.world.now };
        let answer = apply(&mut self.world.store, stamp, bytes);
        assert_eq!(
            answer,
            apply(&mut self.replica, stamp, bytes),
            "two replicas answer differently"
        );
        decode_reply(&answer).unwrap().result
    }

    fn envelope(&self, actor: Actor, command: Command) -> Vec<u8> {
        let mut key = [0; 16];
        key[..8].copy_from_slice(&self.world.index.to_be_bytes());
        let fingerprint = Fingerprint::from_bytes(key);
        Envelope {
            step: Default::default(),
            month: Default::default(),
            timing: Default::default(),
            max_amount: Default::default(),
            dedup: DedupKey::Client(key),
            fingerprint,
            actor,
            command,
            draw: None,
        }
        .encode()
    }

    /// Submits a booking command and compares its reply with the model's.
    fn compare(&mut self, actor: Actor, command: Command, expected: Result<Booking, Refusal>) {
        self.compare_all(actor, command, expected.map(|booking| vec![booking]));
    }

    /// Submits a command about some bookings.
    pub(crate) fn compare_all(
        &mut self,
        actor: Actor,
        command: Command,
        expected: Result<Vec<Booking>, Refusal>,
    ) {
        let shown = format!("{command:?} by {actor:?} at {:?}", self.model.now);
        let bytes = self.envelope(actor, command);
        let answer = bookings_of(self.apply(&bytes));
        let in_hall = |booking: Booking| Booking { hall: self.halls[&booking.desk], ..booking };
        let expected = expected.map(|bookings| bookings.into_iter().map(in_hall).collect());
        assert_eq!(answer, expected, "{shown}");
        let at = self.world.now;
        self.submitted.push(Submitted { bytes, at, answer: expected });
    }

    /// A dry run predicts the command's reply, and changes nothing.
    fn ask(&self, question: &DryRun, placement: &Placement, expected: Result<&Booking, &Refusal>) {
        let findings = check(self.world.view(), question, placement);
        if let (Ok(findings), None) = (&findings, question.moving) {
            self.compare_with_anybody(question.desk, placement, findings);
        }
        self.compare_with_filter(question, placement, expected.is_ok());
        let first = findings.map(|findings| {
            let broken = findings.into_iter().filter_map(|finding| finding.verdict.into_refusal());
            broken.into_iter().next()
        });
        let said = first.unwrap_or_else(Some);
        assert_eq!(said.as_ref(), expected.err(), "{question:?} {placement:?}");
        assert_eq!(self.world.store, self.replica, "a dry run has changed something");
    }

    /// Whether a desk is offered to people who have nothing else follows from the same rules.
    fn compare_with_anybody(&self, desk: DeskId, placement: &Placement, findings: &[RuleResult]) {
        let store = &self.world.store;
        let now = self.world.now;
        let of_people = [Rule::OpenBookings, Rule::HoursPerWeek, Rule::UserFree];
        let others = findings.iter().filter(|it| !of_people.contains(&it.rule));
        let broken: Vec<_> = others.filter(|it| it.verdict != Verdict::Satisfied).collect();
        let desk = query::desk(store, desk).unwrap();
        let offered = DeskFilter::for_anybody(self.world.view()).passes(&desk, placement);
        assert!(broken.is_empty() || !offered, "{broken:?}");
        // One's own bookings may be nearer than a buffer.
        let space = query::space(store, desk.space).unwrap();
        let zone = query::zone_rules(store, &desk);
        let has_buffer = space.for_zone(zone.as_ref()).details.rules.buffer_minutes > 0;
        // Staff may book the running slot, and others may not.
        let has_started = placement.interval.starts() <= now;
        assert!(offered || has_buffer || has_started || !broken.is_empty(), "{placement:?}");
    }

    /// The desk filter passes exactly the desks that the command would get, whichever desks it saw
    /// before.
    fn compare_with_filter(&self, question: &DryRun, placement: &Placement, is_had: bool) {
        let store = &self.world.store;
        let desk_filter = DeskFilter::for_dry_run(self.world.view(), question, placement.interval);
        let passes = desk_filter.is_ok_and(|mut desk_filter| {
            let desks = self.halls.keys().filter_map(|id| query::desk(store, *id));
            let mut passed = desks.filter(|desk| desk_filter.passes(desk, placement));
            passed.any(|desk| desk.id == question.desk)
        });
        assert_eq!(passes, is_had, "{question:?} {placement:?}");
    }

    fn manage(&mut self, command: Command) {
        let bytes = self.envelope(Actor::Operator, command);
        self.apply(&bytes).unwrap();
    }

    pub(crate) fn step(&mut self, step: &Step) {
        if let Step::Wait { minutes, away } = *step {
            return self.wait(minutes, away);
        }
        // Due timers fire in the step's own entry, or in that of an empty command.
        let before = self.world.index;
        let quiet = self.model.pass(before + 1) == 0;
        self.take(step, quiet);
        if self.world.index == before {
            let bytes = self.envelope(Actor::System, Command::Noop);
            self.apply(&bytes).unwrap();
        }
    }

    /// The leader has everything fire when it is due, unless the cluster is away.
    fn wait(&mut self, minutes: u64, away: bool) {
        let until = self.world.now.plus_ms(minutes * MINUTE_MS);
        let next = |world: &World| query::head(&world.store).next_due;
        while let Some(due) = next(&self.world).filter(|due| !away && *due <= until) {
            self.set_time(due.max(self.world.now));
            self.model.pass(self.world.index + 1);
            let bytes = self.envelope(Actor::System, Command::Noop);
            self.apply(&bytes).unwrap();
        }
        self.set_time(until);
    }

    fn set_time(&mut self, now: Instant) {
        self.world.now = now;
        self.model.now = now;
    }

    /// A dry run reads the current state, so it is only used when no timer is due (`quiet`).
    fn take(&mut self, step: &Step, quiet: bool) {
        let index = self.world.index + 1;
        match *step {
            Step::Create { actor, for_user, desk, time } => {
                let actor = self.actor(actor);
                let desk = self.desk(desk);
                let for_user = for_user.map(|number| self.user(number));
                let placement = self.placement(desk, time);
                let expected = self.model.create(index, actor, for_user, desk, &placement);
                let question = DryRun { actor, for_user, desk, moving: None, for_guest: false };
                if quiet {
                    self.ask(&question, &placement, expected.as_ref());
                }
                self.compare(actor, Command::CreateBooking { for_user, desk, placement }, expected);
            }
            Step::Move { actor, booking, desk, time, version } => {
                let actor = self.actor(actor);
                let booking = self.booking(booking);
                let desk = desk.map(|number| self.desk(number));
                let stays_at = self.model.bookings.iter().find(|b| b.id == booking).map(|b| b.desk);
                let target = desk.or(stays_at).unwrap_or(self.desk(DESKS));
                let placement = self.placement(target, time);
                let expected = self.model.move_to(index, actor, booking, desk, &placement, version);
                let question = DryRun {
                    actor,
                    for_user: None,
                    desk: target,
                    moving: Some(booking),
                    for_guest: false,
                };
                if quiet && !matches!(expected, Err(Refusal::VersionMismatch { .. })) {
                    self.ask(&question, &placement, expected.as_ref());
                }
                let command = Command::MoveBooking {
                    booking,
                    desk,
                    placement,
                    expected_version: version,
                    placed_from: None,
                };
                self.compare(actor, command, expected);
            }
            Step::Cancel { actor, booking, version } => {
                let actor = self.actor(actor);
                let booking = self.booking(booking);
                let expected = self.model.cancel(index, actor, booking, version);
                let command = Command::CancelBooking { booking, expected_version: version };
                self.compare(actor, command, expected);
            }
            Step::CheckIn { actor, booking } => {
                let actor = self.actor(actor);
                let booking = self.booking(booking);
                let expected = self.model.check_in(index, actor, booking);
                self.compare(actor, Command::CheckIn { booking }, expected);
            }
            Step::Group { .. } | Step::Series { .. } | Step::CancelGroupOrSeries { .. } => {
                self.step_group_or_series(step);
            }
            Step::Repeat { step } => self.repeat(step),
            _ => self.administer(step),
        }
    }

    fn administer(&mut self, step: &Step) {
        match *step {
            Step::Bar { user, disabled } => {
                self.model.users[user].2 = disabled;
                self.manage(Command::SetUserDisabled { user: self.user(user), disabled });
            }
            Step::Promote { user, role } => {
                let role = match role {
                    0 | 1 => Role::FrontDesk(self.model.spaces[role].0),
                    2 => Role::Admin,
                    _ => Role::Member,
                };
                self.model.users[user].1 = role;
                let email = query::user(&self.world.store, self.user(user)).unwrap().email.unwrap();
                self.manage(Command::SetRole { email, role });
            }
            Step::SetZone { ref rules } => {
                let rules: &ZoneRules = rules;
                let desk = query::desk(&self.world.store, self.desk(1)).unwrap();
                let mut draft = hall_draft("main");
                draft.zones = vec![zone_draft(Some(self.zone), rules.clone())];
                let old = self.model.zones.remove(&self.zone).unwrap_or_default();
                self.model.spaces[0].3 += u32::from(old != *rules);
                self.model.zones.insert(self.zone, rules.clone());
                self.manage(commands::put_hall(desk.space, Some(desk.hall), draft));
            }
            Step::Block { desk, time, cancel } => self.block(desk, time, cancel),
            Step::Unblock { block } => {
                if block < self.model.blocks.len() {
                    let (block, desk, _) = self.model.blocks.remove(block);
                    let space = query::desk(&self.world.store, desk).unwrap().space;
                    self.manage(Command::DeleteBlock { space, block });
                }
            }
            Step::SwitchDesk { desk, active } => {
                self.model.desks[desk].2 = active;
                self.manage(Command::SetDeskActive { desk: self.desk(desk), active });
            }
            Step::SetRules { space, open, rules } => {
                let known = &mut self.model.spaces[space];
                let changed = (known.1, known.2) != (open, rules);
                *known = (known.0, open, rules, known.3 + u32::from(changed));
                let id = known.0;
                let mut details = query::space(&self.world.store, id).unwrap().details;
                (details.open, details.rules) = (open, rules);
                self.manage(commands::put_space(Some(id), details));
            }
            _ => unreachable!("other steps are taken elsewhere"),
        }
    }

    fn block(&mut self, desk: usize, time: Time, cancel_bookings: bool) {
        let desk = self.desk(desk);
        let index = self.world.index + 1;
        let expected = self.model.block(index, desk, time.interval(), cancel_bookings);
        let command = Command::CreateBlock {
            spares_started: Default::default(),
            space: query::desk(&self.world.store, desk).unwrap().space,
            block: BlockDraft { desks: [desk].into(), interval: time.interval(), reason: None },
            cancel_bookings,
            notice: Default::default(),
            closes: Default::default(),
        };
        let bytes = self.envelope(Actor::Operator, command);
        let answer = self.apply(&bytes).map(|outcome| match outcome {
            Outcome::Blocked { block, bookings_cancelled } => {
                self.model.blocks.push((block.id, desk, block.interval));
                (block.interval, bookings_cancelled)
            }
            other => panic!("blocking answered {other:?}"),
        });
        // A desk has so many blocks that have not ended, and no more.
        if matches!(answer, Err(Refusal::Full { .. })) {
            panic!("{} blocks", self.model.blocks.len());
        }
        assert_eq!(answer, expected);
    }

    /// Resends an earlier command, and checks that it gets the same reply and changes nothing.
    fn repeat(&mut self, step: usize) {
        let Some(Submitted { bytes, at, answer }) = self.submitted.get(step).cloned() else {
            return;
        };
        let forgotten = self.world.now.ms_since(at) > DAY_MS;
        if forgotten || matches!(answer, Err(Refusal::StaleSchedule { .. })) {
            return;
        }
        let bookings = self.model.bookings.clone();
        assert_eq!(bookings_of(self.apply(&bytes)), answer, "a retry got another answer");
        self.check_bookings(&bookings);
    }

    fn check_bookings(&self, bookings: &[Booking]) {
        for booking in bookings {
            let stored = query::booking(&self.world.store, booking.id).unwrap();
            let is_coming = model::is_active(booking)
                && booking.interval.starts() > self.world.now
                && booking.checked_in_at.is_none();
            if is_coming {
                let mut users = self.model.users.iter();
                let is_suspended =
                    users.any(|(id, _, suspended)| *id == booking.user && *suspended);
                assert_eq!(stored.is_shut_out.is_some(), is_suspended, "{stored:?}");
            }

            let expected = Booking { hall: self.halls[&booking.desk], ..booking.clone() };
            assert_eq!(without_charge(stored), expected);
        }
    }

    /// Everything that must hold after any history.
    fn check(&self) {
        assert_eq!(self.world.store, self.replica, "two replicas differ");
        self.check_bookings(&self.model.bookings);
        let active: Vec<&Booking> = self.model.bookings.iter().filter(|b| is_active(b)).collect();
        for (at, a) in active.iter().enumerate() {
            for b in &active[at + 1..] {
                let apart = !a.interval.overlaps(b.interval);
                assert!(apart || (a.desk != b.desk && a.user != b.user), "{a:?} and {b:?}");
            }
        }
        for (_, desk, blocked) in &self.model.blocks {
            let inside = |b: &&&Booking| b.desk == *desk && b.interval.overlaps(*blocked);
            assert_eq!(active.iter().find(inside), None, "inside {blocked:?}");
        }
        self.check_timetables(&active);
        self.check_lists();
        statistics::check(&self.world.store, &self.model.bookings);
        self.check_groups_and_series();
        let totals = query::totals(&self.world.store);
        let cancelled = |b: &&Booking| b.cancelled_at.is_some();
        let cancelled = self.model.bookings.iter().filter(cancelled).count();
        assert_eq!(totals.bookings_cancelled, cancelled as u64);
        assert_eq!(totals.bookings + totals.bookings_cancelled, self.model.bookings.len() as u64);
    }

    /// The timetables hold exactly the active bookings: on every day that they touch, no other.
    fn check_timetables(&self, active: &[&Booking]) {
        let timetables =
            |kind: u8| self.world.store.iter().filter(move |(key, _)| key[0] == kind).count();
        let touched = |key: fn(&Booking) -> u64| {
            let days = active.iter().flat_map(|b| b.interval.days().map(|day| (key(b), day)));
            days.collect::<std::collections::BTreeSet<_>>().len()
        };
        assert_eq!(timetables(0x22), touched(|b| b.desk.number()));
        assert_eq!(timetables(0x23), touched(|b| b.user.number()));
        let span = Interval::new(moment(1, 0), moment(30, 0)).unwrap();
        for (id, ..) in &self.model.desks {
            let desk = query::desk(&self.world.store, *id).unwrap();
            let row = query::desk_occupied(&self.world.store, &desk, span);
            let row: Vec<_> = row.iter().map(|taken| (taken.interval, taken.booking)).collect();
            assert_eq!(row, sorted(active, |b| b.desk == *id));
        }
        for (id, ..) in &self.model.users {
            let row = query::stays(&self.world.store, *id, span);
            let row: Vec<_> = row.iter().map(|stay| (stay.interval, stay.booking)).collect();
            assert_eq!(row, sorted(active, |b| b.user == *id));
        }
    }

    /// The lists by status, read in small pages, are the model's, newest first.
    fn check_lists(&self) {
        let now = self.model.now;
        for (user, ..) in &self.model.users {
            for status in [
                None,
                Some(BookingStatus::Active),
                Some(BookingStatus::Past),
                Some(BookingStatus::Cancelled),
            ] {
                let mut expected: Vec<BookingId> = self
                    .model
                    .bookings
                    .iter()
                    .filter(|b| b.user == *user && status.is_none_or(|s| b.status(now) == s))
                    .map(|b| b.id)
                    .collect();
                expected.reverse();
                let page = |before| {
                    query::bookings_of_user(&self.world.store, *user, status, before, 3, now)
                };
                let listed: Vec<_> = all_pages(page).iter().map(|booking| booking.id).collect();
                assert_eq!(listed, expected, "{status:?}");
            }
        }
    }
}

/// Puts a desk into a zone of its hall.
fn make_zone(world: &mut World, desk: DeskId) -> ZoneId {
    let desk = query::desk(&world.store, desk).unwrap();
    let mut draft = hall_draft("main");
    draft.zones = vec![zone_draft(None, ZoneRules::default())];
    let (_, zones) = world.put_hall(desk.space, Some(desk.hall), draft);
    let draft =
        DeskDraft { id: Some(desk.id), ..desk_draft(desk.label.as_str(), Some(zones[0]), desk.at) };
    world.put_desks(desk.hall, vec![draft]);
    zones[0]
}

fn zone_draft(id: Option<ZoneId>, rules: ZoneRules) -> ZoneDraft {
    ZoneDraft { id, name: "Quiet".parse().unwrap(), kind: "quiet".parse().unwrap(), rules }
}

fn sorted(active: &[&Booking], wanted: impl Fn(&Booking) -> bool) -> Vec<(Interval, BookingId)> {
    let mut row: Vec<_> = active.iter().filter(|b| wanted(b)).map(|b| (b.interval, b.id)).collect();
    row.sort();
    row
}

/// The model knows no charges. `check_bookings` compares what it can tell of a shut door.
fn without_charge(booking: Booking) -> Booking {
    Booking { is_shut_out: Default::default(), waived_minutes: Default::default(), ..booking }
}

fn bookings_of(result: Result<Outcome, Refusal>) -> Result<Vec<Booking>, Refusal> {
    result.map(|outcome| match outcome {
        Outcome::Booking(booking) => vec![without_charge(booking)],
        Outcome::Group { bookings, .. } | Outcome::Series { bookings, .. } => {
            bookings.into_iter().map(without_charge).collect()
        }
        other => panic!("a command about a booking answered {other:?}"),
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn any_history_gets_the_replies_of_the_model(steps in prop::collection::vec(a_step(), 1..90)) {
        let mut pair = Pair::new();
        for step in &steps {
            pair.step(step);
        }
        pair.check();
    }
}
