//! Audits buffers and quotas in the hall with rules.
//!
//! The audit takes the rules from the values that the hall was laid out with, not from a node's
//! stored copy. It checks pairs and sums over plain lists, and shares no code with the state
//! machine.

use std::collections::BTreeMap;

use mesto_booking::model::Booking;
use mesto_booking::values::UserId;

use crate::clients::rules::{BUFFER_MINUTES, HOURS_PER_WEEK, OPEN_BOOKINGS};

const MINUTE_MS: u64 = 60_000;

/// Between the bookings of two people, each desk of the zone is empty for as long as its buffer
/// says; nobody has more bookings or hours in the zone than it allows. All bookings there are still
/// to come.
pub(crate) fn check_zone(in_zone: &[&Booking]) -> Result<(), String> {
    for (number, one) in in_zone.iter().enumerate() {
        for other in &in_zone[number + 1..] {
            if one.desk == other.desk && one.user != other.user && is_too_close(one, other) {
                return Err(format!("{} and {} are too close", one.id, other.id));
            }
        }
    }
    let mut booked: BTreeMap<UserId, (usize, u64)> = BTreeMap::new();
    for booking in in_zone {
        let (count, ms) = booked.entry(booking.user).or_default();
        *count += 1;
        *ms += booking.interval.length_ms();
    }
    for (user, (count, ms)) in booked {
        if count > OPEN_BOOKINGS || ms > HOURS_PER_WEEK * 60 * MINUTE_MS {
            return Err(format!("{user} has {count} bookings of {ms} ms in the zone"));
        }
    }
    Ok(())
}

fn is_too_close(one: &Booking, other: &Booking) -> bool {
    let (first, second) = if one.interval < other.interval { (one, other) } else { (other, one) };
    let ends = first.interval.ends();
    let starts = second.interval.starts();
    starts.as_ms() < ends.as_ms() + BUFFER_MINUTES * MINUTE_MS
}
