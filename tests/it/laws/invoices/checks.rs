//! The checks behind the laws of invoices, at each closing.

use std::collections::BTreeMap;

use jiff::ToSpan;

use super::twins::{Twins, month_text};
use crate::api::fixture::{OPERATOR, post};
use crate::api::statements::price_list::hundredths;
use crate::api::statements::{Row, rows};

fn cents(row: &Row) -> i64 {
    hundredths(&row["Quantity"]) * hundredths(&row["UnitAmount"]) / 100
}

/// By the payers' customer numbers, without those who owe nothing.
fn totals<'a>(rows: impl IntoIterator<Item = &'a Row>) -> BTreeMap<String, i64> {
    let mut totals = BTreeMap::new();
    for row in rows {
        *totals.entry(row["Reference"].clone()).or_default() += cents(row);
    }
    totals.retain(|_, cents| *cents != 0);
    totals
}

impl Twins {
    pub(super) async fn close_month(&mut self) {
        let month = month_text(self.first_open);
        let query = format!("invoices?month={month}");
        let preview = rows(&self.in_advance.file(&query).await);
        self.check_files_of_payers(&query, &preview).await;

        self.log.push(format!("{}: close {month}", self.today));
        let path = format!("/api/v1/admin/statements/{month}/close");
        self.afterwards.app.succeeds(post(&path).token(OPERATOR)).await;
        let statement = self.in_advance.app.succeeds(post(&path).token(OPERATOR)).await;

        let mut lines = statement["lines"].as_array().expect("lines").iter();
        if lines.any(|line| line["fee_month"].is_string() && line["corrects"].is_string()) {
            self.done.insert("correction of a fee");
        }
        self.first_open += 1.month();

        let closed = rows(&self.in_advance.file(&query).await);
        let sums = [totals(&preview), totals(&closed)];
        self.require(sums[0] == sums[1], "closing changes no amount", &sums);

        self.check_totals(&closed, &rows(&self.afterwards.file(&query).await));
        self.check_numbers(&closed);
        self.check_files_of_payers(&query, &closed).await;
        self.check_closed_files(query).await;
    }

    /// Law 1: a payer is ahead only by the fees that the last invoice has for the next month.
    fn check_totals(&mut self, in_advance: &[Row], afterwards: &[Row]) {
        for (sign, file) in [(1, in_advance), (-1, afterwards)] {
            for (payer, cents) in totals(file) {
                *self.paid_ahead.entry(payer).or_default() += sign * cents;
            }
        }
        self.paid_ahead.retain(|_, cents| *cents != 0);

        let next_dates = format!("– {}-", month_text(self.first_open));
        let ahead =
            totals(in_advance.iter().filter(|row| row["Description"].contains(&next_dates)));
        let law = "paying before or afterwards totals the same";
        self.require(self.paid_ahead == ahead, law, (&self.paid_ahead, &ahead));
    }

    /// Law 2: each invoice has a number of its own, and the numbers have no gaps.
    fn check_numbers(&mut self, file: &[Row]) {
        let mut payers = BTreeMap::new();
        for row in file {
            let payer = payers.entry(row["InvoiceNumber"].clone()).or_insert(&row["Payer"]);
            self.require(*payer == &row["Payer"], "a number has one payer", row);
        }

        self.numbers.extend(payers.into_keys());
        let wanted = (211..).map(|number| format!("F-{number:04}")).take(self.numbers.len());
        self.require(
            self.numbers.iter().cloned().eq(wanted),
            "numbers have no gaps",
            &self.numbers,
        );
    }

    /// The file of one payer has their rows of everybody's file.
    async fn check_files_of_payers(&self, query: &str, of_all: &[Row]) {
        for wanted in of_all.chunk_by(|row, next| row["Payer"] == next["Payer"]) {
            let own = self.in_advance.file(&format!("{query}&payer={}", wanted[0]["Payer"])).await;
            let own = rows(&own);
            self.require(own == wanted, "a payer's file is their part of all", (wanted, &own));
        }
    }

    /// Law 2: a closed invoice never changes.
    async fn check_closed_files(&mut self, newest: String) {
        for (query, then) in &self.closed_files {
            let now = self.in_advance.file(query).await;
            self.require(now == *then, "a closed invoice never changes", (then, now));
        }

        for query in [format!("{newest}&program=xero"), newest] {
            self.closed_files.insert(query.clone(), self.in_advance.file(&query).await);
        }
    }
}
