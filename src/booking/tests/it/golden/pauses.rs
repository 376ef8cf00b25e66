//! Golden bytes of pauses, and of the terms that are kept for an Undo.

use mesto_booking::model::{AccountEvent, MembershipCommand};
use mesto_booking::values::{Since, UserId};

use super::Golden;
use crate::released::dates::{day, pause, world_with_pauses};

#[test]
fn pauses_and_former_terms_keep_their_bytes() {
    let user = UserId::from_number(3);
    let expected_version = None;

    let mut golden = Golden::open("pauses");
    golden.pin("pause", pause(user));
    golden.pin(
        "resume",
        MembershipCommand::Resume { since: Since, user, day: day(55), expected_version },
    );
    golden.pin(
        "withdraw_end",
        MembershipCommand::WithdrawEnd { since: Since, user, expected_version },
    );
    golden
        .pin("undo_terms", MembershipCommand::UndoTerms { since: Since, index: 7, last_index: 9 });
    golden.pin(
        "paused",
        AccountEvent::MembershipPaused {
            since: Since,
            user,
            from: day(50).date,
            until: day(59).date,
        },
    );

    // Accounts, and the two tables of the Undo.
    Golden::open("pauses_stored")
        .pin_records(&world_with_pauses(12).store, |byte| matches!(byte, 0x01 | 0x4c | 0x4d));
}
