//! Parsing one cell with a date, a time or both, in the spellings that people and programs use.

use jiff::{civil::Date, tz::Offset};

use self::DateToken::{Mark, Meridiem, Month, Number, Utc};
use super::{DateOrder, vocabulary::has};
use crate::shared::text;

pub(super) const DAY_SECONDS: i64 = 86_400;
const MAX_CELL_BYTES: usize = 120;

const UNKNOWN: &str = "is not a date or time that can be read; write it like 2027-03-15 09:00";
const SERIAL: &str = "is a number, not a date; format the column as dates and save the file again";
const SHORT_YEAR: &str = "could begin or end with the year; write the year with four digits";

/// In English, Russian, German, Spanish and French. A word of three letters or more may be the
/// start of one.
const MONTHS: [&str; 12] = [
    "january январь января januar jänner enero janvier",
    "february февраль февраля februar febrero février fevrier",
    "march марта märz maerz mrz marzo mars",
    "april апрель апреля abril avril",
    "may май мая mai mayo",
    "june июнь июня juni junio juin",
    "july июль июля juli julio juillet",
    "august августа agosto août aout",
    "september сентябрь сентября septiembre setiembre septembre",
    "october октябрь октября oktober octubre octobre",
    "november ноябрь ноября noviembre novembre",
    "december декабрь декабря dezember diciembre décembre decembre",
];
/// Weekdays and other words that add nothing.
const FILLERS: &str = "t at of st nd rd th г года в um uhr de à den dem del el le er º o hrs ч \
    mon tue tues wed thu thur thurs fri sat sun \
    monday tuesday wednesday thursday friday saturday sunday \
    пн вт ср чт пт сб вс понедельник вторник среда четверг пятница суббота воскресенье \
    mo di mi do fr sa so montag dienstag mittwoch donnerstag freitag samstag sonnabend sonntag \
    lun mié mie jue vie sáb sab dom \
    lunes martes miércoles miercoles jueves viernes sábado sabado domingo \
    mer jeu ven sam dim lundi mardi mercredi jeudi vendredi samedi dimanche";

/// The date, time and offset parsed from a cell.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Written {
    pub(super) day: Option<ParsedDate>,
    /// After midnight, up to [`DAY_SECONDS`].
    pub(super) seconds: Option<i64>,
    pub(super) offset: Option<Offset>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ParsedDate {
    Ordered {
        year: i64,
        month: i64,
        day: i64,
    },
    /// `04/05/2027`.
    Unordered {
        first: i64,
        second: i64,
        year: i64,
    },
}

impl ParsedDate {
    pub(super) fn date(self, order: DateOrder) -> Option<Date> {
        let (year, month, day) = match (self, order) {
            (Self::Ordered { year, month, day }, _) => (year, month, day),
            (Self::Unordered { first, second, year }, DateOrder::DayFirst) => (year, second, first),
            (Self::Unordered { first, second, year }, DateOrder::MonthFirst) => {
                (year, first, second)
            }
        };
        let year = i16::try_from(year).ok().filter(|year| *year >= 1970)?;
        Date::new(year, month.try_into().ok()?, day.try_into().ok()?).ok()
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum DateToken {
    /// The value and the number of digits.
    Number(i64, usize),
    Month(i64),
    /// The hours that AM or PM adds.
    Meridiem(i64),
    Utc,
    Mark(char),
}

/// Whether a cell is a date, even if the order of its parts is unclear.
pub(super) fn is_date(cell: &str) -> bool {
    match parse(cell) {
        Ok(written) => [DateOrder::DayFirst, DateOrder::MonthFirst]
            .into_iter()
            .any(|order| written.day.is_some_and(|day| day.date(order).is_some())),
        Err(why) => why == SHORT_YEAR,
    }
}

/// Parses a date, a time or both. The error completes a sentence that begins with the cell.
pub(super) fn parse(cell: &str) -> Result<Written, &'static str> {
    // A zone's name after an offset, as in `+01:00[Europe/Berlin]`, says nothing new.
    let (cell, has_remark) =
        cell.split_once(['[', '(']).map_or((cell, false), |(before, _)| (before, true));
    let tokens = tokens(cell).ok_or(UNKNOWN)?;

    // A spreadsheet's serial number, and a date such as `27-03-15`, get errors of their own.
    match tokens[..] {
        [Number(_, 5)]
        | [Number(_, 5), Mark('.'), Number(..)]
        | [Number(_, 5), Number(_, 1 | 3..)] => return Err(SERIAL),
        [Number(_, 2), Mark('-'), Number(..), Mark('-'), Number(_, 2), ..] => {
            return Err(SHORT_YEAR);
        }
        _ => {}
    }

    let read = |tokens| date_first(tokens).or_else(|| time_first(tokens));
    let written = read(&tokens).or_else(|| match &tokens[..] {
        // "mar" is also Tuesday in Spanish and French.
        [Month(3), rest @ ..] if cell.get(..3)?.eq_ignore_ascii_case("mar") => date_first(rest),
        _ => None,
    });
    written.filter(|written| !has_remark || written.offset.is_some()).ok_or(UNKNOWN)
}

/// Reads `UTC`, `UTC+1` and `+01:00`.
pub(super) fn parse_offset(text: &str) -> Option<Offset> {
    offset(&tokens(text)?)?
}

/// Reads a start and an end, as in `09:00-10:00`, `1–3 pm` and `von 9 bis 10 Uhr`.
pub(super) fn parse_range(cell: &str) -> Option<(Written, Written)> {
    const OPENERS: [&str; 5] = ["from ", "von ", "с ", "de ", "desde "];
    const JOINERS: [&str; 9] = ["-", "–", "—", " to ", " bis ", " до ", " à ", " a ", " hasta "];
    if cell.len() > MAX_CELL_BYTES {
        return None;
    }

    let cell = cell.to_lowercase();
    let cell = OPENERS.iter().find_map(|opener| cell.strip_prefix(opener)).unwrap_or(&cell);

    let mut joints = JOINERS.iter().flat_map(|joiner| cell.match_indices(joiner));
    joints.find_map(|(at, joiner)| {
        let left = &cell[..at];
        let right = &cell[at + joiner.len()..];
        let mut start = parse(left).ok()?;
        let end = parse(right).ok()?;

        let first = start.seconds?;
        let last = end.seconds?;
        start.seconds = Some(with_meridiem_of_end((left, first), (right, last)));
        start.offset = start.offset.or(end.offset);
        Some((start, end))
    })
}

/// The seconds of a start that shares its end's PM, as in `1-3pm`. Each time comes with its text.
pub(super) fn with_meridiem_of_end((left, first): (&str, i64), (right, last): (&str, i64)) -> i64 {
    let has_meridiem = |text: &str| {
        let mut all = tokens(&text.to_lowercase()).into_iter().flatten();
        all.any(|token| matches!(token, Meridiem(_)))
    };
    let later = first + DAY_SECONDS / 2;
    if later < last && has_meridiem(right) && !has_meridiem(left) { later } else { first }
}

/// Whether a short text has something like `9:00` in it.
pub(super) fn has_clock_time(cell: &str) -> bool {
    let is_time = |bytes: &[u8]| matches!(bytes, [b'0'..=b'9', b':', b'0'..=b'5', b'0'..=b'9']);
    cell.len() <= MAX_CELL_BYTES && cell.as_bytes().windows(4).any(is_time)
}

fn date_first(tokens: &[DateToken]) -> Option<Written> {
    let (day, rest) = day(tokens)?;
    let (seconds, offset) = match rest {
        [] | [Mark('.')] => (None, None),
        [Mark('.' | '-'), rest @ ..] | rest => {
            let (seconds, rest) = time(rest)?;
            (Some(seconds), offset(rest)?)
        }
    };
    Some(Written { day: Some(day), seconds, offset })
}

fn time_first(tokens: &[DateToken]) -> Option<Written> {
    // Alone, four digits are rather a year, and `09:00-12:00` is no offset.
    if matches!(tokens, [Number(_, 3..), ..]) {
        return None;
    }

    let (seconds, rest) = time(tokens)?;

    let (day, offset) = match (day(rest), rest) {
        (Some((day, [])), _) => (Some(day), None),
        (_, [Mark('-'), ..]) => return None,
        _ => (None, offset(rest)?),
    };
    Some(Written { day, seconds: Some(seconds), offset })
}

/// Reads a date from the start of `tokens`, and returns it with the remaining tokens.
fn day(tokens: &[DateToken]) -> Option<(ParsedDate, &[DateToken])> {
    let ordered = |year, month, day| ParsedDate::Ordered { year, month, day };
    let full_year = |year: i64, digits: usize| if digits == 2 { 2000 + year } else { year };
    let is_mark = |one: char, other: char| one == other && matches!(one, '.' | '/' | '-');

    Some(match *tokens {
        [
            Number(year, 4),
            Mark(a),
            Number(month, 1..=2),
            Mark(b),
            Number(day, 1..=2),
            ref rest @ ..,
        ] if is_mark(a, b) => (ordered(year, month, day), rest),
        [
            Number(first, 1..=2),
            Mark(a),
            Number(second, 1..=2),
            Mark(b),
            Number(year, digits @ (2 | 4)),
            ref rest @ ..,
        ] if is_mark(a, b) => {
            let year = full_year(year, digits);
            (ParsedDate::Unordered { first, second, year }, rest)
        }
        [Number(year, 4), Month(month), Number(day, 1..=2), ref rest @ ..] => {
            (ordered(year, month, day), rest)
        }
        [Number(day, 1..=2), Month(month), Number(year, digits @ (2 | 4)), ref rest @ ..]
        | [Month(month), Number(day, 1..=2), Number(year, digits @ (2 | 4)), ref rest @ ..] => {
            (ordered(full_year(year, digits), month, day), rest)
        }
        [Number(all, 8), ref rest @ ..] => {
            (ordered(all / 10_000, all / 100 % 100, all % 100), rest)
        }
        _ => return None,
    })
}

/// Reads a time from the start of `tokens`, and returns its seconds after midnight with the
/// remaining tokens.
fn time(tokens: &[DateToken]) -> Option<(i64, &[DateToken])> {
    let (hour, minute, second, rest) = match *tokens {
        [
            Number(hour, 1..=2),
            Mark(':' | '.'),
            Number(minute, 2),
            Mark(':' | '.'),
            Number(second, 2),
            ref rest @ ..,
        ] => match rest {
            [Mark('.'), Number(..), rest @ ..] | rest => (hour, minute, second, rest),
        },
        [Number(hour, 1..=2), Mark(':' | '.' | 'h'), Number(minute, 2), ref rest @ ..] => {
            (hour, minute, 0, rest)
        }
        [Number(hour, 1..=2), Mark('h'), ref rest @ ..] | [Number(hour, 1..=2), ref rest @ ..] => {
            (hour, 0, 0, rest)
        }
        [Number(all, 4), ref rest @ ..] => (all / 100, all % 100, 0, rest),
        [Number(all, 6), ref rest @ ..] => (all / 10_000, all / 100 % 100, all % 100, rest),
        _ => return None,
    };

    let (hour, rest) = match *rest {
        [Meridiem(added), ref rest @ ..] if hour <= 12 => (hour % 12 + added, rest),
        [Mark('h'), ref rest @ ..] => (hour, rest),
        _ => (hour, rest),
    };

    let seconds = hour * 3_600 + minute * 60 + second;
    let is_valid = minute < 60 && second < 60 && seconds <= DAY_SECONDS;
    is_valid.then_some((seconds, rest))
}

/// Reads all of `tokens` as an offset. Returns `Some(None)` if there are none, and `None` if they
/// are no offset.
fn offset(tokens: &[DateToken]) -> Option<Option<Offset>> {
    let (sign, amount) = match tokens {
        [] => return Some(None),
        [Utc] => return Some(Some(Offset::UTC)),
        [Utc, Mark(sign @ ('+' | '-')), amount @ ..] | [Mark(sign @ ('+' | '-')), amount @ ..] => {
            (*sign, amount)
        }
        _ => return None,
    };

    let (hours, minutes) = match *amount {
        [Number(hours, 1..=2)] => (hours, 0),
        [Number(hours, 1..=2), Mark(':'), Number(minutes, 2)] => (hours, minutes),
        [Number(all, 4)] => (all / 100, all % 100),
        _ => return None,
    };

    if hours > 14 || minutes >= 60 {
        return None;
    }

    let seconds = (hours * 3_600 + minutes * 60) * if sign == '-' { -1 } else { 1 };
    Offset::from_seconds(seconds.try_into().ok()?).ok().map(Some)
}

/// Folds a cell to lower case, and rewrites the phrases that span several words: `p. m.` and the
/// Spanish `a las`.
fn normalize(cell: &str) -> String {
    let mut text = if cell.is_ascii() { cell.to_ascii_lowercase() } else { text::fold(cell) };
    if text.contains("m.") || text.contains(".m") {
        text = text
            .replace("a. m", "am")
            .replace("p. m", "pm")
            .replace("a.m", "am")
            .replace("p.m", "pm");
    }
    if text.contains("a la") {
        text = text.replace("a las ", "").replace("a la ", "");
    }
    text
}

/// Splits a cell into tokens. Returns `None` if it is too long or has an unknown word.
fn tokens(cell: &str) -> Option<Vec<DateToken>> {
    if cell.len() > MAX_CELL_BYTES {
        return None;
    }

    let text = normalize(cell);
    let mut tokens = Vec::with_capacity(16);
    let mut rest = text.as_str();
    while let Some(first) = rest.chars().next() {
        let run = |is_part: fn(char) -> bool| {
            rest.split_at(rest.find(|c| !is_part(c)).unwrap_or(rest.len()))
        };
        rest = if first.is_ascii_digit() {
            let (digits, rest) = run(|c| c.is_ascii_digit());
            tokens.push(Number(digits.parse().ok()?, digits.len()));
            rest
        } else if first.is_alphabetic() {
            let (word, rest) = run(char::is_alphabetic);
            let rest = rest.trim_prefix('.');
            match word {
                // German for "on", before a date.
                "am" if tokens.is_empty() => {}
                "am" => tokens.push(Meridiem(0)),
                "pm" => tokens.push(Meridiem(12)),
                "z" | "utc" | "gmt" => tokens.push(Utc),
                "h" => tokens.push(Mark('h')),
                _ if has(FILLERS, word) => {}
                _ => {
                    // The marks around a month's name, as in `15-Mar-2027`, are dropped.
                    tokens.pop_if(|last| matches!(last, Mark('.' | '-' | '/')));
                    tokens.push(Month(month(word)?));
                }
            }
            rest
        } else {
            let follows_month = matches!((tokens.last(), first), (Some(Month(_)), '-' | '/'));
            if !(first.is_whitespace() || first == ',' || follows_month) {
                tokens.push(Mark(first));
            }
            &rest[first.len_utf8()..]
        };
    }
    Some(tokens)
}

/// Returns the number of the only month that has a name starting with `word`.
fn month(word: &str) -> Option<i64> {
    if word.chars().count() < 3 {
        return None;
    }

    let fits = |names: &str| names.split(' ').any(|name| name.starts_with(word));
    let mut months = (1..).zip(MONTHS).filter(|(_, names)| fits(names));
    let (month, _) = months.next()?;
    if months.next().is_none() { Some(month) } else { None }
}
