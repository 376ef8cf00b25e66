//! Random callers and a faulty peer on one pipeline, on paused time.
//!
//! The simulator replaces the transport, so it never runs this code.

use std::collections::BTreeSet;
use std::future::pending;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join_all;
use parking_lot::Mutex;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};
use tokio::io::{AsyncWriteExt as _, DuplexStream, ReadHalf, WriteHalf};
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::{Instant, sleep, timeout};

use super::{CallResult, MAX_PIPELINED_CALLS, Pipeline};
use crate::peer::frames::Frames;
use crate::peer::transport::{Connection, IDLE_TIME, TransportError};

const SEEDS: u64 = 400;
const CALL_TIMEOUT: Duration = Duration::from_secs(1);
/// The resolution of tokio's timers.
const TICK: Duration = Duration::from_millis(1);
const FOR_EVER: Duration = Duration::from_secs(3_600);
/// The call whose answer is being read has left its place in the window.
const MAX_UNANSWERED: usize = MAX_PIPELINED_CALLS + 1;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fault {
    None,
    NoConnection,
    StopsReading,
    ClosesWithinAnswer,
    StallsWithinAnswer,
    OversizedAnswer,
    TlsBecomesRequired,
}

const FAULTS: [Fault; 7] = [
    Fault::None,
    Fault::NoConnection,
    Fault::StopsReading,
    Fault::ClosesWithinAnswer,
    Fault::StallsWithinAnswer,
    Fault::OversizedAnswer,
    Fault::TlsBecomesRequired,
];

#[derive(Clone, Copy, Debug)]
struct Scenario {
    calls: usize,
    fault: Fault,
    /// The number of the first call that meets the fault.
    fault_from: usize,
    is_encrypted: bool,
    /// How much the connection holds in each direction. Longer frames arrive in parts.
    buffer_bytes: usize,
    max_call_gap_ms: u64,
    /// An answer has two delays. They stay within its timeout, but those of several answers do not.
    max_delay_ms: u64,
}

impl Scenario {
    fn random(rng: &mut StdRng) -> Self {
        let calls = pick(rng, &[1, 5, 20, 40, 3 * MAX_PIPELINED_CALLS]);
        Self {
            calls,
            fault: pick(rng, &FAULTS),
            fault_from: rng.random_range(0..calls),
            is_encrypted: rng.random(),
            buffer_bytes: pick(rng, &[3, 50, 1 << 16]),
            max_call_gap_ms: pick(rng, &[0, 2, 600]),
            max_delay_ms: pick(rng, &[0, 5, 450]),
        }
    }

    fn fault_of(self, call: usize) -> Fault {
        if call >= self.fault_from { self.fault } else { Fault::None }
    }

    fn is_healthy(self) -> bool {
        self.fault == Fault::None || (self.fault == Fault::TlsBecomesRequired && self.is_encrypted)
    }
}

fn pick<T: Copy>(rng: &mut StdRng, choices: &[T]) -> T {
    *choices.choose(rng).expect("there is a choice")
}

/// A delay of zero does not yield, so that calls and answers also come in bursts.
async fn delay(rng: &mut StdRng, max_ms: u64) {
    let delay_ms = rng.random_range(0..=max_ms);
    if delay_ms > 0 {
        sleep(Duration::from_millis(delay_ms)).await;
    }
}

fn request_of(call: usize) -> Bytes {
    call.to_le_bytes().repeat(1 + call % 4).into()
}

fn answer_to(call: usize) -> Bytes {
    format!("answer {call}").into()
}

/// The record of what the peer has seen and done.
#[derive(Default)]
struct PeerLog {
    received: Vec<usize>,
    /// The calls that it has answered whole and in time.
    answered: BTreeSet<usize>,
    most_unanswered: usize,
    /// When it was connected, or has last answered.
    progressed_at: Option<Instant>,
}

struct Peer {
    scenario: Scenario,
    log: Mutex<PeerLog>,
}

impl Peer {
    async fn serve(self: Arc<Self>, stream: DuplexStream, rng: StdRng) {
        let (reading, writing) = tokio::io::split(stream);
        let (received, unanswered) = mpsc::unbounded_channel();
        tokio::select! {
            biased;
            () = self.read_calls(reading, received) => {}
            _ = self.write_answers(writing, unanswered, rng) => {}
        }
    }

    async fn read_calls(
        &self,
        stream: ReadHalf<DuplexStream>,
        received: mpsc::UnboundedSender<usize>,
    ) {
        let mut frames = Frames::new(stream);
        while let Ok(Some(frame)) = frames.receive().await {
            let call = usize::from_le_bytes(*frame.first_chunk().expect("a number"));
            assert_eq!(frame, request_of(call));

            self.note_received(call);
            received.send(call).expect("both halves end together");

            if self.scenario.fault_of(call) == Fault::StopsReading {
                pending::<()>().await;
            }
        }
    }

    fn note_received(&self, call: usize) {
        let mut log = self.log.lock();
        log.received.push(call);
        log.most_unanswered = log.most_unanswered.max(log.received.len() - log.answered.len());
    }

    async fn write_answers(
        &self,
        mut stream: WriteHalf<DuplexStream>,
        mut unanswered: mpsc::UnboundedReceiver<usize>,
        mut rng: StdRng,
    ) -> std::io::Result<()> {
        while let Some(call) = unanswered.recv().await {
            let fault = self.scenario.fault_of(call);
            let mut encoded = Frames::new(Vec::new());
            encoded.send(&answer_to(call)).await?;
            if fault == Fault::OversizedAnswer {
                encoded.stream[..size_of::<u32>()].fill(0xff);
            }

            let (head, tail) = encoded.stream.split_at(rng.random_range(0..encoded.stream.len()));
            delay(&mut rng, self.scenario.max_delay_ms).await;
            stream.write_all(head).await?;
            match fault {
                Fault::ClosesWithinAnswer => break,
                // The rest comes when it could be taken for the answer to the next call.
                Fault::StallsWithinAnswer => sleep(CALL_TIMEOUT + 2 * TICK).await,
                _ => delay(&mut rng, self.scenario.max_delay_ms).await,
            }
            stream.write_all(tail).await?;

            if !matches!(fault, Fault::StallsWithinAnswer | Fault::OversizedAnswer) {
                let mut log = self.log.lock();
                log.answered.insert(call);
                log.progressed_at = Some(Instant::now());
            }
        }
        Ok(())
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Outcome {
    Answered,
    Lost,
    Unreachable,
    QueueFull,
    Closed,
    CancelledAtOnce,
    CancelledLater,
}

/// Waits for an answer as a caller does, and checks that it is this call's and is not overdue.
async fn await_answer(
    call: usize,
    answer: oneshot::Receiver<CallResult>,
    patience: Duration,
    peer: Arc<Peer>,
) -> Outcome {
    let called_at = Instant::now();
    let result = timeout(patience, answer).await;

    let progressed_at = peer.log.lock().progressed_at.unwrap_or(called_at);
    let waited = called_at.max(progressed_at).elapsed();
    assert!(waited <= CALL_TIMEOUT + TICK, "call {call} hung for {waited:?}");

    match result {
        Ok(Ok(Ok(answer))) => {
            assert_eq!(answer, answer_to(call));
            Outcome::Answered
        }
        Ok(Ok(Err(TransportError::Unreachable(_)))) => Outcome::Unreachable,
        Ok(Ok(Err(TransportError::Lost(_))) | Err(_)) => Outcome::Lost,
        Err(_) => Outcome::CancelledLater,
    }
}

/// Makes a call at once. Its caller waits in a task, so that later calls can be made meanwhile.
fn begin_call(
    call: usize,
    pipeline: &Pipeline,
    peer: &Arc<Peer>,
    rng: &mut StdRng,
) -> tokio::task::JoinHandle<Outcome> {
    let outcome = match pipeline.call(request_of(call), CALL_TIMEOUT) {
        None if pipeline.is_open() => Outcome::QueueFull,
        None => Outcome::Closed,
        Some(_) if rng.random_ratio(1, 10) => Outcome::CancelledAtOnce,
        Some(answer) => {
            let patience = pick(rng, &[3 * TICK, 300 * TICK, FOR_EVER, FOR_EVER, FOR_EVER]);
            return tokio::spawn(await_answer(call, answer, patience, Arc::clone(peer)));
        }
    };
    tokio::spawn(async move { outcome })
}

async fn connect(
    peer: Arc<Peer>,
    stream: DuplexStream,
    mut rng: StdRng,
) -> Result<Connection, TransportError> {
    delay(&mut rng, peer.scenario.max_delay_ms).await;
    if peer.scenario.fault == Fault::NoConnection {
        return Err(TransportError::Unreachable("peer".to_owned()));
    }

    peer.log.lock().progressed_at = Some(Instant::now());
    Ok(Connection {
        frames: Frames::new(Box::new(stream)),
        is_encrypted: peer.scenario.is_encrypted,
    })
}

/// Runs a scenario to the end of the pipeline's task, and returns the outcome of each call.
async fn run(peer: &Arc<Peer>, rng: &mut StdRng) -> Vec<Outcome> {
    let scenario = peer.scenario;
    let (near_end, far_end) = tokio::io::duplex(scenario.buffer_bytes);
    let serving = tokio::spawn(Arc::clone(peer).serve(far_end, StdRng::from_rng(rng)));
    let connecting = connect(Arc::clone(peer), near_end, StdRng::from_rng(rng));
    let tls_only = watch::Sender::new(false);
    let pipeline = Pipeline::open("peer".to_owned(), connecting, tls_only.subscribe());

    let mut callers = Vec::new();
    for call in 0..scenario.calls {
        delay(rng, scenario.max_call_gap_ms).await;
        tls_only.send_replace(scenario.fault_of(call) == Fault::TlsBecomesRequired);
        callers.push(begin_call(call, &pipeline, peer, rng));
    }

    // The task must end both when the pipeline is dropped with calls under way, and when it is idle.
    let kept = rng.random::<bool>().then_some(pipeline);
    let last_call_at = Instant::now();
    let outcomes = join_all(callers).await;

    // The task holds the only receiver.
    timeout(FOR_EVER, tls_only.closed()).await.expect("the pipeline's task ends");
    let progressed_at = peer.log.lock().progressed_at.unwrap_or(last_call_at);
    let lingered = last_call_at.max(progressed_at).elapsed();
    let limit = if kept.is_some() { IDLE_TIME } else { CALL_TIMEOUT };
    assert!(lingered <= limit + TICK, "the task lingered for {lingered:?}");
    assert!(kept.is_none_or(|pipeline| !pipeline.is_open()));

    // A peer that does not read cannot see the connection close.
    if scenario.fault == Fault::StopsReading {
        serving.abort();
    }
    let served = timeout(TICK, serving).await.expect("the connection is closed");
    assert!(!served.is_err_and(|error| error.is_panic()));

    outcomes.into_iter().map(|outcome| outcome.expect("the caller's checks hold")).collect()
}

/// Compares what the callers were told with what the peer has seen.
fn check(scenario: Scenario, outcomes: &[Outcome], log: &PeerLog) {
    assert!(log.received.is_sorted_by(|earlier, later| earlier < later), "{:?}", log.received);
    assert!(log.most_unanswered <= MAX_UNANSWERED, "{} in flight", log.most_unanswered);

    for (call, outcome) in outcomes.iter().enumerate() {
        let was_received = log.received.binary_search(&call).is_ok();
        let was_answered = log.answered.contains(&call);
        let is_right = match outcome {
            Outcome::Answered => was_answered,
            Outcome::Lost => {
                !was_answered && !scenario.is_healthy() && scenario.fault != Fault::NoConnection
            }
            Outcome::Unreachable | Outcome::Closed => !was_received && !scenario.is_healthy(),
            Outcome::QueueFull => !was_received && call >= MAX_PIPELINED_CALLS,
            Outcome::CancelledAtOnce => !was_received,
            Outcome::CancelledLater => true,
        };
        assert!(
            is_right,
            "call {call}: {outcome:?}, received: {was_received}, answered: {was_answered}"
        );

        if scenario.fault_of(call) == Fault::TlsBecomesRequired && !scenario.is_encrypted {
            assert!(!was_received, "call {call} was sent in clear");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn each_caller_gets_its_own_answer_or_a_true_error() {
    let mut seen = BTreeSet::new();
    let mut most_unanswered = 0;

    for seed in 0..SEEDS {
        let mut rng = StdRng::seed_from_u64(seed);
        let scenario = Scenario::random(&mut rng);
        eprintln!("seed {seed}: {scenario:?}");

        let peer = Arc::new(Peer { scenario, log: Mutex::default() });
        let outcomes = run(&peer, &mut rng).await;

        let log = peer.log.lock();
        check(scenario, &outcomes, &log);
        seen.extend(outcomes);
        most_unanswered = most_unanswered.max(log.most_unanswered);
    }

    assert_eq!(seen.len(), 7, "an outcome never happened: {seen:?}");
    assert_eq!(most_unanswered, MAX_UNANSWERED, "the window was never full");
}
