//! The batches of an import, their rows and their outcomes.
//!
//! Each row is judged by itself, and a row that is stored already changes nothing. So a batch can
//! be sent any number of times.

use crate::model::Billing;
use crate::model::{DayStart, Guest, ImportRow, MAX_BACKDATE_DAYS, PeriodChange, Refusal, Role};
use crate::values::{
    Added, Code, DisplayName, Email, Interval, LocalDate, MembershipPlanId, Name, Phone, SpaceId,
    TeamId, Title,
};
use serde::{Deserialize, Serialize};

/// The maximum number of members in one batch. This many of the longest rows without phone numbers
/// and teams fit into a command.
pub const MAX_MEMBER_ROWS: usize = 180;
/// The maximum number of later plans, later teams, pauses and absences in one row.
pub const MAX_FURTHER_PERIODS: usize = 64;
/// The maximum number of bookings in one batch. This many of the longest rows fit into a command.
pub const MAX_BOOKING_ROWS: usize = 250;
/// The longest row with a guest takes no more room in a command than this many of the longest
/// without one.
pub const ROWS_PER_GUEST: usize = 3;
/// The minimum number of days for which an invitation's link is valid, as its email states. After
/// that, the member can be invited again.
pub const INVITATION_DAYS: u16 = 14;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Batch {
    Members {
        /// At most [`MAX_MEMBER_ROWS`].
        rows: Vec<MemberRow>,
        /// Whether members who cannot sign in yet are sent an invitation, unless they have one that
        /// has not expired.
        invite: bool,
        /// Whether invitations reach anybody. One that was made without a mail server does not
        /// keep a member from being invited with one.
        has_mail_server: Added<11, bool>,
        /// Set if a row is refused when its address has an account.
        only_new: Added<12, ()>,
    },
    /// As [`Command::ImportBookings`](super::command::Command::ImportBookings), with titles.
    Bookings {
        space: SpaceId,
        schedule_revision: u32,
        /// At most [`MAX_BOOKING_ROWS`].
        rows: Vec<BookingRow>,
    },
}

/// An account to create without a password, or to update. A `None` leaves its field unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemberRow {
    pub email: Email,
    pub name: Option<DisplayName>,
    pub role: Option<Role>,
    pub plan: Option<MembershipPlanId>,
    pub phone: Added<8, Phone>,
    /// A team that does not exist is created.
    pub team: Added<8, Name>,
    pub dates: Added<10, Box<ImportedDates>>,
    pub customer_ref: Added<10, Code>,
    /// The details that the row has. It clears none.
    pub billing: Added<13, Box<Billing>>,
}

/// The dates of a member's row. The row itself names the plan and the team.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportedDates {
    /// The date where the member books.
    pub today: LocalDate,
    pub plan: Option<PeriodChange<MembershipPlanId>>,
    /// It has no id, since the team may not exist yet.
    pub team: Option<PeriodChange<TeamId>>,
    /// The first day after the membership.
    pub end: Option<DayStart>,
    /// At most [`MAX_FURTHER_PERIODS`]. They are entered in this order, after the dates above.
    pub further: Added<11, Vec<FurtherPeriod>>,
}

/// A period of a member besides the row's own plan, team and end.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FurtherPeriod {
    pub kind: PeriodKind,
    pub start: DayStart,
    /// The first day after it.
    pub end: Option<DayStart>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PeriodKind {
    /// `None` is a time without a plan.
    Plan(Option<MembershipPlanId>),
    /// A team that does not exist is created.
    Team(Option<Name>),
    Pause,
    /// The days after an end of the membership, until it begins again.
    Absence,
}

impl MemberRow {
    /// The teams that the row names.
    pub(crate) fn teams(&self) -> impl Iterator<Item = &Name> {
        let further = self.dates.iter().flat_map(|dates| dates.further_periods());
        let later = further.filter_map(|period| match &period.kind {
            PeriodKind::Team(name) => name.as_ref(),
            _ => None,
        });
        self.team.iter().chain(later)
    }
}

impl ImportedDates {
    pub fn further_periods(&self) -> &[FurtherPeriod] {
        self.further.as_deref().unwrap_or_default()
    }

    /// Whether one of the dates is too long ago for any other command.
    pub(crate) fn has_history(&self) -> bool {
        let of_plan = self.plan.iter().flat_map(PeriodChange::days);
        let of_team = self.team.iter().flat_map(PeriodChange::days);
        let further = self.further_periods().iter().map(|period| period.start);

        let mut days = of_plan.chain(of_team).chain(self.end).chain(further);
        days.any(|day| is_long_ago(day.date, self.today))
    }
}

/// Whether a date is too long ago to be invoiced.
pub fn is_long_ago(date: LocalDate, today: LocalDate) -> bool {
    date.days_since_epoch() + MAX_BACKDATE_DAYS <= today.days_since_epoch()
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingRow {
    pub booking: ImportRow,
    /// `None` leaves the title of a stored booking unchanged.
    pub title: Option<Title>,
    /// Set for a guest's booking, whose host the row's user is. `Some(None)` is a guest whose name
    /// has been erased.
    pub guest: Added<8, Option<Guest>>,
    /// Set if the booking starts or ends within the row's slots: when it has the desk.
    pub occupied: Added<10, Interval>,
}

impl BookingRow {
    pub(crate) fn is_guest(&self) -> bool {
        self.guest.is_some()
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BatchOutcome {
    /// In the order of the batch.
    pub rows: Vec<RowOutcome>,
    /// How many invitations are sent.
    pub invited: u16,
}

impl BatchOutcome {
    pub fn changes_anything(&self) -> bool {
        let is_change = |row: &RowOutcome| matches!(row, RowOutcome::Created | RowOutcome::Updated);
        self.invited > 0 || self.rows.iter().any(is_change)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RowOutcome {
    Created,
    Updated,
    Unchanged,
    Refused(Refusal),
}
