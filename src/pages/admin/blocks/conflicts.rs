//! The bookings for which a block was refused.

use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::Instant;
use mesto_service::shared::ListedBooking;
use mesto_service::{Consistency, Failure};
use serde_json::Value;

use super::moment;
use crate::{
    admin::{affected, context::StaffContext},
    shared::{context::PageContext, dates},
};

/// Renders the bookings that a problem names, each with its holder.
pub(super) async fn list(staff_ctx: &StaffContext, problem: &Problem) -> Result<Html, Failure> {
    let StaffContext { ctx, caller, .. } = staff_ctx;
    let Some(named) = problem.member("bookings").and_then(Value::as_array) else {
        return Ok(html! {});
    };

    let service = ctx.service();
    let mut lines = Vec::new();
    let mut consistency = Consistency::Linearizable;
    for id in named.iter().filter_map(|booking| booking["booking"].as_str()?.parse().ok()) {
        let shown = service.booking(caller, consistency, id).await?.value;
        let user = service.user_of_booking(caller, &shown.details.booking)?;
        lines.push(line(ctx, &ListedBooking { shown, user }));

        // The first read has brought this node up to date.
        consistency = Consistency::LOCAL;
    }

    if problem.member("more") == Some(&Value::Bool(true)) {
        lines.push(html! { (ctx.locale.t("affected-more")) });
    }
    Ok(affected::list(&lines))
}

/// A running booking is never cancelled, so its line says from when the block can begin.
fn line(ctx: &PageContext, listed: &ListedBooking) -> Html {
    let locale = &ctx.locale;
    let now = Instant::from_ms(ctx.service().now_ms());
    let booking = &listed.shown.details.booking;
    let zone = &listed.shown.details.time_zone;

    let ends = booking.interval.ends();
    let free_from = (booking.interval.starts() <= now).then(|| {
        if dates::local_date(ends, zone) == dates::local_date(now, zone) {
            locale.time(ends, zone)
        } else {
            moment(ctx, ends, zone)
        }
    });

    html! {
        a href={ "/bookings/" (booking.id) } { (affected::line(ctx, listed)) }
        @if let Some(free_from) = free_from {
            ". " (locale.t_with("block-from", &[("at", free_from.into())]))
        }
    }
}
