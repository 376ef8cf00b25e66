//! The bookings for which a block was refused.

use maud::{Markup, html};
use mesto_api::{problem::Problem, wire::parse_instant};
use mesto_booking::{Instant, Interval};
use mesto_service::use_cases::WholeSpace;
use serde_json::Value;

use super::moment;
use crate::shared::{context::PageContext, dates};

/// Renders the bookings that conflict with a block. A running booking is never cancelled, so the
/// block must begin later.
pub(super) fn list(ctx: &PageContext, whole: &WholeSpace, problem: Option<&Problem>) -> Markup {
    let now = Instant::from_ms(ctx.service().now_ms());
    let bookings = problem.and_then(|problem| problem.member("bookings")?.as_array());
    let has_more = problem.and_then(|problem| problem.member("more")) == Some(&Value::Bool(true));

    html! {
        @if let Some(bookings) = bookings {
            ul {
                @for booking in bookings {
                    @if let Some(item) = conflict(ctx, whole, booking, now) { (item) }
                }
                @if has_more { li { "…" } }
            }
        }
    }
}

/// Renders one of a problem's `bookings` as a list item, or nothing if its times cannot be read.
fn conflict(
    ctx: &PageContext,
    whole: &WholeSpace,
    booking: &Value,
    now: Instant,
) -> Option<Markup> {
    let locale = &ctx.locale;
    let zone = &whole.space.details.time_zone;
    let text = |name: &str| booking[name].as_str().unwrap_or_default().to_owned();
    let at = |name| parse_instant(&text(name)).ok();
    let interval = Interval::new(at("starts_at")?, at("ends_at")?).ok()?;

    let ends = interval.ends();
    let free_from = (interval.starts() <= now).then(|| {
        if dates::local_date(ends, zone) == dates::local_date(now, zone) {
            locale.time(ends, zone)
        } else {
            moment(ctx, ends, zone)
        }
    });

    let label = |id: &str| {
        let mut desks = whole.halls.iter().flat_map(|(_, desks)| desks);
        let desk = desks.find(|desk| desk.id.to_string() == id);
        desk.map_or_else(|| id.to_owned(), |desk| desk.label.to_string())
    };
    Some(html! {
        li {
            a href={ "/bookings/" (text("booking")) } {
                (label(&text("desk"))) ", " (locale.short_interval(interval, zone))
            }
            @if let Some(free_from) = free_from {
                ". " (locale.t_with("block-from", &[("at", free_from.into())]))
            }
        }
    })
}
