//! Parsing and formatting of opening hours.

use std::collections::BTreeMap;

use mesto_booking::spaces::calendar::{Opening, OpeningHours};

use crate::wire::Fields;

const DAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/// Opening hours by weekday (`mon` to `sun`): each day a list of `[opens, closes]`, as `HH:MM` in local time; `24:00` is
/// the midnight at the end of the day. A day that is left out is a day off.
pub type HoursBody = BTreeMap<String, Vec<[String; 2]>>;

/// `HH:MM` as minutes after midnight, up to `24:00`.
#[must_use]
pub fn parse_minute(text: &str) -> Option<u16> {
    let bytes = text.as_bytes();
    let shaped = bytes.len() == 5
        && bytes[2] == b':'
        && [0, 1, 3, 4].iter().all(|at| bytes[*at].is_ascii_digit());
    if !shaped {
        return None;
    }
    let (hours, minutes): (u16, u16) = (text[..2].parse().ok()?, text[3..].parse().ok()?);
    let minute = hours * 60 + minutes;
    (minutes < 60 && minute <= 1440).then_some(minute)
}

fn show_minute(minute: u16) -> String {
    format!("{:02}:{:02}", minute / 60, minute % 60)
}

pub(super) fn parse_hours(fields: &mut Fields, at: &str, body: &HoursBody) -> Option<OpeningHours> {
    let mut days: [Vec<Opening>; 7] = Default::default();
    let mut good = true;
    for (day, openings) in body {
        let Some(weekday) = DAYS.iter().position(|name| name == day) else {
            fields.refuse(
                at,
                "unknown_field",
                "days are mon, tue, wed, thu, fri, sat and sun",
            );
            good = false;
            continue;
        };
        for (number, [opens, closes]) in openings.iter().enumerate() {
            let opening = parse_minute(opens).zip(parse_minute(closes));
            match opening.map(|(opens, closes)| Opening::new(opens, closes)) {
                Some(Ok(opening)) => days[weekday].push(opening),
                Some(Err(error)) => {
                    fields.refuse(&format!("{at}/{day}/{number}"), "out_of_range", error);
                    good = false;
                }
                None => {
                    fields.refuse(
                        &format!("{at}/{day}/{number}"),
                        "malformed",
                        "hours are written HH:MM",
                    );
                    good = false;
                }
            }
        }
    }
    if !good {
        return None;
    }
    OpeningHours::new(days)
        .map_err(|error| fields.refuse(at, "out_of_range", error))
        .ok()
}

pub(super) fn show_hours(hours: &OpeningHours) -> HoursBody {
    let day = |(number, name): (usize, &&str)| {
        let openings = hours.of_weekday(number).iter();
        let shown = openings
            .map(|opening| [opening.opens_minute(), opening.closes_minute()].map(show_minute));
        ((*name).to_owned(), shown.collect())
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
        for bad in [
            "24:01", "8:30", "08:60", "08-30", "0830", "", "99:99", "８8:30",
        ] {
            assert_eq!(parse_minute(bad), None, "{bad}");
        }
    }
}
