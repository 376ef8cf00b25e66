//! Tests of what columns mean: times, remarks in headers, statuses, and columns that are not read.

use super::{
    spellings::{one, read},
    *,
};

const HOUR: &str = "2027-03-15 09:00|2027-03-15 10:00";
const DAY: &str = "2027-03-15 00:00|2027-03-16 00:00";

#[test]
fn times_are_read_from_their_own_columns() {
    for (columns, row) in [
        ("Date;From time;To time", "2027-03-15;09:00;10:00"),
        ("Datum;Startzeit;Endzeit", "2027-03-15;09:00;10:00"),
        ("Date;Heure de debut;Heure de fin", "2027-03-15;9h;10h"),
        ("Date;Time (from);Time (to)", "2027-03-15;9;10"),
        ("Date;Time;End time", "2027-03-15;09:00;10:00"),
        ("Date;Time", "2027-03-15;09:00-10:00"),
        ("Date;Time", "2027-03-15 00:00:00;9 – 10 am"),
        ("Datum;Uhrzeit", "2027-03-15;von 9 bis 10 Uhr"),
        ("Start;End;Time", "2027-03-15;2027-03-15;09:00-10:00"),
        ("Start;End;Time", "2027-03-15 09:00;10:00;1 hour"),
    ] {
        assert_eq!(one(columns, row), HOUR, "{columns}: {row}");
    }
    assert_eq!(one("Date;Time", "2027-03-15;1-3pm"), "2027-03-15 13:00|2027-03-15 15:00");
    assert_eq!(one("Date;Time", "2027-03-15;9-5pm"), "2027-03-15 09:00|2027-03-15 17:00");
    assert_eq!(one("Date;Time", "2027-03-15;All day"), DAY);
    assert_eq!(one("Date;Time", "2027-03-15;09:00"), "missing|Time");
    assert_eq!(one("Date;Time", "2027-03-15;morning"), "invalid_date|Time");
}

#[test]
fn a_column_that_looks_like_times_is_never_ignored() {
    for (column, cell) in [
        ("Alkaa", "09:00"),
        ("Aika", "9-10"),
        ("Slot", "Afternoon"),
        ("Duration", "2"),
        ("Arrival", "2027-03-15 09:00"),
        ("Departure", "2027-03-17"),
        ("Rule", "FREQ=WEEKLY"),
        ("Recurrence", "Weekly"),
        ("Nights", "3"),
        ("Half day", "yes"),
        ("Reservation state", "CANCELLED_BY_USER"),
        ("Cancelled by", "Ann"),
    ] {
        assert_eq!(
            one(&format!("Date;{column}"), &format!("2027-03-15;{cell}")),
            format!("unread_column|{column}")
        );
        let options =
            Options { named_columns: vec![(column.to_lowercase(), None)], ..Options::default() };
        let file = format!("email;desk;Date;{column}\na@b.c;1;2027-03-15;{cell}");
        assert_eq!(
            lines_with(file.as_bytes(), FileKind::Bookings, &options).unwrap(),
            [format!("2: a@b.c|1|{DAY}")]
        );
    }
    assert_eq!(one("Date;Price;Created at;Note", "2027-03-15;4.50;2027-03-15 08:12;for 2"), DAY);
    assert_eq!(one("Start;End;Arrival", "2027-03-15 09:00;10:00;09:05"), HOUR);
}

#[test]
fn a_members_date_is_never_ignored_unless_that_is_chosen() {
    for (column, cell) in [
        ("Voimassa", "2025-06-30"),
        ("Paid up", "30/06/2025"),
        // These may be the dates of a card.
        ("Expiry", "2025-06-30"),
        ("Valid until", "2025-06-30"),
        ("Term", "June 30, 2025"),
        ("Term", "25-06-30"),
        ("Renewal date", "06/2025"),
        ("Due date", "45838"),
    ] {
        let file = format!("email;{column}\na@b.c;\nd@e.f;{cell}");
        let refused = format!("3: unread_column|{column}");
        assert_eq!(lines(&file, FileKind::Members), ["2: a@b.c", &refused]);

        let options =
            Options { named_columns: vec![(column.to_owned(), None)], ..Options::default() };
        let ignored = lines_with(file.as_bytes(), FileKind::Members, &options).unwrap();
        assert_eq!(ignored, ["2: a@b.c", "3: d@e.f"]);
    }
}

#[test]
fn the_date_that_loses_to_a_better_header_is_asked_about() {
    let file = "email;End date;Expiry date\na@b.c;;2025-06-30";
    assert_eq!(lines(file, FileKind::Members), ["2: unread_column|Expiry date"]);
}

#[test]
fn numbers_birthdays_and_stamps_are_no_dates_of_a_membership() {
    let file = "email;ZIP;Fee;Mandate;Date of birth;Created at\n\
        a@b.c;10115;120.50;M-17;1990-05-17;2024-01-05 10:00";
    assert_eq!(lines(file, FileKind::Members), ["2: a@b.c"]);
}

#[test]
fn a_zone_in_a_header_or_a_column_converts_the_times() {
    for (columns, row) in [
        ("Start (UTC);End (UTC)", "2027-03-15 09:00;10:00"),
        ("start_utc;end_utc", "2027-03-15 09:00;10:00"),
        ("Start [GMT+3];End [GMT+3]", "2027-03-15 12:00;13:00"),
        ("Start (America/New_York);End (Eastern Standard Time)", "2027-03-15 05:00;06:00"),
        ("Date (UTC);From;To", "2027-03-15;09:00;10:00"),
        ("Date;Time (UTC)", "2027-03-15;09:00-10:00"),
        ("Start;End;Time zone", "2027-03-15 18:00;19:00;Asia/Tokyo"),
    ] {
        assert_eq!(one(columns, row), "2027-03-15 09:00Z|2027-03-15 10:00Z", "{columns}");
    }
    assert_eq!(one("Date (UTC)", "2027-03-15"), DAY);
    assert_eq!(one("Start (UTC);End", "2027-03-15 09:00;10:00"), "unknown_time_zone|End");
    assert_eq!(
        one("Start;End;Time zone", "2027-03-15 09:00;10:00;EST"),
        "unknown_time_zone|Time zone"
    );
}

#[test]
fn any_other_remark_is_read_or_refused() {
    assert_eq!(one("Start (local time);End [required]", "2027-03-15 09:00;10:00"), HOUR);
    assert!(one("Date (MM/DD/YYYY)", "04/05/2027").starts_with("2027-04-05"));
    assert!(one("Datum (TT.MM.JJJJ)", "04.05.2027").starts_with("2027-05-04"));
    assert_eq!(
        read("Start (EST);End (EST)", &["2027-03-15 09:00;10:00"], None),
        Err("unclear_column")
    );
    let members = "Email (manager),Email,Name (last),Name (first)\nm@b.c,a@b.c,Lee,Ann";
    assert_eq!(lines(members, FileKind::Members), ["2: a@b.c|Ann Lee"]);
    assert_eq!(
        refusal("Email (manager)\nm@b.c", FileKind::Members),
        FileError::UnclearColumn("Email (manager)".into())
    );
}

#[test]
fn dates_at_midnight_are_days() {
    let [first, second] = ["2027-03-15 00:00:00", "2027-03-16 00:00:00"];
    let two_days = "2027-03-15 00:00|2027-03-17 00:00";
    assert_eq!(one("date", first), DAY);
    assert_eq!(one("Start date;End date", &format!("{first};{second}")), two_days);
    let rows = [&*format!("{first};{first}"), &format!("{first};{second}")];
    assert_eq!(read("start;end", &rows, None).unwrap(), [DAY, two_days]);
    let outlook = "Start Date;Start Time;End Date;End Time;All day event";
    assert_eq!(one(outlook, "3/15/2027;12:00:00 AM;3/16/2027;12:00:00 AM;True"), DAY);
    assert_eq!(one(outlook, "3/15/2027;9:00 AM;3/15/2027;10:00 AM;False"), HOUR);
}

#[test]
fn every_status_column_counts() {
    for (columns, cells, expected) in [
        ("Booking status", "Cancelled", "|cancelled"),
        ("Status;Buchungsstatus", "ok;Storniert", "|cancelled"),
        ("Cancelled", "yes", "|cancelled"),
        ("Cancelled", "FALSE", ""),
        ("Cancelled at", "2027-03-01 12:00", "|cancelled"),
        ("Payment status", "Paid", ""),
    ] {
        assert_eq!(
            one(&format!("Date;{columns}"), &format!("2027-03-15;{cells}")),
            format!("{DAY}{expected}"),
            "{columns}"
        );
    }
    assert_eq!(one("Date;Outcome", "2027-03-15;Canceled"), "unread_column|Outcome");
    assert_eq!(
        lines("label,status\n1,Out of service\n2,free\n3,red", FileKind::Desks),
        ["2: 1|active=false", "3: 2|active=true", "4: malformed|status"]
    );
}

#[test]
fn the_members_of_slack_and_microsoft_365_are_read() {
    let slack = "username,email,status,billing-active,has-2fa,userid,fullname,displayname\n\
        ann,a@b.c,Member,1,0,U1,Ann Lee,ann\ndan,d@b.c,Deactivated,0,0,U2,Dan Ito,dan\neve,e@b.c,Primary Owner,1,1,U3,Eve Roy,";
    assert_eq!(
        lines(slack, FileKind::Members),
        ["2: a@b.c|Ann Lee", "3: d@b.c|Dan Ito|inactive", "4: e@b.c|Eve Roy"]
    );
    let microsoft = "Block credential,Display name,First name,Last name,State,User principal name\n\
        False,Ann Lee,Ann,Lee,WA,a@b.c\nTrue,Dan Ito,Dan,Ito,,d@b.c\nFalse,Eve,,,,e_x.y#EXT#@b.c";
    assert_eq!(
        lines(microsoft, FileKind::Members),
        ["2: a@b.c|Ann Lee", "3: d@b.c|Dan Ito|inactive", "4: malformed|User principal name"]
    );
}

#[test]
fn cells_that_contradict_each_other_are_refused() {
    for (columns, row, read) in [
        ("Date;From;To", "2027-03-15;2026-12-01 09:00;10:00", "invalid_date|Date"),
        ("Date;From;To", "2027-03-15;2027-03-15 09:00;10:00", HOUR),
        ("Date;From;To", "2027-03-15;1:00;3:00 PM", "2027-03-15 13:00|2027-03-15 15:00"),
        ("Start;End;Zone", "2027-03-15 09:00;10:00;America/New_York", "unread_column|Zone"),
        (
            "Start;End;Start time zone;End time zone",
            "2027-03-15 09:00;10:00;Asia/Tokyo;Asia/Tokyo",
            "2027-03-15 00:00Z|2027-03-15 01:00Z",
        ),
        ("Date;Guest", "2027-03-15;2", "malformed|Guest"),
        ("Date;Guest;Title", "2027-03-15;yes;Interview", "missing|Guest"),
    ] {
        assert_eq!(one(columns, row), read, "{columns}: {row}");
    }
}

#[test]
fn all_day_beside_times_is_refused() {
    let columns = "Date;Start time;End time;All day";
    assert_eq!(one(columns, "2027-03-15;00:00;23:59;yes"), DAY);
    assert!(one(columns, "2027-03-15;09:00;10:00;yes").contains("malformed"));
}

#[test]
fn a_desk_list_is_read_as_a_spreadsheet_saves_it() {
    let file = "Label,Kind,Capacity,Amenities\nA,,1E+00,\"monitor\r\nstanding desk, lamp\"\n\"B\n2\",,1.2E+01,lamp\n\
                Total,room,,\nTotal:,,13,\nGesamt 3,,,\n";
    assert_eq!(
        lines(file, FileKind::Desks),
        [
            "2: A|1|monitor+standing desk+lamp",
            "3: B 2|12|lamp",
            "4: Total|room",
            "5: malformed|Label",
            "6: malformed|Label"
        ]
    );
}
