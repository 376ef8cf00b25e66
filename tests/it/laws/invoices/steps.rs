//! The random changes of a year, on dates before and after today.

use jiff::{ToSpan, civil::Date};
use serde_json::json;

use super::twins::{FIRST_DAY, MEMBERS, PLANS, TEAMS, Twins, month_text};
use crate::api::club::{Club, email};
use crate::api::fixture::{patch, post, put};

/// What every year must have done.
pub(super) const NAMES: [&str; 12] = [
    "plan",
    "team",
    "pause",
    "leave",
    "desk",
    "new price",
    "monthly extra",
    "credit",
    "billing details",
    "switch on",
    "switch off",
    "correction of a fee",
];

impl Twins {
    pub(super) async fn step(&mut self) {
        let member = email(self.rng.pick::<&str>(&MEMBERS));
        let path = format!("/api/v1/admin/users/{member}");
        let from = self.day_between(-12, 40);
        self.log.push(format!("for {member}:"));

        match self.rng.below(20) {
            0..5 => {
                let terms = json!({"plan": self.rng.pick(&PLANS), "plan_from": from.to_string()});
                self.both("plan", |_| patch(&path), &terms).await;
            }
            5..8 => {
                let picked = *self.rng.pick(&TEAMS);
                let team = (!self.rng.one_in(3)).then_some(picked);
                let terms = json!({"team": team, "team_from": from.to_string()});
                self.both("team", |_| patch(&path), &terms).await;
            }
            8 | 9 => {
                let until = from + self.days_up_to(45).days();
                let dates = json!({"from": from.to_string(), "until": until.to_string()});
                self.both("pause", |_| post(&format!("{path}/membership/pause")), &dates).await;
            }
            10 => {
                let end = json!({"until": from.to_string()});
                self.both("leave", |_| post(&format!("{path}/membership/end")), &end).await;
            }
            11 => {
                let owner = (!self.rng.one_in(3)).then_some(member);
                let desk = |club: &Club| patch(&format!("/api/v1/admin/desks/{}", club.desk));
                self.both("desk", desk, &json!({"assigned_to": owner})).await;
            }
            12 | 13 => self.change_price(from).await,
            14..17 => self.sell(&member, from).await,
            17 => self.change_billing(&path).await,
            18 => self.switch(from).await,
            _ => self.change_settings(from).await,
        }
    }

    fn days_up_to(&mut self, most: u64) -> i64 {
        self.rng.below(most).try_into().expect("a few days")
    }

    /// No day is before the first month, since closing that would also close an earlier one.
    fn day_between(&mut self, first: i64, last: i64) -> Date {
        let day = self.today + (first + self.days_up_to(last.abs_diff(first))).days();
        day.max(FIRST_DAY.first_of_month())
    }

    fn amount(&mut self) -> String {
        format!("{}.{:02}", self.rng.between(5, 320), self.rng.below(100))
    }

    async fn change_price(&mut self, from: Date) {
        let code = *self.rng.pick(&["Resident", "Lite", "Flex", "GUILD", "LOCKER", "DESK"]);
        let price = json!({"amount": self.amount(), "from": month_text(from)});
        self.both("new price", |_| put(&format!("/api/v1/admin/prices/{code}")), &price).await;
    }

    async fn sell(&mut self, member: &str, from: Date) {
        let (name, mut sale) = if self.rng.one_in(2) {
            (
                "credit",
                json!({"description": "Goodwill", "unit_amount": format!("-{}", self.amount())}),
            )
        } else {
            ("monthly extra", json!({"code": "LOCKER", "quantity": 1.5}))
        };

        if self.rng.one_in(4) {
            sale["team"] = (*self.rng.pick(&TEAMS)).into();
        } else {
            sale["user"] = member.into();
        }
        if name == "credit" && self.rng.one_in(2) {
            sale["date"] = from.to_string().into();
        } else {
            sale["from"] = from.to_string().into();
            sale["until"] = (from + self.days_up_to(100).days()).to_string().into();
        }
        self.both(name, |_| post("/api/v1/admin/sales"), &sale).await;
    }

    /// None of this may reach a closed invoice.
    async fn change_billing(&mut self, member_path: &str) {
        let text = format!("Name {}", self.rng.below(1_000));
        let billing = json!({"name": text, "address": text, "vat_number": text, "reference": text});
        self.both("billing details", |_| patch(member_path), &json!({"billing": billing})).await;

        let team = format!("/api/v1/admin/teams/{}", self.rng.pick(&TEAMS));
        let email = format!("{}@example.com", self.rng.below(1_000));
        let change = json!({"billing": billing, "billing_email": email});
        self.both("billing details", |_| patch(&team), &change).await;
    }

    async fn switch(&mut self, from: Date) {
        let is_on = !self.rng.one_in(3);
        let from = from.max(self.first_open);
        let change = json!({"fees_in_advance": is_on, "from": month_text(from)});
        self.log.push(format!("{}: {change}", self.today));
        self.in_advance.change("invoicing", change).await;
        self.done.insert(if is_on { "switch on" } else { "switch off" });
    }

    async fn change_settings(&mut self, from: Date) {
        let change = match self.rng.below(3) {
            0 => json!({"prorate": !self.rng.one_in(3), "from": month_text(from)}),
            1 => json!({"due_days": self.rng.below(30), "from": month_text(from)}),
            _ => json!({"account": self.rng.below(1_000).to_string(), "tax": self.amount() + " %"}),
        };
        self.both("settings", |_| patch("/api/v1/admin/invoicing"), &change).await;
    }
}
