//! The time zones that a calendar defines itself, in `VTIMEZONE` (RFC 5545, section 3.6.5).

use std::collections::{BTreeMap, HashMap};

use jiff::{
    civil::{Date, DateTime},
    tz::{Offset, TimeZone},
};

use super::{components::name_and_rest, repetitions::weekday};
use crate::imports::file::zones;

const MAX_ZONES: usize = 32;
const MAX_NAME_BYTES: usize = 200;
/// The `STANDARD` and `DAYLIGHT` parts of one zone.
const MAX_OBSERVANCES: usize = 256;
/// Yearly rules are expanded over these years.
const FIRST_YEAR: i16 = 1969;
const LAST_YEAR: i16 = 2200;

/// The zones whose names say nothing. `None` is a definition that cannot be read.
#[derive(Default)]
pub(super) struct Zones(HashMap<String, Option<TimeZone>>);

/// One offset, and when it begins to hold.
#[derive(Default)]
struct Observance<'a> {
    start: &'a str,
    from: &'a str,
    to: &'a str,
    rule: Option<String>,
    dates: Vec<&'a str>,
}

impl Zones {
    /// A known name comes first: a file's definition often has only the rules of the year in which it was written.
    pub(super) fn get(&self, name: &str) -> Option<TimeZone> {
        let name = Some(name).filter(|it| it.len() <= MAX_NAME_BYTES)?;
        zones::named(name).or_else(|| self.0.get(&plain(name))?.clone())
    }

    /// Takes all lines of one `VTIMEZONE`.
    pub(super) fn define<'a>(&mut self, lines: impl Iterator<Item = &'a str>) {
        let mut id = String::new();
        let mut observances = Vec::<Observance<'_>>::new();
        for (name, rest) in lines.map(name_and_rest) {
            let value = rest.split_once(':').map_or("", |it| it.1);
            let has_room = observances.len() <= MAX_OBSERVANCES;
            match (&*name.to_ascii_uppercase(), observances.last_mut()) {
                ("TZID", _) => id = plain(value),
                ("BEGIN", _) if has_room => observances.push(Observance::default()),
                ("DTSTART", Some(last)) => last.start = value,
                ("TZOFFSETFROM", Some(last)) => last.from = value,
                ("TZOFFSETTO", Some(last)) => last.to = value,
                ("RRULE", Some(last)) => last.rule = Some(value.to_ascii_uppercase()),
                ("RDATE", Some(last)) => last.dates.push(value),
                _ => {}
            }
        }
        if self.0.len() < MAX_ZONES && zones::named(&id).is_none() {
            self.0.entry(id).or_insert_with(|| zone(&observances));
        }
    }
}

/// A name without the quotes of a parameter and the escapes of a value.
fn plain(name: &str) -> String {
    name.replace(['"', '\\'], "").trim().to_owned()
}

fn zone(observances: &[Observance<'_>]) -> Option<TimeZone> {
    if observances.len() > MAX_OBSERVANCES {
        return None;
    }
    // The offsets before and after each change, by its second since 1970.
    let mut changes = BTreeMap::new();
    for observance in observances {
        let from = offset(observance.from)?;
        let to = offset(observance.to)?;
        for onset in observance.onsets(from)? {
            changes.insert(from.to_timestamp(onset).ok()?.as_second(), (from, to));
        }
    }
    TimeZone::tzif("VTIMEZONE", &tzif(&changes)?).ok()
}

/// Reads `+0100` and `-053000`.
fn offset(text: &str) -> Option<Offset> {
    let (sign, digits) = text.split_at_checked(1).filter(|it| matches!(it.0, "+" | "-"))?;
    let all = match (digits.len(), i32::try_from(digits.parse::<u32>().ok()?).ok()?) {
        (4, all) => all * 100,
        (6, all) => all,
        _ => return None,
    };
    let seconds = all / 10_000 * 3_600 + all / 100 % 100 * 60 + all % 100;
    Offset::from_seconds(if sign == "-" { -seconds } else { seconds }).ok()
}

impl Observance<'_> {
    /// The local times at which the offset begins to hold; `None` if the rule is not one of a day in every year.
    fn onsets(&self, from: Offset) -> Option<Vec<DateTime>> {
        let start: DateTime = self.start.parse().ok()?;
        let dates = self.dates.iter().flat_map(|it| it.split(','));
        let mut onsets = dates.map(|it| it.parse().ok()).collect::<Option<Vec<DateTime>>>()?;
        onsets.push(start);
        let Some(rule) = &self.rule else {
            return Some(onsets);
        };
        let mut month = start.month();
        let mut day = None;
        let mut days = Vec::<i8>::new();
        let mut until = DateTime::MAX;
        let mut count = usize::MAX;
        for part in rule.split(';').filter(|it| !it.is_empty()) {
            match part.split_once('=')? {
                ("FREQ", "YEARLY") | ("INTERVAL", "1") | ("WKST", _) => {}
                ("BYHOUR", hour) if hour.parse() == Ok(start.hour()) => {}
                ("BYMINUTE", minute) if minute.parse() == Ok(start.minute()) => {}
                ("BYMONTH", number) => month = number.parse().ok()?,
                ("BYDAY", text) => {
                    let (nth, name) = text.split_at_checked(text.len().checked_sub(2)?)?;
                    let nth = Some(nth).filter(|it| !it.is_empty()).map(str::parse::<i8>);
                    day = Some((nth.transpose().ok()?, weekday(name)?));
                }
                ("BYMONTHDAY", list) if list.len() < 100 => {
                    days = list.split(',').map(|it| it.parse().ok()).collect::<Option<_>>()?;
                }
                ("COUNT", number) => count = number.parse().ok()?,
                ("UNTIL", at) => {
                    until = match at.strip_suffix('Z') {
                        Some(utc) => {
                            from.to_datetime(Offset::UTC.to_timestamp(utc.parse().ok()?).ok()?)
                        }
                        None => at.parse().ok()?,
                    };
                }
                _ => return None,
            }
        }
        if day.is_none() && days.is_empty() {
            days.push(start.day());
        }
        let counted =
            i16::try_from(count).map_or(i16::MAX, |it| start.year().saturating_add(it - 1));
        for year in start.year().max(FIRST_YEAR)..=LAST_YEAR.min(until.year()).min(counted) {
            let onset = day_in_month(year, month, day, &days)?.to_datetime(start.time());
            onsets.extend(Some(onset).filter(|it| (start..=until).contains(it)));
        }
        Some(onsets)
    }
}

/// The one date that `BYDAY`, as its number and weekday, and `BYMONTHDAY` select.
fn day_in_month(year: i16, month: i8, day: Option<(Option<i8>, u8)>, days: &[i8]) -> Option<Date> {
    let wanted = |it: u8| jiff::civil::Weekday::from_monday_zero_offset(it.cast_signed()).ok();
    if let Some((Some(nth), weekday)) = day {
        let first = Date::new(year, month, 1).ok().filter(|_| days.is_empty())?;
        return first.nth_weekday_of_month(nth, wanted(weekday)?).ok();
    }
    let dates = days.iter().filter_map(|it| Date::new(year, month, *it).ok());
    let mut dates = dates.filter(|date| day.is_none_or(|it| wanted(it.1) == Some(date.weekday())));
    dates.next().filter(|_| dates.next().is_none())
}

/// The changes as TZif (RFC 8536), which is how the library takes a zone with its history.
fn tzif(changes: &BTreeMap<i64, (Offset, Offset)>) -> Option<Vec<u8>> {
    let mut offsets = vec![changes.values().next()?.0];
    let mut indexes = Vec::with_capacity(changes.len());
    for (_, to) in changes.values() {
        if !offsets.contains(to) {
            offsets.push(*to);
        }
        indexes.push(u8::try_from(offsets.iter().position(|it| it == to)?).ok()?);
    }
    let block = |times: &[u8], indexes: &[u8], offsets: &[Offset]| {
        let mut block = [&b"TZif2"[..], &[0; 27]].concat();
        for count in [indexes.len(), offsets.len(), b"VTZ\0".len()] {
            block.extend(u32::try_from(count).ok()?.to_be_bytes());
        }
        block.extend([times, indexes].concat());
        for offset in offsets {
            block.extend(offset.seconds().to_be_bytes().into_iter().chain([0, 0]));
        }
        block.extend(b"VTZ\0");
        Some(block)
    };
    let times: Vec<u8> = changes.keys().flat_map(|it| it.to_be_bytes()).collect();
    // Readers skip the first block, which has 32-bit times.
    let blocks =
        [block(&[], &[], &offsets[..1])?, block(&times, &indexes, &offsets)?, b"\n\n".to_vec()];
    Some(blocks.concat())
}
