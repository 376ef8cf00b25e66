//! A company pays for a member who books at a standard rate, while the price changes.

use mesto_booking::Actor;
use mesto_booking::model::StatementCommand;
use mesto_booking::values::Since;
use serde_json::{Value, json};

use super::annex::{SLOT, call};
use super::identity::text;
use super::{Client, instant};

impl Client {
    /// The company is invoiced the amount that the booking was confirmed with, across changes of
    /// the leader and of the price.
    pub(super) async fn book_at_a_rate(&mut self) -> Option<()> {
        // No other story books parking, so the rate changes nothing for them.
        let as_parking =
            |space: &mut Value| space["halls"][0]["desks"][0]["kind"] = "parking".into();
        let annex = self.annex_with(as_parking).await?;
        let (member, as_member) = self.somebody("driver").await?;
        let code = member.split('@').next()?;
        let month = &instant(SLOT)[..7];

        // The leader sends this after an upgrade. A second one must change nothing.
        let begin = StatementCommand::BeginPricing { since: Since, after: month.parse().ok()? };
        self.propose_as(Actor::System, begin.into()).await?;

        let price = format!("admin/prices/{code}");
        for amount in ["4", "5"] {
            self.order(call("PUT", &price).body(json!({"amount": amount, "from": month}))).await?;
        }
        let rates = json!({"rates": [{"kinds": ["parking"], "unit": "hours", "code": code}]});
        self.order(call("PATCH", "admin/invoicing").body(rates)).await?;

        let hour = json!({"kinds": ["parking"], "unit": "hours", "amount": 1, "overage": true});
        let company = json!({"name": &*self.key(), "allowances": [hour], "pays_for_members": true});
        let company =
            text(&self.order(call("POST", "admin/teams").body(company)).await?.body, "id");
        let joining = json!({"team": company});
        self.order(call("PATCH", &format!("admin/users/{member}")).body(joining)).await?;

        let book = |max_amount: &str| {
            let body = json!({
                "desk": annex.desks[0], "starts_at": instant(SLOT), "ends_at": instant(SLOT + 3),
                "max_amount": max_amount,
            });
            call("POST", "bookings").body(body).token(&as_member)
        };
        self.switch();
        // A cluster that was upgraded in this month has no amounts yet, and books it.
        if let Some(booking) = self.body_of(book("9.99")).await {
            if booking["amount"] == "10.00" {
                self.clients.shared.fail("prices", format!("{member} pays more than was agreed"));
            }
            return Some(());
        }
        let booking = self.body_of(book("10")).await?;
        booking.get("amount")?;

        self.switch();
        self.order(call("PUT", &price).body(json!({"amount": "50"}))).await?;

        self.switch();
        let statement = self.order(call("GET", &format!("admin/statements/{month}"))).await?;
        let lines = statement.body["lines"].as_array()?.iter();
        let own =
            lines.filter(|line| line["payer"] == *company && line["item"] == "team_allowance");
        let amounts: Vec<Value> = own.map(|line| line["amount"].clone()).collect();
        if amounts != ["10.00"] || booking["amount"] != "10.00" || booking["paid_by"] != *company {
            let what = format!("{company} is invoiced {amounts:?} for {booking}");
            self.clients.shared.fail("prices", what);
        }
        Some(())
    }
}
