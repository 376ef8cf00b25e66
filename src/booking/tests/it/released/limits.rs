//! A history with lengths that outlast their slots, hours a day, and a half day.

use mesto_booking::model::{
    DeskKind, Length, Lengths, Point, Quota, RoomChange, RoomLimits, ZoneDraft, ZoneRules,
};
use mesto_booking::values::{Added, AddedChange, Change, Closure, Opening, Since};
use mesto_booking::{Actor, Command, Refusal, query};

use crate::{
    commands,
    world::{World, desk_draft, hall_draft, hour, space_details},
};

pub(super) fn world() -> World {
    let mut world = World::new();
    let anna = world.register("anna");
    let space = world.make_space("nevsky", |_| {});

    // The zone and its room count their lengths in slots of an hour.
    let at_most =
        |slots| Lengths { longest: Length::of_slots(Change::Set(slots)), ..Lengths::default() };
    let mut draft = hall_draft("main");
    draft.zones = vec![ZoneDraft {
        id: None,
        name: "Rooms".parse().unwrap(),
        kind: "quiet".parse().unwrap(),
        rules: ZoneRules { lengths: at_most(3), ..ZoneRules::default() },
    }];
    let (hall, zones) = world.put_hall(space, None, draft);
    let mut room = desk_draft("R-1", Some(zones[0]), Point { x: 100, y: 100 });
    room.spec.kind = DeskKind::Room.stored();
    let desk = world.put_desks(hall, vec![room])[0];

    let hours_per_day = AddedChange(Change::Set(1));
    let limits = RoomLimits { lengths: at_most(2), hours_per_day, ..RoomLimits::default() };
    let change = RoomChange { limits: Added(Some(limits)), ..RoomChange::default() };
    let code = AddedChange(Change::Keep);
    world.must(Actor::Operator, Command::ChangeRoom { since: Since, desk, change, code });

    // Shorter slots turn those counts into minutes.
    let mut details = space_details("nevsky");
    let part = Added(Opening::new(780, 1440).ok());
    details.slot_minutes = 15;
    details.closures = vec![Closure { date: "2030-12-24".parse().unwrap(), reason: None, part }];
    world.must(Actor::Operator, commands::put_space(Some(space), details));
    let longest = query::desk(&world.store, desk).unwrap().own_limits().lengths.longest;
    assert_eq!(longest, Length::new(Change::Keep, Change::Set(120)));

    world.book(anna, desk, hour(1, 9));
    let second = commands::book(desk, world.place(desk, hour(1, 12)));
    let refusal = Refusal::QuotaExceeded(Quota::HoursPerDay { since: Since, max: 1 });
    assert_eq!(world.submit(Actor::Member(anna), second).result, Err(refusal));
    world
}
