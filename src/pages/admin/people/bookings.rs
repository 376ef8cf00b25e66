//! The bookings on a member's page.

use maud::{Html, html};
use mesto_booking::Instant;
use mesto_booking::model::{BookingStatus, Role, User};
use mesto_booking::query::MAX_PAGE_ITEMS;
use mesto_service::Failure;
use mesto_service::shared::ListedBooking;
use mesto_service::use_cases::{BookingList, ListOrder};

use super::user_param;
use crate::admin::{cancel, context::StaffContext};
use crate::bookings::Status;
use crate::shared::{calls::read, context::PageContext, links};

/// The most bookings of each list on the tab of bookings, and on the first tab.
const MAX_LISTED: usize = 25;
const MAX_COMING_UP: usize = 5;

/// All of the member's bookings that are not over, the next one first.
pub(super) async fn upcoming(
    staff_ctx: &StaffContext,
    user: &User,
) -> Result<Vec<ListedBooking>, Failure> {
    read_list(staff_ctx, user, BookingStatus::Active, usize::MAX).await
}

/// The card with the next few bookings.
pub(super) async fn coming_up(staff_ctx: &StaffContext, user: &User) -> Result<Html, Failure> {
    let upcoming = read_list(staff_ctx, user, BookingStatus::Active, MAX_COMING_UP).await?;
    Ok(upcoming_card(&staff_ctx.ctx, user, &upcoming))
}

pub(super) async fn tab(staff_ctx: &StaffContext, user: &User) -> Result<Html, Failure> {
    let ctx = &staff_ctx.ctx;
    let upcoming = read_list(staff_ctx, user, BookingStatus::Active, MAX_LISTED).await?;
    let past = read_list(staff_ctx, user, BookingStatus::Past, MAX_LISTED).await?;

    Ok(html! {
        (upcoming_card(ctx, user, &upcoming))
        @if !past.is_empty() {
            section.card { h2 { (ctx.locale.t("person-past")) } (booking_table(ctx, &past)) }
        }
    })
}

fn upcoming_card(ctx: &PageContext, user: &User, upcoming: &[ListedBooking]) -> Html {
    let locale = &ctx.locale;
    html! {
        section.card #bookings {
            div.card-head {
                h2 { (locale.t("next")) }
                a href=(links::with_query("/admin/bookings", [("user", user_param(user))])) {
                    (locale.t("person-all-bookings"))
                }
            }
            @if upcoming.is_empty() {
                p.fine { (locale.t("person-no-bookings")) }
            } @else {
                (booking_table(ctx, upcoming))
            }
        }
    }
}

/// A member's bookings with this status, those nearest to now first. The front desk gets only those
/// of its space.
async fn read_list(
    staff_ctx: &StaffContext,
    user: &User,
    status: BookingStatus,
    limit: usize,
) -> Result<Vec<ListedBooking>, Failure> {
    let mut wanted = BookingList {
        space: match staff_ctx.caller.role {
            Role::FrontDesk(space) => Some(space.to_string()),
            Role::Admin | Role::Member => None,
        },
        hall: None,
        desk: None,
        user: Some(user.id.to_string()),
        status: Some(status),
        from: None,
        to: None,
        order: match status {
            BookingStatus::Active => ListOrder::Start(None),
            _ => ListOrder::LatestStart(None),
        },
        limit: limit.min(MAX_PAGE_ITEMS),
        approval: None,
    };

    let service = staff_ctx.ctx.service();
    let mut all = Vec::new();
    loop {
        let look = |consistency| service.list_bookings(&staff_ctx.staff, consistency, &wanted);
        let (page, next) = read(look).await?.indexed.value;
        all.extend(page);
        match next {
            Some(next) if all.len() < limit => wanted.order = wanted.order.continued(next),
            _ => break,
        }
    }

    all.truncate(limit);
    Ok(all)
}

fn booking_table(ctx: &PageContext, bookings: &[ListedBooking]) -> Html {
    let locale = &ctx.locale;
    let now = Instant::from_ms(ctx.service().now_ms());

    html! {
        table.dense {
            tbody {
                @for listed in bookings {
                    @let details = &listed.shown.details;
                    @let booking = &listed.shown.details.booking;
                    tr id=(booking.id) {
                        th scope="row" {
                            a href={ "/bookings/" (booking.id) } { (details.desk_label) }
                        }
                        td {
                            (ctx.interval(booking.interval, &details.time_zone))
                            @if booking.is_guest() { " " span.tag { (locale.t("guest")) } }
                            @if let Some(tag) = Status::of(booking, now).unusual_tag(locale) {
                                " " (tag)
                            }
                            (crate::bookings::unavailable_tag(ctx, booking))
                        }
                        td.do {
                            @if booking.interval.starts() > now {
                                (cancel::link(ctx, listed, ctx.back()))
                            }
                        }
                    }
                }
            }
        }
    }
}
