//! Request and response bodies of blocks.

use std::collections::BTreeSet;

use mesto_booking::Interval;
use mesto_booking::model::{BlockDraft, MAX_DESKS_PER_BLOCK};
use mesto_booking::values::DeskId;
use mesto_service::Failure;
use mesto_service::use_cases::{NewBlock, ShownBlock};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::wire::{Fields, show_instant};

/// Desks to block.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BlockRequest {
    /// The desks' ids, all of one space; their number times the days is at most 2048.
    #[schema(min_items = 1, max_items = 64, example = json!(["dsk_0000000002000"]))]
    pub desks: Vec<String>,
    /// From when.
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// Until when.
    #[schema(format = DateTime)]
    pub ends_at: String,
    /// The reason that is shown to users who try to book the desks.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 40)]
    pub reason: Option<String>,
    /// Whether bookings in the way that have not started are cancelled, at most 100 at once.
    #[serde(default)]
    #[schema(default = false)]
    pub cancel_bookings: bool,
}

/// Desks that cannot be booked for a while.
#[derive(Debug, Serialize, ToSchema)]
pub struct BlockBody {
    /// Its id.
    #[schema(example = "blk_0000000002000")]
    pub id: String,
    /// The space's id.
    pub space: String,
    /// The desks' ids.
    pub desks: Vec<String>,
    /// From when, in the space's local time.
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// Until when, in the space's local time.
    #[schema(format = DateTime)]
    pub ends_at: String,
    /// The reason that is shown to users who try to book the desks.
    pub reason: Option<String>,
    /// When it was made.
    #[schema(format = DateTime)]
    pub created_at: String,
}

/// A block that was made.
#[derive(Debug, Serialize, ToSchema)]
pub struct BlockMadeBody {
    /// The block.
    #[serde(flatten)]
    pub block: BlockBody,
    /// How many bookings were cancelled for it.
    pub bookings_cancelled: u32,
}

impl BlockRequest {
    pub fn parse(&self) -> Result<NewBlock, Failure> {
        let mut fields = Fields::new();
        let why = format!("a block has 1 to {MAX_DESKS_PER_BLOCK} desks");
        fields.check_length("/desks", self.desks.len(), 1..=MAX_DESKS_PER_BLOCK, why);
        let desks: Option<BTreeSet<DeskId>> = self
            .desks
            .iter()
            .take(MAX_DESKS_PER_BLOCK)
            .enumerate()
            .map(|(number, desk)| fields.parse(&format!("/desks/{number}"), desk))
            .collect();

        let starts_at = fields.instant("/starts_at", &self.starts_at);
        let ends_at = fields.instant("/ends_at", &self.ends_at);
        let interval = starts_at.zip(ends_at).and_then(|(starts_at, ends_at)| {
            Interval::new(starts_at, ends_at)
                .map_err(|error| fields.refuse("/ends_at", "out_of_range", error))
                .ok()
        });

        let reason = match &self.reason {
            Some(text) => fields.text("/reason", text).map(Some),
            None => Some(None),
        };

        let all = desks.zip(interval).zip(reason);
        fields.finish(all.map(|((desks, interval), reason)| NewBlock {
            draft: BlockDraft { desks, interval, reason },
            cancel_bookings: self.cancel_bookings,
        }))
    }
}

impl BlockBody {
    pub fn show(shown: &ShownBlock) -> Self {
        let ShownBlock { block, time_zone } = shown;
        Self {
            id: block.id.to_string(),
            space: block.space.to_string(),
            desks: block.desks.iter().map(ToString::to_string).collect(),
            starts_at: show_instant(block.interval.starts(), time_zone),
            ends_at: show_instant(block.interval.ends(), time_zone),
            reason: block.reason.as_ref().map(ToString::to_string),
            created_at: show_instant(block.created_at, time_zone),
        }
    }
}
