//! Benchmark of a growing data set.
//!
//! It measures rate, latency, memory, disk, restart, snapshot, and adding an empty node.
//!
//! Three real nodes are filled step by step, and at each size the same is done. While a snapshot is
//! built and while an empty node is brought up, people go on booking on a schedule; a latency
//! counts from when a booking was due.
//!
//! ```text
//! cargo bench --bench growth -- --sizes 10000,100000,1000000
//! ```

#![expect(clippy::disallowed_methods, reason = "real nodes keep real time")]
#![expect(clippy::print_stdout, reason = "a report is what this is for")]

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::time::{Duration, Instant};

use futures_util::StreamExt as _;
use futures_util::stream::FuturesUnordered;
use mesto_testing::api::{Cell, Person};
use mesto_testing::processes::Cluster;
use serde_json::Value;
use tokio::time::MissedTickBehavior;

const MEMBERS: [u64; 3] = [1, 2, 3];
/// The number of users who fill the space, which has as many desks.
const USERS: &str = "1000";
/// The number of people who book on a schedule meanwhile, each at a desk of their own.
const PEOPLE: usize = 200;
/// Between two bookings of the schedule.
const EVERY: Duration = Duration::from_millis(5);
/// How long bookings are watched while nothing else happens: long enough for nodes to store their
/// state a few times.
const CALM: Duration = Duration::from_secs(30);
/// How long nodes may take to open their stores: longer than tests wait for anything.
const OPENING: Duration = Duration::from_secs(300);
const DAYS: usize = 360;
/// Tokens live as long as any run.
const CONFIG: &str = "[sign_in]\naccess_token_ttl_s = 86400";

/// Books on a schedule.
struct Clients {
    people: Vec<Person>,
    desks: Vec<String>,
    /// The first day that is booked.
    first: jiff::civil::Date,
    booked: usize,
}

struct Latencies(Vec<Duration>);

impl Latencies {
    fn ms(&self, share: f64) -> String {
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            clippy::cast_precision_loss,
            reason = "a share of a count is a count"
        )]
        let rank = (share * self.0.len() as f64).ceil() as usize;
        let latency = self.0[rank.clamp(1, self.0.len()) - 1];
        format!("{:.1}", latency.as_secs_f64() * 1_000.0)
    }
}

impl Clients {
    async fn prepare(cluster: &Cluster) -> Self {
        cluster.space("house", PEOPLE).await;
        let mut people = Vec::new();
        for group in 0..PEOPLE / 10 {
            people.extend(cluster.people(&format!("group-{group}"), 10).await);
        }
        let mut desks: Vec<String> = Vec::new();
        for cell in cluster.cells("house", 1, &people[0].token).await {
            if desks.last() != Some(&cell.desk) {
                desks.push(cell.desk);
            }
        }
        let today = jiff::ZonedDateTime::now().with_time_zone(jiff::tz::TimeZone::UTC);
        Self { people, desks, first: today.date() + jiff::Span::new().days(1), booked: 0 }
    }

    /// The next booking: everybody on one day, then on the next; after a year an hour later.
    fn next(&mut self) -> (Person, Cell) {
        let turn = self.booked / PEOPLE;
        let who = self.booked % PEOPLE;
        self.booked += 1;
        let day = i64::try_from(turn % DAYS).expect("a day of the year");
        let date = self.first + jiff::Span::new().days(day);
        assert!(turn / DAYS < 24, "the calendar is used up");
        let cell = Cell {
            desk: self.desks[who].clone(),
            starts_at: format!("{date}T{:02}:00:00Z", turn / DAYS),
        };
        (self.people[who].clone(), cell)
    }

    /// Books while something else happens.
    async fn book_while<T>(
        &mut self,
        cluster: &Cluster,
        other: impl Future<Output = T>,
    ) -> (T, Latencies) {
        let mut other = std::pin::pin!(other);
        let mut done = None;
        let mut latencies = Vec::new();
        let mut under_way = FuturesUnordered::new();
        let mut ticks = tokio::time::interval(EVERY);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Burst);
        while done.is_none() || !under_way.is_empty() {
            tokio::select! {
                answer = &mut other, if done.is_none() => done = Some(answer),
                due = ticks.tick(), if done.is_none() => {
                    let node = MEMBERS[self.booked % MEMBERS.len()];
                    let (person, cell) = self.next();
                    under_way.push(async move {
                        let answer = cluster.book(node, &person, &cell, None).await;
                        let answer = answer.expect("the node answers");
                        assert_eq!(answer.status, 201, "{answer:?}");
                        due.elapsed()
                    });
                }
                Some(latency) = under_way.next() => latencies.push(latency),
            }
        }
        latencies.sort_unstable();
        (done.expect("it is over"), Latencies(latencies))
    }
}

/// Runs a command of `mesto` beside all else; it must succeed. The leader is named first, so it is
/// the one that builds a snapshot.
async fn run(cluster: &Cluster, words: &[&str]) -> String {
    let mut command = cluster.mesto(words);
    let mut members = MEMBERS;
    let leader = cluster.leader().await;
    members.sort_by_key(|id| *id != leader);
    for id in members {
        command.args(["--server", &cluster.address(id)]);
    }
    let output = tokio::task::spawn_blocking(move || command.output()).await;
    let output = output.expect("it does not panic").expect("mesto runs");
    assert!(output.status.success(), "{words:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("text")
}

async fn load(cluster: &Cluster, words: &[&str]) -> Value {
    let common = ["load", "--quiet", "--json", "--desks", USERS];
    let printed = run(cluster, &[&common, words].concat()).await;
    serde_json::from_str(&printed).expect("the summary is JSON")
}

/// Bytes that a folder takes on the disk.
fn allocated(folder: &Path) -> u64 {
    let entries = fs::read_dir(folder).expect("the folder is there");
    let sizes = entries.filter_map(|entry| {
        // A file may go meanwhile.
        let path = entry.ok()?.path();
        let about = path.symlink_metadata().ok()?;
        Some(if about.is_dir() { allocated(&path) } else { about.blocks() * 512 })
    });
    sizes.sum()
}

/// How many bookings there are: those that were imported, and those of the loads.
async fn stored_bookings(cluster: &Cluster) -> u64 {
    let client = mesto_raft::http_client_builder().build().expect("a client");
    let (http, _) = cluster.addresses(MEMBERS[0]);
    let response = client.get(format!("http://{http}/metrics")).send().await;
    let metrics = response.expect("it answers").text().await.expect("text");
    let mut lines = metrics.lines();
    let count = lines.find_map(|line| line.strip_prefix(r#"mesto_state{kind="bookings"} "#));
    count.and_then(|count| count.parse().ok()).expect("a count")
}

fn resident_kib(pid: u32) -> u64 {
    let text = fs::read_to_string(format!("/proc/{pid}/status")).expect("it runs");
    let line = text.lines().find_map(|line| line.strip_prefix("VmRSS:"));
    let number = line.and_then(|line| line.split_whitespace().next());
    number.and_then(|number| number.parse().ok()).expect("a size")
}

/// The processor time in milliseconds that a process has used, and the bytes that it has sent to
/// the disk.
fn usage(pid: u32) -> (f64, f64) {
    let read = |file| fs::read_to_string(format!("/proc/{pid}/{file}")).expect("it runs");
    let number = |text: &str| text.trim().parse::<f64>().expect("a number");
    let stat = read("stat");
    let io = read("io");
    let (_, fields) = stat.rsplit_once(')').expect("the name ends");
    // utime and stime, in ticks of 10 ms.
    let ticks: f64 = fields.split_whitespace().skip(11).take(2).map(number).sum();
    let written = io.lines().find_map(|it| it.strip_prefix("write_bytes:"));
    (10.0 * ticks, number(written.expect("it is counted")))
}

/// Measures the cost of one log entry on all nodes together, in CPU milliseconds and bytes, in the
/// middle of a 30-second load.
async fn cost(cluster: &Cluster) -> (f64, f64) {
    let after = async |seconds| {
        tokio::time::sleep(Duration::from_secs(seconds)).await;
        let view = cluster.view(MEMBERS[0]).await.expect("it answers");
        let used = MEMBERS.map(|id| usage(cluster.pid(id)));
        let (cpu_ms, bytes) =
            used.into_iter().fold((0.0, 0.0), |sum, one| (sum.0 + one.0, sum.1 + one.1));
        (view["applied"].as_f64().expect("an index"), cpu_ms, bytes)
    };
    let first = after(6).await;
    let last = after(24).await;
    let entries = last.0 - first.0;
    ((last.1 - first.1) / entries, (last.2 - first.2) / entries)
}

/// Stops all nodes and starts them: how long it takes from then until they serve.
async fn restart(cluster: &mut Cluster) -> Duration {
    for id in MEMBERS {
        cluster.terminate(id);
    }
    let stopped = Instant::now();
    for id in MEMBERS {
        cluster.spawn(id);
    }
    for id in MEMBERS {
        while cluster.view(id).await.is_none() && stopped.elapsed() < OPENING {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }
    cluster.ready().await;
    stopped.elapsed()
}

async fn measure(cluster: &mut Cluster, clients: &mut Clients, had: u64, size: u64) {
    let began = Instant::now();
    let missing = (size - had).to_string();
    let from = had.to_string();
    let fill = ["--users", USERS, "--fill", &missing, "--fill-from", &from];
    let filled = load(cluster, &fill).await;
    let import = filled["bookings_per_second"].as_f64().expect("a rate");
    cluster.converge().await;

    let closed = ["--users", "64", "--clients", "64", "--mix", "book=1"];
    let closed = [&closed[..], &["--pattern", "distinct", "--seconds", "30"]].concat();
    let (most, (cpu_ms, written_bytes)) = tokio::join!(load(cluster, &closed), cost(cluster));
    let most = &most["kinds"]["book"];
    let looks = ["--users", "64", "--rate", "200", "--mix", "availability=1"];
    let looks = load(cluster, &[&looks[..], &["--seconds", "8"]].concat()).await;
    let looks = &looks["kinds"]["availability"]["latency_ms"];

    let ((), calm) = clients.book_while(cluster, tokio::time::sleep(CALM)).await;
    // Before a snapshot file is asked for, which a node has only for a while.
    let disk = MEMBERS.map(|id| allocated(&cluster.data(id)));
    let stored = stored_bookings(cluster).await;
    let snapshot = async {
        let began = Instant::now();
        run(cluster, &["cluster", "snapshot", "--timeout-s", "600"]).await;
        // Keep measuring while the disk finishes the snapshot's writes.
        let took = began.elapsed();
        tokio::time::sleep(Duration::from_secs(3)).await;
        took
    };
    let (snapshot, meanwhile) = clients.book_while(cluster, snapshot).await;

    let new = cluster.extend();
    cluster.spawn(new);
    let lives = async || cluster.view(new).await.is_some();
    cluster.until("the new machine lives", lives).await;
    let (http, peer) = cluster.addresses(new);
    let id = new.to_string();
    let join = async {
        let began = Instant::now();
        let words = ["cluster", "add-node", "--id", &id, "--http", &http, "--peer", &peer];
        run(cluster, &[&words[..], &["--timeout-s", "1800"]].concat()).await;
        cluster.ready().await;
        began.elapsed()
    };
    let (joined, joining) = clients.book_while(cluster, join).await;
    run(cluster, &["cluster", "remove-node", "--id", &id]).await;
    cluster.kill(new);
    fs::remove_dir_all(cluster.data(new)).expect("its folder");

    let memory_kib = MEMBERS.map(|id| resident_kib(cluster.pid(id)));
    // The first start reads what was written since the one before; the second shows what is left
    // without that.
    let restarts = [restart(cluster).await, restart(cluster).await];
    let seconds = |time: Duration| format!("{:.1}", time.as_secs_f64());
    let figures = [
        size.to_string(),
        format!("{import:.0}"),
        format!("{:.0}", most["done_per_second"].as_f64().expect("a rate")),
        format!("{cpu_ms:.3}"),
        format!("{written_bytes:.0}"),
        format!("{} / {}", calm.ms(0.5), calm.ms(0.99)),
        format!("{} / {}", looks["p50"], looks["p99"]),
        (memory_kib.into_iter().max().unwrap_or(0) / 1_024).to_string(),
        (disk.into_iter().max().unwrap_or(0) / 1_024 / 1_024).to_string(),
        stored.to_string(),
        restarts.map(seconds).join(" / "),
        seconds(snapshot),
        meanwhile.ms(0.99),
        seconds(joined),
        joining.ms(0.99),
    ];
    println!("| {} |", figures.join(" | "));
    eprintln!("{size} bookings took {:.0} s", began.elapsed().as_secs_f64());
}

async fn grow(sizes: &[u64]) {
    let mut cluster = Cluster::start(CONFIG).await;
    let mut clients = Clients::prepare(&cluster).await;
    println!(
        "| bookings | imported /s | 64 clients: bookings /s | processor ms a booking | bytes written a booking | \
         200 bookings/s: p50 / p99 ms | 200 looks/s: p50 / p99 ms | memory MiB | \
         disk MiB | bookings stored | restart / another s | snapshot s | p99 ms meanwhile | empty node s | p99 ms meanwhile |"
    );
    println!("|{}", "---:|".repeat(15));
    let mut had = 0;
    for &size in sizes {
        measure(&mut cluster, &mut clients, had, size).await;
        had = size;
    }
    cluster.converge().await;
}

fn main() {
    let words: Vec<String> = std::env::args().collect();
    let sizes = words.iter().position(|word| word == "--sizes").and_then(|at| words.get(at + 1));
    // Among all benchmarks it has nothing to say; it takes minutes.
    let Some(sizes) = sizes else { return };
    let sizes: Vec<u64> =
        sizes.split(',').map(|size| size.parse().expect("--sizes takes numbers")).collect();
    assert!(sizes.is_sorted(), "sizes grow");
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    runtime.block_on(Box::pin(grow(&sizes)));
}
