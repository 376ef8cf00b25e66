//! Golden bytes of prices, the settings of invoices, and extras.

use mesto_booking::Command;
use mesto_booking::model::{
    AccountEvent, Buyer, Extra, ExtraDates, Invoicing, InvoicingChange, InvoicingHistory, Item,
    NewExtra, Payer, PayingChange, PayingMonths, Price, PricePeriod, StatementCommand, TeamChange,
};
use mesto_booking::values::{
    Added, AddedChange, Amount, Change, Code, ExtraId, LocalDate, Month, Since, UserId,
};

use super::Golden;

#[test]
fn prices_and_extras_keep_their_bytes() {
    let mut golden = Golden::open("prices");
    let code: Code = "LOCKER".parse().unwrap();
    let date: LocalDate = "2027-03-25".parse().unwrap();
    let from = Month::of(date);
    let currency = "EUR".parse().unwrap();

    let price = Price {
        pass: Added(None),
        day_amount: Added(None),
        since: Since,
        code: code.clone(),
        from,
        amount: Amount(10_500),
        per: Some(PricePeriod::Month),
        description: "Locker".parse().ok(),
        account: "200".parse().ok(),
        tax: "VAT".parse().ok(),
    };
    golden.pin("price", price.clone());
    let change = InvoicingChange {
        currency: Some(currency),
        due_days: Some(30),
        prorate: Some(true),
        ..InvoicingChange::default()
    };
    golden.pin(
        "invoicing",
        InvoicingHistory([(from, change.applied_to(Invoicing::default()))].into()),
    );

    let id = ExtraId::from_number(2);
    let user = UserId::from_number(1);
    let payer = Payer::Member(user);
    let dates = ExtraDates::Monthly { from: date, until: Some(date) };
    let name = price.description.clone();
    let extra = Extra {
        booking: Added(None),
        own_price: Added(None),
        knows_booking: Added(None),
        follows_booking: Added(None),
        since: Since,
        id,
        payer,
        code: code.clone(),
        name,
        quantity: 150,
        dates,
        space: None,
        returns_to: Default::default(),
    };
    golden.pin("extra", extra.clone());
    golden.pin("extra_that_follows", Extra { follows_booking: Added(Some(())), ..extra });
    golden.pin("items", vec![Item::Extra(Since, id), Item::MonthlyExtra(Since, id)]);

    let dates = ExtraDates::Once(date);
    let extra = NewExtra {
        buyer: Buyer::User(user),
        code: code.clone(),
        quantity: 100,
        dates,
        own: Added(None),
    };
    let commands = [
        StatementCommand::SetPrice { price },
        StatementCommand::RemovePrice { since: Since, code, from },
        StatementCommand::ChangeInvoicing { since: Since, from, change },
        StatementCommand::RecordExtra { since: Since, extra },
        StatementCommand::EndExtra { since: Since, extra: id, until: Some(date) },
        StatementCommand::RemoveExtra { since: Since, extra: id },
    ];
    golden.pin("commands", commands.map(Command::from).to_vec());

    let billing = TeamChange {
        pays_for_members: Added(Some(PayingChange { pays: true, from })),
        billing_email: AddedChange(Change::to("pay@example.com".parse().ok())),
        ..TeamChange::default()
    };
    golden.pin("billing", billing);
    golden.pin("paying_months", Added::<11, _>(Some(PayingMonths(vec![from, from.next()]))));

    let events = vec![
        AccountEvent::PriceChanged {
            since: Since,
            from,
            amount: Some((Amount(10_500), currency)),
            code: Added(None),
        },
        AccountEvent::InvoicingChanged { since: Since, from },
        AccountEvent::ExtraSaved { since: Since, extra: id, payer },
        AccountEvent::ExtraRemoved { since: Since, extra: id, payer },
    ];
    golden.pin("events", events);
}
