//! Golden bytes of the events of dated changes.

use mesto_booking::model::{AccountEvent, EventKinds, NewTerm, Period};
use mesto_booking::values::{Added, DeskId, MembershipPlanId, Since, TeamId, UserId};

use super::Golden;
use crate::released::dates::day;

#[test]
fn the_events_of_dated_changes_keep_their_bytes() {
    let user = UserId::from_number(3);
    let desk = DeskId::from_number(4);
    let team = TeamId::from_number(5);
    let plan = Some(MembershipPlanId::from_number(6));
    let from = day(50).date;
    let until = Some(day(59).date);
    let period = Period { from: Some(from), until };

    let mut golden = Golden::open("date_events");
    for (name, term) in [
        ("plan", NewTerm::Plan { plan, until }),
        ("team", NewTerm::Team { team: Some(team), until: None }),
    ] {
        let term = Added(Some(term));
        golden.pin(name, AccountEvent::MembershipDatesChanged { since: Since, user, from, term });
    }
    golden.pin("resumed", AccountEvent::MembershipResumed { since: Since, user, from });
    golden.pin("team_saved", AccountEvent::TeamSaved { team, dates: Added(Some(period)) });

    let dates = Added(Some(Some(period)));
    let assigned = AccountEvent::AssignmentDatesChanged { since: Since, user, desk, from, dates };
    golden.pin("assignment", assigned);

    // The last kind that fits 64 bits in format 10, and one that does not.
    golden.pin("webhook_kinds_of_format_10", EventKinds::named(["month_closed"]).unwrap());
    golden.pin("webhook_kinds", EventKinds::named(["booked", "next_team_set"]).unwrap());
}
