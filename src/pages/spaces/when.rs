//! Parses the time that a URL names.
//!
//! It is a date with local times, as the plan gives it, or two instants.

use mesto_booking::Instant;
use mesto_booking::model::Space;
use mesto_booking::values::{BookingId, HallId};
use mesto_service::use_cases::{Day, WhichDay};

use super::{DayParams, TimeRange};
use crate::{
    PageError,
    shared::{calls::read, context::PageContext, links},
};

/// A time, with the day on which it begins.
pub(crate) struct SelectedTime {
    /// The URL's other parameters.
    pub(crate) params: DayParams,
    pub(crate) day: Day,
    pub(crate) time: TimeRange,
    /// The log index at which the day was seen.
    pub(crate) index: u64,
    /// Whether that may be old.
    pub(crate) stale: bool,
}

/// Returns the time that a URL names. If the space is closed on that day, its plan page says so.
pub(crate) async fn when(
    ctx: &PageContext,
    space: &str,
    query: &str,
) -> Result<SelectedTime, PageError> {
    let service = ctx.service();
    let mut params = DayParams::parse(query);
    let ends = both_ends(query);

    // Two instants name no date, so the space's time zone decides which day to read.
    if let Some(ends) = ends {
        let whole = read(|consistency| service.space(ctx.viewer(), consistency, space)).await?;
        let zone = &whole.indexed.value.space.details.time_zone;
        let at = DayParams::at(ends, zone);
        params.date = at.date;
        params.end_day = at.end_day;
    }

    let which = (params.date.map_or(WhichDay::Next, WhichDay::On), params.nights());
    let read =
        read(|consistency| service.days(ctx.caller(), consistency, space, which, None)).await?;
    let mut day = read.indexed.value;
    super::offer_times(&mut day, &params, None);

    let Some(time) = ends.or_else(|| TimeRange::of(&params, &day)) else {
        let plan = format!("/spaces/{}", day.space.details.slug);
        return Err(PageError::Redirect(params.link(&plan)));
    };
    Ok(SelectedTime { params, day, time, index: read.indexed.index, stale: read.stale })
}

/// The plan on which another desk is found for the same time; for the booking that is moved, if one
/// is.
pub(crate) fn another_desk(
    space: &Space,
    time: TimeRange,
    hall: Option<HallId>,
    moving: Option<BookingId>,
) -> String {
    let params = DayParams {
        hall: hall.map(|hall| hall.to_string()),
        moving,
        ..DayParams::at(time, &space.details.time_zone)
    };
    params.link(&format!("/spaces/{}", space.details.slug))
}

/// The time that a query names as two instants, if it has both and in order.
fn both_ends(query: &str) -> Option<TimeRange> {
    let instant = |name: &str| -> Option<Instant> {
        links::instant_in_query(&links::parameter(query, name)?)
    };
    let (from, to) = instant("starts_at").zip(instant("ends_at"))?;
    (from < to).then_some(TimeRange { from, to })
}
