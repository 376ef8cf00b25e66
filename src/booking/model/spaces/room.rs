//! Room details: a description, a photo, and the room's own rules.
//!
//! The rules are the room's and not those of a new zone, because plans, teams and quotas name
//! zones: opening one room to the public must not take it out of theirs. The description is short,
//! so that it can lie in the record that each booking of the room reads.

use serde::{Deserialize, Serialize};

use super::lengths::Lengths;
use super::rules::{CheckIn, Rules, ZoneRules};
use crate::model::{ImageId, Invalid};
use crate::values::{Added, AddedChange, Change, RoomDescription};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Room {
    pub description: Option<RoomDescription>,
    pub photo: Option<ImageId>,
    /// In place of [`Rules::approval`](super::rules::Rules::approval) of its zone or space.
    pub approval: Option<bool>,
    /// In place of [`Rules::public_requests`](super::rules::Rules::public_requests) of its zone or
    /// space.
    pub public_requests: Option<bool>,
    /// The weight of its hours in a charge. It is never 100 if it is set.
    pub charge_percent: Added<10, u16>,
    /// Set if it has any limit of its own.
    pub limits: Added<11, RoomLimits>,
}

/// The limits that a room has in place of those of its zone or space. Each means what it does in
/// [`ZoneRules`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomLimits {
    pub lengths: Lengths,
    pub minimum_notice_minutes: Option<u32>,
    pub cancel_notice_minutes: Option<u32>,
    pub buffer_minutes: Option<u16>,
    pub check_in: Option<Option<CheckIn>>,
    pub hours_per_day: AddedChange<12, u16>,
}

impl RoomLimits {
    /// A zone's rules, with these limits in place of its own.
    pub fn over(self, zone: ZoneRules) -> ZoneRules {
        ZoneRules {
            lengths: Lengths {
                longest: self.lengths.longest.or(zone.lengths.longest),
                shortest: self.lengths.shortest.or(zone.lengths.shortest),
            },
            hours_per_day: AddedChange(self.hours_per_day.or(*zone.hours_per_day)),
            minimum_notice_minutes: self.minimum_notice_minutes.or(zone.minimum_notice_minutes),
            cancel_notice_minutes: self.cancel_notice_minutes.or(zone.cancel_notice_minutes),
            buffer_minutes: self.buffer_minutes.or(zone.buffer_minutes),
            check_in: self.check_in.or(zone.check_in),
            ..zone
        }
    }

    /// The rules of a room with these limits, which inherits the others.
    pub fn overlay(self, inherited: Rules) -> Rules {
        self.over(ZoneRules::default()).overlay(inherited)
    }
}

/// The largest weight of a room's hours.
pub const MAX_CHARGE_PERCENT: u16 = 1_000;

/// A change of a [`Room`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomChange {
    pub description: Change<RoomDescription>,
    pub photo: Change<ImageId>,
    pub approval: Change<bool>,
    pub public_requests: Change<bool>,
    pub charge_percent: Added<10, u16>,
    /// Replaces all of the room's own limits.
    pub limits: Added<11, RoomLimits>,
}

impl RoomChange {
    pub(crate) fn validate(&self) -> Result<(), Invalid> {
        if self.charge_percent.get() > Some(MAX_CHARGE_PERCENT) {
            return Err(Invalid::ChargePercent);
        }
        self.limits.unwrap_or_default().overlay(Rules::default()).validate()
    }
}

impl Room {
    /// Whether any rule at this room is its own.
    pub fn has_rules(&self) -> bool {
        self.approval.is_some() || self.public_requests.is_some() || self.limits.is_some()
    }

    /// A zone's rules, with the room's own in their place.
    pub(crate) fn rules_over(&self, zone: ZoneRules) -> ZoneRules {
        let mut rules = self.limits.unwrap_or_default().over(zone);
        rules.approval = Added(self.approval.map(Some).or(rules.approval.get()));
        rules.public_requests =
            Added(self.public_requests.map(Some).or(rules.public_requests.get()));
        rules
    }

    #[must_use]
    pub fn changed(&self, change: RoomChange) -> Self {
        let limits = change.limits.or(self.limits.get());
        Self {
            limits: Added(limits.filter(|limits| *limits != RoomLimits::default())),
            description: change.description.applied_to(self.description.clone()),
            photo: change.photo.applied_to(self.photo),
            approval: change.approval.applied_to(self.approval),
            public_requests: change.public_requests.applied_to(self.public_requests),
            charge_percent: Added(
                change
                    .charge_percent
                    .or(self.charge_percent.get())
                    .filter(|percent| *percent != 100),
            ),
        }
    }
}
