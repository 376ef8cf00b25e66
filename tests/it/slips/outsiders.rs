//! The slips with a foreign machine: a clone of a member, and a stranger at a member's address.

use std::fs;
use std::sync::atomic::Ordering;

use mesto_testing::folders::copy;

use super::site::{CLONE, MACHINES, Site};
use super::slip::WHILE;

impl Site {
    /// Gives a clone its best chance: the only other voter that runs is as far behind as the clone,
    /// or further.
    pub(super) async fn run_clone(&mut self, original: u64) {
        let behind = original % 3 + 1;
        let third = (original + 1) % 3 + 1;
        let is_stale = !self.rng.one_in(3);
        let starts_first = self.rng.one_in(2);
        self.note(format!("       stale: {is_stale}, starts first: {starts_first}"));
        self.stop(behind);
        self.stop(original);
        copy(&self.file(original, ""), &self.file(CLONE, ""));
        let file = self.file(CLONE, "cluster.toml");
        let (http, peer) = self.addresses(original);
        let (new_http, new_peer) = self.addresses(CLONE);
        let config = fs::read_to_string(&file).expect("our own file");
        let config = config.replace(&http, &new_http).replace(&peer, &new_peer);
        fs::write(file, config).expect("our own file");
        if starts_first {
            self.spawn(CLONE);
        }
        self.start(original).await;
        if is_stale {
            self.await_booking("two voters to book").await;
        }
        if !starts_first {
            self.spawn(CLONE);
        }
        self.stop(third);
        self.pause(original);
        self.start(behind).await;
        self.wait(2 * WHILE).await;
        self.start(third).await;
        self.wait(WHILE).await;
        self.resume_all();
        self.await_booking("the cluster to book").await;
        self.check_bookings().await;
        let says_so = async |site: &Self| {
            let (Ok(said) | Err(said)) = site.ask(CLONE, "doctor");
            said.contains("this machine is a copy").then_some(())
        };
        self.until("the clone to say what it is", says_so).await;
        self.stop(CLONE);
    }

    /// While all nodes are off, a new machine begins an empty cluster at one's address. The other
    /// two must book again.
    pub(super) async fn let_stranger_in(&mut self, machine: u64) {
        MACHINES.into_iter().for_each(|machine| self.stop(machine));
        self.client(machine).is_idle.store(true, Ordering::Relaxed);
        self.restart(&[machine], Self::init).await;
        let serves = async |site: &Self| site.client(machine).get("/spaces").await;
        self.until("the stranger to serve", serves).await;
        for machine in MACHINES {
            self.start(machine).await;
        }
        self.await_booking("the cluster with the data to book").await;
        self.client(machine).is_idle.store(false, Ordering::Relaxed);
    }
}
