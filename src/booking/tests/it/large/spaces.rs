//! Large use of spaces, accounts, settings and webhooks.

use std::assert_matches;
use std::ops::Range;

use mesto_booking::model::{
    AccessCommand, AcmeRecord, Batch, BlockDraft, BookingRow, Challenge, ClosedArea, EventKinds,
    FloorDesk, FloorDraft, Invalid, Limited, MailCommand, MailFailure, MailOutbox, PlanLabel,
    Point, ProviderSettings, Question, QuestionKind, Registration, Removal, RemovalProgress,
    RemovalTarget, Role, RowOutcome, SendAttempt, SsoCommand, WebhookCommand, ZoneDraft,
};
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{
    Added, Change, Closure, DAY_MS, DeskId, EmailId, KeySecret, MessageId, Since, SpaceId,
    TokenHash, codec,
};
use mesto_booking::{Actor, Command, Interval, Outcome, Refusal, StoreMut, query};

use crate::commands;
use crate::golden::Golden;
use crate::world::{
    World, all_pages, hall_draft, hour, import_row, local_of, moment, space_details,
};

fn token(number: u32) -> TokenHash {
    let mut bytes = [0; 32];
    bytes[..4].copy_from_slice(&number.to_be_bytes());
    TokenHash::new(bytes)
}

/// The result of a command in a new cluster of this format.
fn result_in(format: u32, actor: Actor, command: &Command) -> Result<(), Refusal> {
    let mut world = World { format, ..World::new() };
    world.submit(actor, command.clone()).result.map(drop)
}

fn closures(count: usize, reason: &str) -> Vec<Closure> {
    let dates = local_of(moment(2, 0)).date.onwards().take(count);
    dates.map(|date| Closure { date, reason: reason.parse().ok(), part: Added(None) }).collect()
}

#[test]
fn a_space_has_up_to_200_closed_days() {
    let put = |format, count| {
        let mut details = space_details("nevsky");
        details.closures = closures(count, "Winter");
        result_in(format, Actor::Operator, &commands::put_space(None, details))
    };

    assert_eq!(put(NEWEST, 200), Ok(()));
    assert_eq!(put(NEWEST, 201), Err(Refusal::Invalid(Invalid::Closures)));
    assert_eq!(put(12, 51), Err(Refusal::Invalid(Invalid::Closures)));
}

#[test]
fn a_space_takes_all_its_texts_at_their_longest() {
    let option = |number| format!("{}{number:02}", "語".repeat(58)).parse().unwrap();
    let question = |number| Question {
        key: format!("key_{number}").parse().unwrap(),
        label: "語".repeat(100).parse().unwrap(),
        kind: QuestionKind::Choice,
        options: (0..20).map(option).collect(),
        is_required: false,
    };
    let mut details = space_details("nevsky");
    details.questions = Added(Some((0..5).map(question).collect()));
    details.address = Added("語".repeat(200).parse().ok());
    let with_questions = commands::put_space(None, details.clone());
    details.closures = closures(200, &"🎄".repeat(40));

    assert_eq!(result_in(NEWEST, Actor::Operator, &commands::put_space(None, details)), Ok(()));
    let refused = result_in(12, Actor::Operator, &with_questions);
    assert_eq!(refused, Err(Refusal::Invalid(Invalid::QuestionText)));
}

#[test]
fn a_hall_takes_all_its_texts_at_their_longest() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let label = PlanLabel { at: Point { x: 0, y: 0 }, text: "🪑".repeat(24).parse().unwrap() };
    let zone = |number| ZoneDraft {
        id: None,
        name: format!("{}{number:02}", "🪑".repeat(58)).parse().unwrap(),
        kind: "quiet".parse().unwrap(),
        rules: Default::default(),
    };
    let mut draft = hall_draft("main");
    draft.plan.labels = vec![label; 30];
    draft.zones = (0..20).map(zone).collect();

    let (_, zones) = world.put_hall(space, None, draft);
    assert_eq!(zones.len(), 20);
}

#[test]
fn the_settings_take_twenty_of_the_longest_origins() {
    let origin = |number| format!("https://{}{number:02}", "a".repeat(490)).parse().unwrap();
    let change = Command::from(AccessCommand::ChangeSettings {
        front_desk_changes_amounts: Default::default(),
        registration: Some(Registration::Open),
        verify_email: None,
        language: None,
        expected_version: None,
        refuse_common_passwords: Added(None),
        retention: Added(None),
        front_desk_sees_members: Added(None),
        default_plan: Default::default(),
        legal_links: Added(None),
        allowed_origins: Added(Some((0..20).map(origin).collect())),
    });

    assert_eq!(result_in(NEWEST, Actor::Operator, &change), Ok(()));
    assert_eq!(result_in(12, Actor::Operator, &change), Err(Refusal::Invalid(Invalid::Origins)));
}

#[test]
fn a_provider_takes_fifty_long_mappings() {
    let roles = vec![("g".repeat(255), Role::Member); 50];
    let save = Command::from(SsoCommand::SaveProvider {
        provider: None,
        settings: Box::new(ProviderSettings { roles, ..crate::golden::sso::settings() }),
        client_secret: Change::Keep,
    });

    assert_eq!(result_in(NEWEST, Actor::Operator, &save), Ok(()));
    assert_eq!(result_in(12, Actor::Operator, &save), Err(Refusal::Invalid(Invalid::ProviderSize)));
}

#[test]
fn an_acme_record_has_any_size() {
    let challenge = Challenge { domain: "a".repeat(253), digest: [0; 32] };
    let record = AcmeRecord::Challenges(vec![challenge; 100]);
    let put = Command::PutAcmeRecord { since: Since, record };

    assert_eq!(result_in(NEWEST, Actor::System, &put), Ok(()));
}

/// Makes an invitation that lasts a day.
fn invite(world: &mut World, number: u32) -> Result<(), Refusal> {
    let create = AccessCommand::CreateInvite {
        hash: token(number),
        email: None,
        role: Role::Member,
        ttl_ms: DAY_MS,
        emailed: Added(None),
        plan: Added(None),
    };
    world.submit(Actor::Operator, create.into()).result.map(drop)
}

#[test]
fn only_open_invitations_count_towards_their_limit() {
    let mut world = World::new();
    for number in 0..10_000 {
        assert_eq!(invite(&mut world, number), Ok(()), "{number}");
    }
    assert_eq!(invite(&mut world, 10_000), Err(Limited::Invitations.refusal(10_000, NEWEST)));

    world.now = world.now.plus_ms(DAY_MS);
    assert_eq!(invite(&mut world, 10_000), Ok(()));
    assert_eq!(query::invites(&world.store, None, 9).items.len(), 1);
}

#[test]
fn many_invitations_are_removed_a_month_after_they_expire() {
    let mut world = World::new();
    for number in 0..600 {
        invite(&mut world, number).unwrap();
    }
    Golden::open("invite_room").pin_records(&world.store, |kind| kind == 0xa9);
    let stored = |world: &World| all_pages(|after| query::invites(&world.store, after, 100)).len();

    world.now = moment(31, 0);
    invite(&mut world, 600).unwrap();
    assert_eq!(stored(&world), 601);

    world.now = moment(33, 0);
    invite(&mut world, 601).unwrap();
    assert_eq!(stored(&world), 2);
}

#[test]
fn expired_sessions_close_no_open_one() {
    let mut world = World::new();
    let user = world.register("anna");
    let open = |number, ttl_ms| Command::OpenSession {
        user,
        credential_version: 1,
        refresh_token_hash: token(number),
        ttl_ms,
        label: None,
        factor: None,
    };
    for device in 0..4 {
        world.must(Actor::System, open(device, 90 * DAY_MS));
    }

    // A script signs in eight times a day, for an hour.
    for number in 4..250 {
        world.now = world.now.plus_ms(DAY_MS / 8);
        world.must(Actor::System, open(number, DAY_MS / 24));
    }
    let is_open = |device| query::session_by_token(&world.store, token(device)).is_some();
    assert_eq!([0, 1, 2, 3].map(is_open), [true; 4]);
}

const WHOLE_SPACE: Option<ClosedArea> = Some(ClosedArea { hall: None, zone: None });

fn block(space: SpaceId, desk: DeskId, interval: Interval, closes: Option<ClosedArea>) -> Command {
    Command::CreateBlock {
        space,
        block: BlockDraft { desks: [desk].into(), interval, reason: "Repairs".parse().ok() },
        cancel_bookings: false,
        notice: Added(None),
        spares_started: Added(None),
        closes: Added(closes),
    }
}

fn removal(target: RemovalTarget) -> Command {
    let progress = RemovalProgress::default();
    let removal = Removal { target, cancel_bookings: false, notice: None, progress };
    Command::Remove { since: Since, removal }
}

fn floor(space: SpaceId, numbers: Range<usize>) -> Command {
    let desk =
        |number| FloorDesk::new(format!("B-{number}").parse().unwrap(), Point { x: 0, y: 0 });
    let floor = FloorDraft { hall: hall_draft("attic"), desks: numbers.map(desk).collect() };
    Command::PutFloor { space, hall: None, floor, expected_version: None, names_seen: Added(None) }
}

#[test]
fn a_room_is_blocked_twice_a_week_for_a_year() {
    let mut world = World::new();
    let (space, _, desk) = world.make_one_desk();
    for day in (0..52).flat_map(|week| [2 + 7 * week, 5 + 7 * week]) {
        world.must(Actor::Operator, block(space, desk, hour(day, 18), None));
    }

    let desk = query::desk(&world.store, desk).unwrap();
    assert_eq!(query::desk_blocked(&world.store, &desk).len(), 104);
}

#[test]
fn a_restored_desk_joins_a_closing_however_many_of_its_blocks_have_ended() {
    let mut world = World::new();
    let user = world.register("anna");
    let (space, hall, desk) = world.make_one_desk();
    let other = world.make_desks(hall, &["A-2"])[0];
    world.book(user, desk, hour(1, 9));
    for day in 2..34 {
        world.must(Actor::Operator, block(space, desk, hour(day, 18), None));
    }

    world.now = moment(40, 0);
    let target = RemovalTarget::Desk(desk);
    world.must(Actor::Operator, removal(target));
    world.must(Actor::Operator, block(space, other, hour(41, 9), WHOLE_SPACE));
    world.must(Actor::Operator, Command::Restore { since: Since, target });

    let booking = commands::book(desk, world.place(desk, hour(41, 9)));
    let refused = world.submit(Actor::Member(user), booking).result;
    assert_matches!(refused, Err(Refusal::DeskBlocked { .. }));
}

/// A space with 150 closings ahead, which five desks share among them.
fn space_with_many_closings() -> (World, SpaceId) {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let hall = world.make_hall(space, "main");
    let desks = world.make_desks(hall, &["A-1", "A-2", "A-3", "A-4", "A-5"]);
    for (day, desk) in (2..152).zip(desks.iter().cycle()) {
        world.must(Actor::Operator, block(space, *desk, hour(day, 18), WHOLE_SPACE));
    }
    (world, space)
}

#[test]
fn a_new_desk_joins_every_closing() {
    let (mut world, space) = space_with_many_closings();
    world.must(Actor::Operator, floor(space, 0..1));

    let desk = query::desks_of_space(&world.store, space).pop().unwrap();
    assert_eq!(query::desk_blocked(&world.store, &desk).len(), 150);
}

#[test]
fn more_new_desks_than_one_entry_can_close_are_refused() {
    let (mut world, space) = space_with_many_closings();

    let refused = world.submit(Actor::Operator, floor(space, 0..134)).result;
    assert_matches!(refused, Err(Refusal::Invalid(why)) if why.field() == "desks");
    assert_eq!(query::halls(&world.store, space).len(), 1);
}

#[test]
fn a_hall_without_bookings_is_removed_beside_one_that_is_booked_for_a_year() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let [empty, booked] = ["empty", "booked"].map(|name| world.make_hall(space, name));

    // The halls grow in turns, so that a search cannot skip the other hall's desks at once.
    for number in 0..24 {
        let label = format!("A-{number}");
        world.make_desks(empty, &[&label]);
        let desk = world.make_desks(booked, &[&label])[0];
        let user = world.register(&format!("user{number}"));
        let week = |week: u64| Interval::new(moment(2 + 7 * week, 0), moment(9 + 7 * week, 0));
        let row = |number| import_row(user, desk, week(number).unwrap(), 7 * 24);
        world.import(space, (0..52).map(row));
    }

    world.must(Actor::Operator, removal(RemovalTarget::Hall(empty)));
    assert_eq!(query::hall(&world.store, empty), None);
}

#[test]
fn an_imported_row_is_told_why_its_desk_is_blocked() {
    let mut world = World::new();
    let user = world.register("anna");
    let (space, _, desk) = world.make_one_desk();
    world.must(Actor::Operator, block(space, desk, hour(2, 9), None));

    let booking = import_row(user, desk, hour(2, 9), 1);
    let row = BookingRow { booking, title: None, guest: Added(None), occupied: Added(None) };
    let batch = Batch::Bookings { space, schedule_revision: 1, rows: vec![row] };
    let Outcome::Batch(outcome) = world.must(Actor::Operator, batch.into()) else {
        panic!("a batch has another outcome");
    };

    let refusal = Refusal::DeskBlocked { blocked: hour(2, 9), reason: "Repairs".parse().ok() };
    assert_eq!(outcome.rows, [RowOutcome::Refused(refusal)]);
}

#[test]
fn a_wider_filter_skips_all_earlier_events_of_an_idle_webhook() {
    let mut world = World::new();
    let secret = KeySecret::new([9; 32]);
    world.must(Actor::System, Command::InstallSigningKey { secret, replaces: None });
    let create = WebhookCommand::Create {
        space: None,
        url: "https://example.com/hook".parse().unwrap(),
        kinds: EventKinds::named(["booked"]).ok(),
    };
    let Outcome::Webhook(hook) = world.must(Actor::Operator, create.into()) else {
        panic!("a webhook has another outcome");
    };

    // Each desk has an event.
    for number in 0..17 {
        let space = world.make_space(&format!("space-{number}"), |_| {});
        world.must(Actor::Operator, floor(space, 0..500));
    }
    let last_floor = world.index;

    let widen = WebhookCommand::Change {
        webhook: hook.id,
        url: None,
        kinds: Change::Clear,
        enabled: None,
        expected_version: None,
    };
    world.must(Actor::Operator, widen.into());
    let cursor = query::webhook(&world.store, hook.id).unwrap().cursor;
    let next = query::ledger(&world.store, MessageId::from_number(cursor).origin(), 1);
    assert_eq!(next[0].event.index, last_floor + 1);
}

#[test]
fn a_retry_is_refused_when_the_outbox_can_count_no_more_waiting_emails() {
    let mut world = World::new();
    let email = EmailId::assigned(0, 0);
    let attempt = SendAttempt { email, trouble: Some(MailFailure::Malformed), retry_in_ms: 0 };
    let advance = MailCommand::AdvanceMail {
        from: 0,
        to: EmailId::assigned(1, 0).number(),
        failed: vec![attempt],
        has_mail_server: Added(None),
    };
    world.must(Actor::System, advance.into());

    // Each retry of a failed email adds one, and 65,535 of them would take too long here.
    let outbox = MailOutbox { waiting: u16::MAX, ..query::mail_outbox(&world.store) };
    world.store.put(&[0x63], codec::encode(&outbox));

    let refused = world.submit(Actor::Operator, MailCommand::RetryEmail { email }.into()).result;
    assert_eq!(refused, Err(Refusal::Full { max: 65_535, of: Added(None) }));
    assert_eq!(query::failed_email(&world.store, email).unwrap().retry_at, None);
}
