//! The page that finds colleagues.
//!
//! It shows who is in a space on a day, and the free desk nearest to one of them.

use axum::extract::{Path, RawQuery};
use maud::{Html, html};
use mesto_booking::Instant;
use mesto_booking::model::{Desk, DeskKind, Space};
use mesto_booking::values::DeskId;
use mesto_service::Failure;
use mesto_service::shared::collation::sorted_by_name;
use mesto_service::shared::text;
use mesto_service::use_cases::Colleague;

use super::{DayParams, SelectedTime, another_desk, when};
use crate::{
    PageResult,
    shared::{
        calls::read,
        context::PageContext,
        field::Field,
        layout::{NavItem, Page, redirect},
        links,
    },
};

/// The people in a space on a day, filtered by a part of their name.
pub(crate) async fn show(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let caller = ctx.member()?.caller;
    let query = query.unwrap_or_default();
    let params = DayParams::parse(&query);
    let name = links::parameter(&query, "name").unwrap_or_default();
    let from = links::parameter(&query, "from_desk").and_then(|desk| desk.parse().ok());

    let service = ctx.service();
    let found =
        read(|consistency| service.people(&caller, consistency, &space, params.date, from)).await?;
    let people = &found.indexed.value;

    let wanted = comparable(&name);
    let matching = people
        .page
        .items
        .iter()
        .filter(|colleague| comparable(colleague.presence.name.as_str()).contains(&wanted));
    let matching = sorted_by_name(matching, |colleague| colleague.presence.name.as_str());

    let locale = &ctx.locale;
    let details = &people.space.details;
    let path = format!("/spaces/{}/people", details.slug);
    let date = people.date.to_string();
    let plan = links::with_query(&format!("/spaces/{}", details.slug), [("date", date.clone())]);
    let more = people.page.next.map(|desk| {
        let pairs =
            [("date", date.clone()), ("name", name.clone()), ("from_desk", desk.to_string())];
        links::with_query(&path, pairs)
    });

    let date_field = Field::input("date", "date", locale.t("date")).value(date).required(true);
    let name_field = Field::input("search", "name", locale.t("people-name")).value(name);
    let main = html! {
        h1 { (locale.t("people")) " " small { a href=(plan) { (details.name) } } }
        form.filter method="get" action=(path) {
            (date_field.show(&ctx, None))
            (name_field.show(&ctx, None))
            button { (locale.t("show")) }
        }

        (params.ignored.show(locale))
        @if matching.is_empty() && more.is_none() { p.lead { (locale.t("people-none")) } }
        @if !matching.is_empty() {
            ul.people { @for colleague in matching { (row(&ctx, &people.space, colleague)) } }
        }
        @if let Some(more) = more { p { a.button href=(more) { (locale.t("more")) } } }
        p.hint { (locale.t("people-why")) " " a href="/profile#privacy" { (locale.t("privacy")) } }
    };

    Ok(Page::new(locale.t("people"), NavItem::Find, main).as_of(&found).show(&ctx))
}

fn row(ctx: &PageContext, space: &Space, colleague: &Colleague) -> Html {
    let Colleague { presence, desk, hall } = colleague;
    let locale = &ctx.locale;
    let interval = presence.interval;
    let pairs = [
        ("desk", desk.id.to_string()),
        ("starts_at", links::instant(interval.starts())),
        ("ends_at", links::instant(interval.ends())),
    ];
    let near = links::with_query(&format!("/spaces/{}/near", space.details.slug), pairs);

    html! {
        li.card {
            div {
                strong { (presence.name) }
                p.fine {
                    (desk.label) " · " (hall) " · "
                    (locale.span(interval, &space.details.time_zone))
                }
            }
            @if interval.ends() > Instant::from_ms(ctx.service().now_ms()) {
                a.button.small href=(near)
                    aria-label={ (locale.t("sit-near")) ": " (presence.name) }
                {
                    (locale.t("sit-near"))
                }
            }
        }
    }
}

/// Leads to the booking of a desk near the given one: the nearest of those that are free for most
/// of the time. If the hall has none, it leads to the plan.
pub(crate) async fn near(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    ctx.member()?;
    let query = query.unwrap_or_default();
    let SelectedTime { day, time, .. } = when(&ctx, &space, &query).await?;

    let id: Option<DeskId> = links::parameter(&query, "desk").and_then(|desk| desk.parse().ok());
    let (theirs, _) =
        day.desks.iter().find(|(desk, _)| Some(desk.id) == id).ok_or(Failure::NotFound("desk"))?;

    let others = day.desks.iter().filter(|(desk, _)| {
        desk.hall == theirs.hall && desk.id != theirs.id && desk.kind() == DeskKind::Desk
    });
    let free = others.filter_map(|(desk, cells)| Some((desk, time.free_part(&day, cells)?)));
    let best = free.min_by_key(|(desk, part)| {
        (std::cmp::Reverse(part.length_ms()), distance_squared(desk, theirs))
    });

    let to = match best {
        None => another_desk(&day.space, time, Some(theirs.hall), None),
        Some((desk, part)) => {
            let pairs = [
                ("desk", desk.id.to_string()),
                ("starts_at", links::instant(part.starts())),
                ("ends_at", links::instant(part.ends())),
            ];
            links::with_query(&format!("/spaces/{}/book", day.space.details.slug), pairs)
        }
    };
    Ok(redirect(&to, Vec::new()))
}

fn distance_squared(one: &Desk, other: &Desk) -> u32 {
    let dx = one.at.x.abs_diff(other.at.x);
    let dy = one.at.y.abs_diff(other.at.y);
    u32::from(dx).pow(2) + u32::from(dy).pow(2)
}

/// A name in the form in which it is searched: cleaned, in lower case, and with ё as е.
fn comparable(name: &str) -> String {
    text::clean(name).to_lowercase().replace('ё', "е")
}
