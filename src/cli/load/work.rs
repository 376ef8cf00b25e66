//! One load request: choosing it, sending it and recording its result.

use std::time::{Duration, Instant};

use rand::RngExt as _;
use rand::rngs::StdRng;
use serde::Deserialize;

use super::calls::{Call, CallResponse, Nodes};
use super::fixture::{Fixture, rfc3339};
use super::mix::{Mix, RequestKind};
use super::setup::{SLOT_S, SLOTS};
use super::tally::{RequestOutcome, Sample, Tally};
use super::{LoadArgs, Pattern};
use crate::cli::Client;

/// How many desks everyone wants in the hot pattern.
const HOT_DESKS: usize = 20;
/// The number of days ahead that availability queries cover.
const AVAILABILITY_DAYS: i64 = 60;
const DAY_S: i64 = 24 * 3_600;

/// Everything that the workers share.
#[derive(Debug)]
pub(super) struct Workload {
    pub(super) fixture: Fixture,
    pub(super) nodes: Nodes,
    /// For refreshing tokens.
    pub(super) client: Client,
    pub(super) tally: Tally,
    mix: Mix,
    pattern: Pattern,
    /// When the run began.
    pub(super) started: Instant,
    /// The slot at which the hot pattern begins.
    hot_start: i64,
    /// Distinguishes this run's idempotency keys from those of other runs.
    run: u64,
    /// When the warm-up ends.
    warm_at: Instant,
}

/// A request, chosen before it is due.
#[derive(Clone, Debug)]
pub(super) struct PlannedRequest {
    kind: RequestKind,
    user: usize,
    target: RequestTarget,
    key: String,
}

#[derive(Clone, Debug)]
enum RequestTarget {
    Availability { hall: usize, day: i64, hour: u8 },
    Desk { desk: usize, slot: i64 },
    Held { id: String, desk: usize, slot: i64 },
}

#[derive(Deserialize)]
struct Booked {
    id: String,
}

impl Workload {
    pub(super) async fn new(args: &LoadArgs, fixture: Fixture, run: u64) -> anyhow::Result<Self> {
        let nodes = Nodes::new(&fixture.transport, &fixture.nodes).await?;
        let timeout = Duration::from_secs(args.cluster.timeout_s);
        let client = Client::over(fixture.transport.clone(), fixture.nodes.clone(), timeout)?;

        let hot_start = i64::try_from(run % SLOTS.unsigned_abs())?;
        let started = Instant::now();
        let warm_at = started + args.warmup();
        Ok(Self {
            fixture,
            nodes,
            client,
            tally: Tally::new(),
            mix: args.mix.clone(),
            pattern: args.pattern,
            started,
            hot_start,
            run,
            warm_at,
        })
    }

    /// Chooses what `user` does next. A cancellation with nothing to cancel becomes a booking.
    pub(super) fn plan(&self, random: &mut StdRng, user: usize, number: u64) -> PlannedRequest {
        let mut kind = self.mix.pick(random.random_range(0..self.mix.total()));
        let held = if kind == RequestKind::Cancel {
            self.fixture.users[user].held.lock().pop_front()
        } else {
            None
        };

        let target = match (kind, held) {
            (RequestKind::Availability, _) => RequestTarget::Availability {
                hall: random.random_range(0..self.fixture.halls.len()),
                day: random.random_range(0..AVAILABILITY_DAYS),
                hour: random.random_range(6..18),
            },
            (RequestKind::Cancel, Some((id, desk, slot))) => RequestTarget::Held { id, desk, slot },
            (RequestKind::Book | RequestKind::Cancel, _) => {
                kind = RequestKind::Book;
                self.desk_for(random, user)
            }
        };
        PlannedRequest { kind, user, target, key: format!("load-{:x}-{number}", self.run) }
    }

    fn desk_for(&self, random: &mut StdRng, user: usize) -> RequestTarget {
        let desks = self.fixture.desks.len();
        match self.pattern {
            Pattern::Spread => RequestTarget::Desk {
                desk: random.random_range(0..desks),
                slot: self.fixture.users[user].take_slot(),
            },
            Pattern::Distinct => RequestTarget::Desk {
                desk: user % desks,
                slot: self.fixture.users[user].take_slot(),
            },
            Pattern::Hot => {
                let seconds = i64::try_from(self.started.elapsed().as_secs()).unwrap_or(0);
                let slot = (self.hot_start + seconds).rem_euclid(SLOTS);
                RequestTarget::Desk { desk: random.random_range(0..desks.min(HOT_DESKS)), slot }
            }
        }
    }

    /// Sends a request and records its result. `intended` is when it should have started.
    pub(super) async fn execute(&self, plan: PlannedRequest, intended: Instant) {
        if let RequestTarget::Held { desk, slot, .. } = &plan.target {
            self.tally.release(*desk, self.fixture.starts_at_s(*slot));
        }

        let reply = self.send(&plan).await;
        let latency = intended.elapsed();

        let mut outcome = reply.outcome;
        if outcome == RequestOutcome::Done
            && let RequestTarget::Desk { desk, slot } = plan.target
        {
            match serde_json::from_slice::<Booked>(&reply.body) {
                Ok(booked) => self.note_booking(plan.user, booked.id, desk, slot),
                Err(_) => outcome = RequestOutcome::Unexpected("201 without a booking".to_owned()),
            }
        }

        let warmup = intended < self.warm_at;
        self.tally.record(Sample {
            kind: plan.kind,
            latency,
            outcome,
            retried: reply.retried,
            warmup,
        });
    }

    /// Sends a request. If the user's token has expired, refreshes it and sends the request once
    /// more.
    async fn send(&self, plan: &PlannedRequest) -> CallResponse {
        let call = self.call(plan);
        let mut reply = self.nodes.send(&call).await;

        if let RequestOutcome::Unexpected(cause) = &reply.outcome
            && cause == "401 token_expired"
        {
            let user = &self.fixture.users[plan.user];
            if Box::pin(user.refresh_after(&self.client, &call.token)).await.is_ok() {
                reply = self.nodes.send(&self.call(plan)).await;
                reply.retried = true;
            }
        }
        reply
    }

    fn note_booking(&self, user: usize, id: String, desk: usize, slot: i64) {
        self.tally.acknowledge(desk, self.fixture.starts_at_s(slot));
        // Bookings only need to be remembered if the mix cancels some.
        if self.mix.has(RequestKind::Cancel) {
            self.fixture.users[user].held.lock().push_back((id, desk, slot));
        }
    }

    fn call(&self, plan: &PlannedRequest) -> Call {
        let token = self.fixture.users[plan.user].token();
        let (path, body) = match &plan.target {
            RequestTarget::Availability { hall, day, hour } => {
                (self.availability_path(*hall, *day, *hour), None)
            }
            RequestTarget::Desk { desk, slot } => {
                let starts_at_s = self.fixture.starts_at_s(*slot);
                let body = format!(
                    r#"{{"desk":"{}","starts_at":"{}","ends_at":"{}"}}"#,
                    self.fixture.desks[*desk],
                    rfc3339(starts_at_s),
                    rfc3339(starts_at_s + SLOT_S)
                );
                ("/api/v1/bookings".to_owned(), Some(body))
            }
            RequestTarget::Held { id, .. } => (format!("/api/v1/bookings/{id}/cancel"), None),
        };

        let key = (plan.kind != RequestKind::Availability).then(|| plan.key.clone());
        Call { kind: plan.kind, path, token, body, key }
    }

    /// Returns the path that queries four hours of one hall on one day, as a floor plan does.
    fn availability_path(&self, hall: usize, day: i64, hour: u8) -> String {
        let date = rfc3339(self.fixture.starts_at_s(0) + day * DAY_S);
        format!(
            "/api/v1/spaces/{}/availability?date={}&from={hour:02}:00&to={:02}:00&hall={}",
            self.fixture.slug,
            date.get(..10).unwrap_or_default(),
            hour + 4,
            self.fixture.halls[hall]
        )
    }
}
