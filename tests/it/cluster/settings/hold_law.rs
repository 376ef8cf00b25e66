//! The law of two servers and one archive: no desk is confirmed twice, and no booking is lost.
//!
//! Restores, freezes, rollbacks, outages of the archive and steps of the clock come in any order.
//! Nobody confirms a hold, and the servers cannot call each other.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use futures_util::StreamExt as _;
use jiff::SignedDuration;
use mesto_testing::api::Cell;
use mesto_testing::folders::copy;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};

use super::Cluster;
use super::hold::{Production, lone_server, set_reachable};
use crate::cluster::api::Person;

const STEPS: usize = 8;
/// How many seeds run at a time. They spend most of their time waiting.
const SEEDS_AT_ONCE: usize = 4;

#[derive(Clone, Copy, Debug)]
enum Event {
    /// The other server is frozen, killed or left running meanwhile.
    Restore,
    /// The server boots or wakes.
    Return,
    /// The same, while the archive does not answer.
    ReturnInOutage,
    Rollback,
    ClockStep,
}

const EVENTS: [Event; 5] =
    [Event::Restore, Event::Return, Event::ReturnInOutage, Event::Rollback, Event::ClockStep];

struct Server {
    cluster: Cluster,
    has_data: bool,
    is_frozen: bool,
}

impl Server {
    fn runs(&self) -> bool {
        !self.is_frozen && !self.cluster.running().is_empty()
    }

    fn kill(&mut self) {
        self.cluster.kill_all();
        self.is_frozen = false;
    }

    async fn come_back(&mut self) {
        if std::mem::take(&mut self.is_frozen) {
            self.cluster.pause(1, false);
        } else if self.has_data {
            self.kill();
            self.cluster.start_all().await;
        }
    }

    fn wipe(&mut self) {
        self.kill();
        if std::mem::replace(&mut self.has_data, true) {
            fs::remove_dir_all(self.cluster.data(1)).expect("our own folder");
        }
    }

    fn snapshot(&self) -> PathBuf {
        self.cluster.folder().join("snapshot")
    }
}

struct Run {
    servers: [Server; 2],
    archive: String,
    anna: Person,
    free: Vec<Cell>,
    sold: Vec<Cell>,
    random: StdRng,
    story: Vec<String>,
}

impl Run {
    async fn start(seed: u64) -> Self {
        let Production { old, anna, archive, .. } = Production::start(1).await;
        let mut free = Vec::new();
        for day in 1..=3 {
            free.extend(old.cells("house", day, &anna.token).await);
        }

        let servers = [(old, true), (lone_server(), false)].map(|(cluster, has_data)| Server {
            cluster,
            has_data,
            is_frozen: false,
        });
        let random = StdRng::seed_from_u64(seed);
        Self {
            servers,
            archive,
            anna,
            free,
            sold: Vec::new(),
            random,
            story: vec![format!("seed {seed}")],
        }
    }

    /// Asks each running server for the last desk that was sold, and for the same new one. Returns
    /// the servers that sell.
    async fn book(&mut self) -> BTreeSet<usize> {
        let cells = [self.sold.last().cloned(), self.free.pop()];
        let mut sellers = BTreeSet::new();
        for (at, server) in self.servers.iter().enumerate().filter(|(_, server)| server.runs()) {
            for cell in cells.iter().flatten() {
                let response = server.cluster.book(1, &self.anna, cell, None).await;
                if response.expect("it answers").status == 201 {
                    let is_sold = |sold: &Cell| sold.starts_at == cell.starts_at;
                    assert!(!self.sold.iter().any(is_sold), "sold twice after {:#?}", self.story);
                    self.sold.push(cell.clone());
                    sellers.insert(at);
                }
            }
        }
        sellers
    }

    /// Waits until the sellers have shipped their writes, because the others die with a server.
    async fn await_shipping(&self, sellers: BTreeSet<usize>) {
        for at in sellers {
            self.servers[at].cluster.await_archive().await;
        }
    }

    async fn book_and_ship(&mut self) {
        let sellers = self.book().await;
        self.await_shipping(sellers).await;
    }

    async fn restore(&mut self, at: usize) {
        let other = &mut self.servers[1 - at];
        let fate = *["frozen", "killed", "running"].choose(&mut self.random).expect("a fate");
        self.story.push(format!("  the other is {fate}"));
        match fate {
            "frozen" if other.runs() => {
                other.cluster.pause(1, true);
                other.is_frozen = true;
            }
            "killed" => other.kill(),
            _ => {}
        }

        let server = &mut self.servers[at];
        server.wipe();
        server.cluster.typed(&format!("restore {}", self.archive), "", 0);

        // The other may come back before the restore has started.
        if self.random.random_bool(0.5) {
            self.story.push("  the other comes back first".to_owned());
            self.servers[1 - at].come_back().await;
            self.book_and_ship().await;
        }
        self.servers[at].come_back().await;
    }

    async fn roll_back(&mut self, at: usize) {
        let server = &mut self.servers[at];
        server.kill();
        copy(&server.cluster.data(1), &server.snapshot());
        server.come_back().await;
        self.book_and_ship().await;

        let server = &mut self.servers[at];
        server.kill();
        fs::remove_dir_all(server.cluster.data(1)).expect("our own folder");
        fs::rename(server.snapshot(), server.cluster.data(1)).expect("our own folder");
        server.come_back().await;
    }

    async fn step(&mut self) {
        let at = self.random.random_range(0..2);
        let drawn = *EVENTS.choose(&mut self.random).expect("an event");
        let event = if self.servers[at].has_data { drawn } else { Event::Restore };
        self.story.push(format!("{event:?} of server {at}"));

        match event {
            Event::Restore => self.restore(at).await,
            Event::Return => self.servers[at].come_back().await,
            Event::ReturnInOutage => {
                set_reachable(&self.archive, false);
                self.servers[at].come_back().await;
                let sellers = self.book().await;
                set_reachable(&self.archive, true);
                self.await_shipping(sellers).await;
            }
            Event::Rollback => self.roll_back(at).await,
            Event::ClockStep => {
                self.servers[at].cluster.set_wall_clock(1, SignedDuration::from_hours(365 * 24));
                self.book_and_ship().await;
                self.servers[at].cluster.set_wall_clock(1, SignedDuration::ZERO);
            }
        }
        self.book_and_ship().await;
    }

    /// A last restore has every booking, and sells.
    async fn finish(mut self) {
        self.servers.iter_mut().for_each(Server::kill);
        let (last, _) = Cluster::restored(&self.archive).await;
        for cell in &self.sold {
            let response = last.book(1, &self.anna, cell, None).await.expect("it answers");
            assert_eq!(response.status, 409, "{response:?} after {:#?}", self.story);
        }

        let cell = self.free.pop().expect("a free slot");
        let response = last.book(1, &self.anna, &cell, None).await.expect("it answers");
        assert_eq!(response.status, 201, "{response:?} after {:#?}", self.story);
    }
}

async fn check(seed: u64) {
    let mut run = Run::start(seed).await;
    run.book_and_ship().await;
    for _ in 0..STEPS {
        run.step().await;
    }
    run.finish().await;
}

/// `MESTO_SEED` names the first seed.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn no_desk_is_confirmed_twice() {
    let first: u64 = std::env::var("MESTO_SEED").map_or(1, |text| text.parse().expect("a number"));

    // A run blocks while a command runs, so it needs a thread of its own.
    let runs = futures_util::stream::iter(first..first + 8).map(|seed| {
        tokio::task::spawn_blocking(move || tokio::runtime::Handle::current().block_on(check(seed)))
    });
    let mut results = runs.buffer_unordered(SEEDS_AT_ONCE);
    while let Some(result) = results.next().await {
        result.expect("the law holds");
    }
}
