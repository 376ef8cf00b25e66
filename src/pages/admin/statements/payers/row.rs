//! One payer's row at month's end, which opens to its lines and to what can be done with them.

use std::collections::BTreeSet;

use maud::{Html, html};
use mesto_booking::model::{Item, Line, Overage, Payer};
use mesto_booking::values::Code;
use mesto_service::use_cases::{Document, Invoice, Statement};

use super::bookings_path;
use super::filter::{Filter, owes_nothing};
use crate::admin::rows;
use crate::admin::statements::{
    billing, charges, extras, has_amounts, has_billing, invoice_now, issued, way_back,
};
use crate::memberships::documents;
use crate::memberships::invoice_lines::is_change_of_fee;
use crate::memberships::lines::{self, ONE_ITEM};
use crate::shared::{context::PageContext, layout::icon, links, locale::Locale};

/// The most things that a closed row names.
const MAX_SUMMARISED: usize = 4;

pub(super) struct Row<'a> {
    pub(super) ctx: &'a PageContext,
    pub(super) statement: &'a Statement,
    pub(super) invoice: &'a Invoice<'a>,
    /// The payer's issued invoices of the month, and their draft.
    pub(super) documents: &'a [Document],
    pub(super) filter: &'a Filter,
}

impl Row<'_> {
    pub(super) fn show(&self, is_alone: bool) -> Html {
        let Self { ctx, statement, invoice, .. } = *self;
        let locale = &ctx.locale;
        let has_amounts = has_amounts(statement);
        let is_asked_for = rows::is_opened(ctx, &invoice.payer.to_string());

        html! {
            details id=(invoice.payer) open[is_alone || is_asked_for || self.is_chosen_team()] {
                summary.payer-row {
                    b.user-text {
                        (lines::name_or_erased(locale, invoice.name))
                        @match invoice.payer {
                            Payer::Team(_) => { " " span.tag { (locale.t("team")) } }
                            Payer::Customer(_) => { " " span.tag { (locale.t("statement-outside")) } }
                            Payer::Member(_) => {}
                        }
                        @if let Some(number) = invoice.closed_number { " " span.fine.number { (number) } }
                    }
                    span.user-text {
                        @if owes_nothing(statement, invoice) {
                            (locale.t("statement-nothing"))
                        } @else {
                            (summary(locale, invoice, has_amounts))
                        }
                        @if has_amounts && invoice.unpriced().next().is_some() {
                            " " span.tag.waiting { (locale.t("price-none")) }
                        }
                        @if self.is_invoiced_early() { " " span.tag { (locale.t("invoice-issued-early")) } }
                        @if invoice.is_credit_note() { " " span.tag.waiting { (locale.t("credit-note")) } }
                    }
                    b.amount {
                        @if has_amounts { (locale.money(invoice.total(), statement.prices.currency(statement.month))) }
                    }
                }
                div.payer-lines { (self.lines()) (self.documents()) (self.actions()) }
            }
        }
    }

    fn is_invoiced_early(&self) -> bool {
        self.invoice.lines.iter().any(|(entry, _)| entry.is_invoiced_early_to(self.invoice.payer))
    }

    /// The payer's invoices of the month, and what an early one has left for the closing.
    fn documents(&self) -> Html {
        let locale = &self.ctx.locale;
        let is_left = |document: &&Document| !document.head.is_early;
        let left = self.documents.iter().find(is_left).map_or_default(Document::total);
        let currency = self.statement.prices.currency(self.statement.month);

        html! {
            @for document in self.documents {
                @if let Some(id) = document.id {
                    div.line {
                        a.user-text href=(issued::path(id)) {
                            (documents::title(locale, &document.number, document.total()))
                        }
                        span.fine { (locale.short_date(document.head.date)) }
                        span.amount { (locale.money(document.total(), currency)) }
                    }
                }
            }
            @if self.is_invoiced_early() && self.statement.closed_at.is_none() {
                div.line {
                    b { (locale.t("invoice-left")) }
                    b.amount { (locale.money(left, currency)) }
                }
            }
        }
    }

    fn is_chosen_team(&self) -> bool {
        self.filter.team.map(Payer::Team) == Some(self.invoice.payer)
    }

    /// Those of each person that a team pays for stand under their name.
    fn lines(&self) -> Html {
        let Self { ctx, statement, invoice, filter, .. } = *self;
        html! {
            @for own in invoice.lines.chunk_by(|(one, _), (other, _)| one.figures.payer == other.figures.payer) {
                @let entry = own[0].0;
                @let payer = entry.figures.payer;
                @if payer != invoice.payer {
                    a.user-text href=(bookings_path(statement.month, payer)) {
                        (lines::name_or_erased(&ctx.locale, entry.name()))
                    }
                }
                // A member's bookings have a page of their own, and so do a team's.
                @let has_bookings = match payer {
                    Payer::Team(_) => self.is_chosen_team(),
                    Payer::Member(_) => false,
                    Payer::Customer(_) => true,
                };
                @for (_, line) in own.iter().filter(|(_, line)| filter.shows(line)) {
                    (super::lines::row(&ctx.locale, statement, entry, line, has_bookings))
                }
            }
        }
    }

    fn actions(&self) -> Html {
        let Self { ctx, statement, invoice, filter, .. } = *self;
        let locale = &ctx.locale;
        let payer = invoice.payer;
        let month = statement.month;

        let offset = (filter.offset > 0).then(|| filter.offset.to_string());
        let this_page = links::replacing(&filter.link(month), "offset", offset.as_deref());
        let this_row = rows::with_opened(&this_page, &payer.to_string());

        // An erased payer has nothing that could be changed, though invoices may keep their name.
        let is_erased = invoice.name.is_empty() || ctx.service().is_erased(payer);
        let can_change = has_billing(ctx) && has_amounts(statement) && !is_erased;
        let mut own_lines = invoice.lines.iter().filter(|(entry, _)| entry.figures.payer == payer);
        let has_extras = own_lines.any(|(_, line)| line.item.is_extra());
        let contact = [invoice.email, invoice.customer_ref.map_or("", Code::as_str)];
        let contact: Vec<_> = contact.into_iter().filter(|text| !text.is_empty()).collect();

        html! {
            p.payer-actions {
                @if can_change {
                    a.button.small href=(way_back::via(&charges::path(payer, Some(month)), &this_row)) {
                        (icon("plus")) (locale.t("charge-add"))
                    }
                }
                @if statement.closed_at.is_none() && has_amounts(statement) && invoice_now::is_offered(ctx) {
                    a href=(invoice_now::path(payer)) { (locale.t("invoice-now")) }
                }
                @if !self.is_chosen_team() && !matches!(payer, Payer::Customer(_)) {
                    a href=(bookings_path(month, payer)) { (locale.t("admin-bookings")) }
                }
                @if can_change {
                    a href=(way_back::via(&billing::path(payer), &this_row)) { (locale.t("billing-details")) }
                    @if has_extras {
                        a href=(way_back::via(&extras::path(&payer.into()), &this_row)) { (locale.t("extras")) }
                    }
                }
                span.fine.user-text { (contact.join(" · ")) }
            }
        }
    }
}

/// Such as "3 × Resident · G-12 +2 h".
fn summary(locale: &Locale, invoice: &Invoice<'_>, has_amounts: bool) -> Html {
    // In hundredths.
    let mut counted: Vec<(String, i64)> = Vec::new();
    let mut fees = BTreeSet::new();
    for (entry, line, _) in
        invoice.owed().filter(|(_, line, _)| !has_amounts || line.is_to_invoice())
    {
        let Some(name) = short_name(locale, line) else { continue };

        // A person's fee counts once, though an invoice may have it for two months.
        if line.item.is_fee() && !fees.insert((entry.figures.payer, line.item, name.clone())) {
            continue;
        }

        let is_sold = line.item.is_extra() && line.corrects.is_none();
        let sold = line.advance.map_or(line.used, |advance| advance.quantity);
        let quantity = if is_sold { sold } else { ONE_ITEM };
        match counted.iter_mut().find(|(known, _)| *known == name) {
            Some((_, count)) => *count += quantity,
            None => counted.push((name, quantity)),
        }
    }

    let named = counted.iter().take(MAX_SUMMARISED).map(|(name, count)| match *count {
        ONE_ITEM => name.clone(),
        count => format!("{} × {name}", locale.hundredths(count)),
    });
    let overage = Overage::of(invoice.owed().map(|(_, line, _)| line));
    html! {
        (named.collect::<Vec<_>>().join(" · "))
        @if counted.len() > MAX_SUMMARISED { " …" }
        @if counted.is_empty() && overage.is_none() { "–" }
        " " (lines::overage(locale, overage))
    }
}

/// `None` for overage, which a summary has as one sum.
fn short_name(locale: &Locale, line: &Line) -> Option<String> {
    Some(match line.item {
        _ if is_change_of_fee(line) => locale.t("line-change-of-fee"),
        _ if line.corrects.is_some() => locale.t("statement-correction"),
        Item::Plan | Item::AssignedDesk(_) => line.note.clone().unwrap_or_default(),
        Item::PassGiven(_) => line.note.clone().unwrap_or_else(|| locale.t("statement-pass")),
        Item::OutsideGuest | Item::Rate(_) | Item::GuestRate(_) => {
            format!("{}: {}", lines::subject(locale, line), lines::use_in_words(locale, line))
        }
        _ if line.invoices_use() => lines::subject(locale, line),
        _ => return None,
    })
}
