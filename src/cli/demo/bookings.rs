//! The large example's bookings: two whole months, a busy today, and the next two weeks.

use jiff::civil::{Date, Weekday};
use rand::{RngExt, SeedableRng, rngs::StdRng, seq::SliceRandom};

use super::{
    ADMIN, MEMBER,
    building::{BOARDROOM, DISPLAY_ROOM, ROOMS},
    calendar::{Calendar, Hours, opening_hours},
    members::{DAYS_PLAN, DemoMember, LARGE_PLAN, MEDIUM_PLAN, TEAM_PLAN, managers},
};

const DAYS_AHEAD: i32 = 14;
const MEETINGS: [&str; 6] =
    ["Stand-up", "Client call", "Interview", "Workshop", "Design review", "Planning"];

/// A random meeting starts at one of these hours, and lasts up to two. That leaves the three times
/// below free in every room.
const MEETING_STARTS: [i8; 3] = [10, 14, 16];
pub(super) const MORNING: Hours = (9, 10);
pub(super) const LUNCH: Hours = (13, 14);
/// Only weekdays have one.
pub(super) const EVENING: Hours = (18, 20);

/// The hours at which members come to their desks, each as often as it is listed.
const ARRIVALS: [i8; 12] = [8, 8, 8, 9, 9, 9, 9, 9, 10, 10, 12, 14];

/// The days of each team's meeting, counted from today.
const TEAM_MEETING_DAYS: [i32; 6] = [-28, -21, -14, -7, 0, 7];

/// The days of the example member's desk. The next days are free: a newcomer books one first, and
/// so do the examples in the docs.
const OWN_DESK_DAYS: [i32; 8] = [-15, -13, -8, -6, -2, -1, 4, 6];
const OWN_DESK_HOURS: Hours = (9, 17);
/// The example member's weekly meeting, in the room with the display.
const OWN_MEETING_DAYS: [i32; 4] = [-14, -7, 0, 7];
/// The days that the administrator has booked her desk.
const ADMIN_DESK_DAYS: [i32; 2] = [4, 6];

const HEADER: &str = "email,desk,start,end,title\n";

fn row(email: &str, place: &str, date: Date, (from, to): Hours, title: &str) -> String {
    format!("{email},{place},{date} {from:02}:00,{date} {to:02}:00,{title}\n")
}

/// Today's meeting begins at the next full hour, so that he is due to check in.
fn own_meeting_hours(calendar: &Calendar) -> Hours {
    let hour = calendar.now.hour();
    (hour + 1, hour + 2)
}

/// How busy a day is, in percent of a usual Wednesday. `days` counts from today.
fn demand(date: Date, days: i32) -> i32 {
    let usual = match date.weekday() {
        Weekday::Saturday | Weekday::Sunday => 10,
        Weekday::Monday | Weekday::Friday => 80,
        _ => 100,
    };

    match days {
        // Whatever the day, a newcomer finds the space busy.
        0 => 100,
        // Many book only a few days before.
        1.. => usual * (85 - 5 * days) / 100,
        // The business grows.
        _ => usual * (100 + days / 6) / 100,
    }
}

/// On how many of a hundred Wednesdays a member comes. Most stay within their plan, and some do not.
fn attendance(plan: &str) -> i32 {
    match plan {
        LARGE_PLAN | TEAM_PLAN => 70,
        MEDIUM_PLAN => 50,
        DAYS_PLAN => 40,
        _ => 20,
    }
}

/// The import file of the example member, who has `desk` to himself.
pub(super) fn of_example_member(calendar: &Calendar, desk: &str) -> String {
    let mut file = HEADER.to_owned();
    for days in OWN_DESK_DAYS {
        file += &row(MEMBER.0, desk, calendar.day(days), OWN_DESK_HOURS, "");
    }

    let hours = own_meeting_hours(calendar);
    for days in OWN_MEETING_DAYS {
        file += &row(MEMBER.0, DISPLAY_ROOM, calendar.day(days), hours, "Weekly review");
    }
    file
}

/// The import file of the administrator. Her pages open on the space that she books most.
pub(super) fn of_administrator(calendar: &Calendar, desk: &str) -> String {
    let rows =
        ADMIN_DESK_DAYS.map(|days| row(ADMIN.0, desk, calendar.day(days), OWN_DESK_HOURS, ""));
    HEADER.to_owned() + &rows.concat()
}

/// The import file of all other members. The same arguments always give the same file.
pub(super) fn of_members(calendar: &Calendar, members: &[DemoMember], desks: &[&str]) -> String {
    let mut random = StdRng::seed_from_u64(1);
    let mut file = HEADER.to_owned() + &team_meetings(calendar, members);
    let mut desks = desks.to_vec();

    let days_back = (calendar.today() - calendar.first_day()).get_days();
    for days in -days_back..=DAYS_AHEAD {
        let date = calendar.day(days);
        let demand = demand(date, days);

        let mut people: Vec<_> = members.iter().filter(|member| member.may_book_on(date)).collect();
        people
            .retain(|member| random.random_range(0..100 * 100) < demand * attendance(member.plan));
        people.shuffle(&mut random);
        desks.shuffle(&mut random);

        let (opens, closes) = opening_hours(date);
        for (member, desk) in people.iter().zip(&desks) {
            let from = ARRIVALS[random.random_range(0..ARRIVALS.len())].max(opens);
            let to = (from + random.random_range(7..=10)).min(closes);
            file += &row(&member.email, desk, date, (from, to), "");
        }

        for ((room, from), host) in meeting_times(calendar, days).into_iter().zip(&people) {
            if random.random_range(0..100) < demand * 2 / 3 {
                let hours = (from, from + random.random_range(1..=2));
                let title = MEETINGS[random.random_range(0..MEETINGS.len())];
                file += &row(&host.email, room, date, hours, title);
            }
        }
    }
    file
}

/// The rooms and hours at which a random meeting may start on a day.
fn meeting_times(calendar: &Calendar, days: i32) -> Vec<(&'static str, i8)> {
    let (_, closes) = opening_hours(calendar.day(days));
    let (own_from, _) = own_meeting_hours(calendar);

    let mut times = Vec::new();
    for room in ROOMS {
        let has_own_meeting = room.name == DISPLAY_ROOM && OWN_MEETING_DAYS.contains(&days);
        for from in MEETING_STARTS {
            let is_taken = has_own_meeting && (from..from + 2).contains(&own_from);
            if !is_taken && from + 2 <= closes {
                times.push((room.name, from));
            }
        }
    }
    times
}

/// Meetings that use each team's hours, even on the first of a month. The boardroom stays free for
/// requests, and the room with the display for the example member.
fn team_meetings(calendar: &Calendar, members: &[DemoMember]) -> String {
    let rooms = ROOMS.iter().filter(|room| ![BOARDROOM, DISPLAY_ROOM].contains(&room.name));
    let times = rooms.flat_map(|room| [(room.name, LUNCH), (room.name, MORNING)]);

    let mut rows = String::new();
    for (manager, (room, hours)) in managers(members).zip(times) {
        for days in TEAM_MEETING_DAYS {
            rows += &row(&manager.email, room, calendar.day(days), hours, "Team meeting");
        }
    }
    rows
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use jiff::{Timestamp, ToSpan as _};

    use super::*;
    use crate::cli::demo::members::{TEAMS, members};

    fn calendar(now: &str) -> Calendar {
        Calendar::in_late_morning(now.parse().expect("an instant")).expect("a time zone")
    }

    #[test]
    fn every_team_pays_for_a_meeting_on_the_first_of_a_month() {
        let calendar = calendar("2027-03-01T10:00:00Z");
        let members = members(&calendar, 300);
        let rows = team_meetings(&calendar, &members);
        let meets = |host: &DemoMember| {
            let mut own = rows.lines().filter(|row| row.starts_with(&host.email));
            host.plan == TEAM_PLAN && own.any(|row| row.contains("2027-03-01"))
        };
        for team in TEAMS {
            assert!(members.iter().any(|it| it.team == team && meets(it)), "{team}");
        }
    }

    /// A refused row would end the loading.
    #[test]
    fn on_any_day_and_hour_bookings_are_within_opening_hours_and_apart() {
        let first: Timestamp = "2027-02-26T00:30:00Z".parse().expect("an instant");
        for now in first.series(7.hours()).take(24) {
            let calendar = Calendar::in_late_morning(now).expect("a time zone");
            let others = of_members(&calendar, &members(&calendar, 300), &["A", "B"]);
            let own = of_example_member(&calendar, "C");

            let mut taken = BTreeSet::new();
            for row in others.lines().skip(1).chain(own.lines().skip(1)) {
                let cells: Vec<_> = row.split([',', ' ', ':']).collect();
                let date: Date = cells[2].parse().expect("a date");
                let from: i8 = cells[3].parse().expect("an hour");
                let to: i8 = cells[6].parse().expect("an hour");

                let (opens, closes) = opening_hours(date);
                assert!(opens <= from && from < to && to <= closes, "{row} at {now}");
                assert!(
                    (from..to).all(|hour| taken.insert((cells[1], date, hour))),
                    "{row} at {now}"
                );
            }
        }
    }
}
