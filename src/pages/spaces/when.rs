//! Parses the time that a URL names: a date with local times, as the plan gives it, or two instants.

use mesto_api::wire::parse_instant;
use mesto_booking::{
    Instant,
    ids::{BookingId, HallId},
    spaces::layout::Space,
};
use mesto_service::spaces::day::{Day, Which};

use super::{Ask, Chosen};
use crate::{
    Stop,
    shared::{calls::read, context::PageContext, dates},
};

/// A time, with the day on which it begins.
pub(crate) struct When {
    /// What else the URL asks for.
    pub(crate) ask: Ask,
    pub(crate) day: Day,
    pub(crate) time: Chosen,
    /// The log index at which the day was seen.
    pub(crate) index: u64,
    /// Whether that may be old.
    pub(crate) stale: bool,
}

/// The time that a URL names. Where the space is not open on that day, its plan says so.
pub(crate) async fn when(ctx: &PageContext, space: &str, query: &str) -> Result<When, Stop> {
    let service = ctx.service();
    let mut ask = Ask::parse(query);
    let ends = both_ends(query);
    if let Some(ends) = ends {
        let whole = read(|consistency| service.space(consistency, space)).await?;
        let zone = &whole.seen.value.space.details.time_zone;
        ask.date = Some(dates::local_date(ends.from, zone));
    }
    let which = ask.date.map_or(Which::Next, Which::On);
    let read =
        read(|consistency| service.day(ctx.caller(), consistency, space, which, None)).await?;
    let day = read.seen.value;
    let Some(time) = ends.or_else(|| Chosen::of(&ask, &day)) else {
        let plan = format!("/spaces/{}", day.space.details.slug);
        return Err(Stop::Go(ask.link(&plan)));
    };
    Ok(When {
        ask,
        day,
        time,
        index: read.seen.index,
        stale: read.stale,
    })
}

/// The plan on which another desk is found for the same time; for the booking that is moved, if one is.
pub(crate) fn another_desk(
    space: &Space,
    time: Chosen,
    hall: Option<HallId>,
    moving: Option<BookingId>,
) -> String {
    let ask = Ask {
        hall: hall.map(|hall| hall.to_string()),
        moving,
        ..Ask::at(time, &space.details.time_zone)
    };
    ask.link(&format!("/spaces/{}", space.details.slug))
}

fn both_ends(query: &str) -> Option<Chosen> {
    let instant = |name: &str| -> Option<Instant> {
        let mut pairs = form_urlencoded::parse(query.as_bytes());
        let (_, value) = pairs.find(|(own, _)| own == name)?;
        parse_instant(&value).ok()
    };
    let (from, to) = instant("starts_at").zip(instant("ends_at"))?;
    (from < to).then_some(Chosen { from, to })
}
