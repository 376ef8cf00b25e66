//! The page of a group for its organiser, and the list of the groups that they booked for others.

use axum::response::Response;
use maud::{Html, html};
use mesto_booking::model::BookingStatus;
use mesto_booking::values::GroupId;
use mesto_booking::{Instant, Interval};
use mesto_service::use_cases::{BookingWithPlace, ShownGroup};
use mesto_service::{Caller, Failure};

use crate::bookings::messages::done_to_several;
use crate::bookings::{Status, deadlines};
use crate::memberships::consent;
use crate::shared::calls::read;
use crate::shared::context::PageContext;
use crate::shared::flash::Flash;
use crate::shared::form::Form;
use crate::shared::layout::{NavItem, Page};
use crate::shared::path::PathId;
use crate::{PageResult, bookings};

/// The upcoming groups in which their organiser has no seat, and which are therefore not among
/// their bookings.
pub(crate) async fn for_others(ctx: &PageContext, caller: &Caller) -> Result<Html, Failure> {
    let groups = ctx.service().groups_for_others(caller).await?;
    Ok(html! {
        @if !groups.is_empty() {
            section #groups {
                h2 { (ctx.locale.t("groups-for-others")) }
                ul.meetings {
                    @for entry in &groups {
                        li {
                            div.user-text {
                                a href={ "/groups/" (entry.group.id) } {
                                    strong { (ctx.interval(entry.interval, &entry.time_zone)) }
                                }
                                div.fine { (entry.desks.join(", ")) " · " (entry.space) }
                            }
                        }
                    }
                }
            }
        }
    })
}

/// A group that the visitor made.
pub(crate) async fn group(ctx: PageContext, id: PathId<GroupId>) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    let service = ctx.service();
    let read = read(|consistency| service.group(&caller, consistency, id)).await?;
    let ShownGroup { group, bookings, .. } = read.indexed.value;
    let placed = service.with_places(bookings).await?;
    let people = service.named_in_group(&caller, &group)?;

    let whose = |placed: &BookingWithPlace| {
        let user = placed.shown.details.booking.user;
        if user == caller.user {
            return ctx.locale.t("seat-own");
        }
        let named = people.get(&user).map(|email| email.as_str().to_owned());
        named.unwrap_or_else(|| ctx.locale.t("seat-others"))
    };
    let now = Instant::from_ms(service.now_ms());

    // A booking that was moved away from the group's time is listed, but does not count as a seat.
    let time = service.group_interval(&group)?;
    let has_left = |placed: &BookingWithPlace| {
        time.is_some_and(|time| !time.overlaps(placed.shown.details.booking.interval))
    };
    let seats = Vec::from_iter(placed.iter().filter(|booking| !has_left(booking)));
    let open_seats = seats.iter().filter(|seat| is_open(seat, now));
    let cancellable = open_seats.filter(|seat| !deadlines::is_past_deadline(&ctx, seat)).count();

    let locale = &ctx.locale;
    let main = html! {
        @if let Some(first) = placed.first() {
            @let details = &first.shown.details;
            p.eyebrow { (first.space.details.name) }
            h1 { (ctx.interval(time.unwrap_or(details.booking.interval), &details.time_zone)) }
            p.lead { (locale.t_with("group-size", &[("count", seats.len().into())])) }
        }
        ol.bookings {
            @for placed in &placed { (seat_row(&ctx, placed, now, &whose(placed), time)) }
        }

        div.actions {
            @if cancellable > 0 {
                form method="post" action={ "/groups/" (group.id) "/cancel" } data-send {
                    (ctx.hidden_fields())
                    button.danger {
                        (locale.t_with("group-cancel", &[("count", cancellable.into())]))
                    }
                }
            }
            a.button href="/bookings" { (locale.t("all-bookings")) }
        }
    };

    let page = Page::new(locale.t("group"), NavItem::Bookings, main);
    Ok(page.at_index(read.indexed.index, read.stale).show(&ctx))
}

/// Whether a booking is upcoming.
pub(crate) fn is_open(placed: &BookingWithPlace, now: Instant) -> bool {
    let starts = placed.shown.details.booking.interval.starts();
    placed.shown.status == BookingStatus::Active && starts > now
}

fn seat_row(
    ctx: &PageContext,
    placed: &BookingWithPlace,
    now: Instant,
    whose: &str,
    group_time: Option<Interval>,
) -> Html {
    let locale = &ctx.locale;
    let booking = &placed.shown.details.booking;
    let is_own = ctx.caller().is_some_and(|caller| caller.user == booking.user);
    let status = Status::of(booking, now);

    html! {
        li.booking.gone[placed.shown.status == BookingStatus::Cancelled] {
            div.booking-what {
                h2 { (placed.desk.label) }
                p {
                    (placed.hall.name) " · " (whose)
                    @if status != Status::Booked { " · " (status.label(locale)) }
                    @if let Some(why) = booking.unavailable.get() {
                        " · "
                        strong { (locale.t(bookings::unavailable_id(why))) }
                    }
                }
                @if let Some(time) = group_time && time != booking.interval {
                    p {
                        (ctx.interval(booking.interval, &placed.shown.details.time_zone))
                        @if !time.overlaps(booking.interval) { " · " (locale.t("seat-moved")) }
                    }
                }
            }
            @if is_own {
                div.booking-do {
                    a.button.small href={ "/bookings/" (booking.id) } {
                        (locale.t("see-that-booking"))
                    }
                }
            }
        }
    }
}

/// Cancels the group's bookings that can still be cancelled.
pub(crate) async fn cancel(ctx: PageContext, id: PathId<GroupId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    let quote = ctx.service().quote_for_cancelling_group(&caller, id);
    consent::before_cancelling(&ctx, &form, quote.as_ref(), None)?;

    let call = || ctx.service().cancel_group(&caller, form.write(), id);
    let cancelled = form.submit(&ctx, call).await?;
    Ok(done(&ctx, cancelled.value, "cancelled"))
}

/// Redirects to a group's page, which says what has been done.
pub(in crate::bookings) fn done(ctx: &PageContext, shown: ShownGroup, what: &str) -> Response {
    let page = format!("/groups/{}", shown.group.id);
    let bookings = Vec::from_iter(shown.bookings.into_iter().map(|seat| seat.details.booking));
    let flash = Flash::new(ctx.locale.t(&format!("done-group-{what}")));
    done_to_several(ctx, &page, &bookings, what, flash)
}
