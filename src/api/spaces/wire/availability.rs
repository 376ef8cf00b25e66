//! The response body of availability: the free slots of each desk on one day.

use mesto_booking::model::Desk;
use mesto_service::shared::Slot;
use mesto_service::use_cases::{Availability, TimePrice, TimePrices};
use serde::Serialize;
use utoipa::ToSchema;

use super::SpaceSummary;
use crate::wire::show_instant;

/// Availability on one local day.
#[derive(Debug, Serialize, ToSchema)]
pub struct AvailabilityBody {
    /// The space.
    pub space: SpaceSummary,
    /// The local date.
    #[schema(example = "2026-03-02")]
    pub date: String,
    /// In whose local time.
    pub time_zone: String,
    /// The slots that have not started, in order of start. Those of zones with their own hours or slot length may overlap
    /// others.
    pub slots: Vec<SlotBody>,
    /// Desks with a free slot.
    pub desks: Vec<FreeDeskBody>,
}

/// A slot.
#[derive(Debug, Serialize, ToSchema)]
pub struct SlotBody {
    /// From when.
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// Until when.
    #[schema(format = DateTime)]
    pub ends_at: String,
    /// The local start.
    #[schema(example = "09:00")]
    pub local: String,
}

/// A desk with a free slot.
#[derive(Debug, Serialize, ToSchema)]
pub struct FreeDeskBody {
    /// Its id.
    pub desk: String,
    /// Its label.
    pub label: String,
    /// The hall's id.
    pub hall: String,
    /// The zone's id, if it has one.
    pub zone: Option<String>,
    /// Its amenities.
    pub features: Vec<String>,
    /// `desk`, `room` or `parking`.
    #[schema(example = "desk")]
    pub kind: String,
    /// How many people it is for, if that is set.
    pub capacity: Option<u16>,
    /// The free slots, as zero-based indexes into `slots`.
    pub free: Vec<usize>,
    /// The rate for an outside customer on that date; left out without a price.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate: Option<DeskRateBody>,
}

/// The price of an hour or a day.
#[derive(Debug, Serialize, ToSchema)]
pub struct DeskRateBody {
    /// The net price, as a decimal string.
    #[schema(example = "20.00")]
    pub amount: String,
    /// The code of its currency; `null` until the owner names one.
    #[schema(example = "EUR")]
    pub currency: Option<String>,
    /// `hours` or `days`, of which it is the price of one.
    #[schema(example = "hours")]
    pub unit: String,
    /// The most that the hours of one booking cost on one date; left out without a cap.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "120.00")]
    pub day_amount: Option<String>,
}

impl DeskRateBody {
    fn show(TimePrice { unit, amount, day_amount, currency }: TimePrice) -> Self {
        Self {
            day_amount: day_amount.map(|cap| currency.text(cap)),
            amount: currency.text(amount),
            currency: currency.code().map(str::to_owned),
            unit: unit.name().to_owned(),
        }
    }
}

impl AvailabilityBody {
    pub fn show(availability: &Availability, prices: Option<&TimePrices>, date: String) -> Self {
        let space = &availability.whole.space;
        let zone = &space.details.time_zone;

        let slot = |slot: &Slot| SlotBody {
            starts_at: show_instant(slot.interval.starts(), zone),
            ends_at: show_instant(slot.interval.ends(), zone),
            local: slot.local(),
        };
        let desk = |(desk, free): (&Desk, &[usize])| FreeDeskBody {
            desk: desk.id.to_string(),
            label: desk.label.to_string(),
            hall: desk.hall.to_string(),
            zone: desk.zone.map(|zone| zone.to_string()),
            features: desk.features.iter().map(ToString::to_string).collect(),
            kind: desk.kind().name().to_owned(),
            capacity: desk.capacity.get(),
            free: free.to_vec(),
            rate: prices.and_then(|prices| prices.of_desk(desk)).map(DeskRateBody::show),
        };

        Self {
            date,
            time_zone: zone.to_string(),
            slots: availability.slots.iter().map(slot).collect(),
            desks: availability.desks().map(desk).collect(),
            space: SpaceSummary::show(space),
        }
    }
}
