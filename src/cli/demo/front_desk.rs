//! What the large example's front desk has done this morning.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::building::{Place, SPACE};
use super::{calendar::Calendar, members::DemoMember};
use crate::cli::{Client, ClientError, Method};

const VISITORS: [&str; 2] = ["Imogen Hart", "Tobias Lund"];
const CANCELLATIONS: usize = 4;

/// Checks in most of those whose booking has started. The others are late.
pub(super) async fn check_in(admin: &Client, calendar: &Calendar) -> Result<(), ClientError> {
    let running = bookings_at(admin, calendar.now.timestamp()).await?;
    for (number, booking) in running.iter().enumerate() {
        let is_late = number % 16 == 5;
        if is_late {
            continue;
        }
        let path =
            format!("/api/v1/bookings/{}/arrival", booking["id"].as_str().unwrap_or_default());
        admin.send(Method::POST, &path, None).await?;
    }
    Ok(())
}

/// Cancels a few of the afternoon's desks, for members who have called.
pub(super) async fn cancel_some(
    admin: &Client,
    calendar: &Calendar,
    desks: &[Place],
) -> anyhow::Result<()> {
    let mut afternoon =
        bookings_at(admin, calendar.instant(calendar.today(), 15)?.parse()?).await?;
    afternoon.retain(|booking| desks.iter().any(|desk| booking["desk"] == desk.id));

    // The list is ordered by start, and only a booking that has not begun can be cancelled.
    for booking in afternoon.iter().rev().take(CANCELLATIONS) {
        let path =
            format!("/api/v1/bookings/{}/cancel", booking["id"].as_str().unwrap_or_default());
        admin.send(Method::POST, &path, None).await?;
    }
    Ok(())
}

/// The bookings that overlap the second of an instant, ordered by their start.
async fn bookings_at(admin: &Client, instant: Timestamp) -> Result<Vec<Value>, ClientError> {
    let second = instant.as_second();
    let from = Timestamp::from_second(second).unwrap_or_default();
    let to = Timestamp::from_second(second + 1).unwrap_or_default();
    let path =
        format!("/api/v1/admin/bookings?space={SPACE}&order=start&from={from}&to={to}&limit=100");

    let mut bookings = Vec::new();
    let mut cursor = String::new();
    loop {
        let page = admin.expect(Method::GET, &format!("{path}&cursor={cursor}"), None).await?;
        bookings.extend(page["items"].as_array().into_iter().flatten().cloned());
        match page["next_cursor"].as_str() {
            Some(next) => next.clone_into(&mut cursor),
            None => return Ok(bookings),
        }
    }
}

/// Announces visitors of the first members, for the next hours.
pub(super) async fn expect_visitors(
    admin: &Client,
    calendar: &Calendar,
    hosts: &[DemoMember],
) -> anyhow::Result<()> {
    let path = format!("/api/v1/spaces/{SPACE}/visitors");
    for ((name, host), hour) in VISITORS.into_iter().zip(hosts).zip(calendar.now.hour() + 1..) {
        let expected_at = calendar.instant(calendar.today(), hour)?;
        let visitor = json!({ "name": name, "host": host.email, "expected_at": expected_at });
        admin.expect(Method::POST, &path, Some(&visitor)).await?;
    }
    Ok(())
}

/// Makes a link with which the people of a meetup can join.
pub(super) async fn invite(admin: &Client) -> Result<(), ClientError> {
    let link = json!({ "max_uses": 20, "expires_in_days": 30 });
    admin.expect(Method::POST, "/api/v1/admin/invites", Some(&link)).await.map(drop)
}
