//! Request and response bodies of the staff's booking list, bulk cancel and import.

use std::collections::BTreeSet;

use mesto_booking::Interval;
use mesto_booking::model::{MAX_BULK_CANCEL_DESKS, MAX_IMPORT_ROWS};
use mesto_booking::values::DeskId;
use mesto_service::Failure;
use mesto_service::shared::ListedBooking;
use mesto_service::use_cases::{BulkCancelled, ImportLine, Imported, NewBulkCancel};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::booking::{BookingBody, optional};
use crate::wire::{Fields, show_instant};

/// A booking with its user.
#[derive(Debug, Serialize, ToSchema)]
pub struct ListedBookingBody {
    /// The booking.
    #[serde(flatten)]
    pub booking: BookingBody,
    /// The user's email address; `null` once erased.
    pub user_email: Option<String>,
    /// The user's display name.
    pub user_name: Option<String>,
}

impl ListedBookingBody {
    pub fn show(listed: &ListedBooking) -> Self {
        let user = listed.user.as_ref();
        Self {
            booking: BookingBody::show(&listed.shown),
            user_email: user.and_then(|user| user.email.as_ref().map(ToString::to_string)),
            user_name: user.and_then(|user| user.display_name.as_ref().map(ToString::to_string)),
        }
    }
}

/// Bookings to cancel.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ClearingRequest)]
pub struct BulkCancelRequest {
    /// The space, by id or slug.
    #[schema(example = "nevsky", min_length = 1)]
    pub space: String,
    /// The start of the interval. Bookings that overlap it are cancelled.
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// The end of the interval, at most 400 days after its start.
    #[schema(format = DateTime)]
    pub ends_at: String,
    /// Only in this hall, by id.
    #[serde(default)]
    pub hall: Option<String>,
    /// Only at desks that are in this zone now, by id.
    #[serde(default)]
    pub zone: Option<String>,
    /// Only at these desks, by id; all desks if the list is empty.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub desks: Vec<String>,
    /// A message to the users whose bookings are cancelled.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 280)]
    pub notice: Option<String>,
    /// Whether the desks are blocked for the interval too, so that neither members nor the waitlist book them again. One call then
    /// cancels all.
    #[serde(default)]
    pub block: bool,
}

/// The result of a bulk cancel.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ClearedBody)]
pub struct BulkCancelBody {
    /// How many bookings were cancelled.
    pub cancelled: u32,
    /// Whether there may be more.
    pub more: bool,
    /// The `starts_at` for the next request, if there may be more.
    #[schema(format = DateTime)]
    pub resume_at: Option<String>,
}

impl BulkCancelRequest {
    pub fn parse(&self) -> Result<NewBulkCancel, Failure> {
        let mut fields = Fields::new();

        let why = format!("name at most {MAX_BULK_CANCEL_DESKS} desks, or a hall or a zone");
        fields.check_length("/desks", self.desks.len(), 0..=MAX_BULK_CANCEL_DESKS, why);

        let desks: Option<BTreeSet<DeskId>> = self
            .desks
            .iter()
            .take(MAX_BULK_CANCEL_DESKS)
            .enumerate()
            .map(|(number, desk)| fields.parse(&format!("/desks/{number}"), desk))
            .collect();

        let interval = self.parse_interval(&mut fields);
        let hall = optional(self.hall.as_deref(), |text| fields.parse("/hall", text));
        let zone = optional(self.zone.as_deref(), |text| fields.parse("/zone", text));
        let notice = optional(self.notice.as_deref(), |text| fields.text("/notice", text));

        fields.finish_with(|| {
            Some(NewBulkCancel {
                space: self.space.clone(),
                interval: interval?,
                hall: hall?,
                zone: zone?,
                desks: desks?,
                notice: notice?,
                block: self.block,
            })
        })
    }

    fn parse_interval(&self, fields: &mut Fields) -> Option<Interval> {
        // The start may have milliseconds, because a client sends `resume_at` back as it got it.
        let starts_at = fields.bound("/starts_at", &self.starts_at);
        let ends_at = fields.instant("/ends_at", &self.ends_at);

        Interval::new(starts_at?, ends_at?)
            .map_err(|error| fields.refuse("/ends_at", "out_of_range", error))
            .ok()
    }
}

impl BulkCancelBody {
    pub fn show(outcome: &BulkCancelled) -> Self {
        let resume_at = outcome.resume_at;
        Self {
            cancelled: outcome.cancelled,
            more: resume_at.is_some(),
            resume_at: resume_at.map(|at| show_instant(at, &outcome.time_zone)),
        }
    }
}

/// Bookings to import, all of one space.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportRequest {
    /// The space, by id or slug.
    #[schema(example = "nevsky")]
    pub space: String,
    /// At most 500.
    #[schema(min_items = 1, max_items = 500)]
    pub bookings: Vec<ImportItem>,
}

/// A booking to import.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportItem {
    /// The user, by id or email address.
    #[schema(min_length = 1)]
    pub user: String,
    /// The desk's id.
    #[schema(pattern = "^dsk_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub desk: String,
    /// From when.
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// Until when; one slot if left out.
    #[serde(default)]
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
}

/// The result of an import.
#[derive(Debug, Serialize, ToSchema)]
pub struct ImportBody {
    /// How many were booked.
    pub accepted: u32,
    /// How many were not.
    pub refused: u32,
    /// The first that were not.
    pub first_refusals: Vec<RefusedRow>,
}

/// A row that was not booked.
#[derive(Debug, Serialize, ToSchema)]
pub struct RefusedRow {
    /// Its number, from 0.
    pub row: u16,
    /// Why, as the code of a problem.
    #[schema(example = "slot_taken")]
    pub code: String,
}

impl ImportRequest {
    pub fn parse(&self) -> Result<Vec<ImportLine>, Failure> {
        let mut fields = Fields::new();
        if !(1..=MAX_IMPORT_ROWS).contains(&self.bookings.len()) {
            fields.refuse(
                "/bookings",
                "out_of_range",
                format!("a page has 1 to {MAX_IMPORT_ROWS} bookings"),
            );
        }

        // Parsing stops at the first invalid row.
        let lines: Option<Vec<ImportLine>> = self
            .bookings
            .iter()
            .enumerate()
            .map(|(number, item)| item.parse(&mut fields, &format!("/bookings/{number}")))
            .collect();
        fields.finish(lines)
    }
}

impl ImportItem {
    /// Parses the row at the JSON pointer `pointer`.
    fn parse(&self, fields: &mut Fields, pointer: &str) -> Option<ImportLine> {
        let desk = fields.parse(&format!("{pointer}/desk"), &self.desk);
        let starts_at = fields.instant(&format!("{pointer}/starts_at"), &self.starts_at);
        let ends_at = optional(self.ends_at.as_deref(), |text| {
            fields.instant(&format!("{pointer}/ends_at"), text)
        });

        Some(ImportLine {
            user: self.user.clone(),
            desk: desk?,
            starts_at: starts_at?,
            ends_at: ends_at?,
        })
    }
}

impl ImportBody {
    pub fn show(imported: &Imported) -> Self {
        let first_refusals = imported
            .first_refusals
            .iter()
            .map(|(row, refusal)| RefusedRow { row: *row, code: refusal.code().to_owned() })
            .collect();

        Self { accepted: imported.accepted, refused: imported.refused, first_refusals }
    }
}
