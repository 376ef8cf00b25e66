//! A history in which outside customers get a series, and are corrected, merged and erased.

use mesto_booking::model::{
    CustomerAction, DetailsChange, Guest, GuestChange, MailCommand, MeetingCommand, NewInfo,
    NewSeriesGuest, PersonChange, Role, StatementCommand,
};
use mesto_booking::values::{Added, BookingId, Change, CustomerId, DeskId, Since, UserId};
use mesto_booking::{Actor, Command, Interval, Outcome, query};

use crate::world::World;

pub(crate) fn world(format: u32) -> World {
    let mut world = World { format, ..World::new() };
    let (_, hall, _) = world.make_one_desk();
    let desks = world.make_desks(hall, &["A", "B", "C"]);
    let clerk = world.register("clerk");
    world.must(Actor::Operator, Command::SetRoleOf { user: clerk, role: Role::Admin });
    let staff = Actor::Member(clerk);

    let [school, teacher, other] = [("School", 0), ("Teacher", 1), ("Other", 2)]
        .map(|(name, number)| book_series(&mut world, staff, desks[number], name));
    let sent = MailCommand::AdvanceMail {
        from: 0,
        to: 1,
        failed: Vec::new(),
        has_mail_server: Added(Some(())),
    };
    world.submit(Actor::System, sent.into());

    let address =
        |text: &str| PersonChange { name: None, email: Change::Set(text.parse().unwrap()) };
    let date = query::customers::bookings(&world.store, school).next().unwrap();
    let guest = GuestChange { person: address("office@example.org"), customer: None };
    let correct = MeetingCommand::ChangeDetails {
        booking: date.id,
        change: DetailsChange { guest: Added(Some(guest)), ..DetailsChange::default() },
        expected_version: None,
        to: None,
    };
    world.must(staff, correct.into());

    let date = query::customers::bookings(&world.store, school).next().unwrap();
    let cancel = MeetingCommand::ActForCustomer {
        since: Since,
        booking: date.id,
        version: date.version,
        action: CustomerAction::Cancel,
    };
    world.must(Actor::System, cancel.into());

    for command in [
        StatementCommand::ChangeCustomer {
            since: Since,
            customer: teacher,
            person: address("teacher@example.org"),
            billing: None,
        },
        StatementCommand::MergeCustomers { since: Since, customer: teacher, into: school },
        StatementCommand::EraseCustomer { since: Since, customer: other },
    ] {
        world.must(staff, command.into());
    }
    world
}

/// Books for a guest without a host. Returns the booking, and the customer that the name has found.
pub(super) fn book_for(
    world: &mut World,
    staff: Actor,
    name: &str,
    desk: DeskId,
    interval: Interval,
) -> (BookingId, CustomerId) {
    let guest = Guest { name: name.parse().unwrap(), email: None };
    let command = Command::CreateBookingWithInfo {
        since: Since,
        for_user: Some(UserId::NOBODY),
        desk,
        placement: world.place(desk, interval),
        info: NewInfo { guest: Some(guest), ..NewInfo::default() },
    };
    let Outcome::Booking(booking) = world.must(staff, command) else {
        panic!("a booking is made");
    };

    let has_booking = |customer, _: &Guest| {
        query::customers::bookings(&world.store, customer).any(|own| own.id == booking.id)
    };
    let (customer, _) = query::customers::list(&world.store, None, 1, has_booking).items[0];
    (booking.id, customer)
}

fn book_series(world: &mut World, staff: Actor, desk: DeskId, name: &str) -> CustomerId {
    let mut command = super::series::create(world, desk, 2);
    let Command::CreateSeries { for_user, details: Added(Some(details)), .. } = &mut command else {
        panic!("a series has details");
    };
    let person = Guest { name: name.parse().unwrap(), email: None };
    let guest = NewSeriesGuest { person, customer: None, overrides_rules: true };
    *for_user = Some(UserId::NOBODY);
    details.attendees.clear();
    details.guest = Added(Some(Box::new(guest)));

    let Outcome::Series { series, .. } = world.must(staff, command) else {
        panic!("a series is booked");
    };
    query::customers::guest_of_series(&world.store, series.id).unwrap().customer
}
