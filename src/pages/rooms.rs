//! A room's page: its photo, description and calendar.

use axum::{
    extract::RawQuery,
    http::{HeaderMap, HeaderValue, header},
};
use maud::{Html, html};
use mesto_api::branding::wire::{ImageVersion, image_response};
use mesto_booking::model::Desk;
use mesto_booking::values::DeskId;

use crate::{
    PageResult,
    admin::places,
    calendar::{self, RequestedCalendar},
    shared::{
        calls::read,
        context::PageContext,
        layout::{NavItem, Page},
        path::PathId,
    },
    spaces::traits,
};

pub(crate) fn path(room: DeskId) -> String {
    format!("/desks/{room}")
}

/// The photo and the description, as far as the room has them.
pub(crate) fn about(ctx: &PageContext, room: &Desk) -> Html {
    html! {
        @if let Some(details) = room.room()
            && (details.photo.is_some() || details.description.is_some())
        {
            div.about-room {
                @if let Some(photo) = details.photo {
                    img src={ (path(room.id)) "/photo?v=" (photo) }
                        alt=(ctx.locale.t_with(
                            "room-photo-of",
                            &[("room", room.label.to_string().into())],
                        )) width="600" height="400";
                }
                @if let Some(text) = &details.description {
                    p.lines.user-text { (crate::meetings::linked_text::show(text.as_str())) }
                }
            }
        }
    }
}

pub(crate) async fn show(
    ctx: PageContext,
    id: PathId<DeskId>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let ctx = &ctx;
    let id = id.parse()?;
    let query = &query.unwrap_or_default();
    let found = read(|consistency| ctx.service().room(ctx.viewer(), consistency, id)).await;
    let room = found.map_err(|failure| ctx.unless_unknown(failure))?.indexed.value;

    let locale = &ctx.locale;
    let details = &room.space.details;
    let mut week = RequestedCalendar::read(ctx, details.slug.as_str(), query, Some(id)).await?;
    week.request_link = if ctx.caller().is_none() && room.is_open_to_requests {
        Some(crate::meetings::public::link(&room.space, id))
    } else {
        None
    };

    let main = html! {
        div.room {
            div.room-side {
                section.card {
                    p.eyebrow { (details.name) ", " (room.hall.name) }
                    h1.user-text { (room.desk.label) }
                    p { (traits(ctx, &room.desk).join(", ")) }
                    (about(ctx, &room.desk))
                    @if !room.desk.active { p.alert { (locale.t("unavailable-out-of-service")) } }
                    @if details.rules.approval.is_some() {
                        p.fine { (locale.t("approval-needed")) }
                    }
                    @if ctx.caller().is_some() {
                        (crate::meetings::room_feed::link(ctx, id))
                    }
                    @else if week.request_link.is_some() {
                        p {
                            a.button.main href=(week.new_booking_link()) {
                                (locale.t("request-ask"))
                            }
                        }
                    }
                    @if ctx.caller().is_some_and(|caller| caller.manages(room.space.id)) {
                        @let blocks = format!("/admin/spaces/{}/blocks?desks={id}", details.slug);
                        p { a.button href=(blocks) { (locale.t("desk-switch-off")) } }
                    }
                    @if ctx.admin().is_ok() {
                        @let settings = places::path(details.slug.as_str(), id);
                        p { a.button href=(settings) { (locale.t("admin-settings")) } }
                    }
                }
            }
            (week.show())
        }
    };

    let page = Page::new(room.desk.label.to_string(), NavItem::Calendar, main)
        .scripts(calendar::SCRIPTS)
        .wide();
    Ok(page.as_of(&week.read).show(ctx))
}

pub(crate) async fn photo(
    ctx: PageContext,
    id: PathId<DeskId>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
) -> PageResult {
    let id = id.parse()?;
    let image = read(|consistency| ctx.service().room_photo(ctx.viewer(), consistency, id)).await?;
    let mut response = image_response(
        image.indexed,
        &ImageVersion(crate::shared::links::parameter(&query.unwrap_or_default(), "v")),
        &headers,
    );
    // Pages vary by cookie, which would make the browser load the photo again with every new access
    // token.
    response.headers_mut().insert(header::VARY, HeaderValue::from_static("Accept-Encoding"));
    Ok(response)
}
