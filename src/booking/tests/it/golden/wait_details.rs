//! Golden bytes of the details of waitlist entries.

use mesto_booking::Command;
use mesto_booking::model::{PassUse, Person, Wait, WaitDetails, WantedDesks, ZonePlacements};
use mesto_booking::values::{Added, HallId, UserId, WaitId};

use super::{Golden, placement};

#[test]
fn the_details_of_an_entry_keep_their_bytes() {
    let mut golden = Golden::open("wait_details");
    let wanted = WantedDesks {
        hall: HallId::from_number(3),
        zone: None,
        desk: None,
        features: Default::default(),
        kind: Added(None),
    };
    let placements = ZonePlacements { space: placement(), zones: Vec::new() };
    let picked = Person {
        email: Some("b@example.com".parse().unwrap()),
        name: Some("B".parse().unwrap()),
        is_picked: Added(Some(())),
    };
    let details = WaitDetails {
        title: Some("T".parse().unwrap()),
        description: Some("D".parse().unwrap()),
        attendees: vec![picked],
    };

    let join = Command::JoinWaitlist {
        for_user: None,
        wanted: wanted.clone(),
        placements: placements.clone(),
        hold: true,
        answers: Added(None),
        details: Added(Some(Box::new(details))),
        moves_booking: Added(Some(())),
    };
    golden.pin("join_waitlist", join);

    let wait = Wait {
        id: WaitId::from_number(5),
        user: UserId::from_number(1),
        space: placement().space,
        wanted,
        placements,
        hold: true,
        created_at: placement().bookable_from,
        held: None,
        by_staff: Added(None),
        has_details: Added(Some(())),
        moves_booking: Added(Some(())),
        knows_of_free_desk: Added(Some(())),
        knows_of_most_time: Added(None),
        max_amount: Added(None),
        pass_use: Added(None),
        retry_at: Added(Some(placement().interval.ends())),
    };
    golden.pin("wait", wait.clone());

    let pass_use = Added(Some(PassUse { minutes: 90, days: 1 }));
    golden.pin("wait_with_pass_use", Wait { pass_use, ..wait });
}
