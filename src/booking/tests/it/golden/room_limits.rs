//! Golden bytes of a room's own limits.

use mesto_booking::model::{CheckIn, Room, RoomChange, RoomLimits};
use mesto_booking::values::Added;

use super::Golden;

#[test]
fn the_limits_of_a_room_keep_their_bytes() {
    let mut golden = Golden::open("room_limits");
    let limits = RoomLimits {
        longest_slots: Some(Some(4)),
        shortest_slots: Some(None),
        minimum_notice_minutes: Some(60),
        cancel_notice_minutes: Some(120),
        buffer_minutes: Some(15),
        check_in: Some(Some(CheckIn { opens_minutes_before: 5, release_minutes_after: 10 })),
    };

    let change = RoomChange { limits: Added(Some(limits)), ..RoomChange::default() };
    golden.pin("room", Room::default().changed(change.clone()));
    golden.pin("change", change);
}
