//! Old bookings, and the setting that makes them anonymous.
//!
//! `audit/retention.rs` checks the outcome.

use std::ops::RangeInclusive;

use mesto_booking::values::{DAY_MS, HOUR_MS};
use serde_json::json;

use super::{Client, FIRST_SLOT, instant};
use crate::http::Request;

/// How much earlier a cluster with a past opens: six weeks.
pub(crate) const PAST_MS: u64 = 42 * DAY_MS;
/// The values of the setting. The old bookings end 34 to 39 days before the faults begin, so some
/// values reach only a part.
pub(crate) const DAYS: RangeInclusive<u64> = 32..=37;
const FIRST: u64 = FIRST_SLOT - PAST_MS / HOUR_MS;

impl Client {
    /// Books a series and a group, and cancels a booking. The users are those that other clients
    /// use later.
    pub(crate) async fn book_the_past(mut self) -> Option<()> {
        let desk = self.clients.desks.lock().first()?.clone();
        let series = json!({"desk": &*desk, "starts_at": instant(FIRST), "rrule": "FREQ=DAILY;BYDAY=MO,TH,FR;COUNT=3"});
        self.write_there(Some(0), Request::new("POST", "/api/v1/bookings/series").body(series))
            .await?;
        let group = json!({"starts_at": instant(FIRST + 1), "seats": [{"desk": &*desk}]});
        self.write_there(Some(1), Request::new("POST", "/api/v1/bookings/group").body(group))
            .await?;
        let one = json!({"desk": &*desk, "starts_at": instant(FIRST + 2)});
        let booked =
            self.write_there(Some(0), Request::new("POST", "/api/v1/bookings").body(one)).await?;
        let cancel = format!("/api/v1/bookings/{}/cancel", booked.body["id"].as_str()?);
        self.write_there(Some(0), Request::new("POST", cancel)).await.map(drop)
    }

    pub(super) async fn set_retention(&mut self) -> Option<()> {
        let days = self.rng.between(*DAYS.start(), *DAYS.end());
        let is_on = self.clients.plan.is_tour || self.rng.chance(0.8);
        let body = json!({"anonymize_after_days": is_on.then_some(days)});
        self.order(Request::new("PATCH", "/api/v1/admin/settings").body(body)).await.map(drop)
    }
}
