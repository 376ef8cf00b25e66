//! Wraps the support package's cluster in a local type, so that test modules can add methods.

use std::ops::{Deref, DerefMut};

use mesto_testing::processes;
pub(crate) use mesto_testing::processes::{OPERATOR, free_ports};

pub(crate) struct Cluster(processes::Cluster);

impl Cluster {
    pub(crate) async fn start(raft: &str) -> Self {
        Self(processes::Cluster::start(raft).await)
    }

    pub(crate) fn prepare(size: u64, raft: &str) -> Self {
        Self(processes::Cluster::prepare(size, raft))
    }

    pub(crate) async fn begin(self) -> Self {
        Self(self.0.begin().await)
    }

    pub(crate) fn kill_pid(pid: u32) {
        processes::Cluster::kill_pid(pid);
    }

    pub(crate) fn signal_pid(pid: u32, name: &str) {
        processes::Cluster::signal_pid(pid, name);
    }
}

impl Deref for Cluster {
    type Target = processes::Cluster;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for Cluster {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}
