//! The list of outside customers, with its search.

use axum::extract::RawQuery;
use maud::html;

use super::{PATH, address_of, find, path, search_form};
use crate::PageResult;
use crate::admin::context::StaffContext;
use crate::admin::layout::{Section, page};
use crate::shared::links;

const PAGE: usize = 50;

pub(in crate::admin) async fn show(
    staff_ctx: StaffContext,
    RawQuery(query): RawQuery,
) -> PageResult {
    let ctx = &staff_ctx.ctx;
    let locale = &ctx.locale;
    let query = query.unwrap_or_default();
    let typed = links::parameter(&query, "q").unwrap_or_default();
    let after = links::parameter(&query, "after").and_then(|text| text.parse().ok());
    let found = find(&staff_ctx, &typed, (after, PAGE)).await?;

    let main = html! {
        div.page-head { h1 { (locale.t("customers")) } }
        p.lead { (locale.t("customers-why")) }
        (search_form(ctx, PATH, &typed))

        @if found.items.is_empty() {
            p { (locale.t("customers-none")) }
        } @else {
            div.scroll {
                table.dense #customers {
                    thead {
                        tr {
                            @for id in ["name", "email", "customer-last"] {
                                th scope="col" { (locale.t(id)) }
                            }
                        }
                    }
                    tbody {
                        @for customer in &found.items {
                            tr {
                                th.user-text scope="row" {
                                    a href=(path(customer.id)) { (customer.person.name) }
                                }
                                td.user-text { (address_of(customer)) }
                                td {
                                    @if let Some(date) = customer.last_booking { (locale.short_date(date)) }
                                }
                            }
                        }
                    }
                }
            }
        }
        @if let Some(next) = found.next {
            @let link = links::with_given(PATH, [("q", typed.clone()), ("after", next.to_string())]);
            p { a.button.small href=(link) { (locale.t("more")) } }
        }
    };
    Ok(page(ctx, Section::Customers, locale.t("customers"), &main).show(ctx))
}
