//! Tests of reading holidays from iCalendar files.

use jiff::{civil::date, tz::TimeZone};

use crate::use_cases::imports::file::{FileError, HolidayFile};

fn read(bytes: &[u8]) -> Result<HolidayFile, FileError> {
    HolidayFile::read(bytes, &TimeZone::get("Europe/Berlin").expect("a zone"), date(2027, 3, 1))
}

fn calendar(event: &str) -> String {
    format!(
        "BEGIN:VCALENDAR\nBEGIN:VEVENT\n{}\nEND:VEVENT\nEND:VCALENDAR\n",
        event.replace(' ', "\n")
    )
}

/// The closed dates, and the closed minutes of each half day.
fn days(file: &HolidayFile) -> String {
    let days = file.days.iter().map(|day| match *day.part {
        Some(part) => format!("{}:{}-{}", day.date, part.opens_minute(), part.closes_minute()),
        None => day.date.to_string(),
    });
    days.collect::<Vec<_>>().join(" ")
}

#[test]
fn events_and_rules_give_their_days() {
    for (event, expected) in [
        ("DTSTART:20271225 DTEND:20271227", "2027-12-25 2027-12-26"),
        ("DTSTART:20271225 DTEND:20271225", "2027-12-25"),
        ("DTSTART:20270227 DURATION:P3D", "2027-03-01"),
        ("DTSTART:20271225T000000Z DTEND:20271226T000000Z", "2027-12-25"),
        ("DTSTART:20271225T000000 DTEND:20271225T235959", "2027-12-25"),
        ("DTSTART:20271224T230000Z DTEND:20271225T230000Z", "2027-12-25"),
        ("DTSTART:20271224T120000Z DTEND:20271225T230000Z", "2027-12-24:780-1440 2027-12-25"),
        ("DTSTART:20271225 STATUS:CANCELLED", ""),
        ("DTSTART:20270326 RDATE:20280414,20310411", "2027-03-26 2028-04-14"),
        ("DTSTART:19700101 RRULE:FREQ=YEARLY", "2028-01-01 2029-01-01"),
        ("DTSTART:20200229 RRULE:FREQ=YEARLY", "2028-02-29"),
        ("DTSTART:20250501 RRULE:FREQ=YEARLY;COUNT=3", "2027-05-01"),
        ("DTSTART:20250501 RRULE:FREQ=YEARLY;INTERVAL=3", "2028-05-01"),
        ("DTSTART:20250501 RRULE:FREQ=YEARLY;UNTIL=20280501 EXDATE:20270501", "2028-05-01"),
        (
            "DTSTART:20101125 RRULE:FREQ=YEARLY;BYMONTH=11;BYDAY=4TH",
            "2027-11-25 2028-11-23 2029-11-22",
        ),
        (
            "DTSTART:20100531 RRULE:FREQ=YEARLY;BYMONTH=5;BYDAY=-1MO",
            "2027-05-31 2028-05-29 2029-05-28",
        ),
        (
            "DTSTART:20100531 RRULE:FREQ=YEARLY;BYMONTH=5;BYDAY=MO;BYSETPOS=-1",
            "2027-05-31 2028-05-29 2029-05-28",
        ),
        (
            "DTSTART:20121106 RRULE:FREQ=YEARLY;INTERVAL=4;BYMONTH=11;BYDAY=TU;BYMONTHDAY=2,3,4,5,6,7,8",
            "2028-11-07",
        ),
    ] {
        let file = read(calendar(event).as_bytes()).expect("a calendar");
        assert_eq!((days(&file).as_str(), &file.unread[..]), (expected, &[][..]), "{event}");
    }
}

#[test]
fn whole_days_of_another_time_zone_stay_whole() {
    let outlook = "X-MICROSOFT-CDO-ALLDAYEVENT:TRUE";
    for (times, flag, expected) in [
        // London, New York, Honolulu and Auckland.
        ("DTSTART:20280430T230000Z DTEND:20280501T230000Z", outlook, "2028-05-01"),
        ("DTSTART:20280704T040000Z DTEND:20280705T040000Z", outlook, "2028-07-04"),
        ("DTSTART:20280611T100000Z DURATION:P1D", outlook, "2028-06-11"),
        ("DTSTART:20280205T110000Z DTEND:20280206T105900Z", outlook, "2028-02-06"),
        // The clocks change on the first day.
        ("DTSTART:20280326T000000Z DTEND:20280327T230000Z", outlook, "2028-03-26 2028-03-27"),
        ("DTSTART:20280430T230000Z", "X-FUNAMBOL-ALLDAY:1", "2028-05-01"),
        (
            "DTSTART:20270430T230000Z DURATION:PT24H RRULE:FREQ=YEARLY EXDATE:20280430T230000Z",
            outlook,
            "2027-05-01 2029-05-01",
        ),
        ("DTSTART:20281224T120000Z DTEND:20281224T170000Z", outlook, "2028-12-24:780-1080"),
    ] {
        let file = read(calendar(&format!("{times} {flag}")).as_bytes()).expect("a calendar");
        assert_eq!(days(&file), expected, "{times}");
    }

    for (times, expected) in [
        ("DTSTART:20280704T040000Z DTEND:20280705T040000Z", "2028-07-04"),
        ("DTSTART:20281105T040000Z DTEND:20281106T050000Z", "2028-11-05"),
        ("DTSTART:20280704T000000Z DTEND:20280705T000000Z", "2028-07-04"),
        ("DTSTART:20280704T040000Z DTEND:20280704T100000Z", "2028-07-04:360-720"),
    ] {
        let text = calendar(times).replacen('\n', "\nX-WR-TIMEZONE:America/New_York\n", 1);
        assert_eq!(days(&read(text.as_bytes()).expect("a calendar")), expected, "{times}");
    }
}

#[test]
fn line_ends_letter_case_and_encodings_change_nothing() {
    let text =
        calendar("DTSTART;VALUE=DATE:20200714 RRULE:FREQ=YEARLY;BYMONTH=7 SUMMARY:fête\\,été");
    let utf_16 = |to_bytes: fn(u16) -> [u8; 2]| {
        format!("\u{feff}{text}").encode_utf16().flat_map(to_bytes).collect()
    };
    let variants: [Vec<u8>; 9] = [
        text.replace('\n', "\r\n").into(),
        text.replace('\n', "\r").into(),
        text.replace("YEAR", "YE\r\n AR").into(),
        text.trim_end().into(),
        text.to_lowercase().into(),
        format!("\u{feff}{text}").into(),
        text.chars().map(|letter| u8::try_from(letter).expect("Latin-1")).collect(),
        utf_16(u16::to_le_bytes),
        utf_16(u16::to_be_bytes),
    ];

    for (number, bytes) in variants.iter().enumerate() {
        let file = read(bytes).expect("a calendar");
        assert_eq!(days(&file), "2027-07-14 2028-07-14 2029-07-14", "{number}");
        assert_eq!(file.days[0].reason.clone().map(String::from).as_deref(), Some("fête,été"));
    }
}

#[test]
fn an_event_that_cannot_be_read_is_named_with_its_cause() {
    for (event, code) in [
        ("DTSTART:20270230", "invalid_date"),
        ("DTSTART:20270505 DTEND:20270501", "invalid_date"),
        ("DTEND:20270501", "missing"),
        ("DTSTART:20270501 RRULE:FREQ=YEARLY;BYWEEKNO=3", "unsupported_recurrence"),
        ("DTSTART:20270501 RRULE:FREQ=YEARLY;INTERVAL=0", "unsupported_recurrence"),
        ("DTSTART;TZID=Mars:20270501T120000 DURATION:PT1H", "unknown_time_zone"),
    ] {
        let file =
            read(calendar(&format!("SUMMARY:Feast {event}")).as_bytes()).expect("a calendar");
        assert_eq!(file.unread, [("Feast".to_owned(), code)], "{event}");
    }
}

#[test]
fn a_file_of_endless_events_is_refused() {
    let file = calendar("DTSTART:20270101 DTEND:99990101").repeat(100);
    assert_eq!(read(file.as_bytes()).err(), Some(FileError::TooManyRows));
}
