//! The workload: clients that book, cancel, move and read through all nodes.
//!
//! They retry with the same key, and sometimes give up.
//!
//! A client does one thing after another. A failed request is retried on another node; an operation
//! counts as failed for availability if it is not settled within two seconds, but a client goes on
//! for longer, since knowing how it ended makes a sharper history. One in ten clients gives up
//! after the first failure; these operations stay unknown for ever.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use mesto_testing::api::{Endpoint, Person};
use parking_lot::Mutex;

use crate::api::{Attempt, Grid, Request};
use crate::checker::history::{Action, Answer, Id, Outcome, Refusal};
use crate::plant::Plant;
use crate::recorder::{End, Kind, Recorder, Sample};
use crate::rng::Rng;

/// How long one try may take. Longer than a node waits for a leader.
const TRY_TIMEOUT: Duration = Duration::from_millis(2_500);
/// How long a client waits for an answer before it asks another node: shorter, since it wants its
/// answer soon.
const PATIENCE: Duration = Duration::from_millis(450);
/// How long a client goes on with one operation.
const OPERATION_LIMIT: Duration = Duration::from_secs(12);

pub(crate) struct Shared {
    pub(crate) recorder: Recorder,
    /// The nodes that clients may use.
    pub(crate) nodes: Mutex<Vec<Endpoint>>,
    pub(crate) plant: Option<Plant>,
    keys: AtomicU64,
}

impl Shared {
    pub(crate) fn new(nodes: Vec<Endpoint>, plant: Option<Plant>) -> Self {
        Self { recorder: Recorder::new(), nodes: Mutex::new(nodes), plant, keys: AtomicU64::new(0) }
    }
}

/// A user's bookings, as far as the clients who act for them know.
type Known = Arc<Mutex<BTreeMap<Id, (Id, Vec<u64>)>>>;

pub(crate) struct Client {
    pub(crate) number: u64,
    pub(crate) shared: Arc<Shared>,
    pub(crate) person: Person,
    pub(crate) grid: Grid,
    pub(crate) known: Known,
    pub(crate) rng: Rng,
    /// The last index that it was answered with.
    pub(crate) seen: u64,
    /// Which node it asks first.
    pub(crate) node: usize,
}

impl Client {
    /// Does one thing after another until told to stop. A pause between two of about `think`.
    pub(crate) async fn run(mut self, stop: Arc<AtomicBool>, think: Duration) {
        let gives_up = self.number.is_multiple_of(10);
        while !stop.load(Ordering::Relaxed) {
            let action = self.choose();
            self.execute(&action, gives_up).await;
            let most = u64::try_from(think.as_millis()).expect("short") * 2;
            let pause = self.rng.between_ms(0, most);
            tokio::time::sleep(pause).await;
        }
    }

    fn key(&self) -> Option<Id> {
        Some(format!("k{}", self.shared.keys.fetch_add(1, Ordering::Relaxed)).into())
    }

    fn choose(&mut self) -> Action {
        let user = Id::from(&*self.person.id);
        let known: Vec<Id> = self.known.lock().keys().cloned().collect();
        let local = self.rng.one_in(4);
        match self.rng.below(100) {
            0..14 => Action::Availability {
                local,
                desks: self.grid.desks.clone(),
                slots: self.grid.slots.clone(),
            },
            14..26 => Action::List { local, user },
            26..36 if !known.is_empty() => {
                Action::Get { local, user, booking: self.rng.pick(&known).clone() }
            }
            36..62 if !known.is_empty() => {
                Action::Cancel { user, booking: self.rng.pick(&known).clone(), key: self.key() }
            }
            62..72 if !known.is_empty() => {
                let booking = self.rng.pick(&known).clone();
                let (desk, slots) = self.place();
                Action::Move { user, booking, desk, slots, key: self.key() }
            }
            _ => {
                let (desk, slots) = self.place();
                Action::Create { user, desk, slots, key: self.key() }
            }
        }
    }

    /// A desk and slots. Half of all want the same few.
    fn place(&mut self) -> (Id, Vec<u64>) {
        let hot = self.rng.one_in(2);
        let (desks, hours) = if hot { (2, 3) } else { (self.grid.desks.len() as u64, 24) };
        let desk = usize::try_from(self.rng.below(desks)).expect("small");
        let from = usize::try_from(self.rng.below(hours)).expect("small");
        let count = 1 + usize::from(self.rng.one_in(3)) + usize::from(self.rng.one_in(6));
        let slots = self.grid.slots.iter().skip(from).take(count).copied().collect();
        (self.grid.desks[desk].clone(), slots)
    }

    /// Tries an action until it is settled, or the client has had enough of it.
    pub(crate) async fn execute(&mut self, action: &Action, gives_up: bool) -> Option<Outcome> {
        let shared = Arc::clone(&self.shared);
        let kind = Kind::of(action);
        let recorder = &shared.recorder;
        let from = recorder.now();
        let limit = from + u64::try_from(OPERATION_LIMIT.as_nanos()).expect("short");
        let min_index = (action.is_local() && self.rng.one_in(2)).then_some(self.seen);
        let mut tries = 0;
        let mut done = None;
        let mut end = End::Unanswered;
        while recorder.now() < limit {
            tries += 1;
            let call = recorder.now();
            let (tried, answer) = self.try_once(action, min_index, tries).await;
            // An unanswered read carries no information, so it is not recorded.
            let note = match tried {
                Attempt::Settled(..) => true,
                Attempt::NotApplied | Attempt::Unknown => action.is_write(),
                Attempt::Unexpected(_) => false,
            };
            if note {
                recorder.record(self.number, call, min_index, action.clone(), answer);
            }
            match tried {
                Attempt::Settled(index, outcome) => {
                    self.learn(action, index, &outcome);
                    end = if matches!(outcome, Outcome::Refused(_)) {
                        End::Refused
                    } else {
                        End::Done
                    };
                    done = Some(outcome);
                    break;
                }
                Attempt::Unexpected(what) => {
                    recorder.unexpected(what);
                    break;
                }
                Attempt::Unknown | Attempt::NotApplied if gives_up => {
                    end = End::GivenUp;
                    break;
                }
                Attempt::Unknown | Attempt::NotApplied => {
                    let pause = self.rng.between_ms(5, 10 + 20 * u64::from(tries.min(5)));
                    tokio::time::sleep(pause).await;
                    self.node = self.node.wrapping_add(1);
                }
            }
        }
        recorder.sample(Sample { kind, from, until: recorder.now(), tries, end });
        done
    }

    async fn try_once(
        &mut self,
        action: &Action,
        min_index: Option<u64>,
        number: u32,
    ) -> (Attempt, Option<Answer>) {
        let node = {
            let nodes = self.shared.nodes.lock();
            nodes[self.node % nodes.len()].clone()
        };
        // A planted bug: another key with each try, while the history says that it was the same.
        let other_key = self.shared.plant == Some(Plant::ForgottenKeys) && number > 1;
        let key = action
            .key()
            .map(|key| if other_key { format!("{key}-{number}") } else { key.to_string() });
        let stale = self.shared.plant == Some(Plant::StaleReads) && !action.is_write();
        let request = Request {
            node: &node,
            person: &self.person,
            grid: &self.grid,
            action,
            key: key.as_deref(),
            min_index,
            local: action.is_local() || stale,
            timeout: if number.is_multiple_of(4) { TRY_TIMEOUT } else { PATIENCE },
        };
        let mut tried = request.send().await;
        if stale && let Attempt::Settled(index, _) = &mut tried {
            *index = None;
        }
        let at = self.shared.recorder.now();
        let answer = match &tried {
            Attempt::Settled(index, outcome) => {
                Some(Answer { at, index: *index, outcome: outcome.clone() })
            }
            Attempt::NotApplied => {
                Some(Answer { at, index: None, outcome: Outcome::Refused(Refusal::NotApplied) })
            }
            Attempt::Unknown | Attempt::Unexpected(_) => None,
        };
        (tried, answer)
    }

    fn learn(&mut self, action: &Action, index: Option<u64>, outcome: &Outcome) {
        self.seen = self.seen.max(index.unwrap_or_default());
        let mut known = self.known.lock();
        for view in outcome.views() {
            if view.active {
                known.insert(view.booking.clone(), (view.desk.clone(), view.slots.clone()));
            } else if !self.rng.one_in(8) {
                // Some clients keep requesting bookings that they have cancelled.
                known.remove(&view.booking);
            }
        }
        let gone =
            matches!(outcome, Outcome::Refused(Refusal::BookingCancelled | Refusal::NotFound));
        if gone && let Some(booking) = action.booking() {
            known.remove(booking);
        }
    }
}
