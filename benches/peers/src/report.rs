//! The reports: the results as JSON, and the Markdown that the files in `templates/` make of them.

use std::fs;
use std::path::Path;

use anyhow::Context as _;
use minijinja::syntax::SyntaxConfig;
use minijinja::value::Serde;
use minijinja::{Environment, UndefinedBehavior, Value, context};
use serde::Serialize;

use crate::distance::Distances;
use crate::reads::Reads;
use crate::results::Results;

/// Stands for a figure that is undefined because nothing was answered.
const MISSING: &str = "–";

/// Writes `bench-peers.md` and `bench-peers.json` below `folder`.
pub(crate) fn write(results: &Results, folder: &Path) -> anyhow::Result<()> {
    save(folder, "bench-peers", results, peers_page)
}

/// Writes `bench-reads.md` and `bench-reads.json` below `folder`.
pub(crate) fn write_reads(reads: &Reads, folder: &Path) -> anyhow::Result<()> {
    save(folder, "bench-reads", reads, reads_page)
}

/// Writes `bench-distance.md` and `bench-distance.json` below `folder`.
pub(crate) fn write_distances(distances: &Distances, folder: &Path) -> anyhow::Result<()> {
    save(folder, "bench-distance", distances, distances_page)
}

/// Reads the results of an earlier run.
pub(crate) fn read(json: &Path) -> anyhow::Result<Results> {
    let text = fs::read(json).with_context(|| format!("cannot read {}", json.display()))?;
    serde_json::from_slice(&text).with_context(|| format!("{} has another form", json.display()))
}

/// Writes the JSON first, so that an error in a template does not lose the results of a run.
fn save<T: Serialize>(
    folder: &Path,
    name: &str,
    results: &T,
    page: fn(&T) -> anyhow::Result<String>,
) -> anyhow::Result<()> {
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    let put = |extension: &str, text: String| {
        let path = folder.join(name).with_extension(extension);
        fs::write(&path, text).with_context(|| format!("cannot write {}", path.display()))
    };
    put("json", serde_json::to_string_pretty(results)? + "\n")?;
    put("md", page(results)?)
}

fn peers_page(results: &Results) -> anyhow::Result<String> {
    let values = context! { clients => results.clients(), ..Value::from(Serde(results)) };
    render(include_str!("../templates/peers.md.j2"), values)
}

fn reads_page(reads: &Reads) -> anyhow::Result<String> {
    render(include_str!("../templates/reads.md.j2"), Serde(reads))
}

fn distances_page(distances: &Distances) -> anyhow::Result<String> {
    render(include_str!("../templates/distance.md.j2"), Serde(distances))
}

fn render(template: &str, values: impl Into<Value>) -> anyhow::Result<String> {
    let mut syntax = SyntaxConfig::builder();
    syntax.trim_blocks(true).lstrip_blocks(true).keep_trailing_newline(true);

    let mut environment = Environment::new();
    environment.set_undefined_behavior(UndefinedBehavior::Strict);
    environment.set_syntax(syntax.build()?);
    environment.add_filter("number", number);
    environment.add_filter("fixed", fixed);
    environment.add_filter("ms", ms);
    environment.add_filter("text", text);
    environment.add_template("machine", include_str!("../templates/machine.md.j2"))?;
    Ok(environment.render_str(template, values)?)
}

/// Formats a number with thousands separators, and with decimals only below 10.
fn number(value: f64) -> String {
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

/// Formats a number with this many decimals.
fn fixed(value: Option<f64>, places: usize) -> String {
    value.map_or(MISSING.to_owned(), |value| format!("{value:.places$}"))
}

/// Formats microseconds as milliseconds.
fn ms(us: Option<u32>) -> String {
    // A round trip without work takes some tens of microseconds.
    let places = if us.is_some_and(|us| us < 100) { 3 } else { 2 };
    fixed(us.map(|us| f64::from(us) / 1_000.0), places)
}

/// Escapes text for a table cell.
fn text(text: &str) -> String {
    text.replace('|', "\\|").replace('<', "&lt;").replace('\n', " ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::reads::Row;

    const PEERS_JSON: &str = include_str!("../../../docs/benchmarks/bench-peers.json");
    const PEERS_PAGE: &str = include_str!("../../../docs/benchmarks/bench-peers.md");
    const READS_JSON: &str = include_str!("../../../docs/benchmarks/bench-reads.json");
    const READS_PAGE: &str = include_str!("../../../docs/benchmarks/bench-reads.md");

    fn published() -> Results {
        serde_json::from_str(PEERS_JSON).expect("it is read")
    }

    fn page(results: &Results) -> String {
        peers_page(results).expect("it is rendered")
    }

    #[test]
    fn published_reports_can_be_made_again_from_their_numbers() {
        let folder = std::env::temp_dir().join(format!("peers-report-{}", std::process::id()));
        let written = |name: &str| fs::read_to_string(folder.join(name)).expect("it is there");
        write(&published(), &folder).expect("it is written");
        assert_eq!(written("bench-peers.md"), PEERS_PAGE);
        let again = read(&folder.join("bench-peers.json")).expect("it is read");
        assert_eq!(page(&again), PEERS_PAGE);
        let reads = serde_json::from_str(READS_JSON).expect("it is read");
        write_reads(&reads, &folder).expect("it is written");
        assert_eq!(written("bench-reads.md"), READS_PAGE);
        fs::remove_dir_all(folder).expect("it is ours");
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
        let mut results = published();
        results.peers[0].about.leaves_out = "a | and <b>".to_owned();
        results.peers[1].cells.truncate(3);
        let text = page(&results);
        assert!(text.contains("a \\| and &lt;b>"));
        let columns = |line: &str| line.replace("\\|", "").matches('|').count();
        for table in text.split("\n\n").filter(|block| block.starts_with('|')) {
            let widths: Vec<usize> = table.lines().map(columns).collect();
            assert!(widths.iter().all(|width| *width == widths[0]), "{table}");
        }
    }

    #[test]
    fn report_lists_every_cell_of_every_peer() {
        let mut results = published();
        let mut cells = 0;
        for result in results.peers.iter_mut().flat_map(|peer| &mut peer.cells) {
            result.booked_per_s = 2_000.0 * f64::from(result.cell.clients).sqrt();
            result.p99_us = Some(12_345_678);
            cells += 1;
        }
        let text = page(&results);
        assert_eq!(text.matches("| 12345.68 |").count(), cells);
        let rates = "| **Mesto**, all nodes | 2,000 | 8,000 | 16,000 | 32,000 | 64,000 |";
        assert_eq!(text.matches(rates).count(), 2);
        assert_eq!(text.matches("| PostgreSQL, transaction |").count(), 3);
    }

    #[test]
    fn warnings_about_invalid_figures_come_first() {
        let mut results = published();
        assert!(!page(&results).contains("> **"));
        results.quick = true;
        results.machine.load_before = 2.0;
        results.peers[1].check.faults = vec!["9 are missing".to_owned()];
        let text = page(&results);
        let (top, _) = text.split_once("## ").expect("it has sections");
        assert_eq!(top.matches("> **").count(), 3, "{text}");
        assert!(top.contains("9 are missing"));
    }

    #[test]
    fn reads_report_has_a_line_per_row_and_lists_failures() {
        let row = Row {
            who: "Mesto".to_owned(),
            what: "a day".to_owned(),
            clients: 256,
            bytes: 4_321,
            per_s: 12_345.6,
            p50_us: Some(1_500),
            p99_us: None,
            cpu_s_per_1000: 0.05,
            failures: vec!["a | b".to_owned()],
        };
        let reads = Reads {
            machine: published().machine,
            seconds: 4,
            rows: vec![row.clone(), row],
            watched: None,
        };
        let text = reads_page(&reads).expect("it is rendered");
        let line = "| Mesto: a day | 256 | 12,346 | 1.50 | – | 0.050 | 4,321 |";
        assert_eq!(text.matches(line).count(), 2, "{text}");
        assert!(text.contains("told: a \\| b"));
        assert!(!text.contains("Live changes"));
    }
}
