//! Requests about bookings that have begun: ending at once, and checking in late.

use std::time::Duration;

use mesto_booking::{
    Command, Instant, Interval,
    values::{HOUR_MS, Since},
};
use serde_json::{Value, json};

use super::annex::{Annex, call, post};
use super::identity::text;
use super::placement::{number, placement_in_utc};
use super::{Client, SPACE, instant, view};
use crate::coverage::Event;

/// Each latecomer signs in, which is slow, and the booking that they ask for is running out.
const MAX_LATECOMERS: usize = 5;

impl Client {
    /// One member ends a booking at once, and another, who waits for the desk, confirms its rest.
    pub(super) async fn hand_over_a_desk(&mut self) -> Option<()> {
        let Annex { slug, desks: [desk, _], .. } = self.annex().await?;
        let (_, first) = self.somebody("leaving").await?;
        let (_, second) = self.somebody("waiting").await?;
        let scan = self.scan(&desk, &first).await?;
        let booked = view(&self.body_of(scan).await?)?;
        let booking = format!("bookings/{}", booked.booking);
        let slot = *booked.slots.first()?;

        let longer = call("PATCH", &booking).body(json!({"ends_at": instant(slot + 3)}));
        let longer = self.body_of(longer.token(&first)).await?;
        let space = self.body_of(call("GET", &format!("spaces/{slug}")).token(&first)).await?;
        self.propose_late_check_in(&space, &longer).await;

        let wanted = json!({
            "space": slug, "desk": desk, "starts_at": instant(slot), "ends_at": instant(slot + 3)
        });
        let wait = text(&self.body_of(post("waitlist", wanted).token(&second)).await?, "id");

        // A booking has its desk for a second at least.
        tokio::time::sleep(Duration::from_secs(1)).await;
        self.switch();
        let end = post(&format!("{booking}/end"), json!({"at_once": true}));
        self.body_of(end.token(&first)).await?;
        self.clients.count(Event::EndedAtOnce);

        self.body_of(call("POST", &format!("waitlist/{wait}/confirm")).token(&second)).await?;
        self.clients.count(Event::RestConfirmed);
        Some(())
    }

    /// Those who have lost a desk of the check-in hall as no-shows come after all.
    pub(crate) async fn bring_latecomers(mut self) {
        let bookings = self.clients.check_in_bookings.lock().clone();
        for (user, booking) in bookings.into_iter().take(MAX_LATECOMERS) {
            self.come_late(user, &booking).await;
        }
    }

    /// Asks for a booking of the check-in hall back, if it was released as a no-show.
    pub(super) async fn come_late(&mut self, user: u64, booking: &str) -> Option<()> {
        let token = self.session(user).await?.access;
        let shown = self.body_of(call("GET", &format!("bookings/{booking}")).token(&token)).await?;
        if shown["no_show"] != true {
            return None;
        }

        let space = self.body_of(call("GET", &format!("spaces/{SPACE}")).token(&token)).await?;
        self.propose_late_check_in(&space, &shown).await?;
        self.clients.count(Event::CheckedInLate);
        Some(())
    }

    /// The client does not know the replicated time, so it takes each slot for the running one.
    async fn propose_late_check_in(&mut self, space: &Value, booking: &Value) -> Option<()> {
        let ends_at: jiff::Timestamp = booking["ends_at"].as_str()?.parse().ok()?;
        let ends = Instant::from_ms(u64::try_from(ends_at.as_millisecond()).ok()?);

        for slots in (1..=booking["slots"].as_u64()?).rev() {
            let rest = Interval::new(ends.minus_ms(slots * HOUR_MS), ends).ok()?;
            let command = Command::CheckInLate {
                since: Since,
                booking: text(booking, "id").parse().ok()?,
                placement: placement_in_utc(space, rest)?,
                placed_from: number(&booking["version"])?,
            };
            if self.propose(command).await.is_some() {
                return Some(());
            }
        }
        None
    }
}
