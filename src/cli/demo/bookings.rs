//! The bookings of the large example: a year in which the space fills up, a busy today, and the next two weeks.

use std::fmt::Write as _;

use jiff::{ToSpan, civil::Date};
use rand::{RngExt, SeedableRng, rngs::StdRng, seq::SliceRandom};

use super::members::Member;

const DAYS_BACK: i32 = 365;
const DAYS_AHEAD: i32 = 14;
const MEETINGS: [&str; 6] = [
    "Stand-up",
    "Client call",
    "Interview",
    "Workshop",
    "Design review",
    "Planning",
];

/// The share of the desks that is booked on a day, in percent.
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
        _ => 20 + (DAYS_BACK + days) / 12,
    };
    usual * usize::try_from(growth).unwrap_or(0) / 100
}

/// An import file in local time. The same arguments always give the same file.
pub(super) fn csv(today: Date, members: &[Member], desks: &[String], rooms: &[&str]) -> String {
    let mut random = StdRng::seed_from_u64(1);
    let mut file = "email,desk,start,end,title\n".to_owned();
    let mut desks: Vec<&String> = desks.iter().collect();
    for days in -DAYS_BACK..=DAYS_AHEAD {
        let date = today.saturating_add(days.days());
        let mut row = |member: &Member, place: &str, (from, to): (u32, u32), title: &str| {
            let _ = writeln!(
                file,
                "{},{place},{date} {from:02}:00,{date} {to:02}:00,{title}",
                member.email
            );
        };
        // Members with a larger plan come more often, so that few exceed theirs.
        let mut people: Vec<&Member> = members.iter().collect();
        people.sort_by_cached_key(|it| {
            random.random_range(0..100)
                + if it.plan == super::members::SMALL_PLAN {
                    30
                } else {
                    0
                }
        });
        desks.shuffle(&mut random);
        let share = occupancy(date, days);
        for (member, desk) in people.iter().zip(&desks).take(desks.len() * share / 100) {
            let from = [8, 9, 9, 9, 10, 10, 11, 13, 14][random.random_range(0..9)];
            row(
                member,
                desk,
                (from, (from + random.random_range(4..=8)).min(20)),
                "",
            );
        }
        let mut hosts = people.iter().cycle();
        for (room, from) in rooms
            .iter()
            .flat_map(|room| [9, 11, 14, 16].map(|from| (room, from)))
        {
            if let Some(host) = hosts.next().filter(|_| random.random_range(0..100) < share) {
                row(
                    host,
                    room,
                    (from, from + random.random_range(1..=2)),
                    MEETINGS[random.random_range(0..MEETINGS.len())],
                );
            }
        }
    }
    file
}
