//! Golden bytes of what format 9 adds for rechecks, history, former layouts and lockouts.

use mesto_booking::model::{
    AccessCommand, EventKind, RecheckFinding, RecheckProgress, RecheckStep, Role, Unavailable,
};
use mesto_booking::values::{
    Added, BookingId, DeskId, GroupId, Opening, OpeningHours, Since, SpaceId, TokenHash,
};
use mesto_booking::{Actor, Command, query};

use super::{Golden, interval};
use crate::{
    commands,
    world::{World, hour},
};

#[test]
fn the_commands_and_events_keep_their_bytes() {
    let mut golden = Golden::open("reviews");
    let since = Since;
    let booking = BookingId::from_number(11);
    let finding = |unavailable| RecheckFinding {
        booking,
        desk: DeskId::from_number(7),
        interval: interval(),
        unavailable,
    };
    let step = RecheckStep {
        from: RecheckProgress { space: SpaceId::from_number(3), edit: 5, done: None },
        reached: Some((interval().starts(), booking)),
        findings: [None, Some(Unavailable::OutOfService), Some(Unavailable::Closed)]
            .map(finding)
            .into(),
    };
    golden.pin("review_bookings", Command::RecheckBookings { since, step });
    golden.pin("index_history", Command::IndexHistory { since });
    let invite = AccessCommand::CreateInvite {
        email: "a@b.c".parse().ok(),
        role: Role::Member,
        hash: TokenHash::new([1; 32]),
        ttl_ms: 2,
        emailed: Added(Some(())),
        plan: Added(None),
    };
    golden.pin("emailed_invite", invite);
    golden.pin("place_changed", EventKind::PlaceChanged { booking });
    let group = GroupId::from_number(13);
    golden.pin("organiser_email_due", EventKind::OrganiserEmailDue { group });
}

#[test]
fn the_records_keep_their_bytes() {
    let mut world = World::new();
    let (space, _, desk) = world.make_one_desk();
    let user = world.register("anna");
    let [cancelled, _] = [10, 12].map(|at| world.book(user, desk, hour(2, at)));
    world.must(Actor::Member(user), commands::cancel(cancelled));
    world.must(Actor::System, Command::IndexHistory { since: Since });
    let active = false;
    world.must(Actor::Operator, Command::SetDeskActive { desk, active });
    let mut details = query::space(&world.store, space).unwrap().details;
    details.opening_hours = OpeningHours::daily(&[Opening::new(480, 960).unwrap()]).unwrap();
    world.must(Actor::Operator, commands::put_space(Some(space), details));
    Golden::open("reviews_stored").pin_records(&world.store, |byte| (0xd0..=0xd6).contains(&byte));
}
