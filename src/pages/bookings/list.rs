//! The "My bookings" page: upcoming bookings, and the history by date.

use std::collections::BTreeSet;

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_api::{bookings::wire::booking::parse_status, wire::Cursor};
use mesto_booking::Instant;
use mesto_booking::model::{BookingStatus, Series};
use mesto_booking::query::{MAX_PAGE_ITEMS, StartCursor};
use mesto_booking::values::{DAY_MS, HOUR_MS, LocalDate, SeriesId};
use mesto_service::use_cases::{BookingWithPlace, ListOrder, Listing, Next};
use mesto_service::{Caller, Consistency, Failure, Indexed};

use super::groups::page;
use super::series::rolling;
use super::waitlist::held_until;
use super::{Status, actions, running};
use crate::{
    PageResult,
    shared::{
        calls::{Read, read},
        context::PageContext,
        dates,
        field::Field,
        ignored_parameters::IgnoredParams,
        layout::{NavItem, Page, icon},
        links,
    },
};

const PAGE_ITEMS: usize = 20;
/// The most upcoming bookings that are read: nobody can be at more than one desk at a time, or book
/// more than a year ahead.
const MAX_UPCOMING: usize = 2_000;

/// The selection of bookings to show.
struct ListParams {
    /// `None` for upcoming bookings. Otherwise the history, filtered by a status or unfiltered.
    history: Option<Option<BookingStatus>>,
    before: Option<StartCursor>,
    /// The first and the last date, each by its own space's clock.
    from: Option<LocalDate>,
    to: Option<LocalDate>,
    ignored: IgnoredParams,
}

impl ListParams {
    fn parse(query: &str) -> Self {
        let mut params = Self {
            history: None,
            before: None,
            from: None,
            to: None,
            ignored: IgnoredParams::default(),
        };

        for (name, value) in form_urlencoded::parse(query.as_bytes()) {
            match &*name {
                "show" if value == "all" => params.history = Some(None),
                "show" if value == "upcoming" => params.history = None,
                "show" => {
                    let status = params.ignored.known("state", &value, parse_status(&value));
                    params.history = status.map(Some);
                }
                "before" => params.before = value.parse().ok().map(|Cursor(place)| place),
                "from" if !value.is_empty() => {
                    params.from = params.ignored.known("from", &value, value.parse().ok());
                }
                "to" if !value.is_empty() => {
                    params.to = params.ignored.known("to", &value, value.parse().ok());
                }
                _ => {}
            }
        }
        params
    }

    /// The query for the history. Its period is wide enough for every time zone, from UTC+14 to
    /// UTC-12; [`Self::is_in_period`] narrows it.
    fn listing(&self, status: Option<BookingStatus>) -> Listing {
        let midnight =
            |date: LocalDate| Instant::from_ms(u64::from(date.days_since_epoch()) * DAY_MS);
        Listing {
            status,
            from: self.from.map(|date| midnight(date).minus_ms(14 * HOUR_MS)),
            to: self.to.map(|date| midnight(date).plus_ms(DAY_MS + 12 * HOUR_MS)),
            order: ListOrder::LatestStart(self.before),
            limit: PAGE_ITEMS,
        }
    }

    fn is_in_period(&self, placed: &BookingWithPlace) -> bool {
        let interval = placed.shown.details.booking.interval;
        let zone = &placed.shown.details.time_zone;
        self.from <= Some(dates::local_date(interval.ends().minus_ms(1), zone))
            && self.to.is_none_or(|to| dates::local_date(interval.starts(), zone) <= to)
    }

    fn link(&self, next: Next) -> String {
        let text = |date: Option<LocalDate>| date.map_or_default(|date| date.to_string());
        let pairs = [
            ("show", self.name().to_owned()),
            ("from", text(self.from)),
            ("to", text(self.to)),
            ("before", Cursor(next).to_string()),
        ];
        links::with_given("/bookings", pairs)
    }

    fn period_form(&self, ctx: &PageContext) -> Html {
        html! {
            form.filter #period method="get" action="/bookings" {
                input type="hidden" name="show" value=(self.name());
                @for (name, date) in [("from", self.from), ("to", self.to)] {
                    (Field::input("date", name, ctx.locale.t(name))
                        .value(date.map_or_default(|date| date.to_string()))
                        .show(ctx, None))
                }
                button { (ctx.locale.t("show")) }
            }
        }
    }

    fn name(&self) -> &'static str {
        match self.history {
            None => "upcoming",
            Some(None) => "all",
            Some(Some(BookingStatus::Active)) => "active",
            Some(Some(BookingStatus::Past)) => "past",
            Some(Some(BookingStatus::Cancelled)) => "cancelled",
        }
    }
}

/// Returns the current and upcoming bookings, soonest first.
pub(crate) async fn upcoming(
    ctx: &PageContext,
    caller: &Caller,
) -> Result<Read<Vec<BookingWithPlace>>, Failure> {
    let listing = Listing::newest(Some(BookingStatus::Active), MAX_PAGE_ITEMS);
    let Read { indexed, stale } = collect(ctx, caller, listing, MAX_UPCOMING, |_| true).await?;
    let indexed = indexed.map(|(mut all, _)| {
        all.sort_by_key(|placed| placed.shown.details.booking.interval);
        all
    });
    Ok(Read { indexed, stale })
}

/// Reads pages until there are `enough` wanted bookings, or no more.
async fn collect(
    ctx: &PageContext,
    caller: &Caller,
    mut listing: Listing,
    enough: usize,
    is_wanted: impl Fn(&BookingWithPlace) -> bool,
) -> Result<Read<(Vec<BookingWithPlace>, Option<Next>)>, Failure> {
    let mut all = Vec::new();
    loop {
        let next_page =
            |consistency| ctx.service().bookings_with_places(caller, consistency, listing);
        let Read { indexed, stale } = read(next_page).await?;
        let Indexed { value: (placed, next), index } = indexed;

        all.extend(placed.into_iter().filter(&is_wanted));
        match next {
            Some(next) if all.len() < enough => listing.order = listing.order.continued(next),
            _ => return Ok(Read { indexed: Indexed { value: (all, next), index }, stale }),
        }
    }
}

pub(crate) async fn list(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    let caller = ctx.member()?.caller;
    let params = ListParams::parse(query.as_deref().unwrap_or(""));
    let Read { indexed, stale } = match params.history {
        None => {
            let Read { indexed, stale } = upcoming(&ctx, &caller).await?;
            let indexed = indexed.map(|all| (all, None));
            Read { indexed, stale }
        }
        Some(status) => {
            let is_wanted = |placed: &BookingWithPlace| params.is_in_period(placed);
            collect(&ctx, &caller, params.listing(status), PAGE_ITEMS, is_wanted).await?
        }
    };
    let Indexed { value: (placed, next), index } = indexed;

    let is_upcoming = params.history.is_none();
    let groups = page::for_others(&ctx, &caller).await?;
    let now = Instant::from_ms(ctx.service().now_ms());
    let locale = &ctx.locale;
    let membership = crate::memberships::summary(&ctx, None).await?;
    let (shown, folded) = fold_series(&placed, is_upcoming);
    let own_desk = crate::memberships::own_desk(&ctx).await?;
    let invitations = crate::meetings::attendees::invitations(&ctx).await?;
    let unbooked =
        if is_upcoming { unbooked_series(&ctx, &caller, &placed).await? } else { Vec::new() };

    let main = html! {
        div.page-head { h1 { (locale.t("nav-bookings")) } (tabs(&ctx, params.name())) }

        (params.ignored.show(locale))
        (membership)
        @if !is_upcoming { (params.period_form(&ctx)) }

        @if placed.is_empty() && unbooked.is_empty() {
            section.empty {
                p.lead {
                    @if !is_upcoming {
                        (locale.t("empty-history"))
                    } @else if let Some(own) = own_desk {
                        (own)
                    } @else {
                        (locale.t("none-upcoming"))
                    }
                }
                a.button.main href="/find" { (locale.t("nav-find")) }
            }
        }

        ol.bookings {
            @for placed in shown {
                (row(&ctx, placed, now))
                @if let Some((series, more)) = folded
                    .iter()
                    .find(|(series, _)| placed.shown.details.booking.series == Some(*series))
                {
                    li.more {
                        a href={ "/series/" (series) } {
                            (icon("repeat"))
                            (locale.t_with("series-more", &[("count", (*more).into())]))
                        }
                    }
                }
            }
        }

        @if is_upcoming { (rolling::unbooked_list(&ctx, &unbooked)) (groups) (invitations) }
        @if let Some(next) = next {
            p {
                a.button href=(params.link(next)) {
                    (locale.t("more"))
                }
            }
        }
    };

    let page = Page::new(locale.t("nav-bookings"), NavItem::Bookings, main);
    Ok(page.at_index(index, stale).show(&ctx))
}

/// The series that are to book later dates, and have none among the `upcoming` bookings.
async fn unbooked_series(
    ctx: &PageContext,
    caller: &Caller,
    upcoming: &[BookingWithPlace],
) -> Result<Vec<(Series, String)>, Failure> {
    let mut all = ctx.service().unfinished_series(caller, Consistency::LOCAL).await?.value;
    let booked: BTreeSet<_> =
        upcoming.iter().filter_map(|placed| placed.shown.details.booking.series).collect();
    all.retain(|(series, _)| !booked.contains(&series.id));
    Ok(all)
}

/// The tabs of "My bookings". `current` names the one that is shown.
pub(crate) fn tabs(ctx: &PageContext, current: &str) -> Html {
    let locale = &ctx.locale;
    let link = |name: &str| match name {
        "upcoming" => "/bookings".to_owned(),
        "waiting" => "/waitlist".to_owned(),
        name => format!("/bookings?show={name}"),
    };
    html! {
        nav.tabs aria-label=(locale.t("nav-bookings")) {
            @for name in ["upcoming", "waiting", "past", "cancelled", "all"] {
                a href=(link(name)) aria-current=[(name == current).then_some("true")] {
                    (locale.t(&format!("show-{name}")))
                }
            }
        }
    }
}

/// In the upcoming list, collapses each series to its next booking and counts the remaining ones.
/// Other lists show every booking.
fn fold_series(
    placed: &[BookingWithPlace],
    is_upcoming: bool,
) -> (Vec<&BookingWithPlace>, Vec<(SeriesId, usize)>) {
    if !is_upcoming {
        return (placed.iter().collect(), Vec::new());
    }

    let mut shown = Vec::new();
    let mut folded: Vec<(SeriesId, usize)> = Vec::new();
    for booking in placed {
        let Some(series) = booking.shown.details.booking.series else {
            shown.push(booking);
            continue;
        };
        if let Some((_, more)) = folded.iter_mut().find(|(known, _)| *known == series) {
            *more += 1;
        } else {
            folded.push((series, 0));
            shown.push(booking);
        }
    }

    folded.retain(|(_, more)| *more > 0);
    (shown, folded)
}

/// A booking in a list.
pub(crate) fn row(ctx: &PageContext, placed: &BookingWithPlace, now: Instant) -> Html {
    let locale = &ctx.locale;
    let booking = &placed.shown.details.booking;
    let zone = &placed.shown.details.time_zone;
    let date = dates::local_date(booking.interval.starts(), zone);
    let open = placed.shown.status == BookingStatus::Active
        && (booking.interval.starts() > now || booking.hold.is_some());
    let started = placed.shown.status == BookingStatus::Active && !open;
    let status = Status::of(booking, now);

    html! {
        li.booking.now[started].gone[placed.shown.status == BookingStatus::Cancelled]
            .waiting[status.is_waiting()].anothers[super::is_anothers(ctx, placed)]
        {
            div.booking-date aria-hidden="true" {
                b { (date.day()) }
                span { (locale.t(&format!("month-{}-short", date.month()))) }
            }

            div.booking-what {
                h2 {
                    a href={ "/bookings/" (booking.id) } {
                        (ctx.interval(booking.interval, zone))
                    }
                }
                (place_line(ctx, placed))
                (super::title::lines(ctx, &placed.shown.details))
                @if let Some(notice) = &placed.shown.details.notice { p.user-text { (notice) } }
                @if open && let Some(hold) = booking.hold {
                    p { (held_until(ctx, placed, hold.until)) }
                }
                @if open && let Some(tag) = status.unusual_tag(locale) { p { (tag) } }
                @if booking.unavailable.is_some() { p { (super::unavailable_tag(ctx, booking)) } }
                @if open && super::deadlines::is_past_deadline(ctx, placed) {
                    (super::deadlines::deadline(ctx, placed))
                }
                @if !open { p.fine { (status.label(locale)) } }
                (super::no_show::after_release(ctx, &placed.shown))
            }

            @if open {
                div.booking-do { (actions(ctx, placed)) }
            }
            @if super::undo::is_single(booking)
                && (started || open && super::deadlines::is_past_deadline(ctx, placed))
            {
                (super::undo::button(ctx, booking))
            }
            (running::check_in(ctx, placed, now))
            (running::actions(ctx, placed, now))
        }
    }
}

/// Where a booking is: its desk, hall, zone and space.
fn place_line(ctx: &PageContext, placed: &BookingWithPlace) -> Html {
    let locale = &ctx.locale;
    let kind = placed.desk.kind.map(|kind| locale.t_of("desk-kind-name", kind, &[]));
    let is_in_label =
        |kind: &str| placed.desk.label.as_str().to_lowercase().contains(&kind.to_lowercase());

    html! {
        p {
            @if let Some(kind) = kind && !is_in_label(&kind) { (kind) " " }
            strong { (placed.desk.label) }
            " · " (placed.hall.name)
            @if let Some(name) = placed.zone_name() { " · " (name) }
            " · " (placed.space.details.name)
        }
    }
}
