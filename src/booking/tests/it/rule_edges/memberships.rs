//! The desks and the monthly hours of a membership plan.

use mesto_booking::model::{
    DeskKind, MembershipChange, NextPlan, PlanChange, Quota, Rules, ZoneRules,
};
use mesto_booking::rules::bookings::dry_run::{self, DryRun};
use mesto_booking::rules::memberships::terms::default_plan;
use mesto_booking::values::{Change, Month};
use mesto_booking::{Actor, MemoryStore, Order, Pair, Refusal, Store, View};
use std::{cell::RefCell, collections::BTreeSet};

use super::office::{Office, at, hours, hours_on};
use crate::world::moment;

/// The day of 31 October.
const LAST_OF_MONTH: u64 = 25;
const OVER_FOUR_HOURS: Refusal = Refusal::QuotaExceeded(Quota::HoursPerMonth { max: 4 });

fn only(kind: DeskKind) -> PlanChange {
    PlanChange { kinds: Some([kind].into()), ..PlanChange::default() }
}

fn four_hours_a_month() -> PlanChange {
    PlanChange { hours_per_month: Change::Set(4), ..PlanChange::default() }
}

#[test]
fn a_booking_moves_only_to_desks_that_the_plan_includes() {
    let mut office = Office::new(Rules::default());
    let Office { anna, desks, room, .. } = office;
    office.give_plan(anna, only(DeskKind::Desk));
    let booking = office.book(anna, desks[0], hours(9, 10)).unwrap();

    assert_eq!(office.move_to(anna, booking, room, hours(9, 10)), Err(Refusal::NotInPlan));
    assert_eq!(office.move_to(anna, booking, desks[1], hours(9, 10)), Ok(()));
}

#[test]
fn next_months_plan_binds_only_a_booking_that_reaches_into_that_month() {
    let mut office = Office::new(Rules::default());
    let Office { anna, desks, .. } = office;

    let starts_at = moment(LAST_OF_MONTH + 1, 0);
    let plan = Some(office.make_plan(only(DeskKind::Room)));
    let next = NextPlan { plan, from: Month::in_utc_at(starts_at), starts_at };
    let change = MembershipChange { next_plan: Change::Set(next), ..MembershipChange::default() };
    office.change_membership(anna, change);

    let past_midnight = office.book(anna, desks[0], hours_on(LAST_OF_MONTH, 22, 25));
    assert_eq!(past_midnight, Err(Refusal::NotInPlan));

    office.book(anna, desks[0], hours_on(LAST_OF_MONTH, 22, 24)).unwrap();
}

#[test]
fn the_monthly_hours_can_be_used_up_but_not_exceeded() {
    let mut office = Office::new(Rules::default());
    let Office { anna, desks, .. } = office;
    office.give_plan(anna, four_hours_a_month());
    office.book(anna, desks[0], hours(9, 11)).unwrap();

    assert_eq!(office.book(anna, desks[0], hours(12, 15)), Err(OVER_FOUR_HOURS));

    office.book(anna, desks[0], hours(12, 14)).unwrap();
}

#[test]
fn the_time_at_both_desks_of_a_split_booking_counts_towards_the_monthly_hours() {
    let mut office = Office::new(Rules::default());
    let Office { anna, desks, .. } = office;
    office.give_plan(anna, four_hours_a_month());
    let booking = office.book(anna, desks[0], hours(9, 13)).unwrap();
    office.world.now = at(11, 20);

    assert_eq!(office.move_to(anna, booking, desks[1], hours(11, 14)), Err(OVER_FOUR_HOURS));
    assert_eq!(office.move_to(anna, booking, desks[1], hours(11, 13)), Ok(()));
}

/// A store that notes the keys that are asked of it.
struct Watched<'a> {
    store: &'a MemoryStore,
    keys: RefCell<BTreeSet<Vec<u8>>>,
}

impl Store for Watched<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.keys.borrow_mut().insert(key.to_vec());
        self.store.get(key)
    }

    fn scan(&self, from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<Pair> {
        self.store.scan(from, to, order, limit)
    }
}

/// Waitlist promotion counts the keys that the rules read. One more would make an old log replay
/// differently.
#[test]
fn the_rules_read_the_default_plan_only_from_format_8() {
    let reads_default_plan = |format| {
        let office = Office::in_format(format, Rules::default(), ZoneRules::default());
        let placement = office.world.place(office.desks[0], hours(9, 10));
        let store = Watched { store: &office.world.store, keys: RefCell::default() };

        assert_eq!(default_plan(&store, placement.month()), None);
        let keys_of_default_plan = store.keys.take();

        let for_anna = DryRun::new(Actor::Operator, Some(office.anna), office.desks[0]);
        let view = View { store: &store, ..office.world.view() };
        dry_run::check(view, &for_anna, &placement).unwrap();
        store.keys.take().is_superset(&keys_of_default_plan)
    };

    assert!(!reads_default_plan(7));
    assert!(reads_default_plan(8));
}
