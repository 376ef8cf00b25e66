//! The card "Things to check" at month's end: what would make an invoice wrong or incomplete.

use std::collections::{BTreeMap, BTreeSet};

use maud::{Markup, html};
use mesto_booking::model::{DeskKind, Item, Line, Payer, Unit};
use mesto_booking::values::{Amount, Code, Month};
use mesto_service::Failure;
use mesto_service::use_cases::{Invoice, PayerStatement, Statement, StatementRow};

use super::{PATH, path_of, payers, price_fields, prices};
use crate::admin::{context::AdminContext, memberships::rates};
use crate::memberships::lines;
use crate::shared::{context::PageContext, locale::Locale};

/// The other rows are in a fold.
const OPEN_ROWS: usize = 3;
/// The most payers that a row names, and the most rows of one kind.
const MAX_NAMED: usize = 5;

type Invoices<'a> = Vec<&'a Invoice<'a>>;

pub(super) struct Checks<'a> {
    statement: &'a Statement,
    /// By code, with the earliest month that needs its price.
    without_price: BTreeMap<&'a Code, (Month, Invoices<'a>)>,
    /// Likewise, where a code has a price, but for another unit or in another currency.
    priced_in_other_unit: BTreeMap<&'a Code, (Month, Invoices<'a>)>,
    without_code: Invoices<'a>,
    without_number: Invoices<'a>,
    /// Accounting programs find a customer by name, and would merge these.
    namesakes: Invoices<'a>,
    /// The codes whose one price is for hours on one line, and for days or months on another.
    in_two_units: Vec<&'a Code>,
    corrections: Vec<(&'a PayerStatement, &'a Line, Month)>,
}

impl<'a> Checks<'a> {
    /// An owner who uses no prices, no codes or no customer numbers is not warned of missing ones.
    pub(super) fn of(statement: &'a Statement, invoices: &'a [Invoice<'a>]) -> Self {
        let due: Invoices<'a> = invoices.iter().filter(|it| it.owed().next().is_some()).collect();
        let is_open = statement.closed_at.is_none();
        let has_prices = !statement.prices.is_empty();
        let uses_codes = has_prices || statement.lines().any(|(_, line)| line.code.is_some());
        let uses_numbers = invoices.iter().any(|invoice| invoice.customer_ref.is_some());

        let lacks_code = |invoice: &&Invoice<'a>| {
            // A correction has the code of its closed month.
            let is_fixable = |line: &Line| is_open && line.corrects.is_none();
            let mut without = invoice.unpriced().filter(|line| line.code.is_none());
            uses_codes && without.any(|line| has_prices || is_fixable(line))
        };
        let lacks_number = |invoice: &&Invoice<'a>| {
            let can_have_one = is_open && !matches!(invoice.payer, Payer::Customer(_));
            uses_numbers && can_have_one && invoice.customer_ref.is_none()
        };
        let corrections =
            statement.lines().filter_map(|(it, line)| Some((it, line, line.corrects?)));

        let is_code_priced = |line: &Line| {
            let month = line.corrects.unwrap_or(statement.month);
            line.code.as_ref().is_some_and(|code| statement.prices.price(code, month).is_some())
        };

        let priced: &[_] = if has_prices { &due } else { &[] };
        Self {
            statement,
            without_price: unpriced(statement.month, priced, |line| !is_code_priced(line)),
            priced_in_other_unit: unpriced(statement.month, priced, is_code_priced),
            without_code: due.iter().copied().filter(lacks_code).collect(),
            without_number: due.iter().copied().filter(lacks_number).collect(),
            namesakes: namesakes(priced),
            in_two_units: in_two_units(statement),
            corrections: corrections.collect(),
        }
    }

    /// The warnings in the form that closes the month.
    pub(super) fn before_closing(&self, locale: &Locale) -> Markup {
        let without_code = if self.statement.prices.is_empty() {
            "statement-without-code"
        } else {
            "statement-without-code-or-price"
        };
        let counts = [
            ("statement-without-price", self.without_price.len() + self.priced_in_other_unit.len()),
            (without_code, self.without_code.len()),
            ("statement-without-number", self.without_number.len()),
        ];
        html! {
            @for (id, count) in counts {
                @if count > 0 { p.alert { (locale.t_with(id, &[("count", count.into())])) } }
            }
        }
    }

    pub(super) async fn card(&self, admin_ctx: &AdminContext) -> Result<Markup, Failure> {
        let locale = &admin_ctx.ctx.locale;
        let mut rows = self.rows(locale);
        if self.statement.closed_at.is_none() {
            rows.extend(self.unpaid_rooms_row(&admin_ctx.ctx));
            rows.extend(self.extras_without_plan_row(&admin_ctx.ctx));
        }
        if !self.corrections.is_empty() {
            rows.push(self.corrections_row(admin_ctx).await?);
        }

        let (open, folded) = rows.split_at(OPEN_ROWS.min(rows.len()));
        Ok(html! {
            section.card #checks {
                h2 { (locale.t_with("checks", &[("count", rows.len().into())])) }
                @if !open.is_empty() { ul.rows { @for row in open { (row) } } }
                @if !folded.is_empty() {
                    details {
                        summary { (locale.t_with("turnover-more", &[("count", folded.len().into())])) }
                        ul.rows { @for row in folded { (row) } }
                    }
                }
            }
        })
    }

    fn rows(&self, locale: &Locale) -> Vec<Markup> {
        let month = self.statement.month;
        let mut rows = Vec::new();

        for (code, (needed_in, invoices)) in &self.without_price {
            let title = locale.t_with("check-no-price", &[("code", code.as_str().into())]);
            let link = prices::path_for(code, *needed_in);
            let names = named(locale, invoices, |_| None);
            let action = html! { a href=(link) { (locale.t("check-set-price")) } };
            rows.push(row(&title, &names, &action));
        }

        for (code, (_, invoices)) in &self.priced_in_other_unit {
            let title = locale.t_with("check-other-unit", &[("code", code.as_str().into())]);
            let names = named(locale, invoices, |invoice| Some(payers::path(month, invoice)));
            let details = html! { (names) " · " (locale.t("check-other-unit-why")) };
            rows.push(row(&title, &details, &html! {}));
        }

        let to_statement = |invoice: &Invoice<'_>| Some(payers::path(month, invoice));
        let to_details = |invoice: &Invoice<'_>| match invoice.payer {
            Payer::Team(id) => Some(format!("/admin/teams/{id}?tab=details")),
            Payer::Member(id) => Some(format!("/admin/users/{id}?tab=details")),
            Payer::Customer(_) => None,
        };
        for (id, invoices, names) in [
            ("check-no-code", &self.without_code, named(locale, &self.without_code, to_statement)),
            (
                "check-no-number",
                &self.without_number,
                named(locale, &self.without_number, to_details),
            ),
            ("check-namesakes", &self.namesakes, named(locale, &self.namesakes, to_details)),
        ] {
            if !invoices.is_empty() {
                rows.push(row(&locale.t(id), &names, &html! {}));
            }
        }

        for code in &self.in_two_units {
            let title = locale.t_with("check-two-units", &[("code", code.as_str().into())]);
            rows.push(row(&title, &html! { (locale.t("check-two-units-why")) }, &html! {}));
        }
        rows
    }

    /// The rooms with a price that members have booked for free, because rooms have no rate.
    fn unpaid_rooms_row(&self, ctx: &PageContext) -> Option<Markup> {
        let Statement { month, prices, entries, .. } = self.statement;
        let mut present_rates = prices.rates.of(*month).iter();
        let has_rate =
            present_rates.any(|it| it.kinds.includes(DeskKind::Room) && it.unit == Unit::Hours);
        if has_rate || !rates::are_offered(ctx) {
            return None;
        }

        let mut rooms = BTreeSet::new();
        for booked in entries.iter().flat_map(|entry| &entry.figures.rows) {
            let is_free = matches!(booked.item, Item::Unlimited | Item::Guests);
            let price = booked.place.code.as_ref().and_then(|code| prices.price(code, *month));
            let has_price = price.is_some_and(|it| {
                it.amount > Amount::ZERO && price_fields::is_hourly(it, DeskKind::Room)
            });
            if is_free && has_price && booked.kinds.includes(DeskKind::Room) {
                rooms.insert(booked.place.label.as_str());
            }
        }
        if rooms.is_empty() {
            return None;
        }

        let locale = &ctx.locale;
        let names: Vec<_> = rooms.iter().copied().take(MAX_NAMED).collect();
        let details = html! {
            (names.join(", ")) (and_more(locale, rooms.len())) " · " (locale.t("check-no-rate-why"))
        };
        let action = html! { a href=(rates::url(DeskKind::Room)) { (locale.t("check-set-rate")) } };
        Some(row(&locale.t("check-no-rate"), &details, &action))
    }

    /// The members whose monthly extra, such as a locker, goes on although their plan has run out.
    fn extras_without_plan_row(&self, ctx: &PageContext) -> Option<Markup> {
        let last_day = self.statement.month.dates().last()?;

        let mut found = Vec::new();
        for (entry, line) in self.statement.lines() {
            let goes_on = matches!(line.item, Item::MonthlyExtra(..)) && line.until.is_none();
            if let Payer::Member(id) = entry.figures.payer
                && goes_on
                && ctx.service().has_plan_run_out(id, last_day)
            {
                found.push((id, entry.name(), line));
            }
        }
        if found.is_empty() {
            return None;
        }

        let locale = &ctx.locale;
        let details = html! {
            @for (position, (id, name, line)) in found.iter().take(MAX_NAMED).enumerate() {
                @if position > 0 { ", " }
                a href={ "/admin/extras?user=" (id) } { (lines::name_or_erased(locale, name)) }
                " (" (lines::subject(locale, line)) ")"
            }
            (and_more(locale, found.len()))
        };
        Some(row(&locale.t("check-extra-without-plan"), &details, &html! {}))
    }

    /// The first corrections, each with the bookings that have changed.
    async fn corrections_row(&self, admin_ctx: &AdminContext) -> Result<Markup, Failure> {
        let AdminContext { ctx, admin, .. } = admin_ctx;
        let locale = &ctx.locale;

        let mut listed = Vec::new();
        for &(entry, line, month) in self.corrections.iter().take(MAX_NAMED) {
            let payer = entry.figures.payer;
            let mut changed = ctx.service().changed_bookings(admin, payer, month).await?;
            changed.retain(|row| row.item == line.item);

            let page = match payer {
                Payer::Member(id) => format!("{PATH}/{id}?month={month}"),
                Payer::Team(id) => format!("{}&team={id}", path_of(month)),
                Payer::Customer(_) => format!("{}&by=customer", path_of(month)),
            };
            listed.push(html! {
                span.line {
                    a href=(page) { (lines::name_or_erased(locale, entry.name())) }
                    " · " (payers::correction_in_words(locale, line))
                    @if let Some(cost) = line.owed.and_then(|owed| owed.cost) { ", " (locale.cost(cost)) }
                    @for row in changed.iter().take(MAX_NAMED) {
                        " · " a href={ "/bookings/" (row.booking) } {
                            (row.place.label) ", " (locale.short_date(row.date))
                        }
                    }
                }
            });
        }

        let details = html! {
            span #corrections {
                @for line in listed { (line) }
                (and_more(locale, self.corrections.len()))
            }
        };
        Ok(row(&locale.t("statement-corrections"), &details, &html! {}))
    }
}

fn row(title: &str, details: &Markup, action: &Markup) -> Markup {
    html! { li { span.user-text { b { (title) } span.fine { (details) } } (action) } }
}

/// The names of the first recipients, each a link if it has a `page`.
fn named(
    locale: &Locale,
    invoices: &[&Invoice<'_>],
    page: impl Fn(&Invoice<'_>) -> Option<String>,
) -> Markup {
    html! {
        @for (position, invoice) in invoices.iter().take(MAX_NAMED).enumerate() {
            @if position > 0 { ", " }
            @let name = lines::name_or_erased(locale, invoice.name);
            @if let Some(path) = page(invoice) { a href=(path) { (name) } } @else { (name) }
        }
        (and_more(locale, invoices.len()))
    }
}

fn and_more(locale: &Locale, all: usize) -> Markup {
    html! {
        @if all > MAX_NAMED {
            " " (locale.t_with("review-and-more", &[("count", (all - MAX_NAMED).into())]))
        }
    }
}

/// The codes of some of the lines that have no price.
fn unpriced<'a>(
    month: Month,
    invoices: &[&'a Invoice<'a>],
    is_wanted: impl Fn(&Line) -> bool,
) -> BTreeMap<&'a Code, (Month, Invoices<'a>)> {
    let mut by_code = BTreeMap::<_, (Month, Invoices<'a>)>::new();
    for &invoice in invoices {
        for line in invoice.unpriced().filter(|line| is_wanted(line)) {
            let Some(code) = line.code.as_ref() else { continue };
            let (earliest, payers) = by_code.entry(code).or_insert((month, Vec::new()));
            *earliest = line.corrects.unwrap_or(month).min(*earliest);
            if payers.last().is_none_or(|last| last.payer != invoice.payer) {
                payers.push(invoice);
            }
        }
    }
    by_code
}

fn namesakes<'a>(invoices: &[&'a Invoice<'a>]) -> Invoices<'a> {
    let mut by_name = BTreeMap::<String, Invoices<'a>>::new();
    for &invoice in invoices.iter().filter(|invoice| !invoice.name.is_empty()) {
        by_name.entry(invoice.name.to_lowercase()).or_default().push(invoice);
    }
    by_name.into_values().filter(|same| same.len() > 1).flatten().collect()
}

fn in_two_units(statement: &Statement) -> Vec<&Code> {
    let mut units = BTreeMap::<&Code, BTreeSet<&str>>::new();
    for row in StatementRow::all(statement) {
        // A pass and an extra are sold whole, and may stand for a day or a month.
        let is_whole = row.line.item.is_extra() || matches!(row.line.item, Item::PassGiven(_));
        let is_priced = row.line.owed.is_some_and(|owed| owed.cost.is_some());
        if let Some(code) = row.line.code.as_ref().filter(|_| is_priced && !is_whole) {
            units.entry(code).or_default().insert(row.unit);
        }
    }
    units.into_iter().filter(|(_, units)| units.len() > 1).map(|(code, _)| code).collect()
}
