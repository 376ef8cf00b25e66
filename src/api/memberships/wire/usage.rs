//! Usage by member and month, as JSON and as CSV.

use mesto_booking::spaces::desk_kind::DeskKind;
use mesto_service::{
    Indexed,
    exports::csv::Csv,
    memberships::usage::{MemberUsage, Usage},
};
use serde::Serialize;
use utoipa::ToSchema;

use crate::{reports::wire::csv::Dialect, response::Download};

/// The usage of all members in a month.
#[derive(Debug, Serialize, ToSchema)]
pub struct MonthlyUsageBody {
    /// The local month.
    #[schema(example = "2026-03")]
    pub month: String,
    /// Everyone with a booking in the month, in order of email address.
    pub members: Vec<MemberUsageBody>,
}

/// The usage of one member in a month.
#[derive(Debug, Serialize, ToSchema)]
pub struct MemberUsageBody {
    /// The user's id.
    pub user: String,
    /// The email address; `null` once the account is erased.
    pub email: Option<String>,
    /// The display name.
    pub name: Option<String>,
    /// The name of the plan that the member has now.
    pub plan: Option<String>,
    /// The member's own bookings, up to now.
    pub minutes: MinutesByKindBody,
    /// The bookings that the member made for guests, up to now.
    pub guest_minutes: MinutesByKindBody,
    /// The minutes booked in the rest of the month, guests included.
    pub upcoming_minutes: u64,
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
    fn show(minutes: impl Fn(DeskKind) -> u64) -> Self {
        Self {
            desk: minutes(DeskKind::Desk),
            room: minutes(DeskKind::Room),
            parking: minutes(DeskKind::Parking),
        }
    }
}

impl MonthlyUsageBody {
    #[must_use]
    pub fn show(usage: &Usage) -> Self {
        let given = |text: &str| (!text.is_empty()).then(|| text.to_owned());
        let member = |member: &MemberUsage| MemberUsageBody {
            user: member.id.to_string(),
            email: given(member.email()),
            name: given(member.name()),
            plan: member.plan.as_ref().map(ToString::to_string),
            minutes: MinutesByKindBody::show(|kind| member.used.own_minutes(kind)),
            guest_minutes: MinutesByKindBody::show(|kind| member.used.guest_minutes(kind)),
            upcoming_minutes: member.used.upcoming_minutes(),
        };
        Self {
            month: usage.month.to_string(),
            members: usage.members.iter().map(member).collect(),
        }
    }
}

/// The usage as a CSV file, with one row for each member.
#[must_use]
pub fn download(usage: &Indexed<Usage>, dialect: Dialect) -> Download {
    let month = usage.value.month.to_string();
    let mut csv = Csv::new(dialect);
    for column in ["month", "user", "email", "name", "plan"] {
        csv.text(column);
    }
    for whose in ["", "guest_"] {
        for kind in DeskKind::ALL {
            csv.text(&format!("{whose}{}_minutes", kind.name()));
        }
    }
    csv.text("upcoming_minutes");
    csv.end();
    for member in &usage.value.members {
        csv.name(&month);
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
    Download {
        index: usage.index,
        kind: "text/csv; charset=utf-8",
        name: format!("usage-{month}.csv"),
        text: csv.finish(),
    }
}
