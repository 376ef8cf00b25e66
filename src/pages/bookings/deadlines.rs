//! The deadlines of a booking: shown before the button that books, and on its own page afterwards.

use std::collections::BTreeMap;

use maud::{Html, html};
use mesto_booking::Instant;
use mesto_booking::model::Desk;
use mesto_booking::values::{DeskId, SpaceId, TimeZoneName};
use mesto_service::use_cases::BookingWithPlace;

use super::no_show;
use crate::shared::{context::PageContext, dates, locale::Locale};

/// The deadlines at these desks, or anywhere in the space. `starts` is the start of the first
/// booking, if the form knows it.
pub(crate) fn before_booking(
    ctx: &PageContext,
    space: SpaceId,
    desks: &[DeskId],
    starts: Option<Instant>,
) -> Html {
    let locale = &ctx.locale;
    let deadlines = ctx.service().deadlines(space, desks);
    let say = |id, ms| locale.t_with(id, &[("time", locale.length(ms).into())]);
    let has_deadline = deadlines.cancel_notice_ms > 0 && !is_staff(ctx, space);
    html! {
        @if has_deadline && starts.is_some_and(|at| is_binding(ctx, space, desks, at)) {
            p.alert.terms { (say("terms-binding", deadlines.cancel_notice_ms)) }
        } @else if has_deadline {
            p.fine.terms { (say("terms-cancel", deadlines.cancel_notice_ms)) }
        }
        @if let Some(ms) = deadlines.check_in_within_ms {
            p.fine.terms {
                (say("terms-check-in", ms))
                @if deadlines.charges_no_shows { " " (no_show::warning(ctx)) }
            }
        }
    }
}

/// The deadlines of each zone of these desks, hidden. The plan's script shows those of the chosen
/// desk and time.
pub(crate) fn for_plan<'a>(ctx: &PageContext, desks: impl Iterator<Item = &'a Desk>) -> Html {
    let zones = BTreeMap::from_iter(desks.map(|desk| (desk.zone, desk)));
    html! {
        @for (zone, desk) in zones {
            @let notice_ms = ctx.service().deadlines(desk.space, &[desk.id]).cancel_notice_ms;
            @for (is_binding, starts) in [(true, Some(Instant::EPOCH)), (false, None)] {
                div hidden data-terms=(zone.map_or_default(|id| id.to_string()))
                    data-notice-ms=(notice_ms) data-binding[is_binding]
                {
                    (before_booking(ctx, desk.space, &[desk.id], starts))
                }
            }
        }
    }
}

/// Whether a booking that is made now would be past its cancellation deadline at once.
pub(crate) fn is_binding(
    ctx: &PageContext,
    space: SpaceId,
    desks: &[DeskId],
    starts: Instant,
) -> bool {
    let notice_ms = ctx.service().deadlines(space, desks).cancel_notice_ms;
    !desks.is_empty() && !is_staff(ctx, space) && starts.ms_since(now(ctx)) < notice_ms
}

/// Whether the deadline keeps the visitor from cancelling an upcoming booking, or from moving it.
pub(crate) fn is_past_deadline(ctx: &PageContext, placed: &BookingWithPlace) -> bool {
    !is_staff(ctx, placed.space.id)
        && placed.cancel_deadline.is_some_and(|deadline| deadline < now(ctx))
}

/// Says until when an upcoming booking can be cancelled, if a deadline binds the visitor.
pub(super) fn deadline(ctx: &PageContext, placed: &BookingWithPlace) -> Html {
    let locale = &ctx.locale;
    let zone = &placed.shown.details.time_zone;
    let binds = !placed.is_declinable && !is_staff(ctx, placed.space.id);
    html! {
        @if binds && let Some(at) = placed.cancel_deadline {
            @let id = if at < now(ctx) { "deadline-passed" } else { "deadline-ahead" };
            p.fine.terms { (with_moment(locale, id, at, zone)) }
        }
    }
}

/// The message `id`, which names a date and a time.
pub(crate) fn with_moment(locale: &Locale, id: &str, at: Instant, zone: &TimeZoneName) -> String {
    let date = locale.short_date(dates::local_date(at, zone));
    locale.t_with(id, &[("time", format!("{date}, {}", locale.time(at, zone)).into())])
}

fn is_staff(ctx: &PageContext, space: SpaceId) -> bool {
    ctx.caller().is_some_and(|caller| caller.manages(space))
}

fn now(ctx: &PageContext) -> Instant {
    Instant::from_ms(ctx.service().now_ms())
}
