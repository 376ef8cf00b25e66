//! A year at two spaces, in which people join, change, pause and leave.
//!
//! Two offices enter the same facts on different days and with different mistakes. Each month they
//! must get the same statement, and it must equal the test's own count, as must their
//! [invoices](amounts): one office's in euros, and the other's in yen. A third office uses the pages,
//! where each change must also equal its [review](clerk).
//!
//! `MESTO_YEAR_SEED` chooses another year. With `MESTO_YEAR_FILES`, the invoices and the test's
//! totals are written to that folder, for `scripts/steps/hledger`.

mod amounts;
mod clerk;
mod extras;
mod facts;
mod office;
mod on_pages;

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Write as _,
    fs,
    path::Path,
};

use jiff::{ToSpan, civil::Date};
use mesto_testing::rng::Rng;

use self::{
    amounts::{Currency, Totals},
    facts::{FIRST_DAY, Facts, Quantities, months},
    office::{Office, Way, diary},
    on_pages::TRIALS,
};
use super::{Row, rows};
use crate::api::{
    club::succeeded,
    fixture::{OPERATOR, post},
};

/// The statement, the itemised file and the draft invoices of a month.
type Files = [String; 3];

/// Returns the files of each month as they were just before its closing.
async fn live(facts: &Facts, mut rng: Rng, way: Way, currency: Currency) -> BTreeMap<Date, Files> {
    let diary = diary(facts, &mut rng);
    let mut office = Office::open(facts, way).await;
    let mut all = BTreeMap::new();
    let mut tried = BTreeSet::new();

    for day in FIRST_DAY.series(1.day()) {
        office.go_to(day).await;
        eprintln!("{day}");
        currency.enter(&office.club, day).await;
        facts.extras.enter(&office.club, day).await;
        office.work(diary.get(&day).map_or(&[], Vec::as_slice)).await;
        if way == Way::Pages && day.day() == 20 && day.month() % 2 == 0 {
            tried.append(&mut office.try_others(&mut rng).await);
        }

        let month = day.first_of_month() - 1.month();
        if day.day() == 2 && day > FIRST_DAY {
            all.insert(month, files_of(&office, month).await);
            let path = format!("/api/v1/admin/statements/{}/close", month.strftime("%Y-%m"));
            succeeded(office.club.app.send(post(&path).token(OPERATOR)).await);
        }
        if all.len() == months().count() {
            break;
        }
    }

    assert!(way == Way::Api || tried == BTreeSet::from(TRIALS), "only {tried:?} changed a line");

    // Only the outside customer's name has been erased since.
    for (month, files) in &all {
        for (then, now) in files.iter().zip(files_of(&office, *month).await) {
            assert_same(then, &now, &["name", "email", "ContactName", "EmailAddress"]);
        }
    }
    all
}

async fn files_of(office: &Office<'_>, month: Date) -> Files {
    let month = month.strftime("%Y-%m");
    [
        office.club.file(&format!("statement?month={month}")).await,
        office.club.file(&format!("charges?month={month}")).await,
        office.club.file(&format!("invoices?month={month}")).await,
    ]
}

fn hundredths(text: &str) -> i64 {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    format!("{whole}{fraction:0<2}").parse().expect("a number")
}

fn quantities(file: &str) -> Quantities {
    let mut all = Quantities::new();
    for row in rows(file) {
        let customer = ["customer_ref", "name", "team"].into_iter().find(|it| !row[*it].is_empty());
        let key = (row[customer.unwrap_or("email")].clone(), row["code"].clone());
        *all.entry(key).or_default() += hundredths(&row["quantity"]);
    }
    all.retain(|_, quantity| *quantity != 0);
    all
}

/// The sums of a file's numbers for each line, without those that are 0.
fn sums(file: &str) -> BTreeMap<Vec<String>, i64> {
    let mut all = BTreeMap::new();
    for row in rows(file) {
        for number in ["used", "overage", "quantity"] {
            let line = ["payer", "item", "kinds", "unit", "corrects"].map(|name| row[name].clone());
            let key = Vec::from_iter(line.into_iter().chain([number.to_owned()]));
            *all.entry(key).or_default() += hundredths(&row[number]);
        }
    }
    all.retain(|_, sum| *sum != 0);
    all
}

#[track_caller]
fn assert_same(one: &str, other: &str, ignored: &[&str]) {
    let [one, other] = [one, other].map(|file| {
        let mut all = rows(file);
        for row in &mut all {
            row.retain(|column, cell| !ignored.contains(&column.as_str()) && !cell.is_empty());
        }
        all.sort();
        all
    });

    for (one, other) in one.iter().zip(&other) {
        assert_eq!(one, other);
    }
    assert_eq!(one.len(), other.len());
}

/// The payer of a row of the invoices, as the test's own count names them.
fn payer(row: &Row) -> &String {
    &row[if row["Reference"].is_empty() { "ContactName" } else { "Reference" }]
}

/// The sums of quantity times unit amount. No product may need rounding.
fn totals(invoices: &str) -> Totals {
    let mut all = Totals::new();
    for row in rows(invoices) {
        let unit_amount: i64 = row["UnitAmount"].replace('.', "").parse().expect("a price");
        let product = hundredths(&row["Quantity"]) * unit_amount;
        assert_eq!(product % 100, 0, "{row:?}");
        *all.entry(payer(&row).clone()).or_default() += product / 100;
    }
    all.retain(|_, total| *total != 0);
    all
}

/// Writes a month's invoices and the test's own totals, as `scripts/steps/hledger` compares them.
fn write_files(folder: &Path, month: Date, currency: Currency, invoices: &str, own: &Totals) {
    let rows = rows(invoices);
    let mut totals = String::new();
    for (number, total) in own {
        let row = rows.iter().find(|row| payer(row) == number).expect("a row");
        let account = format!("customers:{}:{}", row["ContactName"], row["Payer"]);
        let amount = format!("{} {}", currency.text(*total), currency.code());
        writeln!(totals, "\"{account}\",\"{amount}\"").expect("a string");
    }

    for (ending, text) in [("csv", invoices), ("totals", &totals)] {
        let name = format!("{}-{}.{ending}", month.strftime("%Y-%m"), currency.code());
        fs::write(folder.join(name), text).expect("the folder can be written");
    }
}

fn seed() -> u64 {
    let seed = std::env::var("MESTO_YEAR_SEED").map_or(2026, |seed| seed.parse().expect("a seed"));
    eprintln!("MESTO_YEAR_SEED={seed}");
    seed
}

#[tokio::test]
#[ignore = "long; scripts/verify runs it"]
async fn each_change_on_a_page_equals_its_review_and_can_be_undone() {
    let seed = seed();
    let facts = Facts::new(seed);
    let files = live(&facts, Rng::new(seed, "a third office"), Way::Pages, Currency::Euro).await;

    for month in months() {
        let [statement, _, invoices] = &files[&month];
        assert_eq!(totals(invoices), facts.totals(month), "{month}\n{invoices}");
        assert_eq!(quantities(statement), facts.invoiced(month), "{month}\n{statement}");
    }
}

#[tokio::test]
#[ignore = "long; scripts/verify runs it"]
async fn the_statement_does_not_depend_on_when_a_fact_was_entered() {
    let seed = seed();
    let facts = Facts::new(seed);
    let one = live(&facts, Rng::new(seed, "one office"), Way::Api, Currency::Euro).await;
    let other = live(&facts, Rng::new(seed, "another office"), Way::Api, Currency::Yen).await;

    for month in months() {
        let invoiced = facts.invoiced(month);
        for [statement, charges, _] in [&one[&month], &other[&month]] {
            assert_eq!(quantities(statement), invoiced, "{month}\n{statement}");
            assert_eq!(quantities(charges), invoiced, "{month}\n{charges}");
            assert_eq!(sums(charges), sums(statement), "{month}");
        }
        // An outside customer gets an id on entry.
        assert_same(&one[&month][0], &other[&month][0], &["payer"]);

        let own = facts.totals(month);
        for (currency, [.., invoices]) in
            [(Currency::Euro, &one[&month]), (Currency::Yen, &other[&month])]
        {
            assert_eq!(totals(invoices), own, "{month}\n{invoices}");
            if let Some(folder) = std::env::var_os("MESTO_YEAR_FILES") {
                write_files(Path::new(&folder), month, currency, invoices, &own);
            }
        }
    }
}
