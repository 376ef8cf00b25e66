//! The report: Markdown tables, and the raw numbers beside them.

mod markdown;
mod reads;

use std::fs;
use std::path::Path;

use anyhow::Context as _;
use serde::Serialize;

use crate::plan::Way;
use crate::reads::Reads;
use crate::results::{PeerResult, Results};

/// Writes `bench-reads.md` and `bench-reads.json` below `folder`.
pub(crate) fn write_reads(measured: &Reads, folder: &Path) -> anyhow::Result<()> {
    save(folder, "bench-reads", measured, &reads::document(measured))
}

/// Writes `bench-peers.md` and `bench-peers.json` below `folder`.
pub(crate) fn write(results: &Results, folder: &Path) -> anyhow::Result<()> {
    save(folder, "bench-peers", results, &markdown::document(results))
}

fn save(folder: &Path, name: &str, numbers: &impl Serialize, text: &str) -> anyhow::Result<()> {
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    let json = serde_json::to_string_pretty(numbers)? + "\n";
    put(&folder.join(format!("{name}.json")), &json)?;
    put(&folder.join(format!("{name}.md")), text)
}

/// Reads the raw numbers of an earlier run.
pub(crate) fn read(json: &Path) -> anyhow::Result<Results> {
    let text = fs::read(json).with_context(|| format!("cannot read {}", json.display()))?;
    serde_json::from_slice(&text).with_context(|| format!("{} has another form", json.display()))
}

fn put(path: &Path, text: &str) -> anyhow::Result<()> {
    fs::write(path, text).with_context(|| format!("cannot write {}", path.display()))
}

/// The way that stands for a peer where only one can be shown: all nodes, where it has them.
fn usual_way(peer: &PeerResult) -> Way {
    if peer.about.ways.contains(&Way::All) {
        Way::All
    } else {
        Way::Leader
    }
}

/// A peer's name as people write it.
fn shown(name: &str) -> &str {
    match name {
        "mesto" => "Mesto",
        "postgresql" => "PostgreSQL, transaction",
        "postgresql_function" => "PostgreSQL, function",
        "postgresql18_function" => "PostgreSQL 18, function",
        "postgresql_http" => "PostgreSQL behind HTTP",
        "file" => "bare file",
        other => other,
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use crate::plan::{Cell, Pattern};
    use crate::results::{About, Baseline, CellResult, Check, Machine, RoundTrip};

    /// A cell with this rate, its other figures made of it.
    pub(crate) fn cell(clients: u32, pattern: Pattern, way: Way, rate: f64) -> CellResult {
        CellResult {
            cell: Cell {
                clients,
                pattern,
                way,
            },
            window_s: 8.0,
            booked_per_s: rate,
            refused_per_s: if pattern == Pattern::Hot { rate } else { 0.0 },
            p50_us: Some(400),
            p99_us: Some(12_345),
            p99_9_us: Some(23_456),
            server_cpu_s_per_1000: Some(0.125),
            client_cpu_s_per_1000: Some(0.0625),
            syncs_each: Some(0.09),
            busy: 0,
            unknown: 0,
            failures: Vec::new(),
        }
    }

    /// A peer whose rates grow with its clients.
    pub(crate) fn peer(name: &str, ways: &[Way], rate: f64) -> PeerResult {
        let mut cells = Vec::new();
        for pattern in [Pattern::Different, Pattern::Hot] {
            for &way in ways {
                for clients in [1, 64, 256, 1_024] {
                    cells.push(cell(
                        clients,
                        pattern,
                        way,
                        rate * f64::from(clients).sqrt(),
                    ));
                }
            }
        }
        PeerResult {
            about: About {
                name: name.to_owned(),
                title: format!("{name}, three nodes"),
                transaction: "one".to_owned(),
                leaves_out: "a | and <b>".to_owned(),
                syncs_counted: "its own".to_owned(),
                settings: vec!["defaults".to_owned()],
                ways: ways.to_vec(),
                patterns: vec![Pattern::Different, Pattern::Hot],
            },
            cells,
            check: Check {
                acknowledged: 10,
                unknown: 0,
                stored: 10,
                faults: Vec::new(),
            },
        }
    }

    pub(crate) fn results() -> Results {
        let both = [Way::Leader, Way::All];
        Results {
            machine: Machine {
                date: "2026-01-02".to_owned(),
                cores: 2,
                processor: "one of its kind".to_owned(),
                memory_mib: 8_192,
                kernel: "Linux 6".to_owned(),
                file_system: "ext4".to_owned(),
                commit: "abc1234".to_owned(),
                load_before: 0.1,
            },
            seconds: 8,
            warmup_ms: 1_500,
            quick: false,
            baseline: Some(Baseline {
                fdatasyncs: 100,
                fdatasync_p50_us: 160,
                fdatasync_p99_us: 400,
                round_trips: vec![RoundTrip {
                    what: "nothing".to_owned(),
                    clients: 1,
                    per_s: 20_000.0,
                    p50_us: 50,
                    p99_us: 90,
                }],
            }),
            peers: vec![
                peer("mesto", &both, 2_000.0),
                peer("etcd", &both, 300.0),
                peer("postgresql", &[Way::Leader], 310.0),
                peer("postgresql_function", &[Way::Leader], 700.0),
            ],
        }
    }

    #[test]
    fn a_report_can_be_made_again_from_its_numbers() {
        let folder = std::env::temp_dir().join(format!("peers-report-{}", std::process::id()));
        write(&results(), &folder).expect("it is written");
        let text = |name: &str| fs::read_to_string(folder.join(name)).expect("it is there");
        let first = text("bench-peers.md");
        let again = read(&folder.join("bench-peers.json")).expect("it is read");
        write(&again, &folder).expect("it is written");
        assert_eq!(text("bench-peers.md"), first);
        fs::remove_dir_all(folder).expect("it is ours");
    }
}
