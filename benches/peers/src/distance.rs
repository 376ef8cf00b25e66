//! The distance benchmark: Mesto and PostgreSQL with a delay on every link between their nodes.
//!
//! Both run at the same time and are measured in turns, so that a change in the machine's speed
//! affects both. Clients are not delayed.

use std::sync::Arc;
use std::time::Duration;

use anyhow::ensure;
use serde::{Deserialize, Serialize};

use crate::drive::{Client, Spans, drive, quantile_us};
use crate::peers::mesto::Mesto;
use crate::peers::postgres::{Postgres, Style, version_18};
use crate::peers::{Peer, Place, SharedFixture};
use crate::plan::{Booking, Cell, Fixture, Pattern, Way};
use crate::results::{Machine, check, count};

/// The longest pause of a client between two requests. Without pauses, clients fall into step and
/// share their round trips.
const MAX_PAUSE: Duration = Duration::from_millis(40);
const MOST_CLIENTS: u32 = 64;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Request {
    BookOnLeader,
    BookOnFollower,
    ReadOnFollower,
}

#[derive(Clone, Copy)]
struct Scenario {
    title: &'static str,
    request: Request,
    clients: u32,
    max_pause: Duration,
}

const SCENARIOS: [Scenario; 5] = [
    Scenario {
        title: "a booking on the leader, 1 client with pauses",
        request: Request::BookOnLeader,
        clients: 1,
        max_pause: MAX_PAUSE,
    },
    Scenario {
        title: "a booking on the leader, 16 clients with pauses",
        request: Request::BookOnLeader,
        clients: 16,
        max_pause: MAX_PAUSE,
    },
    Scenario {
        title: "a booking through a follower, 16 clients with pauses",
        request: Request::BookOnFollower,
        clients: 16,
        max_pause: MAX_PAUSE,
    },
    Scenario {
        title: "a linearizable read on a follower, 16 clients with pauses",
        request: Request::ReadOnFollower,
        clients: 16,
        max_pause: MAX_PAUSE,
    },
    Scenario {
        title: "bookings on the leader, 64 clients without pauses",
        request: Request::BookOnLeader,
        clients: MOST_CLIENTS,
        max_pause: Duration::ZERO,
    },
];

/// Everything of one run.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Distances {
    pub(crate) machine: Machine,
    pub(crate) seconds: u64,
    pub(crate) max_pause_ms: u128,
    pub(crate) tables: Vec<Table>,
}

/// The results at one distance.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Table {
    round_trip_ms: u128,
    postgres_title: String,
    rows: Vec<Row>,
}

/// The results of one scenario, with one value for each round.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
struct Row {
    title: String,
    mesto: Figures,
    postgres: Figures,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
struct Figures {
    p50_us: Vec<u32>,
    per_s: Vec<f64>,
}

/// One store's calendar, and the bookings that it has acknowledged.
struct Ledger {
    fixture: SharedFixture,
    acknowledged: Vec<Booking>,
    spans: Spans,
}

pub(crate) async fn measure(
    place: &Place,
    machine: Machine,
    spans: Spans,
    round_trips: &[Duration],
    rounds: u32,
) -> anyhow::Result<Distances> {
    let mut tables = Vec::new();
    for &round_trip in round_trips {
        let place = Place {
            data: place.folder(&format!("{}-ms", round_trip.as_millis())),
            round_trip,
            ..place.clone()
        };
        std::fs::create_dir(&place.data)?;
        tables.push(measure_table(&place, &machine.commit, spans, rounds).await?);
    }

    Ok(Distances {
        machine,
        seconds: spans.window.as_secs(),
        max_pause_ms: MAX_PAUSE.as_millis(),
        tables,
    })
}

async fn measure_table(
    place: &Place,
    commit: &str,
    spans: Spans,
    rounds: u32,
) -> anyhow::Result<Table> {
    let mut mesto_ledger = Ledger::new(spans);
    let mut mesto = Mesto::start(place, &mesto_ledger.fixture, commit).await?;

    let style = version_18().map_or(Style::Function, |_| Style::Function18);
    let postgres_place = Place { ports: place.ports + 40, ..place.clone() };
    let mut postgres_ledger = Ledger::new(spans);
    let mut postgres = Postgres::start(style, &postgres_place, &postgres_ledger.fixture).await?;

    let mut rows =
        SCENARIOS.map(|scenario| Row { title: scenario.title.to_owned(), ..Row::default() });
    for _ in 0..rounds {
        for (scenario, row) in SCENARIOS.into_iter().zip(&mut rows) {
            measure_mesto(&mut mesto, &mut mesto_ledger, scenario, &mut row.mesto).await?;

            // A standby takes no writes, and its reads are not linearizable.
            if scenario.request == Request::BookOnLeader {
                let clients = postgres.clients(scenario.cell()).await?;
                postgres_ledger.run(clients, scenario, &mut row.postgres).await?;
                postgres.settle().await?;
            }
            eprintln!("{:?}: {row:?}", place.round_trip);
        }
    }

    mesto_ledger.check(&mut mesto).await?;
    postgres_ledger.check(&mut postgres).await?;
    Ok(Table {
        round_trip_ms: place.round_trip.as_millis(),
        postgres_title: postgres.about().title,
        rows: rows.into(),
    })
}

async fn measure_mesto(
    mesto: &mut Mesto,
    ledger: &mut Ledger,
    scenario: Scenario,
    figures: &mut Figures,
) -> anyhow::Result<()> {
    let clients = match scenario.request {
        Request::BookOnLeader => mesto.clients(scenario.cell()).await?,
        Request::BookOnFollower => mesto.clients_of_follower(scenario.clients).await?,
        Request::ReadOnFollower => {
            let readers = mesto.readers_of_follower(scenario.clients).await?;
            return ledger.run(readers, scenario, figures).await;
        }
    };
    ledger.run(clients, scenario, figures).await
}

impl Scenario {
    fn cell(self) -> Cell {
        Cell { clients: self.clients, pattern: Pattern::Different, way: Way::Leader }
    }
}

impl Ledger {
    fn new(spans: Spans) -> Self {
        Self { fixture: Arc::new(Fixture::new(MOST_CLIENTS)), acknowledged: Vec::new(), spans }
    }

    /// Runs a scenario once, and adds its results to `figures`. Every request must succeed.
    async fn run<C: Client>(
        &mut self,
        clients: Vec<C>,
        scenario: Scenario,
        figures: &mut Figures,
    ) -> anyhow::Result<()> {
        let spans = Spans { max_pause: scenario.max_pause, ..self.spans };
        let no_cpu = || Ok(Default::default());
        let driven = drive(clients, scenario.cell(), &self.fixture, spans, no_cpu).await?;
        ensure!(
            driven.busy + driven.unknown + driven.refused == 0,
            "{}: not every request succeeded: {:?}",
            scenario.title,
            driven.failures
        );

        figures.p50_us.extend(quantile_us(&driven.latencies_us, 0.5));
        figures.per_s.push((count(driven.booked) / driven.window.as_secs_f64()).round());
        if scenario.request != Request::ReadOnFollower {
            self.acknowledged.extend(driven.acknowledged);
        }
        Ok(())
    }

    /// Fails unless the store holds exactly what it has acknowledged.
    async fn check(self, store: &mut impl Peer) -> anyhow::Result<()> {
        let faults = check(self.acknowledged.into_iter(), 0, store.audit().await?).faults;
        ensure!(faults.is_empty(), "{}: {faults:?}", store.about().title);
        Ok(())
    }
}
