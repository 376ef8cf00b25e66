//! The home page: an introduction for anonymous visitors; today and the week's planner for members.

mod book;
mod choice;
mod date_list;
mod first_run;
pub(crate) mod habits;
mod member;
mod planner;
mod planner_card;
mod seats;
mod today;

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_booking::Interval;
use mesto_booking::model::{Role, Space};
use mesto_booking::query::MAX_PAGE_ITEMS;
use mesto_service::shared::collation::sorted_by_name;
use mesto_service::use_cases::{Day, WhichDay};
use mesto_service::{Consistency, Failure};

pub(crate) use self::book::{UNDO_PATH, submit, undo};
use self::member::Home;
use crate::{
    PageResult,
    shared::{
        calls::{Read, read},
        context::PageContext,
        form::Form,
        layout::{NavItem, Page, redirect},
    },
    spaces::{DayParams, DayView, TimeRange, draw},
};

/// The maximum number of spaces that are shown.
const SPACES: usize = 4;

pub(super) async fn show(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    if let Some(Role::FrontDesk(_)) = ctx.caller().map(|caller| caller.role) {
        return Ok(redirect("/admin/today", Vec::new()));
    }

    let spaces = read_spaces(&ctx).await?;
    if spaces.indexed.value.is_empty() {
        if ctx.admin().is_ok() {
            return Ok(redirect("/admin/setup", Vec::new()));
        }
        // A node that is behind may not have the administrator yet.
        let may_be_first = ctx.caller().is_none() && !spaces.stale;
        if may_be_first && ctx.service().lacks_administrator()? {
            return Ok(first_run::show(&ctx));
        }
    }

    if let Ok(member) = ctx.member() {
        let form = Form::of_query(&ctx, &query.unwrap_or_default());
        let home = Home::read(&ctx, member, spaces, &form).await?;
        return Ok(home.page(&form, None).await?.show(&ctx));
    }

    let first = spaces.indexed.value.iter().take(SPACES);
    let first = sorted_by_name(first, |space| space.details.name.as_str());
    let day = match first.first() {
        Some(space) => Some(next_day(&ctx, space).await?),
        None => None,
    };

    let main = anonymous_main(&ctx, day.as_ref());
    Ok(Page::new(ctx.locale.t("start-title"), NavItem::Home, main).as_of(&spaces).wide().show(&ctx))
}

/// The spaces that the visitor may see, oldest first.
async fn read_spaces(ctx: &PageContext) -> Result<Read<Vec<Space>>, Failure> {
    let list = |consistency| ctx.service().spaces(ctx.viewer(), consistency, None, MAX_PAGE_ITEMS);
    let Read { indexed, stale } = read(list).await?;
    Ok(Read { indexed: indexed.map(|page| page.items), stale })
}

/// The first day on which something can still be booked in a space.
async fn next_day(ctx: &PageContext, space: &Space) -> Result<Day, Failure> {
    let slug = space.details.slug.as_str();
    let day = ctx.service().day(ctx.caller(), Consistency::LOCAL, slug, WhichDay::Next, None);
    Ok(day.await?.value)
}

fn anonymous_main(ctx: &PageContext, day: Option<&Day>) -> Html {
    let locale = &ctx.locale;
    let is_by_invitation = ctx.service().is_by_invitation();

    html! {
        div.hero {
            section {
                h1 { (locale.t("hero")) }
                p.lead { (locale.t("hero-why")) }
                div.actions {
                    @if !is_by_invitation {
                        a.button.main href="/register" { (locale.t("register")) }
                    }
                    a.button.main[is_by_invitation] href="/sign-in" { (locale.t("sign-in")) }
                }

                @for space in ctx.service().spaces_with_public_rooms() {
                    p {
                        a href={ "/spaces/" (space.details.slug) "/request" } {
                            (locale.t_with(
                                "request-title",
                                &[("space", space.details.name.to_string().into())],
                            ))
                        }
                    }
                }
                p { a href="/find" { (locale.t("just-look")) } }
            }
            @if let Some(day) = day { (right_now(ctx, day)) }
        }
    }
}

/// The first hall as it is, for the next hours.
fn right_now(ctx: &PageContext, day: &Day) -> Html {
    let params = DayParams::default();
    let view =
        DayView { ctx, day, params: &params, chosen: TimeRange::of(&params, day), moving: None };
    let (Some(hall), Some(chosen)) = (view.hall(), view.chosen) else {
        return html! {};
    };

    let drawing = crate::spaces::Drawing { live: false, ..view.drawing(hall) };
    html! {
        figure.hero-plan {
            a.plan.picture href={ "/spaces/" (day.space.details.slug) } { (draw(&drawing)) }
            figcaption {
                (day.space.details.name) " · " (time_label(ctx, day, chosen))
                " · " (view.summary())
            }
        }
    }
}

/// From when to when, by the clock of the space.
fn time_label(ctx: &PageContext, day: &Day, time: TimeRange) -> String {
    let span = Interval::new(time.from, time.to);
    span.map_or_else(|_| String::new(), |span| ctx.interval(span, &day.space.details.time_zone))
}
