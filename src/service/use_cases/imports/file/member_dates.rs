//! The dates in a member's row: first and last days, and lists of periods.

use std::fmt;

use mesto_booking::values::LocalDate;

use super::{Field, Moment, RowProblem, rows::Values, times::Spelling};

/// The fields that list periods, in the order in which those are entered.
const LISTS: [Field; 4] = [Field::Absences, Field::LaterPlans, Field::LaterTeams, Field::Pauses];

/// A moment stands for its date where the member books.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MemberDates {
    pub plan_from: Option<Moment>,
    /// The day of joining, for a row that has no `plan_from`.
    pub start: Option<Moment>,
    pub plan_until: Option<Moment>,
    pub team_from: Option<Moment>,
    pub team_until: Option<Moment>,
    /// With the field that it was read from.
    pub membership_until: Option<(Field, Moment)>,
    pub listed: Vec<(Field, ListedPeriod)>,
}

/// One entry of a cell such as `2027-02-01..2027-06-30 Flex; 2027-07-01.. Lite`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedPeriod {
    pub from: LocalDate,
    pub until: Option<LocalDate>,
    /// The plan or the team. It is empty for a time without one.
    pub name: String,
}

impl ListedPeriod {
    /// The cell that lists these periods.
    pub fn join(periods: impl IntoIterator<Item = Self>) -> String {
        let entries: Vec<_> = periods.into_iter().map(|period| period.to_string()).collect();
        entries.join("; ")
    }

    fn parse_all(cell: &str) -> Option<Vec<Self>> {
        let mut periods: Vec<Self> = Vec::new();
        for entry in cell.trim_end_matches(';').split(';') {
            // A name may contain a semicolon too.
            let has_dates = entry.contains("..") || entry.trim_start().starts_with("20");
            match periods.last_mut() {
                Some(last) if !has_dates => last.name = format!("{};{entry}", last.name),
                _ => periods.push(Self::parse(entry.trim())?),
            }
        }
        Some(periods)
    }

    fn parse(entry: &str) -> Option<Self> {
        let (dates, name) = entry.split_once(' ').unwrap_or((entry, ""));
        let (from, until) = dates.split_once("..")?;
        let until = if until.is_empty() { None } else { Some(until.parse().ok()?) };
        Some(Self { from: from.parse().ok()?, until, name: name.trim().to_owned() })
    }

    fn fits(&self, field: Field) -> bool {
        match field {
            Field::Pauses => self.name.is_empty() && self.until.is_some(),
            Field::Absences => self.name.is_empty(),
            // A last day after a space would be taken for the name.
            _ => self.name.split(' ').next().is_none_or(|word| word.parse::<LocalDate>().is_err()),
        }
    }
}

impl fmt::Display for ListedPeriod {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}..", self.from)?;
        if let Some(until) = self.until {
            write!(f, "{until}")?;
        }
        if !self.name.is_empty() {
            write!(f, " {}", self.name)?;
        }
        Ok(())
    }
}

impl Values<'_> {
    pub(super) fn member_dates(&self, spelling: Spelling) -> Result<MemberDates, RowProblem> {
        let day = |field| self.day(field, spelling);

        // Beside a last day, a cancellation date is the day on which notice was given.
        let membership_until = match day(Field::MembershipUntil)? {
            Some(last) => Some((Field::MembershipUntil, last)),
            None => day(Field::CancellationDate)?.map(|last| (Field::CancellationDate, last)),
        };

        let mut listed = Vec::new();
        for field in LISTS {
            listed.extend(self.periods(field)?.into_iter().map(|period| (field, period)));
        }

        Ok(MemberDates {
            plan_from: day(Field::PlanFrom)?,
            start: day(Field::StartDate)?,
            plan_until: day(Field::PlanUntil)?,
            team_from: day(Field::TeamFrom)?,
            team_until: day(Field::TeamUntil)?,
            membership_until,
            listed,
        })
    }

    fn periods(&self, field: Field) -> Result<Vec<ListedPeriod>, RowProblem> {
        let Some(cell) = self.get(field) else {
            return Ok(Vec::new());
        };

        let example = match field {
            Field::Pauses | Field::Absences => "2027-02-01..2027-03-31; 2027-08-01..2027-08-31",
            _ => "2027-02-01..2027-06-30 Name; 2027-07-01.. Name",
        };
        let periods = ListedPeriod::parse_all(cell);
        let periods = periods.filter(|all| all.iter().all(|period| period.fits(field)));
        periods.ok_or_else(|| {
            let why = format!("is not a list of periods; write it like {example}");
            self.wrong(field, "invalid_date", &why)
        })
    }
}
