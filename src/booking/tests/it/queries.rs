//! Queries: paging, look-ups by id and name, and stored replies.

use mesto_booking::model::{
    AccessCommand, ChainHash, Command, LedgerHead, MailCommand, Point, Preferences, Role,
};
use mesto_booking::query::MAX_PAGE_ITEMS;
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{
    DAY_MS, HOUR_MS, KeySecret, MINUTE_MS, PasswordHash, SpaceId, TokenHash,
};
use mesto_booking::{Actor, DedupKey, Fingerprint, Interval, Outcome, Refusal, Stamp, query};

use crate::{
    commands,
    world::{World, desk_draft, hall_draft, hour, moment},
};

#[test]
fn accounts_and_spaces_come_in_pages_oldest_first() {
    let mut world = World::new();
    let users: Vec<_> = (0..3).map(|n| world.register(&format!("user-{n}"))).collect();
    let page = |after, limit| {
        let page = query::users(&world.store, after, limit);
        let ids: Vec<_> = page.items.iter().map(|user| user.id).collect();
        (ids, page.next)
    };
    assert_eq!(page(None, 2), (users[..2].to_vec(), Some(users[1])));
    assert_eq!(page(Some(users[1]), 2), (users[2..].to_vec(), None));
    // A page that exactly fits the remaining items is the last page.
    assert_eq!(page(None, 3), (users.clone(), None));
    assert_eq!(page(None, 0), (users[..1].to_vec(), Some(users[0])), "no page is empty");

    let spaces: Vec<_> =
        (0..=MAX_PAGE_ITEMS).map(|n| world.make_space(&format!("space-{n}"), |_| {})).collect();
    let page = query::spaces(&world.store, None, usize::MAX);
    let ids: Vec<_> = page.items.iter().map(|space| space.id).collect();
    assert_eq!(ids, spaces[..MAX_PAGE_ITEMS]);
    assert_eq!(page.next, ids.last().copied());
}

/// A user's data export has only the invitations that the user created, received or used.
#[test]
fn invitations_are_listed_for_creator_recipient_and_user() {
    let mut world = World::new();
    let [anna, boris] = ["anna", "boris"].map(|name| world.register(name));
    let promote =
        Command::SetRole { email: "anna@example.com".parse().unwrap(), role: Role::Admin };
    world.must(Actor::Operator, promote);
    let mut invite = |actor, number: u8, email: Option<&str>| {
        let create = AccessCommand::CreateInvite {
            hash: TokenHash::new([number; 32]),
            email: email.map(|email| email.parse().unwrap()),
            role: Role::Member,
            ttl_ms: DAY_MS,
            emailed: Default::default(),
            plan: Default::default(),
        };
        world.must(actor, create.into());
    };
    invite(Actor::Member(anna), 1, None);
    invite(Actor::Operator, 2, Some("boris@example.com"));
    invite(Actor::Operator, 3, None);
    invite(Actor::Operator, 4, Some("dora@example.com"));
    let command = Command::RegisterUser {
        email: "vera@example.com".parse().unwrap(),
        display_name: None,
        password_hash: PasswordHash::new("$fake$vera".to_owned()).unwrap(),
        invite: Some(TokenHash::new([3; 32])),
    };
    let Outcome::User(vera) = world.must(Actor::System, command) else { panic!("no account") };
    let about = |user| {
        let user = query::user(&world.store, user).unwrap();
        let found = query::invites_about(&world.store, &user).into_iter();
        found.map(|it| it.token_hash.expose()[0]).collect::<Vec<_>>()
    };
    assert_eq!([about(anna), about(boris), about(vera.id)], [[1], [2], [3]]);
}

#[test]
fn a_space_is_found_by_its_id_and_by_its_slug() {
    let mut world = World::new();
    let nevsky = world.make_space("nevsky", |_| {});
    world.make_space("moika", |_| {});
    let found = |name: &str| query::space_by_id_or_slug(&world.store, name).map(|space| space.id);
    assert_eq!(found("nevsky"), Some(nevsky));
    assert_eq!(found(&nevsky.to_string()), Some(nevsky));
    assert_eq!(found("arbat"), None);
    assert_eq!(found("Not a slug"), None);
    assert_eq!(found("spc_0000000000000"), None);
}

#[test]
fn bookings_by_start_begin_with_the_first_not_ended() {
    let mut world = World::new();
    let (space, _, desk) = world.make_one_desk();
    let user = world.register("anna");
    for at in [8, 9, 10] {
        world.book(user, desk, hour(1, at));
    }
    world.now = moment(1, 9 * 60 + 30);
    let starts = |from| {
        let filter = query::BookingFilter { from, ..query::BookingFilter::default() };
        let page = query::bookings_by_start(&world.store, space, &filter, None, 10, world.now);
        let starts = page.items.iter().map(|it| it.interval.starts());
        starts.collect::<Vec<_>>()
    };
    let [eight, nine, ten] = [8, 9, 10].map(|hour| moment(1, hour * 60));
    assert_eq!(starts(None), [nine, ten]);
    assert_eq!(starts(Some(eight)), [eight, nine, ten]);

    // A booking that spans midnight is listed once, wherever in it the listing starts.
    let night = Interval::new(moment(3, 23 * 60), moment(4, 60)).unwrap();
    world.book(user, desk, night);
    for from in [night.starts(), moment(3, 23 * 60 + 30), moment(4, 30)] {
        let filter = query::BookingFilter {
            // The space is said already.
            space: Some(SpaceId::from_number(7)),
            from: Some(from),
            ..query::BookingFilter::default()
        };
        let page = query::bookings_by_start(&world.store, space, &filter, None, 10, world.now);
        assert_eq!(page.items.len(), 1, "{from:?}");
    }
}

#[test]
fn desks_are_listed_by_space_and_by_hall() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let main = world.make_hall(space, "main");
    let attic = world.make_hall(space, "attic");
    let below = world.make_desks(main, &["A-1", "A-2"]);
    let above = world.make_desks(attic, &["B-1"]);
    let in_hall = |hall| {
        let hall = query::hall(&world.store, hall).unwrap();
        let desks = query::desks_of_hall(&world.store, &hall);
        desks.into_iter().map(|desk| desk.id).collect::<Vec<_>>()
    };
    assert_eq!(in_hall(main), below);
    assert_eq!(in_hall(attic), above);
    let all = query::desks_of_space(&world.store, space);
    let all: Vec<_> = all.into_iter().map(|desk| desk.id).collect();
    assert_eq!(all, [below, above].concat());
}

#[test]
fn alternatives_come_in_order_of_distance_on_the_plan() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let hall = world.make_hall(space, "main");
    let at = [("here", 100, 100), ("third", 107, 100), ("second", 100, 106), ("first", 103, 104)];
    let desks = at.map(|(label, x, y)| desk_draft(label, None, Point { x, y }));
    let ids = world.put_desks(hall, desks.to_vec());
    let labels = world.alternatives(ids[0], hour(1, 10));
    assert_eq!(labels, ["first", "second", "third"]);
}

#[test]
fn sessions_and_keys_are_found_by_their_ids() {
    let mut world = World::new();
    let user = world.register("anna");
    let open = commands::open_session(user, TokenHash::new([1; 32]));
    let Outcome::Session { id, expires_at, .. } = world.must(Actor::System, open) else {
        panic!("no session")
    };
    let session = query::session(&world.store, id).unwrap();
    assert_eq!((session.user, session.expires_at), (user, expires_at));
    assert_eq!(expires_at, world.now.plus_ms(DAY_MS));

    let secret = KeySecret::new([9; 32]);
    let install = Command::InstallSigningKey { secret: secret.clone(), replaces: None };
    let Outcome::SigningKey(id) = world.must(Actor::System, install) else { panic!("no key") };
    assert!(query::signing_key(&world.store, id).unwrap().secret == secret.into());
}

#[test]
fn the_ledger_is_one_chain_over_all_spaces() {
    let mut world = World::new();
    assert_eq!(query::head(&world.store), LedgerHead::default());
    let spaces = ["nevsky", "moika"].map(|slug| world.make_space(slug, |_| {}));
    world.now = world.now.plus_ms(73 * HOUR_MS);
    world.make_hall(spaces[1], "main");
    let records = query::ledger(&world.store, (0, 0), 10);
    let recorded: Vec<_> =
        records.iter().map(|record| (record.event.space, record.event.actor)).collect();
    let by_operator = |space| (Some(space), Actor::Operator);
    assert_eq!(recorded, [spaces[0], spaces[1], spaces[1]].map(by_operator));
    let chain = records.iter().fold(ChainHash::START, |before, record| {
        assert_eq!(record.chain, record.event.chained(before));
        record.chain
    });
    let head = query::head(&world.store);
    assert_eq!((head.records, head.chain), (3, chain));
    // Whatever is altered, in it or before it, gives another hash.
    let mut other = records[2].event.clone();
    other.at = other.at.plus_ms(1);
    assert_ne!(other.chained(records[1].chain), chain);
    assert_ne!(records[2].event.chained(records[0].chain), chain);
    // A refusal is no deed.
    let before = world.store.clone();
    let twice = commands::put_hall(spaces[1], None, hall_draft("main"));
    assert!(world.submit(Actor::Operator, twice).result.is_err());
    assert_eq!(query::head(&world.store), query::head(&before));
    let newest = query::ledger_before(&world.store, (u64::MAX, 0), 2);
    assert_eq!(newest, [records[2].clone(), records[1].clone()]);
}

#[test]
fn stored_reply_is_read_without_a_decision() {
    let mut world = World::new();
    let user = world.register("anna");
    let dedup = DedupKey::Node([7; 16]);
    let rename = commands::rename(user, "Anna");
    let given = world.submit_as(Actor::System, dedup, b"body", rename);
    let ask = |body: &[u8], minutes: u64| {
        let stamp =
            Stamp { format: NEWEST, index: 99, now: world.now.plus_ms(minutes * MINUTE_MS) };
        query::stored_reply(&world.store, dedup, Fingerprint::of(&[body]), stamp)
    };
    let again = ask(b"body", 5).unwrap();
    assert_eq!((again.index, again.replayed), (given.index, true));
    assert_eq!(again.result, given.result);
    let other = ask(b"another body", 5).unwrap();
    assert_eq!(other.result, Err(Refusal::IdempotencyKeyReused));
    assert_eq!((other.index, other.replayed), (99, false));
    // Found until the day after it ends: a node may ask again while clocks jump.
    assert_eq!(world.now, moment(1, 7 * 60));
    let left = (48 - 7) * 60;
    assert!(ask(b"body", left - 1).is_some());
    assert!(ask(b"body", left).is_none());
}

#[test]
fn space_changes_omit_personal_events() {
    let mut world = World::new();
    let (space, _, desk) = world.make_one_desk();
    let user = world.register("anna");
    let preferences = Preferences { reminder_minutes: Some(60), ..Preferences::default() };
    let wants = MailCommand::SetPreferences { user, preferences };
    world.must(Actor::Member(user), wants.into());
    world.book(user, desk, hour(1, 10));
    let before = world.index;
    world.now = moment(1, 540);
    world.must(Actor::System, Command::Noop);
    let reminded = query::ledger(&world.store, (before + 1, 0), 9);
    let names: Vec<_> = reminded.iter().map(|record| record.event.kind.name()).collect();
    assert_eq!(names, ["reminder_due"]);
    let changes = query::changes_of(&world.store, space, before, 9);
    assert_eq!((changes.events, changes.upto), (Vec::new(), world.index));
    let all = query::changes_of(&world.store, space, 0, 99).events;
    assert_eq!(all.last().map(|event| event.kind.name()), Some("booked"));
}
