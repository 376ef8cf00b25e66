//! Past bookings are made anonymous after the set time.

use mesto_booking::model::{AccessCommand, Booking, RetentionChange};
use mesto_booking::values::{Added, Change, Month, UserId};
use mesto_booking::{Actor, Command, Instant, query};

use crate::{
    commands,
    guests::{book, office, traces},
    world::{World, hour, import_row, local_of, moment},
};

pub(crate) fn keep_for(world: &mut World, guest_days: Option<u16>, booking_days: Option<u16>) {
    let change = AccessCommand::ChangeSettings {
        front_desk_changes_amounts: Default::default(),
        legal_links: Default::default(),
        allowed_origins: Default::default(),
        front_desk_sees_members: Default::default(),
        registration: None,
        verify_email: None,
        language: None,
        expected_version: None,
        refuse_common_passwords: Added(None),
        retention: Added(Some(RetentionChange {
            invoice_names_days: Default::default(),
            guest_retention_days: guest_days,
            anonymize_after_days: Change::to(booking_days),
        })),
        default_plan: Default::default(),
    };
    world.must(Actor::Operator, change.into());
}

/// Lets time pass, with an entry whenever a timer is due.
pub(crate) fn pass_until(world: &mut World, end: Instant) {
    while let Some(due) = query::head(&world.store).next_due.filter(|due| *due <= end) {
        world.now = due;
        world.must(Actor::System, Command::Noop);
    }
    world.now = end;
}

fn own(world: &World, user: UserId) -> usize {
    query::bookings_of_user(&world.store, user, None, None, 100, world.now).items.len()
}

#[test]
fn old_bookings_lose_their_user_in_bounded_steps_and_statistics_stay() {
    let (mut world, desks, anna) = office(None);
    let space = query::desk(&world.store, desks[0]).unwrap().space;
    // The oldest booking ends last, and must not hold up the others.
    let late = book(&mut world, anna, (desks[1], hour(25, 10)), false).unwrap();
    let rows = (0..250).map(|number| import_row(anna, desks[0], hour(2, number), 1));
    world.import(space, rows);
    let month = Month::of(local_of(moment(2, 0)).date);
    let counted = query::desk_months(&world.store, space, month);
    pass_until(&mut world, moment(48, 0));
    assert_eq!(query::head(&world.store).next_due, None, "it is off");

    keep_for(&mut world, None, Some(32));
    let anonymous = |world: &World| {
        let taken = query::occupied(&world.store, space, hour(7, 0).widened(6 * 86_400_000));
        let bookings = taken[&desks[0]].iter().map(|it| query::booking(&world.store, it.booking));
        bookings.flatten().filter(Booking::is_anonymous).count()
    };
    pass_until(&mut world, moment(48, 0).plus_ms(1_000));
    assert_eq!(anonymous(&world), 99);
    pass_until(&mut world, moment(57, 0));
    assert_eq!((anonymous(&world), own(&world, anna), traces(&world)), (250, 1, 1));
    assert!(query::stays(&world.store, anna, hour(2, 5)).is_empty());

    pass_until(&mut world, moment(59, 0));
    assert!(query::booking(&world.store, late.id).unwrap().is_anonymous());
    assert_eq!((own(&world, anna), traces(&world)), (0, 0));
    assert_eq!(query::desk_months(&world.store, space, month), counted);

    keep_for(&mut world, None, None);
    book(&mut world, anna, (desks[1], hour(60, 10)), false).unwrap();
    pass_until(&mut world, moment(120, 0));
    assert_eq!(own(&world, anna), 1);
}

#[test]
fn an_anonymous_booking_can_be_cancelled_after_the_time_is_set_back() {
    let (mut world, desks, anna) = office(Some(1));
    let now = world.now;
    let bookings = [(desks[0], false), (desks[1], true)]
        .map(|(desk, is_guest)| book(&mut world, anna, (desk, hour(2, 10)), is_guest).unwrap());
    keep_for(&mut world, None, Some(32));
    pass_until(&mut world, moment(48, 0));
    mesto_booking::reset_time(&mut world.store, now, world.format);
    world.now = now;
    for Booking { id, desk, .. } in bookings {
        assert!(query::booking(&world.store, id).unwrap().is_anonymous());
        world.must(Actor::Operator, commands::cancel(id));
        book(&mut world, anna, (desk, hour(2, 10)), desk == desks[1]).unwrap();
    }
}
