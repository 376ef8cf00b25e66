//! A club with the plans, the company and the prices that the tests of amounts share.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::rows;
use crate::api::club::{Club, days, hours, succeeded, with_overage};
use crate::api::memberships::id;

/// Room hours, and then the price of `code`.
pub(crate) fn room_hours(included: u32, code: Option<&str>) -> Value {
    let mut allowance = with_overage(hours(included, "room"));
    if let Some(code) = code {
        allowance["code"] = code.into();
    }
    allowance
}

/// Reads an amount with at most two decimals, or a quantity, as hundredths.
pub(crate) fn hundredths(text: &str) -> i64 {
    let (whole, decimals) = text.split_once('.').unwrap_or((text, ""));
    format!("{whole}{decimals:0<2}").parse().expect("a number")
}

impl Club {
    /// Fees are prorated, and rooms cost 20 an hour.
    ///
    /// | terms | fee | included | then |
    /// |---|--:|---|---|
    /// | Resident | 310 | 8 room hours | the rate |
    /// | Lite | 31 | no room hours | 20 an hour |
    /// | Flex | 190 | 4 room hours, 3 desk days | the rate |
    /// | Acme, which pays for its people | 0 | 4 room hours | 12 an hour |
    pub(crate) async fn with_price_list(members: &[&str]) -> Self {
        let club = Self::with_front_desk(members).await;
        club.enter_price_list().await;
        club
    }

    pub(crate) async fn enter_price_list(&self) {
        self.change("invoicing", json!({"currency": "EUR", "prorate": true})).await;
        for (code, amount) in [("ROOM", "20"), ("LITE-HOUR", "20"), ("ACME-HOUR", "12")] {
            self.price(code, amount).await;
        }
        let rates = json!([{"kinds": ["room"], "unit": "hours", "code": "ROOM"}]);
        self.change("invoicing", json!({"rates": rates})).await;

        for (name, fee, allowances) in [
            ("Resident", "310", vec![room_hours(8, None)]),
            ("Lite", "31", vec![room_hours(0, Some("LITE-HOUR"))]),
            ("Flex", "190", vec![room_hours(4, None), with_overage(days(3, "desk"))]),
        ] {
            let plan = json!({"name": name, "code": name, "allowances": allowances});
            succeeded(self.admin_post("plans", &plan).await);
            self.price(name, fee).await;
        }

        let allowances = [room_hours(4, Some("ACME-HOUR"))];
        let company = json!({"name": "Acme", "allowances": allowances, "pays_for_members": true});
        succeeded(self.admin_post("teams", &company).await);
    }

    /// Adds a room with its own price for an hour. Its code is its label in capitals.
    pub(crate) async fn add_room(&self, label: &str, amount: &str) -> String {
        let room = json!({"label": label, "x": 700, "y": 700, "kind": "room"});
        let space = self
            .edit_space(|space| {
                space["halls"][0]["desks"].as_array_mut().expect("desks").push(room);
            })
            .await;
        let mut desks = space["halls"][0]["desks"].as_array().expect("desks").iter();
        let room = id(desks.find(|desk| desk["label"] == label).expect("it was added"));

        let code = label.to_uppercase();
        self.set_desk(room, json!({"code": code})).await;
        self.price(&code, amount).await;
        room.to_owned()
    }

    /// Adds a room that counts twice, and has its own price of 50 an hour.
    pub(crate) async fn add_boardroom(&self) -> String {
        let room = self.add_room("Board", "50").await;
        self.set_desk(&room, json!({"charge_percent": 200})).await;
        room
    }

    /// The total of each invoice in cents, by the recipient's name. `month` is such as `2026-03`.
    pub(crate) async fn totals(&self, month: &str) -> BTreeMap<String, i64> {
        let mut totals = BTreeMap::new();
        for row in rows(&self.file(&format!("invoices?month={month}")).await) {
            if !row["UnitAmount"].is_empty() {
                let amount = hundredths(&row["Quantity"]) * hundredths(&row["UnitAmount"]) / 100;
                let name = row["ContactName"].replace("@example.com", "");
                *totals.entry(name).or_default() += amount;
            }
        }
        totals
    }
}
