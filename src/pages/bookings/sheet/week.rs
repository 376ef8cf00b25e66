//! The days, the hours and the desk that the booking sheet offers for a working week at one desk.

use std::cmp::Reverse;

use mesto_booking::model::{Desk, DeskKind};
use mesto_booking::values::{DeskId, HOUR_MS, LocalDate, UserId};
use mesto_service::use_cases::{Cell, Day, WhichDay};
use mesto_service::{Consistency, Failure};

use super::{Sheet, repeat::weekday_of};
use crate::{
    shared::{context::PageContext, dates, links},
    spaces::{DayParams, DeskState, TimeRange},
};

const FRIDAY: u8 = 4;

impl Sheet<'_> {
    /// Fills in a working day until Friday, if a link asks for that.
    pub(super) async fn offer_working_week(&mut self) -> Result<(), Failure> {
        if !self.form.has("week") || self.form.has("starts_at") {
            return Ok(());
        }

        let ctx = self.ctx;
        let which = self.typed_date().map_or(WhichDay::Next, WhichDay::On);
        let day = ctx.service().day(ctx.caller(), Consistency::LOCAL, &self.space, which, None);
        let day = day.await?.value;
        let Some(week) = Week::from(ctx, &day, self.form.text("desk").parse().ok()).await? else {
            return Ok(());
        };

        self.form.set("desk", week.desk.to_string());
        self.form.set("date", day.date.to_string());
        self.form.set("starts_at", links::instant(week.time.from));
        self.form.set("ends_at", links::instant(week.time.to));
        for date in &week.dates {
            self.form.add("weekday", weekday_of(*date));
            self.form.set("until", date.to_string());
        }
        Ok(())
    }
}

/// The open days from a date to the Friday of its week.
struct Week {
    dates: Vec<LocalDate>,
    /// Within the hours that all these days have, on the first of them.
    time: TimeRange,
    /// Of the desks that are free on the most days: the viewer's own, the usual one, or the first.
    desk: DeskId,
}

impl Week {
    /// `None` if the space is closed on the first day, or has no desk.
    async fn from(
        ctx: &PageContext,
        first: &Day,
        usual: Option<DeskId>,
    ) -> Result<Option<Self>, Failure> {
        let mut days = vec![first.clone()];
        for later in 1..=FRIDAY.saturating_sub(first.date.weekday()) {
            if let Some(date) = dates::plus_days(first.date, later.into())
                && date <= first.last
            {
                let slug = first.space.details.slug.as_str();
                let which = WhichDay::On(date);
                let day = ctx
                    .service()
                    .day(ctx.caller(), Consistency::LOCAL, slug, which, None)
                    .await?
                    .value;
                if are_desks_open(&day) {
                    days.push(day);
                }
            }
        }

        Ok(Self::of(&days, usual, ctx.caller().map(|caller| caller.user)))
    }

    fn of(days: &[Day], usual: Option<DeskId>, viewer: Option<UserId>) -> Option<Self> {
        let common = common_hours(days)?;
        let first = days.first()?;
        let open = TimeRange::of(&common, first)?;
        let time = working_day(first, open, days.len());

        let desks = first
            .desks
            .iter()
            .map(|(desk, _)| desk)
            .filter(|desk| desk.active && desk.kind() == DeskKind::Desk);
        let hours = DayParams::at(time, &first.space.details.time_zone);
        let free_days = |desk: &Desk| {
            if first.allows_length(desk, time.to.ms_since(time.from)) {
                days.iter().filter(|day| is_free(day, desk, &hours)).count()
            } else {
                0
            }
        };
        // `false` sorts first, so among equally free desks the viewer's own wins, then the usual
        // one.
        let desk = desks.min_by_key(|desk| {
            (Reverse(free_days(desk)), desk.owner() != viewer, Some(desk.id) != usual)
        })?;

        Some(Self { dates: days.iter().map(|day| day.date).collect(), time, desk: desk.id })
    }
}

/// The opening hours that the days have in common: from the latest start to the earliest end.
fn common_hours(days: &[Day]) -> Option<DayParams> {
    let all_day = DayParams { all_day: true, ..DayParams::default() };
    let hours = days.iter().filter_map(|day| {
        let time = TimeRange::of(&all_day, day)?;
        Some(DayParams::at(time, &day.space.details.time_zone))
    });
    hours.reduce(|one, other| DayParams {
        from: one.from.max(other.from),
        to: one.to.min(other.to),
        ..one
    })
}

/// Whether a desk is free on a day during these hours.
fn is_free(day: &Day, desk: &Desk, hours: &DayParams) -> bool {
    let row = day.desks.iter().find(|(other, _)| other.id == desk.id);
    match (TimeRange::of(hours, day), row) {
        (Some(time), Some((_, cells))) => time.state(day, cells) == DeskState::Free,
        _ => false,
    }
}

/// Eight hours from nine o'clock, as far as the opening hours and the member's allowance for `days`
/// days reach.
fn working_day(day: &Day, open: TimeRange, days: usize) -> TimeRange {
    let slots = day
        .first_slots()
        .iter()
        .filter(|slot| slot.interval.starts() >= open.from && slot.interval.ends() <= open.to);
    let nine = slots.clone().find(|slot| slot.local_minute >= 9 * 60);
    let from = nine.map_or(open.from, |slot| slot.interval.starts());

    let share_ms =
        day.allowance_ms.get(&DeskKind::Desk).map_or(u64::MAX, |left| left / days.max(1) as u64);
    let longest = day.space.details.rules.longest_slots;
    let ends = slots
        .map(|slot| slot.interval.ends())
        .filter(|at| *at > from)
        .take(longest.map_or(usize::MAX, usize::from));

    // If not even one slot fits, the first one is offered all the same.
    let fitting = ends.clone().filter(|at| at.ms_since(from) <= share_ms.min(8 * HOUR_MS)).max();
    TimeRange { from, to: fitting.or(ends.min()).unwrap_or(open.to) }
}

/// Rooms and parking spaces may be open on a day when the desks are not.
fn are_desks_open(day: &Day) -> bool {
    let desks = day.desks.iter();
    let mut desks = desks.filter(|(desk, _)| desk.active && desk.kind() == DeskKind::Desk);
    desks.any(|(_, cells)| cells.iter().any(|cell| *cell != Cell::Closed))
}
