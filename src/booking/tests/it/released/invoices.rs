//! A history with fees in advance, credits, billing details and numbers of invoices.

use mesto_booking::model::{
    AccountingChange, BillingChange, Buyer, ExtraDates, InvoicingChange, MembershipCommand,
    NewExtra, OwnPrice, Payer, Program, StatementCommand, TeamChange,
};
use mesto_booking::values::{Added, Amount, Change, Month, Since, UserId};
use mesto_booking::{Actor, Command, Outcome};

use crate::retention::pass_until;
use crate::world::{World, local_of, moment};

pub(crate) fn world(format: u32) -> World {
    let mut world = World { format, ..World::new() };
    let anna = world.register("anna");
    let today = local_of(moment(1, 0)).date;
    let month = Month::of(today);
    world.must(Actor::System, Command::IndexHistory { since: Since });
    let record = StatementCommand::RecordSales { after: UserId::NOBODY, passes: Vec::new() };
    world.must(Actor::System, record.into());
    world.must(Actor::System, StatementCommand::BeginPricing { since: Since, after: month }.into());

    let settings = InvoicingChange {
        fees_in_advance: Added(Some(true)),
        first_month: Added(Some(month)),
        ..InvoicingChange::default()
    };
    let accounting = AccountingChange {
        program: Change::Set(Program::Xero),
        account: Change::Set("200".parse().unwrap()),
        tax: Change::Set("VAT".parse().unwrap()),
        number_prefix: Change::Set("F-".parse().unwrap()),
        next_number: Change::Set(212),
    };
    let billing = BillingChange {
        name: Change::Set("Roth KG".parse().unwrap()),
        address: Change::Set("Kanalweg 12\nBerlin".parse().unwrap()),
        vat_number: Change::Set("DE1".parse().unwrap()),
        reference: Change::Set("PO-7".parse().unwrap()),
    };
    let payer = Payer::Member(anna);
    for command in [
        StatementCommand::ChangeInvoicing { since: Since, from: month, change: settings },
        StatementCommand::ChangeAccounting { since: Since, change: accounting },
        StatementCommand::ChangeBilling { since: Since, payer, change: billing.clone() },
    ] {
        world.must(Actor::Operator, command.into());
    }

    let name = "Acme".parse().ok();
    let change = TeamChange { name, billing: Added(Some(billing)), ..TeamChange::default() };
    let command =
        MembershipCommand::SaveTeam { since: Since, team: None, change, expected_version: None };
    let Outcome::Team(team) =
        world.must(Actor::Operator, Command::Membership { since: Since, command })
    else {
        panic!("a team is saved");
    };

    for buyer in [Buyer::User(anna), Buyer::Team(team.id)] {
        let own = OwnPrice { description: "Discount".parse().unwrap(), amount: Amount(-20_000) };
        let extra = NewExtra {
            buyer,
            code: "CREDIT".parse().unwrap(),
            quantity: 100,
            dates: ExtraDates::Monthly { from: today, until: None },
            own: Added(Some(own)),
        };
        world.must(Actor::Operator, StatementCommand::RecordExtra { since: Since, extra }.into());
    }

    pass_until(&mut world, moment(40, 0));
    world.must(Actor::Operator, StatementCommand::Close { month }.into());
    world
}
