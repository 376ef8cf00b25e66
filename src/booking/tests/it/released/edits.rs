//! A history in which every field that a command can clear is set, then kept, then cleared.
//!
//! Keeping and clearing differ in one byte, and only a field that has a value shows the difference.

use mesto_booking::model::{
    AccessCommand, AccountDetailsChange, AccountingChange, Assertion, BillingChange,
    BrandingChange, CheckIn, CodesChange, Color, DatedChange, DeskChange, DeskDraft, DeskKind,
    DetailsChange, EventKinds, GuestChange, ImageOwner, Length, Lengths, MeetingCommand,
    MembershipChange, MembershipCommand, MoveTo, NextPlan, NextTeam, Payer, PeriodChange,
    PersonChange, PlanChange, Point, PrivateKey, ProfileChange, Program, ProviderSignIn,
    RetentionChange, Role, RoomChange, RoomLimits, RotationCommand, SeriesChange, Size, SsoCommand,
    StatementCommand, TeamChange, WebhookCommand, Wrappable, ZoneDraft, ZoneRules,
};
use mesto_booking::rules::memberships::month;
use mesto_booking::values::{
    Added, AddedChange, Change, DeskId, HallId, KeySecret, MembershipPlanId, Month, Since, SpaceId,
    TeamId, TokenHash, UserId,
};
use mesto_booking::{Actor, Command, Outcome, query};

use super::customers::book_for;
use super::dates::{day, membership};
use super::features::upload;
use crate::{
    golden::sso::settings,
    scenario::group_and_series::daily,
    world::{World, desk_draft, hall_draft, hour, moment},
};

const STAFF: Actor = Actor::Operator;
const CHECK_IN: CheckIn = CheckIn { opens_minutes_before: 5, release_minutes_after: 10 };

#[derive(Clone, Copy)]
enum Step {
    Set,
    Keep,
    Clear,
}

const STEPS: [Step; 3] = [Step::Set, Step::Keep, Step::Clear];

impl Step {
    /// The value of a command's field in this step.
    fn of<T>(self, value: T) -> Change<T> {
        match self {
            Step::Set => Change::Set(value),
            Step::Keep => Change::Keep,
            Step::Clear => Change::Clear,
        }
    }
}

pub(super) fn world() -> World {
    let mut world = World::new();
    let (space, hall, desk) = world.make_one_desk();
    let [anna, boris, clara] = ["anna", "boris", "clara"].map(|name| world.register(name));

    let plan = plan(&mut world);
    let team = team(&mut world);
    account(&mut world, anna, plan, team);
    next_terms(&mut world, anna, plan, team);
    dated_terms(&mut world, boris, plan, team);
    assignment(&mut world, boris, desk);
    provider(&mut world, plan, team);

    let room = room(&mut world, hall);
    room_limits(&mut world, room);
    zone_rules(&mut world, space);
    texts(&mut world, clara, room);

    site_settings(&mut world, plan);
    branding(&mut world);
    webhook(&mut world);

    lengths_in_minutes(&mut world, room);
    accounting(&mut world);
    member_billing(&mut world, clara);
    outside_customer(&mut world, room);
    world
}

fn plan(world: &mut World) -> MembershipPlanId {
    let mut plan = None;
    for step in STEPS {
        let codes = CodesChange { own: step.of("FLEX".parse().unwrap()), ..CodesChange::default() };
        let change = PlanChange {
            name: "Flex".parse().ok(),
            hours_per_month: step.of(40),
            codes: Added(Some(codes)),
            ..PlanChange::default()
        };
        let save = MembershipCommand::SavePlan { plan, change, expected_version: None };
        let Outcome::MembershipPlan(saved) = world.must(STAFF, membership(save)) else {
            panic!("a plan is saved");
        };
        plan = Some(saved.id);
    }
    plan.unwrap()
}

fn team(world: &mut World) -> TeamId {
    let mut team = None;
    for step in STEPS {
        let codes = CodesChange { own: step.of("TEAM".parse().unwrap()), ..CodesChange::default() };
        let change = TeamChange {
            name: "Acme".parse().ok(),
            from: AddedChange(step.of(day(2).date)),
            until: AddedChange(step.of(day(90).date)),
            codes: Added(Some(codes)),
            customer_ref: AddedChange(step.of("C-1".parse().unwrap())),
            billing_email: AddedChange(step.of("bills@example.org".parse().unwrap())),
            billing: Added(Some(billing(step))),
            ..TeamChange::default()
        };
        let save =
            MembershipCommand::SaveTeam { since: Since, team, change, expected_version: None };
        let Outcome::Team(saved) = world.must(STAFF, membership(save)) else {
            panic!("a team is saved");
        };
        team = Some(saved.id);
    }
    team.unwrap()
}

fn change_terms(user: UserId, membership: MembershipChange) -> Command {
    let details = AccountDetailsChange { membership, ..AccountDetailsChange::default() };
    Command::ChangeUser {
        user,
        role: None,
        disabled: None,
        plan: AddedChange(Change::Keep),
        details: Added(Some(details)),
        expected_version: None,
    }
}

fn account(world: &mut World, user: UserId, plan: MembershipPlanId, team: TeamId) {
    for step in STEPS {
        let details = AccountDetailsChange {
            display_name: step.of("Anna".parse().unwrap()),
            phone: step.of("+7 812 555-01-00".parse().unwrap()),
            note: step.of("Has a key".parse().unwrap()),
            customer_ref: AddedChange(step.of("C-2".parse().unwrap())),
            billing: Added(Some(billing(step))),
            membership: MembershipChange { team: step.of(team), ..MembershipChange::default() },
            ..AccountDetailsChange::default()
        };
        let change = Command::ChangeUser {
            user,
            role: None,
            disabled: None,
            plan: AddedChange(step.of(plan)),
            details: Added(Some(details)),
            expected_version: None,
        };
        world.must(STAFF, change);
    }

    for step in STEPS {
        let change = ProfileChange {
            display_name: step.of("Anya".parse().unwrap()),
            show_on_plan: Some(true),
            bookable_by_others: None,
        };
        let change = Command::ChangeProfile { since: Since, user, change, expected_version: None };
        world.must(Actor::Member(user), change);
    }
}

fn next_terms(world: &mut World, user: UserId, plan: MembershipPlanId, team: TeamId) {
    let from = Month::of(day(1).date).next();
    let starts_at = month::in_utc(from).unwrap().starts();
    let next_plan = NextPlan { plan: Some(plan), from, starts_at };
    let next_team = NextTeam { team: Some(team), is_manager: false, from, starts_at };

    for step in STEPS {
        let change = MembershipChange {
            next_plan: step.of(next_plan),
            next_team: AddedChange(step.of(next_team)),
            ..MembershipChange::default()
        };
        world.must(STAFF, change_terms(user, change));
    }
}

/// Sets, keeps and clears the end of a period, and then clears what the period is of.
fn periods<Id: Copy>(id: Id) -> [PeriodChange<Id>; 4] {
    [
        (Step::Set, Some(2), Step::Set),
        (Step::Keep, Some(3), Step::Keep),
        (Step::Keep, None, Step::Clear),
        (Step::Clear, Some(10), Step::Keep),
    ]
    .map(|(of_id, start, of_end)| PeriodChange {
        id: of_id.of(id),
        start: start.map(day),
        end: of_end.of(day(40)),
    })
}

fn dated_terms(world: &mut World, user: UserId, plan: MembershipPlanId, team: TeamId) {
    for (plan, team) in periods(plan).into_iter().zip(periods(team)) {
        let dated = DatedChange { today: day(1).date, plan: Some(plan), team: Some(team) };
        let change = MembershipChange { dated: Added(Some(dated)), ..MembershipChange::default() };
        world.must(STAFF, change_terms(user, change));
    }
}

fn assignment(world: &mut World, owner: UserId, desk: DeskId) {
    for (period, step) in periods(owner).into_iter().zip(STEPS.into_iter().cycle()) {
        let change = DeskChange {
            today: day(1).date,
            assignment: Some(period),
            active: None,
            code: step.of("DESK".parse().unwrap()),
            rental: Default::default(),
        };
        world.must(STAFF, membership(MembershipCommand::ChangeDesk { since: Since, desk, change }));
    }
}

fn provider(world: &mut World, plan: MembershipPlanId, team: TeamId) {
    let mut provider = None;
    for (step, number) in STEPS.into_iter().zip(1..) {
        let mut settings = settings();
        settings.plans = vec![("flex".to_owned(), Some(plan))];
        let save = SsoCommand::SaveProvider {
            provider,
            settings: Box::new(settings),
            client_secret: step.of(PrivateKey::new(vec![7; 20]).into()),
        };
        let Outcome::Provider(saved) = world.must(STAFF, save.into()) else {
            panic!("a provider is saved");
        };
        provider = Some((saved.id, saved.version));

        let sign_in = ProviderSignIn {
            assertion: Assertion {
                provider: saved.id,
                provider_version: saved.version,
                subject: "1".to_owned(),
                email: "dina@a.b".parse().ok(),
                name: None,
                role: None,
                plan: step.of(plan),
                team: AddedChange(step.of(team)),
                signed_in_as: None,
                invite: Added(None),
            },
            other_admin: None,
            refresh_token_hash: TokenHash::new([number; 32]),
            ttl_ms: 60_000,
            label: None,
            factor: None,
        };
        world.must(Actor::System, SsoCommand::SignIn(Box::new(sign_in)).into());
    }
}

fn room(world: &mut World, hall: HallId) -> DeskId {
    let mut id = None;
    for step in STEPS {
        let mut draft = DeskDraft { id, ..desk_draft("R-1", None, Point { x: 300, y: 200 }) };
        draft.spec.kind = DeskKind::Room.stored();
        draft.spec.capacity = AddedChange(step.of(6));
        draft.spec.size = AddedChange(step.of(Size { width: 200, height: 100 }));
        id = Some(world.put_desks(hall, vec![draft])[0]);
    }

    let desk = id.unwrap();
    let photo = upload(world, ImageOwner::Room(Since, desk), 1);
    for step in STEPS {
        let change = RoomChange {
            description: step.of("Bright".parse().unwrap()),
            photo: step.of(photo),
            approval: step.of(true),
            public_requests: step.of(false),
            ..RoomChange::default()
        };
        let code = AddedChange(step.of("ROOM".parse().unwrap()));
        world.must(STAFF, Command::ChangeRoom { since: Since, desk, change, code });
    }
    desk
}

/// Here and in [`zone_rules`], the three steps store a limit, inherit it, and store "no limit".
fn room_limits(world: &mut World, desk: DeskId) {
    for step in STEPS {
        let limits = RoomLimits {
            lengths: Lengths {
                longest: Length::of_slots(step.of(4)),
                shortest: Length::of_slots(step.of(2)),
            },
            hours_per_day: AddedChange(step.of(6)),
            check_in: step.of(CHECK_IN).new_value(),
            ..RoomLimits::default()
        };
        let change = RoomChange { limits: Added(Some(limits)), ..RoomChange::default() };
        world.must(
            STAFF,
            Command::ChangeRoom { since: Since, desk, change, code: AddedChange(Change::Keep) },
        );
    }
}

fn lengths_in_minutes(world: &mut World, desk: DeskId) {
    for step in STEPS {
        let lengths = Lengths {
            longest: Length::new(Change::Keep, step.of(240)),
            shortest: Length::new(Change::Keep, step.of(120)),
        };
        let limits = RoomLimits { lengths, ..RoomLimits::default() };
        let change = RoomChange { limits: Added(Some(limits)), ..RoomChange::default() };
        let code = AddedChange(Change::Keep);
        world.must(STAFF, Command::ChangeRoom { since: Since, desk, change, code });
    }
}

fn zone_rules(world: &mut World, space: SpaceId) {
    let mut hall = None;
    let mut zone = None;
    for step in STEPS {
        let rules = ZoneRules {
            lengths: Lengths {
                longest: Length::of_slots(step.of(4)),
                shortest: Length::of_slots(step.of(2)),
            },
            open_bookings_per_user: step.of(3).new_value(),
            hours_per_week: step.of(20).new_value(),
            hours_per_day: AddedChange(step.of(6)),
            check_in: step.of(CHECK_IN).new_value(),
            slot_minutes: Added(step.of(30).new_value()),
            book_running_slot: Added(step.of(true).new_value()),
            approval: Added(step.of(true).new_value()),
            public_requests: Added(step.of(false).new_value()),
            questions: Added(step.of(Vec::new()).new_value()),
            ..ZoneRules::default()
        };
        let mut draft = hall_draft("attic");
        let name = "Quiet".parse().unwrap();
        draft.zones = vec![ZoneDraft { id: zone, name, kind: "quiet".parse().unwrap(), rules }];

        let (saved, zones) = world.put_hall(space, hall, draft);
        hall = Some(saved);
        zone = Some(zones[0]);
    }
}

fn texts(world: &mut World, user: UserId, desk: DeskId) {
    let organiser = Actor::Member(user);
    let booking = world.book(user, desk, hour(2, 9));
    for step in STEPS {
        let change = DetailsChange {
            title: step.of("Planning".parse().unwrap()),
            description: AddedChange(step.of("Agenda".parse().unwrap())),
            attendees: Some(Vec::new()),
            ..DetailsChange::default()
        };
        let change =
            MeetingCommand::ChangeDetails { booking, change, expected_version: None, to: None };
        world.must(organiser, change.into());
    }

    let occurrences = Vec::from([3, 4].map(|day| world.place(desk, hour(day, 9))));
    let create = Command::CreateSeries {
        for_user: None,
        desk,
        rule: daily(&occurrences),
        occurrences,
        answers: Added(None),
        details: Added(None),
    };
    let Outcome::Series { series, bookings } = world.must(organiser, create) else {
        panic!("a series is created");
    };
    for step in STEPS {
        let moves = bookings.iter().map(|booking| {
            let placed_from = query::booking(&world.store, booking.id).unwrap().version;
            let placement = world.place(desk, booking.interval);
            (booking.id, MoveTo { desk: None, placement, placed_from })
        });
        let change = SeriesChange {
            series: series.id,
            from: moment(1, 0),
            moves: moves.collect(),
            title: step.of("Stand-up".parse().unwrap()),
            description: AddedChange(step.of("Round".parse().unwrap())),
            answers: Added(None),
            attendees: Added(None),
            dates: Added(None),
            former_attendees: Added(None),
            intent: Added(None),
            own_texts: Added(None),
        };
        world.must(organiser, Command::ChangeSeries { since: Since, change });
    }
}

fn site_settings(world: &mut World, plan: MembershipPlanId) {
    for step in STEPS {
        let retention = RetentionChange {
            guest_retention_days: None,
            anonymize_after_days: step.of(400),
            invoice_names_days: Added(None),
        };
        let origins = step.of("https://example.com".parse().unwrap()).new_value();
        let change = AccessCommand::ChangeSettings {
            front_desk_changes_amounts: Default::default(),
            registration: None,
            verify_email: None,
            language: None,
            expected_version: None,
            refuse_common_passwords: Added(None),
            retention: Added(Some(retention)),
            front_desk_sees_members: Added(None),
            default_plan: AddedChange(step.of(plan)),
            legal_links: Added(None),
            allowed_origins: Added(origins.map(Vec::from_iter)),
        };
        world.must(STAFF, change.into());
    }
}

fn branding(world: &mut World) {
    let logo = upload(world, ImageOwner::Logo, 2);
    for step in STEPS {
        let change = BrandingChange {
            name: step.of("Hub".parse().unwrap()),
            accent: step.of(Color([1, 2, 3])),
            logo: step.of(logo),
            expected_version: None,
        };
        world.must(STAFF, Command::ChangeBranding { since: Since, change });
    }
}

fn webhook(world: &mut World) {
    let key = Wrappable::Clear(KeySecret::new([4; 32]));
    world.must(STAFF, RotationCommand::WebhookKey { key }.into());

    let url = "https://example.com/hook".parse().unwrap();
    world.must(STAFF, WebhookCommand::Create { space: None, url, kinds: None }.into());
    let webhook = query::webhooks(&world.store)[0].id;

    for step in STEPS {
        let change = WebhookCommand::Change {
            webhook,
            url: None,
            kinds: step.of(EventKinds::named(["booked", "membership_paused"]).unwrap()),
            enabled: Some(true),
            expected_version: None,
        };
        world.must(STAFF, change.into());
    }
}

fn accounting(world: &mut World) {
    for step in STEPS {
        let change = AccountingChange {
            program: step.of(Program::Xero),
            account: step.of("200".parse().unwrap()),
            tax: step.of("VAT".parse().unwrap()),
            number_prefix: step.of("F-".parse().unwrap()),
            next_number: step.of(212),
        };
        world.must(STAFF, StatementCommand::ChangeAccounting { since: Since, change }.into());
    }

    // Clearing the number ends the sequence, which hides what becomes of its prefix.
    for step in STEPS {
        let number_prefix = step.of("G-".parse().unwrap());
        let change = AccountingChange { number_prefix, ..AccountingChange::default() };
        world.must(STAFF, StatementCommand::ChangeAccounting { since: Since, change }.into());
    }
}

fn billing(step: Step) -> BillingChange {
    BillingChange {
        name: step.of("Roth KG".parse().unwrap()),
        address: step.of("Kanalweg 12\nBerlin".parse().unwrap()),
        vat_number: step.of("DE1".parse().unwrap()),
        reference: step.of("PO-7".parse().unwrap()),
    }
}

fn member_billing(world: &mut World, user: UserId) {
    let payer = Payer::Member(user);
    for step in STEPS {
        let change = StatementCommand::ChangeBilling { since: Since, payer, change: billing(step) };
        world.must(STAFF, change.into());
    }
}

fn outside_customer(world: &mut World, desk: DeskId) {
    let clerk = world.register("clerk");
    world.must(STAFF, Command::SetRoleOf { user: clerk, role: Role::Admin });
    let clerk = Actor::Member(clerk);
    let (booking, customer) = book_for(world, clerk, "School", desk, hour(5, 9));

    for step in STEPS {
        let email = step.of("office@example.org".parse().unwrap());
        let change = StatementCommand::ChangeCustomer {
            since: Since,
            customer,
            person: PersonChange { name: "School".parse().ok(), email },
            billing: Some(billing(step)),
        };
        world.must(clerk, change.into());
    }

    for step in STEPS {
        let email = step.of("teacher@example.org".parse().unwrap());
        let person = PersonChange { name: "School".parse().ok(), email };
        let guest = GuestChange { person, customer: None };
        let change = DetailsChange { guest: Added(Some(guest)), ..DetailsChange::default() };
        let change =
            MeetingCommand::ChangeDetails { booking, change, expected_version: None, to: None };
        world.must(clerk, change.into());
    }
}
