//! The report of a run, as Markdown.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use crate::faults::{Event, Fault, Reach};
use crate::judge::Judgement;
use crate::recorder::{End, Kind, Sample};
use crate::stalls::Stall;
use crate::stats::{self, Percentiles, SERVED_NS, Share};

pub(crate) struct Run {
    pub(crate) command: String,
    pub(crate) seed: u64,
    pub(crate) length_ns: u64,
    pub(crate) samples: Vec<Sample>,
    /// The samples that no stall of the machine affected.
    pub(crate) calm: Vec<Sample>,
    pub(crate) stalls: Vec<Stall>,
    pub(crate) events: Vec<Event>,
    pub(crate) judgements: Vec<Judgement>,
    /// The faults that are unavailable on this machine, and why.
    pub(crate) skipped: Vec<(Fault, &'static str)>,
    /// How many pieces of data the proxies carried.
    pub(crate) pieces: u64,
    /// The failures; empty if the run passed.
    pub(crate) failures: Vec<String>,
}

/// Writes the report into `folder`, and returns its path.
pub(crate) fn write(run: &Run, folder: &Path) -> anyhow::Result<PathBuf> {
    std::fs::create_dir_all(folder)?;
    let mut text = format!("# Chaos, seed {}\n", run.seed);
    for section in [outcome, availability, faults, operations, events, proofs] {
        let section = section(run);
        write!(text, "\n## {}\n\n{}\n", section.title, section.paragraph)?;
        if !section.rows.is_empty() {
            let rule = "---|".repeat(section.head.len());
            write!(text, "\n| {} |\n|{rule}\n", section.head.join(" | "))?;
        }
        for row in section.rows {
            writeln!(text, "| {} |", row.join(" | ").replace('\n', "<br>"))?;
        }
    }
    let file = folder.join("report.md");
    std::fs::write(&file, text)?;
    Ok(file)
}

struct Section {
    title: &'static str,
    paragraph: String,
    head: Vec<&'static str>,
    rows: Vec<Vec<String>>,
}

fn outcome(run: &Run) -> Section {
    let verdict = if run.failures.is_empty() { "Passed." } else { "FAILED." };
    let kept: usize = run.judgements.iter().map(|judgement| judgement.kept).sum();
    let paragraph = format!(
        "{verdict} Seed {}, {:.1} minutes, {} operations of clients, {} faults, {} pieces of data between the \
         nodes. {kept} bookings were acknowledged and never touched again, and every one was there at the end. The seed \
         decides the schedule of faults and what clients ask; real time is not deterministic, so a replay is alike, not \
         the same: {}",
        run.seed,
        run.length_ns as f64 / 6e10,
        run.samples.len(),
        run.events.len(),
        run.pieces,
        run.command,
    );
    let failures = run.failures.iter().map(|failure| vec![failure.replace('|', "/")]);
    Section { title: "Outcome", paragraph, head: vec!["failure"], rows: failures.collect() }
}

fn availability(run: &Run) -> Section {
    let row = |what: &str, share: Share| {
        vec![
            what.to_owned(),
            share.all.to_string(),
            (share.all - share.served).to_string(),
            format!("{:.3} %", share.percent()),
        ]
    };
    Section {
        title: "Availability",
        paragraph: format!(
            "An operation is served if it is settled within 2 s of its first try, retries with the same key included. \
             Clients that give up on purpose are left out. {}",
            stalls(run)
        ),
        head: vec!["", "operations", "not served", "served"],
        rows: vec![
            row(
                "while one node at a time fails",
                Share::with_one_node_failing(&run.calm, &run.events),
            ),
            row(
                "over all, faults of the network and loss of the majority included",
                Share::of(&run.calm),
            ),
        ],
    }
}

fn stalls(run: &Run) -> String {
    if run.stalls.is_empty() {
        return "The machine never stood still for a second.".to_owned();
    }
    let whole: u64 = run.stalls.iter().map(|(from, until)| until - from).sum();
    format!(
        "The machine stood still {} times, for {:.1} s in all; {} operations of these times are left out of the figures, \
         though not of the history.",
        run.stalls.len(),
        whole as f64 / 1e9,
        run.samples.len() - run.calm.len(),
    )
}

fn faults(run: &Run) -> Section {
    let mut rows = Vec::new();
    for (fault, (waited, recovery)) in stats::without_service(&run.calm, &run.events) {
        let reach = match fault.reach() {
            Reach::OneNode => "one node",
            Reach::Network => "network",
            Reach::Majority => "majority",
        };
        let Percentiles { count, p50, p99, max } = waited;
        rows.push(vec![
            fault.name(),
            reach.to_owned(),
            count.to_string(),
            ms(p50),
            ms(p99),
            ms(max),
            ms(recovery.p50),
            ms(recovery.max),
        ]);
    }
    for (fault, why) in &run.skipped {
        rows.push(vec![fault.name(), "SKIPPED".to_owned(), "0".to_owned(), (*why).to_owned()]);
        rows.last_mut().expect("just pushed").resize(8, String::new());
    }
    Section {
        title: "Faults",
        paragraph: "Time without service: the longest that any careful client waited for one write, from its first try to \
                    the answer, for each event. Recovery: from healing until every member served again."
            .to_owned(),
        head: vec![
            "fault",
            "takes away",
            "events",
            "without service p50",
            "p99",
            "max",
            "recovery p50",
            "max",
        ],
        rows,
    }
}

fn operations(run: &Run) -> Section {
    let row = |kind: Kind| {
        let samples = || run.samples.iter().filter(move |sample| sample.kind == kind);
        let ended = |end| samples().filter(|sample| sample.end == end).count();
        let times: Vec<u64> = samples().filter_map(Sample::latency).collect();
        let counts = [
            ended(End::Done),
            ended(End::Refused),
            samples().filter(|sample| sample.tries > 1).count(),
            times.iter().filter(|ns| **ns > SERVED_NS).count(),
            ended(End::Unanswered),
            ended(End::GivenUp),
        ];
        let latency = Percentiles::of(times);
        let mut row = vec![kind.name().to_owned()];
        row.extend(counts.map(|count| count.to_string()));
        row.extend([latency.p50, latency.p99, latency.max].map(ms));
        row
    };
    Section {
        title: "Operations",
        paragraph: "What clients asked for, and how long they waited, all faults included."
            .to_owned(),
        head: vec![
            "kind",
            "done",
            "refused",
            "retried",
            "late",
            "unanswered",
            "given up",
            "p50",
            "p99",
            "max",
        ],
        rows: Kind::ALL.map(row).into(),
    }
}

fn events(run: &Run) -> Section {
    let waits = stats::longest_waits(&run.calm, &run.events);
    let row = |(event, wait): (&Event, u64)| {
        let nodes: Vec<String> = event.nodes.iter().map(u64::to_string).collect();
        vec![
            format!("{:.1} s", event.from as f64 / 1e9),
            event.fault.name(),
            nodes.join(", "),
            ms(event.healed - event.from),
            ms(event.recovered - event.healed),
            ms(wait),
            event.note.replace('|', "/"),
        ]
    };
    Section {
        title: "Events",
        paragraph: "In order of time.".to_owned(),
        head: vec!["at", "fault", "nodes", "held", "recovered after", "without service", "seen"],
        rows: run.events.iter().zip(waits).map(row).collect(),
    }
}

fn proofs(run: &Run) -> Section {
    let mut caught: BTreeMap<&str, [usize; 3]> = BTreeMap::new();
    for (name, outcome) in run.judgements.iter().flat_map(|judgement| &judgement.changes) {
        let which = match outcome {
            Some(true) => 0,
            Some(false) => 1,
            None => 2,
        };
        caught.entry(name).or_default()[which] += 1;
    }
    let verdicts: Vec<String> = run
        .judgements
        .iter()
        .map(|judgement| format!("epoch {}: {}", judgement.epoch, judgement.verdict))
        .collect();
    Section {
        title: "Verdicts, and whether they can be bad",
        paragraph: format!(
            "{}. Each epoch's history was also checked with one answer changed, which must be found.",
            verdicts.join("; ")
        ),
        head: vec!["change", "found", "let pass", "history had no place for it"],
        rows: caught
            .into_iter()
            .map(|(name, counts)| {
                let mut row = vec![name.to_owned()];
                row.extend(counts.map(|count| count.to_string()));
                row
            })
            .collect(),
    }
}

fn ms(ns: u64) -> String {
    if ns >= 10_000_000_000 {
        format!("{:.1} s", ns as f64 / 1e9)
    } else {
        format!("{:.0} ms", ns as f64 / 1e6)
    }
}
