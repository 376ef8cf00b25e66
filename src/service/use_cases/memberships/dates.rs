//! The first and last days that a request gives a plan, a team or an assignment.

use mesto_booking::Refusal;
use mesto_booking::model::{DayStart, Invalid, PeriodChange};
use mesto_booking::values::{Change, LocalDate, TimeZoneName};

use crate::shared::Failure;
use crate::shared::schedule::at_clock;

/// Local dates, both included.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct RequestedDates {
    pub from: Option<LocalDate>,
    pub until: Change<LocalDate>,
}

/// The pointers of a request's fields for the first and the last day.
pub(crate) type DateFields = (&'static str, &'static str);

impl RequestedDates {
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// The change that gives these dates to `id`, or else to the present plan, team or owner.
    pub(crate) fn resolve<Id>(
        self,
        id: Change<Id>,
        zone: &TimeZoneName,
        (from_field, until_field): DateFields,
    ) -> Result<PeriodChange<Id>, Failure> {
        let start = self.from.map(|date| day_start(date, zone, from_field)).transpose()?;
        let end = self.until.try_map(|last| day_after(last, zone, until_field))?;
        Ok(PeriodChange { id, start, end })
    }

    /// Points a refusal of these dates at their field.
    pub(crate) fn at_field(
        self,
        failure: Failure,
        (from_field, until_field): DateFields,
    ) -> Failure {
        let Failure::Refused(refused) = &failure else {
            return failure;
        };
        let Refusal::Invalid(invalid) = refused.refusal else {
            return failure;
        };

        let last_given = if !self.until.is_keep() { until_field } else { from_field };
        let first_given = if self.from.is_some() { from_field } else { until_field };
        let (pointer, code) = match invalid {
            Invalid::EndBeforeStart => (last_given, "before_start"),
            Invalid::NothingToDate | Invalid::DateOutOfRange => (first_given, "out_of_range"),
            _ => return failure,
        };
        Failure::field(pointer, code, invalid.to_string())
    }
}

pub(crate) fn day_start(
    date: LocalDate,
    zone: &TimeZoneName,
    pointer: &str,
) -> Result<DayStart, Failure> {
    let at = at_clock(zone, date, 0).ok_or_else(|| out_of_range(pointer))?;
    Ok(DayStart { date, at })
}

/// The first day after a last one.
pub(crate) fn day_after(
    last: LocalDate,
    zone: &TimeZoneName,
    pointer: &str,
) -> Result<DayStart, Failure> {
    day_start(last.plus_days(1).ok_or_else(|| out_of_range(pointer))?, zone, pointer)
}

fn out_of_range(pointer: &str) -> Failure {
    Failure::field(pointer, "out_of_range", Invalid::DateOutOfRange.to_string())
}
