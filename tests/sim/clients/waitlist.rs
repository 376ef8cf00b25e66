//! Waitlist requests in the check-in hall.
//!
//! Many users compete for few desks. A user who finds a desk taken waits for it, or for any desk of
//! the zone, and a freed desk goes to the first entry. The audit checks the order from the ledger.

use serde_json::{Value, json};

use super::{Client, PATIENCE_MS, instant_ms};
use crate::checker::history::Id;
use crate::clients::state::Received;
use crate::coverage::Event;
use crate::http::Request;

impl Client {
    pub(super) async fn use_waitlist(&mut self) {
        match self.rng.below(100) {
            0..60 => self.join().await,
            60..72 => self.confirm().await,
            72..88 => self.move_held().await,
            _ => self.leave().await,
        }
    }

    async fn join(&mut self) {
        let Some((desk, from, to)) = self.check_in_place() else {
            return;
        };
        let user = self.check_in_user();
        let mut body = json!({
            "space": super::SPACE, "starts_at": instant_ms(from), "ends_at": instant_ms(to),
            "hold": self.rng.chance(0.3)
        });
        if self.rng.chance(0.4) {
            body["move_booking"] = true.into();
        }
        let zone = self.clients.check_in_zone.lock().clone();
        match zone.filter(|_| self.rng.chance(0.4)) {
            Some(zone) => body["zone"] = Value::from(&*zone),
            None => body["desk"] = Value::from(&*desk),
        }
        let request = Request::new("POST", "/api/v1/waitlist").body(body);
        let Some(response) = self.write_there(Some(user), request).await else {
            return;
        };
        match (response.is_success(), response.body["id"].as_str()) {
            (true, Some(id)) => {
                self.clients.count(Event::WaitJoined);
                self.clients.waits.lock().push((user, Id::from(id)));
            }
            _ if response.code() == "slot_free" => self.clients.count(Event::SlotFree),
            _ if response.code() == "already_waiting" => self.clients.count(Event::AlreadyWaiting),
            _ => {}
        }
    }

    fn someone_who_waits(&mut self) -> Option<(u64, Id)> {
        let waits = self.clients.waits.lock();
        if waits.is_empty() {
            return None;
        }
        Some(waits[self.rng.index(waits.len())].clone())
    }

    async fn confirm(&mut self) {
        let Some((user, wait)) = self.someone_who_waits() else {
            return;
        };
        let request = Request::new("POST", format!("/api/v1/waitlist/{wait}/confirm"));
        if let Some(response) = self.write_there(Some(user), request).await
            && response.is_success()
        {
            self.clients.count(Event::HoldConfirmed);
        }
    }

    /// Moves a held booking. That confirms it: no hold is left, and the booking outlasts the hold's
    /// deadline.
    async fn move_held(&mut self) {
        let Some((user, booking)) = self.something_held().await else {
            return;
        };
        if self.relocate_with_check_in(user, &booking).await {
            self.clients.count(Event::HeldMoved);
        }
    }

    /// Searches the users for one with a hold, because a hold seldom lasts long. Returns the user
    /// and the booking.
    async fn something_held(&mut self) -> Option<(u64, Id)> {
        for user in self.check_in_users() {
            let session = self.session(user).await?;
            let uri = "/api/v1/bookings?status=active&limit=100";
            let request = Request::new("GET", uri).token(&session.access);
            let told = self.clients.ask(self.node, request, PATIENCE_MS).await;
            let Received::Answer(list) = told else {
                return None;
            };
            let items = list.body["items"].as_array().into_iter().flatten();
            let mut held = items.filter(|booking| !booking["hold"].is_null());
            if let Some(booking) = held.find_map(|booking| booking["id"].as_str()) {
                return Some((user, Id::from(booking)));
            }
        }
        None
    }

    async fn leave(&mut self) {
        let Some((user, wait)) = self.someone_who_waits() else {
            return;
        };
        let request = Request::new("DELETE", format!("/api/v1/waitlist/{wait}"));
        if let Some(response) = self.write_there(Some(user), request).await
            && response.is_success()
        {
            self.clients.count(Event::WaitLeft);
        }
    }
}
