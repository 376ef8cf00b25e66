//! Parses opening hours as people type them: `9-18`, `9am to 6pm`, `9.00–18.00`, `22:00-06:00`.

use mesto_booking::values::DAY_MINUTES;
use mesto_service::shared::text::clean;

const NOON: u16 = DAY_MINUTES / 2;
const DASHES: [char; 7] = ['-', '‐', '‑', '‒', '–', '—', '−'];
const CLOSED: [&str; 10] =
    ["closed", "off", "geschlossen", "cerrado", "fermé", "выходной", "закрыто", "-", "–", "—"];
const ALL_DAY: [&str; 8] =
    ["24h", "24/7", "24 hours", "all day", "ganztägig", "24 horas", "24h/24", "круглосуточно"];
/// The words before a period, and those between its ends.
const OPENERS: [&str; 4] = ["from ", "von ", "de ", "с "];
const JOINERS: [&str; 7] = [" to ", " until ", " till ", " bis ", " a ", " à ", " до "];

/// The code and the detail of a field error.
type Error = (&'static str, &'static str);

const MALFORMED: Error = ("malformed", "hours are written like 09:00-18:00, 9-18 or 9am-6pm");
const AMBIGUOUS: Error = (
    "ambiguous",
    "these hours can be read in two ways: add am and pm, or write HH:MM on the 24-hour clock",
);
const EMPTY: Error = (
    "out_of_range",
    "a period opens before 24:00 and closes at another time; a whole day is 00:00-24:00",
);

/// The periods of a day, each as the texts of its two ends.
pub(super) fn periods(text: &str) -> Vec<[String; 2]> {
    let text = clean(text);
    if CLOSED.contains(&text.to_lowercase().as_str()) {
        return Vec::new();
    }
    let text = text.trim_end_matches([',', ';']);
    text.split([',', ';']).map(ends).collect()
}

/// The texts of a period's two ends. The second is empty if the text has only one.
pub(super) fn ends(period: &str) -> [String; 2] {
    let period = clean(period).to_lowercase();
    if ALL_DAY.contains(&period.as_str()) {
        return ["00:00", "24:00"].map(str::to_owned);
    }

    let range = OPENERS.into_iter().fold(period.as_str(), |text, word| text.trim_prefix(word));
    let (opens, closes) = JOINERS
        .into_iter()
        .find_map(|word| range.split_once(word))
        .or(range.split_once(DASHES))
        .unwrap_or((range, ""));
    [opens, closes].map(str::to_owned)
}

/// When a period opens and closes, in minutes after midnight. One that closes before it opens runs
/// over midnight. `previous` is when the period that was written before it opens, or 0.
pub(super) fn minutes(opens: &str, closes: &str, previous: u16) -> Result<(u16, u16), Error> {
    let opens = parse_time(opens).ok_or(MALFORMED)?;
    let closes = parse_time(closes).ok_or(MALFORMED)?;

    // As a closing time, 00:00 and 23:59 both mean the end of the day.
    let closes_minute = match closes.minute {
        minute if minute == 0 || minute == DAY_MINUTES - 1 => DAY_MINUTES,
        minute => minute,
    };

    let is_ambiguous = match (opens.clock, closes.clock) {
        // 9-5pm opens in the morning, 7-10pm may open in the evening, and 10-2am runs overnight
        // from either.
        (Clock::Either, Clock::Twelve) => {
            opens.minute >= closes_minute || opens.minute + NOON < closes_minute
        }
        (Clock::Twelve, Clock::Either) => true,
        // In 9-12, 1-5 the second period is hardly at night.
        (Clock::Either, _) if opens.minute < previous => true,
        // 9-5 is hardly twenty hours, but 22-6 is a night.
        (_, Clock::Either) => closes_minute <= opens.minute && opens.minute < NOON + 60,
        _ => false,
    };

    if is_ambiguous {
        Err(AMBIGUOUS)
    } else if opens.minute == closes_minute || opens.minute == DAY_MINUTES {
        Err(EMPTY)
    } else {
        Ok((opens.minute, closes_minute))
    }
}

/// A time of day, in minutes after midnight.
#[derive(Clone, Copy)]
struct Time {
    minute: u16,
    clock: Clock,
}

/// The clock on which a time was written.
#[derive(Clone, Copy)]
enum Clock {
    Twelve,
    TwentyFour,
    /// The text does not tell, as in `5` or `5:30`. It is read on the 24-hour clock.
    Either,
}

/// Parses a time of day, such as `9`, `9:30pm`, `09.30`, `9 h 30`, `9 Uhr`, `0930` or `noon`.
fn parse_time(text: &str) -> Option<Time> {
    // French puts spaces around its `h`.
    let lowercase = text.trim().to_lowercase().replace(" h ", "h").replace(" h", "h");
    let text = match lowercase.trim_end_matches("uhr").trim_end() {
        "noon" => "12pm",
        "midnight" => "12am",
        other => other,
    };

    let (digits, half_day_start) = split_am_pm(text);
    let (hour_text, minute_text) = split_hour_and_minutes(digits)?;
    let hour = number(hour_text)?;
    let minutes = match minute_text {
        Some(text) => number(text).filter(|minutes| text.len() == 2 && *minutes < 60)?,
        None => 0,
    };

    // Without am or pm, `09` and `10:30` are on the 24-hour clock, while `9:30` and `10` may be on
    // either.
    let is_on_dial = (1..=12).contains(&hour);
    let is_padded = hour_text.len() == 2 && (hour < 10 || minute_text.is_some());
    let (minute, clock) = match half_day_start {
        Some(start) if is_on_dial => (hour % 12 * 60 + start + minutes, Clock::Twelve),
        Some(_) => return None,
        None if is_on_dial && !is_padded => (hour * 60 + minutes, Clock::Either),
        None => (hour * 60 + minutes, Clock::TwentyFour),
    };
    (minute <= DAY_MINUTES).then_some(Time { minute, clock })
}

/// Splits off a final `am` or `pm`. Returns the rest, and the minute at which that half of the day
/// starts if there was one.
fn split_am_pm(text: &str) -> (&str, Option<u16>) {
    for (suffix, start) in [("am", 0), ("a.m", 0), ("pm", NOON), ("p.m", NOON)] {
        if let Some(digits) = text.trim_end_matches('.').strip_suffix(suffix) {
            return (digits.trim_end(), Some(start));
        }
    }
    (text, None)
}

/// Splits a time into the text of its hour and, if it has any, that of its minutes.
fn split_hour_and_minutes(text: &str) -> Option<(&str, Option<&str>)> {
    let digits = text.trim_suffix('h');
    let parts: Vec<&str> = digits.split([':', '.', 'h']).collect();
    match parts[..] {
        [hour] if hour.len() <= 2 => Some((hour, None)),
        // Without a separator, as in `930`, the last two digits are the minutes.
        [both] => both.split_at_checked(both.len() - 2).map(|(hour, minute)| (hour, Some(minute))),
        // Seconds must be `00`, except in 23:59:59.
        [hour, minute] | [hour, minute, "00"] | [hour @ "23", minute @ "59", "59"] => {
            Some((hour, Some(minute)))
        }
        _ => None,
    }
}

/// Parses one or two digits.
fn number(text: &str) -> Option<u16> {
    let is_digits = text.len() <= 2 && text.bytes().all(|byte| byte.is_ascii_digit());
    if is_digits { text.parse().ok() } else { None }
}
