//! Large use of bookings, series, waitlists and meetings.

use std::ops::Range;

use mesto_booking::model::{
    AccountDetailsChange, Booking, BookingStatus, CheckIn, DeskDraft, DeskKind, Device, DeviceKind,
    DeviceSettings, EventKind, Guest, Intent, IntentChange, MailCommand, MeetingCommand, MoveTo,
    NewDate, NewInfo, NewIntent, Part, Person, Point, Preferences, Recurrence, Role, RollStep,
    Rules, SeriesChange, SeriesCommand, SeriesDetails, Shift, Template, WaitDetails,
};
use mesto_booking::values::{
    Added, AddedChange, BookingId, Change, DeskId, DeviceId, HallId, LocalDate, MINUTE_MS,
    SeriesId, Since, SpaceId, TokenHash, UserId,
};
use mesto_booking::{Actor, Command, Interval, Outcome, Refusal, query};

use crate::{
    commands,
    retention::{keep_for, pass_until},
    scenario::group_and_series::daily,
    world::{World, all_pages, desk_draft, hour, import_row, local_of, moment},
};

/// The address of a person who has no account at first.
const OTTO: &str = "otto@example.com";

// Kinds of keys.
const STORED_REPLIES: u8 = 0x40;
const OLDER_INVITATIONS: u8 = 0xa7;

/// A space that can be booked a year ahead, with two desks, two rooms and a member.
struct Office {
    world: World,
    space: SpaceId,
    hall: HallId,
    desks: [DeskId; 2],
    rooms: [DeskId; 2],
    anna: UserId,
}

impl Office {
    fn new() -> Office {
        Office::with_rules(Rules::default())
    }

    fn with_rules(rules: Rules) -> Office {
        let mut world = World::new();
        let rules = Rules { days_ahead: 366, ..rules };
        let space = world.make_space("nevsky", |details| details.rules = rules);
        let hall = world.make_hall(space, "main");
        let drafts = vec![
            draft("A-1", DeskKind::Desk),
            draft("A-2", DeskKind::Desk),
            draft("R-1", DeskKind::Room),
            draft("R-2", DeskKind::Room),
        ];
        let ids = world.put_desks(hall, drafts);
        let anna = world.register("anna");
        Office { world, space, hall, desks: [ids[0], ids[1]], rooms: [ids[2], ids[3]], anna }
    }

    /// Books the first desk for these hours, which count from the start of day 2.
    fn fill(&mut self, user: UserId, hours: Range<u64>) {
        let rows = hours.map(|n| import_row(user, self.desks[0], hour(2, n), 1));
        self.world.import(self.space, rows);
    }

    fn book_as_staff(&mut self, user: UserId, desk: DeskId, time: Interval, info: NewInfo) {
        let placement = self.world.place(desk, time);
        let for_user = Some(user);
        let book = Command::CreateBookingWithInfo { since: Since, for_user, desk, placement, info };
        self.world.must(Actor::Operator, book);
    }

    /// Gives Anna a meeting with Otto in each of these hours.
    fn invite_otto(&mut self, hours: Range<u64>) {
        for n in hours {
            let info = NewInfo { attendees: Added(Some(vec![person(OTTO)])), ..NewInfo::default() };
            self.book_as_staff(self.anna, self.rooms[0], hour(2, n), info);
        }
    }

    fn change_account(&mut self, user: UserId, suspends: bool, details: AccountDetailsChange) {
        let change = Command::ChangeUser {
            user,
            role: None,
            disabled: Some(suspends),
            plan: AddedChange(Change::Keep),
            details: Added(Some(details)),
            expected_version: None,
        };
        self.world.must(Actor::Operator, change);
    }

    fn turn_first_desk_into_a_room(&mut self) {
        let room = DeskDraft { id: Some(self.desks[0]), ..draft("A-1", DeskKind::Room) };
        self.world.put_desks(self.hall, vec![room]);
    }

    fn pass_minutes(&mut self, minutes: u64) {
        let end = self.world.now.plus_ms(minutes * MINUTE_MS);
        pass_until(&mut self.world, end);
    }

    fn booking(&self, id: BookingId) -> Booking {
        query::booking(&self.world.store, id).unwrap()
    }

    fn number_of_bookings(&self) -> u64 {
        query::totals(&self.world.store).bookings
    }

    /// The events of each entry after `index`.
    fn events_after(&self, index: u64) -> impl Iterator<Item = Vec<EventKind>> {
        (index + 1..=self.world.index).map(|index| {
            query::events_of_entry(&self.world.store, index).map(|event| event.kind).collect()
        })
    }

    /// Erases an account with Otto's address. Nobody repeats the command.
    fn erase_otto(&mut self) {
        let user = self.world.register("otto");
        self.world.must(Actor::Operator, Command::DeleteUser { user });
        self.pass_minutes(1);
    }

    /// Counts the records with Otto's address, other than stored replies.
    fn traces_of_otto(&self) -> usize {
        let has_it = |bytes: &[u8]| bytes.windows(OTTO.len()).any(|part| part == OTTO.as_bytes());
        let records = self.world.store.iter().filter(|(key, _)| key[0] != STORED_REPLIES);
        records.filter(|(key, value)| has_it(key) || has_it(value)).count()
    }

    fn wait_for_first_desk(&mut self, user: UserId, time: Interval) {
        let placement = self.world.place(self.desks[0], time);
        let join = commands::join_waitlist(self.hall, Some(self.desks[0]), placement, false);
        self.world.must(Actor::Member(user), join);
    }

    fn move_to(&mut self, booking: BookingId, time: Interval) -> Result<Outcome, Refusal> {
        let placement = self.world.place(self.booking(booking).desk, time);
        let change = Command::MoveBooking {
            booking,
            desk: None,
            placement,
            expected_version: None,
            placed_from: None,
        };
        self.world.submit(Actor::Member(self.anna), change).result
    }

    fn place_of(&self, booking: BookingId, time: Interval) -> (BookingId, MoveTo) {
        let Booking { desk, version, .. } = self.booking(booking);
        let placement = self.world.place(desk, time);
        (booking, MoveTo { desk: None, placement, placed_from: version })
    }

    fn undo_move(&mut self, booking: BookingId, former: Interval) -> Result<Outcome, Refusal> {
        let places = vec![self.place_of(booking, former)];
        let undo = Command::UndoMove { since: Since, booking, places };
        self.world.submit(Actor::Member(self.anna), undo).result
    }

    fn shift(&mut self, booking: BookingId, time: Interval) {
        let old = self.booking(booking);
        let shift = Shift {
            booking,
            is_of_approved_place: false,
            from: (old.interval, old.local),
            to: self.world.place(old.desk, time),
            local_if_stays: old.local,
            is_silent: false,
        };
        let shifts = vec![shift];
        self.world.must(Actor::System, Command::ShiftBookings { since: Since, shifts });
    }

    /// Makes a daily series with Otto at 9:00, of which the first day is booked.
    fn make_series(
        &mut self,
        user: UserId,
        desk: DeskId,
        first_day: u64,
        until: LocalDate,
    ) -> Result<SeriesId, Refusal> {
        let occurrences = vec![self.world.place(desk, hour(first_day, 9))];
        let rule = daily(&occurrences);
        let template = Template {
            rule: Recurrence { until: LocalDate::LAST, ..rule },
            first: date(first_day),
            desk,
            start_minute: 9 * 60,
            minutes: 60,
            approved_until: None,
            agreed_amount: Added(None),
        };
        let intent = NewIntent {
            template,
            until,
            is_rolling: true,
            left_out: Vec::new(),
            skips_conflicts: false,
            adopts: None,
            accepts_costs: Added(None),
        };
        let details = SeriesDetails {
            first: template.first,
            title: None,
            description: None,
            attendees: vec![person(OTTO)],
            intent: Added(Some(Box::new(intent))),
            guest: Added(None),
        };

        let create = Command::CreateSeries {
            for_user: None,
            desk,
            rule,
            occurrences,
            answers: Added(None),
            details: Added(Some(details)),
        };
        match self.world.submit(Actor::Member(user), create).result? {
            Outcome::Series { series, .. } => Ok(series.id),
            other => panic!("making a series answered {other:?}"),
        }
    }

    fn intent_of(&self, series: SeriesId) -> Intent {
        *query::series_record(&self.world.store, series).unwrap().intent.into_inner().unwrap()
    }

    fn new_date(&self, day: u64) -> NewDate {
        NewDate { date: date(day), placement: self.world.place(self.rooms[0], hour(day, 9)) }
    }

    /// Gives Anna's series this intent, cancels its bookings, and books these days instead.
    fn replace_dates(&mut self, series: SeriesId, mut intent: Intent, days: Range<u64>) {
        for date in &mut intent.dates {
            date.part = None;
        }
        self.change_series(series, intent, days).unwrap();
    }

    /// Books these days, and cancels the bookings that are in no part of the new intent.
    fn change_series(
        &mut self,
        series: SeriesId,
        intent: Intent,
        days: Range<u64>,
    ) -> Result<Outcome, Refusal> {
        let (_, mut bookings) = query::series(&self.world.store, series).unwrap();
        bookings.retain(Booking::is_active);
        let dropped = intent.dates.iter().filter(|date| date.part.is_none());
        let dropped = dropped.map(|date| date.booking).collect();

        let intent = IntentChange {
            intent,
            from: date(2),
            answers: None,
            dropped,
            added: days.map(|day| self.new_date(day)).collect(),
            skips_conflicts: false,
        };
        let change = SeriesChange {
            series,
            from: moment(2, 0),
            moves: bookings.iter().map(|old| self.place_of(old.id, old.interval)).collect(),
            title: Change::Keep,
            answers: Added(None),
            description: AddedChange(Change::Keep),
            attendees: Added(None),
            dates: Added(None),
            own_texts: Added(None),
            former_attendees: Added(None),
            intent: Added(Some(Box::new(intent))),
        };
        let change = Command::ChangeSeries { since: Since, change };
        self.world.submit(Actor::Member(self.anna), change).result
    }

    fn expect_visitor(&mut self, day: u64) -> Result<Outcome, Refusal> {
        let expect = MeetingCommand::ExpectVisitor {
            space: self.space,
            person: otto(),
            host: Some(self.anna),
            expected_at: moment(day, 600),
        };
        self.world.submit(Actor::Member(self.anna), expect.into()).result
    }
}

fn draft(label: &str, kind: DeskKind) -> DeskDraft {
    let mut draft = desk_draft(label, None, Point { x: 0, y: 0 });
    draft.spec.kind = kind.stored();
    draft
}

fn person(address: &str) -> Person {
    Person { email: address.parse().ok(), name: None, is_picked: Added(None) }
}

fn otto() -> Guest {
    Guest { name: "Otto".parse().unwrap(), email: OTTO.parse().ok() }
}

fn for_otto() -> NewInfo {
    NewInfo { guest: Some(otto()), ..NewInfo::default() }
}

fn date(day: u64) -> LocalDate {
    local_of(moment(day, 0)).date
}

/// Whole hours, which count from the start of day 2.
fn hours(from: u64, to: u64) -> Interval {
    Interval::new(moment(2, from * 60), moment(2, to * 60)).unwrap()
}

fn cancelling_bookings() -> AccountDetailsChange {
    AccountDetailsChange { cancel_bookings: true, ..AccountDetailsChange::default() }
}

// Suspension and erasure.

#[test]
fn a_suspension_cancels_every_upcoming_booking() {
    let mut office = Office::new();
    office.fill(office.anna, 0..1_100);

    office.change_account(office.anna, true, cancelling_bookings());
    office.pass_minutes(0);

    assert_eq!(office.number_of_bookings(), 0);
}

#[test]
fn a_suspension_spreads_the_emails_of_large_meetings_over_entries() {
    let mut office = Office::new();
    for n in 0..120 {
        let people = (0..50).map(|seat| person(&format!("p{n}-{seat}@example.com")));
        let info = NewInfo { attendees: Added(Some(people.collect())), ..for_otto() };
        office.book_as_staff(office.anna, office.rooms[0], hour(2, n), info);
    }
    office.fill(office.anna, 0..1);
    let before = office.world.index;

    office.change_account(office.anna, true, AccountDetailsChange::default());
    office.pass_minutes(0);

    let counts: Vec<_> = office.events_after(before).map(|events| events.len()).collect();
    assert!(counts.iter().all(|count| *count < 6_000), "{counts:?}");
    assert!(counts.iter().sum::<usize>() > 120 * 50, "{counts:?}");
    assert_eq!(office.number_of_bookings(), 1, "only her own booking stays");
}

#[test]
fn an_erasure_finishes_though_nobody_repeats_the_command() {
    let mut office = Office::new();
    let user = office.world.register("otto");
    office.fill(user, 0..1_100);
    office.invite_otto(0..120);

    office.world.must(Actor::Operator, Command::DeleteUser { user });
    office.pass_minutes(1);

    assert_eq!(office.number_of_bookings(), 120, "only Anna's meetings stay");
    assert_eq!(query::listing_attendee(&office.world.store, user, None, 100).items.len(), 0);
}

#[test]
fn an_erasure_reaches_every_invitation_from_before_the_account() {
    let mut office = Office::new();
    office.invite_otto(0..420);

    office.erase_otto();

    assert_eq!(office.traces_of_otto(), 0);
}

#[test]
fn an_outsiders_many_invitations_leave_nothing_when_they_expire() {
    let mut office = Office::new();
    office.invite_otto(0..420);
    keep_for(&mut office.world, Some(1), None);

    pass_until(&mut office.world, moment(25, 0));

    assert_eq!(office.traces_of_otto(), 0);
    assert!(office.world.store.iter().all(|(key, _)| key[0] != OLDER_INVITATIONS));
}

#[test]
fn an_erasure_reaches_every_series_that_lists_the_address() {
    let mut office = Office::new();
    let boris = office.world.register("boris");
    for day in 2..212 {
        office.make_series(office.anna, office.rooms[0], day, date(day)).unwrap();
        office.make_series(boris, office.rooms[1], day, date(day)).unwrap();
    }

    office.erase_otto();

    assert_eq!(office.traces_of_otto(), 0);
}

#[test]
fn an_erasure_reaches_every_waitlist_entry_that_lists_the_address() {
    let mut office = Office::new();
    let room = office.rooms[0];
    office.world.book(office.anna, room, hours(0, 20));
    for number in 0..21 {
        let user = office.world.register(&format!("u{number}"));
        for n in 0..20 {
            let placement = office.world.place(room, hour(2, n));
            let mut join = commands::join_waitlist(office.hall, Some(room), placement, false);
            if let Command::JoinWaitlist { details, .. } = &mut join {
                let attendees = vec![person(OTTO)];
                **details = Some(Box::new(WaitDetails { attendees, ..WaitDetails::default() }));
            }
            office.world.must(Actor::Member(user), join);
        }
    }

    office.erase_otto();

    assert_eq!(office.traces_of_otto(), 0);
}

#[test]
fn an_account_that_leaves_an_unverified_address_gives_back_every_invitation() {
    let mut office = Office::new();
    let user = office.world.register("otto");
    office.invite_otto(0..420);

    let email = "other@example.com".parse().ok();
    office.change_account(user, false, AccountDetailsChange { email, ..Default::default() });

    assert_eq!(query::attended_by(&office.world.store, user, None, 100).items.len(), 0);
}

// Bookings and meetings.

#[test]
fn a_new_reminder_time_reaches_every_booking() {
    let mut office = Office::new();
    let user = office.anna;
    office.fill(user, 0..520);
    let preferences = Preferences { reminder_minutes: Some(60), ..Preferences::default() };
    let before = office.world.index;

    office
        .world
        .must(Actor::Member(user), MailCommand::SetPreferences { user, preferences }.into());
    pass_until(&mut office.world, moment(30, 0));

    let events = office.events_after(before).flatten();
    assert_eq!(events.filter(|kind| matches!(kind, EventKind::ReminderDue { .. })).count(), 520);
}

#[test]
fn bookings_on_more_days_than_a_year_has_are_all_listed() {
    let mut office = Office::new();
    let Office { space, desks, anna, .. } = office;
    office.world.import(space, (2..452).map(|day| import_row(anna, desks[0], hour(day, 9), 1)));

    let World { store, now, .. } = &office.world;
    let active = Some(BookingStatus::Active);
    let listed =
        all_pages(|before| query::bookings_of_user(store, anna, active, before, 100, *now));

    assert_eq!(listed.len(), 450);
}

#[test]
fn a_reader_can_ask_for_all_invitations_of_a_member() {
    let mut office = Office::new();
    let user = office.world.register("otto");
    office.invite_otto(0..1_010);

    let page = query::attended_by(&office.world.store, user, None, usize::MAX);

    assert_eq!((page.items.len(), page.next), (1_010, None));
}

#[test]
fn a_hosts_visitors_are_limited_for_each_day() {
    let mut office = Office::new();
    for _ in 0..200 {
        office.expect_visitor(2).unwrap();
    }

    assert!(matches!(office.expect_visitor(2), Err(Refusal::Full { max: 200, .. })));
    office.expect_visitor(3).unwrap();
}

#[test]
fn a_request_reaches_the_oldest_of_many_staff() {
    let mut office = Office::with_rules(Rules { approval: Added(Some(())), ..Rules::default() });
    let admin = office.world.register("admin");
    office.world.must(Actor::Operator, Command::SetRoleOf { user: admin, role: Role::Admin });
    let role = Role::FrontDesk(office.world.make_space("other", |_| {}));
    for number in 0..1_000 {
        let user = office.world.register(&format!("u{number}"));
        office.world.must(Actor::Operator, Command::SetRoleOf { user, role });
    }
    let before = office.world.index;

    let booking = office.world.book(office.anna, office.rooms[0], hour(2, 9));

    let email = EventKind::StaffEmailDue { booking, user: admin };
    assert!(office.events_after(before).flatten().any(|kind| kind == email));
}

#[test]
fn a_door_admits_a_guest_in_a_full_space() {
    let mut office = Office::new();
    let Office { space, anna, .. } = office;
    let hall = office.world.make_hall(space, "large");
    let mut rows = Vec::new();
    for batch in 0..10 {
        let drafts = (0..50).map(|n| draft(&format!("L-{batch}-{n}"), DeskKind::Desk));
        for desk in office.world.put_desks(hall, drafts.collect()) {
            let user = office.world.register(&format!("u{}", desk.number()));
            for minute in [0, 10, 20, 30] {
                let time = Interval::new(moment(2, minute), moment(2, minute + 10)).unwrap();
                rows.push(import_row(user, desk, time, 1));
            }
        }
    }
    office.world.import(space, rows);
    let last_desk = office.world.make_desks(office.hall, &["Z-1"])[0];
    office.book_as_staff(anna, last_desk, hour(2, 0), for_otto());

    let settings = DeviceSettings {
        name: "Entrance".parse().unwrap(),
        kind: DeviceKind::Door,
        space,
        desks: Default::default(),
        shows_titles: false,
    };
    let door = Device {
        id: DeviceId::from_number(1),
        settings,
        token: TokenHash::new([1; 32]),
        issued_by: Actor::Operator,
        pairing: None,
        created_at: office.world.now,
    };
    office.world.now = moment(2, 5);

    let rights = query::door_rights(office.world.view(), &door, &OTTO.parse().unwrap());
    assert_eq!(rights.bookings.len(), 1);
}

// The waitlist.

#[test]
fn the_waitlist_keeps_its_order_when_many_bookings_are_cancelled_at_once() {
    let mut office = Office::new();
    let [first, second] = ["boris", "vera"].map(|name| office.world.register(name));
    office.fill(office.anna, 0..65);
    office.wait_for_first_desk(first, hours(64, 65));
    office.wait_for_first_desk(second, hours(63, 65));

    office.change_account(office.anna, true, cancelling_bookings());

    let waits_of = |user| query::waits_of_user(&office.world.store, user).len();
    assert_eq!([waits_of(first), waits_of(second)], [0, 1]);
}

#[test]
fn a_desk_of_another_kind_ends_every_entry_that_waits_for_it() {
    let mut office = Office::new();
    office.fill(office.anna, 0..20);
    for number in 0..6 {
        let user = office.world.register(&format!("u{number}"));
        for n in 0..20 {
            office.wait_for_first_desk(user, hour(2, n));
        }
    }

    office.turn_first_desk_into_a_room();

    assert_eq!(query::waits_of_space(&office.world.store, office.space).count(), 0);
}

// Series.

#[test]
fn a_daily_series_can_leave_out_a_year() {
    let mut office = Office::new();
    let series = office.make_series(office.anna, office.rooms[0], 2, LocalDate::LAST).unwrap();

    let year = Command::CancelSeries {
        series,
        from: Some(moment(10, 0)),
        until: Added(Some(moment(376, 0))),
        days: Added(Some((date(10), date(375)))),
    };
    office.world.must(Actor::Member(office.anna), year);

    assert_eq!(office.intent_of(series).gaps.len(), 366);
}

#[test]
fn a_series_can_change_every_week_of_a_year() {
    let mut office = Office::new();
    let series = office.make_series(office.anna, office.rooms[0], 2, LocalDate::LAST).unwrap();
    let mut intent = office.intent_of(series);
    for number in 1..=52 {
        let from = date(2 + 7 * u64::from(number));
        intent.parts.push(Part { number, from, ..intent.parts[0] });
    }

    office.replace_dates(series, intent, 2..3);

    assert_eq!(office.intent_of(series).parts.len(), 53);
}

#[test]
fn a_long_series_rolls_on_after_its_dates_were_replaced_three_times() {
    let mut office = Office::new();
    let series = office.make_series(office.anna, office.rooms[0], 2, LocalDate::LAST).unwrap();
    for _ in 0..3 {
        let intent = Intent { booked_until: date(101), ..office.intent_of(series) };
        office.replace_dates(series, intent, 2..102);
    }

    let intent = office.intent_of(series);
    let dates = vec![office.new_date(102)];
    let step = RollStep { series, version: intent.version, dates, next: intent.next_roll };
    office.world.must(Actor::System, SeriesCommand::Roll(step).into());

    assert_eq!(office.number_of_bookings(), 101);
}

#[test]
fn a_change_of_a_series_is_refused_if_it_reaches_too_many_bookings() {
    let mut office = Office::new();
    let series = office.make_series(office.anna, office.rooms[0], 2, LocalDate::LAST).unwrap();
    for days in [3..109, 109..215] {
        office.change_series(series, office.intent_of(series), days).unwrap();
    }

    let refused = office.change_series(series, office.intent_of(series), 215..216);

    assert!(matches!(refused, Err(Refusal::Full { max: 212, .. })));
}

#[test]
fn a_desk_refuses_more_rolling_series_than_are_compared() {
    let mut office = Office::new();
    let room = office.rooms[0];
    for day in 2..202 {
        let user = office.world.register(&format!("u{day}"));
        office.make_series(user, room, day, date(day + 1)).unwrap();
    }

    let one_more = office.make_series(office.anna, room, 300, date(301));

    assert!(matches!(one_more, Err(Refusal::Full { max: 200, .. })), "{one_more:?}");
    office.make_series(office.anna, office.rooms[1], 300, date(301)).unwrap();
}

// Commands that would put a timetable out of order.

/// Anna checks in, moves her booking to a later hour, and staff undo the check-in. Its former
/// window then closes.
fn undo_check_in_after_a_move(format: u32) -> (Office, BookingId) {
    let check_in = Some(CheckIn { opens_minutes_before: 15, release_minutes_after: 15 });
    let mut office = Office::with_rules(Rules { check_in, ..Rules::default() });
    office.world.format = format;
    let anna = Actor::Member(office.anna);
    let booking = office.world.book(office.anna, office.desks[0], hours(9, 12));

    // A booking that is checked in keeps its window when it moves.
    office.world.now = moment(2, 8 * 60 + 50);
    office.world.must(anna, Command::CheckIn { booking });
    office.move_to(booking, hours(10, 12)).unwrap();
    office.world.must(Actor::Operator, Command::UndoCheckIn { since: Since, booking });
    office.pass_minutes(30);
    (office, booking)
}

#[test]
fn a_booking_is_not_released_before_its_start() {
    let (office, booking) = undo_check_in_after_a_move(13);
    assert!(office.booking(booking).is_active());
}

#[test]
fn a_no_show_from_before_its_start_cannot_be_cancelled_or_moved() {
    let (mut office, booking) = undo_check_in_after_a_move(12);
    let anna = Actor::Member(office.anna);
    assert!(office.booking(booking).released_at.is_some());

    let cancelled = office.world.submit(anna, commands::cancel(booking)).result;
    assert_eq!(cancelled, Err(Refusal::AlreadyStarted));
    assert_eq!(office.move_to(booking, hours(11, 12)), Err(Refusal::AlreadyStarted));
}

#[test]
fn undoing_an_extension_is_refused_if_the_desk_has_become_a_second_room() {
    let mut office = Office::new();
    let meeting = office.world.book(office.anna, office.rooms[0], hours(9, 10));
    let booking = office.world.book(office.anna, office.desks[0], hours(9, 10));
    office.move_to(booking, hours(9, 11)).unwrap();
    office.turn_first_desk_into_a_room();

    let undone = office.undo_move(booking, hours(9, 10));

    assert_eq!(undone, Err(Refusal::UserAlreadyBooked { booking: meeting }));
}

#[test]
fn undoing_an_end_is_refused_if_the_user_has_another_desk_of_the_former_kind() {
    let mut office = Office::new();
    let booking = office.world.book(office.anna, office.desks[0], hours(9, 12));
    office.world.now = moment(2, 9 * 60 + 30);
    let end = Command::EndBooking {
        since: Since,
        booking,
        ends_at: moment(2, 10 * 60),
        expected_version: None,
        at_once: Added(Some(())),
    };
    office.world.must(Actor::Member(office.anna), end);
    let other = office.world.book(office.anna, office.desks[1], hours(11, 12));
    office.turn_first_desk_into_a_room();

    let undone = office.undo_move(booking, hours(9, 12));

    assert_eq!(undone, Err(Refusal::UserAlreadyBooked { booking: other }));
}

#[test]
fn a_shift_leaves_a_booking_beside_another_of_its_former_kind() {
    let mut office = Office::new();
    let booking = office.world.book(office.anna, office.desks[0], hours(9, 10));
    office.world.book(office.anna, office.desks[1], hours(10, 11));
    office.turn_first_desk_into_a_room();

    office.shift(booking, hours(10, 11));

    assert_eq!(office.booking(booking).interval, hours(9, 10));
}

#[test]
fn a_shift_does_not_make_a_booking_longer_than_a_week() {
    let mut office = Office::new();
    let boris = office.world.register("boris");
    let booking = office.world.book(office.anna, office.desks[0], hours(9, 10));
    office.world.book(boris, office.desks[0], hour(20, 9));

    office.shift(booking, hours(9, 30 * 24));

    assert_eq!(office.booking(booking).interval, hours(9, 10));
}
