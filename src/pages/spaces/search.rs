//! Reads everything that the desk search shows.
//!
//! That is the day, the time, the visitor's own bookings, and what each desk offers. The page, its
//! live updates and "any free desk" all start here.

use std::collections::BTreeSet;

use mesto_booking::Interval;
use mesto_booking::model::{BookingStatus, DeskKind};
use mesto_booking::query::MAX_PAGE_ITEMS;
use mesto_booking::values::LocalDate;
use mesto_service::shared::Schedule;
use mesto_service::use_cases::{BookingWithPlace, Day, ListOrder, Listing, WhichDay};
use mesto_service::{Consistency, Failure};

use super::{
    DayParams, DayView, TimeRange, day_strip, hall_of, likely_time::likely_time, offer_times,
    offers::Offers,
};
use crate::{
    PageError,
    shared::{
        calls::{Read, read},
        context::PageContext,
    },
};

pub(super) struct Search<'a> {
    pub(super) ctx: &'a PageContext,
    pub(super) read: Read<Day>,
    /// What the URL asks for. Its time may have passed.
    pub(super) params: DayParams,
    /// The time that is shown; none where the space is not open that day.
    pub(super) chosen: Option<TimeRange>,
    pub(super) moving: Option<BookingWithPlace>,
    /// The visitor's bookings of the kind that is looked for, on the days of the strip.
    pub(super) own: Vec<BookingWithPlace>,
    /// The offers of the hall that is shown.
    pub(super) offers: Offers,
}

impl<'a> Search<'a> {
    /// Reads the day that a query asks for, and fits the query's parameters to it.
    pub(super) async fn of(
        ctx: &'a PageContext,
        space: &str,
        query: &str,
    ) -> Result<Self, PageError> {
        let mut params = DayParams::parse(query);
        let moving = moving(ctx, &params).await?;

        // A page that was left open, or a bookmark, may name a date that has passed.
        let mut read = read_day(ctx, space, &params).await?;
        if read.indexed.value.date < read.indexed.value.today && moving.is_none() {
            params.date = None;
            read = read_day(ctx, space, &params).await?;
        }

        offer_times(&mut read.indexed.value, &params, moving.as_ref());
        let day = &read.indexed.value;
        let hall = hall_of(day, &params, moving.as_ref());
        let params = params.fitted(day, hall);
        let hall = hall.map(|hall| hall.id);

        let mut search = Self {
            ctx,
            read,
            params,
            chosen: None,
            moving,
            own: Vec::new(),
            offers: Offers::default(),
        };
        search.own = own_bookings(ctx, search.day(), search.view().kind()).await?;
        search.own.retain(|placed| Some(placed.shown.details.booking.id) != search.params.moving);

        let booked: Vec<Interval> = search.own.iter().map(interval_of).collect();
        search.chosen = likely_time(&search.view(), &booked).await?;

        // The names on the plan are those of one hall and one time, and only for a member.
        if let Some(caller) = ctx.caller()
            && let Some(hall) = hall
            && let Some(chosen) = search.chosen.and_then(TimeRange::interval)
        {
            ctx.service().add_people(caller, &mut search.read.indexed.value, hall, chosen).await?;
        }

        let view = search.view();
        let desks: Vec<_> = view.desks().collect();
        search.offers = Offers::of(&view, &desks).await;
        Ok(search)
    }

    pub(super) fn day(&self) -> &Day {
        &self.read.indexed.value
    }

    pub(super) fn view(&self) -> DayView<'_> {
        DayView {
            ctx: self.ctx,
            day: self.day(),
            params: &self.params,
            chosen: self.chosen,
            moving: self.moving.as_ref(),
        }
    }

    /// The parameters with the date and the time that are shown, whatever the URL left open.
    pub(super) fn exact_params(&self) -> DayParams {
        let params = self.params.on(self.day().date);
        let Some(chosen) = self.chosen else {
            return params;
        };

        let time = chosen.params(self.day());
        DayParams { from: time.from, to: time.to, end_day: time.end_day, all_day: false, ..params }
    }

    /// The visitor's bookings that touch a date.
    pub(super) fn own_on(&self, date: LocalDate) -> impl Iterator<Item = &BookingWithPlace> {
        let span = Schedule::of(&self.day().space).ok().and_then(|schedule| schedule.day(date));
        let touches = move |own: Interval| span.is_some_and(|span| span.overlaps(own));
        self.own.iter().filter(move |placed| touches(interval_of(placed)))
    }

    /// The kinds of desk in the hall.
    pub(super) fn kinds(&self) -> BTreeSet<DeskKind> {
        self.view().desks().map(|(desk, _)| desk.kind()).collect()
    }
}

pub(super) fn interval_of(placed: &BookingWithPlace) -> Interval {
    placed.shown.details.booking.interval
}

async fn read_day(
    ctx: &PageContext,
    space: &str,
    params: &DayParams,
) -> Result<Read<Day>, Failure> {
    let which = (params.date.map_or(WhichDay::Next, WhichDay::On), params.nights());
    read(|consistency| ctx.service().days(ctx.caller(), consistency, space, which, params.moving))
        .await
        .map_err(|failure| ctx.unless_unknown(failure))
}

/// Reads the booking that the parameters ask to move, if any.
async fn moving(
    ctx: &PageContext,
    params: &DayParams,
) -> Result<Option<BookingWithPlace>, PageError> {
    let Some(booking) = params.moving else {
        return Ok(None);
    };
    let caller = &ctx.member()?.caller;
    let read =
        read(|consistency| ctx.service().booking_with_place(caller, consistency, booking)).await?;
    Ok(Some(read.indexed.value))
}

/// The visitor's bookings of a kind on the days of the strip, in any space and in order of start.
/// Those of guests do not keep the visitor from booking, and are left out.
async fn own_bookings(
    ctx: &PageContext,
    day: &Day,
    kind: DeskKind,
) -> Result<Vec<BookingWithPlace>, Failure> {
    let schedule = Schedule::of(&day.space)?;
    let dates = day_strip::dates(day);
    let first = dates.first().and_then(|date| schedule.day(*date));
    let last = dates.last().and_then(|date| schedule.day(*date));
    let (Some(caller), Some(first), Some(last)) = (ctx.caller(), first, last) else {
        return Ok(Vec::new());
    };

    let listing = Listing {
        status: Some(BookingStatus::Active),
        from: Some(first.starts()),
        to: Some(last.ends()),
        order: ListOrder::Start(None),
        limit: MAX_PAGE_ITEMS,
    };
    // The day has just been read, so this node is at least as new.
    let listed = ctx.service().bookings_with_places(caller, Consistency::LOCAL, listing).await?;

    let (mut own, _) = listed.value;
    own.retain(|placed| placed.desk.kind() == kind && !placed.shown.details.booking.is_guest());
    Ok(own)
}
