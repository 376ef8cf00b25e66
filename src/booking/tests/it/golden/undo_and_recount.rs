//! Golden bytes of what format 8 adds for Undo, recounts and imported guests.

use mesto_booking::model::{Batch, BookingRow, Guest, ImportRow, RecountProgress, RecountStep};
use mesto_booking::values::{Added, BookingId, DeskId, Since, SpaceId, UserId};
use mesto_booking::{Command, Instant, Interval};

use super::{Golden, placement};

#[test]
fn the_commands_keep_their_bytes() {
    let mut golden = Golden::open("undo_and_recount");
    let booking = BookingId::from_number(7);
    let space = SpaceId::from_number(3);
    let restore =
        Command::RestoreBooking { since: Since, booking, placement: placement(), placed_from: 2 };
    let step = RecountStep {
        from: RecountProgress { space, revision: 4, done: BookingId::from_number(5) },
        reached: Some(booking),
        starts: vec![(booking, Instant::from_ms(9), placement().local)],
    };
    let row = BookingRow {
        booking: ImportRow {
            user: UserId::from_number(5),
            desk: DeskId::from_number(6),
            interval: Interval::new(Instant::from_ms(8), Instant::from_ms(9)).unwrap(),
            slots: 1,
            local: placement().local,
        },
        title: None,
        guest: Added(Some(Some(Guest { name: "N".parse().unwrap(), email: None }))),
        occupied: Default::default(),
    };
    let import = Batch::Bookings { space, schedule_revision: 4, rows: vec![row] };
    golden.pin("restore_booking", restore);
    golden.pin("recount", Command::Recount { since: Since, step });
    golden.pin("import_guest", Command::from(import));
}
