//! A history with issued invoices, a former program, an office and notice.

use mesto_booking::model::{
    DeskChange, DeskKind, InvoiceEntry, InvoiceHead, InvoicingChange, MembershipCommand, MovedIn,
    NewInvoice, Payer, PeriodChange, Point, Price, PricePeriod, StatementCommand, TeamChange,
};
use mesto_booking::rules::statements::{closed, invoices};
use mesto_booking::values::{Added, AddedChange, Amount, Change, DeskId, Month, Since, UserId};
use mesto_booking::{Actor, Command, Outcome, query};

use super::dates::{day, end, membership};
use crate::retention::pass_until;
use crate::world::{World, desk_draft, hour, moment};
use crate::{commands, golden};

#[track_caller]
fn refuse(world: &mut World, actor: Actor, command: Command, code: &str) {
    assert_eq!(world.submit(actor, command).result.unwrap_err().code(), code);
}

pub(super) fn world() -> World {
    let mut world = World::new();
    let (_, _, desk) = world.make_one_desk();
    let anna = world.register("anna");
    let month = Month::of(day(1).date);

    let answer = MovedIn { invoiced_until: day(1).date, answered_on: day(1).date };
    let change = InvoicingChange {
        first_month: Added(Some(month)),
        moved_in: AddedChange(Change::Set(answer)),
        ..InvoicingChange::default()
    };
    let move_in = StatementCommand::ChangeInvoicing { since: Since, from: month, change };
    world.must(Actor::Operator, move_in.into());
    world.must(Actor::System, StatementCommand::ContinueMovingIn { since: Since }.into());

    world.book(anna, desk, hour(3, 9));
    let_an_office(&mut world, desk, anna);
    give_notice(&mut world, anna);
    issue(&mut world, anna, month);
    world
}

fn let_an_office(world: &mut World, beside: DeskId, anna: UserId) {
    let mut draft = desk_draft("Office", None, Point { x: 100, y: 100 });
    draft.spec.kind = DeskKind::Room.stored();
    let hall = query::desk(&world.store, beside).unwrap().hall;
    let office = world.put_desks(hall, vec![draft])[0];

    let price = Price {
        since: Since,
        code: "OFFICE".parse().unwrap(),
        from: Month::of(day(1).date),
        amount: Amount(900_000),
        per: Some(PricePeriod::Month),
        description: None,
        account: None,
        tax: None,
        pass: Added(None),
        day_amount: Added(None),
    };
    world.must(Actor::Operator, StatementCommand::SetPrice { price }.into());

    let change = TeamChange { name: "Acme".parse().ok(), ..TeamChange::default() };
    let save =
        MembershipCommand::SaveTeam { since: Since, team: None, change, expected_version: None };
    let Outcome::Team(team) = world.must(Actor::Operator, membership(save)) else {
        panic!("a team is saved");
    };

    let change = DeskChange {
        today: day(1).date,
        assignment: None,
        active: None,
        code: Change::to("OFFICE".parse().ok()),
        rental: Added(Some(PeriodChange::from_day(Some(team.id), day(6)))),
    };
    let rent = MembershipCommand::ChangeDesk { since: Since, desk: office, change };
    world.must(Actor::Operator, membership(rent));

    let while_vacant = commands::book(office, world.place(office, hour(2, 9)));
    refuse(world, Actor::Member(anna), while_vacant, "not_in_plan");
}

fn give_notice(world: &mut World, anna: UserId) {
    let member = Actor::Member(anna);
    refuse(world, member, end(anna, day(2)), "notice_too_early");
    world.must(member, end(anna, day(200)));
    refuse(world, member, end(anna, day(60)), "already_leaving");
    refuse(world, member, Command::DeleteUser { user: anna }, "fixed_term");
}

fn issue(world: &mut World, anna: UserId, month: Month) {
    let payer = Payer::Member(anna);
    let mut invoice = golden::issued::invoice();
    invoice.head = InvoiceHead { payer, date: day(1).date, ..invoice.head };
    let basis = invoices::basis(&world.store, payer).unwrap();
    let early = |invoice: NewInvoice| {
        StatementCommand::IssueEarly { since: Since, invoice: Box::new(invoice), basis }.into()
    };

    let empty = NewInvoice { entries: Vec::new(), ..invoice.clone() };
    refuse(world, Actor::Operator, early(empty), "nothing_to_invoice");

    let mut covering = invoice.clone();
    let line = closed::lines_now(world.view(), payer, month).unwrap().lines.remove(0);
    covering.entries.push(InvoiceEntry::Covers { owner: payer, month, line: Box::new(line) });
    world.must(Actor::Operator, early(covering));
    refuse(world, Actor::Operator, early(invoice.clone()), "unavailable");

    let change = InvoicingChange { first_month: Added(Some(month.next())), ..Default::default() };
    let elsewhere = StatementCommand::ChangeInvoicing { since: Since, from: month, change };
    refuse(world, Actor::Operator, elsewhere.into(), "already_invoiced");

    pass_until(world, moment(40, 0));
    world.must(Actor::Operator, StatementCommand::Close { month }.into());

    let stage = StatementCommand::StageInvoice { since: Since, entries: invoice.entries.clone() };
    invoice.staged = vec![world.submit(Actor::System, stage.into()).index];
    invoice.head.is_early = false;
    for command in [
        StatementCommand::IssueClosed { since: Since, invoices: vec![invoice] },
        StatementCommand::FinishIssuing { since: Since, month, revision: 0 },
    ] {
        world.must(Actor::System, command.into());
    }
}
