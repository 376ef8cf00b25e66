//! Request and response bodies of the end of a membership or a team.

use mesto_booking::values::LocalDate;
use mesto_service::Failure;
use mesto_service::use_cases::{Leaving, MembershipEnd, TeamEnd, Undone};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    accounts::wire::account::UserBody, bookings::wire::booking::BookingBody, wire::Fields,
};

/// The end of a membership.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MembershipEndRequest {
    /// The last local day, which is included.
    #[schema(format = Date, example = "2027-03-31")]
    pub until: String,
    /// Also cancels the member's later bookings and series, and their guests'; `false` if left out. Bookings that stay are not charged.
    #[serde(default)]
    pub cancel_bookings: Option<bool>,
}

/// A member's own notice.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NoticeRequest {
    /// The last local day, which is included.
    #[schema(format = Date, example = "2027-03-31")]
    pub until: String,
}

impl NoticeRequest {
    pub fn parse(self) -> Result<LocalDate, Failure> {
        let request = MembershipEndRequest { until: self.until, cancel_bookings: None };
        Ok(request.parse(None)?.until)
    }
}

/// The end of a team.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TeamEndRequest {
    /// The last local day, which is included.
    #[schema(format = Date, example = "2027-03-31")]
    pub until: String,
    /// Also ends its people's memberships; `true` if left out. With `false` they keep their own plans and desks.
    #[serde(default)]
    pub end_members: Option<bool>,
    /// Also cancels their later bookings that nothing covers any more; `false` if left out.
    #[serde(default)]
    pub cancel_bookings: Option<bool>,
}

/// The things that a member has after a date.
#[derive(Debug, Serialize, ToSchema)]
pub struct LeavingBody {
    /// The last day.
    #[schema(format = Date)]
    pub until: String,
    /// The name of the plan.
    pub plan: Option<String>,
    /// The name of the team.
    pub team: Option<String>,
    /// The ids of the assigned desks.
    pub desks: Vec<String>,
    /// The ids of the passes that begin later, and are taken back.
    pub passes: Vec<String>,
    /// The ids of the series.
    pub series: Vec<String>,
    /// The bookings that have not started, with those of the series and of guests; at most 500.
    pub bookings: Vec<BookingBody>,
}

/// An account after an Undo.
#[derive(Debug, Serialize, ToSchema)]
pub struct MembershipUndoBody {
    /// The account.
    pub user: UserBody,
    /// How many cancelled bookings are back.
    pub bookings_restored: usize,
    /// How many stay cancelled, mostly because their places are taken.
    pub bookings_lost: usize,
}

impl MembershipEndRequest {
    pub fn parse(&self, expected_version: Option<u32>) -> Result<MembershipEnd, Failure> {
        let mut fields = Fields::new();
        let until = fields.parse("/until", self.until.trim());
        let cancel_bookings = self.cancel_bookings == Some(true);
        fields.finish(until.map(|until| MembershipEnd { until, cancel_bookings, expected_version }))
    }
}

impl TeamEndRequest {
    pub fn parse(&self, expected_version: Option<u32>) -> Result<TeamEnd, Failure> {
        let mut fields = Fields::new();
        let until = fields.parse("/until", self.until.trim());
        Ok(TeamEnd {
            until: fields.finish(until)?,
            end_members: self.end_members != Some(false),
            cancel_bookings: self.cancel_bookings == Some(true),
            expected_version,
        })
    }
}

impl LeavingBody {
    pub fn show(leaving: &Leaving) -> Self {
        Self {
            until: leaving.until.to_string(),
            plan: leaving.plan.as_ref().map(ToString::to_string),
            team: leaving.team.as_ref().map(ToString::to_string),
            desks: leaving.desks.iter().map(|desk| desk.id.to_string()).collect(),
            passes: leaving.passes.iter().map(|pass| pass.id.to_string()).collect(),
            series: leaving.series.iter().map(|(series, _)| series.id.to_string()).collect(),
            bookings: leaving.bookings.iter().map(BookingBody::show).collect(),
        }
    }
}

impl MembershipUndoBody {
    pub fn show(undone: &Undone) -> Self {
        Self {
            user: UserBody::for_staff(&undone.user),
            bookings_restored: undone.restored,
            bookings_lost: undone.lost,
        }
    }
}
