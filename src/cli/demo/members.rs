//! The members of the large example. Their names are made up by combining common ones.

use jiff::civil::Date;
use mesto_service::shared::text;

use super::calendar::Calendar;

/// The end of every member's address. The domain is reserved for examples, so no email can reach
/// anybody.
pub(super) const DOMAIN: &str = "@foundry.example";

pub(super) const SMALL_PLAN: &str = "Flex 40";
pub(super) const MEDIUM_PLAN: &str = "Flex 100";
pub(super) const DAYS_PLAN: &str = "Ten days";
pub(super) const LARGE_PLAN: &str = "Unlimited";
/// The plan of the members of teams. It has no room hours, so their teams pay for their meetings.
pub(super) const TEAM_PLAN: &str = "Team desk";

/// How many members have an assigned desk. They come last.
pub(super) const ASSIGNED: usize = 8;
/// The longest that anybody has been a member.
const MAX_MEMBERSHIP_DAYS: usize = 730;

/// The companies, of which each has eight members.
pub(super) const TEAMS: [&str; 6] = [
    "Northlight Studio",
    "Harbour Legal",
    "Quill & Type",
    "Tandem Robotics",
    "Mosaic Health",
    "Juniper Labs",
];

const FIRST_NAMES: &str = "Anna Ben Chloé David Elena Farid Grace Hiro Inês Jonas Kate Luca Maya \
    Noah Olga Priya Quinn Raúl Sara Tom Uma Victor Wei Yara Zoë Amir Bea Carl Dana Emil Fatima \
    Greta Hugo Ida Jamal Kira Leo";
const LAST_NAMES: &str = "Adams Brown Chen Dubois Evans Fischer García Haddad Ivanova Jensen Kim \
    Lopez Müller Novak O'Neil Patel Rossi Sato Tanaka Weber Yilmaz Zhang Andersen Berg Costa Diaz \
    Eriksson Ferrari Gupta Horvat Ito Jansen Kowalski Laurent Martin Nguyen Okafor Petrov Reyes \
    Silva Schmidt Torres Varga Wagner Young Ahmed Bauer Cohen Duarte Edwards Fontaine Gomez Hansen \
    Iqbal Jovanovic Klein Larsen Moreau Nielsen Olsen Park Richter Santos Smith Thomas Vogel \
    Wilson Wong Becker Clarke Dimitrov Engel Flores Green Hoffmann Ibrahim Jones Khan Lee Meyer \
    Murphy Nowak Ortiz";

pub(super) struct DemoMember {
    pub(super) name: String,
    pub(super) email: String,
    pub(super) phone: String,
    /// Empty for somebody who pays the standard rates.
    pub(super) plan: &'static str,
    pub(super) team: &'static str,
    pub(super) joined: Date,
    pub(super) absence: Option<Absence>,
}

#[derive(Clone, Copy)]
pub(super) enum Absence {
    Leaves { last_day: Date },
    Pauses { from: Date, until: Date },
}

impl DemoMember {
    pub(super) fn may_book_on(&self, date: Date) -> bool {
        let is_away = match self.absence {
            Some(Absence::Leaves { last_day }) => date > last_day,
            Some(Absence::Pauses { from, until }) => (from..=until).contains(&date),
            None => false,
        };
        date >= self.joined && !is_away
    }
}

/// `count` members with different addresses. The lengths of the lists have no common factor, so a
/// name repeats only after thousands.
pub(super) fn members(calendar: &Calendar, count: usize) -> Vec<DemoMember> {
    let names = FIRST_NAMES.split_whitespace().cycle().zip(LAST_NAMES.split_whitespace().cycle());
    let distinct = FIRST_NAMES.split_whitespace().count() * LAST_NAMES.split_whitespace().count();

    let mut members = Vec::new();
    for (number, (first, last)) in names.take(count).enumerate() {
        let slug = text::suggest_slug(&format!("{first} {}", last.replace('\'', "")));
        let suffix =
            if number < distinct { String::new() } else { (number / distinct).to_string() };
        // Eight of each fifty members form a team, until the teams run out.
        let team = if (20..28).contains(&(number % 50)) { TEAMS.get(number / 50) } else { None };

        let plan = match number % 20 {
            _ if team.is_some() => TEAM_PLAN,
            _ if number >= count - ASSIGNED => LARGE_PLAN,
            _ if number % 60 == 19 => "",
            0..=3 => LARGE_PLAN,
            4..=6 => MEDIUM_PLAN,
            7..=12 => DAYS_PLAN,
            _ => SMALL_PLAN,
        };

        members.push(DemoMember {
            name: format!("{first} {last}"),
            email: format!("{}{suffix}{DOMAIN}", slug.replace('-', ".")),
            // Numbers of this range are reserved for fiction.
            phone: format!("+44 7700 900{:03}", number % 1_000),
            plan,
            team: team.unwrap_or(&""),
            joined: calendar.day(-days_as_member(number, plan)),
            absence: absence(calendar, number),
        });
    }
    members
}

fn days_as_member(number: usize, plan: &str) -> i32 {
    let days = match plan {
        // Only a plan or a team can begin before the account is made.
        "" => 0,
        // The companies have moved in one after another, each with all its people.
        TEAM_PLAN => 700 - 110 * (number / 50),
        // The step has no factor in common with the two years, so it spreads the days evenly.
        _ => (400 + 263 * number) % MAX_MEMBERSHIP_DAYS,
    };
    i32::try_from(days).unwrap_or(0)
}

/// One member has left, one has given notice, and one is on a pause. All have joined long before.
fn absence(calendar: &Calendar, number: usize) -> Option<Absence> {
    match number {
        31 => Some(Absence::Leaves { last_day: calendar.month(-1).last_of_month() }),
        40 => Some(Absence::Leaves { last_day: calendar.month(1).last_of_month() }),
        44 => Some(Absence::Pauses {
            from: calendar.month(0),
            until: calendar.month(1).last_of_month(),
        }),
        _ => None,
    }
}

/// The manager of each team, who is its first member.
pub(super) fn managers(members: &[DemoMember]) -> impl Iterator<Item = &DemoMember> {
    let first_of = move |team| members.iter().find(|member| member.team == team);
    TEAMS.into_iter().filter_map(first_of)
}
