//! Golden bytes of what format 7 adds for privacy and for removing spaces, halls and desks.

use mesto_booking::model::{
    Archived, Privacy, ProfileChange, Removal, RemovalProgress, RemovalState, RemovalTarget,
    Visibility,
};
use mesto_booking::values::{Change, DeskId, UserId};
use mesto_booking::{Instant, UtcDay};

use super::Golden;

#[test]
fn privacy_and_removal_keep_their_bytes() {
    let mut golden = Golden::open("privacy_and_removal");
    golden.pin("visibility", Visibility::Members.stored());
    golden.pin("privacy", Privacy::default());
    let change = ProfileChange {
        display_name: Change::Clear,
        show_on_plan: Some(true),
        bookable_by_others: None,
    };
    golden.pin("profile_change", change);
    let archived = Archived { at: Instant::from_ms(9), with_hall: true };
    golden.pin("archived", archived);
    let progress =
        RemovalProgress { day: Some(UtcDay::from_number(4)), user: Some(UserId::from_number(5)) };
    golden.pin("unfinished", RemovalState::Unfinished(progress));
    golden.pin("deleted", RemovalState::Deleted);
    let removal = Removal {
        target: RemovalTarget::Desk(DeskId::from_number(3)),
        cancel_bookings: true,
        notice: None,
        progress,
    };
    golden.pin("removal", removal);
}
