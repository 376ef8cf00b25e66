//! Golden bytes of issued invoices, moving in, offices and notice.

use mesto_booking::model::{
    AccountEvent, InvoiceBasis, InvoiceEntry, InvoiceHead, InvoiceLine, InvoicingChange, Item,
    MovedIn, NamedLine, NewInvoice, Payer, Recipient, StatementCommand,
};
use mesto_booking::values::{
    AddedChange, Amount, Change, DeskId, InvoiceId, LocalDate, Month, Since, UserId,
};
use mesto_booking::{Actor, Refusal};

use super::Golden;
use crate::world::World;

/// Invoices with their indexes and names.
const NEW_KINDS: [u8; 6] = [0x98, 0x99, 0x9a, 0x9b, 0x9d, 0xa3];
const USER: UserId = UserId::from_number(0x2_0000);

fn date() -> LocalDate {
    "2026-03-17".parse().unwrap()
}

pub(crate) fn invoice() -> NewInvoice {
    let payer = Payer::Member(USER);
    let line = InvoiceLine {
        owner: payer,
        item: Item::Plan,
        code: Some("RESIDENT".parse().unwrap()),
        subject: "Resident".to_owned(),
        details: vec!["15/31 × 310.00".to_owned()],
        from: date(),
        until: "2026-03-31".parse().unwrap(),
        corrects: None,
        quantity: 100,
        unit_amount: Some(Amount(150_000)),
        account: Some("200".parse().unwrap()),
        tax: Some("VAT 19%".parse().unwrap()),
        price_month: Month::of(date()),
        is_repeated: true,
    };

    NewInvoice {
        head: InvoiceHead {
            payer,
            date: date(),
            due_date: "2026-03-31".parse().unwrap(),
            currency: Default::default(),
            is_early: true,
        },
        recipient: Recipient {
            name: "Анна".to_owned(),
            email: "anna@example.com".to_owned(),
            customer_ref: Some("C-1".parse().unwrap()),
            billing: None,
        },
        staged: Vec::new(),
        entries: vec![InvoiceEntry::Line(Box::new(NamedLine { line, name: None, text: None }))],
    }
}

#[test]
fn issued_invoices_keep_their_bytes() {
    let mut golden = Golden::open("issued");
    let month = Month::of(date());
    let basis = InvoiceBasis { last_invoice: None, first_open: Month::FIRST };
    let early = StatementCommand::IssueEarly { since: Since, invoice: Box::new(invoice()), basis };

    let commands = vec![
        early.clone(),
        StatementCommand::StageInvoice { since: Since, entries: invoice().entries },
        StatementCommand::IssueClosed { since: Since, invoices: vec![invoice()] },
        StatementCommand::FinishIssuing { since: Since, month, revision: 2 },
        StatementCommand::ContinueMovingIn { since: Since },
    ];
    golden.pin("commands", commands);

    let moved_in =
        AddedChange(Change::Set(MovedIn { invoiced_until: date(), answered_on: date() }));
    golden.pin("moved_in", InvoicingChange { moved_in, ..InvoicingChange::default() });

    let mut world = World::new();
    world.must(Actor::Operator, early.into());
    golden.pin_records(&world.store, |byte| NEW_KINDS.contains(&byte));

    let invoice = InvoiceId::from_number(0x9_0000);
    let events = vec![
        AccountEvent::InvoiceIssued { since: Since, invoice, payer: Payer::Member(USER) },
        AccountEvent::OfficeChanged { since: Since, desk: DeskId::from_number(5), from: date() },
        AccountEvent::NoticeEmailDue { since: Since, user: USER, admin: USER },
    ];
    golden.pin("events", events);

    let refusals = vec![
        Refusal::NothingToInvoice(Since),
        Refusal::InvoiceOutdated(Since),
        Refusal::AlreadyInvoiced(Since, month),
        Refusal::NoticeTooEarly(Since, date()),
        Refusal::AlreadyLeaving(Since),
        Refusal::FixedTerm(Since, date()),
        Refusal::RentedByMonth(Since),
    ];
    golden.pin("refusals", refusals);
}
