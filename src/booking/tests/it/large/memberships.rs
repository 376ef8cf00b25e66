//! Large use of memberships, charges and invoices.

use mesto_booking::model::{
    AccountDetailsChange, Allowance, Buyer, Cover, DatedChange, DayStart, DeskChange, DeskKinds,
    EventKind, ExtraDates, Guest, Invalid, InvoicingChange, Limited, MembershipChange,
    MembershipCommand, NewExtra, NewInfo, OwnPrice, PassDetails, Payer, PeriodChange, PlanChange,
    Price, PriceList, PricePeriod, Rate, StatementCommand, TeamChange, Unit,
};
use mesto_booking::rules::memberships::balance;
use mesto_booking::rules::statements::closed::payer_month;
use mesto_booking::rules::statements::{extras, matching};
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{
    Added, AddedChange, Amount, BookingId, Change, Currency, DeskId, LocalDate, MembershipPlanId,
    Month, Since, SpaceId, TeamId, UserId,
};
use mesto_booking::{Actor, Command, DedupKey, Outcome, Refusal, Stamp, apply, query};

use crate::counted::Counted;
use crate::golden::Golden;
use crate::retention::{keep_for, pass_until};
use crate::world::{DAY_ONE, World, hour, import_row, moment};
use crate::{commands, guests};

fn allowance(unit: Unit, amount: u32, overage: bool) -> Allowance {
    Allowance { unit, amount: Some(amount), kinds: DeskKinds::default(), overage }
}

fn date(day: u64) -> LocalDate {
    LocalDate::from_days(u32::try_from(DAY_ONE + day - 1).unwrap()).unwrap()
}

fn start_of(day: u64) -> DayStart {
    DayStart { date: date(day), at: moment(day, 0) }
}

fn membership(command: MembershipCommand) -> Command {
    Command::Membership { since: Since, command }
}

fn price(code: &str, from: Month, amount: Amount) -> Command {
    let price = Price {
        since: Since,
        code: code.parse().unwrap(),
        from,
        amount,
        per: Some(PricePeriod::Hour),
        description: None,
        account: None,
        tax: None,
        pass: Added(None),
        day_amount: Added(None),
    };
    StatementCommand::SetPrice { price }.into()
}

fn sale(buyer: Buyer, quantity: u32, dates: ExtraDates, amount: Amount) -> Command {
    let own = Added(Some(OwnPrice { description: "Lunch".parse().unwrap(), amount }));
    let extra = NewExtra { buyer, code: "LUNCH".parse().unwrap(), quantity, dates, own };
    StatementCommand::RecordExtra { since: Since, extra }.into()
}

/// A space with one desk that can be booked a year ahead, and one member.
struct Club {
    world: World,
    space: SpaceId,
    desk: DeskId,
    anna: UserId,
}

impl Club {
    fn new() -> Club {
        let mut world = World::new();
        let space = world.make_space("nevsky", |details| details.rules.days_ahead = 366);
        let hall = world.make_hall(space, "main");
        let desk = world.make_desks(hall, &["A-1"])[0];
        let anna = world.register("anna");
        Club { world, space, desk, anna }
    }

    fn must(&mut self, command: Command) -> Outcome {
        self.world.must(Actor::Operator, command)
    }

    fn refusal(&mut self, command: Command) -> Option<Refusal> {
        self.world.submit(Actor::Operator, command).result.err()
    }

    /// Every hour costs 20.
    fn set_rate(&mut self) {
        let from = Month::of(date(1));
        let code = "HOUR".parse().unwrap();
        let rates = vec![Rate { kinds: DeskKinds::default(), unit: Unit::Hours, code }];
        self.must(price("HOUR", from, Amount(20_000)));
        self.must(StatementCommand::SetRates { since: Since, from, rates }.into());
    }

    fn make_plan(&mut self, name: &str, allowance: Allowance) -> MembershipPlanId {
        let allowances = Added(Some(vec![allowance]));
        let change = PlanChange { name: name.parse().ok(), allowances, ..PlanChange::default() };
        let save = MembershipCommand::SavePlan { plan: None, change, expected_version: None };
        match self.must(membership(save)) {
            Outcome::MembershipPlan(plan) => plan.id,
            other => panic!("saving a plan answered {other:?}"),
        }
    }

    /// A team with one hour a month, and overage beyond it.
    fn make_team(&mut self, name: &str) -> TeamId {
        let allowances = Some(vec![allowance(Unit::Hours, 1, true)]);
        let change = TeamChange { name: name.parse().ok(), allowances, ..TeamChange::default() };
        let save = MembershipCommand::SaveTeam {
            since: Since,
            team: None,
            change,
            expected_version: None,
        };
        match self.must(membership(save)) {
            Outcome::Team(team) => team.id,
            other => panic!("saving a team answered {other:?}"),
        }
    }

    fn change_terms(&mut self, plan: Change<MembershipPlanId>, membership: MembershipChange) {
        let details = AccountDetailsChange { membership, ..AccountDetailsChange::default() };
        self.must(Command::ChangeUser {
            user: self.anna,
            role: None,
            disabled: None,
            plan: AddedChange(plan),
            details: Added(Some(details)),
            expected_version: None,
        });
    }

    /// Gives the member so many hours on each of these days.
    fn import(&mut self, days: impl Iterator<Item = u64>, hours: u64) {
        let times = days.flat_map(|day| (0..hours).map(move |number| hour(day, number)));
        let rows = times.map(|time| import_row(self.anna, self.desk, time, 1));
        self.world.import(self.space, rows);
    }

    fn ending(&self, first_day_away: u64) -> Command {
        membership(MembershipCommand::EndMembership {
            since: Since,
            user: self.anna,
            end: start_of(first_day_away),
            cancel_bookings: true,
            expected_version: None,
        })
    }

    fn pause(&self, first_day: u64, day_back: u64) -> Command {
        membership(MembershipCommand::Pause {
            since: Since,
            user: self.anna,
            start: start_of(first_day),
            end: start_of(day_back),
            cancel_bookings: true,
            expected_version: None,
        })
    }

    /// Takes the last dated change back, and returns the bookings that the proposer is to restore.
    fn undo(&mut self) -> Vec<BookingId> {
        let user = self.anna;
        let undo =
            MembershipCommand::UndoMembershipChange { since: Since, user, expected_version: None };
        self.must(membership(undo));
        self.cancelled_by(&query::leaving::undone_endings(
            &self.world.store,
            user,
            self.world.index,
        ))
    }

    fn cancelled_by(&self, entries: &[u64]) -> Vec<BookingId> {
        let store = &self.world.store;
        let events = entries.iter().flat_map(|index| query::events_of_entry(store, *index));
        let cancelled = events.filter_map(|event| match event.kind {
            EventKind::Cancelled { booking, .. } => Some(booking),
            _ => None,
        });
        cancelled.collect()
    }

    fn active_bookings(&self) -> usize {
        query::cover::bookings_of_member(self.world.view(), self.anna, Month::FIRST).len()
    }

    /// The sum of a payer's invoice, for the month of a day.
    fn total(&self, payer: Payer, day: u64) -> String {
        let month = Month::of(date(day));
        let mut figures = payer_month(self.world.view(), payer, month);
        if let Some(figures) = &mut figures {
            PriceList::get(&self.world.store).apply_to(month, figures);
        }

        let lines = figures.iter().flat_map(|figures| &figures.lines);
        let total = lines.filter_map(|line| Some(line.owed?.cost?.amount)).sum();
        Currency::default().text(total)
    }

    /// Gives a pass for one day: for this one, or else for any.
    fn ticket(&self, day: Option<u64>) -> Command {
        let details = PassDetails {
            name: None,
            given_on: date(1),
            covers_from: Added(day.map(date)),
            code: Added(None),
        };
        membership(MembershipCommand::GivePass {
            since: Since,
            user: self.anna,
            allowance: allowance(Unit::Days, 1, false),
            expires_on: day.map(date),
            details: Added(Some(details)),
        })
    }

    /// A member whose plan includes no day, and who can book only with a pass.
    fn with_regular() -> Club {
        let mut club = Club::new();
        let plan = club.make_plan("Drop-in", allowance(Unit::Days, 0, false));
        club.change_terms(Change::Set(plan), MembershipChange::default());
        club
    }

    /// The member comes on a day with a new pass. Returns the booking.
    fn visit(&mut self, day: u64, ticket_day: Option<u64>) -> BookingId {
        self.world.now = moment(day, 7 * 60);
        self.must(self.ticket(ticket_day));
        self.world.book(self.anna, self.desk, hour(day, 9))
    }

    /// How many keys the member's next booking on a day reads.
    fn reads_of_booking(&self, day: u64) -> usize {
        let book = commands::book(self.desk, self.world.place(self.desk, hour(day, 10)));
        let bytes = commands::encode(DedupKey::Node([0xff; 16]), Actor::Member(self.anna), book);

        // An odd index does no housekeeping.
        let stamp =
            Stamp { index: (self.world.index + 1) | 1, now: self.world.now, format: NEWEST };
        let mut counted = Counted::new(self.world.store.clone());
        let reply = mesto_booking::decode_reply(&apply(&mut counted, stamp, &bytes)).unwrap();
        assert!(reply.result.is_ok(), "{reply:?}");
        counted.keys.get()
    }
}

/// 1 November 2024 and 1 April 2025.
const NOVEMBER: u64 = 26;
const APRIL: u64 = 177;

#[test]
fn an_ending_cancels_every_booking_and_invoices_none() {
    let mut club = Club::new();
    club.set_rate();
    club.import(NOVEMBER..NOVEMBER + 184, 3);
    let anna = Payer::Member(club.anna);
    assert_eq!(club.total(anna, APRIL), "1800.00");

    let previewed = query::leaving::bookings_from(club.world.view(), club.anna, date(NOVEMBER));
    club.must(club.ending(NOVEMBER));

    assert_eq!(previewed.len(), 552);
    assert_eq!(club.active_bookings(), 0);
    assert_eq!(club.total(anna, APRIL), "0.00");
}

#[test]
fn a_pause_cancels_every_booking_of_its_days() {
    let mut club = Club::new();
    club.import(NOVEMBER..NOVEMBER + 302, 5);

    club.must(club.pause(NOVEMBER + 1, NOVEMBER + 301));
    assert_eq!(club.active_bookings(), 10);
}

#[test]
fn the_undo_of_an_ending_finds_every_booking() {
    let mut club = Club::new();
    club.import(NOVEMBER..NOVEMBER + 300, 5);

    club.must(club.ending(NOVEMBER));
    assert_eq!(club.undo().len(), 1_500);
}

#[test]
fn an_ending_of_format_12_cancels_500_bookings() {
    let mut club = Club::new();
    club.world.format = 12;
    club.import(NOVEMBER..NOVEMBER + 184, 3);

    club.must(club.ending(NOVEMBER));
    assert_eq!(club.active_bookings(), 52);
}

#[test]
#[ignore = "a long scenario"]
fn more_cancellations_than_one_entry_holds_are_refused() {
    let mut club = Club::new();
    club.import(2..2 + 751, 24);

    let too_many = Some(Limited::ChangedBookings.refusal(18_000, NEWEST));
    assert_eq!(club.refusal(club.ending(2)), too_many);
    assert_eq!(club.refusal(club.pause(2, 800)), too_many);
    assert_eq!(query::user(&club.world.store, club.anna).unwrap().pauses(), []);
    assert_eq!(club.active_bookings(), 18_024);

    club.must(club.ending(3));
    assert_eq!(club.active_bookings(), 24);
}

#[test]
fn the_undo_of_an_end_that_moved_often_finds_the_bookings_of_the_first() {
    let mut club = Club::new();
    club.import(10..30, 1);
    for day in (10..30).rev() {
        club.must(club.ending(day));
    }

    assert_eq!(club.undo().len(), 20);
}

#[test]
fn every_pause_that_a_member_may_have_keeps_its_bookings_for_a_resume() {
    let mut club = Club::new();
    let days = (10..42).step_by(2);
    club.import(days.clone(), 1);
    for day in days {
        club.must(club.pause(day, day + 1));
    }

    let anna = query::user(&club.world.store, club.anna).unwrap();
    assert_eq!(club.cancelled_by(anna.dates.as_ref().unwrap().pause_entries()).len(), 16);
}

#[test]
fn the_bookings_of_twelve_years_are_all_found() {
    let mut club = Club::new();
    club.world.now = moment(4_400, 0);
    club.import(1..=4_200, 1);

    assert_eq!(club.active_bookings(), 4_200);
}

#[test]
#[ignore = "a long scenario"]
fn the_guests_of_a_busy_host_are_all_found() {
    let (mut world, desks, anna) = guests::office(Some(100));
    for day in 1..=175 {
        pass_until(&mut world, moment(day, 7 * 60));
        for number in 0..24 {
            guests::book(&mut world, anna, (desks[0], hour(day + 1, number)), true).unwrap();
        }
    }

    let found = |world: &World| query::cover::bookings_of_member(world.view(), anna, Month::FIRST);
    assert_eq!(found(&world).len(), 4_200);
    world.format = 12;
    assert_eq!(found(&world).len(), 4_096);
}

#[test]
fn every_address_of_merged_customers_finds_the_one_who_stays() {
    let person = |number: u64| Guest {
        name: format!("Teacher {number}").parse().unwrap(),
        email: format!("teacher{number}@example.org").parse().ok(),
    };

    for (format, expected) in [(12, 20), (13, 30)] {
        let mut club = Club::new();
        club.world.format = format;
        for number in 0..=30 {
            club.must(Command::CreateBookingWithInfo {
                since: Since,
                for_user: Some(UserId::NOBODY),
                desk: club.desk,
                placement: club.world.place(club.desk, hour(2, number)),
                info: NewInfo { guest: Some(person(number)), ..NewInfo::default() },
            });
        }

        let find = |club: &Club, number| matching::find(club.world.view(), &person(number), false);
        let into = find(&club, 0).unwrap();
        for number in 1..=30 {
            let customer = find(&club, number).unwrap();
            club.must(StatementCommand::MergeCustomers { since: Since, customer, into }.into());
        }
        assert_eq!((1..=30).filter(|number| find(&club, *number) == Some(into)).count(), expected);
    }
}

#[test]
fn an_owner_cannot_take_back_a_day_that_is_booked_far_ahead() {
    let mut club = Club::new();
    let desk = club.desk;
    let boris = club.world.register("boris");
    club.import(500..501, 1);

    let interval = hour(500, 0);
    club.must(membership(MembershipCommand::AssignDesk { desk, owner: Some(boris), active: None }));
    club.must(membership(MembershipCommand::ReleaseDesk { desk, interval }));

    let refusal = club.refusal(membership(MembershipCommand::TakeBackDesk { desk, interval }));
    assert_eq!(refusal, Some(Refusal::SlotTaken { taken: interval }));
}

#[test]
fn a_desk_can_be_released_on_every_day_of_a_year() {
    let mut club = Club::new();
    let desk = club.desk;
    let owner = Some(club.anna);
    club.must(membership(MembershipCommand::AssignDesk { desk, owner, active: None }));
    for day in 1..=366 {
        club.must(membership(MembershipCommand::ReleaseDesk { desk, interval: hour(day, 9) }));
    }

    let desk = query::desk(&club.world.store, desk).unwrap();
    assert_eq!(desk.assignment.as_ref().unwrap().releases.len(), 366);
}

#[test]
fn a_manager_can_invite_a_company_of_300() {
    let mut club = Club::new();
    let team = club.make_team("Acme");
    let manager = MembershipChange {
        team: Change::Set(team),
        manages_team: Some(true),
        ..MembershipChange::default()
    };
    club.change_terms(Change::Keep, manager);

    for number in 0..300 {
        let email = format!("m{number}@example.com").parse().unwrap();
        let invite = membership(MembershipCommand::InviteToTeam { since: Since, email });
        club.world.must(Actor::Member(club.anna), invite);
    }
    assert_eq!(query::invitations_of_team(&club.world.store, team).len(), 300);
}

#[test]
fn a_company_of_300_has_lunch_on_every_working_day() {
    let mut club = Club::new();
    let team = club.make_team("Acme");
    for day in (1..=21).flat_map(|day| [day; 300]) {
        club.must(sale(Buyer::Team(team), 100, ExtraDates::Once(date(day)), Amount(9_500)));
    }

    assert_eq!(club.total(Payer::Team(team), 1), "59850.00");
}

#[test]
#[ignore = "a long scenario"]
fn monthly_extras_count_only_while_they_run() {
    let mut club = Club::new();
    let team = club.make_team("Acme");
    let locker = |first, last: Option<u64>| {
        let dates = ExtraDates::Monthly { from: date(first), until: last.map(date) };
        sale(Buyer::Team(team), 100, dates, Amount(10_000))
    };
    for _ in 0..1_000 {
        club.must(locker(1, Some(NOVEMBER - 1)));
    }
    assert_eq!(club.refusal(locker(1, None)), Some(Refusal::Invalid(Invalid::Extras)));

    club.world.now = moment(NOVEMBER + 2, 0);
    club.must(locker(NOVEMBER, None));
    assert_eq!(club.total(Payer::Team(team), NOVEMBER), "10.00");
}

#[test]
fn the_texts_of_many_charges_are_erased_in_steps() {
    let mut club = Club::new();
    for day in (1..=200).step_by(31).flat_map(|day| [day; 200]) {
        club.must(sale(Buyer::User(club.anna), 100, ExtraDates::Once(date(day)), Amount(1_000)));
    }
    club.must(Command::DeleteUser { user: club.anna });

    let first_index = club.world.index;
    club.world.now = moment(366 * 12, 0);
    club.world.must(Actor::System, Command::Noop);
    pass_until(&mut club.world, moment(366 * 12 + 1, 0));

    let store = &club.world.store;
    let extras = extras::after(store, None, usize::MAX);
    assert_eq!(extras.iter().filter(|extra| extra.name.is_none()).count(), 1_400);
    for index in first_index..=club.world.index {
        assert!(query::events_of_entry(store, index).count() < 1_000);
    }
}

#[test]
fn the_total_of_the_largest_charges_is_exact() {
    let mut club = Club::new();
    let dates = ExtraDates::Once(date(1));
    for _ in 0..950 {
        club.must(sale(Buyer::User(club.anna), 1_000_000, dates, Amount::MAX_PRICE));
    }

    assert_eq!(club.total(Payer::Member(club.anna), 1), "9500000000000000.00");
}

#[test]
fn sums_and_shares_of_amounts_do_not_saturate() {
    let currency = Currency::default();
    let large = currency.share(Amount::MAX_PRICE, 9_000_000, 1);

    assert_eq!(currency.text(large.plus(large)), "18000000000000000.00");
    assert_eq!(currency.text(Amount::ZERO.minus(large).minus(large)), "-18000000000000000.00");
    assert_eq!(currency.text([large; 3].into_iter().sum()), "27000000000000000.00");
    assert_eq!(currency.text(currency.share(large, -4, 1)), "-36000000000000000.00");
}

#[test]
fn expired_day_tickets_neither_count_nor_slow_a_booking() {
    // The 10th of January and of July.
    const EARLY: u64 = 96;
    const LATE: u64 = 277;

    let mut club = Club::with_regular();
    let mut reads = Vec::new();
    for day in 1..=LATE {
        club.visit(day, Some(day));
        if [EARLY, LATE].contains(&day) {
            reads.push(club.reads_of_booking(day));
        }
    }

    assert_eq!(query::passes(&club.world.store, club.anna).len(), 277);
    assert!(reads[1] <= reads[0] + 10, "{reads:?}");
}

#[test]
fn a_spent_pass_does_not_count_and_pays_again_after_a_waiver() {
    let mut club = Club::with_regular();
    let first = club.visit(1, None);
    for day in 2..=120 {
        club.visit(day, None);
    }
    let book = commands::book(club.desk, club.world.place(club.desk, hour(121, 9)));
    assert!(club.world.submit(Actor::Member(club.anna), book.clone()).result.is_err());

    let reason = "A mistake".parse().unwrap();
    club.must(StatementCommand::Waive { booking: first, reason }.into());
    club.world.must(Actor::Member(club.anna), book);

    let passes = query::passes(&club.world.store, club.anna);
    assert_eq!(passes.iter().map(|pass| pass.used).collect::<Vec<_>>(), [1; 120]);
}

#[test]
fn a_year_of_day_tickets_can_be_given_ahead() {
    let mut club = Club::new();
    for day in 1..=400 {
        club.must(club.ticket(Some(day)));
    }

    assert_eq!(club.refusal(club.ticket(Some(401))), Some(Limited::Passes.refusal(400, NEWEST)));
}

#[test]
#[ignore = "a long scenario"]
fn prices_that_later_ones_have_replaced_do_not_count() {
    let mut club = Club::new();
    for year in 0..11 {
        let day = 1 + year * 366;
        pass_until(&mut club.world, moment(day, 7 * 60));
        for room in 0..200 {
            club.must(price(&format!("ROOM-{room}"), Month::of(date(day)), Amount(20_000)));
        }
    }

    assert_eq!(PriceList::get(&club.world.store).all().count(), 2_200);
}

#[test]
fn anonymous_bookings_at_200_prices_keep_the_total_of_their_team() {
    let mut club = Club::new();
    club.set_rate();
    let team = club.make_team("Acme");
    let joining = MembershipChange { team: Change::Set(team), ..MembershipChange::default() };
    club.change_terms(Change::Keep, joining);

    let hall = club.world.make_hall(club.space, "rooms");
    let labels: Vec<_> = (0..200).map(|number| format!("R-{number}")).collect();
    let mut rooms = Vec::new();
    for floor in labels.chunks(50) {
        rooms.extend(club.world.make_desks(hall, floor));
    }

    let mut rows = Vec::new();
    for (desk, number) in rooms.into_iter().zip(0_u32..) {
        let code = format!("BERLIN-ROOM-{number:03}");
        club.must(price(&code, Month::of(date(1)), Amount((1_000 * (number + 1)).into())));
        let code = Change::Set(code.parse().unwrap());
        let change = DeskChange {
            today: date(1),
            assignment: None,
            active: None,
            code,
            rental: Default::default(),
        };
        club.must(membership(MembershipCommand::ChangeDesk { since: Since, desk, change }));
        rows.push(import_row(club.anna, desk, hour(2, number.into()), 1));
    }
    club.world.import(club.space, rows);

    // The team's hour covers the first room, which costs 1. The others cost 2 to 200.
    assert_eq!(club.total(Payer::Team(team), 1), "20099.00");
    keep_for(&mut club.world, None, Some(32));
    pass_until(&mut club.world, moment(50, 0));
    assert_eq!(club.active_bookings(), 0);
    assert_eq!(club.total(Payer::Team(team), 1), "20099.00");
}

#[test]
fn a_member_can_have_another_plan_and_team_on_each_day_of_a_month() {
    let mut club = Club::new();
    let change = InvoicingChange { prorate: Some(true), ..InvoicingChange::default() };
    let from = Month::of(date(1));
    club.must(StatementCommand::ChangeInvoicing { since: Since, from, change }.into());
    club.world.book(club.anna, club.desk, hour(NOVEMBER + 29, 9));

    for day in NOVEMBER..NOVEMBER + 30 {
        let plan = club.make_plan(&format!("Plan {day}"), allowance(Unit::Hours, 1, true));
        let team = club.make_team(&format!("Team {day}"));
        let dated = Added(Some(DatedChange {
            today: date(1),
            plan: Some(PeriodChange::from_day(Some(plan), start_of(day))),
            team: Some(PeriodChange::from_day(Some(team), start_of(day))),
        }));
        club.change_terms(Change::Keep, MembershipChange { dated, ..MembershipChange::default() });
    }

    let charges = balance::charges(&club.world.store, club.anna, Month::of(date(NOVEMBER)));
    assert!(charges.keys().all(|(_, cover)| *cover == Cover::Included), "{charges:?}");
    assert_eq!(charges.values().sum::<u32>(), 60);
}

#[test]
fn a_suspension_frees_every_booking_over_several_entries() {
    let mut club = Club::new();
    club.set_rate();
    club.import(NOVEMBER..NOVEMBER + 181, 12);
    let anna = Payer::Member(club.anna);
    assert_eq!(club.total(anna, APRIL), "7200.00");

    club.must(Command::ChangeUser {
        user: club.anna,
        role: None,
        disabled: Some(true),
        plan: AddedChange(Change::Keep),
        details: Added(None),
        expected_version: None,
    });
    Golden::open("shut_out").pin_records(&club.world.store, |byte| byte == 0x2f);
    club.must(Command::Noop);

    assert_eq!(club.total(anna, APRIL), "0.00");
}
