//! The read benchmark: a day's availability beside etcd's reads of a value, and event streams.
//!
//! A third of the desks are taken for the day. Mesto serves unchanged results from a cache, so each
//! kind of read is measured once while nothing changes, and once while a desk is booked or given
//! back twenty times a second.

mod watchers;

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use chrono::{Days, Utc};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::task::JoinHandle;

use crate::drive::{Answer, Client, Spans, drive, quantile_us};
use crate::http::{Http, Request};
use crate::peers::etcd::Etcd;
use crate::peers::mesto_cluster::MestoCluster;
use crate::peers::mesto_fixture::{Caller, send, sign_all_in};
use crate::peers::{Place, in_turn};
use crate::plan::{Booking, Cell, Fixture, Pattern, Way};
use crate::procs::{cpu_of, own_cpu};
use crate::results::{Machine, count};
use crate::setup::Space;

pub(crate) use watchers::Watched;

/// The values that etcd is asked for.
const VALUE_BYTES: usize = 4 * 1_024;
/// One desk in three is taken.
const TAKEN: u32 = 3;
/// Between two changes.
const CHANGE_EVERY: Duration = Duration::from_millis(50);
/// Enough users that no calendar is used up by reads, which use none.
const CALENDAR_USERS: u32 = 16_384;
const WORKDAY: [&str; 2] = ["08:00", "20:00"];

/// Everything of one run.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Reads {
    pub(crate) machine: Machine,
    pub(crate) seconds: u64,
    pub(crate) rows: Vec<Row>,
    pub(crate) watched: Option<Watched>,
}

/// The results of one kind of read at one number of clients.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Row {
    pub(crate) who: String,
    pub(crate) what: String,
    pub(crate) clients: u32,
    /// Bytes of the last answer's body.
    pub(crate) bytes: usize,
    pub(crate) per_s: f64,
    pub(crate) p50_us: Option<u32>,
    pub(crate) p99_us: Option<u32>,
    /// The CPU time of all servers.
    pub(crate) cpu_s_per_1000: f64,
    pub(crate) failures: Vec<String>,
}

/// How a day is asked for.
#[derive(Clone, Copy)]
struct Look {
    what: &'static str,
    desks: u32,
    local: bool,
    /// Whether the client sends the entity tag of its cached copy.
    again: bool,
    changes: bool,
}

const LOOKS: [Look; 6] = [
    Look { what: "a day of 40 desks", desks: 40, local: false, again: false, changes: false },
    Look {
        what: "a day of 40 desks, changed 20 times a second",
        desks: 40,
        local: false,
        again: false,
        changes: true,
    },
    Look {
        what: "a day of 40 desks, with the entity tag of the last answer",
        desks: 40,
        local: false,
        again: true,
        changes: false,
    },
    Look {
        what: "a day of 40 desks, `consistency=local`",
        desks: 40,
        local: true,
        again: false,
        changes: false,
    },
    Look { what: "a day of 1,000 desks", desks: 1_000, local: false, again: false, changes: false },
    Look {
        what: "a day of 1,000 desks, changed 20 times a second",
        desks: 1_000,
        local: false,
        again: false,
        changes: true,
    },
];

pub(crate) async fn measure(
    place: &Place,
    machine: Machine,
    spans: Spans,
    clients: &[u32],
    watchers: u32,
) -> anyhow::Result<Reads> {
    let mut rows = Vec::new();
    let cluster = MestoCluster::start(place).await?;
    let halls = Halls::prepare(&cluster).await?;
    for look in LOOKS {
        let changer = look.changes.then(|| halls.change(look.desks));
        for &count in clients {
            rows.push(halls.row(&cluster, look, count, spans).await?);
        }
        if let Some(changer) = changer {
            changer.stop().await?;
        }
    }
    let watched = watchers::measure(&cluster, &halls, watchers).await?;
    drop(cluster);

    let place = Place { ports: place.ports + 40, ..place.clone() };
    let etcd = Etcd::start(&place).await?;
    etcd.store(VALUE_BYTES).await?;
    for (what, serializable) in
        [("a value of 4 KiB, linearizable", false), ("a value of 4 KiB, serializable", true)]
    {
        for &count in clients {
            let readers = etcd.readers(count, serializable).await?;
            let cpu = || Ok((cpu_of(&etcd.pids())?, own_cpu()?));
            let row = row("etcd", what, readers, count, spans, cpu).await?;
            rows.push(Row { bytes: VALUE_BYTES, ..row });
        }
    }
    for row in &rows {
        eprintln!("{row:?}");
    }
    Ok(Reads { machine, seconds: spans.window.as_secs(), rows, watched: Some(watched) })
}

async fn row<C: Client>(
    who: &str,
    what: &str,
    clients: Vec<C>,
    number: u32,
    spans: Spans,
    cpu: impl Fn() -> anyhow::Result<(Duration, Duration)>,
) -> anyhow::Result<Row> {
    let cell = Cell { clients: number, pattern: Pattern::Different, way: Way::All };
    let fixture = Arc::new(Fixture::new(CALENDAR_USERS));
    let driven = drive(clients, cell, &fixture, spans, cpu).await?;
    Ok(Row {
        who: who.to_owned(),
        what: what.to_owned(),
        clients: number,
        bytes: 0,
        per_s: count(driven.booked) / driven.window.as_secs_f64(),
        p50_us: quantile_us(&driven.latencies_us, 0.5),
        p99_us: quantile_us(&driven.latencies_us, 0.99),
        cpu_s_per_1000: driven.server_cpu.as_secs_f64() * 1_000.0 / count(driven.booked.max(1)),
        failures: driven.failures,
    })
}

/// Two spaces, with a third of their desks taken tomorrow.
pub(crate) struct Halls {
    /// The day that is looked at.
    date: String,
    addresses: Vec<String>,
    reader: String,
    /// Books and cancels, and has nothing else that day.
    changer: String,
    /// A desk that nobody took, in the space of 40 and in that of 1,000.
    free: [String; 2],
}

impl Halls {
    async fn prepare(cluster: &MestoCluster) -> anyhow::Result<Self> {
        let addresses = cluster.addresses();
        let leader = cluster.leader().await?;
        let token = cluster.operator()?;
        let operator = Caller { address: &leader, token: Some(&token) };
        let mut http = Http::new(&leader);
        let date = (Utc::now().date_naive() + Days::new(1)).to_string();
        let sizes = [40, 1_000];
        let takers: u32 = sizes.iter().map(|desks| desks / TAKEN).sum();
        let sessions = sign_all_in(&addresses[0], takers + 2).await?;
        let mut tokens = Vec::from_iter(sessions.into_iter().map(|it| it.access));
        let changer = tokens.pop();
        let reader = tokens.pop();
        let mut free = Vec::new();
        for desks in sizes {
            let (_, ids) = shape(desks).put(&operator).await?;
            let taken = tokens.split_off(tokens.len() - (desks / TAKEN) as usize);
            for (token, desk) in taken.iter().zip(&ids) {
                let body = booking(&date, desk, WORKDAY);
                send(&mut http, "POST", "/api/v1/bookings", Some(token), Some(&body)).await?;
            }
            free.extend(ids.into_iter().next_back());
        }
        Ok(Self {
            date,
            addresses,
            reader: reader.context("a reader")?,
            changer: changer.context("somebody who books")?,
            free: free.try_into().ok().context("two spaces")?,
        })
    }

    async fn row(
        &self,
        cluster: &MestoCluster,
        look: Look,
        number: u32,
        spans: Spans,
    ) -> anyhow::Result<Row> {
        let more = if look.local { "&consistency=local" } else { "" };
        let path = format!(
            "/api/v1/spaces/{}/availability?date={}{more}",
            shape(look.desks).slug,
            self.date
        );
        let clients = in_turn(&self.addresses, number).map(|address| Reader {
            again: look.again,
            ..Reader::new(address, &path, &self.reader)
        });
        let clients: Vec<Reader> = clients.collect();
        let pids = cluster.pids()?;
        let cpu = || Ok((cpu_of(&pids)?, own_cpu()?));
        let row = row("Mesto", look.what, clients, number, spans, cpu).await?;
        let mut http = Http::new(&self.addresses[0]);
        let whole = http.get(&path, Some(&self.reader)).await?;
        let bytes = if look.again { 0 } else { whole.len() };
        Ok(Row { bytes, ..row })
    }

    /// Books a desk and gives it back, again and again, until it is stopped.
    fn change(&self, desks: u32) -> Changer {
        let mut http = Http::new(&self.addresses[0]);
        let token = self.changer.clone();
        let body = booking(&self.date, self.free_desk(desks), ["08:00", "09:00"]);
        let enough = Arc::new(AtomicBool::new(false));
        let is_enough = Arc::clone(&enough);
        let task = tokio::spawn(async move {
            let mut ticks = tokio::time::interval(CHANGE_EVERY);
            while !is_enough.load(Ordering::Relaxed) {
                ticks.tick().await;
                let made = book(&mut http, &token, &body).await?;
                ticks.tick().await;
                let path = format!("/api/v1/bookings/{made}/cancel");
                send(&mut http, "POST", &path, Some(&token), None).await?;
            }
            Ok(())
        });
        Changer { enough, task }
    }

    fn free_desk(&self, desks: u32) -> &str {
        &self.free[usize::from(desks > 40)]
    }
}

/// A task that keeps booking and cancelling.
struct Changer {
    enough: Arc<AtomicBool>,
    task: JoinHandle<anyhow::Result<()>>,
}

impl Changer {
    /// Stops the task with nothing booked, and returns its error, if any.
    async fn stop(self) -> anyhow::Result<()> {
        self.enough.store(true, Ordering::Relaxed);
        self.task.await?.context("changing the day meanwhile")
    }
}

/// Makes a booking and returns its id.
async fn book(http: &mut Http, token: &str, body: &Value) -> anyhow::Result<String> {
    let made = send(http, "POST", "/api/v1/bookings", Some(token), Some(body)).await?;
    Ok(made["id"].as_str().context("a booking has an id")?.to_owned())
}

fn shape(desks: u32) -> Space<'static> {
    Space {
        slug: if desks > 40 { "large" } else { "small" },
        desks: desks.into(),
        slot_s: 3_600,
        hours: WORKDAY,
        is_furnished: false,
    }
}

fn booking(date: &str, desk: &str, [from, to]: [&str; 2]) -> Value {
    json!({
        "desk": desk,
        "starts_at": format!("{date}T{from}:00Z"),
        "ends_at": format!("{date}T{to}:00Z"),
    })
}

/// Asks for one path again and again.
pub(crate) struct Reader {
    http: Http,
    path: String,
    token: String,
    again: bool,
    has: Option<String>,
}

impl Reader {
    pub(crate) fn new(address: &str, path: &str, token: &str) -> Self {
        Self {
            http: Http::new(address),
            path: path.to_owned(),
            token: token.to_owned(),
            again: false,
            has: None,
        }
    }
}

impl Client for Reader {
    async fn book(&mut self, _booking: Booking) -> anyhow::Result<Answer> {
        let request = Request {
            method: "GET",
            path: &self.path,
            token: Some(&self.token),
            has: self.has.as_deref(),
            ..Request::default()
        };
        let reply = self.http.send(request).await?;
        let expected = if self.has.is_some() { 304 } else { 200 };
        ensure!(reply.status == expected, "it was answered {}", reply.status);
        if self.again && self.has.is_none() {
            self.has = Some(reply.etag.context("an answer without an entity tag")?);
        }
        Ok(Answer::Booked)
    }
}
