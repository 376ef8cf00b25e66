//! Requests in the hall with rules, which has users, desks and a day of its own.
//!
//! Bookings in this hall are in no history, so the checker does not see them. The audit checks the
//! rules against the numbers below, not against a node's stored copy: see [`crate::audit`]. Any
//! request here may fail or be lost, as long as the state obeys the rules at every audited index.

use serde_json::{Value, json};

use super::{Client, PATIENCE_MS, SPACE, instant, view};
use crate::checker::history::Id;
use crate::clients::state::Received;
use crate::coverage::Event;
use crate::http::{Request, Response};
use crate::machine::OPERATOR;

/// Between two people's bookings of a desk.
pub(crate) const BUFFER_MINUTES: u64 = 60;
/// The name of the zone with rules.
pub(crate) const RULES_ZONE: &str = "Ruled";
/// The limit of open bookings for one user in the zone.
pub(crate) const OPEN_BOOKINGS: usize = 3;
/// The limit of hours per week for one user in the zone. All bookings there are on one day, so an
/// edit may make it a limit per day instead.
pub(crate) const HOURS_PER_WEEK: u64 = 6;
/// The first slot of the day that this is about, in hours since the epoch, and how many follow.
pub(super) const FIRST: u64 = super::FIRST_SLOT + 24;
pub(super) const SLOTS: u64 = 14;
/// Users of their own: how many, and the number of the first.
const USERS: u64 = 4;
const FIRST_USER: u64 = 1_000;
/// The rules that a new booking is judged by, without the hours a day.
const RULES: usize = 19;

/// The second hall: two desks in a zone with rules, and one without.
pub(super) fn hall() -> Value {
    let desk = |number: u64| json!({"label": format!("R-{number}"), "x": 10 + number, "y": 10, "zone": RULES_ZONE});
    let mut free = desk(2);
    free["zone"] = Value::Null;
    json!({
        "name": "Ruled", "plan": {"width": 400, "height": 200},
        "zones": [{"name": RULES_ZONE, "kind": "team", "rules": {
            "buffer_minutes": BUFFER_MINUTES, "open_bookings_per_user": OPEN_BOOKINGS,
            "hours_per_week": HOURS_PER_WEEK, "longest_slots": 3
        }}],
        "desks": [desk(0), desk(1), free]
    })
}

impl Client {
    pub(super) async fn use_rules_hall(&mut self) {
        match self.rng.below(100) {
            0..44 => self.book_there().await,
            44..47 => self.switch_off_there().await,
            47..61 => self.move_there().await,
            61..69 => self.cancel_there().await,
            69..79 => self.dry_run().await,
            79..85 => self.block_there().await,
            85..91 => self.unblock_there().await,
            91..94 => self.bulk_cancel().await,
            _ => self.redraw_there().await,
        }
    }

    fn place_there(&mut self) -> Option<(Id, u64, u64)> {
        let desks = self.clients.rules_desks.lock().clone();
        if desks.is_empty() {
            return None;
        }
        let first = FIRST + self.rng.below(SLOTS);
        let length = self.rng.between(1, 4).min(FIRST + SLOTS - first);
        Some((self.rng.pick(&desks).clone(), first, first + length))
    }

    /// A write under a key, sent again once if nobody knows what became of it.
    pub(super) async fn write_there(
        &mut self,
        user: Option<u64>,
        request: Request,
    ) -> Option<Response> {
        let token = match user {
            Some(user) => self.session(user).await?.access,
            None => OPERATOR.to_owned(),
        };
        let key = self.key();
        let request = request.token(&token).key(&key);
        for _ in 0..2 {
            let patience_ms = self.patience_ms();
            let told = self.clients.ask(self.node, request.clone(), patience_ms).await;
            if let Received::Answer(response) = &told {
                if user.is_some() && self.must_sign_in(user, response) {
                    return None;
                }
                if !response.is_unknown() {
                    self.note_refusal(response);
                    return Some((**response).clone());
                }
            }
            self.switch();
        }
        None
    }

    fn note_refusal(&self, response: &Response) {
        let event = match response.code() {
            "buffer_required" => Event::BufferRequired,
            "quota_exceeded" => Event::QuotaExceeded,
            "desk_blocked" => Event::DeskBlocked,
            "desk_inactive" => Event::DeskInactive,
            "bookings_in_the_way" => Event::BlockInTheWay,
            _ => return,
        };
        self.clients.count(event);
    }

    pub(super) fn booking_request_there(&mut self) -> Option<Request> {
        let (desk, from, to) = self.place_there()?;
        let body = json!({"desk": &*desk, "starts_at": instant(from), "ends_at": instant(to)});
        Some(Request::new("POST", "/api/v1/bookings").body(body))
    }

    /// Switches a desk off and on again, while it and others book.
    async fn switch_off_there(&mut self) {
        let Some((desk, ..)) = self.place_there() else {
            return;
        };
        for active in [false, true] {
            let switch = Request::new("PATCH", format!("/api/v1/admin/desks/{desk}"));
            self.order(switch.body(json!({"active": active}))).await;
            self.book_there().await;
        }
    }

    async fn book_there(&mut self) {
        let Some(request) = self.booking_request_there() else {
            return;
        };
        let user = FIRST_USER + self.rng.below(USERS);
        if let Some(response) = self.write_there(Some(user), request).await
            && let Some(view) = view(&response.body)
        {
            self.clients.count(Event::BookedWithRules);
            let mut bookings = self.clients.rules_bookings.lock();
            bookings.push((user, view.booking));
        }
    }

    fn booking_there(&mut self) -> Option<(u64, Id)> {
        let bookings = self.clients.rules_bookings.lock();
        if bookings.is_empty() {
            return None;
        }
        Some(bookings[self.rng.index(bookings.len())].clone())
    }

    async fn move_there(&mut self) {
        let (Some((user, booking)), Some((desk, from, to))) =
            (self.booking_there(), self.place_there())
        else {
            return;
        };
        let body = json!({"desk": &*desk, "starts_at": instant(from), "ends_at": instant(to)});
        let request = Request::new("PATCH", format!("/api/v1/bookings/{booking}")).body(body);
        if let Some(response) = self.write_there(Some(user), request).await
            && response.is_success()
        {
            self.clients.count(Event::MovedWithRules);
        }
    }

    async fn cancel_there(&mut self) {
        if let Some((user, booking)) = self.booking_there() {
            let request = Request::new("POST", format!("/api/v1/bookings/{booking}/cancel"));
            self.write_there(Some(user), request).await;
        }
    }

    /// A dry run names every rule, and judges one interval alike however often it is in the
    /// question.
    async fn dry_run(&mut self) {
        let Some((desk, from, to)) = self.place_there() else {
            return;
        };
        let user = FIRST_USER + self.rng.below(USERS);
        let Some(session) = self.session(user).await else {
            return;
        };
        let interval = |from, to| json!({"starts_at": instant(from), "ends_at": instant(to)});
        let intervals = [interval(from, to), interval(FIRST, FIRST + 1), interval(from, to)];
        let body = json!({"desk": &*desk, "intervals": intervals});
        let request = Request::new("POST", "/api/v1/bookings/check");
        let request = request.body(body).token(&session.access);
        let told = self.clients.ask(self.node, request, PATIENCE_MS).await;
        let Received::Answer(response) = told else {
            return;
        };
        if self.must_sign_in(Some(user), &response) || !response.is_success() {
            return;
        }
        let judged = &response.body["intervals"];
        let rules = judged[0]["rules"].as_array().into_iter().flatten();
        let rules = rules.filter(|result| result["rule"] != "hours_per_day").count();
        let allowed = judged[0]["allowed"] == judged[0]["code"].is_null();
        if judged[0] != judged[2] || rules != RULES || !allowed {
            let what = format!("a dry run contradicts itself: {judged}");
            self.clients.shared.fail("dry run", what);
        }
        self.clients.count(Event::Asked);
    }

    async fn block_there(&mut self) {
        let Some((desk, from, to)) = self.place_there() else {
            return;
        };
        let body = json!({
            "desks": [&*desk], "starts_at": instant(from), "ends_at": instant(to),
            "reason": "simulated", "cancel_bookings": self.rng.chance(0.4)
        });
        let uri = format!("/api/v1/admin/spaces/{SPACE}/blocks");
        let request = Request::new("POST", uri).body(body);
        if let Some(response) = self.write_there(None, request).await
            && response.is_success()
            && let Some(block) = response.body["id"].as_str()
        {
            self.clients.count(Event::Blocked);
            self.clients.rules_blocks.lock().push(Id::from(block));
        }
    }

    async fn unblock_there(&mut self) {
        let block = {
            let mut blocks = self.clients.rules_blocks.lock();
            if blocks.is_empty() {
                return;
            }
            let at = self.rng.index(blocks.len());
            blocks.remove(at)
        };
        let uri = format!("/api/v1/admin/spaces/{SPACE}/blocks/{block}");
        let request = Request::new("DELETE", uri);
        if let Some(response) = self.write_there(None, request).await
            && response.is_success()
        {
            self.clients.count(Event::Unblocked);
        }
    }
}
