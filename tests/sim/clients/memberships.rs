//! Requests about a membership plan and an assigned desk, with users and a day of their own.
//!
//! They use the desk without a zone in the hall with rules. `audit/memberships.rs` checks the
//! outcome.

use serde_json::{Value, json};

use super::{Client, email, instant};
use crate::coverage::Event;
use crate::http::Request;

/// The allowance of every plan.
pub(crate) const HOURS_PER_MONTH: u64 = 2;
/// The first slot of the day, a Wednesday, in hours since the epoch, and how many are used.
const FIRST: u64 = super::FIRST_SLOT + 6 * 24;
const SLOTS: u64 = 6;
const OWNER: u64 = 7_000;
const MEMBER: u64 = OWNER + 1;

impl Client {
    pub(super) async fn use_memberships(&mut self) {
        let Some(desk) = self.clients.rules_desks.lock().last().cloned() else {
            return;
        };
        let user = OWNER + self.rng.below(2);
        if self.session(OWNER).await.is_none() || self.session(MEMBER).await.is_none() {
            return;
        }
        let plan = json!({"name": "Flex", "hours_per_month": HOURS_PER_MONTH});
        self.order(Request::new("POST", "/api/v1/admin/plans").body(plan)).await;
        let plan = self.rng.chance(0.8).then_some("Flex");
        let uri = format!("/api/v1/admin/users/{}", email(user));
        self.order(Request::new("PATCH", uri).body(json!({"plan": plan}))).await;
        if plan.is_none() {
            self.order(Request::new("DELETE", "/api/v1/admin/plans/Flex")).await;
        }
        let owner = self.rng.chance(0.7).then(|| email(OWNER));
        let uri = format!("/api/v1/admin/desks/{desk}");
        self.order(Request::new("PATCH", uri).body(json!({"assigned_to": owner}))).await;
        for _ in 0..4 {
            let first = FIRST + self.rng.below(SLOTS);
            let from = instant(first);
            let until = instant(first + self.rng.between(1, 3));
            let (user, uri, body): (_, _, Value) = match self.rng.below(5) {
                action @ 0..3 => {
                    let action = if action == 0 { "take-back" } else { "release" };
                    let uri = format!("/api/v1/desks/{desk}/{action}");
                    (OWNER, uri, json!({"from": from, "until": until}))
                }
                _ => {
                    let body = json!({"desk": &*desk, "starts_at": from, "ends_at": until});
                    (user, "/api/v1/bookings".to_owned(), body)
                }
            };
            let request = Request::new("POST", uri).body(body);
            let Some(response) = self.write_there(Some(user), request).await else {
                return;
            };
            if response.code() == "desk_assigned" {
                self.clients.count(Event::DeskAssigned);
            }
            if response.body["quota"]["kind"] == "hours_per_month" {
                self.clients.count(Event::AllowanceUsedUp);
            }
        }
    }
}
