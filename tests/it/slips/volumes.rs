//! Slips with the volumes of nodes that have `auto_join`.
//!
//! Once every volume is back, the cluster must become whole without a repair.

use std::fs;
use std::path::PathBuf;

use mesto_testing::folders::remove;

use super::site::{MACHINES, Site};
use super::slip::WHILE;

impl Site {
    /// Each machine in turn restarts without its volume. Then all of them restart with it.
    pub(super) async fn mount_late(&mut self, machines: &[u64]) {
        let mut replaced = 0;
        let mut has_majority = true;
        for machine in machines {
            self.restart(&[*machine], Self::unmount).await;
            if has_majority {
                // If this machine waits, the next one takes the majority with it.
                has_majority = self.await_replacement(*machine).await;
                replaced += u32::from(has_majority);
            }
            self.wait(WHILE).await;
        }
        assert!(replaced <= 1, "a majority was replaced");

        self.restart(machines, Self::mount).await;
        self.await_whole().await;
    }

    /// The volume is mounted under a running process, which has replaced its member or still waits.
    pub(super) async fn return_volume(&mut self, machine: u64) {
        self.restart(&[machine], Self::unmount).await;
        let is_replaced = self.await_replacement(machine).await;
        self.wait(WHILE).await;

        // A real mount is atomic.
        self.pause(machine);
        self.mount(machine);
        self.resume_all();
        if is_replaced {
            let has_ended = async |site: &Self| (!site.is_running(machine)).then_some(());
            self.until("the displaced node to end", has_ended).await;
            self.start(machine).await;
        }
        self.await_whole().await;
    }

    /// Each of the machines starts with the volume of the next one, and then with its own.
    pub(super) async fn swap_volumes(&mut self, machines: &[u64]) {
        let owners = machines.iter().cycle().skip(1);
        let misplace = |(machine, owner): (&u64, &u64)| {
            (self.volume(*owner), self.file(*machine, &format!("data-{owner}")))
        };
        let moves: Vec<_> = machines.iter().zip(owners).map(misplace).collect();

        for machine in machines {
            self.stop(*machine);
            self.unmount(*machine);
        }
        for (volume, place) in &moves {
            fs::rename(volume, place).expect("our own folder");
        }
        for machine in machines {
            self.start(*machine).await;
        }

        let all_wait = async |site: &Self| {
            let waiting = site.doctor(machines[0]).matches("its volume holds the data of").count();
            (waiting == machines.len()).then_some(())
        };
        self.until("the doctor to name each wrong volume", all_wait).await;
        self.wait(WHILE).await;

        machines.iter().for_each(|machine| self.stop(*machine));
        for (volume, place) in &moves {
            fs::rename(place, volume).expect("our own folder");
        }
        self.restart(machines, Self::mount).await;
        self.await_whole().await;
    }

    /// Waits until the doctor reports that an empty machine was replaced, or that it needs a
    /// person. Returns whether it was replaced.
    pub(super) async fn await_replacement(&mut self, machine: u64) -> bool {
        let report = format!("the node at {} started without", self.address(machine));
        let verdict = async |site: &Self| {
            let is_member = site.member_view(machine).await.is_some();
            let said = site.doctor(machine);
            if is_member && said.contains(&report) {
                return Some(true);
            }
            said.contains("a person must agree").then_some(false)
        };
        let is_replaced = self.until("a replacement, or its refusal", verdict).await;
        self.note(format!("       replaced: {is_replaced}"));

        if is_replaced {
            self.await_whole().await;
        } else {
            let mut others = MACHINES.into_iter().filter(|other| *other != machine);
            assert!(
                others.any(|other| self.has_auto_joined(other)),
                "the first replacement was refused"
            );
        }
        is_replaced
    }

    fn doctor(&self, machine: u64) -> String {
        let servers = MACHINES.map(|listed| format!(" --server {}", self.address(listed)));
        let (Ok(said) | Err(said)) = self.ask(machine, &format!("doctor{}", servers.concat()));
        said
    }

    fn has_auto_joined(&self, machine: u64) -> bool {
        let log = fs::read_to_string(self.path(&format!("node-{machine}.log")));
        log.expect("our own file").contains("this node has joined its cluster")
    }

    /// Where a machine's volume is while it is not mounted.
    fn volume(&self, machine: u64) -> PathBuf {
        self.path(&format!("volume-{machine}"))
    }

    fn unmount(&mut self, machine: u64) {
        self.note(format!("    {machine}$ umount data"));
        fs::rename(self.file(machine, "data"), self.volume(machine)).expect("our own folder");

        // In a container, the member list is on the volume too.
        if !self.rng.one_in(3) {
            let _ = fs::remove_file(self.file(machine, "data.members"));
        }
    }

    fn mount(&mut self, machine: u64) {
        self.note(format!("    {machine}$ mount data"));
        remove(&self.file(machine, "data"));
        fs::rename(self.volume(machine), self.file(machine, "data")).expect("our own folder");
    }
}
