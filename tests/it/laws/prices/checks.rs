//! The checks behind the laws of prices.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{ToSpan, civil::Date};
use mesto_booking::model::{AllowanceSource, Cover, DeskKind};
use mesto_booking::query;
use mesto_booking::rules::memberships::balance;
use mesto_booking::values::UserId;

use super::year::{Booked, MEMBERS, PLANS, TEAMS, Year, month_text};
use crate::api::statements::price_list::hundredths;
use crate::api::statements::rows;

impl Year {
    /// Laws 1 and 2: none of these bookings has become dearer, or is owed by somebody else.
    pub(super) async fn check_none_rises(&mut self, is_protected: impl Fn(&Booked) -> bool) {
        let before = self.read_amounts().await;
        for (id, old) in before.iter().filter(|(_, old)| is_protected(old)) {
            let new = &self.bookings[id];
            self.require(
                new.cents <= old.cents,
                "a booking does not become dearer",
                (id, old, new),
            );

            let has_same_payer = new.cents == 0 || new.paid_by == old.paid_by;
            self.require(has_same_payer, "a booking keeps its payer", (id, old, new));
        }
    }

    /// Laws 1 and 4: each payer owes the fees of its own days, and they add up to those of the
    /// plans. The rest of the invoices is the amounts of the bookings.
    pub(super) async fn check_invoices(&self, month: Date) {
        let mut fees = BTreeMap::<(&str, bool), i64>::new();
        let mut rest = 0;
        for row in rows(&self.club.file(&format!("invoices?month={}", month_text(month))).await) {
            if row["UnitAmount"].is_empty() {
                continue;
            }

            let cents = hundredths(&row["Quantity"]) * hundredths(&row["UnitAmount"]) / 100;
            let names = format!("{} {}", row["ContactName"], row["Description"]);
            match MEMBERS.into_iter().find(|member| names.contains(member)) {
                Some(member) if PLANS.iter().any(|(code, ..)| *code == row["Code"]) => {
                    *fees.entry((member, row["ContactName"] == "Acme")).or_default() += cents;
                }
                _ => rest += cents,
            }
        }

        for member in MEMBERS {
            let invoiced = [false, true].map(|is_acme| *fees.get(&(member, is_acme)).unwrap_or(&0));
            self.check_fees(member, month, invoiced);
        }

        let of_month =
            self.bookings.values().filter(|booked| booked.date.first_of_month() == month);
        let amounts: i64 = of_month.map(|booked| booked.cents).sum();
        self.require(rest == amounts, "the invoices have the amounts", (month, rest, amounts));
    }

    /// `invoiced` is what the member owes, and what Acme owes for them.
    fn check_fees(&self, member: &str, month: Date, invoiced: [i64; 2]) {
        let length = i64::from(month.days_in_month());
        let days = month.series(1.day()).take_while(|day| day.month() == month.month());
        let terms: Vec<_> = days.map(|day| self.terms_on(member, day)).collect();
        let fee_of = |plan| PLANS.iter().find(|own| own.0 == plan).expect("a plan").1;
        let rounded = |numerator: i64| (2 * numerator + length) / (2 * length);

        let runs = terms.chunk_by(|day, next| day.plan == next.plan);
        let total: i64 =
            runs.map(|run| rounded(run.iter().map(|day| fee_of(day.plan)).sum())).sum();
        let holds = invoiced[0] + invoiced[1] == total;
        self.require(holds, "a split keeps the total", (member, month, invoiced, total));

        // Each change may round one cent either way.
        let of_acme = terms.iter().filter(|day| day.team == Some("Acme"));
        let exact = rounded(of_acme.map(|day| fee_of(day.plan)).sum());
        let changes = terms.chunk_by(|day, next| day.from == next.from).count();
        let holds = invoiced[1].abs_diff(exact) <= changes.try_into().expect("a few");
        self.require(holds, "a company pays its own days", (member, month, invoiced, exact));
    }

    /// Law 3: room time is paid for only on dates whose plan, team and passes are used up.
    pub(super) async fn check_unused_allowances(&self) {
        let months: BTreeSet<String> =
            self.bookings.values().map(|booked| month_text(booked.date)).collect();

        // Included minutes, by month and by the team or the member's plan.
        let mut used = BTreeMap::<(String, String), u32>::new();
        let mut paid = Vec::new();
        for member in MEMBERS {
            let id = self.club.id_of(member).await;
            let user: UserId = id.as_str().and_then(|id| id.parse().ok()).expect("an id");
            for month in &months {
                let parsed = month.parse().expect("a month");
                for record in self.club.app.look(|store| balance::charged_days(store, user, parsed))
                {
                    let date: Date = record.date.to_string().parse().expect("a date");
                    let terms = self.terms_on(member, date);
                    for charge in record.charges.iter().filter(|it| it.kind == DeskKind::Room) {
                        let owner = match (charge.cover, charge.allowance.source) {
                            (Cover::Overage | Cover::Excess, _) => {
                                paid.push((member, user, date));
                                continue;
                            }
                            (_, AllowanceSource::Pass(_)) => continue,
                            (_, AllowanceSource::Team(_)) => {
                                terms.team.unwrap_or("none").to_owned()
                            }
                            _ => format!("{member} {}", terms.plan),
                        };
                        *used.entry((month.clone(), owner)).or_default() +=
                            u32::from(charge.minutes);
                    }
                }
            }
        }

        for (member, user, date) in paid {
            let terms = self.terms_on(member, date);
            let of_plan = PLANS.iter().filter(|plan| plan.0 == terms.plan);
            let of_plan = of_plan.map(|(plan, _, hours)| (format!("{member} {plan}"), hours));
            let of_team = TEAMS.iter().filter(|team| Some(team.0) == terms.team);
            let of_team = of_team.map(|(team, _, hours)| ((*team).to_owned(), hours));
            for (owner, hours) in of_plan.chain(of_team) {
                let key = (month_text(date), owner);
                let minutes = used.get(&key).copied().unwrap_or(0);
                self.require(minutes == hours * 60, "allowances pay first", (date, key, minutes));
            }

            let day = date.to_string().parse().ok();
            for pass in self.club.app.look(|store| query::passes(store, user)) {
                let is_valid = pass.covers_from.get() <= day && day <= pass.expires_on;
                let is_spent = Some(pass.used) == pass.allowance.quantity();
                self.require(!is_valid || is_spent, "passes pay first", (member, date, pass));
            }
        }
    }
}
