//! Golden bytes of statements, and of the exceptions that staff make.

use mesto_booking::model::{
    AccountEvent, EventKind, Exception, Overrides, ProposerCalendar, StatementCommand,
};
use mesto_booking::rules::bookings::judge::Rule;
use mesto_booking::values::{Added, BookingId, LocalDate, Month, PassId, Since, TeamId, UserId};
use mesto_booking::{Instant, Placement, Refusal};

use super::Golden;
use crate::world::{World, hour};

#[test]
fn the_commands_and_events_keep_their_bytes() {
    let mut golden = Golden::open("statements");
    let month = Month::from_number(674);
    let booking = BookingId::from_number(11);
    let user = UserId::from_number(2);
    let today = LocalDate::new(2026, 3, 2).unwrap();
    let mut world = World::new();
    let desk = world.make_one_desk().2;
    let placement = world.place(desk, hour(2, 9));
    let for_user = Some(user);
    for (name, command) in [
        ("close", StatementCommand::Close { month }),
        ("continue_closing", StatementCommand::ContinueClosing),
        ("waive", StatementCommand::Waive { booking, reason: "Late".parse().unwrap() }),
        ("remove_waiver", StatementCommand::RemoveWaiver { booking }),
        (
            "book",
            StatementCommand::Book {
                is_visit: true,
                for_user,
                desk,
                placement,
                info: None,
                occupied: Added(None),
            },
        ),
        (
            "record_sales",
            StatementCommand::RecordSales {
                after: user,
                passes: vec![(PassId::from_number(5), today)],
            },
        ),
    ] {
        golden.pin(name, mesto_booking::Command::from(command));
    }
    golden.pin("timing", ProposerCalendar { today, postponed_until: Some(Instant::from_ms(7)) });
    golden.pin("month_not_ended", Refusal::MonthNotEnded);
    let exceptions = [
        Exception::Waived,
        Exception::WaiverRemoved,
        Exception::OverageAllowed,
        Exception::VisitRecorded,
    ];
    golden.pin(
        "exceptions",
        Vec::from(exceptions.map(|what| EventKind::Exception { booking, what })),
    );
    let team = Some(TeamId::from_number(3));
    let from = Some(month);
    golden.pin(
        "identities",
        vec![AccountEvent::NextTeamSet { user, team, from }, AccountEvent::MonthClosed { month }],
    );
}

#[test]
fn overridden_rules_keep_their_bytes() {
    let mut golden = Golden::open("overrides");
    let mut world = World::new();
    let desk = world.make_one_desk().2;
    let placement = Placement { overrides_rules: Added(Some(())), ..world.place(desk, hour(2, 9)) };
    golden.pin("placement", placement);

    for rule in Rule::ALL.iter().filter(|rule| !Overrides::of(**rule).is_empty()) {
        golden.pin(rule.name(), Exception::RulesOverridden(Since, Overrides::of(*rule)));
    }
}

#[test]
fn the_records_keep_their_bytes() {
    let world = crate::released::statements::world(9);
    Golden::open("statements_stored")
        .pin_records(&world.store, |byte| (0xd8..=0xf0).contains(&byte));
}
