//! An issued invoice's page with its file, and the card of a month's early invoices.

use maud::{Html, html};
use mesto_booking::values::InvoiceId;
use mesto_service::use_cases::Document;

use super::export_menu::of_invoice;
use super::{own_page, path_of};
use crate::PageResult;
use crate::admin::{context::AdminContext, layout::page};
use crate::memberships::{documents, lines::name_or_erased};
use crate::shared::{calls::read, layout::icon, locale::Locale, path::PathId};

pub(super) const PATH: &str = "/admin/invoices";

pub(super) fn path(id: InvoiceId) -> String {
    format!("{PATH}/{id}")
}

pub(crate) async fn show(admin_ctx: AdminContext, id: PathId<InvoiceId>) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let locale = &ctx.locale;
    let id = id.parse()?;
    let found = read(|consistency| ctx.service().invoice(admin, consistency, id)).await?;
    let document = &found.indexed.value.document;
    let prices = ctx.service().prices_for_form()?.list;

    let (section, own_page) = own_page(document.head.payer);
    let title = documents::title(locale, &document.number, document.total());
    let main = html! {
        a.to-list.user-text href=(own_page) {
            (icon("left")) (name_or_erased(locale, &document.recipient.name))
        }
        div.page-head.month-head {
            h1.user-text { (title) }
            div.buttons { (of_invoice(locale, id, document, &prices)) }
        }
        div.space-part.stack {
            (documents::card(locale, document))
            p.hint { (locale.t("invoice-not-sent")) }
            p.hint {
                (locale.t("invoice-never-changes")) " "
                a href=(path_of(document.head.month())) { (locale.t("statement")) }
            }
        }
    };
    Ok(page(ctx, section, title, &main).as_of(&found).show(ctx))
}

/// The invoices of a month that were issued before its closing; nothing if there are none.
pub(super) fn early_card(locale: &Locale, all: &[Document]) -> Html {
    let early = all.iter().filter(|document| document.head.is_early);
    let mut early: Vec<_> = early.filter_map(|document| Some((document.id?, document))).collect();
    early.sort_by_key(|(id, _)| *id);

    html! {
        @if !early.is_empty() {
            details.card.own-invoice #issued-early {
                summary { (locale.t_with("invoices-early", &[("count", early.len().into())])) }
                ul {
                    @for (id, document) in early {
                        li {
                            span.user-text {
                                a href=(path(id)) { (document.number) } " "
                                (name_or_erased(locale, &document.recipient.name)) " "
                                span.fine { (locale.short_date(document.head.date)) }
                            }
                            span { (locale.money(document.total(), document.head.currency)) }
                        }
                    }
                }
            }
        }
    }
}
