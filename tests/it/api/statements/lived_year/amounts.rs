//! The prices of the year, and each payer's total by the test's own count.
//!
//! All prices rise in October. Fees are prorated from July, and Acme pays for its people.

use std::collections::BTreeMap;

use jiff::{
    ToSpan,
    civil::{Date, date},
};
use serde_json::json;

use super::extras::{LOCKER_FROM, RESIDENT, TEAMS, is_paused};
use super::facts::{FIRST_DAY, Facts, MEMBERS, PLANS, customer, days_of};
use crate::api::club::{Club, succeeded};

const PRORATED_FROM: Date = date(2026, 7, 1);
const RISE: Date = date(2026, 10, 1);
/// In minor units, before and after the rise. They are odd, so that halves must be rounded.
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
    ("ROOM", 1_801, 1_903),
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
                RISE => json!({"amount": self.text(later)}),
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
                add(&self.payer(&customer, month), amount(&code, month, quantity, 100));
            }
        }
        if month > FIRST_DAY {
            let previous = month - 1.month();
            let invoiced = self.count(previous, false);
            for (key @ (customer, code), quantity) in &self.count(previous, true) {
                let difference = quantity - invoiced[key];
                add(&self.payer(customer, previous), amount(code, previous, difference, 100));
            }
        }

        for member in 0..MEMBERS {
            add(&self.payer(&customer(member), month), self.fees(member, month));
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

    /// A member's plans and desk. A month that is not prorated has only its last plan.
    fn fees(&self, member: usize, month: Date) -> i64 {
        let plan_on = |day| self.status(member, day).plan;
        let last = days_of(month).into_iter().rev().find_map(plan_on);
        let plans = PLANS.into_iter().filter(|plan| month >= PRORATED_FROM || Some(*plan) == last);

        let of_plans = plans.map(|plan| fee(plan.code, month, 1, |day| plan_on(day) == Some(plan)));
        of_plans.sum::<i64>() + fee("DESK", month, 1, |day| self.status(member, day).has_desk)
    }

    /// Acme pays for the members who are in it on their last day of a month.
    fn payer(&self, number: &str, month: Date) -> String {
        let last_status =
            (0..MEMBERS).find(|member| customer(*member) == number).and_then(|member| {
                let statuses = days_of(month).into_iter().map(|day| self.status(member, day));
                statuses.rev().find(|status| status.plan.is_some())
            });
        if last_status.is_some_and(|it| it.is_in_team) { "C-ACME" } else { number }.to_owned()
    }
}
