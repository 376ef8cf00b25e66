//! Golden bytes of what format 8 adds for Undo, recounts and imported guests.

use mesto_booking::{
    Command, Instant, Interval,
    bookings::info::Guest,
    codec,
    command::ImportRow,
    format::{Added, Since},
    ids::{BookingId, DeskId, SpaceId, UserId},
    imports::{Batch, BookingRow},
    spaces::recount::{Progress, Step},
};

use super::{hex, placement, unhex};

#[test]
fn the_commands_keep_their_bytes() {
    let (booking, space) = (BookingId::from_number(7), SpaceId::from_number(3));
    let restore = Command::RestoreBooking {
        since: Since,
        booking,
        placement: placement(),
        placed_from: 2,
    };
    let step = Step {
        from: Progress {
            space,
            revision: 4,
            done: BookingId::from_number(5),
        },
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
        guest: Added(Some(Some(Guest {
            name: "N".parse().unwrap(),
            email: None,
        }))),
    };
    let import = Batch::Bookings {
        space,
        schedule_revision: 4,
        rows: vec![row],
    };
    for (command, golden) in [
        (
            restore,
            "0308013c07fc0000030001fd0041926b92010000fd802fc96b920100000001fd0094466492010000fd0094466492010000fd0018538892010000fbe8070a08fb580202",
        ),
        (
            Command::Recount { since: Since, step },
            "0308013d0304050107010709fbe8070a08fb5802",
        ),
        (
            import.into(),
            "03080135010304010506080901fbe8070a08fb5802000101014e00",
        ),
    ] {
        assert_eq!(hex(&codec::encode(&command)), golden);
        assert_eq!(codec::decode(&unhex(golden)), Ok(command));
    }
}
