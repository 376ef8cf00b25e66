//! Itemised rows: the bookings that make up a line of a statement.

use serde::{Deserialize, Serialize};

use super::line::{Item, Line};
use crate::model::{DeskKinds, Unit};
use crate::values::{Added, BookingId, Code, Interval, Label, LocalDate, Slug, SpaceId};

/// Rows are stored in parts, so that a booking that becomes anonymous rewrites only a few.
pub(crate) const ROWS_PER_VALUE: usize = 16;

/// The part of one booking that counts on one line. It names no person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    pub item: Item,
    pub kinds: DeskKinds,
    pub unit: Unit,
    /// Minutes or days, as in the line.
    pub used: u32,
    pub overage: u32,
    pub booking: BookingId,
    pub date: LocalDate,
    pub interval: Interval,
    pub place: Place,
    pub charge_percent: Option<u16>,
    pub is_no_show: bool,
    /// The [price key](Line::price_key) of the time that is paid for, if it has any.
    pub price_key: Added<12, u64>,
}

/// A desk as a statement names it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Place {
    pub space: SpaceId,
    pub slug: Slug,
    pub label: Label,
    pub code: Option<Code>,
}

impl Row {
    /// Whether it counts on a line of the same payer.
    pub fn is_of(&self, line: &Line) -> bool {
        line.corrects.is_none()
            && (self.item, self.kinds, Some(self.unit)) == (line.item, line.kinds, line.unit)
    }
}
