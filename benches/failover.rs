//! Failover benchmark: how long bookings stop when the leader is killed, goes silent or is stopped.
//!
//! Three real nodes; a careful client on each of them books one cell after another, each with its
//! own idempotency key, and tries again on another node after a failed connection or a retryable
//! answer. The time without service of one event is the longest time, over the clients, between two
//! acknowledgements around it. At the end every acknowledged booking must be there, once. Each
//! event has people and desks of its own, so nothing ever conflicts. It fails where a [`Signal`]'s
//! bounds are missed, so let nothing else run meanwhile. If `etcd` is on the path, its leader is
//! killed as often. A silent leader has no clients of its own, because their wait would measure
//! their timeout. Last, full load must cause no election.
//!
//! ```text
//! cargo bench --bench failover -- [--events N]
//! ```

#![expect(clippy::print_stdout, reason = "a report is what this is for")]

#[path = "support/etcd.rs"]
#[expect(dead_code, reason = "the stall benchmark uses the rest")]
mod etcd;

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use mesto_testing::api::{Cell, Person};
use mesto_testing::processes::Cluster;

/// How many clients book at once; each begins at another node, and stays with a node until that
/// fails it.
const CLIENTS: usize = 3;
/// How many days of cells each client has: more than it can book in one event.
const DAYS: i64 = 300;
/// How long one booking is tried.
const PATIENCE: Duration = Duration::from_secs(30);

/// A signal to send to the leader, and how long it may leave clients without service.
struct Signal {
    name: &'static str,
    median: Duration,
    longest: Duration,
    /// The process must end well, and no request may fail twice.
    is_planned: bool,
}

const SIGNALS: [Signal; 3] = [
    Signal {
        name: "STOP",
        median: Duration::from_millis(350),
        longest: Duration::from_millis(1_000),
        is_planned: false,
    },
    Signal {
        name: "KILL",
        median: Duration::from_millis(250),
        longest: Duration::from_millis(600),
        is_planned: false,
    },
    Signal {
        name: "TERM",
        median: Duration::from_millis(100),
        longest: Duration::from_millis(100),
        is_planned: true,
    },
];

/// One client's run: the acknowledged bookings with their times, and how many requests failed at
/// the first try and at the second.
#[derive(Default)]
struct Run {
    acknowledged: Vec<(Instant, String)>,
    failed_once: usize,
    failed_twice: usize,
}

async fn book_until(
    cluster: &Cluster,
    person: &Person,
    cells: &[Cell],
    mut through: Vec<u64>,
    stop: &AtomicBool,
) -> Run {
    let mut run = Run::default();
    for cell in cells {
        if stop.load(Ordering::SeqCst) {
            return run;
        }
        let key = format!("{}-{}", person.email, cell.starts_at);
        let began = Instant::now();
        for attempt in 0_usize.. {
            assert!(began.elapsed() < PATIENCE, "service does not come back");
            match cluster.book(through[0], person, cell, Some(&key)).await {
                Ok(answer) if answer.status == 201 => {
                    let id = answer.body["id"].as_str().expect("a booking has an id");
                    run.acknowledged.push((Instant::now(), id.to_owned()));
                    break;
                }
                Ok(answer) if !answer.status.is_server_error() => {
                    panic!("a wrong answer: {answer:?}")
                }
                Ok(_) | Err(_) => {
                    run.failed_once += usize::from(attempt == 0);
                    run.failed_twice += usize::from(attempt == 1);
                    through.rotate_left(1);
                    tokio::time::sleep(Duration::from_millis(5)).await;
                }
            }
        }
    }
    panic!("the calendar is used up");
}

fn longest_gap(run: &Run, from: Instant) -> Duration {
    let around = |pair: &&[(Instant, String)]| pair[1].0 > from;
    let gaps = run.acknowledged.windows(2).filter(around).map(|pair| pair[1].0 - pair[0].0);
    gaps.max().unwrap_or(Duration::MAX)
}

fn median_and_longest(gaps: &mut [Duration]) -> (Duration, Duration) {
    gaps.sort();
    (gaps[gaps.len() / 2], gaps[gaps.len() - 1])
}

fn ms(gap: Duration) -> f64 {
    gap.as_secs_f64() * 1_000.0
}

async fn measure_etcd(events: usize) {
    let Some(version) = etcd::version() else {
        return println!("etcd is not installed, so it is not measured");
    };
    let (median, longest) = median_and_longest(&mut etcd::kill_leaders(events).await);
    println!(
        "SIGKILL of the leader of etcd {version}, {events} times: no service for p50 {:.0} ms, max {:.0} ms",
        ms(median),
        ms(longest)
    );
}

/// Whether the bounds were kept.
async fn measure(
    cluster: &mut Cluster,
    signal: &Signal,
    people: &[Person],
    desks: &[String],
    starts: &[String],
) -> bool {
    let mut gaps = Vec::new();
    let mut failed_once = 0;
    let mut failed_twice = 0;
    let (people_by_round, _) = people.as_chunks::<CLIENTS>();
    let (desks_by_round, _) = desks.as_chunks::<CLIENTS>();
    for (people, desks) in people_by_round.iter().zip(desks_by_round) {
        let leader = cluster.leader().await;
        let survivor = cluster.ids().into_iter().find(|id| *id != leader);
        let survivor = survivor.expect("there are three nodes");
        let stop = AtomicBool::new(false);
        let pid = cluster.pid(leader);
        let (runs, at) = {
            let shared = &*cluster;
            let stop = &stop;
            let clients = people.iter().zip(desks).enumerate().map(|(number, (person, desk))| {
                let mut through = shared.ids();
                through.rotate_left(number);
                through.retain(|id| signal.name != "STOP" || *id != leader);
                let cell = |start: &String| Cell { desk: desk.clone(), starts_at: start.clone() };
                let cells: Vec<Cell> = starts.iter().map(cell).collect();
                async move { book_until(shared, person, &cells, through, stop).await }
            });
            let event = async {
                tokio::time::sleep(Duration::from_millis(1_000)).await;
                let at = Instant::now();
                Cluster::signal_pid(pid, signal.name);
                tokio::time::sleep(Duration::from_millis(1_000)).await;
                stop.store(true, Ordering::SeqCst);
                at
            };
            tokio::join!(futures_util::future::join_all(clients), event)
        };
        if signal.name == "STOP" {
            Cluster::kill_pid(pid);
        }
        gaps.push(runs.iter().map(|run| longest_gap(run, at)).max().expect("there are clients"));
        for (run, person) in runs.iter().zip(people) {
            failed_once += run.failed_once;
            failed_twice += run.failed_twice;
            let there = cluster.active(survivor, person).await;
            let held: BTreeSet<&str> =
                there.iter().filter_map(|booking| booking["id"].as_str()).collect();
            assert_eq!(held.len(), there.len(), "no booking is listed twice");
            assert_eq!(there.len(), run.acknowledged.len(), "a booking for each answer");
            for (_, id) in &run.acknowledged {
                assert!(held.contains(id.as_str()), "{id} was acknowledged and is lost");
            }
        }
        assert_eq!(cluster.reap(leader).success(), signal.is_planned);
        cluster.spawn(leader);
        cluster.ready().await;
    }
    let (median, longest) = median_and_longest(&mut gaps);
    println!(
        "SIG{} of the leader, {} times: no service for p50 {:.0} ms, max {:.0} ms; \
         {failed_once} requests failed once, {failed_twice} failed again when retried",
        signal.name,
        gaps.len(),
        ms(median),
        ms(longest)
    );
    median <= signal.median
        && longest <= signal.longest
        && (!signal.is_planned || failed_twice == 0)
}

/// How many elections there are while `mesto load` keeps both cores busy.
async fn elections_under_load(cluster: &Cluster) -> u64 {
    let term = async || {
        let view = cluster.view(cluster.leader().await).await;
        view.and_then(|it| it["term"].as_u64()).expect("a term")
    };
    let before = term().await;
    cluster.done(&["load", "--clients", "256", "--users", "256", "--seconds", "60"]);
    let elections = term().await - before;
    println!("256 clients for 60 s: {elections} elections");
    elections
}

async fn run(events: usize) {
    let mut cluster = Cluster::start("").await;
    let clients = CLIENTS * events * SIGNALS.len();
    cluster.space("house", clients).await;
    let mut people = Vec::new();
    for round in 0..events * SIGNALS.len() {
        people.extend(cluster.people(&format!("round-{round}"), CLIENTS).await);
    }
    let mut desks = Vec::new();
    let mut starts = Vec::new();
    for day in 1..DAYS {
        let of_day = cluster.cells("house", day, &people[0].token).await;
        let first = of_day[0].desk.clone();
        starts.extend(
            of_day.iter().filter(|cell| cell.desk == first).map(|cell| cell.starts_at.clone()),
        );
        if desks.is_empty() {
            desks = of_day.into_iter().map(|cell| cell.desk).collect();
            desks.dedup();
        }
    }
    let shares = people.chunks(CLIENTS * events).zip(desks.chunks(CLIENTS * events));
    let mut are_kept = true;
    for (signal, (people, desks)) in SIGNALS.iter().zip(shares) {
        are_kept &= measure(&mut cluster, signal, people, desks, &starts).await;
    }
    are_kept &= elections_under_load(&cluster).await == 0;
    cluster.converge().await;
    drop(cluster);
    measure_etcd(events).await;
    assert!(are_kept, "a bound was missed");
}

fn main() {
    let words: Vec<String> = std::env::args().collect();
    let events = words.iter().position(|word| word == "--events").and_then(|at| words.get(at + 1));
    let events = events.map_or(Ok(50), |count| count.parse()).expect("--events takes a number");
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    runtime.block_on(Box::pin(run(events)));
}
