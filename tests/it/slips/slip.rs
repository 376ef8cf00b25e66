//! Carries out each kind of slip. The product may refuse any command here.

use std::fs;
use std::time::{Duration, Instant};

use mesto_testing::folders::{copy, files, remove};

use super::plan::{Kind, Others, Slip};
use super::site::{MACHINES, SAFE, Site};

/// How long a wrong clock or a stale file stays.
pub(super) const WHILE: Duration = Duration::from_secs(3);

/// The first word after `label` in a command's output.
pub(super) fn after<'a>(printed: &'a str, label: &str) -> &'a str {
    let rest = printed.split_once(label).map(|(_, rest)| rest);
    let word = rest.and_then(|rest| rest.split_whitespace().next());
    word.unwrap_or_else(|| panic!("the output lacks {label:?}: {printed}"))
}

impl Site {
    /// Returns whether the slip took effect.
    pub(super) async fn make(&mut self, slip: &Slip) -> bool {
        let machines = &slip.machines[..];
        let first = slip.machines[0];
        match slip.kind {
            Kind::Restore | Kind::RestoreUntil | Kind::InitAndRestore | Kind::Recover => {
                return self.make_clusters(slip).await;
            }
            Kind::Wipe => {
                let was_whole = self.touched.is_empty();
                self.restart(machines, Self::wipe).await;
                // One machine that has lost its data comes back without the operator, unless
                // another one has done so before.
                if self.auto_join
                    && was_whole
                    && machines.len() == 1
                    && !self.await_replacement(first).await
                {
                    self.agree_to_replace(first);
                    self.await_whole().await;
                }
            }
            Kind::ClusterInit => {
                self.restart(machines, Self::wipe).await;
                self.await_processes().await;
                let line = format!("cluster init --timeout-s 5 --server {}", self.address(first));
                let _ = self.mesto(first, &line);
            }
            Kind::Init => self.restart(machines, Self::init).await,
            Kind::OldDisks => {
                // A cluster that has booked since would lose those bookings with a majority of its
                // disks.
                let is_unused = |(cluster, at): &(String, Instant)| {
                    !self.judge.lock().booking_since(*at).contains(cluster)
                };
                if !self.old_disks.as_ref().is_some_and(is_unused) {
                    return false;
                }
                let put_back = |site: &mut Self, machine| {
                    copy(&site.path(&format!("old-{machine}")), &site.file(machine, ""));
                };
                self.restart(machines, put_back).await;
            }
            Kind::Rejoin => {
                self.stop(first);
                let rejoined = self.mesto(first, "rejoin");
                self.start(first).await;
                return rejoined.is_ok();
            }
            Kind::Kill => machines.iter().for_each(|machine| self.stop(*machine)),
            Kind::Pause => return machines.iter().filter(|it| self.pause(**it)).count() > 0,
            Kind::OldCopy => {
                let data = self.file(first, "data");
                let old = self.path("copy");
                self.restart(machines, |_, _| copy(&data, &old)).await;
                self.await_whole().await;
                self.wait(WHILE).await;
                self.restart(machines, |_, _| copy(&old, &data)).await;
            }
            Kind::StaleConfig => self.run_with_stale_config(first).await,
            Kind::ClockBack => self.step_clocks(machines, -60).await,
            Kind::ClockAhead => self.step_clocks(machines, 60).await,
            Kind::DamageStore => self.restart(machines, Self::damage_store).await,
            Kind::DamageArchive => self.damage_archive().await,
            Kind::CloneMachine => self.run_clone(first).await,
            Kind::LateVolumes => self.mount_late(machines).await,
            Kind::ReturningVolume => self.return_volume(first).await,
            Kind::SwappedVolumes => self.swap_volumes(machines).await,
            Kind::Stranger => self.let_stranger_in(first).await,
        }
        true
    }

    /// Stops the machines, changes each, and starts them together.
    pub(super) async fn restart(
        &mut self,
        machines: &[u64],
        mut change: impl FnMut(&mut Self, u64),
    ) {
        machines.iter().for_each(|machine| self.stop(*machine));
        machines.iter().for_each(|machine| change(self, *machine));
        for machine in machines {
            self.start(*machine).await;
        }
    }

    pub(super) fn wipe(&mut self, machine: u64) {
        self.note(format!("    {machine}$ rm -r data"));
        remove(&self.file(machine, "data"));
    }

    async fn make_clusters(&mut self, slip: &Slip) -> bool {
        if slip.others == Others::Stopped {
            let was_whole = self.touched.is_empty();
            MACHINES.into_iter().for_each(|machine| self.stop(machine));
            if was_whole {
                for machine in MACHINES {
                    copy(&self.file(machine, ""), &self.path(&format!("old-{machine}")));
                }
                self.old_disks = Some((self.production.clone(), Instant::now()));
            }
        }
        for machine in MACHINES {
            if slip.others == Others::Paused && !slip.machines.contains(&machine) {
                self.pause(machine);
            }
        }
        let mut has_made = false;
        let make = |site: &mut Self, machine| {
            has_made |= match slip.kind {
                Kind::Recover => site.recover(machine),
                kind => site.restore_anyhow(machine, kind),
            };
        };
        self.restart(&slip.machines, make).await;
        has_made
    }

    fn restore_anyhow(&mut self, machine: u64, kind: Kind) -> bool {
        if kind == Kind::InitAndRestore {
            self.init(machine);
            // If the restore is refused, `serve` begins an empty cluster.
            return self.restore(machine, "archive")
                || self.restore(machine, &self.archive_folder());
        }
        let mut until = String::new();
        if kind == Kind::RestoreUntil {
            until = format!(" --until {}", self.archive.shipped);
        }
        // With several clusters in the archive, `restore` may ask for a folder.
        self.restore(machine, &format!("archive{until}"))
            || self.restore(machine, &(self.archive_folder() + &until))
    }

    /// Restores into an empty data directory, with the data key from the safe.
    pub(super) fn restore(&mut self, machine: u64, arguments: &str) -> bool {
        self.wipe(machine);
        self.fetch_data_key(machine);
        let Ok(printed) = self.mesto(machine, &format!("restore {arguments}")) else {
            return false;
        };
        let folder = after(&printed, "archive    ");
        self.record_origin(&printed, folder.rsplit('/').next().expect("a folder"));
        true
    }

    fn recover(&mut self, machine: u64) -> bool {
        let data = self.file(machine, "data");
        let survivor = self.path("survivor");
        remove(&survivor);
        if fs::rename(&data, &survivor).is_err() {
            return false;
        }
        self.fetch_data_key(machine);
        let config = fs::read_to_string(self.file(machine, "cluster.toml")).expect("our own file");
        let node = after(&config, "\nid =");
        let line = format!("recover survivor --node {node} --yes-i-accept-data-loss");
        let recovered = self.mesto(machine, &line);
        match &recovered {
            Ok(printed) => self.record_origin(printed, after(printed, "\ncluster   ")),
            Err(_) => copy(&survivor, &data),
        }
        recovered.is_ok()
    }

    fn fetch_data_key(&self, machine: u64) {
        fs::copy(self.file(SAFE, "data.key"), self.file(machine, "data.key"))
            .expect("our own file");
    }

    fn record_origin(&mut self, printed: &str, parent: &str) {
        let cluster = after(printed, "new cluster  ");
        let index = after(printed, "everything up to index").parse().expect("an index");
        self.note(format!("       {cluster} is {parent} up to index {index}"));
        self.judge.lock().restored(cluster.to_owned(), parent.to_owned(), index);
    }

    /// Asks for the machine to lead, because the leader stamps entries and writes the archive.
    async fn promote(&mut self, machine: u64) {
        if let Some(view) = self.client(machine).get("/cluster").await {
            let _ = self.mesto(
                machine,
                &format!("cluster transfer-leader --timeout-s 5 --to {}", view["node"]),
            );
        }
    }

    async fn step_clocks(&mut self, machines: &[u64], days: i32) {
        self.promote(machines[0]).await;
        machines.iter().for_each(|machine| self.set_clock(*machine, days));
        self.wait(WHILE).await;
        machines.iter().for_each(|machine| self.set_clock(*machine, 0));
        self.await_whole().await;
    }

    /// An earlier file may lack `[backup]`, or have the id of a node that was replaced.
    async fn run_with_stale_config(&mut self, machine: u64) {
        let file = self.file(machine, "cluster.toml");
        let right = fs::read_to_string(&file).expect("our own file");
        let mut stale: Vec<String> = self
            .old_configs
            .iter()
            .filter(|(of, _)| *of == machine)
            .map(|(_, it)| it.clone())
            .collect();
        stale.push(right.replace("to = ", "# to = "));
        stale.retain(|it| *it != right);
        let stale = self.rng.pick(&stale);
        self.note(format!(
            "       node {}, backup: {}",
            after(stale, "\nid ="),
            stale.contains("\nto = ")
        ));
        self.restart(&[machine], |_, _| {
            fs::write(&file, stale).expect("our own file");
        })
        .await;
        self.watch().await;
        self.promote(machine).await;
        self.wait(WHILE).await;
        self.restart(&[machine], |_, _| {
            fs::write(&file, &right).expect("our own file");
        })
        .await;
    }

    /// Flips a byte among the first records of the log, or truncates the state.
    fn damage_store(&mut self, machine: u64) {
        let is_log = self.rng.one_in(2);
        let file = match is_log {
            true => files(&self.file(machine, "data/db/journal")).remove(0),
            false => self.file(machine, "data/db/state/db"),
        };
        self.note(format!("    {machine}$ damage {}", file.display()));
        let mut bytes = fs::read(&file).expect("our own file");
        if is_log {
            bytes[100 + self.rng.index(200)] ^= 0xff;
        } else {
            bytes.truncate(64);
        }
        fs::write(file, bytes).expect("our own file");
    }
}
