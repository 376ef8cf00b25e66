//! A space's schedule: time zones, daylight saving, opening hours and slots. Local time becomes UTC here, and nowhere else.
//!
//! A space's grid is a list of consecutive slots, from each opening time of a local day to the closing time. The remainder
//! after the last whole slot is not bookable, except that a day-long slot covers the whole opening. A time that the clock skips
//! maps to the end of the gap, and a repeated time maps to its first occurrence.
//!
//! Slots follow the wall clock. If the clocks change by a whole number of slots, every slot keeps its length, and the day has
//! more or fewer of them: two may have the same local name. Otherwise the slot in which they change is longer or shorter.
//!
//! A [`Placement`] is the verdict for one interval, with the revision of the schedule that it was made by: the state
//! machine compares the revision and never looks into time-zone data itself.

use jiff::{
    Timestamp, ToSpan,
    civil::{Date, Time, Weekday},
    tz::{AmbiguousOffset, TimeZone},
};
use mesto_booking::format::Added;
use mesto_booking::spaces::calendar::ClockChange;
use mesto_booking::{
    Instant, Interval, Placement,
    command::{Grid, GridRefusal},
    gate,
    instant::{DAY_MS, MINUTE_MS},
    spaces::{
        calendar::{DAY_MINUTES, LocalDate, LocalStart, Opening},
        layout::{MAX_DAYS_AHEAD, MIN_SLOT_MINUTES, Space},
    },
    text::TimeZoneName,
};

use crate::Failure;

/// The most midnights within one booking.
pub const NIGHTS_MAX: u8 = 7;
/// A longer interval is too long for a booking whatever the clocks do, so only its first days are checked against the grid.
pub(crate) const CHECKED_MS_MAX: u64 = 8 * DAY_MS;
/// No time zone moves its clocks by more than this for the summer.
const CLOCK_CHANGE_MS_MAX: u64 = 120 * MINUTE_MS;
/// The most local dates that are checked.
const CHECKED_DAYS_MAX: usize = 9;

/// A space's schedule in its own time zone. For a zone with its own hours, it uses the space as that zone sees it
/// ([`Space::for_zone`]).
#[derive(Debug, Clone)]
pub struct Schedule<'a> {
    space: &'a Space,
    zone: TimeZone,
}

/// One cell of the grid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Slot {
    pub interval: Interval,
    /// The local time at which it starts, in minutes after midnight.
    pub local_minute: u16,
}

impl Slot {
    /// The local start as people read it: `HH:MM`.
    #[must_use]
    pub fn local(&self) -> String {
        format!("{:02}:{:02}", self.local_minute / 60, self.local_minute % 60)
    }
}

/// Returns the built-in time-zone data's spelling of this name, if the zone is known. Programs that read the stored name may
/// not accept another spelling.
#[must_use]
pub fn known_zone(name: &TimeZoneName) -> Option<TimeZoneName> {
    TimeZone::get(name.as_str()).ok()?.iana_name()?.parse().ok()
}

/// The instant at which the clock on the wall of a zone shows a minute of a date; 1440 is the midnight at its end. A time
/// that the clock skips is taken as far after midnight as it would have been, one that it shows twice as the first.
#[must_use]
pub fn at_clock(zone: &TimeZoneName, date: LocalDate, minute: u16) -> Option<Instant> {
    let zone = TimeZone::get(zone.as_str()).ok()?;
    let midnight = civil(date)?.at(0, 0, 0, 0);
    let shown = midnight.checked_add(i64::from(minute).minutes()).ok()?;
    let ms = zone.to_timestamp(shown).ok()?.as_millisecond();
    u64::try_from(ms).ok().map(Instant::from_ms)
}

impl<'a> Schedule<'a> {
    /// The schedule of a space.
    ///
    /// # Errors
    /// Fails if the compiled-in data does not know its time zone.
    pub fn of(space: &'a Space) -> Result<Self, Failure> {
        let zone = TimeZone::get(space.details.time_zone.as_str());
        let unknown = |_| Failure::Internal("the space's time zone is not known to this node");
        let zone = zone.map_err(unknown)?;
        Ok(Self { space, zone })
    }

    /// The local date on which an instant falls.
    #[must_use]
    pub fn date_of(&self, at: Instant) -> Option<LocalDate> {
        local_date(self.local(at)?.date())
    }

    /// The slots of a local date, in order of time; none on a closure or a day off.
    #[must_use]
    pub fn slots(&self, date: LocalDate) -> Vec<Slot> {
        if self.is_closure(date) { Vec::new() } else { self.regular_slots(date) }
    }

    /// A local date and those that follow it, to the end of the calendar.
    pub fn days_from(&self, date: LocalDate) -> impl Iterator<Item = LocalDate> + use<> {
        let later = |date: &Date| date.tomorrow().ok();
        std::iter::successors(civil(date), later).map_while(local_date)
    }

    /// The slots of later dates into which a booking that starts on a date can run without a break.
    #[must_use]
    pub fn slots_after(&self, date: LocalDate) -> Vec<Slot> {
        let mut run: Vec<Slot> = Vec::new();
        let Some(last) = self.cells(date).last().filter(|_| !self.is_closure(date)) else {
            return run;
        };
        let longest = self.space.details.rules.longest_slots;
        let longest = longest.map_or(usize::MAX, usize::from);
        let dates = self.days_from(date).skip(1).take(NIGHTS_MAX.into());
        for slot in dates.flat_map(|date| self.slots(date)) {
            let reached = run.last().map_or(last, |slot| slot.interval).ends();
            if slot.interval.starts() != reached || run.len() + 1 >= longest {
                break;
            }
            run.push(slot);
        }
        run
    }

    /// The part of UTC that a local date covers.
    #[must_use]
    pub fn day(&self, date: LocalDate) -> Option<Interval> {
        self.days(date, date)
    }

    /// The part of UTC that the local dates from `first` to `last` cover.
    #[must_use]
    pub fn days(&self, first: LocalDate, last: LocalDate) -> Option<Interval> {
        let ends = self.instant(civil(last)?, DAY_MINUTES)?;
        Interval::new(self.midnight(civil(first)?)?, ends).ok()
    }

    /// Returns the local date and time of an instant.
    #[must_use]
    pub fn clock(&self, at: Instant) -> Option<LocalStart> {
        let local = self.local(at)?;
        Some(LocalStart::new(local_date(local.date())?, minute_of_day(local.time())?))
    }

    /// Adds the change of the clocks that moves a midnight within an interval to its local start, if the format can store one.
    #[must_use]
    pub fn with_clock_change(
        &self,
        format: u32,
        interval: Interval,
        mut local: LocalStart,
    ) -> LocalStart {
        let usual = |number: u8| local.midnight(interval.starts(), number.into());
        let is_near = |number: &u8| usual(*number) < interval.ends().plus_ms(CLOCK_CHANGE_MS_MAX);
        let moved = |number: u8| {
            let real = self.midnight(civil(local.date.plus_days(number.into())?)?)?;
            let ms = real.as_ms().checked_signed_diff(usual(number).as_ms())?;
            let minutes = i16::try_from(ms / MINUTE_MS.cast_signed()).ok()?;
            (minutes != 0 && real.min(usual(number)) < interval.ends())
                .then_some(ClockChange { day: number - 1, minutes })
        };
        if gate::HAS_ALLOWANCES.is_enabled(format) {
            local.clock_change =
                Added((1..=LocalStart::MAX_DAYS).take_while(is_near).find_map(moved));
        }
        local
    }

    /// The instants after the start of an interval, and before its end, at which the clocks change.
    pub fn clock_changes(&self, within: Interval) -> impl Iterator<Item = Instant> {
        let starts = timestamp(within.starts()).into_iter();
        let changes = starts.flat_map(|starts| self.zone.following(starts));
        changes
            .map_while(|change| u64::try_from(change.timestamp().as_millisecond()).ok())
            .map(Instant::from_ms)
            .take_while(move |at| *at < within.ends())
    }

    /// Whether the space is open from the beginning of an interval to its end, wherever the edges of slots are.
    #[must_use]
    pub fn is_open_throughout(&self, interval: Interval) -> bool {
        let Some(first) = self.date_of(interval.starts()) else {
            return false;
        };
        let dates = self.dates_from(first, interval.ends());
        if dates.iter().any(|date| self.is_closure(*date)) {
            return false;
        }
        let openings = dates.iter().flat_map(|date| {
            let openings = self.openings(*date).iter();
            openings.filter_map(|opening| self.span(*date, *opening))
        });
        let reached = openings.fold(interval.starts(), |reached, span| {
            if span.starts() <= reached { reached.max(span.ends()) } else { reached }
        });
        reached >= interval.ends()
    }

    /// Whether the space is open for any part of an interval.
    pub(crate) fn is_open_within(&self, interval: Interval) -> bool {
        let first = self.date_of(interval.starts()).into_iter();
        let dates = first.flat_map(|first| self.dates_from(first, interval.ends()));
        dates.filter(|date| !self.is_closure(*date)).any(|date| {
            let openings = self.openings(date).iter();
            openings
                .filter_map(|opening| self.span(date, *opening))
                .any(|span| span.overlaps(interval))
        })
    }

    /// The end of the slot that starts at an instant. If none does, where a slot of the usual length would end.
    #[must_use]
    pub fn slot_end(&self, starts_at: Instant) -> Instant {
        let date = self.date_of(starts_at).into_iter();
        let mut slots = date.flat_map(|date| self.cells(date));
        let slot = slots.find(|slot| slot.starts() == starts_at);
        slot.map_or(starts_at.plus_ms(self.slot_ms()), Interval::ends)
    }

    /// Whether a slot starts or ends at an instant, closures aside.
    pub(crate) fn is_slot_edge(&self, at: Instant) -> bool {
        let dates = [at.minus_ms(1), at].into_iter().filter_map(|it| self.date_of(it));
        let mut slots = dates.flat_map(|date| self.cells(date));
        slots.any(|slot| slot.starts() == at || slot.ends() == at)
    }

    /// The slot in which an instant lies, if the space is open then.
    #[must_use]
    pub fn slot_at(&self, at: Instant) -> Option<Interval> {
        let date = self.date_of(at).filter(|date| !self.is_closure(*date))?;
        self.cells(date).find(|slot| slot.contains(at))
    }

    /// Returns the end of a booking that moves from `old` to start at `starts_at`: after the same number of slots, or else
    /// after the same duration.
    #[must_use]
    pub fn moved_end(&self, old: Interval, starts_at: Instant) -> Instant {
        match self.place(old).map(|placement| placement.grid) {
            Some(Ok(Grid { slots })) => (0..slots).fold(starts_at, |at, _| self.slot_end(at)),
            _ => starts_at.plus_ms(old.length_ms()),
        }
    }

    /// Returns the instant on `date` with the same local time as `moment`. On its own date that is `moment` itself. Otherwise a
    /// repeated time maps to the earlier instant, and a skipped time to the end of the gap. Returns `None` if the date does not
    /// exist.
    #[must_use]
    pub fn same_time_on(&self, date: LocalDate, moment: Instant) -> Option<Instant> {
        let local = self.local(moment)?;
        if local_date(local.date())? == date {
            return Some(moment);
        }
        let same = self.instant(civil(date)?, minute_of_day(local.time())?)?;
        let same = same.plus_ms(moment.as_ms() % MINUTE_MS);
        (self.date_of(same)? == date).then_some(same)
    }

    /// When an interval ends that is to be like `span` but starts at `starts_at`, on another date: when the clock shows the same. It
    /// is as long as `span` where the clock does not tell, since its hour does not exist or has come before the start.
    #[must_use]
    pub fn same_end(&self, span: Interval, starts_at: Instant) -> Instant {
        let by_clock = || {
            let days = |moment| Some(self.date_of(moment)?.days_since_epoch());
            let nights = days(span.ends())?.checked_sub(days(span.starts())?)?;
            let date = self.date_of(starts_at)?.plus_days(nights)?;
            self.same_time_on(date, span.ends())
        };
        by_clock()
            .filter(|ends_at| *ends_at > starts_at)
            .unwrap_or_else(|| starts_at.plus_ms(span.length_ms()))
    }

    /// The space, with the rules of the zone that the schedule is for.
    #[must_use]
    pub const fn space(&self) -> &Space {
        self.space
    }

    /// Places an interval on the grid. Returns `None` if it lies beyond the calendar.
    #[must_use]
    pub fn place(&self, interval: Interval) -> Option<Placement> {
        let starts = self.local(interval.starts())?;
        let first = starts.date();
        let monday = first.checked_sub(days_from_monday(first.weekday()).days()).ok()?;
        let next_monday = monday.checked_add(7.days()).ok()?;
        Some(Placement {
            space: self.space.id,
            schedule_revision: self.space.schedule_revision,
            interval,
            grid: self.verdict(interval, local_date(first)?),
            bookable_from: self.bookable_from(local_date(first)?)?,
            week: Interval::new(self.midnight(monday)?, self.midnight(next_monday)?).ok()?,
            local: LocalStart::new(local_date(first)?, minute_of_day(starts.time())?),
        })
    }

    /// When a booking that starts on a date can first be made; `None` where that lies before the calendar.
    #[must_use]
    pub fn bookable_from(&self, date: LocalDate) -> Option<Instant> {
        let days_ahead = i64::from(self.space.details.rules.days_ahead.min(MAX_DAYS_AHEAD));
        self.midnight(civil(date)?.checked_sub(days_ahead.days()).ok()?)
    }

    /// Rule 3, in its order: on the grid, within opening hours, not on a closure.
    fn verdict(&self, interval: Interval, first: LocalDate) -> Result<Grid, GridRefusal> {
        let dates = self.dates_from(first, interval.ends());
        let last = dates.last().filter(|_| interval.length_ms() > CHECKED_MS_MAX);
        let checked_until = last
            .and_then(|last| self.day(*last))
            .map_or(interval.ends(), |day| day.ends().min(interval.ends()));
        let slots = dates.iter().flat_map(|date| self.cells(*date));
        let run = slots.skip_while(|slot| slot.starts() != interval.starts());
        let mut covered = 0_u16;
        let mut ends = interval.starts();
        for slot in run {
            if slot.starts() != ends || slot.ends() > checked_until {
                break;
            }
            ends = slot.ends();
            covered = covered.saturating_add(1);
        }
        if ends != checked_until {
            return Err(if self.is_off_grid(interval, &dates) {
                GridRefusal::OffGrid
            } else {
                GridRefusal::OutsideOpeningHours
            });
        }
        if dates.iter().any(|date| self.is_closure(*date)) {
            return Err(GridRefusal::Closed);
        }
        Ok(Grid { slots: covered })
    }

    /// Whether an interval on these dates that is no run of slots misses their edges, rather than the opening hours.
    fn is_off_grid(&self, interval: Interval, dates: &[LocalDate]) -> bool {
        let mut days = dates.iter().filter_map(|date| self.day(*date));
        let mut openings = dates.iter().flat_map(|date| self.openings(*date));
        if openings.any(|opening| self.is_one_slot(*opening))
            || days.any(|day| !day.length_ms().abs_diff(DAY_MS).is_multiple_of(self.slot_ms()))
        {
            // Slots are of several lengths here, so they have no edges outside the hours.
            self.is_open_throughout(interval)
        } else {
            !self.is_on_lattice(interval)
        }
    }

    /// Whether both ends lie on slots' edges, if those went on through the hours when the space is closed.
    fn is_on_lattice(&self, interval: Interval) -> bool {
        interval.length_ms().is_multiple_of(self.slot_ms())
            && self.date_of(interval.starts()).is_some_and(|date| {
                let openings = self.openings(date);
                let mut anchors: Vec<Instant> = openings
                    .iter()
                    .filter_map(|opening| self.span(date, *opening))
                    .map(Interval::starts)
                    .collect();
                if anchors.is_empty() {
                    anchors.extend(self.day(date).map(Interval::starts));
                }
                let distance = |anchor: Instant| anchor.as_ms().abs_diff(interval.starts().as_ms());
                // The last opening before the start rules; before the first one, that one does.
                let before = anchors.iter().rev().find(|anchor| **anchor <= interval.starts());
                before
                    .or(anchors.first())
                    .is_some_and(|anchor| distance(*anchor).is_multiple_of(self.slot_ms()))
            })
    }

    /// The local dates from `first` up to the one before `ends`, bounded.
    fn dates_from(&self, first: LocalDate, ends: Instant) -> Vec<LocalDate> {
        let last = self.date_of(ends.minus_ms(1)).unwrap_or(first);
        let mut dates = Vec::new();
        let mut next = civil(first);
        while let Some(date) = next.and_then(local_date) {
            if date > last || dates.len() == CHECKED_DAYS_MAX {
                break;
            }
            dates.push(date);
            next = next.and_then(|date| date.tomorrow().ok());
        }
        dates
    }

    fn regular_slots(&self, date: LocalDate) -> Vec<Slot> {
        let named = |interval: Interval| {
            let local_minute = minute_of_day(self.local(interval.starts())?.time())?;
            Some(Slot { interval, local_minute })
        };
        self.cells(date).filter_map(named).collect()
    }

    /// When the slots of a date are, closure or not.
    fn cells(&self, date: LocalDate) -> impl Iterator<Item = Interval> {
        let length_ms = self.slot_ms();
        let openings = self.openings(date).iter();
        let spans =
            openings.filter_map(move |opening| Some((*opening, self.span(date, *opening)?)));
        spans.flat_map(move |(opening, span)| {
            let by_clock_ms =
                u64::from(closes_minute(opening) - opening.opens_minute()) * MINUTE_MS;
            let shift_ms = span.length_ms().abs_diff(by_clock_ms);
            let (even, uneven) = if self.is_one_slot(opening) {
                (0, vec![span])
            } else if shift_ms.is_multiple_of(length_ms) {
                (span.length_ms() / length_ms, Vec::new())
            } else {
                (0, self.uneven_cells(date, opening))
            };
            let even = (0..even).filter_map(move |number| {
                let starts = span.starts().plus_ms(number * length_ms);
                Interval::new(starts, starts.plus_ms(length_ms)).ok()
            });
            even.chain(uneven)
        })
    }

    /// Whether an opening is one slot because slots are days and it is shorter than a day.
    fn is_one_slot(&self, opening: Opening) -> bool {
        self.space.details.slot_minutes == DAY_MINUTES
            && closes_minute(opening) - opening.opens_minute() < DAY_MINUTES
    }

    /// The slots of an opening in which the clocks change by a part of a slot. Their edges are at the usual local times, and
    /// one that would be shorter than any slot may be joins its neighbour.
    fn uneven_cells(&self, date: LocalDate, opening: Opening) -> Vec<Interval> {
        let minutes = opening.opens_minute()..=closes_minute(opening);
        let minutes = minutes.step_by(self.space.details.slot_minutes.max(1).into());
        let shortest_ms = u64::from(MIN_SLOT_MINUTES) * MINUTE_MS;
        let mut edges: Vec<Instant> = Vec::new();
        for edge in minutes.filter_map(|minute| self.instant(civil(date)?, minute)) {
            match edges.as_mut_slice() {
                [first] if edge.ms_since(*first) < shortest_ms => {}
                [.., last] if edge.ms_since(*last) < shortest_ms => *last = edge,
                _ => edges.push(edge),
            }
        }
        let pairs = edges.windows(2);
        pairs.filter_map(|pair| Interval::new(pair[0], pair[1]).ok()).collect()
    }

    fn openings(&self, date: LocalDate) -> &[Opening] {
        let weekday = civil(date)
            .map_or(7, |date| usize::from(days_from_monday(date.weekday()).unsigned_abs()));
        self.space.details.opening_hours.of_weekday(weekday)
    }

    fn is_closure(&self, date: LocalDate) -> bool {
        self.space.details.closures.iter().any(|closure| closure.date == date)
    }

    /// The real time that an opening covers; nothing where all of it lies in an hour that does not exist.
    fn span(&self, date: LocalDate, opening: Opening) -> Option<Interval> {
        let date = civil(date)?;
        let starts = self.instant(date, opening.opens_minute())?;
        let ends = self.instant(date, closes_minute(opening))?;
        Interval::new(starts, ends).ok()
    }

    pub(crate) fn slot_ms(&self) -> u64 {
        u64::from(self.space.details.slot_minutes.max(1)) * MINUTE_MS
    }

    fn local(&self, at: Instant) -> Option<jiff::civil::DateTime> {
        Some(self.zone.to_datetime(timestamp(at)?))
    }

    fn midnight(&self, date: Date) -> Option<Instant> {
        self.instant(date, 0)
    }

    /// The instant of a local minute of a date; 1440 is the next midnight.
    fn instant(&self, date: Date, minute: u16) -> Option<Instant> {
        let (date, minute) =
            if minute >= 1440 { (date.tomorrow().ok()?, minute - 1440) } else { (date, minute) };
        let hour = i8::try_from(minute / 60).ok()?;
        let time = Time::new(hour, i8::try_from(minute % 60).ok()?, 0, 0).ok()?;
        let local = date.to_datetime(time);
        let timestamp = match self.zone.to_ambiguous_timestamp(local).offset() {
            AmbiguousOffset::Unambiguous { offset } => offset.to_timestamp(local).ok()?,
            // A repeated time maps to the earlier instant.
            AmbiguousOffset::Fold { before, .. } => before.to_timestamp(local).ok()?,
            // The end of the hour that does not exist: read with the offset from before it, the local time lies at or
            // after the change, so the last change up to then is the one.
            AmbiguousOffset::Gap { before, .. } => {
                let shifted = before.to_timestamp(local).ok()?;
                let after = shifted.checked_add(1.nanoseconds()).ok()?;
                self.zone.preceding(after).next()?.timestamp()
            }
        };
        u64::try_from(timestamp.as_millisecond()).ok().map(Instant::from_ms)
    }
}

/// When an opening closes. Earlier releases stored 23:59 as it was typed, where midnight was meant.
fn closes_minute(opening: Opening) -> u16 {
    match opening.closes_minute() {
        minute if minute == DAY_MINUTES - 1 => DAY_MINUTES,
        minute => minute,
    }
}

fn timestamp(at: Instant) -> Option<Timestamp> {
    Timestamp::from_millisecond(i64::try_from(at.as_ms()).ok()?).ok()
}

fn days_from_monday(weekday: Weekday) -> i8 {
    weekday.to_monday_zero_offset()
}

fn civil(date: LocalDate) -> Option<Date> {
    let year = i16::try_from(date.year()).ok()?;
    Date::new(year, i8::try_from(date.month()).ok()?, i8::try_from(date.day()).ok()?).ok()
}

fn minute_of_day(time: Time) -> Option<u16> {
    u16::try_from(i32::from(time.hour()) * 60 + i32::from(time.minute())).ok()
}

fn local_date(date: Date) -> Option<LocalDate> {
    let year = u16::try_from(date.year()).ok()?;
    LocalDate::new(year, date.month().unsigned_abs(), date.day().unsigned_abs()).ok()
}

#[cfg(test)]
mod tests;
