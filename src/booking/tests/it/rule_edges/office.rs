//! The fixture of these tests: one space with one zone, two members and an administrator.

use mesto_booking::model::{
    AccountDetailsChange, Booking, DeskKind, Guest, MembershipChange, MembershipCommand, NewInfo,
    PlanChange, Point, Role, Rules, SpaceDetails, ZoneDraft, ZoneRules,
};
use mesto_booking::values::{
    Added, AddedChange, BookingId, Change, DeskId, HallId, MembershipPlanId, Since, SpaceId,
    UserId, ZoneId, format,
};
use mesto_booking::{Actor, Command, Instant, Interval, Outcome, Refusal, query};

use crate::{
    commands,
    world::{World, desk_draft, hall_draft, moment},
};

/// A time of tomorrow, which is the day of most bookings here.
pub(super) fn at(hour: u64, minute: u64) -> Instant {
    moment(2, hour * 60 + minute)
}

/// Some whole hours of tomorrow.
pub(super) fn hours(from: u64, to: u64) -> Interval {
    hours_on(2, from, to)
}

/// Some whole hours, counted from the midnight with which a day begins.
pub(super) fn hours_on(day: u64, from: u64, to: u64) -> Interval {
    Interval::new(moment(day, from * 60), moment(day, to * 60)).unwrap()
}

pub(super) struct Office {
    pub(super) world: World,
    pub(super) space: SpaceId,
    pub(super) hall: HallId,
    pub(super) zone: ZoneId,
    /// Two desks outside the zone.
    pub(super) desks: [DeskId; 2],
    pub(super) zone_desks: [DeskId; 2],
    /// A room for two, outside the zone.
    pub(super) room: DeskId,
    /// A room for three.
    pub(super) zone_room: DeskId,
    pub(super) anna: UserId,
    pub(super) boris: UserId,
    pub(super) admin: UserId,
}

impl Office {
    /// An office whose zone has no rules of its own.
    pub(super) fn new(rules: Rules) -> Office {
        Office::with_zone(rules, ZoneRules::default())
    }

    pub(super) fn with_zone(rules: Rules, zone_rules: ZoneRules) -> Office {
        Office::in_format(format::NEWEST, rules, zone_rules)
    }

    pub(super) fn in_format(format: u32, rules: Rules, zone_rules: ZoneRules) -> Office {
        let mut world = World { format, ..World::new() };
        let space = world.make_space("nevsky", |details| details.rules = rules);

        let mut draft = hall_draft("main");
        draft.zones.push(ZoneDraft {
            id: None,
            name: "Quiet".parse().unwrap(),
            kind: "quiet".parse().unwrap(),
            rules: zone_rules,
        });
        let (hall, zones) = world.put_hall(space, None, draft);
        let zone = zones[0];

        let desk = |label, zone, x| desk_draft(label, zone, Point { x, y: 100 });
        let room = |label, zone, x, capacity| {
            let mut draft = desk(label, zone, x);
            draft.spec.kind = DeskKind::Room.stored();
            draft.spec.capacity = AddedChange(Change::Set(capacity));
            draft
        };
        let drafts = vec![
            desk("A-1", None, 100),
            desk("A-2", None, 200),
            desk("Q-1", Some(zone), 300),
            desk("Q-2", Some(zone), 400),
            room("R-1", None, 600, 2),
            room("R-2", Some(zone), 800, 3),
        ];
        let ids = world.put_desks(hall, drafts);

        let [anna, boris, admin] = ["anna", "boris", "admin"].map(|name| world.register(name));
        world.must(Actor::Operator, Command::SetRoleOf { user: admin, role: Role::Admin });

        Office {
            world,
            space,
            hall,
            zone,
            desks: [ids[0], ids[1]],
            zone_desks: [ids[2], ids[3]],
            room: ids[4],
            zone_room: ids[5],
            anna,
            boris,
            admin,
        }
    }

    pub(super) fn change_space(&mut self, change: impl FnOnce(&mut SpaceDetails)) {
        let mut details = query::space(&self.world.store, self.space).unwrap().details;
        change(&mut details);
        self.world.must(Actor::Operator, commands::put_space(Some(self.space), details));
    }

    /// Applies a command about memberships, which must succeed.
    pub(super) fn administer(&mut self, command: MembershipCommand) -> Outcome {
        self.world.must(Actor::Operator, Command::Membership { since: Since, command })
    }

    pub(super) fn make_plan(&mut self, terms: PlanChange) -> MembershipPlanId {
        let change = PlanChange { name: "Flex".parse().ok(), ..terms };
        let save = MembershipCommand::SavePlan { plan: None, change, expected_version: None };
        match self.administer(save) {
            Outcome::MembershipPlan(plan) => plan.id,
            other => panic!("making a plan answered {other:?}"),
        }
    }

    /// Gives a member a new plan with these terms.
    pub(super) fn give_plan(&mut self, user: UserId, terms: PlanChange) {
        let plan = self.make_plan(terms);
        let give = Command::ChangeUser {
            user,
            role: None,
            disabled: None,
            plan: AddedChange(Change::Set(plan)),
            details: Added(None),
            expected_version: None,
        };
        self.world.must(Actor::Operator, give);
    }

    /// Changes a member's team or next plan.
    pub(super) fn change_membership(&mut self, user: UserId, membership: MembershipChange) {
        let details = AccountDetailsChange { membership, ..AccountDetailsChange::default() };
        let change = Command::ChangeUser {
            user,
            role: None,
            disabled: None,
            plan: AddedChange(Change::Keep),
            details: Added(Some(details)),
            expected_version: None,
        };
        self.world.must(Actor::Operator, change);
    }

    pub(super) fn book(
        &mut self,
        user: UserId,
        desk: DeskId,
        interval: Interval,
    ) -> Result<BookingId, Refusal> {
        self.submit(user, commands::book(desk, self.world.place(desk, interval)))
    }

    pub(super) fn book_with(
        &mut self,
        user: UserId,
        desk: DeskId,
        interval: Interval,
        info: NewInfo,
    ) -> Result<BookingId, Refusal> {
        let placement = self.world.place(desk, interval);
        let command =
            Command::CreateBookingWithInfo { since: Since, for_user: None, desk, placement, info };
        self.submit(user, command)
    }

    pub(super) fn book_for_guest(
        &mut self,
        host: UserId,
        desk: DeskId,
        interval: Interval,
    ) -> Result<BookingId, Refusal> {
        let guest = Some(Guest { name: "Gleb".parse().unwrap(), email: None });
        self.book_with(host, desk, interval, NewInfo { guest, ..NewInfo::default() })
    }

    pub(super) fn move_to(
        &mut self,
        caller: UserId,
        booking: BookingId,
        desk: DeskId,
        interval: Interval,
    ) -> Result<(), Refusal> {
        let command = Command::MoveBooking {
            booking,
            desk: Some(desk),
            placement: self.world.place(desk, interval),
            expected_version: None,
            placed_from: None,
        };
        self.submit(caller, command).map(drop)
    }

    pub(super) fn cancel(&mut self, caller: UserId, booking: BookingId) -> Result<(), Refusal> {
        self.submit(caller, commands::cancel(booking)).map(drop)
    }

    pub(super) fn booking(&self, id: BookingId) -> Booking {
        query::booking(&self.world.store, id).unwrap()
    }

    fn submit(&mut self, caller: UserId, command: Command) -> Result<BookingId, Refusal> {
        match self.world.submit(Actor::Member(caller), command).result? {
            Outcome::Booking(booking) => Ok(booking.id),
            other => panic!("a command about a booking answered {other:?}"),
        }
    }
}
