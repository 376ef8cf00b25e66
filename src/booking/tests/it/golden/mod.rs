//! Golden bytes of commands, replies and stored values.
//!
//! A build that writes other bytes, or cannot read these, is incompatible with its own log.
//! [`Golden`] pins them.
//!
//! This module pins one history with every command and refusal of the first release. A further
//! command would change the records at its end, so each later feature has a test and a golden file
//! of its own.

mod access;
mod action_steps;
mod admin;
mod admission;
mod agreed_amounts;
mod allowances;
mod answers_everywhere;
mod approved_place;
mod begun_day;
mod branding;
mod check_in_and_waitlist;
mod copied_links;
mod customers;
mod date_events;
mod dates;
mod file;
mod guests;
mod holidays;
mod integrations;
mod invitations;
mod invited_plans;
mod invoices;
pub(crate) mod issued;
mod join_links;
mod limits;
mod mail_outage;
mod meetings;
mod memberships;
mod pauses;
mod people;
mod prices;
mod privacy_and_removal;
mod rates;
mod reviews;
mod room_limits;
mod room_prices;
mod rooms;
mod running;
mod series;
mod space_messages;
pub(crate) mod sso;
mod statements;
mod suspensions;
mod undo_and_recount;
mod undone_block;
mod wait_details;

use mesto_booking::model::{
    BlockDraft, Command, Conflict, DeskDraft, Draw, Frequency, Grid, ImportRow, InTheWay, Invalid,
    Language, Length, Lengths, MailCommand, MailFailure, PlanLabel, Point, Preferences, Quota,
    RecordKind, Recurrence, Role, Seat, SendAttempt, Topic, Wall, Weekdays, ZoneDraft, ZoneRules,
};
use mesto_booking::values::{
    Added, AddedChange, BlockId, BookingId, Change, Closure, DeskId, EmailId, GroupId, HallId,
    KeyId, KeySecret, PasswordHash, Seed, SeriesId, SessionId, SpaceId, TokenHash, UserId, WaitId,
    ZoneId, codec,
};
use mesto_booking::{
    Actor, DedupKey, Envelope, Fingerprint, Interval, MemoryStore, Placement, Refusal, Reply,
    Stamp, apply, decode_reply, query,
};

use crate::{
    scenario::webhooks,
    world::{hall_draft, local_of, moment, space_details, week_of},
};
use std::collections::BTreeSet;

pub(crate) use file::{Golden, hex, unhex};

fn interval() -> Interval {
    Interval::new(moment(2, 600), moment(2, 660)).unwrap()
}

fn placement() -> Placement {
    Placement {
        space: SpaceId::from_number(0x3_0000),
        schedule_revision: 1,
        interval: interval(),
        grid: Ok(Grid { slots: 1 }),
        bookable_from: moment(1, 0),
        overrides_rules: Added(None),
        agreed_amount: AddedChange::default(),
        week: Interval::new(moment(1, 0), moment(8, 0)).unwrap(),
        local: local_of(interval().starts()),
    }
}

pub(crate) fn password() -> PasswordHash {
    PasswordHash::new("$argon2id$v=19$m=19456,t=2,p=1$c2FsdA$aGFzaA".to_owned()).unwrap()
}

/// One of every command, in an order in which all of them succeed.
pub(crate) fn commands() -> Vec<(&'static str, Actor, Command)> {
    let user = UserId::from_number(0x2_0000);
    let space = SpaceId::from_number(0x3_0000);
    let hall = HallId::from_number(0x4_0000);
    let zone = ZoneId::from_number(0x4_0001);
    let desk = DeskId::from_number(0x5_0000);
    let booking = BookingId::from_number(0x6_0000);
    let member = Actor::Member(user);
    let operator = Actor::Operator;
    let mut commands = vec![
        (
            "install_signing_key",
            Actor::System,
            Command::InstallSigningKey { secret: KeySecret::new([9; 32]), replaces: None },
        ),
        (
            "register_user",
            Actor::System,
            Command::RegisterUser {
                email: "anna@example.com".parse().unwrap(),
                display_name: Some("Анна".parse().unwrap()),
                password_hash: password(),
                invite: None,
            },
        ),
    ];
    commands.extend(layout_commands(space, hall, zone));
    commands.extend([
        (
            "create_booking",
            member,
            Command::CreateBooking { for_user: Some(user), desk, placement: placement() },
        ),
        (
            "move_booking",
            member,
            Command::MoveBooking {
                booking,
                desk: None,
                placement: Placement {
                    interval: Interval::new(moment(2, 720), moment(2, 780)).unwrap(),
                    ..placement()
                },
                expected_version: Some(1),
                placed_from: None,
            },
        ),
        ("cancel_booking", member, Command::CancelBooking { booking, expected_version: None }),
        (
            "import_bookings",
            operator,
            Command::ImportBookings {
                space,
                schedule_revision: 1,
                rows: vec![ImportRow {
                    user,
                    desk,
                    interval: interval(),
                    slots: 1,
                    local: local_of(interval().starts()),
                }],
            },
        ),
        ("set_desk_active", operator, Command::SetDeskActive { desk, active: false }),
        ("noop", Actor::System, Command::Noop),
    ]);
    commands.extend(account_commands(user));
    commands
}

fn layout_commands(
    space: SpaceId,
    hall: HallId,
    zone: ZoneId,
) -> Vec<(&'static str, Actor, Command)> {
    let mut details = space_details("nevsky");
    details.closures = vec![Closure {
        part: Default::default(),
        date: "2025-01-01".parse().unwrap(),
        reason: Some("Новый год".parse().unwrap()),
    }];
    details.rules.longest_slots = Some(8);
    let mut draft = hall_draft("Большой зал");
    draft.zones = vec![ZoneDraft {
        id: None,
        name: "Тихая".parse().unwrap(),
        kind: "quiet".parse().unwrap(),
        rules: ZoneRules::default(),
    }];
    draft.plan.walls = vec![Wall { from: Point { x: 0, y: 0 }, to: Point { x: 1_000, y: 0 } }];
    draft.plan.labels =
        vec![PlanLabel { at: Point { x: 10, y: 20 }, text: "Кухня".parse().unwrap() }];
    let desk = DeskDraft {
        id: None,
        zone: Some(zone),
        label: "A-12".parse().unwrap(),
        at: Point { x: 300, y: 40 },
        rotation_degrees: 90,
        spec: Default::default(),
        features: ["monitor", "standing"].map(|feature| feature.parse().unwrap()).into(),
        active: true,
    };
    vec![
        (
            "put_space",
            Actor::Operator,
            Command::PutSpace { space: None, details, expected_revision: None },
        ),
        (
            "put_hall",
            Actor::Operator,
            Command::PutHall {
                space,
                hall: None,
                draft,
                expected_version: None,
                names_seen: Default::default(),
            },
        ),
        (
            "put_desks",
            Actor::Operator,
            Command::PutDesks { hall, desks: vec![desk], names_seen: Default::default() },
        ),
    ]
}

/// Commands of later builds: carried out after the others, in the store as it was when it held
/// something of every kind.
fn late_commands() -> Vec<(&'static str, Actor, Command)> {
    let user = UserId::from_number(0x2_0000);
    let space = SpaceId::from_number(0x3_0000);
    let member = Actor::Member(user);
    let open_feed = |byte| Command::OpenFeed { token_hash: TokenHash::new([byte; 32]) };
    let mut attic = hall_draft("Мансарда");
    attic.zones = vec![ZoneDraft {
        id: None,
        name: "Команда".parse().unwrap(),
        kind: "team".parse().unwrap(),
        rules: ZoneRules {
            lengths: Lengths {
                longest: Length::of_slots(Change::Clear),
                shortest: Length::of_slots(Change::Keep),
            },
            buffer_minutes: Some(30),
            opening_hours: Some(space_details("nevsky").opening_hours),
            ..ZoneRules::default()
        },
    }];
    let block = |day| BlockDraft {
        desks: [DeskId::from_number(0x5_0000)].into(),
        interval: Interval::new(moment(day, 600), moment(day, 660)).unwrap(),
        reason: Some("Ремонт".parse().unwrap()),
    };
    vec![
        (
            "put_hall_with_rules",
            Actor::Operator,
            Command::PutHall {
                space,
                hall: None,
                draft: attic,
                expected_version: None,
                names_seen: Default::default(),
            },
        ),
        (
            "create_block",
            Actor::Operator,
            Command::CreateBlock {
                spares_started: Default::default(),
                space,
                block: block(3),
                cancel_bookings: false,
                notice: Default::default(),
                closes: Default::default(),
            },
        ),
        (
            "create_block_and_cancel",
            Actor::Operator,
            Command::CreateBlock {
                spares_started: Default::default(),
                space,
                block: block(4),
                cancel_bookings: true,
                notice: Default::default(),
                closes: Default::default(),
            },
        ),
        (
            "delete_block",
            Actor::Operator,
            Command::DeleteBlock { space, block: BlockId::from_number(0x18_0000) },
        ),
        ("open_feed", member, open_feed(3)),
        ("close_feed", member, Command::CloseFeed { user }),
        ("open_feed_again", member, open_feed(4)),
        ("advance_mail", Actor::System, advance_mail()),
        (
            "set_preferences",
            member,
            MailCommand::SetPreferences {
                user,
                preferences: Preferences {
                    language: Some(Language::Russian),
                    silent: [Topic::Changed].into(),
                    reminder_minutes: Some(60),
                },
            }
            .into(),
        ),
    ]
}

/// Commands about groups and series, the first of them at this index.
fn group_and_series_commands(first: u64) -> Vec<(&'static str, Actor, Command)> {
    let user = UserId::from_number(0x2_0000);
    let desk = DeskId::from_number(0x5_0000);
    let at = |day: u64| Placement {
        interval: Interval::new(moment(day, 720), moment(day, 780)).unwrap(),
        week: week_of(moment(day, 720)),
        local: local_of(moment(day, 720)),
        // The space has got other rules meanwhile, and a hall whose zone has some.
        schedule_revision: 3,
        ..placement()
    };
    let occurrences = vec![at(8), at(10)];
    let rule = Recurrence {
        frequency: Frequency::Weekly,
        interval: 2,
        weekdays: Weekdays::new([0, 2]).unwrap(),
        until: occurrences[1].local.date,
        week_start: Default::default(),
    };
    let member = Actor::Member(user);
    // The index of the second command here.
    let group = first + 1;
    let activate = Command::SetDeskActive { desk, active: true };
    let seat = Seat { desk, guest: Some("anna@example.com".parse().unwrap()), placement: at(3) };
    let series = Command::CreateSeries {
        for_user: Some(user),
        desk,
        rule,
        occurrences,
        answers: Default::default(),
        details: Default::default(),
    };
    vec![
        ("activate", Actor::Operator, activate),
        (
            "create_group",
            member,
            Command::CreateGroup { answers: Default::default(), seats: vec![seat] },
        ),
        ("cancel_group", member, Command::CancelGroup { group: GroupId::from_number(group << 16) }),
        ("create_series", member, series),
        (
            "cancel_series",
            member,
            Command::CancelSeries {
                series: SeriesId::from_number((group + 2) << 16),
                from: Some(moment(9, 0)),
                until: Default::default(),
                days: Default::default(),
            },
        ),
    ]
}

fn advance_mail() -> Command {
    let email = EmailId::from_number(0x6_0000);
    let trouble = Some(MailFailure::Postponed { code: 451 });
    let retry_in_ms = 60_000;
    let failed = vec![SendAttempt { email, trouble, retry_in_ms }];
    let from = 0;
    let to = 0x7_0000;
    MailCommand::AdvanceMail { from, to, failed, has_mail_server: Default::default() }.into()
}

fn account_commands(user: UserId) -> Vec<(&'static str, Actor, Command)> {
    let member = Actor::Member(user);
    let session = SessionId::from_number(0xf_0000);
    let old = TokenHash::new([1; 32]);
    // The token belongs to the same session, so its first half is the same.
    let new = TokenHash::new(std::array::from_fn(|at| if at < 16 { 1 } else { 2 }));
    vec![
        (
            "update_user",
            member,
            Command::UpdateUser { user, display_name: None, expected_version: Some(1) },
        ),
        (
            "set_role",
            Actor::Operator,
            Command::SetRole { email: "anna@example.com".parse().unwrap(), role: Role::Admin },
        ),
        ("set_user_disabled", Actor::Operator, Command::SetUserDisabled { user, disabled: false }),
        (
            "open_session",
            Actor::System,
            Command::OpenSession {
                user,
                credential_version: 1,
                refresh_token_hash: old,
                ttl_ms: 86_400_000,
                label: None,
                factor: None,
            },
        ),
        (
            "rotate_refresh_token",
            Actor::System,
            Command::RotateRefreshToken { old, new, ttl_ms: 86_400_000 },
        ),
        (
            "change_password",
            member,
            Command::ChangePassword {
                user,
                password_hash: password(),
                expected_credential: Some(1),
                keep_session: Some(session),
            },
        ),
        ("close_session", member, Command::CloseSession { session }),
        ("close_all_sessions", member, Command::CloseAllSessions { user }),
        ("set_role_of", Actor::Operator, Command::SetRoleOf { user, role: Role::Admin }),
        ("delete_user", member, Command::DeleteUser { user }),
    ]
}

pub(crate) fn envelopes() -> Vec<(&'static str, Envelope)> {
    let keyed = |(name, actor, command): (&'static str, Actor, Command)| {
        let dedup = match name.len() % 2 {
            0 => DedupKey::Node(sixteen(name)),
            _ => DedupKey::Client(sixteen(name)),
        };
        (
            name,
            Envelope {
                step: Default::default(),
                month: Default::default(),
                timing: Default::default(),
                max_amount: Added(None),
                dedup,
                fingerprint: Fingerprint::of(&[name.as_bytes()]),
                actor,
                command,
                draw: None,
            },
        )
    };
    let mut all = commands();
    all.extend(late_commands());
    all.extend(admin::commands());
    let first = all.len() as u64 + 1;
    all.extend(check_in_and_waitlist::commands(first));
    let first = all.len() as u64 + 1;
    all.extend(access::commands(first));
    let first = all.len() as u64 + 1;
    all.extend(group_and_series_commands(first));
    let first = all.len() as u64 + 1;
    all.extend(webhooks::commands(first));
    let open_feed = Command::OpenFeed { token_hash: TokenHash::new([5; 32]) };
    let member = Actor::Member(UserId::from_number(0x2_0000));
    let (name, envelope) = keyed(("open_feed_drawn", member, open_feed));
    let draw = Some(Draw { seed: Seed::new([2; 16]), key: KeyId::from_number(0x1_0000) });
    let mut envelopes: Vec<_> = all.into_iter().map(keyed).collect();
    envelopes.push((name, Envelope { draw, ..envelope }));
    envelopes
}

/// Sixteen bytes that differ from name to name.
fn sixteen(name: &str) -> [u8; 16] {
    let mut bytes = [0; 16];
    for (at, byte) in name.bytes().enumerate() {
        bytes[at % 16] ^= byte;
    }
    bytes
}

/// Every refusal that there is.
fn refusals() -> Vec<Refusal> {
    vec![
        Refusal::BadCommand,
        Refusal::IdempotencyKeyReused,
        Refusal::Forbidden,
        Refusal::NotFound(RecordKind::User),
        Refusal::NotFound(RecordKind::Session),
        Refusal::NotFound(RecordKind::Space),
        Refusal::NotFound(RecordKind::Hall),
        Refusal::NotFound(RecordKind::Zone),
        Refusal::NotFound(RecordKind::Desk),
        Refusal::NotFound(RecordKind::Booking),
        Refusal::VersionMismatch { current: 7 },
        Refusal::Invalid(Invalid::SlotMinutes),
        Refusal::Invalid(Invalid::ImportRows),
        Refusal::EmailTaken,
        Refusal::SlugTaken,
        Refusal::LabelTaken,
        Refusal::ZoneInUse,
        Refusal::Full { max: 64, of: Added(None) },
        Refusal::SessionUnknown,
        Refusal::RefreshTokenReused,
        Refusal::BookingCancelled,
        Refusal::AlreadyStarted,
        Refusal::SpaceClosed,
        Refusal::DeskInactive,
        Refusal::StaleSchedule { current: 3 },
        Refusal::OffGrid,
        Refusal::OutsideOpeningHours,
        Refusal::Closed,
        Refusal::InThePast,
        Refusal::TooShortNotice,
        Refusal::TooFarAhead,
        Refusal::TooLong,
        Refusal::QuotaExceeded(Quota::OpenBookings { max: 2 }),
        Refusal::QuotaExceeded(Quota::HoursPerWeek { max: 40 }),
        Refusal::SlotTaken { taken: interval() },
        Refusal::UserAlreadyBooked { booking: BookingId::from_number(5 << 16) },
        Refusal::NameTaken,
        Refusal::TooShort { min: 2 },
        Refusal::BufferRequired { taken: interval(), minutes: 30 },
        Refusal::TooLateToCancel { minutes: 1_440 },
        Refusal::Invalid(Invalid::ShortestSlots),
        Refusal::Invalid(Invalid::CancelNotice),
        Refusal::DeskBlocked { blocked: interval(), reason: Some("Ремонт".parse().unwrap()) },
        Refusal::BookingsInTheWay {
            bookings: vec![InTheWay {
                interval: interval(),
                desk: DeskId::from_number(5 << 16),
                booking: BookingId::from_number(6 << 16),
            }],
            more: true,
        },
        Refusal::Invalid(Invalid::BlockDesks),
        Refusal::Invalid(Invalid::BlockLength),
        Refusal::NotFound(RecordKind::Block),
        Refusal::Conflicts(vec![
            Conflict { part: 0, refusal: Refusal::SlotTaken { taken: interval() } },
            Conflict { part: 2, refusal: Refusal::AlreadyInRequest { part: 1 } },
        ]),
        Refusal::AlreadyInRequest { part: 3 },
        Refusal::OtherSpace,
        Refusal::NotFound(RecordKind::Group),
        Refusal::NotFound(RecordKind::Series),
        Refusal::Invalid(Invalid::Seats),
        Refusal::Invalid(Invalid::Occurrences),
    ]
}

fn all_refusals() -> impl Iterator<Item = Refusal> {
    refusals()
        .into_iter()
        .chain(admin::refusals())
        .chain(access::refusals())
        .chain(check_in_and_waitlist::refusals())
        .chain(webhooks::refusals())
        .chain([Refusal::AlreadyWaiting { wait: WaitId::from_number(0x6_0000) }])
}

/// Applies every command in turn. Returns the replies by name, and a store with records of every
/// kind, in which the sessions are still open and the account is not erased.
fn history() -> (MemoryStore, Vec<(String, Vec<u8>)>) {
    let mut store = MemoryStore::new();
    let mut replies = Vec::new();
    let mut fullest = None;
    let early = commands().len();
    for ((name, envelope), index) in envelopes().into_iter().zip(1..) {
        if name == "close_session" {
            fullest = Some(store.clone());
        }
        let store = match fullest.as_mut() {
            Some(fullest) if index > early as u64 => fullest,
            _ => &mut store,
        };
        let stamp =
            Stamp { format: codec::format_of(&envelope.encode()), index, now: moment(1, 420) };
        let reply = apply(store, stamp, &envelope.encode());
        assert!(decode_reply(&reply).unwrap().result.is_ok(), "{name}: {:?}", decode_reply(&reply));
        replies.push((name.to_owned(), reply));
    }
    (fullest.expect("a session is closed"), replies)
}

#[test]
fn the_first_release_keeps_its_bytes() {
    let mut golden = Golden::open("booking");
    for (name, envelope) in envelopes() {
        let bytes = envelope.encode();
        golden.pin_bytes(&format!("command.{name}"), &bytes);
        assert_eq!(Envelope::decode(&bytes), Ok(envelope));
    }
    let (store, replies) = history();
    for (name, bytes) in replies {
        golden.pin_bytes(&format!("reply.{name}"), &bytes);
    }
    for (at, refusal) in all_refusals().enumerate() {
        let name = format!("refusal.{at}.{}", refusal.code());
        let reply = Reply { index: 9, replayed: at % 2 == 1, result: Err(refusal), draw: None };
        golden.pin_bytes(&name, &reply.encode());
        assert_eq!(decode_reply(&reply.encode()), Ok(reply));
    }
    golden.pin_records(&store, |_| true);
}

#[test]
fn queries_read_the_pinned_records() {
    let (store, _) = history();
    let kinds: BTreeSet<u8> = store.iter().map(|(key, _)| key[0]).collect();
    assert_eq!(kinds.len(), 48, "records of every kind: {kinds:02x?}");
    let desk = query::desk(&store, DeskId::from_number(0x5_0000)).unwrap();
    assert_eq!((desk.label.as_str(), desk.rotation_degrees, desk.active), ("A-13", 270, true));
    assert_eq!(query::desk_occupied(&store, &desk, interval()).len(), 1);
    // The reminder of a booking at nine, an hour before.
    assert_eq!(query::head(&store).next_due, Some(moment(1, 480)));
    let user = query::user_by_email(&store, &"anna@example.com".parse().unwrap()).unwrap();
    assert_eq!(query::credential(&store, user.id).unwrap().version, 2);
    assert_eq!(query::session_by_token(&store, TokenHash::new([1; 32])).unwrap().user, user.id);
    let all =
        query::bookings_of_user(&store, UserId::from_number(0x2_0000), None, None, 9, moment(1, 0));
    assert_eq!(all.items.len(), 9);
    assert_eq!(query::signing_keys(&store)[0].id, KeyId::from_number(0x1_0000));
}

#[test]
fn secrets_are_not_shown() {
    let fingerprint = Fingerprint::from_bytes([77; 16]);
    assert_eq!(format!("{fingerprint:?}"), "Fingerprint(…)");
    for (name, envelope) in envelopes() {
        let shown = format!("{envelope:?}");
        for secret in ["argon2id", "9, 9, 9", "1, 1, 1", "2, 2, 2"] {
            assert!(!shown.contains(secret), "{name} shows {secret}: {shown}");
        }
    }
}
