//! The event stream benchmark: the time from a booking until the last watcher receives it.

use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use serde::{Deserialize, Serialize};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};
use tokio::task::JoinSet;

use super::{Halls, book, booking, shape};
use crate::drive::quantile_us;
use crate::http::Http;
use crate::peers::in_turn;
use crate::peers::mesto_cluster::MestoCluster;
use crate::procs::{cpu_of, resident_mib};
use crate::results::count;

/// Bookings that are watched, one after the other.
const BOOKINGS: u32 = 12;
/// Streams opened at one time.
const OPEN_AT_ONCE: usize = 64;
const ARRIVAL_LIMIT: Duration = Duration::from_secs(20);
/// The first line of a change event. `READY` is the first line of a stream.
const CHANGE: &[u8] = b"event: change";
const READY: &[u8] = b"event: ready";
const MAX_HEAD_BYTES: usize = 16 * 1_024;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Watched {
    pub(crate) watchers: u32,
    pub(crate) bookings: u32,
    /// How long it took to open all streams.
    pub(crate) opened_s: f64,
    /// From sending the booking until a watcher knows of it, over all watchers and bookings.
    pub(crate) p50_us: u32,
    pub(crate) p99_us: u32,
    pub(crate) max_us: u32,
    /// Memory of the fullest node, before and with the streams.
    pub(crate) before_mib: u64,
    pub(crate) with_mib: u64,
    /// The CPU seconds of all nodes per 1,000 delivered events, including the cost of the bookings
    /// themselves.
    pub(crate) cpu_s_per_1000: f64,
}

/// Opens the streams over all nodes, and books.
pub(super) async fn measure(
    cluster: &MestoCluster,
    halls: &Halls,
    watchers: u32,
) -> anyhow::Result<Watched> {
    let each = watchers.div_ceil(u32::try_from(halls.addresses.len())?);
    // All come from one address, which gets half of a node's streams.
    cluster.set("max_event_streams", 2 * each).await?;
    let pids = cluster.pids()?;
    let before_mib = resident_mib(&pids)?;
    let (told, mut heard) = unbounded_channel();
    let began = Instant::now();
    let path = format!("/api/v1/spaces/{}/events", shape(40).slug);
    let mut streams = JoinSet::new();
    let mut opening = JoinSet::new();
    for address in in_turn(&halls.addresses, watchers) {
        if opening.len() >= OPEN_AT_ONCE {
            keep(&mut streams, opening.join_next().await, &told)?;
        }
        opening.spawn(open(address.clone(), path.clone(), halls.reader.clone()));
    }
    while !opening.is_empty() {
        keep(&mut streams, opening.join_next().await, &told)?;
    }
    let opened_s = began.elapsed().as_secs_f64();
    let with_mib = resident_mib(&pids)?;

    let mut http = Http::new(&cluster.leader().await?);
    let mut latencies = Vec::new();
    let cpu = cpu_of(&pids)?;
    for hour in 8..8 + BOOKINGS {
        let hours = [format!("{hour:02}:00"), format!("{:02}:00", hour + 1)];
        let body = booking(&halls.date, halls.free_desk(40), [&hours[0], &hours[1]]);
        let sent = Instant::now();
        book(&mut http, &halls.changer, &body).await?;
        for _ in 0..watchers {
            let arrived = tokio::time::timeout(ARRIVAL_LIMIT, heard.recv()).await;
            let at: Instant =
                arrived.context("a watcher was not told")?.context("every stream has ended")?;
            latencies.push(u32::try_from((at - sent).as_micros())?);
        }
        ensure!(streams.try_join_next().is_none(), "a stream has ended");
    }
    let cpu = cpu_of(&pids)?.saturating_sub(cpu);
    latencies.sort_unstable();
    let quantile = |share| quantile_us(&latencies, share).context("nobody was told");
    Ok(Watched {
        watchers,
        bookings: BOOKINGS,
        opened_s,
        p50_us: quantile(0.5)?,
        p99_us: quantile(0.99)?,
        max_us: quantile(1.0)?,
        before_mib,
        with_mib,
        cpu_s_per_1000: cpu.as_secs_f64() * 1_000.0 / count(latencies.len() as u64),
    })
}

type Opened = Option<Result<anyhow::Result<TcpStream>, tokio::task::JoinError>>;

fn keep(
    streams: &mut JoinSet<()>,
    opened: Opened,
    told: &UnboundedSender<Instant>,
) -> anyhow::Result<()> {
    let stream = opened.context("a stream was being opened")??;
    streams.spawn(watch(stream?, told.clone()));
    Ok(())
}

/// Opens a stream and waits for its first event.
async fn open(address: String, path: String, token: String) -> anyhow::Result<TcpStream> {
    let mut stream = TcpStream::connect(&address).await?;
    let request = format!(
        "GET {path} HTTP/1.1\r\nhost: {address}\r\nauthorization: Bearer {token}\r\naccept: text/event-stream\r\n\r\n"
    );
    stream.write_all(request.as_bytes()).await?;
    let mut seen = Vec::new();
    while !holds(&seen, READY) {
        let read = stream.read_buf(&mut seen).await?;
        if read == 0 || seen.len() > MAX_HEAD_BYTES {
            bail!("no stream: {}", String::from_utf8_lossy(&seen));
        }
    }
    Ok(stream)
}

/// Tells when each change arrives.
async fn watch(mut stream: TcpStream, told: UnboundedSender<Instant>) {
    let mut seen = Vec::new();
    while stream.read_buf(&mut seen).await.is_ok_and(|read| read > 0) {
        if holds(&seen, CHANGE) {
            if told.send(Instant::now()).is_err() {
                return;
            }
            // The next one is sent when everybody has heard of this.
            seen.clear();
        }
    }
}

fn holds(bytes: &[u8], what: &[u8]) -> bool {
    bytes.windows(what.len()).any(|part| part == what)
}
