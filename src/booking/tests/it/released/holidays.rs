//! A history in which one command closes two days, and cancels their bookings.

use mesto_booking::model::{HolidayChange, RecheckFinding, Unavailable};
use mesto_booking::values::{Added, Closure, LocalDate, Since};
use mesto_booking::{Actor, Command, Interval, Refusal, query};

use crate::world::{World, hour, moment};

pub(crate) fn world() -> World {
    let mut world = World::new();
    let (space, _, desk) = world.make_one_desk();
    let anna = world.register("anna");
    let revision = query::space(&world.store, space).unwrap().schedule_revision;

    let mut change =
        HolidayChange { space, revision, closures: vec![], cleared: vec![], findings: vec![] };
    for (day, name) in [(2, "Spring"), (3, "Founders")] {
        let whole_day = Interval::new(moment(day, 0), moment(day + 1, 0)).unwrap();
        let date = LocalDate::from_days(whole_day.starts().day().number()).unwrap();
        change.closures.push(Closure { date, reason: name.parse().ok(), part: Added(None) });
        change.cleared.push((date, whole_day));

        let interval = hour(day, 9);
        let booking = world.book(anna, desk, interval);
        let unavailable = Some(Unavailable::Closed);
        change.findings.push(RecheckFinding { booking, desk, interval, unavailable });
    }

    let close = |change| Command::CloseForHolidays { since: Since, change };
    assert!(world.submit(Actor::Member(anna), close(change.clone())).result.is_err());
    let stale = close(HolidayChange { revision: revision + 1, ..change.clone() });
    let refused = world.submit(Actor::Operator, stale).result;
    assert_eq!(refused, Err(Refusal::StaleSchedule { current: revision }));

    let index = world.submit(Actor::Operator, close(change.clone())).index;
    for finding in change.findings {
        let booking = query::booking(&world.store, finding.booking).unwrap();
        assert!(booking.cancelled_at.is_some() && booking.unavailable.is_none());
        assert_eq!(booking.index, index);
    }
    world
}
