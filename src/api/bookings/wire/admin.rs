//! Request and response bodies of the staff's booking list, bulk cancel and import.

use std::collections::BTreeSet;

use mesto_booking::{
    Interval, bookings::bulk_cancel::MAX_BULK_CANCEL_DESKS, command::MAX_IMPORT_ROWS, ids::DeskId,
};
use mesto_service::{
    Failure,
    bookings::{
        booking_list::{BulkCancelled, ListedBooking, NewBulkCancel},
        import::{ImportLine, Imported},
    },
};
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
    #[must_use]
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
        if self.desks.len() > MAX_BULK_CANCEL_DESKS {
            let why = format!("name at most {MAX_BULK_CANCEL_DESKS} desks, or a hall or a zone");
            fields.refuse("/desks", "out_of_range", why);
        }
        let bounded = self.desks.iter().take(MAX_BULK_CANCEL_DESKS).enumerate();
        let desks: Option<BTreeSet<DeskId>> =
            bounded.map(|(number, desk)| fields.parse(&format!("/desks/{number}"), desk)).collect();
        // `resume_at` comes back as it was given, to the millisecond.
        let starts_at = fields.bound("/starts_at", &self.starts_at);
        let ends_at = fields.instant("/ends_at", &self.ends_at);
        let interval = starts_at.zip(ends_at).and_then(|(starts_at, ends_at)| {
            Interval::new(starts_at, ends_at)
                .map_err(|error| fields.refuse("/ends_at", "out_of_range", error))
                .ok()
        });
        let hall = match &self.hall {
            Some(text) => fields.parse("/hall", text).map(Some),
            None => Some(None),
        };
        let zone = match &self.zone {
            Some(text) => fields.parse("/zone", text).map(Some),
            None => Some(None),
        };
        let notice = match &self.notice {
            Some(text) => fields.text("/notice", text).map(Some),
            None => Some(None),
        };
        let all = desks.zip(interval).zip(hall.zip(zone)).zip(notice);
        fields.finish(all.map(|(((desks, interval), (hall, zone)), notice)| NewBulkCancel {
            space: self.space.clone(),
            interval,
            hall,
            zone,
            desks,
            notice,
            block: self.block,
        }))
    }
}

impl BulkCancelBody {
    #[must_use]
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
        let rows = self.bookings.iter().enumerate().map(|(number, item)| {
            let at = format!("/bookings/{number}");
            let desk = fields.parse(&format!("{at}/desk"), &item.desk);
            let starts_at = fields.instant(&format!("{at}/starts_at"), &item.starts_at);
            let ends_at = optional(item.ends_at.as_deref(), |text| {
                fields.instant(&format!("{at}/ends_at"), text)
            });
            Some(ImportLine {
                user: item.user.clone(),
                desk: desk?,
                starts_at: starts_at?,
                ends_at: ends_at?,
            })
        });
        let rows: Option<Vec<ImportLine>> = rows.collect();
        fields.finish(rows)
    }
}

impl ImportBody {
    #[must_use]
    pub fn show(imported: &Imported) -> Self {
        let rows = imported.first_refusals.iter();
        let rows =
            rows.map(|(row, refusal)| RefusedRow { row: *row, code: refusal.code().to_owned() });
        Self {
            accepted: imported.accepted,
            refused: imported.refused,
            first_refusals: rows.collect(),
        }
    }
}
