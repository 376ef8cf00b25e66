//! Golden bytes of what format 7 adds for privacy and for removing spaces, halls and desks.

use mesto_booking::{
    Instant, UtcDay,
    accounts::account::{Privacy, ProfileChange},
    codec,
    ids::{DeskId, UserId},
    spaces::{
        layout::Visibility,
        removal::{Archived, Progress, Removal, RemovalState, Target},
    },
};
use serde::{Serialize, de::DeserializeOwned};

use super::{hex, unhex};

#[track_caller]
pub(super) fn check<T: Serialize + DeserializeOwned + PartialEq + std::fmt::Debug>(
    value: T,
    golden: &str,
) {
    assert_eq!(hex(&codec::encode(&value)), golden);
    assert_eq!(codec::decode(&unhex(golden)), Ok(value));
}

#[test]
fn privacy_and_removal_keep_their_bytes() {
    check(Visibility::Members.stored(), "0307010101");
    check(Privacy::default(), "010001");
    check(
        ProfileChange {
            display_name: Some(None),
            show_on_plan: Some(true),
            bookable_by_others: None,
        },
        "010100010100",
    );
    check(
        Archived {
            at: Instant::from_ms(9),
            with_hall: true,
        },
        "010901",
    );
    let progress = Progress {
        day: Some(UtcDay::from_number(4)),
        user: Some(UserId::from_number(5)),
    };
    check(RemovalState::Unfinished(progress), "010001040105");
    check(RemovalState::Deleted, "0102");
    check(
        Removal {
            target: Target::Desk(DeskId::from_number(3)),
            cancel_bookings: true,
            notice: None,
            progress,
        },
        "010203010001040105",
    );
}
