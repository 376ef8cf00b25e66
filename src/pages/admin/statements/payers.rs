//! The list of payers at month's end: one row for each invoice, which opens to its lines.

use std::collections::BTreeMap;

use maud::{Markup, html};
use mesto_booking::model::{Item, Line, Overage, Owed, Payer, Unit};
use mesto_booking::values::{Code, Month, TeamId};
use mesto_service::shared::PersonSearch;
use mesto_service::shared::collation::sort_by_name;
use mesto_service::use_cases::statements::invoices;
use mesto_service::use_cases::{Invoice, PayerStatement, Statement};

use super::{PATH, path_of};
use crate::admin::typed_dates;
use crate::memberships::{lines, month_name};
use crate::shared::{
    context::PageContext, field::Field, ignored_parameters::IgnoredParams, links, locale::Locale,
    table::pager,
};

const PAGE: usize = 50;
/// The most things that a closed row names.
const MAX_SUMMARISED: usize = 4;

/// The values of the parameter `by`, with their messages, in the order of a statement.
const KINDS: [(&str, &str); 3] =
    [("team", "teams"), ("member", "statement-members"), ("customer", "statement-customers")];

/// The filters and the offset in the query string.
pub(super) struct Filter {
    pub(super) month: Option<Month>,
    pub(super) team: Option<TeamId>,
    /// A position in [`KINDS`].
    kind: Option<usize>,
    search: String,
    offset: usize,
    pub(super) ignored: IgnoredParams,
}

impl Filter {
    pub(super) fn parse(query: &str) -> Self {
        let value = |name| links::parameter(query, name).unwrap_or_default();
        let mut ignored = IgnoredParams::default();
        let month = value("month");
        Self {
            month: ignored.known("usage-month", &month, typed_dates::month(&month)),
            team: ignored.known("team", &value("team"), value("team").parse().ok()),
            kind: KINDS.iter().position(|(name, _)| *name == value("by")),
            search: value("q").chars().take(PersonSearch::MAX_CHARS).collect(),
            offset: value("offset").parse::<u32>().map_or(0, |offset| offset as usize),
            ignored,
        }
    }

    pub(super) fn is_everybody(&self) -> bool {
        self.offset == 0 && self.team.is_none() && self.search.is_empty()
    }

    /// The filters that have no field in the form, and are kept when it is sent.
    fn hidden(&self, month: Month) -> [(&'static str, String); 3] {
        let by = self.kind.map(|kind| KINDS[kind].0.to_owned());
        let team = self.team.map(|id| id.to_string());
        [
            ("month", month.to_string()),
            ("by", by.unwrap_or_default()),
            ("team", team.unwrap_or_default()),
        ]
    }

    /// The link to a month with these filters.
    pub(super) fn link(&self, month: Month) -> String {
        links::with_given(PATH, self.hidden(month).into_iter().chain([("q", self.search.clone())]))
    }

    /// A team's page leaves out what its members have charged to other teams.
    fn shows(&self, line: &Line) -> bool {
        !matches!((line.item, self.team), (Item::TeamShare(own), Some(team)) if own != team)
    }

    /// The invoices that match, by kind and then by name.
    fn apply<'a>(&self, invoices: &'a [Invoice<'a>]) -> Vec<&'a Invoice<'a>> {
        let search = PersonSearch::new(&self.search);
        let is_found = |invoice: &&Invoice<'a>| {
            let entries = || invoice.lines.iter().map(|(entry, _)| entry);
            let number = invoice.customer_ref.map_or("", Code::as_str);
            let is_named = self.search.is_empty()
                || search.matches(&[invoice.name, invoice.email, number])
                || entries().any(|entry| search.matches(&[entry.name(), entry.email()]));
            let is_of_team = |team| {
                invoice.payer == Payer::Team(team) || entries().any(|it| it.is_of_team(team))
            };

            is_named
                && self.kind.is_none_or(|kind| kind == kind_of(invoice))
                && self.team.is_none_or(is_of_team)
        };

        let mut found: Vec<_> = invoices.iter().filter(is_found).collect();
        sort_by_name(&mut found, |invoice| invoice.name);
        found.sort_by_key(|invoice| kind_of(invoice));
        found
    }
}

/// The position of a recipient's kind in [`KINDS`].
fn kind_of(invoice: &Invoice<'_>) -> usize {
    match invoice.payer {
        Payer::Team(_) => 0,
        Payer::Member(_) => 1,
        Payer::Customer(_) => 2,
    }
}

/// The page of a recipient's month.
pub(super) fn path(month: Month, invoice: &Invoice<'_>) -> String {
    match invoice.payer {
        Payer::Team(id) => format!("{}&team={id}", path_of(month)),
        Payer::Member(id) => format!("{PATH}/{id}?month={month}"),
        Payer::Customer(_) => {
            links::with_query(PATH, [("month", month.to_string()), ("q", invoice.name.to_owned())])
        }
    }
}

pub(super) fn card(
    ctx: &PageContext,
    statement: &Statement,
    invoices: &[Invoice<'_>],
    filter: &Filter,
) -> Markup {
    let locale = &ctx.locale;
    let found = filter.apply(invoices);
    let has_prices = !statement.prices.is_empty();

    // A team's overage is on its own lines, so its members' shares do not count again.
    let all_lines = found.iter().flat_map(|invoice| &invoice.lines).map(|(_, line)| *line);
    let overage =
        Overage::of(all_lines.clone().filter(|it| !matches!(it.item, Item::TeamShare(_))));
    let total = invoices::total(all_lines);

    html! {
        section.card #payers aria-label=(locale.t("statement-payers")) {
            (filter_form(ctx, statement.month, invoices, filter))
            div #results {
                @if found.is_empty() {
                    p.lead {
                        (locale.t(if invoices.is_empty() { "statement-nothing" } else { "empty-filtered" }))
                    }
                } @else {
                    div.payer-row.headings aria-hidden="true" {
                        span { (locale.t("statement-payer")) }
                        span { (locale.t("customer-ref")) }
                        span { (locale.t("statement-to-invoice")) }
                        span.amount { @if has_prices { (locale.t("statement-net-amount")) } }
                    }
                    @for invoice in found.iter().skip(filter.offset).take(PAGE) {
                        (row(locale, statement, invoice, filter, found.len() == 1))
                    }
                    p.payer-row.total {
                        span { (locale.t_with("statement-payer-count", &[("count", found.len().into())])) }
                        span {}
                        span { (lines::overage(locale, overage)) }
                        span.amount {
                            @if has_prices { (locale.money(total, statement.prices.currency(statement.month))) }
                        }
                    }
                    (pager(ctx, &filter.link(statement.month), filter.offset, PAGE, found.len()))
                }
            }
        }
    }
}

fn filter_form(
    ctx: &PageContext,
    month: Month,
    invoices: &[Invoice<'_>],
    filter: &Filter,
) -> Markup {
    let locale = &ctx.locale;
    let search = Field::input("search", "q", locale.t("statement-find"))
        .attribute("placeholder", locale.t("statement-find"))
        .value(&filter.search)
        .hide_label()
        .class("search");
    let is_all = filter.kind.is_none() && filter.team.is_none();

    html! {
        form.filter.compact method="get" action=(PATH) data-updates="results" {
            nav.tabs aria-label=(locale.t("statement-payers")) {
                a href=(path_of(month)) aria-current=[is_all.then_some("true")] {
                    (locale.t("statement-all-payers")) " " (invoices.len())
                }
                @for (kind, (name, message)) in KINDS.into_iter().enumerate() {
                    @let count = invoices.iter().filter(|it| kind_of(it) == kind).count();
                    @let is_open = filter.kind == Some(kind);
                    @if count > 0 || is_open {
                        a href={ (path_of(month)) "&by=" (name) } aria-current=[is_open.then_some("true")] {
                            (locale.t(message)) " " (count)
                        }
                    }
                }
            }

            (search.show(ctx, None))
            @for (name, value) in filter.hidden(month) {
                @if !value.is_empty() { input type="hidden" name=(name) value=(value); }
            }
            button.show { (locale.t("show")) }
        }
    }
}

fn row(
    locale: &Locale,
    statement: &Statement,
    invoice: &Invoice<'_>,
    filter: &Filter,
    is_alone: bool,
) -> Markup {
    let month = statement.month;
    let has_prices = !statement.prices.is_empty();
    let is_chosen_team = filter.team.map(Payer::Team) == Some(invoice.payer);

    html! {
        details id=(invoice.payer) open[is_alone || is_chosen_team] {
            summary.payer-row {
                b.user-text {
                    (lines::name_or_erased(locale, invoice.name))
                    @match invoice.payer {
                        Payer::Team(_) => { " " span.tag { (locale.t("team")) } }
                        Payer::Customer(_) => { " " span.tag { (locale.t("statement-outside")) } }
                        Payer::Member(_) => {}
                    }
                }
                span.user-text { (invoice.customer_ref.map_or("", Code::as_str)) }
                span.user-text {
                    (summary(locale, invoice))
                    @if has_prices && invoice.unpriced().next().is_some() {
                        " " span.tag.waiting { (locale.t("price-none")) }
                    }
                }
                b.amount { @if has_prices { (locale.money(invoice.total(), statement.prices.currency(month))) } }
            }

            div.payer-lines {
                @for own in invoice.lines.chunk_by(|(one, _), (other, _)| one.figures.payer == other.figures.payer) {
                    @let entry = own[0].0;
                    @if let Payer::Member(id) = entry.figures.payer && entry.figures.payer != invoice.payer {
                        a.user-text href={ (PATH) "/" (id) "?month=" (month) } {
                            (lines::name_or_erased(locale, entry.name()))
                        }
                    }
                    // A member's bookings have a page of their own, and so do a team's.
                    @let has_bookings = match entry.figures.payer {
                        Payer::Team(_) => is_chosen_team,
                        Payer::Member(_) => false,
                        Payer::Customer(_) => true,
                    };
                    @for (_, line) in own.iter().filter(|(_, line)| filter.shows(line)) {
                        (line_row(locale, statement, entry, line, has_bookings))
                    }
                }
                p.fine.user-text {
                    (invoice.email) " "
                    @if !is_chosen_team && !matches!(invoice.payer, Payer::Customer(_)) {
                        a href=(path(month, invoice)) { (locale.t("statement-itemised")) }
                    }
                }
            }
        }
    }
}

/// Such as "3 × Resident · G-12 +2 h".
fn summary(locale: &Locale, invoice: &Invoice<'_>) -> Markup {
    // In hundredths.
    let mut counted: Vec<(String, i64)> = Vec::new();
    for (_, line, _) in invoice.owed() {
        let name = match line.item {
            _ if line.corrects.is_some() => locale.t("statement-correction"),
            Item::Plan | Item::AssignedDesk(_) => line.note.clone().unwrap_or_default(),
            Item::PassGiven(_) => line.note.clone().unwrap_or_else(|| locale.t("statement-pass")),
            Item::OutsideGuest | Item::Rate(_) | Item::GuestRate(_) => {
                format!("{}: {}", lines::subject(locale, line), lines::use_in_words(locale, line))
            }
            _ if line.invoices_use() => lines::subject(locale, line),
            // Overage follows as one sum.
            _ => continue,
        };

        let is_sold = line.item.is_extra() && line.corrects.is_none();
        let quantity = if is_sold { line.used } else { 100 };
        match counted.iter_mut().find(|(known, _)| *known == name) {
            Some((_, count)) => *count += quantity,
            None => counted.push((name, quantity)),
        }
    }

    let named = counted.iter().take(MAX_SUMMARISED).map(|(name, count)| match count {
        100 => name.clone(),
        _ => format!("{} × {name}", locale.hundredths(*count)),
    });
    let overage = Overage::of(invoice.owed().map(|(_, line, _)| line));
    html! {
        (named.collect::<Vec<_>>().join(" · "))
        @if counted.len() > MAX_SUMMARISED { " …" }
        @if counted.is_empty() && overage.is_none() { "–" }
        " " (lines::overage(locale, overage))
    }
}

fn line_row(
    locale: &Locale,
    statement: &Statement,
    entry: &PayerStatement,
    line: &Line,
    has_bookings: bool,
) -> Markup {
    html! {
        div.line {
            @if line.corrects.is_some() {
                div.user-text data-item="correction" { (correction_in_words(locale, line)) }
            } @else if has_bookings {
                (lines::with_bookings(locale, statement, entry, line))
            } @else {
                div.user-text data-item=(line.item.name()) { (lines::in_words(locale, line)) }
            }
            @if let Some(owed) = line.owed { (charge(locale, statement, line, owed)) }
        }
    }
}

/// The overage, the unit price and the amount of a line, as far as it has them.
fn charge(locale: &Locale, statement: &Statement, line: &Line, owed: Owed) -> Markup {
    html! {
        span.fine {
            (lines::overage(locale, Overage::of([line])))
            @if let Some(cost) = owed.cost.filter(|cost| cost.amount != cost.unit_amount) {
                (locale.t_with(unit_price_message(line), &[("amount", locale.money(cost.unit_amount, cost.currency).into())]))
            }
        }
        span.amount {
            @if let Some(cost) = owed.cost {
                (locale.cost(cost))
            } @else if !statement.prices.is_empty() {
                (locale.t("price-none"))
            }
        }
    }
}

/// The message that says what a line's unit price is for.
fn unit_price_message(line: &Line) -> &'static str {
    match line.unit {
        // A pass has a unit, but is sold whole.
        _ if matches!(line.item, Item::PassGiven(_)) => "price-each",
        Some(Unit::Hours) => "price-an-hour",
        Some(Unit::Days) => "price-a-day",
        None => "price-each",
    }
}

/// Such as "Rooms, correction of Feb 2027: −2 h".
pub(super) fn correction_in_words(locale: &Locale, line: &Line) -> String {
    let month = line.corrects.map(|month| month_name(locale, month)).unwrap_or_default();
    let with = [("line", lines::subject(locale, line).into()), ("month", month.into())];
    let subject = locale.t_with("review-correction", &with);

    match line.item {
        Item::PassGiven(_) => subject,
        _ => format!("{subject}: {}", lines::signed(locale, line, line.used + line.overage)),
    }
}

/// The amounts of one member's month, for an owner who has prices.
pub(super) fn amounts_card(
    ctx: &PageContext,
    statement: &Statement,
    entry: &PayerStatement,
) -> Markup {
    let locale = &ctx.locale;
    let owed: Vec<_> = entry.figures.lines.iter().filter(|line| line.owed.is_some()).collect();
    if statement.prices.is_empty() || owed.is_empty() {
        return html! {};
    }

    // A team may pay for only some days of the month, so each payer has a total.
    let mut by_payer = BTreeMap::<_, Vec<&Line>>::new();
    for line in owed {
        by_payer.entry(line.paid_by.get()).or_default().push(line);
    }

    let currency = statement.prices.currency(statement.month);
    html! {
        section.card #amounts {
            h2 { (locale.t("statement-to-invoice-net")) }
            div.payer-lines {
                @for (team, lines) in by_payer {
                    @for line in &lines { (line_row(locale, statement, entry, line, false)) }
                    div.line {
                        b.user-text {
                            (locale.t("statement-net-total"))
                            @if let Some(team) = team {
                                @let name = entry.invoice_to(Payer::Team(team)).name;
                                ", " (locale.t_with("statement-paid-by", &[("team", name.into())]))
                            }
                        }
                        b.amount { (locale.money(invoices::total(lines), currency)) }
                    }
                }
            }
        }
    }
}
