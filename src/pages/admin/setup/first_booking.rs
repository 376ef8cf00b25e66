//! The last step of the setup guide leads to a first booking, and shows its price.

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_booking::model::{BookingStatus, Desk, DeskKind, Space, Totals};
use mesto_booking::values::{Amount, Instant, LocalDate};
use mesto_service::shared::{Schedule, ShownBooking};
use mesto_service::use_cases::{BookingList, ListOrder, Prices};
use mesto_service::{Admin, Consistency, Failure};

use super::{PATH, SetupProgress, SetupStep, active_spaces, page, space_in, with_space};
use crate::{
    PageResult,
    admin::{context::AdminContext, memberships::rates::RatesCard},
    bookings::sheet::BACK,
    shared::{context::PageContext, empty, links},
};

/// A site with more bookings than this is in use, whatever they cost.
const MAX_TRIAL_BOOKINGS: usize = 20;
/// How far ahead an open day is looked for.
const DAYS_TO_SEARCH: u32 = 14;

/// Whether a booking has had a price. Without a standard rate, any booking will do.
pub(super) async fn is_made(
    ctx: &PageContext,
    admin: &Admin,
    totals: Totals,
    prices: &Prices,
) -> Result<bool, Failure> {
    let count = totals.bookings + totals.bookings_cancelled;
    if count == 0 {
        return Ok(false);
    }
    if count > MAX_TRIAL_BOOKINGS as u64 || !has_rate(prices) {
        return Ok(true);
    }

    let all = BookingList {
        space: None,
        hall: None,
        desk: None,
        user: None,
        status: None,
        approval: None,
        from: None,
        to: None,
        order: ListOrder::Newest(None),
        limit: MAX_TRIAL_BOOKINGS,
    };
    let staff = (*admin).into();
    let (bookings, _) = ctx.service().list_bookings(&staff, Consistency::LOCAL, &all).await?.value;
    Ok(bookings.iter().any(|listed| may_have_had_price(&listed.shown)))
}

/// A cancelled booking has lost its amount, and cancelling a trial must not bring the guide back.
fn may_have_had_price(booking: &ShownBooking) -> bool {
    booking.status == BookingStatus::Cancelled
        || booking.cost.as_ref().is_some_and(|cost| cost.amount != Amount::ZERO)
}

pub(super) fn has_rate(prices: &Prices) -> bool {
    DeskKind::ALL.into_iter().any(|kind| prices.rate(kind).is_some())
}

pub(crate) async fn show(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let service = ctx.service();
    let progress = SetupProgress::read(&admin_ctx).await?;
    let spaces = active_spaces(ctx).await?;
    let prices = service.prices(admin, Consistency::LOCAL).await?.value;
    let places = service.places_in_use(admin, Consistency::LOCAL).await?.value;

    let slug = space_in(query.as_deref());
    let space = spaces.iter().find(|space| space.details.slug.as_str() == slug).or(spaces.first());

    let locale = &ctx.locale;
    let main = html! {
        @if progress.is_done(SetupStep::FirstBooking) {
            p.lead { (locale.t("setup-first-done")) }
            p { (locale.t("setup-first-trial")) " " a href="/admin/bookings" { (locale.t("admin-bookings")) } }
            p.actions {
                a.button.main href="/admin/today" { (locale.t("admin-today")) }
                a.button href="/admin/statement" { (locale.t("statement")) }
                a.button href=(with_space(PATH, &slug)) { (locale.t("setup-guide")) }
            }
        } @else if let Some(space) = space {
            p.lead { (locale.t("setup-first-why")) }
            (RatesCard::new(ctx, &prices, &places).show())
            (booking_links(ctx, space, &places, &prices))
        } @else {
            (empty::no_spaces(ctx))
        }
    };

    let title = locale.t("setup-first");
    Ok(page(&admin_ctx, SetupStep::FirstBooking, &slug, title, &main).await?.show(ctx))
}

/// Opens the booking sheet for an outside customer, who has no plan and so pays the standard rate.
fn booking_links(ctx: &PageContext, space: &Space, places: &[Desk], prices: &Prices) -> Html {
    let slug = space.details.slug.as_str();
    let mut kinds = vec![DeskKind::Room, DeskKind::Desk, DeskKind::Parking];
    kinds
        .retain(|kind| places.iter().any(|place| place.space == space.id && place.kind() == *kind));
    if kinds.is_empty() {
        return empty::no_desks(ctx, slug);
    }

    // Beside a kind that has a rate, a free booking would not finish the step.
    let is_priced = kinds.iter().any(|kind| prices.rate(*kind).is_some());
    if is_priced {
        kinds.retain(|kind| prices.rate(*kind).is_some());
    }

    let date = next_open_day(ctx, space);
    html! {
        @if !is_priced { p.hint { (ctx.locale.t("setup-first-free")) } }
        p.actions {
            @for (number, kind) in kinds.into_iter().enumerate() {
                a.button.main[is_priced && number == 0] href=(sheet_link(slug, kind, date)) {
                    (ctx.locale.t(label_of(kind)))
                }
            }
        }
    }
}

/// A trial booking of today may have begun already, and would be invoiced.
fn next_open_day(ctx: &PageContext, space: &Space) -> Option<LocalDate> {
    let schedule = Schedule::of(space).ok()?;
    let today = schedule.date_of(Instant::from_ms(ctx.service().now_ms()))?;
    let mut coming = (1..=DAYS_TO_SEARCH).filter_map(|days| today.plus_days(days));
    coming.find(|date| !schedule.slots(*date).is_empty())
}

fn sheet_link(slug: &str, kind: DeskKind, date: Option<LocalDate>) -> String {
    let mut query = vec![
        ("for", "customer".to_owned()),
        ("kind", kind.name().to_owned()),
        (BACK, SetupStep::FirstBooking.link(slug)),
    ];
    query.extend(date.map(|date| ("date", date.to_string())));
    links::with_query(&format!("/admin/spaces/{slug}/book"), query)
}

const fn label_of(kind: DeskKind) -> &'static str {
    match kind {
        DeskKind::Room => "setup-first-room",
        DeskKind::Desk => "setup-first-desk",
        DeskKind::Parking => "setup-first-parking",
    }
}
