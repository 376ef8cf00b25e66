//! Limits: they are enforced, and the largest values of format 12 fit the store of its builds.

use std::assert_matches;

use mesto_booking::model::{
    BookingStatus, CheckIn, Command, DeskDraft, Invalid, Length, Lengths, Limited,
    MAX_BUFFER_MINUTES, MAX_DAYS_AHEAD, MAX_DESKS_PER_HALL, MAX_FEATURES, MAX_HALLS_PER_SPACE,
    MAX_IMPORT_REFUSALS, MAX_NOTICE_MINUTES, MAX_PLAN_LABELS, MAX_WALLS, MAX_ZONES, PlanLabel,
    Point, Quota, RecordKind, Wall, ZoneDraft, ZoneRules,
};
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{
    Added, Change, Closure, DAY_MS, MINUTE_MS, Opening, OpeningHours, PasswordHash, TokenHash,
};
use mesto_booking::{
    Actor, DedupKey, Interval, Outcome, Refusal, Stamp, Store, apply, decode_reply, query,
};

use crate::{
    commands,
    counted::Counted,
    world::{
        World, all_pages, desk_draft, hall_draft, hour, import_row, largest_closures, moment,
        space_details,
    },
};

fn token(number: u32) -> TokenHash {
    let mut bytes = [0; 32];
    bytes[..4].copy_from_slice(&number.to_be_bytes());
    TokenHash::new(bytes)
}

#[test]
fn user_has_at_most_200_sessions_and_the_oldest_are_evicted() {
    let mut world = World::new();
    let user = world.register("anna");
    for number in 0..203 {
        world.must(Actor::System, commands::open_session(user, token(number)));
    }
    let sessions = query::sessions_of_user(&world.store, user);
    assert_eq!(sessions.len(), 200);
    assert_eq!(sessions[0].refresh_token_hash, token(3));
    assert!(query::session_by_token(&world.store, token(2)).is_none());
    assert_eq!(query::totals(&world.store).sessions, 200);
}

#[test]
fn the_first_token_of_a_session_closes_it_however_often_it_was_exchanged() {
    let mut world = World::new();
    let user = world.register("anna");
    world.must(Actor::System, commands::open_session(user, token(0)));
    let of_session = |exchanges: u32| {
        let mut bytes = *token(0).expose();
        bytes[28..].copy_from_slice(&exchanges.to_be_bytes());
        TokenHash::new(bytes)
    };
    let exchange = |old, new| Command::RotateRefreshToken { old, new, ttl_ms: DAY_MS };
    let records = |world: &World| {
        let of_sessions = |key: &[u8]| (0x04..=0x06).contains(&key[0]);
        let pairs = world.store.iter();
        pairs.filter(|(key, _)| of_sessions(key)).count()
    };
    let before = records(&world);
    for number in 0..50 {
        let command = exchange(of_session(number), of_session(number + 1));
        world.must(Actor::System, command);
    }
    assert_eq!(records(&world), before, "old tokens take no room");
    let stolen = exchange(of_session(0), of_session(99));
    let reused = world.submit(Actor::System, stolen).result;
    assert_eq!(reused, Err(Refusal::RefreshTokenReused));
    assert_eq!(records(&world), 0, "a closed session leaves nothing behind");
}

fn erased(bookings_cancelled: u32, more: bool) -> Outcome {
    Outcome::Erased { bookings_cancelled, more }
}

#[test]
fn erasing_cancels_five_hundred_bookings_at_a_time() {
    let mut world = World::new();
    let user = world.register("anna");
    let (space, _, desk) = world.make_one_desk();
    let row = |n| import_row(user, desk, hour(2, n), 1);
    world.import(space, (0..1_001).map(row));
    let mut erase = |actor| world.must(actor, Command::DeleteUser { user });
    assert_eq!(erase(Actor::Member(user)), erased(500, true));
    assert_eq!(erase(Actor::System), erased(500, true));
    assert_eq!(erase(Actor::System), erased(1, false));
    assert_eq!(erase(Actor::System), erased(0, false));
    assert_eq!(query::totals(&world.store).bookings_cancelled, 1_001);
    // All events of an index come together, however few were asked for.
    let first = query::changes_of(&world.store, space, world.index - 4, 10);
    assert_eq!((first.events.len(), first.upto), (500, world.index - 3));
    assert!(first.more);
}

#[test]
fn erasing_finds_bookings_however_many_days_they_fill() {
    let mut world = World::new();
    let user = world.register("anna");
    let (space, _, desk) = world.make_one_desk();
    // A week from noon to noon touches eight days; the next one begins on a day of its own.
    let week = |n: u64| {
        import_row(
            user,
            desk,
            Interval::new(moment(1 + 8 * n, 12 * 60), moment(1 + 8 * n + 7, 12 * 60)).unwrap(),
            7 * 24,
        )
    };
    world.import(space, (0..502).map(week));
    world.now = moment(1, 13 * 60);
    let mut erase = || world.must(Actor::System, Command::DeleteUser { user });
    // The first has begun, and stays.
    assert_eq!(erase(), erased(500, true));
    assert_eq!(erase(), erased(1, false));
}

#[test]
fn a_booking_on_every_day_ahead_counts_and_is_listed() {
    let mut world = World::new();
    let user = world.register("anna");
    let space = world.make_space("nevsky", |details| {
        details.rules.days_ahead = MAX_DAYS_AHEAD;
        details.rules.open_bookings_per_user = Some(MAX_DAYS_AHEAD);
    });
    let hall = world.make_hall(space, "main");
    let desk = world.make_desks(hall, &["A-1"])[0];
    let days = u64::from(MAX_DAYS_AHEAD);
    let row = |day: u64| import_row(user, desk, hour(day, 10), 1);
    world.import(space, (2..2 + days).map(row));

    let placement = world.place(desk, hour(2, 12));
    let one_more = commands::book(desk, placement);
    assert_eq!(
        world.submit(Actor::Member(user), one_more).result,
        Err(Refusal::QuotaExceeded(Quota::OpenBookings { max: MAX_DAYS_AHEAD }))
    );
    let active = Some(BookingStatus::Active);
    let listed = all_pages(|before| {
        query::bookings_of_user(&world.store, user, active, before, 100, world.now)
    });
    assert_eq!(listed.len(), usize::from(MAX_DAYS_AHEAD));
}

#[test]
fn deciding_a_booking_reads_no_more_days_than_can_be_booked() {
    let mut world = World::new();
    let user = world.register("anna");
    let space = world.make_space("nevsky", |details| {
        details.rules.open_bookings_per_user = Some(u16::MAX);
        details.rules.hours_per_week = Some(u16::MAX);
    });
    let hall = world.make_hall(space, "main");
    let desk = world.make_desks(hall, &["A-1"])[0];
    let interval = Interval::new(moment(2, 0), moment(2, 60)).unwrap();
    let bytes = commands::encode(
        DedupKey::Node([1; 16]),
        Actor::Member(user),
        commands::book(desk, world.place(desk, interval)),
    );
    let stamp = Stamp { format: NEWEST, index: world.index + 1, now: world.now };
    let mut counted = Counted::new(world.store);
    let reply = decode_reply(&apply(&mut counted, stamp, &bytes)).unwrap();
    assert_matches!(reply.result, Ok(Outcome::Booking(_)), "{reply:?}");
    let days = usize::from(MAX_DAYS_AHEAD);
    assert!((days..days + 100).contains(&counted.longest_scan.get()));
}

#[test]
fn import_pages_and_replies_are_bounded() {
    let mut world = World::new();
    let user = world.register("anna");
    let (space, _, desk) = world.make_one_desk();
    let interval = Interval::new(moment(2, 0), moment(2, 60)).unwrap();
    let mut import = |rows| {
        let rows = vec![import_row(user, desk, interval, 1); rows];
        let import = commands::import(space, rows);
        world.submit(Actor::Operator, import).result
    };
    assert_eq!(import(501), Err(Refusal::Invalid(Invalid::ImportRows)));
    let Ok(Outcome::Imported { accepted, refused, first_refusals }) = import(500) else {
        panic!("refused")
    };
    assert_eq!((accepted, refused, first_refusals.len()), (1, 499, MAX_IMPORT_REFUSALS));
}

/// The rules of a zone that take the most bytes.
fn largest_rules() -> ZoneRules {
    let openings = [0u16, 1, 2, 3].map(|n| Opening::new(300 * n + 10, 300 * n + 290).unwrap());
    ZoneRules {
        minimum_notice_minutes: Some(MAX_NOTICE_MINUTES),
        days_ahead: Some(MAX_DAYS_AHEAD),
        lengths: Lengths {
            longest: Length::of_slots(Change::Set(u16::MAX)),
            shortest: Length::of_slots(Change::Set(u16::MAX)),
        },
        open_bookings_per_user: Some(Some(u16::MAX)),
        hours_per_week: Some(Some(u16::MAX)),
        hours_per_day: Default::default(),
        guests_per_member: Default::default(),
        buffer_minutes: Some(MAX_BUFFER_MINUTES),
        cancel_notice_minutes: Some(MAX_NOTICE_MINUTES),
        book_running_slot: Default::default(),
        check_in: Some(Some(CheckIn { opens_minutes_before: 1440, release_minutes_after: 1440 })),
        slot_minutes: Added(Some(Some(1440))),
        opening_hours: Some(OpeningHours::daily(&openings).unwrap()),
        closures: Some(largest_closures("Ж")),
        approval: Default::default(),
        public_requests: Default::default(),
        questions: Default::default(),
    }
}

#[test]
fn the_largest_space_fits_the_store() {
    let mut world = World { format: 12, ..World::new() };
    let mut details = space_details("a");
    details.slug = "s".repeat(40).parse().unwrap();
    details.name = "Ж".repeat(60).parse().unwrap();
    details.time_zone = format!("A/{}", "b".repeat(58)).parse().unwrap();
    let openings = [0u16, 1, 2, 3].map(|n| Opening::new(300 * n + 10, 300 * n + 290).unwrap());
    details.opening_hours = OpeningHours::daily(&openings).unwrap();
    details.closures = largest_closures("Ж");
    let put = |details| commands::put_space(None, details);
    world.must(Actor::Operator, put(details.clone()));
    world.assert_values_fit();
    let mut twice = details.clone();
    twice.closures[1].date = twice.closures[0].date;
    let reply = world.submit(Actor::Operator, put(twice));
    assert_eq!(reply.result, Err(Refusal::Invalid(Invalid::Closures)));
    details.closures.push(Closure {
        date: "2030-01-01".parse().unwrap(),
        reason: None,
        part: Added(None),
    });
    let reply = world.submit(Actor::Operator, put(details));
    assert_eq!(reply.result, Err(Refusal::Invalid(Invalid::Closures)));
}

#[test]
fn the_largest_hall_and_desk_fit_the_store() {
    let mut world = World { format: 12, ..World::new() };
    let space = world.make_space("nevsky", |_| {});
    let far = Point { x: 10_000, y: 10_000 };
    let mut draft = hall_draft("a");
    draft.name = "Ж".repeat(60).parse().unwrap();
    (draft.plan.width, draft.plan.height) = (10_000, 10_000);
    draft.plan.walls = vec![Wall { from: far, to: far }; MAX_WALLS];
    draft.plan.labels =
        vec![PlanLabel { at: far, text: "Ж".repeat(24).parse().unwrap() }; MAX_PLAN_LABELS];
    let zone = |n| ZoneDraft {
        id: None,
        name: format!("{}{n:02}", "Ж".repeat(58)).parse().unwrap(),
        kind: "k".repeat(40).parse().unwrap(),
        rules: largest_rules(),
    };
    draft.zones = (0..MAX_ZONES).map(zone).collect();
    let (hall, zones) = world.put_hall(space, None, draft.clone());
    let mut desk = desk_draft(&"Ж".repeat(24), Some(zones[0]), far);
    desk.features =
        (0..MAX_FEATURES).map(|n| format!("{}{n:02}", "f".repeat(38)).parse().unwrap()).collect();
    world.put_desks(hall, vec![desk.clone()]);
    world.assert_values_fit();

    desk.features.insert("one-more".parse().unwrap());
    let reply = world.submit(Actor::Operator, commands::put_desks(hall, vec![desk]));
    assert_eq!(reply.result, Err(Refusal::Invalid(Invalid::DeskFeatures)));
    let refused = |world: &mut World, draft, why| {
        let put = commands::put_hall(space, None, draft);
        assert_eq!(world.submit(Actor::Operator, put).result, Err(Refusal::Invalid(why)));
    };
    let mut walls = draft.clone();
    walls.plan.walls.push(Wall { from: far, to: far });
    refused(&mut world, walls, Invalid::Walls);
    let mut labels = draft.clone();
    labels.plan.labels[0].at = Point { x: 10_001, y: 0 };
    refused(&mut world, labels, Invalid::PlanLabels);
    draft.zones.push(zone(MAX_ZONES));
    refused(&mut world, draft, Invalid::Zones);
}

#[test]
fn the_fullest_day_of_a_desk_and_of_a_user_fits_the_store() {
    let mut world = World::new();
    let user = world.register("anna");
    let (space, _, desk) = world.make_one_desk();
    // Ten minutes is the shortest that any grid can ask for; the first begins the day before.
    let row = |n: u64| {
        let starts = moment(2, 0).minus_ms(5 * MINUTE_MS).plus_ms(n * 10 * MINUTE_MS);
        let interval = Interval::new(starts, starts.plus_ms(10 * MINUTE_MS)).unwrap();
        import_row(user, desk, interval, 1)
    };
    let rows = (0..145).map(row).collect();
    let outcome = world.must(Actor::Operator, commands::import(space, rows));
    assert_matches!(outcome, Outcome::Imported { accepted: 145, refused: 0, .. });
    world.assert_values_fit();
    assert!(world.largest_value() > 4_000, "the timetables hold all of them");
}

#[test]
fn numbers_of_spaces_halls_and_desks_are_bounded() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let halls: Vec<_> =
        (0..MAX_HALLS_PER_SPACE).map(|n| world.make_hall(space, &format!("hall {n}"))).collect();
    let put = commands::put_hall(space, None, hall_draft("more"));
    assert_eq!(world.submit(Actor::Operator, put).result, Err(Limited::Halls.refusal(64, NEWEST)));

    let labels: Vec<String> = (0..MAX_DESKS_PER_HALL).map(|n| format!("D-{n}")).collect();
    for page in labels.chunks(50) {
        world.make_desks(halls[0], page);
    }
    let one = |world: &mut World, count: usize| {
        let desk = |n| desk_draft(&format!("more {n}"), None, Point { x: 0, y: 0 });
        let desks = (0..count).map(desk).collect();
        let put = commands::put_desks(halls[0], desks);
        world.submit(Actor::Operator, put).result
    };
    assert_eq!(one(&mut world, 1), Err(Limited::Desks.refusal(500, NEWEST)));
    assert_eq!(one(&mut world, 65), Err(Refusal::Invalid(Invalid::DeskCount)));
    assert_eq!(query::desks_of_space(&world.store, space).len(), MAX_DESKS_PER_HALL);

    for n in 1..1_000 {
        world.make_space(&format!("space-{n}"), |_| {});
    }
    let details = space_details("more");
    let put = commands::put_space(None, details);
    assert_eq!(
        world.submit(Actor::Operator, put).result,
        Err(Limited::Spaces.refusal(1_000, NEWEST))
    );
    let spaces = all_pages(|after| query::spaces(&world.store, after, 64));
    assert_eq!(spaces.len(), 1_000);
}

#[test]
fn duplicate_hall_or_desk_is_refused() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let put = |space, hall, name| commands::put_hall(space, hall, hall_draft(name));
    let main = world.make_hall(space, "Main");
    let second = world.submit(Actor::Operator, put(space, None, "Main"));
    assert_eq!(second.result, Err(Refusal::NameTaken));
    let attic = world.make_hall(space, "Attic");
    let renamed = world.submit(Actor::Operator, put(space, Some(attic), "Main"));
    assert_eq!(renamed.result, Err(Refusal::NameTaken));
    world.must(Actor::Operator, put(space, Some(main), "Main"));
    world.must(Actor::Operator, put(space, Some(main), "Cellar"));
    world.must(Actor::Operator, put(space, Some(attic), "Main"));
    let elsewhere = world.make_space("arbat", |_| {});
    world.make_hall(elsewhere, "Main");
    assert_eq!(query::halls(&world.store, space).len(), 2);

    // A full hall is no reason to say anything but that the desks are there already.
    let labels: Vec<String> = (0..MAX_DESKS_PER_HALL).map(|n| format!("D-{n}")).collect();
    for page in labels.chunks(50) {
        world.make_desks(main, page);
    }
    let again = commands::put_desks(main, vec![desk_draft("D-0", None, Point { x: 0, y: 0 })]);
    let again = world.submit(Actor::Operator, again);
    assert_eq!(again.result, Err(Refusal::LabelTaken));
}

#[test]
fn sweeping_keeps_up_with_new_replies() {
    let mut world = World::new();
    let user = world.register("anna");
    // 600 entries a day, for eighteen days: replies are kept for at most two days.
    let mut most = 0;
    for n in 0..10_800 {
        world.now = world.now.plus_ms(144_000);
        world.must(Actor::System, commands::rename(user, &format!("Anna {n}")));
        if n % 100 == 0 {
            most = most.max(
                world
                    .store
                    .scan(&[0x40, 1], &[0x40, 2], mesto_booking::Order::Ascending, usize::MAX)
                    .len(),
            );
        }
    }
    assert!((600..=1_300).contains(&most), "{most} answers were remembered at once");
}

#[test]
fn a_password_that_was_not_hashed_cannot_be_proposed() {
    assert!(PasswordHash::new("correct horse battery staple".to_owned()).is_err());
}

#[test]
fn a_zone_keeps_its_id_under_another_name_and_is_named_once() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let hall = world.make_hall(space, "main");
    let zone = |id, name: &str| ZoneDraft {
        id,
        name: name.parse().unwrap(),
        kind: "quiet".parse().unwrap(),
        rules: ZoneRules::default(),
    };
    let mut put = |zones| {
        let mut draft = hall_draft("main");
        draft.zones = zones;
        let command = commands::put_hall(space, Some(hall), draft);
        world.submit(Actor::Operator, command).result
    };
    let Ok(Outcome::Hall { zones, .. }) = put(vec![zone(None, "quiet")]) else { panic!("refused") };
    let first = zones[0];
    let id = Some(first);
    let renamed = put(vec![zone(None, "new"), zone(id, "silent")]);
    assert_matches!(renamed, Ok(Outcome::Hall { ref zones, .. }) if zones[1] == first);
    let twice = put(vec![zone(id, "silent"), zone(id, "loud")]);
    assert_eq!(twice, Err(Refusal::Invalid(Invalid::Zones)));
}

#[test]
fn a_desk_changes_under_its_id_and_stays_in_its_hall() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let main = world.make_hall(space, "main");
    let attic = world.make_hall(space, "attic");
    let desks = world.make_desks(main, &["A-1", "A-2"]);
    let draft = |id, label: &str| DeskDraft {
        id: Some(id),
        rotation_degrees: 90,
        ..desk_draft(label, None, Point { x: 7, y: 8 })
    };
    let mut put = |hall, desks| {
        let put = commands::put_desks(hall, desks);
        world.submit(Actor::Operator, put).result
    };
    // They swap their labels.
    let swapped = put(main, vec![draft(desks[0], "A-2"), draft(desks[1], "A-1")]);
    assert_eq!(swapped, Ok(Outcome::Desks(desks.clone())));
    let twice = put(main, vec![draft(desks[0], "B-1"), draft(desks[0], "B-2")]);
    assert_eq!(twice, Err(Refusal::Invalid(Invalid::DeskCount)));
    let elsewhere = put(attic, vec![draft(desks[0], "B-1")]);
    assert_eq!(elsewhere, Err(Refusal::NotFound(RecordKind::Desk)));
    let desk = query::desk(&world.store, desks[0]).unwrap();
    assert_eq!((desk.label.as_str(), desk.at), ("A-2", Point { x: 7, y: 8 }));
    assert_eq!((desk.rotation_degrees, desk.version), (90, 2));
    assert_eq!(query::totals(&world.store).desks, 2);
}
