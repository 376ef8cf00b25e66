//! The rules that a zone or a room has in place of inherited ones, in requests and responses.

use mesto_booking::model::{
    Desk, Length, Lengths, MAX_GUESTS_PER_MEMBER, RoomLimits, Rules, ZoneRules,
};
use mesto_booking::values::{Added, AddedChange, Change, LocalDate};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa::openapi::{ObjectBuilder, OneOfBuilder, Type};

use super::{
    closures::{ClosureBody, parse_closures},
    hours::{HoursBody, parse_hours, show_hours},
    rules::{CheckInBody, given},
};
use crate::{
    meetings::wire::question::{QuestionBody, parse_questions},
    wire::Fields,
};

/// Declares a body with the limits that both zones and rooms can set, and with further fields.
macro_rules! own_rules {
    ($(#[$meta:meta])* $name:ident { $($further:tt)* }) => {
        $(#[$meta])*
        #[derive(Debug, Clone, Default, Deserialize, Serialize, ToSchema)]
        #[serde(deny_unknown_fields, default)]
        pub struct $name {
            /// As the space's.
            #[serde(skip_serializing_if = "Change::is_keep")]
            #[schema(value_type = Option<u16>, minimum = 1)]
            pub longest_minutes: Change<u16>,
            /// As the space's.
            #[serde(skip_serializing_if = "Change::is_keep")]
            #[schema(value_type = Option<u16>, minimum = 1)]
            pub shortest_minutes: Change<u16>,
            /// As the space's.
            #[serde(skip_serializing_if = "Change::is_keep")]
            #[schema(value_type = Option<u16>, minimum = 1)]
            pub longest_slots: Change<u16>,
            /// As the space's.
            #[serde(skip_serializing_if = "Change::is_keep")]
            #[schema(value_type = Option<u16>, minimum = 1)]
            pub shortest_slots: Change<u16>,
            /// The most hours of one user here on one date. They count towards no other daily limit. It stays if it is left
            /// out, and 0 is the inherited limit.
            #[serde(skip_serializing_if = "Change::is_keep")]
            #[schema(value_type = Option<u16>)]
            pub hours_per_day: Change<u16>,
            /// As the space's.
            #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
            #[schema(value_type = u32, required = false, maximum = 44640)]
            pub minimum_notice_minutes: Option<u32>,
            /// As the space's.
            #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
            #[schema(value_type = u32, required = false, maximum = 44640)]
            pub cancel_notice_minutes: Option<u32>,
            /// As the space's.
            #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
            #[schema(value_type = u16, required = false, maximum = 1440)]
            pub buffer_minutes: Option<u16>,
            /// As the space's.
            #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
            #[schema(value_type = Option<CheckInBody>)]
            pub check_in: Option<Option<CheckInBody>>,
            $($further)*
        }

        impl $name {
            pub fn limits(&self) -> RoomLimits {
                RoomLimits {
                    lengths: Lengths {
                        longest: Length::new(self.longest_slots, self.longest_minutes),
                        shortest: Length::new(self.shortest_slots, self.shortest_minutes),
                    },
                    hours_per_day: AddedChange(self.hours_per_day),
                    minimum_notice_minutes: self.minimum_notice_minutes,
                    cancel_notice_minutes: self.cancel_notice_minutes,
                    buffer_minutes: self.buffer_minutes,
                    check_in: self.check_in.map(|rule| rule.map(CheckInBody::parse)),
                }
            }

            /// With a slot length, each length is shown both ways. Without, it is as stored.
            fn of_limits(rules: &ZoneRules, slot_minutes: Option<u16>) -> Self {
                let lengths = slot_minutes.map_or(rules.lengths, |slot| rules.lengths.shown(slot));
                let mut body = Self::default();
                body.longest_minutes = *lengths.longest.minutes;
                body.shortest_minutes = *lengths.shortest.minutes;
                body.longest_slots = lengths.longest.slots;
                body.shortest_slots = lengths.shortest.slots;
                body.hours_per_day = *rules.hours_per_day;
                body.minimum_notice_minutes = rules.minimum_notice_minutes;
                body.cancel_notice_minutes = rules.cancel_notice_minutes;
                body.buffer_minutes = rules.buffer_minutes;
                body.check_in = rules.check_in.map(|rule| rule.map(CheckInBody::show));
                body
            }
        }
    };
}

own_rules! {
    /// The limits that a room has in place of those of its zone or space. One that is left out is inherited; `null`, where it is
    /// taken, lifts the inherited limit.
    RoomRulesBody {}
}

own_rules! {
    /// The rules that a zone has instead of its space's. One that is left out is the space's; `null`, where it is taken, lifts
    /// the space's limit.
    ZoneRulesBody {
        /// As the space's.
        #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
        #[schema(value_type = u16, required = false, maximum = 366)]
        pub days_ahead: Option<u16>,
        /// The most bookings of one user in this zone that have not ended. They do not count towards the space's limit.
        #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
        #[schema(value_type = Option<u16>)]
        pub open_bookings_per_user: Option<Option<u16>>,
        /// The most hours of one user in this zone in a week. They do not count towards the space's limit.
        #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
        #[schema(value_type = Option<u16>)]
        pub hours_per_week: Option<Option<u16>>,
        /// Described by [`guests_schema`].
        #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
        #[schema(schema_with = guests_schema)]
        pub guests_per_member: Option<Option<u16>>,
        /// The length of the zone's slots; 1440 is from opening to closing. It too stays as it is if it is left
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
}

/// A zone's `guests_per_member`. Only a request may have `null`, because released clients expect a
/// number in a response.
fn guests_schema() -> OneOfBuilder {
    let number = ObjectBuilder::new()
        .schema_type(Type::Integer)
        .minimum(Some(0))
        .maximum(Some(MAX_GUESTS_PER_MEMBER));
    let inherited = ObjectBuilder::new().schema_type(Type::Null).write_only(true);

    OneOfBuilder::new().item(number).item(inherited).description(Some(
        "As the space's. The member's guests in the whole space count towards it. It stays as it is \
         if it is left out; `null` is the space's.",
    ))
}

impl RoomRulesBody {
    /// Parses the `rules` of the desk at the pointer `at`.
    pub fn parse(&self, fields: &mut Fields, at: &str) -> RoomLimits {
        let rules = self.limits().overlay(Rules::default());
        let Err(invalid) = rules.validate() else {
            return self.limits();
        };
        fields.refuse(&format!("{at}/rules/{}", rules.field_of(invalid)), "out_of_range", invalid);
        RoomLimits::default()
    }

    /// `None` unless the desk is a room with limits of its own.
    pub fn show(desk: &Desk, slot_minutes: Option<u16>) -> Option<Self> {
        let limits = desk.room()?.limits.get()?;
        Some(Self::of_limits(&limits.over(ZoneRules::default()), slot_minutes))
    }
}

impl ZoneRulesBody {
    pub fn parse(&self, fields: &mut Fields, at: &str, today: LocalDate) -> Option<ZoneRules> {
        let opening_hours = match &self.opening_hours {
            Some(hours) => Some(parse_hours(fields, &format!("{at}/opening_hours"), hours)?),
            None => None,
        };
        let closures = match &self.closures {
            Some(closures) => {
                Some(parse_closures(fields, &format!("{at}/closures"), closures, today)?)
            }
            None => None,
        };

        let questions = self.questions.as_ref().map(|own| {
            own.as_ref().map(|list| parse_questions(fields, &format!("{at}/questions"), list))
        });

        let rules = ZoneRules {
            days_ahead: self.days_ahead,
            open_bookings_per_user: self.open_bookings_per_user,
            hours_per_week: self.hours_per_week,
            guests_per_member: Added(self.guests_per_member.flatten()),
            slot_minutes: Added(self.slot_minutes),
            book_running_slot: Added(self.book_running_slot),
            approval: Added(self.approval),
            public_requests: Added(self.public_requests),
            questions: Added(questions),
            opening_hours,
            closures,
            ..self.limits().over(ZoneRules::default())
        };

        if let Err(invalid) = rules.validate() {
            let field = rules.overlay(Rules::default()).field_of(invalid);
            fields.refuse(&format!("{at}/{field}"), "out_of_range", invalid);
            return None;
        }
        Some(rules)
    }

    pub fn show(rules: &ZoneRules, space_slot_minutes: Option<u16>) -> Self {
        let slot_minutes = space_slot_minutes.map(|slot| rules.own_slot_minutes().unwrap_or(slot));
        let closures = rules.closures.as_ref();
        Self {
            days_ahead: rules.days_ahead,
            open_bookings_per_user: rules.open_bookings_per_user,
            hours_per_week: rules.hours_per_week,
            guests_per_member: rules.guests_per_member.map(Some),
            slot_minutes: rules.slot_minutes.get(),
            book_running_slot: rules.book_running_slot.get(),
            approval: rules.approval.get(),
            public_requests: rules.public_requests.get(),
            questions: rules.own_questions().map(|own| Some(QuestionBody::show_all(own))),
            opening_hours: rules.opening_hours.as_ref().map(show_hours),
            closures: closures.map(|closures| closures.iter().map(ClosureBody::show).collect()),
            ..Self::of_limits(rules, slot_minutes)
        }
    }
}
