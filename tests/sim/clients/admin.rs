//! Admin requests in the hall with rules: bulk cancel, and editing the floor plan.
//!
//! A floor is put as a whole under the version that was read, so of two clients that read the same
//! version only one may put it. The coverage check requires such conflicts, so a client takes some
//! time to redraw, and some clients have the hall open twice.

use std::time::Duration;

use serde_json::json;

use super::rules::{FIRST, SLOTS};
use super::{Client, PATIENCE_MS, SPACE, instant};
use crate::clients::state::Received;
use crate::coverage::Event;
use crate::http::Request;
use crate::machine::OPERATOR;

/// How long somebody redraws a hall at the most, in milliseconds.
const DRAWING_MS: u64 = 2_000;
/// The part of those who have the hall open in a second window, and put it from there as well.
const OPEN_TWICE: f64 = 0.3;

impl Client {
    /// Cancels what there is in a part of the day at the hall's desks, as often as it is told that
    /// there may be more.
    pub(super) async fn bulk_cancel(&mut self) {
        let desks = self.clients.rules_desks.lock().clone();
        let first = FIRST + self.rng.below(SLOTS);
        let last = (first + self.rng.between(1, 5)).min(FIRST + SLOTS);
        if desks.is_empty() {
            return;
        }
        let mut from = json!(instant(first));
        for _ in 0..3 {
            let desks: Vec<&str> = desks.iter().map(|desk| &**desk).collect();
            let body = json!({"space": SPACE, "starts_at": from, "ends_at": instant(last),
                "desks": desks, "notice": "simulated"});
            let request = Request::new("POST", "/api/v1/admin/bookings/cancel").body(body);
            let Some(response) = self.write_there(None, request).await else {
                return;
            };
            if !response.is_success() {
                return;
            }
            if response.body["cancelled"].as_u64().is_some_and(|many| many > 0) {
                self.clients.count(Event::BulkCancelled);
            }
            if response.body["more"] != true {
                return;
            }
            from = response.body["resume_at"].clone();
        }
    }

    /// Turns the hall's desks by a degree, if nobody has changed the hall since it was looked at.
    /// The desk outside the zone may become another kind, whatever bookings it has.
    pub(super) async fn redraw_there(&mut self) {
        let uri = format!("/api/v1/admin/spaces/{SPACE}/halls/Ruled");
        let look = Request::new("GET", uri.clone()).token(OPERATOR);
        let told = self.clients.ask(self.node, look, PATIENCE_MS).await;
        let Received::Answer(seen) = told else { return };
        if !seen.is_success() {
            return;
        }
        let version = seen.body["version"].as_u64();
        let mut floor = seen.body.clone();
        let Some(members) = floor.as_object_mut() else {
            return;
        };
        members.remove("id");
        members.remove("version");
        for desk in floor["desks"].as_array_mut().into_iter().flatten() {
            let turned = desk["rotation"].as_u64().map_or(0, |degrees| (degrees + 1) % 360);
            desk["rotation"] = turned.into();
            if desk["zone"].is_null() && self.rng.chance(0.5) {
                desk["kind"] = (*self.rng.pick(&["desk", "room", "parking"])).into();
            }
            if let Some(members) = desk.as_object_mut() {
                members.remove("version");
            }
        }
        if self.rng.chance(0.3) {
            let rules = &mut floor["zones"][0]["rules"];
            let daily = rules["hours_per_day"].take();
            rules["hours_per_day"] = std::mem::replace(&mut rules["hours_per_week"], daily);
        }
        let mut request = Request::new("PUT", uri).body(floor);
        request.if_match = version;
        let drawing_ms = self.rng.below(DRAWING_MS);
        tokio::time::sleep(Duration::from_millis(drawing_ms)).await;
        let Some(drawn) = self.write_there(None, request.clone()).await else {
            return;
        };
        if drawn.is_success() {
            self.clients.count(Event::Redrawn);
            let next = version.map(|version| version + 1);
            if drawn.body["version"].as_u64() < next {
                let what = format!("a floor that was put is older than {next:?}: {}", drawn.body);
                self.clients.shared.fail("redrawing", what);
            }
            if self.rng.chance(OPEN_TWICE) {
                self.redraw_the_old(request).await;
            }
        } else if drawn.code() == "version_mismatch" {
            self.clients.count(Event::RedrawnElsewhere);
        }
    }

    /// Puts what was drawn upon a version that is gone for certain.
    async fn redraw_the_old(&mut self, request: Request) {
        let Some(drawn) = self.write_there(None, request).await else {
            return;
        };
        if drawn.is_success() {
            let what = format!("a floor was put upon a version that was gone: {}", drawn.body);
            self.clients.shared.fail("redrawing", what);
        } else if drawn.code() == "version_mismatch" {
            self.clients.count(Event::RedrawnOld);
        }
    }
}
