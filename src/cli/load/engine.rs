//! The load generator's open and closed loops.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use mesto_service::shared::{Clock as _, SystemClock};
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};
use tokio::sync::Semaphore;
use tokio::task::{JoinHandle, JoinSet};

use super::{
    LoadArgs, Pattern, counters::Counters, fixture::Fixture, report::Summary, schedule::Schedule,
    view::LiveDisplay, work::Workload,
};
use crate::cli::Client;

/// How long the last requests may take to finish: a timeout, a pause and another timeout.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(65);
/// How often the users' tokens are checked, and refreshed if they are due.
const REFRESH_EVERY: Duration = Duration::from_secs(20);

/// Sends requests for the given time, and returns their summary.
pub(super) async fn run(args: &LoadArgs, fixture: Fixture) -> anyhow::Result<Summary> {
    check(args)?;
    let work = Arc::new(Workload::new(args, fixture, SystemClock.now_ms()).await?);
    let inflight = Arc::new(AtomicU64::new(0));
    let refresher = refresh_tokens(Arc::clone(&work));
    let view = LiveDisplay::start(args, Arc::clone(&work), Arc::clone(&inflight));
    let operator = args.cluster.client()?;
    let before = read_counters_when_warm(args, &work, operator.clone());

    let sent = match args.clients {
        Some(clients) => closed_loop(args, &work, &inflight, clients).await,
        None => open_loop(args, &work, &inflight).await?,
    };
    let elapsed = work.started.elapsed().saturating_sub(args.warmup());

    let after = Counters::read(&operator).await;
    let before = before.await?;
    view.stop();
    refresher.abort();
    Ok(Summary::of_load(args, &work, sent, elapsed, &after.since(&before)))
}

fn check(args: &LoadArgs) -> anyhow::Result<()> {
    if args.pattern == Pattern::Distinct {
        ensure!(
            args.users <= args.desks,
            "the distinct pattern needs a desk for each user; raise --desks"
        );
    }
    let clients = u64::from(args.clients.unwrap_or(0));
    ensure!(clients <= args.users, "{clients} clients need as many users; raise --users");
    Ok(())
}

/// Starts a task that reads the nodes' counters when the warm-up ends.
fn read_counters_when_warm(
    args: &LoadArgs,
    work: &Workload,
    operator: Client,
) -> JoinHandle<Counters> {
    let warm_at = work.started + args.warmup();
    tokio::spawn(async move {
        tokio::time::sleep_until(warm_at.into()).await;
        Counters::read(&operator).await
    })
}

/// Runs the open loop, and returns the number of requests that were due after the warm-up.
async fn open_loop(
    args: &LoadArgs,
    work: &Arc<Workload>,
    inflight: &Arc<AtomicU64>,
) -> anyhow::Result<u64> {
    let permits = Arc::new(Semaphore::new(args.max_inflight as usize));

    // A thread of its own: the runtime's timers are a millisecond coarse, which would be added to
    // every latency.
    let dispatcher = {
        let args = args.clone();
        let work = Arc::clone(work);
        let inflight = Arc::clone(inflight);
        let permits = Arc::clone(&permits);
        let runtime = tokio::runtime::Handle::current();
        tokio::task::spawn_blocking(move || dispatch(&args, &work, &inflight, &permits, &runtime))
    };
    let sent = dispatcher.await.context("the dispatcher failed")?;

    // Each request holds a permit, so all permits are free when the last one has ended.
    let drained =
        tokio::time::timeout(DRAIN_TIMEOUT, permits.acquire_many(args.max_inflight)).await;
    ensure!(
        drained.is_ok(),
        "some requests were not answered within {} s",
        DRAIN_TIMEOUT.as_secs()
    );
    Ok(sent)
}

/// Starts each request on the runtime when it is due and a permit is free. Blocks the thread, and
/// returns the number of requests that were due after the warm-up.
fn dispatch(
    args: &LoadArgs,
    work: &Arc<Workload>,
    inflight: &Arc<AtomicU64>,
    permits: &Arc<Semaphore>,
    runtime: &tokio::runtime::Handle,
) -> u64 {
    let until = args.warmup() + args.duration();
    let users = work.fixture.users.len();
    let mut random = StdRng::seed_from_u64(args.seed);
    let schedule = Schedule::new(args.rate, args.arrivals, args.seed.wrapping_add(1));
    let mut sent = 0;

    for (number, due) in (0_u64..).zip(schedule.take_while(|due| *due < until)) {
        let intended = work.started + due;
        std::thread::sleep(intended.saturating_duration_since(Instant::now()));
        let Ok(permit) = runtime.block_on(Arc::clone(permits).acquire_owned()) else {
            break;
        };

        let user = random.random_range(0..users);
        let plan = work.plan(&mut random, user, number);
        sent += u64::from(due >= args.warmup());

        inflight.fetch_add(1, Ordering::Relaxed);
        let work = Arc::clone(work);
        let inflight = Arc::clone(inflight);
        runtime.spawn(async move {
            work.execute(plan, intended).await;
            inflight.fetch_sub(1, Ordering::Relaxed);
            drop(permit);
        });
    }
    sent
}

/// Runs the closed loop, and returns the number of requests that began after the warm-up.
async fn closed_loop(
    args: &LoadArgs,
    work: &Arc<Workload>,
    inflight: &Arc<AtomicU64>,
    clients: u32,
) -> u64 {
    let warm_at = work.started + args.warmup();
    let until = warm_at + args.duration();
    let think_ms = args.think_ms;

    let mut tasks = JoinSet::new();
    for client in 0..clients {
        let work = Arc::clone(work);
        let inflight = Arc::clone(inflight);
        let mut random = StdRng::seed_from_u64(args.seed.wrapping_add(u64::from(client) << 32));
        tasks.spawn(async move {
            let mut sent = 0_u64;
            for number in 0_u64.. {
                let now = Instant::now();
                if now >= until {
                    break;
                }

                // Each client is a separate user, and the number makes every request unique.
                let plan =
                    work.plan(&mut random, client as usize, (u64::from(client) << 40) | number);
                inflight.fetch_add(1, Ordering::Relaxed);
                work.execute(plan, now).await;
                inflight.fetch_sub(1, Ordering::Relaxed);
                sent += u64::from(now >= warm_at);

                if think_ms > 0 {
                    let pause_ms = random.random_range(0..=2 * u64::from(think_ms));
                    tokio::time::sleep(Duration::from_millis(pause_ms)).await;
                }
            }
            sent
        });
    }
    tasks.join_all().await.into_iter().sum()
}

fn refresh_tokens(work: Arc<Workload>) -> JoinHandle<()> {
    tokio::spawn(async move {
        loop {
            tokio::time::sleep(REFRESH_EVERY).await;
            for user in &work.fixture.users {
                // A token that could not be refreshed shows as an unexpected 401 when it expires.
                drop(user.refresh_if_due(&work.client).await);
            }
        }
    })
}
