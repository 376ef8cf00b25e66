//! The prices of the year, and each payer's total by the test's own count.
//!
//! All prices rise in October. Fees are prorated from July, and Acme pays for its people.

use std::collections::BTreeMap;

use jiff::ToSpan;
use jiff::civil::{Date, date};
use serde_json::json;

use super::extras::{LOCKER_FROM, RESIDENT, TEAMS, is_paused};
use super::facts::{FIRST_DAY, Facts, MEMBERS, PLANS, PRORATED_FROM, customer, days_of};
use crate::api::club::{Club, succeeded};

const RISE: Date = date(2026, 10, 1);
/// Before anybody books for October, because a booking keeps its price.
const ANNOUNCED: Date = date(2026, 9, 1);
/// In minor units, before and after the rise. They are odd, so that halves must be rounded.
/// ROOM is even: each booking is rounded, and which ones are paid for depends on their order.
const PRICES: [(&str, i64, i64); 13] = [
    ("BASIC", 6_001, 6_503),
    ("PLUS", 14_007, 14_999),
    ("LITE", 9_003, 9_505),
    ("FLEX", 19_001, 19_999),
    ("FLEX-10", 123_451, 130_001),
    ("TEAM", 45_001, 47_003),
    ("DESK", 32_005, 33_007),
    ("PASS", 4_501, 4_703),
    ("DAY", 2_501, 2_703),
    ("ROOM", 1_802, 1_904),
    ("RENT", 3_001, 3_203),
    ("4400", 851, 903),
    ("LOCKER", 1_001, 1_103),
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Currency {
    Euro,
    Yen,
}

/// Minor units, by customer number or name.
pub(super) type Totals = BTreeMap<String, i64>;

impl Currency {
    pub(super) const fn code(self) -> &'static str {
        match self {
            Self::Euro => "EUR",
            Self::Yen => "JPY",
        }
    }

    pub(super) fn text(self, minor_units: i64) -> String {
        let sign = if minor_units < 0 { "-" } else { "" };
        match self {
            Self::Euro => {
                format!("{sign}{}.{:02}", minor_units.abs() / 100, minor_units.abs() % 100)
            }
            Self::Yen => minor_units.to_string(),
        }
    }

    /// Makes the changes of prices and settings that are entered on a day.
    pub(super) async fn enter(self, club: &Club, day: Date) {
        if day == FIRST_DAY {
            club.change("invoicing", json!({"currency": self.code()})).await;
            club.change("invoicing", json!({"prorate": true, "from": "2026-07"})).await;
            club.change("teams/Acme", json!({"pays_for_members": true})).await;
        }

        for (code, first, later) in PRICES {
            let body = match day {
                FIRST_DAY => json!({"amount": self.text(first)}),
                ANNOUNCED => json!({"amount": self.text(later), "from": "2026-10"}),
                _ => continue,
            };
            succeeded(club.try_price(code, body).await);
        }
    }
}

/// One line's amount: a fraction of a code's price in a month, with a half rounded away from zero.
fn amount(code: &str, month: Date, numerator: i64, denominator: i64) -> i64 {
    let (_, first, later) = PRICES.iter().find(|(own, ..)| *own == code).expect("a price");
    let exact = numerator * if month < RISE { first } else { later };
    exact.signum() * ((2 * exact.abs() + denominator) / (2 * denominator))
}

/// The amount of a fee that is owed on some days: a line for each run of them, if it is prorated.
fn fee(code: &str, month: Date, count: i64, is_owed: impl Fn(Date) -> bool) -> i64 {
    let days: Vec<_> = days_of(month).into_iter().map(is_owed).collect();
    if month < PRORATED_FROM {
        return amount(code, month, count * i64::from(days.contains(&true)), 1);
    }

    let lengths = days.split(|is_owed| !is_owed).map(|run| i64::try_from(run.len()).expect("few"));
    lengths.map(|length| amount(code, month, count * length, month.days_in_month().into())).sum()
}

impl Facts {
    pub(super) fn totals(&self, month: Date) -> Totals {
        let mut totals = Totals::new();
        let mut add =
            |payer: &str, amount: i64| *totals.entry(payer.to_owned()).or_default() += amount;

        // What was used, and the corrections of the month before at that month's prices.
        let is_fee =
            |code: &str| PLANS.iter().any(|it| it.code == code) || ["TEAM", "DESK"].contains(&code);
        for ((customer, code), quantity) in self.count(month, false) {
            if !is_fee(&code) {
                add(&self.payer(&customer, &code, month), amount(&code, month, quantity, 100));
            }
        }
        if month > FIRST_DAY {
            let previous = month - 1.month();
            let invoiced = self.count(previous, false);
            for (key @ (customer, code), quantity) in &self.count(previous, true) {
                let difference = quantity - invoiced[key];
                add(&self.payer(customer, code, previous), amount(code, previous, difference, 100));
            }
        }

        for member in 0..MEMBERS {
            for (payer, amount) in self.fees(member, month) {
                add(&payer, amount);
            }
        }
        for team in TEAMS.into_iter().chain(["C-ACME"]) {
            add(team, fee("TEAM", month, 1, |_| true));
        }
        add(RESIDENT, fee("FLEX-10", month, 1, |day| !is_paused(day)));
        add(RESIDENT, fee("LOCKER", month, 2, |day| day >= LOCKER_FROM));
        for sale in self.extras.invoiced_in(month) {
            add(sale.buyer, amount("4400", sale.date.first_of_month(), sale.hundredths, 100));
        }

        totals.retain(|_, total| *total != 0);
        totals
    }

    /// The fees of a member's plans and desk, each with its payer.
    fn fees(&self, member: usize, month: Date) -> Vec<(String, i64)> {
        let days = days_of(month);
        let plan_on = |day: &Date| self.status(member, *day).plan.map(|plan| plan.code);
        let desk_on = |day: &Date| self.status(member, *day).has_desk.then_some("DESK");

        let mut fees = Vec::new();
        for code_on in [&plan_on as &dyn Fn(&Date) -> _, &desk_on] {
            if month >= PRORATED_FROM {
                for run in days.chunk_by(|day, next| code_on(day) == code_on(next)) {
                    let code = code_on(&run[0]);
                    fees.extend(code.into_iter().flat_map(|code| self.split(member, code, run)));
                }
                continue;
            }

            // The month has only its last plan, and the first payer owes it.
            let first = days.iter().find(|day| code_on(day).is_some());
            if let Some((first, code)) = first.zip(days.iter().rev().find_map(code_on)) {
                fees.push((self.payer_on(member, *first), amount(code, month, 1, 1)));
            }
        }
        fees
    }

    /// Splits the fee for some days in a row among their payers, so that it keeps its total.
    fn split(&self, member: usize, code: &str, days: &[Date]) -> Vec<(String, i64)> {
        let month = days[0].first_of_month();
        let up_to = |count: i64| amount(code, month, count, month.days_in_month().into());
        let parts = days
            .iter()
            .zip(1..)
            .map(|(day, count)| (self.payer_on(member, *day), up_to(count) - up_to(count - 1)));
        parts.collect()
    }

    /// Who pays for a customer's use of a code. A member who sits at desks has one payer that month.
    fn payer(&self, number: &str, code: &str, month: Date) -> String {
        let Some(member) = (0..MEMBERS).find(|member| customer(*member) == number) else {
            return number.to_owned();
        };

        let pass_date = self.pass_date(member, month).filter(|_| code == "PASS");
        let mut days = days_of(month).into_iter();
        let first_day = days.find(|day| self.status(member, *day).plan.is_some());
        self.payer_on(member, pass_date.or(first_day).unwrap_or(month))
    }

    /// Acme pays for its members' days.
    fn payer_on(&self, member: usize, day: Date) -> String {
        if self.status(member, day).is_in_team { "C-ACME".to_owned() } else { customer(member) }
    }
}
