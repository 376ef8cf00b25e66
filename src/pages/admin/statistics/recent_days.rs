//! The bookings of the days around today, and today's occupancy.

use std::collections::BTreeSet;

use maud::{Html, html};
use mesto_booking::model::{DeskKind, Space};
use mesto_booking::values::LocalDate;
use mesto_service::use_cases::Today;
use mesto_service::{Consistency, Failure};

use crate::{
    admin::{context::AdminContext, today},
    shared::{context::PageContext, dates, links},
};

/// The days of the trend, counted from today.
const TREND: std::ops::RangeInclusive<i32> = -13..=7;

/// Reads this node's own state, which the page's first read has brought up to date.
pub(super) async fn card(admin_ctx: &AdminContext, space: &Space) -> Result<Html, Failure> {
    let AdminContext { ctx, caller, .. } = admin_ctx;
    if space.is_archived() {
        return Ok(html! {});
    }

    let service = ctx.service();
    let slug = space.details.slug.as_str();
    let today = service.today(caller, Consistency::LOCAL, slug, None).await?.value;
    let days: Vec<_> = TREND.filter_map(|days| dates::plus_days(today.date, days)).collect();
    let trend = service.booked_by_day(caller, space, days).await?;
    Ok(chart(ctx, &today, &trend))
}

fn day_url(today: &Today, date: LocalDate) -> String {
    links::with_query(
        today::PATH,
        [("space", today.space.details.slug.to_string()), ("date", date.to_string())],
    )
}

/// Says how many desks are booked or assigned today.
fn occupancy(ctx: &PageContext, today: &Today) -> String {
    let booked: BTreeSet<_> = today
        .bookings
        .iter()
        .map(|listed| &listed.shown.details.booking)
        .filter(|booking| booking.is_active())
        .map(|booking| booking.desk)
        .collect();
    let desks: Vec<_> = today
        .halls
        .iter()
        .flat_map(|(_, desks)| desks)
        .filter(|shown| shown.desk.kind() == DeskKind::Desk && shown.desk.active)
        .collect();
    let taken = desks
        .iter()
        .filter(|shown| shown.kept_for.is_some() || booked.contains(&shown.desk.id))
        .count();
    let share = (100 * taken).checked_div(desks.len()).unwrap_or(0);

    let figures = [("share", share.into()), ("taken", taken.into()), ("all", desks.len().into())];
    ctx.locale.t_with("occupancy-today", &figures)
}

/// Renders the trend as bars, each of which links to its day.
fn chart(ctx: &PageContext, today: &Today, trend: &[(LocalDate, usize)]) -> Html {
    let locale = &ctx.locale;
    let most = trend.iter().map(|(_, count)| *count).max().unwrap_or(0).max(1);

    html! {
        section.card #recent-days {
            h2 { (locale.t("recent-days")) }
            p #occupancy { (occupancy(ctx, today)) }
            ol.trend {
                @for (date, count) in trend {
                    @let height = 100 * count / most;
                    li.now[*date == today.date].ahead[*date > today.date] {
                        a href=(day_url(today, *date)) {
                            span.vh { (locale.date(*date)) ": " }
                            b { (count) }
                            svg viewBox="0 0 1 100" preserveAspectRatio="none" aria-hidden="true" {
                                rect y=(100 - height) width="1" height=(height) {}
                            }
                            span aria-hidden="true" { (date.day()) }
                        }
                    }
                }
            }
        }
    }
}
