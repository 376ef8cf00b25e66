//! One date that a person has typed, in the spellings that files may use.

use mesto_booking::values::LocalDate;

use super::{DateOrder, dates};

/// What a typed date can mean.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TypedDate {
    Clear(LocalDate),
    /// The day and the month could be swapped, as in `03/04/2027`.
    Ambiguous {
        day_first: LocalDate,
    },
}

impl TypedDate {
    /// Parses a date without a time. Returns `None` for any other text, and for a date that does
    /// not exist.
    pub fn parse(text: &str) -> Option<Self> {
        let written = dates::parse(text).ok().filter(|written| written.seconds.is_none())?;
        let read_as = |order| written.day?.date(order)?.to_string().parse::<LocalDate>().ok();

        // With dots, the day comes first in every country.
        let has_dots = text.contains('.') && !text.contains(['/', '-']);
        let day_first = read_as(DateOrder::DayFirst);
        let month_first = if has_dots { None } else { read_as(DateOrder::MonthFirst) };

        match (day_first, month_first) {
            (Some(day_first), Some(other)) if day_first != other => {
                Some(Self::Ambiguous { day_first })
            }
            _ => day_first.or(month_first).map(Self::Clear),
        }
    }
}
