//! Parsing and formatting of opening hours.

use std::{collections::BTreeMap, fmt};

use mesto_booking::values::{DAY_MINUTES, MAX_OPENINGS_PER_DAY, Opening, OpeningHours};
use serde::{
    Deserialize, Deserializer, Serialize,
    de::{Error as _, IgnoredAny, SeqAccess, Visitor, value::SeqAccessDeserializer},
};

use super::typed_hours;
use crate::wire::Fields;

const DAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/// Opening hours by weekday (`mon` to `sun`): each day a list of `[opens, closes]`, as `HH:MM` in local time; `24:00` is
/// the midnight at the end of the day. A day that is left out is a day off.
pub type HoursBody = BTreeMap<String, DayHours>;

/// The periods of one day. A request may give them as one text, such as `9-13, 14-18`.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(transparent)]
pub struct DayHours(pub Vec<Period>);

/// When a period opens and closes. A request may give both as one text, such as `9am-6pm`.
#[derive(Debug, Clone, Serialize)]
#[serde(transparent)]
pub struct Period(pub [String; 2]);

impl DayHours {
    /// The periods of a text. They are checked with the rest of the request.
    pub fn typed(text: &str) -> Self {
        Self(typed_hours::periods(text).into_iter().map(Period).collect())
    }
}

impl<'de> Deserialize<'de> for DayHours {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let visitor = TextOrList(|text| Self::typed(text).0);
        from.deserialize_any(visitor).map(Self)
    }
}

impl<'de> Deserialize<'de> for Period {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        from.deserialize_any(TextOrList(typed_hours::ends)).map(Self)
    }
}

/// Reads a list, or a text that the function splits into one.
struct TextOrList<T>(fn(&str) -> T);

impl<'de, T: Deserialize<'de>> Visitor<'de> for TextOrList<T> {
    type Value = T;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a list, or a string such as 09:00-18:00")
    }

    fn visit_str<E>(self, text: &str) -> Result<T, E> {
        Ok(self.0(text))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<T, A::Error> {
        let value = T::deserialize(SeqAccessDeserializer::new(&mut list))?;
        match list.next_element::<IgnoredAny>()? {
            None => Ok(value),
            Some(_) => Err(A::Error::custom("the list is too long")),
        }
    }
}

/// `HH:MM` as minutes after midnight, up to `24:00`.
pub fn parse_minute(text: &str) -> Option<u16> {
    let bytes = text.as_bytes();
    let is_hh_mm = bytes.len() == 5
        && bytes[2] == b':'
        && [0, 1, 3, 4].iter().all(|at| bytes[*at].is_ascii_digit());
    if !is_hh_mm {
        return None;
    }

    let hours: u16 = text[..2].parse().ok()?;
    let minutes: u16 = text[3..].parse().ok()?;
    let minute = hours * 60 + minutes;
    (minutes < 60 && minute <= DAY_MINUTES).then_some(minute)
}

pub fn show_minute(minute: u16) -> String {
    format!("{:02}:{:02}", minute / 60, minute % 60)
}

/// Parses the opening hours at the pointer `at`. Errors are noted in `fields`.
pub fn parse_hours(fields: &mut Fields, at: &str, body: &HoursBody) -> Option<OpeningHours> {
    let mut days = openings_by_weekday(fields, at, body)?;

    // Each day is checked by itself first, so that the error can name it.
    for (day, openings) in DAYS.iter().zip(&mut days) {
        openings.sort_by_key(|opening| opening.opens_minute());
        if OpeningHours::daily(openings).is_err() {
            let why = format!(
                "{day} has periods that overlap, or more than {MAX_OPENINGS_PER_DAY}; hours after \
                 midnight count for the next day"
            );
            fields.refuse(at, "out_of_range", why);
            return None;
        }
    }

    OpeningHours::new(days).map_err(|error| fields.refuse(at, "out_of_range", error)).ok()
}

/// Parses the periods of all days, Monday first. It notes every invalid day and period before it
/// returns `None`.
fn openings_by_weekday(
    fields: &mut Fields,
    at: &str,
    body: &HoursBody,
) -> Option<[Vec<Opening>; 7]> {
    let mut days: [Vec<Opening>; 7] = Default::default();
    let mut is_valid = true;

    for (day, periods) in body {
        let Some(weekday) = DAYS.iter().position(|name| name == day) else {
            fields.refuse(at, "unknown_field", "days are mon, tue, wed, thu, fri, sat and sun");
            is_valid = false;
            continue;
        };

        let mut previous_opens = 0;
        for (number, Period([opens, closes])) in periods.0.iter().enumerate() {
            let minutes = typed_hours::minutes(opens, closes, previous_opens);
            previous_opens = minutes.map_or(previous_opens, |(opens, _)| opens);
            match minutes {
                Ok((opens, closes)) if opens < closes => {
                    days[weekday].extend(Opening::new(opens, closes));
                }
                // Openings are stored by date, so the hours after midnight are the next day's.
                Ok((opens, closes)) => {
                    days[weekday].extend(Opening::new(opens, DAY_MINUTES));
                    days[(weekday + 1) % 7].extend(Opening::new(0, closes));
                }
                Err((code, why)) => {
                    fields.refuse(&format!("{at}/{day}/{number}"), code, why);
                    is_valid = false;
                }
            }
        }
    }

    is_valid.then_some(days)
}

pub fn show_hours(hours: &OpeningHours) -> HoursBody {
    let day = |(number, name): (usize, &&str)| {
        let openings = hours.of_weekday(number).iter();
        let shown = openings
            .map(|opening| [opening.opens_minute(), opening.closes_minute()].map(show_minute));
        ((*name).to_owned(), DayHours(shown.map(Period).collect()))
    };
    DAYS.iter().enumerate().map(day).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn minutes_are_two_digits_each() {
        assert_eq!(parse_minute("08:30"), Some(510));
        assert_eq!(parse_minute("24:00"), Some(1440));
        for bad in ["24:01", "8:30", "08:60", "08-30", "0830", "", "99:99", "８8:30"] {
            assert_eq!(parse_minute(bad), None, "{bad}");
        }
    }
}
