//! The limits that a room has of its own, in requests and responses.

use mesto_booking::model::{Desk, RoomLimits, Rules};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::rules::{CheckInBody, given};
use crate::wire::Fields;

/// The limits that a room has in place of those of its zone or space. One that is left out is inherited; `null`, where it is
/// taken, lifts the inherited limit.
#[derive(Debug, Clone, Copy, Default, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub struct RoomRulesBody {
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<u16>, minimum = 1)]
    pub longest_slots: Option<Option<u16>>,
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<u16>, minimum = 1)]
    pub shortest_slots: Option<Option<u16>>,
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
}

impl RoomRulesBody {
    /// Parses the `rules` of the desk at the pointer `at`.
    pub(super) fn parse(self, fields: &mut Fields, at: &str) -> RoomLimits {
        let limits = RoomLimits {
            longest_slots: self.longest_slots,
            shortest_slots: self.shortest_slots,
            minimum_notice_minutes: self.minimum_notice_minutes,
            cancel_notice_minutes: self.cancel_notice_minutes,
            buffer_minutes: self.buffer_minutes,
            check_in: self.check_in.map(|rule| rule.map(CheckInBody::parse)),
        };

        match limits.validate(Rules::default()) {
            Ok(()) => limits,
            Err(invalid) => {
                fields.refuse(&format!("{at}/rules/{}", invalid.field()), "out_of_range", invalid);
                RoomLimits::default()
            }
        }
    }

    /// `None` unless the desk is a room with limits of its own.
    pub(super) fn show(desk: &Desk) -> Option<Self> {
        let limits = desk.room()?.limits.get()?;
        Some(Self {
            longest_slots: limits.longest_slots,
            shortest_slots: limits.shortest_slots,
            minimum_notice_minutes: limits.minimum_notice_minutes,
            cancel_notice_minutes: limits.cancel_notice_minutes,
            buffer_minutes: limits.buffer_minutes,
            check_in: limits.check_in.map(|rule| rule.map(CheckInBody::show)),
        })
    }
}
