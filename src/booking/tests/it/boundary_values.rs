//! Boundary values: the last one that passes, and the first one that does not.

use mesto_booking::model::bookings::waitlist::is_within_bounds;
use mesto_booking::model::{
    BlockDraft, BulkCancel, Command, FloorDesk, FloorDraft, HallDraft, Invalid, Limited,
    MAX_BLOCKED_DESK_DAYS, MAX_BULK_CANCEL_DAYS, MAX_BULK_CANCEL_DESKS, MAX_DESKS_PER_BLOCK,
    MAX_DESKS_PER_HALL, MAX_FEATURES, MAX_PLAN_SIDE, MAX_ZONES, Point, Wall, WantedDesks,
    ZoneDraft, ZonePlacements, ZoneRules,
};
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{DAY_MS, DeskId, MINUTE_MS, ZoneId};
use mesto_booking::{Actor, Interval, Outcome, Refusal};

use crate::world::{World, desk_draft, hall_draft, moment};
use std::collections::BTreeSet;

fn desks(number: usize) -> BTreeSet<DeskId> {
    (0..number as u64).map(DeskId::from_number).collect()
}

fn lasting(ms: u64) -> Interval {
    Interval::new(moment(2, 0), moment(2, 0).plus_ms(ms)).unwrap()
}

#[test]
fn block_and_bulk_cancel_limit_desks_and_days() {
    let block = |number, ms| {
        let draft = BlockDraft { desks: desks(number), interval: lasting(ms), reason: None };
        draft.validate()
    };
    // It touches at most one day more than it has begun.
    let days = MAX_BLOCKED_DESK_DAYS / MAX_DESKS_PER_BLOCK as u64 - 1;
    assert_eq!(block(MAX_DESKS_PER_BLOCK, days * DAY_MS), Ok(()));
    let longer = block(MAX_DESKS_PER_BLOCK, days * DAY_MS + MINUTE_MS);
    assert_eq!(longer, Err(Invalid::BlockLength));
    let more = block(MAX_DESKS_PER_BLOCK + 1, MINUTE_MS);
    assert_eq!(more, Err(Invalid::BlockDesks));
    assert_eq!(block(0, MINUTE_MS), Err(Invalid::BlockDesks));

    let bulk_cancel = |number, ms| {
        let bulk_cancel = BulkCancel {
            interval: lasting(ms),
            hall: None,
            zone: None,
            desks: desks(number),
            notice: None,
        };
        bulk_cancel.validate()
    };
    let longest = MAX_BULK_CANCEL_DAYS * DAY_MS;
    assert_eq!(bulk_cancel(MAX_BULK_CANCEL_DESKS, longest), Ok(()));
    let longer = bulk_cancel(MAX_BULK_CANCEL_DESKS, longest + MINUTE_MS);
    assert_eq!(longer, Err(Invalid::BulkCancelLength));
    for more in [MAX_BULK_CANCEL_DESKS + 1, MAX_BULK_CANCEL_DESKS + 2] {
        assert_eq!(bulk_cancel(more, longest), Err(Invalid::BulkCancelDesks));
    }
}

#[test]
fn plan_sides_and_desk_rotation_are_bounded() {
    let sides = |width, height| {
        let mut draft = hall_draft("main");
        (draft.plan.width, draft.plan.height) = (width, height);
        draft.validate()
    };
    assert_eq!(sides(1, MAX_PLAN_SIDE), Ok(()));
    for (width, height) in [(0, 1), (1, 0), (MAX_PLAN_SIDE + 1, 1), (1, MAX_PLAN_SIDE + 1)] {
        assert_eq!(sides(width, height), Err(Invalid::PlanSize));
    }
    let wall = |from, to| {
        let mut draft = hall_draft("main");
        draft.plan.walls = vec![Wall { from, to }];
        draft.validate()
    };
    let inside = Point { x: 0, y: 0 };
    let outside = Point { x: MAX_PLAN_SIDE + 1, y: 0 };
    assert_eq!(wall(inside, inside), Ok(()));
    assert_eq!(wall(inside, outside), Err(Invalid::Walls));
    assert_eq!(wall(outside, inside), Err(Invalid::Walls));

    let plan = hall_draft("main").plan;
    let turned = |degrees| {
        let mut draft = desk_draft("A-1", None, Point { x: 0, y: 0 });
        draft.rotation_degrees = degrees;
        draft.validate(&plan)
    };
    assert_eq!(turned(359), Ok(()));
    assert_eq!(turned(360), Err(Invalid::DeskRotation));

    let floor = |zone, rotation_degrees| {
        let mut hall = hall_draft("main");
        hall.zones = vec![quiet(None)];
        let desk = FloorDesk { zone: Some(zone), rotation_degrees, ..floor_desk("A-1") };
        let desks = vec![desk];
        FloorDraft { hall, desks }.validate()
    };
    assert_eq!(floor(0, 359), Ok(()));
    assert_eq!(floor(0, 360), Err(Invalid::DeskRotation));
    assert_eq!(floor(1, 0), Err(Invalid::Zones));
}

fn quiet(id: Option<ZoneId>) -> ZoneDraft {
    ZoneDraft {
        id,
        name: "quiet".parse().unwrap(),
        kind: "quiet".parse().unwrap(),
        rules: ZoneRules::default(),
    }
}

fn floor_desk(label: &str) -> FloorDesk {
    FloorDesk::new(label.parse().unwrap(), Point { x: 0, y: 0 })
}

#[test]
fn floor_limits_desks_and_refuses_duplicate_zones() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let mut put = |hall, floor| {
        let command = Command::PutFloor {
            space,
            hall,
            floor,
            expected_version: None,
            names_seen: Default::default(),
        };
        world.submit(Actor::Operator, command).result
    };
    let floor =
        |zones, desks| FloorDraft { hall: HallDraft { zones, ..hall_draft("main") }, desks };
    let labelled = |numbers: std::ops::Range<usize>| {
        let desk = |n| floor_desk(&format!("A-{n}"));
        numbers.map(desk).collect::<Vec<_>>()
    };
    let Ok(Outcome::Hall { id, zones, .. }) =
        put(None, floor(vec![quiet(None)], labelled(0..MAX_DESKS_PER_HALL - 1)))
    else {
        panic!("refused")
    };
    let hall = Some(id);
    let named = || vec![quiet(Some(zones[0]))];
    let mut twice = named();
    twice.push(ZoneDraft { name: "loud".parse().unwrap(), ..quiet(Some(zones[0])) });
    let refused = put(hall, floor(twice, Vec::new()));
    assert_eq!(refused, Err(Refusal::Invalid(Invalid::Zones)));
    let last = MAX_DESKS_PER_HALL - 1;
    let two = put(hall, floor(named(), labelled(last..last + 2)));
    assert_eq!(two, Err(Limited::Desks.refusal(500, NEWEST)));
    assert!(put(hall, floor(named(), labelled(last..last + 1))).is_ok());
}

#[test]
fn wait_is_limited_to_few_features_one_interval_and_one_space() {
    let mut world = World::new();
    let (_, hall, desk) = world.make_one_desk();
    let wanted = |features: usize| WantedDesks {
        hall,
        zone: None,
        desk: None,
        kind: Default::default(),
        features: (0..features).map(|n| format!("f-{n}").parse().unwrap()).collect(),
    };
    assert!(is_within_bounds(&wanted(MAX_FEATURES)));
    assert!(!is_within_bounds(&wanted(MAX_FEATURES + 1)));

    let placement = world.place(desk, lasting(60 * MINUTE_MS));
    let later = world.place(desk, lasting(120 * MINUTE_MS));
    let check = |zones: &[u64], other| {
        let zones = zones.iter().map(|zone| (ZoneId::from_number(*zone), other));
        let zones = zones.collect();
        let space = placement;
        ZonePlacements { space, zones }.check()
    };
    let most: Vec<u64> = (0..MAX_ZONES as u64).collect();
    assert_eq!(check(&most, placement), Ok(()));
    let mut more = most;
    more.push(MAX_ZONES as u64);
    let all = [&more[..], &[2, 1], &[1, 1]];
    for zones in all {
        assert_eq!(check(zones, placement), Err(Refusal::BadCommand));
    }
    assert_eq!(check(&[1], later), Err(Refusal::BadCommand));
}
