//! The page of one room, desk or parking space.

use axum::extract::Path;
use maud::{Html, html};
use mesto_booking::model::DeskKind;
use mesto_booking::values::DeskId;
use mesto_service::{Consistency, Failure};

use super::{
    about, price, room,
    tabs::Tab,
    view::{PlaceView, Refused, zone_with_rules},
};
use crate::{
    PageError, PageResult,
    admin::{
        blocks::{self, outage, outage::Outage},
        context::AdminContext,
        done,
        layout::{Section, page},
        memberships::desks,
        room_rules, rows,
        spaces::rules,
    },
    rooms,
    shared::{
        calls::read,
        form::Form,
        layout::icon,
        path::{PathId, parse_id},
    },
};

pub(in crate::admin) async fn show(
    admin_ctx: AdminContext,
    Path((space, id)): Path<(String, String)>,
) -> PageResult {
    render(&admin_ctx, &space, parse_id(&id)?, None).await
}

pub(in crate::admin) async fn render(
    admin_ctx: &AdminContext,
    space: &str,
    id: DeskId,
    refused: Option<Refused<'_>>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let found = read(|consistency| ctx.service().exported_space(admin, consistency, space)).await?;
    let outages = outage::upcoming(admin_ctx, space).await?;

    let whole = &found.indexed.value;
    let in_use = whole.halls.iter().find_map(|(hall, places)| {
        places.iter().find(|place| place.id == id).map(|place| (hall, place))
    });
    let (hall, place) = in_use.ok_or(Failure::NotFound("desk"))?;

    // Nothing in an archived space can be changed. Its own page has the button that restores it.
    if whole.space.is_archived() {
        return Err(PageError::Redirect(format!("/admin/spaces/{}", whole.space.details.slug)));
    }

    let view = PlaceView { ctx, whole, hall, place, refused };
    let assignment = assignment(admin_ctx, &view).await?;
    let cards = match place.kind() {
        DeskKind::Room => room_cards(admin_ctx, &view, &assignment).await?,
        DeskKind::Desk | DeskKind::Parking => desk_card(&view, &assignment),
    };
    let main = html! { div.place-page { (head(&view)) (outage_banners(&view, &outages)) (cards) } };

    let problem = refused.map(|refused| refused.problem);
    Ok(page(ctx, Section::Places, place.label.to_string(), &main)
        .as_of(&found)
        .status_of(problem)
        .show(ctx))
}

fn head(view: &PlaceView<'_>) -> Html {
    let PlaceView { ctx, whole, hall, place, .. } = view;
    let locale = &ctx.locale;
    let list = Tab::Places(place.kind());
    let zone = hall.zones.iter().find(|zone| Some(zone.id) == place.zone);
    let more = [
        (view.hall_path(), locale.t("place-move")),
        (format!("{}/desks/{}/remove", view.hall_path(), place.id), locale.t("remove-desk")),
    ];

    html! {
        a.to-list href=(list.path(whole.space.details.slug.as_str())) {
            (icon("left")) (list.title(locale))
        }
        div.page-head {
            h1.user-text {
                (place.label) " "
                small { (hall.name) @if let Some(zone) = zone { " · " (zone.name) } }
            }
            div.buttons {
                @if place.kind() == DeskKind::Room {
                    a.button.small href=(rooms::path(place.id)) { (locale.t("calendar")) }
                    a.button.small href={ (view.in_space("/blocks?desks=")) (place.id) } {
                        (locale.t("desk-switch-off"))
                    }
                }
                (rows::more(ctx, &rows::menu_links(&more)))
            }
        }
    }
}

/// Says that the place is out of service, or when it will next be.
fn outage_banners(view: &PlaceView<'_>, outages: &[Outage]) -> Html {
    let PlaceView { ctx, whole, place, .. } = view;
    let locale = &ctx.locale;
    let outage = outages.iter().find(|outage| outage.covers(place.id));

    html! {
        @if !place.active {
            form.banner.waiting method="post" action={ (super::action(place.id)) "/service" }
                data-send
            {
                (ctx.hidden_fields())
                p { (locale.t("desk-off")) }
                button.small { (locale.t("desk-switch-on")) }
            }
        }
        @if let Some(outage) = outage {
            div.banner.waiting {
                p { (locale.t("desk-off")) ": " (outage.details(ctx, whole)) }
                // A button here would lift it for the other places too, without naming them.
                @if outage.is_of_one_place() {
                    (outage.lift_button(ctx, whole))
                } @else {
                    a.button.small href=(view.in_space("/blocks")) { (locale.t("place-all-out")) }
                }
            }
        }
    }
}

async fn room_cards(
    admin_ctx: &AdminContext,
    view: &PlaceView<'_>,
    assignment: &Html,
) -> Result<Html, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let locale = &ctx.locale;
    let service = ctx.service();

    // The read of the space has brought this node up to date.
    let shown = service.room(ctx.viewer(), Consistency::LOCAL, view.place.id).await?.value;
    let devices = service.devices(admin, Consistency::LOCAL).await?.value;

    Ok(html! {
        div.opening {
            section.card.folds #room-rules {
                div.card-head {
                    h2 { (locale.t("room-rules")) }
                    a.fine href=(rules_path(view)) { (locale.t("place-standard-unless")) }
                }
                (room_rules::folds(view, &shown))
                (room::switches(view, &shown))
                (assignment)
            }

            div.side-cards {
                section.card.folds {
                    h2 { (locale.t("place-about")) }
                    (about::details(view, "place-details"))
                    (room::description(view))
                    (about::position(view))
                }
                (room::charging(view))
                section.card.folds {
                    h2 { (locale.t("place-door")) }
                    (room::display(view, &devices))
                    (check_in_code(view))
                }
            }
        }
    })
}

fn desk_card(view: &PlaceView<'_>, assignment: &Html) -> Html {
    let PlaceView { ctx, whole, place, .. } = view;
    let for_some_days = html! { (ctx.locale.t("place-out-why")) };
    let block_form = blocks::form::of_one_place(ctx, whole, place);

    html! {
        section.card.folds.space-part {
            (about::details(view, "place-about"))
            (assignment)
            (price::fold(view))
            (inherited_rules(view))
            (view.fold("out", "desk-switch-off", &for_some_days, &block_form))
            (about::position(view))
            (check_in_code(view))
        }
    }
}

async fn assignment(admin_ctx: &AdminContext, view: &PlaceView<'_>) -> Result<Html, Failure> {
    let owners = desks::owners_in_words(admin_ctx, view.place).await?;
    let saved = owners.unwrap_or_else(|| view.ctx.locale.t("place-unassigned"));
    let forms = desks::forms_of(admin_ctx, view.whole, view.place).await?;

    Ok(view.fold("assignment", "place-assigned", &html! { (saved) }, &forms))
}

/// The page on which the rules that the place inherits are changed.
fn rules_path(view: &PlaceView<'_>) -> String {
    match zone_with_rules(view.whole, view.hall, view.place) {
        Some(zone) => format!("{}/zones/{}", view.hall_path(), zone.id),
        None => view.in_space("?tab=rules"),
    }
}

/// The rules of a desk or a parking space, which has none of its own.
fn inherited_rules(view: &PlaceView<'_>) -> Html {
    let locale = &view.ctx.locale;
    let details = view.whole.space_at(view.place).details;
    let source = match zone_with_rules(view.whole, view.hall, view.place) {
        Some(zone) => locale.t_with("places-zone-rules", &[("zone", zone.name.to_string().into())]),
        None => locale.t("places-standard"),
    };

    let content = html! {
        (rules::meaning(locale, &details))
        p { a href=(rules_path(view)) { (locale.t("place-change-rules")) } }
    };
    view.fold("rules", "room-rules", &html! { (source) }, &content)
}

fn check_in_code(view: &PlaceView<'_>) -> Html {
    let locale = &view.ctx.locale;
    html! {
        // A place that is switched off has no code.
        @if view.place.active {
            div.fold-row {
                a href={ (view.in_space("/codes?desks=")) (view.place.id) } {
                    span.topic { (locale.t("rules-check-in")) }
                    span.what { (locale.t("place-print")) }
                    (icon("right"))
                }
            }
        }
    }
}

/// Returns a place to service that was switched off on the floor plan.
pub(in crate::admin) async fn switch_on(
    admin_ctx: AdminContext,
    id: PathId<DeskId>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let id = id.parse()?;

    let call = || ctx.service().switch_desk(admin, form.write(), form.channel(), id, true);
    form.submit(ctx, call).await?;
    Ok(done(ctx, "saved").at(ctx, ctx.back(), ""))
}
