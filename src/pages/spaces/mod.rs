//! The desk search page: every desk of a hall for a day and a time, as a floor plan or a table.
//!
//! The selection is in the URL, so it can be bookmarked, shared and used without scripts.
//! Parameters that name something nonexistent are ignored with a notice. With scripts the plan is
//! live: on each change of the space it fetches [`day`] and repaints the changed desks. Only this
//! module decides a desk's state.

pub(crate) mod any_desk;
mod card;
mod choice;
mod day_strip;
pub(crate) mod events;
mod filter;
mod furniture;
mod kinds;
pub(crate) mod last_space;
mod likely_time;
mod note;
mod offers;
mod page;
pub(crate) mod people;
mod plan;
mod search;
mod table;
mod time_range;
mod update;
mod view;
mod when;

use std::collections::BTreeSet;

use axum::{
    Json,
    extract::{Path, RawQuery},
    http::HeaderMap,
    response::IntoResponse,
};
use maud::html;

pub(super) use self::choice::{DayParams, ViewMode};
pub(super) use self::kinds::{capacity, kind_switch, refusal_title, traits};
pub(super) use self::plan::{Drawing, DrawnDesk, draw, draw_names};
use self::search::Search;
pub(super) use self::time_range::{DeskState, TimeRange, cell_code, free_runs};
pub(super) use self::view::DayView;
pub(super) use self::when::{SelectedTime, another_desk, when};
use mesto_booking::model::Hall;
use mesto_booking::query::MAX_PAGE_ITEMS;
use mesto_booking::values::Amenity;
use mesto_service::Consistency;
use mesto_service::shared::collation::sorted_by_name;
use mesto_service::use_cases::{BookingWithPlace, Day};

use crate::{
    PageResult,
    shared::{
        calls::all_spaces,
        context::PageContext,
        i18n,
        layout::{NavItem, Page, redirect},
    },
};

/// Leads to the likely space, or else lists the spaces to choose from.
pub(super) async fn choose_space(ctx: PageContext, headers: HeaderMap) -> PageResult {
    choose_space_for(ctx, &headers, "", NavItem::Find).await
}

/// Like [`choose_space`], for the page whose path is `rest` after that of the space.
pub(super) async fn choose_space_for(
    ctx: PageContext,
    headers: &HeaderMap,
    rest: &str,
    place: NavItem,
) -> PageResult {
    let read = all_spaces(&ctx).await?;
    let mut spaces = read.indexed.value;
    spaces.retain(|space| !space.is_archived());
    if let Some(likely) = last_space::likely(&ctx, headers, &spaces).await? {
        return Ok(redirect(&format!("/spaces/{}{rest}", likely.details.slug), Vec::new()));
    }

    let locale = &ctx.locale;
    let title = locale.t(if place == NavItem::Find { "find-title" } else { "calendar" });
    let main = html! {
        h1 { (title) }
        @if spaces.is_empty() {
            @if !ctx.sees_only_public() {
                (crate::shared::empty::no_spaces(&ctx))
            } @else {
                (crate::shared::errors::sign_in_hint(&ctx))
            }
        }

        ul.spaces {
            @for space in &spaces {
                li {
                    a.card.link href={ "/spaces/" (space.details.slug) (rest) } {
                        strong { (space.details.name) }
                        span { (locale.city(&space.details.time_zone)) }
                    }
                }
            }
        }
    };

    let page = Page::new(title, place, main);
    Ok(page.at_index(read.indexed.index, read.stale).show(&ctx))
}

pub(super) async fn show(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
) -> PageResult {
    let query = query.unwrap_or_default();
    let search = Search::of(&ctx, &space, &query).await?;
    let view = search.view();

    if view.params.shape == ViewMode::Timeline {
        // The calendar also shows dates that have passed.
        let date = DayParams::parse(&query).date;
        let kind = Some(view.kind());
        let params = DayParams { date, kind, names_shape: false, ..view.params.clone() };
        return Ok(redirect(&params.link(&format!("{}/calendar", view.path())), Vec::new()));
    }

    let spaces =
        ctx.service().spaces(ctx.viewer(), Consistency::LOCAL, None, MAX_PAGE_ITEMS).await?;
    let spaces = sorted_by_name(spaces.value.items, |space| space.details.name.as_str());
    let main = search.main(&spaces);

    let title = ctx.locale.t_of("desk-kind-find", view.kind(), &[]);
    let title = format!("{title} · {}", view.day.space.details.name);
    let page = Page::new(title, NavItem::Find, main).scripts(&["plan.js"]).wide();
    let mut response = page.as_of(&search.read).show(&ctx);
    last_space::remember(&ctx, &headers, &view.day.space, &mut response);
    Ok(response)
}

/// Returns the current state of every desk, for the script that keeps the plan live.
pub(super) async fn day(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let search = Search::of(&ctx, &space, query.as_deref().unwrap_or("")).await?;
    Ok(Json(update::of(&search)).into_response())
}

/// Makes the day offer the times of the desks that are looked for.
fn offer_times(day: &mut Day, params: &DayParams, moving: Option<&BookingWithPlace>) {
    let Some(hall) = hall_of(day, params, moving).map(|hall| hall.id) else {
        return;
    };

    let here = day.desks.iter().filter(|(desk, _)| desk.hall == hall);
    let kinds: BTreeSet<_> = here.map(|(desk, _)| desk.kind()).collect();
    let wanted =
        params.kind.or(moving.map(|moving| moving.desk.kind())).filter(|kind| kinds.contains(kind));
    if let Some(kind) = wanted.or(kinds.first().copied()) {
        params.offer_times(day, hall, kind);
    }
}

/// The hall that is wanted, or that of the booking that is to be moved, or the oldest that has the
/// wanted kind.
fn hall_of<'a>(
    day: &'a Day,
    params: &DayParams,
    moving: Option<&BookingWithPlace>,
) -> Option<&'a Hall> {
    let wanted = params.hall.as_deref();
    let mut halls = day.halls.iter();
    let named = halls.find(|hall| Some(hall.id.to_string().as_str()) == wanted);
    let own = moving.and_then(|moving| day.halls.iter().find(|hall| hall.id == moving.hall.id));

    named
        .or(own)
        .or_else(|| {
            let desks = day.desks.iter().map(|(desk, _)| desk);
            let of_kind = desks.filter(|desk| Some(desk.kind()) == params.kind);
            let oldest = of_kind.map(|desk| desk.hall).min()?;
            day.halls.iter().find(|hall| hall.id == oldest)
        })
        .or_else(|| day.halls.iter().min_by_key(|hall| hall.id))
}

/// Returns an amenity's translated name, or its own name if there is no translation.
pub(super) fn feature_name(ctx: &PageContext, feature: &Amenity) -> String {
    if !feature.is_slug() {
        return feature.to_string();
    }
    let id = format!("feature-{feature}");
    i18n::translate_if_known(ctx.locale.language, &id)
        .unwrap_or_else(|| feature.as_str().replace('-', " "))
}

pub(super) fn features(ctx: &PageContext, features: &[Amenity]) -> Vec<String> {
    let name = |feature: &Amenity| feature_name(ctx, feature);
    let sorted = sorted_by_name(features, |feature| feature.as_str());
    sorted.into_iter().map(name).collect()
}
