//! The wait after each slip, the repairs that the docs advise, and the check of the bookings.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use serde_json::Value;

use super::load::{cell, text};
use super::site::{MACHINES, Site};

/// The operator waits so long for a node to serve by itself. A slower node is only repaired without
/// need.
const HOPE: Duration = Duration::from_secs(8);
/// How long only one cluster must book for a slip to count as settled.
const SETTLED: Duration = Duration::from_secs(2);

impl Site {
    /// Waits until each node that was started answers or has ended.
    pub(super) async fn await_processes(&self) {
        for machine in self.awake() {
            let has_answered = async |site: &Self| {
                (site.is_alive(machine).await || !site.is_running(machine)).then_some(())
            };
            self.until(&format!("machine {machine} to answer"), has_answered).await;
        }
    }

    /// Lets the load find out who books now.
    pub(super) async fn watch(&self) {
        self.await_processes().await;
        loop {
            let since = Instant::now();
            self.wait(SETTLED).await;
            if self.judge.lock().is_settled_since(since) {
                break;
            }
        }
        if self.touched.len() <= 1 {
            self.await_booking("the untouched majority to book").await;
        }
    }

    pub(super) async fn await_booking(&self, what: &str) {
        let since = Instant::now();
        let books =
            async |site: &Self| site.judge.lock().booking_since(since).take(&site.production);
        self.until(what, books).await;
    }

    /// Waits until the production cluster is healthy, has three voters and books.
    pub(super) async fn await_whole(&self) {
        let is_whole = async |site: &Self| {
            for machine in MACHINES {
                site.member_view(machine).await?;
            }
            let view = site.member_view(1).await?;
            let voters = view["nodes"].as_array()?.iter().map(|node| node["voter"] == true);
            voters.eq([true; 3]).then(|| site.ask(1, "cluster status --check").ok())?
        };
        self.until("a healthy cluster of three", is_whole).await;
        self.await_booking("the healthy cluster to book").await;
    }

    /// The machine's view, if it serves as a member of the production cluster.
    pub(super) async fn member_view(&self, machine: u64) -> Option<Value> {
        let client = self.client(machine);
        client.get("/spaces").await?;
        let view = client.get("/cluster").await;
        view.filter(|view| view["cluster"] == *self.production)
    }

    /// Switches every machine on, keeps the cluster that books, and replaces the nodes that are not
    /// its members.
    pub(super) async fn repair(&mut self) {
        let was_off = self.awake() != MACHINES;
        self.resume_all();
        for machine in MACHINES {
            self.start(machine).await;
        }
        if was_off {
            self.watch().await;
        }
        let member = self.choose_cluster().await;
        let mut outsiders = Vec::new();
        for machine in MACHINES.into_iter().filter(|it| *it != member) {
            let is_ours = self.judge.lock().cluster_at(machine).as_ref() == Some(&self.production);
            let hope = if is_ours { HOPE } else { Duration::ZERO };
            if self.within(hope, async |site| site.member_view(machine).await).await.is_none() {
                self.stop(machine);
                outsiders.push(machine);
            }
        }
        for machine in outsiders {
            self.replace(machine, member).await;
        }
        self.await_whole().await;
        self.touched.clear();
    }

    /// Makes the cluster that books the production cluster, if it has the data. Returns one of its
    /// machines.
    async fn choose_cluster(&mut self) -> u64 {
        loop {
            let since = Instant::now();
            let booking =
                self.within(HOPE, async |site| site.judge.lock().booking_since(since).pop_first());
            let Some(cluster) = booking.await else {
                self.note("    no cluster books");
                MACHINES.into_iter().for_each(|machine| self.stop(machine));
                MACHINES.into_iter().for_each(|machine| self.wipe(machine));
                assert!(self.restore(1, &self.archive_folder()), "the last resort was refused");
                self.start(1).await;
                let since = Instant::now();
                self.until("the restored cluster to book", async |site| {
                    site.judge.lock().booking_since(since).pop_first()
                })
                .await;
                continue;
            };
            let is_there =
                |machine: &u64| self.judge.lock().cluster_at(*machine).as_ref() == Some(&cluster);
            let machines: Vec<u64> = MACHINES.into_iter().filter(is_there).collect();
            if self.judge.lock().descends(&cluster, &self.production) {
                self.note(format!("    keep {cluster}"));
                self.production = cluster;
                let serving = async |site: &Self| {
                    for machine in site.awake() {
                        if site.member_view(machine).await.is_some() {
                            return Some(machine);
                        }
                    }
                    None
                };
                return self.until("a member to serve", serving).await;
            }
            machines.into_iter().for_each(|machine| self.stop(machine));
        }
    }

    /// Replaces a stopped machine's node with `rejoin`, or with `remove-node` and `join`, which
    /// every release has.
    async fn replace(&mut self, machine: u64, member: u64) {
        if !self.rng.one_in(3) && self.ask(machine, "rejoin --help").is_ok() {
            let token = self.token(member);
            self.must(machine, &format!("rejoin {token}"));
        } else {
            let view =
                self.until("a member's view", async |site| site.member_view(member).await).await;
            let mut nodes = view["nodes"].as_array().expect("members").iter();
            if let Some(old) = nodes.find(|node| node["http"] == *self.address(machine)) {
                self.must(
                    member,
                    &format!("cluster remove-node --timeout-s 60 --id {}", old["id"]),
                );
            }
            self.join(machine, member);
        }
        self.start(machine).await;
        self.until("the new member to serve", async |site| site.member_view(machine).await).await;
    }

    /// The production cluster has every booking that it owes, and no desk twice.
    pub(super) async fn check_bookings(&self) {
        let owed = self.judge.lock().owed(&self.production);
        let mut cells = BTreeMap::new();
        let mut cursor = String::new();
        loop {
            let path = format!("/admin/bookings?limit=100{cursor}");
            let page =
                self.until("the bookings", async |site| site.client(1).get(&path).await).await;
            for booking in page["items"].as_array().expect("items") {
                let other = cells.insert(cell(booking), text(&booking["id"]));
                assert_eq!(other, None, "a desk is booked twice: {booking}");
            }
            match page["next_cursor"].as_str() {
                Some(next) => cursor = format!("&cursor={next}"),
                None => break,
            }
        }
        let lost = owed.iter().filter(|it| cells.get(&it.cell) != Some(&it.id));
        let lost: BTreeSet<_> = lost.map(|it| (it.index, &it.cell)).collect();
        assert!(lost.is_empty(), "acknowledged bookings are lost: {lost:?}");
    }
}
