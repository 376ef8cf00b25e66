//! A closed month, and the mistakes that are found in it.
//!
//! Each story checks the hours of a member of its own. Staff also book against the rules, and sell
//! extras.

use serde_json::{Value, json};

use super::annex::{SLOT, call};
use super::identity::text;
use super::{Client, instant};

/// A slot in the middle of the month before the one in which the simulation runs.
pub(super) const PAST: u64 = SLOT - 21 * 24;
/// One in the month before that, so that closing takes more than one step.
const EARLIER: u64 = PAST - 28 * 24;

impl Client {
    /// Staff book a whole week for an outside customer, in a space that is open for an hour a week.
    /// Through any node, the last hour of that week is then taken.
    pub(super) async fn book_anyway(&mut self) -> Option<()> {
        let rarely_open = json!({"mon": [["09:00", "10:00"]]});
        let annex = self.annex_with(|space| space["opening_hours"] = rarely_open).await?;
        let (clerk, as_clerk) = self.somebody("clerk").await?;
        let role = json!({"role": "front_desk", "space": annex.slug});
        self.order(call("PATCH", &format!("admin/users/{clerk}")).body(role)).await?;

        let messages = json!({"arrival_instructions": "Ring twice"});
        let path = format!("admin/spaces/{}/messages", annex.slug);
        self.order(call("PATCH", &path).body(messages)).await?;

        let week_ends = SLOT + 7 * 24;
        let until_then = |first: u64| {
            let body = json!({
                "desk": annex.desks[0], "starts_at": instant(first), "ends_at": instant(week_ends),
                "guest": {"name": "Customer"}, "without_host": true, "override_rules": true,
            });
            call("POST", "bookings").body(body).token(&as_clerk)
        };
        self.body_of(until_then(SLOT)).await?;
        self.switch();

        if self.body_of(until_then(week_ends - 1)).await.is_some() {
            self.clients.shared.fail("overrides", format!("{} is booked twice", annex.desks[0]));
        }
        Some(())
    }

    /// The first story closes the month, perhaps while others change it. Later ones are all
    /// corrections.
    pub(super) async fn correct_closed_month(&mut self) -> Option<()> {
        let annex = self.annex().await?;
        let (clerk, as_clerk) = self.somebody("clerk").await?;
        let (member, _) = self.somebody("invoiced").await?;
        let role = json!({"role": "front_desk", "space": annex.slug});
        self.order(call("PATCH", &format!("admin/users/{clerk}")).body(role)).await?;
        let month = instant(PAST)[..7].to_owned();
        let mut visits = Vec::new();
        for (first, hours) in [(EARLIER, 1), (PAST + 2, 2), (PAST + 5, 4)] {
            let visit = json!({"user": member, "desk": annex.desks[0], "starts_at": instant(first), "ends_at": instant(first + hours), "record_visit": true});
            visits.push(self.body_of(call("POST", "bookings").body(visit).token(&as_clerk)).await?);
            if visits.len() == 2 {
                self.order(call("POST", &format!("admin/statements/{month}/close"))).await?;
            }
            self.switch();
        }
        let waiver = |at: usize| format!("bookings/{}/waive", text(&visits[at], "id"));
        for at in [0, 1] {
            self.order(call("POST", &waiver(at)).body(json!({"reason": "Noise"}))).await?;
        }
        self.order(call("DELETE", &waiver(0))).await?;

        let mut hours = 0;
        for month in [&instant(EARLIER)[..7], &month, &instant(SLOT)[..7]] {
            self.switch();
            let statement = self.order(call("GET", &format!("admin/statements/{month}"))).await?;
            let own = statement.body["lines"]
                .as_array()?
                .iter()
                .filter(|it| it["payer"] == visits[0]["user"] && it["unit"] == "hours");
            hours += own
                .flat_map(|it| [&it["used"], &it["overage"]])
                .filter_map(Value::as_i64)
                .sum::<i64>();
        }
        if hours != 5 {
            self.clients.shared.fail(
                "statements",
                format!("{member} has used 5 hours, and is invoiced for {hours}"),
            );
        }
        Some(())
    }

    /// A member buys extras under a code of their own, across changes of the leader. Each is
    /// invoiced once, at the price that its month had.
    pub(super) async fn sell_extras(&mut self) -> Option<()> {
        let (member, _) = self.somebody("buyer").await?;
        let code = member.split('@').next()?;
        let today = instant(SLOT)[..10].to_owned();
        let month = &today[..7];
        let next_year = &instant(SLOT + 365 * 24)[..7];

        let price = format!("admin/prices/{code}");
        for (amount, from) in [("7", month), ("900", next_year)] {
            self.order(call("PUT", &price).body(json!({"amount": amount, "from": from}))).await?;
        }
        self.order(call("DELETE", &format!("{price}/{next_year}"))).await?;
        self.order(call("PATCH", "admin/invoicing").body(json!({"due_days": 30, "from": month})))
            .await?;

        let mut sales = Vec::new();
        for (field, quantity) in [("date", 1), ("date", 2), ("from", 4)] {
            let body = json!({"code": code, "quantity": quantity, "user": member, field: today});
            sales.push(self.order(call("POST", "admin/sales").body(body)).await?.body);
            self.switch();
        }
        let path = |at: usize| format!("admin/sales/{}", text(&sales[at], "id"));
        self.order(call("DELETE", &path(0))).await?;
        self.order(call("PATCH", &path(2)).body(json!({"until": today}))).await?;

        self.switch();
        let statement = self.order(call("GET", &format!("admin/statements/{month}"))).await?;
        let own = statement.body["lines"].as_array()?.iter().filter(|it| it["code"] == code);
        let amounts: Vec<_> = own.map(|line| line["amount"].clone()).collect();
        if amounts != ["28.00", "14.00"] {
            self.clients.shared.fail("extras", format!("{member} is invoiced {amounts:?}"));
        }
        Some(())
    }
}
