//! The large example's bookings: a year that fills up, a busy today, and the next two weeks.

use jiff::{ToSpan, civil::Date};
use rand::{RngExt, SeedableRng, rngs::StdRng, seq::SliceRandom};

use super::{
    MEMBER,
    large::{BOARDROOM, DISPLAY_ROOM, ROOMS},
    members::{DemoMember, SMALL_PLAN, managers},
};

const DAYS_BACK: i32 = 365;
const DAYS_AHEAD: i32 = 14;
const MEETINGS: [&str; 6] =
    ["Stand-up", "Client call", "Interview", "Workshop", "Design review", "Planning"];

/// From one full hour to another, in local time.
pub(super) type Hours = (i8, i8);

/// A random meeting starts at one of these hours, and lasts up to two. That leaves the three times
/// below free in every room.
const MEETING_STARTS: [i8; 4] = [9, 11, 14, 16];
const MORNING: Hours = (8, 9);
pub(super) const LUNCH: Hours = (13, 14);
pub(super) const EVENING: Hours = (18, 20);

/// The days of each team's meeting, counted from today.
const TEAM_MEETING_DAYS: [i32; 6] = [-28, -21, -14, -7, 0, 7];

/// The days of the example member's desk. The next days are free: a newcomer books one first, and
/// so do the examples in the docs.
const OWN_DESK_DAYS: [i32; 8] = [-15, -13, -8, -6, -2, -1, 4, 6];
const OWN_DESK_HOURS: Hours = (9, 17);
/// The example member's weekly meeting, in the room with the display. Today's is still to come.
const OWN_MEETING_DAYS: [i32; 4] = [-14, -7, 0, 7];
const OWN_MEETING_HOURS: Hours = (16, 17);

const HEADER: &str = "email,desk,start,end,title\n";

fn row(email: &str, place: &str, date: Date, (from, to): Hours, title: &str) -> String {
    format!("{email},{place},{date} {from:02}:00,{date} {to:02}:00,{title}\n")
}

/// The share of the desks that is booked on a day, in percent. `days` counts from today.
fn occupancy(date: Date, days: i32) -> usize {
    let usual = match date.weekday().to_monday_one_offset() {
        2..=4 => 48,
        1 | 5 => 36,
        _ => 8,
    };

    let growth = match days {
        0 => return 55,
        1.. => 90 - 5 * days,
        -30.. => 100,
        -62.. => 45,
        // Each booking costs an unoptimised node some milliseconds, and few people look further
        // back than last month.
        _ => 5 + (DAYS_BACK + days) / 15,
    };
    usual * usize::try_from(growth).unwrap_or(0) / 100
}

/// The import file of the example member, who has `desk` to himself.
pub(super) fn of_example_member(today: Date, desk: &str) -> String {
    let own = |place, days: i32, hours, title| {
        row(MEMBER.0, place, today.saturating_add(days.days()), hours, title)
    };
    let desks = OWN_DESK_DAYS.map(|days| own(desk, days, OWN_DESK_HOURS, ""));
    let meetings =
        OWN_MEETING_DAYS.map(|days| own(DISPLAY_ROOM, days, OWN_MEETING_HOURS, "Weekly review"));
    HEADER.to_owned() + &desks.concat() + &meetings.concat()
}

/// The import file of all other members. The same arguments always give the same file.
pub(super) fn of_members(today: Date, members: &[DemoMember], desks: &[&str]) -> String {
    let mut random = StdRng::seed_from_u64(1);
    let mut file = HEADER.to_owned() + &team_meetings(today, members);
    let mut desks = desks.to_vec();

    for days in -DAYS_BACK..=DAYS_AHEAD {
        let date = today.saturating_add(days.days());

        // Members with a larger plan come more often, so that few exceed theirs.
        let mut people: Vec<&DemoMember> = members.iter().collect();
        people.sort_by_cached_key(|member| {
            random.random_range(0..100) + if member.plan == SMALL_PLAN { 30 } else { 0 }
        });

        desks.shuffle(&mut random);
        let share = occupancy(date, days);
        for (member, desk) in people.iter().zip(&desks).take(desks.len() * share / 100) {
            let from = [8, 9, 9, 9, 10, 10, 11, 13, 14][random.random_range(0..9)];
            let hours = (from, (from + random.random_range(4..=8)).min(20));
            file += &row(&member.email, desk, date, hours, "");
        }

        let times = ROOMS.iter().flat_map(|(room, _)| MEETING_STARTS.map(|from| (*room, from)));
        for ((room, from), host) in times.zip(&people) {
            let is_taken = (room, from) == (DISPLAY_ROOM, OWN_MEETING_HOURS.0)
                && OWN_MEETING_DAYS.contains(&days);
            if !is_taken && random.random_range(0..100) < share {
                let hours = (from, from + random.random_range(1..=2));
                let title = MEETINGS[random.random_range(0..MEETINGS.len())];
                file += &row(&host.email, room, date, hours, title);
            }
        }
    }
    file
}

/// Meetings that use each team's hours, even on the first of a month. The boardroom stays free for
/// requests.
fn team_meetings(today: Date, members: &[DemoMember]) -> String {
    let rooms = ROOMS.iter().filter(|(room, _)| *room != BOARDROOM);
    let times = rooms.flat_map(|(room, _)| [(room, LUNCH), (room, MORNING)]);
    let mut rows = String::new();
    for (manager, (room, hours)) in managers(members).zip(times) {
        for days in TEAM_MEETING_DAYS {
            let date = today.saturating_add(days.days());
            rows += &row(&manager.email, room, date, hours, "Team meeting");
        }
    }
    rows
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::demo::members::{TEAM_PLAN, TEAMS, members};

    #[test]
    fn every_team_pays_for_a_meeting_on_the_first_of_a_month() {
        let members = members(300);
        let rows = team_meetings(Date::constant(2027, 3, 1), &members);
        let meets = |host: &DemoMember| {
            let mut own = rows.lines().filter(|row| row.starts_with(&host.email));
            host.plan == TEAM_PLAN && own.any(|row| row.contains("2027-03-01"))
        };
        for team in TEAMS {
            assert!(members.iter().any(|it| it.team == team && meets(it)), "{team}");
        }
    }
}
