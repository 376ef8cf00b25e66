//! Merging an outside customer into another, whom a search finds.

use axum::extract::RawQuery;
use maud::html;
use mesto_booking::values::CustomerId;

use super::{address_of, find, last_booking, path, search_form};
use crate::PageResult;
use crate::admin::context::{AdminContext, StaffContext};
use crate::admin::done;
use crate::admin::layout::{Section, page};
use crate::shared::path::{PathId, parse_id};
use crate::shared::{calls::read, form::Form, layout::icon, links};

const MAX_LISTED: usize = 20;

pub(in crate::admin) async fn ask(
    admin_ctx: AdminContext,
    id: PathId<CustomerId>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let staff_ctx = StaffContext::from(admin_ctx);
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let locale = &ctx.locale;
    let id = id.parse()?;
    let own = read(|consistency| ctx.service().customer_with_bookings(staff, consistency, id));
    let (own, _) = own.await?.indexed.value;
    let name = own.person.name.as_str();

    // Two spellings of a name usually share the last word.
    let last_word = name.split_whitespace().next_back().unwrap_or_default();
    let typed = links::parameter(&query.unwrap_or_default(), "q");
    let typed = typed.unwrap_or_else(|| last_word.to_owned());
    let mut others = find(&staff_ctx, &typed, (None, MAX_LISTED)).await?.items;
    others.retain(|other| other.id != id);

    let action = format!("{}/merge", path(id));
    let title = locale.t_with("customer-merge-title", &[("name", name.into())]);
    let main = html! {
        a.to-list.user-text href=(path(id)) { (icon("left")) (name) }
        div.page-head { h1.user-text { (title) } }
        p.lead { (locale.t("customer-merge-why")) }
        (search_form(ctx, &action, &typed))

        @if others.is_empty() { p { (locale.t("customers-none")) } }
        @for other in &others {
            form.card.stack.space-part method="post" action=(action) data-send {
                (ctx.hidden_fields())
                input type="hidden" name="into" value=(other.id);
                p.user-text {
                    b { (other.person.name) } " " (address_of(other))
                    @if let Some(last) = last_booking(ctx, other) { br; span.fine { (last) } }
                }
                button.user-text {
                    (locale.t_with("customer-merge-into", &[("name", other.person.name.as_str().into())]))
                }
            }
        }
    };
    Ok(page(ctx, Section::Customers, title, &main).show(ctx))
}

pub(in crate::admin) async fn submit(
    AdminContext { ctx, admin, .. }: AdminContext,
    id: PathId<CustomerId>,
    form: Form,
) -> PageResult {
    let id = id.parse()?;
    let into = parse_id(&form.text("into"))?;
    form.submit(&ctx, || ctx.service().merge_customers(&admin, form.write(), id, into)).await?;
    Ok(done(&ctx, "customer-merged").at(&ctx, &path(into), ""))
}
