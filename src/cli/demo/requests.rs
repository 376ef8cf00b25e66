//! The requests of the large example that wait for approval: from members, and from the public.
//!
//! A refused request is left out, because a cluster that is in use may have settings or bookings
//! that forbid it.

use serde_json::{Value, json};

use super::{
    Mailbox,
    bookings::{EVENING, LUNCH},
    building::SPACE,
    calendar::{Calendar, Hours},
};
use crate::cli::{Client, Method};

/// A request expires at its start, so each lies some days ahead. Those at the same hours are three days
/// apart, because one that falls on a weekend moves to Monday.
pub(super) struct DemoRequest {
    days_ahead: i32,
    hours: Hours,
    purpose: &'static str,
}

const fn request(days_ahead: i32, hours: Hours, purpose: &'static str) -> DemoRequest {
    DemoRequest { days_ahead, hours, purpose }
}

pub(super) const OF_EXAMPLE_MEMBER: DemoRequest = request(5, LUNCH, "Pitch to a new client");
pub(super) const OF_OTHER_MEMBERS: [DemoRequest; 2] =
    [request(2, LUNCH, "Lunchtime talk on pricing"), request(8, EVENING, "Board meeting")];
/// Each with a name, and an address in a domain that is reserved for examples.
const OF_THE_PUBLIC: [(&str, &str, DemoRequest); 2] = [
    ("Nora Lindqvist", "nora@bookclub.example", request(3, EVENING, "Book club")),
    ("Omar Siddiqui", "omar@meetup.example", request(12, EVENING, "Photography meetup")),
];

/// The rules of the zone whose room is requested.
pub(super) fn rules() -> Value {
    let purpose = json!({ "key": "purpose", "label": "Purpose", "type": "text" });
    json!({ "slot_minutes": 30, "approval": true, "public_requests": true, "questions": [purpose] })
}

/// The room that needs approval.
pub(super) struct Boardroom<'a> {
    pub(super) id: &'a str,
    pub(super) calendar: &'a Calendar,
}

impl Boardroom<'_> {
    fn body(&self, request: &DemoRequest) -> anyhow::Result<Value> {
        let date = self.calendar.working_day(request.days_ahead);
        let mut body = self.calendar.booking(self.id, date, request.hours)?;
        body["answers"] = json!({ "purpose": request.purpose });
        Ok(body)
    }

    /// Returns whether the request was accepted.
    pub(super) async fn request_as(
        &self,
        member: &Client,
        request: &DemoRequest,
    ) -> anyhow::Result<bool> {
        let body = self.body(request)?;
        Ok(member.send(Method::POST, "/api/v1/bookings", Some(&body)).await?.is_success())
    }

    /// Asks and confirms as people without an account do. Returns the number of accepted requests.
    pub(super) async fn request_as_public(
        &self,
        client: &Client,
        mailbox: &Mailbox,
    ) -> anyhow::Result<usize> {
        let anonymous = client.clone().without_token();
        let path = format!("/api/v1/spaces/{SPACE}/requests");

        let mut accepted = 0;
        for (name, email, request) in OF_THE_PUBLIC {
            let mut body = self.body(&request)?;
            body["name"] = name.into();
            body["email"] = email.into();
            let earlier = mailbox.emails();
            let asked = anonymous.send(Method::POST, &path, Some(&body)).await?;
            if !asked.is_success() {
                break;
            }

            let Some(token) = mailbox.request_token(email, &earlier).await else {
                break;
            };
            let body = json!({ "token": token });
            let confirmed =
                anonymous.send(Method::POST, "/api/v1/requests/confirm", Some(&body)).await?;
            accepted += usize::from(confirmed.is_success());
        }
        Ok(accepted)
    }
}
