//! Histories that no scenario script has: bytes that are no command, and values at their limits.

use mesto_booking::model::{
    BlockDraft, BulkCancel, CheckIn, Command, MAX_COMMAND_BYTES, MAX_HALLS_PER_SPACE, PlanLabel,
    Point,
};
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{
    ClientLabel, DisplayName, Label, Name, Notice, Reason, TokenHash, codec,
};
use mesto_booking::{Actor, DedupKey};

use crate::{
    commands,
    golden::password,
    world::{World, desk_draft, hall_draft, hour, import_row, moment, space_details},
};

/// Stands for the text under test, which the text types may refuse to hold.
const PLACEHOLDER: &str = "placeholder";

pub(super) fn worlds() -> [(String, World); 3] {
    [
        ("undecodable commands".to_owned(), undecodable()),
        ("texts at their limits".to_owned(), texts()),
        ("counts at their limits".to_owned(), counts()),
    ]
}

fn envelope(world: &World, command: Command) -> Vec<u8> {
    let dedup = DedupKey::Client(u128::from(world.index).to_be_bytes());
    commands::encode(dedup, Actor::Operator, command)
}

/// Puts the codec's header for a format in front of bytes that have none.
fn in_format(format: u32, bytes: &[u8]) -> Vec<u8> {
    [&[3, u8::try_from(format).unwrap()], bytes].concat()
}

fn undecodable() -> World {
    let mut world = World::new();
    let user = world.register("anna");
    let whole = envelope(&world, Command::DeleteUser { user });
    for length in 0..whole.len() {
        world.submit_bytes(&whole[..length]);
    }
    world.submit_bytes(&[&whole[..], &[0]].concat());
    for version in [0, 2, 3, 4, u8::MAX] {
        world.submit_bytes(&[&[version], &whole[1..]].concat());
    }
    // The tag of the command is the last byte of a `Noop`. These are the tags that later formats
    // will use.
    let mut unknown = envelope(&world, Command::Noop);
    for tag in 41..96 {
        *unknown.last_mut().unwrap() = tag;
        world.submit_bytes(&unknown);
        world.submit_bytes(&in_format(NEWEST, &unknown));
        world.submit_bytes(&in_format(NEWEST + 1, &unknown));
    }
    world.submit_bytes(&in_format(NEWEST + 1, &whole));
    world.submit_bytes(&vec![1; MAX_COMMAND_BYTES + 1]);
    // None of them has used up the key.
    world.submit_bytes(&whole);
    world
}

fn texts() -> World {
    let mut world = World::new();
    let user = world.register("anna");
    let space = world.make_space("nevsky", |_| {});
    let hall = world.make_hall(space, "main");
    let desks = world.make_desks(hall, &["A-1"]);

    try_texts(&mut world, DisplayName::MAX_CHARS, |n| Command::RegisterUser {
        email: format!("user-{n}@example.com").parse().unwrap(),
        display_name: PLACEHOLDER.parse().ok(),
        password_hash: password(),
        invite: None,
    });
    try_texts(&mut world, DisplayName::MAX_CHARS, |_| Command::UpdateUser {
        user,
        display_name: PLACEHOLDER.parse().ok(),
        expected_version: None,
    });
    try_texts(&mut world, ClientLabel::MAX_CHARS, |n| Command::OpenSession {
        user,
        credential_version: 1,
        refresh_token_hash: TokenHash::new([n; 32]),
        ttl_ms: 60_000,
        label: PLACEHOLDER.parse().ok(),
        factor: None,
    });
    try_texts(&mut world, Label::MAX_CHARS, |_| {
        commands::put_desks(hall, vec![desk_draft(PLACEHOLDER, None, Point { x: 50, y: 50 })])
    });
    let put_hall = |draft| commands::put_hall(space, None, draft);
    try_texts(&mut world, Name::MAX_CHARS, |_| put_hall(hall_draft(PLACEHOLDER)));
    try_texts(&mut world, Label::MAX_CHARS, |n| {
        let mut draft = hall_draft(&format!("hall {n}"));
        draft
            .plan
            .labels
            .push(PlanLabel { at: Point { x: 1, y: 1 }, text: PLACEHOLDER.parse().unwrap() });
        put_hall(draft)
    });
    try_texts(&mut world, Name::MAX_CHARS, |n| {
        let mut details = space_details(&format!("space-{n}"));
        details.name = PLACEHOLDER.parse().unwrap();
        commands::put_space(None, details)
    });
    try_texts(&mut world, Reason::MAX_CHARS, |n| Command::CreateBlock {
        spares_started: Default::default(),
        space,
        block: BlockDraft {
            desks: desks.iter().copied().collect(),
            interval: hour(2, n.into()),
            reason: PLACEHOLDER.parse().ok(),
        },
        cancel_bookings: false,
        notice: Default::default(),
        closes: Default::default(),
    });
    try_texts(&mut world, Notice::MAX_CHARS, |n| Command::BulkCancel {
        space,
        bulk_cancel: BulkCancel {
            interval: hour(2, n.into()),
            hall: None,
            zone: None,
            desks: [].into(),
            notice: PLACEHOLDER.parse().ok(),
        },
    });
    world
}

/// Submits a command once for each of several texts. `command` gets the number of the text, to keep
/// the commands apart.
fn try_texts(world: &mut World, max_chars: usize, command: impl Fn(u8) -> Command) {
    let most_chinese = max_chars * 2 / 3;
    let texts = [
        // At and over the limit in characters.
        "a".repeat(max_chars),
        "a".repeat(max_chars + 1),
        "я".repeat(max_chars),
        // At and over the limit of format 6 in bytes, which is twice the limit in characters.
        "桌".repeat(most_chinese),
        "桌".repeat(most_chinese + 1),
        "桌".repeat(max_chars * 7 / 10),
        "桌".repeat(max_chars * 5 / 6),
        "桌".repeat(max_chars),
        "🪑".repeat(max_chars / 2),
        "🪑".repeat(max_chars / 2 + 1),
        // Three different texts in format 6, which neither normalises nor folds case.
        "Caf\u{e9}".to_owned(),
        "Cafe\u{301}".to_owned(),
        "CAF\u{c9}".to_owned(),
        String::new(),
        "a\u{202e}b".to_owned(),
    ];
    // Without the codec's version byte.
    let encoded = |text: &str| codec::encode(&text).split_off(1);
    let placeholder = encoded(PLACEHOLDER);
    for (text, number) in texts.iter().zip(0..) {
        let mut bytes = envelope(world, command(number));
        let mut windows = bytes.windows(placeholder.len());
        let at = windows.position(|window| window == placeholder).unwrap();
        bytes.splice(at..at + placeholder.len(), encoded(text));
        world.submit_bytes(&bytes);
    }
}

/// More halls than a space may have, and more due timers than one entry fires.
fn counts() -> World {
    let mut world = World::new();
    let space = world.make_space("nevsky", |details| {
        details.rules.check_in =
            Some(CheckIn { opens_minutes_before: 15, release_minutes_after: 5 });
    });
    let hall = world.make_hall(space, "hall 0");
    let put_hall =
        |number: usize| commands::put_hall(space, None, hall_draft(&format!("hall {number}")));
    for number in 0..=MAX_HALLS_PER_SPACE {
        world.submit(Actor::Operator, put_hall(number));
    }

    let labels: Vec<String> = (0..40).map(|number| format!("a-{number}")).collect();
    let desks = world.make_desks(hall, &labels);
    let row = |(name, desk): (&String, _)| import_row(world.register(name), desk, hour(2, 10), 1);
    let rows: Vec<_> = labels.iter().zip(desks).map(row).collect();
    world.import(space, rows);
    world.now = moment(2, 605);
    for _ in 0..2 {
        world.submit(Actor::Operator, put_hall(0));
    }
    world
}
