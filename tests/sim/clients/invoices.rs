//! Invoices get fees in advance, credits and numbers, while the leader changes.

use std::collections::BTreeSet;

use mesto_booking::Actor;
use mesto_booking::model::{BillingChange, StatementCommand};
use mesto_booking::values::{Change, Since};
use serde_json::{Value, json};

use super::annex::{SLOT, call};
use super::statements::PAST;
use super::{Client, instant};

/// No other story has a fee in this month, so fees in advance change nothing for them.
const FAR: u64 = SLOT + 200 * 24;

impl Client {
    pub(super) async fn invoice_in_sequence(&mut self) -> Option<()> {
        let (member, _) = self.somebody("payer").await?;
        let far_month = &instant(FAR)[..7];
        let past = &instant(PAST)[..10];

        let settings = json!({"fees_in_advance": true, "from": far_month, "number_prefix": "S-"});
        self.order(call("PATCH", "admin/invoicing").body(settings)).await?;
        let billing = json!({"billing": {"name": "Roth KG"}});
        let account =
            self.order(call("PATCH", &format!("admin/users/{member}")).body(billing)).await?;
        let payer = account.body["id"].as_str()?.parse().ok()?;
        let change = BillingChange { name: Change::Clear, ..BillingChange::default() };
        let command = StatementCommand::ChangeBilling { since: Since, payer, change };
        self.propose_as(Actor::Operator, command.into()).await?;

        for (field, date) in [("date", past.to_owned()), ("from", format!("{far_month}-01"))] {
            let credit =
                json!({"user": member, "unit_amount": "-20", "description": "Noise", field: date});
            self.order(call("POST", "admin/sales").body(credit)).await?;
            self.switch();
        }

        let statement = self.order(call("GET", &format!("admin/statements/{far_month}"))).await?;
        let lines = statement.body["lines"].as_array()?.iter();
        let own = lines.filter(|line| line["email"] == *member && line["item"] == "extra");
        let amounts: Vec<_> = own.map(|line| line["amount"].clone()).collect();
        if amounts != ["-20.00", "-20.00"] {
            self.clients.shared.fail("invoices", format!("{member} is invoiced {amounts:?}"));
        }

        self.issue_twice(&account.body["id"], &member, past).await?;

        self.switch();
        let closed =
            self.order(call("POST", &format!("admin/statements/{}/close", &past[..7]))).await?;
        if !has_numbers_in_sequence(closed.body["lines"].as_array()?) {
            self.clients
                .shared
                .fail("invoices", format!("the numbers are wrong in {}", closed.body));
        }
        Some(())
    }

    /// Issues a payer's invoice through one node, and finds nothing left through another.
    async fn issue_twice(&mut self, payer: &Value, member: &str, past: &str) -> Option<()> {
        let issue = || call("POST", "admin/invoices").body(json!({"payer": payer}));
        self.order(issue()).await?;
        self.switch();
        if let Some(again) = self.order(issue()).await {
            let fault = format!("{member} is invoiced again: {}", again.body);
            self.clients.shared.fail("invoices", fault);
        }

        // Only a space of hundreds of payers, or an invoice of hundreds of lines, sends these.
        let stage = StatementCommand::StageInvoice { since: Since, entries: Vec::new() };
        for command in [stage, StatementCommand::ContinueMovingIn { since: Since }] {
            self.propose_as(Actor::System, command.into()).await?;
        }

        // The closing then has an invoice to issue.
        let charge =
            json!({"user": member, "unit_amount": "5", "description": "Key", "date": past});
        self.order(call("POST", "admin/sales").body(charge)).await.map(drop)
    }
}

/// Whether each number has one recipient, and none is left out.
fn has_numbers_in_sequence(lines: &[Value]) -> bool {
    let numbered = lines.iter().filter_map(|line| {
        let number: u32 = line["invoice_number"].as_str()?.strip_prefix("S-")?.parse().ok()?;
        Some((number, line["paid_by"].as_str().or(line["payer"].as_str())))
    });
    let invoices: Vec<_> = numbered.collect::<BTreeSet<_>>().into_iter().collect();
    invoices.windows(2).all(|pair| pair[0].0 + 1 == pair[1].0)
}
