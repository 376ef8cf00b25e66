//! The rules that a zone has instead of its space's, in requests and responses.

use mesto_booking::model::ZoneRules;
use mesto_booking::values::Added;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    closures::{ClosureBody, parse_closures},
    hours::{HoursBody, parse_hours, show_hours},
    rules::{CheckInBody, given},
};
use crate::{
    meetings::wire::question::{QuestionBody, parse_questions},
    wire::Fields,
};

/// The rules that a zone has instead of its space's. One that is left out is the space's; `null`, where it is taken, lifts
/// the space's limit.
#[derive(Debug, Clone, Default, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub struct ZoneRulesBody {
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = u32, required = false, maximum = 44640)]
    pub minimum_notice_minutes: Option<u32>,
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = u16, required = false, maximum = 366)]
    pub days_ahead: Option<u16>,
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<u16>, minimum = 1)]
    pub longest_slots: Option<Option<u16>>,
    /// The most bookings of one user in this zone that have not ended. They do not count towards the space's limit.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<u16>)]
    pub open_bookings_per_user: Option<Option<u16>>,
    /// The most hours of one user in this zone in a week. They do not count towards the space's limit.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<u16>)]
    pub hours_per_week: Option<Option<u16>>,
    /// As the space's. The member's guests in the whole space count towards it.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = u16, required = false, maximum = 100)]
    pub guests_per_member: Option<u16>,
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<u16>, minimum = 1)]
    pub shortest_slots: Option<Option<u16>>,
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = u16, required = false, maximum = 1440)]
    pub buffer_minutes: Option<u16>,
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = u32, required = false, maximum = 44640)]
    pub cancel_notice_minutes: Option<u32>,
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<CheckInBody>)]
    pub check_in: Option<Option<CheckInBody>>,
    /// The length of the zone's slots; 1440 is from opening to closing. Unlike the other rules, it stays as it is if it is left
    /// out; `null` is the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<u16>, minimum = 15, maximum = 1440)]
    pub slot_minutes: Option<Option<u16>>,
    /// As the space's. It too stays as it is if it is left out; `null` is the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<bool>)]
    pub book_running_slot: Option<Option<bool>>,
    /// As the space's. It stays if it is left out, as do the next two; `null` is the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<bool>)]
    pub approval: Option<Option<bool>>,
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<bool>)]
    pub public_requests: Option<Option<bool>>,
    /// These questions, and not the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<Vec<QuestionBody>>, max_items = 5)]
    pub questions: Option<Option<Vec<QuestionBody>>>,
    /// When the zone is open, whenever the space is.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = BTreeMap<String, Vec<Vec<String>>>, required = false)]
    pub opening_hours: Option<HoursBody>,
    /// Dates on which the zone does not open: these, and not the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Vec<ClosureBody>, required = false)]
    pub closures: Option<Vec<ClosureBody>>,
}

impl ZoneRulesBody {
    pub(super) fn parse(&self, fields: &mut Fields, at: &str) -> Option<ZoneRules> {
        let opening_hours = match &self.opening_hours {
            Some(hours) => Some(parse_hours(fields, &format!("{at}/opening_hours"), hours)?),
            None => None,
        };
        let closures = match &self.closures {
            Some(closures) => Some(parse_closures(fields, &format!("{at}/closures"), closures)?),
            None => None,
        };

        let questions = self.questions.as_ref().map(|own| {
            own.as_ref().map(|list| parse_questions(fields, &format!("{at}/questions"), list))
        });

        let rules = ZoneRules {
            minimum_notice_minutes: self.minimum_notice_minutes,
            days_ahead: self.days_ahead,
            longest_slots: self.longest_slots,
            shortest_slots: self.shortest_slots,
            open_bookings_per_user: self.open_bookings_per_user,
            hours_per_week: self.hours_per_week,
            guests_per_member: Added(self.guests_per_member),
            buffer_minutes: self.buffer_minutes,
            cancel_notice_minutes: self.cancel_notice_minutes,
            check_in: self.check_in.map(|rule| rule.map(CheckInBody::parse)),
            slot_minutes: Added(self.slot_minutes),
            book_running_slot: Added(self.book_running_slot),
            approval: Added(self.approval),
            public_requests: Added(self.public_requests),
            questions: Added(questions),
            opening_hours,
            closures,
        };

        if let Err(invalid) = rules.validate() {
            let pointer = format!("{at}/{}", invalid.field());
            fields.refuse(&pointer, "out_of_range", invalid);
            return None;
        }
        Some(rules)
    }

    pub(super) fn show(rules: &ZoneRules) -> Self {
        let closures = rules.closures.as_ref();
        Self {
            minimum_notice_minutes: rules.minimum_notice_minutes,
            days_ahead: rules.days_ahead,
            longest_slots: rules.longest_slots,
            open_bookings_per_user: rules.open_bookings_per_user,
            hours_per_week: rules.hours_per_week,
            guests_per_member: rules.guests_per_member.get(),
            shortest_slots: rules.shortest_slots,
            buffer_minutes: rules.buffer_minutes,
            cancel_notice_minutes: rules.cancel_notice_minutes,
            check_in: rules.check_in.map(|rule| rule.map(CheckInBody::show)),
            slot_minutes: rules.slot_minutes.get(),
            book_running_slot: rules.book_running_slot.get(),
            approval: rules.approval.get(),
            public_requests: rules.public_requests.get(),
            questions: rules.own_questions().map(|own| Some(QuestionBody::show_all(own))),
            opening_hours: rules.opening_hours.as_ref().map(show_hours),
            closures: closures.map(|closures| closures.iter().map(ClosureBody::show).collect()),
        }
    }
}
