//! A history with every command and record of standard rates, and of prices as booked.

use mesto_booking::model::{
    AccountDetailsChange, Allowance, Buyer, CodesChange, DeskKinds, DeviceAction, DeviceKind,
    DeviceSettings, ExtraDates, MeetingCommand, MembershipChange, MembershipCommand, NewExtra,
    PassOffer, PayingChange, Price, Rate, Seat, StatementCommand, TeamChange, Unit,
};
use mesto_booking::values::{
    Added, AddedChange, Amount, Change, Code, DeskId, Month, Since, SpaceId, TokenHash,
};
use mesto_booking::{Actor, Command, DedupKey, Envelope, Fingerprint, Outcome};

use crate::commands;
use crate::world::{World, hour, local_of, moment};

pub(crate) fn world(format: u32) -> World {
    let mut world = World { format, ..World::new() };
    let (space, _, desk) = world.make_one_desk();
    let [anna, boris] = ["anna", "boris"].map(|name| world.register(name));
    let today = local_of(moment(1, 0)).date;
    let from = Month::of(today);
    let code: Code = "HOUR".parse().unwrap();
    let kinds = DeskKinds::default();
    let allowance = Allowance { unit: Unit::Hours, amount: Some(1), kinds, overage: true };

    let price = Price {
        since: Since,
        code: code.clone(),
        from,
        amount: Amount(20_000),
        per: None,
        description: None,
        account: None,
        tax: None,
        pass: Added(Some(PassOffer { allowance, valid_days: Some(30) })),
        day_amount: Added(None),
    };
    let rates = vec![Rate { kinds, unit: Unit::Hours, code: code.clone() }];
    let begin = StatementCommand::BeginPricing { since: Since, after: from };
    world.must(Actor::System, begin.into());
    world.must(Actor::Operator, StatementCommand::SetPrice { price: price.clone() }.into());
    world.must(Actor::Operator, StatementCommand::SetRates { since: Since, from, rates }.into());

    let change = TeamChange {
        name: "Acme".parse().ok(),
        allowances: Some(vec![allowance]),
        pays_for_members: Added(Some(PayingChange { pays: true, from })),
        ..TeamChange::default()
    };
    let command =
        MembershipCommand::SaveTeam { since: Since, team: None, change, expected_version: None };
    let Outcome::Team(team) =
        world.must(Actor::Operator, Command::Membership { since: Since, command })
    else {
        panic!("a team is saved");
    };
    let membership = MembershipChange { team: Change::Set(team.id), ..MembershipChange::default() };
    let joining = Command::ChangeUser {
        user: boris,
        role: None,
        disabled: None,
        plan: AddedChange(Change::Keep),
        details: Added(Some(AccountDetailsChange {
            membership,
            ..AccountDetailsChange::default()
        })),
        expected_version: None,
    };
    world.must(Actor::Operator, joining);

    let booking = world.book(anna, desk, hour(2, 9));
    for at in [10, 11] {
        world.book(boris, desk, hour(2, at));
    }
    let codes = CodesChange { own: Change::Set(code.clone()), ..CodesChange::default() };
    let change = TeamChange { codes: Added(Some(codes)), ..TeamChange::default() };
    let team = Some(team.id);
    let command =
        MembershipCommand::SaveTeam { since: Since, team, change, expected_version: None };
    world.must(Actor::Operator, Command::Membership { since: Since, command });

    let dates = ExtraDates::Once(today);
    let extra =
        NewExtra { buyer: Buyer::Booking(booking), code, quantity: 100, dates, own: Added(None) };
    world.must(Actor::Operator, StatementCommand::RecordExtra { since: Since, extra }.into());

    let price = Price { amount: Amount(25_000), ..price };
    world.must(Actor::Operator, StatementCommand::CorrectPrice { since: Since, price }.into());

    let too_little = Envelope {
        step: Default::default(),
        dedup: DedupKey::Node([9; 16]),
        fingerprint: Fingerprint::of(&[]),
        actor: Actor::Member(anna),
        month: Default::default(),
        timing: Default::default(),
        max_amount: Added(Some(Amount(20_000))),
        command: commands::book(desk, world.place(desk, hour(3, 9))),
        draw: None,
    };
    world.submit_bytes(&too_little.encode()).result.unwrap_err();

    let placement = world.place(desk, hour(4, 9));
    let seat = Seat { desk, placement, guest: "anna@example.com".parse().ok() };
    let refused = world.submit(
        Actor::Member(boris),
        Command::CreateGroup { seats: vec![seat], answers: Added(None) },
    );
    let code = if format < 13 { "costs_another_member" } else { "conflicts" };
    assert_eq!(refused.result.unwrap_err().code(), code);

    if format >= 13 {
        refuse_at_display(&mut world, space, desk);
    }
    world
}

/// A display books nothing that has a price.
fn refuse_at_display(world: &mut World, space: SpaceId, desk: DeskId) {
    let token = TokenHash::new([1; 32]);
    let settings = DeviceSettings {
        name: "Tablet".parse().unwrap(),
        kind: DeviceKind::Display,
        space,
        desks: [desk].into(),
        shows_titles: false,
    };
    world.must(Actor::Operator, MeetingCommand::CreateDevice { settings, token }.into());

    let action = DeviceAction::BookNow { desk, placement: world.place(desk, hour(1, 7)) };
    let refused = world.submit(Actor::System, MeetingCommand::AtDevice { token, action }.into());
    assert_eq!(refused.result.unwrap_err().code(), "costs_another_member");
}
