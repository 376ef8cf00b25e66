//! Group bookings and series: several bookings in one request.
//!
//! In histories each of them is a create, or a cancel, of its own, all of one client at one moment
//! and with one index. So the checker sees what single bookings are judged by, and the audit that
//! they were made all or none ([`crate::audit::groups`]).

use std::time::Duration;

use serde_json::{Value, json};

use super::{Client, FIRST_SLOT, PATIENCE_MS, email, instant, user_name, view};
use crate::checker::history::{Action, Answer, BookingView, Id, Outcome, Record, Refusal};
use crate::clients::state::{GroupOrSeries, Received};
use crate::coverage::Event;
use crate::http::{Request, Response};

const TRIES: u64 = 5;
/// The days of a series: Thursday, Friday, Monday, Tuesday, after the day that clients fight for.
const DAYS_AFTER: [u64; 4] = [0, 1, 4, 5];

impl Client {
    pub(super) async fn group_or_series(&mut self) {
        match self.rng.below(10) {
            0..4 => self.group().await,
            4..7 => self.series().await,
            _ => self.cancel_all().await,
        }
    }

    /// Some seats at the same time, for oneself and others; a desk or a user may be in it twice.
    async fn group(&mut self) {
        let organiser = self.user();
        let (_, slots) = self.wanted();
        let key = self.key();
        let mut seats = Vec::new();
        let mut actions = Vec::new();
        for number in 0..self.rng.between(1, 3) {
            let desk = self.rng.pick(&self.clients.desks.lock()).clone();
            let guest = if number == 0 { organiser } else { self.user() };
            let mut seat = json!({"desk": &*desk});
            if guest != organiser {
                seat["email"] = email(guest).into();
            }
            seats.push(seat);
            actions.push((
                guest,
                Action::Create {
                    user: user_name(guest),
                    desk,
                    slots: slots.clone(),
                    key: Some(Id::from(format!("{key}.{number}"))),
                },
            ));
        }
        let ends_at = instant(slots[slots.len() - 1] + 1);
        let body = json!({"starts_at": instant(slots[0]), "ends_at": ends_at, "seats": seats});
        let request = Request::new("POST", "/api/v1/bookings/group").body(body);
        let made = self.book_all(organiser, &key, &actions, request, None).await;
        self.keep(organiser, "groups", &actions, made, Event::GroupBooked);
    }

    async fn series(&mut self) {
        let user = self.user();
        let (desk, slots) = self.wanted();
        let key = self.key();
        let times = self.rng.index(DAYS_AFTER.len()) + 1;
        let action = |days: &u64| Action::Create {
            user: user_name(user),
            desk: desk.clone(),
            slots: slots.iter().map(|slot| slot + days * 24).collect(),
            key: Some(Id::from(format!("{key}.{days}"))),
        };
        let actions: Vec<(u64, Action)> =
            DAYS_AFTER[..times].iter().map(|days| (user, action(days))).collect();
        let body = json!({
            "desk": &*desk, "starts_at": instant(slots[0]), "ends_at": instant(slots[slots.len() - 1] + 1),
            "rrule": format!("FREQ=DAILY;BYDAY=MO,TU,WE,TH,FR;COUNT={times}")
        });
        let request = Request::new("POST", "/api/v1/bookings/series").body(body);
        let made = self.book_all(user, &key, &actions, request, None).await;
        self.keep(user, "series", &actions, made, Event::SeriesBooked);
    }

    /// Remembers the created bookings, so that any client may cancel or move them, in part or as a
    /// whole.
    fn keep(
        &self,
        owner: u64,
        kind: &'static str,
        actions: &[(u64, Action)],
        made: Option<Response>,
        event: Event,
    ) {
        let Some(response) = made.filter(Response::is_success) else {
            return;
        };
        let views = views(&response);
        let group = views.first().filter(|_| kind == "groups");
        let group_slots = group.map(|seat| seat.slots.clone());
        let ids: Vec<Id> = views.into_iter().map(|s| s.booking).collect();
        let users = actions.iter().map(|(user, _)| *user);
        let bookings: Vec<(u64, Id)> = users.zip(ids).collect();
        self.clients.count(event);
        self.clients.bookings.lock().extend(bookings.iter().cloned());
        if let Some(id) = response.body["id"].as_str() {
            self.clients.groups_and_series.lock().push(GroupOrSeries {
                owner,
                kind,
                id: Id::from(id),
                bookings,
                group_slots,
            });
        }
    }

    /// Cancels all that is left of a group or a series.
    async fn cancel_all(&mut self) {
        let booked = {
            let groups_and_series = self.clients.groups_and_series.lock();
            if groups_and_series.is_empty() {
                return;
            }
            groups_and_series[self.rng.index(groups_and_series.len())].clone()
        };
        let key = self.key();
        let action = |(user, booking): &(u64, Id)| {
            let action = Action::Cancel {
                user: user_name(*user),
                booking: booking.clone(),
                key: Some(Id::from(format!("{key}.{booking}"))),
            };
            (*user, action)
        };
        let actions: Vec<(u64, Action)> = booked.bookings.iter().map(action).collect();
        let uri = format!("/api/v1/bookings/{}/{}/cancel", booked.kind, booked.id);
        let request = Request::new("POST", uri);
        let ended = self
            .book_all(booked.owner, &key, &actions, request, booked.group_slots.as_deref())
            .await;
        if ended.is_some_and(|response| response.is_success()) {
            self.clients.count(Event::GroupOrSeriesCancelled);
        }
    }

    /// One request that is several operations, tried until it is answered or the client has had
    /// enough. `group_slots` is the time of a group that is being cancelled.
    async fn book_all(
        &mut self,
        user: u64,
        key: &Id,
        actions: &[(u64, Action)],
        request: Request,
        group_slots: Option<&[u64]>,
    ) -> Option<Response> {
        let mut request = request.key(key);
        let mut answered: Option<Response> = None;
        for _ in 0..self.rng.between(1, TRIES) {
            request.token = Some(self.session(user).await?.access);
            let patience_ms = match answered {
                Some(_) => PATIENCE_MS,
                None => self.patience_ms(),
            };
            let numbers = self.call_all(actions);
            let told = self.clients.ask(self.node, request.clone(), patience_ms).await;
            match &told {
                Received::Answer(response) if self.must_sign_in(Some(user), response) => {
                    self.settle_all(&numbers, None, &vec![not_applied(); numbers.len()]);
                }
                Received::Answer(response) if response.is_unknown() => {
                    self.clients.count(Event::UnknownOutcome);
                }
                Received::Answer(response) => {
                    let outcomes = self.outcomes(response, actions.len(), group_slots);
                    self.settle_all(&numbers, response.index, &outcomes);
                    let settled = response.is_success() || outcomes[0] != not_applied();
                    // Some ask again though they were answered, and must get the same answer.
                    let again =
                        response.is_success() && self.rng.chance(self.clients.plan.load.repeats);
                    if settled && (answered.is_some() || !again) {
                        return Some((**response).clone());
                    }
                    if settled {
                        answered = Some((**response).clone());
                    }
                }
                Received::Refused => {
                    self.note_silence(&told);
                    self.settle_all(&numbers, None, &vec![not_applied(); numbers.len()]);
                }
                Received::Nothing => self.note_silence(&told),
            }
            self.switch();
            let pause_ms = self.rng.between(0, 300);
            tokio::time::sleep(Duration::from_millis(pause_ms)).await;
        }
        answered
    }

    fn call_all(&self, actions: &[(u64, Action)]) -> Vec<usize> {
        let call = self.clients.shared.tick();
        let record = |(_, action): &(u64, Action)| Record {
            client: self.number,
            call,
            min_index: None,
            action: action.clone(),
            answer: None,
        };
        let records = actions.iter().map(record);
        records.map(|record| self.clients.record(record)).collect()
    }

    fn settle_all(&mut self, numbers: &[usize], index: Option<u64>, outcomes: &[Outcome]) {
        self.seen_index = self.seen_index.max(index.unwrap_or(0));
        let at = self.clients.shared.tick();
        for (number, outcome) in numbers.iter().zip(outcomes) {
            let outcome = outcome.clone();
            self.clients.answer(*number, Answer { at, index, outcome });
        }
    }

    /// Returns the outcome of each part, according to the response.
    fn outcomes(
        &self,
        response: &Response,
        parts: usize,
        group_slots: Option<&[u64]>,
    ) -> Vec<Outcome> {
        if response.is_success() {
            let views = views(response);
            if views.len() != parts {
                let what = format!("asked for {parts} bookings and told of {}", views.len());
                self.clients.shared.fail("all or nothing", what);
            }
            self.clients.acknowledge(response.index.unwrap_or(0));
            // Cancelling a group leaves a seat that was moved out of its time. Any other must be
            // cancelled.
            let outcome = |view: BookingView| match group_slots {
                Some(slots) if view.active && !view.slots.iter().any(|it| slots.contains(it)) => {
                    not_applied()
                }
                _ => Outcome::Booking(view),
            };
            return views.into_iter().map(outcome).collect();
        }
        if response.code() == "conflicts" {
            self.clients.count(Event::Conflicts);
            let listed = response.body["conflicts"].as_array().map_or(0, Vec::len);
            if !(1..=parts).contains(&listed) {
                let what = format!("of {parts} bookings {listed} were in conflict");
                self.clients.shared.fail("all or nothing", what);
            }
        }
        let is_fault = response.status >= 500 || response.status == 429;
        let refused = match response.code() {
            "stale_schedule" => Refusal::NotApplied,
            _ if is_fault => Refusal::NotApplied,
            _ => Refusal::Other,
        };
        vec![Outcome::Refused(refused); parts]
    }
}

fn not_applied() -> Outcome {
    Outcome::Refused(Refusal::NotApplied)
}

fn views(response: &Response) -> Vec<BookingView> {
    let bookings: Option<&Vec<Value>> = response.body["bookings"].as_array();
    bookings.into_iter().flatten().filter_map(view).collect()
}

/// The day on which a series begins is the one that all clients fight for.
const _: () = assert!(FIRST_SLOT % 24 == 8);
