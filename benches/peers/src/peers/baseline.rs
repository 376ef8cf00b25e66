//! The baseline: the cost of one disk sync and of one empty HTTP round trip.

use std::fs::File;
use std::os::unix::fs::FileExt as _;
use std::process::Command;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::Context as _;
use rustix::process::Signal;

use super::{Place, READY_LIMIT};
use crate::drive::{Client, Spans, drive, quantile_us};
use crate::endpoint::{EndpointClient, NothingClient, tokens};
use crate::http::Http;
use crate::plan::{Cell, Fixture, Pattern, Way};
use crate::procs::{Server, cpu_of, own_cpu, until};
use crate::results::{Baseline, RoundTrip};

/// The data written before each sync, about the size of one booking.
const RECORD: [u8; 128] = [b'x'; 128];
/// The most syncs that are measured.
const MAX_SYNCS: usize = 20_000;

/// Enough users that no calendar is used up by requests that are never refused.
const USERS: u32 = 16_384;

/// Measures both.
pub(crate) async fn measure(
    place: &Place,
    spans: Spans,
    clients: &[u32],
) -> anyhow::Result<Baseline> {
    let folder = place.folder("baseline");
    std::fs::create_dir_all(&folder)?;
    let file = File::create_new(folder.join("syncs"))?;
    let window = spans.window;
    let syncs = tokio::task::spawn_blocking(move || time_syncs(&file, window)).await??;
    let port = place.ports;
    let address = format!("127.0.0.1:{port}");
    let mut command = Command::new(std::env::current_exe()?);
    command.args(["serve-nothing", "--port", &port.to_string()]);
    let log = folder.join("endpoint.log");
    let mut server = Server::start("the endpoint", command, &log, Signal::TERM)?;
    until("the endpoint serves", READY_LIMIT, async || {
        server.check()?;
        Ok(Http::new(&address).get("/nothing", None).await.is_ok())
    })
    .await?;
    let mut round_trips = Vec::new();
    for &count in clients {
        let fixture = Arc::new(Fixture::new(USERS));
        let tokens = tokens(fixture.users())?;
        let bare = (0..count).map(|_| NothingClient(Http::new(&address)));
        let bare = bare.collect();
        round_trips.push(time_trips("nothing", bare, count, &fixture, spans, &server).await?);
        let full = (0..count).map(|_| EndpointClient::new(&address, &tokens));
        let full = full.collect();
        round_trips
            .push(time_trips("json_and_token", full, count, &fixture, spans, &server).await?);
    }
    Ok(Baseline {
        fdatasync_p50_us: quantile_us(&syncs, 0.5).context("no sync was measured")?,
        fdatasync_p99_us: quantile_us(&syncs, 0.99).context("no sync was measured")?,
        fdatasyncs: u64::try_from(syncs.len())?,
        round_trips,
    })
}

/// Appends a record and syncs it, again and again; microseconds, sorted.
fn time_syncs(file: &File, window: Duration) -> anyhow::Result<Vec<u32>> {
    let began = Instant::now();
    let mut taken = Vec::new();
    let mut at = 0;
    while began.elapsed() < window && taken.len() < MAX_SYNCS {
        let one = Instant::now();
        file.write_all_at(&RECORD, at)?;
        file.sync_data()?;
        taken.push(u32::try_from(one.elapsed().as_micros())?);
        at += RECORD.len() as u64;
    }
    taken.sort_unstable();
    Ok(taken)
}

async fn time_trips<C: Client>(
    what: &str,
    clients: Vec<C>,
    count: u32,
    fixture: &Arc<Fixture>,
    spans: Spans,
    server: &Server,
) -> anyhow::Result<RoundTrip> {
    let cell = Cell { clients: count, pattern: Pattern::Different, way: Way::Leader };
    let cpu = || Ok((cpu_of(&[server.pid()])?, own_cpu()?));
    let driven = drive(clients, cell, fixture, spans, cpu).await?;
    #[expect(clippy::cast_precision_loss, reason = "a count of requests")]
    let per_s = driven.booked as f64 / driven.window.as_secs_f64();
    let quantile = |share| {
        let us = quantile_us(&driven.latencies_us, share);
        us.with_context(|| format!("no answer came: {}", driven.failures.join("; ")))
    };
    Ok(RoundTrip {
        what: what.to_owned(),
        clients: count,
        per_s,
        p50_us: quantile(0.5)?,
        p99_us: quantile(0.99)?,
    })
}
