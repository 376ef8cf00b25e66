//! `mesto load --fill`: imports many bookings, page by page.
//!
//! Each slot has one booking for every user, each at a different desk. The desks rotate from slot
//! to slot, so that every desk gets its share and no user is double-booked. Pages that were
//! imported before are refused row by row, so a second fill of the same cluster adds nothing unless
//! it resumes where the first stopped. Such rows are reported, not counted as added.

use std::io::IsTerminal as _;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use futures_util::{StreamExt as _, TryStreamExt as _};
use mesto_booking::model::MAX_IMPORT_ROWS;
use serde_json::{Value, json};

use super::{
    LoadArgs,
    counters::Counters,
    fixture::{Fixture, rfc3339},
    mix::RequestKind,
    report::Summary,
    setup::{SLOT_S, SLOTS},
    tally::{RequestOutcome, Sample, Tally},
    view::show,
};
use crate::cli::{Client, Method};

const PATH: &str = "/api/v1/admin/bookings/import";
/// Enough to keep the leader's log busy, few enough to keep the order of the calendar.
const PAGES_AT_ONCE: usize = 4;
const VIEW_EVERY: Duration = Duration::from_secs(1);

/// Imports `bookings` bookings and returns their summary.
pub(super) async fn run(
    args: &LoadArgs,
    operator: &Client,
    fixture: &Fixture,
    bookings: u64,
) -> anyhow::Result<Summary> {
    // In one slot each user needs a desk of their own.
    let users = fixture.users.len().min(fixture.desks.len());
    let capacity = SLOTS.unsigned_abs() * users as u64;
    let all = args.fill_from..args.fill_from.saturating_add(bookings);
    ensure!(
        all.end <= capacity,
        "{users} users on {} desks have room for {capacity} bookings; raise --users and --desks",
        fixture.desks.len()
    );

    let imported = Arc::new(AtomicU64::new(0));
    let refused = AtomicU64::new(0);
    let tally = Tally::new();
    let view = (!args.quiet).then(|| show_progress(Arc::clone(&imported), bookings));
    let before = Counters::read(operator).await;
    let began = Instant::now();

    let pages = all.clone().step_by(MAX_IMPORT_ROWS).map(|first| {
        let last = (first + MAX_IMPORT_ROWS as u64).min(all.end);
        page(fixture, users as u64, first..last)
    });
    futures_util::stream::iter(pages)
        .map(|page| import(operator, page, &tally))
        .buffer_unordered(PAGES_AT_ONCE)
        .try_for_each(|(taken, not_taken)| {
            imported.fetch_add(taken, Ordering::Relaxed);
            refused.fetch_add(not_taken, Ordering::Relaxed);
            std::future::ready(Ok(()))
        })
        .await?;
    let elapsed = began.elapsed();

    if let Some(view) = view {
        view.abort();
    }
    let counters = Counters::read(operator).await.since(&before);
    let imported = imported.load(Ordering::Relaxed);
    let refused = refused.load(Ordering::Relaxed);
    Ok(Summary::of_fill(imported, refused, elapsed, &tally.kind(RequestKind::Book), &counters))
}

/// Returns the user, desk and slot of the booking with this number.
fn place(number: u64, users: u64, desks: u64) -> (u64, u64, u64) {
    let slot = number / users;
    let user = number % users;
    (user, (user + slot * users) % desks, slot)
}

/// Builds the body of one import, with the bookings of these numbers.
fn page(fixture: &Fixture, users: u64, numbers: std::ops::Range<u64>) -> Value {
    let at = |position: u64| {
        usize::try_from(position).expect("positions are below the number of users and desks")
    };
    let rows: Vec<Value> = numbers
        .map(|number| {
            let (user, desk, slot) = place(number, users, fixture.desks.len() as u64);
            let starts_at_s =
                fixture.starts_at_s(i64::try_from(slot).expect("slots are below SLOTS"));
            json!({
                "user": fixture.users[at(user)].id,
                "desk": fixture.desks[at(desk)],
                "starts_at": rfc3339(starts_at_s),
                "ends_at": rfc3339(starts_at_s + SLOT_S),
            })
        })
        .collect();
    json!({ "space": fixture.slug, "bookings": rows })
}

/// Sends a page, and returns the numbers of accepted and refused bookings.
async fn import(operator: &Client, page: Value, tally: &Tally) -> anyhow::Result<(u64, u64)> {
    let rows = page["bookings"].as_array().map_or(0, Vec::len) as u64;
    let began = Instant::now();
    let answer = operator.expect(Method::POST, PATH, Some(&page)).await?;
    let latency = began.elapsed();

    tally.record(Sample {
        kind: RequestKind::Book,
        latency,
        outcome: RequestOutcome::Done,
        retried: false,
        warmup: false,
    });

    let accepted = answer["accepted"]
        .as_u64()
        .context("the answer to an import does not say how many were imported")?;
    Ok((accepted, rows.saturating_sub(accepted)))
}

fn show_progress(imported: Arc<AtomicU64>, bookings: u64) -> tokio::task::JoinHandle<()> {
    let in_place = std::io::stderr().is_terminal();
    tokio::spawn(async move {
        let mut last = 0;
        loop {
            tokio::time::sleep(VIEW_EVERY).await;
            let now = imported.load(Ordering::Relaxed);
            show(&format!("{now} of {bookings} bookings, {}/s", now - last), in_place);
            last = now;
        }
    })
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn no_desk_and_no_user_is_booked_twice_at_a_time() {
        for (users, desks) in [(3, 7), (100, 200), (5, 5)] {
            let mut by_desk = BTreeSet::new();
            let mut by_user = BTreeSet::new();
            for number in 0..5_000 {
                let (user, desk, slot) = place(number, users, desks);
                assert!(user < users && desk < desks);
                assert!(
                    by_desk.insert((desk, slot)),
                    "{users} users, {desks} desks, booking {number}"
                );
                assert!(
                    by_user.insert((user, slot)),
                    "{users} users, {desks} desks, booking {number}"
                );
            }
        }
    }

    #[test]
    fn every_desk_gets_its_share() {
        let mut counts = [0_u64; 200];
        for number in 0..200_000 {
            let (_, desk, _) = place(number, 100, 200);
            counts[usize::try_from(desk).expect("small")] += 1;
        }
        assert!(counts.iter().all(|count| *count == 1_000), "{counts:?}");
    }
}
