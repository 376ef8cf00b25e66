//! Stall benchmark: elections, failed requests and the longest wait while all nodes stall.
//!
//! Three real nodes are stopped and resumed in each pattern of the liveness table. One writer on
//! each node sends a request after the other, and never retries. If `etcd` is on the path, it gets
//! the same stalls and the same writers. The first 15 seconds do not count.
//!
//! ```text
//! cargo bench --bench stalls
//! ```

#![expect(clippy::print_stdout, reason = "a report is what this is for")]

#[path = "support/etcd.rs"]
#[expect(dead_code, reason = "the failover benchmark uses the rest")]
mod etcd;

use std::fmt;
use std::time::{Duration, Instant};

use futures_util::future::join_all;
use mesto_testing::liveness::stalling::ADAPT_MS;
use mesto_testing::liveness::{NODES, booking, large_space};
use mesto_testing::processes::{Cluster, OPERATOR};
use mesto_testing::stalls::{OCCASIONAL, Pattern, Staller, THROTTLED};
use reqwest::Method;
use tokio::time::sleep;

use self::etcd::Etcd;

const ADAPT_TIME: Duration = Duration::from_millis(ADAPT_MS);
const MEASURED_TIME: Duration = Duration::from_secs(60);
const THINK_TIME: Duration = Duration::from_millis(100);
/// Longer than either system tries.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);

struct Figures {
    elections: u64,
    failures: usize,
    /// The wait of every request, shortest first.
    waits: Vec<Duration>,
}

impl Figures {
    fn longest_wait(&self) -> Duration {
        *self.waits.last().expect("each writer has sent a request")
    }
}

impl fmt::Display for Figures {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} elections, {} of {} requests failed, waits p50 {} ms, max {} ms",
            self.elections,
            self.failures,
            self.waits.len(),
            self.waits[self.waits.len() / 2].as_millis(),
            self.longest_wait().as_millis()
        )
    }
}

/// Stalls the processes under load. `write` takes the place of a node in `pids` and the number of a
/// request, and returns whether that has succeeded.
async fn measure(
    pattern: Pattern,
    pids: &[u32],
    write: impl AsyncFn(usize, u64) -> bool,
    term: impl AsyncFn() -> u64,
) -> Figures {
    let _stallers: Vec<Staller> =
        pids.iter().zip(1..).map(|(pid, seed)| Staller::start(*pid, pattern, seed)).collect();
    let adapted_at = Instant::now() + ADAPT_TIME;

    let writers = (0..pids.len()).map(async |node| {
        let mut results = Vec::new();
        for number in (0..).take_while(|_| adapted_at.elapsed() < MEASURED_TIME) {
            let began = Instant::now();
            let has_succeeded = write(node, number).await;
            if Instant::now() >= adapted_at {
                results.push((began.elapsed(), has_succeeded));
            }
            sleep(THINK_TIME).await;
        }
        results
    });
    let first_term = async {
        sleep(ADAPT_TIME).await;
        term().await
    };
    let (results, first_term) = tokio::join!(join_all(writers), first_term);

    let mut results = results.concat();
    results.sort_unstable();
    Figures {
        elections: term().await - first_term,
        failures: results.iter().filter(|(_, has_succeeded)| !has_succeeded).count(),
        waits: results.iter().map(|(wait, _)| *wait).collect(),
    }
}

async fn measure_mesto(pattern: Pattern) -> Figures {
    let cluster = Cluster::start("").await;
    let space = cluster.post(1, "/admin/spaces", OPERATOR, &large_space(0)).await;
    let people = cluster.people("writer", NODES.len()).await;
    #[expect(clippy::disallowed_methods, reason = "real nodes keep real time")]
    let now_ms = jiff::Timestamp::now().as_millisecond().unsigned_abs();

    let write = async |node: usize, number| {
        let body = booking(&space.body["halls"][0]["desks"][node]["id"], now_ms, number);
        let token = Some(people[node].token.as_str());
        let endpoint = cluster.endpoint(NODES[node]);
        let request = endpoint.request(Method::POST, "/bookings", token, None, Some(&body));
        let response = request.timeout(REQUEST_TIMEOUT).send().await;
        response.is_ok_and(|response| response.status().is_success())
    };
    let term = async || {
        let view = cluster.view(1).await.expect("the node responds");
        view["term"].as_u64().expect("a term")
    };
    measure(pattern, &NODES.map(|id| cluster.pid(id)), write, term).await
}

async fn measure_etcd(pattern: Pattern) -> Figures {
    let etcd = Etcd::start(REQUEST_TIMEOUT);
    etcd.leader().await;

    let write = async |member, _| etcd.put(member).await;
    measure(pattern, &etcd.pids(), write, async || etcd.term().await).await
}

async fn run() {
    let mut are_limits_kept = true;

    for pattern in [THROTTLED, OCCASIONAL] {
        println!("each node stops for {} ms of every {} ms", pattern.stall_ms, pattern.period_ms);
        let mesto = measure_mesto(pattern).await;
        println!("  Mesto: {mesto}");
        are_limits_kept &= mesto.elections <= 1 && mesto.failures == 0;

        let Some(version) = etcd::version() else {
            println!("  etcd is not installed, so the waits are not compared");
            continue;
        };
        let etcd = measure_etcd(pattern).await;
        println!("  etcd {version}: {etcd}");
        are_limits_kept &= mesto.longest_wait() <= 2 * etcd.longest_wait();
    }
    assert!(are_limits_kept, "a limit was missed");
}

fn main() {
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    runtime.block_on(Box::pin(run()));
}
