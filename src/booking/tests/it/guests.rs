//! Guests and titles: the host's limits, emails, and erasure.

use std::assert_matches;

use mesto_booking::model::{
    AccessCommand, Booking, BookingStatus, Guest, MAX_GUEST_EMAILS_PER_DAY, NewInfo, Quota, Role,
};
use mesto_booking::values::{Added, DAY_MS, DeskId, Since, TokenHash, UserId};
use mesto_booking::{Actor, Command, Interval, Outcome, Refusal, query};

use crate::{
    commands,
    retention::{keep_for, pass_until},
    world::{World, hour, moment},
};

/// A space with three desks, in which a member may have so many guests; and a member.
pub(crate) fn office(guests: Option<u16>) -> (World, Vec<DeskId>, UserId) {
    let mut world = World::new();
    let space = world.make_space("nevsky", |details| {
        details.rules.guests_per_member = Added(guests);
        details.rules.open_bookings_per_user = guests.map(|_| 1);
    });
    let hall = world.make_hall(space, "main");
    let desks = world.make_desks(hall, &["A-1", "A-2", "A-3"]);
    let anna = world.register("anna");
    (world, desks, anna)
}

/// Books with a title, and for a guest if `is_guest`.
pub(crate) fn book(
    world: &mut World,
    user: UserId,
    (desk, interval): (DeskId, Interval),
    is_guest: bool,
) -> Result<Booking, Refusal> {
    let command = Command::CreateBookingWithInfo {
        since: Since,
        for_user: None,
        desk,
        placement: world.place(desk, interval),
        info: NewInfo {
            title: Some("Secret merger".parse().unwrap()),
            guest: is_guest.then(|| Guest {
                name: "Gleb Visitor".parse().unwrap(),
                email: Some("gleb@example.org".parse().unwrap()),
            }),
            answers: Default::default(),
            attendees: Default::default(),
            description: Default::default(),
            customer: Default::default(),
        },
    };
    match world.submit(Actor::Member(user), command).result? {
        Outcome::Booking(booking) => Ok(booking),
        other => panic!("booking answered {other:?}"),
    }
}

/// How many stored values, replies and ledger records included, hold the title or the guest.
pub(crate) fn traces(world: &World) -> usize {
    let holds =
        |value: &[u8], text: &str| value.windows(text.len()).any(|it| it == text.as_bytes());
    let is_personal = |value| ["merger", "Gleb", "gleb@"].iter().any(|text| holds(value, text));
    world.store.iter().filter(|(_, value)| is_personal(value)).count()
}

fn active(world: &World, user: UserId) -> usize {
    let status = Some(BookingStatus::Active);
    query::bookings_of_user(&world.store, user, status, None, 100, world.now).items.len()
}

fn guest_emails(world: &World) -> usize {
    let records = query::ledger(&world.store, (0, 0), usize::MAX);
    records.iter().filter(|it| it.event.kind.name() == "guest_email_due").count()
}

#[test]
fn a_member_has_guests_beside_their_own_desk_up_to_the_rule() {
    let (mut world, desks, anna) = office(Some(2));
    for (desk, is_guest) in [(desks[1], true), (desks[0], false), (desks[2], true)] {
        book(&mut world, anna, (desk, hour(2, 10)), is_guest).unwrap();
    }
    assert_eq!(active(&world, anna), 3);
    let third = book(&mut world, anna, (desks[1], hour(3, 10)), true);
    assert_eq!(third, Err(Refusal::QuotaExceeded(Quota::Guests { max: 2 })));
    world.now = moment(2, 11 * 60);
    book(&mut world, anna, (desks[1], hour(3, 10)), true).unwrap();
}

#[test]
fn without_the_rule_only_staff_have_guests() {
    let (mut world, desks, anna) = office(None);
    let place = (desks[0], hour(2, 10));
    assert_eq!(book(&mut world, anna, place, true), Err(Refusal::GuestsNotAllowed));
    let role = Role::FrontDesk(query::desk(&world.store, desks[0]).unwrap().space);
    world.must(Actor::Operator, Command::SetRoleOf { user: anna, role });
    book(&mut world, anna, place, true).unwrap();
    assert_eq!(guest_emails(&world), 1);
    let twice = book(&mut world, anna, place, true);
    assert_matches!(twice, Err(Refusal::SlotTaken { .. }));
}

#[test]
fn a_member_emails_guests_only_when_verified_and_to_a_few_addresses_a_day() {
    let (mut world, desks, anna) = office(Some(1));
    let book_and_cancel = |world: &mut World| {
        let email = format!("guest{}@example.org", world.log.len()).parse().ok();
        let guest = Some(Guest { name: "Guest".parse().unwrap(), email });
        let command = Command::CreateBookingWithInfo {
            since: Since,
            for_user: None,
            desk: desks[0],
            placement: world.place(desks[0], hour(5, 10)),
            info: NewInfo { guest, ..NewInfo::default() },
        };
        let Outcome::Booking(Booking { id: booking, .. }) =
            world.must(Actor::Member(anna), command)
        else {
            panic!("no booking")
        };
        world.must(Actor::Member(anna), commands::cancel(booking));
    };
    book_and_cancel(&mut world);
    assert_eq!(guest_emails(&world), 0);

    let hash = TokenHash::new([7; 32]);
    let request = AccessCommand::RequestEmailVerification { user: anna, hash };
    world.must(Actor::Member(anna), request.into());
    world.must(Actor::System, AccessCommand::VerifyEmail { token: hash }.into());
    for _ in 0..MAX_GUEST_EMAILS_PER_DAY + 3 {
        book_and_cancel(&mut world);
    }
    let of_a_day = 2 * usize::from(MAX_GUEST_EMAILS_PER_DAY);
    assert_eq!(guest_emails(&world), of_a_day);
    world.now = world.now.plus_ms(DAY_MS);
    book_and_cancel(&mut world);
    assert_eq!(guest_emails(&world), of_a_day + 2);
}

#[test]
fn a_guest_is_erased_after_the_set_time_even_if_that_is_shortened() {
    let (mut world, desks, anna) = office(Some(1));
    let first = book(&mut world, anna, (desks[0], hour(2, 10)), true).unwrap();
    let expires = first.interval.ends().plus_ms(30 * DAY_MS);
    pass_until(&mut world, expires.minus_ms(1));
    assert_eq!(traces(&world), 1);
    pass_until(&mut world, expires);
    assert_eq!(traces(&world), 0);
    assert!(query::booking(&world.store, first.id).unwrap().is_guest());

    book(&mut world, anna, (desks[0], hour(40, 10)), true).unwrap();
    pass_until(&mut world, moment(45, 0));
    keep_for(&mut world, Some(2), None);
    pass_until(&mut world, moment(46, 0));
    assert_eq!(traces(&world), 0);
    assert_eq!(query::head(&world.store).next_due, None);
}

#[test]
fn suspending_a_host_cancels_their_guests_and_erasing_leaves_no_text() {
    let (mut world, desks, anna) = office(Some(2));
    book(&mut world, anna, (desks[0], hour(2, 10)), false).unwrap();
    book(&mut world, anna, (desks[1], hour(2, 10)), true).unwrap();
    for disabled in [true, false] {
        world.must(Actor::Operator, Command::SetUserDisabled { user: anna, disabled });
    }
    assert_eq!(active(&world, anna), 1);

    book(&mut world, anna, (desks[1], hour(2, 10)), true).unwrap();
    assert_eq!(traces(&world), 3);
    world.must(Actor::Member(anna), Command::DeleteUser { user: anna });
    assert_eq!((active(&world, anna), traces(&world)), (0, 0));
    // Only the sweep of stored replies is left.
    world.now = query::head(&world.store).next_due.unwrap();
    world.must(Actor::System, Command::Noop);
    assert_eq!(query::head(&world.store).next_due, None);
}

#[test]
fn a_host_who_may_have_no_guests_can_only_shorten_their_booking() {
    let (mut world, desks, anna) = office(None);
    let role = Role::FrontDesk(query::desk(&world.store, desks[0]).unwrap().space);
    world.must(Actor::Operator, Command::SetRoleOf { user: anna, role });
    let two_hours = Interval::new(moment(2, 600), moment(2, 720)).unwrap();
    let booking = book(&mut world, anna, (desks[0], two_hours), true).unwrap();
    let role = Role::Member;
    world.must(Actor::Operator, Command::SetRoleOf { user: anna, role });
    let mut move_to = |interval| {
        let command = Command::MoveBooking {
            booking: booking.id,
            desk: None,
            placement: world.place(desks[0], interval),
            expected_version: None,
            placed_from: None,
        };
        world.submit(Actor::Member(anna), command).result.map(drop)
    };
    assert_eq!(move_to(hour(3, 10)), Err(Refusal::GuestsNotAllowed));
    assert_eq!(move_to(hour(2, 10)), Ok(()));
}
