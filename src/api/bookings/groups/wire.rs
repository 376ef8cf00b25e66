//! Request and response bodies of group bookings.

use mesto_booking::model::MAX_SEATS;
use mesto_service::Failure;
use mesto_service::shared::GivenAnswers;
use mesto_service::use_cases::{NewGroup, NewSeat, ShownGroup};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::bookings::wire::booking::{BookingBody, optional};
use crate::wire::{Fields, show_instant};

/// Several desks to be booked at once, all or none.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct GroupRequest {
    /// From when: the start of a slot.
    #[schema(example = "2026-03-02T09:00:00+03:00", format = DateTime)]
    pub starts_at: String,
    /// Until when: the end of a slot. One slot if left out.
    #[serde(default)]
    #[schema(example = "2026-03-02T11:00:00+03:00", format = DateTime)]
    pub ends_at: Option<String>,
    /// The seats, at most 20, all in one space.
    #[schema(min_items = 1, max_items = 20)]
    pub seats: Vec<SeatRequest>,
    /// The answers to the desks' `questions`, by key. Each seat gets those that its desk asks.
    #[serde(default)]
    #[schema(value_type = Object, required = false)]
    pub answers: GivenAnswers,
    /// The most that this may add to what is invoiced, net, such as the `amount` of a check. If it
    /// would add more, nothing is booked, and the response is 409 `amount_exceeded`.
    #[serde(default)]
    #[schema(example = "40.00")]
    pub max_amount: Option<String>,
}

/// A seat of a group.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SeatRequest {
    /// The desk's id.
    #[schema(example = "dsk_0000000002000", pattern = "^dsk_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub desk: String,
    /// The email address of the account that gets the seat. Defaults to the caller.
    #[serde(default)]
    #[schema(example = "anna@example.com", min_length = 3, max_length = 254)]
    pub email: Option<String>,
}

/// A group.
#[derive(Debug, Serialize, ToSchema)]
pub struct GroupBody {
    /// Its id.
    #[schema(example = "grp_0000000002000")]
    pub id: String,
    /// The space's id.
    pub space: String,
    /// The id of the user who made it.
    pub organiser: String,
    /// When it was made.
    #[schema(format = DateTime)]
    pub created_at: String,
    /// Its bookings as they are now, in the order of the seats. Each is its own user's.
    pub bookings: Vec<BookingBody>,
}

impl GroupRequest {
    pub fn parse(&self) -> Result<NewGroup, Failure> {
        let mut fields = Fields::new();
        let starts_at = fields.instant("/starts_at", &self.starts_at);
        let ends_at = optional(self.ends_at.as_deref(), |text| fields.instant("/ends_at", text));

        let why = format!("a group has 1 to {MAX_SEATS} seats");
        fields.check_length("/seats", self.seats.len(), 1..=MAX_SEATS, why);

        // All seats are parsed before the results are combined, so that each invalid one is
        // reported.
        let parsed_seats: Vec<Option<NewSeat>> = self
            .seats
            .iter()
            .take(MAX_SEATS)
            .enumerate()
            .map(|(number, seat)| seat.parse(&mut fields, &format!("/seats/{number}")))
            .collect();
        let seats: Option<Vec<NewSeat>> = parsed_seats.into_iter().collect();

        fields.finish_with(|| {
            Some(NewGroup {
                starts_at: starts_at?,
                ends_at: ends_at?,
                seats: seats?,
                answers: self.answers.clone(),
            })
        })
    }
}

impl SeatRequest {
    /// Parses the seat at the JSON pointer `pointer`.
    fn parse(&self, fields: &mut Fields, pointer: &str) -> Option<NewSeat> {
        let desk = fields.parse(&format!("{pointer}/desk"), &self.desk);
        let email =
            optional(self.email.as_deref(), |text| fields.text(&format!("{pointer}/email"), text));
        Some(NewSeat { desk: desk?, email: email? })
    }
}

impl GroupBody {
    pub fn show(shown: &ShownGroup) -> Self {
        let group = &shown.group;
        Self {
            id: group.id.to_string(),
            space: group.space.to_string(),
            organiser: group.organiser.to_string(),
            created_at: show_instant(group.created_at, &shown.time_zone),
            bookings: shown.bookings.iter().map(BookingBody::show).collect(),
        }
    }
}
