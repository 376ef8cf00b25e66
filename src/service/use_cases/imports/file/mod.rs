//! Reading import files: CSV, TSV, XLSX and iCalendar, as people save them.
//!
//! Everything here is pure and synchronous, and knows nothing of the stored data. A large file
//! takes seconds, so call it off the async threads. [`FileTable::read`] finds the header, which is
//! enough for a preview; [`FileTable::rows`] gives the typed rows.

mod calendar;
mod cells;
mod dates;
mod delimited;
mod error;
mod headers;
mod member_dates;
mod places;
mod remarks;
mod rows;
mod statuses;
mod table;
#[cfg(test)]
mod tests;
mod times;
mod typed_date;
mod unread;
mod vocabulary;
mod workbook;
mod zones;

use jiff::{Timestamp, civil::DateTime};
use mesto_booking::model::{DeskKind, RoleKind};

pub use self::calendar::holidays::{HolidayFile, MAX_HOLIDAY_FILE_BYTES};
pub use self::member_dates::{ListedPeriod, MemberDates};
pub use self::{error::FileError, rows::Rows, table::FileTable, typed_date::TypedDate};
pub(crate) use rows::guest_cell;

pub const MAX_FILE_BYTES: usize = 20 << 20;
/// Rows below the header that are not empty.
pub const MAX_ROWS: usize = 200_000;
pub const MAX_COLUMNS: usize = 256;
/// The maximum unpacked size of an XLSX file.
pub const MAX_UNPACKED_BYTES: usize = 160 << 20;

/// The kind of records in a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum FileKind {
    Members,
    Desks,
    Bookings,
}

impl FileKind {
    pub const ALL: [Self; 3] = [Self::Members, Self::Desks, Self::Bookings];

    pub fn name(self) -> &'static str {
        match self {
            Self::Members => "members",
            Self::Desks => "desks",
            Self::Bookings => "bookings",
        }
    }

    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }

    /// The fields that a column of such a file can hold.
    pub fn fields(self) -> &'static [Field] {
        use Field::*;
        match self {
            Self::Members => &[
                Email,
                Name,
                FirstName,
                LastName,
                Role,
                Plan,
                PlanFrom,
                StartDate,
                PlanUntil,
                Team,
                TeamFrom,
                TeamUntil,
                MembershipUntil,
                CancellationDate,
                LaterPlans,
                LaterTeams,
                Pauses,
                Absences,
                CustomerRef,
                BillingName,
                BillingAddress,
                BillingPostcode,
                BillingCity,
                BillingCountry,
                VatNumber,
                BillingReference,
                Phone,
                Status,
                Active,
                Inactive,
                Space,
            ],
            Self::Desks => &[
                Hall,
                Label,
                Zone,
                Kind,
                Capacity,
                Features,
                X,
                Y,
                Code,
                ChargePercent,
                Status,
                Active,
                Inactive,
                Space,
            ],
            Self::Bookings => &[
                Email, Name, FirstName, LastName, Desk, Hall, Start, End, Date, StartTime, EndDate,
                EndTime, Time, TimeZone, AllDay, Title, Guest, GuestEmail, PartOfSlot, Status,
                Active, Inactive, Space,
            ],
        }
    }
}

/// The field that a column holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Field {
    Email,
    Name,
    FirstName,
    LastName,
    Role,
    Plan,
    Phone,
    Team,
    /// The first and last days of the plan and of the place in the team.
    PlanFrom,
    PlanUntil,
    TeamFrom,
    TeamUntil,
    /// The day on which somebody joined. Their present plan may have begun later.
    StartDate,
    /// The last day of the membership.
    MembershipUntil,
    /// The same, in a row that has no other.
    CancellationDate,
    /// Lists of [periods](ListedPeriod).
    LaterPlans,
    LaterTeams,
    Pauses,
    Absences,
    CustomerRef,
    BillingName,
    BillingAddress,
    BillingPostcode,
    BillingCity,
    BillingCountry,
    VatNumber,
    BillingReference,
    Hall,
    Label,
    Zone,
    Kind,
    Capacity,
    Features,
    X,
    Y,
    /// A desk's code for invoices.
    Code,
    ChargePercent,
    Desk,
    Start,
    End,
    /// The day of the start, and of the end unless that has its own.
    Date,
    StartTime,
    EndDate,
    EndTime,
    /// Both times, as in `09:00-10:00`, or that of the start.
    Time,
    TimeZone,
    /// Yes or no.
    AllDay,
    Title,
    /// The name of the member's guest, or yes or no.
    Guest,
    GuestEmail,
    /// Yes if the booking starts or ends within a slot.
    PartOfSlot,
    /// Marks cancelled bookings, inactive members and desks that are out of service.
    Status,
    /// The status as yes or no.
    Active,
    /// The opposite of `Active`. A date, as under "Cancelled at", is a yes.
    Inactive,
    /// A space's slug.
    Space,
}

impl Field {
    /// Its stable name, which is also a header that is recognised.
    pub fn name(self) -> &'static str {
        match self {
            Self::Email => "email",
            Self::Name => "name",
            Self::FirstName => "first_name",
            Self::LastName => "last_name",
            Self::Role => "role",
            Self::Plan => "plan",
            Self::Phone => "phone",
            Self::Team => "team",
            Self::PlanFrom => "plan_from",
            Self::StartDate => "start_date",
            Self::PlanUntil => "plan_until",
            Self::TeamFrom => "team_from",
            Self::TeamUntil => "team_until",
            Self::MembershipUntil => "membership_until",
            Self::CancellationDate => "cancellation_date",
            Self::LaterPlans => "later_plans",
            Self::LaterTeams => "later_teams",
            Self::Pauses => "pauses",
            Self::Absences => "absences",
            Self::CustomerRef => "customer_ref",
            Self::BillingName => "billing_name",
            Self::BillingAddress => "billing_address",
            Self::BillingPostcode => "billing_postcode",
            Self::BillingCity => "billing_city",
            Self::BillingCountry => "billing_country",
            Self::VatNumber => "vat_number",
            Self::BillingReference => "billing_reference",
            Self::Hall => "hall",
            Self::Label => "label",
            Self::Zone => "zone",
            Self::Kind => "kind",
            Self::Capacity => "capacity",
            Self::Features => "features",
            Self::X => "x",
            Self::Y => "y",
            Self::Code => "code",
            Self::ChargePercent => "charge_percent",
            Self::Desk => "desk",
            Self::Start => "start",
            Self::End => "end",
            Self::Date => "date",
            Self::StartTime => "start_time",
            Self::EndDate => "end_date",
            Self::EndTime => "end_time",
            Self::Time => "time",
            Self::TimeZone => "time_zone",
            Self::AllDay => "all_day",
            Self::Title => "title",
            Self::Guest => "guest",
            Self::GuestEmail => "guest_email",
            Self::PartOfSlot => "part_of_slot",
            Self::Active => "active",
            Self::Inactive => "inactive",
            Self::Status => "status",
            Self::Space => "space_slug",
        }
    }

    pub fn from_name(name: &str) -> Option<Self> {
        let mut all = FileKind::ALL.into_iter().flat_map(FileKind::fields).copied();
        all.find(|field| field.name() == name)
    }

    /// Whether several columns may hold it, and all of them count.
    fn may_repeat(self) -> bool {
        matches!(self, Self::Status | Self::Active | Self::Inactive)
    }
}

/// How `04/05/2027` is read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DateOrder {
    DayFirst,
    MonthFirst,
}

impl DateOrder {
    pub fn name(self) -> &'static str {
        match self {
            Self::DayFirst => "dmy",
            Self::MonthFirst => "mdy",
        }
    }

    pub fn from_name(name: &str) -> Option<Self> {
        let all = [Self::DayFirst, Self::MonthFirst];
        all.into_iter().find(|order| order.name() == name)
    }
}

/// The administrator's options for reading a file.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Options {
    pub date_order: Option<DateOrder>,
    /// Columns by index from 0, each with its field or with `None` to ignore it. The other columns
    /// go by their headers.
    pub columns: Vec<(usize, Option<Field>)>,
    /// The same by header or by letter, for callers who have no preview.
    pub named_columns: Vec<(String, Option<Field>)>,
    /// The name of the worksheet that is read.
    pub sheet: Option<String>,
    /// The address of the member for bookings that name nobody, as in a personal calendar.
    pub email: Option<String>,
}

/// A column of the file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Column {
    pub header: String,
    /// `None` if the column is ignored.
    pub field: Option<Field>,
    /// A password column: its cells are dropped, and it cannot be assigned.
    pub is_secret: bool,
    /// The administrator has chosen its field, or to ignore it.
    pub is_assigned: bool,
}

/// A row as text, with one cell for each column.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PreviewRow {
    pub number: u32,
    pub cells: Vec<String>,
}

/// A row below the header that is not empty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FileRow {
    /// As a spreadsheet shows it, from 1. In a calendar, events and their repetitions are counted
    /// from 1.
    pub number: u32,
    pub record: Result<RowValues, RowProblem>,
}

/// The values of a row. Texts are cleaned ([`crate::shared::text::clean`]) and never empty, but not
/// checked against the domain's types. `None` is an empty cell or a missing column;
/// [`FileTable::header_of`] tells which.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RowValues {
    Member(MemberValues),
    Desk(DeskRow),
    Booking(BookingValues),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemberValues {
    pub email: String,
    /// From one column, or the first and the last name joined.
    pub name: Option<String>,
    pub role: Option<RoleKind>,
    pub plan: Option<String>,
    pub phone: Option<String>,
    pub team: Option<String>,
    pub dates: Box<MemberDates>,
    pub customer_ref: Option<String>,
    /// The name on invoices, the address, the VAT number and the reference.
    pub billing: Box<[Option<String>; 4]>,
    /// Whether the file gives the member a status other than active.
    pub is_inactive: bool,
    /// The slug of the space of a front desk.
    pub space: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeskRow {
    pub hall: Option<String>,
    pub label: String,
    pub zone: Option<String>,
    pub kind: Option<DeskKind>,
    /// Whether its header or its capacity suggests a room. That counts only for a new place that
    /// has no `kind`.
    pub seems_a_room: bool,
    pub capacity: Option<u16>,
    pub features: Vec<String>,
    /// `x` and `y`.
    pub at: Option<(u16, u16)>,
    pub code: Option<String>,
    pub charge_percent: Option<u16>,
    /// Whether the desk is in service.
    pub is_active: Option<bool>,
    /// The slug of the row's space. Only exports of several spaces have it; a row of another space
    /// must not be imported.
    pub space: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BookingValues {
    /// At least one of `email` and `name` is set, unless the row is for a guest without a host.
    pub email: Option<String>,
    pub name: Option<String>,
    pub desk: String,
    pub hall: Option<String>,
    pub start: Moment,
    /// Exclusive. `23:59`, `24:00` and an end without a time are the following midnight already.
    pub end: Moment,
    /// The offset of the start or the end, if the other names no zone.
    pub lone_offset: Option<jiff::tz::Offset>,
    pub title: Option<String>,
    /// Set if the desk is for a guest of the member.
    pub guest: Option<GuestCells>,
    /// The file says that it starts or ends within a slot.
    pub is_part_of_slot: bool,
    /// The file marks it as cancelled: it must not be booked.
    pub cancelled: bool,
    /// As in [`DeskRow::space`].
    pub space: Option<String>,
}

/// The value that an export writes for a guest whose name has been erased.
pub(crate) const UNNAMED_GUEST: &str = "yes";

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GuestCells {
    /// `None` if the file only says that there is a guest. Then there is no address either.
    pub name: Option<String>,
    pub email: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Moment {
    /// In the space's time zone.
    Local(DateTime),
    /// The file gives an offset or a time zone.
    Exact(Timestamp),
}

/// Why a row cannot be read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RowProblem {
    /// The header of the column as the file spells it, unless the whole row is at fault.
    pub column: Option<String>,
    /// Stable, in snake case; docs/api/imports.md lists them.
    pub code: &'static str,
    pub detail: String,
}

/// The start of a cell, short enough to be quoted in a message.
fn excerpt(text: &str, chars: usize) -> String {
    match text.char_indices().nth(chars) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
