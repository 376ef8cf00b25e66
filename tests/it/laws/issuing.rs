//! The laws of issuing: when invoices are issued changes no total, and no day is invoiced twice.
//!
//! Two clubs live the same four months. One issues invoices only by closing, and the other also at
//! random moments.

use std::collections::BTreeMap;

use jiff::civil::{Date, date};
use serde_json::{Value, json};

use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, post};
use crate::api::statements::issuing::text;
use crate::api::statements::price_list::hundredths;
use crate::rng::Rng;

const PEOPLE: [&str; 3] = ["anna", "boris", "clara"];
const PLANS: [&str; 3] = ["Resident", "Lite", "Flex"];
const MONTHS: [&str; 6] = ["03", "04", "05", "06", "07", "08"];
const SEEDS: u64 = 6;

/// One club, with what its steps have made.
struct Life {
    club: Club,
    bookings: Vec<String>,
    rng: Rng,
}

/// Such as `03-10`.
fn short(day: Date) -> String {
    day.strftime("%m-%d").to_string()
}

impl Life {
    async fn begin(seed: u64) -> Self {
        let mut rng = Rng::new(seed, "life");
        let club = Club::with_price_list(&PEOPLE).await;
        let terms = json!({
            "prorate": rng.one_in(2), "fees_in_advance": rng.one_in(2), "next_number": 1,
        });
        club.change("invoicing", terms).await;
        club.price("LOCKER", "17").await;
        for name in PEOPLE {
            club.set(name, json!({"plan": rng.pick(&PLANS), "display_name": name})).await;
        }
        Self { club, bookings: Vec::new(), rng }
    }

    /// Takes a random step, which may be refused.
    async fn step(&mut self, today: Date) {
        let Self { club, bookings, rng } = self;
        let name = *rng.pick(&PEOPLE);
        let user = format!("users/{}", email(name));
        let day = today.series(jiff::Span::new().days(1)).nth(rng.index(25) + 1).expect("a day");
        let later = day.series(jiff::Span::new().days(1)).nth(rng.index(12)).expect("a day");

        let response = match rng.below(9) {
            0 | 1 => {
                let plan = json!({"plan": rng.pick(&PLANS), "plan_from": day.to_string()});
                club.admin_patch(&user, &plan).await
            }
            2 => {
                let team = json!({
                    "team": "Acme", "team_from": day.to_string(), "team_until": later.to_string(),
                });
                club.admin_patch(&user, &team).await
            }
            3 => {
                let days = json!({"from": day.to_string(), "until": later.to_string()});
                club.admin_post(&format!("{user}/membership/pause"), &days).await
            }
            4 => {
                let mut sale = json!({"user": email(name), "code": "LOCKER"});
                sale[*rng.pick(&["date", "from"])] = day.to_string().into();
                club.admin_post("sales", &sale).await
            }
            5 if !bookings.is_empty() => {
                let booking = bookings.swap_remove(rng.index(bookings.len()));
                let action = if rng.one_in(2) { "cancel" } else { "waive" };
                let call = post(&format!("/api/v1/bookings/{booking}/{action}")).token(OPERATOR);
                let body = if action == "waive" { json!({"reason": "Noise"}) } else { json!({}) };
                club.app.send(call.json(&body)).await
            }
            _ => {
                let hours = (9, 10 + i64::try_from(rng.below(8)).expect("few hours"));
                let booked = club.try_book(name, &club.room, &short(day), hours).await;
                bookings.extend(booked.body["id"].as_str().map(str::to_owned));
                booked
            }
        };
        assert!(!response.status.is_server_error(), "{response:?}");
    }

    async fn issue_for_somebody(&self, rng: &mut Rng, today: Date) {
        let payer = match PEOPLE.get(rng.index(PEOPLE.len() + 1)) {
            Some(name) => self.club.id_of(name).await,
            None => self.club.read("teams/Acme").await["id"].take(),
        };
        let until = rng.one_in(3).then(|| format!("2026-{:02}", today.month() + 1));
        let response = self.club.try_issue(&payer, json!({"until": until})).await;
        if response.status != 201 {
            response.is_problem(409, "nothing_to_invoice");
        }
    }

    async fn invoices(&self) -> Vec<Value> {
        let mut all = Vec::new();
        for month in MONTHS {
            all.extend(self.club.listed(&format!("2026-{month}")).await);
        }
        all
    }
}

/// In cents, by the recipient's name.
fn totals(invoices: &[Value]) -> BTreeMap<&str, i64> {
    let mut totals = BTreeMap::new();
    for invoice in invoices {
        *totals.entry(text(invoice, "name")).or_default() += hundredths(text(invoice, "total"));
    }
    totals.retain(|_, total| *total != 0);
    totals
}

/// How often each day of a member's plan is invoiced, less how often it is given back.
fn days_of_plans(invoices: &[Value]) -> BTreeMap<(&'static str, Date), i64> {
    let mut counts = BTreeMap::new();
    for invoice in invoices {
        for line in invoice["lines"].as_array().expect("lines") {
            let amount = hundredths(text(line, "amount"));
            // A line of a cent or two evens out the rounding of others.
            if !PLANS.contains(&text(line, "code")) || amount.abs() <= 2 {
                continue;
            }

            let words = format!("{} {}", text(invoice, "name"), text(line, "description"));
            let name = PEOPLE.into_iter().find(|name| words.contains(name)).expect("a member");
            let [from, until] = ["from", "until"]
                .map(|field| text(line, field).parse::<Date>().expect("each line names its days"));
            for day in from.series(jiff::Span::new().days(1)).take_while(|day| *day <= until) {
                *counts.entry((name, day)).or_default() += amount.signum();
            }
        }
    }
    counts
}

#[tokio::test]
async fn issuing_at_random_moments_totals_the_same_as_issuing_monthly() {
    for seed in 0..SEEDS {
        let mut monthly = Life::begin(seed).await;
        let mut early = Life::begin(seed).await;
        let mut moments = Rng::new(seed, "moments");

        for today in date(2026, 3, 3).series(jiff::Span::new().days(3)).take(40) {
            for life in [&mut monthly, &mut early] {
                life.club.go_to(&short(today), 8).await;
                life.step(today).await;
                if (7..10).contains(&today.day()) && today.month() > 3 {
                    succeeded(life.club.close(&format!("{:02}", today.month() - 1)).await);
                }
            }
            for _ in 0..2 {
                early.issue_for_somebody(&mut moments, today).await;
            }
        }

        let invoices = early.invoices().await;
        assert_eq!(totals(&invoices), totals(&monthly.invoices().await), "seed {seed}");
        for ((name, day), count) in days_of_plans(&invoices) {
            assert!(matches!(count, 0 | 1), "seed {seed}: {name} owes {day} {count} times");
        }

        let issued = invoices.iter().filter(|invoice| invoice["issued"] == true);
        let mut numbers: Vec<_> = issued.map(|invoice| text(invoice, "number")).collect();
        numbers.sort_unstable();
        let in_sequence: Vec<_> =
            (1..=numbers.len()).map(|number| format!("{number:04}")).collect();
        assert_eq!(numbers, in_sequence, "seed {seed}");
        assert!(numbers.len() > 20, "seed {seed} has issued too few invoices to show anything");
    }
}
