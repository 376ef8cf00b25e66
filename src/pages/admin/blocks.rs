//! The page of what is out of service for a time.
//!
//! It lists the blocks that have not ended; the API lists the others too.

mod conflicts;
pub(super) mod floor;
pub(super) mod form;
pub(super) mod outage;
mod period;
mod undo;

use axum::{
    extract::{Path, RawQuery},
    http::StatusCode,
};
use maud::{Html, html};
use mesto_api::{spaces::wire::block::BlockRequest, wire::Cursor};
use mesto_booking::model::{Role, SpaceDetails};
use mesto_booking::query::BlockCursor;
use mesto_booking::values::BlockId;
use mesto_service::use_cases::WholeSpace;
use mesto_service::{Consistency, Failure};

pub(super) use self::period::{moment, moment_of, period, period_of};
use self::{floor::Outcome, form::Input, outage::Outage};
use super::{
    context::StaffContext,
    done,
    layout::{Section, page},
    places::{
        self,
        tabs::{self, Tab},
    },
};
use crate::{
    PageResult,
    shared::{
        calls::{read, with_retries},
        context::PageContext,
        flash::Flash,
        form::Form,
        layout::icon,
        links::{encoded, with_query},
    },
};

const PAGE: usize = 100;

/// The blocks, and the form of a new one.
pub(crate) async fn list(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let query = Form::of_query(&staff_ctx.ctx, &query.unwrap_or_default());
    let after = query.text("after").parse().ok().map(|Cursor(position)| position);
    list_page(&staff_ctx, &space, after, Input::Query(&query)).await
}

async fn list_page(
    staff_ctx: &StaffContext,
    space: &str,
    after: Option<BlockCursor>,
    input: Input<'_>,
) -> PageResult {
    let StaffContext { ctx, staff, caller } = staff_ctx;
    let service = ctx.service();
    let whole = read(|consistency| service.managed_space(staff, consistency, space)).await?;
    let blocks =
        read(|consistency| service.blocks_to_end(staff, consistency, space, after, PAGE)).await?;

    let locale = &ctx.locale;
    let whole = &whole.indexed.value.sorted_by_name();
    let details = &whole.space.details;
    let title = locale.t("places-out");
    let outages = outage::of_blocks(blocks.indexed.value.items);
    let next_page = blocks.indexed.value.next.map(|next| {
        with_query(&list_path(details.slug.as_str()), [("after", Cursor(next).to_string())])
    });

    // The front desk has no other page of "Rooms and desks", and comes from the bookings.
    let (section, head) = if caller.role == Role::Admin {
        (Section::Places, tabs::head(ctx, whole, Tab::Blocks, &html! {}).await?)
    } else {
        (Section::Bookings, html! { div.page-head { h1 { (title) " " small { (details.name) } } } })
    };

    let rows: Vec<Html> = outages.iter().map(|outage| row(ctx, whole, outage)).collect();
    let main = html! {
        (head)
        section.card.folds.space-part #blocks {
            details.add-fold open[input.is_begun()] {
                summary { (icon("plus")) (locale.t("desk-switch-off")) }
                div.fold-content { (form::show(ctx, whole, input)) }
            }
            @if rows.is_empty() { p.fine { (locale.t("blocks-none")) } }
            (places::short_list(ctx, &rows))
        }
        @if let Some(path) = next_page { p.actions { a.button href=(path) { (locale.t("more")) } } }
    };

    let status = match input {
        Input::Query(_) => StatusCode::OK,
        Input::Refused(_, problem, _) => problem.code().status(),
        Input::InTheWay(..) => StatusCode::CONFLICT,
    };
    Ok(page(ctx, section, title, &main)
        .at_index(blocks.indexed.index, blocks.stale)
        .status(status)
        .show(ctx))
}

/// Renders a space's name, which for administrators is a link to the space's page.
pub(super) fn place(staff_ctx: &StaffContext, details: &SpaceDetails) -> Html {
    html! {
        @if staff_ctx.caller.role == Role::Admin {
            a href={ "/admin/spaces/" (details.slug) } { (details.name) }
        }
        @else {
            (details.name)
        }
    }
}

fn row(ctx: &PageContext, whole: &WholeSpace, outage: &Outage) -> Html {
    html! {
        li {
            div {
                b.user-text { (outage.name(whole)) }
                p.fine { (outage.details(ctx, whole)) }
            }
            (outage.lift_button(ctx, whole))
        }
    }
}

/// Takes the chosen places, or a floor, out of service.
pub(crate) async fn create(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    let ctx = &staff_ctx.ctx;
    match block(&staff_ctx, &space, &form).await {
        Ok(Outcome::Blocked(blocks, cancelled)) => {
            let flash =
                undo::offer(ctx, blocked_flash(ctx, cancelled), &space, (&blocks, cancelled));
            Ok(flash.at(ctx, &list_path(&space), ""))
        }
        Ok(Outcome::InTheWay(bookings)) => {
            list_page(&staff_ctx, &space, None, Input::InTheWay(&form, &bookings)).await
        }
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            let bookings = conflicts::list(&staff_ctx, &problem).await?;
            list_page(&staff_ctx, &space, None, Input::Refused(&form, &problem, &bookings)).await
        }
    }
}

/// It counts the cancelled bookings, since one may have been made after they were listed.
fn blocked_flash(ctx: &PageContext, count: u32) -> Flash {
    if count == 0 {
        return done(ctx, "blocked");
    }

    let locale = &ctx.locale;
    let cancelled = locale.t_with("cleared", &[("count", count.into())]);
    Flash::new(format!("{} {cancelled}", locale.t("admin-done-blocked"))).named("blocked")
}

async fn block(staff_ctx: &StaffContext, space: &str, form: &Form) -> Result<Outcome, Failure> {
    let StaffContext { ctx, staff, .. } = staff_ctx;
    let service = ctx.service();

    // This read must not fall back to stale state: the time zone decides the block's instants.
    let whole = service.managed_space(staff, Consistency::Linearizable, space).await?;
    let zone = &whole.value.space.details.time_zone;
    if form.optional("hall").is_some() {
        return floor::close(staff_ctx, space, zone, form).await;
    }

    let (starts_at, ends_at) = period_of(form, zone)?;
    let request = BlockRequest {
        desks: form.all("desks").to_vec(),
        starts_at,
        ends_at,
        reason: form.optional("reason"),
        cancel_bookings: form::may_cancel(form),
    };
    let wanted = request.parse()?;

    let call = || service.create_block(staff, form.write(), space, wanted.clone());
    let (shown, cancelled) = with_retries(call).await?.value;
    Ok(Outcome::Blocked(vec![shown.block.id], cancelled))
}

/// Removes a block, and the other parts of its outage.
pub(crate) async fn remove(
    staff_ctx: StaffContext,
    Path((space, block)): Path<(String, String)>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let parts = form.all(outage::OTHER_PARTS).iter().chain([&block]);
    let parts: Result<Vec<BlockId>, _> = parts.map(|id| id.parse()).collect();
    let parts = parts.map_err(|_| Failure::NotFound("block"))?;

    let flash = if form.has(undo::RESTORE) {
        let call = || ctx.service().undo_blocks(staff, form.write(), &space, &parts);
        undo::message(ctx, form.submit(ctx, call).await?)
    } else {
        for &part in &parts {
            let write = form.write().step(part);
            form.submit(ctx, || ctx.service().delete_block(staff, &write, &space, part)).await?;
        }
        Flash::new(ctx.locale.t("block-lifted"))
    };
    Ok(flash.named("removed").back(ctx, &list_path(&space)))
}

fn list_path(space: &str) -> String {
    format!("/admin/spaces/{}/blocks", encoded(space))
}
