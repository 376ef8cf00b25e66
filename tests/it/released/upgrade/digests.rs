//! Samples the digest of every node in the background, and compares those of the same log index.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use serde_json::Value;
use tokio::task::JoinSet;

use crate::cluster::processes::{Cluster, OPERATOR};

const SAMPLE_PAUSE: Duration = Duration::from_millis(15);

/// Log index, then node, then digest.
type Samples = BTreeMap<u64, BTreeMap<u64, String>>;

pub(super) struct Digests {
    samples: Arc<Mutex<Samples>>,
    /// One for each node; they end when this is dropped.
    samplers: JoinSet<()>,
}

impl Digests {
    pub(super) fn watch(cluster: &Cluster) -> Self {
        let samples = Arc::new(Mutex::new(Samples::new()));
        let mut samplers = JoinSet::new();
        for id in cluster.ids() {
            let url = cluster.url(id, "/api/v1/cluster?consistency=local");
            let http = cluster.http.clone();
            let samples = Arc::clone(&samples);
            samplers.spawn(async move {
                loop {
                    let request = http.get(&url).bearer_auth(OPERATOR);
                    let view = async { request.send().await?.json::<Value>().await };
                    let view = view.await.unwrap_or_default();
                    if let Some((index, digest)) =
                        view["applied"].as_u64().zip(view["digest"].as_str())
                    {
                        let mut samples = samples.lock();
                        let nodes = samples.entry(index).or_default();
                        nodes.entry(id).or_insert_with(|| digest.to_owned());
                    }
                    tokio::time::sleep(SAMPLE_PAUSE).await;
                }
            });
        }
        Self { samples, samplers }
    }

    /// Asserts that no two nodes have differed so far. Returns the number of indexes at which all
    /// nodes were seen.
    pub(super) fn compare(&self) -> usize {
        let samples = self.samples.lock();
        for (index, nodes) in samples.iter() {
            let are_equal = nodes.values().min() == nodes.values().max();
            assert!(are_equal, "digests differ at index {index}: {nodes:?}");
        }
        let all = self.samplers.len();
        samples.values().filter(|nodes| nodes.len() == all).count()
    }
}
