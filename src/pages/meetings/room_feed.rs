//! Subscribing to a room's busy times from a calendar app.

use maud::{Html, html};
use mesto_api::bookings::wire::feeds::FeedBody;
use mesto_booking::values::{DeskId, gate};
use mesto_service::Failure;

use crate::{
    PageResult,
    shared::{
        calls::read,
        context::PageContext,
        field::Field,
        flash::Flash,
        form::Form,
        layout::{NavItem, Page},
        path::PathId,
    },
};

fn path(desk: DeskId) -> String {
    format!("/desks/{desk}/calendar")
}

pub(crate) fn link(ctx: &PageContext, desk: DeskId) -> Html {
    html! {
        @if ctx.service().is_enabled(gate::HAS_ROOM_FEEDS) {
            p { a href=(path(desk)) { (ctx.locale.t("room-feed")) } }
        }
    }
}

/// Links to the rooms that the visitor has subscribed to.
pub(crate) async fn list(ctx: &PageContext) -> Result<Html, Failure> {
    let caller = ctx.caller().ok_or(Failure::Unauthenticated)?;
    let rooms =
        read(|consistency| ctx.service().room_feeds(caller, consistency)).await?.indexed.value;
    Ok(html! { @if !rooms.is_empty() { section.card {
        h2 { (ctx.locale.t("room-feeds")) }
        ul { @for room in &rooms { li.user-text { a href=(path(room.id)) { (room.label) } } } }
    } } })
}

pub(crate) async fn show(ctx: PageContext, desk: PathId<DeskId>) -> PageResult {
    page(&ctx, desk.parse()?, None).await
}

/// Renders the page. `address` is that of a new link, which is shown once.
async fn page(ctx: &PageContext, id: DeskId, address: Option<&str>) -> PageResult {
    let caller = ctx.member()?.caller;
    let locale = &ctx.locale;
    let (desk, _) =
        ctx.service().desk_with_space(ctx.viewer(), id).await?.ok_or(Failure::NotFound("desk"))?;
    let rooms =
        read(|consistency| ctx.service().room_feeds(&caller, consistency)).await?.indexed.value;

    let main = html! {
        section.narrow {
            p.eyebrow { (locale.t("calendar")) }
            h1.user-text { (desk.label) }
            p { (locale.t("room-feed-why")) }
            @if let Some(address) = address {
                (Field::text("address", locale.t("calendar-address"))
                    .value(address)
                    .flag("readonly", true)
                    .show(ctx, None))
                p { (locale.t("room-feed-secret")) }
            }

            div.actions {
                form method="post" action=(path(id)) {
                    (ctx.hidden_fields())
                    button { (locale.t("calendar-open")) }
                }
                @if rooms.iter().any(|room| room.id == id) {
                    form method="post" action={ (path(id)) "/close" } {
                        (ctx.hidden_fields())
                        button.quiet { (locale.t("calendar-close")) }
                    }
                }
            }
        }
    };

    Ok(Page::new(locale.t("calendar"), NavItem::Bookings, main).once(address.is_some()).show(ctx))
}

pub(crate) async fn open(ctx: PageContext, desk: PathId<DeskId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let desk = desk.parse()?;

    let call = || ctx.service().open_room_feed(&caller, form.write(), desk);
    let feed = form.submit(&ctx, call).await?.value;

    let address = format!("{}{}", ctx.origin(), FeedBody::of_room(desk, &feed).path);
    page(&ctx, desk, Some(&address)).await
}

pub(crate) async fn close(ctx: PageContext, desk: PathId<DeskId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let desk = desk.parse()?;

    form.submit(&ctx, || ctx.service().close_room_feed(&caller, form.write(), desk)).await?;
    Ok(Flash::new(ctx.locale.t("room-feed-closed")).at(&ctx, &path(desk), ""))
}
