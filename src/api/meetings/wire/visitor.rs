//! Request and response bodies of visitors.

use mesto_booking::model::Guest;
use mesto_service::Failure;
use mesto_service::use_cases::{NewVisitor, ShownVisitor};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::wire::{Fields, show_instant};

/// A visitor who needs no desk.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct VisitorRequest {
    /// The name that the front desk sees.
    #[schema(min_length = 1, max_length = 100)]
    pub name: String,
    /// When they are expected.
    #[schema(example = "2026-03-02T09:00:00+03:00", format = DateTime)]
    pub expected_at: String,
    /// Their address, for the front desk.
    #[serde(default)]
    #[schema(example = "guest@example.com", max_length = 254)]
    pub email: Option<String>,
    /// The host, by id or email address. A member is the host of their own visitors; staff can name anybody, or nobody.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 254)]
    pub host: Option<String>,
}

/// A visitor.
#[derive(Debug, Serialize, ToSchema)]
pub struct VisitorBody {
    /// Its id.
    #[schema(example = "vis_0000000002000")]
    pub id: String,
    /// The space's id.
    pub space: String,
    /// The visitor's name.
    pub name: String,
    /// The visitor's address.
    pub email: Option<String>,
    /// The host's id.
    pub host: Option<String>,
    /// When they are expected, in the space's local time.
    #[schema(format = DateTime)]
    pub expected_at: String,
    /// When they were checked in.
    #[schema(format = DateTime)]
    pub arrived_at: Option<String>,
}

impl VisitorRequest {
    pub fn parse(&self) -> Result<NewVisitor, Failure> {
        let mut fields = Fields::new();
        let name = fields.text("/name", &self.name);
        let email = self.email.as_ref().and_then(|text| fields.text("/email", text));
        let expected_at = fields.bound("/expected_at", &self.expected_at);
        let host = self.host.clone();

        fields.finish(name.zip(expected_at).map(|(name, expected_at)| NewVisitor {
            person: Guest { name, email },
            expected_at,
            host,
        }))
    }
}

impl VisitorBody {
    pub fn show(ShownVisitor { visitor, time_zone, .. }: &ShownVisitor) -> Self {
        Self {
            id: visitor.id.to_string(),
            space: visitor.space.to_string(),
            name: visitor.person.name.to_string(),
            email: visitor.person.email.clone().map(String::from),
            host: visitor.host.map(|host| host.to_string()),
            expected_at: show_instant(visitor.expected_at, time_zone),
            arrived_at: visitor.arrived_at.map(|at| show_instant(at, time_zone)),
        }
    }
}
