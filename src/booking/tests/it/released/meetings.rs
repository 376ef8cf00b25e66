//! A history for a trace with the commands and refusals of meetings.

use mesto_booking::model::{
    CheckIn, Dates, Decision, DeskKind, DetailsChange, DeviceAction, DeviceKind, DeviceSettings,
    Guest, LinkAction, Meeting, MeetingCommand, MoveTo, NewDate, NewIntent, Person, Point,
    Recurrence, Response, RollStep, RoomChange, RotationCommand, SeriesChange, SeriesCommand,
    SeriesDetails, Template,
};
use mesto_booking::values::{
    Added, AddedChange, BookingId, Change, DeskId, KeySecret, LocalDate, Since, SpaceId, TokenHash,
    UserId,
};
use mesto_booking::{Actor, Command, Outcome, Refusal, query};

use crate::{
    scenario::group_and_series::daily,
    world::{World, desk_draft, hour, moment},
};

const STAFF: Actor = Actor::Operator;

fn guest() -> Guest {
    Guest { name: "Guest".parse().unwrap(), email: "guest@example.org".parse().ok() }
}

fn token(byte: u8) -> TokenHash {
    TokenHash::new([byte; 32])
}

pub(super) fn world() -> World {
    let mut world = World::new();
    let space = world.make_space("nevsky", |it| {
        it.rules.approval = Added(Some(()));
        it.rules.public_requests = Added(Some(()));
    });
    let hall = world.make_hall(space, "main");
    let mut draft = desk_draft("R-1", None, Point { x: 100, y: 100 });
    (draft.spec.kind, draft.spec.capacity) = (DeskKind::Room.stored(), AddedChange(Change::Set(3)));
    let room = world.put_desks(hall, vec![draft])[0];
    let anna = world.register("anna");
    let boris = world.register("boris");

    let booking = world.book(anna, room, hour(1, 9));
    devices(&mut world, (space, room), booking);
    let approve = |booking| MeetingCommand::Approve { booking, expected_version: None }.into();
    world.must(STAFF, approve(booking));
    attendees(&mut world, booking, (anna, boris));
    recurring_event(&mut world, room, (anna, boris));
    let booking = world.book(anna, room, hour(1, 10));
    world.must(
        STAFF,
        MeetingCommand::Decline { booking, expected_version: None, reason: None }.into(),
    );
    assert_eq!(world.submit(STAFF, approve(booking)).result, Err(Refusal::NotPending));

    let placement = world.place(room, hour(1, 11));
    let confirm = MeetingCommand::ConfirmRequest {
        token: token(1),
        desk: room,
        placement,
        guest: guest(),
        answers: Vec::new(),
        language: Default::default(),
    };
    world.must(Actor::System, confirm.into());
    world.must(Actor::System, MeetingCommand::WithdrawRequest { token: token(1) }.into());

    let expect = MeetingCommand::ExpectVisitor {
        space,
        person: guest(),
        host: Some(anna),
        expected_at: moment(1, 600),
    };
    let Outcome::Visitor(visitor) = world.must(STAFF, expect.into()) else {
        panic!("another outcome")
    };
    world.must(STAFF, MeetingCommand::CheckInVisitor { visitor }.into());
    world.must(STAFF, MeetingCommand::RemoveVisitor { visitor }.into());
    series(&mut world, anna, room);
    rolling_series(&mut world, anna, room);
    requester_checks_in(&mut world);
    world
}

fn attendees(world: &mut World, booking: BookingId, (anna, boris): (UserId, UserId)) {
    let invite = |names: &[&str]| {
        let person = |name| Person {
            email: format!("{name}@example.com").parse().ok(),
            name: None,
            is_picked: Default::default(),
        };
        let change = DetailsChange {
            attendees: Some(names.iter().map(person).collect()),
            ..DetailsChange::default()
        };
        MeetingCommand::ChangeDetails { booking, change, expected_version: None, to: None }.into()
    };
    let crowded = world.submit(Actor::Member(anna), invite(&["boris", "outsider", "third"]));
    assert_eq!(crowded.result, Err(Refusal::OverCapacity { capacity: 3 }));
    world.must(Actor::Member(anna), invite(&["boris", "outsider"]));
    world.must(Actor::Member(boris), MeetingCommand::DeclineAttendance { booking }.into());
    world.must(STAFF, MeetingCommand::CheckInAttendee { booking, number: 1 }.into());
}

fn devices(world: &mut World, (space, room): (SpaceId, DeskId), pending: BookingId) {
    let settings = |kind| DeviceSettings {
        name: "Tablet".parse().unwrap(),
        kind,
        space,
        desks: [room].into(),
        shows_titles: false,
    };
    let create = |kind, byte| {
        MeetingCommand::CreateDevice { settings: settings(kind), token: token(byte) }.into()
    };
    let Outcome::Device(device) = world.must(STAFF, create(DeviceKind::Display, 2)) else {
        panic!("another outcome")
    };
    let settings = DeviceSettings { shows_titles: true, ..settings(DeviceKind::Display) };
    world.must(STAFF, MeetingCommand::ChangeDevice { device, settings }.into());
    world.must(STAFF, MeetingCommand::OfferPairing { device, code: token(3) }.into());
    world
        .must(Actor::System, MeetingCommand::PairDevice { code: token(3), token: token(4) }.into());

    let press = |byte, action| MeetingCommand::AtDevice { token: token(byte), action }.into();
    let placement = world.place(room, hour(1, 7));
    for (action, refusal) in [
        (DeviceAction::CheckIn { booking: pending }, Refusal::ApprovalPending),
        (DeviceAction::BookNow { desk: room, placement }, Refusal::ApprovalRequired),
    ] {
        assert_eq!(world.submit(Actor::System, press(4, action)).result, Err(refusal));
    }
    world.must(STAFF, MeetingCommand::DeleteDevice { device }.into());
    world.must(STAFF, create(DeviceKind::Door, 5));
    let email = "anna@example.com".parse().unwrap();
    world.must(Actor::System, press(5, DeviceAction::Enter { email }));
}

fn series(world: &mut World, user: UserId, desk: DeskId) {
    let occurrences = Vec::from([2, 3].map(|day| world.place(desk, hour(day, 9))));
    let create = Command::CreateSeries {
        for_user: None,
        desk,
        rule: daily(&occurrences),
        occurrences,
        answers: Added(None),
        details: Default::default(),
    };
    let Outcome::Series { series, bookings } = world.must(Actor::Member(user), create) else {
        panic!("another outcome")
    };
    let later = bookings.iter().zip([2, 3]).map(|(it, day)| {
        (
            it.id,
            MoveTo {
                desk: None,
                placement: world.place(desk, hour(day, 14)),
                placed_from: it.version,
            },
        )
    });
    let change = SeriesChange {
        answers: Default::default(),
        series: series.id,
        from: moment(1, 0),
        moves: later.collect(),
        title: Change::Keep,
        attendees: Default::default(),
        dates: Default::default(),
        description: Default::default(),
        own_texts: Added(None),
        former_attendees: Default::default(),
        intent: Added(None),
    };
    world.must(Actor::Member(user), Command::ChangeSeries { since: Since, change });
}

/// The commands of format 9, on a series with an attendee.
fn recurring_event(world: &mut World, room: DeskId, (anna, boris): (UserId, UserId)) {
    let occurrences = Vec::from([5, 6].map(|day| world.place(room, hour(day, 9))));
    let details = SeriesDetails {
        first: occurrences[0].local.date,
        title: None,
        description: "Agenda".parse().ok(),
        attendees: vec![Person {
            email: "boris@example.com".parse().ok(),
            name: None,
            is_picked: Default::default(),
        }],
        intent: Added(None),
        guest: Default::default(),
    };
    let rule = daily(&occurrences);
    let answers = Added(None);
    let details = Added(Some(details));
    let create =
        Command::CreateSeries { for_user: None, desk: room, rule, occurrences, answers, details };
    let Outcome::Series { series, bookings } = world.must(Actor::Member(anna), create) else {
        panic!("another outcome")
    };
    let since = Since;
    let series = series.id;
    let dates = Dates::Between(moment(0, 0), moment(9, 0));
    world.must(
        STAFF,
        MeetingCommand::DecideSeries {
            since,
            series,
            dates,
            decision: Decision::Approve,
            later_until: Added(None),
        }
        .into(),
    );
    let meeting = Meeting::Series(series);
    let response = Response::Declined;
    world.must(Actor::Member(boris), MeetingCommand::Respond { since, meeting, response }.into());
    let secret = KeySecret::new([7; 32]);
    world.must(Actor::Operator, RotationCommand::DeskCodes { secret }.into());
    let attendee = &query::attendees(&world.store, &bookings[0])[0];
    let link = query::invitation_token(&world.store, &bookings[0], attendee).unwrap();
    let action = LinkAction::Respond(Response::Accepted, None);
    world.must(Actor::System, MeetingCommand::UseInvitation { since, token: link, action }.into());
    let feed = MeetingCommand::SetRoomFeed { since, desk: bookings[0].desk, token: Some(token(9)) };
    world.must(Actor::Member(boris), feed.into());
    let change =
        RoomChange { description: Change::to("Bright".parse().ok()), ..Default::default() };
    world.must(
        Actor::Operator,
        Command::ChangeRoom { since, desk: room, change, code: AddedChange(Change::Keep) },
    );
    world.must(Actor::Member(anna), Command::UndoOwnBooking { since, booking: bookings[0].id });
}

/// The commands of format 10: a series rolls on, and a move of its date is undone.
fn rolling_series(world: &mut World, user: UserId, desk: DeskId) {
    let [first, second] = [10, 11].map(|day| world.place(desk, hour(day, 9)));
    let rule = daily(&[second]);
    let template = Template {
        rule: Recurrence { until: LocalDate::LAST, ..rule },
        first: first.local.date,
        desk,
        start_minute: first.local.minute,
        minutes: 60,
        approved_until: None,
        agreed_amount: Added(None),
    };
    let intent = NewIntent {
        template,
        until: rule.until,
        is_rolling: true,
        left_out: Vec::new(),
        skips_conflicts: false,
        adopts: None,
        accepts_costs: Added(None),
    };
    let details = SeriesDetails {
        first: first.local.date,
        title: None,
        description: None,
        attendees: Vec::new(),
        intent: Added(Some(Box::new(intent))),
        guest: Default::default(),
    };
    let create = Command::CreateSeries {
        for_user: None,
        desk,
        rule,
        occurrences: vec![first],
        answers: Added(None),
        details: Added(Some(details)),
    };
    let Outcome::Series { series, bookings } = world.must(Actor::Member(user), create) else {
        panic!("another outcome")
    };

    let stored = query::series_record(&world.store, series.id).unwrap();
    let version = stored.intent.as_ref().unwrap().version;
    let dates = vec![NewDate { date: second.local.date, placement: second }];
    let step = RollStep { series: series.id, version, dates, next: None };
    world.must(Actor::System, SeriesCommand::Roll(step).into());

    let booking = bookings[0].id;
    let undo = |placed_from| Command::UndoMove {
        since: Since,
        booking,
        places: vec![(booking, MoveTo { desk: Some(desk), placement: first, placed_from })],
    };
    assert_eq!(world.submit(Actor::Member(user), undo(1)).result, Err(Refusal::TooLateToUndo));

    let placement = world.place(desk, hour(10, 14));
    let moving = Command::MoveBooking {
        booking,
        desk: None,
        placement,
        expected_version: None,
        placed_from: None,
    };
    world.must(Actor::Member(user), moving);
    world.must(Actor::Member(user), undo(2));
}

fn requester_checks_in(world: &mut World) {
    let space = world.make_space("moika", |it| {
        it.rules.public_requests = Added(Some(()));
        it.rules.check_in = Some(CheckIn { opens_minutes_before: 15, release_minutes_after: 5 });
    });
    let hall = world.make_hall(space, "main");
    let mut draft = desk_draft("R-1", None, Point { x: 100, y: 100 });
    draft.spec.kind = DeskKind::Room.stored();
    let desk = world.put_desks(hall, vec![draft])[0];
    let token = token(8);
    let placement = world.place(desk, hour(9, 9));
    let confirm = MeetingCommand::ConfirmRequest {
        token,
        desk,
        placement,
        guest: guest(),
        answers: Vec::new(),
        language: Added(None),
    };
    world.must(Actor::System, confirm.into());
    let booking = query::booking_of_request(&world.store, token).unwrap().id;
    world.must(STAFF, MeetingCommand::Approve { booking, expected_version: None }.into());
    world.now = hour(9, 9).starts();
    world.must(Actor::System, MeetingCommand::CheckInRequest { since: Since, token }.into());
}
