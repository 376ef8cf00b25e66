//! Golden bytes of a room's own limits.

use mesto_booking::model::{
    CheckIn, Length, Lengths, Quota, Room, RoomChange, RoomLimits, Rules, ZoneRules,
};
use mesto_booking::values::{Added, AddedChange, Change, Closure, Opening, Since};

use super::Golden;

#[test]
fn the_limits_of_a_room_keep_their_bytes() {
    let mut golden = Golden::open("room_limits");
    let limits = RoomLimits {
        lengths: Lengths {
            longest: Length::of_slots(Change::Set(4)),
            shortest: Length::of_slots(Change::Clear),
        },
        minimum_notice_minutes: Some(60),
        cancel_notice_minutes: Some(120),
        buffer_minutes: Some(15),
        check_in: Some(Some(CheckIn { opens_minutes_before: 5, release_minutes_after: 10 })),
        ..RoomLimits::default()
    };

    let change = RoomChange { limits: Added(Some(limits)), ..RoomChange::default() };
    golden.pin("room", Room::default().changed(change.clone()));
    golden.pin("change", change);
}

#[test]
fn the_daily_hours_of_all_rooms_keep_their_bytes() {
    let mut golden = Golden::open("room_hours");
    golden.pin("rules", Rules { room_hours_per_day: Added(Some(2)), ..Rules::default() });
    golden.pin("quota", Quota::RoomHoursPerDay { since: Since, max: 2 });
}

#[test]
fn minutes_daily_hours_and_half_days_keep_their_bytes() {
    let mut golden = Golden::open("daily_limits");
    let longest = Length::new(Change::Keep, Change::Set(120));
    let lengths = Lengths { longest, shortest: Length::new(Change::Keep, Change::Set(30)) };
    let room =
        RoomLimits { lengths, hours_per_day: AddedChange(Change::Set(3)), ..RoomLimits::default() };

    golden.pin("room", room);
    golden.pin("zone", room.over(ZoneRules::default()));
    golden.pin("space", room.overlay(Rules::default()).on_grid(15));
    golden.pin("quota", Quota::HoursPerDay { since: Since, max: 3 });

    let part = Added(Opening::new(780, 1440).ok());
    golden.pin(
        "half_day",
        Closure { date: "2026-12-24".parse().expect("a date"), reason: None, part },
    );
}
