//! Golden bytes of what format 10 adds for ending at once, late check-in and closings.

use mesto_booking::model::{Block, ClosedArea, DeviceAction, EventKind, WaitNews};
use mesto_booking::values::{
    Added, BlockId, BookingId, DeskId, HallId, Since, SpaceId, UserId, WaitId,
};
use mesto_booking::{Command, Instant};

use super::{Golden, interval, placement};

#[test]
fn the_commands_and_records_keep_their_bytes() {
    let mut golden = Golden::open("begun_day");
    let booking = BookingId::from_number(7);
    let desk = DeskId::from_number(4);
    let block = BlockId::from_number(6);
    let ends_at = Instant::from_ms(9);
    let at_once = Added(Some(()));

    let end =
        Command::EndBooking { since: Since, booking, ends_at, expected_version: None, at_once };
    golden.pin("end_at_once", end);
    golden.pin("end_at_display", DeviceAction::End { booking, ends_at, at_once });
    let late =
        Command::CheckInLate { since: Since, booking, placement: placement(), placed_from: 2 };
    golden.pin("check_in_late", late);

    let closing = Block {
        id: block,
        space: SpaceId::from_number(2),
        desks: vec![desk],
        interval: interval(),
        reason: None,
        created_at: ends_at,
        closes: Added(Some(ClosedArea { hall: Some(HallId::from_number(3)), zone: None })),
    };
    golden.pin("closing", closing);

    let email = |news| EventKind::WaitEmailDue {
        since: Since,
        wait: WaitId::from_number(5),
        user: UserId::from_number(1),
        news,
    };
    golden.pin("desk_is_free", email(WaitNews::DeskIsFree { desk, fallback: booking }));
    golden.pin("wait_is_blocked", email(WaitNews::Blocked { block }));
}
