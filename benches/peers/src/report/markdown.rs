//! The text of the report.

use std::fmt::Write as _;

use super::{shown, usual_way};
use crate::plan::{Pattern, Way};
use crate::results::{Baseline, CellResult, Machine, PeerResult, Results};

/// More tasks than this before the run, and the machine was not quiet.
const QUIET_LOAD: f64 = 0.5;

pub(super) fn document(results: &Results) -> String {
    let mut text = String::from(
        "# Mesto beside its peers\n\n\
         Written by `scripts/bench --peers`; the numbers are in [bench-peers.json](bench-peers.json). The method \
         is described at the end.\n\n",
    );
    machine(&mut text, &results.machine);
    put(
        &mut text,
        &format!(
            "Each figure is of {} s after {:.1} s of warm-up.\n",
            results.seconds,
            crate::results::count(results.warmup_ms) / 1_000.0
        ),
    );
    if results.quick {
        put(
            &mut text,
            "> **A smoke test.** It shows that everything runs; its figures mean nothing.\n",
        );
    }
    busy(&mut text, &results.machine);
    faults(&mut text, results);
    if let Some(baseline) = &results.baseline {
        baseline_section(&mut text, baseline);
    }
    who(&mut text, results);
    rates(&mut text, results, Pattern::Different);
    rates(&mut text, results, Pattern::Hot);
    text.push_str("## All figures\n\n");
    text.push_str(
        "Latencies in milliseconds; CPU-seconds for 1,000 decided requests, of all servers and of the load beside them; \
         syncs for each decided request. *Decided* is booked or refused; with different desks nothing is refused.\n\n",
    );
    for peer in &results.peers {
        details(&mut text, peer);
    }
    checks(&mut text, results);
    method(&mut text, results);
    text
}

/// Writing into a text does not fail.
pub(super) fn put(text: &mut String, line: &str) {
    let _ = writeln!(text, "{line}");
}

pub(super) fn machine(text: &mut String, machine: &Machine) {
    put(
        text,
        &format!(
            "{}, commit {}: {} cores ({}), {} GiB of memory, {}, data on {}. Servers and load share the machine.\n",
            machine.date,
            machine.commit,
            machine.cores,
            cell_text(&machine.processor),
            machine.memory_mib.div_ceil(1_024),
            machine.kernel,
            machine.file_system,
        ),
    );
}

/// Says so where the machine was not quiet.
pub(super) fn busy(text: &mut String, machine: &Machine) {
    let load = machine.load_before;
    if load > QUIET_LOAD {
        put(
            text,
            &format!(
                "> **The machine was busy**: {load:.1} tasks ran in the minute before. Do not rely on these figures.\n"
            ),
        );
    }
}

fn faults(text: &mut String, results: &Results) {
    for peer in &results.peers {
        for fault in &peer.check.faults {
            let name = shown(&peer.about.name);
            put(text, &format!("> **{name}: {}**\n", cell_text(fault)));
        }
    }
}

fn baseline_section(text: &mut String, baseline: &Baseline) {
    put(text, "## Baseline\n");
    put(
        text,
        &format!(
            "One `fdatasync` after 128 bytes appended: p50 {} ms, p99 {} ms, of {}. This is the lower bound for any system that syncs \
             before it responds. A round trip of HTTP to axum, with nothing behind it, and with JSON and a verified token \
             but no work:\n",
            ms(baseline.fdatasync_p50_us),
            ms(baseline.fdatasync_p99_us),
            number(crate::results::count(baseline.fdatasyncs))
        ),
    );
    put(
        text,
        "| clients | nothing: /s | p50 ms | p99 ms | JSON and token: /s | p50 ms | p99 ms |",
    );
    put(text, "|---:|---:|---:|---:|---:|---:|---:|");
    let mut clients: Vec<u32> = baseline
        .round_trips
        .iter()
        .map(|trip| trip.clients)
        .collect();
    clients.dedup();
    for count in clients {
        let mut line = format!("| {} |", number(f64::from(count)));
        for what in ["nothing", "json_and_token"] {
            let found = baseline
                .round_trips
                .iter()
                .find(|trip| trip.clients == count && trip.what == what);
            match found {
                Some(trip) => {
                    let (p50, p99) = (ms(trip.p50_us), ms(trip.p99_us));
                    let _ = write!(line, " {} | {p50} | {p99} |", number(trip.per_s));
                }
                None => line.push_str(" | | |"),
            }
        }
        put(text, &line);
    }
    text.push('\n');
}

fn who(text: &mut String, results: &Results) {
    put(text, "## Systems\n");
    put(
        text,
        "All do the same for a booking: the desk is free in that slot, and the user has nothing in it; then it is written. \
         All acknowledge what is synced on two of three disks, but for the bare file, which has one. What they leave out, \
         Mesto pays for.\n",
    );
    put(text, "| | a booking is | it leaves out |");
    put(text, "|---|---|---|");
    for peer in &results.peers {
        let about = &peer.about;
        put(
            text,
            &format!(
                "| {} | {} | {} |",
                cell_text(&about.title),
                cell_text(&about.transaction),
                cell_text(&about.leaves_out)
            ),
        );
    }
    text.push('\n');
}

fn rates(text: &mut String, results: &Results, pattern: Pattern) {
    let (title, note) = match pattern {
        Pattern::Different => (
            "Different desks",
            "Bookings a second; each client books desks and users of its own.",
        ),
        Pattern::Hot => (
            "One hot desk",
            "Bookings a second of one desk. Each of its slots is wanted twice, so for each booking there is a refusal, which \
             is not counted here; both are decided in the same way.",
        ),
    };
    put(text, &format!("## {title}\n\n{note}\n"));
    let clients = results.clients();
    let mut head = String::from("| clients |");
    let mut rule = String::from("|---|");
    for count in &clients {
        let _ = write!(head, " {} |", number(f64::from(*count)));
        rule.push_str("---:|");
    }
    put(text, &head);
    put(text, &rule);
    for peer in &results.peers {
        for &way in peer.about.ways.iter().rev() {
            let rates = clients.iter().map(|count| {
                peer.cell(*count, pattern, way)
                    .map_or(String::new(), |cell| number(cell.booked_per_s))
            });
            let rates: Vec<String> = rates.collect();
            put(
                text,
                &format!("| {} | {} |", in_way(peer, way), rates.join(" | ")),
            );
        }
    }
    text.push('\n');
}

fn in_way(peer: &PeerResult, way: Way) -> String {
    let name = shown(&peer.about.name);
    let name = if peer.about.name == "mesto" {
        format!("**{name}**")
    } else {
        name.to_owned()
    };
    match (peer.about.ways.len() > 1, way) {
        (false, _) => name,
        (true, Way::All) => format!("{name}, all nodes"),
        (true, Way::Leader) => format!("{name}, leader only"),
    }
}

fn details(text: &mut String, peer: &PeerResult) {
    put(text, &format!("### {}\n", cell_text(&peer.about.title)));
    put(
        text,
        &format!(
            "{}. Syncs: {}.\n",
            peer.about.settings.join(". "),
            peer.about.syncs_counted
        ),
    );
    put(
        text,
        "| | clients | booked /s | refused /s | p50 | p99 | p99.9 | CPU | CPU of the load | syncs | busy | unknown |",
    );
    put(
        text,
        "|---|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|---:|",
    );
    for result in &peer.cells {
        put(text, &detail(peer, result));
    }
    text.push('\n');
    for failure in peer.cells.iter().flat_map(|result| &result.failures) {
        put(
            text,
            &format!("A client was told: {}\n", cell_text(failure)),
        );
    }
}

fn detail(peer: &PeerResult, result: &CellResult) -> String {
    let pattern = match result.cell.pattern {
        Pattern::Different => "different desks",
        Pattern::Hot => "one hot desk",
    };
    let way = match result.cell.way {
        _ if usual_way(peer) == Way::Leader => "",
        Way::All => ", all nodes",
        Way::Leader => ", leader only",
    };
    let latency = |us: Option<u32>| us.map_or_else(nothing, ms);
    let each = |number: Option<f64>| number.map_or_else(nothing, |number| format!("{number:.3}"));
    let fields = [
        format!("{pattern}{way}"),
        number(f64::from(result.cell.clients)),
        number(result.booked_per_s),
        number(result.refused_per_s),
        latency(result.p50_us),
        latency(result.p99_us),
        latency(result.p99_9_us),
        each(result.server_cpu_s_per_1000),
        each(result.client_cpu_s_per_1000),
        each(result.syncs_each),
        result.busy.to_string(),
        result.unknown.to_string(),
    ];
    format!("| {} |", fields.join(" | "))
}

/// Returns the placeholder for a missing figure.
pub(super) fn nothing() -> String {
    "–".to_owned()
}

fn checks(text: &mut String, results: &Results) {
    put(text, "## Correctness\n");
    put(
        text,
        "What each has stored was counted at the end, and compared with what the clients were told. No desk and no user may \
         have two bookings in one slot.\n",
    );
    put(
        text,
        "| | acknowledged | of unknown outcome | stored | faults |",
    );
    put(text, "|---|---:|---:|---:|---|");
    for peer in &results.peers {
        let check = &peer.check;
        let faults = if check.faults.is_empty() {
            "none".to_owned()
        } else {
            cell_text(&check.faults.join("; "))
        };
        let count = |number_of: u64| number(crate::results::count(number_of));
        put(
            text,
            &format!(
                "| {} | {} | {} | {} | {faults} |",
                shown(&peer.about.name),
                count(check.acknowledged),
                count(check.unknown),
                count(check.stored)
            ),
        );
    }
    text.push('\n');
}

fn method(text: &mut String, results: &Results) {
    put(text, "## Method\n");
    put(
        text,
        &format!(
            "- One peer after the other, each fresh, its three servers as processes of this machine on loopback and on the \
             same disk; the calendar grows from cell to cell.\n\
             - A closed loop: each client sends its next booking when the last was answered. Rates are of a window of {} s, \
             latencies of what was answered in it or under way at its end; latencies of a closed loop are those of a system as busy as its clients can make it.\n\
             - CPU-seconds are read from `/proc` (user and system, of every server process and what it starts) at both ends \
             of the window; the load's are of the measuring process, for the bare file without the thread that writes.\n\
             - Syncs are read before and after the whole cell, and divided by all that was decided in it; what is counted \
             stands with each.\n\
             - HTTP is sent by a small client of this package, one connection for each client, so that the load takes \
             little from the servers; gRPC by tonic, PostgreSQL's protocol by tokio-postgres.\n\
             - Again: `scripts/bench --peers`, on a machine with nothing else to do.",
            results.seconds
        ),
    );
}

/// Formats a number with thousands separators, and with decimals only below 10.
pub(super) fn number(value: f64) -> String {
    let places = match value.abs() {
        0.0 => 0,
        size if size < 0.1 => 3,
        size if size < 1.0 => 2,
        size if size < 10.0 && value.fract() != 0.0 => 1,
        _ => 0,
    };
    let text = format!("{value:.places$}");
    if places > 0 {
        return text;
    }
    let mut grouped = String::new();
    for (at, digit) in text.chars().enumerate() {
        if at > 0 && (text.len() - at).is_multiple_of(3) && digit != '-' {
            grouped.push(',');
        }
        grouped.push(digit);
    }
    grouped
}

/// Microseconds as milliseconds.
pub(super) fn ms(us: u32) -> String {
    // A round trip without work takes some tens of microseconds.
    let places = if us < 100 { 3 } else { 2 };
    format!("{:.places$}", f64::from(us) / 1_000.0)
}

/// Escapes text for a table cell.
pub(super) fn cell_text(text: &str) -> String {
    text.replace('|', "\\|")
        .replace('<', "&lt;")
        .replace('\n', " ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::tests::results;

    fn lines_with<'a>(text: &'a str, word: &str) -> Vec<&'a str> {
        text.lines().filter(|line| line.contains(word)).collect()
    }

    #[test]
    fn numbers_are_as_people_write_them() {
        for (value, expected) in [
            (0.0, "0"),
            (0.05, "0.050"),
            (0.2, "0.20"),
            (1.0, "1"),
            (2.5, "2.5"),
            (999.4, "999"),
            (1_000.0, "1,000"),
            (1_234_567.0, "1,234,567"),
        ] {
            assert_eq!(number(value), expected);
        }
    }

    #[test]
    fn every_table_has_as_many_columns_as_its_head() {
        let text = document(&results());
        let columns = |line: &str| line.replace("\\|", "").matches('|').count();
        let mut expected = None;
        for line in text.lines() {
            if line.starts_with('|') {
                assert_eq!(
                    columns(line),
                    *expected.get_or_insert(columns(line)),
                    "{line}"
                );
            } else {
                expected = None;
            }
        }
    }

    #[test]
    fn report_lists_every_cell_of_every_peer() {
        let results = results();
        let text = document(&results);
        let cells: usize = results.peers.iter().map(|peer| peer.cells.len()).sum();
        assert_eq!(lines_with(&text, "| 12.35 |").len(), cells);
        assert_eq!(lines_with(&text, "**Mesto**, all nodes").len(), 2);
        assert_eq!(lines_with(&text, "| PostgreSQL, transaction |").len(), 3);
        assert!(text.contains("| **Mesto**, all nodes | 2,000 | 16,000 | 32,000 | 64,000 |"));
        assert!(text.contains("a \\| and &lt;b>"));
    }

    #[test]
    fn warnings_about_invalid_figures_come_first() {
        let mut results = results();
        assert_eq!(lines_with(&document(&results), "> **").len(), 0);
        results.quick = true;
        results.machine.load_before = 2.0;
        results.peers[1]
            .check
            .faults
            .push("9 are missing".to_owned());
        let text = document(&results);
        assert_eq!(lines_with(&text, "> **").len(), 3, "{text}");
        assert!(text.find("9 are missing") < text.find("## "));
    }
}
