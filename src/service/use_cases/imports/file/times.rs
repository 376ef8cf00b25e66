//! A booking's start and end from its date and time columns, and a file's order of day and month.

use jiff::{
    SignedDuration,
    civil::{Date, Time},
    tz::{AmbiguousOffset, Offset, TimeZone},
};

use super::{
    DateOrder, Field, FileError, Moment, RowProblem,
    dates::{self, DAY_SECONDS, ParsedDate, Written},
    excerpt,
    rows::Values,
    statuses,
    table::Contents,
    unread, vocabulary, zones,
};
use crate::use_cases::imports::members;

/// The fields that hold the dates and times of a booking.
const FIELDS: [Field; 7] = [
    Field::Start,
    Field::End,
    Field::Date,
    Field::StartTime,
    Field::EndDate,
    Field::EndTime,
    Field::Time,
];

/// The fields that hold the dates of a membership.
const MEMBERSHIP_FIELDS: [Field; 7] = [
    Field::PlanFrom,
    Field::StartDate,
    Field::PlanUntil,
    Field::TeamFrom,
    Field::TeamUntil,
    Field::MembershipUntil,
    Field::CancellationDate,
];

/// The keys of what people and programs write in place of a last day, besides the year 9999.
const OPEN_ENDS: &str = "open openended ongoing never indefinite monthtomonth unbefristet offen \
    бессрочно indefinido indeterminee 00000000 00000000000000";

/// Whether `field` holds a date or a time.
pub(super) fn is_time(field: Field) -> bool {
    FIELDS.contains(&field) || MEMBERSHIP_FIELDS.contains(&field)
}

/// Infers the order of day and month from all dates in the file. If no date depends on it, either
/// order is returned.
fn date_order(contents: &Contents) -> Result<DateOrder, FileError> {
    let columns: Vec<usize> = FIELDS
        .iter()
        .chain(&MEMBERSHIP_FIELDS)
        .filter_map(|field| contents.index_of(*field))
        .filter(|column| contents.remarks[*column].order.is_none())
        .collect();
    let stated = contents.remarks.iter().find_map(|remark| remark.order);

    // Finds the first row that proves each order, and the first that could be read in both.
    let mut day_first = None;
    let mut month_first = None;
    let mut ambiguous = None;
    for row in &contents.data {
        let number = contents.cells.number(*row);
        for column in &columns {
            let cell = contents.cells.cell(*row, *column);
            // Most large files have the year first, which needs no order.
            if matches!(cell.as_bytes(), [b'2', b'0', b'0'..=b'9', b'0'..=b'9', b'-', ..]) {
                continue;
            }
            let Ok(Some(day @ ParsedDate::Unordered { .. })) =
                dates::parse(cell).map(|written| written.day)
            else {
                continue;
            };
            match (day.date(DateOrder::DayFirst), day.date(DateOrder::MonthFirst)) {
                (Some(_), None) => day_first = day_first.or(Some(number)),
                (None, Some(_)) => month_first = month_first.or(Some(number)),
                (one, other) if one != other => ambiguous = ambiguous.or(Some((number, cell))),
                _ => {}
            }
        }
    }

    match (day_first, month_first, ambiguous) {
        (Some(day_first), Some(month_first), _) => {
            Err(FileError::MixedDates { day_first, month_first })
        }
        (None, None, Some((row, cell))) => {
            stated.ok_or_else(|| FileError::AmbiguousDates { row, text: excerpt(cell, 60) })
        }
        (None, Some(_), _) => Ok(DateOrder::MonthFirst),
        _ => Ok(DateOrder::DayFirst),
    }
}

/// Whether the file writes its dates with `00:00`, as pandas does. Then the end is the last day,
/// and not the midnight after it.
fn has_dates_at_midnight(contents: &Contents) -> bool {
    let columns = FIELDS.map(|field| contents.index_of(field));
    let [start, end, date, None, _, None, None] = columns else {
        return false;
    };

    // Under "End", 00:00 may be meant, unless some row would then have no length.
    let mut is_shown = end.is_none();
    for row in &contents.data {
        let cell = |column: Option<usize>| column.map(|column| contents.cells.cell(*row, column));

        let has_time = |cell: &str| {
            dates::parse(cell)
                .is_ok_and(|written| written.seconds > Some(0) || written.offset.is_some())
        };
        if columns.into_iter().filter_map(cell).any(has_time) {
            return false;
        }

        is_shown |=
            cell(end).is_some_and(|text| text.contains(':')) && cell(end) == cell(start.or(date));
    }
    is_shown
}

/// How the dates of one file are read.
#[derive(Debug, Clone, Copy)]
pub(super) struct Spelling {
    order: DateOrder,
    /// Whether ends have their time in the same cell. An end without one may then be a midnight
    /// whose `00:00` was dropped.
    ends_have_times: bool,
    has_dates_at_midnight: bool,
}

impl Spelling {
    pub(super) fn of(contents: &Contents) -> Result<Self, FileError> {
        let order = contents.options.date_order.map_or_else(|| date_order(contents), Ok)?;
        let columns =
            [Field::End, Field::EndDate].into_iter().filter_map(|field| contents.index_of(field));
        let mut ends = columns.flat_map(|column| {
            contents.data.iter().map(move |row| contents.cells.cell(*row, column))
        });

        let has_dates_at_midnight = !contents.is_calendar && has_dates_at_midnight(contents);
        let ends_have_times =
            !contents.is_calendar && !has_dates_at_midnight && ends.any(|cell| cell.contains(':'));
        Ok(Self { order, ends_have_times, has_dates_at_midnight })
    }
}

impl Values<'_> {
    /// The day in a field's cell, unless that is empty or says that there is none.
    pub(super) fn day(
        &self,
        field: Field,
        spelling: Spelling,
    ) -> Result<Option<Moment>, RowProblem> {
        let has_no_date = |cell: &str| {
            let mut numbers = cell.split(|character: char| !character.is_ascii_digit());
            let is_open = vocabulary::has(OPEN_ENDS, &vocabulary::key(cell))
                || numbers.any(|number| ["9999", "99991231"].contains(&number));
            is_open || members::is_placeholder(cell)
        };
        if self.get(field).is_none_or(has_no_date) {
            return Ok(None);
        }

        let spelling = Spelling { has_dates_at_midnight: false, ..spelling };
        let TimeColumns { date, seconds, offset, zone, .. } =
            TimeColumns::read(self, &[field], spelling)?;
        let no_date = || self.wrong(field, "invalid_date", "is not a date");
        let midnight = date.ok_or_else(no_date)?.to_datetime(Time::midnight());

        // Programs pad a plain date with 00:00 or 23:59, and call that UTC. Any other time is a
        // real moment, whose date may be another one where the member books.
        let seconds = seconds.filter(|seconds| (1..DAY_SECONDS - 60).contains(seconds));
        let Some((seconds, zone)) = seconds.zip(offset.map(TimeZone::fixed).or(zone)) else {
            return Ok(Some(Moment::Local(midnight)));
        };
        let written = midnight.saturating_add(SignedDuration::from_secs(seconds));
        zone.to_timestamp(written).map(|at| Some(Moment::Exact(at))).map_err(|_| no_date())
    }
}

/// The fields that may hold a part of the start or the end, in order of preference.
const START: [Field; 4] = [Field::StartTime, Field::Start, Field::Date, Field::Time];
const END: [Field; 4] = [Field::EndTime, Field::End, Field::EndDate, Field::Time];

/// The combined values of the columns for a start or an end.
#[derive(Default)]
struct TimeColumns {
    date: Option<Date>,
    seconds: Option<i64>,
    offset: Option<Offset>,
    /// The zone that a header names.
    zone: Option<TimeZone>,
    /// A header says that the time is the space's.
    is_local: bool,
}

impl TimeColumns {
    /// Takes the date and the time each from the first of these fields that has one.
    fn read(values: &Values<'_>, fields: &[Field], spelling: Spelling) -> Result<Self, RowProblem> {
        let mut parts = Self::default();
        for &field in fields {
            let is_complete = parts.date.is_some() && parts.seconds.is_some();
            if !is_complete && let Some(cell) = values.get(field) {
                let written =
                    dates::parse(cell).map_err(|why| values.wrong(field, "invalid_date", why))?;
                parts.add(values, field, written, spelling)?;
            }
        }
        Ok(parts)
    }

    /// Fills in the parts that are still missing from one cell and its header.
    fn add(
        &mut self,
        values: &Values<'_>,
        field: Field,
        written: Written,
        spelling: Spelling,
    ) -> Result<(), RowProblem> {
        let contents = values.contents;
        let remark = contents.index_of(field).map(|column| &contents.remarks[column]);

        if let (None, Some(day)) = (self.date, written.day) {
            let stated = contents.options.date_order.or(remark.and_then(|remark| remark.order));
            let order = stated.unwrap_or(spelling.order);
            let why = match (day, order) {
                (ParsedDate::Ordered { .. }, _) => "is not a day of the calendar from 1970 on",
                (_, DateOrder::DayFirst) => "is not a day of the calendar, with the day first",
                (_, DateOrder::MonthFirst) => "is not a day of the calendar, with the month first",
            };
            self.date =
                Some(day.date(order).ok_or_else(|| values.wrong(field, "invalid_date", why))?);
        }

        // A 00:00 that only pads a date is no time.
        let is_date = spelling.has_dates_at_midnight
            || field == Field::Date
                && written.seconds == Some(0)
                && written.offset.is_none()
                && [Field::End, Field::EndDate, Field::EndTime]
                    .iter()
                    .all(|field| values.get(*field).is_none());
        if self.seconds.is_none() && !is_date {
            self.seconds = written.seconds;
            self.offset = written.offset;
        }

        if self.zone.is_none()
            && !self.is_local
            && let Some(remark) = remark
        {
            self.zone.clone_from(&remark.zone);
            self.is_local = remark.is_local;
        }
        Ok(())
    }

    fn names_no_zone(&self) -> bool {
        self.zone.is_none() && self.offset.is_none() && !self.is_local
    }
}

/// A time cell can hold a date that its format hides, which must not override the column of dates.
fn check_dates_agree(
    values: &Values<'_>,
    start: &TimeColumns,
    spelling: Spelling,
) -> Result<(), RowProblem> {
    if START[..2].iter().all(|field| values.get(*field).is_none()) {
        return Ok(());
    }

    let stated =
        TimeColumns::read(values, &[Field::Date], spelling).ok().and_then(|parts| parts.date);
    if stated.is_some() && stated != start.date {
        let why = "is not the date that the start has in its own cell; correct one of them, or set this column to be ignored";
        return Err(values.wrong(Field::Date, "invalid_date", why));
    }
    Ok(())
}

/// The start and the end as the row's cells give them.
fn start_and_end(
    values: &Values<'_>,
    spelling: Spelling,
) -> Result<(TimeColumns, TimeColumns), RowProblem> {
    let mut start = TimeColumns::read(values, &START[..3], spelling)?;
    let mut end = TimeColumns::read(values, &END[..3], spelling)?;
    check_dates_agree(values, &start, spelling)?;

    let cell = |fields: [Field; 4]| fields[..2].iter().find_map(|field| values.get(*field));
    if let (Some(first), Some(last)) = (cell(START).zip(start.seconds), cell(END).zip(end.seconds))
        && end.date.is_none()
    {
        start.seconds = Some(dates::with_meridiem_of_end(first, last));
    }

    apply_time_column(values, &mut start, &mut end, spelling)?;
    Ok((start, end))
}

/// Takes the times that are still missing from the column "Time", which holds a range or the start.
fn apply_time_column(
    values: &Values<'_>,
    start: &mut TimeColumns,
    end: &mut TimeColumns,
    spelling: Spelling,
) -> Result<(), RowProblem> {
    let is_all_day = |cell: &str| {
        let meaning = vocabulary::meaning(values.contents.kind, &vocabulary::key(cell), false);
        meaning.is_some_and(|(field, _)| field == Field::AllDay)
    };
    let lacks_end = end.seconds.unwrap_or(0) == 0;
    let lacks_times = start.seconds.unwrap_or(0) == 0 && (lacks_end || start.seconds.is_none());
    let Some(cell) = values.get(Field::Time) else {
        return Ok(());
    };
    if !lacks_times || is_all_day(cell) {
        return Ok(());
    }

    // `add` keeps a time that is set, so a midnight must be cleared first.
    start.seconds = None;
    if lacks_end && let Some((first, last)) = dates::parse_range(cell) {
        end.seconds = None;
        start.add(values, Field::Time, first, spelling)?;
        return end.add(values, Field::Time, last, spelling);
    }

    match dates::parse(cell) {
        Ok(first) if first.seconds.is_some() => start.add(values, Field::Time, first, spelling),
        _ => {
            let why = "is not a time, or two like 09:00-10:00";
            Err(values.wrong(Field::Time, "invalid_date", why))
        }
    }
}

/// Drops the times of a row that is marked as lasting all day. An end at midnight is then that of
/// the day before.
fn apply_all_day(
    values: &Values<'_>,
    start: &mut TimeColumns,
    end: &mut TimeColumns,
) -> Result<(), RowProblem> {
    match values.get(Field::AllDay).map(statuses::yes_or_no) {
        Some(Some(true)) => {
            let is_midnight = |parts: &TimeColumns| {
                parts.seconds.is_none_or(|at| at == 0 || at >= 24 * 3_600 - 60)
            };
            if !is_midnight(start) || !is_midnight(end) {
                let why = "says all day, but the row has times; empty either";
                return Err(values.wrong(Field::AllDay, "malformed", why));
            }

            if end.seconds == Some(0) && end.date > start.date {
                end.date = end.date.and_then(|date| date.yesterday().ok());
            }
            start.seconds = None;
            end.seconds = None;
        }
        Some(Some(false)) if start.seconds.is_none() && end.seconds.is_none() => {
            return Err(values.problem(
                &[Field::AllDay],
                "missing",
                "the booking does not last all day, and has no times",
            ));
        }
        Some(None) => return Err(values.wrong(Field::AllDay, "malformed", "is not yes or no")),
        _ => {}
    }
    Ok(())
}

/// Gives the start and the end the row's zone, where their own headers name none.
fn apply_zone(
    values: &Values<'_>,
    start: &mut TimeColumns,
    end: &mut TimeColumns,
) -> Result<(), RowProblem> {
    let unknown = || {
        values.wrong(
            Field::TimeZone,
            "unknown_time_zone",
            "is not a time zone such as Europe/Berlin or UTC+1",
        )
    };
    let lacks_zone = start.names_no_zone() || end.names_no_zone();
    let of_row = match values.get(Field::TimeZone) {
        Some(cell) if lacks_zone => Some(zones::stated(cell).ok_or_else(unknown)?),
        _ => None,
    };
    let of_date = values
        .contents
        .index_of(Field::Date)
        .and_then(|column| values.contents.remarks[column].zone.clone());
    let zone = of_row.or(of_date);

    for parts in [&mut *start, &mut *end].into_iter().filter(|parts| parts.names_no_zone()) {
        parts.zone.clone_from(&zone);
    }

    for (fields, parts, other) in [(START, &*start, &*end), (END, &*end, &*start)] {
        if parts.names_no_zone() && other.zone.is_some() {
            let why = "only one of the headers of the start and the end names a time zone; name it in both, or write (local)";
            return Err(values.problem(&fields, "unknown_time_zone", why));
        }
    }
    Ok(())
}

/// The start and the exclusive end. Days without times last from one local midnight to another.
/// Also returns the offset of one of them if the other names no zone.
pub(super) fn interval(
    values: &Values<'_>,
    spelling: Spelling,
) -> Result<(Moment, Moment, Option<Offset>), RowProblem> {
    let (mut start, mut end) = start_and_end(values, spelling)?;
    let Some(first) = start.date else {
        let fields = [Field::Date, Field::Start, Field::StartTime];
        return Err(values.problem(&fields, "missing", "the date of the start is missing"));
    };

    apply_all_day(values, &mut start, &mut end)?;

    // Where a time or the last day is absent, a column that is not read may hold it.
    let is_marked = values.get(Field::AllDay).is_some();
    if !is_marked
        && (end.seconds.is_none() || start.seconds.unwrap_or(0) == 0 && end.seconds == Some(0))
    {
        unread::check_times(values, first)?;
    }
    if end.date.is_none() && end.seconds.is_none() {
        unread::check_last_day(values, first)?;
    }

    let last = end.date.unwrap_or(first);
    let end_seconds = end_seconds(values, spelling, first, &start, &end)?;

    if start.seconds.is_none() && end.seconds.is_none() {
        // A date is the same in every zone.
        start = TimeColumns::default();
        end = TimeColumns::default();
    } else {
        apply_zone(values, &mut start, &mut end)?;
        if start.offset.is_none() || end.offset.is_none() {
            unread::check_time_zone(values)?;
        }
    }

    let is_lone = (start.names_no_zone() || end.names_no_zone()) && !values.contents.is_calendar;
    let lone_offset = if is_lone { start.offset.or(end.offset) } else { None };
    let wrong = |fields: [Field; 4]| move |(code, why)| values.problem(&fields, code, why);
    Ok((
        moment(first, start.seconds.unwrap_or(0), &start).map_err(wrong(START))?,
        moment(last, end_seconds, &end).map_err(wrong(END))?,
        lone_offset,
    ))
}

/// Returns the exclusive end of a booking that starts on the day `first`, in seconds after the
/// beginning of its last day.
fn end_seconds(
    values: &Values<'_>,
    spelling: Spelling,
    first: Date,
    start: &TimeColumns,
    end: &TimeColumns,
) -> Result<i64, RowProblem> {
    let is_marked = values.get(Field::AllDay).is_some();
    let last = end.date.unwrap_or(first);

    Ok(match (start.seconds, end.seconds) {
        (None, None) if spelling.ends_have_times && !is_marked && last > first => {
            let why = "other ends have a time, so this one could be the start or the end of its day; add 00:00 or 24:00";
            return Err(values.problem(&END, "invalid_date", why));
        }
        (None, None) => DAY_SECONDS,
        (Some(_), None) if end.date == Some(first) => DAY_SECONDS,
        (Some(_), None) => {
            let why = "the time of the end is missing";
            return Err(values.problem(&END, "missing", why));
        }
        (None, Some(_)) if end.date.is_none() || values.get(Field::EndTime).is_some() => {
            let why = "the time of the start is missing";
            return Err(values.problem(&START, "missing", why));
        }
        // One date, written twice with its midnight.
        (Some(0), Some(0)) if last == first && !values.contents.is_calendar => DAY_SECONDS,
        (_, Some(0)) if end.date.is_none() => DAY_SECONDS,
        // Other systems write the last minute of a day, or the last second, where Mesto has the
        // moment after it.
        (_, Some(seconds)) if seconds >= DAY_SECONDS - 60 => DAY_SECONDS,
        (_, Some(seconds)) => seconds + i64::from(seconds % 60 == 59),
    })
}

/// Combines a date and a time with the offset or zone of `parts`. The error is a code and its
/// detail.
fn moment(
    date: Date,
    seconds: i64,
    parts: &TimeColumns,
) -> Result<Moment, (&'static str, &'static str)> {
    let beyond = |_| ("invalid_date", "the date is too late");
    let midnight = date.to_datetime(Time::midnight());
    let local = midnight.checked_add(SignedDuration::from_secs(seconds)).map_err(beyond)?;

    let in_zone = parts.zone.as_ref().map(|zone| zone.to_ambiguous_timestamp(local).offset());
    let offset = match (parts.offset, in_zone) {
        (Some(offset), _) | (None, Some(AmbiguousOffset::Unambiguous { offset })) => offset,
        (None, Some(AmbiguousOffset::Gap { .. })) => {
            return Err((
                "nonexistent_time",
                "the time does not exist in its zone: the clocks go forward",
            ));
        }
        (None, Some(AmbiguousOffset::Fold { .. })) => {
            return Err((
                "ambiguous_time",
                "the time occurs twice in its zone because the clocks go back; add the offset",
            ));
        }
        (None, None) => return Ok(Moment::Local(local)),
    };
    offset.to_timestamp(local).map(Moment::Exact).map_err(beyond)
}
