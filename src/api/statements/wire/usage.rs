//! Usage by member and month, as JSON and as CSV.

use mesto_booking::model::{DeskKind, Overage, Used};
use mesto_service::Indexed;
use mesto_service::use_cases::{Csv, MemberUsage, TeamUsage, Usage};
use serde::Serialize;
use utoipa::ToSchema;

use super::statement::StatementBody;
use crate::{
    memberships::wire::allowance::OverageBody, reports::wire::csv::Dialect, response::Download,
};

/// The usage of all members in a month.
#[derive(Debug, Serialize, ToSchema)]
pub struct MonthlyUsageBody {
    /// The month's statement, for all spaces.
    #[serde(flatten)]
    pub statement: StatementBody,
    /// Everyone with a booking or a charge in the month, in order of email address.
    pub members: Vec<MemberUsageBody>,
    /// With `by=team`: every team with the sums of its members, in order of name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub teams: Option<Vec<TeamUsageBody>>,
}

/// The usage of one member in a month.
#[derive(Debug, Serialize, ToSchema)]
pub struct MemberUsageBody {
    /// The user's id.
    pub user: String,
    /// The email address; `null` once the account is erased, and `invoice_names_days` have passed.
    pub email: Option<String>,
    /// The display name.
    pub name: Option<String>,
    /// The name of the plan that the member has now.
    pub plan: Option<String>,
    /// The name of the member's team in that month.
    pub team: Option<String>,
    /// The member's bookings.
    #[serde(flatten)]
    pub figures: UsageFiguresBody,
}

/// The usage of a team's members in a month.
#[derive(Debug, Serialize, ToSchema)]
pub struct TeamUsageBody {
    /// The team's id; `null` for the members without a team.
    pub id: Option<String>,
    /// The team's name.
    pub team: Option<String>,
    /// How many of its members have a booking.
    pub members: usize,
    /// Their bookings. The overage includes what former members charged to the team.
    #[serde(flatten)]
    pub figures: UsageFiguresBody,
}

/// Booked time and overage in a month.
#[derive(Debug, Serialize, ToSchema)]
pub struct UsageFiguresBody {
    /// The member's own bookings, up to now.
    pub minutes: MinutesByKindBody,
    /// The bookings that the member made for guests, up to now.
    pub guest_minutes: MinutesByKindBody,
    /// The minutes booked in the rest of the month, guests included.
    pub upcoming_minutes: u64,
    /// The local dates with one of the member's own bookings, upcoming ones included.
    pub days: DaysByKindBody,
    /// In all spaces, whatever `space` says.
    pub overage: OverageBody,
}

/// Days by kind of desk.
#[derive(Debug, Serialize, ToSchema)]
pub struct DaysByKindBody {
    /// At desks.
    pub desk: u32,
    /// In rooms.
    pub room: u32,
    /// In parking spaces.
    pub parking: u32,
}

impl DaysByKindBody {
    pub(crate) fn show(used: &Used) -> Self {
        let [desk, room, parking] = DeskKind::ALL.map(|kind| used.days(kind));
        Self { desk, room, parking }
    }
}

impl UsageFiguresBody {
    fn show(used: &Used, overage: Overage) -> Self {
        Self {
            minutes: MinutesByKindBody::show(|kind| used.own_minutes(kind)),
            guest_minutes: MinutesByKindBody::show(|kind| used.guest_minutes(kind)),
            upcoming_minutes: used.upcoming_minutes(),
            days: DaysByKindBody::show(used),
            overage: overage.into(),
        }
    }
}

/// Minutes by kind of desk.
#[derive(Debug, Serialize, ToSchema)]
pub struct MinutesByKindBody {
    /// At desks.
    pub desk: u64,
    /// In rooms.
    pub room: u64,
    /// In parking spaces.
    pub parking: u64,
}

impl MinutesByKindBody {
    pub(crate) fn show(minutes: impl Fn(DeskKind) -> u64) -> Self {
        Self {
            desk: minutes(DeskKind::Desk),
            room: minutes(DeskKind::Room),
            parking: minutes(DeskKind::Parking),
        }
    }
}

impl MonthlyUsageBody {
    pub fn show(usage: &Usage, by_team: bool) -> Self {
        let non_empty = |text: &str| (!text.is_empty()).then(|| text.to_owned());
        let member = |member: &MemberUsage| MemberUsageBody {
            user: member.id.to_string(),
            email: non_empty(member.email()),
            name: non_empty(member.name()),
            plan: member.plan.as_ref().map(ToString::to_string),
            team: member.team.as_ref().map(|(_, name)| name.to_string()),
            figures: UsageFiguresBody::show(&member.used, member.overage()),
        };

        let team = |sum: &TeamUsage| TeamUsageBody {
            id: sum.team.as_ref().map(|(id, _)| id.to_string()),
            team: sum.team.as_ref().map(|(_, name)| name.to_string()),
            members: sum.members,
            figures: UsageFiguresBody::show(&sum.used, Overage::of(&sum.lines)),
        };

        Self {
            statement: StatementBody::show(&usage.statement),
            members: usage.members.iter().filter(|row| !row.is_absent).map(member).collect(),
            teams: by_team.then(|| usage.teams.iter().map(team).collect()),
        }
    }
}

/// The usage as a CSV file, with one row for each member.
pub fn download(usage: &Indexed<Usage>, dialect: Dialect) -> Download {
    let month = usage.value.statement.month.to_string();
    let mut csv = Csv::new(dialect);
    write_header(&mut csv);
    for member in &usage.value.members {
        write_member(&mut csv, &month, member);
    }

    Download {
        index: usage.index,
        kind: "text/csv; charset=utf-8",
        name: format!("usage-{month}.csv"),
        text: csv.finish(),
    }
}

fn write_header(csv: &mut Csv) {
    for column in ["month", "user", "email", "name", "plan"] {
        csv.text(column);
    }
    for prefix in ["", "guest_"] {
        for kind in DeskKind::ALL {
            csv.text(&format!("{prefix}{}_minutes", kind.name()));
        }
    }
    csv.text("upcoming_minutes");
    csv.end();
}

fn write_member(csv: &mut Csv, month: &str, member: &MemberUsage) {
    csv.text(month);
    csv.text(&member.id.to_string());
    csv.name(member.email());
    csv.name(member.name());
    csv.name(member.plan.as_ref().map_or("", |plan| plan.as_str()));

    let own = DeskKind::ALL.map(|kind| member.used.own_minutes(kind));
    let guests = DeskKind::ALL.map(|kind| member.used.guest_minutes(kind));
    for minutes in own.into_iter().chain(guests) {
        csv.number(minutes);
    }
    csv.number(member.used.upcoming_minutes());
    csv.end();
}
