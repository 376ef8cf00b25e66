//! Request bodies that pause a membership, and resume it.

use mesto_booking::values::LocalDate;
use mesto_service::Failure;
use mesto_service::use_cases::Pause;
use serde::Deserialize;
use utoipa::ToSchema;

use crate::wire::Fields;

/// A pause of a membership.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PauseRequest {
    /// The first local day of the pause.
    #[schema(format = Date, example = "2027-05-01")]
    pub from: String,
    /// Its last day, which is included.
    #[schema(format = Date, example = "2027-06-30")]
    pub until: String,
    /// Also cancels the bookings within the pause, of the member and their guests; `false` if left out.
    #[serde(default)]
    pub cancel_bookings: Option<bool>,
}

/// An early end of a pause.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ResumeRequest {
    /// The first local day on which the member is back.
    #[schema(format = Date, example = "2027-06-01")]
    pub from: String,
}

impl PauseRequest {
    pub fn parse(&self, expected_version: Option<u32>) -> Result<Pause, Failure> {
        let mut fields = Fields::new();
        let from = fields.parse("/from", self.from.trim());
        let until = fields.parse("/until", self.until.trim());
        let (from, until) = fields.finish(from.zip(until))?;

        let cancel_bookings = self.cancel_bookings == Some(true);
        Ok(Pause { from, until, cancel_bookings, expected_version })
    }
}

impl ResumeRequest {
    pub fn parse(&self) -> Result<LocalDate, Failure> {
        let mut fields = Fields::new();
        let from = fields.parse("/from", self.from.trim());
        fields.finish(from)
    }
}
