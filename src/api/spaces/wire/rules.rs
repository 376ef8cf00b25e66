//! The booking rules and the time zone of a space, in requests and responses.

use mesto_booking::model::{CheckIn, Length, Lengths, Question, Rules, SpaceDetails};
use mesto_booking::values::{Added, Change, TimeZoneName};
use mesto_service::shared::schedule::known_zone;
use mesto_service::use_cases::OptionalSetting;
use serde::{Deserialize, Deserializer, Serialize};
use utoipa::ToSchema;

use crate::{
    meetings::wire::question::{QuestionBody, parse_questions},
    wire::Fields,
};

/// The booking rules in a space.
#[derive(Debug, Clone, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub struct RulesBody {
    /// How long before its start a booking must be made.
    #[schema(maximum = 44640)]
    pub minimum_notice_minutes: u32,
    /// How many days ahead of today one may book.
    #[schema(maximum = 366)]
    pub days_ahead: u16,
    /// The longest booking. It is rounded down to whole slots, but one slot can always be booked.
    #[serde(skip_serializing_if = "Change::is_keep")]
    #[schema(value_type = Option<u16>, minimum = 1)]
    pub longest_minutes: Change<u16>,
    /// The shortest booking. It is rounded up to whole slots.
    #[serde(skip_serializing_if = "Change::is_keep")]
    #[schema(value_type = Option<u16>, minimum = 1)]
    pub shortest_minutes: Change<u16>,
    /// The longest booking as a count of slots. If a request has it both ways, the one that it changes wins.
    #[serde(skip_serializing_if = "Change::is_keep")]
    #[schema(value_type = Option<u16>)]
    pub longest_slots: Change<u16>,
    /// The most bookings of one user that have not ended.
    pub open_bookings_per_user: Option<u16>,
    /// The most hours of one user on one local date. It stays if it is left out; `null` removes it.
    #[serde(skip_serializing_if = "Change::is_keep")]
    #[schema(value_type = Option<u16>)]
    pub hours_per_day: Change<u16>,
    /// The most hours of one user on one local date in all rooms together, whatever their own limits are. It stays if it is left
    /// out; `null` removes it.
    #[serde(skip_serializing_if = "Change::is_keep")]
    #[schema(value_type = Option<u16>)]
    pub room_hours_per_day: Change<u16>,
    /// The most hours of one user in a week.
    pub hours_per_week: Option<u16>,
    /// The most bookings for guests that one member can have at a time. With 0, only staff book for guests. If left out, a
    /// new space has 0 and an existing one keeps its value.
    #[serde(deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = u16, required = false, maximum = 100)]
    pub guests_per_member: Option<u16>,
    /// The shortest booking as a count of slots, likewise.
    #[serde(skip_serializing_if = "Change::is_keep")]
    #[schema(value_type = Option<u16>, minimum = 1)]
    pub shortest_slots: Change<u16>,
    /// How long a desk stays empty between the bookings of two people. One person's bookings may touch.
    #[schema(maximum = 1440)]
    pub buffer_minutes: u16,
    /// How long before its start a booking can still be cancelled, or moved away, by its user; administrators may until it
    /// starts.
    #[schema(maximum = 44640)]
    pub cancel_notice_minutes: u32,
    /// The check-in window; `null` if no check-in is required.
    pub check_in: Option<CheckInBody>,
    /// Whether members may book the slot that is running; staff always may. If left out, a new space has `false` and an existing
    /// one keeps its value.
    #[serde(deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = bool, required = false)]
    pub book_running_slot: Option<bool>,
    /// Whether a booking that is released as a no-show still counts against allowances. If left out, a new space has `false` and an
    /// existing one keeps its value. A response has it only if it is `true`.
    #[serde(deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = bool, required = false)]
    pub charge_no_shows: Option<bool>,
    /// Whether staff must approve the bookings of members. It stays if it is left out, as do the next two, and a response has each only
    /// if it is set.
    #[serde(deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = bool, required = false)]
    pub approval: Option<bool>,
    /// Whether people without an account may ask for the rooms.
    #[serde(deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = bool, required = false)]
    pub public_requests: Option<bool>,
    /// The questions that a booking answers.
    #[serde(deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Vec<QuestionBody>, required = false, max_items = 5)]
    pub questions: Option<Vec<QuestionBody>>,
}

/// The check-in rule. A user who does not check in in time loses the desk.
#[derive(Debug, Clone, Copy, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CheckInBody {
    /// How many minutes before the start check-in opens.
    #[schema(maximum = 1440)]
    pub opens_minutes_before: u16,
    /// How long after its start the desk is free again if nobody came; at its end at the latest.
    #[schema(minimum = 1, maximum = 1440)]
    pub release_minutes_after: u16,
}

impl CheckInBody {
    pub(super) fn parse(self) -> CheckIn {
        CheckIn {
            opens_minutes_before: self.opens_minutes_before,
            release_minutes_after: self.release_minutes_after,
        }
    }

    pub(super) fn show(rule: CheckIn) -> Self {
        Self {
            opens_minutes_before: rule.opens_minutes_before,
            release_minutes_after: rule.release_minutes_after,
        }
    }
}

impl Default for RulesBody {
    fn default() -> Self {
        Self {
            guests_per_member: None,
            book_running_slot: None,
            hours_per_day: Change::Keep,
            room_hours_per_day: Change::Keep,
            ..Self::of(&Rules::default(), &[], Lengths::default())
        }
    }
}

impl RulesBody {
    /// The rules that the request leaves out and that keep their values, because older clients do
    /// not know them.
    pub(super) fn left_out(&self) -> impl Iterator<Item = OptionalSetting> + use<> {
        let rules = [
            (OptionalSetting::GuestsPerMember, self.guests_per_member.is_none()),
            (OptionalSetting::RunningSlot, self.book_running_slot.is_none()),
            (OptionalSetting::ChargeNoShows, self.charge_no_shows.is_none()),
            (OptionalSetting::HoursPerDay, self.hours_per_day.is_keep()),
            (OptionalSetting::RoomHoursPerDay, self.room_hours_per_day.is_keep()),
            (OptionalSetting::Approval, self.approval.is_none()),
            (OptionalSetting::PublicRequests, self.public_requests.is_none()),
            (OptionalSetting::Questions, self.questions.is_none()),
        ];
        rules.into_iter().filter(|(_, is_left_out)| *is_left_out).map(|(setting, _)| setting)
    }

    pub(super) fn questions(&self, fields: &mut Fields) -> Added<8, Vec<Question>> {
        let list = self.questions.as_deref().unwrap_or_default();
        let questions = parse_questions(fields, "/rules/questions", list);
        Added(if questions.is_empty() { None } else { Some(questions) })
    }

    pub(super) const fn lengths(&self) -> Lengths {
        Lengths {
            longest: Length::new(self.longest_slots, self.longest_minutes),
            shortest: Length::new(self.shortest_slots, self.shortest_minutes),
        }
    }

    /// Converts all rules but the questions and the lengths. An `Added` rule is stored only if it
    /// is switched on.
    pub(super) fn parse(&self) -> Rules {
        Rules {
            minimum_notice_minutes: self.minimum_notice_minutes,
            days_ahead: self.days_ahead,
            open_bookings_per_user: self.open_bookings_per_user,
            hours_per_week: self.hours_per_week,
            guests_per_member: Added(self.guests_per_member.filter(|max| *max > 0)),
            hours_per_day: Added(self.hours_per_day.value()),
            room_hours_per_day: Added(self.room_hours_per_day.value()),
            buffer_minutes: self.buffer_minutes,
            cancel_notice_minutes: self.cancel_notice_minutes,
            check_in: self.check_in.map(CheckInBody::parse),
            book_running_slot: Added(self.book_running_slot.filter(|may| *may)),
            charge_no_shows: Added((self.charge_no_shows == Some(true)).then_some(())),
            approval: Added((self.approval == Some(true)).then_some(())),
            public_requests: Added((self.public_requests == Some(true)).then_some(())),
            ..Rules::default()
        }
    }

    pub fn show(details: &SpaceDetails) -> Self {
        let lengths = details.rules.lengths().shown(details.slot_minutes);
        Self::of(&details.rules, details.questions(), lengths)
    }

    pub(super) fn of(rules: &Rules, questions: &[Question], lengths: Lengths) -> Self {
        Self {
            minimum_notice_minutes: rules.minimum_notice_minutes,
            days_ahead: rules.days_ahead,
            longest_minutes: *lengths.longest.minutes,
            shortest_minutes: *lengths.shortest.minutes,
            longest_slots: lengths.longest.slots,
            open_bookings_per_user: rules.open_bookings_per_user,
            hours_per_week: rules.hours_per_week,
            guests_per_member: Some(rules.guests_per_member.unwrap_or(0)),
            shortest_slots: lengths.shortest.slots,
            hours_per_day: Change::to(*rules.hours_per_day),
            room_hours_per_day: Change::to(*rules.room_hours_per_day),
            buffer_minutes: rules.buffer_minutes,
            cancel_notice_minutes: rules.cancel_notice_minutes,
            check_in: rules.check_in.map(CheckInBody::show),
            book_running_slot: Some(rules.book_running_slot.get() == Some(true)),
            charge_no_shows: rules.charge_no_shows.map(|()| true),
            approval: rules.approval.map(|()| true),
            public_requests: rules.public_requests.map(|()| true),
            questions: (!questions.is_empty()).then(|| QuestionBody::show_all(questions)),
        }
    }
}

/// A space's time zone, as the time-zone data spells it.
pub(super) fn parse_time_zone(fields: &mut Fields, text: &str) -> Option<TimeZoneName> {
    let named = fields.text("/time_zone", text)?;
    let known = known_zone(&named);
    if known.is_none() {
        let why = "there is no such IANA time zone; write it like Europe/Berlin";
        fields.refuse("/time_zone", "unknown_time_zone", why);
    }
    known
}

/// Deserializes a member that is present as `Some`, even if it is `null`. With `#[serde(default)]`,
/// only a member that is left out is `None`.
pub(crate) fn given<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    member: D,
) -> Result<Option<T>, D::Error> {
    T::deserialize(member).map(Some)
}
