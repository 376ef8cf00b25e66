//! A clerk who makes every change of terms on its page.
//!
//! Each review is held to the law:
//!
//! - nothing is saved before it is confirmed;
//! - it shows the real difference, over all open months and payers;
//! - Undo restores every line.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{ToSpan, civil::Date};
use mesto_booking::query;
use serde_json::Value;

use crate::api::club::{Club, email};
use crate::api::fixture::Response;
use crate::pages::browser::{Browser, Form};
use crate::pages::review::undo_of;
use crate::pages::setup::upload;

const IMPORT: &str = "/admin/imports/members";

/// A payer's id and a month.
type Place = (String, String);
/// For each place whose lines differ: how much more of each item is invoiced, in hundredths.
type Difference = BTreeMap<Place, BTreeMap<String, i64>>;

pub(super) struct Clerk<'a> {
    club: &'a Club,
    pub(super) browser: Browser<'a>,
    /// From one that is closed to one that no change begins in.
    months: Vec<String>,
    bookings: Vec<String>,
}

#[derive(PartialEq)]
struct State {
    lines: BTreeMap<Place, Vec<Value>>,
    active_bookings: BTreeSet<String>,
}

impl<'a> Clerk<'a> {
    pub(super) async fn new(club: &'a Club, today: Date, bookings: Vec<String>) -> Self {
        let months = (today.first_of_month() - 2.months()).series(1.month()).take(7);
        Self {
            club,
            browser: Browser::signed_in_as(&club.app, &email("owner")).await,
            months: months.map(|month| month.strftime("%Y-%m").to_string()).collect(),
            bookings,
        }
    }

    /// The form of a page that is sent to the page's own path, with some fields filled in.
    pub(super) async fn form(&mut self, path: &str, fields: &[(&str, &str)]) -> Form {
        let action = path.split('?').next().expect("a path");

        // A plan has a form for each of its parts.
        let mut forms = self.browser.open(path).await.forms(action);
        let has_field = |form: &Form| form.fields.iter().any(|(own, _)| own == fields[0].0);
        let position = forms.iter().rposition(|form| !fields.is_empty() && has_field(form));
        let form = forms.swap_remove(position.unwrap_or(forms.len() - 1));
        fields.iter().fold(form, |form, (name, value)| form.fill(name, value))
    }

    /// Makes a change, undoes it, and makes it again.
    pub(super) async fn make(&mut self, form: Form) {
        self.try_out(&form).await;
        let saved = self.browser.save(&form.fill("key", "again")).await;
        assert_eq!(saved.status, 303, "{}", saved.text);
    }

    /// Makes a change, and undoes it. Returns whether it changed a line.
    pub(super) async fn try_out(&mut self, form: &Form) -> bool {
        eprintln!("{} {:?}", form.action, form.fields);
        let before = self.state().await;
        let review = self.browser.submit(form).await;
        assert!(self.state().await == before, "a line has changed unshown");
        if !review.is_review() {
            // A plan without members is saved at once, and can still be undone.
            for undo in self.browser.follow(&review).await.forms("/admin/undo") {
                self.browser.submit(&undo).await;
            }
            return false;
        }

        let saved = self.browser.confirm(&review).await;
        let undo = undo_of(&mut self.browser, &saved).await;
        self.check(&before, &review, &undo).await
    }

    /// As [`Self::try_out`], for an import of members.
    pub(super) async fn try_import(&mut self, file: &str) -> bool {
        eprintln!("{file}");
        let before = self.state().await;
        let form = self.browser.open(IMPORT).await.form(IMPORT);
        let review = upload(&mut self.browser, &form, Some(("file", file))).await;
        assert!(self.state().await == before, "a line has changed unshown");

        let confirmation = review.form(IMPORT).fill("confirm", "yes");
        let result = upload(&mut self.browser, &confirmation, None).await;
        self.check(&before, &review, &result.form("/admin/undo")).await
    }

    /// Compares a saved change with its review, and undoes it. Returns whether it changed a line.
    async fn check(&mut self, before: &State, review: &Response, undo: &Form) -> bool {
        let after = self.state().await;
        let real = difference(before, &after);
        assert_eq!(self.shown_difference(review), real, "{}", review.text);
        let cancelled = &before.active_bookings - &after.active_bookings;
        assert_eq!(shown_cancellations(review), cancelled);

        self.browser.submit(undo).await;
        let undone = self.state().await;
        assert_eq!(difference(before, &undone), Difference::new(), "Undo leaves a change");
        assert_eq!(undone.active_bookings, before.active_bookings);
        !real.is_empty()
    }

    async fn state(&self) -> State {
        let mut lines: BTreeMap<Place, Vec<Value>> = BTreeMap::new();
        for month in &self.months {
            let statement = self.club.read(&format!("statements/{month}")).await;
            for line in statement["lines"].as_array().expect("lines") {
                let payer = line["payer"].as_str().expect("a payer").to_owned();
                lines.entry((payer, month.clone())).or_default().push(line.clone());
            }
        }

        let is_active = |id: &&String| {
            let booking = self.club.app.look(|store| query::booking(store, id.parse().ok()?));
            booking.is_some_and(|booking| booking.is_active())
        };
        State { lines, active_bookings: self.bookings.iter().filter(is_active).cloned().collect() }
    }

    fn shown_difference(&self, review: &Response) -> Difference {
        let mut all = Difference::new();
        for group in review.text.split("<details class=\"payer\"").skip(1) {
            for part in group.split("<tbody").filter(|part| part.starts_with(" data-first")) {
                let (tag, rows) = part.split_once('>').expect("a tag");
                let first = attribute(tag, "data-first").expect("a month");
                let last = attribute(tag, "data-last").unwrap_or("9999-12");
                let months = self.months.iter().filter(|it| (first..=last).contains(&it.as_str()));

                let items = shown_items(rows);
                for month in months {
                    for payer in attribute(group, "data-payers").expect("payers").split(' ') {
                        all.insert((payer.to_owned(), month.clone()), items.clone());
                    }
                }
            }
        }
        all
    }
}

fn attribute<'a>(html: &'a str, name: &str) -> Option<&'a str> {
    html.split_once(&format!(" {name}=\""))?.1.split('"').next()
}

fn shown_items(month: &str) -> BTreeMap<String, i64> {
    let month = month.split("</tbody>").next().expect("a start");
    let rows: Vec<_> = month.split("<tr").skip(2).collect();
    let shows_a_change = rows.iter().any(|row| !row.starts_with(" class=\"same\""));
    assert!(shows_a_change, "a month is listed, but not what changes in it: {month}");

    let mut items = BTreeMap::new();
    for row in rows {
        let Some(item) = attribute(row, "data-item") else { continue };
        for (cell, sign) in row.split("<td").skip(1).zip([-1, 1]) {
            let quantity = attribute(cell, "data-quantity").expect("a quantity");
            let quantity: i64 = quantity.parse().expect("a number");
            *items.entry(item.to_owned()).or_default() += sign * quantity;
        }
    }
    items.retain(|_, quantity| *quantity != 0);
    items
}

fn shown_cancellations(review: &Response) -> BTreeSet<String> {
    let Some((_, rest)) = review.text.split_once("data-effect=\"cancelled\"") else {
        return BTreeSet::new();
    };
    let section = rest.split("</section>").next().expect("a start");
    let links = section.split("href=\"/bookings/").skip(1);
    links.filter_map(|link| link.split('"').next()).map(str::to_owned).collect()
}

fn difference(before: &State, after: &State) -> Difference {
    let mut all = Difference::new();
    for place in before.lines.keys().chain(after.lines.keys()) {
        let sides = [before.lines.get(place), after.lines.get(place)];
        if sides[0] == sides[1] {
            continue;
        }

        let mut items = BTreeMap::new();
        for (lines, sign) in sides.into_iter().zip([-1, 1]) {
            for line in lines.into_iter().flatten() {
                let item = line["item"].as_str().expect("an item").to_owned();
                let quantity = super::hundredths(&line["quantity"].to_string());
                *items.entry(item).or_default() += sign * quantity;
            }
        }
        items.retain(|_, quantity| *quantity != 0);
        all.insert(place.clone(), items);
    }
    all
}
