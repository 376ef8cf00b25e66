//! Issued invoices as their payers and the owner read them: one with its lines, and a list.

use maud::{Html, html};
use mesto_booking::model::{NamedLine, Payer, Recipient};
use mesto_booking::values::{Amount, Currency, InvoiceId};
use mesto_service::use_cases::{Document, ListedInvoice};

use super::lines::{ONE_ITEM, name_or_erased};
use crate::PageResult;
use crate::shared::{
    calls::read,
    context::PageContext,
    layout::{NavItem, Page, icon},
    locale::Locale,
    path::PathId,
};

/// The page of an invoice for its payer.
pub(crate) async fn show(ctx: PageContext, id: PathId<InvoiceId>) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    let found = read(|consistency| ctx.service().invoice_for(&caller, consistency, id)).await?;
    let document = &found.indexed.value.document;

    let locale = &ctx.locale;
    let (back, place) = match document.head.payer {
        Payer::Team(_) => (super::team::PATH, "team"),
        Payer::Member(_) | Payer::Customer(_) => (super::PATH, "membership"),
    };
    let title = title(locale, &document.number, document.total());
    let main = html! {
        p { a href=(back) { (icon("left")) (locale.t(place)) } }
        h1.user-text { (title) }
        (card(locale, document))
        p.fine { (locale.t("invoice-is-net")) }
    };
    Ok(Page::new(title, NavItem::Bookings, main).as_of(&found).show(&ctx))
}

/// Such as "Invoice F-0212", or "Credit note F-0213" for a negative total.
pub(crate) fn title(locale: &Locale, number: &str, total: Amount) -> String {
    let message = if total < Amount::ZERO { "credit-note-numbered" } else { "invoice-numbered" };
    locale.t_with(message, &[("number", number.into())])
}

/// An invoice's recipient, dates, lines and total.
pub(crate) fn card(locale: &Locale, document: &Document) -> Html {
    let head = &document.head;
    let dates = [
        ("date", locale.full_date(head.date).into()),
        ("due", locale.full_date(head.due_date).into()),
    ];

    html! {
        section.card.own-invoice #invoice {
            (recipient(locale, &document.recipient))
            p.fine { (locale.t_with("invoice-dates", &dates)) }
            ul {
                @for named in &document.lines { (line(locale, named, head.currency)) }
                li {
                    b { (locale.t("statement-net-total")) }
                    b #invoice-total { (locale.money(document.total(), head.currency)) }
                }
            }
        }
    }
}

fn recipient(locale: &Locale, recipient: &Recipient) -> Html {
    let billing = recipient.billing.clone().unwrap_or_default();
    let address = billing.address.iter().flat_map(|address| address.as_str().lines());
    html! {
        p.user-text {
            b { (name_or_erased(locale, &recipient.name)) }
            @for line in address { br; (line) }
            @if let Some(vat_number) = &billing.vat_number { br; (vat_number) }
            @if let Some(reference) = &billing.reference { br; (reference) }
        }
    }
}

fn line(locale: &Locale, named: &NamedLine, currency: Currency) -> Html {
    let NamedLine { line, name, text } = named;
    let mut small_print = line.details.clone();
    if let Some(price) = line.unit_amount.filter(|_| line.quantity != ONE_ITEM) {
        let price = locale.money(price, currency);
        small_print.push(format!("{} × {price}", locale.hundredths(line.quantity)));
    }

    html! {
        li {
            div.user-text {
                (text.as_ref().unwrap_or(&line.subject))
                @if let Some(name) = name { " · " (name) }
                br;
                span.fine { (small_print.join(" · ")) }
            }
            span {
                @match line.unit_amount {
                    Some(_) => (locale.money(line.amount(), currency)),
                    None => (locale.t("price-none")),
                }
            }
        }
    }
}

/// One row for each invoice, with a link to its page below `path`.
pub(crate) fn list(locale: &Locale, path: &str, invoices: &[ListedInvoice]) -> Html {
    html! {
        ul {
            @for ListedInvoice { id, number, head, total } in invoices {
                li {
                    span {
                        a.user-text href={ (path) "/" (id) } { (title(locale, number.as_str(), *total)) }
                        " " span.fine { (locale.full_date(head.date)) }
                    }
                    span { (locale.money(*total, head.currency)) }
                }
            }
        }
    }
}

/// The card with a payer's own invoices; nothing if they have none.
pub(super) fn own_card(locale: &Locale, invoices: &[ListedInvoice]) -> Html {
    html! {
        @if !invoices.is_empty() {
            section.card.own-invoice #invoices {
                h2 { (locale.t("invoices-issued")) }
                (list(locale, "/invoices", invoices))
            }
        }
    }
}
