//! The payers of the year who never book: two members and two teams without customer numbers.
//!
//! They buy extras, some of which are entered after the closing, and one member pauses twice.

use jiff::{
    ToSpan,
    civil::{Date, date},
};
use mesto_testing::rng::Rng;
use serde_json::json;

use super::facts::{FIRST_DAY, Quantities, days_of, months};
use crate::api::club::{Club, email, succeeded};

/// Has the plan `FLEX-10` and a locker. The other member's number begins with this one.
pub(super) const RESIDENT: &str = "C-17";
const MEMBERS: [(&str, &str); 2] = [("resident", RESIDENT), ("visitor", "C-170")];
pub(super) const TEAMS: [&str; 2] = ["Beta", "Gamma"];
pub(super) const LOCKER_FROM: Date = date(2026, 9, 17);
/// One within a month, and one across a whole month.
const PAUSES: [(Date, Date); 2] =
    [(date(2026, 8, 10), date(2026, 8, 19)), (date(2026, 10, 21), date(2026, 12, 6))];

#[derive(Debug, Clone, Copy)]
pub(super) struct Sale {
    /// A customer number, or the name of a team.
    pub(super) buyer: &'static str,
    pub(super) date: Date,
    pub(super) hundredths: i64,
    entered: Date,
}

/// All sales have the code `4400`.
#[derive(Default)]
pub(super) struct Extras(Vec<Sale>);

pub(super) fn is_paused(day: Date) -> bool {
    PAUSES.iter().any(|(from, until)| (*from..=*until).contains(&day))
}

impl Extras {
    pub(super) fn new(seed: u64) -> Self {
        let mut rng = Rng::new(seed, "extras");
        let buyers = [RESIDENT, "C-170", TEAMS[0], TEAMS[1]];

        let mut sales = Vec::new();
        for month in months() {
            for is_late in [false, false, true] {
                let date = *rng.pick(&days_of(month));
                let entered = if is_late { month.last_of_month() + 9.days() } else { date };
                let hundredths = *rng.pick(&[50, 100, 225, 1_200]);
                let buyer = *rng.pick(&buyers);
                sales.push(Sale { buyer, date, hundredths, entered });
            }
        }
        Self(sales)
    }

    /// The sales that a month invoices: its own, and the late ones of the month before.
    pub(super) fn invoiced_in(&self, month: Date) -> impl Iterator<Item = &Sale> {
        self.0.iter().filter(move |sale| sale.entered.first_of_month() == month)
    }

    pub(super) fn quantities(&self, month: Date) -> Vec<((String, String), i64)> {
        let mut all = Quantities::new();
        let mut add = |buyer: &str, code: &str, quantity: i64| {
            *all.entry((buyer.to_owned(), code.to_owned())).or_default() += quantity;
        };

        for sale in self.invoiced_in(month) {
            add(sale.buyer, "4400", sale.hundredths);
        }
        for team in TEAMS {
            add(team, "TEAM", 100);
        }
        add(RESIDENT, "FLEX-10", 100 * i64::from(!days_of(month).into_iter().all(is_paused)));
        add(RESIDENT, "LOCKER", 200 * i64::from(LOCKER_FROM <= month.last_of_month()));
        all.into_iter().collect()
    }

    /// Enters the sales of a day, and on the first day the payers and their terms.
    pub(super) async fn enter(&self, club: &Club, day: Date) {
        if day == FIRST_DAY {
            add_payers(club).await;
        }

        for sale in self.0.iter().filter(|sale| sale.entered == day) {
            let quantity = format!("{}.{:02}", sale.hundredths / 100, sale.hundredths % 100);
            let quantity: serde_json::Number = quantity.parse().expect("a number");
            let mut body =
                json!({"code": "4400", "quantity": quantity, "date": sale.date.to_string()});
            match MEMBERS.iter().find(|(_, number)| *number == sale.buyer) {
                Some((name, _)) => body["user"] = email(name).into(),
                None => body["team"] = sale.buyer.into(),
            }
            club.sell(body).await;
        }
    }
}

async fn add_payers(club: &Club) {
    for team in TEAMS {
        succeeded(club.admin_post("teams", &json!({"name": team, "code": "TEAM"})).await);
    }
    for (name, number) in MEMBERS {
        club.app.register(&email(name)).await;
        club.set(name, json!({"customer_ref": number})).await;
    }

    succeeded(club.admin_post("plans", &json!({"name": "FLEX-10", "code": "FLEX-10"})).await);
    club.set("resident", json!({"plan": "FLEX-10"})).await;
    let user = email("resident");
    club.sell(
        json!({"code": "LOCKER", "quantity": 2, "user": user, "from": LOCKER_FROM.to_string()}),
    )
    .await;

    for (from, until) in PAUSES {
        let days = json!({"from": from.to_string(), "until": until.to_string()});
        succeeded(club.admin_post(&format!("users/{user}/membership/pause"), &days).await);
    }
}
