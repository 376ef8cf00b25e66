//! Imports in batches: their bytes, their bounds, and erasing what they store.

use mesto_booking::model::{
    AccessCommand, Batch, BookingRow, FurtherPeriod, ImportRow, ImportedDates, Invalid,
    MAX_BOOKING_ROWS, MAX_COMMAND_BYTES, MAX_MEMBER_ROWS, MemberRow, PeriodKind, Role, RowOutcome,
};
use mesto_booking::values::{
    Added, MembershipPlanId, PasswordHash, Since, TokenHash, UserId, codec,
};
use mesto_booking::{Actor, Command, Instant, Outcome, Refusal, query};

use crate::{
    golden::Golden,
    guests::{office, traces},
    released::dates::day,
    world::{World, hour, import_row},
};

fn members(rows: Vec<MemberRow>) -> Command {
    Batch::Members { rows, invite: true, has_mail_server: Added(None), only_new: Added(None) }
        .into()
}

fn member(email: &str, name: &str) -> MemberRow {
    MemberRow {
        phone: Default::default(),
        email: email.parse().unwrap(),
        name: Some(name.parse().unwrap()),
        role: None,
        plan: None,
        team: Default::default(),
        customer_ref: Added(None),
        dates: Added(None),
        billing: Default::default(),
    }
}

fn bookings(world: &World, booking: ImportRow, title: &str, rows: usize) -> Command {
    let space = query::desk(&world.store, booking.desk).unwrap().space;
    let title = Some(title.parse().unwrap());
    Command::from(Batch::Bookings {
        space,
        schedule_revision: 1,
        rows: vec![
            BookingRow {
                booking,
                title,
                guest: Default::default(),
                occupied: Default::default()
            };
            rows
        ],
    })
}

fn token(user: UserId) -> Command {
    Command::PutInvitationToken {
        since: Since,
        user,
        hash: TokenHash::new([7; 32]),
        expires_at: Instant::MAX,
    }
}

#[test]
fn the_commands_and_the_outcome_keep_their_bytes() {
    let (mut world, desks, anna) = office(None);
    let row = MemberRow {
        role: Some(Role::Admin),
        plan: Some(MembershipPlanId::from_number(5)),
        ..member("a@b.cd", "A")
    };
    let booked = bookings(&world, import_row(anna, desks[0], hour(1, 9), 1), "T", 2);
    let outcome = world.must(Actor::Operator, booked.clone());
    let mut golden = Golden::open("imports");
    golden.pin("members", members(vec![row]));
    golden.pin("bookings", booked);
    golden.pin("invitation_token", token(anna));
    golden.pin("outcome", outcome);
}

#[test]
fn further_periods_and_the_mail_server_keep_their_bytes() {
    let period = |kind| FurtherPeriod { kind, start: day(50), end: Some(day(60)) };
    let further = vec![
        period(PeriodKind::Plan(Some(MembershipPlanId::from_number(5)))),
        period(PeriodKind::Team(Some("Acme".parse().unwrap()))),
        period(PeriodKind::Pause),
        period(PeriodKind::Absence),
    ];
    let dates = ImportedDates {
        today: day(1).date,
        plan: None,
        team: None,
        end: None,
        further: Added(Some(further)),
    };

    let rows = vec![MemberRow { dates: Added(Some(Box::new(dates))), ..member("a@b.cd", "A") }];
    let batch = Batch::Members {
        rows,
        invite: true,
        has_mail_server: Added(Some(false)),
        only_new: Added(None),
    };
    Golden::open("imported_periods").pin("members", Command::from(batch));
}

#[test]
fn the_largest_batches_fit_into_a_command_and_their_refusals_into_a_reply() {
    let (mut world, desks, anna) = office(None);
    let boris = world.register("boris");
    let wide = "😀".repeat(100);
    let address = format!("{0}@{1}.{1}.{1}.com", "a".repeat(64), "b".repeat(61));
    let many = members(vec![member(&address, &wide); MAX_MEMBER_ROWS]);
    let row = |user| import_row(user, desks[0], hour(1, 9), 1);
    world.must(Actor::Operator, bookings(&world, row(anna), "Mine", 1));
    let taken = bookings(&world, row(boris), &wide, MAX_BOOKING_ROWS);
    for command in [&many, &taken] {
        // Both ids of a row are four bytes longer in a long log, and the envelope has a key and a
        // fingerprint.
        assert!(codec::encode(command).len() + 8 * MAX_BOOKING_ROWS + 64 < MAX_COMMAND_BYTES);
    }
    let Outcome::Batch(outcome) = world.must(Actor::Operator, taken) else {
        panic!("another outcome")
    };
    let is_taken =
        |row: &&RowOutcome| matches!(row, RowOutcome::Refused(Refusal::SlotTaken { .. }));
    assert_eq!(outcome.rows.iter().filter(is_taken).count(), MAX_BOOKING_ROWS);
    let too_many = bookings(&world, row(boris), "T", MAX_BOOKING_ROWS + 1);
    let refused = world.submit(Actor::Operator, too_many).result;
    assert_eq!(refused, Err(Refusal::BadCommand));
    let refused = world.submit(Actor::Member(anna), many).result;
    assert_eq!(refused, Err(Refusal::Forbidden));
}

#[test]
fn erasing_an_imported_member_leaves_no_name_title_or_invitation() {
    let (mut world, desks, anna) = office(None);
    let row = member("gleb@example.org", "Gleb");
    world.must(Actor::Operator, members(vec![row.clone()]));
    let user = query::user_by_email(&world.store, &row.email).unwrap().id;
    let booking = import_row(user, desks[0], hour(1, 9), 1);
    world.must(Actor::Operator, bookings(&world, booking, "Secret merger", 1));
    let refused = world.submit(Actor::System, token(anna)).result;
    assert_eq!(refused, Err(Refusal::InviteInvalid), "she has a password");
    world.must(Actor::System, token(user));
    let invited = |world: &World| world.store.iter().any(|(key, _)| key[0] == 0x89);
    assert!(traces(&world) > 0 && invited(&world));
    world.must(Actor::Operator, Command::DeleteUser { user });
    assert!(traces(&world) == 0 && !invited(&world));
    assert!(query::one_time_tokens_of_user(&world.store, user).is_empty());
}

#[test]
fn the_emailed_link_outlasts_a_copied_one() {
    let (mut world, _, anna) = office(None);
    let row = member("gleb@example.org", "Gleb");
    world.must(Actor::Operator, members(vec![row.clone()]));
    let user = query::user_by_email(&world.store, &row.email).unwrap().id;
    let set_role = |role| Command::SetRoleOf { user: anna, role };
    world.must(Actor::Operator, set_role(Role::Admin));
    world.must(Actor::System, token(user));
    let copy = Command::PutInvitationToken {
        since: Since,
        user,
        hash: TokenHash::new([8; 32]),
        expires_at: Instant::MAX,
    };
    world.must(Actor::Member(anna), copy);
    world.must(Actor::Operator, set_role(Role::Member));
    let mut open = |byte| {
        let reset = AccessCommand::ResetPassword {
            token: TokenHash::new([byte; 32]),
            password_hash: PasswordHash::new("$fake$gleb".to_owned()).unwrap(),
        };
        world.submit(Actor::System, reset.into()).result
    };
    assert_eq!(open(8), Err(Refusal::TokenInvalid));
    assert_eq!(open(7), Ok(Outcome::Done));
}

/// Each end has an event for every desk of the member, so a batch of thousands would pass the
/// events that one entry can have.
#[test]
fn a_row_lists_at_most_one_absence_without_an_end() {
    let import = |days: &[u64]| {
        let absence = |number: &u64| FurtherPeriod {
            kind: PeriodKind::Absence,
            start: day(*number),
            end: None,
        };
        let further = Added(Some(days.iter().map(absence).collect()));
        let dates =
            ImportedDates { today: day(1).date, plan: None, team: None, end: None, further };
        let row = MemberRow { dates: Added(Some(Box::new(dates))), ..member("a@b.cd", "A") };
        match World::new().must(Actor::Operator, members(vec![row])) {
            Outcome::Batch(outcome) => outcome.rows,
            other => panic!("{other:?}"),
        }
    };

    assert_eq!(import(&[50]), [RowOutcome::Created]);
    let refusal = Refusal::Invalid(Invalid::MembershipEnded);
    assert_eq!(import(&[60, 50]), [RowOutcome::Refused(refusal)]);
}
