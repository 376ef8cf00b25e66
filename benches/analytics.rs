//! Benchmark of analytics: a year of a thousand desks, each booked on every working day.
//!
//! The store is a map in memory, so this leaves out a node's disk.

use criterion::{Criterion, criterion_group, criterion_main};
use mesto_api::reports::wire::analytics::AnalyticsBody;
use mesto_booking::model::{
    Command, DeskDraft, FloorPlan, HallDraft, ImportRow, MAX_DESKS_PER_COMMAND, MAX_IMPORT_ROWS,
    Point, Rules, SpaceDetails,
};
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{
    Added, DAY_MS, DeskId, HOUR_MS, HallId, LocalDate, LocalStart, Opening, OpeningHours,
    PasswordHash, SpaceId, UserId,
};
use mesto_booking::{
    Actor, DedupKey, Envelope, Fingerprint, Instant, Interval, MemoryStore, Outcome, Stamp, apply,
    decode_reply,
};
use mesto_service::use_cases::{AnalyticsQuery, reports::analytics::analyse};
use std::hint::black_box;

const DESKS: usize = 1_000;
const HALLS: usize = 4;

struct Year {
    store: MemoryStore,
    index: u64,
}

impl Year {
    fn must(&mut self, command: Command) -> Outcome {
        self.index += 1;
        let mut key = [0; 16];
        key[..8].copy_from_slice(&self.index.to_be_bytes());
        let envelope = Envelope {
            step: Default::default(),
            month: Default::default(),
            timing: Default::default(),
            max_amount: Added(None),
            dedup: DedupKey::Node(key),
            fingerprint: Fingerprint::of(&[]),
            actor: if matches!(command, Command::RegisterUser { .. }) {
                Actor::System
            } else {
                Actor::Operator
            },
            command,
            draw: None,
        };
        let stamp =
            Stamp { format: NEWEST, index: self.index, now: Instant::from_ms(20_000 * DAY_MS) };
        let reply = apply(&mut self.store, stamp, &envelope.encode());
        let reply = decode_reply(&reply).expect("a reply");
        reply.result.expect("a command that can be carried out")
    }

    fn space(&mut self) -> SpaceId {
        let openings = [Opening::new(480, 1_320).expect("by day")];
        let details = SpaceDetails {
            slug: "bench".parse().expect("a good slug"),
            name: "Bench".parse().expect("a good name"),
            time_zone: "Europe/Berlin".parse().expect("a good zone"),
            opening_hours: OpeningHours::daily(&openings).expect("good hours"),
            closures: Vec::new(),
            slot_minutes: 60,
            rules: Rules::default(),
            open: true,
            visibility: Added(None),
            questions: Default::default(),
            address: Default::default(),
        };
        let put = Command::PutSpace { space: None, details, expected_revision: None };
        match self.must(put) {
            Outcome::Space { id, .. } => id,
            other => panic!("no space: {other:?}"),
        }
    }

    fn hall(&mut self, space: SpaceId, number: usize) -> HallId {
        let plan = FloorPlan { width: 1_000, height: 1_000, walls: Vec::new(), labels: Vec::new() };
        let draft = HallDraft {
            name: format!("Hall {number}").parse().expect("a good name"),
            plan,
            zones: Vec::new(),
        };
        let put = Command::PutHall {
            space,
            hall: None,
            draft,
            expected_version: None,
            names_seen: Default::default(),
        };
        match self.must(put) {
            Outcome::Hall { id, .. } => id,
            other => panic!("no hall: {other:?}"),
        }
    }

    fn desks(&mut self, hall: HallId, count: usize) -> Vec<DeskId> {
        let draft = |number: usize| {
            let label = format!("A-{number}").parse().expect("a good label");
            DeskDraft::new(label, Point { x: 1, y: 1 })
        };
        let drafts: Vec<DeskDraft> = (0..count).map(draft).collect();
        let pages = drafts.chunks(MAX_DESKS_PER_COMMAND);
        let mut made = Vec::new();
        for page in pages {
            let put =
                Command::PutDesks { hall, desks: page.to_vec(), names_seen: Default::default() };
            match self.must(put) {
                Outcome::Desks(ids) => made.extend(ids),
                other => panic!("no desks: {other:?}"),
            }
        }
        made
    }

    fn user(&mut self, number: usize) -> UserId {
        let command = Command::RegisterUser {
            email: format!("user{number}@example.com").parse().expect("a good address"),
            display_name: None,
            password_hash: PasswordHash::new("$fake$hash".to_owned()).expect("a good hash"),
            invite: None,
        };
        match self.must(command) {
            Outcome::User(user) => user.id,
            other => panic!("no user: {other:?}"),
        }
    }

    /// 2025, each desk booked for four hours on twenty days of each month.
    fn new() -> Year {
        let mut year = Year { store: MemoryStore::new(), index: 0 };
        let space = year.space();
        let mut desks = Vec::new();
        for number in 0..HALLS {
            let hall = year.hall(space, number);
            desks.extend(year.desks(hall, DESKS / HALLS));
        }
        let users: Vec<UserId> = (0..DESKS).map(|number| year.user(number)).collect();
        let mut rows = Vec::new();
        for month in 1..=12 {
            for day in 1..=20 {
                let date = LocalDate::new(2025, month, day).expect("a date");
                let midnight = u64::from(date.days_since_epoch()) * DAY_MS;
                let starts = Instant::from_ms(midnight + 9 * HOUR_MS);
                let interval = Interval::new(starts, starts.plus_ms(4 * HOUR_MS));
                let row = |(desk, user): (&DeskId, &UserId)| ImportRow {
                    user: *user,
                    desk: *desk,
                    interval: interval.expect("in order"),
                    slots: 4,
                    local: LocalStart { date, minute: 600, clock_change: Default::default() },
                };
                rows.extend(desks.iter().zip(&users).map(row));
            }
        }
        for page in rows.chunks(MAX_IMPORT_ROWS) {
            let import =
                Command::ImportBookings { space, schedule_revision: 1, rows: page.to_vec() };
            let Outcome::Imported { refused: 0, .. } = year.must(import) else { panic!("refused") };
        }
        year
    }
}

fn analytics(criterion: &mut Criterion) {
    let year = Year::new();
    let wanted = |from: &str, to: &str| AnalyticsQuery {
        from: from.parse().expect("a month"),
        to: to.parse().expect("a month"),
        hall: None,
        zone: None,
        kind: None,
    };
    for (name, from, to) in [
        ("analytics/month_of_1000_desks", "2025-06", "2025-06"),
        ("analytics/year_of_1000_desks", "2025-01", "2025-12"),
    ] {
        let wanted = wanted(from, to);
        criterion.bench_function(name, |bencher| {
            bencher.iter(|| {
                let analytics = analyse(&year.store, "bench", &wanted).expect("a space");
                let body = AnalyticsBody::show(black_box(&analytics));
                serde_json::to_vec(&body).expect("JSON")
            });
        });
    }
}

criterion_group! {
    name = benches;
    config = Criterion::default().sample_size(20);
    targets = analytics
}
criterion_main!(benches);
