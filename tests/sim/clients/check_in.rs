//! Requests in the check-in hall, where a no-show loses the desk.
//!
//! Its zone opens a minute after the run begins and goes on hour by hour, so that jumps of the
//! clocks reach bookings while they wait for somebody. As in the hall with rules, nothing here is
//! in the history; the audit checks the invariants.

use serde_json::{Value, json};

use super::{Client, SPACE, email, instant_ms, view};
use crate::checker::history::Id;
use crate::clients::state::Received;
use crate::clock::START_MS;
use crate::coverage::Event;
use crate::http::Request;
use crate::machine::OPERATOR;

const MINUTE_MS: u64 = 60_000;
/// How long one may be late.
const RELEASE_MINUTES: u64 = 1;
/// How long before a booking's start its check-in opens.
pub(crate) const OPENS_MINUTES: u64 = 180;
/// How long a slot is, and how many anybody wants.
const SLOT_MS: u64 = 60 * MINUTE_MS;
const SLOTS: u64 = 4;
/// The first slot begins so long after the run.
const FIRST_MS: u64 = START_MS + MINUTE_MS;
/// Users of their own: how many, and the number of the first.
const USERS: u64 = 5;
const FIRST_USER: u64 = 2_000;

/// The third hall: two desks that require check-in.
pub(super) fn hall() -> Value {
    let desk = |number: u64| json!({"label": format!("W-{number}"), "x": 10 + number, "y": 10, "zone": "Watched"});
    json!({
        "name": "Watched", "plan": {"width": 400, "height": 200},
        "zones": [{"name": "Watched", "kind": "team", "rules": {
            "opening_hours": {"mon": [["06:31", "22:31"]]},
            "check_in": {"opens_minutes_before": OPENS_MINUTES, "release_minutes_after": RELEASE_MINUTES}
        }}],
        "desks": [desk(0), desk(1)]
    })
}

impl Client {
    pub(super) async fn use_check_in_hall(&mut self) {
        match self.rng.below(100) {
            0..8 => self.want_reminders().await,
            8..31 => self.book_with_check_in().await,
            31..38 => self.receive_guest().await,
            38..56 => self.check_in().await,
            56..68 => self.check_in_at_desk().await,
            68..82 => self.change_running().await,
            82..90 => self.move_with_check_in().await,
            _ => self.cancel_with_check_in().await,
        }
    }

    pub(super) fn check_in_place(&mut self) -> Option<(Id, u64, u64)> {
        let desks = self.clients.check_in_desks.lock().clone();
        if desks.is_empty() {
            return None;
        }
        let first = self.rng.below(SLOTS);
        let length = self.rng.between(1, 2);
        let starts = FIRST_MS + first * SLOT_MS;
        Some((self.rng.pick(&desks).clone(), starts, starts + length * SLOT_MS))
    }

    pub(super) fn check_in_user(&mut self) -> u64 {
        FIRST_USER + self.rng.below(USERS)
    }

    /// All of them, from anyone on.
    pub(super) fn check_in_users(&mut self) -> Vec<u64> {
        let first = self.rng.below(USERS);
        let user = |number| FIRST_USER + (first + number) % USERS;
        (0..USERS).map(user).collect()
    }

    /// Each of them wants to be reminded so long before, and says so again and again: some will be
    /// reminded at once, some when an hour has passed on all clocks, some never.
    async fn want_reminders(&mut self) {
        let user = self.check_in_user();
        let minutes = 5 + 30 * (user % USERS);
        let request = Request::new("PUT", "/api/v1/me/notifications")
            .body(json!({"reminder_minutes": minutes}));
        if let Some(response) = self.write_there(Some(user), request).await
            && response.is_success()
            && let Some(index) = response.index
        {
            let mut reminded = self.clients.reminded.lock();
            reminded.entry(email(user)).or_insert(index);
        }
    }

    async fn book_with_check_in(&mut self) {
        let Some((desk, from, to)) = self.check_in_place() else {
            return;
        };
        let user = self.check_in_user();
        let body =
            json!({"desk": &*desk, "starts_at": instant_ms(from), "ends_at": instant_ms(to)});
        let request = Request::new("POST", "/api/v1/bookings").body(body);
        if let Some(response) = self.write_there(Some(user), request).await
            && let Some(view) = view(&response.body)
        {
            self.clients.count(Event::BookedWithCheckIn);
            let mut bookings = self.clients.check_in_bookings.lock();
            bookings.push((user, view.booking));
        }
    }

    fn check_in_booking(&mut self) -> Option<(u64, Id)> {
        let bookings = self.clients.check_in_bookings.lock();
        if bookings.is_empty() {
            return None;
        }
        Some(bookings[self.rng.index(bookings.len())].clone())
    }

    async fn check_in(&mut self) {
        let Some((user, booking)) = self.check_in_booking() else {
            return;
        };
        let request = Request::new("POST", format!("/api/v1/bookings/{booking}/check-in"));
        if let Some(response) = self.write_there(Some(user), request).await {
            if response.is_success() {
                self.clients.count(Event::CheckedIn);
            } else if response.code() == "check_in_too_late" {
                self.clients.count(Event::CheckInTooLate);
                self.come_late(user, &booking).await;
            }
        }
    }

    /// Checks in with a desk's code, as a user who may or may not have a booking of that desk.
    async fn check_in_at_desk(&mut self) {
        let Some((desk, ..)) = self.check_in_place() else {
            return;
        };
        let user = self.check_in_user();
        // Each change of the schedule switches it off again.
        if self.rng.chance(0.5) {
            self.allow_running_slot().await;
        }
        let rotations = self.desk_code_rotations();
        let uri = format!("/api/v1/admin/desks/{desk}/check-in-code");
        let request = Request::new("GET", uri).token(OPERATOR);
        let patience_ms = self.patience_ms();
        let Received::Answer(code) = self.clients.ask(self.node, request, patience_ms).await else {
            return;
        };
        let Some(code) = code.body["code"].as_str() else {
            return;
        };
        let uri = format!("/api/v1/desks/{desk}/check-in");
        let request = Request::new("POST", uri).body(json!({"code": code}));
        if let Some(response) = self.write_there(Some(user), request).await {
            if response.code() == "wrong_desk_code" && rotations == self.desk_code_rotations() {
                let what = format!("the code of {desk} is not its code");
                self.clients.shared.fail("check-in", what);
            }
            if let Some(view) = view(&response.body) {
                self.clients.count(Event::CheckedInAtDesk);
                let mut bookings = self.clients.check_in_bookings.lock();
                bookings.push((user, view.booking));
            }
        }
    }

    /// How often the desks have got new codes. A code that is read afterwards holds until the next
    /// time.
    pub(super) fn desk_code_rotations(&self) -> u64 {
        self.clients.shared.coverage.lock().of(Event::DeskCodesRotated)
    }

    /// From format 7 on, the code of a free desk then books it.
    async fn allow_running_slot(&mut self) {
        let request = Request::new("PATCH", format!("/api/v1/admin/spaces/{SPACE}"))
            .body(json!({"rules": {"book_running_slot": true}}));
        self.write_there(None, request).await;
    }

    /// Changes the end or the desk of a booking that may be running, or leaves early.
    async fn change_running(&mut self) {
        let (Some((user, booking)), Some((desk, _, to))) =
            (self.check_in_booking(), self.check_in_place())
        else {
            return;
        };
        let uri = format!("/api/v1/bookings/{booking}");
        let request = match self.rng.below(4) {
            0 => Request::new("PATCH", uri).body(json!({"ends_at": instant_ms(to)})),
            1 => Request::new("PATCH", uri).body(json!({"desk": &*desk})),
            2 => Request::new("POST", format!("{uri}/end")),
            _ => Request::new("POST", format!("{uri}/end")).body(json!({"at_once": true})),
        };
        self.write_there(Some(user), request).await;
    }

    /// Moves a booking that needs a check-in. The check-in is then expected at the new place, and
    /// no longer at the old one.
    async fn move_with_check_in(&mut self) {
        let Some((user, booking)) = self.check_in_booking() else {
            return;
        };
        if self.relocate_with_check_in(user, &booking).await {
            self.clients.count(Event::MovedWithCheckIn);
        }
    }

    /// Moves a booking to another place in the hall. Whether it went there.
    pub(super) async fn relocate_with_check_in(&mut self, user: u64, booking: &Id) -> bool {
        let Some((desk, from, to)) = self.check_in_place() else {
            return false;
        };
        let body =
            json!({"desk": &*desk, "starts_at": instant_ms(from), "ends_at": instant_ms(to)});
        let request = Request::new("PATCH", format!("/api/v1/bookings/{booking}")).body(body);
        let answer = self.write_there(Some(user), request).await;
        answer.is_some_and(|response| response.is_success())
    }

    async fn cancel_with_check_in(&mut self) {
        if let Some((user, booking)) = self.check_in_booking() {
            let request = Request::new("POST", format!("/api/v1/bookings/{booking}/cancel"));
            self.write_there(Some(user), request).await;
        }
    }
}
