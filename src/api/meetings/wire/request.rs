//! Request bodies of requests from the public.

use mesto_service::Failure;
use mesto_service::shared::GivenAnswers;
use mesto_service::use_cases::NewRequest;
use serde::Deserialize;
use utoipa::ToSchema;

use crate::wire::Fields;

/// A request for a room by a person without an account.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RoomRequest {
    /// The room's id.
    #[schema(example = "dsk_0000000002000", pattern = "^dsk_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub desk: String,
    /// From when: the start of a slot.
    #[schema(example = "2026-03-02T09:00:00+03:00", format = DateTime)]
    pub starts_at: String,
    /// Until when: the end of a slot. One slot if left out.
    #[serde(default)]
    #[schema(example = "2026-03-02T11:00:00+03:00", format = DateTime)]
    pub ends_at: Option<String>,
    /// The name that staff see.
    #[schema(min_length = 1, max_length = 100)]
    pub name: String,
    /// The address that gets the link.
    #[schema(example = "guest@example.com", max_length = 254)]
    pub email: String,
    /// The answers to the room's `questions`, by key.
    #[serde(default)]
    #[schema(value_type = Object, required = false)]
    pub answers: GivenAnswers,
}

/// The token of a request's link.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RequestToken {
    /// The `token` in the link of the email.
    #[schema(min_length = 1)]
    pub token: String,
}

impl std::fmt::Debug for RequestToken {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("RequestToken(redacted)")
    }
}

/// The confirmation of a request.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RequestConfirmation {
    /// The `token` in the link of the email.
    #[schema(min_length = 1)]
    pub token: String,
    /// The most that the booking may cost, net. If it would cost more, nothing is booked, and the
    /// response is 409 `amount_exceeded`.
    #[serde(default)]
    #[schema(example = "40.00")]
    pub max_amount: Option<String>,
}

impl std::fmt::Debug for RequestConfirmation {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("RequestConfirmation(redacted)")
    }
}

impl RoomRequest {
    pub fn parse(&self) -> Result<NewRequest, Failure> {
        let mut fields = Fields::new();
        let desk = fields.parse("/desk", &self.desk);
        let starts_at = fields.instant("/starts_at", &self.starts_at);
        let ends_at = self.ends_at.as_ref().and_then(|text| fields.instant("/ends_at", text));
        let name = fields.text("/name", &self.name);
        let email = fields.text("/email", &self.email);

        let request = || {
            Some(NewRequest {
                language: None,
                desk: desk?,
                starts_at: starts_at?,
                ends_at,
                name: name?,
                email: email?,
                answers: self.answers.clone(),
            })
        };
        fields.finish(request())
    }
}
