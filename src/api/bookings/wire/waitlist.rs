//! Request and response bodies of waitlist entries.

use std::collections::BTreeSet;

use mesto_booking::model::{MAX_FEATURES, NewInfo, Person};
use mesto_booking::query::WaitlistPosition;
use mesto_service::Failure;
use mesto_service::shared::GivenAnswers;
use mesto_service::use_cases::{NewWait, WaitTarget};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    booking::optional,
    info::{parse_meeting, parse_title},
};
use crate::{
    meetings::wire::attendee::AttendeeRequest,
    wire::{Fields, show_instant},
};

/// A new waitlist entry. Exactly one of `desk`, `zone` and `hall` says where.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WaitRequest {
    /// The space, by id or slug. Defaults to the space of the desk, zone or hall; if given, it must contain them.
    #[serde(default)]
    #[schema(example = "nevsky", min_length = 1)]
    pub space: Option<String>,
    /// This desk.
    #[serde(default)]
    #[schema(pattern = "^dsk_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub desk: Option<String>,
    /// Any desk of this zone.
    #[serde(default)]
    #[schema(pattern = "^zon_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub zone: Option<String>,
    /// Any desk of this hall.
    #[serde(default)]
    #[schema(pattern = "^hal_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub hall: Option<String>,
    /// Only desks that have all of these.
    #[serde(default)]
    #[schema(max_items = 12)]
    pub features: Vec<String>,
    /// The kind of desk in the zone or hall: `desk`, `room` or `parking`. Defaults to the first of
    /// these that exists there, or with `attendees` to `room`.
    #[serde(default)]
    #[schema(pattern = "^(desk|room|parking)$")]
    pub kind: Option<String>,
    /// From when: the start of a slot.
    #[schema(example = "2026-03-02T09:00:00+03:00", format = DateTime)]
    pub starts_at: String,
    /// Until when: the end of a slot. One slot if left out.
    #[serde(default)]
    #[schema(example = "2026-03-02T11:00:00+03:00", format = DateTime)]
    pub ends_at: Option<String>,
    /// Whether the desk is only to be held, for 15 minutes, until it is confirmed. Time that has begun is always held.
    #[serde(default)]
    pub hold: bool,
    /// Whether another booking that the user has at that time is to move to the desk. Without this, or if that booking cannot move, the user is emailed that the desk is free.
    #[serde(default)]
    pub move_booking: bool,
    /// The user to act for, by id or email address; defaults to the caller. Only for administrators and the space's front desk.
    #[serde(default)]
    #[schema(pattern = "^(usr_[0-9a-f][0-9a-hjkmnp-tv-z]{12}|[^@ ]+@[^@ ]+)$")]
    pub user: Option<String>,
    /// The answers to the desks' `questions`, by key. The booking gets those that its desk asks.
    #[serde(default)]
    #[schema(value_type = Object, required = false)]
    pub answers: GivenAnswers,
    /// The booking's title, visible to its user and to staff.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 100)]
    pub title: Option<String>,
    /// An agenda or a video link, as private as the title. It may have several lines.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 1500)]
    pub description: Option<String>,
    /// The people to invite once a room is booked, or its hold is confirmed. Only a room that holds
    /// them is given.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub attendees: Vec<AttendeeRequest>,
    /// The most that the booking may cost, net. Without it, that is what it would cost now.
    #[serde(default)]
    #[schema(example = "40.00")]
    pub max_amount: Option<String>,
}

/// A waitlist entry.
#[derive(Debug, Serialize, ToSchema)]
pub struct WaitBody {
    /// Its id.
    #[schema(example = "wai_0000000002000")]
    pub id: String,
    /// The user's id.
    pub user: String,
    /// The space's id.
    pub space: String,
    /// The hall's id.
    pub hall: String,
    /// The zone's id, if the entry is limited to one zone.
    pub zone: Option<String>,
    /// The desk's id, if the entry is limited to one desk.
    pub desk: Option<String>,
    /// `desk`, `room` or `parking`.
    #[schema(example = "desk")]
    pub kind: String,
    /// The amenities that a desk must have.
    pub features: Vec<String>,
    /// From when, in the space's local time.
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// Until when, in the space's local time.
    #[schema(format = DateTime)]
    pub ends_at: String,
    /// The space's IANA time zone.
    pub time_zone: String,
    /// Whether the desk is only held until it is confirmed.
    pub hold: bool,
    /// Whether another booking that the user has at that time is to move to the desk.
    pub move_booking: bool,
    /// The position, from 1, among the entries that may want the same desk at an overlapping time.
    pub position: usize,
    /// `waiting`, or `held` where something waits to be confirmed.
    #[schema(example = "waiting")]
    pub status: String,
    /// The booking that is held.
    pub booking: Option<String>,
    /// Until when it has to be confirmed.
    #[schema(format = DateTime)]
    pub hold_expires_at: Option<String>,
    /// When it was made.
    #[schema(format = DateTime)]
    pub created_at: String,
    /// The booking's title.
    pub title: Option<String>,
    /// The booking's description; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// The people to invite. They have not been told yet.
    pub attendees: Vec<WaitAttendeeBody>,
}

/// A person whom the booking of a waitlist entry will invite.
#[derive(Debug, Serialize, ToSchema)]
pub struct WaitAttendeeBody {
    /// The address, as it was given. Only staff see that of a member who was picked by name.
    pub email: Option<String>,
    /// The name, as it was given.
    pub name: Option<String>,
}

impl WaitAttendeeBody {
    fn show(person: &Person) -> Self {
        Self {
            email: person.email.clone().map(String::from),
            name: person.name.clone().map(String::from),
        }
    }
}

impl WaitRequest {
    pub fn parse(&self) -> Result<NewWait, Failure> {
        let mut fields = Fields::new();
        let target = self.parse_target(&mut fields);

        let mut features = BTreeSet::new();
        for (number, text) in self.features.iter().enumerate() {
            if let Some(feature) = fields.amenity(&format!("/features/{number}"), text) {
                features.insert(feature);
            }
        }
        let why = format!("a desk has at most {MAX_FEATURES} features");
        fields.check_length("/features", self.features.len(), 0..=MAX_FEATURES, why);

        let kind = self.kind.as_deref().and_then(|text| fields.parse("/kind", text));
        let starts_at = fields.instant("/starts_at", &self.starts_at);
        let ends_at = optional(self.ends_at.as_deref(), |text| fields.instant("/ends_at", text));
        let user = optional(self.user.as_deref(), |text| fields.parse("/user", text));

        let wait = fields.finish_with(|| {
            Some(NewWait {
                user: user?,
                wanted: target?,
                features,
                kind,
                starts_at: starts_at?,
                ends_at: ends_at?,
                hold: self.hold,
                moves_booking: self.move_booking,
                answers: self.answers.clone(),
                info: NewInfo::default(),
            })
        })?;

        let meeting = parse_meeting(self.description.as_deref(), &self.attendees)?;
        let title = parse_title(self.title.as_deref())?;
        Ok(NewWait { info: NewInfo { title, ..meeting }, ..wait })
    }

    /// Parses the desk, zone or hall to wait for.
    fn parse_target(&self, fields: &mut Fields) -> Option<WaitTarget> {
        match (&self.desk, &self.zone, &self.hall) {
            (Some(desk), None, None) => fields.parse("/desk", desk).map(WaitTarget::Desk),
            (None, Some(zone), None) => fields.parse("/zone", zone).map(WaitTarget::Zone),
            (None, None, Some(hall)) => fields.parse("/hall", hall).map(WaitTarget::Hall),
            _ => {
                let why = "name exactly one of desk, zone and hall";
                fields.refuse("", "one_of", why);
                None
            }
        }
    }
}

impl WaitBody {
    pub fn show(waiting: &WaitlistPosition) -> Self {
        let WaitlistPosition { wait, position, time_zone, details } = waiting;
        let interval = wait.placements.interval();
        let status = if wait.held.is_some() { "held" } else { "waiting" };

        Self {
            id: wait.id.to_string(),
            user: wait.user.to_string(),
            space: wait.space.to_string(),
            hall: wait.wanted.hall.to_string(),
            zone: wait.wanted.zone.map(|zone| zone.to_string()),
            desk: wait.wanted.desk.map(|desk| desk.to_string()),
            kind: wait.wanted.kind().name().to_owned(),
            features: wait.wanted.features.iter().map(ToString::to_string).collect(),
            starts_at: show_instant(interval.starts(), time_zone),
            ends_at: show_instant(interval.ends(), time_zone),
            time_zone: time_zone.to_string(),
            hold: wait.hold,
            move_booking: wait.moves_booking.is_some(),
            position: *position,
            status: status.to_owned(),
            booking: wait.held.map(|held| held.booking.to_string()),
            hold_expires_at: wait.held.map(|held| show_instant(held.until, time_zone)),
            created_at: show_instant(wait.created_at, time_zone),
            title: details.title.clone().map(String::from),
            description: details.description.clone().map(String::from),
            attendees: details.attendees.iter().map(WaitAttendeeBody::show).collect(),
        }
    }
}
