//! Bounded work: one entry and one query do a limited amount, and the rest follows without gaps.

use std::assert_matches;

use mesto_booking::model::mail::{MAX_ATTEMPTS, max_failed_emails};
use mesto_booking::model::{
    AccessCommand, BulkCancel, CheckIn, Command, Limited, MAX_REPORTED, MAX_TIMETABLES_READ,
    MAX_WAITS_PER_USER, MailCommand, MailFailure, Role, RoleKind, SendAttempt,
};
use mesto_booking::query::{AuditFilter, BookingFilter, UserFilter};
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{DAY_MS, DeskId, Email, EmailId, HallId, SpaceId, TokenHash, UserId};
use mesto_booking::{Actor, Interval, Outcome, Refusal, query};

use crate::{
    commands,
    world::{World, all_pages, hour, import_row, moment},
};
use std::collections::BTreeSet;
use std::ops::Range;

/// Thirty-three no-show releases are due, and one entry fires thirty-two.
#[test]
fn commands_are_refused_while_timers_catch_up() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |details| {
        details.rules.check_in =
            Some(CheckIn { opens_minutes_before: 15, release_minutes_after: 5 });
    });
    let hall = world.make_hall(space, "main");
    let labels: Vec<String> = (0..33).map(|n| format!("A-{n}")).collect();
    let desks = world.make_desks(hall, &labels);
    let users: Vec<UserId> = labels.iter().map(|name| world.register(name)).collect();
    let rows = desks.iter().zip(&users);
    let rows = rows.map(|(desk, user)| import_row(*user, *desk, hour(2, 10), 1));
    world.import(space, rows);

    // Ten seconds late is still in time, because electing a new leader takes a while.
    world.now = moment(2, 605).plus_ms(10_000);
    let create = commands::book(desks[32], world.place(desks[32], hour(2, 11)));
    let mut book = || world.submit(Actor::Member(users[0]), create.clone()).result;
    assert_eq!(book(), Err(Refusal::CatchingUp));
    let booked = book();
    assert_matches!(booked, Ok(Outcome::Booking(_)));
    let first = query::bookings_of_user(&world.store, users[1], None, None, 1, world.now);
    assert_eq!(first.items[0].released_at, Some(world.now));
}

/// Books the desk for one hour on each of these days.
fn fill(world: &mut World, space: SpaceId, desk: DeskId, name: &str, days: Range<u64>) {
    let user = world.register(name);
    let rows = days.map(|day| import_row(user, desk, hour(day, 10), 1));
    world.import(space, rows);
}

/// Bulk-cancels forty days of an empty hall, reading `timetables_a_day` timetables for each day,
/// and checks where one entry stops.
fn bulk_cancel_empty_hall(
    world: &mut World,
    space: SpaceId,
    hall: HallId,
    timetables_a_day: usize,
) {
    let bulk_cancel = BulkCancel {
        interval: Interval::new(moment(2, 0), moment(42, 0)).unwrap(),
        hall: Some(hall),
        zone: None,
        desks: BTreeSet::new(),
        notice: None,
    };
    let cleared = world.must(Actor::Operator, Command::BulkCancel { space, bulk_cancel });
    let days = MAX_TIMETABLES_READ.div_ceil(timetables_a_day) as u64;
    let expected = Outcome::BulkCancelled { cancelled: 0, resume_at: Some(moment(2 + days, 0)) };
    assert_eq!(cleared, expected);
}

#[test]
fn bulk_cancel_limits_timetables_and_returns_a_resume_point() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let [main, attic] = ["main", "attic"].map(|name| world.make_hall(space, name));
    let desk = world.make_desks(main, &["A-1"])[0];
    let labels: Vec<String> = (0..60).map(|n| format!("B-{n}")).collect();
    world.make_desks(attic, &labels);
    fill(&mut world, space, desk, "anna", 2..42);
    bulk_cancel_empty_hall(&mut world, space, attic, 60);
}

#[test]
fn bulk_cancel_of_an_empty_hall_counts_other_halls_timetables() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let [full, empty] = ["full", "empty"].map(|name| world.make_hall(space, name));
    let labels = |of: &str| -> Vec<String> { (0..100).map(|n| format!("{of}-{n}")).collect() };
    let mut desks = Vec::new();
    for (full_ones, empty_ones) in labels("A").chunks(50).zip(labels("B").chunks(50)) {
        desks.extend(world.make_desks(full, full_ones));
        world.make_desks(empty, empty_ones);
    }
    for (number, desk) in desks.into_iter().enumerate() {
        fill(&mut world, space, desk, &format!("user-{number}"), 2..32);
    }
    bulk_cancel_empty_hall(&mut world, space, empty, 100);
}

const MAX_FAILED: u16 = max_failed_emails(NEWEST);

#[test]
fn newest_abandoned_emails_are_kept() {
    let mut world = World::new();
    let mut report = |number: usize| {
        // The cursor is where the report before has put it; the emails are those of the entry
        // before.
        let from = query::mail_outbox(&world.store).cursor;
        let index = world.index;
        let emails = (0..number).map(|n| EmailId::assigned(index, u16::try_from(n).unwrap()));
        let failed = emails.map(|email| SendAttempt {
            email,
            trouble: Some(MailFailure::Malformed),
            retry_in_ms: 0,
        });
        let to = EmailId::assigned(index + 1, 0).number();
        let failed = failed.collect();
        let advance =
            MailCommand::AdvanceMail { from, to, failed, has_mail_server: Default::default() };
        world.submit(Actor::System, advance.into()).result
    };
    assert_eq!(report(MAX_REPORTED + 1), Err(Refusal::BadCommand));
    let reports = usize::from(MAX_FAILED) / MAX_REPORTED;
    for _ in 0..=reports {
        assert_matches!(report(MAX_REPORTED), Ok(Outcome::Cursor(_)));
    }
    let outbox = query::mail_outbox(&world.store);
    assert_eq!((outbox.dead, outbox.pushed_out.get()), (MAX_FAILED, Some(64)));
    let oldest = query::failed_emails(&world.store, None, 1).items[0].email;
    assert_eq!(oldest, EmailId::assigned(2, 0));
    let found = query::failed_email(&world.store, oldest);
    assert_eq!(found.map(|it| it.email), Some(oldest));
    let gone = query::failed_email(&world.store, EmailId::assigned(1, 0));
    assert_eq!(gone, None);
}

#[test]
fn email_attempts_and_retry_queue_are_bounded() {
    let mut world = World::new();
    let attempt = |index, n: usize| SendAttempt {
        email: EmailId::assigned(index, u16::try_from(n).unwrap()),
        trouble: Some(MailFailure::Postponed { code: 451 }),
        retry_in_ms: 0,
    };
    let numbers = |world: &World| {
        let outbox = query::mail_outbox(&world.store);
        (outbox.waiting, outbox.dead)
    };
    for round in 0..=usize::from(MAX_FAILED) / MAX_REPORTED {
        let from = query::mail_outbox(&world.store).cursor;
        let index = world.index;
        let one_more = round * MAX_REPORTED == usize::from(MAX_FAILED);
        let number = if one_more { 1 } else { MAX_REPORTED };
        let advance = MailCommand::AdvanceMail {
            from,
            to: EmailId::assigned(index + 1, 0).number(),
            failed: (0..number).map(|n| attempt(index, n)).collect(),
            has_mail_server: Default::default(),
        };
        world.must(Actor::System, advance.into());
    }
    assert_eq!(numbers(&world), (MAX_FAILED, 1));

    let mut settle = |number| {
        let emails = (0..number).map(|n| attempt(0, n)).collect();
        let settle = MailCommand::SettleEmails { emails };
        world.submit(Actor::System, settle.into()).result
    };
    assert_eq!(settle(MAX_REPORTED + 1), Err(Refusal::BadCommand));
    // Each was tried once already.
    for _ in 2..MAX_ATTEMPTS {
        assert_eq!(settle(MAX_REPORTED), Ok(Outcome::Done));
    }
    assert_eq!(numbers(&world), (MAX_FAILED, 1));
    let settle = MailCommand::SettleEmails { emails: vec![attempt(0, 0)] };
    world.must(Actor::System, settle.into());
    assert_eq!(numbers(&world), (MAX_FAILED - 1, 2));
}

#[test]
fn in_format_12_invitations_free_their_slot_a_month_after_they_end() {
    let mut world = World { format: 12, ..World::new() };
    let mut invite = |days: u64, number: usize| {
        world.now = moment(1 + days, 0);
        let mut hash = [0; 32];
        hash[..8].copy_from_slice(&(days << 32 | number as u64).to_be_bytes());
        let create = AccessCommand::CreateInvite {
            hash: TokenHash::new(hash),
            email: None,
            role: Role::Member,
            ttl_ms: DAY_MS,
            emailed: Default::default(),
            plan: Default::default(),
        };
        world.submit(Actor::Operator, create.into()).result
    };
    for number in 0..500 {
        assert!(invite(0, number).is_ok());
    }
    assert_eq!(invite(31, 0), Err(Limited::Invitations.refusal(500, 12)));
    assert!(invite(32, 0).is_ok());
}

#[test]
fn waits_per_user_are_bounded() {
    let mut world = World::new();
    let (_, hall, desk) = world.make_one_desk();
    let [anna, boris] = ["anna", "boris"].map(|name| world.register(name));
    let day = Interval::new(moment(2, 0), moment(3, 0)).unwrap();
    world.book(anna, desk, day);
    let mut wait = |at: usize| {
        let placement = world.place(desk, hour(2, at as u64));
        let join = commands::join_waitlist(hall, Some(desk), placement, false);
        world.submit(Actor::Member(boris), join).result
    };
    for at in 0..MAX_WAITS_PER_USER {
        assert!(wait(at).is_ok());
    }
    assert_eq!(wait(MAX_WAITS_PER_USER), Err(Limited::WaitsOfUser.refusal(20, NEWEST)));
}

/// Lists are read one or two hundred records at a time, and a filter's matches may come after the
/// first batch.
#[test]
fn filter_finds_matches_after_the_first_batch() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let hall = world.make_hall(space, "main");
    let desks = world.make_desks(hall, &["A-1", "A-2"]);
    let users: Vec<UserId> = (0..201).map(|n| world.register(&format!("user-{n:03}"))).collect();
    let last =
        Command::SetRole { email: "user-200@example.com".parse().unwrap(), role: Role::Admin };
    world.must(Actor::Operator, last);
    let admins = |email: Option<&str>| {
        let filter = UserFilter {
            role: Some(RoleKind::Admin),
            email: email.map(str::to_owned),
            ..UserFilter::default()
        };
        let page = query::users_filtered(&world.store, &filter, None, 9);
        page.items.into_iter().map(|user| user.id).collect::<Vec<_>>()
    };
    assert_eq!(admins(None), users[200..]);
    assert_eq!(admins(Some("user-")), users[200..]);

    let row = |n: u64| import_row(users[0], desks[usize::from(n > 0)], hour(2 + n, 10), 1);
    world.import(space, (0..201).map(row));
    for user in [None, Some(users[0])] {
        let filter = BookingFilter { desk: Some(desks[0]), user, ..BookingFilter::default() };
        let oldest = query::bookings_newest(&world.store, &filter, None, 9, world.now);
        assert_eq!(oldest.items.len(), 1);
    }

    let made = AuditFilter { kind: Some("space_changed".to_owned()), ..AuditFilter::default() };
    let first = query::audit(&world.store, &made, None, 9);
    assert_eq!(first.items.len(), 1);
}

/// A page ordered by address resumes after the last address, not after the last account.
#[test]
fn accounts_by_address_come_in_pages() {
    let mut world = World::new();
    for name in ["carl", "anna", "dora", "boris"] {
        world.register(name);
    }
    let filter = UserFilter { email: Some(String::new()), ..UserFilter::default() };
    let users = all_pages(|after| query::users_filtered(&world.store, &filter, after.as_ref(), 1));
    let found: Vec<Email> = users.into_iter().filter_map(|user| user.email).collect();
    let found: Vec<&str> = found.iter().map(Email::as_str).collect();
    let all = ["anna", "boris", "carl", "dora"].map(|name| format!("{name}@example.com"));
    assert_eq!(found, all);
}
